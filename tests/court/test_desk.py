#!/usr/bin/env python3
"""The acceptance desk and the courts' case system, another maker's in two versions (sandbox/):
coded reasons all at once, a supplement, staff of another court, a case that goes on exactly once
although the answer was lost, call-backs."""
import json
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from support.case_system_events import report_case_event
from support.consortium import Checks
from support.court.court_client import (
    COURT, PDF, CourtPlatform, build_filing, filing_document, filing_party, sm3)
from support.court.court_commands import CourtCommands, SandboxCaseSystem
from support.waiting import until

check = Checks()


SEEN: list = []


class Listener(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        SEEN.append((self.headers["Webhook-Id"], json.loads(body)))
        self.send_response(500 if len(SEEN) == 1 else 204)
        self.end_headers()

    def log_message(self, *_):
        pass


def supplement(desk, filer):
    papers = [filing_document("complaint", PDF)]
    filer.post(build_filing("S1", documents=papers))
    check("staff of another court do not see it", desk.act("other", "show", "S1") == 1
          and not desk.act("other", "list"))
    check("a judge's act is not a clerk's", desk.act("clerk", "refuse", "S1") == 1)
    asked = desk.act("clerk", "supplement", "S1", "--reason", "identity_unclear", "--reason",
                     "authority_unclear", "--days", "10", "--text", "示例商店的执照不清楚")
    check("its entry has the day, and no name", asked["docket"][-1]["text"] == "原告一的执照不清楚"
          and asked["docket"][-1]["until"] == asked["supplement"]["due_by"], asked)
    check("all reasons at once", [r["code"] for r in asked["supplement"]["reasons"]] ==
          ["identity_unclear", "authority_unclear"] and asked["state"] == "supplement_due"
          and "accept_by" not in asked, asked)
    check("it is not returned before its time", desk.act("clerk", "return", "S1") == 1)
    line = {"reference": "S1-B1", "kind": "supplement", "court": COURT, "about": "S1",
            "documents": [filing_document("identity", PDF)]}
    answer = filer.post(line, {**line, "reference": "S1-B2"})
    check("one supplement answers the whole request",
          (answer[0]["status"]["state"], answer[1]["errors"][0]["code"])
          == ("accepted", "not_asked"), answer)
    status = filer.get("/v1/filings/S1")[2]
    check("the review begins anew, the day of receipt stays", status["state"] == "received"
          and "supplement" not in status and "accept_by" in status
          and status["received_at"] == asked["received_at"], status)
    shown = desk.act("clerk", "show", "S1")
    check("the clerk sees what was handed in", shown["line"]["reference"] == "S1"
          and len(shown["supplements"]) == 1)
    check("never says 「已提交」: the complaint's file comes again as the proof of identity",
          shown["asked"]["says"] == "要求 2 项，已提交 0 项"
          and "完全相同" in shown["asked"]["items"][0]["note"]
          and "2 项补正未提交" in shown["heading"]["says"], shown)
    desk.act("clerk", "supplement", "S1", "--reason", "identity_unclear", "--reason",
             "authority_unclear")
    check("an earlier answer is none to a new request",
          "asked" not in desk.act("clerk", "show", "S1"))
    filer.put(PDF + b"% licence")
    filer.post({**line, "reference": "S1-B3",
                "documents": [filing_document("identity", PDF + b"% licence")]})
    held = desk.act("clerk", "show", "S1")["asked"]
    check("a supplement is held against what was asked", held["says"] == "要求 2 项，已提交 1 项"
          and [item["says"] for item in held["items"]] == ["已提交", "未提交"], held)


def ruling(chain, desk, filer):
    path = chain.folder / "ruling.pdf"
    path.write_bytes(PDF + b"ruling")
    filer.post(build_filing("J1"))
    check("no refusal without a ruling", desk.act("judge", "refuse", "J1") == 1)
    refused = desk.act("judge", "refuse", "J1", "--ruling", path)
    paper = refused["docket"][-1]["files"][0]["sm3"]
    check("a judge refuses with one, which the filer gets", refused["state"] == "refused"
          and paper == sm3(PDF + b"ruling") and filer.get(f"/v1/files/{paper}")[0] == 200, refused)


def case_number(desk, filer, cases):
    filer.post(build_filing("A1", participants=[filing_party("plaintiff", "91379999MA00000016",
                                                             name="示例银行"),
                                                filing_party("defendant", "92379999MA00000026")]))
    approved = desk.act("clerk", "accept", "A1")
    check("between the clerk's act and the number it is approved",
          approved["docket"][-1]["code"] == "approved" and "case_number" not in approved)
    status = until(lambda: (s := filer.get("/v1/filings/A1")[2]).get("case_number") and s)
    check("the number comes from the case system", status and status["state"] in
          ("accepted", "concluded") and "民初" in status["case_number"], filer.get(
              "/v1/filings/A1")[2])
    check("with the fee and its payment code", status and status["fee"]["amount"] == "9109.79"
          and status["fee"]["payment_code"], status)
    end = until(lambda: (s := filer.get("/v1/filings/A1")[2])["state"] == "concluded" and s)
    codes = [e["code"] for e in end["docket"]] if end else []
    check("its events make the docket", {"approved", "accepted", "fee_paid", "served", "hearing",
                                         "decision"} <= set(codes), end)
    check("papers that came back are not served", codes.count("served") == 1 ==
          codes.count("service_failed"), codes)
    last = {e["code"]: e for e in end["docket"]} if end else {}
    check("entries say whom they are about, by his place", all(
        last[code].get("party") == 2 for code in ("served", "service_failed", "decision_served")),
        last)
    check("and judge, room, result and days", "法庭" in last["hearing"]["room"]
          and last["hearing"]["judge"] == last["assigned"]["judge"]
          and (last["decision"]["result"], last["decision"]["days"]) == ("judgment", 10)
          and last["effective"]["until"] > last["effective"]["when"][:10], last)
    check("the way of the trial, and an entry for the move to concluded",
          last["accepted"]["result"] == "simple" and codes.count("concluded") == 1, last)
    check("the case is there once, although its answer was lost",
          len([c for c in cases.stored_cases() if c["ref"]]) == 1, cases.stored_cases())


def further_steps(filer, cases):
    """What a case system may tell besides, also wrongly."""
    before = filer.get("/v1/filings/A1")[2]
    name, day = filing_party("defendant", "")["name"], "2027-03-01"
    him = {"party": 2}
    steps = [
        ("程序转换", {"procedure": "小额诉讼程序"}, {"code": "accepted", "result": "small"}),
        ("追加被告", {"who": name}, {"code": "joined", **him}),
        ("答辩", {"who": name}, {"code": "defence", **him}),
        ("管辖异议", {"who": name}, {"code": "jurisdiction_objection", **him}),
        ("管辖裁定送达", {"who": "示例银行"}, {"code": "jurisdiction_ruled", "party": 1}),
        ("举证期限", {"until": day}, {"code": "proof_due", "until": day}),
        ("保全", {"thing": 2, "kind": "不动产", "until": day},
         {"code": "preserved", "thing": "2", "result": "other", "until": day}),
        ("解除保全", {"thing": "2"}, {"code": "released", "thing": "2"}),
        ("上诉状送达", {"who": "示例银行"}, {"code": "appeal_served", "party": 1}),
        ("二审立案", {"number": "民终1号"}, {"code": "appeal_accepted", "text": "民终1号"}),
        ("二审送达", {"who": name}, {"code": "final_served", **him}),
        ("撤回对被告的起诉", {"who": name, "result": f"准许撤回对{name}的起诉"},
         {"code": "dropped", "text": "准许撤回对被告一的起诉", **him}),
        ("送达", {"who": "别人"}, {"code": "served", "party": None, "set_aside": ["party"]}),
        ("开庭", {"hearing": "2027-02-30 09:00"}, {"when": None, "set_aside": ["when"]}),
        ("裁判", {"kind": "民事裁定书", "result": "驳回起诉"}, {"code": "dismissed"})]
    until(lambda: cases.stored_cases()[0]["state"] == "执行结案")
    for what, says, _ in steps:
        report_case_event(cases.port, before["case_number"], what, **says)
    told = until(lambda: (d := filer.get("/v1/filings/A1")[2]["docket"])[-1]["code"] == "dismissed"
                 and d[-len(steps):])
    check("every step has its code and members; what is wrong is set aside", told and all(
        entry.get(member) == value for entry, (_, _, wanted) in zip(told, steps, strict=True)
        for member, value in wanted.items()), told)


def paper_with_number(desk, filer):
    """This version of the case system has 受理案件通知书."""
    entry = next(e for e in filer.get("/v1/filings/A1")[2]["docket"] if e["code"] == "accepted")
    files = entry.get("files", [{"slot": "", "sm3": ""}])
    paper = filer.get(f"/v1/files/{files[0]['sm3']}")
    check("the acceptance's paper comes with the number", files[0]["slot"] == "notice"
          and paper[0] == 200 and paper[2].startswith(b"%PDF-"), entry)
    check("so that no clerk has to send one", not desk.act("clerk", "list", "notice"))


def lost_event(chain, desk, cases):
    """The platform is made to believe that it has read the events that are still to come."""
    chain.stop("court")
    chain.databases["court"].sql("UPDATE case_feed SET after_event = 1000000")
    filer = chain.start_platform()
    filer.post(build_filing("L1", subject=["JJ-L1"], participants=[
        filing_party("plaintiff", "91379999MA00000016"),
        filing_party("defendant", "92379999MA00000034")]))
    desk.act("clerk", "accept", "L1")
    status = until(lambda: (s := filer.get("/v1/filings/L1")[2]).get("case_number") and s)
    check("a number whose event was lost is asked for", status and status["state"] == "accepted"
          and status["case_number"] in {c["number"] for c in cases.stored_cases()},
          filer.get("/v1/filings/L1")[2])


def main():
    layout = int(sys.argv[1]) if len(sys.argv) > 1 else 2
    listener = HTTPServer(("127.0.0.1", 0), Listener)
    threading.Thread(target=listener.serve_forever, daemon=True).start()
    with CourtPlatform(call_back=f"http://127.0.0.1:{listener.server_port}/court-calls") as chain:
        cases = SandboxCaseSystem(chain, layout)
        chain.start_all()
        filer = chain.start_platform()
        desk = CourtCommands(chain)
        supplement(desk, filer)
        ruling(chain, desk, filer)
        case_number(desk, filer, cases)
        if layout == 1:
            paper_with_number(desk, filer)
        further_steps(filer, cases)
        told = until(lambda: {i.partition(":")[0] for i, _ in SEEN} >= {"J1", "A1"} or None)
        check("the filer is called back, with whole statuses, again after an error", told and all(
            body["type"] == "filing.changed" and f"{body['data']['reference']}:"
            f"{body['data']['version']}" == number for number, body in SEEN),
            [i for i, _ in SEEN])
        lost_event(chain, desk, cases)
        chain.kill("cases")
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
