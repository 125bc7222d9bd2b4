#!/usr/bin/python3
"""A suit is held from the approval of the sheet that lacks its loan, whatever the courts and the
screening are doing. The other suits wait only while the sheet is written. All people are invented.
"""
from support.bank.lacking_bank import (DECEMBER, NOVEMBER, OCTOBER, REFUSAL, TODAY, LackingBank,
                                       lacking, loans)
from support.bank.monthly_bank import LOANS, scans_of
from support.consortium import COURTS, Checks, Consortium
from support.waiting import settle
from support.year.simulation import set_simulated_date

check = Checks()
WRITING = "正在导入"
# HT-1 to HT-4 and ELSEWHERE are sued. HT-4 has a second note.
ALL, ELSEWHERE = [f"HT-{n}" for n in range(1, 9)], "HT-20"


def rows(day, numbers):
    return loans(day, numbers, 合同金额="400000")


def second_note(day):
    return loans(day, ["HT-4"], 合同金额="400000", 借据编号="JJ-HT-4B", 放款金额="100000",
                 放款日="2024-06-11", 本金余额="80000", 欠罚息="4200")


def begin(bank):
    bank.carry_out(LOANS, rows(OCTOBER, ALL) + second_note(OCTOBER), scans_of(ALL[:4]))
    bank.carry_out(LOANS, loans(OCTOBER, [ELSEWHERE], 经办支行="澜屿支行"), scans_of([ELSEWHERE]))
    bank.suits = {one: bank.draft(one)["reference"] for one in [*ALL[:4], ELSEWHERE]}
    for suit in bank.suits.values():
        bank.approve(suit)
        assert bank.download(suit) is None
    settle()


def held(bank, words):
    """Returns the contracts whose papers are refused. Each refusal must have the words."""
    refusals = {one: said for one, suit in bank.suits.items() if (said := bank.download(suit))}
    return sorted(refusals) if all(words in said for said in refusals.values()) else refusals


def check_silent_courts(bank):
    for court in COURTS[1:]:
        bank.chain.stop(court)
    bank.approve_unwritten(LOANS, rows(NOVEMBER, ALL[2:]) + second_note(NOVEMBER))
    check("the sub-branch's suits wait while its sheet is written, and no others",
          (found := held(bank, WRITING)) == ALL[:4], found)
    bank.finish_import()
    check("then only those wait that it lacks, although no court has cosigned it",
          (found := held(bank, REFUSAL)) == ALL[:2], found)
    check("the first is not handed in", REFUSAL in str(bank.hand_in(bank.suits["HT-1"], TODAY)))
    check("the second is not filed", REFUSAL in str(bank.ask("yu", "file", bank.suits["HT-2"])))
    check("the officer can answer at once",
          bank.answer("HT-1") == 200 and held(bank, REFUSAL) == ["HT-2"])
    bank.chain.start_all()
    check("the courts' return changes nothing",
          (bank.asked(), bank.marked(), held(bank, REFUSAL)) == (["HT-2"], [], ["HT-2"]))


def check_backlog(bank):
    """The file comes in two uploads, and neither has half of the loans."""
    bank.chain.pause_job("screening")
    bank.approve_unwritten(LOANS, rows(DECEMBER, ["HT-2", "HT-5"]))
    bank.finish_import()
    check("a new balance ends a hold before it is screened",
          (found := held(bank, REFUSAL)) == [], found)
    rest = rows(DECEMBER, ["HT-4", "HT-6"])
    check("the second upload's preview counts the first",
          "HT-3" in (found := lacking(bank.upload(LOANS, rest).preview())), found)
    bank.approve_unwritten(LOANS, rest)
    bank.finish_import()
    check("together they hold the suits of a lacking loan and of a lacking note",
          (found := held(bank, REFUSAL)) == ["HT-3", "HT-4"], found)
    check("the note can be answered for", bank.answer("HT-4") == 200)
    bank.chain.resume_job("screening")
    check("the screening comes to the same result",
          (bank.asked(), held(bank, REFUSAL)) == (["HT-3"], ["HT-3"]), bank.asked())


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LackingBank(chain)
        for step in (begin, check_silent_courts, check_backlog):
            step(bank)
    check.finish()


if __name__ == "__main__":
    main()
