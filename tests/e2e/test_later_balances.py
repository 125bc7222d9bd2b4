#!/usr/bin/env python3
"""Each verdict on a later balance reaches the preview, the debt, the drafts and the tasks: for an
imported loan, a pushed one and an imported case. All people are invented."""
import io
import zipfile
from datetime import date

from support.bank.monthly_bank import BORROWER, CASES, LOANS, scans_of
from support.bank.reconciling_bank import (
    NEXT_MONTH,
    NOVEMBER,
    OCTOBER,
    RUNNING,
    TODAY,
    ReconcilingBank,
    case,
    loan,
)
from support.consortium import Checks, Consortium
from support.evidence_client import Api
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.year.simulation import set_simulated_date

check = Checks()
# Each is sued on 150,000.00 and 7,875.00, and bears 45.00 a day. The last is still running.
(REPAID_DRAFT, REPAID, PUSHED, WRITTEN_OFF, FLAGGED, STILL, FELL, LATE, CURED) = SUED = [
    f"HT-{n}" for n in range(1, 10)]


def looks(preview):
    """The verdicts of the rows that are not folded."""
    return {item["contract_no"]: [one["verdict"] for one in item.get("balances", [])]
            for item in preview["items"] if not item.get("is_routine")}


def sue(bank):
    rows = [loan(number, OCTOBER, "150000", "7875") for number in SUED[:-1]]
    rows.append(loan(CURED, OCTOBER, "400000", "900", 欠息="9000", 逾期天数="90", **RUNNING))
    bank.carry_out(LOANS, rows, scans_of(SUED))
    for number in SUED:
        said = bank.draft(number, **{"not_due": "宣布"} if number == CURED else {})
        bank.approve(said["reference"])
        assert bank.download(said["reference"]) is None
        if number != REPAID_DRAFT:
            assert bank.hand_in(said["reference"], TODAY) is None
            bank.enter(number, "accepted", TODAY, case_no=f"(2026)鲁9902民初{number[3:]}号")


def push_zero(bank):
    status, _, answer = Api(bank.chain).post({
        "event_number": "B1", "source": "demo", "kind": "loan.balance", "matter": PUSHED,
        "fields": {"contract_no": PUSHED, "note_no": f"JJ-{PUSHED}", "occurred_on": NOVEMBER,
                   "balance": "0.00", "balance.interest": "0.00"}})
    assert status < 300, answer


def import_november(bank):
    bank.repay(LATE, f"JJ-{LATE}", "2026-11-10", "10000")
    push_zero(bank)
    rows = [loan(number, NOVEMBER, "0", "0") for number in (REPAID_DRAFT, REPAID, WRITTEN_OFF)]
    rows += [loan(FLAGGED, NOVEMBER, "0", "0", 核销标志="已核销"),
             loan(STILL, NOVEMBER, "150000", "7875"), loan(FELL, NOVEMBER, "140000", "0"),
             loan(LATE, NOVEMBER, "150000", "9225"),
             loan(CURED, NOVEMBER, "360000", "0", 逾期天数="0", **RUNNING)]
    preview = bank.carry_out_with_zeros(LOANS, rows, {
        "means": "repaid", "rows": [{"contract_no": WRITTEN_OFF, "means": "written_off"}]})
    check("the preview lists what needs a look, and folds the rest", looks(preview) == {
        REPAID_DRAFT: ["zero"], REPAID: ["zero"], WRITTEN_OFF: ["booked_out"],
        FLAGGED: ["booked_out"], FELL: ["fell"], LATE: ["lags"], CURED: ["cured"]}, looks(preview))
    items = {item["contract_no"]: item for item in preview["items"]}
    check("it asks about the zeros that nothing explains",
          [no for no in items if items[no].get("asks_zero")] == [REPAID_DRAFT, REPAID, WRITTEN_OFF])
    [late] = items[LATE]["balances"]
    check("a row has the last balance, the known money and the new balance",
          (late["last"]["total"], late["known_money"], late["now"]["total"])
          == ("157875.00", "10000.00", "159225.00"), late)


