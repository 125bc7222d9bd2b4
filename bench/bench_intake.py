#!/usr/bin/env python3
"""Rows of batch files a second through the program itself: `guzheng submit` to a running bank with
three courts. Accepted: durable in the bank, originals sealed. Published: under two of three courts.
`bench_intake.py [ROWS]`: rows of the file without originals, 100,000 if nothing is said.
"""
import os
import sys
import time
from pathlib import Path

from support.consortium import Consortium, count, rows

import repayments
from table import head, row

LOANS = 150
ROWS = int(sys.argv[1]) if len(sys.argv) > 1 else 100_000


def submit(consortium, part, wait):
    """(rows, files' bytes, seconds)"""
    folder, _ = consortium.batch(part, loans=LOANS)
    total = rows(folder)
    size = sum(p.stat().st_size for p in folder.rglob("*") if p.is_file())
    start = time.monotonic()
    answer = consortium.submit(folder, wait=wait)
    spent = time.monotonic() - start
    if answer is None or count(answer, "accepted") != total:
        sys.exit(f"not all of {total} rows were accepted: {answer}")
    return total, size, spent


def processor_s(pid):
    """Seconds of processor that the process has used."""
    fields = Path(f"/proc/{pid}/stat").read_text(encoding="ascii").rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def without_originals(consortium):
    """(rows a second, rows a second of the bank's processor) of one file of repayments."""
    folder = repayments.write(consortium.folder / "plain", 1, ROWS)
    pid = consortium.children["bank"].pid
    start, used = time.monotonic(), processor_s(pid)
    answer = consortium.submit(folder, wait=False)
    spent, used = time.monotonic() - start, processor_s(pid) - used
    if answer is None or count(answer, "accepted") != ROWS:
        sys.exit(f"not all of {ROWS} rows were accepted: {answer}")
    return ROWS / spent, ROWS / used


def main():
    with Consortium() as consortium:
        consortium.start_all()
        submit(consortium, 1, True)  # the courts trust their clocks, caches are warm
        accepted = submit(consortium, 2, False)
        published = submit(consortium, 3, True)
        plain, of_processor = without_originals(consortium)
        consortium.stop_all()
    head("rows/s of batch files with originals")
    row("accepted", accepted[0] / accepted[2])
    row("accepted and published", published[0] / published[2])
    row("kB/s of files taken in", accepted[1] / accepted[2] / 1000)
    row(f"accepted, {ROWS} rows without originals", plain)
    row("the same, a second of the bank's processor", of_processor)


main()
