#!/usr/bin/env python3
"""Scanned papers that a robot brings: one that agrees with its loan becomes a record by itself, the
others wait for staff, who correct, confirm or put aside. The bank has the kinds that released
versions have left. Skipped where the models are not installed (tools/install-recognition.sh)."""
import base64
import io
import json
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

from PIL import Image, ImageDraw

from support.bank.bank_pages import PASSWORD, READ_S, BankPageClient
from support.consortium import (PROGRAM, ROOT, SKIPPED, Checks, Consortium, free_ports, run)
from support.evidence_client import Api
from support.loans.generated_loans import write_overdue_loans
from support.local_socket import UnixHttpConnection
from support.waiting import is_listening, until

import suit_facts

SYSTEMS = {"loan-ledger": "信贷台账", "image-archive": "影像平台", "customer": "客户系统"}
STRUCK = "guarantor-id-back.jpg"  # the file in whose place a loan gets a damaged licence
RELEASES = ["f311646", "48cc470"]


class Robot:
    """Takes its work from the bank as every robot does, and has no browser."""

    def __init__(self, path):
        self.path, self.lease = path, 0

    def call(self, act, **more):
        connection = UnixHttpConnection(self.path)
        said = {"act": act, "robot": "r", "lease": self.lease, **more}
        connection.request("POST", "/control/robots", json.dumps(said),
                           {"Content-Type": "application/json"})
        answer = connection.getresponse()
        body = json.loads(answer.read() or "{}")
        assert answer.status == 200, (act, body)
        return body

    def bring(self, number, files):
        self.call("collect", user="yu", password=PASSWORD, contracts=[number])
        while task := self.call("lease", browser="1", version="1").get("task"):
            self.lease = task["lease"]
            values = {"合同": {"合同编号": number}}
            if task["flow"] == "image-archive":
                values = {"影像": [{"名称": name, "编号": self.call(
                    "file", task=task["id"], kind="download", name=name,
                    content=base64.b64encode(content).decode())["number"]}
                    for name, content in files.items()]}
            self.call("end", task=task["id"], outcome="done", steps=[],
                      result={"values": values, "readings": [], "unknown": []})


def install_kinds(chain, release):
    shutil.rmtree(chain.chain / "bank/kinds")
    shutil.copytree(ROOT / "tests/released" / release / "kinds", chain.chain / "bank/kinds")


def set_up(chain, port):
    settings = chain.folder / "suits.json"
    facts = {"branches": suit_facts.branches(), "texts": suit_facts.texts()}
    settings.write_text(json.dumps(facts, ensure_ascii=False), encoding="utf-8")
    config = chain.chain / "bank/config.yaml"
    with open(config, "a", encoding="utf-8") as out:
        out.write(f"suits: {settings}\npages_port: {port}\nrecognition: {chain.folder}/engine\n")
    for name, branch in (("yu", "云汀分行"), ("other", "别处支行")):
        made = subprocess.run(
            [PROGRAM, "account", "add", "--config", config, "--name", name, "--person", "于雅静",
             "--branch", branch, "--role", "officer", "--by", "test"], input=PASSWORD + "\n",
            text=True, check=False, capture_output=True)
        assert made.returncode == 0, made.stderr
    chain.start_all()
    login = chain.folder / "login"
    login.write_text("地址: http://127.0.0.1:1/\n用户: r\n", encoding="utf-8")
    login.chmod(0o600)
    for system in SYSTEMS.values():
        made = run("robot", "account", system, "r", "--by", "test", "--account", login, "--socket",
                   chain.socket)
        assert made.returncode == 0, made.stderr


def strike_licence(path):
    """A pen has slipped over the credit code."""
    licence = Image.open(str(path).replace(STRUCK, "licence.jpg"))
    for left in (560, 680):
        ImageDraw.Draw(licence).line([(left, 276), (left + 34, 238)], fill=(44, 60, 120), width=4)
    licence.save(path)


def overdue_loans(chain):
    """Loans in default with their files: {contract number: {name: path}}. A person's comes first,
    then a firm's, in whatever order a folder lists them."""
    folder = chain.folder / "overdue"
    write_overdue_loans(folder)
    for path in folder.glob(f"*/files/*-{STRUCK}"):
        strike_licence(path)
    loans = {}
    for day in sorted(p for p in folder.iterdir() if p.is_dir()):
        chain.submit(day)
        for card in day.glob("files/*-id-front.jpg"):
            if "guarantor" not in card.name:
                number = card.name.removesuffix("-id-front.jpg")
                loans[number] = {p.name.removeprefix(number + "-"): p
                                 for p in card.parent.glob(number + "-*.jpg")}
    first = [loan_with(folder, name)[0] for name in ("曹嘉懿", "恒润建材")]
    return {number: loans[number] for number in first + sorted(loans)}


