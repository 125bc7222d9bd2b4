#!/usr/bin/env python3
"""Later filings go to the courts' case system (sandbox/, either version), each once, and its
answers come back: by themselves, refused, doubled, out of order, for somebody or something unknown,
or never."""
import json
import sys
import time
import urllib.request

from support.case_system_events import decide_motion, report_case_event
from support.consortium import Checks
from support.court.court_client import (
    COURT, PDF, CourtPlatform, build_filing, filing_document, filing_party, sm3)
from support.court.court_commands import CourtCommands, SandboxCaseSystem
from support.waiting import until

check = Checks()
SLOTS = {"amendment": "amendment_request", "evidence": "evidence_list",
         "withdrawal": "withdrawal_request", "preservation": "preservation_request",
         "appeal": "appeal_petition", "enforcement": "enforcement_request"}
PARTIES = [filing_party("plaintiff", "91379999MA00000016", name="示例银行"),
           filing_party("defendant", "92379999MA00000026")]
HEIR = filing_party("defendant", "92379999MA00000034", name="示例工场")
THINGS = [{"number": 1, "name": "账户", "kind": "deposit"},
          {"number": 2, "name": "厂房", "kind": "other"}]
EARLY_NAME = "早到的被告"
JUDGMENT = {"kind": "民事判决书", "result": "支持原告全部诉讼请求", "days": 10}


class LaterFilingSetup:
    def __init__(self, chain, layout):
        self.chain, self.cases = chain, SandboxCaseSystem(chain, layout)
        self.behave()
        chain.start_all()
        self.filer, self.desk = chain.start_platform(), CourtCommands(chain)
        self.ruling = chain.folder / "ruling.pdf"
        self.ruling.write_bytes(PDF)

    def behave(self, *faults, step_s=0):
        """Cases go on by hand alone; later filings by themselves where step_s says so."""
        (self.chain.folder / "portfolio/behaviour.json").write_text(json.dumps({
            "settings": {"court_step_s": step_s, "court_stop": "缴费", "fate": "judged"},
            "faults": [{"system": "cases", **fault} for fault in faults]}), encoding="utf-8")

    def truth(self):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.cases.port}/_truth") as reply:
            return json.load(reply)

    def status(self, reference):
        return self.filer.get(f"/v1/filings/{reference}")[2]

    def entries(self, reference, code):
        return [entry for entry in self.status(reference)["docket"] if entry["code"] == code]

    def told(self, reference, code, count=1):
        until(lambda: len(self.entries(reference, code)) >= count)
        return self.entries(reference, code)

    def wait_for_status(self, reference, state):
        return until(lambda: self.status(reference)["state"] == state)

    def number(self, reference):
        return until(lambda: self.status(reference).get("case_number"))

    def ask(self, about, kind, name="", **members):
        reference = f"{about}-{name or kind}"
        result = self.filer.post({"reference": reference, "kind": kind, "court": COURT,
                                  "about": about, "documents": [filing_document(SLOTS[kind], PDF)],
                                  **members})[0]
        assert result["result"] == "received", result
        return reference

    def tell(self, reference, what, **says):
        report_case_event(self.cases.port, self.number(reference), what, **says)

    def answer(self, reference, kind, **more):
        decide_motion(self.cases.port, self.number(reference), kind, **more)

    def has_come(self, reference, kind):
        number = self.number(reference)
        return until(lambda: [r for r in self.truth()["requests"]
                              if (r["number"], r["kind"]) == (number, kind)])


