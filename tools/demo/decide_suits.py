#!/usr/bin/python3
"""Takes two of the demonstration's loans through court, as staff and a borrower would on the pages.
One suit is judged in default, and the other ends in a 调解书 for two instalments. All people are
invented.

`decide_suits.py PROGRAM FOLDER filed|decided` plays that day of FOLDER/decided/plan.json, on
servers whose clocks are set to it. With `in-force`, the judge confirms today when the judgment took
effect. A step that was interrupted is continued. FOLDER/decided/cases gets a line for each suit:
its outcome, the case number and the borrower's identity number."""
import json
import re
import sys
from datetime import date, timedelta
from functools import partial
from pathlib import Path
from typing import Any

from add_borrowers import password_of
from court_days import working_day
from court_papers import CLERK, issue, transcript
from file_suits import OFFICER, Demonstration
from page_session import BANK_DESK, CASE_SYSTEM, COURT_DESK, Site, wait_until
from suit_facts import COURTS

REVIEWER, JUDGE, COURT = "feng", "沈明理", COURTS["白鹭支行"]
OUTCOMES = {"judged": "已判决、部分履行", "settled": "已调解、分期履行"}
GUARANTEE_FOUND = ("保证人在借款合同上签名，约定承担连带责任保证，"
                   "其身份核验和签约记录均与链上存证一致")


def known_of(form: Any) -> dict[str, str]:
    return {field["key"]: field["known"] for field in form["fields"] if "known" in field}


class People:
    def __init__(self, demo: Demonstration) -> None:
        self.demo, self.port = demo, int((demo.folder / "base-port").read_text("ascii"))
        self.officer = self.sign_in(BANK_DESK, OFFICER)
        self.judge = self.sign_in(COURT_DESK, "court-judge")
        self.case_system = Site(self.port + CASE_SYSTEM)

    def sign_in(self, desk: int, user: str) -> Site:
        site = Site(self.port + desk, "/api/")
        site.sign_in(user=user, password=self.demo.passwords()[user])
        return site

    def phone(self, number: str) -> Site:
        config = (self.demo.folder / "bank/config.yaml").read_text("utf-8")
        site = Site(int(re.findall(r"^customer_port: (\d+)", config, re.M)[0]), "/phone/api/")
        site.sign_in(id_number=number,
                     password=password_of(self.demo.program, self.demo.folder, number))
        return site

    def references(self) -> dict[str, str]:
        suits = json.loads(self.demo.bank("list", "--json"))["suits"]
        return {suit["contract_no"]: suit["reference"] for suit in suits}

    def numbered_cases(self) -> list[Any]:
        return [case for case in self.case_system.ask("_truth")["cases"] if case["number"]]

    def report(self, number: str, what: str, at: str = "", **says: Any) -> None:
        """The case system reports a step, by default as of now."""
        self.case_system.ask("ajgl/djjd", number=number, what=what, on=at, says=says,
                             takes_over=True)


class Suit:
    """A suit that has its case number."""

    def __init__(self, people: People, reference: str, day: date) -> None:
        self.people, self.officer, self.judge = people, people.officer, people.judge
        self.reference, self.day = reference, day
        self.path, self.case = f"suits/{reference}", f"cases/ccb.sd/{reference}"
        page = self.judge.ask(self.case)
        self.number, self.parties = page["case_number"], page["parties"]

    def count(self, code: str) -> int:
        return sum(entry["code"] == code for entry in self.judge.ask(self.case)["docket"])

    def enter(self, code: str, **members: Any) -> None:
        self.judge.ask(f"{self.case}/docket", code=code, **members)

    def prepare(self, filed: date, *, has_hearing: bool) -> None:
        """The case system reports the steps since the filing, each with its own day."""
        report, on = partial(self.people.report, self.number), working_day(filed + timedelta(2))
        report("分案", f"{on}T09:20", judge=JUDGE, clerk=f"书记员 {CLERK}")
        for party in self.parties[1:]:
            report("送达", f"{on}T15:40", who=party["name"], way="电子送达", result="已签收")
        if has_hearing:
            report("开庭", f"{on}T15:40", hearing=f"{self.day} 09:00", room="第二法庭", judge=JUDGE)

    def serve_decision(self) -> None:
        for party in self.parties[self.count("decision_served"):]:
            self.enter("decision_served", party=party["place"], way="direct",
                       on=self.judge.ask("session")["today"])

    def confirm_force(self) -> None:
        decision = self.judge.ask(self.case)["decision"]
        if decision["stage"] != "confirmed":
            self.enter("effective", on=decision["force_on"])

    def wait_for_bank(self) -> None:
        version = self.judge.ask(self.case)["version"]
        self.people.demo.wait([self.reference], lambda f: f["status"]["version"] >= version)

    def accept_operative_part(self) -> None:
        def offer() -> Any:
            page = self.officer.ask(f"{self.path}/judged")
            return page["debt"]["is_entered"] or next(
                (s["acts"][0] for s in page["stages"] if s["state"] == "法院判项待采用"), None)

        self.wait_for_bank()
        if (act := wait_until(offer, "法院的判项")) is not True:
            route, shown = f"{self.path}/judged", {**act["with"], "act": act["key"]}
            values = known_of(self.officer.ask(f"{route}/reading", **shown, opening="1")) | shown
            if asked := self.officer.ask(f"{route}/reading", **values).get("deduction"):
                values |= asked["with"] | {"deduction": asked["fields"][0]["choices"][0]}
            self.officer.ask(route, **values)


