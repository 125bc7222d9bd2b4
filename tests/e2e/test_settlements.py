#!/usr/bin/env python3
"""Settlements through the pages of the bank, the phone and the court, with invented loans. One loan
is settled before its suit is filed, one with a discount, and one at court after the defendant has
answered. The clock is then put forward to let an offer lapse and a plan break, and one loan is
destroyed."""
import threading
from decimal import Decimal

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.mock_app_server import start_mock_app_server
from support.consortium import Checks, Consortium, free_ports
from support.court.court_services import file_and_accept_suits
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import text_to_pdf
from support.destruction import order
from support.loans.scripted_loan import SCAN, CourtStaffClient, StaffClient
from support.robots.faulty_proxy import FaultyProxy
from support.suits import motions
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import PARTY_PAGE, LoanToSettle, SettlementSetup, pdf_text
from support.waiting import until


REASON = "已交给客户经理 <b>现金</b>"


class CourtLine(FaultyProxy):
    """Holds the bank's filings on their way to the court until `is_open` is set."""

    def __init__(self, court_port):
        self.court_port, self.has_filing, self.is_open = court_port, False, threading.Event()
        super().__init__(free_ports(1), court_port)

    def forward_with_fault(self, asked, port):
        if asked.command != "GET" and asked.path.startswith("/v1/filings"):
            self.has_filing = True
            self.is_open.wait()
        super().forward_with_fault(asked, port)


def is_asked(who):
    return any(d["code"] == "settlement_offer" for d in who.ask("today")["duties"])


def check_offers(w, loan, other):
    for label, wrong in (("期数", {"parts": "0"}), ("期数", {"parts": "61"}),
                         ("首期还款日", {"from": w.date_in_days(-1)}),
                         ("首期还款日", {"from": w.date_in_days(400)}),
                         ("还款总额", {"total": "99999999"}), ("还款总额", {"total": "0.02"}),
                         ("首期还款额", {"total": "100", "first": "100"})):
        w.check_refused(f"{wrong} is refused",
                        loan.send(w.officer, "propose", **loan.instalment_plan(**wrong)),
                        400, label)
    year = w.today.year + (w.today.month > 1)
    plan = loan.send(loan.phone, "preview", total="1,000.01", first="400", parts="3",
                     **{"from": w.date_in_days(5)})[1]["plan"]
    w.check("the last instalment takes the odd fen, and a preview saves nothing",
            [i["amount"] for i in plan["instalments"]] == ["400.00", "300.00", "300.01"]
            and loan.settlement_terms()["state"] == "none", plan)
    plan = loan.send(w.officer, "preview", parts="3", **{"from": f"{year}-01-31"})[1]["plan"]
    w.check("February does not move later days",
            plan["instalments"][2]["on"] == f"{year}-03-31", plan)
    offer = loan.act(w.officer, "propose", **loan.instalment_plan())["offer"]
    owed = w.officer.ask(f"loans/{loan.id}/records")["loan"]["owed"]["total"]
    w.check("the plan adds up to the debt on the loan's page",
            sum(Decimal(i["amount"]) for i in offer["plan"]["instalments"]) == Decimal(owed), offer)
    w.check("the reviewer and the borrower are asked, and the chief is not",
            is_asked(w.reviewer) and not is_asked(w.chief)
            and loan.phone.ask("home")["loans"][0]["settlement"]["is_my_turn"])
    w.check_refused("an officer cannot agree", loan.send(w.officer, "agree"), 403, "无权")
    w.check_refused("nor can another borrower", loan.send(other.phone, "agree"), 404, "没有找到")
    w.check_refused("a guarantor sees no offers", other.guarantors[0].call("GET", other.path),
                    404, "没有")
    loan.act(loan.phone, "refuse")
    w.check("the officer hears of a refusal", "settlement_refused" in loan.officer_todos())
    loan.act(w.officer, "note")
    w.check("until it is noted", "settlement_refused" not in loan.officer_todos())
    offers = [loan.act(loan.phone, "propose", **loan.instalment_plan(first=first))["number"]
              for first in ("900", "900", "1000")]
    w.check("the same offer again changes nothing", offers == [2, 2, 3], offers)
    w.check_refused("a replaced offer cannot be agreed", loan.send(w.reviewer, "agree", number=1),
                    409, "已有变化")
    w.check_refused("one side cannot agree twice", loan.send(loan.phone, "agree"), 409, "已同意")


