#!/usr/bin/env python3
"""Which notes a monthly file must have, and what a later balance asks of an imported case that is
still pending. All people are invented."""
from support.bank.lacking_bank import (DECEMBER, NOVEMBER, OCTOBER, REFUSAL, TODAY, LackingBank,
                                       cases, lacking, loans)
from support.bank.monthly_bank import CASES, LOANS, scans_of
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.suits import motions
from support.year.simulation import set_simulated_date

check = Checks()
DROPPED, PAID_NOTE, EARLY, WRONG, SOLD, WRITTEN_OFF, STAYING = (f"HT-{n}" for n in range(10, 17))
TWO_NOTES = [DROPPED, PAID_NOTE]
ZERO, FELL, RECEIVED, SAME, FIRST_ZERO, BOOKED_OUT, MISTYPED = range(1, 8)


def first_notes(day, numbers, **cells):
    return loans(day, numbers, 合同金额="250000", **cells)


def second_note(day, number, principal="50000", penalty="2625"):
    return first_notes(day, [number], 借据编号=f"JJ2-{number}", 放款金额="50000",
                       本金余额=principal, 欠罚息=penalty)


def carry_out_with_zeros(bank, sheet, rows, means, exceptions):
    one = bank.upload(sheet, rows)
    one.zeros = {"means": means, "rows": [{"contract_no": contract, "means": other}
                                          for contract, other in exceptions.items()]}
    preview = one.preview()
    assert one.carry_out(bank.reviewer)["state"] == "done"
    return preview


def check_notes(bank):
    everyone = [*TWO_NOTES, EARLY, WRONG, SOLD, WRITTEN_OFF, STAYING]
    sued = [DROPPED, WRONG, SOLD]
    bank.carry_out(LOANS, first_notes(OCTOBER, everyone) + second_note(OCTOBER, DROPPED)
                   + second_note(OCTOBER, PAID_NOTE), scans_of(sued))
    bank.suits = {contract: bank.draft(contract)["reference"] for contract in sued}
    bank.approve(bank.suits[DROPPED])
    rows = (first_notes(NOVEMBER, [*TWO_NOTES, WRONG, STAYING]) + first_notes("2026-11-29", [EARLY])
            + second_note(NOVEMBER, PAID_NOTE, "0", "0")
            + first_notes(NOVEMBER, [SOLD, WRITTEN_OFF], 本金余额="0", 欠罚息="0"))
    preview = carry_out_with_zeros(bank, LOANS, rows, "repaid",
                                   {SOLD: "sold", WRITTEN_OFF: "written_off"})
    check("the preview lists a dropped note with its own balance",
          [(one["contract_no"], one["last"]) for one in preview["lacking"]]
          == [(DROPPED, {"on": OCTOBER, "principal": "50000.00", "total": "52625.00"})],
          preview["lacking"])
    check("its suit is asked about, and stopped", bank.asked() == [DROPPED]
          and REFUSAL in str(bank.download(bank.suits[DROPPED])), bank.asked())
    check("a balance of the day before belongs to the file", bank.marked() == [], bank.marked())
    bank.answer(DROPPED)

    rows = first_notes(DECEMBER, [*TWO_NOTES, EARLY, STAYING])
    preview = bank.carry_out(LOANS, rows)
    check("no file needs a note that is paid, sold, written off or answered for",
          (lacking(preview), bank.asked(), bank.marked()) == ([WRONG], [WRONG], []),
          (lacking(preview), bank.asked(), bank.marked()))
    says = [one["says"] for one in bank.tasks() if one["code"] == "lacking"]
    since = [one.get("since") for one in bank.tasks() if one["code"] == "lacking"]
    check("the task has not been waiting since the balances' day", since == [None], since)
    check("the task's words fit a refused row too", "没有新的余额" in str(says), says)


def changed(bank):
    return {int(one["contract_no"][3:]): one for one in bank.tasks()
            if one["code"] == "changed" and one["contract_no"].startswith("AJ-")}


def buttons(staff, suit):
    [question] = staff.must_send(f"suits/{suit}/days")["asks"]
    return {act["key"]: act for act in question["acts"]}


def check_pending_cases(bank):
    nothing = {"本金": "0", "利息": "0"}
    bank.carry_out(CASES, cases(OCTOBER, [ZERO, FELL, RECEIVED, SAME, BOOKED_OUT, MISTYPED])
                   + cases(OCTOBER, [FIRST_ZERO], **nothing))
    check("a first balance raises nothing", changed(bank) == {}, changed(bank))
    suits = {one["contract_no"]: one["reference"]
             for one in bank.officer.must_send("suits")["suits"]}
    bank.officer.must_send(f"suits/{suits[f'AJ-{RECEIVED}']}/judged", {
        "act": "receipt", "on": "2026-12-01", "amount": "100500", "payer": "法院划转"})
    rows = (cases(NOVEMBER, [ZERO, BOOKED_OUT, FIRST_ZERO], **nothing)
            + cases(NOVEMBER, [FELL, MISTYPED], 本金="60000") + cases(NOVEMBER, [RECEIVED, SAME]))
    carry_out_with_zeros(bank, CASES, rows, "repaid", {f"AJ-{BOOKED_OUT}": "written_off"})
    tasks = changed(bank)
    check("a pending case gets a task once it is paid or has fallen",
          sorted(tasks) == [ZERO, FELL, RECEIVED, MISTYPED], tasks)
    zero, fell = tasks[ZERO]["suit"], tasks[FELL]["suit"]
    check("the tasks say what to do, and lead to the suit",
          all("撤回起诉" in tasks[n]["says"] for n in (ZERO, RECEIVED))
          and "60,000.00" in tasks[FELL]["says"] and tasks[ZERO]["to"].startswith(f"/suits/{zero}"),
          tasks)
    acts = buttons(bank.officer, zero)
    check("a paid case offers the withdrawal",
          "motion=withdrawal" in acts["withdrawal"]["to"], acts)
    check("which can be drafted", bool(motions.draft(bank.officer, zero, "withdrawal")))
    acts = buttons(bank.officer, fell)
    check("an officer can neither amend a missing complaint nor end the task",
          not {"amendment", "verify"} & set(acts), acts)
    answer = buttons(bank.reviewer, fell)["verify"]["with"]
    bank.reviewer.must_send(f"suits/{fell}/days",
                            {"act": "verify", "reason": "已当庭变更"} | answer)
    bank.officer.must_send(f"suits/{zero}/days", progress_entry({
        "event": "withdrawn", "on": str(TODAY), "suit": zero, "reason": "对照文书"}))
    bank.carry_out(CASES, cases("2026-12-15", [FELL], 本金="60000")
                   + cases("2026-12-15", [MISTYPED]))
    check("the answer, the withdrawal and a corrected balance end it",
          sorted(changed(bank)) == [RECEIVED], changed(bank))
    bank.carry_out(CASES, cases(DECEMBER, [FELL], 本金="50000"))
    check("a further fall is asked about again", FELL in changed(bank), changed(bank))


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LackingBank(chain)
        check_notes(bank)
        check_pending_cases(bank)
    check.finish()


if __name__ == "__main__":
    main()
