#!/usr/bin/env python3
"""Two defendants appeal, one in time and one late. The bank hears of it, the clerk sends the case
up, and the higher court reads and decides it. All people are invented."""
import io
import subprocess
import zipfile

from support.case_system_events import report_case_event
from support.consortium import Checks, Consortium
from support.court.court_client import PDF, sm3
from support.defendant_portal import PHOTO
from support.suits.served_suit import BANK, ServedSuit
from support.waiting import until

check = Checks()
APPEAL = {"relief": "撤销一审判决第二项\n改判我不承担保证责任", "text": "保证期间已经届满。" * 400}
LAWYER, ABOVE = "379999198704120115", "云汀市中级人民法院"


def refuses(what, answer, status, words):
    check(what, answer[0] == status and words in answer[1]["detail"], answer)


def text_of(pdf):
    done = subprocess.run(["pdftotext", "-raw", "-", "-"], input=pdf, capture_output=True,
                          check=True)
    return "".join(done.stdout.decode().split())


def codes(s):
    return [e["code"] for e in s.judge.ask(s.case)["docket"] if not e.get("is_struck")]


def order(s, who, place, act, scan=None, **members):
    return who.call("POST", f"{s.case}/defendants/{place}", {"act": act, **members},
                    scan and {"paper/1": ("扫描件.pdf", scan)})


def check_ruling(s):
    refuses("without a decision there is no appeal", s.visitor.submit("appeal", **APPEAL), 409,
            "送达")
    s.visitor.submit("challenge", text="我住在白鹭县")
    s.add_docket_entry("jurisdiction_decided", PDF, party=s.him, result="rejected")
    s.add_docket_entry("jurisdiction_ruled", party=s.him)
    paper = s.visitor.submit("appeal", relief="移送白鹭县人民法院", text="我住在白鹭县")[1]
    check("a ruling on jurisdiction is appealed as a ruling",
          "管辖权异议民事裁定" in text_of(s.visitor.get(f"papers/{paper['number']}/file")[1])
          and s.rulings_page()["jurisdiction"]["stage"] == "appealed"
          and s.defendant_page()["stage"] == "hearing", paper)
    refuses("a clerk cannot strike an online appeal", s.try_add_docket_entry(
        s.clerk, "struck", entry=len(s.judge.ask(s.case)["docket"]), text="有误"), 409, "无权")
    s.strike_docket_entry("appeal")
    s.strike_docket_entry("jurisdiction_decided")


def check_overdue(s):
    """The borrower appealed on paper 19 days ago."""
    supervisor = s.add_court_staff("supervisor", "鲁99")

    def overdue():
        return [(row["on"], row["why"]) for row in supervisor.ask("late?kind=unsent")["list"]]

    s.add_docket_entry("appeal", party=s.other, on=s.date_in_days(-19))
    serve_by = s.judge.ask(s.case)["appeals"]["parties"][0]["serve_by"]
    check("a supervisor sees an appeal that was not served in time",
          overdue() == [(serve_by, "上诉状副本尚未登记送达")], overdue())
    s.add_docket_entry("appeal_served", party=BANK, on=s.date_in_days(-18))
    waiting = overdue()
    s.add_docket_entry("appeal_answered", party=BANK, on=s.date_in_days(-17))
    check("and a file that was not sent up in time", not waiting
          and overdue() == [(sending_task(s)["on"], "案卷尚未报送二审")], (waiting, overdue()))
    s.add_docket_entry("sent_up")
    check("until it is sent up", not overdue())
    for code in "sent_up", "appeal_answered", "appeal_served", "appeal":
        s.strike_docket_entry(code)


