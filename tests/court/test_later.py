#!/usr/bin/env python3
"""After the case number: later filings, what clerk and judge make of them, and what they enter
that the case system does not bring."""
import json
import subprocess
from datetime import datetime, timedelta, timezone

from support.case_system_events import report_case_event
from support.consortium import Checks
from support.court.court_client import (
    COURT, PDF, ROOT, CourtPlatform, build_filing, filing_document, filing_party, sm3)
from support.court.court_commands import (
    RULING, CourtCommands, SandboxCaseSystem, configure_case_system, filing_status)
from support.court.docket_form import SERVICES
from support.waiting import until

check = Checks()
SLOTS = {"amendment": "amendment_request", "evidence": "evidence_list", "appeal": "appeal_petition",
         "preservation": "preservation_request", "enforcement": "enforcement_request"}
FATES = ["life", "accept", "conclude", "fee_unpaid", "unknown"]
BANK = filing_party("plaintiff", "91379999MA00000016", name="示例银行")
SHOP = filing_party("defendant", "92379999MA00000026", name="恒润五金店")
SURETY = filing_party("defendant", "92379999MA00000034", name="晨露花店")
HEIR = filing_party("defendant", "92379999MA00000042", name="双桥餐饮店")
THINGS = [{"number": 1, "name": "尾号 1234 的账户", "kind": "deposit"},
          {"number": 2, "name": "一辆货车", "kind": "movable", "is_renewal": False}]


def day(ahead):
    return str(datetime.now(timezone(timedelta(hours=8))).date() + timedelta(ahead))


def item(number):
    return {"number": number, "name": "还款凭证", "source": "原告", "proves": "还款",
            "sm3": sm3(PDF)}


class Case:
    """A registered suit, as its filer and the desk see it."""

    def __init__(self, filer, desk, reference, *defendants):
        self.filer, self.desk, self.reference, self.count = filer, desk, reference, 0
        filer.post(build_filing(reference, participants=[BANK, *defendants], evidence=[item(1)]))
        desk.act("clerk", "accept", reference)
        self.number = until(lambda: self.status().get("case_number"))

    def status(self):
        return filing_status(self.filer, self.reference)

    def codes(self, *wanted):
        return [(e["code"], e.get("party")) for e in self.status()["docket"] if e["code"] in wanted]

    def line(self):
        self.count += 1
        return {"reference": f"{self.reference}-M{self.count}", "court": COURT,
                "about": self.reference}

    def enter(self, who, code, *more, **members):
        """Is it taken?"""
        if code in SERVICES:
            members["way"] = "direct"
            more += () if "--on" in more else ("--on", day(0))
        said = [word for name, value in members.items() for word in ("--set", f"{name}={value}")]
        return self.desk.act(who, "docket", self.reference, "--code", code, *said, *more) != 1

    def page(self, who="judge"):
        return self.desk.act(who, "case", self.reference)

    def listed(self, who):
        """The case's rows without the tasks of its file list, which is made in the background."""
        groups = self.desk.act(who, "list", "cases")
        return [(group, row["next"]) for group in ("decide", "hearing", "others")
                for row in groups[group]["rows"] if row["reference"] == self.reference
                and "files" not in row and "不得送达被告" not in row["next"]]

    def ask(self, kind, **members):
        """The status of a later filing, or the codes of its defects."""
        result = self.filer.post({**self.line(), "kind": kind,
                                  "documents": [filing_document(SLOTS[kind], PDF)], **members})[0]
        return result.get("status") or [e["code"] for e in result["errors"]]


def older_rules(chain):
    """The courts keep rules of their own, written before there were later kinds, for a platform
    to try."""
    rules = json.loads((ROOT / "data/court/policy-1.json").read_text(encoding="utf-8"))
    rules["kinds"] = rules["kinds"][:3]
    rules["sandbox"] = True
    del rules["labels"]["appeal_petition"]
    (chain.place / "rules").mkdir()
    (chain.place / "rules/1.json").write_text(json.dumps(rules), encoding="utf-8")
    with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
        config.write("policies: rules\n")


