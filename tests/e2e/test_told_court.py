#!/usr/bin/env python3
"""When the court that enforces an imported case must be told of payments, and the statement that
is handed in at its counter. All people are invented."""
from datetime import date

from support.bank.ledger_bank import ENFORCED, JUDGED, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.suits import motions
from support.suits.statements import KIND, paper, question, task
from support.year.simulation import set_simulated_date

from old_loans import scan

check = Checks()
TODAY = date(2026, 11, 20)
FROZEN = {"查封财产": "望江路1号住宅", "财产种类": "不动产", "查封日": "2025-11-20",
          "查封到期日": "2028-11-19"}
NO_ASSETS = {"执行结果": "终本", "执行结束日": "2025-06-20"}
ZERO = {"本金": "0", "利息": "0"}


def enter(bank, suit, event, on="2026-11-02", **values):
    bank.officer.must_send(f"suits/{suit}/days", progress_entry({
        "event": event, "on": on, "suit": suit, **values}), proof=scan("凭证"))


def pay(bank, suit, amount, on="2026-11-05", payer="石青禾"):
    bank.officer.must_send(f"suits/{suit}/judged", {
        "act": "receipt", "on": on, "amount": amount, "payer": payer})


def review(bank, suit):
    asks = bank.reviewer.must_send(f"suits/{suit}/days")["asks"]
    acts = [one["acts"][0] for one in asks if "待复核" in one["title"]]
    assert acts, asks
    for act in acts:
        bank.reviewer.must_send(f"suits/{suit}/days", act["with"] | {"act": act["key"]})


def approve(bank, suit):
    return motions.approve(bank.officer, bank.reviewer, motions.draft(bank.officer, suit, KIND))


def hand_in(bank, motion):
    motions.act(bank.officer, motion, "counter", on=str(TODAY), proof=scan("收件凭证"))


def offer(bank, suit):
    offers = bank.officer.must_send(f"suits/{suit}/motions")["offers"]
    return next(one for one in offers if one["kind"] == KIND)


def check_threshold(bank, suit):
    pay(bank, suit, "20000", "2026-11-03", "法院划转")
    pay(bank, suit, "400", "2026-11-04")
    pay(bank, suit, "600")
    check("the court's own money and 1,000 raise no task", not task(bank.officer, suit))
    pay(bank, suit, "0.01", "2026-11-06")
    found = task(bank.officer, suit)
    check("one fen more does, and leads to the statement",
          "还款 1,000.01 元" in found.get("says", "") and found["to"].endswith(f"?motion={KIND}")
          and found.get("level") != "red" and bank.listed(suit).get("is_untold"), found)
    motion = approve(bank, suit)
    text = paper(bank.officer, motion)
    check("which names the payments and the debt, but no money of the court",
          "共计1,000.01元" in text and "2026年11月4日收到400.00元" in text
          and "本案尚欠81,999.99元" in text and "20,000.00" not in text and "清偿" not in text,
          text)
    check("and has today's sheet", "81,999.99元" in paper(bank.officer, motion, 2))
    check("an approval does not end the task",
          task(bank.officer, suit) and bank.listed(suit)["statement"] == "approved")
    pay(bank, suit, "300", "2026-11-09")
    check("a later payment outdates the statement",
          bank.officer.must_send(motions.motion_api_path(motion)).get("outdated"))
    hand_in(bank, motion)
    check("the court's receipt ends the task",
          not task(bank.officer, suit) and "is_untold" not in bank.listed(suit))
    pay(bank, suit, "701", "2026-11-10")
    check("and the count goes on from what the statement said",
          "还款 1,001.00 元" in question(bank.officer, suit), question(bank.officer, suit))


def check_payment_before_auction(bank, suit):
    enter(bank, suit, "measure", measure="列入失信名单")
    enter(bank, suit, "measure", measure="限制消费")
    enter(bank, suit, "measure_lifted", "2026-11-03", measure="限制消费")
    enter(bank, suit, "measure", measure="拍卖", thing="望江路1号住宅", until="2026-11-29")
    check("the court is late, so leads are asked for", task(bank.officer, suit, "slow"))
    pay(bank, suit, "103000")
    found = task(bank.officer, suit)
    check("a payment before an auction is a red task, which names what stands",
          (found.get("level"), found.get("on")) == ("red", "2026-11-29") and all(
              words in found["says"] for words in (
                  "拍卖望江路1号住宅（拍卖日2026年11月29日）", "查封望江路1号住宅",
                  "将石青禾列入失信名单")) and "限制消费" not in found["says"], found)
    check("nobody asks for leads any more", not task(bank.officer, suit, "slow"))
    motion = approve(bank, suit)
    text = paper(bank.officer, motion)
    check("a payment that awaits its reviewer is stated, but not as the end of the debt",
          "不是结清证明" in text and "已全部清偿" not in text and "拍卖望江路1号住宅" in text
          and not task(bank.officer, suit, "lift_freeze"), text)
    hand_in(bank, motion)
    check("that ends the task", not task(bank.officer, suit))
    review(bank, suit)
    check("until the freeze is to be lifted",
          task(bank.officer, suit) and task(bank.officer, suit, "lift_freeze"))
    motion = approve(bank, suit)
    text = paper(bank.officer, motion)
    check("then it says that the debt is paid",
          "已全部清偿" in text and "请一并停止或解除" in text, text)
    hand_in(bank, motion)
    check("and nothing is left to tell", not task(bank.officer, suit))


