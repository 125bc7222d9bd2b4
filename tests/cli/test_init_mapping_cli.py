#!/usr/bin/env python3
"""`guzheng init-mapping PROGRAM`: exports as core systems write them get the mapping that a person
would have written, and what cannot be known is asked."""
import json
import tempfile
import zipfile
from pathlib import Path

import yaml

from support.consortium import ROOT, Checks, run

check = Checks()
FIELDS = ["contract_no", "note_no", "occurred_at", "principal", "interest", "penalty"]
CHINESE = ["交易流水号", "借款合同号", "借据号", "交易时间", "实还本金", "实还利息", "实还罚息"]
ENGLISH = ["TXN_NO", "CONTR_NO", "DUEBILL_NO", "TXN_TM", "RPY_PRIN_AMT", "RPY_INT_AMT", "PNLT_AMT"]
PINYIN = ["liushuihao", "hetongbianhao", "jiejuhao", "huankuanshijian", "benjin", "lixi", "faxi"]
INITIALS = ["JYLSH", "HTBH", "JJBH", "HKSJ", "HBJE", "HXJE", "FXJE"]
ROWS = [[f"T2025{n:04}", f"HT-2024-{n % 2}", f"JJ-2024-{n % 2}", f"2025/3/{n} 9:30:15",
         f"{n}200.00", f"3{n}.50", "0.00"] for n in range(1, 5)]


def lines(rows, delimiter="|"):
    return "".join(delimiter.join(row) + "\r\n" for row in rows)


def with_cells(**columns):
    """ROWS with other cells for these fields."""
    return [[row[0], *(columns.get(f, row[i]) for i, f in enumerate(FIELDS, 1))] for row in ROWS]


def workbook(path, rows):
    space = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
    office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"

    def relation(kind, target):
        return ('<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/'
                f'relationships"><Relationship Id="r1" Type="{office}/{kind}" Target="{target}"/>'
                "</Relationships>")

    cells = "".join("<row>" + "".join(f'<c t="inlineStr"><is><t>{c}</t></is></c>' for c in row)
                    + "</row>" for row in rows)
    with zipfile.ZipFile(path, "w") as z:
        z.writestr("_rels/.rels", relation("officeDocument", "xl/workbook.xml"))
        z.writestr("xl/_rels/workbook.xml.rels", relation("worksheet", "s.xml"))
        z.writestr("xl/workbook.xml", f'<workbook {space} xmlns:r="{office}"><sheets>'
                   '<sheet name="明细" sheetId="1" r:id="r1"/></sheets></workbook>')
        z.writestr("xl/s.xml", f"<worksheet {space}><sheetData>{cells}</sheetData></worksheet>")
    return path.read_bytes()


class Draft:
    def __init__(self, folder, content, *options):
        self.sample = folder / "HKMX_20250305_1.txt"
        self.sample.write_bytes(content if isinstance(content, bytes) else content.encode("gbk"))
        answer = run("init-mapping", self.sample, *options)
        self.status, self.text, self.said = answer.returncode, answer.stdout, answer.stderr
        self.mapping = {} if "--out" in options else yaml.safe_load(self.text) or {}
        self.columns = self.mapping.get("columns") or {}
        self.fields = [c if isinstance(c, str) else c["field"] for c in self.columns.values()]
        self.doubts = [line for line in self.text.splitlines() if "# 请核对" in line]
        self.takes_all = "4 行可以受理，0 行" in self.said

    def __str__(self):
        return self.text + self.said