def before_the_number(w):
    """The first case's number is overtaken by its payment."""
    w.behave({"do": "late", "at": "feed 立案", "times": 1, "seconds": 2},
             {"do": "drop_answer", "at": "POST /ajgl/api/sqjs", "times": 1},
             {"do": "drop_answer", "at": "POST /ajgl/openapi/v2/applications", "times": 1})
    w.filer.post(*(build_filing(r, participants=PARTIES) for r in ("S1", "S2", "S3", "S4")))
    w.ask("S2", "preservation", amount="1000.00", things=THINGS)
    w.desk.act("clerk", "accept", "S1")
    case = until(lambda: [c for c in w.cases.stored_cases() if c["number"]])[0]
    report_case_event(w.cases.port, case["number"], "答辩", who=EARLY_NAME)
    report_case_event(w.cases.port, case["number"], "缴费")
    check("nothing goes there before its suit has a number", not w.truth()["requests"])
    for reference in ("S2", "S3", "S4"):
        w.desk.act("clerk", "accept", reference)
    w.told("S1", "fee_paid")
    status = w.status("S1")
    codes = [entry["code"] for entry in status["docket"]]
    check("a payment that overtakes the number stands behind it, and counts",
          codes.index("accepted") < codes.index("fee_paid")
          and status["fee"]["paid"] == status["fee"]["amount"], status)
    stored = [path.read_bytes() for path in w.chain.databases["court"].files()]
    check("an event that has waited was sealed meanwhile", "defence" in codes and stored
          and not any(EARLY_NAME.encode() in content for content in stored))


def by_themselves(w):
    check("one that has waited for the number goes there", w.has_come("S2", "preservation"))
    w.behave({"do": "refuse", "at": "request amendment", "times": 1},
             {"do": "double", "at": "feed 保全", "seconds": 0}, step_s=0.1)
    refused = w.ask("S2", "amendment", "first", amount="9.00",
                    participants=[*PARTIES, {**HEIR, "name": "别的工场"}])
    granted = w.ask("S2", "amendment", amount="400000.00", participants=[*PARTIES, HEIR])
    w.ask("S2", "evidence", evidence=[{"number": 1, "name": "催收函", "source": "本行",
                                       "proves": "催收过", "sm3": sm3(PDF)}])
    withdrawal = w.ask("S3", "withdrawal")
    w.tell("S4", "裁判", **JUDGMENT)
    w.told("S4", "decision")
    appeal = w.ask("S4", "appeal")
    check("an amendment is refused, the next one granted",
          w.wait_for_status(refused, "refused") and w.wait_for_status(granted, "accepted"),
          w.status("S2"))
    check("a withdrawal is granted, and the suit ends", w.wait_for_status(withdrawal, "accepted")
          and w.wait_for_status("S3", "withdrawn") and w.told("S3", "decision")
          and len(w.entries("S3", "withdrawn")) == 1, w.status("S3"))
    check("an appeal runs to its end", w.wait_for_status(appeal, "accepted")
          and w.told("S4", "effective")
          and "民终" in w.entries("S4", "appeal_accepted")[0]["text"], w.status("S4"))
    enforcement = w.ask("S4", "enforcement", amount="530978.61")
    check("and so does the enforcement", w.wait_for_status(enforcement, "accepted")
          and w.told("S4", "enforcement_ended")[0]["result"] == "paid", w.status("S4"))
    check("which has a number of its own",
          "鲁9902执" in w.entries("S4", "enforcement")[-1].get("text", ""), w.status("S4"))
    frozen = w.told("S2", "preserved", 2)
    check("each thing is frozen once, though told twice",
          [(e["thing"], e["result"]) for e in frozen] == [("1", "deposit"), ("2", "other")]
          and frozen[0]["until"] < frozen[1]["until"]
          and w.wait_for_status("S2-preservation", "accepted"), frozen)
    check("who was joined has his place, once",
          [e.get("party") for e in w.told("S2", "joined")] == [3], w.status("S2"))
    case = next(c for c in w.cases.stored_cases() if c["number"] == w.number("S2"))
    check("the case system has the new sum, and the evidence",
          case["amount"] == "400000.00" and w.has_come("S2", "evidence"), case)