def loan_with(folder, text):
    """The number of a loan whose party has this in its name, and the name."""
    for path in folder.glob("*/party_*.txt"):
        for row in path.read_text(encoding="gb18030").splitlines()[1:]:
            number, name = row.split("|")[1], row.split("|")[3]
            if text in name:
                return number, name
    sys.exit(f"no demonstration loan has {text} in its name")


def again(path, quality=90):
    """The same picture as other bytes, which no record has."""
    out = io.BytesIO()
    Image.open(path).save(out, "JPEG", quality=quality)
    return out.getvalue()


def together(*paths):
    """Several papers in one file, as scanners make it."""
    out = io.BytesIO()
    first, *others = [Image.open(path).convert("RGB") for path in paths]
    first.save(out, "TIFF", save_all=True, append_images=others, compression="jpeg")
    return out.getvalue()


def check_two_papers(pages, check, paper):
    shown = pages.ask("GET", f"recognitions/{paper['id']}")[1]
    texts = {f["name"]: f["text"] for f in shown["fields"]}
    check("a second paper in the file is told, and has fields of its own",
          paper["state"] == "open" and any("多份材料" in f["check"] for f in shown["fields"])
          and texts["地址"] != texts["地址（第2页）"], shown)
    status, said = pages.ask("POST", "recognitions/confirm",
                             {"id": paper["id"], "fields": {"地址（第2页）": "云汀市改过的地址"}})
    shown = pages.ask("GET", f"recognitions/{paper['id']}")[1]
    now = {f["name"]: f["text"] for f in shown["fields"]}
    check("correcting one leaves the other", status == 200 and now["地址"] == texts["地址"]
          and now["地址（第2页）"] == "云汀市改过的地址", said)


def without_poppler(folder):
    """Programs that are started from now on do not find pdfinfo, until the file returned goes."""
    hidden = folder / "renewed/pdfinfo"
    hidden.parent.mkdir()
    hidden.write_text("#!/bin/sh\nexit 127\n", encoding="utf-8")
    hidden.chmod(0o755)
    os.environ["PATH"] = f"{hidden.parent}:{os.environ['PATH']}"
    return hidden


def saved(picture, form):
    out = io.BytesIO()
    picture.save(out, form)
    return out.getvalue()


def wait_for_halt(pages, reason):
    return until(lambda: pages.ask("GET", "recognitions")[1],
                 lambda listed: reason in listed["halt"], seconds=READ_S)


def check_halt(chain, pages, check, number):
    """Before the engine is installed; then it is."""
    listed = wait_for_halt(pages, "find-text.onnx")
    check("why nothing is read is told", listed["reading"] > 0
          and "配置项 recognition" in listed["halt"], listed)
    check("status names the missing model", "find-text.onnx" in str(chain.status()["recognition"])
          and "扫描件无法识别" in run("status", "--socket", chain.socket).stdout)
    loans = pages.ask("GET", "suits")[1]["loans"]
    loan = next(one for one in loans if one["contract_no"] == number)
    # A thread screens the loan again.
    findings = until(lambda: [one for one in pages.ask("GET", f"loans/{loan['id']}")[1]["findings"]
                              if one["code"] != "collecting"])
    check("and drafting says what waits", any(f["code"] == "unread" for f in findings), findings)
    (chain.folder / "engine").symlink_to(Path(PROGRAM).resolve().parent / "recognition")


