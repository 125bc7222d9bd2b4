#!/usr/bin/python3
"""A bank whose PostgreSQL answers 1 ms later, as across a network. The runs without the delay go
through the same relay (delay_relay.c), in turns with the others; each rate is a median.

    GUZHENG=build/guzheng bench/bench_remote_database.py [trips | intake [ROUNDS] | pages [SIZES]]

SIZES are those of bench_pages.py. Without arguments, all three parts run.
"""
import statistics
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from support import schemas
from support.consortium import Consortium
from support.databases import PostgresDatabase
from support.evidence_client import open_api
from support.services.round_trips import CASE_ROUTES, CountedBank, connect_bank_through

import bench_pages
from bench_case import JUDGMENT, make_long_case
from bench_postgres import ROUNDS, SETTINGS, WORKS, settle
from bench_push import BUILD
from postgres import Postgres, throw_away
from table import head, row

DELAY_US, LOOKS = 1000, 30


@contextmanager
def remote_bank(server: Postgres) -> Iterator[tuple[Consortium, Callable[[], None]]]:
    """Gives a bank that has not started, and the function that turns the delay on."""
    socket = f"{(server.folder / 'socket').read_text()}/.s.PGSQL.5432"
    server.sql("DROP DATABASE IF EXISTS bank WITH (FORCE)")
    with subprocess.Popen([BUILD / "bench/delay_relay", socket, str(DELAY_US)], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as relay, \
         Consortium() as chain:
        assert relay.stdout is not None
        chain.databases["bank"] = PostgresDatabase(server, "bank", chain.chain / "bank/config.yaml")
        connect_bank_through(chain, f"127.0.0.1:{int(relay.stdout.readline())}")
        yield chain, lambda: print(file=relay.stdin, flush=True)


def count_trips(server: Postgres) -> None:
    head("round trips to PostgreSQL", "")
    with remote_bank(server) as (chain, _):
        bank = CountedBank(chain)
        case = f"suits/{make_long_case(bank.desk, 1, JUDGMENT)}"
        bank.desk.sign_in_staff()
        bank.desk.pages["yu"].ask("POST", f"{case}/judged", {"act": "in_full"})
        for loan in "new", "known":
            row(f"a single push for a {loan} loan", bank.of_push("HT-100"), 0, "at most 3")
        for route in *CASE_ROUTES, "/days?next=todo":
            row(f"a long case's page: suits/ID{route}",
                min(bank.of_page(case + route) for _ in range(LOOKS)), 0, "at most 15")


def measure_intake(server: Postgres, rounds: int = ROUNDS) -> None:
    head("records/s with PostgreSQL 1 ms away", "no delay")
    rates: dict[str, list[float]] = {name: [] for name in WORKS}
    for is_delayed in (True, False) * rounds:
        with remote_bank(server) as (chain, delay):
            open_api(chain)
            if is_delayed:
                delay()
            for name, work in WORKS.items():
                rates[name].append(work(chain))
                settle(chain)
    for name, both in rates.items():
        row(name, statistics.median(both[::2]), statistics.median(both[1::2]),
            "" if name == "pushed by one caller" else "0.8 x")


def measure_pages(server: Postgres, *sizes: int) -> None:
    with remote_bank(server) as (chain, delay):
        bench_pages.fill_and_measure(chain, "ms with PostgreSQL 1 ms away", delay, *sizes)


def main() -> None:
    parts: dict[str, Callable[..., None]] = {
        "trips": count_trips, "intake": measure_intake, "pages": measure_pages}
    schemas.Api.is_checking = False
    subprocess.run(["ninja", "-C", BUILD, "bench/push_client", "bench/delay_relay"], check=True,
                   capture_output=True)
    with throw_away(SETTINGS) as server:
        for name in sys.argv[1:2] or list(parts):
            parts[name](server, *map(int, sys.argv[2:]))


if __name__ == "__main__":
    main()
