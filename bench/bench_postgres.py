#!/usr/bin/env python3
"""A bank on PostgreSQL beside one on SQLite, in turns; each figure is the median of ROUNDS. The
server shares cores and disk with the bank and its three courts, and syncs every commit. Then the
bank on PostgreSQL grows, and its look-ups are timed at a hundred thousand records and at RECORDS.

    GUZHENG=build/guzheng bench/bench_postgres.py [RECORDS]     2,000,000: about 12 GB; 0: none
"""
import json
import random
import shutil
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial

from support import schemas
from support.consortium import Consortium, count, rows, run
from support.databases import PostgresDatabase
from support.evidence_client import Api, batch, lines, open_api, repayment

import repayments
from bench_push import BUILD, NUMBER, REQUESTS, push
from postgres import Postgres, throw_away
from table import head, row

ROUNDS, ROWS, LINES, FILE_ROWS, LOOKS = 3, 24_000, 10_000, 100_000, 30
SETTINGS = {"shared_buffers": "1GB", "max_wal_size": "4GB"}  # as docs/ops/postgres.md proposes


@contextmanager
def new_bank(server: Postgres | None) -> Iterator[Consortium]:
    with Consortium() as chain:
        if server:
            server.sql("DROP DATABASE IF EXISTS bank")
            PostgresDatabase(server, "bank", chain.chain / "bank/config.yaml")
        open_api(chain)
        yield chain


def settle(chain: Consortium) -> None:
    """What is still to be published must not slow the next work."""
    while (records := chain.status()["records"])["published"] < records["total"]:
        time.sleep(0.2)
    time.sleep(1)


def submit_file(chain: Consortium, name: str, n: int, loans: list[str] | None = None) -> float:
    folder = repayments.write(chain.folder / name, name, n, loans)
    start = time.monotonic()
    if count(chain.submit(folder, wait=False), "accepted") != n:
        sys.exit("not all rows were accepted")
    spent = time.monotonic() - start
    shutil.rmtree(folder)
    return n / spent


def of_new_loans(chain: Consortium) -> float:
    return submit_file(chain, "N", ROWS)


def of_known_loans(chain: Consortium) -> float:
    loans = [f"N-{i}" for i in range(ROWS // repayments.OF_A_LOAN)]
    return submit_file(chain, "K", LINES, loans)


def with_originals(chain: Consortium) -> float:
    folder = chain.batch(loans=150)[0]
    start = time.monotonic()
    if count(chain.submit(folder, wait=False), "accepted") != rows(folder):
        sys.exit("not all rows were accepted")
    return float(rows(folder) / (time.monotonic() - start))


def pushed(callers: int, chain: Consortium) -> float:
    body = chain.folder / "item.json"
    body.write_text(json.dumps(repayment(NUMBER)))
    accepted, us, _, _ = push(chain.api_port, body, callers, f"P{callers}-")
    if accepted != REQUESTS[callers]:
        sys.exit("not all items were accepted")
    return float(accepted * 10**6 / us)


def as_lines(chain: Consortium) -> float:
    body = lines(*(repayment(f"B-{i}") for i in range(LINES)))
    start = time.monotonic()
    if [r["result"] for r in batch(Api(chain), body)[1]] != ["accepted"] * LINES:
        sys.exit("not all lines were accepted")
    return LINES / (time.monotonic() - start)


WORKS: dict[str, Callable[[Consortium], float]] = {
    "a file, 24 rows for each new loan": of_new_loans,
    "a file, each row of another known loan": of_known_loans,
    "files with originals": with_originals,
    "pushed by 64 callers": partial(pushed, 64),
    "pushed by one caller": partial(pushed, 1),
    "one NDJSON batch": as_lines,
}


def measure_intake(server: Postgres) -> None:
    head("records/s on PostgreSQL", "SQLite")
    rates: dict[str, list[float]] = {name: [] for name in WORKS}
    for engine in (server, None) * ROUNDS:
        with new_bank(engine) as chain:
            for name, work in WORKS.items():
                rates[name].append(work(chain))
                settle(chain)
    for name, both in rates.items():
        row(name, statistics.median(both[::2]), statistics.median(both[1::2]), "0.4 x")


def time_look_ups(chain: Consortium, files: int) -> dict[str, float]:
    """Median µs for records all over the store; of `guzheng find` with the start of the program."""
    choice, spent = random.Random(files), dict[str, list[float]]()
    api = Api(chain).connection

    def find(by: str, value: object) -> dict[str, object]:
        start = time.monotonic()
        found = run("find", "--socket", chain.socket, "--json", by, value).stdout
        spent.setdefault(f"find {by}", []).append(time.monotonic() - start)
        return dict(json.loads(found.splitlines()[0]))

    for _ in range(LOOKS):
        name, line = choice.randrange(files), choice.randrange(FILE_ROWS)
        record = find("--event", f"PF{name}-{line}")
        find("--contract", f"LF{name}-{line // repayments.OF_A_LOAN}")
        find("--fingerprint", record["fingerprint"])
        find("--index", record["index"])
        for end in "", "/certificate":
            start = time.monotonic()
            api.request("GET", f"/v1/evidence/{record['id']}{end}")
            if not (answer := api.getresponse()).read() or answer.status != 200:
                sys.exit(f"a look-up was answered with {answer.status}")
            spent.setdefault(f"GET /v1/evidence/ID{end}", []).append(time.monotonic() - start)
    return {name: statistics.median(times) * 10**6 for name, times in spent.items()}


def measure_growth(server: Postgres, files: int) -> None:
    head(f"µs a look-up among {files * FILE_ROWS:,} records", f"{FILE_ROWS:,}")
    with new_bank(server) as chain:
        rates, times = [], []
        for name in range(files):
            rates.append(submit_file(chain, f"F{name}", FILE_ROWS))
            if name in (0, files - 1):
                settle(chain)
                times.append(time_look_ups(chain, name + 1))
    for look_up, first in times[0].items():
        row(look_up, times[-1][look_up], first, "flat")
    row("rows/s of the last file, and of the first", rates[-1], rates[0])


def main() -> None:
    schemas.Api.is_checking = False
    subprocess.run(["ninja", "-C", BUILD, "bench/push_client"], check=True, capture_output=True)
    with throw_away(SETTINGS) as server:
        measure_intake(server)
        if files := int(sys.argv[1] if len(sys.argv) > 1 else 2_000_000) // FILE_ROWS:
            measure_growth(server, files)


if __name__ == "__main__":
    main()
