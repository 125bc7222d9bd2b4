#!/usr/bin/env python3
"""A loan that next month's file lacks may have been settled. All people are invented."""
import json
from datetime import date

from support.bank.case_commands import run_with_stdin
from support.bank.lacking_bank import (DECEMBER, NOVEMBER, OCTOBER, REFUSAL, SEPTEMBER, TODAY,
                                       LackingBank, cases, lacking, loans)
from support.bank.monthly_bank import CASES, LOANS, scans_of
from support.consortium import Checks, Consortium, run
from support.evidence_client import Api
from support.robots.fake_robot import FakeRobot
from support.suits.motions import BankStaffClient
from support.waiting import until
from support.year.simulation import set_simulated_date

check = Checks()
# The first four are sued, and the fifth is not. The others stay in the files.
DRAFTED, APPROVED, HANDED_IN, SETTLED, UNSUED, *STAYING = (f"HT-{n}" for n in range(10, 20))
MISSING = [DRAFTED, APPROVED, HANDED_IN, SETTLED, UNSUED]


def begin(bank):
    sued = MISSING[:4]
    first = bank.carry_out(LOANS, loans(SEPTEMBER, MISSING + STAYING), scans_of(sued))
    bank.carry_out(LOANS, loans(SEPTEMBER, ["HT-30", "HT-31"], 经办支行=""))
    bank.carry_out(CASES, cases(SEPTEMBER, [1, 2, 3]) + cases(
        SEPTEMBER, [4], 裁判日="2026-03-02", 生效日="2026-03-23", 履行期限届满日="2026-04-02"))
    check("a first file lacks nothing", first["lacking"] == [], first["lacking"])
    bank.suits = {contract: bank.draft(contract)["reference"] for contract in sued}
    for contract in sued[1:]:
        bank.approve(bank.suits[contract])
        assert bank.download(bank.suits[contract]) is None
    for contract in (HANDED_IN, SETTLED):
        assert bank.hand_in(bank.suits[contract], TODAY) is None


def check_parts_of_files(bank):
    preview = bank.carry_out(LOANS, loans("2026-10-15", ["HT-32", "HT-33"], 经办支行=""))
    check("new loans do not make a supplement a full file",
          (lacking(preview), bank.marked()) == ([], []), bank.marked())
    preview = bank.carry_out(LOANS, loans(OCTOBER, STAYING[:4]))
    check("four of ten loans are no full file",
          (lacking(preview), bank.asked(), bank.marked()) == ([], [], []), bank.asked())
    wrong = loans(OCTOBER, STAYING[4:]) + loans(OCTOBER, [UNSUED], 本金余额="若干")
    check("the loan of a wrong row is not lacking",
          lacking(bank.upload(LOANS, wrong).preview()) == MISSING[:4])
    preview = bank.carry_out(LOANS, loans(OCTOBER, STAYING[4:], 本金余额="0", 欠罚息="0"))
    check("a second upload of that day completes the half, also with a loan that it settles",
          lacking(preview) == MISSING and bank.asked() == MISSING[:4], (preview, bank.asked()))
    check("the preview has the last balance", preview["lacking"][0] == {
        "contract_no": DRAFTED, "borrower": "岑望舒",
        "last": {"on": SEPTEMBER, "principal": "150000.00", "total": "157875.00"}}, preview)
    check("an unsued loan is marked, but none of another sub-branch", bank.marked() == [UNSUED])
    owed = bank.officer.must_send(f"suits/{bank.suits[HANDED_IN]}")["owed"]["total"]
    check("the debt runs on", owed == "161925.00", owed)
    check("a later supplement does not list them again",
          lacking(bank.upload(LOANS, loans("2026-11-05", STAYING[:1])).preview()) == [])


