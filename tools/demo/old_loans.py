#!/usr/bin/python3
"""An invented export of overdue loans under a bank's own headings, and their scans.

`old_loans.py FOLDER` writes old-loans.xlsx and old-loans-scans.zip."""
import io
import sys
import zipfile
from datetime import date, timedelta
from pathlib import Path
from xml.sax.saxutils import escape

from check_digits import REGION, credit_code, id_number
from documents import TEMPLATE_VERSION, TEMPLATES
from interest import BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL, make_plan
from loans import LENDER, add_months
from parties import OWNER
from pdf_pages import paragraph, write_pdf

Row = dict[str, str]
Sheets = dict[str, list[Row]]
RATE = 72_000  # parts per million
NAMES = ("岑望舒", "闻竹君", "晏清和", "邵听澜", "阮青川", "蔺远山", "祝南枝", "佟见微")
NUMBERS = {name: id_number(REGION, "19780612", 301 + n) for n, name in enumerate(NAMES)}
FIRM, SHOP = "云汀市竹君食品有限公司", "青棠区听澜茶叶店"
NUMBERS |= {FIRM: credit_code(1, REGION, "MA0KD101"), SHOP: credit_code(2, REGION, "MA0KD102")}
# The headings that the product does not know, and what a person assigns to them.
UNKNOWN_HEADINGS = {"用信主体": "borrower", "投放（万元）": "lent", "表内外挂账": "interest"}


def yuan(fen: int) -> str:
    return f"{fen // 100}.{fen % 100:02d}"


def address(name: str) -> str:
    return f"云汀市青棠区望江路{list(NUMBERS).index(name) + 11}号"


class Export:
    """Each note ran for a year, which ended two months ago. Its first instalments were paid."""

    def __init__(self, today: date) -> None:
        self.today, self.start = today, add_months(today.replace(day=10), -14)
        self.sheets: Sheets = {"不良清单": [], "分期表": [], "回收流水": []}

    def lend(self, contract: str, borrower: str, fen: int, method: str, paid_n: int) -> Row:
        note = f"JJ{len(self.sheets['不良清单']) + 7001}"
        dues = [add_months(self.start, n + 1) for n in range(12)]
        plan = make_plan(method, fen, RATE, 360, self.start, dues)
        for n, (due, principal, interest) in enumerate(plan):
            if method != BULLET:
                self.sheets["分期表"].append({
                    "协议号": contract, "期数": str(n + 1), "计划还款日": f"{due:%Y%m%d}",
                    "计划本金": yuan(principal), "计划利息": yuan(interest)})
            if n < paid_n:
                parts = (yuan(principal), yuan(interest)) if method == EQUAL_PRINCIPAL else ("", "")
                self.sheets["回收流水"].append({
                    "借据号": note, "入账日期": f"{due:%Y/%m/%d}", "实还本金": parts[0],
                    "实还金额": yuan(principal + interest), "实还利息": parts[1]})
        row = {"协议号": contract, "借据号": note, "用信主体": borrower,
               "证件号": NUMBERS[borrower], "联系地址": address(borrower), "网点": "青棠支行",
               "签约日": str(self.start - timedelta(2)), "投放（万元）": f"{fen / 1_000_000:g}",
               "授信额度": yuan(fen), "额度起始日": str(self.start), "额度到期日": str(dues[-1]),
               "起息日": str(self.start), "止息日": str(dues[-1]), "执行利率": "7.2%",
               "逾期加收比例": "50%", "偿还方式": "先息后本" if method == BULLET else method,
               "扣息日": "每月10日" if method == BULLET else "", "节假日是否顺延": "否",
               "合同模板": TEMPLATES[OWNER][0], "合同版本": TEMPLATE_VERSION,
               "数据日期": str(self.today - timedelta(3)),
               "结欠本金": yuan(sum(one[1] for one in plan[paid_n:])),
               "表内外挂账": yuan(sum(one[2] for one in plan[paid_n:])),
               "主担保方式": "信用", "五级分类": "次级"}
        self.sheets["不良清单"].append(row)
        return row


