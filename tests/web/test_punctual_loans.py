#!/usr/bin/env python3
"""Loans that were recorded from their first day go to the judge, and on to their enforcement, on
the consortium chain: `test_punctual_loans.py [LOANS]`. A browser counts the inputs of the bank and
of the clerk. All people are invented."""
import json
import sys
from datetime import date, timedelta
from types import SimpleNamespace

from support.bank.staff_ui import run_browser_test
from support.case_system_events import decide_motion
from support.clock import MACHINE_CLOCK
from support.cluster import ChainConsortium, need_engine
from support.consortium import Checks, free_ports
from support.court.docket_form import enter_step
from support.loans.claim_examples import push_example_loans
from support.loans.revolving_loan import REDRAWN, SIGNED, RevolvingLoan
from support.loans.scripted_loan import PASSWORD, CourtStaffClient, StaffClient
from support.services.message_sinks import write_secret_file
from support.suits import motions
from support.suits.imported_suits import ImportedSuits
from support.suits.lived_suit import JUDGE
from support.waiting import until
from support.year.simulation import (
    YearSimulation, append_lines, set_simulated_date, simulated_unix_time)

from loans import LENDER
from oldsystems.faults import Faults
from oldsystems.seal import TOKEN, SealService

LOANS = int(sys.argv[1]) if sys.argv[1:] else 20
APPLICATIONS = LOANS * 4 // 5
FILED, HEARD, ENFORCED = date(2026, 6, 1), date(2026, 6, 24), date(2026, 7, 27)
LATE_WORDS = ("事后存证", "延迟", "无法证明", "未核对")
check = Checks()


class Course(ImportedSuits):
    """A bank with an electronic seal, whose core system pushes its records."""

    def __init__(self, chain):  # pylint: disable=super-init-not-called
        self.chain, self.world, self.court_port = chain, YearSimulation(chain, []), free_ports(1)
        self.loans, self.people = [RevolvingLoan(n) for n in range(LOANS)], []
        bank, platform = self.world.bank, self.world.high / "platform.yaml"
        seals = SealService(self.world.cases / "state", Faults(None)).authority
        seals.certificate(LENDER)  # now, so that it is valid on the simulated days
        write_secret_file(bank.parent / "seal.token", TOKEN)
        append_lines(bank, f"seal_url: http://127.0.0.1:{self.world.case_port}/qz/seal",
                     f"seal_roots: {seals.root()[0]}",
                     "seal_token_file: seal.token", "recognition: nowhere")
        append_lines(platform, f"pages_port: {self.court_port}")

    def hire_staff(self):
        bank, platform = self.world.bank, self.world.high / "platform.yaml"
        self.officer, self.reviewer = (
            StaffClient(self.world.port, bank, role, role, person=person)
            for role, person in (("officer", "于雅静"), ("reviewer", "冯志强")))
        self.clerk = CourtStaffClient(self.court_port, platform, "clerk", "clerk", "鲁9902",
                                      person="安然")
        self.judge = CourtStaffClient(self.court_port, platform, "judge", "judge", "鲁9902",
                                      person=JUDGE)
        self.people = [self.officer, self.reviewer, self.clerk, self.judge]
        for one in self.people:
            one.sign_in()

    def submit(self):
        until(lambda: self.chain.status()["clock_is_trusted"])
        expected = sum(len(loan.records) + len(loan.items) for loan in self.loans)
        if any(loan.items for loan in self.loans):
            push_example_loans(self.chain.api_port, self.loans)
        assert sum(len(loan.records) for loan in self.loans) == expected
        until(lambda: self.chain.status()["records"], lambda n: n["published"] == n["total"])

    def record_loans(self):
        for day in SIGNED, date(2026, 4, 1), REDRAWN, date(2026, 5, 1), FILED:
            for loan in self.loans:
                if day == SIGNED:
                    loan.sign()
                elif day == REDRAWN:
                    loan.repay_and_draw()
                else:
                    loan.close_month(day - timedelta(1))
            self.go_to(day)

    def play(self, stage, count):
        world = SimpleNamespace(environment={
            **MACHINE_CLOCK, "BANK": f"http://127.0.0.1:{self.world.port}", "PASSWORD": PASSWORD,
            "COURT": f"http://127.0.0.1:{self.court_port}", "STAGE": stage, "COUNT": str(count),
            "NOW_S": str(simulated_unix_time())})
        assert run_browser_test(world, "punctual_loans", []), self.chain.log("bank")

    def prepare_hearing(self, suit):
        for step in ({"code": "assigned", "judge": JUDGE}, {"code": "fee_paid"},
                     {"code": "hearing", "on": str(HEARD), "time": "09:00", "room": "第一法庭"},
                     *({"code": "served", "party": place, "way": "post", "on": str(FILED)}
                       for place in self.places(suit)[1:])):
            enter_step(self.clerk, f"cases/ccb.sd/{suit}", step)

    def hear(self, suit):
        """The judge himself must find that a mortgage is proved."""
        super().hear(suit)
        for issue in self.contest(suit)["issues"]:
            if issue["is_open"]:
                self.find(suit, "save", issue=issue["key"], result="proved", text="已核对原件")


