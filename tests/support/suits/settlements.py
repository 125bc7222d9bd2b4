"""A bank, its court and invented loans whose suits are approved, ready to be filed or settled."""
import json
import subprocess
from datetime import date, timedelta

from support.bank.case_commands import CaseCommands
from support.bank.mock_app_server import AppMessageHandler
from support.consortium import free_ports
from support.court.court_services import CourtServices
from support.destruction import Office
from support.evidence_client import Api
from support.loans.scripted_loan import StaffClient
from support.suits.defendant_phone_checks import DefendantPhone
from support.waiting import until
from support.year.simulation import append_lines, set_simulated_date, simulated_unix_time

from add_borrowers import parties

PARTY_PAGE = "https://court.example/party"


class SettlementSetup:
    def __init__(self, chain, check, line=None):
        """The bank reaches the platform through `line`, if one is given."""
        self.chain, self.check, self.line = chain, check, line
        self.courts, self.desk, self.office = CourtServices(chain, 0), CaseCommands(chain), Office(
            chain, check)
        self.office.operators()
        if line:
            config = self.office.config.read_text("utf-8")
            self.office.config.write_text(
                config.replace(f":{line.court_port}\n", f":{line.port}\n"), "utf-8")
        self.platform, self.court_port = self.courts.place / "platform.yaml", free_ports(2)
        append_lines(self.platform, f"pages_port: {self.court_port}",
                     f"party_port: {self.court_port + 1}", f"party_url: {PARTY_PAGE}")
        self.courts.start("cases")
        self.courts.start("court")
        self.desk.branch = "云汀分行"
        self.desk.set_up(simulated_unix_time())
        self.officer, self.reviewer, self.chief = (
            StaffClient(self.courts.pages_port, self.desk.config, role, role)
            for role in ("officer", "reviewer", "chief"))
        for person in (self.officer, self.reviewer, self.chief):
            person.sign_in()
        self.today = date.fromisoformat(self.officer.ask("session")["today"])
        self.parties = list(parties(chain.folder / "overdue"))

    def date_in_days(self, ahead):
        return str(self.today + timedelta(ahead))

    def restart_days_later(self, days):
        self.chain.stop_all()
        set_simulated_date(self.date_in_days(days))
        self.chain.start_all()
        self.officer.sign_in()

    def check_refused(self, description, answer, status, message_part):
        """Checks that a response has this error status, and `message_part` in its message."""
        self.check(description, answer[0] == status and message_part in answer[1]["detail"], answer)


class LoanToSettle:
    """A loan with an approved suit, and the phones of its borrower and any guarantor."""

    def __init__(self, world, place):
        self.world, desk = world, world.desk
        self.contract = sorted({row["合同编号"] for row in world.parties})[place]
        draft = self.draft()
        self.suit = draft["reference"]
        approved = desk.ask("feng", "approve", self.suit, "--confirm")
        assert approved[0] == 0, (approved, draft["findings"])
        page = world.officer.ask(f"suits/{self.suit}")
        self.id, self.note = page["id"], page["suit"]["notes"][0]["no"]
        self.path, self.payments = f"settlements/{self.id}", 0
        self.phone, *self.guarantors = (
            DefendantPhone(desk, world.courts.pages_port, row["证件号码"])
            for row in world.parties if row["合同编号"] == self.contract)
        until(lambda: self.phone.ask("home")["loans"])

    def draft(self):
        return self.world.desk.ask("yu", "draft", self.contract)[1]["drafts"][0]

    def settlement_terms(self):
        return self.world.officer.ask(self.path)["terms"]

    def send(self, who, act, **body):
        return who.call("POST", f"{self.path}/events",
                        {"act": act, "number": self.settlement_terms()["number"], **body})

    def act(self, who, act, **body):
        answer = self.send(who, act, **body)
        assert answer[0] == 200, (act, answer)
        return self.settlement_terms()

    def instalment_plan(self, ahead=10, **more):
        return {"parts": "3", "from": self.world.date_in_days(ahead), **more}

    def officer_todos(self):
        return {d["code"]: d for d in self.world.officer.todo_items()
                if d.get("loan") == self.id or d.get("suit") == self.suit}

    def count_app_notifications(self):
        """Counts the notifications about this loan's offers that the bank's app has received."""
        messages = [json.loads(body) for _, body in AppMessageHandler.requests]
        return len({m["timestamp"] for m in messages if m["type"] == "settlement.changed"
                    and m["data"]["link"] == f"/phone/{self.path}"})

    def screening_codes(self):
        return {f["code"] for f in self.world.officer.ask(f"suits/{self.id}")["findings"]}

    def write_notice(self, kind):
        return self.world.officer.ask("notices/write", {"loans": [self.id], "kind": kind})

    def pay(self, amount, **more):
        self.payments += 1
        today = self.world.officer.ask("session")["today"]
        Api(self.world.chain).post({
            "event_number": f"{self.contract}-{self.payments}", "source": "core",
            "kind": "loan.repayment", "matter": self.contract, "fields": {
                "contract_no": self.contract, "note_no": self.note, "principal": "0.00",
                "occurred_at": f"{today} 00:00:00", "interest": amount, "penalty": "0.00", **more}})


def pdf_text(pdf):
    result = subprocess.run(["pdftotext", "-", "-"], input=pdf, capture_output=True, check=True)
    return "".join(result.stdout.decode().split())
