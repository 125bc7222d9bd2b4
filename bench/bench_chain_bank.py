#!/usr/bin/env python3
"""Records of a bank on the consortium chain, through the program itself: from its intake until
three of four members have cosigned them. All members, engines and the bank run on this machine.
`bench_chain_bank.py [ROWS]`: rows of the large file, 100,000 if nothing is said.
"""
import json
import sys
import time

from support.chain_bank import Bank, is_published
from support.cluster import Cluster
from support.consortium import count, run

import repayments
from table import head, row

ROWS = int(sys.argv[1]) if len(sys.argv) > 1 else 100_000
SMALL, FILES, EVERY_S = 250, 60, 0.25  # rows a file: 1,000 a second for 15 s


def submit(bank, folder, n):
    answer = bank.submit(folder, wait=False)
    if count(answer, "accepted") != n:
        sys.exit(f"not all of {n} rows were accepted: {answer}")


def evenly(bank, cluster):
    """Milliseconds from a record's intake to its quorum: the median, and 99 %."""
    folders = [repayments.write(cluster.folder / f"small-{n}", n, SMALL) for n in range(FILES)]
    begin = time.monotonic()
    for n, folder in enumerate(folders):
        time.sleep(max(0, begin + n * EVERY_S - time.monotonic()))
        submit(bank, folder, SMALL)
    bank.until(is_published)
    lag = json.loads(run("reconcile", "--socket", bank.socket, "--json").stdout)["published"]
    return lag["p50_ms"], lag["p99_ms"]


def at_once(bank, cluster):
    """(rows a second accepted, and published)"""
    folder = repayments.write(cluster.folder / "large", "L", ROWS)
    begin = time.monotonic()
    submit(bank, folder, ROWS)
    accepted = time.monotonic() - begin
    while not is_published(bank.status()):
        time.sleep(0.1)
    return ROWS / accepted, ROWS / (time.monotonic() - begin)


def main():
    with Cluster("gm") as cluster:
        bank = Bank(cluster)
        bank.start()
        p50, p99 = evenly(bank, cluster)
        accepted, published = at_once(bank, cluster)
        bank.stop()
    head("a bank on the chain")
    row("ms from intake to quorum, 1,000/s: median", p50, bar="at most 300")
    row("the same, 99 %", p99, bar="at most 1000")
    row(f"rows/s accepted, {ROWS} at once", accepted)
    row("rows/s accepted and published", published)


main()
