#!/usr/bin/env python3
"""A clerk teaches the ledger of a vendor whose words the dictionary lacks (sandbox layout 3) by
choosing among suggestions alone; before and afterwards a robot says what it does not find.
test_robot_layouts.py does the same with all systems."""

import tempfile
from pathlib import Path

from support.consortium import ROOT, Checks, free_ports
from support.robots.legacy_systems import (
    LegacySystems, expected_ledger_values, list_differences, write_sandbox_loans)
from support.robots.simulated_clerk import SimulatedClerk, choice_statistics

LAYOUT = ROOT / "sandbox/oldsystems/layouts/3"
LOANS = 12
SIGN_IN = """流程: 登录
说明: 只填口令
系统: 信贷台账
用途: 采集
登录:
  - 打开: 首页
  - 填写: {密码: '${账号.密码}'}
    最多: 1
步骤:
  - 打开: 首页
"""
check = Checks()


def as_notepad_saves(text):
    return b"\xef\xbb\xbf" + text.replace("\n", "\r\n").encode()


def stop_untaught(world, words):
    flow = world.folder / "sign-in.yaml"
    flow.write_text(SIGN_IN, "utf-8")
    before = words.read_bytes()
    robot = world.run("loan-ledger", {}, "--words", words, file=flow)
    check(
        "it stops, names the page's words and the likeliest, and does not act on it",
        robot.status == 1
        and all(part in robot.why for part in ("经办行", "“密码”的名称可能是“通行字”"))
        and words.read_bytes() == before,
        robot.why,
    )
    (lack,) = robot.result["lacking"]
    old = before.decode("utf-8-sig").splitlines()[lack["change"]["line"] - 1]
    check(
        "the line to change is told as it should read",
        f"{words} 第 {lack['change']['line']} 行改为：{old[:-1]}, 通行字]" in "".join(robot.told),
        robot.told[-3:],
    )


def teach_ledger(world, words, number):
    before = words.read_bytes().split(b"\r\n")
    world.clerk = SimulatedClerk(LAYOUT, "ledger")
    robot = world.run("loan-ledger", {"合同编号": number}, "--words", words, command="learn")
    found = choice_statistics([world.clerk])
    print(found)
    check("one run teaches it all", robot.status == 0 and found["lacking"] > 50, robot.told[-5:])
    check("mostly by the first choice", found["first"] >= 0.8 * found["lacking"], found)
    after = words.read_bytes().split(b"\r\n")
    kept = [line for line in before if b"#" in line]
    check(
        "comments, line ends and the mark are kept",
        len(after) == len(before) and [line for line in after if b"#" in line] == kept,
    )


def read_taught(world, words, number):
    """One word is taken out again, of a name that the flow can do without."""
    words.write_bytes(words.read_bytes().replace(", 积欠罚息".encode(), b""))
    robot = world.run("loan-ledger", {"合同编号": number}, "--words", words)
    wanted = expected_ledger_values(world.ledger, number)
    wanted["合同"]["应收罚息"] = None
    wrong = list_differences(robot.values, wanted)
    check("another loan is read right", robot.status == 0 and not wrong, (robot.why, wrong[:5]))
    told = [(one["name"], one["likely"], one["stops"]) for one in robot.result["lacking"]]
    check(
        "what is left out is told with its page",
        told == [("应收罚息", "积欠罚息", False)] and "《磐石小微授信作业平台》" in robot.why,
        (told, robot.why),
    )


def main():
    with tempfile.TemporaryDirectory(prefix="guzheng-old-") as folder:
        words = Path(folder) / "words.yaml"
        words.write_bytes(as_notepad_saves((ROOT / "flows/words.yaml").read_text("utf-8")))
        with LegacySystems(write_sandbox_loans(Path(folder) / "data", LOANS), LAYOUT,
                           free_ports(1)) as world:
            loans = sorted(world.ledger.loans.values(), key=lambda x: (-x["days"], x["no"]))
            stop_untaught(world, words)
            teach_ledger(world, words, loans[0]["no"])
            read_taught(world, words, loans[1]["no"])
    check.finish()


if __name__ == "__main__":
    main()
