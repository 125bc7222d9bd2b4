#!/usr/bin/env python3
"""How fast the index of names and numbers is built, as after an upgrade, and how long a search
takes among 200,000 loans. LOANS of them are real, all of one name; the others stand in the index
alone, each with as many random keys as a loan with a guarantor has. There is no peer.

    GUZHENG=build/guzheng bench/bench_find.py [LOANS]
"""
import sqlite3
import sys
import time
from contextlib import closing
from typing import Any

from support.consortium import Consortium
from support.loans.claim_examples import NAME, BankWithoutLoans, ExampleLoan, push_example_loans

from bench_looks import life, used, wait_until
from table import head, row

LOANS = int(sys.argv[1]) if len(sys.argv) > 1 else 1000
ALL, KEYS, TIMES = 200_000, 25, 20
UPGRADED = "DELETE FROM loan_key; DELETE FROM loan_label; UPDATE label_feed SET after_record = 0"
FILLED = f"""
    WITH RECURSIVE n (i) AS (SELECT {LOANS * 2 * KEYS} UNION ALL SELECT i + 1 FROM n
                             WHERE i < {ALL * KEYS})
    INSERT INTO loan_key SELECT i / {KEYS} / 256, abs(random()), i / {KEYS} FROM n;
    INSERT INTO loan_label SELECT DISTINCT loan_id, 1, 1, '', '', '', '' FROM loan_key
    WHERE loan_id >= {LOANS * 2}"""


def database(chain: Consortium) -> closing[sqlite3.Connection]:
    return closing(sqlite3.connect(chain.chain / "bank/bank.sqlite"))


def start_with(chain: Consortium, script: str) -> None:
    chain.stop("bank")
    with database(chain) as db:
        db.executescript(script)
    chain.start_all()


def indexed(chain: Consortium) -> int:
    with database(chain) as db:
        return int(db.execute("SELECT count(*) FROM loan_label").fetchone()[0])


def ask_ms(desk: BankWithoutLoans, method: str, path: str, body: Any = None) -> tuple[float, Any]:
    """Of the bank's processor, for one call."""
    before = used(desk.chain)[0]
    answers = [desk.pages["yu"].ask(method, path, body)[1] for _ in range(TIMES)]
    return (used(desk.chain)[0] - before) * 1000 / TIMES, answers[0]


def main() -> None:
    head("finding a loan", "")
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        loans = [ExampleLoan(n, life(190, 6)) for n in range(LOANS)]
        push_example_loans(chain.api_port, loans)
        time.sleep(1)
        wait_until(chain, 0)
        start_with(chain, UPGRADED)
        before = used(chain)[0]
        while indexed(chain) < LOANS:
            time.sleep(0.1)
        row("loans into the index, a second of processor", LOANS / (used(chain)[0] - before))
        start_with(chain, FILLED)
        desk.sign_in_staff()
        for what, text in ("an identity number", loans[7].who), ("a name that all have", NAME):
            ms, answer = ask_ms(desk, "POST", "loans/find", {"text": text})
            row(f"ms for {what}: {len(answer['loans'])} found", ms, 0, "at most 300")
        row("ms for the page of settings", ask_ms(desk, "GET", "settings")[0], 0, "at most 300")
        desk.court.close()


if __name__ == "__main__":
    main()
