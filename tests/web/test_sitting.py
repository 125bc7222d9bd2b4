#!/usr/bin/env python3
"""Undefended cases go from their hearing to the bank and to their effect in Chromium:
`test_sitting.py [CASES]`. CASES is a multiple of 5. With 50, LibreOffice makes the PDFs. All people
are invented."""
import sys
from datetime import timedelta
from types import SimpleNamespace

from support.bank.bank_pages import BankPageClient
from support.bank.case_commands import PASSWORDS
from support.bank.staff_forms import motion_step
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium, run
from support.court.docket_form import enter_step, send_step
from support.court.judgment_pdfs import docx_paragraphs, text_to_pdf, unzip_drafts
from support.court.undefended_cases import COURT, JUDGE, UndefendedCases
from support.loans.scripted_loan import PASSWORD, CourtStaffClient
from support.suits.operative_forms import JudgeForm
from support.waiting import is_listening, until

check = Checks()
CASES = int(sys.argv[1]) if len(sys.argv) > 1 else 5
FULL_SITTING, INPUTS_MAX, IN_FORCE_AFTER_DAYS = 50, 250, 30
PUBLICATION_DAYS, APPEAL_DAYS = 30, 15
APPEAL_NUMBER, RETRIAL_NUMBER = "（2027）鲁99民终8号", "（2027）鲁9922民初9号"


def refuses(what, answer, status, words):
    check(what, answer[0] == status and words in answer[1]["detail"], answer)


def path_of(case):
    return f"cases/{case['organisation']}/{case['reference']}"


def check_before(w):
    def drafts(who, cases):
        return who.send("judgments/drafts", {"cases": cases})
    other = CourtStaffClient(w.port, w.config, "other", "judge", COURT)
    other.sign_in()
    plain, guaranteed = w.later
    check("a judge lists only his own cases", w.judge.ask("cases")["to_judge"] == CASES
          and other.ask("judgments")["heard"]["total"] == 0)
    seen = w.clerk.ask(f"{path_of(guaranteed)}/sitting")
    check("a clerk sees nothing of the findings", not seen["liabilities"] and "draft" not in seen
          and all(o["code"] != "finding" for o in seen["obstacles"]), seen)
    check("never says 「可生成草稿」: the guarantor's liability has no finding",
          "draft" not in w.judge.ask(f"{path_of(guaranteed)}/sitting")
          and "draft" in w.judge.ask(f"{path_of(plain)}/sitting"))
    refuses("a clerk gets no drafts", drafts(w.clerk, [plain]), 403, "")
    refuses("nor does a colleague", drafts(other, [plain]), 409, "法官")
    refuses("without any draft the obstacles are the answer", drafts(w.judge, [guaranteed]), 409,
            "尚未认定")
    refuses("a sitting has at most 50 cases", drafts(w.judge, [plain] * 51), 400, "至多 50 件")
    refuses("an unknown case is named", drafts(w.judge, [{**plain, "reference": "NONE"}]), 404,
            "NONE")
    for on, clerk, status, words in ((w.day, " ", 400, "书记员"),
                                     (w.day + timedelta(1), "安然", 400, "判决日期"),
                                     (w.day, "安然", 409, "早于开庭日")):
        refuses(f"a final text is refused: {words}", w.judge.send("judgments/drafts", {
            "cases": [plain], "signing": {"on": str(on), "clerk": clerk}}), status, words)


def check_after(w):
    for case in w.heard:
        page = w.judge.ask(path_of(case))
        part = page["operative"]["confirmed"]
        check(f"{page['case_number']} is confirmed as claimed and served",
              part["is_compared"] and part["total"] == page["amount"]
              and [one["part"] for one in part["liable"]]
              == ["debtor", "joint"][:len(page["defendants"])]
              and page["decision"]["stage"] == "computed", page)
    case = w.later[1]
    paper = text_to_pdf(
        f"民事判决书\n{w.judge.ask(path_of(case))['case_number']}\n判决如下：驳回。")
    body, file = {"cases": [case]}, ("paper/1", ("判决书.pdf", paper))
    refuses("a clerk uploads no judgment", w.clerk.send("judgments/sealed", body, *file), 403, "")
    refuses("one before the hearing needs a reason", w.judge.send("judgments/sealed", body, *file),
            409, "尚未开庭")