def check_agreement(w, loan):
    letter = loan.write_notice("demand")["letters"][0]["number"]
    terms = loan.act(w.reviewer, "agree")
    w.check("an earlier demand for the whole debt is not printed",
            w.officer.call("POST", "notices/print", {"numbers": [letter]})[0] == 409)
    w.check("and no new one is written", "和解" in str(loan.write_notice("demand")["skipped"]))
    w.check("the agreement drops the unsent suit", terms["state"] == "agreed"
            and w.officer.ask(f"suits/{loan.suit}")["state"] == "dropped", terms)
    records = until(lambda: w.officer.ask(f"loans/{loan.id}/records")["records"],
                    lambda found: all(r.get("fixing") for r in found))
    w.check("only the agreed plan is on the chain",
            [r["kind"] for r in records].count("loan.settlement") == 1)
    rows = w.officer.ask(f"suits/{loan.id}/days")["rows"]
    w.check("limitation starts again", {r["from"] >= w.date_in_days(0)
                                        for r in rows if r["code"] == "limitation"} == {True}, rows)
    w.check("no suit is drafted while it holds", "settlement" in loan.screening_codes()
            and loan.draft()["outcome"] != "drafted")
    w.check("the first instalment is on the to-do list",
            loan.officer_todos()["settlement_instalment"]["amount"] == "1000.00")
    loan.pay("50.00", channel="减免")
    loan.pay("999.99")
    until(lambda: loan.officer_todos()["settlement_instalment"]["amount"] == "0.01")
    w.check("it holds while another offer waits",
            loan.act(loan.phone, "propose",
                     **loan.instalment_plan(parts="12"))["state"] == "changing"
            and "settlement" in loan.screening_codes())
    terms = loan.act(w.reviewer, "refuse", reason="期数太多")
    w.check("and after that is refused, with a reason for the borrower", terms["state"] == "agreed"
            and loan.phone.ask(loan.path)["ended"] == {"by": "bank", "reason": "期数太多"})
    w.check("he gets a message about it, and got none about his own refusal",
            until(loan.count_app_notifications) == 1)


def check_discount(w, loan):
    loan.pay("700.00")
    loan.act(w.officer, "propose", **loan.instalment_plan(total="900"))
    w.check_refused("a reviewer grants no discount", loan.send(w.reviewer, "agree"), 403, "负责人")
    waiting = w.chief.ask("settlements")["groups"][0]["items"]
    w.check("it waits for the chief", is_asked(w.chief) and not is_asked(w.reviewer)
            and [item["key"] for item in waiting] == [loan.id], waiting)
    w.check("the bank's consent is not enough", loan.act(w.chief, "agree")["state"] == "offered")
    terms = loan.act(loan.phone, "agree")
    w.check("a payment before the offer does not count", terms["agreed"]["paid"] == "0.00", terms)
    loan.pay("900.00")
    until(lambda: "settlement_kept" in loan.officer_todos())
    w.check("the borrower hears that his plan is paid", until(loan.count_app_notifications) == 1)
    until(lambda: "unpublished" not in loan.screening_codes())
    w.check("the waived rest is not sued for", "settlement_kept" in loan.screening_codes())


def check_transit(w, loan):
    loan.act(w.officer, "propose", **loan.instalment_plan())
    loan.act(w.reviewer, "agree")
    w.officer.call("POST", "filings/site", {"references": [loan.suit]})
    until(lambda: w.line.has_filing)
    status, refusal = loan.send(loan.phone, "agree")
    w.line.is_open.set()
    w.check("nobody settles while the suit is in transit, and the borrower is not told of it",
            status == 409 and "15 分钟" in refusal["detail"] and "诉" not in refusal["detail"]
            and loan.settlement_terms()["state"] == "offered", refusal)


def check_service(w, loan):
    """Returns the clerk and the judge."""
    status = file_and_accept_suits(w.desk, w.courts, [loan.suit])[loan.suit]
    staff = [CourtStaffClient(w.court_port, w.platform, role, role, status["court"])
             for role in ("clerk", "judge")]
    for person in staff:
        person.sign_in()
    path = f"suits/{loan.suit}"
    w.check_refused("no complaint before service", loan.phone.call("GET", f"{path}/complaint"),
                    404, "案件")
    clerk, case = staff[0], f"cases/ccb.sd/{loan.suit}"
    place = clerk.ask(f"{case}/defendants")["parties"][0]["place"]
    enter_step(clerk, case, {"code": "served", "party": place})
    until(loan.phone.suit_status)
    w.check("the phone opens the complaint and knows the court's page",
            "民事起诉状" in pdf_text(loan.phone.ask(f"{path}/complaint"))
            and loan.phone.ask(path)["court"]["party_page"] == PARTY_PAGE)
    last = w.date_in_days(45)
    staff[1].ask(f"{case}/defendants/{place}", {"act": "extend", "what": "answer", "until": last})
    page = until(lambda: loan.phone.ask(path), lambda shown: shown["answer_by"] == last)
    days = {one["code"]: one["last"] for one in page["standing"]["last_days"]}
    w.check("the phone shows the deadline that the judge has extended",
            page["answer_by"] == days["answer"] == last, days)
    return staff


