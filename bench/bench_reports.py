#!/usr/bin/python3
"""How long a report takes for a person who sees all suits. The suits are copies (copy_suits.c) in
every stage, filed over three years. The server keeps no answer, so each call computes it anew.

    GUZHENG=build/guzheng bench/bench_reports.py [SUITS]
"""
import statistics
import sys

from support.branch import Branch
from support.consortium import Consortium

from bench_looks import due
from bench_pages import Browser, add_copies, wait_until
from bench_today import CALLS, DAYS, advance_suits, processor_ms
from table import head, row

REPORT = "reports?from=2000-01-01"
PAGES = {"the report": REPORT, "the suits behind its total": "reports/suits?from=2000-01-01",
         "the sheet of fees": "fees"}


def file_originals(desk: Branch) -> None:
    for draft in desk.ask("yu", "draft", "--all")[1]["drafts"]:
        desk.ask("feng", "approve", draft["reference"], "--confirm")
        desk.ask("yu", "file", draft["reference"])
        desk.wait_state(draft["reference"], "filed")
    advance_suits(desk)


def main() -> None:
    suits = int(sys.argv[1]) if len(sys.argv) > 1 else 20_000
    head(f"ms, reports: {suits} suits", "")
    with Consortium() as chain:
        desk = Branch(chain)
        file_originals(desk)
        add_copies(desk, suits, DAYS)
        wait_until(lambda: due(chain) == 0, 2)
        desk.sign_in()  # the connections have been idle for long
        wait_until(lambda: desk.page(REPORT, "feng")["total"]["suits"] == suits, 2)
        for name, path in PAGES.items():
            browser, before_ms = Browser(desk, "feng"), processor_ms(chain)
            for _ in range(CALLS):
                browser.get(path)
            row(f"{name}, median of {CALLS}", statistics.median(browser.waits_ms), 0, "at most 300")
            row("  of processor, all threads", (processor_ms(chain) - before_ms) / CALLS)


if __name__ == "__main__":
    main()
