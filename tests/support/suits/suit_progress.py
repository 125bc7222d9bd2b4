"""Follows one suit from filing to the end of enforcement, through the platform and the sandbox's
case system, and checks the bank's deadlines at each step. test_case_numbers.py runs it."""
import urllib.request
from typing import Any

from support.case_system_events import report_case_event
from support.suits.defendant_phone_checks import sign_in_officer
from support.waiting import until

RIGHTS = {"limitation", "call", "guarantee", "guarantor_limitation", "mortgage"}


class SuitDeadlineChecker:
    def __init__(self, desk: Any, courts: Any, reference: str, check: Any) -> None:
        self.desk, self.courts, self.reference, self.check = desk, courts, reference, check
        self.staff = sign_in_officer(desk, courts)

    def status(self) -> Any:
        return self.desk.ask("yu", "status", self.reference)[1]["suits"][0]["filings"][0]["status"]

    def wait_for_docket_entry(self, code: str) -> Any:
        """Waits until the bank has a docket entry with this code, and returns the newest."""
        found = until(lambda: [e for e in (self.status() or {}).get("docket", [])
                               if e["code"] == code])
        assert found, (code, self.status())
        return found[-1]

    def case(self, number: str) -> Any:
        return next(case for case in self.courts.cases() if case["number"] == number)

    def advance_case_to(self, step: str, docket_code: str) -> Any:
        """Advances the case system to `step`, and returns the docket entry with `docket_code`."""
        number = self.status()["case_number"]
        while (case := self.case(number))["state"] != step:
            assert case["state"] != "解除保全", step
            urllib.request.urlopen(f"http://127.0.0.1:{self.courts.case_port}/ajgl/tj",
                                   f"id={case['id']}&fate=contested".encode(), timeout=60).close()
        return self.wait_for_docket_entry(docket_code)

    def deadlines(self) -> dict[str, Any]:
        """Returns the bank's and the court's deadlines by code."""
        return {row["code"]: row for row in self.staff.ask(f"suits/{self.reference}/days")["rows"]
                if row["who"] != "party"}

    def check_deadlines(self, description: str, codes: str, **last_days: str) -> dict[str, Any]:
        """Checks that the suit has exactly the procedural deadlines listed in `codes`, with the
        dates given as keyword arguments."""
        rows = self.deadlines()
        self.check(description, set(rows) - RIGHTS == set(codes.split()) and all(
            rows[code]["last"] == day for code, day in last_days.items()), rows)
        return rows


def check_filing_deadlines(suit: SuitDeadlineChecker) -> None:
    rows = suit.check_deadlines("an approved suit has no day of its own", "")
    suit.check("and holds no right", rows["limitation"]["state"] == "running", rows)
    suit.desk.ask("yu", "file", suit.reference)
    suit.wait_for_docket_entry("received")
    court = suit.status()["court"]
    rows = suit.check_deadlines("the court has seven days", "accept",
                                accept=suit.status()["accept_by"])
    suit.check("the receipt holds the limitation", rows["limitation"]["state"] == "held", rows)
    suit.courts.run_as_clerk(court, "supplement", suit.reference, "--reason", "identity_unclear")
    suit.check_deadlines("a supplement is due", "supplement",
                         supplement=suit.wait_for_docket_entry("supplement_due")["until"])
    suit.courts.run_as_clerk(court, "accept", suit.reference)
    suit.wait_for_docket_entry("accepted")
    suit.check_deadlines("the number brings the fee", "fee service trial",
                         fee=suit.status()["fee"]["due_by"])


def check_trial_deadlines(suit: SuitDeadlineChecker) -> None:
    simple = suit.deadlines()["trial"]["last"]
    hearing = suit.advance_case_to("开庭", "hearing")
    rows = suit.check_deadlines("paid and served; proof, hearing and a freeze are ahead",
                                "proof hearing trial renew",
                                proof=suit.wait_for_docket_entry("proof_due")["until"],
                                hearing=hearing["when"][:10])
    suit.check("the ordinary way has longer; the freeze ends when the court says",
               rows["trial"]["last"] > simple and rows["hearing"]["time"] == hearing["when"][11:16]
               and rows["renew"]["latest"] == suit.wait_for_docket_entry("preserved")["until"],
               rows)
    days = f"suits/{suit.reference}/days"
    suit.check("nothing is left open", not suit.staff.ask(days)["asks"])
    report_case_event(suit.courts.case_port, suit.status()["case_number"], "举证期限",
                      until="下月初")
    asks = until(lambda: suit.staff.ask(days)["asks"])
    suit.check("staff are told of an entry that cannot be read", "无法识别" in asks[0]["says"]
               and asks[0]["acts"], asks)
    suit.check_deadlines("and it takes no row away", "proof hearing trial renew",
                         proof=rows["proof"]["last"])
    suit.advance_case_to("裁判", "decision")
    suit.check_deadlines("the judgment ends them, and has to be sent", "judgment renew")
    suit.advance_case_to("上诉状送达", "appeal_served")
    suit.check_deadlines("the bank may appeal, and answer the other's appeal",
                         "appeal appeal_answer renew")
    suit.check("the appeal has a number of its own",
               "民终" in suit.advance_case_to("二审立案", "appeal_accepted")["text"])
    suit.check_deadlines("the higher court has three months",
                         "appeal appeal_answer appeal_trial renew")


def check_enforcement_deadlines(suit: SuitDeadlineChecker) -> None:
    suit.advance_case_to("生效", "effective")
    rows = suit.check_deadlines("in force: two years to enforce", "enforce refund retrial renew")
    suit.check("they count from the last day for paying, and the judgment has ended limitation",
               rows["enforce"]["from"] == suit.wait_for_docket_entry("effective")["until"]
               and "limitation" not in rows, rows)
    # A judgment's becoming final counts as the last event of its day, so it ends any deadline that
    # began on that day.
    is_later = suit.advance_case_to(
        "执行立案", "enforcement")["at"][:10] > suit.wait_for_docket_entry("effective")["at"][:10]
    rows = suit.check_deadlines("it is being enforced",
                                "enforce refund retrial renew" + " slow" * is_later)
    suit.check("the enforcement holds the right", rows["enforce"]["state"] == "held", rows)
    number, port = suit.status()["case_number"], suit.courts.case_port
    report_case_event(port, number, "执行结案", result="执行完毕")
    report_case_event(port, number, "解除保全", thing=1)
    suit.wait_for_docket_entry("released")
    suit.check_deadlines("all is paid and released", "refund retrial")
    steps = suit.staff.ask(f"filings/{suit.reference}")["docket"]
    served = next(step for step in steps if step["what"] == "裁判文书送达")
    suit.check("staff read every step, and who was served", all(step["what"] for step in steps)
               and served["says"].endswith("；已签收"), steps)


def check_deadlines_of_all_stages(desk: Any, courts: Any, reference: str, check: Any) -> None:
    suit = SuitDeadlineChecker(desk, courts, reference, check)
    check_filing_deadlines(suit)
    check_trial_deadlines(suit)
    check_enforcement_deadlines(suit)
