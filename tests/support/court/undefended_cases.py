"""Undefended suits of one court on the day of their hearing. Two in five have a guarantor. The bank
files them today, and the court then starts again with its clock at noon of that day."""
import json
import time
from datetime import date, datetime, timedelta

from support.bank.bank_pages import BankPageClient
from support.bank.case_commands import PASSWORDS, CaseCommands
from support.clock import WITH_FAKETIME
from support.consortium import COURTS, ROOT, free_ports
from support.court.court_commands import configure_case_system
from support.court.court_services import CourtServices, filing_statuses
from support.court.docket_form import enter_step
from support.loans.generated_loans import copy_generator_output
from support.loans.scripted_loan import CourtStaffClient
from support.waiting import until

COURT, JUDGE = "鲁9922", "傅嘉懿"
HEARD_AFTER_DAYS, PATIENCE_S = 30, 900


class BankWithSimilarLoans(CaseCommands):
    branch = "云汀分行"

    def __init__(self, chain, loans):
        super().__init__(chain)
        self.loans = loans

    def write_loans(self, folder, now):
        copy_generator_output("make_overdue.py", ("--alike", "--loans", str(self.loans)), folder,
                              now)


class UndefendedCases:
    """Sets up undefended cases at one court. `heard` lists those heard today, and `later` two heard
    tomorrow, one without a guarantor and one with. Each case is {"organisation", "reference"}."""

    def __init__(self, chain, count, has_later=False):
        self.chain, self.port = chain, free_ports(1)
        self.courts, desk = CourtServices(chain, loans=0), BankWithSimilarLoans(
            chain, count + 2 * has_later)
        self.config = self.courts.place / "platform.yaml"
        configure_case_system(chain, court_step_s=0)
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        self.import_files_by_hand()
        self.courts.start("cases")
        self.courts.start("court")
        desk.set_up()
        self.clerk = CourtStaffClient(self.port, self.config, "clerk", "clerk", COURT,
                                      person="钟衡")
        self.judge = CourtStaffClient(self.port, self.config, "judge", "judge", COURT, person=JUDGE)
        self.clerk.sign_in()
        places = {reference: self.defendant_numbers(reference)
                  for reference in self.file_and_register_suits(desk)}
        later = [next(r for r in places if (len(places[r]) > 1) == is_guaranteed)
                 for is_guaranteed in (False, True) if has_later]
        today = date.fromisoformat(self.clerk.ask("session")["today"])
        self.day = today + timedelta(HEARD_AFTER_DAYS)
        for reference, own in places.items():
            self.schedule_hearing_and_serve(reference, own,
                                            self.day + timedelta(reference in later))
        self.later = [{"organisation": "ccb.sd", "reference": r} for r in later]
        self.heard = [{"organisation": "ccb.sd", "reference": r} for r in places if r not in later]
        self.restart_on_hearing_day()

    def import_files_by_hand(self):
        shipped, own = ROOT / "data/court/case-system-2020.json", self.courts.place / "mapping.json"
        mapping = json.loads(shipped.read_bytes())
        del mapping["file_path"]
        own.write_text(json.dumps(mapping), "utf-8")
        self.config.write_text(self.config.read_text("utf-8").replace(str(shipped), str(own)),
                               "utf-8")

    def file_and_register_suits(self, desk):
        """Drafts, approves and files all suits, and has the clerk accept them. Returns their
        references once each suit has its case number."""
        officer, reviewer = (BankPageClient(self.courts.pages_port, n, PASSWORDS[n])
                             for n in ("yu", "feng"))
        references = [draft["reference"] for draft in desk.ask("yu", "draft", "--all")[1]["drafts"]]
        assert len(references) == desk.loans, references
        for reference in references:
            answer = reviewer.call("POST", f"suits/{reference}/review",
                                   {"act": "approve", "version": 1, "confirm": True})
            assert answer[0] == 200, answer
        answer = officer.call("POST", "filings/site", {"references": references})
        assert not answer[1]["refused"], answer
        until(lambda: len(filing_statuses(desk)) == desk.loans, seconds=PATIENCE_S)
        for reference in references:
            self.clerk.ask(f"filings/ccb.sd/{reference}/acts", {"act": "accept"})
        until(lambda: self.clerk.ask("counts")["approved"] == 0, seconds=PATIENCE_S)
        return references

    def clear_obstacles(self):
        """The attendance is entered as proposed, and each guarantor is found liable as claimed."""
        for case in self.heard:
            path = f"cases/ccb.sd/{case['reference']}"
            state = self.judge.ask(f"{path}/sitting")
            self.judge.ask("attendance", {"cases": [{
                **case, "hearing_on": state["attendance"]["hearing_on"],
                "parties": state["attendance"]["parties"]}]})
            for one in state["liabilities"]:
                self.judge.ask(f"{path}/findings",
                               {"act": "save", "issue": one["key"], "result": one["claimed"]})

    def defendant_numbers(self, reference):
        parties = self.clerk.ask(f"cases/ccb.sd/{reference}")["parties"]
        return [party["place"] for party in parties if party["role"] == "defendant"]

    def schedule_hearing_and_serve(self, reference, defendants, day):
        for step in ({"code": "assigned", "judge": JUDGE}, {"code": "fee_paid"},
                     {"code": "hearing", "on": str(day), "time": "09:00", "room": "第一法庭"},
                     *({"code": "served", "party": place, "way": "post"} for place in defendants)):
            enter_step(self.clerk, f"cases/ccb.sd/{reference}", step)

    def restart_on_hearing_day(self):
        """Restarts the court with its clock at noon of the hearing day. The other processes stay
        stopped, because they would refuse signatures dated in the future. The bank thus cannot keep
        the loans' records current, so the court no longer takes them."""
        rules = json.loads((ROOT / "data/court/policy-1.json").read_bytes())
        del rules["takes_records"]
        (self.courts.place / "rules").mkdir()
        (self.courts.place / "rules/1.json").write_text(json.dumps(rules), "utf-8")
        with open(self.config, "a", encoding="utf-8") as config:
            config.write("policies: rules\n")
        self.restart_court()

    def restart_court(self):
        self.chain.stop_all()
        ahead_s = datetime.fromisoformat(f"{self.day}T12:00+08:00").timestamp() - time.time()
        self.clock = {
            "LD_PRELOAD": WITH_FAKETIME,
            "FAKETIME": f"+{int(ahead_s)}", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            "FAKETIME_FORCE_MONOTONIC_FIX": "0", "ASAN_OPTIONS": "verify_asan_link_order=0"}
        self.chain.start_program("court", "court", self.config, self.clock)
        self.clerk.sign_in()
        self.judge.sign_in()

    def start_bank(self):
        """Starts the bank and its witnesses with the court's clock."""
        for name in (*COURTS, "bank"):
            self.chain.start(name, self.clock)
        self.chain.wait_ready()
