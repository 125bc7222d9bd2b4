#!/usr/bin/env python3
"""How long the page of one long case takes: a loan with four years of monthly repayments, a docket
of 100 entries up to the enforcement, in a bank with thousands of suits (copy_suits.c). All routes
that its timeline needs are asked as a browser does: the suit first, and then the others at
once. One person sees all suits.

    GUZHENG=build/guzheng bench/bench_case.py [SUITS]
"""
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from typing import Any

from support.bank.suit_corrections import BankWithWebUi
from support.consortium import Consortium
from support.loans.claim_examples import ExampleLoan, push_example_loans
from support.suits.operative_forms import OfficerForm

from bench_looks import TODAY, due, record
from bench_pages import Browser, add_copies, make_originals, wait_until
from bench_today import processor_ms
from table import head, row

SUITS, MONTHS, PAID, ENTRIES, CALLS, BAR = 5000, 60, 48, 100, 30, "at most 100"
THEN, TABS = ["/days", "/timeline", "/motions"], ["/papers", "/facts"]
TRIAL: list[dict[str, Any]] = [
    {"code": "service_failed", "party": 2}, {"code": "served", "party": 2},
    {"code": "party_evidence", "party": 2}, {"code": "notice", "text": "举证通知书"},
    {"code": "proof_due", "until": str(TODAY + timedelta(days=20))},
    {"code": "preserved", "thing": "1", "result": "deposit"},
    {"code": "hearing", "when": f"{TODAY + timedelta(days=25)}T09:00:00+08:00", "room": "第三法庭"}]
JUDGMENT: list[dict[str, Any]] = [
    {"code": "decision", "result": "judgment", "days": 10}, {"code": "decision_served", "party": 1},
    {"code": "decision_served", "party": 2}, {"code": "effective"}, {"code": "enforcement"}]


def long_loan(n: int) -> ExampleLoan:
    begin = TODAY - timedelta(days=30 * MONTHS + 60)
    days = [begin + timedelta(days=30 * month) for month in range(1, MONTHS + 1)]
    terms = {"amount": f"{MONTHS * 5000}.00", "rate": "3.6", "term.end": str(days[-1])}
    parts = [{"note_no": "JJ-1", "principal": "5000.00", "interest": f"{15 * (MONTHS - i)}.00"}
             for i in range(MONTHS)]
    return ExampleLoan(n, [
        record("C", "contract", begin, {**terms, "term.start": str(begin), "day_base": "360",
                                        "penalty_rate": "5.4", "compound_rule": "计收",
                                        "rest_days": "不顺延", "repayment_method": "等额本金"}),
        record("D", "drawdown", begin, {**terms, "note_no": "JJ-1"}),
        *(record(f"P{i}", "repayment_plan", begin,
                 {**parts[i], "instalment": str(i + 1), "due_date": str(day)})
          for i, day in enumerate(days)),
        *(record(f"R{i}", "repayment", day, {**parts[i], "penalty": "0.00"})
          for i, day in enumerate(days[:PAID]))])


def make_long_case(desk: Any, n: int, ending: list[dict[str, Any]]) -> str:
    loan = long_loan(n)
    push_example_loans(desk.chain.api_port, [loan])
    wait_until(lambda: "reference" in desk.ask("yu", "draft", loan.no)[1]["drafts"][0], 1)
    reference = next(suit["reference"] for suit in desk.ask("yu", "list")[1]["suits"]
                     if suit["contract_no"] == loan.no)
    desk.ask("feng", "approve", reference, "--confirm")
    desk.ask("yu", "file", reference)
    desk.wait_for_filing_state(reference, "filed")
    with desk.court.lock:
        desk.court.accept_with_document(reference, "受理案件通知书.pdf", b"%PDF-1.4\n")
        status = desk.court.statuses[reference]
        told = {"at": status["docket"][-1]["at"], "by": "clerk"}
        steps = (TRIAL * ENTRIES)[:ENTRIES - len(status["docket"]) - len(ending)] + ending
        status["docket"] += [{**told, **step} for step in steps]
    desk.wait_for_filing(reference, lambda filing: len(filing["status"]["docket"]) == ENTRIES)
    return str(reference)


def open_page(pool: ThreadPoolExecutor, browsers: dict[str, Browser], reference: str) -> float:
    def ask(route: str) -> Any:
        return pool.submit(browsers[route].get, f"suits/{reference}{route}")
    begin = time.monotonic()
    ask("").result()
    for answer in [ask(route) for route in THEN]:
        answer.result()
    return (time.monotonic() - begin) * 1000


def measure(desk: Any, name: str, reference: str) -> None:
    browsers = {route: Browser(desk, "yu") for route in ["", *THEN, *TABS]}
    with ThreadPoolExecutor(len(browsers)) as pool:
        before_ms = processor_ms(desk.chain)
        waits_ms = [open_page(pool, browsers, reference) for _ in range(CALLS)]
    row(f"{name}: all routes, median of {CALLS}", statistics.median(waits_ms), 0, BAR)
    row("  of processor, all threads", (processor_ms(desk.chain) - before_ms) / CALLS, 0, BAR)
    for route, browser in browsers.items():
        before_ms = processor_ms(desk.chain)
        for _ in range(CALLS):
            browser.get(f"suits/{reference}{route}")
        row(f"  {'for a tab' if route in TABS else 'of that'}, suits/ID{route}",
            (processor_ms(desk.chain) - before_ms) / CALLS)


def main() -> None:
    suits = int(sys.argv[1]) if len(sys.argv) > 1 else SUITS
    head(f"ms, a case's page: {suits} suits", "")
    with Consortium() as chain:
        desk = BankWithWebUi(chain)
        make_originals(desk)
        cases = {"before its hearing": make_long_case(desk, 1, []),
                 "in enforcement": make_long_case(desk, 2, JUDGMENT)}
        desk.sign_in_staff()
        OfficerForm(desk.pages["yu"], cases["in enforcement"]).submit(is_stated=True)
        add_copies(desk, suits)
        wait_until(lambda: due(chain) == 0, 2)
        for name, reference in cases.items():
            measure(desk, name, reference)


if __name__ == "__main__":
    main()
