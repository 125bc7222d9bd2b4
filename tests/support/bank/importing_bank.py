"""A bank with a court's platform, and no loans but those that a test imports from a workbook."""
import json
import subprocess
from datetime import date

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.sheet_import import SheetImport
from support.consortium import PROGRAM, free_ports
from support.court.court_services import CourtServices
from support.loans.scripted_loan import CourtStaffClient
from support.suits.motions import BankStaffClient
from support.waiting import settle, until

from old_loans import UNKNOWN_HEADINGS, as_workbook, as_zip, old_loans
from suit_facts import suit_facts

LOANS, PLANS, REPAID = old_loans(date.today())  # the names of the workbook's sheets
KINDS = {LOANS: "loans", PLANS: "plans", REPAID: "repayments"}


class ImportingBank(CaseCommands):
    branch = "云汀分行"

    def __init__(self, chain):
        super().__init__(chain)
        courts, court_port = CourtServices(chain, 0), free_ports(1)
        port, platform = courts.pages_port, courts.place / "platform.yaml"
        with open(platform, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {court_port}\n")
        courts.start("court")
        self.set_up()
        self.port = port
        self.clerk = CourtStaffClient(court_port, platform, "clerk", "clerk", "鲁9902")
        self.clerk.sign_in()
        self.officer, self.reviewer = (BankStaffClient(port, name, PASSWORDS[name])
                                       for name in ("yu", "feng"))

    def write_loans(self, folder, _now):
        folder.mkdir()
        (folder / "suit-facts.json").write_text(json.dumps(suit_facts([])))

    def upload(self, sheets=None, files=None):
        """Returns the import, and its preview's items by contract number."""
        one = SheetImport(self.officer, {"贷款.xlsx": as_workbook(sheets)} if sheets else {},
                          files and {"影像.zip": as_zip(files)})
        assert all(sheet["kind"] == KINDS[sheet["name"]] for sheet in one.survey["sheets"])
        for column in one.columns():
            if UNKNOWN_HEADINGS.get(column["heading"], column["use"]) != column["use"]:
                one.assign(column["heading"], UNKNOWN_HEADINGS[column["heading"]])
        return one, {item.get("contract_no"): item for item in one.preview()["items"]}

    def approve(self, one):
        row = one.carry_out(self.reviewer)
        assert row["state"] == "done" and row["refused"] == 0, row
        settle()

    def loan_id(self, contract):
        return self.officer.must_send("loans/find", {"text": contract})["loans"][0]["id"]

    def records(self, contract, kind):
        page = self.officer.must_send(f"loans/{self.loan_id(contract)}/records")
        return [one for one in page["records"] if one["kind"] == kind]

    def stops(self, contract):
        drafted = until(lambda: self.ask("yu", "draft", contract)[1]["drafts"][0],
                        lambda d: "unpublished" not in str(d) and d["outcome"] != "waiting")
        self.reference = drafted.get("reference")
        self.codes = [one["code"] for one in drafted["findings"]]
        return [one["code"] for one in drafted["findings"] if one["level"] == "停止"]

    def recoveries(self, query=""):
        since = f"{date.today().year - 2}-01-01"
        return self.reviewer.must_send(f"reports/recoveries?from={since}{query}")

    def papers(self):
        suit = json.dumps(self.ask("yu", "show", self.reference)[1]["suit"])
        return "".join(subprocess.run([PROGRAM, "papers", paper, "--json"], text=True, check=True,
                                      input=suit, capture_output=True).stdout
                       for paper in ("complaint", "evidence"))
