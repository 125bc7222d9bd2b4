"""A and B borrow 600,000.00 in equal instalments and mortgage their flat. The loan is imported with
its plan, and the complaint declares it due. B, whom the contract names first, is served by post,
and A by publication. Call the steps in their order. All people are invented."""
from datetime import date, timedelta
from types import SimpleNamespace

from support.court.docket_form import enter_step
from support.court.judgment_pdfs import remove_draft_marks, text_to_pdf
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.imported_suits import ImportedSuits
from support.suits.operative_forms import JudgeForm, adopt_court_part
from support.waiting import settle

from documents import TEMPLATE_VERSION, TEMPLATES
from interest import EQUAL_INSTALMENT, Note, make_plan
from loans import add_months
from old_loans import NUMBERS, RATE, address, yuan
from parties import OWNER

A, B = "晏清和", "祝南枝"
FLAT = f"{address(A)}房产"
LENT, FILED, B_SERVED = date(2025, 2, 10), date(2026, 3, 19), date(2026, 4, 2)
PUBLISHED, A_SERVED, HEARD = date(2026, 4, 10), date(2026, 5, 10), date(2026, 5, 28)


def make_sheets():
    fen, paid_n, through = 60_000_000, 9, FILED - timedelta(3)
    dues = [add_months(LENT, n + 1) for n in range(36)]
    plan = make_plan(EQUAL_INSTALMENT, fen, RATE, 360, LENT, dues)
    note = Note(fen, RATE, RATE * 3 // 2, 360, LENT, dues[-1], [one[:2] for one in plan])
    for due, principal, interest in plan[:paid_n]:
        note.pay(due, principal + interest)
    note.reach(through + timedelta(1))
    interest, penalty, compound, _ = note.due(note.day)
    row = {"协议号": "XD-801", "借据号": "JJ8001", "用信主体": B, "证件号": NUMBERS[B],
           "联系地址": address(B), "共借人": A, "共借人证件号": NUMBERS[A],
           "共借人住址": address(A), "网点": "青棠支行", "签约日": str(LENT),
           "投放（万元）": "60", "授信额度": yuan(fen),
           "额度起始日": str(LENT), "额度到期日": str(dues[-1]), "起息日": str(LENT),
           "止息日": str(dues[-1]), "执行利率": "7.2%", "逾期加收比例": "50%",
           "偿还方式": EQUAL_INSTALMENT, "节假日是否顺延": "否", "合同模板": TEMPLATES[OWNER][0],
           "合同版本": TEMPLATE_VERSION, "数据日期": str(through), "结欠本金": yuan(note.principal),
           "表内外挂账": yuan(interest + penalty + compound), "主担保方式": "抵押", "押品": FLAT,
           "产权人": f"{A}、{B}", "抵押合同签订日": str(LENT), "抵押登记": "已登记"}
    return {"不良清单": [row],
            "分期表": [{"协议号": "XD-801", "期数": str(n), "计划还款日": str(due),
                     "计划本金": yuan(principal), "计划利息": yuan(interest)}
                    for n, (due, principal, interest) in enumerate(plan, 1)],
            "回收流水": [{"借据号": "JJ8001", "入账日期": str(due), "实还本金": yuan(principal),
                      "实还利息": yuan(interest)} for due, principal, interest in plan[:paid_n]]}


class MortgageSuit(ImportedSuits):
    """Imports the loan and files its suit. Call set_simulated_date(FILED - 1 day) before the
    consortium is made."""

    def __init__(self, chain):
        super().__init__(chain, FILED)
        sheets = make_sheets()
        self.import_sheets(sheets)
        self.handle = self.find_loan(sheets["不良清单"][0])
        self.suit = self.file(self.draft(sheets["不良清单"][0]))
        self.case = f"cases/ccb.sd/{self.suit}"

    def open_phone(self, name):
        phone = DefendantPhone(SimpleNamespace(config=self.world.bank), self.world.port,
                               NUMBERS[name])
        self.people.append(phone)
        return phone

    def serve_complaint(self):
        """Ends on the day of A's notice."""
        self.accept(self.suit, HEARD)
        enter_step(self.clerk, self.case, {"code": "accepted", "result": "ordinary"})
        self.go_to(PUBLISHED)
        b, a = self.places(self.suit)[1:]
        for step in ({"party": b, "way": "post", "on": str(B_SERVED)},
                     {"party": a, "way": "publication", "published_on": str(PUBLISHED)}):
            enter_step(self.clerk, self.case, {"code": "served", **step})
        self.submit()

    def hear(self):
        """Nobody appears, and the judge finds everything as claimed. Returns his draft's text."""
        self.go_to(HEARD)
        settle()
        state = self.judge.ask(f"{self.case}/sitting")
        self.judge.ask("attendance", {"cases": [{
            "organisation": "ccb.sd", "reference": self.suit, "hearing_on": str(HEARD),
            "parties": state["attendance"]["parties"]}]})
        for one in state["liabilities"]:
            self.find(self.suit, "save", issue=one["key"], result=one["claimed"])
        for issue in self.contest(self.suit)["issues"]:
            if issue["is_open"]:
                self.find(self.suit, "save", issue=issue["key"], result="proved",
                          text="已核对原件")
        self.judge.ask(f"{self.case}/judgment",
                       {"days": "10", "answers": {"fee_publication": "400"}})
        return remove_draft_marks(self.judgment(self.suit))

    def enter_judgment(self, text):
        """Returns the judge's form beside the paper."""
        enter_step(self.judge, self.case, {"code": "decision", "result": "judgment"},
                   ("判决书.pdf", text_to_pdf(text)))
        return JudgeForm(self.judge, self.case)

    def serve_judgment(self):
        for place in self.places(self.suit):
            enter_step(self.clerk, self.case,
                       {"code": "decision_served", "party": place, "way": "post"})

    def adopt_at_bank(self):
        adopt_court_part(self.officer, self.suit)
