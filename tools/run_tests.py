#!/usr/bin/env python3
"""Builds the test programs and runs tests: `run_tests.py BUILD WHAT…`.

Each WHAT is a suite of tests/meson.build or the name of a test, such as e2e/filing. The suite
`slice` is the part of `occasional` that .ci/slice names. The run ends with its times,
its slowest tests, why tests were skipped, the checks that failed, and
"N passed, N failed, N skipped".
GUZHENG_SOAK=1 lengthens the tests, for instance to 200 rounds of kill -9 in place of 10.
"""
import json
import os
import re
import shutil
import subprocess
import sys
import time
import zlib
from collections import Counter
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path
from typing import Any

SLOWEST = 20
LINES, WIDTH = 40, 300  # of a failed test's output in the summary
REASON_LINES = 6
SOAK_TIMES_LONGER = 15
TESTS_PER_PROCESSOR = 3  # Most end-to-end tests wait two thirds of their time for a server's timer.
IN_MEMORY, IN_MEMORY_FREE_MIN = Path("/dev/shm"), 8 << 30
OUTCOMES = {"OK": "passed", "EXPECTEDFAIL": "passed", "SKIP": "skipped", "IGNORED": "skipped"}
# As our scripts, cmocka, Vitest and Node print a check that has failed, and one that has passed.
FAILED = re.compile(r"FAIL|\[  FAILED|\[  ERROR|×|✘|✖")
PASSED = re.compile(r"ok |\[ RUN|\[ +OK|✓|✔")
TIMER = "tests/processor_time"
PROCESSOR = re.compile(r"processor=([\d.]+)\s*$")
NEXT_SLICE = Path(__file__).resolve().parents[1] / ".ci/slice"


@dataclass
class Result:
    name: str
    verdict: str
    seconds: float
    processor_seconds: float
    output: str

    @property
    def outcome(self) -> str:
        return OUTCOMES.get(self.verdict, "failed")


def read_plan(build: Path, part: str) -> list[dict[str, Any]]:
    """Meson's description of its tests or its targets."""
    plan: list[dict[str, Any]] = json.loads((build / f"meson-info/intro-{part}.json").read_bytes())
    return plan


def is_in_next_slice(name: str) -> bool:
    """The file says "3 of 8". A script keeps its slice when others are added."""
    number, count = map(int, NEXT_SLICE.read_text("ascii").split(" of "))
    return zlib.crc32(name.encode()) % count + 1 == number


def choose_tests(build: Path, wanted: set[str]) -> tuple[list[str], list[str]]:
    """The names of the wanted tests: those that run side by side, and those that run alone."""
    together: list[str] = []
    alone: list[str] = []
    unknown = set(wanted)
    for test in read_plan(build, "tests"):
        labels = {test["name"], *(suite.partition(":")[2] for suite in test["suite"])}
        if "occasional" in labels and is_in_next_slice(test["name"]):
            labels.add("slice")
        unknown -= labels
        if not labels & wanted:
            continue
        (alone if "alone" in labels else together).append(test["name"])
    if unknown:
        sys.exit(f"no such test or suite: {', '.join(sorted(unknown))}. "
                 f"`build/python/bin/meson test -C {build} --list` names them.")
    return together, alone


def targets_of_tests(build: Path, names: set[str]) -> list[str]:
    """What ninja must build for these tests. A script may use any program of the default build."""
    files = {target["id"]: target["filename"] for target in read_plan(build, "targets")}
    targets: set[str] = set()
    for test in read_plan(build, "tests"):
        if test["name"] not in names:
            continue
        if "GUZHENG" in test["env"]:
            targets.add("all")
        targets.update(os.path.relpath(file, build) for needed in test["depends"]
                       for file in files[needed])
    return sorted(targets)


def keep_files_in_memory() -> None:
    """Tests sync thousands of temporary files, which costs nothing on a memory file system."""
    if ("TMPDIR" not in os.environ and IN_MEMORY.is_dir()
            and shutil.disk_usage(IN_MEMORY).free > IN_MEMORY_FREE_MIN
            and not os.statvfs(IN_MEMORY).f_flag & (os.ST_NOEXEC | os.ST_NODEV)):
        os.environ["TMPDIR"] = str(IN_MEMORY)