def check_decisions(pages, check, papers):
    other = papers["执照.jpg"]["id"]
    status, shown = pages.ask("GET", f"recognitions/{other}")
    box = next(f["box"] for f in shown["fields"] if f["name"] == "名称")
    check("its fields have their places", status == 200 and box[2] > 0 and box[3] > 0, shown)
    status, picture = pages.ask("GET", shown["pages"][0]["picture"].removeprefix("/api/"))
    check("its picture is as large as it says",
          status == 200 and Image.open(io.BytesIO(picture)).size
          == (shown["pages"][0]["width"], shown["pages"][0]["height"]))
    code = next(f["text"] for f in shown["fields"] if f["name"] == "信用代码")
    wrong = code[:-1] + ("1" if code[-1] != "1" else "2")
    status, said = pages.ask("POST", "recognitions/confirm",
                             {"id": other, "fields": {"信用代码": wrong}})
    check("a typing error is told", status == 400 and "信用代码" in said["detail"], said)
    typed = {"名称": "云汀市改过的名称", "信用代码": wrong, "成立日期": "2019年2月30日"}
    found = pages.ask("POST", "recognitions/check", {"id": other, "fields": typed})[1]
    check("all that fails its own check is named beforehand",
          [f["name"] for f in found["faults"]] == ["信用代码", "成立日期"] and found["doubt"],
          found)
    body = {"id": other, "fields": typed, "as_is": ["信用代码"]}
    status, said = pages.ask("POST", "recognitions/confirm", body)
    check("as it stands is said of each value", status == 400 and "成立日期" in said["detail"],
          said)
    typed["成立日期"] = "2019年2月28日"
    status, said = pages.ask("POST", "recognitions/confirm", body)
    check("a corrected paper becomes a record", status == 200 and said["evidence"], said)
    record = said.get("evidence", "")
    status, _ = pages.ask("POST", "recognitions/confirm", {"id": other})
    check("and only once", status == 404)
    status, _ = pages.ask("POST", "recognitions/drop",
                          {"id": papers["菜单.png"]["id"], "reason": "与案件无关"})
    states = {p["name"]: p["state"] for p in pages.ask("GET", "recognitions")[1]["recognitions"]}
    check("what no case needs is put aside",
          status == 200 and states["菜单.png"] == "dropped", states)
    return record


def fields_of(chain, record):
    """What its certificate discloses, once it is published."""
    path = chain.folder / f"{record}.gzcert"
    until(lambda: run("certificate", "--socket", chain.socket, "--all", "-o", path, record),
          lambda done: done.returncode == 0)
    return run("verify", "--policy", chain.policy, path).stdout


def check_correction(chain, pages, check, paper, right):
    """Of the licence that was confirmed with a wrong number."""
    shown = pages.ask("GET", f"recognitions/{paper}")[1]
    first, said = shown["record"], fields_of(chain, shown["record"])
    check("the record says what was confirmed against its check", "照原样确认：信用代码" in said,
          said)
    check("a confirmed paper still has its picture", pages.ask(
        "GET", shown["recorded_pages"][0]["picture"].removeprefix("/api/"))[0] == 200)
    body = {"id": paper, "record": first, "reason": "最后一位认错了", "fields": right}

    def correct(**other):
        return pages.ask("POST", "recognitions/confirm", {**body, **other})
    check("no correction without a reason or a change, nor one that still fails",
          [correct(reason=" ")[0], correct(fields={})[0], correct(fields={"名称": "又一名称"})[0]]
          == [400] * 3)
    status, said = correct()
    check("a correction is a record of its own", status == 200 and said["evidence"] != first, said)
    check("which is not made twice", correct()[0] == 409)
    said = fields_of(chain, said["evidence"])
    check("and has the reason, and no such remark",
          "最后一位认错了" in said and "照原样" not in said and first in said, said)


def found_record(chain, record):
    return json.loads(run("find", "--socket", chain.socket, "--json", "--id", record).stdout)


def correct_field(chain, number, record, field, value):
    """What was refused."""
    target = found_record(chain, record)
    status, _, answer = Api(chain).post({
        "event_number": f"C-{time.time_ns()}", "source": target["source"], "matter": number,
        "kind": "evidence.correction", "fields": {
            "contract_no": number, "corrects": target["event_number"], "field": field,
            "value": value, "reason": "已核实", "occurred_at": "2026-01-05T09:00:00+08:00"}})
    if status >= 300:
        return json.dumps(answer, ensure_ascii=False)
    fields_of(chain, answer["id"])  # it counts once the courts have signed it
    return ""


def reaches_suit(chain, pages, record, value):
    """Does the suit of its loan take this value from that record?"""
    fields_of(chain, record)
    path = f"loans/{found_record(chain, record)['matter']}/collected"
    answer = until(lambda: pages.ask("GET", path), lambda got: got[0] == 200, seconds=READ_S)
    return any(f["source"].get("record") == record and f["value"].endswith(value)
               for f in answer[1]["facts"])


def readings(chain):
    return (chain.folder / "bank.log").read_text("utf-8").count("reading a scanned paper")


