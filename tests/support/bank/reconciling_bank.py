"""A monthly bank whose suits are looked up by their contracts, and the rows of its sheets."""
from datetime import date

from support.bank.monthly_bank import MonthlyBank, case_row, loan_row
from support.bank.staff_forms import progress_entry
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import settle

TODAY, NEXT_MONTH = date(2026, 11, 4), date(2026, 12, 3)
OCTOBER, NOVEMBER = "2026-10-31", "2026-11-30"
RUNNING = {"放款金额": "500000", "合同金额": "500000", "到期日": "2030-06-10",
           "合同到期日": "2030-06-10", "还款方式": "等额本息"}
ENFORCED = {"裁判日": "2025-12-02", "生效日": "2025-12-23", "履行期限届满日": "2025-12-27",
            "申请执行日": "2025-12-30", "此后的加倍利息": "不计"}


def loan(number, day, principal, penalty, **cells):
    return loan_row(number, 余额基准日=day, 本金余额=principal, 欠息="0", 欠罚息=penalty,
                    欠息是否完整="是", 核销标志="", 逾期天数="") | cells


def case(n, day, principal="120000", interest="8000", **cells):
    return case_row(n, 余额基准日=day, 本金=principal, 利息=interest, 年利率="0", 核销日="",
                    核销标志="", **ENFORCED) | cells


class ReconcilingBank(MonthlyBank):
    def page(self, contract):
        settle()
        [suit] = [one["reference"] for one in self.officer.must_send("suits")["suits"]
                  if one["contract_no"] == contract]
        return self.officer.must_send(f"suits/{suit}")

    def suit(self, contract):
        return self.page(contract)["reference"]

    def owed(self, contract):
        owed = self.page(contract)["owed"]
        return owed.get("total") or owed["stopped"]["cause"]

    def acts(self, contract):
        return {act["key"] for act in self.page(contract).get("now", {}).get("acts", [])}

    def changed(self):
        """The contracts of the filed suits that have the task of a changed loan."""
        tasks = self.tasks()
        contracts = {one["reference"]: one["contract_no"]
                     for one in self.officer.must_send("suits")["suits"]}
        return sorted(contracts[one["suit"]] for one in tasks if one["code"] == "changed")

    def receive(self, contract, on, amount):
        return self.officer.must_send(f"suits/{self.suit(contract)}/judged", {
            "act": "receipt", "on": on, "amount": amount, "payer": "法院划转"})

    def enter(self, contract, event, on, **more):
        suit = self.suit(contract)
        self.officer.must_send(f"suits/{suit}/days", progress_entry({
            "event": event, "on": str(on), "suit": suit,
            "reason": "对照文书"} | more))

    def amendment(self, contract):
        motion = motions.draft(self.officer, self.suit(contract), "amendment")
        paper = self.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")
        return "".join(pdf_text(paper).split())

    def carry_out_with_zeros(self, sheet, rows, zeros):
        one = self.upload(sheet, rows)
        one.zeros = zeros
        preview = one.preview()
        assert one.carry_out(self.reviewer)["state"] == "done"
        return preview
