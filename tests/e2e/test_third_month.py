#!/usr/bin/env python3
"""A verdict holds when the next file repeats, completes or undoes its balance, and when files come
in the wrong order. All people are invented."""
from datetime import date

from support.bank.monthly_bank import CASES, LOANS, loan_row, scans_of
from support.bank.reconciling_bank import (NOVEMBER, OCTOBER, RUNNING, TODAY, ReconcilingBank, case,
                                           loan)
from support.consortium import Checks, Consortium
from support.evidence_client import Api
from support.waiting import settle
from support.year.simulation import set_simulated_date

check = Checks()
DECEMBER = "2026-12-31"
(DATED, REVERSED, KEPT_INTEREST, BLANK_PART, BLANK_ZERO, RESTORED, MISTAKEN, TAKEN_BACK,
 MISANSWERED, RELAPSED, HALF_CURED) = SUED = [f"HT-{n}" for n in range(1, 12)]
RUNS_ON = "160710.00"  # October's 157,875.00, and 45.00 for each day since
WRITTEN_OFF = {"means": "written_off", "rows": [{"contract_no": RESTORED, "means": "repaid"}]}


def row(number, day, principal, penalty, **cells):
    running = RUNNING if number in (RELAPSED, HALF_CURED) else {}
    return loan(number, day, principal, penalty, **{"核销日": ""} | running | cells)


def items_of(preview):
    return {item["contract_no"]: item for item in preview["items"]}


def sue(bank):
    rows = [row(number, OCTOBER, "150000", "7875") for number in SUED[:-2]]
    rows += [row(number, OCTOBER, "400000", "900", 欠息="9000", 逾期天数="90")
             for number in SUED[-2:]]
    bank.carry_out(LOANS, rows, scans_of(SUED))
    bank.carry_out(CASES, [case(n, OCTOBER) for n in (21, 22)])
    for number in SUED:
        suit = bank.draft(number, **{"not_due": "宣布"} if number in SUED[-2:] else {})["reference"]
        bank.approve(suit)
        assert bank.download(suit) is None and bank.hand_in(suit, TODAY) is None
        bank.enter(number, "accepted", TODAY, case_no=f"(2026)鲁9902民初{number[3:]}号")


def check_wrong_order(bank):
    for day in (DECEMBER, NOVEMBER):
        bank.carry_out(LOANS, [row(REVERSED, day, "0", "0", 核销标志="是"),
                               row(KEPT_INTEREST, day, "0", "7875", 核销标志="是")])
    sums = [bank.owed(number) for number in (REVERSED, KEPT_INTEREST)]
    check("an earlier flag that comes later dates the write-off", sums == [RUNS_ON] * 2, sums)


def check_november(bank):
    items = items_of(bank.carry_out_with_zeros(LOANS, [
        *(row(number, NOVEMBER, "0", "0")
          for number in (DATED, RESTORED, MISTAKEN, MISANSWERED)),
        row(BLANK_PART, NOVEMBER, "150000", "", 欠息是否完整="否"),
        row(BLANK_ZERO, NOVEMBER, "0", "", 欠息=""),
        row(RELAPSED, NOVEMBER, "360000", "0", 逾期天数="0"),
        row(HALF_CURED, NOVEMBER, "400000", "", 欠息="", 逾期天数="0")], WRITTEN_OFF))
    check("blank penalty interest beside incomplete interest is listed, and is no payment",
          items[BLANK_PART]["balances"][0].get("doubt") == "blank_interest"
          and bank.owed(BLANK_PART) == RUNS_ON and BLANK_PART not in bank.changed(),
          (items[BLANK_PART], bank.owed(BLANK_PART)))
    check("no principal beside blank interest is asked about", items[BLANK_ZERO].get("asks_zero"))
    check("blank interest cures nothing", items[HALF_CURED]["balances"][0]["verdict"] == "routine")
    items = items_of(bank.carry_out_with_zeros(
        CASES, [case(21, NOVEMBER, "0", "0"), case(22, NOVEMBER, "120000", "800000")], WRITTEN_OFF))
    check("a total that has doubled is listed", not items["AJ-22"].get("is_routine"), items)


def check_december(bank):
    [item] = bank.carry_out(LOANS, [row(MISTAKEN, NOVEMBER, "150000", "9225")])["items"]
    check("a corrected zero takes its write-off back", "登记有误" in str(item["changes"]), item)
    bank.carry_out(LOANS, [
        row(DATED, DECEMBER, "0", "0", 核销日="2026-12-02"), row(BLANK_ZERO, DECEMBER, "0", "0"),
        row(RESTORED, DECEMBER, "150000", "10620"), row(MISTAKEN, DECEMBER, "50000", "0"),
        row(RELAPSED, DECEMBER, "360000", "50", 欠息="2200", 逾期天数="21")])
    bank.carry_out(CASES, [case(21, DECEMBER, "0", "0", 核销日="2026-12-02")])
    sums = [bank.owed(number) for number in (DATED, BLANK_ZERO, "AJ-21")]
    check("a zero before the write-off's day is no payment",
          sums == [RUNS_ON, RUNS_ON, "128000.00"], sums)
    check("so the next balance counts", bank.owed(MISTAKEN) == "50030.00", bank.owed(MISTAKEN))
    text = bank.amendment(RESTORED)
    check("a restored balance is a correction", "更正" in text and "归还了" not in text, text)
    check("new arrears end the advice to withdraw",
          "amendment" in bank.acts(RELAPSED) and "已无逾期" not in str(bank.page(RELAPSED)["now"]),
          bank.page(RELAPSED)["now"])


