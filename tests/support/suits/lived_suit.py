"""One loan that is sued on and judged, day by day, with a real bank and court platform."""
import json
from datetime import date, datetime, time
from types import SimpleNamespace

from support.consortium import ROOT, free_ports
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import docx_paragraphs, remove_draft_marks, text_to_pdf
from support.loans.scripted_loan import CourtStaffClient, ScriptedLoan, StaffClient
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.operative_forms import JudgeForm, adopt_court_part
from support.waiting import settle
from support.year.simulation import YearSimulation, append_lines

from interest import EQUAL_PRINCIPAL
from loan_life import ACCELERATION, notify, pay
from suit_facts import COURTS

POLICY = ROOT / "data/court/policy-1.json"
JUDGE = "傅嘉懿"


class InstalmentLoan(ScriptedLoan):
    lacks_facts = False

    def __init__(self):
        super().__init__(1, date(2026, 1, 21), 10, {"mode": "joint", "months": 6})

    def choose_amount_and_method(self, _rng):
        return {"amount_fen": 40_000_000, "method": EQUAL_PRINCIPAL}

    def pay(self, day, fen):
        pay(self.rng, self.loan, self.diary, self.note_number, self.note,
            datetime.combine(day, time(9)), fen)


def court_code(name):
    return next(one["code"] for one in json.loads(POLICY.read_text())["courts"]
                if one["name"] == name)


def accelerate(loan, day):
    notify(loan.rng, loan.loan, loan.diary, loan.note_number, loan.note,
           datetime.combine(day, time(9)), ACCELERATION)


class Life:
    def __init__(self, chain, loan, *, others=(), notified_on=date(2026, 3, 10),
                 today=date(2026, 3, 25)):
        self.loan, self.loans = loan, [loan, *others]
        if notified_on:
            accelerate(loan, notified_on)
        self.chain, self.world, port = chain, YearSimulation(chain, self.loans), free_ports(1)
        platform = self.world.high / "platform.yaml"
        append_lines(platform, f"pages_port: {port}")
        self.people = []
        self.go_to(today)
        self.officer, self.reviewer = (StaffClient(self.world.port, self.world.bank, role, role)
                                       for role in ("officer", "reviewer"))
        court = court_code(COURTS[loan.loan.sub_branch])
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
        self.world.submit_nightly_batch(self.loans, self.today)
        settle()

    def on_phone(self):
        return self.phone.ask("home")["loans"][0]

    def at_bank(self):
        return self.officer.ask(f"loans/{self.handle}/records")["loan"]

    def tasks(self):
        settle()
        return {row["code"] for row in self.officer.todo_items()}

    def sue(self):
        draft = self.officer.ask(f"suits/{self.handle}/draft", {"decisions": {}})
        assert draft["outcome"] == "drafted", draft
        return self.file(draft["reference"])

    def file(self, suit):
        self.reviewer.ask(f"suits/{suit}/review", {"act": "approve", "version": 1, "confirm": True})
        assert not self.officer.ask("filings/site", {"references": [suit]})["refused"]
        settle()
        return suit

    def places(self, suit):
        return [one["place"] for one in self.clerk.ask(f"cases/ccb.sd/{suit}")["parties"]]

    def register(self, suit, heard_on):
        self.clerk.ask(f"filings/ccb.sd/{suit}/acts", {"act": "accept"})
        settle()
        for step in ({"code": "assigned", "judge": JUDGE}, {"code": "fee_paid"},
                     {"code": "hearing", "on": str(heard_on), "time": "09:00", "room": "第一法庭"},
                     *({"code": "served", "party": place, "way": "post"}
                       for place in self.places(suit)[1:])):
            enter_step(self.clerk, f"cases/ccb.sd/{suit}", step)

    def hear(self, suit):
        """Enters the attendance, and finds each defendant liable as claimed."""
        case = f"cases/ccb.sd/{suit}"
        settle()
        state = self.judge.ask(f"{case}/sitting")
        self.judge.ask("attendance", {"cases": [{
            "organisation": "ccb.sd", "reference": suit, "hearing_on": str(self.today),
            "parties": state["attendance"]["parties"]}]})
        for one in state["liabilities"]:
            self.judge.ask(f"{case}/findings",
                           {"act": "save", "issue": one["key"], "result": one["claimed"]})

    def decide(self, suit):
        """Seals the draft, confirms the form as it is, and has the bank accept the data."""
        case = f"cases/ccb.sd/{suit}"
        self.hear(suit)
        text = remove_draft_marks("\n".join(docx_paragraphs(
            self.judge.ask(f"{case}/judgment.docx"))))
        enter_step(self.judge, case, {"code": "decision", "result": "judgment"},
                   ("判决书.pdf", text_to_pdf(text)))
        JudgeForm(self.judge, case).submit(only_typed=True)
        for place in self.places(suit):
            enter_step(self.clerk, case, {"code": "decision_served", "party": place})
        adopt_court_part(self.officer, suit)

    def debt(self, suit):
        return self.officer.ask(f"suits/{suit}/judged")["debt"]