def check_end_for_lack_of_assets(bank, suit, collected):
    pay(bank, suit, "50000")
    check("after a 终本, a part raises no task", not task(bank.officer, suit))
    pay(bank, suit, "53000", "2026-11-06")
    check("but the rest does", task(bank.officer, suit))
    enter(bank, suit, "enforcement_ended", "2026-11-10", how="执行完毕")
    check("a court that has closed the case needs no statement",
          not task(bank.officer, suit) and "不在执行中" in offer(bank, suit)["why"])
    pay(bank, collected, "103000", payer="法院划转")
    review(bank, collected)
    check("nor does one that has collected the debt", not task(bank.officer, collected))


def check_agreement(bank, suit):
    enter(bank, suit, "measure", measure="执行和解")
    bank.officer.must_send(f"suits/{suit}/judged", {
        "act": "agreement", "instalments": "2026-11-10 30000\n2026-12-10 50000",
        "after_instalments": "本案债务全部了结"}, proof=scan("执行和解协议"))
    pay(bank, suit, "30000")
    check("an agreed instalment raises no task", not task(bank.officer, suit))
    pay(bank, suit, "50000", "2026-11-16")
    check("but the last does", "还款 80,000.00 元" in question(bank.officer, suit))
    review(bank, suit)
    motion = motions.draft(bank.officer, suit, KIND)
    text = paper(bank.officer, motion)
    check("the agreement has ended the debt, so no sheet shows a rest",
          "和解协议已履行完毕" in text and len(motion["papers"]) == 1, (text, motion["papers"]))


def check_case_with_two_loans(bank, first, second):
    pay(bank, first, "600")
    pay(bank, second, "600", "2026-11-06")
    check("the payments on a case's loans count together, in one task",
          task(bank.officer, first) and not task(bank.officer, second))
    motion = approve(bank, second)
    check("one statement covers both loans",
          "本案尚欠204,800.00元" in paper(bank.officer, motion) and len(motion["papers"]) == 3
          and offer(bank, first).get("drafted_with") == "AJ-8B", offer(bank, first))
    hand_in(bank, motion)
    check("and ends the task from either", not task(bank.officer, first))
    pay(bank, first, "204800", "2026-11-09")
    review(bank, first)
    check("the case is not paid while one loan's payment awaits its reviewer",
          "已结清" not in question(bank.officer, first), question(bank.officer, first))
    review(bank, second)
    check("but afterwards", "已结清" in task(bank.officer, first)["says"])


def check_ledger(bank, unenforced, came_paid, suit):
    pay(bank, unenforced, "5000")
    check("neither a case without an enforcement has the task, nor one that came paid",
          not task(bank.officer, unenforced) and not task(bank.officer, came_paid))
    sheet = bank.upload([case(11, ENFORCED | ZERO, 余额基准日="2026-11-15")])
    sheet.preview()
    sheet.carry_out(bank.reviewer)
    check("a later balance of zero has", task(bank.officer, suit), question(bank.officer, suit))


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LedgerBank(chain)
        small, listed, ended, collected, agreed, first, second, *of_ledger = bank.import_cases(
            case(1, ENFORCED), case(2, ENFORCED | FROZEN), case(3, ENFORCED | NO_ASSETS),
            case(4, ENFORCED), case(5, ENFORCED), case(8, ENFORCED),
            case(8, ENFORCED, 合同编号="AJ-8B"), case(9, JUDGED), case(10, ENFORCED | ZERO),
            case(11, ENFORCED))
        check_threshold(bank, small)
        check_payment_before_auction(bank, listed)
        check_end_for_lack_of_assets(bank, ended, collected)
        check_agreement(bank, agreed)
        check_case_with_two_loans(bank, first, second)
        check_ledger(bank, *of_ledger)
    check.finish()


if __name__ == "__main__":
    main()
