#!/usr/bin/env python3
"""Files as an office has them enter an import and reach the package for the court: a copier's PDF,
Word files, heavy photographs, and a credit file's further evidence. Poppler reads the PDFs.
SHOTS=FOLDER keeps one package's evidence. All people are invented."""
import io
import os
import random
import re
import subprocess
import tempfile
from datetime import date
from pathlib import Path

from PIL import Image
from support.alone import OFFICER, PASSWORD, Alone
from support.bank.case_commands import run_with_stdin
from support.bank.scanning_bank import ScanningBank
from support.bank.sheet_import import ROUTE, ask, finished_draft
from support.consortium import Checks
from support.signed_pdf import pdf_of, stream
from support.waiting import until

from old_loans import NUMBERS, address, as_zip, old_loans, scan

check = Checks()
PERSONS, FIRMS = old_loans(date.today())["不良清单"][:2]
BORROWER, GUARANTORS = "岑望舒", ("闻竹君", "晏清和")
GUARANTEE = {key: cell for key, cell in FIRMS.items() if re.match("主担保|保证", key)} | {
    "担保人": "、".join(GUARANTORS), "担保人证件号": "；".join(map(NUMBERS.get, GUARANTORS)),
    "担保人住址": "；".join(map(address, GUARANTORS))}
MIB = 1024 * 1024


def loan(contract, note=""):
    return PERSONS | {"协议号": contract, "借据号": f"JJ{contract[3:]}{note}"}


def card(contract):
    return {f"{contract}/{BORROWER}身份证.pdf": scan("居民身份证")}


def texts_of(pdf):
    text = subprocess.run(["pdftotext", "-raw", "-", "-"], input=pdf, capture_output=True,
                          check=True).stdout.decode()
    return [re.sub(r"\s", "", page) for page in text.split("\f")[:-1]]


