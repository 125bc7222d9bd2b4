#!/usr/bin/env python3
"""What a judgment orders beside its sums reaches the officer, the enforcement application, the
phone and /party: first as data, then as 另有判项, which stops the sum until a balance is
confirmed. All people are invented."""
import subprocess
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.court_services import file_and_accept_suits
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import PAGE, text_to_pdf
from support.defendant_portal import DefendantClient
from support.documents.minimal_files import pdf
from support.loans.scripted_loan import PASSWORD, CourtStaffClient
from support.suits import defendant_phone_checks, motions
from support.suits.operative_forms import JudgeForm
from support.suits.settlements import LoanToSettle, SettlementSetup
from support.waiting import until

check = Checks()
HOUSE, SHOP, HAND_OVER = "望海街1号房屋", "望海街2号商铺", "被告向原告交还权属证书"


def drafting_officer(w):
    return motions.BankStaffClient(w.courts.pages_port, "yu", PASSWORDS["yu"])


class MortgagedLoan(LoanToSettle):
    def draft(self):
        officer, path = drafting_officer(self.world), f"suits/{super().draft()['reference']}"
        owner = officer.must_send(path)["suit"]["defendants"][0]["name"]
        for thing in (HOUSE, SHOP):
            officer.must_send(f"{path}/events", {
                "act": "correct", "form": "thing", "source": "合同原件", "owner": owner,
                "kind": "抵押", "object": thing, "signed_on": self.world.date_in_days(-400),
                "registered": "正式登记"}, file=pdf(thing.encode().hex()))
        return until(super().draft, lambda draft: draft["outcome"] == "drafted")


class Suit:
    def __init__(self, w):
        self.w, self.loan = w, MortgagedLoan(w, 0)
        status = file_and_accept_suits(w.desk, w.courts, [self.loan.suit])[self.loan.suit]
        clerk, self.judge = (CourtStaffClient(w.court_port, w.platform, role, role, status["court"])
                             for role in ("clerk", "judge"))
        clerk.sign_in()
        self.judge.sign_in()
        self.case, self.judged = f"cases/ccb.sd/{self.loan.suit}", f"suits/{self.loan.suit}/judged"
        self.places = [party["place"] for party in self.judge.ask(self.case)["parties"]]
        for place in self.places[1:]:
            self.enter("served", party=place)
        self.phone, self.visitor = self.loan.guarantors[0], DefendantClient(w.court_port + 1)
        code = clerk.ask(f"{self.case}/defendants/{self.places[2]}", {"act": "hand_out"})["code"]
        self.access = {"case_number": status["case_number"], "number": self.phone.number,
                       "code": code}

    def enter(self, code, text_of_paper=None, **members):
        enter_step(self.judge, self.case, {"code": code, **members},
                   text_of_paper and text_to_pdf(text_of_paper))

    def strike_decision(self):
        docket = [entry["code"] for entry in self.judge.ask(self.case)["docket"]]
        self.enter("struck", entry=len(docket) - docket[::-1].index("decision"), text="登记有误")

    def await_stage(self, state):
        return until(lambda: self.w.officer.ask(self.judged)["stages"],
                     lambda stages: stages and stages[-1]["state"] == state)[-1]

    def party_page(self):
        self.visitor.start_session(**self.access)
        return self.visitor.get("suit")[1]["served"]["judgment"]

    def browse(self, step):
        environment = {
            "BANK": f"http://127.0.0.1:{self.w.courts.pages_port}", "PASSWORD": PASSWORD,
            "COURT": f"http://127.0.0.1:{self.w.court_port}",
            "PARTY": f"http://127.0.0.1:{self.w.court_port + 1}/party", "SUIT": self.loan.suit,
            "PHONE_PASSWORD": defendant_phone_checks.PASSWORD, "STEP": step,
            "TODAY": self.w.officer.ask("session")["today"],
            **{key.upper(): value for key, value in self.access.items()}}
        world = SimpleNamespace(environment=environment)
        assert (run_browser_test(world, "stopped_sum", []) if step == "stopped"
                else run_browser_test(world, "further_orders", []))
        self.phone.sign_in()
        self.w.officer.sign_in()


