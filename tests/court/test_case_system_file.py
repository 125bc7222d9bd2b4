#!/usr/bin/env python3
"""A suit's parties, elements and files reach the case system (sandbox/, either version) once and
unchanged, and its decisions come back with their PDF, also where that system fails. The test moves
stored times to let an hour pass."""
import hashlib
import io
import json
import sys
import time
import urllib.request
import zipfile
from pathlib import Path

from support.case_system_events import decide_motion, report_case_event
from support.consortium import Checks, free_ports, run
from support.court.court_client import (
    COURT, PDF, ROOT, CourtPlatform, build_filing, evidence_item, filing_document, filing_party,
    record_contract, sm3, upload_status_as_file)
from support.court.court_commands import PASSWORD, CourtCommands, SandboxCaseSystem
from support.court.court_restore import restore_older_backup
from support.court.judgment_pdfs import text_to_pdf
from support.documents.minimal_files import pdf
from support.page_client import PageClient
from support.waiting import until

check = Checks()
HOUR_MS, LIMIT = 3_600_000, 20_971_520
WAITING, SENT, REFUSED, MANUAL = 1, 2, 3, 4
NUMBER, ADDRESS = "379999198704120115", "云汀市青棠区公正街1号"
PARTIES = [filing_party("plaintiff", "91379999MA00000016", name="示例银行"),
           filing_party("defendant", "92379999MA00000026", elements={"representative": "张三"}),
           filing_party("defendant", NUMBER, type="person", name="李四", address=ADDRESS),
           filing_party("agent", "379999199001010012", type="person", name="李四")]
ELEMENTS = {"principal": "499999.50", "principal.2": "0.50", "term_interest": "30978.61",
            "interest": "30978.61", "interest_until": "2026-06-30", "other_facts": "不发送",
            "interest_until.2": "2026-06-30", "annual_rate": "4.35", "annual_rate.2": "5.00",
            "contract_number": "甲1", "contract_number.2": "乙2", "contract_number.3": "甲1"}
SLOTS = ["evidence_list", "complaint", "element_table", "interest_table", "calculation",
         "calculation", "preservation_request"]
IDENTITY_SLOTS = [*SLOTS[:2], "identity", "authority", "service_address", *SLOTS[5:]]
RESTRICTED = [7, 9, 10, 17, 19]
NEW_KEYS = ("party_fields", "party_types", "elements", "update_path", "file_path", "slots",
            "formats", "file_bytes", "restricted")
JUDGMENT = {"kind": "民事判决书", "result": "支持原告全部诉讼请求", "days": 10}