def late_and_wrong(w):
    w.behave({"do": "lose", "at": "feed 申请处理", "times": 1})
    lost = w.ask("S1", "amendment", "lost", amount="1.00")
    w.answer("S1", "amendment", result="不予准许")
    ruled = w.ask("S2", "withdrawal")
    w.has_come("S2", "withdrawal")
    w.desk.act("judge", "refuse", ruled, "--ruling", w.ruling)
    number = w.number("S2")
    waiting = next(r for r in w.truth()["requests"] if (r["number"], r["kind"]) ==
                   (number, "withdrawal"))
    w.tell("S2", "申请处理", request=waiting["ref"], result="准许")
    w.tell("S1", "申请处理", request=waiting["ref"], result="准许")
    w.tell("S2", "申请处理", request=waiting["ref"], result="再议")
    w.tell("S2", "保全", thing=3, kind="存款", until="2031-01-01")
    w.tell("S2", "送达", who="别的工场")
    day = time.strftime("%Y-%m-%d", time.localtime(time.time() - 9 * 86400))
    w.tell("S2", "开庭", on=f"{day} 15:00", hearing="2031-03-20 09:00")
    w.tell("S2", "开庭", on=f"{day} 09:00", hearing="2031-03-10 09:00")
    w.tell("S2", "开庭", on=f"{day} 16:00", hearing="2031-03-30 14:00")
    w.tell("S2", "开庭", on=f"{day} 15:00", hearing="2031-03-20 09:00")
    w.tell("S2", "答辩", who="示例工场")
    check("the amended suit's parties are known", w.told("S2", "defence")[0].get("party") == 3)
    check("a hearing is moved, but not back by an older or a doubled event",
          [e["when"][:10] for e in w.entries("S2", "hearing")] == ["2031-03-20", "2031-03-30"],
          w.entries("S2", "hearing"))
    check("a thing that nobody has asked for, and a party of a refused amendment, are set aside",
          w.entries("S2", "preserved")[-1].get("set_aside") == ["thing"]
          and w.entries("S2", "served")[0].get("set_aside") == ["party"], w.status("S2"))
    dissent = [e for e in w.entries("S2", "notice") if e.get("set_aside")]
    check("the desk's ruling stands, and the docket says that the case system differs",
          len(dissent) == 1 and ruled in dissent[0]["text"]
          and (w.status(ruled)["state"], w.status("S2")["state"]) == ("refused", "accepted"),
          w.status("S2"))
    check("an answer whose event is lost is asked for", w.wait_for_status(lost, "refused"),
          w.status(lost))
    check("an answer about another suit's filing does nothing",
          not [e for e in w.status("S1")["docket"] if ruled in e.get("text", "")], w.status("S1"))
    truth = w.truth()
    check("each is there once, although an answer was lost", len(truth["requests"]) == 9
          and not truth["requests_doubled"]
          and "drop_answer" in [fault["do"] for fault in truth["struck"]], truth)


def older_mapping(w):
    w.chain.stop("court")
    config = w.chain.place / "platform.yaml"
    text = config.read_text("utf-8")
    path = text.partition("case_system: ")[2].partition("\n")[0]
    with open(path, encoding="utf-8") as shipped:
        mapping = json.load(shipped)
    del mapping["request_path"]
    (w.chain.place / "mapping.json").write_text(json.dumps(mapping), "utf-8")
    config.write_text(text.replace(path, str(w.chain.place / "mapping.json")), "utf-8")
    w.filer = w.chain.start_platform()
    before, asked = len(w.truth()["requests"]), w.ask("S1", "withdrawal")
    for count, judge in enumerate(("钟衡", "陶正言"), 1):  # each takes a round of the platform's
        w.tell("S1", "分案", judge=judge)
        w.told("S1", "assigned", count)
    check("a mapping without the path leaves it to the desk", len(w.truth()["requests"]) == before
          and w.desk.act("judge", "grant", asked, "--ruling", w.ruling)["state"] == "accepted")
    check("and the clerk is told to enter it there",
          "核对办案系统是否收到申请" in str(w.desk.act("clerk", "list", "cases")))


def main():
    with CourtPlatform() as chain:
        world = LaterFilingSetup(chain, int(sys.argv[1]) if len(sys.argv) > 1 else 2)
        for part in (before_the_number, by_themselves, late_and_wrong, older_mapping):
            part(world)
    check.finish()


if __name__ == "__main__":
    main()
