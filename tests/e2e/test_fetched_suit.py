#!/usr/bin/env python3
"""An imported loan has no scans and no note number, and its sheet says that the guarantee stands in
the loan contract. A robot fetches the contract and the identity cards from a ledger on Element UI,
and the suit is approved without an upload. All people are invented."""
import sys
from datetime import date, timedelta
from types import SimpleNamespace

from support.bank.importing_bank import LOANS
from support.consortium import SKIPPED, Checks, Consortium
from support.robots.collecting_bank import HAS_ENGINE, CollectingBank, sheet_row
from support.robots.front_ends import libraries
from support.robots.front_ends.loans import PASSWORD, USER
from support.robots.front_ends.server import Ledger
from support.waiting import until

import cards
from loans import LENDER
from old_loans import NUMBERS, address, scan

check = Checks()
CONTRACT, BORROWER, GUARANTOR = "YT2025000301", "岑望舒", "闻竹君"
FLOW = """流程: 台账
说明: 从台账读一笔贷款，并取合同和证件
系统: 信贷台账
用途: 采集
人工分钟: 1
参数: [合同编号]
结果: [合同, 借据, 还款, 担保, 影像]
登录:
  - 打开: 首页
  - 填写: {用户名: '${账号.用户}', 密码: '${账号.密码}'}
  - 点击: 登录
  - 等待: 签退
步骤:
  - 点击: 贷款台账查询
  - 填写: {合同编号: '${合同编号}'}
    不猜测: 是
  - 点击: 查询
  - {点击: 查看, 在: '${合同编号}', 不猜测: 是}
  - 读取: [合同编号, 借款人, 证件号码, 贷款余额, 年利率, 担保方式, 保证人]
    可缺: [保证人]
    核对: {合同编号: '${合同编号}'}
    存为: 合同
  - {读表: [借据编号, 发放日, 借据金额], 存为: 借据}
  - 点击: 还款明细
  - {读表: [还款日期, 还本, 还息], 存为: 还款}
  - 点击: 担保信息
  - {读表: [担保人姓名, 证件号码], 存为: 担保}
  - 点击: 影像资料
  - {读表: [文件名称], 存为: 清单}
  - 逐个: ${清单}
    叫: 一份
    步骤:
      - {下载: 下载, 在: '${一份.文件名称}', 存为: 文件}
      - 记入: {影像: '${文件}'}
"""


def card_of(name, folder):
    sex = "男" if int(NUMBERS[name][16]) % 2 else "女"
    cards.draw_id_front(folder / "card.jpg", SimpleNamespace(
        name=name, sex=sex, people="汉", birth=date(1978, 6, 12), address=f"山东省{address(name)}",
        id_number=NUMBERS[name]))
    return (folder / "card.jpg").read_bytes()


def contract_of(number, borrower):
    return scan("借款合同", f"合同编号：{number}", f"贷款人：{LENDER}", f"借款人：{borrower}",
                "借款金额为人民币壹拾万元整（100,000.00元），年利率7.2%。",
                "借款期限自2025年8月10日至2026年8月10日。",
                f"{GUARANTOR}（身份证号码{NUMBERS[GUARANTOR]}）提供连带责任保证。")


def ledger_loan(files):
    return {"合同": {"合同编号": CONTRACT, "借款人": BORROWER, "证件号码": NUMBERS[BORROWER],
                   "贷款余额": "95,000.00", "年利率": "7.2%", "担保方式": "保证"},
            "借据": [{"借据编号": "JJ77", "发放日": "2025-08-10", "借据金额": "100,000.00"}],
            "还款": [{"还款日期": "2026-08-10", "还本": "5,000.00", "还息": "0.00"}],
            "担保": [{"担保人姓名": GUARANTOR, "证件号码": NUMBERS[GUARANTOR]}], "催收": [],
            "文件": files}


def confirm_open_scans(bank, n):
    listed = until(lambda: bank.officer.must_send("recognitions"), seconds=200,
                   is_so=lambda got: got["reading"] == 0 and len(got["recognitions"]) == n)
    for one in listed["recognitions"]:
        if one["state"] == "open":
            bank.officer.must_send("recognitions/confirm", {"id": one["id"]})


def stops(bank):
    return [one["reason"] for one in bank.findings(CONTRACT).values() if one["level"] == "停止"]


def check_suit(bank, ledger):
    def start_robot():
        config = bank.chain.folder / "robot.yaml"
        config.write_text(f"name: r1\nsocket: {bank.chain.socket}\nflows: {bank.flows}\n"
                          f"folder: {bank.chain.folder / 'robot'}\n", "utf-8")
        bank.chain.start_program("robot", "robot", config)

    files = {f"{name}身份证.jpg": card_of(name, bank.chain.folder)
             for name in (BORROWER, GUARANTOR)}
    files["借款合同.pdf"] = contract_of("YT2025000777", BORROWER)
    ledger.loans = {CONTRACT: ledger_loan(files)}
    page = bank.collect(CONTRACT, start_robot)
    check("the ledger agrees, although its page has no label for the guarantor",
          not page["conflicts"] and {"本金余额", "保证人"} <= set(page["compared"]), page)
    task = bank.officer.must_send(f"robots/tasks/{page['systems'][0]['task']}")
    check("the task shows its readings, none of them doubtful",
          task["readings"] and not any(one["doubts"] for one in task["readings"]), task)
    confirm_open_scans(bank, 3)
    found = stops(bank)
    check("another loan's contract is no evidence", len(found) == 1 and "借款合同" in found[0],
          found)
    ledger.loans[CONTRACT]["文件"] = {"借款合同.pdf": contract_of(CONTRACT, BORROWER)}
    bank.collect(CONTRACT, lambda: None)
    confirm_open_scans(bank, 4)
    check("the loan's own lifts the last stop", not stops(bank), bank.drafted)
    reference = bank.drafted["reference"]
    suit = bank.ask("yu", "show", reference)[1]["suit"]
    kinds = [item["kind"] for item in suit["evidence"]]
    check("the evidence has the contract and both cards",
          kinds.count("contract") == 1 and kinds.count("identity") == 2, kinds)
    approved = bank.ask("feng", "approve", reference, "--confirm")
    check("the suit is approved", approved[0] == 0, approved)


def main():
    home = libraries.install("element")
    if home is None or not HAS_ENGINE:
        sys.exit(SKIPPED)
    ledger = Ledger("element", home, {})
    with Consortium() as chain:
        bank = CollectingBank(chain, {"信贷台账": FLOW},
                              f"地址: {ledger.address}\n用户: {USER}\n密码: '{PASSWORD}'\n")
        row = sheet_row(CONTRACT, BORROWER, date.today() - timedelta(5), 主担保方式="保证",
                        担保人=GUARANTOR, 担保人证件号=NUMBERS[GUARANTOR],
                        担保人住址=address(GUARANTOR),
                        保证类型="连带", 保证期限="3年", 保证是否载于借款合同="是")
        bank.approve(bank.upload({LOANS: [row]})[0])
        check_suit(bank, ledger)
    ledger.close()
    check.finish()


if __name__ == "__main__":
    main()
