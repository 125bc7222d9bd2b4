#!/usr/bin/env python3
"""A case's file list, its download and the clerk's confirmation, with a case system that takes no
files. All people are invented."""
import io
import json
import re
import zipfile
from datetime import datetime
from urllib.parse import unquote

from support.consortium import Checks, free_ports
from support.court.court_client import (
    COURT, ROOT, CourtPlatform, build_filing, evidence_item, record_contract, sm3)
from support.court.court_commands import (
    CourtCommands, SandboxCaseSystem, configure_case_system, filing_status)
from support.court.court_restore import CourtPageClient
from support.court.docket_form import enter_step
from support.court.registered_suit import ELEMENTS, KEEPER, PARTICIPANTS, SHOP, date_in_days
from support.defendant_portal import DefendantPortal
from support.documents.minimal_files import jpeg, pdf
from support.waiting import until

RESTRICTED = "不得送达被告/"
DOCUMENTS = {"element_table": "案件要素表.pdf", "complaint": "02_民事起诉状.pdf",
             "interest_table": "利息计算表.pdf", "calculation": "本息计算书.pdf",
             "evidence_list": "证据清单.pdf", "preservation_request": "财产保全申请书.pdf"}
FORMULA = '=HYPERLINK("x")'
MARK_TASK = "在办案系统中标记不得送达被告的材料"
YEAR_MS = 365 * 24 * 3600 * 1000
check = Checks()


class Court:
    def __init__(self, chain):
        self.chain, self.page, self.port = chain, DefendantPortal(chain), free_ports(1)
        self.cases = SandboxCaseSystem(chain, 1)
        configure_case_system(chain, court_step_s=0)
        self.configure()
        chain.start_all()
        self.filer = chain.start_platform()
        self.desk = CourtCommands(chain)
        self.desk.add_account("second", COURT, "clerk")
        self.desk.add_account("head", COURT, "supervisor")
        self.supervisor = CourtPageClient(self.port, "head")
        self.clerk, self.judge, self.second, self.other = (
            CourtPageClient(self.port, name) for name in ("clerk", "judge", "second", "other"))
        self.certificate, self.contract = record_contract(chain)
        self.put(self.certificate)

    def configure(self):
        """The mapping has no file_path, and the rules ask for no identity paper."""
        place = self.chain.place
        mapping = json.loads((ROOT / "data/court/case-system-2012.json").read_bytes())
        mapping.pop("file_path", None)
        (place / "mapping.json").write_text(json.dumps(mapping), "utf-8")
        rules = json.loads((ROOT / "data/court/policy-1.json").read_bytes())
        rules["kinds"][0]["slots"] = rules["kinds"][0]["slots"][:1]
        (place / "rules").mkdir()
        (place / "rules/1.json").write_text(json.dumps(rules), "utf-8")
        config = re.sub("case_system: .*", "case_system: mapping.json",
                        (place / "platform.yaml").read_text("utf-8"))
        (place / "platform.yaml").write_text(
            f"{config}policies: rules\npages_port: {self.port}\n", "utf-8")

    def put(self, content):
        self.filer.put(content)
        return content

    def document(self, slot, name):
        return {"slot": slot, "name": name, "sm3": sm3(self.put(pdf(f"{slot} {name.encode()}")))}

    def exhibit(self, number, name, content=None, certificate=None):
        return {**evidence_item(number, self.put(content or jpeg(f"{number}{name}")), certificate),
                "name": name}

    def file(self, line):
        [result] = self.filer.post(line)
        assert "status" in result, result

    def file_later(self, reference, kind, **members):
        self.file({"reference": reference, "kind": kind, "court": COURT, "about": "S", **members})

    def register(self, reference):
        assert self.desk.act("clerk", "accept", reference) != 1
        return until(lambda: filing_status(self.filer, reference).get("case_number"))

    def files(self, reference="S"):
        return until(lambda: self.clerk.call("GET", f"cases/ccb.sd/{reference}/files")[1],
                     lambda got: got["stage"] != "growing")

    def items_from(self, number):
        return [(i["name"], i["is_restricted"]) for i in self.files()["items"][number - 1:]]

    def enter(self, who, step, scan=None):
        enter_step(who, "cases/ccb.sd/S", step, scan)

    def post(self, who, path, body, scan=None):
        answer = who.call("POST", f"cases/ccb.sd/S/{path}", body,
                          scan and {"paper/1": ("scan.pdf", scan)})
        assert answer[0] == 200, answer

    def prepare(self, scope, *references, who=None):
        cases = [{"organisation": "ccb.sd", "reference": r} for r in references]
        return (who or self.clerk).call("POST", "downloads", {"cases": cases, "scope": scope})

    def download(self, scope, *references):
        prepared = self.prepare(scope, *references)[1]
        answer = self.clerk.send_request("GET", f"downloads/{prepared['id']}")
        assert prepared["name"] in unquote(answer.headers["Content-Disposition"])
        return f"downloads/{prepared['id']}", zipfile.ZipFile(io.BytesIO(answer.body))

    def tasks(self, who, task="导入办案系统"):
        rows = who.call("GET", "cases")[1]["decide"]["rows"]
        return {row["reference"]: row.get("on") for row in rows
                if row["next"] == task}

    def overdue_imports(self):
        rows = self.supervisor.call("GET", "late?kind=unimported")[1]["list"]
        return [row["reference"] for row in rows]


