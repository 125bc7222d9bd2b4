#!/usr/bin/env python3
"""Rulings and attendance, from the court's desk to the bank, the phone and /party: a small claim's
challenge, a struck ruling, a transfer on appeal, a hearing, and a withdrawal. All are invented."""
from support.case_system_events import report_case_event
from support.consortium import Checks, Consortium
from support.court.court_client import PDF
from support.loans.scripted_loan import PASSWORD, StaffClient
from support.suits import motions
from support.suits.served_suit import BANK, ServedSuit
from support.waiting import until

check = Checks()
ELSEWHERE = ("鲁9922", "白鹭县人民法院")


def ruling_pdf(words):
    return PDF + f"% {words}\n".encode()


def days_in(standing):
    return {day["code"]: day["last"] for day in standing["last_days"]}


def refuses(what, answer, status, words):
    check(what, answer[0] == status and words in answer[1]["detail"], answer)


def check_rejection(s):
    paper, rejected = ruling_pdf("驳回"), {"party": s.him, "result": "rejected"}
    refuses("a ruling needs a challenge",
            s.try_add_docket_entry(s.judge, "jurisdiction_decided", paper, **rejected), 409,
            "没有待裁定")
    s.visitor.submit("challenge", text="我住在白鹭县")
    check("the judge's task leads to the challenge",
          "管辖权异议" in "".join(s.pending_court_tasks(s.judge))
          and [c["party"] for c in s.rulings_page()["challenges"]] == [s.him], s.rulings_page())
    refuses("only a judge rules",
            s.try_add_docket_entry(s.clerk, "jurisdiction_decided", paper, **rejected), 403, "法官")
    refuses("with the PDF", s.try_add_docket_entry(s.judge, "jurisdiction_decided", **rejected),
            400, "PDF")
    s.add_docket_entry("jurisdiction_decided", paper, **rejected)
    s.clerk.ask(f"{s.case}/defendants/{s.him}", {"act": "forward", "paper": 1})
    refuses("and once", s.try_add_docket_entry(s.judge, "jurisdiction_decided", paper, **rejected),
            409, "已裁定")
    s.add_docket_entry("jurisdiction_ruled", party=BANK)
    s.add_docket_entry("jurisdiction_ruled", party=s.other)
    page = s.defendant_page()
    check("before its service he reads nothing of it, and the clerk has the task",
          (page["rulings"], page["challenge"]) == ([], "pending")
          and not s.defendant_can_download(paper)
          and s.pending_court_tasks(s.clerk) == [f"管辖裁定待送达{s.name}"]
          and not s.pending_court_tasks(s.judge), page)
    s.add_docket_entry("jurisdiction_ruled", party=s.him)
    page = s.defendant_page()
    [ruling] = page["rulings"]
    check("then he has result, PDF and last day",
          (ruling["result"], page["challenge"]) == ("rejected", "ruled")
          and s.defendant_can_download(paper)
          and s.date_in_days(10) <= ruling["appeal_by"] == days_in(page)["jurisdiction_appeal"],
          page)
    standing = until(s.phone.suit_status, lambda now: "ruling" in now)
    check("the phone agrees, and the answer and the hearing go on",
          standing["ruling"]["appeal_by"] == days_in(standing)["jurisdiction_appeal"]
          == ruling["appeal_by"] and standing["hearing"] and "answer" in days_in(standing),
          standing)
    check("the bank has nothing to appeal or to answer", not s.bank_may_appeal()
          and "jurisdiction_appeal" not in s.deadlines_by_code("bank")
          and "response_due" not in s.officer_todo_codes())
    s.add_docket_entry("accepted", result="small")
    check("a small claim has no appeal", "appeal_by" not in s.defendant_page()["rulings"][0]
          and "jurisdiction_appeal" not in days_in(s.defendant_page()), s.defendant_page())
    s.add_docket_entry("accepted", result="simple")
    s.strike_docket_entry("jurisdiction_decided")
    page = s.defendant_page()
    check("a struck ruling takes its services with it, and the challenge waits again",
          (page["rulings"], page["challenge"]) == ([], "pending")
          and not s.defendant_can_download(paper)
          and s.pending_court_tasks(s.judge) == ["被告提出管辖权异议，待裁定"]
          and until(lambda: "response_due" in s.officer_todo_codes())
          and "ruling" not in s.phone.suit_status())
    s.add_docket_entry("jurisdiction_withdrawn", party=s.him)
    check("a withdrawn challenge needs no ruling", s.defendant_page()["challenge"] == "withdrawn"
          and not s.pending_court_tasks(s.judge)
          and until(lambda: "response_due" not in s.officer_todo_codes()))
    s.strike_docket_entry("jurisdiction_withdrawn")


