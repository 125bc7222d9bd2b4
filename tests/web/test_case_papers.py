#!/usr/bin/env python3
"""The report, receipts, certificates and case file of a suit, at bank, court and defendant. All
people are invented. With SHOTS, the papers are kept in that folder."""
import base64
import io
import json
import os
import re
import subprocess
from pathlib import Path

from PIL import Image, ImageChops, ImageFilter

from support import verapdf
from support.bank.case_commands import PASSWORDS, CaseCommands, run_with_stdin
from support.browser import node_for_browser
from support.consortium import ROOT, Checks, free_ports, run
from support.court.court_client import PDF, CourtPlatform, evidence_item, filing_document
from support.court.court_commands import (
    PASSWORD, SandboxCaseSystem, configure_case_system, connect_bank_to_platform, filing_status)
from support.court.court_commands import CourtCommands
from support.court.court_restore import CourtPageClient
from support.court.docket_form import enter_step
from support.defendant_portal import PHOTO, DefendantPortal
from support.documents.self_checking_html import alter_originals, open_embedded_archive
from support.page_client import PageClient
from support.waiting import until

NAMES = {"ccb.sd": "鲁商示范银行", "court.sd": "演示省高级人民法院",
         "court.jn": "云汀市中级人民法院", "court.lx": "云汀市青棠区人民法院"}
ARCHIVE_MARK = 'id="archive">'  # as a name on the cover, it must not pass for the archive
check = Checks()


def first_page(pdf):
    text = subprocess.check_output(["pdftotext", "-raw", "-l", "1", "-", "-"], input=pdf)
    return "".join(text.decode().split())


def dots_under(pdf, title):
    """The most separate marks in one row of pixels, in the column of this title on page 1."""
    words = subprocess.check_output(["pdftotext", "-bbox", "-l", "1", "-", "-"], input=pdf).decode()
    boxes = {text: (float(x), float(top), float(bottom)) for x, top, bottom, text in re.findall(
        r'xMin="(.*?)" yMin="(.*?)" xMax=".*?" yMax="(.*?)">(.{0,2})', words)}
    (left, _, top), (_, bottom, _) = boxes[title[:2]], boxes["画线"]
    drawn = subprocess.check_output(["pdftoppm", "-r", "144", "-gray", "-l", "1", "-"], input=pdf)
    column = Image.open(io.BytesIO(drawn)).crop((2 * left, 2 * top, 2 * left + 104, 2 * bottom))
    return max(len(re.findall(b"[\0-\x7f]+", column.crop((0, y, column.width, y + 1)).tobytes()))
               for y in range(column.height))