def xml_of(workbook):
    inner = zipfile.ZipFile(io.BytesIO(workbook))
    return "".join(inner.read(name).decode() for name in inner.namelist() if name.startswith("xl/"))


def file_suit(court):
    """It has 7 documents and 9 items of evidence, once a supplement has replaced one of each."""
    documents = [court.document(slot, name) for slot, name in DOCUMENTS.items()]
    names = ["借据", "宋海涛身份证", "罗春燕身份证", "模糊的照片", 'a/b:c*?"<>|\\', "长" * 150,
             FORMULA, "催收函.JPEG"]
    evidence = [court.exhibit(number, name) for number, name in enumerate(names, 2)]
    court.file(build_filing(
        "S", participants=PARTICIPANTS, elements={**ELEMENTS, "other_claims": FORMULA},
        documents=[*documents, court.document("calculation", "费用计算书.pdf")],
        evidence=[*evidence, court.exhibit(1, "借款合同", court.contract, court.certificate)]))
    assert court.desk.act("clerk", "supplement", "S", "--reason", "evidence_unreadable") != 1
    court.file_later("S-1", "supplement", evidence=[court.exhibit(5, "照片")],
                     documents=[court.document("interest_table", "新利息计算表.pdf")])
    check("a suit without a number has no file", court.files()["stage"] == "unnumbered"
          and court.prepare("all", "S")[0] == 409)
    return court.register("S")


def check_task_is_ready(court):
    """No filing can be decrypted, so only a row that was built in advance serves. The job has
    finished with the new list once it has taken up a further change."""
    sql = court.chain.databases["court"].sql
    for further in 0, 1:
        sql("UPDATE file_list SET changes = changes + ?", further)
        until(lambda: sql("SELECT 1 FROM file_list WHERE listed = changes"))
    lines = sql("SELECT line, id FROM filed")
    sql("UPDATE filed SET line = ?", b"unreadable")
    answer = court.clerk.call("GET", "imports")
    for line in lines:
        sql("UPDATE filed SET line = ? WHERE id = ?", *line)
    check("the task is built before a clerk asks for it",
          answer[0] == 200 and answer[1]["total"] == 1, answer)


def check_first_items(court):
    listed = court.files()
    names = [i["name"] for i in listed["items"]]
    check("19 items in order, with safe names and without the replaced files", names == [
        "001_民事起诉状.pdf", "002_案件要素表.pdf", "003_新利息计算表.pdf", "004_本息计算书.pdf",
        "005_证据清单.pdf", "006_财产保全申请书.pdf", "007_费用计算书.pdf", "008_借款合同.pdf",
        "009_借据.jpg", "010_宋海涛身份证.jpg", "011_罗春燕身份证.jpg", "012_照片.jpg",
        "013_a_b_c_______.jpg", f"014_{'长' * 82}.jpg", "015_=HYPERLINK(_x_).jpg",
        "016_催收函.JPEG", "017_收件回执.pdf", "018_证据核验报告.pdf", "019_存证证书.zip"], names)
    check("five are restricted, and all are manual",
          [i["number"] for i in listed["items"] if i["is_restricted"]] == [6, 10, 11, 17, 19]
          and {i["state"] for i in listed["items"]} == {"manual"}, listed)
    check("the clerk has the task, and the judge has none", listed["import_by"] > date_in_days(0)
          and court.tasks(court.clerk) == {"S": listed["import_by"]}
          and not court.tasks(court.judge))
    overdue = court.overdue_imports()
    before_holiday = int(datetime.fromisoformat("2026-09-30T16:00+08:00").timestamp() * 1000)
    court.chain.databases["court"].sql(f"UPDATE file_item SET manual_ms = {before_holiday}")
    check("it is due on the next working day", court.tasks(court.clerk) == {"S": "2026-10-08"})
    court.chain.databases["court"].sql(f"UPDATE file_item SET manual_ms = manual_ms - {YEAR_MS}")
    check("a supervisor sees it once it is overdue",
          not overdue and court.overdue_imports() == ["S"], overdue)
    court.desk.add_account("neighbour", "鲁9903", "supervisor")
    check("but not the supervisor of another court",
          CourtPageClient(court.port,
                          "neighbour").call("GET", "late?kind=unimported")[1]["total"] == 0)
    return listed["items"]