def before_the_decision(case, ruling):
    rules = case.filer.get("/v1/policy")[2]
    check("older rules get the later kinds with their words",
          set(SLOTS) < {k["kind"] for k in rules["kinds"]} and "appeal_petition" in rules["labels"])
    check("neither appeal nor enforcement without a decision",
          [case.ask("appeal"), case.ask("enforcement", amount="1.00")] == [["too_late"]] * 2)
    check("evidence is numbered on", case.ask("evidence", evidence=[item(1)]) == ["number_twice"])
    added = case.ask("evidence", evidence=[item(2)])
    check("further evidence is checked and on file at once", added["state"] == "accepted"
          and [e["number"] for e in case.status()["evidence"]] == [1, 2]
          and case.status()["docket"][-1]["text"] == added["reference"], case.status())
    check("a preservation names its things, each once",
          [case.ask("preservation", amount="1.00"),
           case.ask("preservation", amount="1.00", things=THINGS[:1] * 2),
           case.ask("preservation", amount="1.00", things=[{**THINGS[0], "is_renewal": "true"}])]
          == [["required"], ["number_twice"], ["type"]])
    amended = case.ask("amendment", amount="400000.00", participants=[BANK, SHOP, HEIR],
                       evidence=[item(3)])
    check("an amendment waits, and changes nothing yet", amended["state"] == "received"
          and len(case.status()["evidence"]) == 2 and not case.codes("joined", "dropped"))
    check("the judge sees what it would change", [tuple(c.values()) for c in
          case.page()["requests"][0]["changes"]] == [("标的额", "530978.61", "400000.00"),
          ("被告", "晨露花店", ""), ("被告", "", "双桥餐饮店")], case.page()["requests"][0])
    check("no clerk grants it", case.desk.act("clerk", "register", amended["reference"]) == 1)
    check("another court neither sees it nor its suit", 1 == case.desk.act(
        "other", "show", amended["reference"]) == case.desk.act("other", "case", case.reference))
    case.desk.act("judge", "grant", amended["reference"], "--ruling", ruling,
                  "--text", "追加双桥餐饮店")
    check("the ruling does not name who is joined",
          filing_status(case.filer, amended["reference"])["docket"][-1]["text"] == "追加被告三")
    check("granted, it shifts nobody's place", len(case.status()["evidence"]) == 3
          and case.codes("joined", "dropped") == [("dropped", 3), ("joined", 4)], case.status())
    refused = case.ask("amendment", amount="1.00")
    case.desk.act("judge", "refuse", refused["reference"], "--ruling", ruling)
    page = case.page()
    check("the desk shows the granted one, and not the refused",
          (page["amount"], page["defendants"]) == ("400000.00", ["恒润五金店", "双桥餐饮店"]), page)


def of_another_filer(chain, case):
    stranger, before = chain.filing_client(1), case.status()
    stranger.put(PDF)
    result = stranger.post({**case.line(), "kind": "evidence", "evidence": [item(9)],
                            "documents": [filing_document(SLOTS["evidence"], PDF)]})[0]
    check("nobody files into another's suit", case.status() == before
          and [e["code"] for e in result["errors"]] == ["about_unknown"], result)


