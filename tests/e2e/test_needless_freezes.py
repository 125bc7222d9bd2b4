#!/usr/bin/env python3
"""When a freeze is to be lifted and not renewed, and what its rows call it. All people are
invented."""
from datetime import date

from support.bank.ledger_bank import ENFORCED, JUDGED, PENDING, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.waiting import settle
from support.year.simulation import set_simulated_date

from old_loans import scan

check = Checks()
TODAY = date(2026, 11, 5)
ENDING = {"查封财产": "工资账户", "查封日": "2025-11-20", "查封到期日": "2026-11-19"}
ZERO = {"本金": "0", "利息": "0"}
COMPLETE = {"执行结果": "执行完毕", "执行结束日": "2026-10-20"}
WITHDRAWN = {"结案方式": "撤诉", "裁判日": "2026-10-20"}


def tasks(bank, *suits):
    settle()
    home = bank.officer.must_send("today?order=kind&open=all")
    items = [one for row in home["duties"] for one in row.get("loans", [row])
             if one["code"] in ("renew", "freeze_end", "lift_freeze")]
    return [[one["code"] for one in items if one["suit"] == suit] for suit in suits]


def enter(bank, suit, event, **values):
    status, said = bank.officer.send(f"suits/{suit}/days", progress_entry({
        "event": event, "on": "2026-11-03", "suit": suit, **values}),
        proof=scan("凭证"))
    assert status == 200, said


def pay(bank, suit, amount):
    return bank.officer.must_send(f"suits/{suit}/judged", {
        "act": "transfer", "on": "2026-11-01", "way": "法院执行款", "amount": amount})["record"]


def review(bank, suit):
    asks = bank.reviewer.must_send(f"suits/{suit}/days")["asks"]
    act = next(one for one in asks if "待复核" in one["title"])["acts"][0]
    bank.reviewer.must_send(f"suits/{suit}/days", act["with"] | {"act": act["key"]})


def check_freezes_of_ended_cases(bank):
    owing, paid, closed, withdrawn, endless, lapsed, typed, reserved, shared, _ = bank.import_cases(
        case(41, ENFORCED | ENDING), case(42, ENFORCED | ENDING | ZERO),
        case(43, ENFORCED | ENDING | ZERO | COMPLETE),
        case(44, PENDING | ENDING | WITHDRAWN),
        case(45, ENFORCED | ENDING | ZERO, 查封到期日=""),
        case(46, ENFORCED | ENDING | ZERO, 查封到期日="2026-10-19"), case(47, ENFORCED | ENDING),
        case(48, ENFORCED | ENDING, 此后的加倍利息="照计"),
        case(49, ENFORCED | ENDING | ZERO), case(49, ENFORCED, 合同编号="AJ-49B"))
    found = tasks(bank, owing, paid, closed, withdrawn, endless, lapsed, shared)
    check("a paid or withdrawn case's freeze is to be lifted, unless another loan needs it",
          found == [["renew"], *[["lift_freeze"]] * 4, [], ["renew"]], found)
    payment = pay(bank, typed, "103000")
    pay(bank, reserved, "104000")
    check("a payment that awaits its reviewer keeps the renewal", tasks(bank, typed) == [["renew"]])
    for suit in (typed, reserved):
        review(bank, suit)
    found = tasks(bank, typed, reserved)
    check("so does interest that the bank has reserved",
          found == [["lift_freeze"], ["renew"]], found)
    bank.officer.must_send(f"suits/{typed}/judged",
                           {"act": "take_back", "record": payment, "reason": "款项被退回"})
    check("a reversed payment brings the renewal back", tasks(bank, typed) == [["renew"]])
    page = bank.officer.must_send(f"suits/{paid}/days?next=todo")
    check("its page asks for the release, and offers no renewal",
          page["asks"][page["next"]["ask"]]["title"] == "请申请解除保全"
          and "申请续行" not in str(page) + str(bank.officer.must_send(f"suits/{paid}/timeline")),
          page)
    bank.officer.must_send(f"suits/{paid}/days", progress_entry({
        "event": "released", "on": str(TODAY), "thing": "工资账户",
        "reason": "裁定"}))
    check("the release ends the task", tasks(bank, paid) == [[]])


def check_case_with_two_loans(bank):
    frozen, other, withdrawn, _ = bank.import_cases(
        case(81, ENFORCED | ENDING | ZERO), case(81, ENFORCED, 合同编号="AJ-81B"),
        case(82, PENDING | ENDING | WITHDRAWN), case(82, PENDING | WITHDRAWN, 合同编号="AJ-82B"))
    found = tasks(bank, frozen, withdrawn)
    check("a freeze is to be lifted once the case is withdrawn for all its loans",
          found == [["renew"], ["lift_freeze"]], found)
    payment = pay(bank, other, "103000")
    check("the other loan's payment keeps the renewal until it is reviewed",
          tasks(bank, frozen) == [["renew"]])
    review(bank, other)
    check("and then the freeze is to be lifted", tasks(bank, frozen) == [["lift_freeze"]])
    [row] = bank.officer.must_send(f"suits/{frozen}/timeline")["property"]
    check("as its row says", row["thing"]["freeze"]["state"] == "needless", row)
    bank.officer.must_send(f"suits/{other}/judged",
                           {"act": "take_back", "record": payment, "reason": "款项被退回"})
    check("its reversal brings the renewal back", tasks(bank, frozen) == [["renew"]])


def check_freezes_still_needed(bank):
    cases = {
        "a blank for the interest": case(61, ENFORCED | ENDING, 本金="0", 利息=""),
        "a paid judgment that the bank appeals": case(
            62, PENDING | ENDING | ZERO, 裁判日="2026-10-12"),
        "a paid loan whose suit is still pending": case(63, PENDING | ENDING | ZERO),
        "a withdrawal after the judgment": case(64, JUDGED | ENDING),
        "a freeze that is newer than the withdrawal": case(65, PENDING | WITHDRAWN),
        "an ended enforcement whose money has not come": case(66, ENFORCED | ENDING),
        "a withdrawal for one loan of two": case(67, PENDING | ENDING | WITHDRAWN),
        "an ended enforcement for one loan of two": case(68, ENFORCED | ENDING | ZERO | COMPLETE),
        "a write-off": case(69, ENFORCED | ENDING | ZERO, 核销日="2026-06-01"),
        "unpaid costs": case(70, ENFORCED | ENDING | ZERO, 其他费用="2300"),
        "a withdrawn application for enforcement": case(
            71, ENFORCED | ENDING | COMPLETE, 执行结果="撤回申请")}
    suits = bank.import_cases(*cases.values(), case(67, PENDING, 合同编号="AJ-67B"),
                              case(68, ENFORCED, 合同编号="AJ-68B"))[:len(cases)]
    _, appealed, _, judged, frozen_anew, ended, *_ = suits
    enter(bank, appealed, "appealed", party="本行", on="2026-10-20")
    enter(bank, judged, "withdrawn")
    enter(bank, frozen_anew, "preserved", thing="货车", kind="动产", until="2026-11-20")
    enter(bank, ended, "enforcement_ended", how="执行完毕")
    review(bank, ended)
    for name, found in zip(cases, tasks(bank, *suits), strict=True):
        check(f"{name} keeps the renewal", found == ["renew"], found)
    asks = bank.officer.must_send(f"suits/{judged}/days")["asks"]
    check("a page that asks for the release then says when to renew", "照常续行" in str(asks), asks)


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
        check_case_with_two_loans(bank)
        check_freezes_still_needed(bank)
        check_kinds_of_freezes(bank)
    check.finish()


if __name__ == "__main__":
    main()
