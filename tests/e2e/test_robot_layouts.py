#!/usr/bin/python3
"""The five flows in layouts of other vendors, which they were not written for: other names, orders,
dates, units and ways. Every value is compared with what the old systems hold.
`LAYOUTS=5,6,7` tries others. Then sandbox layout 3, whose words the dictionary lacks: a clerk
teaches each flow by choosing among suggestions, before it runs."""

import os
import shutil
import sys
import tempfile
import time
from pathlib import Path

from consortium import ROOT, Checks, free_ports

sys.path.insert(0, str(ROOT / "tests/robot"))
import other_vendors
from clerk import Clerk, figures
from old_world import (
    OldWorld,
    application,
    compare,
    expected_customers,
    expected_ledger,
    make_data,
)

USUAL = "1,2,3,4" if os.environ.get("GUZHENG_SOAK") else "3,4"
LAYOUTS = [int(n) for n in os.environ.get("LAYOUTS", USUAL).split(",") if n]
UNKNOWN = ROOT / "sandbox/oldsystems/layouts/3"
SYSTEMS = {"loan-ledger": "ledger", "customer": "customer", "image-archive": "archive"}
LOANS, NUMBER_S = 12, 30
check = Checks()


def passes(about, robot, wrong):
    lacking = robot.result.get("lacking")
    check(about, robot.status == 0 and not wrong and not lacking, (robot.why, wrong[:5], lacking))


def collect(world, run, about, loan):
    number = {"合同编号": loan["no"]}
    robot = run("loan-ledger", number)
    passes(
        f"{about}: ledger", robot, compare(robot.values, expected_ledger(world.ledger, loan["no"]))
    )
    robot = run("customer", number)
    found = {
        one["档案"]["客户名称"]: one["档案"]
        | {
            "地址": sorted(
                (a.get("详细地址"), a.get("更新日期"), a.get("地址状态")) for a in one["地址"]
            )
        }
        for one in robot.values.get("客户", [])
    }
    passes(
        f"{about}: customers", robot, compare(found, expected_customers(world.customer, loan["no"]))
    )
    robot = run("image-archive", number)
    files = [Path(file["路径"]) for file in robot.values.get("影像", [])]
    passes(
        f"{about}: archive",
        robot,
        [] if len(files) > 2 and all(f.stat().st_size for f in files) else ["few files"],
    )


def file_suit(world, run, about, loan):
    suit = application(loan, world.folder / "papers")
    robot = run("court-filing", {"申请": suit})
    filings = world.truth()["filings"]
    wanted = [
        {
            "receipt": robot.values.get("收件编号"),
            "amount": suit["标的额"],
            "files": 5,
            "defendants": suit["被告名单"],
        }
    ]
    wrong = compare(filings, wanted)
    if run == world.run:
        passes(f"{about}: filing", robot, wrong)
    else:  # a list without filings has no button to open one, so that nobody could teach it
        is_told = robot.status == 1 and "“查看”可能叫“看进展”" in robot.why
        check(f"{about}: filing, which says what it still lacks", is_told and not wrong, robot.why)
    end = time.monotonic() + NUMBER_S
    while not wrong and time.monotonic() < end and not filings[0]["number"]:
        time.sleep(0.2)
        filings = world.truth()["filings"]
    if not wrong:
        robot = run("court-status", {"收件编号": filings[0]["receipt"]})
        passes(
            f"{about}: status",
            robot,
            compare(robot.values, {"进度": {"案号": filings[0]["number"], "审核状态": "已立案"}}),
        )


def play_all(world, run, about):
    loans = sorted(
        (x for x in world.ledger.loans.values() if x["days"] and x["parties"]),
        key=lambda x: x["no"],
    )
    collect(world, run, about, loans[0])
    file_suit(world, run, about, loans[-1])


def teach_all(world):
    words, clerks = shutil.copy(ROOT / "flows/words.yaml", world.folder), []

    def learn_and_run(flow, values):
        filings = len(world.truth()["filings"])
        world.clerk = Clerk(UNKNOWN, SYSTEMS.get(flow, "filing"))
        clerks.append(world.clerk)
        robot = world.run(flow, values, "--words", words, command="learn")
        print(flow, figures([world.clerk]))
        check(
            f"{flow} is taught, and nothing is filed by that",
            robot.status == 0 and len(world.truth()["filings"]) == filings,
            robot.told[-8:],
        )
        return world.run(flow, values, "--words", words)

    play_all(world, learn_and_run, "taught")
    print("in all", figures(clerks))


def main():
    with tempfile.TemporaryDirectory(prefix="guzheng-old-") as folder:
        data = make_data(Path(folder) / "data", LOANS)
        for seed in LAYOUTS:
            layout = other_vendors.make(Path(folder) / str(seed), seed)
            with OldWorld(data, layout, free_ports(1)) as world:
                play_all(world, world.run, f"layout {seed}")
        with OldWorld(data, UNKNOWN, free_ports(1)) as world:
            teach_all(world)
    check.finish()


if __name__ == "__main__":
    main()