def check_judges_view(course, suits):
    rows = course.judge.ask("inbox?view=notice")["filings"] + course.judge.ask(
        "inbox?view=accepted")["filings"]
    check("the judge has every suit, with its evidence verified and timely, and no warning",
          len(rows) == LOANS and all(row["verified"] == row["evidence"] > 0
                                     and not row["untimely"] and not row["hints"] for row in rows),
          rows)
    pages = {suit: json.dumps(course.contest(suit), ensure_ascii=False) for suit in suits}
    check("nor does the page of its issues call any evidence late",
          not [(suit, word) for suit, page in pages.items() for word in LATE_WORDS if word in page],
          pages[suits[0]])


def enforce(course, suits):
    """The case system reports each number after the clerk has registered the application."""
    course.go_to(ENFORCED)
    officer, reviewer = course.bank_staff()
    for suit in suits:
        enter_step(course.judge, f"cases/ccb.sd/{suit}", {"code": "effective"})
    for suit in suits:
        until(lambda suit=suit: course.officer.ask(f"suits/{suit}/motions")["offers"],
              lambda offers: any(one["kind"] == "enforcement" and "act" in one for one in offers))
        motions.approve(officer, reviewer, motions.draft(officer, suit, "enforcement"))
    until(lambda: course.clerk.ask("applications")["total"] == len(suits))
    course.play("applications", len(suits))
    for suit in suits:
        decide_motion(course.world.case_port,
                      course.clerk.ask(f"cases/ccb.sd/{suit}")["case_number"], "enforcement")
    rows = until(lambda: course.officer.ask("enforcement")["rows"], lambda rows: sum(
        "number" in row["enforcement"] for row in rows) == len(suits))
    numbers = {row["suit"]["reference"]: row["enforcement"].get("number") for row in rows}
    found = {suit: [one["reference"] for one in course.clerk.ask(
        "inbox/find", {"q": numbers[suit]})["filings"]] for suit in suits}
    check("the bank has each enforcement's number, and the clerk finds the case by it",
          found == {suit: [suit] for suit in suits}, (numbers, found))


def main():
    need_engine()
    set_simulated_date(SIGNED - timedelta(1))
    with ChainConsortium() as chain:
        course = Course(chain)
        course.record_loans()
        course.hire_staff()
        course.play("suits", LOANS)
        suits = sorted(row["reference"] for row in course.clerk.ask("pretrial")["rows"])
        for suit in suits:
            course.prepare_hearing(suit)
        check_judges_view(course, suits)
        course.go_to(HEARD)
        for suit in suits[:APPLICATIONS]:
            course.decide(suit)
        texts = [course.judgment(suit) for suit in suits[:APPLICATIONS]]
        check("no judgment calls evidence late, and each names the revolving limit",
              all("循环" in text and "事后存证" not in text for text in texts), texts[0])
        enforce(course, suits[:APPLICATIONS])
    check.finish()


if __name__ == "__main__":
    main()
