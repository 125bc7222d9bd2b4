#!/usr/bin/env python3
"""How long a report takes for a person who sees all suits. The suits are copies (copy_suits.c) in
every stage, filed over three years, and each has three repayments and two frozen things. The
server keeps no answer, so each call computes it anew. The list of property is to meet its target
with 50,000 suits too.

    GUZHENG=build/guzheng bench/bench_reports.py [SUITS]
"""
import json
import statistics
import sys
from datetime import date, datetime

from support.bank.suit_corrections import BankWithWebUi, DraftedSuit
from support.consortium import Consortium
from support.court.mock_court import CHINA

from bench_looks import due
from bench_pages import Browser, add_copies, push_lines, wait_until
from bench_today import CALLS, DAYS, advance_suits, processor_ms
from table import head, row

REPORT = "reports?from=2000-01-01"
RECOVERIES = "reports/recoveries?from=2000-01-01"
PROPERTY = "property"
REPAYMENTS, PUSHED_AT_ONCE = 3, 2000
DRAWDOWN = {"amount": "100000.00", "rate": "3.60", "term.end": "2026-01-05",
            "payee.account": "6200000000000000001", "occurred_at": "2025-01-05T10:00:00+08:00"}
PAGES = {"the report": REPORT, "the suits behind its total": "reports/suits?from=2000-01-01",
         "the sheet of fees": "fees", "the recovery report": RECOVERIES,
         "the receipts behind its total": "reports/recoveries/events?from=2000-01-01",
         "the list of property": PROPERTY, "its hundredth page": f"{PROPERTY}?page=100"}
FREEZES = [{"code": "preserved", "thing": "1", "result": "deposit"},
           {"code": "preserved", "thing": "2", "result": "other"}]


def file_originals(desk: BankWithWebUi) -> None:
    for draft in desk.ask("yu", "draft", "--all")[1]["drafts"]:
        desk.ask("feng", "approve", draft["reference"], "--confirm")
        desk.ask("yu", "file", draft["reference"])
        desk.wait_for_filing_state(draft["reference"], "filed")
    advance_suits(desk)
    for reference, old in sorted(desk.court.statuses.items()):
        frozen = [{"at": old["docket"][-1]["at"], "by": "clerk", **freeze} for freeze in FREEZES]
        desk.court.set_filing_state(reference, old["state"], docket=old["docket"] + frozen)
        desk.wait_for_filing(reference, lambda f, v=old["version"]: f["status"]["version"] > v)


def note_numbers(desk: BankWithWebUi) -> dict[str, str]:
    """The first loan note of each suit, by its claim. A copy has the claim of its original."""
    return {suit["total"]: DraftedSuit(desk, suit["reference"]).text["notes"][0]["no"]
            for suit in desk.get_page("suits")["suits"]}


def add_repayments(desk: BankWithWebUi, notes: dict[str, str]) -> int:
    """Spreads them over the time since each copy was filed, and returns their number."""
    today = datetime.now(CHINA).date()
    lines: list[str] = []
    for suit in desk.get_page("reports/suits?from=2000-01-01&rows=all", "feng")["rows"]:
        contract, filed = suit["suit"]["contract_no"], date.fromisoformat(suit["filed_on"])
        for n in range(REPAYMENTS if suit["suit"]["reference"].startswith("COPY") else 0):
            fields = {"contract_no": contract, "note_no": notes[suit["figures"]["claimed"]],
                      "occurred_at": f"{filed + (today - filed) * n // REPAYMENTS}T00:00:00+08:00",
                      "principal": f"{n + 1}00.00", "interest": "10.00", "penalty": "0.00"}
            drawdown = {**DRAWDOWN, "contract_no": contract, "note_no": fields["note_no"]}
            first = [("loan.drawdown", drawdown)] if n == 0 else []
            for kind, own in [*first, ("loan.repayment", fields)]:
                lines.append(json.dumps({"event_number": f"R-{len(lines)}", "source": "demo",
                                         "kind": kind, "matter": contract, "fields": own}) + "\n")
    for at in range(0, len(lines), PUSHED_AT_ONCE):
        push_lines(desk.chain, "".join(lines[at:at + PUSHED_AT_ONCE]))
    return len(lines) // (REPAYMENTS + 1) * REPAYMENTS


def main() -> None:
    suits = int(sys.argv[1]) if len(sys.argv) > 1 else 20_000
    head(f"ms, reports: {suits} suits", "")
    with Consortium() as chain:
        desk = BankWithWebUi(chain)
        file_originals(desk)
        notes = note_numbers(desk)
        add_copies(desk, suits, DAYS)
        wait_until(lambda: due(chain) == 0, 2)
        desk.sign_in_staff()  # the connections have been idle for long
        wait_until(lambda: desk.get_page(REPORT, "feng")["total"]["suits"] == suits, 2)
        receipts = add_repayments(desk, notes)
        wait_until(lambda: due(chain) == 0, 2)
        desk.sign_in_staff()
        wait_until(lambda: desk.get_page(RECOVERIES,
                                         "feng")["total"].get("receipts", 0) >= receipts, 2)
        wait_until(lambda: desk.get_page(PROPERTY, "feng")["counts"]["all"] >= suits, 2)
        for name, path in PAGES.items():
            browser, before_ms = Browser(desk, "feng"), processor_ms(chain)
            for _ in range(CALLS):
                browser.get(path)
            row(f"{name}, median of {CALLS}", statistics.median(browser.waits_ms), 0, "at most 300")
            row("  of processor, all threads", (processor_ms(chain) - before_ms) / CALLS)


if __name__ == "__main__":
    main()
