"""A bank without a court's platform, whose only cases are those that a test imports."""
import json

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.sheet_import import SheetImport
from support.court.court_services import CourtServices
from support.suits.motions import BankStaffClient
from support.waiting import is_listening, settle, until
from support.year.simulation import set_simulated_date

from old_loans import as_workbook
from suit_facts import suit_facts

PENDING = {"借款人": "石青禾", "经办支行": "青棠支行", "经办人": "yu",
           "法院": "云汀市青棠区人民法院", "起诉日": "2024-01-05", "立案日": "2024-01-09",
           "余额基准日": "2026-10-31", "本金": "100000", "利息": "3000", "年利率": "0"}
JUDGED = PENDING | {"裁判日": "2024-12-02", "生效日": "2024-12-23", "此后的加倍利息": "不计"}
ENFORCED = JUDGED | {"履行期限届满日": "2024-12-27", "申请执行日": "2024-12-30"}


def case(n, model, **cells):
    return {"合同编号": f"AJ-{n}", "案号": f"(2024)鲁9902民初{n}号"} | model | cells


class LedgerBank(CaseCommands):
    branch = "云汀分行"

    def __init__(self, chain):
        super().__init__(chain)
        self.port = CourtServices(chain, 0).pages_port
        self.set_up()
        self.sign_in()

    def restart_on(self, day):
        self.chain.stop_all()
        set_simulated_date(day)
        self.chain.start_all()
        assert until(lambda: is_listening(self.port)), self.chain.log("bank")
        self.sign_in()

    def sign_in(self):
        self.officer, self.reviewer = (BankStaffClient(self.port, name, PASSWORDS[name])
                                       for name in ("yu", "feng"))

    def write_loans(self, folder, _now):
        folder.mkdir()
        (folder / "suit-facts.json").write_text(json.dumps(suit_facts([])))

    def upload(self, rows):
        return SheetImport(self.officer, {"台账.xlsx": as_workbook({"案件台账": rows})})

    def import_cases(self, *rows):
        """Returns the references of the new suits, in the order of the rows."""
        sheet = self.upload(list(rows))
        items = sheet.preview()["items"]
        assert not [item for item in items if item["verdict"] == "wrong"], items
        done = sheet.carry_out(self.reviewer)
        settle()
        return [f"台账{done['id']}-{line:04d}" for line in sorted(item["line"] for item in items)]

    def listed(self, suit):
        settle()
        return next(row for row in self.officer.must_send("suits")["suits"]
                    if row["reference"] == suit)
