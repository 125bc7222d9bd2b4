"""The bank's staff in test_year.py. They do only what the page of today asks for, through the
pages' routes, each loan by its clerk's habit, and note in the script's account what they did."""
from collections import Counter

from support.bank.staff_forms import posted_letter, progress_entry
from support.year.borrower import BANK, BORROWER, GUARANTOR, POST_DAYS, days
from support.year.court_case import SimulatedCase

LETTERS = {"call": "call", "limitation": "demand", "guarantee": "guarantor",
           "guarantor_limitation": "guarantor"}
REASON = "已核对，照此办理"


class Office:
    def __init__(self, officer, reviewer):
        self.officer, self.reviewer, self.today = officer, reviewer, None
        self.done, self.tried = Counter(), set()
        self.filed = []  # borrowers whose suits are on their way to a court

    def post(self, borrower, number, party, calls):
        self.officer.ask(f"notices/{number}/events", posted_letter(self.today))
        borrower.record_event("demand", self.today, party=party, sure=False)
        borrower.letters.append({"number": number, "party": party, "calls": calls,
                                 "arrives": self.today + days(POST_DAYS)})
        self.done["letter"] += 1

    def write(self, borrower, kind):
        written = self.officer.ask("notices/write", {"loans": [borrower.handle], "kind": kind})
        self.done["no letter written"] += not written["letters"]
        for letter in written["letters"]:
            party = BORROWER if letter["to"] == borrower.party_names[BORROWER] else GUARANTOR
            if letter["is_new"]:
                self.post(borrower, letter["number"], party, kind == "call" and party == BORROWER)

    def take_receipt(self, borrower, letter):
        path, party, on = f"notices/{letter['number']}/events", letter["party"], letter["arrives"]
        is_signed = letter["result"] == "已签收"
        borrower.letters.remove(letter)
        borrower.record_event("demand", on, party=party, sure=is_signed)
        self.done[letter["result"]] += 1
        if is_signed:
            self.officer.ask(path, {"act": "arrived", "on": str(on)}, "receipt/1")
        else:
            self.officer.ask(path, {"act": "failed", "result": letter["result"], "on": str(on)})
        if is_signed and letter["calls"]:
            borrower.record_event("called", on)
        if borrower.answering[party] == "promises":
            self.enter(borrower, "promised", on, party=borrower.party_names[party])
            borrower.record_event("promised", on, party=party)
        if letter["result"] == "未送达" and borrower.note.overdue_since:
            status, again = self.officer.send(path, {"act": "again", "address": "云汀市新居路1号"})
            if status == 200:
                borrower.answering[party] = "signs"
                self.post(borrower, again["number"], party, letter["calls"])

    def enter(self, borrower, event, on, **texts):
        self.done[event] += 1
        return self.officer.ask(f"suits/{borrower.handle}/days",
                                progress_entry({"event": event, "on": str(on), **texts}), "proof/1")

    def go_to_counter(self, borrower, on):
        entered = self.enter(borrower, "filed", on, court="白鹭县人民法院")
        borrower.case = SimulatedCase(borrower, entered["suit"], on)

    def draft(self, borrower):
        """Its reference; None: something stops it that no reason overrides."""
        order = {"loans": [borrower.handle]}
        [draft] = self.officer.ask("drafts", order)["drafts"]
        if draft["outcome"] != "drafted":
            order["decisions"] = {f["code"]: REASON for f in draft.get("findings", [])
                                  if f["level"] == "停止"}
            status, again = self.officer.send("drafts", order)
            draft = again["drafts"][0] if status == 200 else draft
        self.done[f"draft {draft['outcome']}"] += 1
        return draft.get("reference") if draft["outcome"] == "drafted" else None

    def sue(self, borrower):
        """Who cannot get a suit through on line goes to the counter with it."""
        reference = borrower.draft = self.draft(borrower)
        if borrower.clerk == "leaves a draft":
            return
        status, _ = (0, None) if reference is None else self.reviewer.send(
            f"suits/{reference}/review", {"act": "approve", "version": 1, "confirm": True})
        self.done["approved"] += status == 200
        if borrower.clerk == "leaves it approved":
            return
        if status == 200:
            status, answer = self.officer.send("filings/site", {"references": [reference]})
        if status == 200 and answer["filed"]:
            self.filed.append(borrower)
        else:
            self.go_to_counter(borrower, self.today)

    def waive(self, borrower, duty):
        """The reviewer leaves every other one lying, and so its row stays."""
        path = f"suits/{borrower.handle}/days"
        is_appeal = duty["code"] == "appeal"
        of_suit = {"suit": borrower.case.reference, "party": BANK} if is_appeal else {}
        asked = self.officer.ask(path, {"act": "waive", "code": duty["code"], "reason": REASON,
                                        **of_suit})
        self.done["waiver"] += 1
        if self.done["waiver"] % 2:
            self.reviewer.ask(path, {"act": "confirm", "record": asked["record"]})
            borrower.record_event("waived", self.today, code=duty["code"], **of_suit)

    def save_right(self, borrower, duty):
        code, clerk = duty["code"], borrower.clerk
        if clerk == "waives":
            self.waive(borrower, duty)
        elif clerk == "writes" or code == "call" or borrower.case or borrower.draft:
            if not clerk.startswith("leaves") or code == "call":
                self.write(borrower, LETTERS[code])
        elif clerk == "goes to the counter":
            self.go_to_counter(borrower, self.today)
        else:
            self.sue(borrower)

    def do_duty(self, borrower, duty):
        """Each at most once."""
        code, case = duty["code"], borrower.case
        key = (borrower.handle, code, duty["on"])
        if key in self.tried or borrower.clerk == "nothing":
            return
        self.tried.add(key)
        if code in LETTERS:
            self.save_right(borrower, duty)
        elif code == "fee" and case.fate != "fee forgotten":
            case.pay_fee_and_schedule_steps(self.today)
        elif code == "appeal":
            self.waive(borrower, duty)
        elif code == "enforce":
            case.schedule_event("enforcement", self.today)
