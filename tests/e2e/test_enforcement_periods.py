#!/usr/bin/env python3
"""The two years to enforce after an 执行和解 or a resumption, and the 15 days against a plan of
distribution. All people are invented."""
from datetime import date

from support.bank.ledger_bank import LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import settle
from support.year.simulation import set_simulated_date

from old_loans import scan

check = Checks()
TODAY = date(2027, 1, 11)
OLD = {"借款人": "石青禾", "经办支行": "青棠支行", "经办人": "yu", "法院": "云汀市青棠区人民法院",
       "起诉日": "2021-01-11", "立案日": "2021-01-13", "裁判日": "2021-04-06",
       "生效日": "2021-04-26", "履行期限届满日": "2021-05-06", "申请执行日": "2021-06-01",
       "余额基准日": "2026-06-30", "本金": "1000000", "利息": "0", "年利率": "9",
       "此后的加倍利息": "照计"}


def old_case(n, **cells):
    return case(n, OLD, 案号=f"(2021)鲁9902民初{n}号", **cells)


def enter(bank, suit, event, on, **values):
    bank.officer.must_send(f"suits/{suit}/days", progress_entry({
        "event": event, "on": on, "suit": suit, **values}), proof=scan("凭证"))


def agree(bank, suit, *days):
    enter(bank, suit, "measure", "2024-09-02", measure="执行和解")
    bank.officer.must_send(f"suits/{suit}/judged", {
        "act": "agreement", "instalments": "\n".join(f"{day} 500000" for day in days),
        "after_instalments": "本案债务全部了结"}, proof=scan("执行和解协议"))


def row_of(bank, suit, code):
    rows = bank.officer.must_send(f"suits/{suit}/days")["rows"]
    return next((row for row in rows if row["code"] == code), {})


def period(bank, suit):
    row = row_of(bank, suit, "enforce")
    return row["state"], row.get("last"), row.get("latest")


def has_task(bank, suit, code):
    settle()
    home = bank.officer.must_send("today?order=kind&open=all")
    return any(one["code"] == code and one.get("suit") == suit
               for row in home["duties"] for one in row.get("loans", [row]))


def check_agreements(bank, terminated, broken):
    agree(bank, terminated, "2027-06-30", "2028-06-30")
    enter(bank, terminated, "enforcement_ended", "2024-09-10", how="终结执行")
    found = period(bank, terminated)
    check("the two years run from the last instalment",
          found == ("running", "2030-07-01", "2030-07-01"), found)
    agree(bank, broken, "2024-12-20", "2025-01-20")
    found = period(bank, broken)
    check("an enforcement that nobody has ended does not hold them, and home says so",
          found == ("running", "2027-01-20", None) and has_task(bank, broken, "enforce"), found)
    motion = motions.draft(bank.officer, broken, "enforcement")
    text = "".join(pdf_text(
        bank.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")).split())
    check("the task's application asks for resumption, with the agreement attached",
          text.startswith("恢复执行申请书") and "双方于2024年9月2日达成执行和解" in text
          and "第二百四十七条" not in text and "执行和解协议" in text.partition("附件：")[2], text)
    enter(bank, broken, "measure_lifted", "2027-01-07", measure="执行和解")
    check("lifting the measure proves no resumption", period(bank, broken) == found)
    enter(bank, broken, "enforcement", "2027-01-08")
    found = period(bank, broken)
    check("a resumption holds the right",
          found == ("held", "2029-01-08", None) and not has_task(bank, broken, "enforce"), found)


def check_agreement_of_sheet(bank, suit):
    row = row_of(bank, suit, "enforce")
    check("a sheet's agreement counts from the earliest day possible",
          (row["state"], row["last"], row.get("is_earliest")) == ("doubtful", "2023-06-01", True)
          and has_task(bank, suit, "enforce"), row)
    agree(bank, suit, "2028-06-30")
    row = row_of(bank, suit, "enforce")
    check("until its terms are entered", row["last"] == "2030-07-01" and not row.get("is_earliest"),
          row)


def check_withdrawal_after_resumption(bank, suit):
    enter(bank, suit, "enforcement_ended", "2021-11-15", how="没有财产而终结")
    check("终本 frees the next application", period(bank, suit) == ("running", None, None))
    enter(bank, suit, "enforcement", "2024-11-01")
    enter(bank, suit, "enforcement_ended", "2025-02-10", how="撤回申请")
    found = period(bank, suit)
    check("but not the one after it", found == ("doubtful", "2026-11-02", None), found)


def check_distribution(bank, suit):
    enter(bank, suit, "distribution_served", "2027-01-08")
    row = row_of(bank, suit, "distribution")
    check("a plan of distribution starts 15 days, even if the judgment's effect has no day",
          row.get("last") == "2027-01-25" and has_task(bank, suit, "distribution"), row)
    check("its row offers the objection", row["acts"][0]["key"] == "distribution_objected", row)
    enter(bank, suit, "distribution_objected", str(TODAY))
    check("which ends the task", not has_task(bank, suit, "distribution"))


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LedgerBank(chain)
        terminated, broken, agreed, resumed, undated = bank.import_cases(
            old_case(1), old_case(2), old_case(3, 执行结果="执行和解"), old_case(4),
            old_case(5, 生效日=""))
        check_agreements(bank, terminated, broken)
        check_agreement_of_sheet(bank, agreed)
        check_withdrawal_after_resumption(bank, resumed)
        check_distribution(bank, undated)
    check.finish()


if __name__ == "__main__":
    main()
