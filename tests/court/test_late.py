#!/usr/bin/env python3
"""A loan of half a year ago whose records are all fixed today goes from the bank to the courts'
platform: list, certificates, status and report say so. The gate counts the records beneath a paper
only if they are those that the paper cites. A contract that is too large goes as a smaller copy."""
import base64
import copy
import json
import subprocess
import time

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, count, run
from support.court.court_client import PDF, CourtPlatform, build_filing, sm3
from support.court.court_commands import CourtCommands
from support.court.court_commands import connect_bank_to_platform
from support.court.court_restore import CourtPageClient
from support.page_client import PageClient
from support.waiting import until

from large_scans import LargeScans

REPAYMENTS, ACCOUNT = 110, "6200990120000706521"
check = Checks()


def repay_often(chain, contract):
    """More repayments than a paper can cite by number; an account and a sum are corrected."""
    model = min(chain.folder.glob("overdue/*/repayment_*.txt"))
    head, *rows = model.read_text(encoding="gb18030").splitlines()
    row = dict(zip(head.split("|"), next(r for r in rows if contract in r).split("|"), strict=True))
    row |= {"还本金额": "0.00", "还息金额": "0.01"}
    many = ["|".join((row | {"事件编号": f"R-{i}", "核心交易流水号": f"HY{i}"}).values())
            for i in range(REPAYMENTS)]
    now = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(time.time() + 8 * 3600))
    corrections = ["事件编号|合同编号|原事件编号|字段|更正后内容|原因|更正时间",
                   f"K-1|{contract}|R-1|付款账号|{ACCOUNT}|录入有误|{now}",
                   f"K-2|{contract}|R-2|还息金额|0.02|录入有误|{now}"]
    for name, lines in (("repayment", [head, *many]), ("correction", corrections)):
        path = chain.folder / model.name.replace("repayment", name).replace("_18", "_77")
        path.write_text("\n".join(lines) + "\n", encoding="gb18030")
        assert count(chain.submit(path), "accepted") == len(lines) - 1


def text_of(pdf):
    text = subprocess.run(["pdftotext", "-raw", "-", "-"], input=pdf, capture_output=True,
                          check=True).stdout.decode()
    return "".join(text.split())


def disclosed(certificate):
    rows = (base64.urlsafe_b64decode(d + "==") for d in json.loads(certificate)["disclosures"])
    return {name: value for _, name, value in map(json.loads, rows)}


def file_suit(desk, filer, reference):
    """(status, line) as the court has them."""
    assert desk.ask("feng", "approve", reference, "--confirm")[0] == 0
    until(lambda: desk.ask("yu", "file", reference)[0] == 0)  # once it has read the court's rules
    status = until(lambda: filer.get(f"/v1/filings/{reference}"), lambda got: got[0] == 200
                   and all(e["result"] != "pending" for e in got[2]["evidence"]))[2]
    return status, json.loads(content_of(filer, status["sm3"]))


def content_of(filer, digest):
    content = filer.get(f"/v1/files/{digest}")[2]
    return content if isinstance(content, bytes) else json.dumps(content).encode()


def report_of(filer, status):
    entry = [e for e in status["docket"] if e["code"] == "verified"][-1]
    return content_of(filer, entry["files"][0]["sm3"]).decode()


def named(line, word):
    return next(e for e in line["evidence"] if word in e["name"])


def what_is_disclosed(filer, line):
    contract = disclosed(content_of(filer, named(line, "借款合同")["certificate"]))
    check("a contract's certificate has the six facts, and what speaks for it", set(contract) >= {
        "occurred_at", "contract_no", "file/1", "amount", "rate", "term.end", "borrower.name",
        "source_system", "storage", "signature.result"}, list(contract))
    digests = {d for e in line["evidence"] for d in e.get("records", [])}
    records = [disclosed(content_of(filer, d)) for d in digests]
    check("records come with their days and sums, without files",
          any("balance" in r for r in records)
          and all("occurred_at" in r and "file/1" not in r for r in records), records)
    items = [disclosed(content_of(filer, e["certificate"])) for e in line["evidence"]]
    names = {name for fields in records + items for name in fields}
    check("no account, device or address of a network is disclosed",
          not [n for n in names if "account" in n or "device" in n or n in ("ip", "target")], names)
    check("a corrected sum goes with its record, a corrected account does not",
          [r["value"] for r in records if "value" in r] == ["0.02"] and ACCOUNT not in str(records))
    check("more records than numbers fit are all there",
          len(named(line, "还款明细")["records"]) > REPAYMENTS)


