"""A bank with its web UI and push API, and a suit whose records the tests correct."""
import json
import subprocess
from datetime import datetime, timedelta

from support.bank.bank_pages import BankPageClient
from support.bank.case_commands import PASSWORDS
from support.bank.filing_bank import FilingBank
from support.consortium import free_ports
from support.court.mock_court import CHINA
from support.evidence_client import Api
from support.vouchers import records


class BankWithWebUi(FilingBank):
    """A bank with signed-in staff, to which tests push records as the core system."""

    branch = "云汀分行"

    def __init__(self, chain):
        super().__init__(chain)
        self.port, self.events = free_ports(1), 0
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        self.set_up()
        self.sign_in_staff()

    def sign_in_staff(self):
        self.pages = {name: BankPageClient(self.port, name, PASSWORDS[name])
                      for name in ("yu", "feng")}

    def get_page(self, path, user="yu"):
        status, answer = self.pages[user].ask("GET", path)
        assert status == 200, answer
        return answer

    def todo_counts(self, user):
        """Returns the counts by kind of the tasks on this user's to-do page."""
        return {t["kind"]: t["n"] for g in self.get_page("today", user)["groups"]
                for t in g["tasks"]}

    def poll_changes(self, path, mark="", user="yu"):
        """Asks whether the page at `path` has changed since the version `mark`, as the web UI does.
        Returns (the mark for the next poll, the page or None if it is unchanged)."""
        status, headers, body = self.pages[user].send_request("GET", f"{path}?since={mark}")
        assert status == (204 if body is None else 200), body
        return headers["X-Mark"], body


class DraftedSuit:
    def __init__(self, desk, reference):
        self.desk, self.reference = desk, reference
        self.text = self.show()["suit"]
        self.number = self.text["contract"]["no"]
        self.borrower = self.text["defendants"][0]
        self.records = records(desk.chain, "--contract", self.number)

    def show(self):
        return self.desk.ask("yu", "show", self.reference)[1]

    def event_number(self, kind, index=0):
        """Returns the event number of one of the loan's records of this kind, by default the
        first."""
        return [r["event_number"] for r in self.records if r["kind"] == kind][index]

    def push_record(self, kind, fields, at=None):
        """Pushes a record for this loan. Returns (event number, the error as JSON or "")."""
        self.desk.events += 1
        event, at = f"PUSHED-{self.desk.events}", at or datetime.now(CHINA)
        status, _, answer = Api(self.desk.chain).post({
            "event_number": event, "source": "demo", "kind": kind, "matter": self.number,
            "fields": {"contract_no": self.number, "occurred_at": at.isoformat(timespec="seconds"),
                       **fields}})
        return event, "" if status < 300 else json.dumps(answer, ensure_ascii=False)

    def try_correct_field(self, event_number, field, value):
        """Pushes a correction of one field of the record with this event number, which the bank may
        refuse."""
        return self.push_record("evidence.correction", {"corrects": event_number, "field": field,
                                                        "value": value, "reason": "录入有误"})

    def correct_field(self, event_number, field, value):
        event, refusal = self.try_correct_field(event_number, field, value)
        assert not refusal, refusal
        return event

    def push_repayment(self, note_no, **amounts):
        event, refusal = self.push_record("loan.repayment", {
            "note_no": note_no, "principal": "0.00", "interest": "0.00", "penalty": "0.00",
            **amounts}, datetime.now(CHINA) - timedelta(days=1))
        assert not refusal, refusal
        return event

    def redraft(self, *options):
        _, answer = self.desk.ask("yu", "draft", self.number, *options)
        assert answer["drafts"][0]["outcome"] == "drafted", answer
        return self.show()["suit"]

    def approve(self):
        return self.desk.ask("feng", "approve", self.reference, "--confirm")

    def file(self, suffix=""):
        """Approves and files the suit. Returns the command's output and the filing as the mock
        court received it."""
        assert self.approve()[0] == 0
        status, answer = self.desk.ask("yu", "file", self.reference)
        assert status == 0, answer
        self.desk.wait_for_filing_state(self.reference + suffix, "filed")
        return answer, json.loads(self.desk.court.lines[self.reference + suffix][0])

    def row_in_suit_list(self):
        """Returns this suit's row in the bank's list of suits."""
        return next(s for s in self.desk.get_page("suits")["suits"]
                    if s["reference"] == self.reference)

    def filing_page(self):
        """Returns the bank's page data for this suit's filing."""
        return self.desk.get_page(f"filings/{self.reference}")


def filed_pdf_text(desk, document):
    """Returns the text, without spaces, of a PDF that the mock court has received."""
    return subprocess.run(["pdftotext", "-layout", "-", "-"],
                          input=desk.court.files[document["sm3"]],
                          capture_output=True, check=True).stdout.decode().replace(" ", "")


def documents_by_slot(filing):
    """Returns a filing's documents, keyed by their slot (the kind of document)."""
    return {d["slot"]: d for d in filing["documents"]}