def check_formats(folder):
    title = [["还款明细表"], ["单位：元"]]
    named = [dict(zip(CHINESE, row, strict=True)) for row in ROWS]
    xml = "".join("<row>" + "".join(f"<{n}>{c}</{n}>" for n, c in row.items()) + "</row>"
                  for row in named)
    for name, content, wanted in [
        ("GBK", lines([CHINESE, *ROWS]), {"charset": "gb18030", "delimiter": "|", "file": "HKMX"}),
        ("a delimiter of three", lines([CHINESE, *ROWS], "|+|"), {"delimiter": "|+|"}),
        ("quoted CSV", lines([[f'"{c}"' for c in row] for row in [CHINESE, *with_cells(
            principal="1,200.00")]], ",").encode("utf-8-sig"),
         {"format": "csv", "charset": "utf-8"}),
        ("UTF-16", lines([CHINESE, *ROWS], "\t").encode("utf-16"), {"spreadsheet": True}),
        ("titles", lines([*title, CHINESE, *ROWS], ","), {"spreadsheet": True}),
        ("a workbook", workbook(folder / "w.xlsx", [*title, CHINESE, *ROWS]),
         {"spreadsheet": True}),
        ("an empty row", lines([CHINESE, *ROWS[:2], [], *ROWS[2:]]), {"spreadsheet": True}),
        ("a header of two lines", lines([[*CHINESE[:4], "还款", "", ""],
                                         [""] * 4 + CHINESE[4:], *ROWS]), {"spreadsheet": True}),
        ("a trailer", lines([CHINESE, *ROWS, ["END", "4", "132.00"]]),
         {"control": {"from": "trailer", "mark": "END", "sum": "实还利息"}}),
        ("JSON Lines", "".join(json.dumps(row, ensure_ascii=False) + "\n" for row in named),
         {"format": "json_lines"}),
        ("XML", f'<?xml version="1.0" encoding="GBK"?><b><head><n>4</n></head>'
                f"<rows>{xml}</rows></b>", {"row": "/b/rows/row", "ignored": ["/b/head"]}),
    ]:
        d = Draft(folder, content)
        check(name, (d.status, d.mapping.get("kind"), d.fields) == (0, "loan.repayment", FIELDS)
              and d.takes_all and all(d.mapping.get(k) == v for k, v in wanted.items()), d)


def check_names(folder):
    for header, doubts in [(ENGLISH, 1), (PINYIN, 1), (INITIALS, 8)]:  # one is of the charset
        d = Draft(folder, lines([header, *ROWS]))
        check(header[1], (d.fields, len(d.doubts)) == (FIELDS, doubts) and d.takes_all, d)
    d = Draft(folder, lines(ROWS), "--kind", "repayment")
    check("without a header each column is a question", d.fields == FIELDS and d.takes_all
          and len(d.doubts) == 8 and len(d.mapping["without_header"]) == 7, d)
    check("and its kind is not guessed", Draft(folder, lines(ROWS)).status == 2)
    d = Draft(folder, lines([[*CHINESE, "交易密码", "客户经理", "渠道"],
                             *([*row, "x", "周梅", "02"] for row in ROWS)]))
    check("what has no place is ignored, codes are asked for, and no name is repeated",
          d.mapping["ignored"] == ["交易密码", "客户经理"] and "'02': …" in d.text
          and "周梅" not in str(d) and d.status == 1, d)
    plan = ["事件编号", "合同号", "借据号", "生成时间", "应还本金", "应还利息", "期数", "应还日"]
    d = Draft(folder, lines([plan, *([*row[:6], "1", "20250420"] for row in ROWS)]))
    check("a plan is no repayment", d.mapping["kind"] == "loan.repayment_plan" and d.takes_all, d)


def check_doubts(folder):
    whole = with_cells(principal="120000", interest="3150", penalty="0")
    d = Draft(folder, lines([CHINESE, *whole]))
    check("whole numbers are a question", d.status == 1 and len(d.doubts) == 3
          and d.columns["实还本金"].get("fen") is True, d)
    d = Draft(folder, lines([CHINESE, *with_cells(principal="1200")]))
    check("but no fen beside yuan", "fen" not in d.text and d.takes_all, d)
    d = Draft(folder, lines([CHINESE, *with_cells(occurred_at="05/03/2025 09:30:15")]))
    check("a day that may be a month is not decided", d.columns["交易时间"] == "occurred_at"
          and "日和月" in d.text and not d.takes_all, d)
    d = Draft(folder, lines([["序号", *CHINESE[1:]], *ROWS]))
    check("a row's number is no event number", "event_number" not in d.mapping and d.status == 1, d)
    d = Draft(folder, lines(row[:-1] for row in [CHINESE, *ROWS]))
    check("a required field is not made up", d.fields == FIELDS[:-1] and "罚息金额" in d.doubts[0]
          and "尚不可用" in d.said, d)
    for content in (b"", b"\x1f\x8b\x08\x00\x00", b"[{}]", b"<html><table/></html>", "T1  HT1\n"):
        check(f"{content!r} is refused", Draft(folder, content).status == 2)


def check_second_columns(folder):
    due = [*CHINESE[:4], "本金", "利息", "罚息", *CHINESE[4:]]
    d = Draft(folder, lines([due, *([*row, *row[4:]] for row in ROWS)]))
    check("what was paid goes before what was due, and a person is asked",
          d.mapping["ignored"] == due[4:7] and len(d.doubts) == 3 and d.status == 1, d)
    for first, second in [("还款日期", "实际还款日期"), ("交易时间", "实际到账时间"),
                          ("入账时间", "交易时间")]:
        header = [*CHINESE[:3], first, *CHINESE[4:], second]
        d = Draft(folder, lines([header, *([*row, row[3]] for row in ROWS)]))
        check(f"{second} beside {first} is a question", d.status == 1 and len(d.doubts) == 1
              and (second in d.columns) == (first == "还款日期"), d)
    d = Draft(folder, lines([[*CHINESE, "本金科目"], *([*row, "短期贷款"] for row in ROWS)]))
    check("a column whose values do not fit is no question", d.status == 0, d)


