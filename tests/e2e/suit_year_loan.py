"""A loan of test_suit_year.py, and the script's own account of it: its events in the words of
`guzheng calc deadlines`, what waits for staff, and every sum. Nothing in it is read from the bank
but references and numbers."""
import copy
import re
from collections import Counter, deque
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from support.consortium import ROOT
from support.loans.scripted_loan import ScriptedLoan
from support.year.borrower import BORROWER, GUARANTOR, days

from interest import Note, round_half_up
from loans import add_months
from oldsystems.courts import BANDS


# The first suit of these ends without a judgment, and the loan is sued again.
AGAIN = ["withdrawal", "refusal", "return", "deemed withdrawal", "dismissal"]
# These end in a 调解书 of three instalments. The second is paid in time; or is missed, which makes
# all due and leads to enforcement; or is paid late, which costs the settlement's own penalty.
SETTLEMENTS = ["settlement", "broken settlement", "late instalment"]
DETOURS = ["none", "supplement", "wrong address", "payment", "evidence", "preservation", *AGAIN,
           "appeal", "appeal of the debtor", "paid off", "entries by a clerk", *SETTLEMENTS,
           "late payer"]
# Each loan has the next of all detours, and may have one of these as well.
COMBINED = ["supplement", "wrong address", "payment", "evidence", "preservation",
            "entries by a clerk"]
DELAY_PER_MILLION = 175  # a day, on what a judgment gives beside its interest (民诉法264)
LATE_PER_CENT = 12  # a year, on the overdue principal of a late instalment
CALENDAR = (ROOT / "data/legal/rest-days.tbl").read_text("utf-8")
REST_DAYS = re.findall(r'REST_DAYS\("(.+?)", "(.+?)"', CALENDAR)


def working_day_from(day):
    while f'WORKED_DAY("{day}")' not in CALENDAR and (
            day.isoweekday() > 5 or any(first <= str(day) <= last for first, last in REST_DAYS)):
        day += days(1)
    return day


def yuan(fen):
    return f"{Decimal(fen) / 100:.2f}"


def fen_of(text):
    return int(Decimal(text) * 100)


def half_fee(claimed):
    """Half the court's fee for a claim of so many fen, rounded once."""
    fee, below = 5000, 0
    for top, rate in BANDS:
        reached = min(claimed, Decimal(top) * 100)
        fee, below = fee + (reached - below) * Decimal(rate), reached
    return round_half_up(int(fee), 2)


@dataclass
class Claim:
    """Fen, with the interest of the days before `day`."""
    day: date
    interest: int
    penalty: int
    compound: int
    principal: int
    books: Note | None = field(default=None, compare=False)  # the account on that day

    @property
    def total(self):
        return self.interest + self.penalty + self.compound + self.principal


@dataclass
class Suit:
    reference: str
    claim: Claim | None = None  # as the court has it
    asked: Claim | None = None  # in the newest amendment
    state: str = ""  # the court's; empty until it has the suit
    number: str | None = None
    fee: int = 0  # the court asks for it in full
    halved_fee: int = 0  # that a decision orders, since the court uses the simple procedure
    is_fee_sent: bool = False
    is_fee_paid: bool = False
    served: set = field(default_factory=set)
    stages: dict = field(default_factory=dict)  # {party: what his phone may say}
    motions: deque = field(default_factory=deque)  # handed in and not answered: (kind, reference)
    answered: list = field(default_factory=list)  # references of motions
    is_frozen: bool = False
    is_judged: bool = False
    awarded: int = 0  # by the operative part that staff have entered, without the fee
    is_final: bool = False  # the second instance has decided
    pay_by: date | None = None
    agreed_days: list = field(default_factory=list)  # of a settlement's instalments, as written


