#!/usr/bin/env python3
"""Lists for Excel, a suit's ZIP and its complaint for Word, with invented people. With the argument
`LibreOffice`, that program opens the files instead."""
import hashlib
import io
import os
import re
import subprocess
import sys
import unittest
import zipfile
from datetime import datetime
from pathlib import Path
from xml.etree import ElementTree

import openpyxl
from support.bank.audit_log import add_staff_account
from support.bank.case_commands import run_with_stdin
from support.bank.staff_ui import PASSWORD, StaffUiSetup, run_browser_test
from support.consortium import Consortium, run
from support.http_api.list_export import export_list_to_excel, list_export_body
from support.suits import motions
from support.waiting import until

REASON = {"reason": "办理诉讼"}
TYPES = ["text", "money", "date", "number"]
ROWS = [["=1+1", "1234567.80", "2026-03-05", "12"],
        ["379999198704120115", "-0.01", "2024-02-29", "0.5"],
        ["007", "=A1", "合计", "6200991111222233334"],
        ["𠮷<&>\x0b\uffff\n@乙", "", "2026-02-30", "1e5"]]


def staff(name):
    return motions.BankStaffClient(int(WORLD.environment["BANK"].split(":")[-1]), name, PASSWORD)


def sheet_of(content):
    return openpyxl.load_workbook(io.BytesIO(content)).active


def command(*words):
    done = run_with_stdin(PASSWORD, *words)
    assert done.returncode == 0, done.stdout + done.stderr


def file_a_suit():
    """Returns the reference of a suit that the court has received."""
    yu = staff("yu")
    loan = until(lambda: [loan for loan in yu.must_send("suits")["loans"]
                          if loan["sub_branch"] == "开发区支行"])[0]
    at = ("--socket", WORLD.chain.socket)
    command("case", "draft", loan["contract_no"], "--user", "yu", *at)
    reference = until(lambda: yu.must_send("suits")["suits"])[0]["reference"]
    command("case", "approve", reference, "--confirm", "--user", "feng", *at)
    command("case", "file", reference, "--user", "yu", *at)
    assert until(lambda: yu.send(f"filings/papers/{reference}/1")[0] == 200)
    return reference


