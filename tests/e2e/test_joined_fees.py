#!/usr/bin/env python3
"""The court joins two suits that were drafted here, so that they share a fee and a freeze. All
people are invented."""
from datetime import date, timedelta

from support.bank.importing_bank import LOANS, ImportingBank
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.waiting import settle

from old_loans import NUMBERS, address, old_loans, scan, scans

check = Checks()
BORROWER = "岑望舒"
FEE = {"fee_kind": "一审受理费", "sum": "2300"}


def day(ago):
    return str(date.today() - timedelta(ago))


def overdue_loan(contract):
    return old_loans(date.today())[LOANS][0] | {
        "协议号": contract, "借据号": f"J-{contract}", "用信主体": BORROWER,
        "证件号": NUMBERS[BORROWER], "联系地址": address(BORROWER), "签约日": day(645),
        "起息日": day(645), "额度起始日": day(645), "止息日": day(280), "额度到期日": day(280),
        "数据日期": day(20), "结欠本金": "150000.00", "表内外挂账": "0", "欠罚息": "7875.00",
        "欠息是否完整": "是", "逾期天数": "", "核销日": ""}


def refusal(bank, suit, event, **values):
    status, said = bank.officer.send(f"suits/{suit}/days", progress_entry({
        "event": event, "on": day(0), "suit": suit, **values}), proof=scan("凭证"))
    return "" if status == 200 else said["detail"]


def file_suit(bank, contract, serial):
    assert not bank.stops(contract), bank.codes
    suit = bank.reference
    assert (said := bank.ask("feng", "approve", suit, "--confirm"))[0] == 0, said
    number = f"（{date.today().year}）鲁9902民初{serial}号"
    assert not (said := refusal(bank, suit, "filed")), said
    assert not (said := refusal(bank, suit, "accepted", case_no=number)), said
    return suit


def listed(bank):
    settle()
    return sorted(row.get("amount", "") for row in bank.officer.must_send("fees")["due"])


def check_offers(bank, joined, alone):
    def has_offers(suit):
        acts = bank.officer.must_send(f"suits/{suit}/days")["acts"]
        return "减半" in str(next(act for act in acts if act["key"] == "fee_due"))

    found = [has_offers(suit) for suit in (*joined, alone)]
    check("no fee is offered for a part of a case's claim", found == [False, False, True], found)


def freeze_tasks(bank, *suits):
    settle()
    items = [one for row in bank.officer.must_send("today?order=kind&open=all")["duties"]
             for one in row.get("loans", [row]) if one["code"] in ("renew", "lift_freeze")]
    return [[one["code"] for one in items if one["suit"] == suit] for suit in suits]


def check_freezes(bank, joined, alone):
    for suit in (joined, alone):
        assert not (said := refusal(bank, suit, "preserved", thing="工资账户", kind="存款",
                                    until=day(-14))), said
        assert not (said := refusal(bank, suit, "withdrawn")), said
    found = freeze_tasks(bank, joined, alone)
    check("a withdrawn suit's freeze is to be lifted, unless its case has another loan",
          found == [["renew"], ["lift_freeze"]], found)
    file_suit(bank, "XD-804", 811)
    found = freeze_tasks(bank, alone)
    check("also if that loan's number is entered later", found == [["renew"]], found)


def check_fees(bank, first, second):
    def notice(suit, **values):
        return refusal(bank, suit, "fee_due", **values)

    assert not notice(first, **FEE)
    said = notice(second, **FEE | {"fee_reason": "另一笔贷款"})
    check("no reason puts the case's fee on its other loan too", "只在其中一笔" in said, said)
    said = notice(second)
    check("a notice without a kind is questioned there", "另一笔贷款" in said, said)
    assert not notice(second, fee_kind="保全费")
    said = notice(first, fee_kind="保全费", sum="520")
    check("so is a fee that the other loan has without its sum", "另一笔贷款" in said, said)
    check("each fee is listed once", listed(bank) == ["", "2300.00"], listed(bank))


def main():
    with Consortium() as chain:
        bank = ImportingBank(chain)
        sheets = {LOANS: [overdue_loan(f"XD-{n}") for n in range(801, 805)]}
        bank.approve(bank.upload(sheets, scans(sheets))[0])
        joined = file_suit(bank, "XD-801", 810), file_suit(bank, "XD-802", 810)
        alone = file_suit(bank, "XD-803", 811)
        check_offers(bank, joined, alone)
        check_fees(bank, *joined)
        check_freezes(bank, joined[0], alone)
    check.finish()


if __name__ == "__main__":
    main()
