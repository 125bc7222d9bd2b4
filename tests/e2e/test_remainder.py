#!/usr/bin/python3
"""Of 400,000.00 a court awards the 80,000.00 that are due. They are paid, the rest falls overdue,
and a second suit claims it. All people are invented."""
import json
from datetime import date, datetime, time
from decimal import Decimal
from types import SimpleNamespace

from support.consortium import ROOT, Checks, Consortium, free_ports
from support.court.judgment_files import prefilled_values
from support.court.judgment_pdfs import docx_paragraphs, remove_draft_marks, text_to_pdf
from support.loans.scripted_loan import CourtStaffClient, ScriptedLoan, StaffClient
from support.suits.defendant_phone_checks import DefendantPhone
from support.waiting import until
from support.year.simulation import YearSimulation, append_lines, set_simulated_date

from interest import EQUAL_PRINCIPAL
from loan_life import ACCELERATION, notify, pay
from suit_facts import COURTS

check = Checks()
POLICY = ROOT / "data/court/policy-1.json"
JUDGE, TERM, REPAYMENT, SUM = "傅嘉懿", "topic-3", "topic-5", "topic-6"


class InstalmentLoan(ScriptedLoan):
    lacks_facts = False

    def choose_amount_and_method(self, _rng):
        return {"amount_fen": 40_000_000, "method": EQUAL_PRINCIPAL}

    def pay(self, day, fen):
        pay(self.rng, self.loan, self.diary, self.note_number, self.note,
            datetime.combine(day, time(9)), fen)


class Life:
    def __init__(self, chain):
        self.loan = loan = InstalmentLoan(1, date(2026, 1, 21), 10, {"mode": "joint", "months": 6})
        notify(loan.rng, loan.loan, loan.diary, loan.note_number, loan.note,
               datetime.combine(date(2026, 3, 10), time(9)), ACCELERATION)
        self.chain, self.world, port = chain, YearSimulation(chain, [loan]), free_ports(1)
        platform = self.world.high / "platform.yaml"
        append_lines(platform, f"pages_port: {port}")
        self.people = []
        self.go_to(date(2026, 3, 25))
        self.officer, self.reviewer = (StaffClient(self.world.port, self.world.bank, role, role)
                                       for role in ("officer", "reviewer"))
        court = next(one["code"] for one in json.loads(POLICY.read_text())["courts"]
                     if one["name"] == COURTS[loan.loan.sub_branch])
        self.clerk = CourtStaffClient(port, platform, "clerk", "clerk", court)
        self.judge = CourtStaffClient(port, platform, "judge", "judge", court, person=JUDGE)
        self.phone = DefendantPhone(SimpleNamespace(config=self.world.bank), self.world.port,
                                    (loan.loan.party.person or loan.loan.party).id_number)
        self.people = [self.officer, self.reviewer, self.clerk, self.judge, self.phone]
        for one in self.people:
            one.sign_in()
        self.handle = self.on_phone()["id"]

    def go_to(self, day):
        self.today = day
        self.world.restart_on_day(day)
        self.submit()
        for one in self.people:
            one.sign_in()

    def submit(self):
        self.world.submit_nightly_batch([self.loan], self.today)
        self.chain.wait_for_jobs()

    def on_phone(self):
        return self.phone.ask("home")["loans"][0]

    def at_bank(self):
        return self.officer.ask(f"loans/{self.handle}/records")["loan"]

    def tasks(self):
        self.chain.wait_for_jobs()
        return {row["code"] for row in self.officer.todo_items()}

    def sue(self):
        draft = self.officer.ask(f"suits/{self.handle}/draft", {"decisions": {}})
        assert draft["outcome"] == "drafted", draft
        suit = draft["reference"]
        self.reviewer.ask(f"suits/{suit}/review", {"act": "approve", "version": 1, "confirm": True})
        assert not self.officer.ask("filings/site", {"references": [suit]})["refused"]
        until(lambda: self.clerk.send(f"filings/ccb.sd/{suit}")[0] == 200)
        self.chain.wait_for_jobs()
        return suit

    def places(self, suit):
        return [one["place"] for one in self.clerk.ask(f"cases/ccb.sd/{suit}")["parties"]]

    def register(self, suit, heard_on):
        self.clerk.ask(f"filings/ccb.sd/{suit}/acts", {"act": "accept"})
        until(lambda: self.clerk.ask("counts")["approved"] == 0)
        for step in ({"code": "assigned", "judge": JUDGE}, {"code": "fee_paid"},
                     {"code": "hearing", "on": str(heard_on), "time": "09:00", "room": "第一法庭"},
                     *({"code": "served", "party": place, "way": "post"}
                       for place in self.places(suit)[1:])):
            self.clerk.ask(f"cases/ccb.sd/{suit}/docket", step)

    def decide(self, suit):
        """Seals the draft, confirms the form as it is, and has the bank accept the data."""
        case = f"cases/ccb.sd/{suit}"
        until(lambda: self.judge.ask(case)["records"]["result"] == "whole")
        state = self.judge.ask(f"{case}/sitting")
        self.judge.ask("attendance", {"cases": [{
            "organisation": "ccb.sd", "reference": suit, "hearing_on": str(self.today),
            "parties": state["attendance"]["parties"]}]})
        for one in state["liabilities"]:
            self.judge.ask(f"{case}/findings",
                           {"act": "save", "issue": one["key"], "result": one["claimed"]})
        text = remove_draft_marks("\n".join(docx_paragraphs(
            self.judge.ask(f"{case}/judgment.docx"))))
        self.judge.ask(f"{case}/docket", {"code": "decision", "result": "judgment"}, "paper/1",
                       ("判决书.pdf", text_to_pdf(text)))
        self.judge.ask(f"{case}/operative", prefilled_values(self.judge.ask(f"{case}/operative")))
        for place in self.places(suit):
            self.clerk.ask(f"{case}/docket", {"code": "decision_served", "party": place})
        act = until(lambda: [stage for stage in self.officer.ask(f"suits/{suit}/judged")["stages"]
                             if stage["state"] == "法院判项待采用"])[0]["acts"][0]
        self.officer.ask(f"suits/{suit}/judged",
                         {**prefilled_values(act), **act["with"], "act": act["key"]})

    def debt(self, suit):
        return self.officer.ask(f"suits/{suit}/judged")["debt"]


