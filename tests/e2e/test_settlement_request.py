#!/usr/bin/env python3
"""A request for a 调解书, from the bank's form through the defendants' replies and the judge's
action to the instalments on all sides. Another's 调解书 comes on paper. All people are invented."""
import json
from contextlib import suppress
from unittest.mock import patch

from support.bank.case_commands import PASSWORDS
from support.bank.staff_forms import progress_entry
from support.case_system_events import report_case_event
from support.consortium import Checks, Consortium
from support.court.court_client import PDF, FilingClient, SigningKey, evidence_item, filing_document
from support.court.court_services import file_and_accept_suits, filing_statuses
from support.court.docket_form import enter_step
from support.court.judgment_files import docx_paragraphs, draft_to_pdf, prefilled_values
from support.court.judgment_pdfs import remove_draft_marks, text_to_pdf
from support.defendant_portal import DefendantClient
from support.loans.guaranteed_loan import GUARANTOR, PART, push_guaranteed_loan
from support.loans.scripted_loan import CourtStaffClient
from support.suits import motions
from support.suits.operative_forms import (JudgeForm, MediationForm, OfficerForm, adopt_court_part,
                                           answer_deduction)
from support.suits.settlements import LoanToSettle, SettlementSetup, pdf_text
from support.waiting import until
from support.year.simulation import append_lines, set_simulated_date, simulated_unix_time

LAWYER = "379999198704120115"
TRANSCRIPT = ("笔录.pdf", PDF + b"%transcript")
NEXT = ("2026-01-20", PART)
check = Checks()


class Suit:
    """A registered suit whose borrower is served and has agreed to a plan."""

    def __init__(self, w, loan, court, **plan):
        self.w, self.loan, self.reference, self.court = w, loan, loan.suit, court
        self.path, self.case = f"suits/{loan.suit}", f"cases/ccb.sd/{loan.suit}"
        self.clerk, self.judge = (
            CourtStaffClient(w.court_port, w.platform, role + loan.suit[-1], role, court)
            for role in ("clerk", "judge"))
        self.sign_in()
        self.numbers = {party["place"]: party["number"]
                        for party in self.clerk.ask(f"{self.case}/defendants")["parties"]}
        self.borrower, self.guarantor = min(self.numbers), max(self.numbers)
        self.enter("served", party=self.borrower)
        until(loan.phone.suit_status)
        self.agree(**plan)

    def sign_in(self):
        for person in (self.clerk, self.judge):
            person.sign_in()
        port = self.w.courts.pages_port
        self.officer, self.reviewer = (motions.BankStaffClient(port, name, PASSWORDS[name])
                                       for name in ("yu", "feng"))

    def agree(self, **plan):
        self.loan.act(self.loan.phone, "propose", **self.loan.instalment_plan(**plan))
        self.loan.act(self.w.reviewer, "agree")

    def enter(self, code, paper=None, **members):
        enter_step(self.judge, self.case, {"code": code, **members}, paper)

    def request(self, liability="连带责任"):
        return motions.file(self.officer, self.reviewer, self.reference, "settlement",
                            **{f"liable.{self.guarantor}": liability})

    def offer(self):
        offers = self.officer.must_send(f"{self.path}/motions")["offers"]
        return next(offer for offer in offers if offer["kind"] == "settlement")

    def panel(self):
        return self.judge.ask(self.case)["settlement"]

    def tasks(self):
        return json.dumps(self.judge.ask("cases"), ensure_ascii=False)

    def visitor(self, place, **agent):
        case_number = self.clerk.ask(self.case)["case_number"]
        code = self.clerk.ask(f"{self.case}/defendants/{place}",
                              {"act": "hand_out", **agent})["code"]
        visitor = DefendantClient(self.w.court_port + 1)
        visitor.start_session(case_number=case_number, code=code,
                              number=LAWYER if agent else self.numbers[place])
        return visitor

    def is_refusal_told(self):
        return "settlement_declined" in self.loan.officer_todos()

    def form(self):
        return MediationForm(self.judge, self.case).page

    def draft(self, answers):
        return MediationForm(self.judge, self.case).draft(answers)

    def issue(self, answers, pdf=None):
        paper = pdf or draft_to_pdf(self.draft(answers))
        return MediationForm(self.judge, self.case, paper).send(answers, only_typed=True)

    def codes(self):
        return [entry["code"] for entry in self.judge.ask(self.case)["docket"]]

    def at_bank(self):
        return self.officer.must_send(f"{self.path}/judged")

    def accept(self):
        adopt_court_part(self.officer, self.reference)

    def wait_for_bank(self):
        version = self.judge.ask(self.case)["version"]
        until(lambda: filing_statuses(self.w.desk)[self.reference]["version"] >= version)