def check_keys(folder):
    for name, value in [("CUST_NO", "C00{}"), ("客户编号", "9000{}"), ("ACCT_DT", "2025030{}"),
                        ("X1", "2025-03-0{}"), ("X2", "{}00.00")]:
        rows = [[value.format(n), *row[1:]] for n, row in enumerate(ROWS, 1)]
        d = Draft(folder, lines([[name, *CHINESE[1:]], *rows]))
        check(f"{name} is no event number", "event_number" not in d.mapping and d.status == 1, d)
    rows = [[f"{n % 2 + 1:04}", *row[1:3], f"2025030{n}", *row[4:], "93005"]
            for n, row in enumerate(ROWS, 1)]
    header = [*CHINESE[:3], "交易日期", *CHINESE[4:]]
    d = Draft(folder, lines([[*header, "交易时间"], *rows]))
    check("a daily serial number gets its day, and the day its time", d.takes_all
          and d.mapping["event_number"] == ["交易日期", {"column": "交易流水号", "digits": 4}]
          and d.columns["交易时间"] == {"field": "occurred_at", "time": "hhmmss"}, d)
    d = Draft(folder, lines([[*header, "导出时间"], *rows]))
    check("but never the time of something else", d.takes_all
          and d.columns["交易日期"] == "occurred_on" and d.mapping["ignored"] == ["导出时间"], d)


def check_next_month(folder):
    out = folder / "clean.yaml"
    d = Draft(folder, lines([CHINESE, *with_cells(occurred_at="2025-03-05 09:30:15")], ","),
              "--out", out)
    rows = with_cells(principal='"1,200.00"', occurred_at="2026/4/7 9:30:15")
    turned = [row[::-1] for row in [CHINESE, *rows]]
    d.sample.write_bytes(lines([["还款明细"], *turned[:3], [], *turned[3:]], ",").encode("gbk"))
    tried = run("init-mapping", d.sample, "--try", out)
    check("a mapping from a clean file takes an untidy one", tried.returncode == 0
          and "4 行可以受理" in tried.stdout, tried.stdout)


def check_files(folder):
    out = folder / "mapping.yaml"
    d = Draft(folder, lines([CHINESE, *ROWS]), "--source", "hexin", "--out", out)
    written = out.read_text()
    check("it is written", "source: hexin" in written and "4 行可以受理" in d.text, d)
    again = run("init-mapping", d.sample, "--out", out)
    check("but over no other", again.returncode == 2 and out.read_text() == written)
    d.sample.write_bytes(lines([CHINESE, *ROWS, [*ROWS[0][:-1], "abc"]]).encode("gbk"))
    tried = run("init-mapping", d.sample, "--try", out)
    check("a mapping is tried on another sample", tried.returncode == 1
          and "第 6 行" in tried.stdout and "4 行可以受理，1 行" in tried.stdout, tried.stdout)


def check_penalty_rates(folder):
    def draft(penalty_rate):
        return Draft(folder, lines([["合同编号", "合同金额", "年利率", "罚息利率"], *(
            [f"HT-{n}", "275000.00", "12", penalty_rate] for n in range(4))]),
                     "--kind", "loan.contract")
    check("a penalty rate below the contract's is questioned",
          ["4 行低于年利率" in str(draft(rate).doubts) for rate in ("0.8", "18.123456")]
          == [True, False], draft("0.8"))
    mapping = ROOT / "data/mappings/demo-contract.yaml"
    columns = yaml.safe_load(mapping.read_text("utf-8"))["columns"]
    cells = {"事件编号": "E1"} | dict.fromkeys(columns, "") | {"年利率": "12", "罚息年利率": "0.8"}
    sample = folder / "contracts.csv"
    sample.write_text(lines([list(cells), list(cells.values())]), "gb18030")
    tried = run("init-mapping", sample, "--try", mapping).stdout
    check("also by the trial read",
          "提醒：第 2 行起共 1 行  罚息年利率：罚息年利率低于年利率" in tried, tried)


def main():
    with tempfile.TemporaryDirectory() as name:
        for part in (check_formats, check_names, check_doubts, check_second_columns, check_keys,
                     check_next_month, check_files, check_penalty_rates):
            part(Path(name))
    check.finish()


if __name__ == "__main__":
    main()
