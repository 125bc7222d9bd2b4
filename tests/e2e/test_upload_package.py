#!/usr/bin/env python3
"""A bank without a court's platform: the screening foresees a missing identity card, and the
package for filing by hand agrees page by page with its evidence list. Poppler reads the PDFs."""
import base64
import io
import os
import random
import re
import subprocess
import sys
import unittest
import zipfile
from datetime import date, timedelta
from pathlib import Path

from PIL import Image
from support.bank.bank_pages import BankPageClient
from support.bank.case_commands import PASSWORDS, CaseCommands
from support.consortium import Consortium, free_ports, run
from support.court.judgment_files import make_court_pdf
from support.documents.minimal_files import png
from support.evidence_client import Api
from support.waiting import until

SLOTS = ["01_起诉状", "02_当事人身份证明", "03_委托代理人委托手续和身份材料",
         "04_证据目录及证据材料", "05_送达地址确认书"]
CHECKLIST, EVIDENCE = "00_提交前核对清单.pdf", f"{SLOTS[3]}.pdf"
MB = 1024 * 1024
YESTERDAY = str(date.today() - timedelta(days=1))
LABEL = re.compile(r"副本证据(\d+)第(\d+)页")


def tool(*command, content):
    return subprocess.run(command, input=content, capture_output=True, check=True).stdout


def pages_of(pdf):
    text = tool("pdftotext", "-raw", "-", "-", content=pdf).decode()
    return [re.sub(r"\s", "", page) for page in text.split("\f")[:-1]]


def picture_of(pdf, page):
    return Image.open(io.BytesIO(tool("pdftoppm", "-gray", "-r", "20", "-f", str(page), "-l",
                                      str(page), "-", content=pdf)))