class CaseFileSetup:
    def __init__(self, chain, layout):
        self.chain, self.cases, self.port = chain, SandboxCaseSystem(chain, layout), free_ports(2)
        self.config, self.own = chain.place / "platform.yaml", chain.place / "mapping.json"
        text = self.config.read_text("utf-8")
        shipped = text.partition("case_system: ")[2].partition("\n")[0]
        self.mapping = json.loads(Path(shipped).read_bytes())
        rules = json.loads((ROOT / "data/court/policy-1.json").read_bytes())
        rules["kinds"][0]["slots"] = rules["kinds"][0]["slots"][:1]  # no identity paper is needed
        (chain.place / "rules").mkdir()
        (chain.place / "rules/1.json").write_text(json.dumps(rules), "utf-8")
        self.config.write_text(text.replace(shipped, str(self.own)) + f"pages_port: {self.port}\n"
                               f"party_port: {self.port + 1}\npolicies: rules\n"
                               f"party_url: http://127.0.0.1:{self.port + 1}/party\n", "utf-8")
        self.behave()
        chain.start_all()
        self.certificate, self.contract = record_contract(chain)
        self.sql = chain.databases["court"].sql
        self.start()
        self.desk = CourtCommands(chain)

    def write_mapping(self, *without, **changes):
        self.own.write_text(json.dumps(
            {k: v for k, v in (self.mapping | changes).items() if k not in without}), "utf-8")

    def start(self, *without, **changes):
        if "court" in self.chain.children:
            self.chain.stop("court")
        self.write_mapping(*without, **changes)
        self.filer, self.sessions = self.chain.start_platform(), {}

    def page(self, user, method, path, body=None, paper=None):
        if user not in self.sessions:
            self.sessions[user] = PageClient(self.port, "court")
            self.sessions[user].start_session(user=user, password=PASSWORD.strip())
        return self.sessions[user].call(method, path, body, paper and {"paper/1": ("a.pdf", paper)})

    def behave(self, *faults):
        (self.chain.folder / "portfolio/behaviour.json").write_text(json.dumps({
            "settings": {"court_step_s": 0},
            "faults": [{"system": "cases", **fault} for fault in faults]}), encoding="utf-8")

    def fetch(self, path):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.cases.port}{path}") as reply:
            return reply.read()

    def truth(self):
        return json.loads(self.fetch("/_truth"))

    def status(self, reference):
        return self.filer.get(f"/v1/filings/{reference}")[2]

    def number(self, reference):
        return until(lambda: self.status(reference).get("case_number"))

    def told(self, reference, code, count=1):
        return until(lambda: [e for e in self.status(reference)["docket"] if e["code"] == code],
                     lambda found: len(found) >= count)[count - 1]

    def tell(self, reference, what, **says):
        report_case_event(self.cases.port, self.number(reference), what, **says)

    def case(self, reference):
        number = self.number(reference)
        return next(c for c in self.truth()["cases"] if c["number"] == number)

    def files(self, reference):
        number = self.number(reference)
        return [f for f in self.truth()["files"] if f["case"] == number]

    def items(self, reference):
        """(state, SM3, milliseconds until the next attempt) by number."""
        return [(state, digest.hex(), wait) for state, digest, wait in self.sql(
            "SELECT i.state, u.sm3, i.next_ms - i.changed_ms FROM file_item i JOIN upload u"
            " ON u.id = i.upload_id JOIN filed f ON f.id = i.filed_id WHERE f.reference = ?"
            " ORDER BY i.number", reference)]

    def settled(self, reference):
        """The states, once no item waits."""
        return until(lambda: [state for state, _, _ in self.items(reference)],
                     lambda states: states and WAITING not in states)

    def tasks(self, reference):
        return [row["next"] for row in self.page("clerk", "GET", "cases")[1]["decide"]["rows"]
                if row["reference"] == reference]

    def alarms(self):
        said = run("alarm", "list", "--socket", self.chain.place / "court.sock", "--json").stdout
        return {a["subject"] for a in json.loads(said)["alarms"]
                if (a["code"], a["cause"]) == ("case_system_fails", "orange")}

    def receive(self, reference, *more, slots=SLOTS):
        """Seven documents and nine items of evidence, two of which are identity cards."""
        papers = [pdf(f"{slot} {n}") for n, slot in enumerate(slots)]
        exhibits = [self.contract, *(pdf(f"exhibit {n}") for n in range(2, 10)), *more]
        for content in (*papers, *exhibits, self.certificate):
            for at in range(0, len(content), 1 << 22):
                self.filer.put(content[at:at + (1 << 22)], len(content), at, sm3(content))
        evidence = [evidence_item(n, content, self.certificate if n == 1 else None)
                    for n, content in enumerate(exhibits, 1)]
        evidence[1]["name"], evidence[2]["name"] = "张三的身份证", "李四的身份证"
        result = self.filer.post(build_filing(
            reference, participants=PARTIES, elements=ELEMENTS, evidence=evidence,
            documents=[filing_document(slot, paper)
                       for slot, paper in zip(slots, papers, strict=True)]))[0]
        assert result["result"] == "received", result

    def register(self, reference, *more, slots=SLOTS):
        self.receive(reference, *more, slots=slots)
        assert isinstance(self.desk.act("clerk", "accept", reference), dict)
        return self.number(reference)

    def correct(self, reference, address):
        assert isinstance(self.desk.act("clerk", "correct", reference, "--text", "笔误", "--set",
                                        f"/participants/2/address={address}"), dict)


