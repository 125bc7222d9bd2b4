#!/usr/bin/env python3
"""The facts that feed the award go from a bank's records to the draft judgment, as data. In
Chromium, the judge then answers what a case leaves open. All people are invented."""
import io
import itertools
import json
import re
import zipfile
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium, free_ports
from support.court.court_services import CourtServices, filing_statuses
from support.court.docket_form import enter_step
from support.documents.minimal_files import pdf
from support.evidence_client import Api
from support.loans.claim_examples import NAME, PARTY, BankWithoutLoans, ExampleLoan
from support.loans.guaranteed_loan import GUARANTOR, LENT
from support.loans.scripted_loan import PASSWORD, CourtStaffClient
from support.robots.faulty_proxy import FaultyProxy
from support.suits import motions
from support.waiting import until

check = Checks()
HEIR, CALLED = "林远", "2026-02-05"
FACTS = {"guarantee_limit": "80000.00", "guarantee_months": "30", "heirs": HEIR, "day_base": "365",
         "acceleration_notice_date": CALLED}


class Gateway(FaultyProxy):
    """`facts` are those of the last filing that had elements."""

    def __init__(self, court_port):
        self.facts = None
        super().__init__(free_ports(1), court_port)

    def forward_with_fault(self, asked, port):
        stream, body = asked.rfile, asked.rfile.read(int(asked.headers["Content-Length"] or 0))
        if b'"elements":{"' in body:
            self.facts = {k: v for k, v in json.loads(body)["elements"].items() if k in FACTS}
        asked.rfile = io.BytesIO(body)
        super().forward_with_fault(asked, port)
        asked.rfile = stream


class Bank(CaseCommands):
    branch, write_loans = "云汀分行", BankWithoutLoans.write_loans