def preserved(case, cases, ruling):
    asked = case.ask("preservation", amount="400000.00", things=THINGS)
    check("a preservation waits for the judge", case.listed("judge")[0][0] == "decide"
          and [group for group, _ in case.listed("clerk")] == ["others"], case.listed("clerk"))
    case.desk.act("judge", "grant", asked["reference"], "--ruling", ruling)
    end = day(364)
    check("a freeze has its end", not case.enter("clerk", "preserved", thing=1, result="deposit")
          and case.enter("clerk", "preserved", thing=1, result="deposit", until=end))
    check("the other thing is still to be frozen", [(t.get("until"), t["is_open"]) for t in
          case.page()["requests"][0]["things"]] == [(end, False), (None, True)])
    renewal = case.ask("preservation", amount="1.00", things=[{**THINGS[0], "is_renewal": True}])
    report_case_event(cases.port, case.number, "保全", on=day(-2), thing=1, kind="存款", until=end)
    report_case_event(cases.port, case.number, "保全", thing=7, kind="存款", until=end)
    until(lambda: case.status()["docket"][-1].get("set_aside"))
    check("neither the first freeze, told late, nor that of an unknown thing grants a renewal",
          filing_status(case.filer, renewal["reference"])["state"] == "received")
    case.desk.act("judge", "refuse", renewal["reference"], "--ruling", ruling)


def entered(case, cases):
    before = case.status()
    check("what cannot be is refused, and leaves nothing", not any([
        case.enter("clerk", "served", "--on", day(2), party=2),
        case.enter("clerk", "served", party=3), case.enter("clerk", "decision_served", party=2),
        case.enter("other", "served", party=2), case.enter("clerk", "withdrawn")])
        and case.status() == before)
    on = day(0)
    case.enter("clerk", "served", "--on", on, "--text", "恒润五金店签收", party=2)
    check("an entry names nobody", case.status()["docket"][-1]["text"] == "被告一签收")
    report_case_event(cases.port, case.number, "送达", on=on, who="恒润五金店")
    report_case_event(cases.port, case.number, "送达", on=on, who="双桥餐饮店")
    until(lambda: ("served", 4) in case.codes("served"))
    check("told before or after, a step stands once",
          not case.enter("clerk", "served", "--on", on, party=4)
          and case.codes("served") == [("served", 2), ("served", 4)], case.status())
    case.enter("clerk", "hearing", "--on", day(20), "--confirm", time="09:30",
               room="恒润五金店门前")
    check("a hearing is listed, without a name in its place",
          case.listed("judge") == [("hearing", "被告一门前")], case.listed("judge"))
    case.enter("clerk", "assigned", "--confirm", judge="另一位")
    check("but not for another judge", not case.listed("judge") and case.listed("clerk"))
    place = len(case.status()["docket"])
    check("a strike has its reason, and is made once", [
        case.enter("clerk", "struck", "--entry", place, *text)
        for text in ([], ["--text", "分错了"], ["--text", "分错了"])] == [False, True, False])
    check("and what is struck counts no more", case.listed("judge"))


def dismissed_by_mistake(case, ruling):
    def again():
        line = build_filing("L2", subject=[f"JJ-{case.reference}"], participants=[BANK, SHOP])
        return [e["code"] for e in case.filer.check(line)[0].get("errors", [])]

    case.enter("judge", "dismissed", "--file", ruling)
    decision = case.page()["decision"]
    check("a dismissal has a shorter appeal period and cannot be enforced",
          (decision["appeal_days"], decision["is_enforceable"]) == (10, False), decision)
    check("a dismissed suit may be brought again", "duplicate_suit" not in again())
    case.enter("judge", "struck", "--entry", len(case.status()["docket"]), "--text", "登错了")
    check("but not once the dismissal is struck", "duplicate_suit" in again())


def recorded_decisions(chain):
    return len(chain.databases["court"].sql("SELECT id FROM record WHERE kind = 'court.decision'"))


