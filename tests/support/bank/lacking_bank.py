"""A monthly bank with a court, and what it asks about the loans that a file lacks."""
from datetime import date

from support.bank.monthly_bank import MonthlyBank, case_row, loan_row

TODAY = date(2026, 12, 30)
SEPTEMBER, OCTOBER, NOVEMBER, DECEMBER = "2026-09-30", "2026-10-31", "2026-11-30", "2026-12-28"
REFUSAL = "核实是否已结清"


def loans(day, numbers, **cells):
    return [loan_row(number, 余额基准日=day, 本金余额="150000", 欠息="0", 欠罚息="7875") | cells
            for number in numbers]


def cases(day, numbers, **cells):
    return [case_row(n, 余额基准日=day, 本金="100000", 利息="500", 年利率="0") | cells
            for n in numbers]


def lacking(preview):
    return sorted(one["contract_no"] for one in preview["lacking"])


class LackingBank(MonthlyBank):
    def __init__(self, chain):
        super().__init__(chain, has_court=True)
        self.suits = {}

    def asked(self):
        """The contracts of the suits that have the task, once for each task."""
        tasks = self.tasks()
        contracts = {one["reference"]: one["contract_no"]
                     for one in self.officer.must_send("suits")["suits"]}
        return sorted(contracts[one["suit"]] for one in tasks if one["code"] == "lacking")

    def marked(self):
        return [one["contract_no"] for one in self.officer.must_send("suits")["loans"]
                if one.get("is_lacking")]

    def acts(self, contract):
        page = self.officer.must_send(f"suits/{self.suits[contract]}")
        return {act["key"]: act for act in page.get("now", {}).get("acts", [])}

    def answer(self, contract, staff=None):
        return (staff or self.officer).send(f"suits/{self.suits[contract]}/answers",
                                            {"act": "still_owed", "demand": "lacking"})[0]
