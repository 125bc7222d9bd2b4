"""The model bank's core system. It pushes revolving loans with several notes, books each payment
note by note under one transaction number, and sends every note's balance at a month's end. It knows
nothing of what a court sends beyond its books. Amounts are fen. All people are invented."""
from dataclasses import dataclass
from datetime import date, timedelta
from fractions import Fraction

from support.loans.revolving_loan import (
    DAY_BASE, MATURITY, PENALTY_RATE, RATE, REDRAWN, RevolvingLoan, at)

from interest import accrue
from loans import yuan

FROM_COURT = "法院执行款"
DAILY_RATE = Fraction(PENALTY_RATE, 1_000_000 * DAY_BASE)


@dataclass
class Note:
    """A matured note. A payment covers its interest, its penalty and then its principal."""
    principal: int
    interest: int
    penalty: Fraction = Fraction(0)
    since: date = MATURITY

    def penalty_on(self, day):
        return self.penalty + self.principal * DAILY_RATE * (day - self.since).days

    def total_on(self, day):
        return self.principal + self.interest + round(self.penalty_on(day))

    def pay(self, day, principal):
        """Pays all interest and this much principal, and returns the books' split."""
        split = principal, self.interest, round(self.penalty_on(day))
        self.principal -= principal
        self.interest, self.penalty, self.since = 0, Fraction(0), day
        return split


@dataclass
class Payment:
    day: date
    number: str
    parts: dict  # the principal, interest and penalty on each note that is not reversed
    fields: dict

    @property
    def amount(self):
        return sum(map(sum, self.parts.values()))


class CoreLoan(RevolvingLoan):
    """A loan up to the end of the month in which it matured. Later bookings wait in `items`."""

    def __init__(self, n):
        super().__init__(n)
        self.sign()
        self.repay_and_draw()
        days = (MATURITY - REDRAWN).days
        self.books = {number: Note(fen, accrue(fen, RATE, days, DAY_BASE))
                      for number, fen in self.notes.items()}
        self.payments = []
        self.close_month(date(2026, 5, 31))

    def close_month(self, last_day):
        for number, note in self.books.items():
            self.add("loan.balance", {
                "note_no": number, "balance": yuan(note.principal),
                "balance.interest": yuan(note.interest),
                "balance.penalty": yuan(round(note.penalty_on(last_day + timedelta(1)))),
                **at(last_day, "23:59")})

    def book(self, note, split, day, **fields):
        sums = dict(zip(("principal", "interest", "penalty"), map(yuan, split), strict=True))
        self.add("loan.repayment", {"note_no": note, **sums, **at(day, "09:00"), **fields})

    def pay(self, day, rng, *, reversed_notes=(), **fields):
        """Books a payment on all notes. The books never keep its parts on `reversed_notes`."""
        payment = Payment(day, f"HX{self.no[-3:]}-{len(self.payments) + 1}", {}, fields)
        for number, note in self.books.items():
            principal = rng.randrange(500_00, note.principal // 8)
            split = (principal, 0, 0) if number in reversed_notes else note.pay(day, principal)
            self.book(number, split, day, transaction_no=payment.number, **fields)
            if number in reversed_notes:
                self.book(number, split, day + timedelta(7), transaction_no=f"{payment.number}C",
                          reverses=payment.number, **fields)
            else:
                payment.parts[number] = split
        self.payments.append(payment)
        return payment


def debt_after_transfer(notes, sent, sent_on, day):
    """A court's money pays off one note after the other, whatever the books make of it."""
    for note in notes:
        paid = min(sent, note.total_on(sent_on))
        if paid > 0:
            note.pay(sent_on, paid - (note.total_on(sent_on) - note.principal))
        sent -= paid
    return sum(note.total_on(day) for note in notes)