def publish_complaint(w):
    path = path_of(w.later[0])
    [party] = w.defendant_numbers(w.later[0]["reference"])
    step = {"code": "served", "party": party, "way": "publication"}
    refuses("no publication precedes its paper", send_step(w.clerk, path, {
        **step, "published_on": str(w.day - timedelta(PUBLICATION_DAYS + 1))}), 400, "早于")
    enter_step(w.clerk, path, {**step, "published_on": str(w.day - timedelta(PUBLICATION_DAYS))})


def check_publication_runs(w):
    path = path_of(w.later[0])
    page = w.judge.ask(path)
    party = page["parties"][-1]
    check("a published judgment is not served yet, and its last day is known",
          page["decision"]["stage"] == "unserved" and "served_on" not in party
          and party["appeal_until"] >= str(w.day + timedelta(PUBLICATION_DAYS + APPEAL_DAYS))
          and [one["party"] for one in page["docket"] if one["code"] == "decision_served"] == [1],
          page)
    check("the fee that was typed in the sitting is in the orders",
          "260" in str(w.judge.ask(f"{path}/judgment")["questions"]))
    refuses("no reason gives it effect", send_step(w.judge, path, {
        "code": "effective", "on": str(w.day), "text": "各方放弃上诉"}), 409, "公告")
    refuses("nobody can call it served today", send_step(w.clerk, path, {
        "code": "decision_served", "party": party["place"], "way": "publication",
        "on": str(w.day)}), 400, "刊登日期")


def check_publication_ends(w):
    path = path_of(w.later[0])
    page = until(lambda: w.clerk.ask(path), lambda seen: "served_on" in seen["parties"][-1])
    check("the platform enters the service when the period ends",
          page["parties"][-1]["served_on"] == str(w.day)
          and page["decision"]["force_on"] > str(w.day + timedelta(APPEAL_DAYS)), page)
    enter_step(w.clerk, path, {"code": "struck", "entry": len(page["docket"]), "text": "有误"})
    check("and its publication is struck with it",
          not {"served_on", "publication"} & w.clerk.ask(path)["parties"][-1].keys())


def check_bank_doubts_effect(w):
    case = w.heard[0]
    enter_step(w.clerk, path_of(case),
               {"code": "decision_served", "party": w.defendant_numbers(case["reference"])[0],
                "published_on": str(w.day)})
    check("an effect before a publication's end is the judge's to correct",
          "生效日期待更正" in w.judge.ask(path_of(case))["heading"])
    w.start_bank()
    until(lambda: is_listening(w.courts.pages_port))
    officer = BankPageClient(w.courts.pages_port, "yu", PASSWORDS["yu"])
    page = until(lambda: str(officer.call("GET", f"suits/{case['reference']}/judged")[1]),
                 lambda seen: "公告送达待核对" in seen)
    check("never says 「无人上诉」 then, and stops the sum",
          "'无人上诉'" not in page and "待核定" in page, page)


