"""Collects loans and files a suit with robots, on any layout of the legacy systems."""
import time
from pathlib import Path

from support.consortium import Checks
from support.robots.legacy_systems import (
    expected_customer_values, expected_ledger_values, filing_form_values, list_differences)

LOANS, NUMBER_S = 12, 30
check = Checks()


def check_robot_succeeded(label, robot, differences):
    """Checks that a robot's run succeeded, with no wrong values and no missing labels."""
    lacking = robot.result.get("lacking")
    check(label, robot.status == 0 and not differences and not lacking,
          (robot.why, differences[:5], lacking))


def check_loan_collection(systems, run_flow, label, loan):
    number = {"合同编号": loan["no"]}
    robot = run_flow("loan-ledger", number)
    check_robot_succeeded(
        f"{label}: ledger", robot,
        list_differences(robot.values, expected_ledger_values(systems.ledger, loan["no"])))
    robot = run_flow("customer", number)
    found = {
        one["档案"]["客户名称"]: one["档案"]
        | {
            "地址": sorted(
                (a.get("详细地址"), a.get("更新日期"), a.get("地址状态")) for a in one["地址"]
            )
        }
        for one in robot.values.get("客户", [])
    }
    check_robot_succeeded(
        f"{label}: customers", robot,
        list_differences(found, expected_customer_values(systems.customer, loan["no"])))
    robot = run_flow("image-archive", number)
    files = [Path(file["路径"]) for file in robot.values.get("影像", [])]
    check_robot_succeeded(
        f"{label}: archive",
        robot,
        [] if len(files) > 2 and all(f.stat().st_size for f in files) else ["few files"],
    )


def check_suit_filing(systems, run_flow, label, loan):
    suit = filing_form_values(loan, systems.folder / "papers")
    robot = run_flow("court-filing", {"申请": suit})
    filings = systems.internal_state()["filings"]
    wanted = [
        {
            "receipt": robot.values.get("收件编号"),
            "amount": suit["标的额"],
            "files": 5,
            "defendants": suit["被告名单"],
        }
    ]
    differences = list_differences(filings, wanted)
    if run_flow == systems.run:
        check_robot_succeeded(f"{label}: filing", robot, differences)
    else:
        # The site's list of filings was empty during teaching and had no button to open a filing,
        # so the robot has not learnt that button's label.
        is_reported = robot.status == 1 and "“查看”的名称可能是“看进展”" in robot.why
        check(f"{label}: filing, which says what it still lacks", is_reported and not differences,
              robot.why)
    end = time.monotonic() + NUMBER_S
    while not differences and time.monotonic() < end and not filings[0]["number"]:
        time.sleep(0.2)
        filings = systems.internal_state()["filings"]
    if not differences:
        robot = run_flow("court-status", {"收件编号": filings[0]["receipt"]})
        check_robot_succeeded(f"{label}: status", robot, list_differences(
            robot.values, {"进度": {"案号": filings[0]["number"], "审核状态": "已立案"}}),)
