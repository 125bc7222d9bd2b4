"""A suit between a running bank and court, as its clerk, judge, officer and a defendant see it. All
people are invented."""
from datetime import date, timedelta

from support.bank.case_commands import CaseCommands
from support.case_system_events import report_case_event
from support.consortium import free_ports
from support.court.court_services import CourtServices, draft_and_approve_all, file_and_accept_suits
from support.court.docket_form import send_step
from support.defendant_portal import DefendantClient, DefendantPortal
from support.loans.scripted_loan import CourtStaffClient, StaffClient
from support.suits.defendant_phone_checks import DefendantPhone, find_suit_with_guarantor
from support.waiting import is_listening, until

# The bank's participant number in the suit.
BANK = 1


class ServedSuit:
    """A registered suit against a borrower and a guarantor, both served, with a hearing ahead."""

    def __init__(self, chain, desk=None):
        self.courts, self.desk = CourtServices(chain), desk or CaseCommands(chain)
        self.page, self.port = DefendantPortal(chain), free_ports(1)
        with open(self.courts.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        (self.courts.loans / "behaviour.json").write_text('{"settings": {"court_step_s": 0}}')
        self.courts.start("cases")
        self.courts.start("court")
        self.desk.set_up()
        draft_and_approve_all(self.desk)
        self.reference, numbers = find_suit_with_guarantor(self.desk)
        status = file_and_accept_suits(self.desk, self.courts, [self.reference])[self.reference]
        self.number, self.case = status["case_number"], f"cases/ccb.sd/{self.reference}"
        assert until(lambda: is_listening(self.port))
        self.switch_to_court(status["court"])
        self.officer = StaffClient(self.courts.pages_port, self.desk.config, "head", "officer")
        self.officer.sign_in()
        self.today = self.officer.ask("session")["today"]
        parties = {p["number"]: p for p in self.judge.ask(f"{self.case}/defendants")["parties"]}
        guarantor = parties.pop(numbers[1])
        self.him, self.name = guarantor["place"], guarantor["name"]
        [self.other] = (borrower["place"] for borrower in parties.values())
        self.add_docket_entry("served", party=self.other)
        report_case_event(self.courts.case_port, self.number, "送达", on=self.today, who=self.name,
                          way="邮寄送达")
        self.add_docket_entry("hearing", on=self.date_in_days(40), time="09:00", room="第一法庭")
        self.phone = DefendantPhone(self.desk, self.courts.pages_port, numbers[1])
        until(lambda: (self.phone.suit_status() or {}).get("hearing"))
        self.visitor = self.sign_in_party(self.him, guarantor["number"])

    def sign_in_party(self, participant_no, id_no, **members):
        """Has the clerk issue an access code, and returns a client that has signed in with it. The
        client is the defendant, or the defendant's agent if the keyword `agent` is given."""
        order = {"act": "hand_out", **members}
        code = self.clerk.ask(f"{self.case}/defendants/{participant_no}", order)["code"]
        visitor = DefendantClient(self.page.port)
        visitor.start_session(case_number=self.number, number=id_no, code=code)
        return visitor

    def add_court_staff(self, role, court, name=None):
        who = CourtStaffClient(self.port, self.courts.place / "platform.yaml",
                               name or f"{role}{court[1:]}", role, court)
        who.sign_in()
        return who

    def switch_to_court(self, court):
        self.court = court
        self.clerk, self.judge = self.add_court_staff("clerk",
                                                      court), self.add_court_staff("judge", court)

    def report_backdated_judgment(self, days_ago):
        """Makes the case system report a judgment that is dated `days_ago` days back, and was
        served on the borrower that day."""
        party = self.defendant_details(self.other)
        report_case_event(self.courts.case_port, self.number, "裁判",
                          on=self.date_in_days(-days_ago), paper=True, kind="民事判决书", days=10)
        report_case_event(self.courts.case_port, self.number, "裁判送达",
                          on=self.date_in_days(-days_ago), who=party["name"])
        until(lambda: any(p.get("appeal_until") for p in self.judge.ask(self.case)["parties"]))

    def defendant_details(self, participant_no):
        """Returns the judge's view of the defendant with this participant number."""
        return next(p for p in self.judge.ask(f"{self.case}/defendants")["parties"]
                    if p["place"] == participant_no)

    def date_in_days(self, ahead):
        return str(date.fromisoformat(self.today) + timedelta(ahead))

    def try_add_docket_entry(self, who, code, paper=None, **members):
        return send_step(who, self.case, {"code": code, **members}, paper)

    def add_docket_entry(self, code, paper=None, **members):
        status, answer = self.try_add_docket_entry(self.judge, code, paper, **members)
        assert status == 200, (code, answer)

    def strike_docket_entry(self, code):
        """Strikes out the newest docket entry with this code."""
        docket = self.judge.ask(self.case)["docket"]
        entry = max(i for i, e in enumerate(docket, 1)
                    if e["code"] == code and not e.get("is_struck"))
        self.add_docket_entry("struck", entry=entry, text="登记有误")

    def pending_court_tasks(self, staff):
        return [row["next"] for row in staff.ask("cases")["decide"]["rows"]
                if row["reference"] == self.reference and "files" not in row]

    def rulings_page(self):
        return self.judge.ask(f"{self.case}/rulings")

    def defendant_page(self):
        return self.visitor.get("suit")[1]["served"]

    def defendant_can_download(self, document):
        """Whether the defendant can download `document` as one of the case's rulings or
        judgments."""
        return any(self.visitor.get(f"suit/papers/{d['sm3']}")[1] == document
                   for d in self.defendant_page()["documents"]
                   if d["slot"] in ("ruling", "judgment"))

    def deadlines_by_code(self, party_role):
        rows = self.officer.ask(f"suits/{self.reference}/days")["rows"]
        return {row["code"]: row["last"] for row in rows if row["who"] == party_role}

    def officer_todo_codes(self):
        return {d["code"] for d in self.officer.todo_items() if d.get("suit") == self.reference}

    def bank_may_appeal(self):
        offers = self.officer.ask(f"suits/{self.reference}/motions")["offers"]
        return "act" in next(offer for offer in offers if offer["kind"] == "appeal")