def whole_file(w):
    """Examples 1, 4 and 5, with a lost answer besides."""
    path = w.mapping["file_path"]
    w.behave({"do": "drop_answer", "at": f"POST {path}", "skip": 1, "times": 1},
             {"do": "hang", "at": "file 005", "times": 1})
    w.register("A", PDF.ljust(LIMIT, b"\n"))
    until(lambda: w.items("A"), lambda items: items and items[1][2] > 0)
    check("an item without an answer waits ten seconds, and so do those behind it",
          w.items("A")[1][::2] == (WAITING, 10_000) and len(w.files("A")) == 2, w.items("A"))
    w.sql("UPDATE file_item SET next_ms = 0")
    until(lambda: len(w.files("A")) == 5)
    w.register("B")
    w.tell("A", "分案", judge="钟衡")
    check("a file that hangs delays no registration and no event",
          w.told("A", "assigned") and w.items("A")[4][0] == WAITING and len(w.files("A")) == 5)
    w.chain.kill("court")
    w.start()
    states, files = w.settled("A") + w.settled("B"), w.files("A")
    check("after kill -9 all items are sent, none twice", states == [SENT] * 39
          and len(w.files("B")) == 19 and not w.truth()["files_doubled"], states)
    kept = next((w.chain.folder / "portfolio/state/files").glob(w.number("A")))
    check("the case system holds our bytes", [hashlib.new("sm3", path.read_bytes()).hexdigest()
          for path in sorted(kept.iterdir())] == [digest for _, digest, _ in w.items("A")])
    check("they came in order, the complaint first", files == sorted(files, key=lambda f: f["came"])
          and (files[0]["title"], files[0]["slot"]) == ("001_complaint.pdf", "起诉状"), files)
    check("the restricted ones have the mark",
          [f["number"] for f in w.files("B") if f["restricted"]] == RESTRICTED, w.files("B"))
    check("a file at the limit is sent", (files[16]["size"], files[16]["characters"])
          == (LIMIT, 27_962_028), files[16])
    shown = w.fetch(f"/ajgl/aj?id={w.case('A')['id']}").decode()
    check("its case page shows them",
          all(text in shown for text in ("020_存证证书.zip", files[0]["sm3"], ADDRESS, "尚欠本金")))


def values(w):
    names, case = w.mapping["party_fields"], w.case("A")
    firm, person, agent = case["parties"][1:]
    check("parties and elements arrive by the mapping",
          [person[names[key]] for key in ("id_number", "address", "type")]
          == [NUMBER, ADDRESS, w.mapping["party_types"]["person"]]
          and firm[names["representative"]] == "张三"
          and w.mapping["roles"]["agent"] in agent.values(), case)
    check("repeated amounts are added up, texts are joined, and differing rates are left out",
          case["elements"] == {"尚欠本金": "500000.00", "期内利息": "30978.61",
                               "欠利息合计": "30978.61", "利息截至日": "2026-06-30",
                               "合同编号": "甲1；乙2"}, case["elements"])
    w.correct("A", "新地址")
    until(lambda: w.case("A")["parties"][2][names["address"]] == "新地址")
    for name, elements in ("same", {"other_facts": "另述"}), ("more", {"principal.2": "100.50"}):
        w.filer.post({"reference": f"A-{name}", "kind": "amendment", "court": COURT, "about": "A",
                      "documents": [filing_document("amendment_request", PDF)],
                      "elements": ELEMENTS | elements})
        decide_motion(w.cases.port, w.number("A"), "amendment")
        until(lambda name=name: w.status(f"A-{name}")["state"] == "accepted")
        until(lambda: not w.sql("SELECT 1 FROM case_update WHERE next_ms > 0"))
    case = w.case("A")
    check("a correction and an amendment are sent, but no change of an unmapped value",
          case["elements"]["尚欠本金"] == "500100.00"
          and w.truth()["acts"]["cases.case_updated"] == 2
          and case["parties"][2][names["address"]] == "新地址", (case, w.truth()["acts"]))
    w.behave({"do": "refuse", "at": "update"})
    w.correct("A", "再改的地址")
    until(lambda: "在办案系统中更正" in w.tasks("A"))
    w.behave()
    w.sql("UPDATE case_update SET next_ms = 1 WHERE next_ms > 0")
    check("a refused correction is the clerk's task until a retry succeeds",
          until(lambda: "在办案系统中更正" not in w.tasks("A")))


