#!/usr/bin/env python3
"""A model bank (model_bank_books.py) exports its loans and cases each month, and every second month
only as one short sheet (model_bank_exports.py). Its books are late and count interest in four ways.
Staff enter some of the payments, and draft and hand in suits. Four rules must hold in every month.
A second bank has exact debts (model_bank_balances.py). All people are invented."""
import argparse
import random
import re
from collections import Counter
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from fractions import Fraction

import model_bank_balances
from model_bank_books import LATE_DAYS_MAX, LITTLE, POSTS_INTEREST, Debt, Loan
from model_bank_exports import EXPORTS
from support.bank.monthly_bank import CASES, LOANS, MonthlyBank, case_row, loan_row, scans_of
from support.bank.staff_forms import repayment
from support.consortium import Checks, Consortium
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import settle
from support.year.simulation import set_simulated_date

from old_loans import scan, yuan

check = Checks()
MATURED, FIRST_FILE = date(2025, 6, 10), date(2025, 12, 31)
LENT = 200_000_00
JUDGMENT = {"裁判日": "2025-09-02", "生效日": "2025-09-23", "履行期限届满日": "2025-10-09"}
ROLES = ("handed_in", "pending_case", "draft", "judged_case", "unsued")
FATES = ("pays", "silent", "pays", "leaves", "pays", "written_off", "settles")
TASKS_OF_CHANGE = {"changed", "lacking", "settled_review"}


def fen(text):
    return int(Decimal(text.replace(",", "")) * 100)


