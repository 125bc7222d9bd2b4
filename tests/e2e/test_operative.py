#!/usr/bin/env python3
"""The operative part goes from the judge to the bank and the defendants: of a judgment that the
case system reports, and of a 调解书 that follows a repayment plan. All people are invented."""
import json
from contextlib import suppress
from decimal import Decimal
from textwrap import wrap
from types import SimpleNamespace

from support import schemas
from support.case_system_events import report_case_event
from support.consortium import Checks, Consortium
from support.court.court_services import file_and_accept_suits, filing_statuses
from support.court.docket_form import enter_step
from support.court.judgment_files import make_court_pdf
from support.defendant_portal import DefendantClient
from support.loans.scripted_loan import CourtStaffClient
from support.suits.operative_forms import JudgeForm, OfficerForm, adopt_court_part
from support.suits.settlements import LoanToSettle, SettlementSetup
from support.waiting import is_listening, settle, until

check = Checks()
SUMS = ("principal", "interest", "penalty", "compound", "costs", "fee")
DUE = "判项待确认"


def faults_of(file):
    return schemas.api("filing").value_faults({"$ref": "#/components/schemas/Operative"}, file)


class Suit:
    """A registered suit whose defendants are served."""

    def __init__(self, w, loan, status, staff):
        self.w, self.loan, self.number = w, loan, status["case_number"]
        self.clerk, self.judge = staff
        self.case = f"cases/ccb.sd/{loan.suit}"
        self.form = f"{self.case}/operative"
        self.places = [party["place"] for party in self.page()["parties"][1:]]
        for place in self.places:
            self.enter("served", party=place)

    def page(self):
        return self.judge.ask(self.case)

    def enter(self, code, pdf=None, **members):
        return enter_step(self.judge, self.case, {"code": code, **members}, pdf)

    def strike(self, code):
        place = max(i for i, entry in enumerate(self.page()["docket"], 1)
                    if entry["code"] == code and entry.get("can_strike"))
        self.enter("struck", entry=place, text="登记有误")

    def is_listed(self):
        return any(DUE in row["next"] and row["reference"] == self.loan.suit
                   for row in self.judge.ask("cases")["decide"]["rows"])

    def visitor(self, place):
        code = self.clerk.ask(f"{self.case}/defendants/{place}", {"act": "hand_out"})["code"]
        visitor = DefendantClient(self.w.court_port + 1)
        parties = self.judge.ask(f"{self.case}/defendants")["parties"]
        number = next(party["number"] for party in parties if party["place"] == place)
        visitor.start_session(case_number=self.number, number=number, code=code)
        return lambda: visitor.get("suit")[1]["served"]

    def stage(self):
        return self.w.officer.ask(f"suits/{self.loan.suit}/judged")["stages"][-1]

    def offered(self, state):
        return until(lambda: self.w.officer.ask(f"suits/{self.loan.suit}/judged")["stages"],
                     lambda stages: stages and stages[-1]["state"] == state)[-1]

    def at_court(self):
        return JudgeForm(self.judge, self.case)

    def at_bank(self):
        return OfficerForm(self.w.officer, self.loan.suit)

    def accept(self):
        adopt_court_part(self.w.officer, self.loan.suit)

    def sent_file(self):
        entry = [e for e in filing_statuses(self.w.desk)[self.loan.suit]["docket"]
                 if e["code"] == "operative"][-1]
        path = f"filings/ccb.sd/{self.loan.suit}/files/{entry['files'][0]['sm3']}"
        return json.loads(self.judge.ask(path))


