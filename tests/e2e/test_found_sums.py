#!/usr/bin/env python3
"""Loans are sued on their books, from filing to the enforcement application. The judge finds
another balance, deducts repayments in his own words or in the draft, or grants the claim.
All people are invented."""
import json
import re
from datetime import date
from decimal import Decimal
from functools import partial
from time import time as unix_time
from types import SimpleNamespace

from support.bank.case_commands import CaseCommands
from support.bank.staff_forms import repayment
from support.consortium import Checks, Consortium
from support.court.docket_form import enter_step, send_step
from support.court.judgment_files import remove_draft_marks
from support.court.judgment_pdfs import text_to_pdf
from support.defendant_portal import DefendantPortal
from support.loans.scripted_loan import PASSWORD
from support.suits import motions
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.imported_suits import ImportedSuits
from support.suits.operative_forms import (JudgeForm, OfficerForm, adopt_court_part,
                                           answer_deduction)
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date, simulated_unix_time

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import NUMBERS, address
from parties import OWNER

check = Checks()
FILED, HEARD, ENFORCED = date(2026, 3, 19), date(2026, 4, 14), date(2026, 6, 1)
OMITTED = {"on": "2026-01-12", "amount": "20000.00"}
PAID, OTHER = {"on": "2026-03-25", "amount": "5000.00"}, {"on": "2026-03-20", "amount": "644.00"}
REASON = "被告提交的转账凭证足以证明该笔还款，原告的账面漏记"
FOUND = {"result": "partly", "text": REASON, "balance_on": "2026-03-15", "principal": "130000",
         "interest": "8037"}
OWN_ORDER = ("一、被告{name}于本判决生效之日起十日内向原告偿还借款本金{principal}元"
             "及截至{day}的利息{interest}元，此后的罚息按年利率10.8%计算至实际清偿之日止；\n"
             "二、驳回原告的其他诉讼请求。\n案件受理费1000元，由被告{name}负担。\n")

# By hand, at 10.8 % on 360 days. Interest runs up to the day before, and the time to pay ends on
# 05-11, since 05-10 is a Sunday. Delay interest of 0.0175 % a day runs on the principal for the 21
# days from 05-12 to 06-01.
# 130,000 bears 39.00 a day: 29 days from 03-16 to 04-13, and 77 to 05-31.
DISPUTED_SUMS = (138037 + 29 * 39, 138037 + 77 * 39 + Decimal("22.75") * 21)
# 85,000 bears 25.50 a day: 44 days from 03-01 to 04-13, and 92 to 05-31.
# The deducted 5,000 bears 1.50 a day until it is paid: 24 days from 03-01 to 03-24.
DEDUCTED_SUMS = (90766 + 36, 89644 + 36 + 92 * Decimal("25.50") + Decimal("312.38"))


def row(contract, borrower, day, principal, interest):
    return {"协议号": contract, "借据号": f"J-{contract}", "用信主体": borrower,
            "证件号": NUMBERS[borrower], "联系地址": address(borrower), "网点": "青棠支行",
            "签约日": "2024-09-10", "投放（万元）": "20", "授信额度": "200000",
            "额度起始日": "2024-09-10", "额度到期日": "2025-09-10", "起息日": "2024-09-10",
            "止息日": "2025-09-10", "执行利率": "7.2%", "逾期加收比例": "50%",
            "偿还方式": "等额本息", "主担保方式": "信用", "数据日期": day, "结欠本金": principal,
            "表内外挂账": interest, "合同模板": TEMPLATES[OWNER][0], "合同版本": TEMPLATE_VERSION}


ROWS = [row("XD-911", "邵听澜", "2026-03-15", "150000.00", "8415.00"),
        *(row(contract, name, "2026-02-28", "90000.00", "4644.00")
          for contract, name in (("XD-912", "岑望舒"), ("XD-913", "闻竹君"), ("XD-914", "晏清和"),
                                 ("XD-915", "阮青川"), ("XD-916", "蔺远山"), ("XD-917", "祝南枝"),
                                 ("XD-918", "佟见微")))]


def has_all(what, text, *words, without=()):
    wrong = [one for one in words if one not in text] + [one for one in without if one in text]
    check(what, not wrong, (wrong, text))