def check_zip(court, items):
    path, archive = court.download("all", "S")
    names = archive.namelist()
    check("the ZIP has 21 files, 6 of them in the restricted folder", len(names) == 21
          and sum(name.startswith(RESTRICTED) for name in names) == 6 and archive.testzip() is None
          and all(one.flag_bits & 0x800 for one in archive.infolist()), names)
    check("each file is unchanged", all(
        sm3(archive.read(RESTRICTED * i["is_restricted"] + i["name"])) == i["sm3"] for i in items))
    certificates = zipfile.ZipFile(io.BytesIO(archive.read(RESTRICTED + items[18]["name"])))
    check("so is the certificate", certificates.read("证据1.gzcert") == court.certificate)
    index, values = (xml_of(archive.read(name))
                     for name in ("目录.xlsx", RESTRICTED + "当事人和要素.xlsx"))
    check("the index has every hash and no identity number",
          all(i["sm3"] in index for i in items) and SHOP not in index)
    check("it names the application for preservation, and says that no defendant may get it",
          items[5]["name"] in index and "本目录不得送达被告" in index)
    check("the values are text", all(text in values for text in (
        SHOP, "宋海涛", "尚欠本金（元） 第 2 项", "=HYPERLINK(")) and "<f>" not in values + index
          and "<v>500000" not in values)
    check("a download changes no state", court.files()["items"] == items)
    return path


def check_defendants_papers(court, number):
    court.enter(court.clerk, {"code": "served", "on": date_in_days(0), "party": 2})
    keeper = court.page.sign_in_defendant(number, KEEPER, [SHOP])
    answer = keeper.submit("answer", answer={"remarks": "已还两万元"})[1]["number"]
    offer = keeper.submit("propose", months=12, monthly="20,000")[1]["number"]
    check("a paper that is only received is no item", not court.items_from(20))
    for paper in answer, offer:
        court.post(court.clerk, "defendants/2", {"act": "forward", "paper": paper})
    added = court.files()["items"][19:]
    check("the forwarded answer is item 20, and the offer is restricted",
          [(i["submitter"], i["is_restricted"]) for i in added] == [
              ("恒润五金店", False), ("恒润五金店", True)] and added[0]["name"] == "020_答辩状.pdf",
          added)
    court.post(court.clerk, "defendants/2", {"act": "share", "paper": answer, "is_shared": False})
    check("a paper that the clerk withholds becomes restricted", court.items_from(20)[0][1])


def check_confirmation(court, path):
    unfetched = court.prepare("open", "S")[1]["id"]
    check("only its clerk confirms a download, once he has fetched it", [
        court.judge.call("POST", f"{path}/imported")[0], court.second.call("GET", path)[0],
        court.second.call("POST", f"{path}/imported")[0],
        court.clerk.call("POST", f"downloads/{unfetched}/imported")[0],
        court.prepare("all", "S", who=court.other)[0]] == [403, 404, 404, 409, 404])
    check("it waits in his list", [f"downloads/{one['id']}" for one in court.clerk.call(
        "GET", "imports")[1]["downloads"]] == [path])
    done = [court.clerk.call("POST", f"{path}/imported")[1]["files"] for _ in range(2)]
    check("已导入 covers exactly the items of the download", done == [19, 0]
          and [i["state"] for i in court.files()["items"]] == ["imported"] * 19 + ["manual"] * 2)
    path, archive = court.download("open", "S")
    court.clerk.call("POST", f"{path}/imported")
    check("the next download has the rest, and ends the task", len(archive.namelist()) == 4
          and not court.tasks(court.clerk) and court.prepare("open", "S")[0] == 409
          and not court.overdue_imports())
    check("both acts are in the audit log", until(lambda: all(
        reason in str(court.chain.databases["court"].sql("SELECT json FROM audit_line"))
        for reason in ("下载卷宗", "卷宗已导入办案系统"))))