def is_written_off(bank, number):
    return bool(bank.page(number)["owed"].get("is_written_off"))


def check_corrected_zeros(bank):
    numbers = (41, 42, 43)
    bank.carry_out(CASES, [case(n, OCTOBER) for n in numbers])
    bank.carry_out_with_zeros(CASES, [case(41, NOVEMBER, "0", "0"), case(42, NOVEMBER, "0", "0"),
                                      case(43, NOVEMBER, 核销日=NOVEMBER)], WRITTEN_OFF)
    bank.carry_out(CASES, [case(41, NOVEMBER), case(43, NOVEMBER, "110000")])
    marks = [is_written_off(bank, f"AJ-{n}") for n in numbers]
    check("a case loses only the write-off that its zero stood for", marks == [False, True, True],
          marks)

    [item] = bank.carry_out(LOANS, [row(MISANSWERED, DECEMBER, "50000", "0")])["items"]
    check("a written-off loan whose principal moves is listed", not item.get("is_routine"), item)
    route = f"loans/{bank.loan_id(MISANSWERED)}"
    assert "books_on" in bank.officer.must_send(route)
    [status] = [r for r in bank.officer.must_send(f"{route}/records")["records"]
                if r["kind"] == "loan.status"]
    bank.officer.must_send(f"{route}/events", {
        "act": "correct", "record": status["id"], "field": "status", "value": "登记有误",
        "reason": "误选"})
    check("staff can take its write-off back", bank.owed(MISANSWERED) == "50030.00",
          bank.owed(MISANSWERED))


def push(bank, contract, number, kind, **fields):
    status, _, answer = Api(bank.chain).post({
        "event_number": f"{contract}-{number}", "source": "demo", "kind": kind, "matter": contract,
        "fields": {"contract_no": contract, "note_no": f"JJ-{contract}", **fields}})
    assert status < 300, answer


def check_reversal(bank):
    paid = {"principal": "1720.00", "interest": "0.00", "penalty": "8280.00"}
    push(bank, TAKEN_BACK, 1, "loan.repayment", occurred_on="2026-11-10", transaction_no="7",
         **paid)
    bank.carry_out(LOANS, [row(TAKEN_BACK, NOVEMBER, "148280", "934.16")])
    assert TAKEN_BACK in bank.changed()
    push(bank, TAKEN_BACK, 2, "loan.repayment", occurred_on="2026-12-02", transaction_no="8",
         reverses="7", **paid)
    check("a balance with a payment that was reversed since is passed over",
          bank.owed(TAKEN_BACK) == RUNS_ON and TAKEN_BACK not in bank.changed(),
          (bank.owed(TAKEN_BACK), bank.changed()))


def check_shared_case(bank):
    def owed_after(day, principal, interest):
        bank.carry_out(CASES, [case(31, day, **number),
                               case(32, day, principal, interest, **number)])
        return [bank.owed(contract) for contract in ("AJ-31", "AJ-32")]

    number = {"案号": "(2025)鲁9902民初31号"}
    owed_after(OCTOBER, "120000", "8000")
    bank.receive("AJ-32", "2026-11-20", "20000")
    sums = owed_after(NOVEMBER, "120000", "8000")
    check("both loans of a case lag", sums == ["118000.00"] * 2, sums)
    sums = owed_after(DECEMBER, "108000", "0")
    check("a payment that the books put on one of them counts once",
          sums == ["128000.00", "108000.00"], sums)


def check_report(bank):
    def unknown():
        settle()
        report = bank.reviewer.must_send(f"reports/recoveries?from=2026-11-01&to={NOVEMBER}")
        return report["total"]["unknown_cash"]

    def push_balance(day, principal, interest):
        push(bank, "HT-50", day, "loan.balance", occurred_on=day, balance=principal,
             **{"balance.interest": interest})

    bank.carry_out(LOANS, [loan_row("HT-50")])
    push(bank, "HT-50", 1, "loan.drawdown", occurred_on="2024-06-10", amount="200000.00",
         rate="7.2", **{"term.end": "2025-06-10", "payee.account": "6200991111222233334"})
    push_balance(OCTOBER, "200000.00", "45140.00")
    before = unknown()
    push_balance(NOVEMBER, "140000.00", "0.00")
    check("a pushed loan's fall is unknown cash", unknown() == before + 1, (before, unknown()))


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = ReconcilingBank(chain)
        sue(bank)
        bank.go_to(date(2027, 1, 3))
        for step in (check_wrong_order, check_november, check_december, check_reversal,
                     check_shared_case, check_report, check_corrected_zeros):
            step(bank)
    check.finish()


if __name__ == "__main__":
    main()
