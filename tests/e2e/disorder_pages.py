"""Reads the pages of bank, court and customer for test_disorder.py, and turns them into plain
facts. Each fact is kept under the name of the page that states it."""
import json
import re
from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date

from support.waiting import until
from support.year_borrower import BORROWER

from suit_year_loan import fen_of, working_day_from

FEE_SENT = "已付待到账"
ABSENT = "no such member"
REPORT = "reports/suits?from=2000-01-01&by=&key=&figure=suits&rows=all"


def says(page, words):
    return words in json.dumps(page, ensure_ascii=False)


def dig(page, *path):
    for key in path:
        page = (page or {}).get(key)
    return page


@dataclass
class PartyFacts:
    """What one borrower or guarantor is shown."""
    pay: object = ABSENT  # the one line of the phone's first page
    other_lines: dict = field(default_factory=dict)  # {page: line}
    overdue_days: int = 0
    first_page_days: dict = field(default_factory=dict)  # {page: {code: day}}
    sees: dict = field(default_factory=lambda: defaultdict(set))  # {paper: pages}
    letters: int = 0


@dataclass
class Facts:
    debts: dict = field(default_factory=dict)  # {page: fen} of today
    next_payments: dict = field(default_factory=dict)  # {page: (day, fen)}
    plan_states: dict = field(default_factory=dict)
    bank_days: dict = field(default_factory=dict)  # {(code, party): {page: day}}
    court_days: dict = field(default_factory=dict)
    progress: dict = field(default_factory=dict)  # {page: (code, the code of its detail)}
    green: set = field(default_factory=set)  # pages
    cash: dict = field(default_factory=dict)
    fee_sent: dict = field(default_factory=dict)  # {page: whether it says that the fee is sent}
    fee_list: str | None = None  # due or sent
    deadlines: list = field(default_factory=list)  # (code, day) of the bank's own
    demands: dict = field(default_factory=dict)  # {page: what it asks for}
    tasks: set = field(default_factory=set)  # (role, code, way)
    parties: dict = field(default_factory=dict)

    def add_sum(self, sums, page, text):
        if text is not None:
            sums[page] = fen_of(text)

    def add_day(self, days, page, code, party, day):
        """All defendants have the same last day to pay."""
        if day:
            days.setdefault((code, None if code == "perform" else party), {})[page] = day

    def add_row(self, page, row):
        """Of anything that may have the members `progress` and `owed`."""
        if progress := row.get("progress"):
            self.progress[page] = (progress["code"], dig(progress, "detail", "code"))
            if progress["code"] == "paid":
                self.green.add(page)
        self.add_sum(self.debts, page, dig(row, "owed", "total"))


class Lists:
    """The pages that have all loans. They are read once for all lives, when the bank says that it
    has no loan left to look at."""

    def __init__(self, staff):
        officer = staff["officer"]
        suits = until(lambda: officer.ask("suits"), lambda page: not page["left"])
        self.to_sue = {row["id"]: row for row in suits["loans"]}
        self.suits = {row["reference"]: row for row in suits["suits"]}
        self.filings = {row["reference"]: row for row in officer.ask("filings")["cases"]}
        self.fees = {row["suit"]["reference"]: name for name, rows in officer.ask("fees").items()
                     if name in ("due", "sent") for row in rows}
        report = staff["reviewer"].ask(REPORT)
        self.report = {row["suit"]["reference"]: row for row in report["rows"]}
        self.cash = fen_of(staff["reviewer"].ask("reports?from=2000-01-01")["total"]["recovered"])
        self.duties = defaultdict(list)  # {handle or reference: [(role, row)]}
        for role in ("officer", "reviewer"):
            for duty in staff[role].duties():
                self.duties[duty.get("loan") or duty.get("suit")].append((role, duty))


