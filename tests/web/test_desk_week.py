#!/usr/bin/env python3
"""A week of an officer and a reviewer on imported cases, in a browser. All people are invented."""
from datetime import date
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import ENFORCED, PENDING, LedgerBank, case
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.year.simulation import set_simulated_date

check = Checks()
CASES = [
    case(101, ENFORCED, 借款人="孔桂国", 保证人="何芳文", 保证方式="连带", 年利率="3.6", 起诉日="",
         申请执行日="", 执行立案日="2025-03-18", 执行案号="(2025)鲁9902执417号", 累计收回="40000",
         此后的加倍利息="照计", 查封财产="尾号0392账户", 财产种类="存款", 查封日="2026-01-20",
         执行法官="王芳", 代理律所="云汀正则"),
    case(102, PENDING, 借款人="许秀玉", 开庭日期="2026-12-08"),
    case(103, ENFORCED, 借款人="田晓梅", 本金="0", 利息="0", 执行结果="执行完毕",
         执行结束日="2026-01-05")]


def main():
    set_simulated_date(date(2026, 11, 16))
    with Consortium() as chain:
        bank = LedgerBank(chain)
        environment = {"BANK": f"http://127.0.0.1:{bank.port}", "YU": PASSWORDS["yu"],
                       "FENG": PASSWORDS["feng"], "SUITS": " ".join(bank.import_cases(*CASES))}

        def work(day):
            world = SimpleNamespace(environment=environment | {"DAY": day})
            check(f"{day}'s work is done", run_browser_test(world, "desk_week", []))

        work("Monday")
        bank.restart_on(date(2026, 11, 20))
        bank.import_cases(CASES[0] | {"代理律所": "澜屿明理"})
        work("Friday")
    check.finish()


if __name__ == "__main__":
    main()
