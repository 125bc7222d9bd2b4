#!/usr/bin/env python3
"""How much longer a loan with 20,000 records takes to read than one with 2,000: on its page, in the
search, with `guzheng find` and in screening. Each loan note has 100 weekly instalments and is in
default, and one record in a hundred is a correction.

    GUZHENG=build/guzheng bench/bench_large_loan.py [RECORDS]
"""
import http.client
import json
import sys
import time
from collections.abc import Callable
from datetime import timedelta
from typing import Any

from support.consortium import Consortium, run
from support.loans.claim_examples import BankWithoutLoans, ExampleLoan, push_example_loans
from support.waiting import until

from bench_looks import TODAY, due, record
from table import head, row

LARGE = int(sys.argv[1]) if len(sys.argv) > 1 else 20000
SIZES = (LARGE // 10, LARGE)
WEEKS, WEEKS_PAID, RECORDS_PER_NOTE = 100, 96, 200
BEGIN = TODAY - timedelta(weeks=WEEKS + 1)
TERMS = {"rate": "3.6", "term.end": str(BEGIN + timedelta(weeks=WEEKS))}
TURNS = 5


def note_records(no: str) -> list[dict[str, Any]]:
    days = [BEGIN + timedelta(weeks=n) for n in range(1, WEEKS + 1)]
    note = {"note_no": no, "interest": "70.00"}
    return [record(no, "drawdown", BEGIN, {**TERMS, "amount": "100000.00", "note_no": no}),
            *(record(f"{no}-P{n}", "repayment_plan", BEGIN, {
                **note, "instalment": str(n), "due_date": str(day),
                "principal": "100000.00" if n == WEEKS else "0.00"})
              for n, day in enumerate(days, 1)),
            *(record(f"{no}-R{n}", "repayment", day, {
                **note, "principal": "0.00", "penalty": "0.00", "interest": "70.00"})
              for n, day in enumerate(days[:WEEKS_PAID], 1)),
            *({**record(f"{no}-K{n}", "", TODAY, {
                "corrects": f"{no}-R{n}", "field": "channel", "value": "柜面",
                "reason": "录入有误"}), "kind": "evidence.correction"} for n in (1, 2))]


def import_loan(chain: Consortium, size: int) -> None:
    """The notes have 199 records each, which leaves room for the contract and the borrower."""
    notes = size // RECORDS_PER_NOTE
    contract = record("C", "contract", BEGIN, {
        **TERMS, "amount": f"{notes}00000.00", "term.start": str(BEGIN), "day_base": "360",
        "penalty_rate": "5.4", "compound_rule": "计收"})
    loan = ExampleLoan(size, [contract, *(r for n in range(notes)
                                          for r in note_records(f"JJ-{n}"))])
    sent = len(loan.items)
    push_example_loans(chain.api_port, [loan])
    if len(loan.records) != sent:
        sys.exit(f"{len(loan.records)} of {sent} records were accepted")


def fetch(desk: BankWithoutLoans, path: str, body: dict[str, str] | None = None) -> bytes:
    """Unlike the tests' client, this spends no time on parsing and validating the response."""
    connection = http.client.HTTPConnection("127.0.0.1", desk.port, timeout=600)
    connection.request("POST" if body else "GET", f"/api/{path}",
                       json.dumps(body) if body else None,
                       {**desk.pages["yu"].headers, "Content-Type": "application/json"})
    response = connection.getresponse()
    content = response.read()
    connection.close()
    if response.status != 200:
        sys.exit(f"{path}: {content.decode()}")
    return content


def fastest_ms(work: Callable[[], object]) -> float:
    times = []
    for _ in range(TURNS):
        begin = time.monotonic()
        work()
        times.append(time.monotonic() - begin)
    return 1000 * min(times)


def processor_s(chain: Consortium) -> float:
    """Reads the bank's clock, whose ID is what clock_getcpuclockid(3) returns on Linux."""
    return time.clock_gettime(~chain.children["bank"].pid << 3 | 2)


def is_idle(chain: Consortium) -> bool:
    begin = processor_s(chain)
    time.sleep(1)
    return processor_s(chain) - begin < 0.05 and due(chain) == 0


def screening_ms(chain: Consortium, handle: str) -> float:
    """Makes the loan due. Counts the bank's processor time, because screening waits for a timer."""
    times = []
    for _ in range(TURNS):
        begin = processor_s(chain)
        chain.databases["bank"].sql("UPDATE loan_look SET due_ms = 0 WHERE loan_id ="
                                    f" (SELECT id FROM matter WHERE handle = '{handle}')")
        until(lambda: due(chain) == 0, seconds=600)
        times.append(processor_s(chain) - begin)
    return 1000 * min(times)


def time_loan(desk: BankWithoutLoans, listed: dict[str, Any]) -> dict[str, float]:
    number = listed["contract_no"]
    find = ("find", "--socket", desk.chain.socket, "--json", "--contract", number)
    return {"its page": fastest_ms(lambda: fetch(desk, f"loans/{listed['id']}/records")),
            "the search": fastest_ms(lambda: fetch(desk, "loans/find", {"text": number})),
            "`guzheng find`": fastest_ms(lambda: run(*find).check_returncode()),
            "screening": screening_ms(desk.chain, listed["id"])}


def measure() -> dict[str, Any]:
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        for size in SIZES:
            import_loan(chain, size)
        listed = until(lambda: json.loads(fetch(desk, "suits"))["loans"],
                       lambda loans: len(loans) == len(SIZES) and is_idle(chain), seconds=600)
        by_number = {loan["contract_no"]: loan for loan in listed}
        figures = {str(size): time_loan(desk, by_number[f"HB-{size}"]) for size in SIZES}
        desk.court.close()
    return figures


def main() -> None:
    head("a large loan, ms")
    ours = measure()
    small, large = map(str, SIZES)
    for work in ours[large]:
        for size in small, large:
            row(f"{work}, {size} records", f"{ours[size][work]:.1f}")
        row("  times as long", f"{ours[large][work] / ours[small][work]:.1f}", 0, "at most 12")


if __name__ == "__main__":
    main()