def decisions_recorded(w):
    return w.sql("SELECT count(*) FROM record WHERE kind = 'court.decision'")[0][0]


def papers(w):
    case = "cases/ccb.sd/A"
    w.tell("A", "送达", who="李四", result="已签收")
    check("an agent with a defendant's name hides no service", w.told("A", "served")["party"] == 3)
    code = w.page("clerk", "POST", f"{case}/defendants/3", {"act": "hand_out"})[1]["code"]
    visitor = PageClient(w.port + 1, "party")
    visitor.start_session(case_number=w.number("A"), number=NUMBER, code=code)
    w.behave({"do": "broken", "at": "paper", "times": 1}, {"do": "large", "at": "paper", "times": 1,
                                                           "bytes": 5 << 20})
    w.tell("A", "裁判", paper=True, **JUDGMENT)
    decision = w.told("A", "decision")
    wait_ms = w.sql("SELECT next_ms FROM owed_paper")[0][0] - time.time() * 1000
    check("half a PDF delays no event, and is the clerk's task for an hour",
          "files" not in decision and "办案系统的民事判决书未通过检查，待核对" in w.tasks("A")
          and HOUR_MS - 60_000 < wait_ms <= HOUR_MS, (decision, w.tasks("A"), wait_ms))
    w.sql("UPDATE owed_paper SET next_ms = 1")
    notice = until(lambda: [e for e in w.status("A")["docket"] if "paper_of" in e])[0]
    file = notice["files"][0]
    check("it follows in a notice, is recorded, and the bank has it",
          notice["paper_of"] == {"code": "decision", "at": decision["at"]}
          and (file["slot"], file["name"]) == ("judgment", "民事判决书.pdf")
          and decisions_recorded(w) == 1
          and sm3(w.filer.get(f"/v1/files/{file['sm3']}")[2]) == file["sm3"]
          and not any("民事判决书" in task for task in w.tasks("A")), notice)
    form = w.page("judge", "GET", f"{case}/operative")[1]
    check("确认判项 compares with it, and finds orders in the case system's own words",
          form["paper"] == file["sm3"] and form["paper_form"]["state"] == "read", form)
    is_shown_early = file["sm3"] in json.dumps(visitor.call("GET", "suit")[1])
    w.tell("A", "裁判送达", who="李四", result="已签收")
    w.told("A", "decision_served")
    check("a defendant has it once he is served",
          not is_shown_early and file["sm3"] in json.dumps(visitor.call("GET", "suit")[1]))

    w.tell("B", "裁判", paper=True, kind="民事调解书", result="双方达成调解协议")
    check("a 调解书 comes with its event", w.told("B", "decision")["files"][0]["name"]
          == "民事调解书.pdf" and decisions_recorded(w) == 2)
    until(lambda: not w.sql("SELECT 1 FROM file_list WHERE listed < changes"))
    check("and does not go back", len(w.items("B")) == 19)

    w.tell("A", "二审裁判", paper=["民事判决书", w.number("B")])
    is_attached = "files" in w.told("A", "appeal_decision")
    w.sql("UPDATE owed_paper SET next_ms = 1")
    until(lambda: not w.sql("SELECT 1 FROM owed_paper WHERE next_ms = 1"))
    [owed] = w.page("clerk", "GET", f"{case}/case-system")[1]["papers"]
    check("another case's decision goes to the clerk with its cause, also at the second try",
          not is_attached and w.number("A") in owed["refusal"]
          and any("未通过检查" in task for task in w.tasks("A")), (owed, w.tasks("A")))