class Reader:
    def __init__(self, staff, courts, phones, party_page):
        self.staff, self.officer = staff, staff["officer"]
        self.courts, self.phones, self.party_page, self.visitors = courts, phones, party_page, {}

    def read(self, life, lists, *, with_letters):
        facts = Facts()
        self.read_loan(facts, life, lists)
        self.read_today(facts, life, lists)
        if life.news("agree_plan"):
            self.read_plan(facts, "plan", self.officer.ask(f"settlements/{life.handle}")["terms"])
        if life.suits:
            self.read_case(facts, life, lists)
            self.read_judge(facts, life)
        for party in life.people:
            facts.parties[party] = PartyFacts()
            self.read_phone(facts, life, party)
            if life.suits:
                self.read_party(facts, life, party)
        if with_letters:
            self.read_letters(facts, life)
        return facts

    # --- the bank ---------------------------------------------------------------------------------

    def read_loan(self, facts, life, lists):
        facts.add_row("loan", self.officer.ask(f"loans/{life.handle}/records")["loan"])
        if row := lists.to_sue.get(life.handle):
            facts.add_row("list", row)
            if row["result"] != "stop":
                facts.demands["list"] = "a suit may be drafted"
        parties = {name: party for party, name in life.parties.items()}
        for row in self.officer.ask(f"suits/{life.handle}/days")["rows"]:
            if row["who"] == "party" or row["code"] == "perform":
                party = parties.get(row.get("party_name") or row.get("party"))
                facts.add_day(facts.bank_days, "deadlines", row["code"], party, row.get("last"))
            else:
                facts.deadlines.append((row["code"], row.get("last")))

    def read_today(self, facts, life, lists):
        names = [life.handle, *(suit.reference for suit in life.suits)]
        for role, duty in (one for name in names for one in lists.duties[name]):
            facts.tasks.add((role, duty["code"], duty["key"].split(".")[3]))
            if duty["code"] == "fee":
                facts.fee_sent["待办事项"] = says(duty, FEE_SENT)
            if duty["code"] == "settlement_instalment":
                facts.next_payments["待办事项"] = (duty["on"], fen_of(duty["amount"]))

    def read_plan(self, facts, page, terms):
        facts.plan_states[page] = {"agreed": "running"}.get(terms["state"], terms["state"])
        # A schedule has the days as they were agreed, and these may be rest days.
        open_ones = [(str(working_day_from(date.fromisoformat(one["on"]))), fen_of(one["left"]))
                     for one in dig(terms, "agreed", "plan", "instalments") or []
                     if fen_of(one["left"])]
        if open_ones and terms["state"] == "agreed":
            facts.next_payments[page] = open_ones[0]

    def read_case(self, facts, life, lists):
        reference = life.suit.reference
        reported = lists.report.get(reference, {})
        pages = {"list": lists.suits.get(reference, {}), "report": reported,
                 "批量立案": lists.filings.get(reference, {}),
                 "case": self.officer.ask(f"suits/{reference}/course")}
        for page, row in pages.items():
            facts.add_row(page, row)
            if row:
                facts.fee_sent[page] = says(row, FEE_SENT)
        facts.fee_list = lists.fees.get(reference)
        if reported:
            facts.add_sum(facts.cash, "report", reported["figures"].get("recovered", "0"))
        if not life.news("accept_judgment"):
            return
        debt = self.officer.ask(f"suits/{reference}/judged")["debt"]
        facts.add_row("judgment", debt)
        facts.add_sum(facts.debts, "report", dig(reported, "figures", "owed"))
        facts.add_sum(facts.cash, "judgment", debt.get("recovered"))
        facts.add_day(facts.bank_days, "judgment", "perform", None, debt.get("pay_by"))
        if debt.get("is_paid"):
            facts.green.add("judgment")

    def read_letters(self, facts, life):
        """A letter can be read only by writing it. None is sent."""
        for kind in ["demand", "guarantor"][:len(life.people)]:
            said = self.officer.ask("notices/write", {"loans": [life.handle], "kind": kind})
            for letter in said["letters"][:1]:
                notice = self.officer.ask(f"notices/{letter['number']}")
                if notice.get("outdated"):  # an earlier one, which cannot be printed
                    continue
                total = re.search(r"合计([\d,.]+)元", str(notice["rows"]))
                facts.demands[f"letter ({kind})"] = total and total[1]
                facts.add_sum(facts.debts, f"letter ({kind})", total and total[1].replace(",", ""))

    # --- the customer -----------------------------------------------------------------------------

    def read_phone(self, facts, life, party):
        phone, own = self.phones.phone(life.people[party].id_number), facts.parties[party]
        home, page = phone.ask("home"), f"phone of the {party}"
        for loan in home["loans"]:
            own.pay, own.overdue_days = loan.get("pay", ABSENT), loan.get("overdue_days")
            facts.add_sum(facts.debts, f"{page}, home", dig(loan, "judged", "owed"))
            if "judged" not in loan and life.story != "judgment":
                shown = phone.ask(f"loans/{loan['id']}")
                own.other_lines["loan"] = shown.get("pay", ABSENT)
                facts.add_sum(facts.debts, f"{page}, loan", dig(shown, "owed", "today", "total"))
            if party == BORROWER and life.news("agree_plan"):
                shown = phone.ask(f"settlements/{loan['id']}")
                own.other_lines["plan"] = shown.get("pay", ABSENT)
                self.read_plan(facts, page, shown["terms"])
            if life.story == "namesakes":
                records = phone.ask(f"loans/{loan['id']}/records")["records"]
                own.letters = sum(record["kind"] == "loan.notice" for record in records)
        own.first_page_days["phone"] = {}
        for suit in home["suits"]:
            standing = suit.get("standing") or {}
            own.sees["complaint"].add("phone")
            own.other_lines["suit"] = suit.get("pay", ABSENT)
            if standing.get("has_decision"):
                own.sees["decision"].add("phone")
            facts.add_sum(facts.debts, f"{page}, suit", dig(standing, "owed", "today"))
            for one in standing.get("last_days", []):
                own.first_page_days["phone"][one["code"]] = one["last"]
                facts.add_day(facts.bank_days, page, one["code"], party, one["last"])
            facts.add_day(facts.bank_days, f"{page}, judgment", "perform", party,
                          dig(standing, "judged", "pay_by"))
        if life.suits and not home["suits"] and phone.call(
                "GET", f"suits/{life.suit.reference}/complaint")[0] == 200:
            own.sees["complaint"].add("phone, PDF")

    # --- the court --------------------------------------------------------------------------------

    def read_party(self, facts, life, party):
        person, firm = life.people[party], life.loan.party.credit_code
        if person.id_number not in self.visitors:
            firms = [firm] if party == BORROWER and firm else []
            self.visitors[person.id_number] = self.party_page.visitor(
                life.suit.number, person.id_number, firms)
        status, suit = self.visitors[person.id_number].get("suit")
        assert status == 200, suit
        own, served = facts.parties[party], suit.get("served") or {}
        judgment = served.get("judgment") or {}
        days = {"answer": served.get("answer_by"), "appeal": judgment.get("appeal_by"),
                "perform": judgment.get("pay_by")}
        own.first_page_days["/party"] = days
        for paper, is_shown in [("complaint", served), ("decision", judgment)]:
            if is_shown:
                own.sees[paper].add("/party")
        for code, day in days.items():
            facts.add_day(facts.court_days, f"/party of the {party}", code, party, day)

    def read_judge(self, facts, life):
        judge = self.courts.person(life, "judge")
        path = f"cases/{self.courts.name(life.suit.reference)}"
        case, parties = judge.ask(path), {name: party for party, name in life.parties.items()}
        facts.add_day(facts.court_days, "judge", "perform", None,
                      dig(case, "decision", "pay_until"))
        for one in case["parties"]:
            if party := parties.get(one["name"]):
                facts.add_day(facts.court_days, "judge", "appeal", party, one.get("appeal_until"))
        if not case.get("decision"):
            for one in judge.ask(f"{path}/defendants")["parties"]:
                facts.add_day(facts.court_days, "judge", "answer", parties.get(one["name"]),
                              one.get("answer_by"))
