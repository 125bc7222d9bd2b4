#!/usr/bin/env python3
"""How long a running bank takes to record and publish a tally of every loan in default. There is no
peer. bench_pages.py measures the pages while tallies are recorded.

    GUZHENG=build/guzheng bench/bench_tallies.py [LOANS]
"""
import sys
import time
from typing import Any

from support.consortium import COURTS, Consortium
from support.loans.claim_examples import BankWithoutLoans, ExampleLoan, push_example_loans

from bench_looks import clock_ahead, due, life, wait_until
from table import head, row

LOANS = 5000
DAY_S = 24 * 3600


def start_a_day_ahead(chain: Any, name: str) -> None:
    chain.start(name, clock_ahead(DAY_S))


def hold_tallies(desk: Any) -> None:
    """Restarts bank and witnesses with their clocks one day ahead, because a loan gets no tally on
    the day of its arrival. No tally is due until start_tallies."""
    chain = desk.chain
    chain.stop_all()
    with open(desk.config, "a", encoding="utf-8") as config:
        config.write("files_in_by: '00:00'\n")
    chain.databases["bank"].sql("UPDATE tally_plan SET due_day = 0")
    for name in *COURTS, "bank":
        start_a_day_ahead(chain, name)
    chain.wait_ready()
    while due(chain, DAY_S):
        time.sleep(0.2)


def start_tallies(chain: Consortium, loans: int) -> None:
    """Makes a tally due for this many loans, whether or not they are in default."""
    chain.databases["bank"].sql(
        "INSERT INTO tally_plan SELECT loan_id, 1, 1, 0, 0 FROM loan_look WHERE true"
        " ORDER BY loan_id LIMIT ? ON CONFLICT (loan_id) DO UPDATE SET due_day = 1, last_day = 0",
        loans)


def count_tallies(chain: Consortium) -> int:
    return int(chain.databases["bank"].sql("SELECT sum(tallies) FROM tally_plan")[0][0] or 0)


def is_published(chain: Consortium) -> bool:
    return bool(chain.databases["bank"].sql(
        "SELECT (SELECT max(size) FROM publication) >= (SELECT max(id) FROM record)")[0][0])


def main() -> None:
    loans = int(sys.argv[1]) if sys.argv[1:] else LOANS
    head(f"seconds, {loans} loans in default", "")
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        for at in range(0, loans, 1000):
            push_example_loans(chain.api_port, [ExampleLoan(n, life(420, 11))
                                                for n in range(at, min(at + 1000, loans))])
        time.sleep(1)
        wait_until(chain, 0)
        hold_tallies(desk)
        begin, before = time.monotonic(), count_tallies(chain)
        start_tallies(chain, loans)
        while count_tallies(chain) < before + loans:
            time.sleep(0.1)
        row("tallies recorded", f"{time.monotonic() - begin:.1f}")
        while not is_published(chain):
            time.sleep(0.1)
        row("tallies recorded and published", f"{time.monotonic() - begin:.1f}", 0, "at most 60")
        desk.court.close()


if __name__ == "__main__":
    main()