def check_transfer(s):
    def transfer():
        return s.clerk.send(f"filings/ccb.sd/{s.reference}/acts", {"act": "transfer"})

    paper = ruling_pdf("移送")
    refuses("a transfer names its court",
            s.try_add_docket_entry(s.judge, "jurisdiction_decided", paper, result="transferred"),
            400, "受移送法院")
    report_case_event(s.courts.case_port, s.number, "裁判", on=s.today, kind="民事裁定书",
                      result="移送管辖", court=ELSEWHERE[1])
    report_case_event(s.courts.case_port, s.number, "裁判送达", on=s.today, who=s.name)
    [ruling] = until(lambda: s.defendant_page()["rulings"])
    check("the case system's ruling has its result too, and ends the hearing",
          (ruling["result"], ruling["court"]) == ("transferred", ELSEWHERE[1])
          and ruling["appeal_by"] and "hearing" not in s.defendant_page(), s.defendant_page())
    s.add_docket_entry("jurisdiction_decided", paper, result="transferred", court=ELSEWHERE[0])
    check("the judge adds its PDF",
          len(s.defendant_page()["rulings"]) == 1 and s.defendant_can_download(paper))
    for place in (BANK, s.other):
        s.add_docket_entry("jurisdiction_ruled", party=place)
    days = until(lambda: s.deadlines_by_code("bank"), lambda days: "jurisdiction_appeal" in days)
    check("the bank may appeal, is told, and has no hearing", s.bank_may_appeal()
          and days["jurisdiction_appeal"] == ruling["appeal_by"] and "hearing" not in days
          and "transfer" in s.officer_todo_codes(), (days, s.officer_todo_codes()))
    check("the phone opens the ruling", until(
        lambda: s.phone.call("GET", f"suits/{s.reference}/decision")[1] == paper))
    refuses("the case stays until the ruling takes effect", transfer(), 409, "尚未生效")
    s.add_docket_entry("appeal", party=s.him)
    standing = until(s.phone.suit_status, lambda now: now["ruling"]["is_appealed"])
    check("his appeal is none against a judgment", s.defendant_page()["stage"] == standing["stage"]
          == "served" and "jurisdiction_appeal" not in days_in(standing)
          and s.rulings_page()["jurisdiction"]["stage"] == "appealed", standing)
    s.add_docket_entry("jurisdiction_final", ruling_pdf("维持"), result="transferred",
                       court=ELSEWHERE[1])
    s.add_docket_entry("jurisdiction_ruled", party=s.him)
    check("the second instance leaves the transfer to the clerk",
          s.pending_court_tasks(s.clerk) == [f"移送裁定已生效，待移送{ELSEWHERE[1]}"]
          and transfer()[0] == 200)
    s.switch_to_court(ELSEWHERE[0])
    suit = s.visitor.get("suit")[1]
    newest = suit["served"]["rulings"][0]
    check("the other court has the case", suit["court"]["name"] == ELSEWHERE[1]
          and (newest["kind"], newest["is_moved"], newest["is_appealable"])
          == ("jurisdiction_final", True, False) and not s.pending_court_tasks(s.clerk), suit)


