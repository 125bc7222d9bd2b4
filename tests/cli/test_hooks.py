#!/usr/bin/env python3
"""No environment variable shifts the clock or breaks the disk of the shipped program; the tests'
own program has both hooks."""
import os
import subprocess
import sys

NONSENSE = {"GUZHENG_TEST_CLOCK_OFFSET_S": "x", "GUZHENG_TEST_FAULT": "x"}


def run(program, variables):
    return subprocess.run([program, "--version"], env={**os.environ, **variables}, timeout=10,
                          capture_output=True, check=False).returncode


shipped, for_tests = sys.argv[1:]
with open(shipped, "rb") as file:
    assert b"GUZHENG_TEST" not in file.read(), "the shipped program names a hook"
assert run(shipped, NONSENSE) == 0
assert run(for_tests, {}) == 0
for name, value in NONSENSE.items():
    assert run(for_tests, {name: value}) == 2, name