def failing(w):
    w.behave({"do": "refuse", "at": "file 002"}, {"do": "other", "at": "file 006"},
             {"do": "vague", "at": "file 008"}, {"do": "stray", "at": "file 011"},
             {"do": "slow", "at": w.mapping["paper_path"], "seconds": 3, "times": 1},
             {"do": "refuse", "at": "paper"})
    w.register("C", slots=IDENTITY_SLOTS)
    states = w.settled("C")
    check("a refused item waits an hour, another SM3 is left to the clerk, and the others go on",
          states[:7] == [SENT, REFUSED, SENT, SENT, SENT, MANUAL, SENT]
          and w.items("C")[1][2] == HOUR_MS, w.items("C"))
    check("a lookup that names no file, or another number, does not count as having the item",
          states[7:] == [REFUSED] + [SENT] * 11 and len(w.files("C")) == 16, states)
    check("the plaintiff's identity papers have the mark too",
          [f["number"] for f in w.files("C") if f["restricted"]] == [3, 4, 5, *RESTRICTED])
    w.tell("C", "裁判", paper=True, kind="民事裁定书", result="准许原告撤诉")
    until(lambda: "办案系统未传回民事裁定书，待上传" in w.tasks("C"))
    path = "cases/ccb.sd/C/case-system"
    order = {"act": "upload", "paper": w.page("clerk", "GET", path)[1]["papers"][0]["id"]}
    tries = [w.page(user, "POST", path, order, paper)[0] for user, paper in
             (("other", PDF), ("clerk", b"%PDF-"), ("clerk", text_to_pdf(w.number("A"))),
              ("clerk", pdf("ruling")), ("clerk", PDF))]
    check("the clerk uploads a paper that does not come, once", tries == [404, 400, 400, 200, 409]
          and w.status("C")["docket"][-1]["files"][0]["sm3"] == sm3(pdf("ruling"))
          and decisions_recorded(w) == 3, tries)

    w.behave({"do": "drop"})
    w.receive("D")
    w.desk.act("clerk", "accept", "D")
    w.filer.post({"reference": "B-enforcement", "kind": "enforcement", "court": COURT, "about": "B",
                  "amount": "1.00", "documents": [filing_document("enforcement_request", PDF)]})
    until(lambda: w.sql("SELECT 1 FROM case_request WHERE failing_since_ms > 0")
          and len(w.items("B")) > 19)
    is_early = w.alarms()
    w.sql("UPDATE case_link SET since_ms = since_ms - ?", HOUR_MS)
    w.sql("UPDATE file_item SET added_ms = added_ms - ?", HOUR_MS)
    w.sql("UPDATE case_request SET failing_since_ms = failing_since_ms - ? WHERE looks = 0",
          HOUR_MS)
    check("a case system that is down for an hour raises the alarm", not is_early
          and until(w.alarms, lambda subjects: subjects == {"起诉", "立案后申请", "卷宗"}))
    w.behave()
    for table in ("case_link", "case_request", "file_item"):
        w.sql(f"UPDATE {table} SET next_ms = 1 WHERE next_ms < ?",
              int(time.time() * 1000) + HOUR_MS)
    check("everything follows when it is back, and the alarm's cause ends",
          w.settled("D") == [SENT] * 19 and until(lambda: w.items("C")[1][0] == SENT)
          and until(lambda: not w.alarms()) and not w.truth()["files_doubled"])


