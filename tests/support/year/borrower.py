"""A simulated borrower for test_year.py, with an independent log of the loan's events in the input
format of `guzheng calc deadlines`. Nothing in that log is read from the bank."""
import random
from datetime import date, timedelta

from support.loans.scripted_loan import ScriptedLoan

BORROWER, GUARANTOR, BANK = "borrower", "guarantor", "bank"
PAYING = {"on the day": 1, "late": 2, "stops": 4, "trickles": 2, "catches up": 2, "settles": 2}
ANSWERING = {"signs": 4, "refuses": 2, "has moved": 2, "promises": 2}
# The relative frequencies of the bank clerk's reactions to a loan's deadline on the to-do list.
CLERK = {"writes": 4, "sues": 6, "goes to the counter": 2, "leaves a draft": 1,
         "leaves it approved": 1, "waives": 1, "nothing": 2}
GUARANTEES = [None, None, {}, {"mode": "joint"}, {"mode": "joint", "months": 0},
              {"mode": "joint", "months": 6}, {"mode": "joint", "months": 6},
              {"mode": "joint", "months": 36}, {"mode": "general", "months": 6}]
POST_DAYS = 2


def weighted_choice(rng, weights):
    return rng.choices(list(weights), list(weights.values()))[0]


def days(n):
    return timedelta(days=n)


class SimulatedBorrower(ScriptedLoan):
    """A simulated borrower with one loan. A third of the loans fell due three years before `year`,
    so that their limitation period ends in that year."""

    def __init__(self, number, year, seed):
        rng = random.Random(f"habits/{seed}/{number}")
        self.is_old = number % 3 == 0
        signed_on = date(year - (4 if self.is_old else 1), rng.randint(2, 12), rng.randint(1, 28))
        super().__init__(number, signed_on, 12 if self.is_old else rng.choice([6, 12, 12]),
                         rng.choice(GUARANTEES), seed)
        self.paying = "stops" if self.is_old else weighted_choice(rng, PAYING)
        self.answering = {party: weighted_choice(rng, ANSWERING) for party in self.party_names}
        self.clerk = weighted_choice(rng, CLERK)
        # Some loans get no litigation settings, and so lack facts that a suit needs.
        self.lacks_facts = rng.random() < 0.15
        self.dues = [due for due, _ in self.note.schedule]
        self.stops_on = rng.choice(self.dues[-3:] if self.is_old else self.dues[1:])
        self.returns_on = max(self.stops_on, date(year, 1, 1)) + days(rng.randint(20, 250))
        self.day, self.pays_on = signed_on, None  # next day to simulate; day of a late payment
        self.handle = self.case = self.draft = None
        self.letters, self.account = [], []  # letters in transit; the event log
        self.record_event("lent", signed_on, note="note", until=self.note.maturity)
        if self.guarantee is not None:
            self.record_event("guarantee", signed_on, party=GUARANTOR, **self.guarantee)

    @property
    def party_names(self):
        """Returns the names of the borrower and of any guarantor, keyed by BORROWER and
        GUARANTOR."""
        guarantor = {GUARANTOR: self.loan.guarantor.name} if self.loan.guarantor else {}
        return {BORROWER: self.loan.party.name, **guarantor}

    def record_event(self, event, on, **members):
        self.account.append({"event": event, "on": on, **members})

    def events(self, today):
        """Returns the loan's event log. It includes a missed payment only if the loan is still
        overdue."""
        self.note.reach(today)
        since = self.note.overdue_since
        return self.account + ([{"event": "missed", "on": since, "note": "note"}] if since else [])

    def payment_on_day_in_fen(self, day):
        """Returns the amount in fen that the borrower pays on this day."""
        due = sum(self.note.due(day))
        if self.paying == "late" and day in self.dues and self.pays_on is None:
            self.pays_on = day + days(self.rng.choice([0, 0, 3, 12, 25]))
        if self.paying == "late" and day == self.pays_on:
            self.pays_on = None
            return due
        if self.paying == "late":
            return 0
        if self.paying == "on the day" or day < self.stops_on:
            return due * (day in self.dues)
        if self.paying == "trickles" and day > self.stops_on and self.rng.random() < 1 / 90:
            return min(due, self.loan.amount_fen // 100)
        if self.paying == "catches up" and day >= self.returns_on:
            return due * (day == self.returns_on or day in self.dues)
        if self.paying == "settles" and day == self.returns_on:
            return due + sum(self.note.not_due(day))
        return 0

    def receive_letters(self, day):
        for letter in self.letters:
            if letter["arrives"] != day:
                continue
            answer = self.answering[letter["party"]]
            letter["result"] = {"refuses": "拒收", "has moved": "未送达"}.get(answer, "已签收")
            if letter["result"] == "已签收" and letter["calls"]:
                self.note.accelerate(day)

    def simulate_until(self, today):
        """Simulates the remaining days before `today`."""
        while self.day < today:
            self.receive_letters(self.day)
            if self.note.principal and (fen := self.payment_on_day_in_fen(self.day)):
                self.pay(self.day, fen)
                self.record_event("paid", self.day, note="note")
                if self.note.principal == 0:
                    self.record_event("settled", self.day, note="note")
            self.day += days(1)