def judge_and_pay_first_suit(life):
    suit = life.sue()
    life.register(suit, date(2026, 4, 27))
    life.go_to(date(2026, 4, 27))
    life.judge.ask(f"cases/ccb.sd/{suit}/findings", {
        "act": "save", "issue": TERM, "result": "not_proved", "text": "提前到期通知未送达。"})
    life.decide(suit)
    given = life.debt(suit)["given"]
    check("the findings reach the bank",
          (given["principal"], given.get("not_due")) == ("80000.00", "320000.00"), given)
    life.go_to(date(2026, 5, 18))
    check("the loan owes both parts", life.at_bank()["owed"]["principal"] == "400000.00",
          life.at_bank())
    life.loan.pay(life.today, int(Decimal(life.debt(suit)["owed"]["total"]) * 100))
    life.submit()
    loan, phone = life.at_bank(), life.on_phone()
    check("the suit is settled, and the loan is overdue", life.debt(suit)["is_paid"]
          and loan["left"] == loan["owed"]["principal"] == "320000.00" and loan["tone"] == "bad",
          loan)
    check("the phone says so too", phone["left"] == "320000.00" and phone["overdue_days"] > 0
          and phone["pay_ground"] != "settled" and "judged" not in phone, phone)
    rights = {row["code"] for row in life.officer.ask(f"suits/{life.handle}/days")["rows"]}
    check("the rest has its deadlines and a task", {"limitation", "guarantee", "call"} <= rights
          and "enforce" not in rights and "remainder" in life.tasks(), rights)
    return suit


def accelerate_again(life):
    draft = life.officer.ask(f"suits/{life.handle}/draft", {"decisions": {}})
    check("the rejected notice supports no new suit", draft["outcome"] == "stopped", draft)
    written = life.officer.ask("notices/write", {"loans": [life.handle], "kind": "call"})
    number = written["letters"][0]["number"]
    letter = life.officer.ask(f"notices/{number}")
    life.officer.ask(f"notices/{number}/events", {"act": "post", "tracking": "EA123456789CN"})
    check("a new notice demands the rest", "320,000.00" in str(letter), letter)
    life.officer.ask(f"notices/{number}/events", {"act": "arrived", "on": str(life.today)},
                     "receipt/1")
    life.chain.wait_for_jobs()


def sue_for_the_rest(life, first):
    life.go_to(date(2026, 5, 25))
    suit = life.sue()
    page = life.officer.ask(f"suits/{suit}")
    check("the reviewer is told to attach the first judgment", "earlier_judgment" in str(page))
    claim = page["suit"]
    # Interest from 21 March is 1,198.67 + 913.50, penalty interest 195.75 + 406.00, and compound
    # interest 6.59.
    check("a new suit claims the rest alone", suit != first and "remainder" not in life.tasks()
          and claim["result"]["principal"] == "320000.00"
          and claim["result"]["total"] == life.at_bank()["owed"]["total"] == "322720.51",
          claim["result"])
    page = life.clerk.ask(f"filings/ccb.sd/{suit}")
    rows = {row["what"]: row["result"] for row in page["checks"]}
    check("the court gets the same sums, and is asked to read the first judgment",
          rows["本金"] == "matches" and rows["前案判决"] != "matches"
          and "differs" not in rows.values(), page["checks"])
    life.register(suit, date(2026, 6, 29))
    life.go_to(date(2026, 6, 29))
    for issue in (REPAYMENT, SUM):
        life.judge.ask(f"cases/ccb.sd/{suit}/findings", {
            "act": "save", "issue": issue, "result": "proved", "text": "与前案判决书核对相符。"})
    life.decide(suit)
    debt = life.debt(suit)
    check("the second judgment awards it, and nothing counts twice",
          debt["given"]["total"] == claim["result"]["total"] and debt["recovered"] == "0.00"
          and life.at_bank()["owed"]["total"] == debt["owed"]["total"]
          and life.debt(first)["is_paid"], debt)


def main():
    set_simulated_date(date(2026, 3, 24))
    with Consortium() as chain:
        life = Life(chain)
        first = judge_and_pay_first_suit(life)
        accelerate_again(life)
        sue_for_the_rest(life, first)
    check.finish()


if __name__ == "__main__":
    main()