def rewritten_orders(s, principal):
    borrower, guarantor = s.judge.ask(s.case)["defendants"]
    year = s.w.today.year - 1
    return (f"判决如下：\n一、限被告{borrower}于本判决生效后三十日内"
            f"归还原告本金{principal}元并付息，"
            f"其中{year}年11月21日至{year}年12月21日适用月利率3‰，"
            f"{year}年12月22日至结清之日适用月利率4.5‰；\n"
            f"二、被告{guarantor}对上项债务连带清偿；\n三、被告向原告交还营业执照。\n"
            f"案件受理费1000元，由被告{borrower}负担。\n如不服本判决，可以上诉。")


def decide(s):
    """Serves a judgment that prints the returned answers. A paper without orders elicits the
    draft's values, and one in the judge's own words their text."""
    s.enter("decision", "民事判决书", result="judgment")
    answers = JudgeForm(s.judge, s.case).offered | {
        f"liable.{s.places[2]}": "连带责任", f"max.{s.places[2]}": "1000", "days": "60",
        "runs_until": "生效之日", "priority.1": "支持", "priority.2": "不予支持",
        "recourse": "先就借款人的担保物受偿", "other": HAND_OVER}
    s.strike_decision()
    s.enter("decision", "判决如下：\n照数还钱。", result="judgment")
    orders = JudgeForm(s.judge, s.case).printed_orders(answers)
    s.strike_decision()
    s.enter("decision", rewritten_orders(s, answers["principal"]), result="judgment")
    s.await_stage("判项待登记")
    s.browse("rewritten")
    s.strike_decision()
    s.enter("decision", "\n".join([
        *(f"本院查明第{n}项事实。" for n in range(PAGE + 12)), "判决如下：", orders,
        "如不服本判决，可以上诉。", *(f"附表第{n}行" for n in range(40))]), result="judgment")
    check("the paper agrees", JudgeForm(s.judge, s.case).submit(answers)["is_compared"])
    for place in s.places:
        s.enter("decision_served", party=place)
    return answers


def check_data(s):
    s.await_stage("法院判项待采用")
    s.browse("data")
    check("the guarantor is asked for nothing yet",
          s.phone.ask("home")["loans"][0]["pay"] is None)


def check_further_orders(s, answers):
    JudgeForm(s.judge, s.case).submit(
        answers | {"other": "", "sentence.1": "further", "reason": "登记有误"})
    s.await_stage("法院判项有变更")
    s.browse("further")
    check("/party gets no sums", "operative" not in s.party_page())
    s.enter("effective", on=s.w.date_in_days(0), text="各方放弃上诉")
    pay = until(lambda: s.loan.phone.ask("home")["loans"][0]["pay"], lambda pay: pay["by"])
    check("nor does the borrower, who still has his sixty days",
          pay["amount"] is None and s.loan.phone.suit_status()["owed"] is None
          and "owed" not in s.loan.phone.ask(s.loan.path)
          and pay["by"] == s.visitor.get("suit")[1]["served"]["judgment"]["pay_by"]
          >= s.w.date_in_days(60), pay)
    fee, page = s.loan.phone.ask("home")["loans"][0]["court_fee"], s.party_page()
    check("his code still works, and both pages keep the fee with its day, and where to pay",
          fee == page["court_fee"] and fee["by"] >= s.w.date_in_days(7)
          and page["payee"]["phone"] == pay["call"]
          and pay["account"]["number"] in page["payee"]["account"], (fee, page, pay))


def paper_text(officer, motion, number):
    paper = officer.must_send(f"{motions.motion_api_path(motion)}/papers/{number}")
    return "".join(subprocess.check_output(["pdftotext", "-", "-"], input=paper).decode().split())