def photograph(pdf, path):
    """The first page on a desk: turned, in perspective, unevenly lit, blurred and compressed."""
    drawn = subprocess.check_output(["pdftoppm", "-r", "220", "-gray", "-l", "1", pdf])
    page = Image.open(io.BytesIO(drawn)).rotate(13, Image.BILINEAR, expand=True, fillcolor=90)
    page = page.transform(page.size, Image.PERSPECTIVE, (1.1, .08, -90, .02, 1.15, -60, 1e-5, 5e-5),
                          Image.BILINEAR, fillcolor=90)
    light = Image.linear_gradient("L").point(lambda level: 170 + level // 4).resize(page.size)
    ImageChops.multiply(page, light).filter(ImageFilter.GaussianBlur(1.3)).save(path, quality=60)


class Suit:
    """A suit that the bank has filed, and the court has registered and served."""

    def __init__(self, chain):
        self.chain, self.page, desk = chain, DefendantPortal(chain), CaseCommands(chain)
        self.folder = Path(os.environ.get("SHOTS", chain.folder))
        court_port, bank_port = connect_bank_to_platform(chain, desk), free_ports(1)
        SandboxCaseSystem(chain, 1)
        configure_case_system(chain, court_step_s=0)
        names = [{"organisation": key, "name": name} for key, name in NAMES.items()]
        with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"member_names: {json.dumps(names, ensure_ascii=False)}\n")
        with open(desk.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {bank_port}\n")
        desk.branch = "鲁商示范银行股份有限公司云汀分行"
        desk.set_up()
        self.filer = chain.start_platform()
        contract = desk.ask("yu", "list")[1]["loans"][0]["contract_no"]
        self.name = desk.ask("yu", "draft", contract)[1]["drafts"][0]["reference"]
        desk.ask("feng", "approve", self.name, "--confirm")
        until(lambda: desk.ask("yu", "file", self.name)[0] == 0)
        self.status = until(lambda: filing_status(self.filer,
                                                  self.name), lambda got: "evidence" in got
                            and all(e["result"] != "pending" for e in got["evidence"]))
        self.line = json.loads(self.filer.get(f"/v1/files/{self.status['sm3']}")[2])
        court = CourtCommands(chain, self.line["court"])
        self.clerk, self.bank = CourtPageClient(court_port, "clerk"), PageClient(bank_port)
        self.bank.start_session(user="yu", password=PASSWORDS["yu"])
        check("before registration the receipt has no case number, and the clerk gets the file",
              "尚无案号" in first_page(self.at_court("receipt.pdf"))
              and "文书/证据核验报告.pdf" in open_embedded_archive(
                  self.at_court("case.html")).namelist())
        assert isinstance(court.act("clerk", "accept", self.name), dict)
        self.number = until(lambda: filing_status(self.filer, self.name).get("case_number"))
        self.day = filing_status(self.filer, self.name)["docket"][-1]["at"][:10]
        self.place, self.defendant = next((i, p) for i, p in enumerate(self.line["participants"], 1)
                                          if p["role"] == "defendant")
        enter_step(self.clerk, f"cases/ccb.sd/{self.name}",
                   {"code": "served", "on": self.day, "party": self.place})
        self.visitor = self.page.sign_in_defendant(*self.identity())

    def identity(self):
        number = self.defendant["id_number"]
        if self.defendant["type"] == "person":
            return self.number, number
        return self.number, "379999198501010012", [number]

    def at_court(self, name):
        return self.clerk.call("GET", f"filings/ccb.sd/{self.name}/files/{name}")[1]

    def at_bank(self, name):
        return self.bank.call("GET", f"filings/papers/{self.name}/{name}")[1]

    def keep(self, name, content):
        (self.folder / name).write_bytes(content)
        return self.folder / name


def check_court_paper(suit, name, pdf, *words):
    text = first_page(pdf)
    wanted = (suit.number, "人民法院", suit.defendant["name"], *words)
    check(f"{name} names case, court and parties, and no identifier",
          all(word in text for word in wanted)
          and not re.search("[0-9a-f]{12}|court\\.", text), text)
    code = re.search(r"[A-Z2-7]{4}(-[A-Z2-7]{4}){3}", text)[0].replace("-", "")
    public = PageClient(suit.page.port, "open")
    found = until(lambda: public.call("GET", f"entries?fingerprint={code}")[1]["entries"])
    check("its code finds the court's record", [e["org"] for e in found] == ["court.sd"], found)
    kind = "verification.report" if "report" in name else "court.receipt"
    check("and its kind", found[0].get("kind") == kind, found)
    return suit.keep(name, pdf)


def check_report(suit):
    # The loan's records reach the court after the filing, and the report changes as they arrive.
    until(lambda: "还款记录完整性" in first_page(suit.at_court("report.pdf")))
    report, banks, his, _ = until(
        lambda: (suit.at_court("report.pdf"), suit.at_bank("report.pdf"),
                 suit.visitor.get("suit/report.pdf")[1], suit.at_court("report.pdf")),
        lambda reports: reports[0] == reports[-1])
    check("bank, court and defendant get the same report", report == banks == his)
    review = suit.clerk.call("GET", f"filings/ccb.sd/{suit.name}")[1]
    late = sum(e["fixing"]["is_late"] for e in review["evidence"])
    check("the case file has the review's count of late items",
          f"。{late} 份证据存证明显延迟".encode() in suit.visitor.get("suit/case.html")[1])
    check("the time before a late recording is a dotted line", dots_under(report, "证明期间") > 5)
    return check_court_paper(suit, "report.pdf", report, f"。{late}份证据存证明显延迟",
                             review["ledger_form"])


def check_receipts(suit):
    receipt = suit.at_court("receipt.pdf")
    check("bank and court get the same receipt", receipt == suit.at_bank("receipt.pdf"))
    run_with_stdin(PASSWORDS["yu"], "account", "add",
                   "--config", suit.chain.chain / "bank/config.yaml",
                   "--name", "far", "--person", "far", "--branch", "别处支行", "--role", "officer",
                   "--by", "test")
    other = PageClient(suit.bank.port)
    other.start_session(user="far", password=PASSWORDS["yu"])
    check("another sub-branch does not",
          other.call("GET", f"filings/papers/{suit.name}/receipt.pdf")[0] == 404)
    filed = check_court_paper(suit, "receipt.pdf", receipt, "起诉状")
    subprocess.run(["pdfdetach", "-save", "1", "-o", suit.folder / "note", filed], check=True)
    check("the signed note is attached",
          (suit.folder / "note").read_text("utf-8") == suit.status["receipt"])
    place = f"cases/ccb.sd/{suit.name}/defendants/{suit.place}"
    entered = suit.clerk.call("POST", place, {"act": "hand_in", "name": "收条</p>", "on": suit.day},
                              {"paper/1": ("scan.jpg", PHOTO)})
    assert entered[0] == 200, entered
    until(lambda: suit.visitor.get("papers/1/certificate")[0] == 200)
    own = suit.visitor.get("papers/1/receipt.pdf")[1]
    check("defendant and court get the same receipt",
          own == suit.clerk.call("GET", f"{place}/file?paper=1&part=receipt.pdf")[1])
    return filed, check_court_paper(suit, "own-receipt.pdf", own, "收条</p>", "纸质")


def check_later_evidence(suit):
    card = PDF + b"%card"
    for content in (PDF, card):
        suit.filer.put(content)
    taken = suit.filer.post({
        "reference": "MORE", "kind": "evidence", "court": suit.line["court"], "about": suit.name,
        "documents": [filing_document("evidence_list", PDF)],
        "evidence": [{**evidence_item(90, card), "name": f"居民身份证{ARCHIVE_MARK}",
                      "proves": "案外人的身份"}]})
    check("the report covers later evidence",
          "其中1份无法证明" in first_page(suit.at_bank("report.pdf")), taken)
    check("its receipt names the suit",
          suit.number in first_page(suit.filer.get("/v1/filings/MORE/receipt.pdf")[2]))
    his = open_embedded_archive(suit.visitor.get("suit/case.html")[1])
    courts = open_embedded_archive(suit.at_court("case.html"))
    check("another person's identity card is only in the court's file, and his file says so",
          card in map(courts.read, courts.namelist()) and card not in map(his.read, his.namelist())
          and f"90 居民身份证{ARCHIVE_MARK}：含有他人" in his.read("说明.txt").decode())


def check_certificate(suit):
    contract = next(e for e in suit.line["evidence"] if "借款合同" in e["name"])
    suit.keep("contract.pdf", suit.at_court(contract["sm3"]))
    issued, pdf = (suit.chain.folder / name for name in ("c.gzcert", "c.gzcert.pdf"))
    made = run("certificate", "--socket", suit.chain.socket, "--pdf", "--all", "-o", issued,
               suit.status["evidence"][contract["number"] - 1]["id"])
    assert made.returncode == 0, made.stderr
    text = first_page(pdf.read_bytes())
    check("the certificate has the names that the court has published",
          NAMES["ccb.sd"] in text and "人民法院" in text and "court." not in text, text)
    said = run("verify", "--policy", suit.chain.chain / "policy", "--json", "--render",
               suit.folder / "older.pdf", pdf)
    photograph(pdf, suit.folder / "photo.jpg")
    photograph(suit.folder / "report.pdf", suit.folder / "report.jpg")
    photograph(suit.folder / "older.pdf", suit.folder / "older.jpg")
    Image.open(suit.folder / "photo.jpg").reduce(12).save(suit.folder / "tiny.jpg")
    return pdf, json.loads(said.stdout)


def check_in_browser(suit, certificate, said):
    code = base64.b32encode(base64.urlsafe_b64decode(said["entry"]["fingerprint"] + "=")).decode()
    address = f"http://127.0.0.1:{suit.page.port}/verify#{code.rstrip('=')}"
    drawn = subprocess.check_output(["pdftoppm", "-r", "200", "-gray", "-l", "1", certificate])
    read = subprocess.check_output(["zbarimg", "-q", "--raw", "--nodbus",
                                    suit.keep("page.pgm", drawn)])
    check("the QR code is the address of the court's page", read.decode().strip() == address, read)
    suit.keep("altered.html", alter_originals(suit.visitor.get("suit/case.html")[1], "借款合同"))
    node = node_for_browser()
    given = {"FOLDER": str(suit.folder), "ADDRESS": address,
             "COURT": f"http://127.0.0.1:{suit.clerk.port}", "SUIT": suit.name,
             "PASSWORD": PASSWORD.strip(), "INDEX": str(said["position"]["index"]),
             "ENTRY": f"{suit.page.url}#t={suit.page.get_sign_in_ticket(*suit.identity())}"}
    done = subprocess.run([node, ROOT / "web/tests/case_papers.js"], check=False,
                          env=os.environ | given)
    check("the browser's part", done.returncode == 0)


def main():
    with CourtPlatform() as chain:
        suit = Suit(chain)
        papers = [check_report(suit), *check_receipts(suit)]
        check_later_evidence(suit)
        certificate, said = check_certificate(suit)
        check_in_browser(suit, certificate, said)
        chain.stop("court")
        check("without the court the bank says so, and still has the text",
              "未能从法院取得" in suit.at_bank("receipt.pdf")["detail"]
              and suit.at_bank("0").decode() == suit.status["receipt"])
        try:
            lines = verapdf.validate(*papers, certificate)
            check("veraPDF accepts all four",
                  all(f"ok {pdf}" in lines for pdf in (*papers, certificate)), lines)
        except verapdf.NotInstalledError as why:
            print(f"skip veraPDF: {why}")
    check.finish()


if __name__ == "__main__":
    main()