def check_later_items(court):
    listing = court.document("evidence_list", "补充证据清单.pdf")
    court.file_later("S-2", "evidence", documents=[listing], evidence=[court.exhibit(10, "对账单")])
    court.file_later("S-3", "preservation", amount="1.00",
                     things=[{"number": 1, "name": "账户", "kind": "deposit"}],
                     documents=[court.document("preservation_request", "保全申请.pdf")])
    ruling = court.chain.folder / "ruling.pdf"
    ruling.write_bytes(pdf("freeze"))
    court.desk.act("judge", "grant", "S-3", "--ruling", ruling)
    for text in "协助冻结通知书", "举证通知书":
        court.enter(court.clerk, {"code": "notice", "on": date_in_days(0), "text": text},
                   pdf(str(text.encode())))
    check("later papers are appended, and all of a preservation are restricted",
          court.items_from(22) == [
              ("022_补充证据清单.pdf", False), ("023_对账单.jpg", False),
              ("024_收件回执（补充证据）.pdf", True), ("025_证据核验报告（补充证据）.pdf", False),
              ("026_保全申请.pdf", True), ("027_收件回执（财产保全）.pdf", True),
              ("028_裁定书.pdf", True), ("029_协助冻结通知书.pdf", True),
              ("030_举证通知书.pdf", False)], court.items_from(22))
    court.enter(court.judge, {"code": "decision", "on": date_in_days(0),
                                       "result": "ruling"}, pdf("a ruling of another case"))
    check("a judge's upload is appended", court.items_from(31) == [("031_民事裁定书.pdf", False)])
    place = len(filing_status(court.filer, "S")["docket"])
    court.enter(court.judge, {"code": "struck", "entry": place, "text": "传错了"})
    check("a struck paper keeps its number, and is not downloaded",
          court.files()["items"][30]["is_struck"]
          and not any("031_" in name for name in court.download("all", "S")[1].namelist()))
    check("the case system's own notice is no item", len(court.files()["items"]) == 31 and any(
        e["by"] == "case_system" and "files" in e
        for e in filing_status(court.filer, "S")["docket"]))


def check_changed_marks(court, number):
    """The clerk imports an exhibit and the plaintiff's opinion on it, and then withholds it."""
    keeper = court.page.sign_in_defendant(number, KEEPER, [SHOP])
    exhibit = keeper.submit("hand_in", jpeg("receipt"), name="收条", text="已还款")[1]["number"]
    court.post(court.clerk, "defendants/2", {"act": "forward", "paper": exhibit})
    stances = dict.fromkeys(("authenticity", "legality", "relevance"), "admitted")
    court.file_later("S-5", "evidence_opinion",
                     responses=[{"party": 2, "paper": exhibit, **stances}],
                     documents=[court.document("evidence_opinion", "质证意见.pdf")])
    first = len(court.files()["items"]) - 2
    before = [mark for _, mark in court.items_from(first)]
    court.clerk.call("POST", f"{court.download('open', 'S')[0]}/imported")
    court.post(court.clerk, "defendants/2", {"act": "share", "paper": exhibit, "is_shared": False})
    check("an opinion on a withheld exhibit is restricted too", before == [False, False, True]
          and all(mark for _, mark in court.items_from(first)), court.items_from(first))
    path = "cases/ccb.sd/S/case-system"
    unmarked = [one["number"] for one in court.clerk.call("GET", path)[1].get("unmarked", [])]
    check("the clerk has to mark both in the case system", unmarked == [first, first + 1]
          and "S" in court.tasks(court.clerk, MARK_TASK), unmarked)
    tries = [who.call("POST", path, {"act": "marked", "item": n})[0] for who, n in (
        (court.other, first), (court.clerk, first), (court.clerk, first), (court.clerk, first + 1))]
    check("he confirms each once, which ends the task", tries == [404, 200, 409, 200]
          and not court.tasks(court.clerk, MARK_TASK), tries)
    court.enter(court.clerk,
               {"code": "notice", "on": date_in_days(0), "text": "被告的和解方案"}, pdf("offer"))
    court.enter(court.clerk, {"code": "served", "on": date_in_days(0), "party": 3},
               pdf("proof"))
    check("an offer and a proof of service that staff upload are restricted",
          [mark for _, mark in court.items_from(first + 3)] == [True, True])


