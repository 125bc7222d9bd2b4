#!/usr/bin/python3
"""When a freeze is to be lifted and not renewed, and what its rows call it. All people are
invented."""
from datetime import date

from support.bank.ledger_bank import ENFORCED, PENDING, LedgerBank, case
from support.consortium import Checks, Consortium
from support.year.simulation import set_simulated_date

check = Checks()
TODAY = date(2026, 11, 5)


def check_freezes_of_ended_cases(bank):
    def asks(*suits):
        bank.chain.wait_for_jobs()
        home = bank.officer.must_send("today?order=kind&open=all")
        items = [one for row in home["duties"] for one in row.get("loans", [row])
                 if one["code"] in ("renew", "freeze_end", "lift_freeze")]
        return [[one["code"] for one in items if one["suit"] == suit] for suit in suits]

    ending = {"查封财产": "工资账户", "查封日": "2025-11-20", "查封到期日": "2026-11-19"}
    zero = {"本金": "0", "利息": "0"}
    owing, paid, closed, withdrawn, endless, lapsed, typed, reserved, shared, _ = bank.import_cases(
        case(41, ENFORCED | ending), case(42, ENFORCED | ending | zero),
        case(43, ENFORCED | ending | zero, 执行结果="执行完毕", 执行结束日="2026-10-20"),
        case(44, PENDING | ending, 结案方式="撤诉", 裁判日="2026-10-20"),
        case(45, ENFORCED | ending | zero, 查封到期日=""),
        case(46, ENFORCED | ending | zero, 查封到期日="2026-10-19"), case(47, ENFORCED | ending),
        case(48, ENFORCED | ending, 此后的加倍利息="照计"),
        case(49, ENFORCED | ending | zero), case(49, ENFORCED, 合同编号="AJ-49B"))
    found = asks(owing, paid, closed, withdrawn, endless, lapsed, shared)
    check("a paid or withdrawn case's freeze is to be lifted, unless another loan needs it",
          found == [["renew"], *[["lift_freeze"]] * 4, [], ["renew"]], found)
    for suit in (typed, reserved):
        bank.officer.must_send(f"suits/{suit}/judged", {
            "act": "transfer", "on": "2026-11-01", "way": "法院执行款",
            "amount": "103000" if suit == typed else "104000"})
    check("a payment that awaits its reviewer keeps the renewal", asks(typed) == [["renew"]])
    for suit in (typed, reserved):
        page = bank.reviewer.must_send(f"suits/{suit}/days")
        act = page["asks"][0]["acts"][0]
        bank.reviewer.must_send(f"suits/{suit}/days", act["with"] | {"act": act["key"]})
    found = asks(typed, reserved)
    check("so does interest that the bank has reserved",
          found == [["lift_freeze"], ["renew"]], found)
    page = bank.officer.must_send(f"suits/{paid}/days?next=todo")
    check("its page asks for the release, and offers no renewal",
          page["asks"][page["next"]["ask"]]["title"] == "请申请解除保全"
          and "申请续行" not in str(page) + str(bank.officer.must_send(f"suits/{paid}/timeline")),
          page)
    bank.officer.must_send(f"suits/{paid}/days", {
        "act": "enter", "event": "released", "on": str(TODAY), "thing": "工资账户",
        "reason": "裁定"})
    check("the release ends the task", asks(paid) == [[]])


def check_kinds_of_freezes(bank):
    suits = bank.import_cases(*(
        case(51 + i, ENFORCED, 查封财产="一批货", 财产种类=kind, 查封日="2026-08-03",
             查封到期日="2027-08-02") for i, kind in enumerate(("", "存款", "动产"))))
    enforcements = bank.officer.must_send("enforcement")["rows"]
    for suit, name in zip(suits, ("查封、冻结", "冻结", "查封"), strict=True):
        rows = bank.officer.must_send(f"suits/{suit}/timeline")["rows"]
        found = [row["what"] for row in rows if "一批货" in row.get("says", "")]
        check(f"a freeze's row reads {name}", found == [name], rows)
        [listed] = [row for row in enforcements if row["suit"]["reference"] == suit]
        check("and so does its measure",
              f"'{name}'" in str(listed["enforcement"]["measures"]), listed)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LedgerBank(chain)
        check_freezes_of_ended_cases(bank)
        check_kinds_of_freezes(bank)
    check.finish()


if __name__ == "__main__":
    main()