def check_timely(s):
    s.visitor.submit("hand_in", PHOTO, name="未转送的收据", text="已经还款")
    s.judge.ask(f"{s.case}/findings", {"act": "save", "issue": "topic-1", "result": "partly",
                                       "text": "法官的草稿"})
    s.report_backdated_judgment(20)
    check_overdue(s)
    refuses("he cannot appeal before his own service", s.visitor.submit("appeal", **APPEAL), 409,
            "送达")
    for place in (BANK, s.him):
        s.add_docket_entry("decision_served", party=place)
    s.add_docket_entry("accepted", result="small")
    refuses("nor in a small claim", s.visitor.submit("appeal", **APPEAL), 409, "小额")
    s.add_docket_entry("accepted", result="simple")
    s.add_docket_entry("concluded")
    terms = {"name": "高峰", "number": LAWYER, "relation": "律师", "until": s.date_in_days(90)}
    s.visitor.call("POST", "agents", {"act": "appoint", "powers": "general", **terms})
    [agent] = s.defendant_details(s.him)["agents"]
    check("in a concluded suit he can still appoint an agent",
          "高峰" in str(s.clerk.ask("forwards")["papers"])
          and order(s, s.clerk, s.him, "allow", agent=agent["id"])[0] == 200)
    refuses("who needs special powers to appeal",
            s.sign_in_party(s.him, LAWYER, agent=agent["id"]).submit("appeal", **APPEAL), 403,
            "特别授权")
    refuses("other papers stay closed", s.visitor.submit("propose", text="分期"), 409, "已经结束")
    refuses("an appeal needs its request", s.visitor.submit("appeal", text="不服"), 400, "上诉请求")

    s.add_docket_entry("effective", on=s.today, text="各方均表示不上诉")
    s.add_docket_entry("appeal", party=s.him)
    check("a timely appeal that staff enter strikes the effect", "effective" not in codes(s))
    until(lambda: s.phone.suit_status()["stage"] == "appealed")
    s.strike_docket_entry("appeal")
    s.add_docket_entry("effective", on=s.today, text="各方均表示不上诉")
    check("his code works as long as his period runs", s.visitor.get("suit")[0] == 200
          and order(s, s.clerk, s.other, "hand_out")[0] == 200)
    until(lambda: s.phone.suit_status()["stage"] == "in_force")
    paper = s.visitor.submit("appeal", **APPEAL)[1]
    printed = text_of(s.visitor.get(f"papers/{paper['number']}/file")[1])
    check("a timely appeal is printed for the higher court, and has a receipt",
          not paper["is_late"] and f"{s.reference}/{s.him}" in paper["receipt"]
          and printed.count(s.name) == 2
          and all(words in printed for words in ("民事上诉状", f"{s.number}民事判决",
                                                 f"此致{ABOVE}", "改判我不承担保证责任")),
          (paper, printed[:400]))
    page = s.defendant_page()
    until(lambda: s.phone.suit_status()["stage"] != "in_force")
    standing = s.phone.suit_status()  # The bank may have got the news during the previous request.
    check("it strikes the confirmed effect, and nobody is asked to pay",
          "effective" not in codes(s) and page["stage"] == standing["stage"] == "appealed"
          and "pay_by" not in page["judgment"] and page["appeal"]["state"] == "lodged"
          and all(day["code"] != "perform" for day in page["last_days"] + standing["last_days"])
          and "enforce" not in s.deadlines_by_code("bank"), (page, standing))
    check("a repeat gets the first receipt", s.visitor.submit("appeal", **APPEAL)[1] == paper
          and codes(s).count("appeal") == 1)
    refuses("and a second appeal is refused",
            s.visitor.submit("appeal", relief="发回重审", text="不服"), 409, "已经提起")
    course = until(lambda: s.officer.ask(f"suits/{s.reference}/timeline")["defendant_papers"],
                   lambda got: "改判我不承担保证责任" in str(got))
    check("the bank has the paper and a task", "party_paper" in s.officer_todo_codes()
          and course["papers"][0]["step"]["papers"][0]["href"], course)


def check_reported_effect(s):
    before = len(s.judge.ask(s.case)["docket"])
    report_case_event(s.courts.case_port, s.number, "生效", on=s.today)
    until(lambda: len(s.judge.ask(s.case)["docket"]) > before)
    check("a case system that does not know of the appeal cannot make the judgment final",
          "effective" not in codes(s) and s.defendant_page()["stage"] == "appealed"
          and any("办案系统" in task and "待核对" in task
                  for task in s.pending_court_tasks(s.judge)), codes(s))