def check_suits(bank):
    check("only a verdict or a payment raises a task",
          bank.changed() == [REPAID, PUSHED, FELL, LATE, CURED], bank.changed())
    suit = bank.suit(REPAID_DRAFT)
    check("a repaid loan's draft is outdated", "记录有变更" in str(bank.download(suit)),
          bank.download(suit))
    said = bank.hand_in(suit, NEXT_MONTH)
    check("and gets its task if it was handed in all the same",
          REPAID_DRAFT in bank.changed(), said)
    for number in (REPAID, PUSHED):
        page = bank.page(number)
        check("a repaid loan's suit is to be withdrawn, and its cash is unknown",
              "withdrawal" in bank.acts(number) and page["lacks_later_cash"], page)
    sums = [bank.owed(number) for number in (WRITTEN_OFF, FLAGGED, LATE)]
    check("a write-off and a late ledger are passed over",
          sums == ["159315.00", "159315.00", "149303.13"], sums)
    summary = bank.officer.must_send(f"suits/{bank.suit(LATE)}/timeline")["summary"]
    check("the page says so", {"name": "账面未见全部回款", "says": "2026年11月30日"}
          in summary["doubts"], summary)
    text = bank.amendment(FELL)
    check("a fall is told as a payment, whose day nobody knows",
          "被告已归还部分欠款" in text and "起诉后" not in text, text)
    check("interest that has only stopped is not", "归还" not in str(bank.page(STILL).get("now")))


def check_cured_suit(bank):
    check("a cured loan's task names what is left, and offers both ways",
          "360,000.00" in str(bank.page(CURED)) and {"withdrawal", "amendment"} <= bank.acts(CURED),
          bank.page(CURED))
    said = bank.officer.send(f"suits/{bank.suit(CURED)}/motions",
                             {"act": "draft", "kind": "amendment"})
    check("no amendment says that it is repaid", "尚欠未到期本金" in str(said), said)
    bank.enter(CURED, "served", "2026-12-01", party=BORROWER)
    text = bank.amendment(CURED)
    check("after the service it claims the rest", "360,000.00" in text and "还清" not in text, text)


def check_cases(bank):
    booked, flagged, sold, repaid, late, later, routine = (f"AJ-{n}" for n in range(21, 28))
    bank.carry_out(CASES, [case(n, OCTOBER) for n in range(21, 28)])
    bank.receive(late, "2026-11-20", "20000")
    rows = [case(21, NOVEMBER, "0", "0", 核销日="2026-11-25"),
            case(22, NOVEMBER, "0", "0", 核销标志="120,000.00"), case(23, NOVEMBER, "0", "0"),
            case(24, NOVEMBER, "0", "0"), *(case(n, NOVEMBER) for n in (25, 26, 27))]
    preview = bank.carry_out_with_zeros(CASES, rows, {
        "means": "sold", "rows": [{"contract_no": repaid, "means": "repaid"}]})
    check("a sheet of cases is reconciled too", looks(preview) == {
        booked: ["booked_out"], flagged: ["booked_out"], sold: ["booked_out"], repaid: ["zero"],
        late: ["lags"]}, looks(preview))
    bank.receive(later, "2026-11-20", "20000")
    sums = [bank.owed(number) for number in (booked, flagged, repaid, routine)]
    check("a write-off discharges nothing",
          sums == ["128000.00", "128000.00", "0.00", "128000.00"], sums)
    check("nor does a sale", "已结清" not in str(bank.page(sold)), bank.page(sold))
    sums = [bank.owed(number) for number in (late, later)]
    check("a payment stays deducted, whichever was entered first", sums == ["108000.00"] * 2, sums)
    again = bank.upload(CASES, rows).preview()
    check("the same file has nothing more to write", again["counts"]["equal"] == 7, again)
    bank.carry_out(CASES, [case(28, NOVEMBER, "0", "0", 核销日="2026-11-25")])
    check("a first balance that is booked out leaves the debt unknown",
          not bank.page("AJ-28")["owed"].get("total"), bank.page("AJ-28")["owed"])