def reply(visitor, motion, agrees, **more):
    return visitor.submit("settlement_reply", request=motion["reference"], agrees=agrees, **more)


def check_on_paper(s):
    motion = s.request()
    places = s.judge.ask(f"{s.case}/defendants")["parties"]
    days = f"{s.path}/days"

    def sign(party):
        s.officer.must_send(days, progress_entry({
            "event": "settlement_served", "on": s.w.date_in_days(0), "suit": s.reference,
            "party": party, "reason": "邮寄送达"}))
        return {row["code"] for row in s.officer.must_send(days)["rows"]}

    check("the event is among the likely ones",
          "settlement_served" in s.officer.must_send(days)["possible"], motion)
    rows = sign("本行")
    stages = s.officer.must_send(f"{s.path}/judged")["stages"]
    acts = {act["key"] for stage in stages for act in stage["acts"]}
    check("收到调解书 leads to 登记调解书, with no appeal and no effect yet",
          "settlement" in acts and not acts & {"judgment", "appeal"}
          and not rows & {"appeal", "enforce"}, (acts, rows))
    until(lambda: {"part_due", "effect_due"} <= set(s.loan.officer_todos()))
    check("the phone has no 调解书 that he has not signed for",
          not s.loan.phone.ask(s.path)["standing"]["has_decision"])
    for party in places:
        rows = sign(party["name"])
    until(lambda: "effect_due" not in s.loan.officer_todos())
    standing = s.loan.phone.ask(s.path)["standing"]
    check("the last signature puts it in force, and the phone names no day before the terms",
          "enforce" in rows and not rows & {"appeal", "trial"} and standing["stage"] == "mediated"
          and standing["has_decision"] and not standing["last_days"], (rows, standing))
    last = next(e for e in s.officer.must_send(days)["entered"] if places[-1]["name"] in str(e))
    s.officer.must_send(days, {"act": "take_back", "record": last["record"], "reason": "登记有误"})
    check("a signature that is taken back ends the effect",
          "enforce" not in {row["code"] for row in s.officer.must_send(days)["rows"]})


def check_filing_api(s, filer):
    filer.put(PDF)
    row, debtor = {"on": s.w.date_in_days(9),
                   "amount": "1.00"}, {"party": s.borrower, "part": "debtor"}
    plan = {"agreed_on": s.w.date_in_days(0), "counted_until": s.w.date_in_days(0), "agreement": 90,
            "instalments": [row], "on_default": "all_due",
            "liable": [debtor, {"party": s.guarantor, "part": "none"}]}
    line = {"reference": "X", "kind": "settlement", "court": s.court, "about": s.reference,
            "documents": [filing_document("settlement_request", PDF)],
            "evidence": [evidence_item(90, PDF)]}
    for pointers, wrong in (
            ([], {}), (["liable"], {"liable": [debtor]}), (["agreement"], {"agreement": 1}),
            (["liable/0/party", "liable/0/part", "liable"],
             {"liable": [{"party": 1, "part": "x"}]}),
            (["on_default", "instalments/0/amount", "instalments/1/on", "agreed_on"],
             {"on_default": "x", "instalments": [{**row, "amount": "0.00"}, row],
              "agreed_on": s.w.date_in_days(1)}),
            (["principal"], {"principal": "1.01"})):
        [result] = filer.check({**line, "settlement": {**plan, **wrong}})
        found = {e["pointer"] for e in result.get("errors", []) if e["hinders"] == "receipt"}
        check(f"the filing API names {pointers}",
              found == {f"/settlement/{pointer}" for pointer in pointers}, result)