def check_two_papers_in_a_slot(court):
    court.file(build_filing("U", documents=[
        court.document("complaint", "起诉状"), court.document("calculation", "本息"),
        court.document("calculation", "费用")]))
    assert court.desk.act("clerk", "supplement", "U", "--reason", "evidence_unreadable") != 1
    newer = {**court.document("calculation", "新的费用"), "name": "费用"}
    court.file({"reference": "U-1", "kind": "supplement", "court": COURT, "about": "U",
                "documents": [newer]})
    court.register("U")
    items = court.files("U")["items"]
    check("a supplement replaces only its namesake among the papers of a slot",
          [i["name"] for i in items[1:3]] == ["002_本息.pdf", "003_费用.pdf"]
          and items[2]["sm3"] == newer["sm3"], items)


def check_many_cases(court, number):
    court.file(build_filing("T", documents=[court.document("complaint", "起诉状")]))
    second = court.register("T")
    court.files("T")

    def forget_list():
        """A background update that is still under way makes the list again."""
        for table in "file_item", "file_list":
            court.chain.databases["court"].sql(f"DELETE FROM {table} WHERE filed_id = "
                                               "(SELECT id FROM filed WHERE reference = 'T')")
        return court.files("T")["stage"] == "unmade"

    until(forget_list)
    names = [i["name"] for i in court.clerk.call("POST", "cases/ccb.sd/T/files")[1]["items"]]
    check("a case of an earlier release gets its list when a clerk asks",
          names == ["001_起诉状.pdf", "002_收件回执.pdf"], names)
    path, archive = court.download("open", "S", "T", "S")
    check("several cases have a folder each",
          {name.split("/")[0] for name in archive.namelist()} == {number, second}
          and f"{second}/目录.xlsx" in archive.namelist(), archive.namelist())
    check("an order of no case, of 51, or without a scope is refused",
          {court.prepare(*order)[0] for order in (["all"], ["all", *"S" * 51], ["", "S"])} == {400})
    moved = court.clerk.call("POST", "filings/ccb.sd/T/corrections",
                             {"court": "鲁9903", "text": "不属于本院管辖"})
    check("a transferred case takes its task along, and leaves the download", moved[0] == 200
          and list(court.tasks(court.other)) == ["T"] and court.clerk.call("GET", path)[0] == 404
          and court.clerk.call("POST", f"{path}/imported")[1] == {"files": 9, "moved": 1}, moved)


def check_new_report(court):
    """Two courts cosign a record while the witness of the platform's court is down."""
    chain = court.chain
    chain.kill("court-high")
    known = {path.stem for path in chain.certificates().glob("*.gzcert")}
    chain.submit(chain.batch(part=2, loans=1)[0])
    folder = chain.certificates()
    original = next(p for p in (folder / "files").rglob("*.pdf") if p.parent.name not in known)
    certificate = court.put((folder / f"{original.parent.name}.gzcert").read_bytes())
    court.file_later("S-4", "evidence", documents=[court.document("evidence_list", "清单.pdf")],
                     evidence=[court.exhibit(11, "合同", original.read_bytes(), certificate)])
    before = court.files()["items"]
    chain.start("court-high")
    until(lambda: filing_status(court.filer, "S-4")["evidence"][0]["result"] != "pending")
    [report] = court.files()["items"][len(before):]
    check("a pending result that is resolved adds a new report",
          report["slot"] == before[-1]["slot"] == "report" and report["sm3"] != before[-1]["sm3"])


def main():
    with CourtPlatform() as chain:
        court = Court(chain)
        number = file_suit(court)
        check_task_is_ready(court)
        path = check_zip(court, check_first_items(court))
        check_defendants_papers(court, number)
        check_confirmation(court, path)
        check_later_items(court)
        check_many_cases(court, number)
        check_changed_marks(court, number)
        check_two_papers_in_a_slot(court)
        check_new_report(court)
    check.finish()


if __name__ == "__main__":
    main()