def month_ends(n):
    return [date(2026 + month // 12, month % 12 + 1, 1) - timedelta(1) for month in range(1, n + 1)]


@dataclass
class Account:
    """A loan of the model, with what will happen to it and what the program calls it."""
    loan: Loan
    role: str
    fate: str
    fate_on: date
    sued_from: date
    id: str = ""
    suit: str = ""
    is_pending: bool = False
    claimed: int = 0  # the principal in the draft, or in the last amendment

    @property
    def is_case(self):
        return self.role.endswith("case")

    @property
    def is_untouched(self):
        return not self.loan.payments and not self.loan.balances[-1].is_booked_out

    def row(self, day):
        loan, balance = self.loan, self.loan.export(day)
        principal, interest = yuan(balance.principal), yuan(balance.total - balance.principal)
        cells = {"余额基准日": str(day), "核销标志": "是" if balance.is_booked_out else ""}
        if not self.is_case:
            return loan_row(loan.number, **cells, 本金余额=principal, 欠息=interest,
                            年利率=f"{float(loan.rate * 100 / Fraction(3, 2)):g}%",
                            欠息是否完整="是" if loan.posting != "never" else "否")
        return case_row(int(loan.number[3:]), **cells, 本金=principal, 利息=interest,
                        年利率=f"{float(loan.rate * 100):g}%",
                        **JUDGMENT | {"加倍利息": "0"} if self.role == "judged_case" else {})

    def short_row(self, day):
        """A case's ledger has its note's number for the contract's."""
        row = self.row(day)
        return {"contract": row["合同编号"], "note": row.get("借据编号", row["合同编号"]),
                "borrower": row["借款人"], "day": str(day),
                "principal": row["本金" if self.is_case else "本金余额"],
                "interest": row["利息" if self.is_case else "欠息"]}


def make_account(n, months, rng):
    """Roles and fates take turns, so that a small bank has most of their pairs."""
    role, fate = ROLES[n % len(ROLES)], FATES[n % len(FATES)]
    rate = Fraction(rng.choice((54, 108, 135, 180)), 1000)
    principal = rng.choice((LENT, rng.randrange(30_000_00, LENT)))
    # The records of a loan of which nothing was repaid can explain its balance.
    interest = round(principal * rate / 360 * (
        (FIRST_FILE - MATURED).days + 1 + (365 / Fraction(3, 2) if principal == LENT else 0)))
    fate_on = FIRST_FILE + timedelta(rng.randrange(1, max(20, 30 * months - 60)))
    loan = Loan(f"{'AJ' if role.endswith('case') else 'HT'}-{100 + n}", rate,
                rng.choice(list(POSTS_INTEREST)), rng.random() < 0.5, Debt(principal, interest),
                Debt(principal, interest), fate_on if fate == "written_off" else date.max,
                fate == "leaves")
    return Account(loan, role, fate, fate_on,
                   rng.choice((FIRST_FILE, FIRST_FILE, rng.choice(month_ends(months)))))


def live_day(account, day, rng):
    loan = account.loan
    late_days = rng.choice((0, rng.randrange(LATE_DAYS_MAX + 1)))
    if account.fate in ("leaves", "settles") and day == account.fate_on:
        loan.pay(day, loan.debt.total, late_days)
    elif account.fate != "silent" and day < loan.written_off_on and rng.random() < 1 / 40:
        share = rng.choice((0.004, 0.02, 0.07, 0.2)) * rng.uniform(1, 1.5)
        amount = int(loan.debt.principal * share)
        if amount > LITTLE:
            loan.pay(day, amount, late_days)
    loan.end_day(day)


class Bank(MonthlyBank):
    def __init__(self, chain, accounts, rng):
        super().__init__(chain)
        self.accounts, self.rng, self.today = accounts, rng, FIRST_FILE + timedelta(1)
        self.seen, self.faults = Counter(), set()

    def expect(self, rule, account, holds, *detail):
        self.seen[rule] += 1
        if not holds and (rule, account.loan.number) not in self.faults:
            self.faults.add((rule, account.loan.number))
            print(f"{self.today}, {account.loan.number} breaks '{rule}': {detail}\n    {account}")

    def loan_page(self, account):
        return self.officer.must_send(f"loans/{account.id}/records")["loan"]

    # --- what staff do ---

    def enter_repayment(self, account, payment):
        """A typed split is kept. If it names interest that the books never posted, the debt is
        rightly above the bound of rule 1, so staff type only splits that begin with principal."""
        loan, route = account.loan, f"loans/{account.id}/events"
        form = repayment(loan.number if account.is_case else f"JJ-{loan.number}", payment.on,
                         yuan(payment.amount))
        if loan.principal_first and not payment.settles and self.rng.random() < 0.5:
            form |= {"split": "按账面", "principal": form["total"]}
        status, said = self.officer.send(route, form)
        if status == 200:
            return
        # What is paid beyond the debt that the program knows is entered apart, as interest.
        excess = re.search(r"欠款多 ([\d,.]+) 元", said["detail"])
        rest = fen(excess[1]) if excess else payment.amount
        assert excess or "未逾期" in said["detail"], (said, form, account)
        if rest < payment.amount:
            self.officer.must_send(route, form | {"total": yuan(payment.amount - rest)})
        self.officer.must_send(route, form | {"split": "按账面", "total": yuan(rest),
                                              "interest": yuan(rest)})

    def enter(self, account, payment):
        """A case gets only transfers or only repayments, since staff must match one with the other
        if it has both."""
        if account.role == "judged_case" and account.loan.principal_first:
            self.officer.must_send(f"suits/{account.suit}/judged", {
                "act": "transfer", "on": str(payment.on), "amount": yuan(payment.amount),
                "way": "法院执行款"})
        else:
            self.enter_repayment(account, payment)
        payment.is_known = True

    def preview_short_file(self, export, rows, day):
        """Such a sheet marks no write-off, so the officer says which zeros are."""
        one = export.upload(self.officer, rows, day)
        one.zeros = {"means": "repaid", "rows": [
            {"contract_no": account.loan.number, "means": "written_off"}
            for account in self.accounts if account.loan.written_off_on <= day]}
        preview = one.preview()
        items = {item["contract_no"]: item for item in preview["items"]}
        return one, items, {loan["contract_no"] for loan in preview["lacking"]}

    def import_short_file(self, day):
        """Each layout must give the same preview. They take turns at being imported."""
        rows = [one.short_row(day) for one in self.accounts if not one.loan.has_left_the_file]
        suits, outcomes = self.suits(), []
        turn = day.month // 2
        for export in EXPORTS[turn:] + EXPORTS[:turn]:
            one, items, lacking = self.preview_short_file(export, rows, day)
            outcomes.append((lacking, {number: (item["verdict"], item.get("balances"))
                                       for number, item in items.items()}))
            check(f"{day}: {export.name} with {export.headings} gives each loan its balance",
                  outcomes[-1] == outcomes[0] and set(items) == {row["contract"] for row in rows}
                  and {item["verdict"] for item in items.values()} == {"changed"}, one.draft)
        assert one.carry_out(self.reviewer)["imported"] == len(rows)
        settle()
        check(f"{day}: the short sheet makes no suit", self.suits() == suits)
        return items, lacking

    def import_files(self, day):
        """Returns the previews' items by contract, and the contracts that they call lacking."""
        if day != FIRST_FILE and day.month % 2 == 0:
            return self.import_short_file(day)
        items, lacking = {}, set()
        for sheet in (LOANS, CASES):
            own = [one for one in self.accounts if one.is_case == (sheet == CASES)]
            rows = [one.row(day) for one in own if not one.loan.has_left_the_file]
            assert 2 * len(rows) > len(own), "a file with less than half lacks nothing"
            sued = [one.loan.number for one in own if one.role in ("draft", "handed_in")]
            preview = self.carry_out(sheet, rows, scans_of(sued) if day == FIRST_FILE else None)
            items |= {item["contract_no"]: item for item in preview["items"]}
            lacking |= {one["contract_no"] for one in preview.get("lacking", [])}
        return items, lacking

    def suits(self):
        return {one["contract_no"]: one["reference"]
                for one in self.officer.must_send("suits")["suits"]}

    def find_accounts(self):
        suits = self.suits()
        for one in self.accounts:
            one.id, one.suit = self.loan_id(one.loan.number), suits.get(one.loan.number, "")
            one.is_pending = one.role == "pending_case"

    def sue(self, account):
        """Drafts the suit anew if it must be, and hands it in unless it is to stay a draft."""
        if account.suit and self.download(account.suit) is None:
            return
        said = self.draft(account.loan.number)
        if said["outcome"] != "drafted":
            return
        account.suit = said["reference"]
        self.approve(account.suit)
        page = self.officer.must_send(f"suits/{account.suit}")
        account.claimed = fen(page["suit"]["result"]["principal"])
        self.seen["drafted"] += 1
        if account.role == "handed_in" and self.download(account.suit) is None:
            account.is_pending = self.hand_in(account.suit, self.today) is None

    def amend(self, account):
        """Ends the task of a changed suit, if the page advises an amendment and one is drafted."""
        route = f"suits/{account.suit}/motions"
        acts = self.officer.must_send(f"suits/{account.suit}").get("now", {}).get("acts", [])
        [offer] = [one for one in self.officer.must_send(route)["offers"]
                   if one["kind"] == "amendment"]
        if "act" not in offer or "amendment" not in [act["key"] for act in acts]:
            return
        form = {one["key"]: one["known"] for one in offer["act"]["fields"] if "known" in one}
        status, said = self.officer.send(route, form | {"act": "draft", "kind": "amendment"})
        if status != 200:
            return
        motion = motions.approve(self.officer, self.reviewer, said["motion"])
        paper = pdf_text(self.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1"))
        principal = re.search(r"借款本金([\d,.]+)元", "".join(paper.split()))
        account.claimed = fen(principal[1]) if principal else 0
        motions.act(self.officer, motion, "counter", on=str(self.today), proof=scan("凭证"))
        self.seen["amended"] += 1

    def sue_all(self, day):
        tasks = self.tasks_by_account()
        for one in self.accounts:
            if one.is_case or one.role == "unsued" or day < one.sued_from:
                continue
            if not one.is_pending:
                self.sue(one)
            elif "changed" in tasks[one.loan.number]:
                self.amend(one)

    def tasks_by_account(self):
        tasks = self.tasks() + self.tasks(self.reviewer)
        return {one.loan.number: {task["code"] for task in tasks if one.suit == task.get("suit")
                                  or one.id == task.get("loan")} for one in self.accounts}

    # --- the rules ---

    def check_debt(self, account):
        page = self.loan_page(account)
        owed, loan = page.get("owed", {}), account.loan
        has_figure = "total" in owed and "stopped" not in owed
        self.expect("1: the debt has a figure", account, has_figure, owed)
        if not has_figure:
            return
        debt = fen(owed["total"]) - sum(fen(part["amount"]) for part in owed.get("parts", [])
                                        if "加倍" in part["name"])
        least, most = loan.bounds(self.today)
        self.expect("1: it lies between the balances", account, least <= debt <= most,
                    least, debt, most)
        if sum(one.amount for one in loan.payments) < loan.balances[0].total - LITTLE:
            self.expect("2: an unpaid loan is not settled", account,
                        debt > 0 and "已结清" not in str(page), page)

    def check_suit(self, account, tasks):
        loan = account.loan
        is_wrong = loan.has_left_the_file or account.claimed > loan.newest_principal() + LITTLE
        if is_wrong and account.is_pending:
            self.expect("3: a pending suit has its task", account, tasks & TASKS_OF_CHANGE, tasks)
        elif is_wrong and not account.is_case:
            self.expect("3: a draft cannot be handed in", account, self.download(account.suit))

    def check_state(self):
        tasks = self.tasks_by_account()
        for one in self.accounts:
            self.check_debt(one)
            if one.suit:
                self.check_suit(one, tasks[one.loan.number])
        return tasks

    def check_preview(self, account, item, is_lacking):
        loan = account.loan
        if item is None:
            self.seen["lacking"] += is_lacking
            is_known_to_be_paid = loan.bounds(self.today)[0] <= 0
            self.expect("the preview lists what is lacking", account,
                        is_lacking or is_known_to_be_paid)
            return
        verdict = loan.verdicts()[-1][1]
        self.seen[verdict] += 1
        self.expect("the preview has the verdict", account, not is_lacking
                    and [one["verdict"] for one in item.get("balances", [])] == [verdict],
                    verdict, item.get("balances"))
        if account.is_untouched:
            self.expect("4: a quiet loan is folded", account, item.get("is_routine"), item)

    def live_month(self, last_day):
        first_day, self.today = self.today, last_day + timedelta(1)
        entries = {"before": [], "after": [], "never": []}
        for one in self.accounts:
            known_n = len(one.loan.payments)
            for n in range((self.today - first_day).days):
                live_day(one, first_day + timedelta(n), self.rng)
            for payment in one.loan.payments[known_n:]:
                entries[self.rng.choice(list(entries))].append((one, payment))
        self.go_to(self.today)
        for entry in entries["before"]:
            self.enter(*entry)
        before = self.tasks_by_account()
        items, lacking = self.import_files(last_day)
        after = self.check_state()
        for one in self.accounts:
            number = one.loan.number
            self.check_preview(one, items.get(number), number in lacking)
            if one.is_untouched:
                self.expect("4: a quiet loan gets no task", one, after[number] <= before[number]
                            and not after[number] & {*TASKS_OF_CHANGE, "redraft"}, after[number])
        for entry in entries["after"]:
            self.enter(*entry)
        self.sue_all(last_day)
        self.check_state()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for option, default in (("--seed", 1), ("--months", 3), ("--loans", 21)):
        parser.add_argument(option, type=int, default=default)
    asked = parser.parse_args()
    print(asked)
    rng = random.Random(asked.seed)
    set_simulated_date(FIRST_FILE + timedelta(1))
    with Consortium() as chain:
        bank = Bank(chain, [make_account(n, asked.months, rng) for n in range(asked.loans)], rng)
        bank.import_files(FIRST_FILE)
        bank.find_accounts()
        bank.sue_all(FIRST_FILE)
        for last_day in month_ends(asked.months):
            bank.live_month(last_day)
    print(dict(bank.seen))
    check("every rule holds in every month", not bank.faults,
          Counter(rule for rule, _ in bank.faults))
    unseen = {"routine", "lags", "fell", "zero", "booked_out", "lacking", "drafted", "amended",
              "3: a pending suit has its task", "3: a draft cannot be handed in",
              "4: a quiet loan is folded"} - set(+bank.seen)
    check("the bank has lived through each kind of month", not unseen, unseen)
    model_bank_balances.live(check, random.Random(asked.seed), asked.months)
    check.finish()


if __name__ == "__main__":
    main()
