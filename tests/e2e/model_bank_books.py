"""A model of a bank: each loan's true debt, the books that follow it, and the verdict that each of
their balances should get. It uses nothing of the program. Amounts are in fen."""
from dataclasses import dataclass, field
from datetime import date, timedelta
from fractions import Fraction

LITTLE = 100  # Differences of up to 1.00 are none.
DAILY_RATE_MAX = Fraction(5, 10000)
LATE_DAYS_MAX = 45
POSTS_INTEREST = {"daily": lambda _day: True, "monthly": lambda day: day.day == 20,
                  "quarterly": lambda day: day.day == 20 and day.month % 3 == 0,
                  "never": lambda _day: False}


@dataclass
class Debt:
    principal: int
    interest: int

    @property
    def total(self):
        return self.principal + self.interest

    def pay(self, amount, *, principal_first):
        amount = min(amount, self.total)
        part = min(amount, self.principal) if principal_first else max(0, amount - self.interest)
        self.principal -= part
        self.interest -= amount - part


@dataclass
class Payment:
    on: date
    booked_on: date
    amount: int
    settles: bool
    is_known: bool = False  # Staff have entered it.


@dataclass
class Balance:
    on: date
    principal: int
    total: int
    interest_added: int  # by the books, since the first balance
    is_booked_out: bool


@dataclass
class Loan:
    number: str
    rate: Fraction  # for a year of 360 days, since its maturity
    posting: str
    principal_first: bool
    debt: Debt
    books: Debt
    written_off_on: date = date.max
    leaves_when_settled: bool = False
    unposted: Fraction = Fraction(0)
    interest_added: int = 0
    payments: list = field(default_factory=list)
    balances: list = field(default_factory=list)

    def pay(self, day, amount, late_days):
        settles = amount == self.debt.total
        self.debt.pay(amount, principal_first=self.principal_first)
        self.payments.append(Payment(day, day + timedelta(late_days), amount, settles))

    def end_day(self, day):
        for one in self.payments:
            if one.booked_on == day:
                self.books.pay(self.books.total if one.settles else one.amount,
                               principal_first=self.principal_first)
        self.debt.interest += round(self.debt.principal * self.rate / 360)
        self.unposted += self.books.principal * self.rate / 360
        if POSTS_INTEREST[self.posting](day) and self.books.total > 0:
            posted = round(self.unposted)
            self.books.interest += posted
            self.interest_added += posted
            self.unposted -= posted

    @property
    def has_left_the_file(self):
        return self.leaves_when_settled and self.books.total == 0

    def export(self, day):
        is_out = self.written_off_on <= day
        books = Debt(0, 0) if is_out else self.books
        balance = Balance(day, books.principal, books.total, self.interest_added, is_out)
        self.balances.append(balance)
        return balance

    def known_money(self, after, until=date.max):
        return sum(one.amount for one in self.payments if one.is_known and after < one.on <= until)

    def judge(self, last, new):
        if new.is_booked_out:
            return "booked_out"
        if new.total == 0:
            return "zero"
        if last is None:
            return "first"
        money = self.known_money(last.on, new.on)
        principal_fall, total_fall = last.principal - new.principal, last.total - new.total
        allowance = last.total * self.rate / 360 * (new.on - last.on).days
        if money - principal_fall > LITTLE and money - total_fall - allowance > LITTLE:
            return "lags"
        return "fell" if max(principal_fall, total_fall) - money > LITTLE else "routine"

    def verdicts(self):
        """Returns each balance with its verdict, by the money that is known now."""
        last, judged = None, []
        for one in self.balances:
            judged.append((one, self.judge(last, one)))
            if judged[-1][1] not in ("booked_out", "lags"):
                last = one
        return judged

    def bounds(self, today):
        """Returns the least and the most that the debt may be."""
        stated = [one for one in self.balances if not one.is_booked_out]
        highest = max(one.total for one in stated)
        least = min(one.total - self.known_money(one.on) for one in stated)
        most = min(one.total - self.known_money(one.on)
                   + stated[-1].interest_added - one.interest_added
                   + highest * DAILY_RATE_MAX * (today - one.on).days
                   for one, verdict in self.verdicts() if verdict not in ("booked_out", "lags"))
        return least - LITTLE, max(0, int(most)) + LITTLE

    def newest_principal(self):
        return next(one.principal for one in reversed(self.balances) if not one.is_booked_out)