def old_loans(today: date) -> Sheets:
    """Five contracts can be sued, of which one lacks its repayments. The sixth only mentions its
    mortgage, and lacks its own amount and term."""
    export = Export(today)
    export.lend("XD-101", "岑望舒", 20_000_000, BULLET, 8)
    export.lend("XD-102", FIRM, 60_000_000, EQUAL_PRINCIPAL, 5).update({
        "法人代表": "闻竹君", "法人职务": "执行董事", "企业类型": "有限公司", "所有制": "私营",
        "主担保方式": "保证", "担保人": "闻竹君", "担保人证件号": NUMBERS["闻竹君"],
        "担保人住址": address("闻竹君"), "保证类型": "连带", "保证期限": "3年",
        "保证合同签订日": str(export.start - timedelta(1))})
    export.lend("XD-103", "晏清和", 45_000_000, EQUAL_INSTALMENT, 6).update({
        "共借人": "祝南枝", "共借人证件号": NUMBERS["祝南枝"], "共借人住址": address("祝南枝"),
        "主担保方式": "抵押", "押品": f"{address('晏清和')}房产", "产权人": "晏清和、祝南枝",
        "抵押合同签订日": str(export.start - timedelta(2)), "抵押登记": "已登记"})
    for fen in (10_000_000, 5_000_000):
        export.lend("XD-104", SHOP, fen, BULLET, 9).update({
            "法人代表": "邵听澜", "法人身份证号": NUMBERS["邵听澜"], "授信额度": "200000"})
    export.lend("XD-105", "阮青川", 30_000_000, BULLET, 10).update({
        "主担保方式": "抵押", "授信额度": "", "额度起始日": "", "额度到期日": ""})
    export.lend("XD-106", "蔺远山", 12_000_000, EQUAL_PRINCIPAL, 4)
    del export.sheets["回收流水"][-4:]
    return export.sheets


def scan(title: str, *lines: str) -> bytes:
    out = io.BytesIO()
    write_pdf(out, title, LENDER, [paragraph(title, "title"), *map(paragraph, lines)])
    return out.getvalue()


def scans(sheets: Sheets) -> dict[str, bytes]:
    files = {}
    for row in sheets["不良清单"]:
        contract, borrowers = row["协议号"], [row["用信主体"], row.get("共借人", "")]
        files[f"{contract}.pdf"] = scan(
            TEMPLATES[OWNER][1], f"合同编号：{contract}", f"贷款人：{LENDER}",
            f"借款人：{' '.join(borrowers)}", f"签订日期：{row['签约日']}", "（正文从略）")
        for name in filter(None, [*borrowers, row.get("法人代表")]):
            files[f"证件/{NUMBERS[name]}.pdf"] = scan(
                "营业执照" if name in (FIRM, SHOP) else "居民身份证", name, NUMBERS[name])
        for column, title in (("担保人", "保证合同"), ("押品", "抵押合同及登记证明")):
            if column in row:
                files[f"{contract}_{title}.pdf"] = scan(title, f"主合同：{contract}", row[column])
    return files


def as_zip(files: dict[str, bytes]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return out.getvalue()


def as_workbook(sheets: Sheets) -> bytes:
    package = "http://schemas.openxmlformats.org/package/2006"
    office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    space = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
    media = "application/vnd.openxmlformats-officedocument.spreadsheetml"

    def relations(kind: str, targets: list[str]) -> str:
        return f'<Relationships xmlns="{package}/relationships">' + "".join(
            f'<Relationship Id="r{n}" Type="{office}/{kind}" Target="{target}"/>'
            for n, target in enumerate(targets, 1)) + "</Relationships>"

    def worksheet(rows: list[Row]) -> str:
        names = list(dict.fromkeys(name for row in rows for name in row))
        lines = [names, *([row.get(name, "") for name in names] for row in rows)]
        return f"<worksheet {space}><sheetData>" + "".join("<row>" + "".join(
            f'<c t="inlineStr"><is><t>{escape(cell)}</t></is></c>' for cell in line) + "</row>"
            for line in lines) + "</sheetData></worksheet>"

    paths = [f"worksheets/sheet{n + 1}.xml" for n in range(len(sheets))]
    parts = {f"xl/{path}": worksheet(rows)
             for path, rows in zip(paths, sheets.values(), strict=True)}
    parts["[Content_Types].xml"] = (
        f'<Types xmlns="{package}/content-types"><Default Extension="rels" ContentType='
        '"application/vnd.openxmlformats-package.relationships+xml"/>'
        f'<Default Extension="xml" ContentType="{media}.worksheet+xml"/>'
        f'<Override PartName="/xl/workbook.xml" ContentType="{media}.sheet.main+xml"/></Types>')
    parts["_rels/.rels"] = relations("officeDocument", ["xl/workbook.xml"])
    parts["xl/_rels/workbook.xml.rels"] = relations("worksheet", paths)
    parts["xl/workbook.xml"] = f'<workbook {space} xmlns:r="{office}"><sheets>' + "".join(
        f'<sheet name="{name}" sheetId="{n}" r:id="r{n}"/>'
        for n, name in enumerate(sheets, 1)) + "</sheets></workbook>"
    return as_zip({name: text.encode() for name, text in parts.items()})


if __name__ == "__main__":
    folder, made = Path(sys.argv[1]), old_loans(date.today())
    (folder / "old-loans-scans.zip").write_bytes(as_zip(scans(made)))
    (folder / "old-loans.xlsx").write_bytes(as_workbook(made))