class Suit:
    def __init__(self, life, portal, loan):
        self.life, self.portal, self.loan = life, portal, loan
        self.reference = life.file(life.draft(loan))
        self.case, self.judged = f"cases/ccb.sd/{self.reference}", f"suits/{self.reference}/judged"
        life.accept(self.reference, HEARD)
        self.place = life.places(self.reference)[1]
        enter_step(life.clerk, self.case, {"code": "served", "party": self.place, "way": "post"})
        self.phone = DefendantPhone(SimpleNamespace(config=life.world.bank), life.world.port,
                                    loan["证件号"])
        life.people.append(self.phone)
        self.find = partial(life.find, self.reference)

    def repay(self, on, amount, **split):
        return self.life.officer.ask(f"loans/{self.life.find_loan(self.loan)}/events",
                                     repayment(self.loan["借据号"], on, amount) | split)

    def hear(self):
        for issue in self.life.contest(self.reference)["issues"]:
            if issue["is_open"]:
                self.find("save", issue=issue["key"], result="proved", text="已核对")
        self.life.hear(self.reference)

    def draft(self):
        return self.life.judgment(self.reference)

    def seal(self, text):
        enter_step(self.life.judge, self.case, {"code": "decision", "result": "judgment"},
                   ("判决书.pdf", text_to_pdf(text)))
        for place in self.life.places(self.reference):
            enter_step(self.life.clerk, self.case, {"code": "decision_served", "party": place})
        return JudgeForm(self.life.judge, self.case)

    def seal_own_order(self, principal, day, interest):
        name = self.loan["用信主体"]
        number = self.life.clerk.ask(self.case)["case_number"]
        return self.seal(f"民事判决书\n{number}\n判决如下：\n"
                         + OWN_ORDER.format(name=name, principal=principal, day=day,
                                            interest=interest)
                         + "如不服本判决，可以在判决书送达之日起十五日内提起上诉。")

    def operative_entries(self):
        _, status = CaseCommands(self.life.chain).ask("officer", "status", password=PASSWORD)
        return [one for suit in status["suits"] for filing in suit["filings"]
                if filing["reference"] == self.reference
                for one in filing["status"]["docket"] if one["code"] == "operative"]

    def sent_part(self):
        [entry] = until(self.operative_entries)
        path = f"filings/ccb.sd/{self.reference}/files/{entry['files'][0]['sm3']}"
        return json.loads(self.life.judge.ask(path))

    def offered(self, key):
        return [act for stage in self.life.officer.ask(self.judged).get("stages", [])
                for act in stage["acts"] if act["key"] == key]

    def form_with_paper(self):
        """A form during whose opening the paper arrives is out of date."""
        open_form = partial(OfficerForm, self.life.officer, self.reference)
        until(open_form, lambda form: "paper" in form.page)
        return open_form()

    def adopt(self, typed=None):
        adopt_court_part(self.life.officer, self.reference, typed)

    def recorded(self, count=1):
        rows = until(lambda: self.life.contest(self.reference)["recorded_repayments"],
                     lambda rows: len(rows) == count)
        return sorted(rows, key=lambda one: one["on"])

    def debt(self):
        return self.life.debt(self.reference)

    def owed(self):
        """Returns the sums at the bank and on the phone, each None if none is shown."""
        self.life.submit()
        on_phone = until(self.phone.suit_status, lambda status: status and status["judged"])["owed"]
        return tuple(one and Decimal(one) for one in (self.debt().get("owed", {}).get("total"),
                                                      on_phone and on_phone["today"]))

    def on_party_page(self):
        self.portal.ahead_s = simulated_unix_time() - int(unix_time())
        visitor = self.portal.sign_in_defendant(self.life.clerk.ask(self.case)["case_number"],
                                                self.loan["证件号"])
        return visitor.get("suit")[1]["served"]["judgment"]["operative"]

    def take_effect(self):
        enter_step(self.life.judge, self.case, {"code": "effective"})
        until(self.debt, lambda debt: debt.get("pay_by"))

    def application(self):
        officer, reviewer = self.life.bank_staff()
        motion = motions.approve(officer, reviewer,
                                 motions.draft(officer, self.reference, "enforcement"))
        paper = self.life.officer.ask(f"{motions.motion_api_path(motion)}/papers/1")
        return "".join(pdf_text(paper).split())


def contest_balance(suit):
    clerk = suit.life.clerk
    path = f"{suit.case}/defendants/{suit.place}"
    paper = clerk.ask(path, {"act": "answer", "on": str(FILED), "answer": {"rows": {
        "D8": {"agrees": False, "text": "另还过一笔", "paid": [OMITTED]}}}},
                      "paper/1", ("答辩状.pdf", text_to_pdf("答辩状")))["paper"]
    clerk.ask(path, {"act": "forward", "paper": paper})
    check("the clerk sees the claim", suit.life.checks(suit.reference)["本金和利息"]["filed"]
          == "158415.00")