class JudgedDebt:
    """What a judgment in full leaves owed: the account runs on. Money goes to the court's fee
    first, and to the doubled interest last (法释〔2014〕8号 article 4)."""

    def __init__(self, note, suit):
        self.note, self.suit, claim = note, suit, suit.claim
        self.day, self.books = claim.day, copy.deepcopy(claim.books)
        self.pots = {"fee": suit.halved_fee, "interest": claim.interest,
                     "penalty": claim.penalty + claim.compound, "principal": claim.principal,
                     "delay": 0}

    def interest_on(self, day):
        interest, penalty, compound, _ = copy.deepcopy(self.books).due(day)
        return {"interest": interest, "penalty": penalty + compound}

    def pots_on(self, day):
        late_days = sum(self.day + days(n) >= (self.suit.pay_by or date.max)
                        for n in range((day - self.day).days))
        delay = round_half_up(self.pots["principal"] * DELAY_PER_MILLION * late_days, 1_000_000)
        return {**self.pots, **self.interest_on(day), "delay": self.pots["delay"] + delay}

    def total(self, day):
        return sum(self.pots_on(day).values())

    def pay(self, day, fen):
        """Returns the parts of the payment, by the report's names."""
        self.pots, self.day, parts = self.pots_on(day), day, Counter()
        if self.books:
            self.books.pay(day, max(0, fen - self.pots["fee"]))
        for pot, owed in self.pots.items():
            parts[{"fee": "costs", "principal": pot}.get(pot, "interest")] += min(owed, fen)
            self.pots[pot] -= min(owed, fen)
            fen -= min(owed, fen)
        return parts + Counter(excess=fen)

    def coming_instalments(self, _today):
        return set()

    def pay_line(self, today, _party):
        """What a party's phone asks for while something is owed: (kind, fen, last day) or None."""
        return "judged", self.total(today), self.suit.pay_by


class SettledDebt(JudgedDebt):
    """The bank gives up penalty and compound interest, and all further interest. The rest is paid
    in equal instalments, each moved off rest days. Overdue principal bears the doubled interest, or
    the settlement's own penalty in its place."""

    books = None

    def __init__(self, note, suit, detours):
        super().__init__(note, suit)
        self.books, self.has_penalty = None, "late instalment" in detours
        self.pots["penalty"], self.paid, self.all_due_after = 0, 0, date.max
        share, rest = divmod(sum(self.pots.values()), len(suit.agreed_days))
        self.amounts = [share + rest, *[share] * (len(suit.agreed_days) - 1)]
        self.plan = list(zip(map(working_day_from, suit.agreed_days), self.amounts, strict=True))

    def overdue_principal(self, day):
        if day > self.all_due_after:
            return self.pots["principal"]
        overdue = sum(fen for due, fen in self.plan if due < day) - self.paid
        return max(0, overdue - self.pots["fee"] - self.pots["interest"])

    def pots_on(self, day):
        fen_days = sum(self.overdue_principal(self.day + days(n + 1))
                       for n in range((day - self.day).days))
        added = (round_half_up(fen_days * LATE_PER_CENT, 100 * self.note.base) if self.has_penalty
                 else round_half_up(fen_days * DELAY_PER_MILLION, 1_000_000))
        return {**self.pots, "delay": self.pots["delay"] + added}

    def pay(self, day, fen):
        parts = super().pay(day, fen)
        self.paid += fen
        return parts

    def coming_instalments(self, today):
        """What the page of today has to list: (day, unpaid yuan) within 30 days."""
        found, paid = set(), self.paid
        for due, fen in self.plan:
            if paid < fen and today <= due <= today + days(30) and today <= self.all_due_after:
                found.add((str(due), yuan(fen - paid)))
            paid = max(0, paid - fen)
        return found

    def pay_line(self, today, party):
        if today > self.all_due_after:
            return "whole", self.total(today), today
        left = -self.paid
        for due, fen in self.plan if party == BORROWER else ():
            left += fen
            if left > 0:
                return "instalment", left, due
        return None