def check_enforcement(w, run_pages):
    """The first case has a doubted effect. An approval sends nothing for a disabled drafter."""
    w.day += timedelta(IN_FORCE_AFTER_DAYS)
    w.restart_court()
    w.start_bank()
    until(lambda: is_listening(w.courts.pages_port))
    reviewer = BankPageClient(w.courts.pages_port, "feng", PASSWORDS["feng"])

    def received():
        return [motion for case in w.heard for motion in reviewer.call(
            "GET", f"suits/{case['reference']}/motions")[1]["motions"] if "handed_in_on" in motion]

    def count_enforceable():
        return sum(suit.get("progress", {}).get("code") == "enforceable"
                   for suit in reviewer.call("GET", "suits")[1]["suits"])

    def change_officer(verb):
        done = run("account", verb, "--config", w.chain.chain / "bank/config.yaml", "--name", "yu",
                   "--by", "test")
        assert done.returncode == 0, done

    # The page draws only the rows near its window, so it cannot be asked for their number.
    until(count_enforceable, lambda count: count >= CASES - 1)
    run_pages("applications")
    until(lambda: len(received()) == CASES - 2)
    change_officer("disable")
    [last] = reviewer.call("GET", "motions?state=review")[1]["motions"]
    reviewer.call("POST", f"suits/{last['suit']}/motions/{last['reference']}",
                  motion_step(last, "approve"))
    change_officer("enable")
    run_pages("sending")
    check("the court has each application once",
          until(lambda: len(received()) == CASES - 1))


def check_case_file(w):
    case = next(one for one in w.heard if len(w.defendant_numbers(one["reference"])) > 1)
    items = w.clerk.ask(f"{path_of(case)}/files")["items"]
    names = [item["name"] for item in items]
    check("a clerk imports each identity card once, under its holder's name, and no judgment",
          len({item["sm3"] for item in items}) == len(items) and "判决书" not in str(names)
          and f"居民身份证（{w.clerk.ask(path_of(case))['defendants'][-1]}）" in str(names), names)


def check_bank(w, run_pages):
    w.start_bank()
    until(lambda: is_listening(w.courts.pages_port))
    officer = BankPageClient(w.courts.pages_port, "yu", PASSWORDS["yu"])

    def stages(case):
        page = officer.call("GET", f"suits/{case['reference']}/judged")[1]
        return {stage["state"]: stage for stage in page["stages"]}

    for case in (*w.heard, w.later[0]):
        offered = until(lambda case=case: stages(case),
                        lambda seen: {"法院判项待采用", "待本行决定"} <= set(seen))
    officer.call("POST", f"suits/{w.later[0]['reference']}/days", {
        **offered["待本行决定"]["acts"][0]["with"], "act": "waive", "reason": "差额另行追索"})
    until(lambda: sum(duty["n"] for duty in officer.call("GET", "today")[1]["duties"]
                      if duty["code"] == "part_due") == CASES + 1)
    run_pages("bank")
    check("the full wins are accepted, and not appealed",
          all({"全部支持", "本行决定不上诉"} <= set(stages(case)) for case in w.heard))
    check("the reduced judgment still waits for officer and reviewer",
          {"法院判项待采用", "不上诉，待复核"} <= set(stages(w.later[0])))


def judge_and_remand(w):
    path, guarantor = path_of(w.later[1]), w.defendant_numbers(w.later[1]["reference"])[-1]
    w.judge.ask(f"{path}/findings",
                {"act": "save", "issue": f"party-{guarantor}", "result": "joint"})
    enter_step(w.judge, path, {"code": "decision", "result": "judgment", "reason": "提前开庭"},
               ("判决书.pdf", text_to_pdf("民事判决书")))
    for step in ({"code": "appeal", "party": guarantor},
                 {"code": "appeal_accepted", "text": APPEAL_NUMBER},
                 {"code": "appeal_decision", "result": "remanded"}):
        enter_step(w.judge, path, step)