def without_label(page):
    """Returns the pixels above the label's strip."""
    return page.crop((0, 0, page.width, page.height * 9 // 10)).tobytes()


def scanned(*sides):
    """A PDF with a page of noise for each side, in pixels. Noise cannot be compressed."""
    noise, file = random.Random(1), io.BytesIO()
    pages = [Image.frombytes("L", (side, side), noise.randbytes(side * side)) for side in sides]
    pages[0].save(file, "PDF", save_all=True, append_images=pages[1:], quality=90)
    return file.getvalue()


def rewritten(pdf, *options):
    given, made = OUTPUT / "given.pdf", OUTPUT / "made.pdf"
    given.write_bytes(pdf)
    # Pillow miscounts the objects of a PDF, of which qpdf warns.
    subprocess.run(["qpdf", "--warning-exit-0", *options, given, made], check=True)
    return made.read_bytes()


def must(client, path, body=None, files=None):
    status, answer = client.call("POST" if body else "GET", path, body, files)
    assert status == 200, (path, answer)
    return answer


def draft(loan):
    row = until(lambda: must(YU, "drafts", {"loans": [loan["id"]]})["drafts"][0],
                lambda row: not row.get("waits"))
    assert "reference" in row, row
    return row["reference"]


def approve(reference):
    version = must(FENG, f"suits/{reference}")["version"]
    must(FENG, f"suits/{reference}/review", {"act": "approve", "version": version, "confirm": True})


def attach(loan, name, content, **fields):
    must(YU, f"suits/{loan['id']}/events",
         {"act": "attach", "form": "evidence", "kind": "其他材料", "called": name,
          "proves": "原告曾经催收", "on": YESTERDAY, **fields}, {"file/1": (name, content)})


def package(reference, **options):
    archive = zipfile.ZipFile(io.BytesIO(must(YU, f"suits/{reference}/package",
                                              {"reason": "立案", **options})))
    assert len({name.split("/")[0] for name in archive.namelist()}) == 1
    assert len(set(archive.namelist())) == len(archive.namelist())
    return {name.partition("/")[2]: archive.read(name) for name in archive.namelist()}


def refusal(reference, **options):
    status, answer = YU.call("POST", f"suits/{reference}/package", {"reason": "立案", **options})
    assert status in (400, 409), status
    return answer["detail"]


def push(loan, kind, fields, file=None):
    is_pdf = file and file.startswith(b"%PDF")
    kind_of_file, media_type = ("pdf", "application/pdf") if is_pdf else ("png", "image/png")
    files = [{"field": "file/1", "name": f"card.{kind_of_file}", "media_type": media_type,
              "content_base64": base64.b64encode(file).decode()}] if file else []
    status, _, answer = Api(CHAIN).post({
        "event_number": os.urandom(8).hex(), "source": "demo", "kind": kind, "files": files,
        "matter": loan["contract_no"],
        "fields": {"contract_no": loan["contract_no"], "occurred_on": YESTERDAY, **fields}})
    assert status < 300, answer


def add_co_borrower(loan, file=None, **fields):
    push(loan, "loan.party", {
        "role": "共同借款人", "name": "周建", "id_type": "居民身份证", "people": "汉族",
        "id_number": "379999198704120115", "address": "望海街61号", "phone": "15400000002",
        **fields}, file)


class IdentityCard(unittest.TestCase):
    def wait_for_stops(self, loan, *wanted):
        """`case list` shows the same screening as the pages."""
        def stops():
            row = next(row for row in DESK.ask("yu", "list")[1]["loans"]
                       if row["contract_no"] == loan["contract_no"])
            return [f["reason"] for f in row["findings"] if f["grade"] == "stop"]
        self.assertEqual(until(stops, lambda found: found == list(wanted), seconds=30),
                         list(wanted))

    def test_the_screening_misses_the_card_until_the_party_brings_it(self):
        loan, card = LOANS[0], png("周建")
        add_co_borrower(loan)
        self.wait_for_stops(loan, "缺少证据：居民身份证（周建）")
        page = must(YU, f"suits/{loan['id']}")["now"]
        self.assertEqual(page["title"], "起草前有 1 处待处理")
        self.assertIn("补充证据", [act["name"] for act in page["demands"][0]["acts"]])
        add_co_borrower(loan, card)
        add_co_borrower(loan, address="望海街62号")  # A later record comes without the card.
        self.wait_for_stops(loan)
        reference = draft(loan)
        approve(reference)
        self.assertIn(card, package(reference).values())

    def test_a_card_from_staff_counts_before_the_first_draft(self):
        loan = LOANS[1]
        add_co_borrower(loan)
        self.wait_for_stops(loan, "缺少证据：居民身份证（周建）")
        attach(loan, "身份证", png("周建"), kind="营业执照或身份证", about="周建")
        self.wait_for_stops(loan)

    def test_a_stopped_draft_does_not_await_review(self):
        add_co_borrower(LOANS[2])
        stopped, sound = draft(LOANS[2]), draft(LOANS[3])
        for reference, label, stage in (stopped, "待补齐", "drafting"), (sound, "待复核", "review"):
            def row(suits, reference=reference):
                return next((row for row in suits if row["reference"] == reference), {})
            listed = until(lambda: row(must(YU, "suits")["suits"]), lambda got: "progress" in got)
            for shown in listed, must(YU, f"suits/{reference}"):
                self.assertEqual((shown["label"], shown["progress"]["code"]), (label, stage))
            self.assertEqual(row(DESK.ask("yu", "list")[1]["suits"])["label"], label)
            self.assertIn("复核通过后", refusal(reference))
        demands = must(YU, f"suits/{stopped}")["now"]["demands"]
        self.assertEqual([row["code"] for row in demands].count("proof"), 1)


class AttachedContract(unittest.TestCase):
    def warnings_after_attaching(self, loan, contract_no, borrower):
        lines = [f"合同编号：{contract_no}", f"借款人：{borrower}", "借款人应当按期归还借款本息。"]
        attach(loan, "借款合同", make_court_pdf(lines), kind="借款合同")
        findings = must(YU, f"suits/{draft(loan)}")["findings"]
        return [one["reason"] for one in findings if "文字中未找到" in one["reason"]]

    def test_another_borrowers_contract_gets_a_warning(self):
        [warning] = self.warnings_after_attaching(LOANS[7], "QT-88", "苗知远")
        self.assertIn(f"合同编号“{LOANS[7]['contract_no']}”", warning)

    def test_the_loans_own_contract_gets_none(self):
        loan = LOANS[8]
        found = self.warnings_after_attaching(loan, loan["contract_no"], loan["borrower"])
        self.assertEqual(found, [])


class Package(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.loan = LOANS[4]
        add_co_borrower(cls.loan, png("周建"))
        attach(cls.loan, "../回执", rewritten(scanned(600, 700, 800, 1200), "--rotate=90:1",
                                            "--rotate=180:2", "--rotate=270:3"))
        attach(cls.loan, "加密", rewritten(scanned(300), "--encrypt", "", "b", "256", "--"))
        cls.reference = draft(cls.loan)
        approve(cls.reference)
        cls.files = package(cls.reference)
        for name, content in cls.files.items():
            (OUTPUT / name).parent.mkdir(parents=True, exist_ok=True)
            (OUTPUT / name).write_bytes(content)
        papers = must(YU, f"suits/{cls.reference}/papers")["papers"]
        cls.listed = [row["cells"] for paper in papers if "evidence" in paper["name"]
                      for row in paper["paper"]["rows"]]

    def paper(self, name):
        return pages_of(must(YU, f"suits/{self.reference}/papers/{name}.pdf"))

    def original(self, number, suffix="(?!gzcert)"):
        [name] = [name for name in self.files
                  if re.fullmatch(rf"原件/证据{int(number):02}_[^/]*\.{suffix}\w*", name)]
        return name

    def test_the_list_offers_no_sending(self):
        self.assertTrue(must(YU, "filings")["is_by_hand"])

    def test_each_slot_has_one_pdf(self):
        self.assertEqual(sorted(name for name in self.files if "/" not in name),
                         [CHECKLIST, *(f"{slot}.pdf" for slot in SLOTS)])
        for slot, name in (0, "complaint"), (4, "service-address"):
            self.assertEqual(pages_of(self.files[f"{SLOTS[slot]}.pdf"]), self.paper(name))
        self.assertEqual([page[:5] for page in pages_of(self.files[f"{SLOTS[2]}.pdf"])],
                         ["授权委托书"] * 2)

    def test_every_page_is_where_the_evidence_list_says(self):
        bundle, front = self.files[EVIDENCE], self.paper("evidence-list")
        pages = pages_of(bundle)
        self.assertEqual(pages[:len(front)], front)
        self.assertGreater(len(self.listed), 8)
        at = len(front)
        for number, _, _, _, _, span, *_ in self.listed:
            first, last = (int(span.split("-")[end]) for end in (0, -1))
            original = self.files[self.original(number)]
            texts = pages_of(original) if original.startswith(b"%PDF") else [""]
            self.assertEqual(len(texts), last - first + 1)
            for own, text in enumerate(texts):
                self.assertEqual(LABEL.findall(pages[at]), [(number, str(first + own))])
                self.assertEqual(LABEL.sub("", pages[at]), text)
                at += 1
                if not text and original.startswith(b"%PDF"):
                    self.assertEqual(without_label(picture_of(bundle, at)),
                                     without_label(picture_of(original, own + 1)))
        printed = "".join(page for page in pages[at:] if "存证证书打印件" in page)
        for number, name, *cells in self.listed:
            self.assertIn(re.sub(r"\s", "", f"证据{number}{name}{cells[3]}{cells[4]}"), printed)

    def test_the_label_is_at_the_lower_right_of_a_turned_page_too(self):
        found = tool("pdftotext", "-bbox", "-", "-", content=self.files[EVIDENCE]).decode()
        number = next(cells[0] for cells in self.listed if "回执" in cells[1] and cells[4] == "4")
        label = (r'<page width="([\d.]+)"[^>]*>\s*'
                 rf'<word xMin="(\S+)" yMin="(\S+)"[^>]*>副本</word>\s*<word[^>]*>证据{number}<')
        corners = [(float(x) / float(side), float(y) / float(side))
                   for side, x, y in re.findall(label, found)]
        self.assertEqual([0.7 < x < 1 and 0.9 < y < 1 for x, y in corners], [True] * 4)

    def test_the_originals_verify_with_their_certificates(self):
        for number, *_ in self.listed:
            verified = run("verify", "--policy", CHAIN.policy,
                           OUTPUT / self.original(number, "gzcert"), OUTPUT / self.original(number))
            self.assertEqual(verified.returncode, 0, verified.stdout)
        self.assertTrue([name for name in self.files if "所依据的记录/" in name])

    def test_a_file_above_the_limit_is_split_between_pages(self):
        files = package(self.reference, file_mb=2)
        parts = [files[name] for name in sorted(files) if name.startswith(SLOTS[3])]
        self.assertGreater(len(parts), 1)
        self.assertLessEqual(max(map(len, parts)), 2 * MB)
        self.assertEqual([page for part in parts for page in pages_of(part)],
                         pages_of(self.files[EVIDENCE]))
        self.assertIn(f"分为{len(parts)}个文件", pages_of(files[CHECKLIST])[0])
        self.assertIn("有一页超过 1 MB", refusal(self.reference, file_mb=1))
        for wrong in 0, -1, "5", 2.5, 2**60:
            self.assertIn("整数", refusal(self.reference, file_mb=wrong))

    def test_the_checklist_loses_what_has_been_supplied(self):
        def sections(files):
            [page] = pages_of(files[CHECKLIST])
            return re.split("[一二三四]、", page)[1:4]
        to_add, to_seal, to_sign = sections(self.files)
        self.assertRegex(to_add, "营业执照.*负责人.*身份证.*代理人")
        self.assertRegex(to_seal, "起诉状.*证据清单.*授权委托书")
        self.assertEqual(to_sign, "尚需签字□起诉状□授权委托书□授权委托书（第2份）")

        complaint = must(YU, f"suits/{self.reference}/papers/complaint.pdf")
        scan = OUTPUT / "stamped.pdf"
        scan.write_bytes(rewritten(complaint, "--linearize"))
        sealed = DESK.ask("yu", "seal", self.reference, "--paper", "起诉状", "--scan", scan)
        self.assertEqual(sealed[1]["papers"][0]["state"], "sealed", sealed)
        licence = rewritten(scanned(40), "--linearize")
        form = next(form["act"] for place in must(FENG, "settings")["places"]
                    for form in place["forms"] if form["key"] == "licence")
        must(FENG, "settings",
             {**form["with"], "act": "licence", "reach": "用于本行所有支行", "reason": "补传"},
             {"licence/1": ("licence.pdf", licence)})
        files = package(self.reference)
        to_add, to_seal, _ = sections(files)
        self.assertNotIn("营业执照", to_add)
        self.assertNotIn("起诉状", to_seal)
        self.assertEqual(pages_of(files[f"{SLOTS[0]}.pdf"]), [""] * len(pages_of(complaint)),
                         "the stamped scan, which has no text")
        identities = files[f"{SLOTS[1]}.pdf"]
        self.assertEqual(picture_of(identities, 1).tobytes(), picture_of(licence, 1).tobytes())
        self.assertIn("负责人身份证明书", pages_of(identities)[1])
        cards = [cells for cells in self.listed if cells[3].endswith("身份")]
        self.assertEqual(len(pages_of(identities)), 2 + len(cards))

    def test_an_unreadable_exhibit_keeps_its_page(self):
        loan = LOANS[5]
        add_co_borrower(loan, b"%PDF-1.4\nno pages\n%%EOF\n")
        reference = draft(loan)
        approve(reference)
        files = package(reference)
        [number] = re.findall(r"证据(\d+)的文件无法合并", pages_of(files[CHECKLIST])[0])
        [page] = [page for page in pages_of(files[EVIDENCE]) if f"证据{number}第" in page]
        self.assertIn("另行提交", page)

    def test_an_outdated_suit_is_not_packed(self):
        reference = draft(LOANS[6])
        approve(reference)
        attach(LOANS[6], "照片", png("照片"))
        self.assertIn("重新起草", refusal(reference))


if __name__ == "__main__":
    with Consortium() as CHAIN:
        DESK, PORT = CaseCommands(CHAIN), free_ports(1)
        DESK.branch = "云汀分行"
        with open(DESK.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {PORT}\n")
        DESK.set_up()
        YU, FENG = (BankPageClient(PORT, name, PASSWORDS[name]) for name in ("yu", "feng"))
        LOANS = sorted(until(lambda: must(YU, "suits")["loans"], lambda rows: len(rows) == 9),
                       key=lambda loan: loan["contract_no"])
        OUTPUT = Path(os.environ.get("SHOTS") or CHAIN.folder)
        RESULT = unittest.main(exit=False, warnings="ignore").result
    sys.exit(not RESULT.wasSuccessful())
