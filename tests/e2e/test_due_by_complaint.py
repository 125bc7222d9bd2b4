#!/usr/bin/env python3
"""100,000.00 run until 2026-09-08, and interest is unpaid since October. The complaint of 03-19
declares the loan due, and is served on 04-02. From then on every sum must equal that of a twin loan
whose notice arrived on 04-02. All people are invented."""
import json
import subprocess
from datetime import date, datetime, time, timedelta
from time import time as unix_time
from types import SimpleNamespace

from support.bank.staff_forms import progress_entry
from support.consortium import PROGRAM, Checks, Consortium
from support.court.docket_form import enter_step
from support.court.judgment_files import prefilled_values
from support.court.judgment_pdfs import docx_paragraphs, text_to_pdf
from support.defendant_portal import DefendantPortal
from support.loans.scripted_loan import ScriptedLoan
from support.suits import motions
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.lived_suit import JUDGE, Life, accelerate
from support.suits.operative_forms import OfficerForm
from support.waiting import until
from support.year.simulation import set_simulated_date, simulated_unix_time

from interest import BULLET
from loan_life import draw

check = Checks()
FILED, SERVED, HEARD = date(2026, 3, 19), date(2026, 4, 2), date(2026, 4, 27)
UNKNOWN = "送达借款人的日期尚未登记"


class Loan(ScriptedLoan):
    lacks_facts = False

    def __init__(self, number, signed_on=date(2025, 9, 8), months=12):
        super().__init__(number, signed_on, months, {"mode": "joint", "months": 6})

    def choose_amount_and_method(self, _rng):
        return {"amount_fen": 10_000_000, "method": BULLET}


def make_loans():
    same = [Loan(number) for number in range(1, 5)]
    for loan in same:
        loan.pay(date(2025, 9, 21), sum(loan.note.due(date(2025, 9, 21))))
    # The first drawdown has expired and the second has not. The borrower refuses the letter.
    mixed = Loan(5, date(2025, 1, 6), 24)
    mixed.pay(date(2025, 12, 8), sum(mixed.note.due(date(2025, 12, 8))) + 1_000_000)
    mixed.note_number, mixed.note = draw(mixed.rng, mixed.loan, mixed.diary, 2, 600_000,
                                         datetime.combine(date(2025, 12, 9), time(10)))
    accelerate(mixed, date(2026, 3, 2))
    mixed.diary.events[-1].values.update(delivery="拒收")
    return *same, mixed


class Desk:
    """One loan at the bank."""

    def __init__(self, life, loan):
        self.life, self.loan, self.ask, self.suit = life, loan, life.officer.ask, None
        found = until(lambda: self.ask("loans/find", {"text": loan.loan.number})["loans"])
        self.id = found[0]["id"]

    def owed(self):
        return self.ask(f"loans/{self.id}/records")["loan"]["owed"]

    def guarantee_starts(self):
        return [row["from"] for row in self.ask(f"suits/{self.id}/days")["rows"]
                if row["code"] == "guarantee"]

    def enter(self, event, on, **more):
        return self.ask(f"suits/{self.suit}/days", progress_entry({
            "event": event, "on": str(on), "suit": self.suit, "reason": "法院告知",
            **more}), "proof/1")

    def file_at_counter(self):
        self.life.reviewer.ask(f"suits/{self.suit}/review",
                               {"act": "approve", "version": 1, "confirm": True})
        self.enter("filed", FILED)

    def letter(self, kind):
        written = self.ask("notices/write", {"loans": [self.id], "kind": kind})
        return json.dumps(self.ask(f"notices/{written['letters'][0]['number']}")
                          if written["letters"] else written, ensure_ascii=False)


def print_paper(suit, kind):
    return subprocess.run([PROGRAM, "papers", kind], input=json.dumps(suit), text=True,
                          capture_output=True, check=True).stdout


