#!/usr/bin/env python3
"""Pushes, batches and pages wait for few round trips to PostgreSQL.

With the argument `court`, it checks all of the court's pages. Otherwise it checks the court's
lists, which are short enough to fit between two rounds of a busy background job."""
import itertools
import sys
from datetime import date, timedelta

from support.bank.audit_log import add_staff_account
from support.bank.bank_pages import PASSWORD
from support.bank.case_commands import PASSWORDS
from support.bank.staff_forms import progress_entry
from support.bank.suit_corrections import DraftedSuit
from support.consortium import Checks, Consortium
from support.court.judgment_files import make_court_pdf
from support.evidence_client import batch, lines, repayment
from support.services.round_trips import (
    CASE_ROUTES, CountedBank, CourtWithWaitingSuits, RoundTripCounter)
from support.suits.motions import BankStaffClient
from support.waiting import until

TRIES, HEARINGS = 200, 6
COURT_PAGES = {"inbox": 7, "batches": 9, "case list": 8, "filing": 24, "case": 25, "files": 18,
               "defendants": 16, "contest": 37, "sitting": 35, "judgment": 34, "mediation": 39,
               "defendant's suit": 19}
COURT_LISTS = ("inbox", "batches", "case list")
ROWS = itertools.count(1)
check = Checks()


def check_intake(bank):
    bank.of_push("HT-100")
    for what, trips, most in (("a new loan", bank.of_push("HT-200"), 3),
                              ("a known loan", bank.of_push("HT-100"), 4),
                              ("another system's loan", bank.of_push("HT-100", source="card"), 4)):
        check(f"a push for {what} takes {most} round trips", trips == most, trips)
    for name, loans in ("new", range(20)), ("mixed", range(39, -1, -1)):
        items = [repayment(f"{name}-row-{n}", f"HT-5{n}") for n in sorted(loans, key=str)]
        results = {line["result"] for line in batch(bank.api, lines(*items))[1]}
        trips = bank.of_transactions(f"{name}-row-")
        check(f"a batch of {name} loans takes no more", results == {"accepted"} and 0 < trips <= 4,
              (results, trips))


def check_page(counter, client, path, most):
    counts = [counter.of_page(client, path)]
    while counts[-1] > most and len(counts) < TRIES:
        counts.append(counter.of_page(client, path))
    check(f"{path} takes at most {most} round trips", 0 < counts[-1] <= most, min(counts))


def count_rebuild(bank, viewer):
    """Each number of rows is a view of its own, which the bank builds when it is first opened.
    The viewer has no duty of his own, which would take a second build."""
    return min(bank.of_page(viewer, f"today?rows={next(ROWS)}") for _ in range(30))


def add_hearing(desk, officer, loan, number):
    """Enters a suit with a hearing, and hands the hearing to a new colleague."""
    def enter(event, days, **more):
        return officer.must_send(f"suits/{loan}/days", progress_entry({
            "event": event, "on": str(date.today() + timedelta(days)), **more}),
            proof=make_court_pdf(["传票"]))

    def list_unhanded():
        rows = officer.must_send("today?duties=all&open=all")["duties"]
        return [duty["key"] for row in rows if row["code"] == "hearing"
                for duty in row.get("loans", [row]) if duty["loan"] == loan]

    suit = enter("filed", -2, court="示范县人民法院")["suit"]
    enter("accepted", -2, suit=suit, case_no=f"（{date.today().year}）示0101民初{number + 1}号")
    enter("hearing", -1, suit=suit, until=str(date.today() + timedelta(2)))
    name, key = f"staff{number}", until(list_unhanded)[0]
    add_staff_account(desk.config, name, name, "officer", desk.branch, PASSWORD)
    takers = officer.must_send(f"today/colleagues?duties=all&key={key}")["colleagues"]
    taker = next(one["id"] for one in takers if one["person"] == name)
    officer.must_send("today/hand", {"duties": "all", "key": key, "to": taker})


def check_rebuild(bank):
    officer = BankStaffClient(bank.desk.port, "yu", PASSWORDS["yu"])
    loans = [officer.must_send("loans/find", {"text": suit["contract_no"]})["loans"][0]["id"]
             for suit in officer.must_send("suits")["suits"] if suit["state"] == "drafted"]
    add_staff_account(bank.desk.config, "viewer", "viewer", "officer", bank.desk.branch, PASSWORD)
    viewer = BankStaffClient(bank.desk.port, "viewer", PASSWORD)
    add_hearing(bank.desk, officer, loans[0], 0)
    with_one = count_rebuild(bank, viewer)
    for number in range(1, HEARINGS):
        add_hearing(bank.desk, officer, loans[number], number)
    with_all = count_rebuild(bank, viewer)
    check("more hearings and assignees add no round trip to the to-do list",
          0 < with_all <= with_one + 1, (with_one, with_all))


def check_bank():
    with Consortium() as chain:
        bank = CountedBank(chain)
        officer = bank.desk.pages["yu"]
        reference = bank.desk.ask("yu", "draft", "--all")[1]["drafts"][0]["reference"]
        bank.desk.ask("feng", "approve", reference, "--confirm")
        bank.desk.ask("yu", "file", reference)
        bank.desk.wait_for_filing_state(reference, "filed")
        for route in CASE_ROUTES:
            check_page(bank, officer, f"suits/{reference}{route}", 15)
        for path in "today", "suits", "filings":
            check_page(bank, officer, path, 8)
        suit = DraftedSuit(bank.desk, reference)
        for name in "林晓岚", "林晓峰", "林晓云":
            suit.correct_field(suit.event_number("loan.party"), "name", name)
        check_page(bank, officer, f"suits/{reference}/facts", 15)
        check_intake(bank)
        check_rebuild(bank)


def check_court(names):
    with Consortium() as chain:
        counter = RoundTripCounter(chain, "court")
        for name, (client, path) in CourtWithWaitingSuits(chain, suits=4).pages().items():
            if name in names:
                check_page(counter, client, path, COURT_PAGES[name])


def main():
    if sys.argv[1:] == ["court"]:
        check_court(COURT_PAGES)
    else:
        check_bank()
        check_court(COURT_LISTS)
    check.finish()


if __name__ == "__main__":
    main()
