"""A model bank whose debts are known to the yuan: the sheets of model_bank_columns.py and the
pushed loans of model_bank_declared.py. Staff look at them on the 10th of each month."""
import re
from collections import Counter
from datetime import date, timedelta
from decimal import Decimal

from model_bank_books import LITTLE
from model_bank_columns import ChangingColumns
from model_bank_declared import DeclaredLoans
from support.bank.monthly_bank import MonthlyBank
from support.consortium import Consortium
from support.suits import motions
from support.suits.settlements import pdf_text
from support.year.simulation import set_simulated_date

from old_loans import scan

FIRST_FILE, FIRST_VISIT = date(2025, 12, 31), date(2026, 1, 10)


def fen(text):
    return int(Decimal(re.sub(r"[^\d.]", "", text)) * 100)


class Bank(MonthlyBank):
    def __init__(self, chain):
        super().__init__(chain)
        self.today, self.seen, self.faults = FIRST_VISIT, Counter(), Counter()

    def expect(self, rule, contract, holds, *detail):
        self.seen[rule] += 1
        if not holds:
            self.faults[rule] += 1
            print(f"{self.today}, {contract} breaks '{rule}': {detail}")

    def sue(self, contract, **decisions):
        said = self.draft(contract, **decisions)
        assert said["outcome"] == "drafted", said
        suit = said["reference"]
        self.approve(suit)
        refusal = self.download(suit) or self.hand_in(suit, self.today)
        assert refusal is None, refusal
        return suit

    def expect_debt(self, rule, contract, total, principal):
        owed = self.officer.must_send(f"loans/{self.loan_id(contract)}/records")["loan"]["owed"]
        self.expect(rule, contract, "total" in owed and "待核对" not in owed["says"]
                    and abs(fen(owed["total"]) - total) <= LITTLE
                    and abs(fen(owed["principal"]) - principal) <= LITTLE, total, principal, owed)

    def expect_one_debt(self, contract, suit, debts):
        """`debts` has the model's debts, each by the first day that it does not count."""
        page = self.officer.must_send(f"suits/{suit}")
        rows = {row["what"]: row["after"] for row in page.get("now", {}).get("changes", [])}
        shown = [(self.today, page["owed"].get("total", "0"))]
        self.seen["a suit on an older balance shows its claim"] += any(
            name.startswith("请求金额") for name in rows)
        if "欠款合计" in rows and "利息算到" in rows:
            shown.append((date.fromisoformat(rows["利息算到"]) + timedelta(1), rows["欠款合计"]))
            self.seen["a changed suit shows the debt"] += 1
        self.expect("a suit's page shows no other debt", contract,
                    all(abs(fen(total) - debts[day]) <= LITTLE for day, total in shown
                        if day in debts), shown, debts[self.today])

    def amend(self, contract, suit, booked_principal):
        """Returns the drafted motion and its text, or the refusal and ""."""
        rule = "an amendment claims no more principal than the books"
        try:
            drafted = motions.draft(self.officer, suit, "amendment")
        except AssertionError as refusal:
            self.expect(rule, contract, False, refusal)
            return refusal, ""
        motion = motions.approve(self.officer, self.reviewer, drafted)
        paper = "".join(pdf_text(
            self.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")).split())
        claimed = fen(re.search(r"借款本金([\d,.]+)元", paper)[1])
        self.expect(rule, contract, claimed <= booked_principal + LITTLE, claimed, booked_principal)
        motions.act(self.officer, motion, "counter", on=str(self.today), proof=scan("凭证"))
        return drafted, paper


def live(check, rng, months):
    set_simulated_date(FIRST_VISIT)
    with Consortium() as chain:
        bank, day = Bank(chain), FIRST_FILE + timedelta(1)
        models = ChangingColumns(bank, rng), DeclaredLoans(bank, rng)
        for model in models:
            model.begin(FIRST_FILE)
        for month in range(1, months + 1):
            bank.today = FIRST_VISIT.replace(year=2026 + month // 12, month=month % 12 + 1)
            while day < bank.today:
                for model in models:
                    model.live_day(day)
                    if (day + timedelta(1)).day == 1:
                        model.close_month(day)
                day += timedelta(1)
            bank.go_to(bank.today)
            for model in models:
                model.deliver()
                model.check()
    print(dict(bank.seen))
    check("changing columns and declared loans have the model's debts", not bank.faults,
          bank.faults)
    for rule in "a changed suit shows the debt", "a suit on an older balance shows its claim":
        check(f"it has happened that {rule}", bank.seen[rule] > 0)