def after_the_judgment(chain, case, ruling):
    judgment = ("decision", "--days", "10", "--set", "result=judgment", "--set", "reason=提前开庭")
    check("a judgment is the judge's, with its paper", [
        case.enter("clerk", *judgment, "--file", ruling), case.enter("judge", *judgment),
        case.enter("judge", *judgment, "--file", ruling)] == [False, False, True])
    check("it is a record of the court, as the struck dismissal stays one",
          recorded_decisions(chain) == 2)
    decision = case.page()["decision"]
    check("the page gets the judgment's appeal period and that it can be enforced",
          (decision["appeal_days"], decision["is_enforceable"]) == (15, True), decision)
    check("now an amendment is too late", case.ask("amendment") == ["too_late"])
    for place in (1, 2):
        case.enter("clerk", "decision_served", party=place)
    check("it is not in force while one lacks it", not case.enter("judge", "effective")
          and case.page()["heading"] == "判决尚未生效：未送达双桥餐饮店")
    case.enter("clerk", "decision_served", party=4)
    check("nor before its day", case.page()["decision"]["force_on"] > day(15)
          and not case.enter("judge", "effective"))
    first = case.ask("appeal")
    check("an appeal is the plaintiff's, and holds the judgment up", case.codes("appeal")
          == [("appeal", 1)] and case.page()["decision"]["stage"] == "appealed")
    case.desk.act("judge", "refuse", first["reference"], "--ruling", ruling)
    check("unless it is refused", case.page()["decision"]["stage"] == "computed")
    second = case.ask("appeal", amount="1000.00")
    check("a clerk registers one", case.desk.act("clerk", "register", second["reference"])["state"]
          == "accepted")
    case.enter("clerk", "appeal_decision", result="upheld")
    for place in (1, 2, 4):
        case.enter("clerk", "final_served", party=place)
    check("the judge confirms the day of force", not case.enter("clerk", "effective")
          and case.enter("judge", "effective") and case.status()["state"] == "concluded"
          and case.status()["docket"][-1]["until"] > day(8), case.status())
    early = case.ask("enforcement", amount="400000.00")
    check("an enforcement out of its time is taken, and left to the judge",
          "履行期" in case.page()["requests"][0]["late"]
          and case.desk.act("clerk", "register", early["reference"]) == 1
          and case.desk.act("judge", "register", early["reference"])["state"] == "accepted")
    case.enter("clerk", "enforcement_ended", result="paid")
    check("paid, the case is done", not case.listed("judge")
          and case.ask("enforcement", amount="1.00") == ["too_late"], case.listed("judge"))


def played(filer):
    """The suits that main() has handed in with their fates."""
    ended = until(lambda: (
        s := filing_status(filer, "life"))["docket"][-1]["code"] == "enforcement_ended" and s)
    check("a sandbox plays a whole life, for each party", ended["state"] == "concluded"
          and [e["party"] for e in ended["docket"] if e["code"] == "final_served"] == [1, 2]
          and ended["fee"]["paid"] == ended["fee"]["amount"] and ended["case_number"], ended)
    check("and shorter fates, but no other",
          [filing_status(filer, fate)["state"] for fate in FATES[1:]]
          == ["accepted", "concluded", "deemed_withdrawn", "received"])
    accepted = filing_status(filer, "accept")
    [notice] = accepted["docket"][-1]["files"]
    text = subprocess.run(["pdftotext", "-", "-"], capture_output=True, check=True,
                          input=filer.get(f"/v1/files/{notice['sm3']}")[2]).stdout.decode()
    check("an accepted suit has a fee notice with all that a filer needs to pay",
          all(accepted["fee"][key] in text for key in ("amount", "due_by", "payment_code")), text)


def main():
    with CourtPlatform() as chain:
        cases = SandboxCaseSystem(chain, 2)
        configure_case_system(chain, court_step_s=0)
        older_rules(chain)
        chain.start_all()
        filer, desk = chain.start_platform(), CourtCommands(chain)
        ruling = chain.folder / "ruling.pdf"
        ruling.write_bytes(RULING)
        filer.post(*(build_filing(fate, batch=f"sandbox:{fate}") for fate in FATES))
        case = Case(filer, desk, "L1", SHOP, SURETY)
        before_the_decision(case, ruling)
        of_another_filer(chain, case)
        preserved(case, cases, ruling)
        entered(case, cases)
        dismissed_by_mistake(case, ruling)
        after_the_judgment(chain, case, ruling)
        played(filer)
        chain.kill("cases")
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