def check_draft_with_gaps(suit):
    judge, named = suit.life.judge, {"organisation": "ccb.sd", "reference": suit.reference}
    state = judge.ask(f"{suit.case}/judgment")
    check("only the sums are missing", state["has_gaps"] and not state["is_ready"], state)
    has_all("the draft leaves them open, and has all the rest", suit.draft(),
            "【请补充】判决金额", "被告邵听澜", "另于2026年1月12日还款20,000.00元", REASON,
            "账面尚欠本金150,000.00元", "偿还借款本金【请补充】元", "加倍支付", "由【请补充】负担",
            "驳回原告", "如不服本判决", without=["偿还借款本金150", "不足以否定", "1970", "附表"])
    for more in ({}, {"signing": {"on": str(HEARD), "clerk": "安然"}}):
        status, answer = judge.send("judgments/drafts", {"cases": [named], **more})
        check("a batch does not take it", status == 409 and "单独生成" in answer["detail"], answer)
    check("nor offers it", "draft" not in judge.ask(f"{suit.case}/sitting"))
    status, answer = send_step(judge, suit.case, {"code": "decision", "result": "judgment"},
                               ("判决书.pdf", text_to_pdf(re.sub(r"草\s*稿", "", suit.draft()))))
    check("and its gaps keep it from the docket", status == 400 and "请补充" in str(answer), answer)


def find_balance(suit):
    page = suit.life.contest(suit.reference)
    check("the finding on the sum offers the balance", page["topic-6"]["books"]
          == {"on": "2026-03-15", "principal": "150000.00", "interest": "8415.00"}, page["topic-6"])
    for wrong, words in (({"interest": ""}, "均须填写"), ({"balance_on": ""}, "余额日"),
                         ({"result": "proved"}, "不能同时调整"), ({"text": ""}, "理由"),
                         ({"principal": "150000.01"}, "多于账面的 150,000.00 元"),
                         ({"interest": "8415.01"}, "“利息”多于账面")):
        status, answer = suit.life.judge.send(f"{suit.case}/findings",
                                              {"act": "save", "issue": "topic-6", **FOUND, **wrong})
        check(f"a finding is refused: {words}", status == 400 and words in str(answer), answer)
    page = suit.find("save", issue="topic-6", **FOUND)
    fee = page["award"]["result"]["fee"]
    check("the judge sees his sums, and the fee in their proportion",
          page["award"]["result"]["parts"]["total"] == "138037.00"
          and Decimal(fee["defendants"]) == round(Decimal(fee["total"]) * 138037 / 158415, 2), page)
    text = suit.draft()
    has_all("the draft starts from them, and gives his reason", text,
            f"关于欠款金额的问题。{REASON}",
            "本院认定，截至2026年3月15日，借款人实际尚欠本金130,000.00元、利息8,037.00元",
            "偿还借款本金130,000.00元，并支付截至2026年3月15日的利息8,037.00元",
            "以本金130,000.00元为基数、按年利率10.8%", "已计入认定的余额",
            without=["不足以否定", "未经复算", "判决金额", "账面余额是否已计入"])
    return suit.seal(remove_draft_marks(text))


def try_disputed_suit(suit):
    suit.find("save", issue="topic-5", result="partly", text=REASON, repayments=[OMITTED])
    suit.repay(OMITTED["on"], OMITTED["amount"])  # The bank admits it, but keeps its balance.
    until(lambda: suit.life.contest(suit.reference)["recorded_repayments"])
    suit.hear()
    check_draft_with_gaps(suit)
    form = find_balance(suit)
    form.submit(only_typed=True)
    suit.adopt()
    check("clerk and defendant see the judged sum", suit.on_party_page()["total"]
          == suit.life.clerk.ask(suit.case)["operative"]["confirmed"]["total"] == "138037.00")
    check("bank and phone add the interest since", suit.owed() == (DISPUTED_SUMS[0],) * 2,
          suit.owed())
    check("the part says that no principal is left open", suit.sent_part()["not_due"] == "0.00")
    check("and the cut is no full win", suit.debt()["is_less"])


def check_scan_of_draft_with_gaps(suit):
    suit.find("save", issue="topic-5", result="partly", text=REASON, repayments=[OMITTED])
    suit.hear()
    page = suit.find("save", issue="topic-6", **FOUND | {"balance_on": "2026-02-28",
                                                         "principal": "0", "interest": "0"})
    check("a balance of nothing dismisses the claim", page["award"]["result"]["parts"]["total"]
          == "0.00" and re.search("判决如下：\n驳回原告.*的诉讼请求", suit.draft()), suit.draft())
    suit.find("save", issue="topic-6", result="partly", text=REASON)
    form = suit.seal("已签章")
    check("the claim does not stand in for a draft without sums",
          "statement" not in form.beside and "principal" not in form.offered, form.page)


