#!/usr/bin/env python3
"""A case's timeline agrees with the sums and days that stand beside it. All people are invented."""
from datetime import date
from decimal import Decimal

from support.bank.ledger_bank import ENFORCED, PENDING, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.consortium import ROOT, Checks, Consortium
from support.evidence_client import Api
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
    bank.officer.must_send(f"suits/{suit}/days", progress_entry({
        "event": event, "suit": suit, "reason": "法院电话告知"} | values))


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
    check("and the first total stays as its sheet has stated it",
          [cash_rows(bank, suit)[i] for i in (0, -1)]
          == [("2026-12-20", "-1400.00"), ("2026-10-31", "1000.00")], cash_rows(bank, suit))


def receive(bank, suit, payer, on, **more):
    return bank.officer.send(f"suits/{suit}/judged", {
        "act": "receipt", "on": on, "amount": "500", "payer": payer} | more)


def cash_rows(bank, suit):
    return [(row["on"], row["amount"]) for row in timeline(bank, suit)["rows"]
            if row["kind"] == "money"]


def check_late_money(bank):
    rows = [case(n, ENFORCED, 累计收回="1000") for n in (11, 12, 13)]
    early, booked, explained = bank.import_cases(*rows)
    said = receive(bank, early, "石青禾", "2026-10-15", voucher_no="HX1")
    check("the officer is told that a balance allows for earlier money", "基准日" in str(said),
          said)
    again = [receive(bank, early, "石青禾", "2026-10-15")[0],
             receive(bank, early, "石青禾", "2026-10-16", voucher_no="HX1")[0]]
    check("and does not enter it twice", again == [409, 409], again)

    receive(bank, booked, "石青禾", "2026-12-10", voucher_no="HX2")
    receive(bank, booked, "法院划转", "2026-12-12")
    status, _, answer = Api(bank.chain).post({
        "event_number": "R12", "source": "demo", "kind": "loan.repayment", "matter": "AJ-12",
        "fields": {"contract_no": "AJ-12", "note_no": "AJ-12", "occurred_on": "2026-12-10",
                   "principal": "500.00", "interest": "0.00", "penalty": "0.00",
                   "transaction_no": "HX2"}})
    assert status < 300, answer
    row = bank.listed(booked)
    check("a debtor's payment stays apart from the court's once the core system reports it",
          (row["recovered"], row["owed"].get("total")) == ("2000.00", "102000.00"), row)

    receive(bank, explained, "石青禾", "2026-11-20")
    bank.import_cases(rows[2] | {"余额基准日": "2026-11-30", "利息": "2500", "累计收回": "1500"})
    check("the first total keeps its day if receipts explain the next one",
          cash_rows(bank, explained) == [("2026-11-20", "500.00"), ("2026-10-31", "1000.00")],
          cash_rows(bank, explained))
    bank.officer.must_send(f"suits/{explained}/memos", {
        "act": "totals", "recovered": "4000", "recovered_until": "2026-12-15"})
    check("but not after an officer has raised it",
          cash_rows(bank, explained)[0] == ("2026-12-15", "3500.00"), cash_rows(bank, explained))


def check_order_of_hearings(bank):
    def hearings(suit):
        return [(row["on"], "改期" in row["what"], "stage" in row)
                for row in timeline(bank, suit)["rows"] if "开庭" in row["what"]]

    def progress(suit):
        return tuple(bank.listed(suit)["last_progress"].values())

    second = case(25, PENDING, 开庭日期="2026-11-05")
    moved, late, hour, withdrawn, twice, imported = bank.import_cases(
        *(case(n, PENDING) for n in range(21, 25)), second,
        case(26, PENDING, 开庭日期="2027-01-05"))
    for suit in (moved, withdrawn):
        enter(bank, suit, "hearing", on="2026-10-01", until="2026-11-05")
    enter(bank, moved, "hearing", on="2026-10-20", until="2027-02-01")
    bank.officer.must_send(f"suits/{withdrawn}/days", progress_entry({
        "event": "withdrawn", "suit": withdrawn, "on": "2026-10-20"}),
        proof=(ROOT / "tests/support/loans/scan.png").read_bytes())
    found = [progress(moved), progress(withdrawn)]
    check("a hearing that was moved or needless is no progress",
          found == [("2026-10-20", "排期开庭"), ("2026-10-20", "撤诉")], found)

    enter(bank, late, "hearing", on="2026-12-20", until="2027-02-10")
    enter(bank, late, "hearing", on="2026-12-01", until="2027-01-10")
    check("an older summons that is entered later moves nothing", hearings(late)
          == [("2027-02-10", False, True), ("2027-01-10", True, False)], hearings(late))
    enter(bank, hour, "hearing", on="2026-12-01", until="2027-02-10", time="9:00")
    enter(bank, hour, "hearing", on="2026-12-20", until="2027-02-10", time="14:30")
    check("another hour moves a hearing too", hearings(hour)
          == [("2027-02-10", False, True), ("2027-02-10", True, False)], hearings(hour))
    bank.import_cases(second | {"余额基准日": "2026-11-30", "开庭日期": "2027-02-01"})
    check("a sheet's next hearing does not say that the past one was moved", hearings(twice)
          == [("2027-02-01", False, True), ("2026-11-05", False, False)], hearings(twice))
    enter(bank, imported, "hearing", on="2024-02-01", until="2024-03-10")
    due = [row["last"] for row in bank.officer.must_send(f"suits/{imported}/days")["rows"]
           if row["code"] == "hearing"]
    check("a long past summons does not displace a sheet's coming hearing", due == ["2027-01-05"]
          and bank.listed(imported)["progress"]["code"] == "hearing", (due, hearings(imported)))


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
        check_late_money(bank)
        check_order_of_hearings(bank)
    check.finish()


if __name__ == "__main__":
    main()
