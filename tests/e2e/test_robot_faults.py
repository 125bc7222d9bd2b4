#!/usr/bin/env python3
"""Robots before old systems that fail (sandbox/README.md, Behaviours), in real Chromium: each flow
brings the right values or stops with its reason, a picture and the step; never a wrong value, never
those of another loan, never a second filing. What sites say for a while, lines that break and the
machine of the robot itself: test_robot_faults_*.py.
`make soak`: in layouts of other vendors too."""

import tempfile
import threading
import urllib.parse
import urllib.request
from pathlib import Path

from support.consortium import Checks, free_ports
from support.robots import random_layouts
from support.robots.legacy_systems import (
    ACCOUNTS, LegacySystems, expected_ledger_values, filing_form_values, list_differences,
    write_sandbox_loans)
from support.robots.sandbox_loans import LOANS, SOAK, overdue_loans

check = Checks()


def check_ledger(world, about, *faults, **settings):
    """Whatever happens, the right values."""
    loan = overdue_loans(world)[0]
    world.set_faults_and_settings(*faults, **settings)
    robot = world.run("loan-ledger", {"合同编号": loan["no"]})
    wrong = list_differences(robot.values, expected_ledger_values(world.ledger, loan["no"]))
    check(about, robot.status == 0 and not wrong, (robot.why, wrong[:5]))
    return robot


def check_stop(world, about, part, *faults):
    """It cannot be done: said at once, with the word, the step and a picture."""
    loan = overdue_loans(world)[0]
    world.set_faults_and_settings(*faults)
    robot = world.run("loan-ledger", {"合同编号": loan["no"]})
    check(
        about,
        robot.status == 1 and part in robot.why and "loan-ledger.yaml:" in robot.why,
        (robot.status, robot.why),
    )
    check(f"{about}: a picture", any((robot.folder / "pictures").glob("*.png")))
    check(f"{about}: no value", not robot.values.get("合同"), robot.values)


def ledger_copes(world):
    old = world.ledger.label
    check_ledger(
        world,
        "a page that fails, and one whose connection is cut",
        {"do": "error", "system": "ledger", "at": world.ledger.lay["paths"]["detail"], "times": 1},
        {
            "do": "drop",
            "system": "ledger",
            "at": world.ledger.lay["paths"]["repayments"],
            "times": 1,
        },
    )
    check_stop(
        world,
        "a label that nobody knows",
        "年利率",
        {"do": "rename", "system": "ledger", "from": old["rate"], "to": "资金成本"},
    )


def ledger_is_slow(world):
    check_ledger(
        world,
        "an answer that takes nine seconds",
        {
            "do": "slow",
            "system": "ledger",
            "at": world.ledger.lay["paths"]["detail"],
            "seconds": 9,
            "times": 1,
        },
    )


def sign_in_elsewhere(world):
    """The same clerk at another desk: the earlier session ends, with an alert inside a frame."""
    ids, account = world.ledger.lay["ids"], ACCOUNTS["loan-ledger"][1]
    form = {
        ids["branch"]: account["机构"],
        ids["user"]: account["用户"],
        ids["password"]: account["密码"],
    }
    where = f"http://127.0.0.1:{world.port}/xd{world.ledger.lay['paths']['login']}"
    with urllib.request.urlopen(where, urllib.parse.urlencode(form).encode("ascii")) as answer:
        assert answer.status == 200


def session_is_taken(world):
    """Midway, in a system whose columns have moved."""
    loan = overdue_loans(world)[0]
    world.set_faults_and_settings(
        {"do": "move", "system": "ledger", "table": "repayments", "column": "interest", "to": 0}
    )
    robot = world.start("loan-ledger", {"合同编号": loan["no"]})
    robot.wait_for_step("读取")
    sign_in_elsewhere(world)
    robot.wait_for_result()
    wrong = list_differences(robot.values, expected_ledger_values(world.ledger, loan["no"]))
    signed_in = sum("点击 登录" in line for line in robot.told)
    check(
        "moved columns, and somebody signs in with the robot's account: it does so again, once",
        robot.status == 0 and not wrong and signed_in == 2,
        (robot.why, wrong[:5], signed_in),
    )


def session_is_fought_over(world):
    """Somebody who wants to work is not thrown out for ever."""
    over = threading.Event()
    world.set_faults_and_settings()

    def insist():
        while not over.wait(1):
            sign_in_elsewhere(world)

    person = threading.Thread(target=insist)
    person.start()
    try:
        robot = world.run("loan-ledger", {"合同编号": overdue_loans(world)[0]["no"]})
    finally:
        over.set()
        person.join()
    check(
        "somebody works with the robot's account: it gives way, and says what to do",
        robot.status == 1 and "正被他人使用" in robot.why and robot.seconds < 120,
        (robot.status, robot.why, robot.seconds),
    )


def filing_is_done_once(world):
    """The site crashes while it takes the suit; the answer to the next one is lost."""
    loan = next(x for x in overdue_loans(world) if x["parties"])
    suit = {"申请": filing_form_values(loan, world.folder / "papers")}
    world.set_faults_and_settings({"do": "drop_answer", "system": "filing", "at": "/submit/",
                                   "times": 1})
    robot = world.run("court-filing", suit)
    filings = world.internal_state()["filings"]
    check(
        "a lost answer is asked for, not repeated",
        robot.status == 0 and [f["receipt"] for f in filings] == [robot.values.get("收件编号")],
        (robot.why, filings),
    )


def main():
    steps = [ledger_copes, session_is_taken, filing_is_done_once]
    if SOAK:
        steps += [ledger_is_slow, session_is_fought_over]
    with tempfile.TemporaryDirectory(prefix="guzheng-old-") as folder:
        data = write_sandbox_loans(Path(folder) / "data", LOANS)
        made = [random_layouts.write_random_layout(Path(folder) / str(n), n)
                for n in range(1, 5 if SOAK else 1)]
        for layout in ["1", *(["2"] if SOAK else []), *made]:
            with LegacySystems(data, layout, free_ports(1)) as world:
                for step in steps:
                    step(world)
    check.finish()


if __name__ == "__main__":
    main()
