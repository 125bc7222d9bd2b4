#!/usr/bin/env python3
"""A bank or a court whose PostgreSQL answers 1 ms later, as across a network. The runs without the
delay go through the same relay (delay_relay.c). Each rate is a median of runs that take turns.

    GUZHENG=build/guzheng bench/bench_remote_database.py [PART]

PART is trips, intake [ROUNDS], pages [SIZES] or court [SUITS]. SIZES are those of bench_pages.py.
Without arguments, all parts run.
"""
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from support import schemas
from support.consortium import Consortium
from support.databases import PostgresDatabase
from support.evidence_client import open_api
from support.page_client import PageClient
from support.services.round_trips import (
    CASE_ROUTES, CONFIGS, CountedBank, CourtWithWaitingSuits, RoundTripCounter, connect_through,
    fetch_page)
from support.suits.operative_forms import OfficerForm
from support.waiting import is_listening, until

import bench_pages
from bench_case import JUDGMENT, make_long_case
from bench_postgres import ROUNDS, SETTINGS, WORKS, settle
from bench_push import BUILD
from postgres import Postgres, throw_away
from table import head, row

DELAY_US, LOOKS = 1000, 30
COURT_SUITS, COURT_LOOKS = 10, 9


@contextmanager
def delay_relay(server: Postgres) -> Iterator[tuple[str, Callable[[], None]]]:
    """Gives the relay's host, and the function that turns the delay on."""
    socket = f"{(server.folder / 'socket').read_text()}/.s.PGSQL.5432"
    with subprocess.Popen([BUILD / "bench/delay_relay", socket, str(DELAY_US)], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as relay:
        assert relay.stdout is not None
        yield (f"127.0.0.1:{int(relay.stdout.readline())}",
               lambda: print(file=relay.stdin, flush=True))


def give_empty_database(server: Postgres, chain: Consortium, name: str) -> None:
    server.sql(f"DROP DATABASE IF EXISTS {name} WITH (FORCE)")
    chain.databases[name] = PostgresDatabase(server, name, chain.chain / CONFIGS[name])


@contextmanager
def remote_bank(server: Postgres) -> Iterator[tuple[Consortium, Callable[[], None]]]:
    """Gives a bank that has not started, and the function that turns the delay on."""
    with delay_relay(server) as (host, delay), Consortium() as chain:
        give_empty_database(server, chain, "bank")
        connect_through(chain, "bank", host)
        yield chain, delay


def count_trips(server: Postgres) -> None:
    head("round trips to PostgreSQL", "")
    with remote_bank(server) as (chain, _):
        bank = CountedBank(chain)
        case = f"suits/{make_long_case(bank.desk, 1, JUDGMENT)}"
        bank.desk.sign_in_staff()
        officer = bank.desk.pages["yu"]
        OfficerForm(officer, case.removeprefix("suits/")).submit(is_stated=True)
        for loan in "new", "known":
            row(f"a single push for a {loan} loan", bank.of_push("HT-100"))
        for route in CASE_ROUTES:
            row(f"a long case's page: suits/ID{route}",
                min(bank.of_page(officer, case + route) for _ in range(LOOKS)), 0, "at most 15")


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
            "0.8 x" if "file" in name else "")


def measure_pages(server: Postgres, *sizes: int) -> None:
    with remote_bank(server) as (chain, delay):
        bench_pages.fill_and_measure(chain, "ms with PostgreSQL 1 ms away", delay, *sizes)


def time_page(client: PageClient, path: str) -> list[float]:
    """Returns milliseconds. The first request is left out, since it prepares the statements."""
    waits_ms = []
    for _ in range(1 + COURT_LOOKS):
        begun = time.perf_counter()
        fetch_page(client, path)
        waits_ms.append((time.perf_counter() - begun) * 1000)
    return waits_ms[1:]


def measure_court(server: Postgres, suits: int = COURT_SUITS) -> None:
    with delay_relay(server) as (host, delay), Consortium() as chain:
        give_empty_database(server, chain, "court")
        counter = RoundTripCounter(chain, "court")
        court = CourtWithWaitingSuits(chain, suits)
        pages = court.pages()
        head("round trips of the court's pages", "")
        for name, page in pages.items():
            row(name, min(counter.of_page(*page) for _ in range(COURT_LOOKS)))
        chain.stop("court")
        connect_through(chain, "court", host)
        court.courts.start("court")
        until(lambda: all(is_listening(client.port) for client, _ in pages.values()))
        undelayed = {name: time_page(*page) for name, page in pages.items()}
        delay()
        head("the court's ms with PostgreSQL 1 ms away", "no delay")
        for name, page in pages.items():
            waits_ms = time_page(*page)
            row(f"{name}, median", statistics.median(waits_ms), statistics.median(undelayed[name]))
            row(f"{name}, worst of {COURT_LOOKS}", max(waits_ms), max(undelayed[name]),
                "at most 300")


def main() -> None:
    parts: dict[str, Callable[..., None]] = {
        "trips": count_trips, "intake": measure_intake, "pages": measure_pages,
        "court": measure_court}
    schemas.Api.is_checking = False
    subprocess.run(["ninja", "-C", BUILD, "bench/push_client", "bench/delay_relay"], check=True,
                   capture_output=True)
    with throw_away(SETTINGS) as server:
        for name in sys.argv[1:2] or list(parts):
            parts[name](server, *map(int, sys.argv[2:]))


if __name__ == "__main__":
    main()