def check_stops(bank):
    suit = bank.suits[APPROVED]
    check("the package is refused", REFUSAL in str(bank.download(suit)))
    check("so is the hand-in", REFUSAL in str(bank.hand_in(suit, TODAY)))
    check("and the filing online", REFUSAL in str(bank.ask("yu", "file", suit)))
    acts = bank.acts(APPROVED)
    check("the page offers both answers, and no filing",
          {"still_owed", "settled"} <= set(acts) and not {"file", "package"} & set(acts)
          and "add=loan.repayment" in acts["settled"]["to"], acts)
    check("the suit is not also to be handed in",
          [one["code"] for one in bank.tasks() if one.get("suit") == suit] == ["lacking"])
    queue = bank.reviewer.must_send("reviews")
    check("a draft needs a close review",
          ["left_out" in one["marks"] for one in queue["close"]["rows"]] == [True], queue)


def check_answers(bank):
    check("a reviewer does not answer", bank.answer(APPROVED, bank.reviewer) == 403)
    check("the officer answers once", [bank.answer(APPROVED) for _ in "12"] == [200, 409])
    history = bank.officer.must_send(f"suits/{bank.suits[APPROVED]}")["history"]
    check("that is on record, and the suit can go",
          "仍有欠款" in str(history) and bank.hand_in(bank.suits[APPROVED], TODAY) is None)
    bank.repay(SETTLED, f"JJ-{SETTLED}", "2026-10-01", "157875.00")
    check("a settlement ends the task, and leads to the withdrawal",
          bank.asked() == [DRAFTED, HANDED_IN] and "withdrawal" in bank.acts(SETTLED),
          (bank.asked(), bank.acts(SETTLED)))
    preview = bank.carry_out(LOANS, loans(NOVEMBER, STAYING[:2]))
    check("next month asks nothing twice, and expects no loan that is long gone",
          bank.asked() == [DRAFTED, HANDED_IN]
          and lacking(preview) == [DRAFTED, HANDED_IN, UNSUED, *STAYING[2:4]], lacking(preview))


def check_later_balances(bank):
    bank.carry_out(LOANS, loans(NOVEMBER, [DRAFTED, APPROVED]))
    check("the file's second half ends the task", bank.asked() == [HANDED_IN], bank.asked())
    status, _, answer = Api(bank.chain).post({
        "event_number": "B1", "source": "demo", "kind": "loan.balance", "matter": HANDED_IN,
        "fields": {"contract_no": HANDED_IN, "note_no": f"JJ-{HANDED_IN}", "balance": "150000.00",
                   "occurred_on": DECEMBER, "balance.interest": "7875.00"}})
    assert status < 300, answer
    check("so does a pushed balance", bank.asked() == [])
    bank.carry_out(LOANS, loans(DECEMBER, [DRAFTED, *STAYING[:2]]))
    check("an answer does not outlast the next balance", bank.asked() == [APPROVED], bank.asked())
    assert bank.answer(APPROVED) == 200


def check_cases(bank):
    preview = bank.carry_out(CASES, cases(OCTOBER, [1, 2]))
    check("a sheet of cases lacks only cases, and only a pending one gets the task",
          lacking(preview) == ["AJ-3", "AJ-4"] and bank.asked() == ["AJ-3"]
          and preview["lacking"][0]["last"]["total"] == "100500.00", (preview, bank.asked()))
    [bank.suits["AJ-3"]] = [one["suit"] for one in bank.tasks() if one["code"] == "lacking"]
    check("its page asks too", "still_owed" in bank.acts("AJ-3") and bank.answer("AJ-3") == 200
          and bank.asked() == [] and not bank.acts("AJ-3"))


def check_scope(bank):
    password = "a third officer's password"
    made = run_with_stdin(password, "account", "add", "--config", bank.config, "--name", "lin",
                          "--person", "lin", "--branch", "望江支行", "--role", "officer",
                          "--by", "test")
    assert made.returncode == 0, made.stderr
    rows = cases(NOVEMBER, [1])
    check("whoever has access sees what is lacking",
          lacking(bank.upload(CASES, rows).preview()) == ["AJ-2", "AJ-4"])
    stranger = BankStaffClient(bank.port, "lin", password)
    check("another sub-branch does not",
          lacking(bank.upload(CASES, rows, staff=stranger).preview()) == [])