def check_attendance(s):
    def attend(*rows, more=()):
        one = {"organisation": "ccb.sd", "reference": s.reference, "hearing_on": s.today}
        return s.clerk.send("attendance", {"cases": [{**one, "parties": list(rows)},
                                                     *({**one, **case} for case in more)]})

    def page():
        return s.judge.ask(f"{s.case}/attendance")

    def obstacles():
        return [(o["code"], o.get("party")) for o in page()["obstacles"] if not o["is_warning"]]

    def present(place):
        return {"party": place, "result": "present"}

    def absent(place):
        return {"party": place, "result": "absent", "came_on": s.today, "way": "post"}

    s.add_docket_entry("hearing", on=s.today, time="00:00", room="第二法庭")
    rows = {row["party"]: row for row in page()["parties"]}
    check("the table is filled in from the docket", page()["is_due"]
          and [rows[place]["result"] for place in (BANK, s.other)] == ["present", "absent"]
          and (rows[s.him]["came_on"], rows[s.him]["way"]) == (s.today, "post"), rows)
    status, said = attend(present(BANK), {"party": s.him, "result": "absent"},
                          more=[{"reference": "NONE", "parties": [present(BANK)]}])
    check("a refusal names each fault, and nothing is entered", status == 400
          and all(words in said["detail"] for words in (s.name, "传票送达日期", "NONE"))
          and not any(row["is_entered"] for row in page()["parties"]), said)
    number = s.visitor.submit("request", what="appraisal", text="签名不是我的")[1]["number"]
    answer = s.visitor.submit("answer", answer={"rows": {"D1": {"agrees": True}}})[1]["number"]
    attend(absent(BANK), absent(s.other), present(s.him))
    check("an unpaid fee and an answer that the bank has not seen are obstacles",
          {("fee", None), ("unforwarded", s.him)} <= set(obstacles()), page())
    s.add_docket_entry("fee_paid")
    s.clerk.ask(f"{s.case}/defendants/{s.him}", {"act": "forward", "paper": answer})
    check("the obstacles follow", obstacles() == [
        ("answer_open", s.other), ("plaintiff_absent", BANK), ("pending", s.him)], page())
    check("the bank is told of its absence", until(lambda: "absent" in s.officer_todo_codes()))
    before = len(s.judge.ask(s.case)["docket"])
    attend(present(BANK), absent(s.other), present(s.him))
    check("a correction adds one entry, and ends the bank's task",
          len(s.judge.ask(s.case)["docket"]) == before + 1
          and until(lambda: "absent" not in s.officer_todo_codes()))
    s.add_docket_entry("heard", party=s.other, result="present")
    paper = ruling_pdf("不予鉴定")
    s.judge.call("POST", f"{s.case}/defendants/{s.him}",
                 {"act": "decide", "paper": number, "granted": False, "text": "无鉴定必要"},
                 {"paper/1": ("通知书.pdf", paper)})
    decided = next(r for r in s.defendant_page()["rulings"] if r["kind"] == "request")
    check("a decided request reaches him and the bank, and nothing stands in the way",
          (decided["result"], decided["text"]) == ("refused", "无鉴定必要")
          and s.defendant_can_download(paper) and not obstacles() and until(
              lambda: "申请鉴定：不准许" in str(s.officer.ask(f"suits/{s.reference}/timeline"))))


def check_ends(s):
    paper = ruling_pdf("驳回起诉")
    s.add_docket_entry("dismissed", paper)
    check("a dismissal waits for its service", not s.defendant_can_download(paper)
          and all(r["kind"] != "dismissal" for r in s.defendant_page()["rulings"]))
    s.add_docket_entry("decision_served", party=s.him)
    ruling = s.defendant_page()["rulings"][0]
    standing = until(s.phone.suit_status, lambda now: now["ruling"]["kind"] == "dismissal")
    check("then both pages give his last day", s.defendant_can_download(paper)
          and s.date_in_days(10) <= ruling["appeal_by"] == days_in(standing)["appeal"],
          (ruling, standing))
    s.strike_docket_entry("decision_served")
    s.strike_docket_entry("dismissed")
    StaffClient(s.courts.pages_port, s.desk.config, "chief", "reviewer")
    until(lambda: s.phone.suit_status()["stage"] != "dismissed")
    officer, reviewer = (motions.BankStaffClient(s.courts.pages_port, name, PASSWORD)
                         for name in ("head", "chief"))
    motions.file(officer, reviewer, s.reference, "withdrawal", reason="双方已经达成和解")
    [request] = [r for r in s.judge.ask(s.case)["requests"] if r["kind"] == "withdrawal"]
    check("the plaintiff's request is an obstacle",
          "原告申请撤诉" in str(s.judge.ask(f"{s.case}/attendance")["obstacles"]))
    paper = ruling_pdf("准许撤诉")
    s.judge.send_request("POST", f"rulings?organisation=ccb.sd&reference={request['reference']}"
                         f"&act=grant&version={request['version']}", paper, "application/pdf")
    check("a withdrawal waits for its service too",
          s.defendant_page()["stage"] == "withdrawn" and not s.defendant_can_download(paper))
    s.add_docket_entry(s.rulings_page()["rulings"][0]["service"], party=s.him)
    ruling = s.defendant_page()["rulings"][0]
    check("which allows no appeal", s.defendant_can_download(paper)
          and (ruling["kind"], ruling["is_appealable"]) == ("withdrawal", False), ruling)


def main():
    with Consortium() as chain:
        s = ServedSuit(chain)
        check_rejection(s)
        check_transfer(s)
        check_attendance(s)
        check_ends(s)
    check.finish()


if __name__ == "__main__":
    main()