def check_request(s):
    form = {field["key"]: field for field in s.offer()["act"]["fields"]}
    refusal = s.officer.send(f"{s.path}/motions", {"act": "draft", "kind": "settlement"})
    check("the officer must choose what becomes of the guarantor",
          "known" not in form[f"liable.{s.guarantor}"] and refusal[0] == 400, refusal)
    stale = motions.draft(s.officer, s.reference, "settlement",
                          **{f"liable.{s.guarantor}": "不承担责任"})
    s.agree(first="2345.67")
    check("a release is pointed out, and another plan outdates the draft",
          "放弃对" in str(stale["notices"])
          and "和解方案" in s.officer.must_send(motions.motion_api_path(stale))["outdated"], stale)
    motions.act(s.officer, stale, "drop", reason="方案已变")
    motion = s.request()
    panel = until(s.panel, lambda shown: shown["comparison"] != "unchecked")
    check("the judge has the plan, who is liable, the verified agreement and a task",
          panel["plan"]["instalments"][0] == {"on": s.w.date_in_days(10), "amount": "2345.67"}
          and [p["part"] for p in panel["parties"]] == ["debtor", "joint"]
          and panel["comparison"] == "matches" and "尚未同意" in s.tasks(), panel)
    letter = pdf_text(s.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1"))
    check("the letter has the same terms",
          "承担连带责任" in letter and "一并到期" in letter, letter)
    until(lambda: s.loan.phone.ask(s.path).get("awaits_reply"))
    return motion


def check_replies(s, motion):
    borrower, guarantor = s.visitor(s.borrower), s.visitor(s.guarantor)
    check("an unserved defendant sees no plan and cannot reply",
          "settlement" not in guarantor.get("suit")[1] and reply(guarantor, motion, True)[0] == 409)
    s.enter("served", party=s.guarantor)
    shown = guarantor.get("suit")[1]["settlement"]
    check("a served one reads the plan and opens the agreement", shown["plan"] == s.panel()["plan"]
          and "2345.67" in pdf_text(guarantor.get(f"suit/papers/{shown['agreement']['sm3']}")[1])
          and guarantor.get("suit/case.html")[0] == 200, shown)
    check("a consent takes no condition", [reply(guarantor, motion, agrees, text="但我不担保")[0]
                                           for agrees in (True, "yes")] == [400, 400])
    paper = reply(borrower, motion, True, instalments=[], is_in_court=True)[1]
    signed = pdf_text(borrower.get(f"papers/{paper['number']}/file")[1])
    check("he signs the plan itself, and a repeat gives the same receipt",
          "2,345.67元" in signed and "同意上述方案☑" in signed
          and "is_in_court" not in paper["content"]
          and reply(borrower, motion, True)[1]["receipt"] == paper["receipt"], signed)
    reply(guarantor, motion, False, text="不愿再担保")
    until(s.is_refusal_told)
    check("a refusal releases nobody, and both the bank and the judge hear of it",
          s.panel()["parties"][1]["part"] == "joint" and "不同意调解方案" in s.tasks()
          and until(lambda: "不愿再担保" in str(s.officer.must_send(f"{s.path}/timeline")))
          and "不愿再担保" not in str(borrower.get("suit")) + str(borrower.get("others")))
    entered = {"act": "settlement_reply", "request": motion["reference"], "agrees": True,
               "is_in_court": True, "on": s.w.date_in_days(0)}
    s.clerk.ask(f"{s.case}/defendants/{s.guarantor}", entered, "paper/1")
    until(lambda: not s.is_refusal_told())
    check("he changes his mind in court", s.panel()["parties"][1]["reply"]["way"] == "hearing"
          and "均已同意" in s.tasks())
    s.clerk.ask(f"{s.case}/defendants/{s.borrower}", {
        "act": "appoint", "name": "顾明", "number": LAWYER, "relation": "律师",
        "until": s.w.date_in_days(90), "powers": "general"})
    second = CourtStaffClient(s.w.court_port, s.w.platform, "second", "clerk", s.court)
    second.sign_in()
    second.ask(f"{s.case}/defendants/{s.borrower}", {"act": "allow", "agent": 1})
    check("an agent needs special powers",
          reply(s.visitor(s.borrower, agent=1), motion, False)[0] == 403)
    return borrower


def check_new_requests(s, first, borrower):
    enter_step(s.clerk, s.case, {"code": "settlement_consent"}, TRANSCRIPT)
    check("the plaintiff's consent in court has its transcript", s.panel()["consent"]["sm3"])
    second = s.request("不承担责任")
    replaced = motions.wait(s.officer, first, lambda m: m["state"] == "replaced")
    panel = s.panel()
    check("a new request replaces the first, with its replies and the consent",
          not any("reply" in p for p in panel["parties"]) and "consent" not in panel
          and reply(borrower, first, True)[0] == 409 and not replaced["defects"]
          and "stopped" not in s.loan.officer_todos(), (panel, replaced))
    acts = f"filings/ccb.sd/{second['reference']}/acts"
    refusal = {"act": "refuse", "text": "方案损害他人权益"}
    check("only a judge declines to mediate, and he needs a reason but no ruling", [
        who.send(acts, body)[0] for who, body in (
            (s.clerk, refusal), (s.judge, {"act": "refuse"}), (s.judge, refusal))
    ] == [403, 400, 200])
    refused = motions.wait(s.officer, second, lambda m: m["state"] == "refused")
    check("all sides learn that", refused["note"] == refusal["text"] and "调解" not in s.tasks()
          and borrower.get("suit")[1]["settlement"]["stage"] == "declined"
          and reply(borrower, second, True)[0] == 409, s.tasks())
    s.loan.pay("45.67", occurred_at=f"{s.w.date_in_days(-1)} 09:00:00")
    third = s.request()
    check("a payment that the offer did not know of is taken off the first instalment",
          s.panel()["plan"]["instalments"][0]["amount"] == "2300.00", s.panel())
    return third


def check_backing_out(s, motion, borrower):
    with suppress(ConnectionError):  # Courts makes the case system drop some of its answers.
        report_case_event(s.w.courts.case_port, s.judge.ask(s.case)["case_number"], "裁判",
                          kind="民事调解书")
    until(lambda: "decision" in s.codes())
    known = JudgeForm(s.judge, s.case).offered
    check("a 调解书 that the case system reports gets the plan in 确认判项, and binds nobody yet",
          known["instalments"].startswith(f"{s.w.date_in_days(10)} 2300.00\n")
          and not [key for key in known if key.startswith("liable")], known)
    s.enter("decision_served", party=s.borrower)
    code = reply(borrower, motion, False)[0]
    for place in (1, s.guarantor):
        s.enter("decision_served", party=place)
    until(s.is_refusal_told)
    page = s.judge.ask(s.case)
    check("he backs out before the last signature, and the 调解书 does not take effect", code == 200
          and "反悔" in page["heading"] and not page["decision"]["can_confirm"], page["heading"])
    JudgeForm(s.judge, s.case).submit({
        "instalments": known["instalments"].replace(s.w.date_in_days(10), s.w.date_in_days(17)),
        f"liable.{s.borrower}": "还款", f"liable.{s.guarantor}": "连带责任", "delay": "照计",
        "reason": "代班"})
    held_back = borrower.get("suit")[1]["served"]["judgment"]
    reply(borrower, motion, True)
    check("its terms are shown only while nobody has backed out", not page["operative"]["is_due"]
          and "operative" not in held_back
          and "operative" in borrower.get("suit")[1]["served"]["judgment"], held_back)
    check("once it is in force he cannot", s.judge.ask(s.case)["decision"]["can_confirm"]
          and reply(borrower, motion, False)[0] == 409
          and "settlement" not in borrower.get("suit")[1])
    until(lambda: s.loan.phone.ask("home")["loans"][0]["pay"], lambda pay: pay["kind"] == "unknown")
    s.accept()
    act = answer_deduction(s.reviewer, s.loan.suit, "已扣除")
    check("a reviewer answers for a late payment of the claim's last day", "45.67" in act["says"])
    pay = s.loan.phone.ask("home")["loans"][0]["pay"]
    check("the phone names a deferred instalment only once the officer has accepted it",
          (pay["by"], pay["amount"]) == (s.w.date_in_days(17), "2300.00"), pay)
    s.loan.pay("100.00")
    until(lambda: "stopped" in s.at_bank()["debt"])
    answer_deduction(s.officer, s.loan.suit, "未扣除")
    pay = until(lambda: s.loan.phone.ask("home")["loans"][0]["pay"],
                lambda later: later["amount"] not in (None, pay["amount"]))
    check("a payment later on the offer's day counts once towards the first instalment",
          known["counted_until"] == s.w.date_in_days(-1) and pay["amount"] == "2200.00",
          (known, pay))


def request_without_plan(s, filer):
    """The filing API allows that. It replaces the bank's own request."""
    filer.put(PDF)
    [result] = filer.post({"reference": "NO-PLAN", "kind": "settlement", "court": s.court,
                           "about": s.reference,
                           "documents": [filing_document("settlement_request", PDF)]})
    check("a request needs no plan", result["result"] == "received" and "plan" not in s.panel(),
          result)


def check_typed_terms(s):
    """The request has no plan, and the parties agree on other terms in court."""
    form = s.form()
    answers = {**prefilled_values(form), "principal": "80000", "interest": "1500.5", "penalty": "0",
               "compound": "0", "costs": "0", "fee": "600", "fee_to_bank": "600",
               "runs": "按另定的年利率", "periods": "本金 合同 合同 LPR的1.5倍",
               "delay": "不计，另有违约责任",
               "late_sum": "3000", "late_rate": "日万分之五", "other": "原告<解除>保全{court}",
               **{f"liable.{place}": "还款" for place in s.numbers},
               "consent": "原告已当庭同意，记入笔录", "reason": "代班",
               "effect": "各方已在笔录上签名，本院确认后即生效"}
    s.w.check_refused("terms need a time to pay",
                      s.judge.send(f"{s.case}/mediation/draft", answers), 400, "履行天数")
    answers["days"] = "30"
    s.w.check_refused("without a plan the judge says how the plaintiff has consented",
                      s.issue({**answers, "consent": ""}, PDF), 400, "原告的意见")
    text = "".join(docx_paragraphs(s.draft(answers)))
    done, page = s.issue(answers | {"sentence.1": "harmless"}), s.judge.ask(s.case)
    check("typed terms pass the comparison, and take effect at once if the parties agree so",
          done == (200, {"is_compared": True}) and page["decision"]["stage"] == "confirmed"
          and page["decision"]["pay_until"] == s.w.date_in_days(30) and "经本院主持调解" in text
          and answers["other"] in text and "没有可预填" in str(form["warnings"]), (done, text))


def check_all_sides(s, step, visitors):
    """The borrower's phone and the bank give the first instalment, and nobody asks for more."""
    s.wait_for_bank()
    borrower, guarantor = (phone.ask("home")["loans"][0]
                           for phone in (s.loan.phone, *s.loan.guarantors))
    pay = borrower["pay"] or {}
    served = [visitor.get("suit")[1]["served"] for visitor in visitors]
    days = {day["last"] for one in served for day in one["last_days"] if day["code"] == "perform"}
    days |= {one.get("judgment", {}).get("pay_by") for one in served}
    days |= {day["last"] for phone in (s.loan.phone, *s.loan.guarantors)
             for day in phone.ask(s.path)["standing"]["last_days"] if day["code"] == "perform"}
    check(f"{step}: the phones and /party ask for nothing but the next instalment",
          (pay.get("by"), pay.get("amount")) == NEXT and guarantor["pay"] is None
          and days <= {None, NEXT[0]}, (borrower, guarantor, days))

    def instalments_due():
        return [(duty["on"], duty.get("amount")) for duty in s.loan.officer_todos().values()
                if "instalment" in duty["code"]]

    until(instalments_due, lambda found: found == [NEXT])
    return served


def check_issuing(s, motion, visitors):
    """Returns the answers of the form once both defendants have confirmed."""
    reply(visitors[0], motion, True)
    early = MediationForm(s.judge, s.case)
    form = early.page
    check("the judge is warned of a silent guarantor, who is not preselected",
          "周建尚未同意" in str(form["warnings"])
          and f"liable.{s.guarantor}" not in prefilled_values(form)
          and prefilled_values(form)[f"liable.{s.borrower}"] == "还款", form)
    reply(visitors[1], motion, True)
    check_all_sides(s, "confirmed", visitors)
    answers = {**prefilled_values(s.form()), "reason": "代班"}
    check("the plan fills in the form, with half the fee", not s.form()["warnings"] and [
        answers[key] for key in ("principal", "fee", "counted_until", f"liable.{s.guarantor}")
    ] == ["100000.00", "1156.26", "2026-01-11", "连带责任"], answers)
    before, freed = s.codes(), {**answers, f"liable.{s.guarantor}": "不承担责任"}
    s.w.check_refused("a clerk issues nothing", s.clerk.send(f"{s.case}/mediation"), 403, "")
    early.paper = draft_to_pdf(s.draft(answers))
    s.w.check_refused("a reply that the judge has not seen stops him",
                      early.send(answers, only_typed=True), 409, "已有变更")
    s.w.check_refused("other terms need the plaintiff's consent", s.issue(freed), 409,
                      "原告当庭同意")
    check("their draft says so", "尚未登记原告的同意" in str(docx_paragraphs(s.draft(freed))))
    drafted = "\n".join(docx_paragraphs(s.draft(answers)))
    check("only the guarantor gets recourse", drafted.count("有权向借款人追偿") == 1, drafted)
    edited = text_to_pdf(remove_draft_marks(drafted).replace("1月20日", "1月21日"))
    s.w.check_refused("an edited day is noticed", s.issue(answers, edited), 400, "与文书不同")
    seen = MediationForm(s.judge, s.case, edited).questions(answers)
    check("and marked", [(one["field"], "1月21日" in one["says"]) for one in seen["reasons"]]
          == [("instalments", True)], seen)
    s.w.check_refused("a day before the suit is refused",
                      s.issue({**answers, "on": s.w.date_in_days(-1)}), 400, "早于收件日期")
    check("a refusal enters nothing", s.codes() == before, s.codes())
    second = MediationForm(s.judge, s.case, PDF)
    done = s.issue(answers)
    check("the unedited draft becomes the decision, the granted request and the terms",
          done == (200, {"is_compared": True}) and s.codes() == [*before, "decision", "operative"]
          and s.judge.ask(s.case)["requests"][0]["state"] == "accepted", (done, s.codes()))
    s.w.check_refused("there is no second one", second.send(answers, only_typed=True), 409,
                      "已有裁判")
    return answers


def check_void(s, motion, visitors):
    """The officer accepts the terms early, and the guarantor backs out before he signs."""
    s.accept()
    check_all_sides(s, "accepted before anybody has signed", visitors)
    s.enter("decision_served", party=s.borrower)
    check_all_sides(s, "the borrower has signed", visitors)
    reply(visitors[1], motion, False)
    served = check_all_sides(s, "the guarantor has backed out", visitors)
    until(s.is_refusal_told)
    stages = [one["stage"] for one in (*served, s.loan.phone.ask(s.path)["standing"])]
    check("no page treats the 调解书 as holding", "mediated" not in stages
          and s.loan.settlement_terms()["state"] == "agreed" and not s.at_bank()["stages"]
          and not {"part_due", "effect_due"} & set(s.loan.officer_todos()),
          (stages, s.loan.officer_todos()))
    s.enter("struck", entry=s.codes().index("decision") + 1, text="担保人反悔")
    check_all_sides(s, "struck", visitors)
    check("the judge can issue it again, and is warned", "周建不同意" in str(s.form()["warnings"]))
    reply(visitors[1], motion, True)


def check_example(s):
    """The plan of 12 January becomes a 调解书, for which the last party signs on 15 January."""
    s.enter("served", party=s.guarantor)
    visitors = [s.visitor(place) for place in (s.borrower, s.guarantor)]
    check_all_sides(s, "agreed", visitors)
    motion = s.request()
    check_all_sides(s, "requested", visitors)
    answers = check_issuing(s, motion, visitors)
    check_all_sides(s, "issued", visitors)
    check_void(s, motion, visitors)
    assert s.issue({**answers, "fee": "1000.00"})[0] == 200
    check("a signature for the first paper does not count for the second",
          "judgment" not in visitors[0].get("suit")[1]["served"])
    for place in (1, s.borrower):
        s.enter("decision_served", party=place)
    check_all_sides(s, "issued again", visitors)
    s.w.restart_days_later(3)
    s.w.courts.start("court")
    s.sign_in()
    for phone in (s.loan.phone, *s.loan.guarantors):
        phone.sign_in()
    visitors = [s.visitor(place) for place in (s.borrower, s.guarantor)]
    s.enter("decision_served", party=s.guarantor)
    check_all_sides(s, "signed by all", visitors)
    s.accept()
    check_all_sides(s, "accepted", visitors)
    s.enter("effective")
    served = check_all_sides(s, "in force", visitors)
    page, debt = s.judge.ask(s.case), s.at_bank()["debt"]
    shown = [one["judgment"]["operative"]["next"] for one in served]
    shown += [page["operative"]["confirmed"]["next"],
              s.loan.guarantors[0].ask("home")["loans"][0]["instalments"][0]]
    check("it is in force on 15 January, and every side gives the same next instalment",
          {(one["on"], one["amount"]) for one in shown} == {NEXT} and debt["pay_by"] == NEXT[0]
          and page["decision"]["force_on"] == debt["effective_on"] == "2026-01-15", (shown, debt))
    fees = [one["judgment"].get("court_fee") for one in served]
    fees += [phone.ask("home")["loans"][0].get("court_fee")
             for phone in (s.loan.phone, *s.loan.guarantors)]
    check("the phones and /party give the fee, its day and its payee",
          fees == 4 * [{"payee": "court", "amount": "1000.00", "days": 7, "by": "2026-01-22"}],
          fees)
    late = s.visitor(s.guarantor)
    check("a new code still opens the case, but nothing can be handed in",
          late.get("suit")[1]["served"]["judgment"] == served[1]["judgment"]
          and late.submit("answer", answer={"remarks": "不同意"})[0] == 409)


def check_split(s):
    """The plan counts 24 days of default at 5.4 %, three more than the complaint."""
    def split(form):
        return [prefilled_values(form)[key] for key in ("interest", "penalty", "compound")]

    s.request()
    form = s.form()
    check("the court counts each kind of interest up to the plan's day",
          split(form) == ["310.00", "360.00", "1.12"] and "倒推" not in str(form["warnings"]),
          (split(form), form["warnings"]))
    s.enter("decision", text_to_pdf("调解"), result="mediation")
    s.enter("decision_served", party=1)
    s.wait_for_bank()
    form = OfficerForm(s.officer, s.reference, "settlement").page
    check("and so does the bank", split(form) == ["310.00", "360.00", "1.12"], split(form))


def main():
    set_simulated_date("2026-01-12")
    with Consortium() as chain:
        key = SigningKey(chain.folder / "filer.pem", "ccb.sd")
        append_lines(chain.chain / "court-high/platform.yaml", f"  - key: {key.vkey}")
        w = SettlementSetup(chain, check)
        loans = [LoanToSettle(w, place) for place in range(2)]
        for n, guarantor in enumerate((GUARANTOR, {**GUARANTOR, "id_number": LAWYER})):
            pushed = push_guaranteed_loan(chain.api_port, n, f"JJ-{n + 1}", guarantor)
            w.parties = [{"合同编号": pushed.no, "证件号码": number}
                         for number in (pushed.who, guarantor["id_number"])]
            loans.append(LoanToSettle(w, 0))
        filed = file_and_accept_suits(w.desk, w.courts, [loan.suit for loan in loans])
        plans = [{"first": "1234.56"}, {"first": "1234.56"}, {"ahead": 8}]
        online, on_paper, example = (Suit(w, loan, filed[loan.suit]["court"], **plan)
                                     for loan, plan in zip(loans[:3], plans, strict=True))
        check_on_paper(on_paper)
        with patch("time.time", return_value=simulated_unix_time()):
            filer = FilingClient(chain.base_port + 5, key)
            request_without_plan(on_paper, filer)
            check_filing_api(online, filer)
        check_typed_terms(on_paper)
        first = check_request(online)
        borrower = check_replies(online, first)
        check_backing_out(online, check_new_requests(online, first, borrower), borrower)
        check_example(example)
        for person in (w.reviewer, loans[3].phone):
            person.sign_in()
        check_split(Suit(w, loans[3], filed[loans[3].suit]["court"], ahead=8))
    check.finish()


if __name__ == "__main__":
    main()