def check_late(s):
    borrower = s.defendant_details(s.other)
    visitor = s.sign_in_party(s.other, borrower["number"])
    task = f"{borrower['label']}逾期上诉，待决定是否准许"
    paper = visitor.submit("appeal", **APPEAL)[1]
    check("a late appeal is received and marked, and waits for the judge", paper["is_late"]
          and codes(s).count("appeal") == 1 and task in s.pending_court_tasks(s.judge), paper)
    refuses("who cannot confirm the effect meanwhile",
            s.try_add_docket_entry(s.judge, "effective", on=s.today, text="无人上诉"), 409,
            "先决定")
    decision = {"paper": paper["number"], "granted": False, "text": "没有正当理由"}
    check("a clerk cannot decide", order(s, s.clerk, s.other, "admit", **decision)[0] == 403)
    order(s, s.judge, s.other, "admit", PDF, **decision)
    check("a refusal reaches him, and ends the task", task not in s.pending_court_tasks(s.judge)
          and visitor.get("suit")[1]["served"]["appeal"]["state"] == "refused")
    order(s, s.judge, s.other, "admit", paper=paper["number"], granted=True)
    check("an admitted one is an appeal", codes(s).count("appeal") == 2)
    s.strike_docket_entry("appeal")
    order(s, s.clerk, s.other, "appeal", PDF + b"% letter\n", on=s.today)
    check("a late letter waits too", task in s.pending_court_tasks(s.judge))
    letter = s.defendant_details(s.other)["papers"][-1]["number"]
    order(s, s.judge, s.other, "admit", **decision | {"paper": letter})
    s.add_docket_entry("domicile", party=s.other, result="abroad")
    check("and is in time once he is known to have 30 days, even after a refusal",
          codes(s).count("appeal") == 2 and task not in s.pending_court_tasks(s.judge)
          and not s.defendant_details(s.other)["papers"][-1]["is_late"])
    s.strike_docket_entry("appeal")
    s.add_docket_entry("domicile", party=s.other, result="mainland")
    visitor.submit("appeal", relief="减少利息", text="判决书寄错了地址")
    services = codes(s).count("decision_served")
    report_case_event(s.courts.case_port, s.number, "裁判送达", on=s.date_in_days(-1),
                      who=borrower["name"])
    until(lambda: codes(s).count("decision_served") > services)
    check("a service that the case system corrects makes an appeal timely too",
          codes(s).count("appeal") == 2 and task not in s.pending_court_tasks(s.judge), codes(s))
    refuses("only an appellant withdraws",
            s.try_add_docket_entry(s.clerk, "appeal_withdrawn", party=BANK), 400, "当事人")
    s.add_docket_entry("appeal_withdrawn", party=s.other)
    check("the other's appeal stands", s.judge.ask(s.case)["decision"]["stage"] == "appealed")


def sending_task(s):
    return next(row for row in s.clerk.ask("cases")["decide"]["rows"] if "报送二审" in row["next"])


def check_sending(s):
    check("the day for sending up is unknown until the bank is served", "on" not in sending_task(s)
          and any(task.startswith("上诉状待送达") for task in s.pending_court_tasks(s.clerk)),
          s.pending_court_tasks(s.clerk))
    s.add_docket_entry("appeal_served", party=BANK)
    days = until(lambda: s.deadlines_by_code("bank"), lambda got: "appeal_answer" in got)
    check("then the bank has its deadline, and the clerk his",
          s.date_in_days(15) <= days["appeal_answer"]
          == s.judge.ask(s.case)["appeals"]["parties"][0]["answer_by"] < sending_task(s)["on"],
          days)
    s.add_docket_entry("appeal_answered", party=BANK)
    check("its answer ends the one and shortens the other",
          sending_task(s)["on"] < s.date_in_days(15)
          and until(lambda: "appeal_answer" not in s.deadlines_by_code("bank")))