def picture(kind, grey=0):
    file = io.BytesIO()
    Image.frombytes("L", (20, 20), bytes([grey % 256, grey // 256]) * 200).save(file, kind)
    return file.getvalue()


def causes(one):
    return {row["name"]: row["cause"] for row in one.draft["preview"]["unused_scans"]}


def exhibits(bank, reference):
    """Returns the rows of the list of evidence, without their numbers."""
    return [row["cells"][1:] for paper in ask(bank.officer, f"suits/{reference}/papers")["papers"]
            if "evidence" in paper["name"] for row in paper["paper"]["rows"]]


def evidence_pages(bank, reference):
    files = bank.package(reference)
    return [page for name in sorted(files) if name.startswith("04_")
            for page in texts_of(files[name])]


def described_pdf(producer, pages=b"3 0 R"):
    return pdf_of([
        b"<< /Type /Catalog /Pages 2 0 R >>", b"<< /Type /Pages /Kids [%s] /Count 1 >>" % pages,
        b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R >>",
        stream(b"50 700 400 60 re f"),
        b"<< /Producer <feff%s> >>" % producer.encode("utf-16-be").hex().encode(),
    ]).replace(b"/Root 1 0 R", b"/Root 1 0 R /Info 5 0 R")


def check_formats(bank):
    found = causes(bank.upload([loan("XD-201")], {
        "XD-201借款合同.pdf": described_pdf("Canon iR-ADV C3325\0"),
        "XD-201借据.pdf": described_pdf("扫描\nPages: 0"),
        "XD-201还款明细.pdf": described_pdf("Canon\0", pages=b"9 0 R")}))
    check("a producer's text neither damages a PDF nor hides its lack of pages",
          list(found) == ["XD-201还款明细.pdf"]
          and "没有页面" in found["XD-201还款明细.pdf"], found)
    one = bank.upload([loan("XD-201")], {
        "XD-201借款合同.docx": as_zip({"word/media/image1.png": picture("PNG"),
                                       "word/a.xml": b"-"}),
        "XD-201借款合同.ofd": as_zip({"Doc_0/Res/image7.png": picture("PNG")}),
        "XD-201.ZIP": as_zip({"借据.pdf": scan("借据")}),
        "": as_zip({"XD-201还款明细.pdf": scan("还款明细")})})
    found = causes(one)
    check("a Word or OFD file is refused once, and only ZIP files are unpacked",
          set(found) == {"XD-201借款合同.docx", "XD-201借款合同.ofd"}
          and all("另存为 PDF" in cause for cause in found.values()), found)
    stops = str(one.draft["preview"]["items"][0]["stops"])
    check("the contract is still missing", "借款合同" in stops, stops)


def check_clash(bank):
    def pages(batch, numbers):
        return {f"XD-202/借款合同/{n}.pdf": scan("借款合同", f"{batch}之{n}") for n in numbers}

    first, second = pages("甲", (1, 2, 3)), pages("乙", (1,))
    same = "XD-202/借款合同/2.pdf"
    one = bank.upload([loan("XD-202")], card("XD-202") | {
        "第一批.zip": as_zip(first), "第二批.zip": as_zip(second | {same: first[same]})})
    listed = {row["name"]: row.get("cause")
              for row in one.draft["preview"].get("doubtful_scans", [])}
    rivals = [f"{batch}.zip/XD-202/借款合同/1.pdf" for batch in ("第一批", "第二批")]
    if not check("two pages of one name are both listed, each with its rival, and a copy is not",
                 sorted(listed) == rivals and rivals[1] in listed[rivals[0]], listed):
        return
    one.scan_choices = [{"name": rivals[0], "paper": "借款合同"}]
    one.preview()
    bank.carry_out(one)
    reference = bank.draft("XD-202")
    assert bank.approve(reference)[0] == 200
    text = "".join(evidence_pages(bank, reference))
    shown = re.findall(r"[甲乙]之\d", text)
    check("without its scan, the note is printed with only what the sheet said",
          "现执行年利率7.20%" in text and "小微企业主" not in text, text)
    check("the chosen one is the page", shown == ["甲之1", "甲之2", "甲之3"], shown)


def check_later_files(bank):
    def send(draft, files=None, **more):
        parts = {f"scan/{n}": file for n, file in enumerate((files or {}).items(), 1)}
        body = {"act": "upload", "draft": draft["draft"], **more,
                "names": {part: name for part, (name, _) in parts.items()}}
        return bank.officer.call("POST", ROUTE, body,
                                 {part: ("file", content) for part, (_, content) in parts.items()})

    def change(*arguments, **more):
        assert send(*arguments, **more)[0] == 200
        draft = finished_draft(bank.officer)
        return draft, sorted(row["name"] for row in draft["preview"]["doubtful_scans"])

    first = bank.upload([], {"甲.zip": as_zip({"1.pdf": scan("一"), "2.pdf": scan("二")})}).draft
    second, scans = change(first, {"3.pdf": scan("三")})
    check("a later file joins the unpacked ZIP, which is listed as one file",
          second["files"] == ["甲.zip", "3.pdf"]
          and scans == ["3.pdf", "甲.zip/1.pdf", "甲.zip/2.pdf"], (second["files"], scans))
    check("an outdated window changes nothing", send(first, removed="3.pdf")[0] == 409
          and finished_draft(bank.officer)["files"] == second["files"])
    third, scans = change(second, {"甲.zip": as_zip({"4.pdf": scan("四")})})
    check("a ZIP replaces all files of its namesake", scans == ["3.pdf", "甲.zip/4.pdf"], scans)
    _, scans = change(third, removed="甲.zip")
    check("and takes them along when it is removed", scans == ["3.pdf"], scans)


def check_small_draft_passes(bank):
    """The scans take a process each, and their check is cancelled long before its end."""
    files = {"scan/1": ("file", as_zip({f"{n}.pdf": picture("PDF", n) for n in range(2000)}))}
    ask(bank.reviewer, ROUTE, {"act": "upload", "names": {"scan/1": "全部.zip"}}, files)
    small = bank.upload([loan("XD-207")], card("XD-207")).draft
    large = ask(bank.reviewer, f"{ROUTE}/draft")
    ask(bank.reviewer, ROUTE, {"act": "discard"})
    check("a small draft passes a large one",
          (small["state"], large["state"]) == ("ready", "working"), large["state"])


def import_credit_files(bank):
    names = ("借款合同", f"{BORROWER}身份证", "借据", "催收通知书第1页", "催收通知书第2页",
             "催收通知书回执", "律师意见")
    files = {f"待起诉/{contract}/{name}.pdf": scan("扫描件", f"原件{name}")
             for contract in ("XD-203", "XD-204") for name in names}
    files |= {f"待起诉/XD-203/{name}.pdf": scan("扫描件", f"原件{name}")
              for name in ("保证合同", "IMG_7", *(f"{one}身份证" for one in GUARANTORS))}
    rows = [loan("XD-203") | GUARANTEE, loan("XD-204"),
            loan("XD-204", "-2") | {"投放（万元）": "10", "结欠本金": "100000.00"}]
    one = bank.upload([row | {"授信额度": "300000"} for row in rows], files)
    found = causes(one)
    check("the cause names a strange folder, unless the file's own name says too little",
          len(found) == len(files) and "“待起诉”" in found["待起诉/XD-203/借款合同.pdf"]
          and "“待起诉”" not in found["待起诉/XD-203/律师意见.pdf"], found)
    one.scan_choices = [{"name": "待起诉/", "paper": "按文件名"}]
    one.preview()
    left = {Path(name).stem for name in causes(one)}
    check("one answer accepts the folder, and no name makes a file further evidence",
          left == {*names[3:], "保证合同", "IMG_7"}, left)
    one.scan_choices += [
        *({"name": name, "paper": "其他材料"}
          for name in ("待起诉/催收通知书", "待起诉/催收通知书回执", "待起诉/XD-203/IMG_7.pdf")),
        {"name": "待起诉/XD-203/保证合同.pdf", "paper": "保证合同", "party": "保证人"}]
    one.preview()
    check("a kind is chosen once for each name",
          {Path(name).stem for name in causes(one)} == {"律师意见"}, causes(one))
    bank.carry_out(one)


def check_credit_files(bank, alone):
    import_credit_files(bank)
    reference = bank.draft("XD-203")
    listed = exhibits(bank, reference)
    check("each further paper is one exhibit under its file's name",
          [(row[0], row[3]) for row in listed[-3:]]
          == [("其他材料", "1"), ("催收通知书", "2"), ("催收通知书回执", "1")], listed)
    proved = [row[2] for row in listed if row[0] == "《保证合同》"]
    check("one scan proves the guarantee of all guarantors",
          all(name in str(proved) for name in GUARANTORS), listed)
    notes = [[row[0] for row in rows if "借据" in row[0]]
             for rows in (listed, exhibits(bank, bank.draft("XD-204")))]
    check("a scan replaces the printed note, unless the loan has several",
          notes == [["借据及放款凭证"], ["借据及放款记录", "借据及放款凭证（扫描件）"]], notes)
    assert bank.approve(reference)[0] == 200
    if os.environ.get("SHOTS"):
        Path(os.environ["SHOTS"], "证据.pdf").write_bytes(
            bank.package(reference)["04_证据目录及证据材料.pdf"])
    pages = evidence_pages(bank, reference)
    check("the package has the further papers, and no internal one",
          re.findall(r"原件(催收通知书\D*\d?|律师意见)", "".join(pages).replace("副本", "0"))
          == ["催收通知书第1", "催收通知书第2", "催收通知书回执0"], pages)
    tables = [n for n, page in enumerate(pages) if "以上账面余额摘自" in page]
    check("it has the statement of the debt once", len(tables) == 1, tables)

    sealed = alone.folder.with_name("sealed.pdf")
    sealed.write_bytes(scan("欠款明细", "已加盖公章"))
    done = run_with_stdin(PASSWORD, "case", "seal", reference, "--paper", "欠款明细", "--scan",
                          sealed, "--user", OFFICER, "--socket", alone.socket)
    after = evidence_pages(bank, reference)
    check("and the stamped scan, which has no text, in its place", len(after) == len(pages)
          and re.fullmatch(r"副本证据\d+第\d+页", after[tables[0]]), (done, after))


def check_heavy_paper(bank):
    file = io.BytesIO()
    Image.frombytes("L", (1500, 1500), random.Random(1).randbytes(1500**2)).save(
        file, "JPEG", quality=92)
    photograph = file.getvalue()
    n = 66 * MIB // len(photograph) + 1
    bank.carry_out(bank.upload([loan("XD-205")], card("XD-205") | {
        f"XD-205/借款合同第{page}页.jpg":
        photograph[:2] + b"\xff\xfe\0\4%02d" % page + photograph[2:]
        for page in range(1, n + 1)}))
    reference = bank.draft("XD-205")
    parts = [int(row[3]) for row in exhibits(bank, reference) if row[0] == "《借款合同》"]
    check("a paper that the vault cannot hold is sued on in parts",
          len(parts) == 2 and sum(parts) == n, parts)
    assert bank.approve(reference)[0] == 200
    originals = [name for name in bank.package(reference) if name.endswith(".jpg")]
    check("and packed", len(originals) == n, originals)


def check_failed_draft(bank, alone):
    bank.carry_out(bank.upload([loan("XD-206")], card("XD-206") | {"XD-206.zip": as_zip(
        {f"借款合同第{page}页.png": picture("PNG", page) for page in range(1, 402)})}))
    found = ask(bank.officer, "loans/find", {"text": "XD-206"})["loans"][0]["id"]
    said = until(lambda: ask(bank.officer, f"suits/{found}/draft", {"decisions": {}}),
                 lambda said: not said.get("waits"))
    check("a draft that fails names its step and its error",
          said["outcome"] == "stopped" and re.search("未能整理.*上限", said["why"]), said)
    logged = re.findall("not drafted.*", alone.log.read_text())
    check("and only that failure is logged",
          len(logged) == 1 and "step=prepare" in logged[0], logged)


def main():
    with tempfile.TemporaryDirectory() as folder, Alone(folder) as alone:
        alone.start()
        bank = ScanningBank(alone)
        check_formats(bank)
        check_clash(bank)
        check_later_files(bank)
        check_small_draft_passes(bank)
        check_failed_draft(bank, alone)
        check_credit_files(bank, alone)
        check_heavy_paper(bank)
    check.finish()


if __name__ == "__main__":
    main()