def check_lists(suit, total, deducted, declined=None):
    """The earlier platform shows no lists."""
    views = suit.life.judge.ask(suit.case)["operative"]["confirmed"], suit.on_party_page()
    check(f"judge and defendant see {total}", all(one["total"] == total for one in views), views)
    check("with the same repayments as the bank, and no cut-off day", all(
        (one.get("repayments"), one.get("declined")) == (deducted, declined)
        and "deducted_until" not in one for one in (*views, suit.sent_part())), views)


def check_later_repayment_at_bank(suit, total):
    """The part lists a repayment after the sums' day, which the bank must not deduct again."""
    check("the part is complete", suit.sent_part()["all_repayments"])
    suit.adopt()
    check(f"bank and phone show {total} without a question",
          suit.owed() == (total,) * 2 and not suit.offered("deducted"), suit.debt())


def check_adopted_repayment_travels(suit):
    suit.find("adopt", keys=[suit.recorded()[0]["key"]])
    suit.hear()
    form = suit.seal_own_order("85000", "2026年2月28日", "4644")
    check("the judge's finding answers for him, and no field names a day",
          form.page["deduction"]["fields"][0]["known"] == "与认定相同"
          and "还款扣减截止日" not in str(form.fields), form.page)
    form.submit({"deduction": ""}, only_typed=True)
    check_lists(suit, "89644.00", [PAID])
    check_later_repayment_at_bank(suit, DEDUCTED_SUMS[0])


def check_declined_repayment_is_not_swallowed(suit):
    """The judge cuts the interest by just as much as the repayment that he declines."""
    earlier, later = suit.recorded(2)
    suit.find("decline", keys=[earlier["key"]], text="系归还另一笔借款")
    suit.find("adopt", keys=[later["key"]])
    suit.hear()
    suit.seal_own_order("85000", "2026年2月28日", "4000").submit({})
    check_lists(suit, "89000.00", [PAID], [OTHER])
    check_later_repayment_at_bank(suit, DEDUCTED_SUMS[0] - 2 * 644)
    page = str(suit.life.officer.ask(suit.judged))
    check("only one is marked as the judgment's",
          page.count("（判项已扣除）") == page.count("从判项金额中扣除") == 1, page)
    check("the bank says that it demands less than the judgment", "少于判决" in page)


def check_question(form):
    question = form.page["deduction"]
    check("the judge is asked about a repayment without a ruling, and nothing is preselected",
          "2026年3月25日 5,000.00 元" in question["says"]
          and not question["fields"][0].get("known"), question)
    singly = {"deduction": "其他情形，逐笔填写", "payment.1": "已扣除"}
    for typed, status, words in (({"deduction": ""}, 400, "已扣除的还款"),
                                 (singly | {"payment.1": ""}, 400, "5,000.00"),
                                 (singly | {"unlisted": "2026-03-25 5000"}, 400, "已经列出"),
                                 ({"asked": "0"}, 409, "有变化")):
        answer = form.send(typed)
        check(f"it is refused: {words}", answer[0] == status and words in str(answer), answer)
    check("sums that repeat the claim raise no question",
          not form.deduction(form.filled({"principal": "90000", "interest": "4644"})))


def answer_for_unruled_repayment(suit):
    """The earlier platform does not ask the judge, so the officer answers."""
    suit.recorded()
    suit.hear()
    form = suit.seal_own_order("85000", "2026年2月28日", "4000")
    answer = {"deduction": "只扣除了上列还款"}
    check_question(form)
    form.submit(answer)
    check_lists(suit, "89000.00", [PAID])
    check_later_repayment_at_bank(suit, DEDUCTED_SUMS[0] - 644)


