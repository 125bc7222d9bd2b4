#!/usr/bin/python3
"""How long a bank takes to preview a sheet of existing cases, and to list them with their deadlines
after the approval, while an officer polls his to-do page. There is no peer.

    GUZHENG=build/guzheng bench/bench_case_import.py [CASES…]
"""
import sys
import time
from datetime import date
from typing import Any

from support.consortium import Consortium
from support.loans.claim_examples import BankWithoutLoans

from old_cases import as_csv, old_case, table
from table import head, row

SIZES = (500, 5000)
GIVE_UP_S = 900


def is_listed(desk: Any, cases: int) -> bool:
    """The long lists are fetched only once nothing is left to do."""
    if (desk.get_page("case-imports")["imports"][0]["state"] != "done"
            or desk.get_page("today")["unseen"]):
        return False
    rows = desk.get_page("enforcement")["rows"]
    return (sum(bool(one["enforcement"].get("next")) for one in rows) == cases
            and len(desk.get_page("suits")["suits"]) == cases)


def measure(cases: int) -> float:
    sheet = as_csv(table([old_case(n, date.today()) for n in range(cases)]))
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        begin = time.monotonic()
        _, kept = desk.pages["yu"].call("POST", "case-imports", {"act": "submit"},
                                        {"sheet/1": ("sheet", sheet)})
        approved = time.monotonic()
        assert kept["new"] == cases, kept["faults"][:3]
        desk.pages["feng"].call("POST", "case-imports", {"act": "approve", "id": str(kept["id"])})
        mark, worst = "", 0.0
        while not is_listed(desk, cases):
            time.sleep(0.25)
            asked = time.monotonic()
            assert asked < approved + GIVE_UP_S
            mark, _ = desk.poll_changes("today", mark)
            worst = max(worst, time.monotonic() - asked)
        end = time.monotonic()
        desk.court.close()
    row(f"{cases} cases previewed, s", f"{approved - begin:.1f}", 0, "at most 30")
    row(f"{cases} cases listed with deadlines, s", f"{end - approved:.1f}", 0, "at most 120")
    row(f"{cases} cases: slowest poll meanwhile, ms", worst * 1000, 0, "at most 300")
    return end - begin


def main() -> None:
    sizes = tuple(map(int, sys.argv[1:])) or SIZES
    head("import of existing cases", "")
    seconds = [measure(cases) for cases in sizes]
    if sizes == SIZES:
        row("5000 cases, times as long as 500", f"{seconds[1] / seconds[0]:.1f}", 0, "at most 12")


if __name__ == "__main__":
    main()
