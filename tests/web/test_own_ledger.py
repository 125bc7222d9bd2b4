#!/usr/bin/env python3
"""A bank's ledger without a balance day, rates or kinds of guarantee is imported whole in a
browser, and next month's after it. All people are invented."""
import csv
import io
import re
import tempfile
import zipfile
from datetime import date, timedelta
from pathlib import Path
from types import SimpleNamespace

from support.alone import OFFICER, PASSWORD, REVIEWER, Alone, save_first_settings
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks
from support.suits.motions import BankStaffClient

from old_cases import NAMES
from old_loans import as_workbook

check = Checks()
CASES = 12
LATER = date.today().replace(day=1) - timedelta(1)
FIRST = LATER.replace(day=1) - timedelta(1)
HEAD = ["序号", "网点", "贷款合同号", "客户名称", "担保人", "客户经理", "受理法院", "诉讼案号",
        "立案时间", "判了", "生效日期", "执行情况", "贷款余额", "表内欠息", "表外欠息",
        "案件受理费", "内部意见（不导入）"]


def ledger(day, months):
    """The first case pays 5,000.00 a month, and the last one was paid long ago."""
    rows = [[n + 1, "青棠", f"TZ-{n + 1:03d}", NAMES[n % 6], "连知远" if n % 2 else "/", "老于",
             "澜屿法院" if n == 2 else "青棠法院", f"【2024】鲁9902民初{n + 101}号",
             "2024/3/6 9:30:15", "2024.5.6", "2024年5月26日", "查无财产" if n == 1 else "执行中",
             100_000, 310.5 + months * 600, 1000, 1197, "体弱多病"] for n in range(CASES)]
    rows[0][12] -= 5000 * months
    rows[-1][11:15] = ["执行完毕", 0, 0, 0]
    sums = [sum(row[cell] for row in rows) for cell in range(12, 16)]
    return [[f"涉诉贷款台账（截至{day.year}年{day.month}月{day.day}日）"], [], HEAD, *rows,
            ["", "青棠 汇总", *[""] * 10, *sums], ["", "总计", *[""] * 10, *sums]]


def as_filtered_workbook(lines):
    """A filter hides one row, and a footnote is merged below the table."""
    def cell(value):
        return f'<c t="inlineStr"><is><t>{value}</t></is></c>' if isinstance(
            value, str) else f"<c><v>{value}</v></c>"

    lines = [*lines, ["以上数据未经审计"]]
    rows = "".join(f'<row r="{n}" hidden="{int(n == 6)}">{"".join(map(cell, line))}</row>'
                   for n, line in enumerate(lines, 1))
    data = (f'<sheetData>{rows}</sheetData><mergeCells><mergeCell ref="A1:Q1"/>'
            f'<mergeCell ref="A{len(lines)}:H{len(lines) + 2}"/></mergeCells>')
    empty, out = io.BytesIO(as_workbook({"台账": []})), io.BytesIO()
    with zipfile.ZipFile(empty) as old, zipfile.ZipFile(out, "w") as new:
        for name in old.namelist():
            new.writestr(name, re.sub("<sheetData>.*</sheetData>", data, old.read(name).decode()))
    return out.getvalue()


def as_windows_csv(lines):
    text = io.StringIO()
    csv.writer(text).writerows([
        [f"{cell:,.2f} " if n > 0 and not isinstance(cell, str) else cell
         for n, cell in enumerate([*line, *[""] * (len(HEAD) - len(line))])] for line in lines])
    return text.getvalue().encode("gb18030")


def add_sub_branch(reviewer):
    act = next(one for one in reviewer.must_send("settings")["acts"] if one["key"] == "sub_branch")
    values = {one["key"]: "青棠支行" if one["label"] == "支行名称" else one.get("known", "")
              for one in act["fields"]}
    reviewer.must_send("settings", values | act.get("with", {}) | {"act": "sub_branch"})


def check_cases(officer):
    suits = {one["contract_no"]: one for one in officer.must_send("suits")["suits"]}
    check("the chosen and the typed names are stored",
          [suits[no]["court"] for no in ("TZ-001", "TZ-003")]
          == ["云汀市青棠区人民法院", "澜屿县人民法院"]
          and "青棠支行" in str(suits["TZ-001"]), suits)
    totals = [suits[no]["owed"]["total"] for no in ("TZ-001", "TZ-002")]
    check("the later balances stand still", totals == ["98107.50", "103107.50"], totals)
    memos = str(officer.must_send("memos"))
    check("the former officer is kept, and the marked column is not",
          "老于" in memos and "体弱多病" not in memos, memos)


def main():
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        (Path(name) / "台账.xlsx").write_bytes(as_filtered_workbook(ledger(FIRST, 0)))
        (Path(name) / "下月台账.csv").write_bytes(as_windows_csv(ledger(LATER, 1)))
        bank.start()
        bank.sign_in(OFFICER)
        save_first_settings(bank.sign_in(REVIEWER))
        add_sub_branch(BankStaffClient(bank.port, REVIEWER, PASSWORD))
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": name, "PASSWORD": PASSWORD,
            "DAYS": f"{FIRST} {LATER}"})
        if check("both files are imported", run_browser_test(world, "own_ledger", [])):
            check_cases(BankStaffClient(bank.port, OFFICER, PASSWORD))
    check.finish()


if __name__ == "__main__":
    main()
