"""A bank that has no loans but those of its monthly sheets, which have the template's headings."""
import json

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.sheet_import import SheetImport, approve, finished_import, review
from support.bank.staff_forms import repayment
from support.court.court_services import CourtServices
from support.suits.motions import BankStaffClient
from support.waiting import is_listening, settle, until
from support.year.simulation import set_simulated_date

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import NUMBERS, as_workbook, scan
from parties import OWNER
from suit_facts import suit_facts

LOANS, CASES = "贷款", "案件台账"
BORROWER = "岑望舒"


def loan_row(number, **cells):
    """A loan that matured on 2025-06-10, without its balance."""
    return {"合同编号": number, "借据编号": f"JJ-{number}", "借款人": BORROWER,
            "借款人证件号码": NUMBERS[BORROWER], "借款人住所": "云汀市望江路11号",
            "经办支行": "青棠支行", "合同签订日": "2024-06-09", "放款金额": "200000",
            "合同金额": "200000", "合同起始日": "2024-06-10", "合同到期日": "2025-06-10",
            "放款日": "2024-06-10", "到期日": "2025-06-10", "年利率": "7.2%", "罚息上浮幅度": "50%",
            "还款方式": "利随本清", "是否计收复利": "不计收", "合同文本编号": TEMPLATES[OWNER][0],
            "合同文本版本": TEMPLATE_VERSION} | cells


def case_row(n, **cells):
    """A pending case, without its balance."""
    return {"合同编号": f"AJ-{n}", "案号": f"(2025)鲁9902民初{n}号", "借款人": "石青禾",
            "经办支行": "青棠支行", "经办人": "yu", "法院": "云汀市青棠区人民法院",
            "起诉日": "2025-08-05", "立案日": "2025-08-08"} | cells


def scans_of(numbers):
    return {f"{number}{paper}.pdf": scan(paper, number)
            for number in numbers for paper in ("借款合同", f"{BORROWER}身份证")}


class MonthlyBank(CaseCommands):
    branch = "云汀分行"

    def __init__(self, chain, *, has_court=False):
        super().__init__(chain)
        self.courts = CourtServices(chain, 0)
        self.port = self.courts.pages_port
        if has_court:
            self.courts.start("court")
        self.set_up()
        self.sign_in()

    def write_loans(self, folder, _now):
        folder.mkdir()
        (folder / "suit-facts.json").write_text(json.dumps(suit_facts([])))

    def sign_in(self):
        until(lambda: is_listening(self.port))
        self.officer, self.reviewer = (BankStaffClient(self.port, name, PASSWORDS[name])
                                       for name in ("yu", "feng"))

    def go_to(self, day):
        self.chain.stop_all()
        set_simulated_date(day)
        self.chain.start_all()
        self.sign_in()

    def upload(self, sheet, rows, scans=None, staff=None):
        return SheetImport(staff or self.officer, {"月报.xlsx": as_workbook({sheet: rows})}, scans)

    def carry_out(self, sheet, rows, scans=None):
        """Returns the preview."""
        one = self.upload(sheet, rows, scans)
        preview = one.preview()
        assert not preview["counts"]["wrong"] + preview["counts"]["conflict"], preview
        done = one.carry_out(self.reviewer)
        assert done["state"] == "done" and not done["refused"] + done["overtaken"], done
        settle()
        return preview

    def approve_unwritten(self, sheet, rows):
        """Approves an import, which stays unwritten until finish_import."""
        self.chain.pause_job("import")
        self.unwritten = self.upload(sheet, rows).submit()
        approve(self.reviewer, review(self.reviewer, self.unwritten, unfolds=False))

    def finish_import(self):
        """Waits for the writing alone, and neither for the courts nor for the screening."""
        self.chain.resume_job("import")
        settle()
        done = finished_import(self.officer, self.unwritten)
        assert done["state"] == "done" and not done["refused"], done

    def loan_id(self, contract):
        found = self.officer.must_send("loans/find", {"text": contract})["loans"]
        return next(one["id"] for one in found if one["contract_no"] == contract)

    def draft(self, contract, **decisions):
        route = f"suits/{self.loan_id(contract)}/draft"
        return until(lambda: self.officer.must_send(route, {"decisions": decisions}),
                     lambda said: "unpublished" not in str(said) and said["outcome"] != "waiting")

    def approve(self, suit):
        version = self.reviewer.must_send(f"suits/{suit}")["version"]
        self.reviewer.must_send(f"suits/{suit}/review",
                                {"act": "approve", "version": version, "confirm": True})

    def download(self, suit):
        """Returns the refusal, or None."""
        status, said = self.officer.send(f"suits/{suit}/package", {"file_mb": 20})
        return None if status == 200 else said["detail"]

    def hand_in(self, suit, day):
        """Returns the refusal, or None."""
        said = self.officer.must_send("hand-ins", {"references": [suit], "on": str(day)})
        return next((one["why"] for one in said["refused"]), None)

    def repay(self, contract, note, day, total, **more):
        return self.officer.must_send(f"loans/{self.loan_id(contract)}/events",
                                      repayment(note, day, total) | more)

    def tasks(self, staff=None):
        """Returns everybody's to-do items that concern one loan or suit."""
        settle()
        route = "today?duties=all&open=all&rows=999&loans=999"
        rows = (staff or self.officer).must_send(route)["duties"]
        return [one for row in rows for one in row.get("loans") or [row]]