def draft_all(life, online, others):
    ask = life.officer.ask
    listed = until(lambda: ask("suits")["loans"], lambda loans: len(loans) == 5)
    check("the list offers the remedy", all(row.get("may_declare_due") for row in listed), listed)
    stopped = ask(f"suits/{online.id}/draft", {"decisions": {}})
    check("nothing is declared unasked", stopped["outcome"] == "stopped", stopped)
    stop = next(one for one in ask(f"suits/{online.id}")["now"]["demands"]
                if one["code"] == "not_due")
    act = next(one for one in stop["acts"] if one["name"] == "以起诉状宣布提前到期")
    ask(f"suits/{online.id}/answers", {**prefilled_values(act), **act["with"], "act": act["key"]})
    online.suit = ask(f"suits/{online.id}/draft", {"decisions": {}})["reference"]
    drafts = ask("drafts", {"loans": [one.id for one in others],
                            "decisions": {"not_due": "通知无法送达"}})["drafts"]
    check("many loans are drafted at once", all(d["outcome"] == "drafted" for d in drafts), drafts)
    for one in others:
        one.suit = next(d["reference"] for d in drafts if d["id"] == one.id)


def read_complaints(life, online, mixed):
    page = life.reviewer.ask(f"suits/{online.suit}")
    result, text = page["suit"]["result"], print_paper(page["suit"], "complaint")
    check("the reviewer is told", "declares_due" in {f["code"] for f in page["findings"]}, page)
    check("it claims all principal and no penalty interest so far",
          (result["principal"], result["penalty"]) == ("100000.00", "0.00")
          and "以本起诉状宣布尚未到期的借款本金100,000.00元提前到期" in text
          and "之日前按年利率4.35%计算的利息" in text and "起按年利率6.525%计算的罚息" in text
          and "借款于2026年9月8日到期" not in text, text)
    suit = life.reviewer.ask(f"suits/{mixed.suit}")["suit"]
    text = print_paper(suit, "complaint")
    check("of two drawdowns only the unexpired one is declared due",
          [note.get("due_by_complaint") for note in suit["notes"]] == [None, True]
          and "本金96,205.42元（其中尚未到期的6,000.00元" in text and "已于2026年1月6日到期" in text
          and "以已到期的本金90,205.42元为基数" in text, text)


def term_and_sum(life, suit):
    page = life.judge.ask(f"cases/ccb.sd/{suit}/contest")
    return next(one for one in page["issues"] if one["key"] == "topic-3"), page["sum"]["result"]


def file_online(life, online):
    life.file(online.suit)
    checks = life.clerk.ask(f"filings/ccb.sd/{online.suit}")["checks"]
    rows = {row["what"]: row["result"] for row in checks}
    check("the court gets the same sums and the clause, and looks for no notice",
          rows["本金"] == rows["期内利息"] == rows["提前到期条款（以起诉状宣布）"] == "matches"
          and "提前到期通知的送达" not in rows and "differs" not in rows.values(), checks)
    life.clerk.ask(f"filings/ccb.sd/{online.suit}/acts", {"act": "accept"})
    until(lambda: life.clerk.ask("counts")["approved"] == 0)
    for step in ({"code": "assigned", "judge": JUDGE}, {"code": "fee_paid"},
                 {"code": "hearing", "on": str(HEARD), "time": "09:00", "room": "第一法庭"}):
        enter_step(life.clerk, f"cases/ccb.sd/{online.suit}", step)


def serve_online(life, online, twin, unserved):
    case = f"cases/ccb.sd/{online.suit}"
    borrower, guarantor = life.places(online.suit)[1:]

    def serve(place, on):
        enter_step(life.clerk, case,
                   {"code": "served", "party": place, "way": "post", "on": str(on)})

    serve(guarantor, date(2026, 3, 25))
    term, _ = term_and_sum(life, online.suit)
    check("service on the guarantor makes nothing due", "尚未送达借款人" in term["remark"], term)
    serve(borrower, date(2026, 3, 26))
    until(lambda: online.owed()["total"] != unserved)
    enter_step(life.clerk, case,
               {"code": "struck", "text": "日期登记有误",
                "entry": len(life.clerk.ask(case)["docket"])})
    check("a struck service has no effect", until(lambda: online.owed()["total"] == unserved))
    serve(borrower, SERVED)
    check("the bank's debt is the twin's", until(lambda: online.owed() == twin.owed()),
          (online.owed(), twin.owed()))
    term, award = term_and_sum(life, online.suit)
    check("the judge is proposed the day of service, and the twin's debt through it",
          term.get("proposal") == "proved"
          and award["accelerated_on"] == award["until"] == str(SERVED)
          and award["found"]["total"] == twin.owed()["total"], (term, award))