def check_arrivals(w, loan, clerk):
    case = f"cases/ccb.sd/{loan.suit}/defendants"
    defendant = f"{case}/{clerk.ask(case)['parties'][0]['place']}"

    def newest():
        papers = w.officer.ask(f"suits/{loan.suit}/timeline")["defendant_papers"]["papers"]
        return next(paper for paper in papers if "补送存证证书" not in str(paper["step"]))

    def forward(**paper):
        number = clerk.ask(defendant, {"on": w.date_in_days(0), **paper}, "paper/1")["paper"]
        clerk.ask(defendant, {"act": "forward", "paper": number})
        until(lambda: "party_paper" in loan.officer_todos())
        return until(newest, lambda shown: shown["statements"])

    shown = forward(act="answer", answer={"rows": {"D8": {
        "agrees": False, "text": REASON,
        "paid": [{"on": w.date_in_days(-20), "amount": "5000.00"}]}}})
    said = {one["name"]: one["says"] for one in shown["statements"]}
    [file] = shown["step"]["papers"]
    w.check("an answer arrives with its words and its file", REASON in said["异议"]
            and "5,000.00" in said["主张已还"]
            and w.officer.ask(file["href"].removeprefix("/api/")) == SCAN, shown)
    w.officer.ask("filings/done",
                  {"reference": loan.suit, "filing": loan.suit, "task": "party_paper"})
    enter_step(clerk, f"cases/ccb.sd/{loan.suit}",
               {"code": "proof_due", "until": w.date_in_days(6)})
    duties = until(loan.officer_todos, lambda found: "proof" in found)
    w.check("other news does not bring the task back", "party_paper" not in duties)
    shown = forward(act="hand_in", name="收条", text="证明已还款")
    w.check("another paper does", shown["statements"][0]["says"] == "收条", shown)
    folder = w.chain.folder / "court-papers"
    w.desk.ask("yu", "status", loan.suit, "--files", folder)
    w.check("files of one name do not overwrite each other",
            len(list(folder.glob("*content.json"))) == 2, list(folder.iterdir()))


def check_mediation(w, loan, judge):
    path, case = f"suits/{loan.suit}", f"cases/ccb.sd/{loan.suit}"
    request = {"act": "draft", "kind": "settlement"}
    w.check_refused("no request without a plan", w.officer.send(f"{path}/motions", request), 409,
                    "和解")
    form = next(act for act in w.officer.ask(loan.path)["acts"] if act["key"] == "propose")
    w.check("both sides read that the sum does not allow for the claimed repayment",
            "5,000.00 元：本行无该笔记录" in form["says"]
            and "5,000.00 元。银行还没有查到" in loan.phone.ask(loan.path)["claims"], form)
    loan.act(loan.phone, "propose", **loan.instalment_plan(first="1234.56"))
    had_plan = loan.phone.ask(path)["has_plan"]
    loan.act(w.reviewer, "agree")
    w.check("the suit on the phone points to the plan once it is agreed",
            loan.phone.ask(path)["has_plan"] and not had_plan)
    w.check("a filed suit stays, and a 调解书 is to be requested",
            "settlement_request" in loan.officer_todos()
            and w.officer.ask(path)["state"] == "approved")
    w.check("nor is the guarantor asked to pay", not loan.write_notice("guarantor")["letters"])
    officer, reviewer = (motions.BankStaffClient(w.courts.pages_port, name, PASSWORDS[name])
                         for name in ("yu", "feng"))
    guarantor = judge.ask(f"{case}/defendants")["parties"][1]["place"]
    motion = motions.file(officer, reviewer, loan.suit, "settlement",
                          **{f"liable.{guarantor}": "连带责任"})
    pdf = officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")
    w.check("the judge gets the request with the plan", "前归还1,234.56元" in pdf_text(pdf)
            and "按和解协议制作调解书" in str(judge.ask("cases")), pdf_text(pdf))
    until(lambda: "settlement_request" not in loan.officer_todos())
    decision = text_to_pdf("民事调解书")
    enter_step(judge, case,
               {"code": "decision", "result": "mediation", "reason": "代班", "text": "分期归还"},
               ("调解书.pdf", decision))
    motions.wait(officer, motion, lambda m: m["state"] == "accepted")
    until(lambda: "part_due" in loan.officer_todos())
    w.check_refused("an unserved decision stays closed", loan.phone.call("GET", f"{path}/decision"),
                    404, "文书")
    form = OfficerForm(officer, loan.suit, "settlement")
    known = form.filled()
    form.submit({
        "penalty": "0", "compound": "0",
        "runs": "不再计息", "delay": "照计", "on_default": "只能执行到期的各期",
        "interest": "1234.56", "liable.2": "连带责任",
        "instalments": f"{w.date_in_days(10)} 1234.56\n{w.date_in_days(90)} {known['principal']}"})
    until(lambda: {"instalment",
                   "settlement_instalment"} & set(loan.officer_todos()) == {"instalment"})
    w.check("nor does its sum reach the phone", "owed" not in loan.phone.ask(loan.path))
    enter_step(judge, case, {"code": "effective", "on": w.date_in_days(0), "text": "当庭签收"})
    until(lambda: loan.phone.ask(f"{path}/decision") == decision)