def confirm_judgment(s):
    """Returns the answers that the paper bears out."""
    s.w.check_refused("no operative part before a decision", s.judge.send(s.form), 409,
                      "尚无判决书")
    with suppress(ConnectionError):  # Courts makes the case system drop some of its answers.
        report_case_event(s.w.courts.case_port, s.number, "裁判", kind="民事判决书")
    until(s.is_listed)
    form = s.at_court()
    answers = form.offered | {f"liable.{place}": "不承担责任" for place in s.places[1:]}
    check("the claim fills in the form, and no guarantor is preselected",
          form.offered[f"liable.{s.places[0]}"] == "还款" and len(s.places) == 2
          and f"liable.{s.places[1]}" not in form.offered, form.page)
    s.w.check_refused("a clerk confirms nothing", s.clerk.send(s.form, answers), 403, "")
    s.enter("decision", result="judgment", pdf=make_court_pdf(["判决如下：", "照数还钱。"]))
    s.w.check_refused("orders in the judge's own words need an answer",
                      s.at_court().send(answers, only_typed=True), 400, "未读出的第 1 句")
    lines = wrap(s.at_court().printed_orders(answers), 40)
    s.strike("decision")
    s.enter("decision", result="judgment", pdf=make_court_pdf(
        ["本院认为，原告的请求成立。判决如下：", *lines[:2]], lines[2:]))
    s.w.check_refused("an outdated version is refused", form.send(answers), 409, "已有变更")
    form = s.at_court()
    check("the liability that the draft lacks is read from the paper",
          form.offered[f"liable.{s.places[1]}"] == "不承担责任")
    wrong = form.send(answers | {"penalty": "x", "periods": "本金 合同 合同 36%"})
    check("each wrong field is named", wrong[0] == 400 and "“罚息”" in wrong[1]["detail"]
          and "“计息分段”" in wrong[1]["detail"], wrong)
    s.w.check_refused("a figure that the paper lacks is refused",
                      form.send(answers | {"costs": "12.34"}, only_typed=True), 400, "与文书不同")
    for nothing in ("", None):
        s.w.check_refused("an empty day base has no default",
                          form.send(answers | {"day_base": nothing}, only_typed=True), 400,
                          "一年的计息天数")
    done = form.submit(answers, only_typed=True)
    check("the confirmed case leaves 待处理", done["is_compared"] and not s.is_listed(), done)
    return answers


def check_bank(s, answers):
    s.offered("法院判项待采用")
    sent = s.sent_file()
    check("the file is as the filing API describes it", not faults_of(sent), faults_of(sent))
    debt = s.w.officer.ask(f"suits/{s.loan.suit}/judged")["debt"]
    check("the bank counts nothing by itself", "owed" not in debt and not debt["is_entered"], debt)
    task = until(lambda: s.loan.officer_todos().get("part_due"))
    paper = until(lambda: s.stage().get("paper")).removeprefix("/api/")
    check("the task opens the form, beside the pages of the PDF",
          "enter=judgment" in json.dumps(task)
          and s.w.officer.ask(f"{paper}?view=facts")["pages"] == 2
          and s.w.officer.ask(f"{paper}?view=page&page=2").startswith(b"\xff\xd8"), task)
    s.accept()
    debt = s.w.officer.ask(f"suits/{s.loan.suit}/judged")["debt"]
    check("one click enters it, without the fee that goes to the court",
          debt["given"]["principal"] == sent["principal"] and debt["given"]["fee"] == "0.00"
          and [one["part"] for one in debt["liable"]] == ["debtor", "none"], debt)
    until(lambda: "part_due" not in s.loan.officer_todos())
    changed = answers | {"costs": "12.34"}
    s.w.check_refused("a replacement needs a reason", s.at_court().send(changed | {"reason": ""}),
                      400, "更正理由")
    s.at_court().submit(changed)
    until(lambda: "part_due" in s.loan.officer_todos())
    s.offered("法院判项有变更")
    s.at_bank().submit({"costs": "0"})
    review = until(lambda: [d for d in s.w.reviewer.todo_items() if d["code"] == "part_review"])
    check("a replacement reopens the task, and a remaining difference goes to the reviewer",
          "法院为 12.34 元" in str(review) and s.sent_file()["compared"] is False, review)
    asks = s.w.reviewer.ask(f"suits/{s.loan.suit}/days")["asks"]
    verify = next(act for ask in asks for act in ask["acts"] if act["key"] == "verify")
    s.w.reviewer.ask(f"suits/{s.loan.suit}/days", {**verify["with"], "act": "verify"})
    until(lambda: all(d["code"] != "part_review" for d in s.w.reviewer.todo_items()))


