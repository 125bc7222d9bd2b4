#!/usr/bin/python3
"""A case's timeline agrees with the sums and days that stand beside it. All people are invented."""
from datetime import date
from decimal import Decimal

from support.bank.ledger_bank import ENFORCED, PENDING, LedgerBank, case
from support.consortium import Checks, Consortium
from support.year.simulation import set_simulated_date

check = Checks()
FROZEN = {"查封财产": "尾号0392账户", "财产种类": "存款", "查封日": "2025-01-20",
          "查封到期日": "2026-01-19"}
CASES = [case(1, ENFORCED, 累计收回="1000"), case(2, PENDING, 开庭日期="2027-03-20"),
         case(3, PENDING, 利息=""), case(4, PENDING, 裁判日="2026-10-12"),
         case(5, ENFORCED, **FROZEN)]


def timeline(bank, suit):
    return bank.officer.must_send(f"suits/{suit}/timeline")


def enter(bank, suit, event, **values):
    bank.officer.must_send(f"suits/{suit}/days", {
        "act": "enter", "event": event, "suit": suit, "reason": "法院电话告知"} | values)


def check_money(bank, suit):
    bank.import_cases(CASES[0] | {"余额基准日": "2026-11-30", "累计收回": "1800"})
    bank.officer.must_send(f"suits/{suit}/judged", {
        "act": "receipt", "on": "2026-12-10", "amount": "1500", "payer": "法院划转"})
    cash = [(row.get("on"), row["amount"]) for row in timeline(bank, suit)["rows"]
            if row["kind"] == "money"]
    check("the first total keeps its day after a rise", cash == [
        ("2026-12-10", "1500.00"), ("2026-11-30", "800.00"), ("2026-10-31", "1000.00")], cash)

    bank.import_cases(CASES[0] | {"余额基准日": "2026-12-20", "累计收回": "1900"})
    page = timeline(bank, suit)
    amounts = [Decimal(row["amount"]) for row in page["rows"] if row["kind"] == "money"]
    check("the rows add up to the total, also if a sheet lags behind the receipts",
          sum(amounts) == Decimal(page["totals"]["recovered_in_all"]), (amounts, page["totals"]))


def check_hearing(bank, suit):
    enter(bank, suit, "hearing", on="2026-12-28", until="2027-03-10", time="9:00")
    rows = [(row["on"], row["what"], row.get("stage")) for row in timeline(bank, suit)["rows"][:2]]
    check("a hearing that is brought forward has the stage, and the old one says so", rows == [
        ("2027-03-20", "原定开庭（已改期）", None), ("2027-03-10", "排定开庭", "hearing")], rows)


def check_doubts(bank, blank, appealed, frozen):
    def doubts(suit):
        return {one["name"]: one["says"] for one in timeline(bank, suit)["summary"]["doubts"]}

    check("a blank interest is not passed off as none",
          doubts(blank) == {"此前利息": "台账未填"} and not doubts(frozen), doubts(blank))
    enter(bank, appealed, "appealed", on="2026-10-26", party="石青禾")
    check("nobody is asked for the effect of an appealed judgment",
          doubts(appealed) == {"判决": "二审中，未生效"}, doubts(appealed))
    states = {one["key"]: one["state"] for one in timeline(bank, frozen)["course"]}
    check("a lapsed freeze is marked", states.get("preservation") == "保全已失效", states)


def main():
    set_simulated_date(date(2026, 12, 30))
    with Consortium() as chain:
        bank = LedgerBank(chain)
        paying, summoned, *others = bank.import_cases(*CASES)
        check_money(bank, paying)
        check_hearing(bank, summoned)
        check_doubts(bank, *others)
    check.finish()


if __name__ == "__main__":
    main()
