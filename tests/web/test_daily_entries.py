#!/usr/bin/env python3
"""An officer's morning on imported cases, in a browser that counts his inputs. All people are
invented."""
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import ENFORCED, JUDGED, PENDING, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium

check = Checks()
CASES = [
    case(101, ENFORCED, 借款人="孔桂国", 累计收回="40000", 保证人="何芳文", 保证方式="连带",
         代理律所="云汀正则"),
    case(102, JUDGED, 借款人="严英春", 累计收回="0"),
    case(103, ENFORCED, 借款人="曹立芳", 执行结果="终本", 执行结束日="2025-09-30",
         累计收回="12000"),
    case(104, JUDGED, 借款人="云汀瑞丰养殖专业合作社", 执行结果="执行中", 本金="1263413.78",
         此后的加倍利息="照计"),
    case(105, PENDING, 借款人="许秀玉", 开庭日期="2027-01-20"),
    case(106, PENDING, 借款人="沈立", 法院="澜屿县人民法院", 累计收回="500"),
    case(107, PENDING, 借款人="邵文海", 法院="澜屿县人民法院", 裁判日="2026-10-12"),
    case(108, JUDGED, 借款人="田晓梅", 法院="澜屿县人民法院", 结案方式="调解", 本金="0", 利息="0",
         累计收回="103000")]
NAMES = ["孔海刚", "杨建", "岑望舒", "温秋实", "池映雪", "路望川", "纪南星",
         "云汀市青棠区百味农产品有限公司"]
FREEZE = {"查封财产": "尾号0392账户", "财产种类": "存款", "查封日": "2026-01-20"}
# The second import gives the to-do page more tasks than a screen holds.
BUSY = [case(201 + n, model, 借款人=name, 本金=str(83_517 * (n + 1)), 年利率="6.525", **cells)
        for n, (name, (model, cells)) in enumerate(zip(NAMES, [
            (JUDGED, {"履行期限届满日": "2024-12-30", "生效日": "2024-12-05"}),
            (PENDING, {"开庭日期": "2026-12-31"}),
            (PENDING, {"开庭日期": "2027-01-06"}),
            (ENFORCED, FREEZE | {"查封到期日": "2027-01-08"}),
            (ENFORCED, FREEZE | {"查封到期日": "2027-01-12"}),
            (ENFORCED, FREEZE | {"查封到期日": "2027-01-12"}),
            (JUDGED, {"履行期限届满日": "2026-06-30"}),
            (ENFORCED, FREEZE | {"查封到期日": "2027-01-05"})], strict=True))]


def main():
    with Consortium() as chain:
        bank = LedgerBank(chain)
        suits = bank.import_cases(*CASES)
        bank.officer.must_send(f"suits/{suits[6]}/days", progress_entry({
            "event": "appealed", "on": "2026-10-26", "suit": suits[6],
            "party": "邵文海", "reason": "法院电话告知"}))
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "PASSWORD": PASSWORDS["yu"],
            "SUITS": " ".join(suits)})
        check("the morning's jobs are done", run_browser_test(world, "daily_entries", []))
        bank.import_cases(*BUSY)
        check("a busy morning fits the screen", run_browser_test(world, "busy_morning", []))
    check.finish()


if __name__ == "__main__":
    main()
