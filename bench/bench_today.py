#!/usr/bin/env python3
"""How long the page of today takes with the last days of thousands of loans: at rest, as the first
call after a start, and as the first of a new day. The loans fell into default over three years and
nobody has acted, so that most of them have rows; every second has a guarantor. The suits are copies
(copy_suits.c) in every stage, spread over the same years. One person sees all of them. Further
loans have running plans.

    GUZHENG=build/guzheng bench/bench_today.py [LOANS [SUITS [PLANS]]]
"""
import json
import re
import statistics
import sys
import time
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

from support.bank.suit_corrections import BankWithWebUi
from support.consortium import Consortium
from support.court.mock_court import CHINA
from support.loans.claim_examples import PARTY, ExampleLoan, push_example_loans

from bench_looks import clock_ahead, due, life, used
from bench_pages import Browser, add_copies, add_plans, make_originals, wait_until
from table import head, row

SIZES = [5000, 3000, 1000]
DAYS, CALLS, BEFORE_MIDNIGHT_S = 3 * 365, 20, 30
PAGE, BAR = "today?order=kind&duties=all", "at most 300"
COURSE: list[dict[str, Any]] = [
    {"code": "fee_paid"}, {"code": "served", "party": 1},
    {"code": "decision", "result": "judgment", "days": 10}, {"code": "effective"},
    {"code": "enforcement"}, {"code": "enforcement_ended", "result": "paid"}]
GUARANTOR = {**PARTY, "role": "保证人", "name": "周建", "id_number": "379999196504102650",
             "guarantee.mode": "连带责任保证", "guarantee.months": "24"}


def advance_suits(desk: Any) -> None:
    """Each of those at court a step further than the one before."""
    for steps, reference in enumerate(sorted(desk.court.statuses)):
        desk.court.set_filing_state(reference, "accepted")
        status = desk.court.statuses[reference]
        status["docket"] += [{**status["docket"][-1], **step} for step in COURSE[:steps]]
        desk.wait_for_filing(reference, lambda f, v=status["version"]: f["status"]["version"] == v)


def loan_in_default(n: int) -> ExampleLoan:
    records = life(362 + n % DAYS, 11)
    loan = ExampleLoan(n, records)
    if n % 2:
        loan.add("loan.party", {**GUARANTOR, "occurred_at": records[0]["fields"]["occurred_at"]})
    return loan


def processor_ms(chain: Consortium) -> float:
    return used(chain)[0] * 1000


def call_page(desk: Any, page: str = PAGE) -> tuple[float, float]:
    """What the caller waits, and what all threads of the bank use meanwhile."""
    browser, before_ms = Browser(desk, "yu"), processor_ms(desk.chain)
    browser.get(page)
    return browser.waits_ms[0], processor_ms(desk.chain) - before_ms


def report(work: str, calls: list[tuple[float, float]]) -> None:
    row(work, statistics.median(wait for wait, _ in calls), 0, BAR)
    row("  of processor, all threads", statistics.median(ms for _, ms in calls))


def start_before_midnight(desk: Any) -> float:
    """When the bank's new day begins, by the monotonic clock."""
    desk.chain.stop("bank")
    now, begin = datetime.now(CHINA), time.monotonic()
    midnight = now.replace(hour=0, minute=0, second=0, microsecond=0) + timedelta(days=1)
    ahead_s = int((midnight - now).total_seconds()) - BEFORE_MIDNIGHT_S
    desk.chain.start("bank", clock_ahead(ahead_s))
    desk.chain.wait_ready()
    desk.sign_in_staff()
    return begin + BEFORE_MIDNIGHT_S + 1


def measure(desk: Any) -> None:
    chain = desk.chain
    chain.stop("bank")
    chain.start_all()
    row("a start, of processor", processor_ms(chain))
    desk.sign_in_staff()
    report("first call after a start", [call_page(desk)])
    time.sleep(5)
    report(f"at rest, median of {CALLS}", [call_page(desk) for _ in range(CALLS)])
    report("the next steps of all cases, first call", [call_page(desk, "today/steps")])
    groups = json.loads(Browser(desk, "yu").get(PAGE))["duty_groups"]
    row("duties on the page", sum(group["n"] for group in groups))
    status = Path(f"/proc/{chain.children['bank'].pid}/status").read_text(encoding="utf-8")
    row("the bank's memory, MB", int(re.findall(r"RssAnon:\s*(\d+)", status)[0]) / 1024)
    time.sleep(max(0, start_before_midnight(desk) - time.monotonic()))
    report("first call of a new day", [call_page(desk)])
    report("while the night's looks go on", [call_page(desk) for _ in range(CALLS)])


def fill_bank(chain: Consortium, loans: int, suits: int) -> BankWithWebUi:
    desk = BankWithWebUi(chain)
    make_originals(desk)
    advance_suits(desk)
    add_copies(desk, suits, DAYS)
    for at in range(0, loans, 500):
        push_example_loans(chain.api_port,
                           [loan_in_default(n) for n in range(at, min(at + 500, loans))])
    time.sleep(1)
    wait_until(lambda: due(chain) == 0, 2)
    return desk


def main() -> None:
    loans, suits, plans = [*map(int, sys.argv[1:]), *SIZES[len(sys.argv) - 1:]]
    head(f"ms, today: {loans} loans, {suits} suits, {plans} plans", "")
    with Consortium() as chain:
        desk = fill_bank(chain, loans, suits)
        add_plans(desk, plans, loans)
        measure(desk)


if __name__ == "__main__":
    main()
