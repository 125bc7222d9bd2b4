#!/usr/bin/env python3
"""Robots on ledgers built from real front-end libraries: test_front_ends.py LIBRARY [short].
A recording on one loan collects twelve without an edit, a failed request is never taken for a
table, and a value whose two labels disagree is marked. `short` only collects two loans."""
import sys
import tempfile
from pathlib import Path
from types import SimpleNamespace

from support.consortium import SKIPPED, Checks
from support.robots.front_ends import libraries, robots
from support.robots.front_ends.loans import LABELS, make_loans, with_files
from support.robots.front_ends.robots import opening, reading, run_steps
from support.robots.front_ends.server import DjangoLedger, Ledger

LIBRARY, IS_SHORT = sys.argv[1], sys.argv[2:] == ["short"]
LOANS, NUMBERS = make_loans()
# Django's ledger has one file for each loan, and only the plain one turns the pages of its files.
LOANS = with_files(LOANS, {"django": [1], "plain": [3, 12, 0, 1, 2]}.get(LIBRARY, [3, 2, 0, 1]))
ERROR, CODED_ERROR = (500, {}), (200, {"code": 1, "msg": "数据库连接中断"})


def expected_values(number):
    loan = {name: LOANS[number][name] for name in LABELS}
    return loan | {"合同": {name: text.rstrip("%") for name, text in loan["合同"].items()}}


def check_recording(check, ledger, folder):
    flow, said = robots.record(LIBRARY, ledger, NUMBERS[0], folder)
    text = flow.read_text("utf-8") if flow.exists() else ""
    check("the recording is whole", "无缺陷" in said and "未能录制" not in said, said + text)
    check("it names no loan, no customer and no selector",
          not any(word in text for word in (NUMBERS[0], "王建国", "身份证.", "周晓梅", "css=")),
          text)
    for number in NUMBERS[1:3] if IS_SHORT else NUMBERS:
        run = robots.run(flow, ledger, {"合同编号": number}, folder)
        listed = [file["名称"] for file in run.values.pop("文件", [])]
        check(f"it collects {number} and its files at the first attempt",
              run.status == 0 and run.values == expected_values(number) and run.unknown == []
              and listed == [*LOANS[number]["文件"]] and "×" not in run.told
              and sorted(run.files) == sorted(LOANS[number]["文件"].values()),
              f"{listed}\n{run.values}\n{run.unknown}\n{text}{run.told}")


def check_failed_requests(check, ledger, folder):
    """test_spoilt_requests.py spoils every request once. Here one keeps failing."""
    first, long, empty = NUMBERS[:3]
    request = (long, "担保", 1)
    ledger.faults = {request: [CODED_ERROR] * 9}
    run = run_steps(ledger, folder, reading(first, "担保") + reading(long, "担保", ", 可没有: 是"))
    check("a failed request is sent again, and then stops the run with the server's words",
          run.status == 1 and "数据库连接中断" in run.told.splitlines()[-1]
          and len(ledger.faults[request]) == 7, f"{run.values}\n{run.told}")
    ledger.faults = {(empty, "担保", 1): [(200, {"code": 404, "success": False})] * 9}
    run = run_steps(ledger, folder, reading(empty, "担保") + "无记录代码: [404]\n")
    check("a flow can name the code for no records",
          run.status == 0 and run.values == {"读到": []}, run.told)
    ledger.faults = {(long, "还款", 1): [ERROR]}
    run = run_steps(ledger, folder, reading(long, "还款"))
    check("a request that fails once loses no row", len(run.values.get("读到", [])) == 23, run.told)
    ledger.faults = {(empty, "催收", 1): [ERROR] * 9}
    run = run_steps(ledger, folder, reading(empty, "还款", ", 不查请求: 是"))
    check("a step can switch the check off", run.status == 0 and run.values == {"读到": []},
          run.told)
    ledger.faults = {(long, "催收", 1): [ERROR] * 9}
    run = run_steps(ledger, folder, reading(first, "还款") + reading(long, "还款"))
    check("another table's failure spoils no new rows",
          len(run.values.get("读到", [])) == 23 and "×" not in run.told, run.told)
    ledger.faults = {}


def check_slow_first_list(check, ledger, folder):
    """layui cancels the request of a table that it reloads."""
    ledger.first_list.clear()
    site = SimpleNamespace(address=ledger.address + "?open")
    run = run_steps(site, folder, reading(NUMBERS[2], "担保"))
    ledger.first_list.set()
    check("a slow first list that the search replaces spoils no empty table",
          run.values == {"读到": []} and "×" not in run.told, run.told)