class World:
    def __init__(self, chain, gateway):
        self.chain, self.courts, self.desk = chain, CourtServices(chain, 0), Bank(chain)
        self.desk.config.write_text(self.desk.config.read_text().replace(
            f":{chain.base_port + 5}\n", f":{gateway.port}\n"))
        self.platform, self.port = self.courts.place / "platform.yaml", free_ports(1)
        with open(self.platform, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        self.courts.start("cases")
        self.courts.start("court")
        self.desk.set_up()
        self.officer, self.reviewer = (motions.BankStaffClient(
            self.courts.pages_port, name, PASSWORDS[name]) for name in ("yu", "feng"))
        self.numbers, self.judge = itertools.count(1), None


def accelerated_loan_records(note):
    def record(kind, day, **fields):
        return {"event": f"{kind}-{fields.get('instalment')}", "source": "core",
                "kind": f"loan.{kind}", "fields": {**fields, "occurred_at": f"{day} 09:00:00"}}

    terms = {"amount": "100000.00", "rate": "3.65", "term.end": "2028-01-06"}
    return [record("contract", LENT, **terms, **{"term.start": LENT}, day_base="365",
                   penalty_rate="5.40", compound_rule="计收"),
            record("drawdown", LENT, **terms, note_no=note),
            *(record("repayment_plan", LENT, note_no=note, instalment=str(n), interest="3650.00",
                     due_date=f"{2025 + n}-01-06", principal="100000.00" if n == 3 else "0.00")
              for n in (1, 2, 3)),
            record("notice", CALLED, note_no=note, notice_kind="宣布提前到期", delivery="已送达",
                   amount="100000.00", delivered_at=f"{CALLED}T15:00:00+08:00")]


class Suit:
    def __init__(self, w, guarantee):
        number = next(w.numbers)
        self.w, self.loan = w, ExampleLoan(number, accelerated_loan_records(f"JJ-{number}"))
        self.loan.add_party_records({**GUARANTOR, "guarantee.months": "30", **guarantee},
                                    f"{self.loan.no}-G")
        for item in self.loan.items:
            answer = Api(w.chain).post(item)
            assert answer[0] < 300, answer
        self.reference = self.draft()["reference"]
        self.case = f"cases/ccb.sd/{self.reference}"

    def draft(self):
        return until(lambda: self.w.desk.ask("yu", "draft", self.loan.no)[1]["drafts"][0],
                     lambda draft: draft["outcome"] == "drafted")

    def correct(self, act, form, **values):
        files = {"file": pdf(f"{self.loan.no} {values}".encode().hex())}
        self.w.officer.must_send(f"suits/{self.reference}/events",
                                 {"act": act, "form": form, "source": "合同原件", **values},
                                 **(files if form in ("slot", "thing") else {}))

    def sue_heir(self):
        self.correct("correct", "successor", party=self.loan.who, cause="死亡", on="2026-03-01",
                     kind="个人", name=HEIR, number="379999198704120115", address=PARTY["address"])
        for kind in ("identity", "succession"):
            self.correct("attach", "slot", kind=kind, about=HEIR, on="2026-03-01")

    def claim_more(self, text):
        self.correct("write", "own", part="claims", text=text, why="合同约定")

    def file(self):
        w, draft = self.w, self.draft()
        assert w.desk.ask("feng", "approve", self.reference, "--confirm")[0] == 0, draft
        until(lambda: w.desk.ask("yu", "file", self.reference), lambda answer: answer[0] == 0)
        court = until(lambda: filing_statuses(w.desk).get(self.reference))["court"]
        until(lambda: w.courts.run_as_clerk(court, "accept", self.reference),
              lambda answer: answer[0] == 0)
        until(lambda: "case_number" in filing_statuses(w.desk)[self.reference])
        if w.judge is None:
            w.judge = CourtStaffClient(w.port, w.platform, "judge", "judge", court)
            w.judge.sign_in()

    def find_as_claimed(self):
        """Returns the defendants' liabilities as the judge is shown them."""
        judge = self.w.judge
        liabilities = judge.ask(f"{self.case}/contest")["liabilities"]
        claimed = {one["key"]: one["claimed"] for one in liabilities}
        for obstacle in judge.ask(f"{self.case}/judgment")["obstacles"]:
            if issue := obstacle.get("issue"):
                judge.ask(f"{self.case}/findings",
                          {"act": "save", "issue": issue, "result": claimed.get(issue, "proved")})
        return liabilities

    def judgment(self):
        with zipfile.ZipFile(io.BytesIO(self.w.judge.ask(f"{self.case}/judgment.docx"))) as file:
            return re.sub("<[^>]+>", "", file.read("word/document.xml").decode())


def check_award(s):
    s.sue_heir()
    s.file()
    period = next(one["guarantee"] for one in s.find_as_claimed() if "guarantee" in one)
    check("the guarantee period", period["until"] == "2028-08-07", period)
    page = json.dumps(s.w.judge.ask(f"filings/ccb.sd/{s.reference}"), ensure_ascii=False)
    check("the day of the notice", '"filed": "2026年2月5日"' in page, page)
    text = s.judgment()
    for words in (f"被告{HEIR}（在所得遗产实际价值范围内）", "周建在最高债权额80,000.00元范围内",
                  "一年按365日计"):
        check(words, words in text.split("判决如下")[1], text)
    check("nothing is asked", "questions" not in s.w.judge.ask(f"{s.case}/judgment"))


def check_questions(w):
    s = Suit(w, {"guarantee.title": "最高额保证合同"})
    s.correct("attach", "slot", kind="guarantee", about=GUARANTOR["name"], on=LENT)
    s.correct("correct", "thing", owner=NAME, kind="抵押", object="望海街1号房屋", signed_on=LENT,
              registered="正式登记")
    s.claim_more("判令被告交还权属证书")
    s.file()
    s.find_as_claimed()
    enter_step(w.judge, s.case,
               {"code": "served", "party": 4, "published_on": w.judge.ask("session")["today"]})
    status, refusal = w.judge.send(f"{s.case}/judgment.docx")
    check("an unread limit blocks the draft", status == 409 and "周建的最高额" in refusal["detail"])
    environment = {"COURT": f"http://127.0.0.1:{w.port}", "PASSWORD": PASSWORD, "CASE": s.case}
    check("the page", run_browser_test(SimpleNamespace(environment=environment), "questions", []))
    w.judge.sign_in()
    w.judge.ask(f"{s.case}/judgment", {"days": "15"})  # as the page for many cases sends it
    text = s.judgment()
    check("the answers stay, and are in the orders", "尚未决定" not in text and all(
        words in text.split("判决如下")[1]
        for words in ("70,000.00元", "被告林晓蓝向原告交还权属证书", "公告费260.00元")), text)


def main():
    with Consortium() as chain, Gateway(chain.base_port + 5) as gateway:
        w = World(chain, gateway)
        suit = Suit(w, {"guarantee.max": "80000.00"})
        check_award(suit)
        check("the facts travel as data", gateway.facts == FACTS, gateway.facts)
        gateway.facts = None
        suit.claim_more("判令被告交还合同")
        motions.file(w.officer, w.reviewer, suit.reference, "amendment")
        check("and in an amendment", gateway.facts == FACTS, gateway.facts)
        check_questions(w)
    check.finish()


if __name__ == "__main__":
    main()