def run_tests(build: Path, names: list[str], at_a_time: int) -> bool:
    longer = SOAK_TIMES_LONGER if os.environ.get("GUZHENG_SOAK") else 1
    return not names or subprocess.call(
        ["meson", "test", "-C", str(build), "--no-rebuild", "--print-errorlogs",
         "--wrapper", (build / TIMER).resolve(), f"--logbase=testlog-{at_a_time}",
         f"--num-processes={at_a_time}", f"--timeout-multiplier={longer}", *names],
        stdin=subprocess.DEVNULL) == 0


def read_result(line: str) -> Result:
    test = json.loads(line)
    output = test.get("stdout", "") + "\n" + test.get("stderr", "")
    used = PROCESSOR.search(output)
    return Result(test["name"].rpartition(":")[2], test["result"], test["duration"],
                  float(used[1]) if used else 0, PROCESSOR.sub("", output))


def reasons_of_failure(following: list[str]) -> list[str]:
    """The first and the last lines between a failed check and the next check."""
    said = list(takewhile(lambda line: not (PASSED.match(line) or FAILED.match(line)), following))
    return said[:REASON_LINES] + said[REASON_LINES:][-REASON_LINES:]


def print_failure(result: Result) -> None:
    """The checks that failed, and the test's last lines where it broke off."""
    lines = [line.strip() for line in result.output.splitlines() if line.strip()]
    wrong = [shown for i, line in enumerate(lines) if FAILED.match(line)
             for shown in (line, *reasons_of_failure(lines[i + 1:]))]
    print(f"{result.name}: {result.verdict}")
    for line in (wrong or lines[-LINES:])[:LINES]:
        print("   ", line[:WIDTH])


def reason_of_skip(result: Result) -> str:
    """The last line that speaks of skipping, or else the test's last line."""
    lines = [line.strip() for line in result.output.splitlines() if line.strip()]
    said = [line for line in lines if "skip" in line.lower()] or lines
    return said[-1][:WIDTH] if said else "skipped without a reason"


def print_summary(results: list[Result], build_seconds: float, test_seconds: float) -> None:
    print(f"\nThe slowest tests:\n{'seconds':>9} {'processor':>9}")
    for result in sorted(results, key=lambda one: -one.seconds)[:SLOWEST]:
        print(f"{result.seconds:9.1f} {result.processor_seconds:9.1f}  {result.name}")
    print(f"Building took {build_seconds:.0f} s. The tests took {test_seconds:.0f} s, and "
          f"{sum(result.processor_seconds for result in results):.0f} s of processor time.")
    for result in results:
        if result.outcome == "skipped":
            print(f"{result.name}: {reason_of_skip(result)}")
    for result in results:
        if result.outcome == "failed":
            print_failure(result)
    counts = Counter(result.outcome for result in results)
    print(", ".join(f"{counts[outcome]} {outcome}" for outcome in ("passed", "failed", "skipped")))


def main() -> int:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    build, started = Path(sys.argv[1]), time.monotonic()
    quiet = [] if sys.stdout.isatty() else ["--quiet"]
    ninja = ["ninja", "-C", str(build), *quiet]
    if subprocess.call([*ninja, "build.ninja"]) != 0:
        return 1
    together, alone = choose_tests(build, set(sys.argv[2:]))
    if subprocess.call([*ninja, TIMER, *targets_of_tests(build, {*together, *alone})]) != 0:
        return 1
    built, logs = time.monotonic(), build / "meson-logs"
    for old in logs.glob("testlog*"):
        old.unlink()
    keep_files_in_memory()
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # Each script would compile its helpers again.
    good = [run_tests(build, together, TESTS_PER_PROCESSOR * len(os.sched_getaffinity(0))),
            run_tests(build, alone, 1)]
    results = [read_result(line) for log in sorted(logs.glob("testlog-*.json"))
               for line in log.read_text("utf-8").splitlines()]
    print_summary(results, built - started, time.monotonic() - built)
    return 0 if all(good) and any(result.outcome == "passed" for result in results) else 1


if __name__ == "__main__":
    sys.exit(main())