class Files(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.yu = staff("yu")

    def test_cells_keep_their_types_and_none_is_a_formula(self):
        sheet = sheet_of(export_list_to_excel(self.yu, list_export_body(TYPES, ROWS)).body)
        self.assertEqual(list(sheet.values)[3:], [
            ("=1+1", 1234567.8, datetime(2026, 3, 5), 12),
            ("379999198704120115", -0.01, datetime(2024, 2, 29), 0.5),
            tuple(ROWS[2]), ("𠮷<&>  \n@乙", None, "2026-02-30", "1e5")])
        self.assertNotIn("f", [cell.data_type for row in sheet for cell in row])

    def test_the_total_stands_outside_the_filter(self):
        body = list_export_body(["text", "money"], [["甲", "1.50"], ["合计", "1.50"]], count=1,
                                has_total=True)
        sheet = sheet_of(export_list_to_excel(self.yu, body).body)
        self.assertEqual(list(sheet.values)[3:], [("甲", 1.5), (None, None), ("合计", 1.5)])
        self.assertEqual(sheet.auto_filter.ref, "A3:B4")

    def test_the_stamp_leads_to_the_line_in_the_audit_log(self):
        rows = [[f"第{n}行" * 9] for n in range(3000)]  # arrive in several pieces
        _, (saved,), _, *cells = sheet_of(
            export_list_to_excel(self.yu, list_export_body(["text"], rows)).body).values
        self.assertEqual(list(map(list, cells)), rows)
        printed = self.yu.must_send("lists/print", {"name": "测试清单", "count": 3000})["stamp"]
        add_staff_account(WORLD.bank, "fei", "费思远", "auditor", "云汀分行", PASSWORD)
        lines = staff("fei").must_send("log", {"action": "list.save"})["lines"]
        for stamp in saved, printed:
            self.assertRegex(stamp, r"于雅静（yu）；导出时间：[\d-]{10} [\d:]{8}；")
            self.assertEqual([(line["by"], line["thing"], line["count"]) for line in lines
                              if stamp.endswith(line["request"])], [("yu", "测试清单", 3000)])

    def test_a_damaged_list_gives_no_file_and_leaves_none_open(self):
        for body in (b"", b"\xff\n", list_export_body(TYPES, ROWS)[:-1], list_export_body([], []),
                     list_export_body(TYPES, ROWS, count=5), list_export_body(TYPES, ROWS, count=3),
                     list_export_body(TYPES, [["a"]]), list_export_body(["text"], [[1]]),
                     list_export_body(["formula"], []), list_export_body(["text"] * 257, []),
                     list_export_body(TYPES, ROWS, has_total=True)):
            self.assertIn("不完整", export_list_to_excel(self.yu, body).body["detail"])
        for body in list_export_body(["text"],
                                     [["a" * 40000]]), list_export_body(TYPES, [], count=10**6 + 1):
            self.assertIn("缩小筛选范围", export_list_to_excel(self.yu, body).body["detail"])
        listing = ["ls", "-l", f"/proc/{WORLD.chain.children['bank'].pid}/fd"]
        self.assertTrue(until(lambda: not re.search(
            rb"spreadsheet|/tmp\.\w+ \(deleted",
            subprocess.run(listing, capture_output=True, check=False).stdout)))

    def test_the_archive_has_what_its_index_says_and_its_evidence_verifies(self):
        motions.draft(self.yu, SUIT, "preservation", deposit="一个账户")
        archive = zipfile.ZipFile(io.BytesIO(self.yu.must_send(f"suits/{SUIT}/archive", REASON)))
        index = list(sheet_of(archive.read("目录.xlsx")).values)[3:]
        names = archive.namelist()[1:]
        self.assertEqual({row[1]: row[4] for row in index},
                         {n: hashlib.new("sm3", archive.read(n)).hexdigest() for n in names})
        self.assertEqual({name.rpartition("/")[0] for name in names},
                         {"起诉文书", "证据", "证据/所依据的记录", "申请", "法院文书"})
        self.assertEqual(archive.read(names[0]),
                         self.yu.must_send(f"suits/{SUIT}/papers/complaint.pdf"))
        for name in "收件回执", "核验报告":
            endings = [n[-4:] for n in names
                       if re.fullmatch(rf"法院文书/\d+_(证据)?{name}\.(txt|pdf)", n)]
            self.assertEqual(endings, [".txt", ".pdf"], names)
        self.assertTrue(all(archive.read(name).startswith(b"%PDF-") for name in names[-2:]))
        originals = [row[0] - 1 for row in index if row[2] == "原件"]
        self.assertEqual(len(originals), len(self.yu.must_send(f"suits/{SUIT}")["evidence"]))
        folder = OUTPUT / "archive"
        archive.extractall(folder)
        for at in originals:
            verified = run("verify", "--policy", WORLD.chain.policy, folder / names[at + 1],
                           folder / names[at])
            self.assertEqual(verified.returncode, 0, verified.stdout)
        self.assertEqual(staff("cao").send(f"suits/{SUIT}/archive", REASON)[0], 404)

    def test_the_word_file_says_all_that_the_complaint_says(self):
        file = zipfile.ZipFile(io.BytesIO(self.yu.must_send(f"suits/{SUIT}/papers/complaint.docx")))
        parts = {name: ElementTree.fromstring(file.read(name)) for name in file.namelist()}
        text, at = "".join(parts["word/document.xml"].itertext()), 0
        rows = self.yu.must_send(f"suits/{SUIT}/papers")["papers"][0]["paper"]["rows"]
        self.assertGreater(len(rows), 30)
        for cell in (cell.replace("\n", "") for row in rows for cell in row["cells"][1:]):
            at = text.index(cell, at) + len(cell)


class Browser(unittest.TestCase):
    def test_the_pages_save_and_print_their_lists(self):
        self.assertTrue(run_browser_test(WORLD, "downloads", []))


class LibreOffice(unittest.TestCase):
    def printed_pages(self, name, content):
        file = OUTPUT / name
        file.write_bytes(content)
        subprocess.run(["soffice", f"-env:UserInstallation=file://{WORLD.folder}/office",
                        "--headless", "--convert-to", "pdf", "--outdir", OUTPUT, file], check=True)
        text = subprocess.check_output(["pdftotext", "-raw", file.with_suffix(".pdf"), "-"])
        return [re.sub(r"\s", "", page) for page in text.decode().split("\f")[:-1]]

    def test_calc_shows_the_values_and_prints_the_stamp_on_every_page(self):
        saved = export_list_to_excel(staff("yu"), list_export_body(TYPES, ROWS * 20)).body
        pages = self.printed_pages("list.xlsx", saved)
        self.assertIn("=1+11,234,567.802026-03-0512379999198704120115-0.01", pages[0])
        self.assertGreater(len(pages), 1)
        for page in pages:
            self.assertIn(re.sub(r"\s", "", sheet_of(saved)["A2"].value), page)

    def test_calc_reads_no_escape_in_a_text(self):
        saved = export_list_to_excel(staff("yu"),
                                     list_export_body(["text"], [["HT_x000A_x005F_1"]])).body
        self.assertIn("HT_x000A_x005F_1", self.printed_pages("escape.xlsx", saved)[0])

    def test_writer_opens_the_complaint(self):
        saved = staff("yu").must_send(f"suits/{SUIT}/papers/complaint.docx")
        self.assertRegex("".join(self.printed_pages("complaint.docx", saved)),
                         "民事起诉状.*诉讼请求.*此致.*具状人")


if __name__ == "__main__":
    CHOSEN = sys.argv[1:] or ["Files", "Browser"]
    with Consortium() as chain:
        WORLD = StaffUiSetup(chain)
        WORLD.start()
        OUTPUT = Path(os.environ.get("SHOTS") or WORLD.folder)
        SUIT = file_a_suit()
        RESULT = unittest.main(argv=[sys.argv[0], *CHOSEN], exit=False).result
    sys.exit(not RESULT.wasSuccessful())