def check_defendants(s):
    borrower, guarantor = (s.visitor(place) for place in s.places)
    check("nobody reads the sums before service", "judgment" not in borrower(), borrower())
    s.enter("decision_served", party=s.places[0])
    check("he reads the data that the judge has explained, and that they were only checked",
          borrower()["judgment"]["operative"]["check_label"] == "已人工核对", borrower())
    s.strike("operative")
    check("striking the replacement brings the first one back",
          s.page()["operative"]["confirmed"]["is_compared"], s.page()["operative"])
    judgment = borrower()["judgment"]
    check("the served defendant reads them, with the PDF and only his own liability",
          [one["part"] for one in judgment["operative"]["liable"]] == ["debtor"] and judgment["sm3"]
          and judgment["operative"]["check_label"] == "与文书主文一致"
          and "reason" not in judgment["operative"] and "judgment" not in guarantor(), judgment)
    s.enter("decision_served", party=s.places[1])
    s.enter("effective", on=s.w.date_in_days(0), text="各方放弃上诉")
    check("the days of the operative part give the last day, and a freed defendant has none",
          borrower()["judgment"]["pay_by"] == s.page()["decision"]["pay_until"] >= s.w.date_in_days(
              10) and "pay_by" not in guarantor()["judgment"]
          and all(day["code"] != "perform" for day in guarantor()["last_days"]), guarantor())
    s.strike("decision")
    s.enter("decision", result="judgment", pdf=make_court_pdf(["判决如下：驳回原告的诉讼请求。"]))
    check("a struck decision takes its operative part and services along", s.is_listed()
          and "judgment" not in borrower()
          and not s.at_court().page["is_replacing"], s.page()["docket"])


def check_periods(s):
    """The paper names no sum of interest and leaves its rates to the contract."""
    route = f"suits/{s.loan.suit}/judged"
    with suppress(ConnectionError):
        report_case_event(s.w.courts.case_port, s.number, "裁判", kind="民事判决书")
    until(s.is_listed)
    s.at_court().submit({
        "interest": "0", "penalty": "0", "compound": "0", "counted_until": "",
        "periods": "本金 合同 合同 合同", f"liable.{s.places[1]}": "不承担责任"})
    s.offered("法院判项待采用")
    sent = s.sent_file()
    check("the file has the periods, under a type of their own",
          sent["type"] == "guzheng/operative/v4" and not faults_of(sent), sent)
    later = s.page()["operative"]["confirmed"]["later_interest"]
    check("the court's page words them",
          later["periods"] == ["自欠付之日起，以未还本金为基数，按合同约定的利率"], later)
    s.accept()
    debt = s.w.officer.ask(route)["debt"]
    check("the bank calculates the interest and does not call it awarded",
          debt["given"]["interest"] == "0.00" and Decimal(debt["owed"]["interest"])
          >= Decimal(debt["asked"]["interest"]) + Decimal(debt["asked"]["penalty"]) > 0
          and "与法院的判项不同" not in str(s.stage()), debt)
    s.w.check_refused("a part of the principal within the term of instalments has no contract rate",
                      s.at_bank().send({"periods": "本金 合同 1000 合同"}), 400, "分期到期")