def check_release(chain, pages, check, number, picture):
    """A scan and its corrections come to a loan's records, whatever kinds the bank has."""
    before, name = readings(chain), f"{number}.jpg"
    Robot(chain.socket).bring(number, {name: again(picture, quality=85)})
    paper = pages.wait_for_ocr(name)[name]
    check("what the round has read is not read again", readings(chain) == before)
    shown = pages.ask("GET", f"recognitions/{paper['id']}")[1]
    texts = {f["name"]: f["text"] for f in shown["fields"]}
    check("what a scan says reaches the suit", paper["state"] == "recorded"
          and reaches_suit(chain, pages, shown["record"], texts["地址"]), shown)
    body = {"id": paper["id"], "record": shown["record"], "reason": "漏了门牌"}
    said = pages.ask("POST", "recognitions/confirm", {**body, "fields": {"地址": "甲\n乙"}})[1]
    check("a line break is refused", "地址含有换行" in said.get("detail", ""), said)
    texts["地址"] += "；信用代码：3号"
    record = pages.ask("POST", "recognitions/confirm", {**body, "fields": texts})[1]["evidence"]
    check("signs in a value stay in it", reaches_suit(chain, pages, record, texts["地址"]))
    said = fields_of(chain, record)
    check("verify prints rows, and the reason", f"\n      地址：{texts['地址']}\n" in said
          and "{" not in said and "漏了门牌" in said, said)
    check_rows_on_paper(chain, check, record)
    long = json.dumps({**texts, "经营范围": "零售" * 3000}, ensure_ascii=False)
    refusals = [correct_field(chain, number, record, "read.fields", long),
                correct_field(chain, number, record, "read.address", "云汀市新街9号"),
                correct_field(chain, number, record, "read.name", "名" * 97)]
    check("a correction is as long as its field may be",
          refusals[:2] == ["", ""] and "至多 96 字" in refusals[2], refusals)
    check("the record's own field comes first", reaches_suit(chain, pages, record, "新街9号"))
    refusal = correct_field(chain, number, record, "read.fields", "地址：云汀市旧街；民族：汉")
    check("also beside a sentence",
          not refusal and reaches_suit(chain, pages, record, "新街9号"), refusal)


def check_rows_on_paper(chain, check, record):
    path = chain.folder / f"{record}.gzcert"
    run("certificate", "--socket", chain.socket, "--all", "--pdf", "-o", path, record)
    text = subprocess.run(["pdftotext", "-layout", f"{path}.pdf", "-"], capture_output=True,
                          text=True, check=False).stdout
    check("so does the certificate", "{" not in text
          and any(line.split()[:1] == ["地址"] for line in text.splitlines()), text)


def collected_after(pages, number, is_ready):
    """What was collected for the suit of this loan, once it passes the test."""
    loans = pages.ask("GET", "suits")[1]["loans"]
    path = f"loans/{next(one['id'] for one in loans if one['contract_no'] == number)}/collected"
    return until(lambda: pages.ask("GET", path), lambda got: got[0] == 200 and is_ready(got[1]),
                 seconds=READ_S)[1]


def check_guarantor_below(chain, pages, check, number, files):
    """The card of the firm's head, and the guarantor's below it on the same sheet."""
    sheet = Image.new("RGB", (1300, 1700), "white")
    for top, name in ((100, "id-front.jpg"), (900, "guarantor-id-front.jpg")):
        sheet.paste(Image.open(files[name]), (180, top))
    Robot(chain.socket).bring(number, {"两人.jpg": saved(sheet, "JPEG")})
    paper = pages.wait_for_ocr("两人.jpg")["两人.jpg"]
    fields = pages.ask("GET", f"recognitions/{paper['id']}")[1]["fields"]
    name = next(f["text"] for f in fields if f["name"] == "姓名（第1页第2份）")
    check("a second card on a sheet is named with its place and its holder",
          paper["state"] == "open" and f"第1页第2份是保证人{name}的身份证" in paper["why"], paper)
    collected_after(pages, number, lambda c: "另一份材料" in str(c["unknown"]))
    typed = {"地址": "山东省云汀市青棠区上街1号", "地址（第1页第2份）": "山东省云汀市青棠区下街2号"}
    pages.ask("POST", "recognitions/confirm", {"id": paper["id"], "fields": typed})
    collected = collected_after(pages, number, lambda c: "下街" in str(c["facts"]))
    check("it speaks for him alone, and the first card not for him",
          [(f["who"], f["value"]) for f in collected["facts"] if f["value"] in typed.values()]
          == [(name, typed["地址（第1页第2份）"])], collected)
    check("and is asked about no more", "另一份材料" not in str(collected["unknown"]), collected)


def check_struck_code(chain, pages, check, number, files):
    def has_type(collected):
        return any(f["at"] == "/defendants/0/type" for f in collected["facts"])
    Robot(chain.socket).bring(number, {"划痕.jpg": again(files[STRUCK], quality=95)})
    first = collected_after(pages, number, lambda c: "信用代码" in str(c["unknown"]))
    check("a new paper with a misread number waits for a person", not has_type(first), first)
    Robot(chain.socket).bring(number, {"划痕.jpg": files[STRUCK].read_bytes()})
    later = collected_after(pages, number, lambda c: c["record"] not in ("", first["record"]))
    check("one that was fixed with the loan gives its other fields, and the number is told",
          has_type(later) and "信用代码" in str(later["unknown"]), later)


