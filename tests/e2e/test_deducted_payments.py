#!/usr/bin/env python3
"""Which payments a judgment has deducted, through the bank's pages. Each loan owes 100,000 of
principal and 30,000 of penalty interest on 31 August, and is judged on 12 October. All people are
invented."""
from datetime import date
from types import SimpleNamespace

from support.consortium import Checks, Consortium
from support.evidence_client import Api
from support.suits import motions, statements
from support.suits.imported_suits import ImportedSuits
from support.suits.operative_forms import OfficerForm, answer_deduction
from support.suits.settlements import pdf_text
from support.year.simulation import set_simulated_date

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import NUMBERS, address
from parties import OWNER

check = Checks()
FILED, DECIDED, EFFECTIVE = date(2026, 9, 1), date(2026, 10, 12), date(2026, 10, 30)
ENTERED, COUNTED, LAST_WEEKS = date(2026, 10, 15), date(2027, 1, 5), date(2028, 10, 20)
FIXED = {"principal": "100000", "interest": "0", "penalty": "30000", "compound": "0", "costs": "0",
         "counted_until": "2026-08-31", "runs": "不再计息"}


def book_row(contract, borrower):
    return {"协议号": contract, "借据号": f"{contract}-1", "用信主体": borrower,
            "证件号": NUMBERS[borrower], "联系地址": address(borrower), "网点": "青棠支行",
            "签约日": "2022-09-10", "投放（万元）": "10", "起息日": "2022-09-10",
            "授信额度": "100000", "额度起始日": "2022-09-10", "额度到期日": "2025-09-10",
            "止息日": "2025-09-10", "执行利率": "6%", "逾期加收比例": "50%", "偿还方式": "利随本清",
            "主担保方式": "信用", "数据日期": "2026-08-31", "结欠本金": "100000", "表内外挂账": "0",
            "欠罚息": "30000", "还款顺序": "先本后息", "合同模板": TEMPLATES[OWNER][0],
            "合同版本": TEMPLATE_VERSION}


class Case:
    def __init__(self, life, row):
        self.life, self.ask, self.contract, self.sent = life, life.officer.ask, row["协议号"], 0
        self.suit = life.draft(row)
        life.reviewer.ask(f"suits/{self.suit}/review",
                          {"act": "approve", "version": 1, "confirm": True})
        self.enter("filed", FILED)
        self.enter("accepted", FILED, case_no=f"（2026）鲁9902民初{self.suit[-3:]}号")

    def enter(self, event, on, **more):
        self.ask(f"suits/{self.suit}/days", {"act": "enter", "event": event, "on": str(on),
                                             "suit": self.suit, "reason": "法院告知", **more},
                 "proof/1")

    def pay(self, on, yuan="3000.00", **more):
        self.sent += 1
        number = f"{self.contract}-{self.sent}"
        status, _, answer = Api(self.life.chain).post({
            "event_number": number, "source": "demo", "kind": "loan.repayment",
            "matter": self.contract,
            "fields": {"contract_no": self.contract, "note_no": f"{self.contract}-1",
                       "occurred_on": on, "principal": yuan, "interest": "0.00", "penalty": "0.00",
                       **(more or {"transaction_no": number})}})
        assert status < 300, answer
        self.life.submit()
        return number

    def form(self):
        self.enter("decided", DECIDED, days="10")
        return OfficerForm(self.life.officer, self.suit)

    def debt(self):
        return self.ask(f"suits/{self.suit}/judged")["debt"]

    def owed(self):
        debt = self.debt()
        return debt["stopped"]["cause"] if "stopped" in debt else debt["owed"]["total"]

    def places(self):
        rows = self.ask(f"suits/{self.suit}/timeline")["rows"]
        return {row["on"]: (row["place"], row["says"]) for row in rows if "place" in row}

    def offer(self):
        return next(one for one in self.ask(f"suits/{self.suit}/motions")["offers"]
                    if one["kind"] == "enforcement")

    def application(self):
        motion = motions.draft(SimpleNamespace(must_send=self.ask), self.suit, "enforcement")
        return "".join(pdf_text(self.ask(f"{motions.motion_api_path(motion)}/papers/1")).split())


def deduct_proved_payment(case):
    form = case.form()
    status, said = form.send(FIXED | {"principal": "97000", "deduction": ""})
    check("sums that differ from the claim need an answer",
          status == 400 and "已扣除的还款" in str(said), said)
    form.submit(FIXED | {"principal": "97000", "deduction": "有", "unlisted": "2026-09-25 3000"})
    page = str(case.ask(f"suits/{case.suit}/judged"))
    check("the page names the payment that the books lack",
          case.owed() == "127000.00" and "2026年9月25日 3,000.00 元已扣除，尚未入账" in page, page)