def check_one_payment_under_two_days(suit):
    proved, keys = PAID | {"on": "2026-03-24"}, [suit.recorded()[0]["key"]]
    suit.find("adopt", keys=keys)
    suit.hear()
    suit.find("save", issue="topic-5", result="partly", text=REASON, repayments=[proved])
    [booked] = suit.find("adopt", keys=keys)["recorded_repayments"]
    check("the judge is asked whether two near payments are one, and gets no draft until then",
          (booked["ruling"], booked["may_be"]) == ("open", proved)
          and not suit.life.judge.ask(f"{suit.case}/judgment")["is_ready"], booked)
    both = suit.find("adopt", keys=keys, is_separate=True)["award"]["result"]["parts"]["total"]
    one = suit.find("decline", keys=keys, text="同一笔")["award"]["result"]["parts"]["total"]
    check("only two payments are deducted twice", 4900 < Decimal(one) - Decimal(both) <= 5000,
          (one, both))
    form = suit.seal(remove_draft_marks(suit.draft()))
    check("the draft's sums raise no question", "deduction" not in form.page, form.page)
    form.submit(only_typed=True)
    check_lists(suit, one, [proved])
    suit.adopt()
    check("the bank does not deduct its booking again", suit.owed() == (None, None), suit.debt())
    answer_deduction(suit.life.officer, suit.reference, "即2026年3月24日")
    check("but links it to the court's line",
          Decimal(one) < suit.owed()[0] < Decimal(one) + 21 * 27, suit.debt())


def judge_proved_repayment(suit):
    suit.find("save", issue="topic-5", result="partly", text=REASON, repayments=[OMITTED])
    suit.hear()
    suit.seal_own_order("70000", "2026年2月28日", "4644").submit()
    suit.adopt()


def check_proved_repayment_booked_later(suit):
    suit.repay("2025-06-10", "28000.00")  # The claim's balance allows for it.
    suit.repay("2026-05-19", "300.00")
    answer_deduction(suit.life.officer, suit.reference, "未扣除")
    before = suit.owed()
    check("another repayment leaves the sum running", all(before), suit.debt())
    for part in ("15000.00", "5000.00"):
        suit.repay("2026-05-20", part)
    check("a proved repayment that is booked under a later day is not deducted again",
          suit.owed() == (None, None), suit.debt())
    answer_deduction(suit.life.officer, suit.reference, "即", "即")
    check("also after the officer has linked it", suit.owed() == before, suit.debt())


def check_full_win(suit):
    suit.hear()
    page = suit.find("save", issue="topic-6", result="partly", text=REASON)
    check("a doubted balance without a figure is not awarded whole",
          "未调减" in page["award"].get("no_sum", ""), page["award"])
    suit.find("save", issue="topic-6", result="proved", text="已核对")
    suit.seal("已签章")
    officer = suit.life.officer
    until(lambda: suit.offered("judgment"))
    suit.form_with_paper().submit({
        "principal": "90000", "interest": "4644", "penalty": "0",
        "compound": "0", "costs": "0", "fee": "0", "counted_until": "2026-02-28", "days": "10",
        "runs": "按合同罚息利率，不计复利", "liable.1": "还款"})
    has_all("no compound interest was claimed, so none is lost", str(officer.ask(suit.judged)),
            "全部支持", without=["部分支持", "'is_less': True"])


def check_application(suit, principal, total):
    suit.life.submit()
    check(f"bank and phone show {total}", suit.owed() == (total,) * 2, suit.debt())
    has_all("and the application asks for that", suit.application(), f"本金{principal}元",
            f"{total:,.2f}元")


def main():
    set_simulated_date(FILED)
    with Consortium() as chain:
        portal = DefendantPortal(chain)
        life = ImportedSuits(chain, FILED)
        life.import_sheets({"不良清单": ROWS})
        disputed, adopted, unruled, won, scanned, declined, proved, redated = [
            Suit(life, portal, loan) for loan in ROWS]
        contest_balance(disputed)

        life.go_to(HEARD)
        declined.repay(OTHER["on"], OTHER["amount"])
        for suit in (adopted, unruled, declined, redated):
            suit.repay(PAID["on"], PAID["amount"])
        try_disputed_suit(disputed)
        check_declined_repayment_is_not_swallowed(declined)
        check_adopted_repayment_travels(adopted)
        check_scan_of_draft_with_gaps(scanned)
        answer_for_unruled_repayment(unruled)
        check_one_payment_under_two_days(redated)
        check_full_win(won)
        judge_proved_repayment(proved)

        life.go_to(ENFORCED)
        corrected = row("XD-911", "邵听澜", "2026-05-31", "130000.00", "11040.00")
        life.import_sheets({"不良清单": [corrected]}, with_scans=False)
        disputed.take_effect()
        check_application(disputed, "130,000.00", DISPUTED_SUMS[1])
        for suit, cut in (unruled, 644), (adopted, 0):
            suit.take_effect()
            check_application(suit, "85,000.00", DEDUCTED_SUMS[1] - cut)
        check_proved_repayment_booked_later(proved)
    check.finish()


if __name__ == "__main__":
    main()
