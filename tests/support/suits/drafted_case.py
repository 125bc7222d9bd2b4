"""A loan that is sued at a bank alone, as an officer takes it through the pages."""
from datetime import date, datetime, time
from types import SimpleNamespace

from support.bank.staff_forms import progress_entry
from support.evidence_client import Api
from support.loans.scripted_loan import ScriptedLoan
from support.suits import motions
from support.suits.lived_suit import accelerate, court_code
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import until

from interest import BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL
from loan_life import draw

FILED, DECIDED = date(2026, 3, 19), date(2026, 7, 6)


class PushedLoan(ScriptedLoan):
    lacks_facts, undrawn_fen = False, 3_000_000

    def __init__(self, number, due_by, notes_n, seed=1):
        super().__init__(number, date(2025, 1, 6), 12 if due_by == "maturity" else 30, seed=seed)
        self.due_by, self.notes = due_by, [self.note_number]
        for n in range(2, notes_n + 1):
            self.notes.append(draw(self.rng, self.loan, self.diary, n, 600_000 * n,
                                   datetime.combine(date(2025, 1, 6 + n), time(10)))[0])
        if due_by == "notice":
            accelerate(self, date(2026, 3, 2))

    def choose_amount_and_method(self, own):
        return {"amount_fen": own.randint(5, 60) * 1_000_000,
                "method": own.choice([BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL])}


class Case:
    def __init__(self, life, contract, borrower, notes, about, filed=FILED):
        self.life, self.ask, self.contract = life, life.officer.ask, contract
        self.borrower, self.notes, self.about = borrower, notes, about
        self.id = until(lambda: self.ask("loans/find", {"text": contract})["loans"])[0]["id"]
        said = self.ask(f"suits/{self.id}/draft", {"decisions": {"not_due": "通知无法送达"}})
        assert said["outcome"] == "drafted", (about, said)
        self.suit = said["reference"]
        life.reviewer.ask(f"suits/{self.suit}/review",
                          {"act": "approve", "version": 1, "confirm": True})
        self.enter("filed", filed)
        court = court_code(self.ask(f"suits/{self.suit}")["suit"]["court"])
        self.enter("accepted", filed, case_no=f"（{filed.year}）{court}民初{self.suit[-3:]}号")

    def enter(self, event, on, **more):
        values = {"event": event, "on": str(on), "suit": self.suit, "reason": "法院告知", **more}
        self.ask(f"suits/{self.suit}/days", progress_entry(values), "proof/1")

    def push(self, kind, number, **fields):
        status, _, answer = Api(self.life.chain).post({
            "event_number": f"{self.contract}-{number}", "source": "demo", "kind": kind,
            "matter": self.contract, "fields": {"contract_no": self.contract, **fields}})
        assert status < 300, answer

    def owed(self):
        return self.ask(f"loans/{self.id}/records")["loan"]["owed"].get("total")

    def debt(self):
        return self.ask(f"suits/{self.suit}/judged")["debt"]

    def decide(self, typed=None):
        self.enter("decided", DECIDED, days="10")
        OfficerForm(self.life.officer, self.suit).submit(typed, is_stated=typed is None)

    def sheet(self):
        officer = SimpleNamespace(must_send=self.life.officer.ask)
        self.application = motions.motion_api_path(motions.draft(officer, self.suit, "enforcement"))
        return "".join(pdf_text(self.ask(f"{self.application}/papers/{n}")) for n in (1, 2))