class SuedLoan(ScriptedLoan):
    """He pays each instalment but the last."""

    lacks_facts = False

    def __init__(self, number, matures_on, seed):
        months, guarantee = self.choose_months(number), self.choose_guarantee(number)
        super().__init__(number, add_months(matures_on, -months), months, guarantee, seed)
        self.detours = {DETOURS[(number - 1) % len(DETOURS)]}
        if number > len(DETOURS) and self.rng.random() < 0.5:
            self.detours.add(self.rng.choice(COMBINED))
        self.is_enforced = "preservation" in self.detours or self.rng.random() < 0.6
        # The judge drafts the judgment on the platform, and sends its operative part as data.
        self.gets_data = number % 3 != 0 and "appeal" not in self.detours
        self.handle, self.suits, self.account = None, [], []
        self.tasks = set()  # what the page of today has to ask of staff beside the last days
        self.errands = []  # what reaches the officer otherwise: a call, a voucher of the court
        self.courses = []  # what courts and debtor are about to do
        self.dues = deque(due for due, _ in self.note.schedule if due < self.note.maturity)
        self.pays_next = None  # a share of the debt, paid on the eve of the next day that is played
        self.pays_judged = deque()  # (day, fen) under the decision; fen None: all that is owed
        self.came_in, self.debt = 0, None  # since the first suit; once a judgment gives all
        self.receipts = []  # (day, parts) of all that has come in
        self.added = []  # words that staff have added to its papers
        self.secret_words = []  # that no defendant may read
        self.record_event("lent", self.loan.start, note="note", until=self.note.maturity)
        if guarantee:
            self.record_event("guarantee", self.loan.start, party=GUARANTOR, **guarantee)

    def choose_months(self, number):
        return [6, 12][number % 2]

    def choose_guarantee(self, number):
        return [None, {"mode": "joint", "months": 36}, {"mode": "joint", "months": 6},
                None][(number + number // len(DETOURS)) % 4]

    @property
    def party_names(self):
        """{party: name}"""
        guarantor = {GUARANTOR: self.loan.guarantor.name} if self.loan.guarantor else {}
        return {BORROWER: self.loan.party.name, **guarantor}

    @property
    def suit(self):
        return self.suits[-1]

    @property
    def is_paid(self):
        return not any(self.debt.pots.values()) if self.debt else self.note.principal == 0

    @property
    def will_sue_again(self):
        return bool(self.detours & {*AGAIN}) and len(self.suits) < 2

    def record_event(self, event, on, **members):
        self.account.append({"event": event, "on": on, **members})

    def note_of_suit(self, event, on, **members):
        self.record_event(event, on, suit=self.suit.reference, **members)

    def set_time_to_pay(self, until):
        """The two years for enforcing a settlement run from this day."""
        next(e for e in self.account if e["event"] == "effective")["until"] = until

    def events(self, today):
        if self.loan.start >= today:
            return []
        missed = [{"event": "missed", "on": self.note.maturity, "note": "note"}]
        return self.account + missed * (self.note.maturity < today)

    def claim_of(self, day):
        return Claim(day, *self.note.due(day), copy.deepcopy(self.note))

    def simulate_until(self, today):
        while self.dues and self.dues[0] < today:
            due = self.dues.popleft()
            self.repay(due, self.claim_of(due).total)
        if self.pays_next:
            eve = today - days(1)
            self.repay(eve, int(self.claim_of(eve).total * self.pays_next))
            self.pays_next = None
        while self.pays_judged and self.pays_judged[0][0] < today:
            day, fen = self.pays_judged.popleft()
            self.repay_judged(day, fen or self.debt.total(day))

    def repay_judged(self, day, fen):
        """The core system books no more than the contract's debt. Staff enter the rest."""
        booked = min(fen, self.claim_of(day).total)
        self.repay(day, booked, self.debt.pay(day, booked))
        if booked < fen:
            self.record_event("settled", day, note="note")
            self.errands.append((day, fen - booked))

    def repay(self, day, fen, judged_parts=None):
        """Into the core system, whose own split holds until there is a decision."""
        before = self.note.principal
        self.pay(day, fen)
        principal = before - self.note.principal
        if self.suits and fen:
            self.receipts.append(
                (day, judged_parts or Counter(principal=principal, interest=fen - principal)))
        self.came_in += fen * bool(self.suits)
        self.record_event("paid", day, note="note")
        if self.is_paid:
            self.record_event("settled", day, note="note")
        if self.is_paid and self.note.principal:  # only the terms that staff have typed say so
            self.tasks.add("settled_review")

    def transfer(self, day, fen):
        """Past the core system."""
        self.receipts.append((day, self.debt.pay(day, fen)))
        self.came_in += fen
        if self.is_paid:
            self.record_event("settled", day, note="note")
            self.tasks.discard("awaiting_money")
            self.tasks.add("settled_review")