def book_proved_payment(case):
    case.pay("2026-12-19")
    check("its late booking is asked about", case.owed() == "deduction_unstated", case.debt())
    answer_deduction(case.life.officer, case.suit, "即2026年9月25日")
    check("and is not deducted again", case.owed() == "127000.00", case.debt())
    check("its row has no split", case.places() == {"2026-12-19": ("判项已扣除", "")},
          case.places())


def book_deducted_payment_anew(case, number):
    case.pay("2026-11-01")
    case.pay("2026-12-01")
    check("payments after the judgment raise no question", case.owed() == "121000.00", case.debt())
    case.pay("2026-12-05", reverses=number)
    case.pay("2026-12-05")
    act = answer_deduction(case.life.officer, case.suit, "未扣除", "未扣除", "即2026年9月25日")
    check("a reversal opens the question for all three later bookings",
          all(f"2026年{day}日 3,000.00 元" in act["says"] for day in ("11月1", "12月1", "12月5")),
          act)
    check("and the payment counts once", case.owed() == "121000.00", case.debt())
    case.life.submit()
    listed = {row["reference"]: row["owed"].get("total") for row in case.ask("suits")["suits"]}
    check("also in the cached list", listed[case.suit] == "121000.00", listed)


def overlook_payment(case):
    """The judgment has cut the interest by just as much as a payment that it did not know."""
    form = case.form()
    typed = FIXED | {"penalty": "27000"}
    check("the claim's own sums raise no question", not form.deduction(form.filled(FIXED)))
    question = form.deduction(form.filled(typed))
    check("a cut does, and nothing is preselected",
          "2026年9月25日 3,000.00 元" in question["says"]
          and not any(field.get("known") for field in question["fields"]), question)
    form.submit(typed | {"deduction": "没有扣除还款"})
    check("one click keeps the payment", case.owed() == "124000.00", case.debt())
    check("and its row says so", case.places()["2026-09-25"][0] == "从判项金额中扣除",
          case.places())


def check_interest_and_application(case):
    owed = case.debt()["owed"]
    parts = (owed["principal"], owed["interest"], owed["delay"])
    check("deducted principal bears interest until its day",
          parts == ("87000.00", "32822.25", "867.83"),
          owed)
    text = case.application()
    check("the application lists both payments, and names no last day for them",
          "判项已扣除的还款为：2026年9月28日10,000.00元" in text and "已收到3,000.00元" in text
          and "扣除截至" not in text, text)


def tell_enforcing_court(case):
    """Staff have written the application themselves, and the loan was imported."""
    officer = SimpleNamespace(must_send=case.ask)
    number = case.pay("2026-12-20", "2000.00")
    case.enter("enforcement", COUNTED)
    check("the application is taken to allow for the recorded payments",
          not statements.task(officer, case.suit))
    case.pay("2026-12-20", "2000.00", reverses=number)
    case.pay("2026-12-28", "500.00")
    says = statements.task(officer, case.suit).get("says", "")
    check("but not for news that comes later, whatever its day",
          "还款 500.00 元、冲正 2,000.00 元" in says, says)


def hold_application(case):
    case.pay("2026-10-08", "500.00")
    offer = case.offer()
    check("no application is drafted while a payment has no place",
          "act" not in offer and "是否已扣除" in str(offer), offer)
    case.life.go_to(LAST_WEEKS)
    text = case.application()
    check("unless the time to apply is about to end",
          "暂计至2026年10月12日" in text and "另收到下列还款：2026年10月8日500.00元" in text, text)


def main():
    set_simulated_date(FILED)
    with Consortium() as chain:
        life = ImportedSuits(chain, FILED)
        rows = [book_row(f"XD-97{n}", name) for n, name in zip(range(4), NUMBERS, strict=False)]
        life.import_sheets({"不良清单": rows})
        proved, rebooked, overlooked, running = [Case(life, row) for row in rows]
        life.go_to(ENTERED)
        deduct_proved_payment(proved)
        number = rebooked.pay("2026-09-25")
        rebooked.form().submit(FIXED | {"principal": "97000", "deduction": "只扣除了上列还款"})
        overlooked.pay("2026-09-25")
        overlook_payment(overlooked)
        running.pay("2026-09-20")
        running.pay("2026-09-28", "10000.00")
        running.form().submit(FIXED | {"principal": "90000", "runs": "按合同约定", "fee": "0",
                                       "deduction": "其他情形，逐笔填写", "payment.1": "未扣除",
                                       "payment.2": "已扣除"})
        life.go_to(COUNTED)
        book_proved_payment(proved)
        book_deducted_payment_anew(rebooked, number)
        for case in running, overlooked:
            case.enter("effective", EFFECTIVE)
        check_interest_and_application(running)
        tell_enforcing_court(running)
        hold_application(overlooked)
    check.finish()


if __name__ == "__main__":
    main()
