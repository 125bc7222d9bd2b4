#!/usr/bin/env python3
"""Sites that are busy, closed or in maintenance, pop-ups that go and lines that break: the robot
tries again, or stops with the reason that the site gives; where only time helps it says to come
later, which `guzheng robot` then does (test_robot_faults_bank.py)."""

import tempfile
from pathlib import Path

from support.consortium import Checks, free_ports
from support.robots.faulty_proxy import FaultyProxy
from support.robots.legacy_systems import (
    LegacySystems, expected_ledger_values, filing_form_values, list_differences,
    write_sandbox_loans)
from support.robots.sandbox_loans import LOANS, SOAK, overdue_loans

check = Checks()
BUSY = {"do": "busy", "system": "archive"}
DOWN = {"do": "maintenance", "system": "filing"}
NIGHT = "22:00-22:01"  # the site's clock begins at 09:30


def fetch_images(world):
    return world.run("image-archive", {"合同编号": overdue_loans(world)[0]["no"]})


def brings_files(robot):
    files = robot.values.get("影像", [])
    return robot.status == 0 and files and all(f["大小"] > 0 for f in files)


def archive_is_busy(world):
    world.set_faults_and_settings({**BUSY, "times": 2}, archive_busy_every=0)
    robot = fetch_images(world)
    check("an archive that is busy twice: asked again", brings_files(robot), robot.why)
    world.set_faults_and_settings(BUSY)
    robot = fetch_images(world)
    check(
        "one that stays busy: that is said",
        robot.status == 1 and "影像平台一直繁忙" in robot.why and robot.seconds < 60,
        (robot.why, robot.seconds),
    )


def file_a_suit(world):
    loan = next(x for x in overdue_loans(world) if x["parties"])
    return world.run("court-filing", {"申请": filing_form_values(loan, world.folder / "papers")})


def court_is_closed(world):
    world.set_faults_and_settings(DOWN)
    robot = file_a_suit(world)
    check(
        "a court's site in maintenance: that is said",
        robot.status == 1 and "正在维护" in robot.why and robot.seconds < 30,
        (robot.why, robot.seconds),
    )
    world.set_faults_and_settings(filing_hours=NIGHT)
    robot = file_a_suit(world)
    check(
        "one out of its hours: that is said",
        robot.status == 1 and "不在受理时间" in robot.why,
        (robot.why, robot.seconds),
    )
    check("nothing was filed", not world.internal_state()["filings"])


def court_closes_meanwhile(world):
    """The hour strikes between the first page and the last."""
    world.set_faults_and_settings()
    loan = next(x for x in overdue_loans(world) if x["parties"])
    robot = world.start("court-filing", {"申请": filing_form_values(loan, world.folder / "papers")})
    robot.wait_for_step("上传")
    world.set_faults_and_settings(filing_hours=NIGHT)
    robot.wait_for_result()
    check(
        "a court that closes before the button is pressed: not filed, and said",
        robot.status == 1
        and "不在受理时间" in robot.why
        and not world.internal_state()["filings"]
        and robot.seconds < 90,
        (robot.why, robot.seconds, world.internal_state()["filings"]),
    )
    world.set_faults_and_settings()
    robot = file_a_suit(world)
    check(
        "open again: filed once",
        robot.status == 0 and len(world.internal_state()["filings"]) == 1,
        robot.why,
    )


def download_breaks(world, how, about):
    """The next one of the same run brings all files."""
    world.set_faults_and_settings()
    real = world.port
    with FaultyProxy(free_ports(1), real) as line:
        world.port, line.breaks = line.port, {"do=get": how}
        robot = fetch_images(world)
        world.port = real
    check(about, brings_files(robot) and line.struck, (robot.why, robot.seconds, line.struck))


def downloads_break(world):
    download_breaks(world, "half", "a download that breaks off in the middle comes the second time")
    if SOAK:
        download_breaks(world, "stall", "so does one of which no more comes")
        download_breaks(world, "silent", "and one that does not begin")


def window_is_closed(world):
    """The pop-up goes while it is being read, as a site or a person may close it."""
    loan, real = overdue_loans(world)[0], world.port
    world.set_faults_and_settings()
    with FaultyProxy(free_ports(1), real) as line:
        world.port = line.port
        line.breaks = {world.ledger.lay["paths"]["notes"]: b"<script>window.close()</script>"}
        robot = world.run("loan-ledger", {"合同编号": loan["no"]})
        world.port = real
    wrong = list_differences(robot.values, expected_ledger_values(world.ledger, loan["no"]))
    check(
        "a pop-up that is closed under its hands: it is opened again",
        robot.status == 0 and not wrong and line.struck,
        (robot.why, wrong[:5], line.struck),
    )


def site_is_silent(world):
    """A page that never comes is left; a site that is not there is said to be so."""
    loan, real = overdue_loans(world)[0], world.port
    world.set_faults_and_settings()
    with FaultyProxy(free_ports(1), real) as line:
        world.port, line.breaks = line.port, {world.ledger.lay["paths"]["notes"]: "silent"}
        robot = world.run("loan-ledger", {"合同编号": loan["no"]})
        wrong = list_differences(robot.values, expected_ledger_values(world.ledger, loan["no"]))
        check(
            "a page that never comes: the run goes on without it, and has all values",
            robot.status == 0 and not wrong and robot.seconds < 120,
            (robot.why, wrong[:5], robot.seconds),
        )
    robot = world.run("loan-ledger", {"合同编号": loan["no"]})
    world.port = real
    check(
        "a site that is not there: that is said",
        robot.status == 1 and "网页无法打开" in robot.why and robot.seconds < 60,
        (robot.why, robot.seconds),
    )


def main():
    steps = [archive_is_busy, court_is_closed, downloads_break, window_is_closed]
    if SOAK:
        steps += [court_closes_meanwhile, site_is_silent]
    with tempfile.TemporaryDirectory(prefix="guzheng-old-") as folder:
        data = write_sandbox_loans(Path(folder) / "data", LOANS)
        for layout in ["1", "2"] if SOAK else ["1"]:
            with LegacySystems(data, layout, free_ports(1)) as world:
                for step in steps:
                    step(world)
    check.finish()


if __name__ == "__main__":
    main()