def what_is_said(filer, status, line):
    fixings = [e["fixing"] for e in status["evidence"]]
    check("the court finds each item late", all(e["result"] == "late" for e in status["evidence"])
          and all(f["is_late"] and f["tone"] == "warn" for f in fixings), status["evidence"])
    made = [e for e, f in zip(line["evidence"], fixings, strict=True) if "basis" in f]
    check("each paper made for the suit says so, and brings its records", len(made) >= 4 and all(
        e["records"] and "为起诉制作" in text_of(content_of(filer, e["sm3"])) for e in made), made)
    report = report_of(filer, status)
    first = report.split("\n")[2]
    check("the report begins with what a judge has to know",
          f"{len(fixings)} 份证据存证明显延迟" in first and "无法证明" in first, report[:600])
    check("and has the factors that were recorded",
          "来源系统：" in report and "证书未披露" not in report, report[:2000])
    listed = text_of(content_of(filer, next(d["sm3"] for d in line["documents"]
                                            if d["slot"] == "evidence_list")))
    words = fixings[named(line, "借款合同")["number"] - 1]["short"]
    check("the bank's list has the court's words, and says whose check it is", words in report
          and "".join(words.split()) in listed and "原告自己核验" in listed, listed)
    check("never says 「当日存证」: a contract of half a year ago that was fixed today",
          "当日存证" not in report + listed + json.dumps(status, ensure_ascii=False))
    check("never says 「原始记录当日存证」: papers of today over records that were fixed today",
          all(f["short"] == "原始记录存在延迟存证" for f in fixings if "basis" in f), fixings)


def other_records(filer, line):
    """The same paper, with other records than it cites."""
    paper = named(line, "借据")
    records = paper["records"]
    foreign = next(d for d in named(line, "利息计算表")["records"] if d not in records)
    broken = content_of(filer, records[0]).replace(b"\\n", b"\\nx", 3)
    filer.put(broken)
    bare = {k: v for k, v in paper.items() if k != "records"}
    lists = [records[1:], [records[1], *records[1:]], [foreign, *records[1:]], [*records, foreign],
             [sm3(broken), *records[1:]]]
    items = [bare, *({**paper, "records": r} for r in lists)]
    answer = filer.post(build_filing("L1", evidence=[{**e, "number": i + 1}
                                                     for i, e in enumerate(items)]))[0]
    found = answer["status"]["evidence"]
    check("none, one less, one twice, another, one more: the basis is not checked",
          [e["fixing"]["short"] for e in found[:5]] == ["原始记录未核对"] * 5, found)
    check("a record that does not verify fails its paper", found[5]["result"] == "invalid"
          and [e["pointer"] for e in answer["errors"] if e["code"] == "evidence"]
          == ["/evidence/5"], answer)
    check("never says 「存证后均未改动」: a record beneath one paper is altered",
          "存证后均未改动" not in report_of(filer, answer["status"]))
    wrong = [{**paper, "number": 1, "records": []},
             {**paper, "number": 2, "records": [records[0], "x", "0" * 64]}]
    errors = filer.check(build_filing("L2", evidence=wrong))[0]["errors"]
    check("each defect of a list is named", {(e["pointer"], e["code"]) for e in errors} == {
        ("/evidence/0/records", "format"), ("/evidence/1/records/1", "format"),
        ("/evidence/1/records/2", "file_missing")}, errors)


def other_files(chain, filer, line, status):
    """The contract without its day, without its certificate, and altered."""
    contract = copy.deepcopy(named(line, "借款合同"))
    path = chain.folder / "bare.gzcert"
    run("certificate", "--socket", chain.socket, "--disclose", "file/1", "-o", path,
        status["evidence"][contract["number"] - 1]["id"])
    altered = content_of(filer, contract["sm3"]) + b"\n"
    filer.put(path.read_bytes())
    filer.put(altered)
    bare = {**contract, "number": 1, "certificate": sm3(path.read_bytes())}
    silent = filer.post(build_filing("L3", evidence=[bare]))[0]["status"]
    report = report_of(filer, silent)
    check("never says 「一致」: alone, where the certificate withholds the day",
          "结论：一致；发生时间未载明" in report and "当日存证" not in report
          and silent["evidence"][0]["fixing"]["tone"] == "warn", report)
    uncertified = {k: v for k, v in contract.items() if k != "certificate"}
    for reference, item, says in (("L4", uncertified, "未附证书"),
                                  ("L5", {**contract, "sm3": sm3(altered)}, "存证的是另一份文件")):
        report = report_of(filer, filer.post(build_filing(reference, evidence=[item]))[0]["status"])
        check("never says 「存证后均未改动」: an item without a certificate, an altered one",
              says in report and "存证后均未改动" not in report and "不晚于" not in report,
              report)
    return path