def check_settlement(s):
    w, borrower = s.w, s.visitor(s.places[0])
    s.loan.pay("70.00")
    s.loan.act(s.loan.phone, "propose", **s.loan.instalment_plan())
    plan = s.loan.act(w.reviewer, "agree")["agreed"]["plan"]["instalments"]
    s.loan.pay("30.00")
    plan[0]["amount"] = str(Decimal(plan[0]["amount"]) - 30)
    lines = "\n".join(f"{one['on']} {one['amount']}" for one in plan)
    s.enter("decision", result="mediation", pdf=make_court_pdf([]))
    for party in s.page()["parties"]:
        s.enter("decision_served", party=party["place"])
    s.enter("effective")
    check("without terms no page names a day to pay", "pay_by" not in borrower()["judgment"]
          and "pay_until" not in s.page()["decision"], s.page()["decision"])
    s.offered("判项待登记")
    planned = s.at_bank().offered
    total = sum(Decimal(one["amount"]) for one in plan)
    check("of two payments on the offer's day, the one after it lowers the first instalment",
          (planned["instalments"], planned["counted_until"]) == (lines, w.date_in_days(0)),
          (planned, lines))
    check("the bank's form has the plan, no further interest, and no guarantor",
          planned["runs"] == "不再计息"
          and sum(Decimal(planned[key]) for key in SUMS) == total
          and planned["liable.1"] == "还款" and "liable.2" not in planned, planned)
    s.at_court().submit({
        **{key: planned[key] for key in (*SUMS, "counted_until")},
        "instalments": lines, "on_default": "其余各期一并到期", "delay": "照计",
        **{f"liable.{place}": "连带责任" for place in s.places}, f"liable.{s.places[0]}": "还款"})
    s.offered("法院判项待采用")
    question = s.at_bank().deduction(s.at_bank().filled())
    check("sums that are counted through the settlement's day may have that day's payments",
          "70.00" in question["says"] and "30.00" in question["says"], question)
    adopt_court_part(w.officer, s.loan.suit, {"deduction": "只扣除了上列还款"})
    check("the file of a 调解书 is valid too", not faults_of(s.sent_file()),
          faults_of(s.sent_file()))
    judgment = borrower()["judgment"]
    due = judgment["operative"]["next"]
    phone = until(lambda: s.loan.phone.ask("home")["loans"][0],
                  lambda loan: loan["pay_ground"] == "mediation")["pay"]
    check("court, defendant and phone give the same next instalment",
          due == s.page()["operative"]["confirmed"]["next"] and due["amount"] == plan[0]["amount"]
          and due["on"] == judgment["pay_by"] == phone["by"] and due["amount"] == phone["amount"],
          (judgment, phone))


def store_old_part(s, *edit):
    """The court sends a part that is marked as compared (old_part_hook.c), although the paper has
    this edit. Returns the judge's answers."""
    s.enter("decision", result="judgment", pdf=make_court_pdf([]))
    answers = s.at_court().offered | {
        f"liable.{place}": "连带责任" for place in s.places[1:]}
    s.strike("decision")
    s.enter("decision", result="judgment", pdf=make_court_pdf(["判决如下：", "照数还钱。"]))
    orders = s.at_court().printed_orders(answers)
    assert edit[0] in orders, orders
    s.strike("decision")
    s.enter("decision", result="judgment",
            pdf=make_court_pdf(["判决如下：", *wrap(orders.replace(*edit), 40)]))
    s.at_court().submit(answers | {"other": "old release"})
    s.enter("decision_served", party=s.places[0])
    settle()
    return answers


def insist_on_old_part(s):
    """An older bank read no paper and so had a sum. Today that takes the officer's reason."""
    route = f"suits/{s.loan.suit}/judged"
    s.w.check_refused("the bank itself notices days that the paper contradicts",
                      s.at_bank().send(only_typed=True), 400, "履行天数与文书不同")
    s.at_bank().submit({"days": "10", "reason.days": "以法院的数据为准"})
    debt = s.w.officer.ask(route)["debt"]
    check("with the officer's reason it has a sum", "owed" in debt, debt)


