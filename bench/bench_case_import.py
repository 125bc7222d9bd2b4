#!/usr/bin/python3
"""How long a bank takes to preview a sheet of existing cases, and to list them with their deadlines
after the approval: a tenth of them and all of them at an idle bank, and then all of them at the
bank of bench_pages.py, while its staff work. There is no peer.

    GUZHENG=build/guzheng bench/bench_case_import.py [CASES [SUITS [PAGES [PLANS]]]]
"""
import sys
import time
from datetime import date
from typing import Any

from support.bank.suit_corrections import BankWithWebUi
from support.consortium import Consortium
from support.loans.claim_examples import BankWithoutLoans

from bench_pages import add_copies, add_plans, make_originals, staff_at_work, wait_until
from old_cases import as_csv, old_case, table
from table import head, row

SIZES = [5000, 5000, 400, 1000]


def is_listed(desk: Any, cases: int) -> bool:
    """The long lists are fetched only once nothing is left to do."""
    if (desk.get_page("case-imports")["imports"][0]["state"] != "done"
            or desk.get_page("today")["unseen"]):
        return False
    rows, suits = desk.get_page("enforcement")["rows"], desk.get_page("suits")["suits"]
    return (sum(bool(one["enforcement"].get("next")) for one in rows) == cases
            and sum(one["reference"].startswith("台账") for one in suits) == cases)


def make_sheet(cases: int) -> bytes:
    return bytes(as_csv(table([old_case(n, date.today()) for n in range(cases)])))


def measure(desk: Any, sheet: bytes, name: str) -> float:
    begin = time.monotonic()
    _, kept = desk.pages["yu"].call("POST", "case-imports", {"act": "submit"},
                                    {"sheet/1": ("sheet", sheet)})
    approved = time.monotonic()
    assert not kept["faults"], kept["faults"][:3]
    desk.pages["feng"].call("POST", "case-imports", {"act": "approve", "id": str(kept["id"])})
    wait_until(lambda: is_listed(desk, kept["new"]), 0.25)
    end = time.monotonic()
    row(f"{name} previewed, s", f"{approved - begin:.1f}", 0, "at most 30")
    row(f"{name} listed with deadlines, s", f"{end - approved:.1f}", 0, "at most 120")
    return end - begin


def measure_idle(cases: int) -> float:
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        seconds = measure(desk, make_sheet(cases), f"{cases} cases")
        desk.court.close()
    return seconds


def main() -> None:
    cases, suits, pages, plans = [*map(int, sys.argv[1:]), *SIZES[len(sys.argv) - 1:]]
    head(f"import of existing cases; ms of {pages} pages, {suits} suits", "")
    tenth, whole = measure_idle(cases // 10), measure_idle(cases)
    row(f"{cases} cases, times as long as {cases // 10}", f"{whole / tenth:.1f}", 0, "at most 12")
    with Consortium() as chain:
        desk, sheet = BankWithWebUi(chain), make_sheet(cases)
        suit = make_originals(desk)
        add_copies(desk, suits)
        add_plans(desk, plans)
        with staff_at_work(desk, suit, pages):
            measure(desk, sheet, f"busy bank: {cases} cases")


if __name__ == "__main__":
    main()
