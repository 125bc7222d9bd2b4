#!/usr/bin/env python3
"""A loan's whole credit file goes from a ZIP to the package for the court, which is checked page by
page. Poppler reads the PDFs. SHOTS=FOLDER keeps the package. All people are invented."""
import io
import os
import re
import subprocess
import tempfile
from datetime import date
from pathlib import Path

from PIL import Image
from support.alone import Alone, save_contract_text
from support.bank.scanning_bank import ScanningBank
from support.bank.sheet_import import ROUTE, approve, ask, finished_import, review
from support.consortium import Checks, run
from support.signed_pdf import Authority, pdf_of, sign, stream

from old_loans import FIRM, NUMBERS, as_zip, old_loans, scan

check = Checks()
PERSONS, FIRMS = old_loans(date.today())["不良清单"][:2]
GUARANTOR = FIRMS["担保人"]
LOAN = PERSONS | {key: cell for key, cell in FIRMS.items() if re.match("主担保|担保|保证", key)}
MORTGAGE = {"押品": "望江路9号厂房", "产权人": FIRM, "抵押合同签订日": FIRMS["签约日"]}
EVIDENCE, CHECKLIST = "04_证据目录及证据材料.pdf", "00_提交前核对清单.pdf"
INTERNAL = ("不良贷款责任认定书", "律师意见", "贷前调查报告", "配偶身份证", "借款合同审批表",
            "抵押物评估报告", "作废/借款合同")
PAGES = range(1, 13)
LABEL = re.compile(r"副本证据(\d+)第(\d+)页")


def tool(*command, content):
    return subprocess.run(command, input=content, capture_output=True, check=True).stdout


def texts_of(pdf):
    text = tool("pdftotext", "-raw", "-", "-", content=pdf).decode()
    return [re.sub(r"\s", "", page) for page in text.split("\f")[:-1]]


def picture_of(pdf, page):
    return Image.open(io.BytesIO(tool("pdftoppm", "-r", "36", "-f", str(page), "-l", str(page), "-",
                                      content=pdf)))


def photograph(number):
    """Its grey tells its number."""
    file = io.BytesIO()
    Image.new("L", (1200, 1700), 10 * number).save(file, "JPEG")
    return file.getvalue()