def smaller_copy(desk, filer, court, scans):
    check("a file that no court takes is told when it is recorded, and no other",
          scans.notices.count("court_size") == 2, scans.notices)
    drafted = desk.ask("yu", "draft", scans.contracts[0])[1]["drafts"][0]
    said = [f["words"] for f in drafted["findings"] if f["code"] == "copy"]
    reference = drafted["reference"]
    check("and when the suit is drafted, for the reviewer too",
          len(said) == 1 and "22 MB" in said[0] and "20 MB" in said[0] and "copy" in
          [f["code"] for f in desk.ask("feng", "show", reference)[1]["findings"]], drafted)
    status, line = file_suit(desk, filer, reference)
    item = named(line, "借款合同")
    found, pdf = status["evidence"][item["number"] - 1], content_of(filer, item["sm3"])
    own = disclosed(content_of(filer, item["certificate"]))
    rows = run("find", "--socket", desk.chain.socket, "--contract", scans.contracts[0], "--json")
    original = next(r for r in map(json.loads, rows.stdout.splitlines())
                    if r["kind"] == "loan.contract")
    check("the court takes a copy, whose certificate names the original",
          status["state"] == "received" and original["id"] == own["records"]
          and found["fixing"]["basis"]["checked"], (found, own, original))
    check("list, certificate and first page say that it is no original",
          all("不是原件" in text for text in (item["name"], own["title"], text_of(pdf)))
          and sm3(scans.files[0]) in text_of(pdf), (item, own, text_of(pdf)))
    pictures = subprocess.run(["pdfimages", "-list", "-"], input=pdf, capture_output=True,
                              check=True).stdout
    check("it has each page", pictures.count(b"jpeg") == 2, pictures)
    court.add_account("second", line["court"], "clerk")
    checks = court.act("second", "show", reference)["checks"]
    check("the complaint is still compared with the contract's own record",
          any(c["result"] == "matches" and c["at"] == "/elements/contract_number" for c in checks),
          checks)


def no_copy(desk, filer, contract):
    drafted = desk.ask("yu", "draft", contract)[1]["drafts"][0]
    said = [f["words"] for f in drafted["findings"] if f["code"] == "too_large"]
    check("where no copy can be made, the draft names the counter",
          len(said) == 1 and "立案窗口" in said[0], drafted)
    desk.ask("feng", "approve", drafted["reference"], "--confirm")
    status, said = desk.ask("yu", "file", drafted["reference"])
    check("and nothing is sent", status == 1 and "立案窗口" in str(said)
          and filer.get(f"/v1/filings/{drafted['reference']}")[0] == 404, said)


def hints_follow(court, filer, clerk, line):
    """A suit's row changes with another suit, though lists keep what they have made."""
    def is_second():
        row = clerk.ask("GET", "inbox?q=TWIN")[1]["filings"][0]
        return any("重复起诉" in hint["text"] for hint in row["hints"])
    filer.post({**line, "reference": "TWIN", "subject": ["another name"]})
    check("a second suit about the loan is marked in the list", until(is_second))
    ruling = court.chain.folder / "ruling.pdf"
    ruling.write_bytes(PDF)
    court.act("judge", "refuse", line["reference"], "--ruling", ruling)
    check("until the first one has ended", not is_second())


def looked_up(chain, port, certificate):
    """The platform was started after the record was fixed, and after later checkpoints."""
    said = json.loads(run("verify", "--policy", chain.chain / "policy", "--json",
                          certificate).stdout)
    path = f"entries?fingerprint={said['entry']['fingerprint']}"

    def place():
        return until(lambda: PageClient(port, "open").call("GET", path)[1]["entries"])[0]

    first = place()
    check("the court's page has the time of the certificate", first["is_first"]
          and first["time"] <= said["proven_time"] + 1, (first, said["proven_time"]))
    chain.kill("bank")
    alone = place()
    check("while the log is away the page still has that time", alone["time"] == first["time"],
          (alone, first))
    ends_its_checkpoint = said["position"]["size"] == alone["index"] + 1
    check("but it calls it the first only if no earlier checkpoint can exist",
          alone["is_first"] == ends_its_checkpoint, (alone, said["position"]))


def main():
    with CourtPlatform() as chain:
        desk = CaseCommands(chain)
        port = connect_bank_to_platform(chain, desk)
        scans = LargeScans(chain.submit)
        chain.submit = scans.submit
        desk.set_up()
        chain.submit = scans.send
        contract = next(loan["contract_no"] for loan in desk.ask("yu", "list")[1]["loans"]
                        if loan["contract_no"] not in scans.contracts)
        repay_often(chain, contract)
        time.sleep(2)  # checkpoints have whole seconds, and the drafts' has to be a later one
        reference = desk.ask("yu", "draft", contract)[1]["drafts"][0]["reference"]
        filer = chain.start_platform()
        status, line = file_suit(desk, filer, reference)
        what_is_disclosed(filer, line)
        what_is_said(filer, status, line)
        other_records(filer, line)
        court = CourtCommands(chain, line["court"])
        hints_follow(court, filer, CourtPageClient(port, "clerk"), line)
        smaller_copy(desk, filer, court, scans)
        no_copy(desk, filer, scans.contracts[1])
        looked_up(chain, port, other_files(chain, filer, line, status))
    check.finish()


if __name__ == "__main__":
    main()