def check_higher_court(s):
    judge, clerk = s.add_court_staff("judge", "鲁99"), s.add_court_staff("clerk", "鲁99")
    strangers = [s.add_court_staff("judge", "鲁9903" if s.court != "鲁9903" else "鲁9902"),
                 s.add_court_staff("judge", "鲁")]

    def sees(who):
        listed = who.ask("appeals")
        return (who.send(s.case)[0], listed["open"]["total"], who.ask("counts").get("appeals", 0),
                who.ask("appeals/find", {"q": s.name})["open"]["total"])

    hidden, shown = (404, 0, 0, 0), (200, 1, 1, 1)
    check("before it is sent up, the higher court has no such case", sees(judge) == hidden)
    assert s.try_add_docket_entry(s.clerk, "sent_up")[0] == 200
    check("afterwards it alone has", [sees(who) for who in (judge, clerk, *strangers)]
          == [shown, shown, hidden, hidden] and not s.pending_court_tasks(s.clerk)
          and judge.ask("appeals/find", {"q": "无此人"})["open"]["total"] == 0)
    check("the bank reads where it went",
          until(lambda: ABOVE in str(s.officer.ask(f"suits/{s.reference}/timeline"))))
    refuses("it is sent up once", s.try_add_docket_entry(s.clerk, "sent_up"), 409, "已报送")
    page, filing = judge.ask(s.case), s.case.replace("cases/", "filings/")
    check("the higher court is offered only its own steps",
          [form["code"] for form in page["forms"]]
          == ["appeal_withdrawn", "appeal_accepted", "appeal_decision"]
          and not any(e.get("can_strike") for e in page["docket"])
          and not page["operative"]["can_confirm"] and not clerk.ask(filing)["acts"], page["forms"])
    check("and is refused the others",
          [s.try_add_docket_entry(judge, "decision", PDF, result="judgment")[0],
           s.try_add_docket_entry(judge, "struck", entry=len(page["docket"]), text="有误")[0],
           judge.send(f"{s.case}/operative")[0],
           judge.send(f"{s.case}/judgment.docx")[0]] == [403] * 4)
    unsent = next(p for p in s.defendant_details(s.him)["papers"] if p["kind"] == "evidence")
    read = str([judge.ask(f"{s.case}/{part}") for part in ("contest", "defendants")])
    report = text_of(judge.ask(f"{filing}/files/report.pdf"))
    check("it reads the appeal, but no draft and no unsent paper", "保证期间已经届满" in read
          and "法官的草稿" not in read and "未转送的收据" not in read + report
          and "未转送的收据" in text_of(s.judge.ask(f"{filing}/files/report.pdf"))
          and judge.send(f"{s.case}/defendants/{s.him}/file?paper={unsent['number']}")[0] == 404)
    s.judge.ask(f"{s.case}/findings", {"act": "enter"})
    check("it reads the findings once they are entered",
          "法官的草稿" in str(clerk.ask(f"{s.case}/contest")))
    auditor = s.add_court_staff("auditor", "鲁")
    check("its reading is audited", until(lambda: any(
        line["by"] == judge.name and "二审法院" in line.get("reason", "")
        for line in auditor.ask("log", {"action": "desk.read"})["lines"])))

    assert s.try_add_docket_entry(clerk, "appeal_accepted", text="（2027）鲁99民终1号")[0] == 200
    s.strike_docket_entry("sent_up")
    check("striking ends the access", sees(judge) == hidden)
    report_case_event(s.courts.case_port, s.number, "二审立案", on=s.today)
    check("the case system's report counts as sending up", until(lambda: sees(judge) == shown))
    return judge, clerk


