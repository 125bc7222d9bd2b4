#!/usr/bin/env python3
"""Time that the court takes to check a delivery of a loan's entries, and the longest wait of
another case's page meanwhile. The test bank writes the entries, so the suite is `intl`.

    GUZHENG=build/guzheng bench/bench_records.py [ENTRIES]
"""
import json
import sys
import threading
import time

from support.court.court_client import sm3
from support.court.dishonest_bank import BANK, DishonestBank, LoanEntryChain, example_loan, make_zip

from table import head, row

ZIP_FILES, PIECE = 4096, 2 ** 20


def page_ms(world: DishonestBank, reference: str) -> float:
    begin = time.monotonic()
    code, page = world.call_as_staff("judge", f"cases/{BANK}/{reference}")
    if code != 200:
        sys.exit(page)
    return (time.monotonic() - begin) * 1000


def upload(world: DishonestBank, loan: LoanEntryChain) -> list[str]:
    """Returns the digests of the ZIPs. The first has the tally."""
    entries, digests = [loan.entries[-1], *loan.entries[:-1]], []
    for first in range(0, len(entries), ZIP_FILES):
        packed = make_zip(world.writer.certificate_files(entries[first:first + ZIP_FILES]))
        digests.append(sm3(packed))
        for at in range(0, len(packed), PIECE):
            world.plaintiff.put(packed[at:at + PIECE], len(packed), at, digests[-1])
    return digests


def deliver(world: DishonestBank, digests: list[str], results: list[str]) -> None:
    for digest in digests:
        body = json.dumps({"about": "long", "sm3": digest}).encode()
        answer = world.plaintiff.ask("POST", "/v1/records", body, "application/json")[2]
        results.append(answer.get("result") or str(answer))


def main() -> None:
    count = int(sys.argv[1]) if len(sys.argv) > 1 else 1000
    head("all records of a sued loan, at the court")
    with DishonestBank("10-01") as world:
        log = world.start_evidence_log()
        world.start_court()
        loans = {name: example_loan(log, f"HT-{name}") for name in ("long", "other")}
        for reference, loan in loans.items():
            world.file_suit(reference, loan)
            world.case_number(reference)
        loan = loans["long"]
        while len(loan.entries) < count - 1:
            loan.add_repayment("1.00", occurred_at="2026-08-10T08:00:00+08:00")
        loan.add_tally()
        log.publish()
        digests, results = upload(world, loan), list[str]()
        page_ms(world, "other")  # signs in
        delivery = threading.Thread(target=deliver, args=(world, digests, results))
        begin, waits = time.monotonic(), []
        delivery.start()
        while delivery.is_alive():
            waits.append(page_ms(world, "other"))
            delivery.join(0.02)
        spent_ms = (time.monotonic() - begin) * 1000
        if results[-1] != "whole":
            sys.exit(results[-1])
        row(f"{count} entries checked, ms", spent_ms, bar=f"at most {2 * count}")
        row("  longest wait of a case page, ms", max(waits), bar="at most 300")
        row("  that suit's own page afterwards, ms", page_ms(world, "long"))


if __name__ == "__main__":
    main()