def check_later(w, unpaid, mediated):
    """Even the longest holiday ends within twelve days of an instalment."""
    mediated.act(w.officer, "propose", **mediated.instalment_plan(60))
    w.restart_days_later(22)
    duties = until(unpaid.officer_todos, lambda found: "settlement_broken" in found)
    w.check("one missing fen breaks a plan, and the loan may be sued again",
            "settlement_instalment" not in duties and "settlement" not in unpaid.screening_codes())
    until(lambda: "settlement_refused" in mediated.officer_todos())
    w.check("an offer lapses, and a plan that a 调解书 has replaced does not break",
            mediated.settlement_terms()["state"] == "mediated")
    w.check("the borrower hears of the lapse", until(mediated.count_app_notifications) == 1)
    w.check("both loans get demands again",
            unpaid.write_notice("demand")["letters"] and mediated.write_notice("demand")["letters"])
    far = StaffClient(w.courts.pages_port, w.desk.config, "far", "officer", "别处支行")
    far.sign_in()
    w.check("another sub-branch sees nothing", not far.todo_items()
            and not any(group["items"] for group in far.ask("settlements")["groups"]))
    stored = b"".join(path.read_bytes() for path in w.chain.chain.glob("bank/**/*.sqlite*")
                      if path.is_file())
    w.check("reasons are neither stored nor logged in clear", not any(
        words.encode() in stored or words in w.chain.log("bank") for words in ("期数太多", REASON)))


def check_late_offer(w, loan):
    loan.act(w.officer, "propose", **loan.instalment_plan(22))
    w.restart_days_later(23)
    w.check("an offer lapses after the day of its first instalment",
            "offer" not in loan.settlement_terms())


def check_destruction(w, loan, other):
    record = w.officer.ask(f"loans/{loan.id}/records")["records"][0]["id"]
    w.restart_days_later(31 * 366)
    done = order(w.office, record)
    listed = [item["key"] for group in w.officer.ask("settlements")["groups"]
              for item in group["items"]]
    w.check("a destroyed loan's settlement is gone, and the others stay",
            done.returncode == 0 and loan.id not in listed and other.id in listed
            and "settlement_kept" not in loan.officer_todos()
            and w.officer.call("GET", loan.path)[0] in (404, 410), (done, listed))


def main():
    check = Checks()
    with Consortium() as chain, CourtLine(chain.base_port + 5) as line:
        start_mock_app_server(CaseCommands(chain).config)
        w = SettlementSetup(chain, check, line)
        sued, drafted, discounted = (LoanToSettle(w, place) for place in range(3))
        check_offers(w, drafted, sued)
        check_agreement(w, drafted)
        check_discount(w, discounted)
        check_transit(w, sued)
        clerk, judge = check_service(w, sued)
        check_arrivals(w, sued, clerk)
        check_mediation(w, sued, judge)
        check_later(w, drafted, sued)
        check_late_offer(w, drafted)
        check_destruction(w, discounted, drafted)
    check.finish()


if __name__ == "__main__":
    main()
