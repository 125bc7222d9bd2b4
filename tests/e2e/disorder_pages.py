"""Reads the pages of bank, court and customer for test_disorder.py, and turns them into plain
facts. Each fact is kept under the name of the page that states it."""
import json
import os
import re
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from datetime import date

from support.waiting import until
from support.year.borrower import BORROWER

from suit_year_loan import fen_of, working_day_from

FEE_SENT = "已付待到账"
ABSENT = "no such member"
REPORT = "reports/suits?from=2000-01-01&by=&key=&figure=suits&rows=all"
RECOVERIES = "reports/recoveries/events?from=2000-01-01&rows=all&figure="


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
    ordered_sums: dict = field(default_factory=dict)  # {page of the court: fen or None}
    schedules: dict = field(default_factory=dict)  # {page: [(day, fen)]} of a 调解书
    next_at_court: dict = field(default_factory=dict)  # {page: (day, fen) or None}
    progress: dict = field(default_factory=dict)  # {page: (code, the code of its detail)}
    green: set = field(default_factory=set)  # pages
    marked: set = field(default_factory=set)  # pages with an estimate, and earliest possible days
    cash: dict = field(default_factory=dict)
    months: Counter = field(default_factory=Counter)  # {month: cash}
    provisional: dict = field(default_factory=dict)  # {page: fen} of a stopped sum
    principal: Counter = field(default_factory=Counter)  # {what has become of it: fen}
    fee_sent: dict = field(default_factory=dict)  # {page: whether it says that the fee is sent}
    fee_list: str | None = None  # due or sent
    deadlines: list = field(default_factory=list)  # (code, day) of the bank's own
    demands: dict = field(default_factory=dict)  # {page: what it asks for}
    tasks: set = field(default_factory=set)  # (role, code, way)
    court_tasks: set = field(default_factory=set)  # (role, code)
    parties: dict = field(default_factory=dict)

    def add_sum(self, sums, page, text):
        if text is not None:
            sums[page] = fen_of(text)

    def add_day(self, days, page, code, party, day):
        """All defendants have the same last day to pay."""
        if day:
            days.setdefault((code, None if code == "perform" else party), {})[page] = day

    def add_schedule(self, page, rows):
        if rows:
            self.schedules[page] = [(one["on"], fen_of(one["amount"])) for one in rows]

    def add_orders(self, page, operative):
        """An operative part as the court shows it, or None."""
        self.ordered_sums[page] = operative and fen_of(operative["total"])
        if operative and operative["is_settlement"]:
            self.add_schedule(page, operative["instalments"])
            due = operative.get("next")
            self.next_at_court[page] = due and (due["on"], fen_of(due["amount"]))

    def add_row(self, page, row):
        """Of anything that may have the members `progress` and `owed`."""
        if progress := row.get("progress"):
            self.progress[page] = (progress["code"], dig(progress, "detail", "code"))
            if progress["code"] == "paid":
                self.green.add(page)
        self.add_sum(self.debts, page, dig(row, "owed", "total"))
        if row.get("is_estimate") or dig(row, "owed", "is_estimate"):
            self.marked.add(page)
        self.add_sum(self.provisional, page, dig(row, "owed", "stopped", "total"))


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
        self.recoveries = staff["reviewer"].ask(RECOVERIES + "receipts")["rows"]
        self.todos = defaultdict(list)  # {handle or reference: [(role, row)]}
        for role in ("officer", "reviewer"):
            for duty in staff[role].todo_items():
                self.todos[duty.get("loan") or duty.get("suit")].append((role, duty))


class Visitors:
    """The defendants at /party. Each enters when he is first needed on a day."""

    def __init__(self, party_page):
        self.party_page, self.entered = party_page, {}

    def begin_day(self):
        self.entered.clear()
        self.party_page.ahead_s = int(os.environ["FAKETIME"])

    def of(self, life, party):
        number, firm = life.people[party].id_number, life.loan.party.credit_code
        if number not in self.entered:
            firms = [firm] if party == BORROWER and firm else []
            self.entered[number] = self.party_page.sign_in_defendant(life.suit.number, number,
                                                                     firms)
        return self.entered[number]