def check_small_payment(bank):
    """At 6 % the case bears 20.00 a day, and November's books have all of that."""
    bank.carry_out(CASES, [case(29, OCTOBER, 年利率="6")])
    bank.receive("AJ-29", "2026-11-12", "1000")
    preview = bank.carry_out(CASES, [case(29, NOVEMBER, interest="8600", 年利率="6")])
    check("books that lack a small payment do not undo it",
          (looks(preview), bank.owed("AJ-29")) == ({"AJ-29": ["lags"]}, "127660.00"),
          (looks(preview), bank.owed("AJ-29")))


def check_judged_principal(bank):
    bank.enter(STILL, "decided", NEXT_MONTH, days="10")
    OfficerForm(bank.officer, bank.suit(STILL)).submit({
        "principal": "129012", "days": "10", "counted_until": OCTOBER,
        "runs": "不再计息", "day_base": "360",
        **dict.fromkeys(("interest", "penalty", "compound", "costs", "fee"), "0")})
    bank.go_to(date(2026, 12, 10))
    bank.carry_out(LOANS, [loan(STILL, "2026-12-07", "129012", "0")])
    check("books that follow the judgment stop nothing", bank.owed(STILL) == "129012.00")
    bank.carry_out(LOANS, [loan(STILL, "2026-12-08", "120000", "0")])
    check("a further fall does", "账面余额减少" in str(bank.page(STILL)["owed"]), bank.page(STILL))


def check_lump_of_interest(bank):
    """Both contracts compound, and only the second sheet tells the kinds of interest apart."""
    numbers = ["HT-31", "HT-32"]
    rows = [loan(number, NOVEMBER, "150000", penalty, 欠息="9000", 是否计收复利="计收")
            for number, penalty in zip(numbers, ("", "500"), strict=True)]
    for row in rows:
        bank.carry_out(LOANS, [{name: cell for name, cell in row.items() if cell}],
                       scans_of([row["合同编号"]]))
    doubts = [bank.officer.must_send(f"suits/{bank.draft(number)['reference']}/timeline")
              ["summary"]["doubts"] for number in numbers]
    check("the page says that one sum of interest bears no compound interest",
          ["后续复利" in str(one) for one in doubts] == [True, False], doubts)


def check_typed_balance(bank):
    bank.officer.must_send(f"loans/{bank.loan_id('HT-30')}/events", {
        "act": "add", "what": "loan.balance", "note_no": "JJ-HT-30", "occurred_at": NOVEMBER,
        "balance": "140000", "balance.interest": "0", "interest_complete": "是"})
    [task] = [one for one in bank.tasks(bank.reviewer) if one["code"] == "status_review"]
    check("the review of a typed balance is named so, and waits since it was typed",
          "余额" in task["kind"] and task["since"] >= str(NEXT_MONTH), task)


def check_maturity_on_sunday(bank):
    row = loan("HT-30", OCTOBER, "150000", "7875", 到期日="2026-03-01", 合同到期日="2026-03-01")
    bank.carry_out(LOANS, [row], scans_of(["HT-30"]))
    package = bank.officer.must_send(f"suits/{bank.draft('HT-30')['reference']}/archive",
                                     {"act": "archive"})
    with zipfile.ZipFile(io.BytesIO(package)) as files:
        text = next(pdf_text(files.read(name)) for name in files.namelist() if "起诉状" in name)
    check("the complaint says why the loan fell due a day after its term",
          "到期日为2026年3月1日，因休息日或宽限期顺延至2026年3月2日" in "".join(text.split()), text)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = ReconcilingBank(chain)
        sue(bank)
        bank.go_to(NEXT_MONTH)
        for step in (import_november, check_suits, check_cured_suit, check_cases,
                     check_small_payment, check_judged_principal, check_lump_of_interest,
                     check_maturity_on_sunday, check_typed_balance):
            step(bank)
    check.finish()


if __name__ == "__main__":
    main()