def file_suits(people: People, plan: Any) -> None:
    demo, day = people.demo, date.fromisoformat(plan["days"]["filed"])
    contracts = [plan[outcome]["contract"] for outcome in OUTCOMES]
    if new := sorted(set(contracts) - set(people.references())):
        demo.bank("draft", *new)
    drafted = people.references()
    references = [drafted[contract] for contract in contracts]
    for reference in references:
        if people.officer.ask(f"suits/{reference}")["state"] == "drafted":
            demo.bank("approve", reference, "--confirm", user=REVIEWER)
    demo.file_and_accept(references, f"{day.year}年{day.month}月批次")
    wait_until(lambda: len(people.numbered_cases()) == len(references), "案号")
    for case in people.numbered_cases():
        if case["state"] == "立案":
            people.report(case["number"], "缴费")
    numbers = {filing["reference"]: filing["status"]["case_number"] for filing in demo.wait(
        references, lambda f: any(e["code"] == "fee_paid" for e in f["status"]["docket"]))}
    (demo.folder / "decided/cases").write_text("".join(
        f"{words} {numbers[drafted[plan[outcome]['contract']]]} {plan[outcome]['person']}\n"
        for outcome, words in OUTCOMES.items()), "utf-8")


def judge_in_default(suit: Suit) -> None:
    judge, case = suit.judge, suit.case
    if not suit.count("decision"):
        rows = judge.ask(f"{case}/attendance")["parties"]
        judge.ask("attendance", cases=[{
            "organisation": "ccb.sd", "reference": suit.reference, "hearing_on": str(suit.day),
            "parties": [{key: row[key] for key in ("party", "result", "came_on", "way")
                         if key in row} for row in rows]}])
        judge.ask(f"{case}/findings", act="save", issue=f"party-{suit.parties[-1]['place']}",
                  result="joint", text=GUARANTEE_FOUND)
        wait_until(lambda: judge.ask(case)["records"]["result"] == "whole", "银行更新贷款的记录")
        paper = issue(judge.download(f"{case}/judgment.docx"), COURT, suit.day)
        judge.upload(f"{case}/docket", "paper/1", paper, code="decision", result="judgment")
    if not suit.count("operative"):
        form = judge.ask(f"{case}/operative")
        judge.ask(f"{case}/operative", **known_of(form), version=form["version"])
    suit.serve_decision()


def request_settlement(suit: Suit, person: str, first: str, first_on: str) -> None:
    """The borrower offers two instalments on his phone, and the bank asks the court to confirm."""
    officer, reviewer = suit.officer, suit.people.sign_in(BANK_DESK, REVIEWER)
    suit.wait_for_bank()
    plan = f"settlements/{officer.ask(suit.path)['id']}"
    if not officer.ask(plan)["terms"]["number"]:
        suit.people.phone(person).ask(f"{plan}/events", act="propose", number=0, parts="2",
                                      first=first, **{"from": first_on})
    if "agreed" not in officer.ask(plan)["terms"]:
        reviewer.ask(f"{plan}/events", act="agree", number=1)
    motions = f"{suit.path}/motions"
    page = officer.ask(motions)
    motion = next(iter(page["motions"]), None)
    if motion is None:
        form = next(offer["act"] for offer in page["offers"] if offer["kind"] == "settlement")
        motion = officer.ask(motions, **known_of(form), act="draft", kind="settlement")["motion"]
    for state, who, act in (("draft", officer, "submit"), ("review", reviewer, "approve")):
        if motion["state"] == state:
            motion = who.ask(f"{motions}/{motion['reference']}", act=act,
                             version=motion["version"], confirm=act == "approve")["motion"]


def issue_mediation(suit: Suit) -> None:
    judge, case, borrower = suit.judge, suit.case, suit.parties[1]
    if not suit.count("decision"):
        wait_until(lambda: judge.ask(case).get("settlement", {}).get("comparison") == "matches",
                   "调解申请")
        suit.people.sign_in(COURT_DESK, "clerk-9922").upload(
            f"{case}/defendants/{borrower['place']}", "paper/1",
            transcript(COURT, suit.number, borrower["name"], suit.day), act="settlement_reply",
            request=judge.ask(case)["requests"][0]["reference"], agrees=True, is_in_court=True,
            on=str(suit.day))
        form = judge.ask(f"{case}/mediation")
        answers = known_of(form)
        paper = issue(judge.download(f"{case}/mediation/draft", **answers), COURT, suit.day)
        judge.upload(f"{case}/mediation", "paper/1", paper, **answers, version=form["version"])
    suit.serve_decision()


def open_suits(people: People, plan: Any) -> list[Suit]:
    references, day = people.references(), date.fromisoformat(plan["days"]["decided"])
    return [Suit(people, references[plan[outcome]["contract"]], day) for outcome in OUTCOMES]


def decide_suits(people: People, plan: Any) -> None:
    (judged, settled), days = open_suits(people, plan), plan["days"]
    for suit in (settled, judged):
        if not suit.count("served"):
            suit.prepare(date.fromisoformat(days["filed"]), has_hearing=suit is judged)
    wait_until(lambda: settled.count("served") and judged.count("hearing"), "送达被告")
    judge_in_default(judged)
    request_settlement(settled, plan["settled"]["person"], plan["settled"]["paid"], days["paid"])
    issue_mediation(settled)
    settled.confirm_force()
    for suit in (judged, settled):
        suit.accept_operative_part()


def confirm_judgment(people: People, plan: Any) -> None:
    open_suits(people, plan)[0].confirm_force()


def main() -> None:
    program, folder, step = sys.argv[1], Path(sys.argv[2]), sys.argv[3]
    steps = {"filed": file_suits, "decided": decide_suits, "in-force": confirm_judgment}
    steps[step](People(Demonstration(program, folder)),
                json.loads((folder / "decided/plan.json").read_bytes()))


if __name__ == "__main__":
    main()