def pages_once_open(port):
    until(lambda: is_listening(port))
    return BankPageClient(port)


def check_releases(chain, port, check, loans):
    """The first loan is a person's, the second a business's."""
    for release, number, picture in zip(RELEASES, loans, ["id-front.jpg", "licence.jpg"],
                                        strict=False):
        chain.stop("bank")
        install_kinds(chain, release)
        chain.start_all()
        print(f"with the kinds of {release}")
        check_release(chain, pages_once_open(port), check, number, loans[number][picture])


def main():
    if not (Path(PROGRAM).resolve().parent / "recognition/.packages").exists():
        print("no models: tools/install-recognition.sh")
        return SKIPPED
    check = Checks()
    with Consortium() as chain:
        port = free_ports(1)
        hidden = without_poppler(chain.folder)
        install_kinds(chain, RELEASES[0])
        set_up(chain, port)
        loans = overdue_loans(chain)
        (number, files), (_, strange) = list(loans.items())[:2]
        menu = Image.new("RGB", (800, 600), "white")
        Robot(chain.socket).bring(number, {
            "身份证.jpg": again(files["id-front.jpg"]),
            "03证照/本店执照.jpg": again(files["licence.jpg"]),
            "执照.jpg": again(strange["licence.jpg"]),
            "两证.tif": together(files["licence.jpg"], files["id-front.jpg"]),
            "菜单.png": saved(menu, "PNG"), "动图.gif": saved(menu, "GIF"),
            "巨幅.png": saved(Image.new("1", (12000, 12000)), "PNG"),
            "坏的.jpg": again(files["id-back.jpg"])[:900],
            "说明.txt": "不是影像".encode(), "菜单.pdf": saved(menu, "PDF")})
        pages = BankPageClient(port)
        check_halt(chain, pages, check, number)
        listed = wait_for_halt(pages, "poppler")
        check("a PDF waits for the programs that it needs",
              listed["reading"] == 1 and "poppler" in listed["halt"], listed)
        hidden.unlink()
        papers = pages.wait_for_ocr()
        check("then it goes on", pages.ask("GET", "recognitions")[1]["halt"] == "")
        states = {name: p["state"] for name, p in papers.items()}
        check("each has the state that it deserves", states == {
            "身份证.jpg": "recorded", "03证照/本店执照.jpg": "recorded", "执照.jpg": "open",
            "两证.tif": "open", "菜单.png": "open", "菜单.pdf": "open", "坏的.jpg": "unreadable",
            "动图.gif": "unreadable", "巨幅.png": "unreadable"}, papers)
        check("why a picture is of no use is told", "图片过大" in papers["巨幅.png"]["why"]
              and "请用 JPEG" in papers["动图.gif"]["why"], papers)
        check("another firm's licence is told", "不一致" in papers["执照.jpg"]["why"], papers)
        check("staff of another branch see none",
              BankPageClient(port, "other").ask("GET", "recognitions")[1]["recognitions"] == [])
        other = papers["执照.jpg"]["id"]
        read = pages.ask("GET", f"recognitions/{other}")[1]["fields"]
        right = {f["name"]: f["text"] for f in read}
        record = check_decisions(pages, check, papers)
        check_correction(chain, pages, check, other, right)
        check_two_papers(pages, check, papers["两证.tif"])

        number, name = loan_with(chain.folder / "overdue", "𠮷")
        Robot(chain.socket).bring(number, {"稀字.jpg": again(loans[number]["licence.jpg"])})
        paper = pages.wait_for_ocr("稀字.jpg")["稀字.jpg"]
        check("the loan settles a name that no network can read", paper["state"] == "recorded",
              paper)
        shown = pages.ask("GET", f"recognitions/{paper['id']}")[1]
        check("and the registered one counts",
              next(f["text"] for f in shown["fields"] if f["name"] == "名称") == name, shown)
        found = run("history", "--socket", chain.socket, "--id", record, "--json").stdout
        check("the record is of its kind",
              "case.scan" in found or "image.recognition" in found, found)
        check("papers that no round has read are read later", readings(chain) > 0)
        number = max(n for n, files in loans.items() if STRUCK in files)
        check_struck_code(chain, pages, check, number, loans[number])
        check_guarantor_below(chain, pages, check, number, loans[number])
        check_releases(chain, port, check, loans)
    return check.finish()


if __name__ == "__main__":
    sys.exit(main())