def doubts_about(s, borrower):
    """Returns who is told that the part cannot be relied on."""
    settle()
    loan = s.loan.phone.ask("home")["loans"][0]
    return {who for who, is_told in {
        "judge's list": s.loan.suit in str(s.judge.ask("cases")["differing"]),
        "case page": not s.page()["operative"]["confirmed"]["is_compared"],
        "defendant": not {"operative", "pay_by"} & set(borrower()["judgment"]),
        "bank's page": "法院重新核对" in str(s.stage()),
        "badge": s.stage()["state"] == "判项待重新核对",
        "task": "part_differs" in s.loan.officer_todos(),
        "phone": loan["pay_ground"] != "settled" and not (loan.get("pay") or {}).get("amount"),
    }.items() if is_told}


def check_old_parts(s, paid, reworded):
    w, sql = s.w, s.w.chain.databases["court"].sql
    # Without its table, the second check fails until the restart that stands for the upgrade.
    sql("ALTER TABLE rechecked_part RENAME TO held_back")
    answers = store_old_part(s, "十日内", "六十日内")
    store_old_part(paid, "十日内", "三十日内")
    store_old_part(reworded, "偿还", "归还")
    reworded.at_bank().submit()
    insist_on_old_part(s)
    insist_on_old_part(paid)
    paid.loan.pay(w.officer.ask(f"suits/{paid.loan.suit}/judged")["debt"]["owed"]["total"])
    sent, outdated = s.sent_file(), s.at_bank()
    w.chain.stop("court")
    sql("ALTER TABLE held_back RENAME TO rechecked_part")
    w.courts.start("court")
    until(lambda: is_listening(w.court_port) and is_listening(w.court_port + 1))
    borrowers = {}
    for suit in s, paid, reworded:
        suit.clerk.sign_in()
        suit.judge.sign_in()
        borrowers[suit] = suit.visitor(suit.places[0])
        suit.enter("effective", on=w.date_in_days(0), text="各方放弃上诉")
    of_the_data = {"judge's list", "case page", "defendant", "bank's page"}

    def expect(description, expected, suit=s):
        seen = doubts_about(suit, borrowers[suit])
        check(description, seen == expected, seen)

    expect("another period reaches everybody", of_the_data | {"badge", "task", "phone"})
    expect("a paid case raises no task", of_the_data | {"badge"}, paid)
    expect("another word reaches nobody", set(), reworded)
    check("the stored part is unchanged", s.sent_file() == sent and sent["compared"])
    w.check_refused("a form from before the warning does not answer it", outdated.send(), 409,
                    "有变更")
    s.at_bank().submit({"days": "60"})
    expect("the officer need not wait for the judge", of_the_data)
    s.at_court().submit(answers | {"days": "60"})
    expect("更正判项 clears the list, and its newer data stop the sum", {"phone"})
    s.strike("operative")
    expect("until it is struck", of_the_data)
    s.strike("effective")
    s.enter("appeal", party=s.places[0])
    s.enter("appeal_decision", result="upheld")
    check("an appeal's decision does not clear it", s.page()["operative"]["differs"])


def main():
    with Consortium() as chain:
        port = chain.base_port + 5
        w = SettlementSetup(chain, check, SimpleNamespace(court_port=port, port=port))
        loans, suits = [LoanToSettle(w, place) for place in range(6)], []
        statuses = file_and_accept_suits(w.desk, w.courts, [loan.suit for loan in loans])
        for number, loan in enumerate(loans):
            status = statuses[loan.suit]
            staff = [CourtStaffClient(w.court_port, w.platform, f"{role}{number}", role,
                                      status["court"]) for role in ("clerk", "judge")]
            for person in staff:
                person.sign_in()
            suits.append(Suit(w, loan, status, staff))
        check_bank(suits[0], confirm_judgment(suits[0]))
        check_defendants(suits[0])
        check_settlement(suits[1])
        check_old_parts(*suits[2:5])
        check_periods(suits[5])
    check.finish()


if __name__ == "__main__":
    main()