def ask_borrower(life, portal, online):
    portal.ahead_s = simulated_unix_time() - int(unix_time())
    party = online.loan.loan.party
    number = life.clerk.ask(f"cases/ccb.sd/{online.suit}")["case_number"]
    visitor = portal.sign_in_defendant(number, party.id_number, [party.enterprise.credit_code])
    asked = visitor.get("suit/questions")[1]["questions"]
    check("the borrower is asked about the declaration, and about no notice",
          "notice" not in {q["subject"] for q in asked}
          and any("从借款人收到起诉状那天起" in q["claim"] for q in asked), asked)


def serve_at_counter(counter, twin, unserved):
    counter.enter("served", SERVED, party=counter.loan.loan.party.name)
    check("a service entered by hand acts alike", counter.owed() == twin.owed()
          and counter.guarantee_starts() == twin.guarantee_starts() == [str(SERVED)],
          (counter.owed(), twin.owed(), counter.guarantee_starts()))
    check("and the sum differs from that at the contract's rate", twin.owed()["total"] != unserved)


def sue_again(life, mixed):
    mixed.enter("served", SERVED, party=mixed.loan.loan.party.name)
    mixed.enter("withdrawn", life.today)
    life.reviewer.ask(f"suits/{mixed.suit}/review",
                      {"act": "drop", "version": 1, "reason": "已撤诉"})
    draft = mixed.ask(f"suits/{mixed.id}/draft", {"decisions": {}})
    check("a withdrawal after service leaves the loan due", draft["outcome"] == "drafted"
          and "due_by_service" in {f["code"] for f in draft["findings"]}, draft)
    text = print_paper(mixed.ask(f"suits/{draft['reference']}")["suit"], "complaint")
    check("and the next complaint says why", "起诉状副本已于2026年4月2日送达借款人" in text
          and "以本起诉状" not in text and "尚欠本金96,205.42元为基数" in text, text)


def compare_after_repayment(life, online, twin):
    twins_phone = DefendantPhone(SimpleNamespace(config=life.world.bank), life.world.port,
                                 (twin.loan.loan.party.person or twin.loan.loan.party).id_number)
    own, other = life.phone.ask(f"loans/{online.id}"), twins_phone.ask(f"loans/{twin.id}")
    check("the debts stay equal after a repayment", online.owed() == twin.owed(), online.owed())
    check("so do the phones", own["is_called"] and own["owed"] == other["owed"]
          and own["plan"] == other["plan"], (own, other))
    check("a letter demands that sum",
          f"{float(twin.owed()['total']):,.2f}" in online.letter("demand")
          and "2026年4月2日提前到期" in online.letter("guarantor")
          and "本金已全部到期" in online.letter("call"))


def amend_and_decide(life, online, twin):
    officer, reviewer = (SimpleNamespace(must_send=one.ask)
                         for one in (life.officer, life.reviewer))
    case, total = f"cases/ccb.sd/{online.suit}", twin.owed()["total"]
    motions.file(officer, reviewer, online.suit, "amendment")
    [motion] = life.judge.ask(case)["requests"]
    life.judge.send_request("POST", f"rulings?organisation=ccb.sd&reference={motion['reference']}"
                            f"&act=grant&version={motion['version']}",
                            text_to_pdf("准许原告变更诉讼请求。"), "application/pdf")
    term, award = until(lambda: term_and_sum(life, online.suit),
                        lambda found: found[1]["until"] == str(HEARD - timedelta(1)))
    rows = {row["result"] for row in life.clerk.ask(f"filings/ccb.sd/{online.suit}")["checks"]}
    check("an amendment claims the twin's debt, and the court agrees", "differs" not in rows
          and award["found"]["total"] == total and term.get("proposal") == "proved", (term, award))
    life.decide(online.suit)
    text = "".join(docx_paragraphs(life.judge.ask(f"{case}/judgment.docx")))
    check("the judgment says how the loan fell due", "通知于" not in text and
          "原告以起诉状宣布借款提前到期，起诉状副本于2026年4月2日送达借款人。"
          "借款于2026年4月2日提前到期" in text, text)
    check("and awards that debt", life.debt(online.suit)["given"]["total"] == total,
          life.debt(online.suit))