def check_stored_files(bank):
    """An earlier release has imported the files, so only the records tell of them."""
    bank.chain.stop("bank")
    for statement in ("DELETE FROM sheet_presence", "UPDATE look_feed SET terms = 0"):
        bank.chain.databases["bank"].sql(statement)
    bank.chain.start_all()
    bank.sign_in()
    check("files from before an upgrade are checked too", bank.asked() == ["AJ-3", APPROVED])


def check_queued_filing(bank):
    """The court is down while the next file arrives."""
    def filing():
        return next(one for row in bank.ask("yu", "status")[1]["suits"] for one in row["filings"]
                    if one["reference"] == suit)

    suit = bank.suits[DRAFTED]
    bank.approve(suit)
    bank.chain.stop("court")
    status, said = bank.ask("yu", "file", suit)
    assert status == 0, said
    bank.go_to(date(2027, 1, 8))
    bank.carry_out(LOANS, loans("2027-01-07", STAYING[:2]))
    bank.courts.start("court")
    found = until(filing, lambda one: one["tasks"] or one["state"] == "filed")
    check("a queued filing waits when a file lacks its loan",
          [one["task"] for one in found["tasks"]] == ["held_lacking"] and DRAFTED in bank.asked(),
          found)
    stage = bank.officer.must_send(f"suits/{suit}")["filed"]["stage"]
    check("and its page does not say that it is being sent", stage == "on_hold", stage)
    assert bank.answer(DRAFTED) == 200
    until(filing, lambda one: one["state"] == "filed")


def check_robot(bank):
    """The next file arrives while a robot fills in the court's website."""
    contract, site = "HT-40", "法院立案网站"
    bank.carry_out(LOANS, loans("2027-01-07", [contract], 借款人电话="15400000001"),
                   scans_of([contract]))
    suit = bank.suits[contract] = bank.draft(contract)["reference"]
    answers = bank.chain.folder / "answers.json"
    answers.write_text(json.dumps({"court": "云汀市望海区人民法院"}), encoding="utf-8")
    assert (said := bank.ask("yu", "draft", contract, "--answers", answers))[0] == 0, said
    bank.approve(suit)
    permitted = run("robot", "permission", site, "--by", "test", "--document", "1号", "--hours",
                    "00:00-24:00", "--every-day", "--rate", 10, "--socket", bank.chain.socket)
    assert permitted.returncode == 0, permitted.stderr
    assert (said := bank.ask("yu", "file", suit, "--site"))[0] == 0, said
    bank.go_to(date(2027, 1, 20))
    robot = FakeRobot(bank.chain.socket, None, None, None)
    robot.call("account", system=site, name="lian", by="test",
               values={"地址": "http://127.0.0.1:1/", "用户": "lian", "密码": "Lian@2026"})
    task = robot.call("lease", browser="1", version="played")["task"]
    robot.lease = task["lease"]

    def refusal():
        return robot.call("beat", task=task["id"], steps=[], submits=True).get("refusal", "")
    check("a robot may submit a suit whose loan is in the last file", not refusal())
    bank.carry_out(LOANS, loans("2027-01-19", STAYING[:2]))
    check("but not once a file lacks it", REFUSAL in refusal(), refusal())
    check("and it may after the answer", bank.answer(contract) == 200 and not refusal())


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LackingBank(chain)
        for step in (begin, check_parts_of_files, check_stops, check_answers, check_later_balances,
                     check_cases, check_scope, check_stored_files, check_queued_filing,
                     check_robot):
            step(bank)
    check.finish()


if __name__ == "__main__":
    main()