def check_rival_labels(check, ledger, folder):
    number = NUMBERS[0]
    ledger.labels = LABELS | {
        "合同": LABELS["合同"] | {"应收": "应收利息", "月息": "月利率", "另一编号": "业务编号"},
        "还款": LABELS["还款"] | {"应还": "本金"}}
    loan = LOANS[number]
    ledger.loans = LOANS | {number: loan | {
        "合同": loan["合同"] | {"应收": "23,456.78", "月息": "3.625‰", "另一编号": "B77"},
        "还款": [row | {"应还": due} for row,
               due in zip(loan["还款"], ["1,000", "9,999.00", "5"], strict=False)]}}
    steps = opening(number) + (
        "  - {读取: [合同编号, 欠息, 年利率], 必有: [欠息], 核对: {合同编号: B77}, 存为: 合同%s}\n"
        "  - 点击: 还款明细\n  - {读表: [还款日期, 还本], 存为: 还款%s}\n"
        "  - 记下: {读到: ['${合同.欠息}', '${还款}']}\n")
    run = run_steps(ledger, folder, steps % ("", ""))
    marks = {(one["name"], one["label"], one["rival"]["label"], one.get("row"))
             for one in run.unknown}
    check("values whose two labels disagree are marked with both", run.status == 0 and marks == {
        ("欠息", "应收利息", "拖欠利息", None), ("合同编号", "合同编号", "业务编号", None),
        ("还本", "本金", "实还本金", 2)} and "标签: {欠息: 拖欠利息}" in run.told,
        f"{marks}\n{run.told}")
    run = run_steps(ledger, folder, steps % (", 标签: {欠息: 拖欠利息, 合同编号: 业务编号}",
                                             ", 标签: {还本: 实还本金}"))
    interest, rows = run.values.get("读到", [None, []])
    check("a flow can name the label", run.unknown == [] and interest == "1779.27"
          and {row["还本"] for row in rows} == {"1000.00"}, f"{run.values}\n{run.told}")


def check_files(check, ledger, folder):
    first, long = NUMBERS[:2]
    step = "  - 点击: 影像资料\n  - {下载: 下载, 存为: 读到}\n"
    run = run_steps(ledger, folder, opening(long) + step)
    check("a step that names no list takes every row's file",
          sorted(run.files) == sorted(LOANS[long]["文件"].values()), run.told)
    for page in (1, 2):
        ledger.faults = {(long, "文件", page): [ERROR] * 9}
        run = run_steps(ledger, folder, reading(first, "还款") + opening(long) + step)
        check(f"if page {page} of the files fails, the run stops and keeps no file",
              run.status == 1 and "数据请求失败" in run.told and not run.files, run.told)
    ledger.faults = {}


def check_advice(check, ledger, folder):
    number = NUMBERS[0]
    ledger.labels = LABELS | {"合同": LABELS["合同"] | {"欠息": "表内欠息", "表外": "表外欠息"}}
    ledger.loans = {number: LOANS[number] | {"合同": LOANS[number]["合同"] | {"表外": "12.00"}}}
    run = run_steps(ledger, folder, opening(number) + "  - {读取: [合同编号, 欠息], 存为: 读到}\n")
    check("a part of an amount is not advised as its alias",
          "“表内欠息”“表外欠息”只是欠息的一部分" in run.told and "请将" not in run.told, run.told)
    ledger.labels, ledger.loans = LABELS, LOANS


def check_first_cause(check, ledger, folder):
    """The loan's dialog stays open, so the second attempt does not even find the menu."""
    steps = opening(NUMBERS[0]) + "  - {读取: [授信额度], 必有: [授信额度], 存为: 读到}\n"
    run = run_steps(ledger, folder, steps)
    check("a run that stops tells what it first missed",
          run.status != 0 and "授信额度" in run.told.partition("中止：")[2], run.told)


def main():
    home = libraries.install(LIBRARY)
    if home is None or not (libraries.ROOT / "web/node_modules/playwright-core").exists():
        sys.exit(SKIPPED)
    check = Checks()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        is_django = LIBRARY == "django"
        ledger = DjangoLedger(LOANS, folder) if is_django else Ledger(LIBRARY, home, LOANS)
        try:
            check_recording(check, ledger, folder)
            if LIBRARY == "plain":
                check_files(check, ledger, folder)
                check_advice(check, ledger, folder)
            if LIBRARY == "layui":
                check_slow_first_list(check, ledger, folder)
            if LIBRARY == "element" and not IS_SHORT:
                check_first_cause(check, ledger, folder)
            if not is_django and not IS_SHORT:  # Django's tables come with the page
                check_failed_requests(check, ledger, folder)
                check_rival_labels(check, ledger, folder)
        finally:
            ledger.close()
    check.finish()


if __name__ == "__main__":
    main()