def grant_at_counter(counter):
    by_contract = counter.owed()["total"]
    counter.enter("decided", HEARD, days="10")
    OfficerForm(counter.life.officer, counter.suit).submit(is_stated=True)
    debt = counter.ask(f"suits/{counter.suit}/judged")["debt"]
    check("a claim granted in full has the complaint's sums, and its calculation runs on",
          debt["given"]["total"] == debt["asked"]["total"] and debt["owed"]["total"] == by_contract,
          (by_contract, debt))
    dated = f"本金 合同 合同 4.35%\n本金 {SERVED} 合同 6.525%"
    totals = [grant_as_filed(counter, periods) for periods in ("本金 合同 合同 合同", dated)]
    check("the contract's rate lasts until service, also after sums that end before it",
          totals[0] == totals[1], totals)
    for start, is_less in (SERVED, False), (HEARD, True):
        grant_as_filed(counter, f"本金 合同 合同 4.35%\n本金 {start} 合同 6.525%\n"
                                f"利息 {FILED} 合同 6.525%")
        debt = counter.ask(f"suits/{counter.suit}/judged")["debt"]
        check(f"the penalty rate from {start} is {'a partial' if is_less else 'a full'} win",
              debt["is_less"] == is_less, debt)


def grant_as_filed(counter, periods):
    """Corrects the orders to the complaint's sums with these periods, and returns the debt."""
    route = f"suits/{counter.suit}/judged"
    asked = counter.ask(route)["debt"]["asked"]
    OfficerForm(counter.life.officer, counter.suit).submit({
        **{key: asked[key] for key in ("interest", "penalty", "compound", "counted_until")},
        "runs": "按另定的年利率", "periods": periods})
    return counter.ask(route)["debt"]["owed"]["total"]


def main():
    set_simulated_date(FILED - timedelta(1))
    with Consortium() as chain:
        first, *rest = make_loans()
        portal = DefendantPortal(chain)
        life = Life(chain, first, others=rest, notified_on=None, today=FILED)
        online, twin, counter, withdrawn, mixed = (Desk(life, loan) for loan in life.loans)
        draft_all(life, online, [counter, withdrawn, mixed])
        read_complaints(life, online, mixed)
        file_online(life, online)
        for one in (counter, withdrawn, mixed):
            one.file_at_counter()
        for one in (online, counter):
            check("while the day is unknown, the debt says so and the guarantee runs from filing",
                  UNKNOWN in one.owed()["says"] and one.guarantee_starts() == [str(FILED)],
                  (one.owed(), one.guarantee_starts()))

        accelerate(twin.loan, SERVED)
        life.go_to(SERVED + timedelta(1))
        unserved = online.owed()["total"]
        withdrawn.enter("withdrawn", SERVED - timedelta(1))
        withdrawn.enter("served", SERVED, party=withdrawn.loan.loan.party.name)
        check("a suit that ends before service has made nothing due",
              withdrawn.owed()["total"] == unserved and UNKNOWN not in withdrawn.owed()["says"]
              and withdrawn.guarantee_starts() == ["2026-09-08"], withdrawn.owed())
        before = life.phone.ask(f"settlements/{online.id}")
        serve_online(life, online, twin, unserved)
        after = life.phone.ask(f"settlements/{online.id}")
        check("the phone's plan names the principal as not yet due, until the service",
              [one.get("principal_not_due") for one in (before, after)] == ["100000.00", None],
              (before, after))
        ask_borrower(life, portal, online)
        serve_at_counter(counter, twin, unserved)
        sue_again(life, mixed)

        for one in (online, twin):
            one.loan.note.accelerate(SERVED)
            one.loan.pay(date(2026, 4, 10), 3_000_000)
        life.go_to(HEARD)
        compare_after_repayment(life, online, twin)
        amend_and_decide(life, online, twin)
        grant_at_counter(counter)
    check.finish()


if __name__ == "__main__":
    main()
