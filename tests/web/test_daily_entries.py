#!/usr/bin/python3
"""An officer's morning on imported cases, in a browser that counts his inputs. All people are
invented."""
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import ENFORCED, JUDGED, PENDING, LedgerBank, case
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium

check = Checks()
CASES = [
    case(101, ENFORCED, 借款人="孔桂国", 累计收回="40000", 保证人="何芳文", 保证方式="连带"),
    case(102, JUDGED, 借款人="严英春", 累计收回="0"),
    case(103, ENFORCED, 借款人="曹立芳", 执行结果="终本", 执行结束日="2025-09-30",
         累计收回="12000"),
    case(104, JUDGED, 借款人="云汀瑞丰养殖专业合作社", 执行结果="执行中", 本金="1263413.78",
         此后的加倍利息="照计"),
    case(105, PENDING, 借款人="许秀玉", 开庭日期="2027-01-20"),
    case(106, PENDING, 借款人="沈立", 法院="澜屿县人民法院", 累计收回="500")]


def main():
    with Consortium() as chain:
        bank = LedgerBank(chain)
        suits = bank.import_cases(*CASES)
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "PASSWORD": PASSWORDS["yu"],
            "SUITS": " ".join(suits)})
        check("the morning's jobs are done", run_browser_test(world, "daily_entries", []))
    check.finish()


if __name__ == "__main__":
    main()
