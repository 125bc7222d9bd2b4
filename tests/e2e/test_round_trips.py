#!/usr/bin/python3
"""Pushes, batches and pages wait for few round trips to PostgreSQL."""
from support.bank.suit_corrections import DraftedSuit
from support.consortium import Checks, Consortium
from support.evidence_client import batch, lines, repayment
from support.services.round_trips import (
    CASE_ROUTES, CountedBank, CourtWithWaitingSuits, RoundTripCounter)

TRIES = 200
COURT_PAGES = {"inbox": 7, "batches": 9, "case list": 8, "filing": 24, "case": 25, "files": 18,
               "defendants": 16, "contest": 37, "sitting": 35, "judgment": 34, "mediation": 39,
               "defendant's suit": 19}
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


def check_court():
    with Consortium() as chain:
        counter = RoundTripCounter(chain, "court")
        for name, (client, path) in CourtWithWaitingSuits(chain, suits=4).pages().items():
            check_page(counter, client, path, COURT_PAGES[name])


def main():
    check_bank()
    check_court()
    check.finish()


if __name__ == "__main__":
    main()
