"""A bank that imports its loans from a workbook, and a court that has joined it."""
from datetime import date
from types import SimpleNamespace

from support.bank.sheet_import import SheetImport
from support.consortium import free_ports
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import docx_paragraphs
from support.loans.scripted_loan import CourtStaffClient, StaffClient
from support.suits.lived_suit import JUDGE, Life
from support.waiting import settle
from support.year.simulation import YearSimulation, append_lines

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import NUMBERS, UNKNOWN_HEADINGS, address, as_workbook, as_zip, scans
from parties import OWNER

BOOKS = date(2026, 2, 28)


def book_row(contract, borrower, note, rate, principal, interest, penalty, **cells):
    return {"协议号": contract, "借据号": f"{contract}-{note}", "用信主体": borrower,
            "证件号": NUMBERS[borrower], "联系地址": address(borrower), "网点": "青棠支行",
            "签约日": "2024-09-10", "投放（万元）": "60", "授信额度": "1800000",
            "额度起始日": "2024-09-10", "额度到期日": "2029-09-10", "起息日": "2024-09-10",
            "止息日": "2025-09-10", "执行利率": f"{rate}%", "逾期加收比例": "50%",
            "偿还方式": "等额本息", "主担保方式": "信用", "数据日期": str(BOOKS),
            "结欠本金": principal, "表内外挂账": interest, "欠罚息": penalty, "逾期本金": "",
            "还款顺序": "费用利息本金", "合同模板": TEMPLATES[OWNER][0],
            "合同版本": TEMPLATE_VERSION} | cells


class ImportedSuits(Life):
    def __init__(self, chain, today):
        self.chain, self.world, self.court_port = chain, YearSimulation(chain, []), free_ports(1)
        bank, platform = self.world.bank, self.world.high / "platform.yaml"
        append_lines(platform, f"pages_port: {self.court_port}")
        self.loans, self.people = [], []
        self.go_to(today)
        self.officer, self.reviewer = (StaffClient(self.world.port, bank, role, role)
                                       for role in ("officer", "reviewer"))
        self.clerk = CourtStaffClient(self.court_port, platform, "clerk", "clerk", "鲁9902")
        self.judge = CourtStaffClient(self.court_port, platform, "judge", "judge", "鲁9902",
                                      person=JUDGE)
        self.people = [self.officer, self.reviewer, self.clerk, self.judge]
        for one in self.people:
            one.sign_in()

    def submit(self):
        settle()

    def import_sheets(self, sheets, *, with_scans=True):
        one = SheetImport(self.officer, {"贷款.xlsx": as_workbook(sheets)},
                          {"影像.zip": as_zip(scans(sheets))} if with_scans else None)
        for column in one.columns():
            if UNKNOWN_HEADINGS.get(column["heading"], column["use"]) != column["use"]:
                one.assign(column["heading"], UNKNOWN_HEADINGS[column["heading"]])
        one.preview()
        done = one.carry_out(self.reviewer)
        assert done["state"] == "done" and done["refused"] == 0, done
        self.submit()

    def find_loan(self, row):
        [found] = self.officer.ask("loans/find", {"text": row["协议号"]})["loans"]
        return found["id"]

    def draft(self, row):
        said = self.officer.ask(f"suits/{self.find_loan(row)}/draft",
                                {"decisions": {"not_due": "宣布"}})
        assert said["outcome"] == "drafted", said
        return said["reference"]

    def review(self, suit):
        return self.clerk.ask(f"filings/ccb.sd/{suit}")

    def checks(self, suit):
        return {one["what"]: one for one in self.review(suit)["checks"]}

    def accept(self, suit, heard_on):
        """Registers the suit and sets its hearing, but serves nobody."""
        self.clerk.ask(f"filings/ccb.sd/{suit}/acts", {"act": "accept"})
        settle()
        for step in ({"code": "assigned", "judge": JUDGE}, {"code": "fee_paid"},
                     {"code": "hearing", "on": str(heard_on), "time": "09:00", "room": "第一法庭"}):
            enter_step(self.clerk, f"cases/ccb.sd/{suit}", step)

    def contest(self, suit):
        page = self.judge.ask(f"cases/ccb.sd/{suit}/contest")
        return page | {one["key"]: one for one in page["issues"]}

    def find(self, suit, act, **members):
        self.judge.ask(f"cases/ccb.sd/{suit}/findings", {"act": act, **members})
        return self.contest(suit)

    def judgment(self, suit):
        return "\n".join(docx_paragraphs(self.judge.ask(f"cases/ccb.sd/{suit}/judgment.docx")))

    def bank_staff(self):
        return [SimpleNamespace(must_send=one.ask) for one in (self.officer, self.reviewer)]
