#!/usr/bin/env python3
"""How fast a running bank looks at its loans anew: those in default, whose rows the list has, and
those in order; how soon a new record is in the list meanwhile; and how fast `case list` gives the
stored rows. Each loan has its contract, twelve instalments and their repayments, 30 records or
fewer. There is no peer.

    GUZHENG=build/guzheng bench/bench_looks.py [IN_DEFAULT [IN_ORDER]]
"""
import json
import os
import sys
import time
from datetime import date, datetime, timedelta
from pathlib import Path
from typing import Any

from support.consortium import Consortium
from support.court.mock_court import CHINA
from support.loans.claim_examples import BankWithoutLoans, ExampleLoan, push_example_loans

from table import head, row

SIZES = [2000, 10000]
TODAY = datetime.now(CHINA).date()


def record(event: str, kind: str, day: date, fields: dict[str, str]) -> dict[str, Any]:
    return {"event": event, "source": "core", "kind": f"loan.{kind}",
            "fields": {**fields, "occurred_at": f"{day}T00:00:00+08:00"}}


def life(age: int, paid: int) -> list[dict[str, Any]]:
    """100,000.00 for twelve periods of 30 days, drawn so many days ago; so many were paid."""
    begin = TODAY - timedelta(days=age)
    days = [begin + timedelta(days=30 * n) for n in range(1, 13)]
    terms = {"amount": "100000.00", "rate": "3.6", "term.end": str(days[-1])}
    note = {"note_no": "JJ-1", "interest": "300.00"}
    return [record("C", "contract", begin, {**terms, "term.start": str(begin), "day_base": "360",
                                            "penalty_rate": "5.4", "compound_rule": "计收"}),
            record("D", "drawdown", begin, {**terms, "note_no": "JJ-1"}),
            *(record(f"P{n}", "repayment_plan", begin, {
                **note, "instalment": str(n), "due_date": str(day),
                "principal": "100000.00" if n == 12 else "0.00"}) for n, day in enumerate(days, 1)),
            *(record(f"R{n}", "repayment", day, {**note, "principal": "0.00", "penalty": "0.00"})
              for n, day in enumerate(days[:paid], 1))]


def clock_ahead(seconds: int) -> dict[str, str]:
    """The environment of a process whose clock is this far ahead."""
    library, = Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1")
    return {"LD_PRELOAD": str(library), "FAKETIME": f"{seconds:+d}",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"}


def due(chain: Consortium, ahead_s: int = 0) -> int:
    return int(chain.databases["bank"].sql("SELECT count(*) FROM loan_look WHERE due_ms <= ?",
                                           int(time.time() + ahead_s + 60) * 1000)[0][0])


def used(chain: Consortium) -> tuple[float, int]:
    """Processor seconds of the bank, and the MB that it holds."""
    fields = Path(f"/proc/{chain.children['bank'].pid}/stat").read_text("ascii").split()
    return ((int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK"),
            int(fields[23]) * os.sysconf("SC_PAGESIZE") >> 20)


def wait_until(chain: Consortium, left: int) -> None:
    while due(chain) > left:
        time.sleep(0.2)


def start_anew(desk: BankWithoutLoans) -> None:
    """With another setting of each branch, after which no loan is as it was."""
    path = desk.chain.folder / "overdue/suit-facts.json"
    settings = json.loads(path.read_text("utf-8"))
    for branch in settings["branches"]:
        branch["terms"] = {"grace_days": "0"}
    desk.chain.stop("bank")
    path.write_text(json.dumps(settings), "utf-8")
    desk.chain.start("bank")
    while due(desk.chain) == 0:
        time.sleep(0.02)


def slowest_news(desk: BankWithoutLoans, loans: list[ExampleLoan]) -> float:
    """From a repayment's being sent until the list has the new sum, in seconds."""
    desk.sign_in_staff()
    rows = {r["contract_no"]: r for r in desk.get_page("suits")["loans"]}
    slowest = 0.0
    for loan in loans:
        loan.items = []
        loan.add_vector_record(record("N", "repayment", TODAY - timedelta(days=1), {
            "note_no": "JJ-1", "principal": "0.00", "interest": "50.00", "penalty": "0.00"}))
        begin, before = time.monotonic(), rows[loan.no]
        push_example_loans(desk.chain.api_port, [loan])
        while desk.get_page(f"loans/{before['id']}")["total"] == before["total"]:
            time.sleep(0.03)
        slowest = max(slowest, time.monotonic() - begin)
    return slowest


def time_list(desk: BankWithoutLoans, in_default: int) -> float:
    """The seconds of the whole command `case list`, once no loan is due."""
    begin = time.monotonic()
    listed = len(desk.ask("yu", "list")[1]["loans"])
    if listed != in_default:
        sys.exit(f"{listed} loans are listed")
    return time.monotonic() - begin


def main() -> None:
    in_default, in_order = [*map(int, sys.argv[1:]), *SIZES[len(sys.argv) - 1:]]
    head("loans looked at", "")
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        late, sound = life(420, 11), life(190, 6)
        for at in range(0, in_default + in_order, 1000):
            push_example_loans(chain.api_port,
                               [ExampleLoan(n, late if n < in_default else sound)
                                for n in range(at, min(at + 1000, in_default + in_order))])
        time.sleep(1)
        wait_until(chain, 0)
        row("loans a second by `case list`, as stored",
            in_default / time_list(desk, in_default), 0, "1000")
        start_anew(desk)
        begin, (before_s, _) = time.monotonic(), used(chain)
        wait_until(chain, in_order)
        between, (between_s, between_mb) = time.monotonic(), used(chain)
        news_s = slowest_news(desk, [ExampleLoan(n, late) for n in range(5)])
        wait_until(chain, 0)
        end, (end_s, end_mb) = time.monotonic(), used(chain)
        row(f"{in_default} in default anew, a second", in_default / (between - begin), 0, "100")
        row("  and a second of processor", in_default / (between_s - before_s))
        row(f"{in_order} in order anew, a second", in_order / (end - between), 0, "111")
        row("  and a second of processor", in_order / (end_s - between_s))
        row("  MB that the bank grows by", end_mb - between_mb)
        row("ms until a record is in the list, worst of 5", news_s * 1000, 0, "at most 1000")
        desk.court.close()


if __name__ == "__main__":
    main()
