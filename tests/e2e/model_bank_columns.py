"""Loans and cases of the model bank whose monthly sheet changes its columns. Each sheet says that
its interest is complete, so its 欠息 includes the parts that have no column. Amounts are in fen,
and all people are invented."""
from dataclasses import dataclass
from fractions import Fraction

from support.bank.monthly_bank import BORROWER, CASES, LOANS, case_row, loan_row, scans_of
from support.bank.sheet_import import SheetImport
from support.bank.staff_forms import repayment
from support.waiting import settle

from old_cases import as_csv
from old_loans import yuan

DAILY_RATE = Fraction(108, 1000) / 360
FULL = ("欠罚息", "欠复利")
LAYOUTS = ((), FULL, ("欠复利",), FULL, ("欠罚息",))  # the columns beside 欠息, month by month
ROLES = ("sued", "case", "unsued")
ACCOUNTS = 12


@dataclass
class Account:
    number: str
    role: str
    compounds: bool
    principal: int
    parts: dict  # the unpaid interest by its heading, in the order of payment
    suit: str = ""

    def end_day(self):
        self.parts["欠罚息"] += self.principal * DAILY_RATE
        self.parts["欠复利"] += self.parts["欠息"] * DAILY_RATE * self.compounds

    def pay(self, amount):
        for heading, unpaid in self.parts.items():
            paid = min(amount, round(unpaid))
            self.parts[heading] = round(unpaid) - paid
            amount -= paid
        self.principal -= amount

    def cells(self, columns):
        own = {heading: round(self.parts[heading]) for heading in columns}
        return {"本金余额": self.principal,
                "欠息": sum(map(round, self.parts.values())) - sum(own.values()), **own}

    def first_row(self, day):
        cells = {heading: yuan(fen) for heading, fen in self.cells(FULL).items()}
        if self.role != "case":
            return loan_row(self.number, 余额基准日=str(day), 欠息是否完整="是", **cells,
                            是否计收复利="计收" if self.compounds else "不计收")
        penalty = self.parts["欠罚息"] + self.parts["欠复利"]
        return case_row(int(self.number[3:]), 余额基准日=str(day), 本金=cells["本金余额"],
                        利息=cells["欠息"], 罚息复利=yuan(penalty),
                        年利率="10.8%", 复利年利率="10.8%" if self.compounds else "0")

    def debt(self, cells, days):
        """Only interest that stands apart from the penalty interest compounds. A case's balance
        leaves out the interest of its own day."""
        days += self.role == "case"
        base = cells["欠息"] if self.compounds and "欠罚息" in cells else 0
        return sum(cells.values()) + round((cells["本金余额"] + base) * DAILY_RATE * days)


class ChangingColumns:
    def __init__(self, bank, rng):
        self.bank, self.rng, self.payments, self.stated, self.months = bank, rng, [], {}, 0
        self.accounts = [self.make_account(n) for n in range(ACCOUNTS)]

    def make_account(self, n):
        role, compounds = ROLES[n % len(ROLES)], n % 4 < 2
        principal = self.rng.randrange(100_000_00, 190_000_00)
        return Account(f"{'AJ' if role == 'case' else 'HT'}-{300 + n}", role, compounds, principal,
                       {"欠息": principal * 5 // 100, "欠罚息": principal * 6 // 100,
                        "欠复利": 8888 * compounds})

    def begin(self, day):
        bank = self.bank
        sued = [one for one in self.accounts if one.role == "sued"]
        for sheet, scans in (LOANS, scans_of([one.number for one in sued])), (CASES, None):
            bank.carry_out(sheet, [one.first_row(day) for one in self.accounts
                                   if (one.role == "case") == (sheet == CASES)], scans)
        for one in sued:
            one.suit = bank.sue(one.number)

    def live_day(self, day):
        """Everybody pays in the first month, and half of them more than their interest."""
        for n, one in enumerate(self.accounts):
            if day.day == 12 + n and (self.months == 0 or self.rng.random() < 0.6):
                amount = one.principal * (20 if n % 2 else 3) // 100
                one.pay(amount)
                self.payments.append((one, day, amount))
            one.end_day()

    def close_month(self, day):
        columns = LAYOUTS[self.months % len(LAYOUTS)]
        self.stated = {"day": day, "columns": columns,
                       "cells": [one.cells(columns) for one in self.accounts],
                       "lumps": [one.cells(()) for one in self.accounts]}
        self.months += 1

    def upload(self, all_cells):
        rows = [[one.number, "石青禾" if one.role == "case" else BORROWER, str(self.stated["day"]),
                 *map(yuan, cells.values())]
                for one, cells in zip(self.accounts, all_cells, strict=True)]
        sheet = SheetImport(self.bank.officer, {"余额表.csv": as_csv(
            [["合同编号", "客户名称", "余额基准日", *all_cells[0]], *rows])})
        sheet.answer("欠息是否完整", "是")
        return sheet

    def enter(self, one, day, amount):
        note = one.number if one.role == "case" else f"JJ-{one.number}"
        self.bank.officer.must_send(f"loans/{self.bank.loan_id(one.number)}/events",
                                    repayment(note, day, yuan(amount)))

    def import_sheet(self):
        sheet = self.upload(self.stated["cells"])
        items = {item["contract_no"]: item for item in sheet.preview()["items"]}
        for one in self.accounts:
            item = items[one.number]
            self.bank.expect("each balance enters, and gets a verdict without a doubt", one.number,
                             item["verdict"] == "changed" and all(
                                 balance.get("doubt") != "blank_interest"
                                 for balance in item["balances"]), item)
        sheet.carry_out(self.bank.reviewer)
        settle()

    def deliver(self):
        """Staff enter a payment before the sheet, after it, or never."""
        entries = {"before": [], "after": [], "never": []}
        for payment in self.payments:
            is_first = self.months == 1 and self.accounts.index(payment[0]) < ACCOUNTS // 2
            entries["never" if is_first else self.rng.choice(list(entries))].append(payment)
        self.payments = []
        for payment in entries["before"]:
            self.enter(*payment)
        self.import_sheet()
        for payment in entries["after"]:
            self.enter(*payment)

    def check(self):
        bank = self.bank
        days = (bank.today - self.stated["day"]).days - 1
        for one, cells in zip(self.accounts, self.stated["cells"], strict=True):
            debt = one.debt(cells, days)
            bank.expect_debt("a complete sheet gives the debt", one.number, debt, cells["本金余额"])
            if not one.suit:
                continue
            bank.expect_one_debt(one.number, one.suit, {bank.today: debt})
            if self.months == 1:
                bank.amend(one.number, one.suit, cells["本金余额"])
        if self.stated["columns"] == FULL:
            for item in self.upload(self.stated["lumps"]).preview()["items"]:
                bank.expect("the same day's interest in one sum changes nothing",
                            item["contract_no"], item["verdict"] == "equal", item)
