"""Revolving loans as a core system pushes them, each record on its day. A loan is signed and drawn
in full. A month later half of the first note is repaid and drawn again, so more is lent than the
limit. Nothing is paid at maturity. All people and firms are invented."""
import random
from datetime import date, timedelta

from support.documents.minimal_files import pdf
from support.loans.claim_examples import CONSENT, CONTRACT, ExampleLoan

from documents import TEMPLATES
from interest import accrue
from loans import yuan
from parties import FIRM, OWNER, TRADER, make_guarantor, make_party

SIGNED, REDRAWN, MATURITY = date(2026, 3, 27), date(2026, 4, 27), date(2026, 5, 27)
RATE, PENALTY_RATE, DAY_BASE = 36_000, 54_000, 360
KINDS = (TRADER, FIRM, OWNER)


def at(day, hour):
    return {"occurred_at": f"{day}T{hour}:00+08:00"}


class RevolvingLoan(ExampleLoan):
    """Every second loan has a third party's mortgage. A company's owner borrows with it."""

    def __init__(self, n):  # pylint: disable=super-init-not-called
        rng = random.Random(n)
        self.no, self.count, self.items, self.records = f"XH-2026-{101 + n}", 0, [], []
        self.party = make_party(rng, 7000 + n, KINDS[n % len(KINDS)])
        self.mortgagor = make_guarantor(rng, 7000 + n) if n % 2 == 0 else None
        self.note_fen, self.first_notes_n = (5 + n) * 1_000_000, 1 + n % 3
        self.notes = {}  # the unpaid principal of each note, by its number

    def add_paper(self, paper, person, title):
        self.add("loan.paper", {"paper": paper, "subject.number": person.id_number,
                                **at(SIGNED, "09:10")}, pdf(f"{self.no} {title}"))

    def add_person(self, role, person, **fields):
        self.add_party(role, person.name, person, id_type="居民身份证", id_number=person.id_number,
                       people=person.people, address=person.address, **fields)

    def add_party(self, role, name, person, **fields):
        self.add("loan.party", {"role": role, "name": name, "phone": person.phone,
                                "service_address": fields["address"], "e_service": "是", **fields,
                                **at(SIGNED, "09:10")}, pdf(f"{self.no} {role}"))

    def add_borrowers(self):
        kind, person, firm = self.party.kind, self.party.person, self.party.enterprise
        if kind == OWNER:
            self.add_person(kind, person)
            return
        company = {"person.post": "执行董事", "enterprise.type": "有限责任公司",
                   "enterprise.ownership": "民营"} if kind == FIRM else {}
        self.add_party(kind, firm.name, person, id_type="营业执照", credit_code=firm.credit_code,
                       address=firm.address, **{"person.name": person.name}, **company)
        if kind == FIRM:
            self.add_person("共同借款人", person)
        else:
            self.add_paper("身份证件", person, "card")

    def add_mortgage(self):
        self.add_person("抵押人", self.mortgagor, **{
            "security.object": f"{self.mortgagor.address}房产", "security.signed_on": str(SIGNED),
            "security.in_contract": "否", "security.registered": "正式", "security.is_max": "否"})
        for title in ("mortgage", "registration"):
            self.add_paper("抵押或质押材料", self.mortgagor, title)

    def sign(self):
        party, person = self.party, self.party.person
        subject = {"subject.name": person.name, "subject.id_number": person.id_number}
        self.add("consent.grant", {**CONSENT, **subject, "consent_no": f"SQ-{self.no}",
                                   **at(SIGNED, "09:00")}, pdf(f"{self.no} consent"))
        self.add("identity.check", {**subject, "occasion": "签署借款合同", "method": "数字证书",
                                    "result": "通过", "liveness": "未检测", **at(SIGNED, "09:05")})
        self.add("loan.contract", {
            **CONTRACT, "template_id": TEMPLATES[party.kind][0], "borrower.kind": party.kind,
            "borrower.name": party.name, "borrower.id_number": person.id_number,
            "borrower.phone": person.phone,
            **({} if party.kind == OWNER else {"borrower.credit_code": party.credit_code}),
            "amount": yuan(self.note_fen * self.first_notes_n), "term.start": str(SIGNED),
            "term.end": str(MATURITY), "rate": "3.60", "penalty_rate": "5.40",
            "day_base": str(DAY_BASE), "compound_rule": "不计收", "rest_days": "不顺延",
            "allocation": "费用利息本金", "guarantee": "抵押" if self.mortgagor else "信用",
            **at(SIGNED, "09:10")}, pdf(f"{self.no} contract"))
        self.add_borrowers()
        if self.mortgagor:
            self.add_mortgage()
        for _ in range(self.first_notes_n):
            self.draw(SIGNED, self.note_fen)

    def draw(self, day, fen):
        number = f"JJ-{self.no[3:]}-{len(self.notes) + 1}"
        self.notes[number] = fen
        self.add("loan.drawdown", {
            "note_no": number, "amount": yuan(fen), "rate": "3.60", "term.end": str(MATURITY),
            "interest_day": str(SIGNED.day), "payee.name": self.party.name,
            "payee.account": self.party.account, **at(day, "09:20")})

    def repay_and_draw(self):
        interest = accrue(self.note_fen, RATE, (REDRAWN - SIGNED).days, DAY_BASE)
        for n, number in enumerate(self.notes):
            principal = 0 if n else self.note_fen // 2
            self.notes[number] -= principal
            self.add("loan.repayment", {
                "note_no": number, "transaction_no": f"LS-{number}", "principal": yuan(principal),
                "interest": yuan(interest), "penalty": "0.00",
                "balance": yuan(self.notes[number]), **at(REDRAWN, "09:00")})
        self.draw(REDRAWN, self.note_fen // 2)

    def close_month(self, last_day):
        """The balances exist only after the night's run."""
        overdue_days = max(0, (last_day + timedelta(1) - MATURITY).days)
        unpaid_days = (MATURITY - REDRAWN).days if overdue_days else 0
        for number, fen in self.notes.items():
            self.add("loan.balance", {
                "note_no": number, "balance": yuan(fen),
                "balance.interest": yuan(accrue(fen, RATE, unpaid_days, DAY_BASE)),
                "balance.penalty": yuan(accrue(fen, PENALTY_RATE, overdue_days, DAY_BASE)),
                **at(last_day, "23:59")})