def number_of_photograph(pdf, page):
    picture = picture_of(pdf, page)
    return round(picture.getpixel((picture.width // 2, picture.height // 2))[0] / 10)


def signed_guarantee(signer):
    """Page 1 has a red seal, which is turned and scaled. Page 2 has a value without appearance."""
    page = b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 5 0 R /Annots [%s] >>"
    return sign(pdf_of([
        b"<< /Type /Catalog /Pages 2 0 R /AcroForm << /Fields [6 0 R 8 0 R] /SigFlags 3 /DR << "
        b"/Font << /Own << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >> >> >> >> >>",
        b"<< /Type /Pages /Kids [3 0 R 4 0 R] /Count 2 >>", page % b"6 0 R 9 0 R", page % b"8 0 R",
        stream(b"0 0 1 rg 50 700 400 60 re f 2 0 0 2 0 0 cm"),
        b"<< /Subtype /Widget /FT /Sig /T (seal) /V 10 0 R /F 4 /Rect [500 400 300 200] "
        b"/AP << /N 7 0 R >> >>",
        stream(b"1 0 0 rg 10 10 25 100 re f",
               b"/Subtype /Form /BBox [10 10 60 110] /Matrix [0 1 -1 0 7 3] "),
        b"<< /Subtype /Widget /FT /Tx /T (sum) /V (888888) /DA (/Own 90 Tf 0 g) /F 4 "
        b"/Rect [100 300 500 420] >>",
        b"<< /Subtype /Stamp /F 2 /Rect [50 450 250 650] /AP << /N 7 0 R >> >>"]), signer)


def credit_file(guarantee):
    """The photographs are packed in the order of their names' bytes."""
    marks = {3: "（第3页）", 9: "第九页", 10: "第１０页", 12: "-尾页"}
    pages = {f"借款合同{marks.get(n, f'第{n}页')}.jpg": photograph(n)
             for n in sorted(PAGES, key=str)}
    return pages | {f"{name}.pdf": scan(name, "内部材料") for name in INTERNAL} | {
        "岑望舒身份证反面.jpg": photograph(14), "岑望舒身份证正面.jpg": photograph(13),
        f"{NUMBERS[GUARANTOR]}.jpg": photograph(15), "保证合同.pdf": guarantee,
        "借据/1.jpg": photograph(16), "贷款户账卡.pdf": scan("账卡", "逐笔还款")}


def check_import(bank, guarantee):
    one = bank.upload([LOAN, FIRMS | MORTGAGE], {
        "XD-101.zip": as_zip(credit_file(guarantee)), "XD-102/贷款户账卡.pdf": scan("账卡"),
        "律师意见/XD-102.pdf": scan("律师意见"), "扫描件/XD-102.pdf": scan("合同", "XD-102", FIRM),
        "XD-102/营业执照.jpg": photograph(17), "XD-102/保证合同.pdf": scan("保证合同"),
        "XD-102/抵押合同.pdf": scan("抵押合同"), "拍照.jpg": photograph(18)})

    def unused():
        return {row["name"] for row in one.draft["preview"]["unused_scans"]}

    never = {f"{name}.pdf" for name in INTERNAL} | {"律师意见/XD-102.pdf"}
    check("every file whose name says something else is listed",
          unused() == never | {"贷款户账卡.pdf", "XD-102/贷款户账卡.pdf", "拍照.jpg"}, unused())
    doubtful = {row["name"]: row for row in one.draft["preview"]["doubtful_scans"]}
    picture = ask(bank.officer, f"{ROUTE}/scan?draft={one.draft['draft']}&view=page&page=1"
                                f"&index={doubtful['XD-102/贷款户账卡.pdf']['index']}")
    check("a listed file has a picture of its first page", picture.startswith(b"\xff\xd8"))
    one.scan_choices = [
        {"name": doubtful["XD-102/贷款户账卡.pdf"]["common_name"], "paper": "还款明细"},
        {"name": "XD-101.zip/配偶身份证.pdf", "paper": "身份证件"},
        {"name": "拍照.jpg", "paper": "身份证件", "party": "保证人", "contract_no": "XD-102"}]
    one.preview()
    check("one choice serves both files of a name, and a card needs its holder",
          unused() == never, unused())
    number = one.submit()
    seen = review(bank.reviewer, number)
    waiting = {row["name"]: row for row in seen["preview"]["doubtful_scans"]}
    statuses = [bank.reviewer.call("GET", f"{ROUTE}/scan?draft={seen['draft']}"
                                          f"&index={waiting[name]['index']}")[0]
                for name in ("拍照.jpg", "XD-101.zip/律师意见.pdf")]
    check("the reviewer sees what was assigned, and nothing else was stored",
          statuses == [200, 404], statuses)
    approve(bank.reviewer, seen)
    assert finished_import(bank.officer, number)["imported"] == 2


def check_misleading_paths(bank):
    def previewed(*names):
        return bank.upload([], {name: scan(name) if name.endswith(".pdf") else as_zip(
            {"借款合同.pdf": scan(name)}) for name in names})

    def used(*names):
        listed = previewed(*names).draft["preview"]["doubtful_scans"]
        return [name for name in names if not any(row["name"].startswith(name) for row in listed)]

    for rule, right, *wrong in (
            ("a paper with another loan's number is listed", "XD-101/借款合同BZ-1.pdf",
             "XD-101/XD-099借款合同.pdf", "XD-101/XD-99/借据.pdf", "XD-101/XD-1012借款合同.pdf"),
            ("so is one that a strange folder sets apart", "王经理/XD-101/借款合同.pdf",
             "王经理/作废/XD-101/借款合同.pdf"),
            ("and a bare number in a strange folder", "XD-101.pdf", "律师意见/XD-102/XD-102.pdf"),
            ("a loan's own ZIP counts like its folder", "XD-102借据.pdf", "XD-101作废.zip")):
        found = used(right, *wrong)
        check(rule, found == [right], found)
    one = previewed("XD-101/岑望舒证照.pdf", f"XD-101/{GUARANTOR}证照.pdf")
    for role, holder in (("借款人", "岑望舒"), ("保证人", GUARANTOR)):
        one.scan_choices = [{"name": "证照", "paper": "身份证件", "party": role}]
        one.preview()
        taken = [row["name"] for row in one.draft["preview"]["doubtful_scans"]
                 if "cause" not in row]
        check(f"a choice of {role} for one name takes no file that names somebody else",
              taken == [f"XD-101/{holder}证照.pdf"], taken)


def check_replacement(bank):
    reference = bank.draft("XD-101")
    bank.carry_out(bank.upload([], {"补传.zip": as_zip({
        "XD-101/借款合同第1页.jpg": photograph(20)})}))
    status, answer = bank.approve(reference)
    check("a replaced page outdates the draft", status == 409 and "借款合同" in str(answer), answer)
    assert bank.draft("XD-101") == reference
    first = ask(bank.officer, f"suits/{reference}")["evidence"]
    bank.draft("XD-101")
    again = ask(bank.officer, f"suits/{reference}")["evidence"]
    check("drafting again stores the photographs no second time",
          [[row["id"] for row in rows if row["kind"] == "contract"] for rows in (first, again)]
          == [[first[2]["id"]]] * 2, first)
    assert bank.approve(reference)[0] == 200
    return reference


def check_pages(files, listed):
    """Returns the texts of the pages behind the exhibits."""
    pdf, texts = files[EVIDENCE], texts_of(files[EVIDENCE])
    front = next(n for n, text in enumerate(texts) if LABEL.search(text))
    shown, labels = {}, []
    for number, name, _, _, _, span, *_ in listed:
        pages = range(int(span.split("-")[0]), int(span.split("-")[-1]) + 1)
        labels += [[(number, str(page))] for page in pages]
        shown[int(number), name] = [LABEL.sub("", texts[front + page - 1])
                                    or number_of_photograph(pdf, front + page) for page in pages]
    check("each page says that it is a copy, and where the list has it",
          [LABEL.findall(text) for text in texts[front:front + len(labels)]] == labels)
    check("each paper is one exhibit", [name for _, name in shown] == [
        "居民身份证", "居民身份证", "《个人借款合同》", "《保证合同》", "借据及放款凭证",
        "还款明细", "欠款明细"], list(shown))
    card, other_card, contract, _, note, statement, _ = shown.values()
    check("bound scans are called imported, as a single one is",
          all("事后导入" in listed[n][-1] for n in range(4)), listed)
    check("the pages are in the order of their names",
          [card, other_card, contract, note] == [[13, 14], [15], [20, *PAGES[1:]], [16]], shown)
    check("the assigned file is the statement", "逐笔还款" in statement[0], statement)
    check("no internal paper is anywhere in the package", not any(
        "内部材料" in "".join(texts_of(file)) for file in files.values() if file[:4] == b"%PDF"))
    return texts[front + len(labels):]


def check_certificates(files, behind, place):
    printed = [text for text in behind if "存证证书打印件" in text]
    originals = [name for name in files if re.fullmatch(r"原件/证据[^/]*\.(pdf|jpg)", name)]
    check("nineteen files take at most two pages of certificates",
          len(originals) == 19 and 1 <= len(printed) <= 2, (originals, len(printed)))
    for name in originals:
        digest = tool("openssl", "dgst", "-sm3", "-r", content=files[name]).decode().split()[0]
        verified = run("verify", "--policy", place / "policy", "--json",
                       (place / name).with_suffix(".gzcert"), place / name)
        check(f"{name} has its certificate and its printed digest",
              verified.returncode == 3 and digest in "".join(printed), verified.stdout)


def check_signature(files, guarantee, place):
    def pdfsig(name):
        return subprocess.run(["pdfsig", place / name], capture_output=True, text=True,
                              check=False).stdout

    def colours(pdf, page):
        """At the seal's two halves, at the hidden stamp, and whether the value shows."""
        picture = picture_of(pdf, page)
        value = picture_of(pdf, page + 1).convert("L").crop((55, 215, 245, 265))
        return [*(picture.getpixel((x // 2, (842 - y) // 2))
                  for x, y in ((490, 210), (310, 290), (400, 310), (150, 500))),
                value.getextrema()[0] < 100]

    [name] = [name for name in files if files[name] == guarantee]
    check("the original's signature is valid", "Signature is Valid" in pdfsig(name), pdfsig(name))
    check("the merged file has none", "does not contain any signatures" in pdfsig(EVIDENCE),
          pdfsig(EVIDENCE))
    page = 1 + next(n for n, text in enumerate(texts_of(files[EVIDENCE])) if "副本证据4" in text)
    red, white = (255, 0, 0), (255, 255, 255)
    check("it shows the seal and the form's value as the original does",
          colours(files[EVIDENCE], page) == colours(guarantee, 1) == [red, red, white, white, True],
          (colours(files[EVIDENCE], page), colours(guarantee, 1)))
    check("the checklist has the signed original uploaded",
          f"{name}（带电子签名" in texts_of(files[CHECKLIST])[0], texts_of(files[CHECKLIST]))


def check_electronic_service(bank, reference, files):
    def boxes():
        papers = str(ask(bank.officer, f"suits/{reference}/papers"))
        return re.search("电子送达：同意(.) 不同意(.)", papers).groups()

    def is_reviewer_told(suit):
        return "未选择是否同意电子送达" in str(ask(bank.reviewer, f"reviews/{suit}")["to_confirm"])

    check("no box is ticked while the settings do not say", boxes() == ("□", "□"), boxes())
    check("the reviewer is told", is_reviewer_told(bank.draft("XD-102")))
    check("and the checklist has one ticked by hand",
          "未勾选是否同意电子送达" in texts_of(files[CHECKLIST])[0], texts_of(files[CHECKLIST]))
    [act] = [form["act"] for form in ask(bank.reviewer, "settings")["places"][0]["forms"]
             if form["key"] == "service"]
    ask(bank.reviewer, "settings", act["with"] | {"act": "service"} | {
        one["key"]: one.get("known", "") for one in act["fields"]} | {
        "plaintiff/service/e_service": "否", "reason": "只收纸质文书"})
    check("an answer outdates the draft, and changes none of its papers",
          "同意电子送达" in str(ask(bank.officer, f"suits/{reference}").get("changes"))
          and boxes() == ("□", "□"))
    bank.draft("XD-101")
    check("the next draft has it", boxes() == ("□", "☑") and not is_reviewer_told(reference))


def check_other_extension(bank):
    def notes_after(files):
        bank.carry_out(bank.upload([], files))
        evidence = ask(bank.officer, f"suits/{bank.draft('XD-102')}")["evidence"]
        return [row["pages"] for row in evidence if row["kind"] == "drawdown"]

    pdf = {"XD-102借据.pdf": scan("借据")}
    found = notes_after(pdf)
    check("a scan replaces one of its name with another extension", found == [1], found)
    found = notes_after(pdf | {"XD-102借据.jpg": photograph(22)})
    check("two such files of one upload are two pages", found == [2], found)


def check_signed_file_stays_apart(bank, guarantee):
    bank.carry_out(bank.upload([], {"XD-102/保证合同第2页.pdf": guarantee}))
    evidence = ask(bank.officer, f"suits/{bank.draft('XD-102')}")["evidence"]
    pages = [row["pages"] for row in evidence if row["kind"] == "guarantee"]
    check("a signed file is not bound with the rest of its paper", sorted(pages) == [1, 2],
          evidence)


def check_assigned_again(bank):
    """A scanner gives its files the same names again, and a person corrects a wrong choice."""
    def assign(files, *choices, paths=None):
        one = bank.upload([], files)
        one.scan_choices = [{"name": name, "paper": paper, "party": party, "contract_no": "XD-107"}
                            for name, (paper, party) in zip(paths or files, choices, strict=False)]
        changes = one.preview()["items"][0]["changes"]
        bank.carry_out(one)
        return str(changes)

    row = LOAN | MORTGAGE | {"协议号": "XD-107", "借据号": "JJ7107", "产权人": "岑望舒",
                             "抵押登记": "未登记"}
    bank.carry_out(bank.upload([row], {f"XD-107/{name}.jpg": photograph(n) for name, n in (
        ("借款合同", 1), ("保证合同", 2), ("岑望舒身份证", 3), (f"{GUARANTOR}身份证", 4))}))
    card, guarantee = {"甲.jpg": photograph(5)}, {"乙.jpg": photograph(6)}
    assign({"IMG_1.jpg": photograph(7), "丙.jpg": photograph(8)} | card | guarantee,
           ("借款合同", ""), ("抵押或质押材料", ""), ("身份证件", "借款人"), ("借款合同", ""))
    said = assign({"IMG_1.jpg": photograph(9)} | card | guarantee,
                  ("还款明细", ""), ("身份证件", "保证人"), ("保证合同", ""))
    check("the preview tells which earlier choices end", said.count("原用作") == 2, said)
    paths = ["丁.zip/1.jpg", "戊.zip/1.jpg"]
    assign({path[:-6]: as_zip({"1.jpg": photograph(n)}) for n, path in enumerate(paths, 10)},
           ("借据", ""), ("借据", ""), paths=paths)
    assign({"己.jpg": photograph(12)}, ("借款合同", ""))
    one = bank.upload([], {"XD-107/己.jpg": photograph(12)})
    one.scan_choices = [{"name": "XD-107/己.jpg", "paper": "不导入"}]
    unused = one.preview()["unused_scans"]
    check("a stored file that is now left out is said to stay", "不使用" in str(unused), unused)
    bank.carry_out(bank.upload([], {"XD-107还款明细.jpg": photograph(12)}))
    reference = bank.draft("XD-107")
    assert bank.approve(reference)[0] == 200
    pdf = bank.package(reference)[EVIDENCE]
    shown = {}
    for page, text in enumerate(texts_of(pdf), 1):
        if label := LABEL.fullmatch(text):
            shown.setdefault(label[1], set()).add(number_of_photograph(pdf, page))
    for rule, *exhibits in (
            ("a file of the same name does not replace a page of another paper", {1, 7}),
            ("a file under its right name leaves the wrong paper", {1, 7}, {9, 12}),
            ("a card that is assigned again leaves its first holder", {3}, {4, 5}),
            ("and a guarantee leaves the loan's contract", {1, 7}, {2, 6}),
            ("two files of one upload are both used, whatever their names", {10, 11})):
        check(rule, all(one in shown.values() for one in exhibits), shown)
    check("an unregistered mortgage has no proof of its registration",
          "登记证明" not in str(ask(bank.officer, f"suits/{reference}/papers")))


def check_joint_guarantee(bank):
    """Two guarantors have signed one contract of two pages, and nobody has scanned the note."""
    def guarantees():
        papers = ask(bank.officer, f"suits/{bank.draft('XD-108')}/papers")["papers"]
        rows = [row["cells"] for paper in papers if "evidence" in paper["name"]
                for row in paper["paper"]["rows"]]
        return [(cells[1], cells[3], cells[4]) for cells in rows if "保证合同" in cells[1]], papers

    signers = f"{GUARANTOR}、佟见微"
    row = LOAN | {"协议号": "XD-108", "借据号": "JJ7108", "担保人": signers,
                  "担保人证件号": f"{NUMBERS[GUARANTOR]}；{NUMBERS['佟见微']}",
                  "担保人住址": "云汀市青棠区望江路1号；云汀市青棠区望江路2号"}
    names = ("借款合同", "保证合同第1页", "保证合同第2页", "岑望舒身份证", f"{GUARANTOR}身份证",
             "佟见微身份证")
    one = bank.upload([row], {f"XD-108{name}.jpg": photograph(n) for n, name in enumerate(names)})
    one.scan_choices = [{"name": f"XD-108{name}.jpg", "paper": "保证合同", "party": "保证人"}
                        for name in names[1:3]]
    one.preview()
    bank.carry_out(one)
    listed, papers = guarantees()
    check("a joint guarantee is one exhibit",
          listed == [("《保证合同》", f"{signers}承担连带责任保证", "2")], listed)
    cited = [row["evidence"] for paper in papers for row in paper["paper"]["rows"]
             if "elements" in paper["name"] and "保证期间" in str(row["cells"])]
    check("which proves the guarantee of each", len(cited) == 2 and cited[0] == cited[1] != [],
          cited)
    reference = bank.draft("XD-108")
    assert bank.approve(reference)[0] == 200
    check("the checklist asks for the proof of the payout",
          "借据原件或放款凭证" in texts_of(bank.package(reference)[CHECKLIST])[0])
    kinds = [item["kind"] for item in ask(bank.officer, f"suits/{reference}")["evidence"]]
    facts = ask(bank.officer, f"suits/{reference}/facts")
    act = facts["items"][kinds.index("guarantee")]["acts"][0]
    status, answer = bank.officer.call("POST", f"suits/{reference}/events", act["with"] | {
        "act": act["event"], "on": row["保证合同签订日"], "why": "不清楚"},
        {"file/1": ("保证合同.pdf", scan("保证合同"))})
    assert status == 200, answer
    listed, _ = guarantees()
    check("and one file replaces it for both",
          listed == [("《保证合同》", f"{signers}承担连带责任保证", "1")], listed)


def check_firm(bank):
    loan = ask(bank.officer, "loans/find", {"text": "XD-102"})["loans"][0]["id"]
    said = ask(bank.officer, f"suits/{loan}/draft", {"decisions": {}})
    check("a company's suit stops while the settings have only the contract for persons",
          said["outcome"] == "stopped" and "other_text" in str(said), said)
    bank.carry_out(bank.upload([FIRMS | MORTGAGE | {"合同名称": "流动资金借款合同"}], {}))
    save_contract_text(bank.reviewer, "流动资金借款合同")
    reference = bank.draft("XD-102")
    papers = str(ask(bank.officer, f"suits/{reference}/papers"))
    check("and then cites its own contract",
          "《流动资金借款合同》第四条、第六条" in papers and "个人借款合同" not in papers)
    check("nor is a mortgage's contract said to prove its registration", "登记证明" not in papers)
    assert bank.approve(reference)[0] == 200
    bank.carry_out(bank.upload([], {"XD-102借据.jpg": photograph(21)}))
    status, answer = bank.officer.call("POST", f"suits/{reference}/package", {"reason": "立案"})
    check("a further paper outdates an approved draft", status == 409, status)
    check("and the answer says what to do", "重新起草" in str(answer)[:300])


def main():
    with tempfile.TemporaryDirectory() as folder, Alone(folder) as alone:
        place = Path(os.environ.get("SHOTS") or folder)
        guarantee = signed_guarantee(Authority(Path(folder) / "ca").person(GUARANTOR))
        alone.start()
        bank = ScanningBank(alone, 合同名称="个人借款合同", 同意电子送达="")
        check_import(bank, guarantee)
        check_misleading_paths(bank)
        reference = check_replacement(bank)
        files = bank.package(reference)
        for name, content in (files | {"policy": (alone.folder / "policy").read_bytes()}).items():
            (place / name).parent.mkdir(parents=True, exist_ok=True)
            (place / name).write_bytes(content)
        listed = [row["cells"] for paper in ask(bank.officer, f"suits/{reference}/papers")["papers"]
                  if "evidence" in paper["name"] for row in paper["paper"]["rows"]]
        check_certificates(files, check_pages(files, listed), place)
        check_signature(files, guarantee, place)
        check("a scan of the note proves the payout",
              "借据原件" not in texts_of(files[CHECKLIST])[0])
        check_joint_guarantee(bank)
        check_firm(bank)
        check_other_extension(bank)
        check_assigned_again(bank)
        check_signed_file_stays_apart(bank, guarantee)
        check_electronic_service(bank, reference, files)
    check.finish()


if __name__ == "__main__":
    main()
