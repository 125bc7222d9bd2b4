#!/usr/bin/env python3
"""What happens to a robot's own machine: its browser is killed or hangs, its disk is full. Each run
ends soon with the reason, and nothing of it is left running; the next one does the work."""

import contextlib
import os
import signal
import tempfile
import time
from pathlib import Path

from support.consortium import Checks, free_ports
from support.disks import SmallDisk
from support.robots.legacy_systems import (
    LegacySystems, expected_ledger_values, list_differences, write_sandbox_loans)
from support.robots.sandbox_loans import LOANS, SOAK, overdue_loans

check = Checks()


def children_of(pid):
    """Whichever of its threads has started them."""
    found = []
    for thread in Path(f"/proc/{pid}/task").glob("*/children"):
        with contextlib.suppress(OSError):  # it has ended
            found += map(int, thread.read_text("ascii").split())
    return found


def family_of(pid):
    """All that it has started, and what those have."""
    return [one for child in children_of(pid) for one in [child, *family_of(child)]]


def command_of(pid):
    try:
        return Path(f"/proc/{pid}/cmdline").read_bytes().replace(b"\0", b" ").decode()
    except OSError:
        return ""  # it has ended


def is_left(pid, folder):
    """A number may have gone to somebody else since."""
    return str(folder) in command_of(pid) or "chrom" in command_of(pid)


def left_of(robot, family):
    """It may take a moment to go."""
    for _ in range(50):
        left = [command_of(pid)[:80] for pid in family if is_left(pid, robot.folder)]
        if not left:
            break
        time.sleep(0.1)
    return left


def begin_run(world, step="点击"):
    robot = world.start("loan-ledger", {"合同编号": overdue_loans(world)[0]["no"]})
    robot.wait_for_step(step)
    return robot


def check_broken(about, robot, family, seconds):
    robot.wait_for_result()
    left = left_of(robot, family)
    # A page that hangs while it is being left gets a new process, in which the robot begins again.
    if robot.status == 0 and any("again from the last safe point" in line for line in robot.told):
        expected = expected_ledger_values(robot.world.ledger, overdue_loans(robot.world)[0]["no"])
        check(f"{about}: the run begins again and is right",
              not list_differences(robot.values, expected))
    else:
        check(
            f"{about}: the run ends soon, and says so",
            robot.status == 4 and robot.seconds < seconds and "浏览器" in robot.why,
            (robot.status, robot.why, robot.seconds),
        )
    check(f"{about}: nothing of it is left running", family and not left, left)


def browser_is_killed(world):
    robot = begin_run(world)
    family = family_of(robot.process.pid)
    for child in children_of(robot.process.pid):
        os.kill(child, signal.SIGKILL)
    check_broken("a killed browser", robot, family, 30)


def hang(world, sort, step):
    """Stops what is called so; it neither answers nor ends from then on."""
    robot = begin_run(world, step)
    family = family_of(robot.process.pid)
    stopped = [pid for pid in family if sort in command_of(pid)]
    for pid in stopped:
        os.kill(pid, signal.SIGSTOP)
    return robot, family if stopped else []


# --- disk -----------------------------------------------------------------------------------------


def disk_is_full(world):
    loan = overdue_loans(world)[0]
    with SmallDisk(world.folder / "small") as disk:
        if not disk.is_there:
            print("     no file system may be mounted here: no full disk tried")
            return
        here = ["--folder", disk.folder / "robot"]
        disk.fill()
        robot = world.run("loan-ledger", {"合同编号": loan["no"]}, *here)
        check(
            "a full disk: said before anything begins",
            robot.status == 4 and "磁盘" in robot.why and robot.seconds < 10,
            (robot.status, robot.why),
        )
        disk.free()
        robot = world.start("image-archive", {"合同编号": loan["no"]}, *here)
        robot.wait_for_step("点击")
        disk.fill()
        robot.wait_for_result()
        check(
            "a disk that fills up during a download: said too",
            robot.status == 4 and "磁盘" in robot.why and robot.seconds < 30,
            (robot.status, robot.why, robot.seconds),
        )
        disk.free()
        robot = world.run("loan-ledger", {"合同编号": loan["no"]}, *here)
        wrong = list_differences(robot.values, expected_ledger_values(world.ledger, loan["no"]))
        check("room again: it works", robot.status == 0 and not wrong, (robot.why, wrong[:5]))


def main():
    hung = {
        "a page": ("--type=renderer", "点击"),
        "a page before a click": ("--type=renderer", "填写"),
        "a browser": ("--user-data-dir", "点击"),
    }
    if SOAK:
        hung["a driver"] = ("chromedriver", "点击")
    with tempfile.TemporaryDirectory(prefix="guzheng-old-") as folder:
        data = write_sandbox_loans(Path(folder) / "data", LOANS)
        with LegacySystems(data, "1", free_ports(1)) as world:
            runs = {about: hang(world, *how) for about, how in hung.items()}
            browser_is_killed(world)
            disk_is_full(world)
            # The deadlines of the driver (40 s) and of a call to it (60 s) may add up.
            for about, (robot, family) in runs.items():
                check_broken(f"{about}, hung", robot, family, 150)
    check.finish()


if __name__ == "__main__":
    main()
