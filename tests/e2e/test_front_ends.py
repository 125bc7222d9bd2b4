#!/usr/bin/python3
"""Robots on ledgers built from real front-end libraries: test_front_ends.py LIBRARY [short].
A recording on one loan collects twelve without an edit, a failed request is never taken for a
table, and a value whose two labels disagree is marked. `short` takes two loans and two faults."""
import sys
import tempfile
from pathlib import Path

from support.consortium import SKIPPED, Checks
from support.robots.front_ends import libraries, robots
from support.robots.front_ends.loans import LABELS, make_loans
from support.robots.front_ends.server import DjangoLedger, Ledger

LIBRARY, IS_SHORT = sys.argv[1], sys.argv[2:] == ["short"]
LOANS, NUMBERS = make_loans()
ERROR, CODED_ERROR = (500, {}), (200, {"code": 1, "msg": "数据库连接中断"})
# Like flows/loan-ledger.yaml, this flow does not load the page anew between two loans.
HEAD = """流程: 试验
说明: 试验
系统: 台账
用途: 采集
人工分钟: 1
参数: []
结果: [读到]
登录:
  - 打开: 首页
  - 填写: {用户名: '${账号.用户}', 密码: '${账号.密码}'}
  - 点击: 登录
  - 等待: 签退
步骤:
  - 点击: 贷款台账查询
"""
TABLES = {"还款": "{点击: 还款明细}\n  - {读表: [还款日期, 还本], 存为: 读到",
          "担保": "{点击: 担保信息}\n  - {读表: [担保人姓名, 证件号码], 存为: 读到"}


def opening(number):
    return (f"  - 填写: {{合同编号: {number}}}\n  - 点击: 查询\n"
            f"  - {{点击: 查看, 在: {number}}}\n")


def reading(number, table, option=""):
    return opening(number) + f"  - {TABLES[table]}{option}}}\n  - 点击: 关闭\n"


def run_steps(ledger, folder, steps):
    (folder / "flow.yaml").write_text(HEAD + steps, "utf-8")
    return robots.run(folder / "flow.yaml", ledger, {}, folder)


def expected_values(number):
    loan = {name: LOANS[number][name] for name in LABELS}
    return loan | {"合同": {name: text.rstrip("%") for name, text in loan["合同"].items()}}


def check_recording(check, ledger, folder):
    flow, said = robots.record(LIBRARY, ledger, NUMBERS[0], folder)
    text = flow.read_text("utf-8") if flow.exists() else ""
    check("the recording is whole", "无缺陷" in said and "未能录制" not in said, said + text)
    check("it names no loan, no customer and no selector",
          not any(word in text for word in (NUMBERS[0], "王建国", "css=")), text)
    for number in NUMBERS[1:3] if IS_SHORT else NUMBERS:
        run = robots.run(flow, ledger, {"合同编号": number}, folder)
        files = run.values.pop("文件", None) and run.files
        check(f"it collects {number} and its contract at the first attempt",
              run.status == 0 and run.values == expected_values(number) and run.unknown == []
              and files == [*LOANS[number]["文件"].values()] and "×" not in run.told,
              f"{run.values}\n{run.unknown}\n{text}{run.told}")


def check_failed_requests(check, ledger, folder):
    first, long, empty = NUMBERS[:3]
    cases = [  # what, steps, the request that fails, its answer
        ("the first page", reading(long, "还款"), (long, "还款", 1), ERROR),
        ("a guarantor after another loan's", reading(first, "担保") + reading(long, "担保"),
         (long, "担保", 1), CODED_ERROR),
        ("the second page", reading(long, "还款"), (long, "还款", 2), ERROR),
        ("a guarantor", reading(long, "担保", ", 可没有: 是"), (long, "担保", 1), ERROR),
        ("repayments after another loan's", reading(first, "还款") + reading(long, "还款"),
         (long, "还款", 1), ERROR),
        ("an error with status 200", reading(long, "还款"), (long, "还款", 1), CODED_ERROR)]
    for what, steps, request, answer in cases[:2] if IS_SHORT else cases:
        ledger.faults = {request: [answer] * 9}
        run = run_steps(ledger, folder, steps)
        check(f"{what}: a failed request is sent again, and then stops the run",
              run.status == 1 and "数据请求失败" in run.told.splitlines()[-1]
              and len(ledger.faults[request]) == 7, f"{run.values}\n{run.told}")
    if IS_SHORT:
        return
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


def main():
    home = libraries.install(LIBRARY)
    if home is None or not (libraries.ROOT / "web/node_modules/playwright-core").exists():
        sys.exit(SKIPPED)
    check = Checks()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        is_django = LIBRARY == "django"
        ledger = DjangoLedger(home, LOANS, folder) if is_django else Ledger(LIBRARY, home, LOANS)
        try:
            check_recording(check, ledger, folder)
            if not is_django:  # its tables come with the page
                check_failed_requests(check, ledger, folder)
            if not is_django and not IS_SHORT:
                check_rival_labels(check, ledger, folder)
        finally:
            ledger.close()
    check.finish()


if __name__ == "__main__":
    main()
