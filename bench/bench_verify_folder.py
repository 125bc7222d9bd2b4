#!/usr/bin/env python3
"""Certificates a second of `guzheng verify FOLDER`: files opened, verified, compared, reported.

All are under one checkpoint, as those of one batch are. GUZHENG names the built program.
"""
import os
import resource
import subprocess
import tempfile

from table import bar_of_core, head, row

COUNT = 20000
VECTORS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "tests", "vectors")


def fill(folder):
    with open(os.path.join(VECTORS, "gm-003.gzcert"), "rb") as f:
        wire = f.read()
    for i in range(COUNT):
        with open(os.path.join(folder, "%06d.gzcert" % i), "wb") as f:
            f.write(wire)


def measure(folder):
    """CPU seconds and MB of the program."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    policy = os.path.join(VECTORS, "gm.policy")
    done = subprocess.run([os.environ["GUZHENG"], "verify", "--policy", policy, "--lang", "en",
                           folder], check=True, capture_output=True, text=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    assert "%d valid, 0 invalid" % COUNT in done.stdout.splitlines()[-1], done.stdout[-300:]
    spent = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    return spent, after.ru_maxrss / 1024


def main():
    with tempfile.TemporaryDirectory() as folder:
        fill(folder)
        turns = [measure(folder) for _ in range(3)]
    spent, memory = min(t[0] for t in turns), max(t[1] for t in turns)
    head(f"guzheng verify FOLDER, {COUNT} files")
    row("certificates/s, one core", COUNT / spent, bar=bar_of_core(15000))
    row("memory in use at most, MB", memory, bar="flat")


if __name__ == "__main__":
    main()