def check_retrial(w):
    case, path = w.later[1], path_of(w.later[1])
    first_number = w.clerk.ask(path)["case_number"]
    other = CourtStaffClient(w.port, w.config, "second", "judge", COURT, person="周正")
    other.sign_in()
    enter_step(w.clerk, path, {"code": "assigned", "judge": JUDGE})
    enter_step(w.clerk, path,
               {"code": "hearing", "on": str(w.day), "time": "09:00", "room": "第二法庭"})
    for words in ("重审的案号", "另行组成合议庭", f"{JUDGE}参加过原审", "尚未认定", "出庭情况"):
        refuses(f"the retrial has no draft: {words}", w.judge.send(f"{path}/judgment.docx"), 409,
                words)
    panel = {"code": "assigned", "panel": "审判长吴平、审判员周正、人民陪审员郑直"}
    refuses("the panel includes the judge",
            send_step(w.clerk, path, {**panel, "judge": JUDGE}), 400, "合议庭")
    enter_step(w.clerk, path, {**panel, "judge": "周正"})
    enter_step(w.clerk, path,
               {"code": "accepted", "result": "ordinary", "case_number": RETRIAL_NUMBER,
                "on": str(w.day - timedelta(20))})
    state = other.ask(f"{path}/sitting")
    other.ask("attendance", {"cases": [{**case, "hearing_on": str(w.day), "parties": [
        {**row, "came_on": str(w.day - timedelta(9)), "way": "post"}
        for row in state["attendance"]["parties"]]}]})
    other.ask(f"{path}/findings",
              {"act": "save", "issue": state["liabilities"][0]["key"], "result": "joint"})
    [final] = unzip_drafts(other.ask("judgments/drafts", {
        "cases": [case], "signing": {"on": str(w.day), "clerk": "安然"}}))
    (w.chain.folder / "retrial.docx").write_bytes(final)
    text = "\n".join(docx_paragraphs(final))
    check("its final text recites the first judgment and the remand", all(
        words in text for words in (
            f"\n{RETRIAL_NUMBER}\n", f"作出{first_number}民事判决",
            f"{state['defendants'][-1]}不服", f"作出{APPEAL_NUMBER}民事裁定",
            "依法适用普通程序，另行组成合议庭", "人民陪审员　　郑直"))
          and not any(words in text for words in ("草稿", "减半", JUDGE)), text)
    check("and says why it admits the evidence",
          "未提出书面异议" in text and "予以采信" in text, text)
    other.ask("judgments/sealed", {"cases": [case]}, "paper/1", ("判决书.pdf", text_to_pdf(text)))
    check("and agrees with the new operative part",
          JudgeForm(other, path).beside["state"] == "equal")


def main():
    with Consortium() as chain:
        w = UndefendedCases(chain, CASES, has_later=True)

        def run_pages(phase):
            servers = SimpleNamespace(environment={
                "COURT": f"http://127.0.0.1:{w.port}", "PASSWORD": PASSWORD, "PHASE": phase,
                "BANK": f"http://127.0.0.1:{w.courts.pages_port}", "CASES": str(CASES),
                "OFFICER_PASSWORD": PASSWORDS["yu"], "REVIEWER_PASSWORD": PASSWORDS["feng"],
                "FOLDER": str(chain.folder)})
            check(f"the pages: {phase}", run_browser_test(servers, "sitting", []))

        check_before(w)
        enter_step(w.clerk, path_of(w.heard[0]), {"code": "accepted", "result": "ordinary"})
        publish_complaint(w)
        run_pages("hearing")
        check_after(w)
        check_publication_runs(w)
        check_case_file(w)
        check_bank(w, run_pages)
        judge_and_remand(w)
        w.day += timedelta(IN_FORCE_AFTER_DAYS)
        w.restart_court()
        run_pages("effect")
        check("every effect is confirmed", all(
            w.judge.ask(path_of(case))["decision"]["stage"] == "confirmed" for case in w.heard))
        check_publication_ends(w)
        check_retrial(w)
        check_bank_doubts_effect(w)
        check_enforcement(w, run_pages)
        counts = [int(word) for word in (chain.folder / "inputs").read_text().split()]
        inputs = sum(counts[::2]) + sum(counts[1::2]) * FULL_SITTING // CASES
        print(f"{inputs} clicks and keys for fifty cases")
        check(f"they are at most {INPUTS_MAX}", inputs <= INPUTS_MAX, counts)
    check.finish()


if __name__ == "__main__":
    main()