def check_file(s, clerk):
    order = {"cases": [{"organisation": "ccb.sd", "reference": s.reference}], "scope": "all"}
    path = f"downloads/{clerk.ask('downloads', order)['id']}"
    archive = zipfile.ZipFile(io.BytesIO(clerk.ask(path)))
    names, listed = str(archive.namelist()), str(clerk.ask(f"{s.case}/files"))
    index = zipfile.ZipFile(archive.open("目录.xlsx")).read("xl/worksheets/sheet1.xml").decode()
    states = {item["state_label"] for item in s.clerk.ask(f"{s.case}/files")["items"]}
    check("the higher court is not told what the first court has sent or imported",
          "'state'" not in listed and not any(state in listed + index for state in states), states)
    check("the higher court lists and downloads the file, without the unsent paper",
          all("上诉状" in seen and "未转送的收据" not in seen for seen in (names, listed)),
          (names, listed))
    check("which has the judgment that came from the case system",
          "办案系统的文书/001_民事判决书.pdf" in names, names)
    refuses("but confirms no import", clerk.call("POST", f"{path}/imported"), 403, "一审法院")


def check_second_instance(s, judge, clerk):
    assert s.try_add_docket_entry(judge, "appeal_decision", PDF, result="upheld")[0] == 200
    check("the higher court leaves an upheld operative part to the first court",
          [who.send(f"{s.case}/operative")[0] for who in (judge, s.judge)] == [403, 200])
    check("and then has the services to enter",
          [row["next"] for row in clerk.ask("appeals")["open"]["rows"]] == ["二审裁判待送达"])
    for place in (BANK, s.him, s.other):
        assert s.try_add_docket_entry(clerk, "final_served", party=place)[0] == 200
    check("which leave the effect to the first court", clerk.ask("appeals")["done"]["total"] == 1
          and s.judge.ask(s.case)["decision"]["can_confirm"] and "appeal" not in s.defendant_page())
    assert until(lambda: "enforce" in s.deadlines_by_code("bank"))

    s.strike_docket_entry("appeal_decision")
    until(lambda: "enforce" not in s.deadlines_by_code("bank"))
    reports = codes(s).count("appeal_decision")
    # Only the case system can report a decision without its result.
    report_case_event(s.courts.case_port, s.number, "二审裁判", on=s.today)
    until(lambda: codes(s).count("appeal_decision") > reports)
    for place in (BANK, s.him, s.other):
        s.add_docket_entry("final_served", party=place)
    assert until(lambda: "enforce" in s.deadlines_by_code("bank"))
    s.add_docket_entry("decision", PDF + b"% retried\n", result="judgment", reason="发回重审")
    check("if it was a remand, the bank does not take the new judgment for final",
          until(lambda: "enforce" not in s.deadlines_by_code("bank")))


def check_remand(s):
    ruling = PDF + b"% remand\n"
    s.strike_docket_entry("decision")
    for number, entry in reversed(list(enumerate(s.judge.ask(s.case)["docket"], 1))):
        if entry["code"] in ("final_served", "appeal_decision") and not entry.get("is_struck"):
            s.add_docket_entry("struck", entry=number, text="登记有误")
    s.add_docket_entry("appeal_decision", ruling, result="remanded", text="事实不清")

    def remands():
        return [r for r in s.defendant_page()["rulings"] if r["kind"] == "remand"]

    is_shown_early = remands() or s.visitor.get(f"suit/papers/{sm3(ruling)}")[0] == 200
    s.add_docket_entry("final_served", party=s.him)
    check("a defendant reads a remand once it is served on him", not is_shown_early
          and [(r["sm3"], r["text"], r["is_appealable"]) for r in remands()]
          == [(sm3(ruling), "事实不清", False)]
          and s.visitor.get(f"suit/papers/{sm3(ruling)}")[1] == ruling
          and "judgment" not in s.defendant_page(), s.defendant_page())
    check("also on the bank's phone page",
          until(lambda: s.phone.suit_status().get("ruling", {}).get("kind") == "remand"))
    refuses("and the judgment cannot take effect",
            s.try_add_docket_entry(s.judge, "effective", on=s.today, text="无人上诉"), 409,
            "发回重审")


def main():
    with Consortium() as chain:
        s = ServedSuit(chain)
        check_ruling(s)
        check_timely(s)
        check_reported_effect(s)
        check_late(s)
        check_sending(s)
        judge, clerk = check_higher_court(s)
        check_file(s, clerk)
        check_second_instance(s, judge, clerk)
        check_remand(s)
    check.finish()


if __name__ == "__main__":
    main()