class Reader:
    def __init__(self, staff, courts, phones, visitors):
        self.staff, self.officer = staff, staff["officer"]
        self.courts, self.phones, self.visitors = courts, phones, visitors

    def read(self, life, lists, *, with_letters):
        facts = Facts()
        self.read_loan(facts, life, lists)
        self.read_today(facts, life, lists)
        if life.news("agree_plan"):
            self.read_plan(facts, "plan", self.officer.ask(f"settlements/{life.handle}")["terms"])
        if life.suits:
            self.read_case(facts, life, lists)
        if life.suits and life.is_at_court:
            self.read_judge(facts, life)
        for party in life.people:
            facts.parties[party] = PartyFacts()
            self.read_phone(facts, life, party)
            if life.suits and life.is_at_court:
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
        parties = {name: party for party, name in life.party_names.items()}
        for row in self.officer.ask(f"suits/{life.handle}/days")["rows"]:
            if row["who"] == "party" or row["code"] == "perform":
                party = parties.get(row.get("party_name") or row.get("party"))
                code = life.last_day_to_pay if row["code"] == "perform" else row["code"]
                facts.add_day(facts.bank_days, "deadlines", code, party, row.get("last"))
            else:
                facts.deadlines.append((row["code"], row.get("last")))
                if "最早可能" in row["says"]:
                    facts.marked.add(row["code"])

    def read_today(self, facts, life, lists):
        names = [life.handle, *(suit.reference for suit in life.suits)]
        for role, duty in (one for name in names for one in lists.todos[name]):
            # What the enforcing court knows does depend on when the news has come.
            if duty["code"] != "tell_court":
                facts.tasks.add((role, duty["code"], duty["key"].split(".")[3]))
            if duty["code"] == "fee":
                facts.fee_sent["待办事项"] = says(duty, FEE_SENT)
            if duty["code"] in ("settlement_instalment", "instalment", "agreement_instalment"):
                due = (duty["on"], fen_of(duty["amount"]))
                facts.next_payments["待办事项"] = min(due, facts.next_payments.get("待办事项", due))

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
                 "case": {"progress": self.officer.ask(f"suits/{reference}")["progress"],
                          "stages": self.officer.ask(f"suits/{reference}/timeline")["course"]}}
        for page, row in pages.items():
            facts.add_row(page, row)
            if row:
                facts.fee_sent[page] = says(row, FEE_SENT)
        facts.fee_list = lists.fees.get(reference)
        if reported:
            facts.add_sum(facts.cash, "report", reported["figures"].get("recovered", "0"))
        for row in lists.recoveries:
            if row["suit"]["reference"] == reference:
                facts.months[row["on"][:7]] += fen_of(row["figures"]["cash"])
                facts.principal["repaid"] += fen_of(row["figures"].get("principal", "0"))
        if not life.is_counted:
            return
        debt = self.officer.ask(f"suits/{reference}/judged")["debt"]
        facts.add_row("judgment", debt)
        self.read_principal(facts, reference, debt)
        facts.add_sum(facts.debts, "report", dig(reported, "figures", "owed"))
        facts.add_sum(facts.cash, "judgment", debt.get("recovered"))
        facts.add_day(facts.bank_days, "judgment", "perform", None, debt.get("pay_by"))
        if debt.get("is_paid"):
            facts.green.add("judgment")

    def read_principal(self, facts, reference, debt):
        parts = facts.principal
        facts.add_sum(parts, "open under the decision", dig(debt, "owed", "principal"))
        facts.add_sum(parts, "open under the contract", dig(debt, "remainder", "principal"))
        for one in debt.get("adjustments", []):
            parts["adjusted"] += (fen_of(one.get("principal_lowered", "0"))
                                  - fen_of(one.get("principal_raised", "0")))
        if "in_kind" not in debt:
            return
        for row in self.staff["reviewer"].ask(RECOVERIES + "in_kind")["rows"]:
            if row["suit"]["reference"] == reference:
                parts["taken in kind"] += fen_of(row["figures"].get("in_kind_principal", "0"))

    def read_letters(self, facts, life):
        """A letter can be read only by writing it. None is sent."""
        for kind in ["demand", "guarantor"][:len(life.people)]:
            said = self.officer.ask("notices/write", {"loans": [life.handle], "kind": kind})
            for letter in said["letters"][:1]:
                notice = self.officer.ask(f"notices/{letter['number']}")
                if notice.get("outdated"):  # an earlier one, which cannot be printed
                    continue
                total = re.search(r"合计([\d,.]+)元", str(notice["rows"]))
                if says(notice["rows"], "估算"):
                    facts.marked.add(f"letter ({kind})")
                facts.demands[f"letter ({kind})"] = total and total[1]
                facts.add_sum(facts.debts, f"letter ({kind})", total and total[1].replace(",", ""))

    # --- the customer -----------------------------------------------------------------------------

    def read_phone(self, facts, life, party):
        phone, own = self.phones.phone(life.people[party].id_number), facts.parties[party]
        home, page = phone.ask("home"), f"phone of the {party}"
        for loan in home["loans"]:
            own.pay, own.overdue_days = loan.get("pay", ABSENT), loan.get("overdue_days")
            facts.add_sum(facts.debts, f"{page}, home", dig(loan, "judged", "owed"))
            facts.add_schedule(page, loan.get("instalments"))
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
            if standing.get("ruling"):
                own.sees["ruling"].add("phone")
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
        status, suit = self.visitors.of(life, party).get("suit")
        assert status == 200, suit
        own, served = facts.parties[party], suit.get("served") or {}
        judgment, ruling = served.get("judgment") or {}, (served.get("rulings") or [{}])[0]
        days = {"answer": served.get("answer_by"), "appeal": judgment.get("appeal_by"),
                "perform": judgment.get("pay_by"),
                "jurisdiction_appeal": ruling.get("appeal_by")}
        own.first_page_days["/party"] = days | {
            one["code"]: one["last"] for one in served.get("last_days", [])}
        for paper, is_shown in [("complaint", served), ("decision", judgment), ("ruling", ruling)]:
            if is_shown:
                own.sees[paper].add("/party")
        if life.news("decision_served", party) and (life.is_mediation or life.news("decided")):
            facts.add_orders(f"/party of the {party}", judgment.get("operative"))
        for one in served.get("last_days", []):
            facts.add_day(facts.court_days, f"/party of the {party}, last days", one["code"], party,
                          one["last"])
        for code, day in days.items():
            facts.add_day(facts.court_days, f"/party of the {party}", code, party, day)

    def read_judge(self, facts, life):
        judge = self.courts.person(life, "judge")
        path = f"cases/{self.courts.name(life.suit.reference)}"
        case, parties = judge.ask(path), {name: party for party, name in life.party_names.items()}
        facts.add_day(facts.court_days, "judge", life.last_day_to_pay, None,
                      dig(case, "decision", "pay_until"))
        if not life.is_backed_out:  # the judge still reads what he has confirmed
            facts.add_orders("judge", dig(case, "operative", "confirmed"))
        if dig(case, "operative", "is_due"):
            facts.court_tasks.add(("judge", "operative"))
        for one in case["parties"]:
            if party := parties.get(one["name"]):
                facts.add_day(facts.court_days, "judge", "appeal", party, one.get("appeal_until"))
        if not case.get("decision"):
            for one in judge.ask(f"{path}/defendants")["parties"]:
                facts.add_day(facts.court_days, "judge", "answer", parties.get(one["name"]),
                              one.get("answer_by"))