def await_task(person, code):
    until(person.todo_items, lambda items: any(item["code"] == code for item in items))


def check_enforcement(s):
    debt = s.w.officer.ask(s.judged)["debt"]
    check("enforcement waits for the sixty days", debt["enforce_from"] > s.w.date_in_days(60), debt)
    s.w.restart_days_later(75)
    officer = drafting_officer(s.w)
    motion = motions.draft(officer, s.loan.suit, "enforcement")
    check("the reviewer is warned", any(HAND_OVER in one for one in motion["notices"]), motion)
    text = paper_text(officer, motion, 1)
    check("the application keeps to the judgment",
          f"担保物为{HOUSE}" in text and "仍不足的部分在最高额1,000.00元内" in text
          and SHOP not in text.partition("财产线索")[0] and "实际清偿之日" not in text, text)
    return motion


def check_stopped_sum(s, motion):
    officer, reviewer, drafter = s.w.officer, s.w.reviewer, drafting_officer(s.w)
    reviewer.sign_in()
    s.loan.phone.sign_in()
    debt = officer.ask(s.judged)["debt"]
    day, last = s.w.today, debt["stopped"]["total"]
    check("the application gives the last sum with its day, and a warning",
          f"暂计至{day.year}年{day.month}月{day.day}日合计{float(last):,.2f}元"
          in paper_text(drafter, motion, 1) and "本表为暂计" in paper_text(drafter, motion, 2)
          and "待核定" in motion["notices"][0], motion)
    await_task(officer, "sum_stopped")
    listed = officer.ask("suits")["suits"][0]["owed"]
    report = reviewer.ask("reports/recoveries")["total"]
    check("no page gives it as today's sum",
          "owed" not in debt and "total" not in listed and "owed" not in report
          and listed["stopped"]["total"] == report["provisional"] == last, (listed, report))
    s.browse("stopped")
    await_task(reviewer, "balance_review")
    balance = reviewer.ask(s.judged)["stages"][0]["items"][-1]["key"]
    reviewer.ask(s.judged, {"act": "approve_balance", "record": balance})
    report = until(lambda: reviewer.ask("reports/recoveries")["total"], lambda all: "owed" in all)
    check("the balance is an adjustment, and no cash",
          report["owed"] == "600.00" and "lowered" in report and "cash" not in report, report)
    until(lambda: s.loan.phone.ask("home")["loans"][0]["pay"]["amount"] == "600.00")
    motions.act(drafter, motion, "drop", reason="余额已核定")
    motion = motions.draft(drafter, s.loan.suit, "enforcement")
    sheet = paper_text(drafter, motion, 2)
    check("the next application starts from it, and says who confirmed it",
          "合计600.00元" in paper_text(drafter, motion, 1) and "复核人" in sheet, sheet)
    today = officer.ask("session")["today"]
    officer.ask(s.judged, {"act": "stop", "on": today, "reason": "抵销"})
    s.w.check_refused("a new stop outdates the draft", drafter.send(
        motions.motion_api_path(motion),
        {"act": "submit", "version": motion["version"]}), 409, "余额核定")
    motions.act(drafter, motion, "drop", reason="欠款待核定")
    s.w.restart_days_later(76)
    officer.ask(s.judged, {"act": "transfer", "on": s.w.date_in_days(76), "amount": "700",
                           "way": "法院执行款"})
    drafter = drafting_officer(s.w)
    text = paper_text(drafter, motions.draft(drafter, s.loan.suit, "enforcement"), 1)
    check("paying the provisional sum costs no right",
          "其余义务" in text and "合计0.00" in text, text)


def main():
    with Consortium() as chain:
        port = chain.base_port + 5
        s = Suit(SettlementSetup(chain, check, SimpleNamespace(court_port=port, port=port)))
        answers = decide(s)
        check_data(s)
        check_further_orders(s, answers)
        check_stopped_sum(s, check_enforcement(s))
    check.finish()


if __name__ == "__main__":
    main()
