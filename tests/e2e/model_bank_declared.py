"""Pushed loans of the model bank, with several notes, which a complaint declares due. Their core
system never hears of that. It goes on posting the contract's interest on the 21st, gives a payment
to that interest first, and sends each month's closing balances. Amounts are in fen, and all people
are invented."""
from dataclasses import dataclass
from datetime import date, timedelta
from fractions import Fraction

from support.bank.staff_forms import progress_entry
from support.loans.claim_examples import NAME, ExampleLoan, push_example_loans
from support.waiting import settle

from old_loans import scan, yuan

SIGNED, LAST_PAID, SERVED = date(2025, 6, 3), date(2025, 8, 21), date(2026, 1, 20)
MATURITY, INTEREST_DAY, LOANS = "2027-06-03", 21, 5
PRINCIPAL_FIRST, INTEREST_FIRST = "逾期90天后先本后息", "费用利息本金"


def at(day, time="10:00"):
    return {"occurred_at": f"{day}T{time}:00+08:00"}


@dataclass
class Note:
    number: str
    percent: str
    booked: int  # the principal in the books
    principal: int  # the principal that is owed
    posted: int = 0
    unposted: Fraction = Fraction(0)
    interest: Fraction = Fraction(0)  # all that is owed

    def begin_day(self, day):
        if day.day == INTEREST_DAY:
            self.posted, self.unposted = self.posted + round(self.unposted), Fraction(0)

    def end_day(self, day):
        rate = Fraction(self.percent) / 100 / 360
        self.unposted += self.booked * rate
        self.interest += self.principal * rate * (Fraction(3, 2) if day >= SERVED else 1)

    def pay(self, amount, *, principal_first):
        """Returns the books' split. Principal that they show as repaid is never owed."""
        interest = min(amount, self.posted)
        self.posted -= interest
        self.booked -= amount - interest
        self.principal -= amount if principal_first else amount - interest
        self.interest -= 0 if principal_first else interest
        return {"principal": yuan(amount - interest), "interest": yuan(interest), "penalty": "0.00",
                "balance": yuan(self.booked)}


class Loan(ExampleLoan):
    def __init__(self, n, rng):
        self.order = (PRINCIPAL_FIRST, INTEREST_FIRST)[n % 2]
        self.suit, self.debts, self.has_paid = "", {}, False
        amounts = [rng.randrange(30_000_00, 90_000_00) for _ in range(2 + n // 2 % 2)]
        self.notes = [Note(f"JJ-{n}-{k}", ("5.00", "4.90")[k % 2], amount, amount)
                      for k, amount in enumerate(amounts)]
        terms = {"term.end": MATURITY, **at(SIGNED)}
        records = [("loan.contract", terms | {
            "amount": "300000.00", "term.start": str(SIGNED), "rate": "5.00",
            "penalty_rate": "7.50", "day_base": "360", "compound_rule": "不计收",
            "rest_days": "不顺延", "allocation": self.order, "guarantee": "信用"})]
        records += [("loan.drawdown", terms | {
            "note_no": note.number, "amount": yuan(note.principal), "rate": note.percent,
            "interest_day": str(INTEREST_DAY)}) for note in self.notes]
        super().__init__(n, [{"event": f"first-{k}", "source": "core", "kind": kind,
                              "fields": fields} for k, (kind, fields) in enumerate(records)])

    def pay(self, note, day, amount):
        split = note.pay(amount, principal_first=day > SERVED and self.order == PRINCIPAL_FIRST)
        self.add("loan.repayment", {"note_no": note.number, **split, **at(day),
                                    "transaction_no": f"LS-{note.number}-{day}"})
        self.has_paid = day > SERVED

    def live_day(self, day, share):
        """`share` is the part of the principal's sum that the borrower pays today."""
        for note in self.notes:
            note.begin_day(day)
            if day.day == INTEREST_DAY and day <= LAST_PAID:
                self.pay(note, day, note.posted)
            if share:
                self.pay(note, day, int(note.booked * share))
            note.end_day(day)
        self.debts[day + timedelta(1)] = round(sum(note.principal + note.interest
                                                   for note in self.notes))

    def close_month(self, day):
        for note in self.notes:
            self.add("loan.balance", {"note_no": note.number, "balance": yuan(note.booked),
                                      "balance.interest": yuan(note.posted), **at(day, "23:59")})


class DeclaredLoans:
    def __init__(self, bank, rng):
        self.bank, self.rng, self.is_served = bank, rng, False
        self.loans = [Loan(n, rng) for n in range(LOANS)]

    def push(self):
        expected = sum(len(loan.records) + len(loan.items) for loan in self.loans)
        push_example_loans(self.bank.chain.api_port, [loan for loan in self.loans if loan.items])
        assert sum(len(loan.records) for loan in self.loans) == expected
        settle()

    def begin(self, day):
        for n in range((day - SIGNED).days + 1):
            self.live_day(SIGNED + timedelta(n))
        self.close_month(day)
        self.push()
        for loan in self.loans:
            loan.suit = self.bank.sue(loan.no, not_due="通知无法送达")

    def live_day(self, day):
        """The last borrower never pays. The others pay more than their arrears on 9 February."""
        for loan in self.loans:
            share = 0
            if day == date(2026, 2, 9):
                share = 0.06
            elif day > SERVED and day.day in (9, 25):
                share = self.rng.choice((0, 0, 0.003, 0.05))
            loan.live_day(day, share * (loan is not self.loans[-1]))

    def close_month(self, day):
        for loan in self.loans:
            loan.close_month(day)

    def deliver(self):
        """The records come in any order, and the service is entered among them."""
        later = []
        for loan in self.loans:
            self.rng.shuffle(loan.items)
            cut = self.rng.randrange(len(loan.items) + 1)
            later.append(loan.items[cut:])
            del loan.items[cut:]
        self.push()
        for loan, items in zip(self.loans, later, strict=True):
            loan.items = items
            if not self.is_served:
                self.bank.officer.must_send(f"suits/{loan.suit}/days", progress_entry({
                    "event": "served", "on": str(SERVED), "suit": loan.suit, "party": NAME,
                    "reason": "法院告知"}), proof=scan("送达回证"))
        self.is_served = True
        self.push()

    def check(self):
        bank = self.bank
        for loan in self.loans:
            bank.expect_debt("a declared loan stays on its records", loan.no,
                             loan.debts[bank.today], sum(note.principal for note in loan.notes))
            bank.expect_one_debt(loan.no, loan.suit, loan.debts)
            page = str(bank.officer.must_send(f"suits/{loan.suit}/timeline"))
            bank.expect("its page doubts neither a balance nor a payment", loan.no,
                        "账面未见全部回款" not in page and "多收" not in page, page)
            if not loan.has_paid:
                continue
            loan.has_paid = False
            motion, paper = bank.amend(loan.no, loan.suit, sum(note.booked for note in loan.notes))
            bank.expect("its amendment is on the records, and doubts no acceleration", loan.no,
                        paper and "账面" not in paper and "按计划无欠款" not in str(motion), motion)