def restored(w):
    """The platform loses two later filings, which come again in another order."""
    held = {}

    def amend(filer, name, content=None):
        paper, before = pdf(content or name), len(w.items("D"))
        if name in held:
            upload_status_as_file(filer, held[name])
        filer.put(paper)
        filer.post({"reference": name, "kind": "amendment", "court": COURT, "about": "D",
                    "documents": [filing_document("amendment_request", paper)],
                    "elements": ELEMENTS})
        until(lambda: len(w.items("D")) > before)
        held[name] = filer.get(f"/v1/filings/{name}")[2]
        return w.settled("D")[before:]

    w.filer = restore_older_backup(w.chain,
                                   lambda filer: [amend(filer, name) for name in ("D-1", "D-2")])
    states = [amend(w.filer, name) for name in ("D-2", "D-3", "D-1")]
    digests = [f["sm3"] for f in w.files("D")]
    check("after a restore, a file that has another number is neither sent again nor imported",
          states[0] == states[2] == [SENT] * 2 and len(digests) == len(set(digests)) == 23,
          (states, [f["title"] for f in w.files("D")[19:]]))
    check("a new file whose number is taken is left to the clerk", states[1] == [MANUAL] * 2)
    check("another item with the same bytes is still sent",
          amend(w.filer, "D-4", "D-1") == [SENT] * 2 and len(w.files("D")) == 25)

    w.chain.stop("court")
    assert run("make-master", "--replace", "--config", w.config, "--by", "管理员").returncode == 0
    w.filer, w.sessions = w.chain.start_platform(), {}
    order = {"cases": [{"organisation": "ccb.sd", "reference": "D"}], "scope": "all"}
    path = f"downloads/{w.page('clerk', 'POST', 'downloads', order)[1]['id']}"
    archive = zipfile.ZipFile(io.BytesIO(w.page("clerk", "GET", path)[1]))
    kept = {name.rpartition("/")[2]: sm3(archive.read(name)) for name in archive.namelist()}
    check("the list, its receipt and its report survive the restore and new master keys",
          all(kept.get(f["title"]) == f["sm3"] for f in w.files("D")[:19]), kept)


def other_mappings(w):
    """Examples 2, 3 and 5."""
    w.start(*NEW_KEYS, roles={k: v for k, v in w.mapping["roles"].items() if k != "agent"},
            fields={k: v for k, v in w.mapping["fields"].items() if k != "elements"})
    w.register("E")
    case = w.case("E")
    check("the released mapping sends names and roles, and leaves the files to the clerk",
          [len(one) for one in case["parties"]] == [2, 2, 2] and not case["elements"]
          and w.settled("E") == [MANUAL] * 19 and not w.files("E"), case)
    path = "cases/ccb.sd/E/case-system"
    for address in ("新地址", "再改的地址"):
        w.correct("E", address)
        until(lambda: "在办案系统中更正" in w.tasks("E"))
    tries = [w.page("clerk", "POST", path, {"act": "corrected", "changes": n})[0]
             for n in (1, 2, 2)]
    check("without update_path the clerk corrects, and confirms the newest change",
          tries == [409, 200, 409] and "在办案系统中更正" not in w.tasks("E"), tries)
    w.start("restricted", formats=["application/pdf"], file_bytes=LIMIT - 1)
    until(lambda: w.files("E"))
    states = w.settled("E")
    check("a changed mapping without the mark sends 14 items, and leaves 5 to the clerk",
          [n for n, state in enumerate(states, 1) if state == MANUAL] == RESTRICTED
          and len(w.files("E")) == states.count(SENT) == 14, states)
    w.register("F", PDF.ljust(LIMIT, b"\n"))
    check("so it does a file that is one byte too large", w.settled("F")[15:17] == [SENT, MANUAL])


def wrong_mappings(w):
    wrong = {"elements": {"principle": "x"}, "party_fields": {"phone": w.mapping["fields"]["name"]},
             "update_path": "update", "slots": {"complaint": 1}, "formats": ["pdf"],
             "file_bytes": "20 MB", "restricted": True, "events": {"X": {"paper_name": "传票"}}}
    w.write_mapping(**wrong)
    done = run("check-config", w.config)
    check("check-config names each wrong key", done.returncode != 0
          and all(f"json: {key}" in done.stdout + done.stderr for key in wrong), done)


def main():
    with CourtPlatform() as chain:
        world = CaseFileSetup(chain, int(sys.argv[1]) if len(sys.argv) > 1 else 2)
        for part in (whole_file, values, papers, failing, restored, other_mappings,
                     wrong_mappings):
            part(world)
    check.finish()


if __name__ == "__main__":
    main()
