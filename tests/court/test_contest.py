#!/usr/bin/env python3
"""A contested case at the court's desk. The clerk serves, enters papers and forwards them. The
judge decides requests and makes findings, and his sums are compared with `guzheng calc claim` on
the bank's own input. A second case is undefended, and shows the proposals, the award and
the draft judgment."""
import copy
import io
import json
import zipfile
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from xml.etree import ElementTree

from support.bank.case_commands import CaseCommands, run_with_stdin
from support.consortium import Checks
from support.court.court_client import PDF, CourtPlatform, build_filing, filing_document
from support.court.court_commands import (
    RULING, SandboxCaseSystem, configure_case_system, connect_bank_to_platform, filing_status)
from support.court.court_commands import CourtCommands
from support.court.court_restore import CourtPageClient
from support.court.docket_form import send_step
from support.court.judgment_files import prefilled_values
from support.suits.operative_forms import JudgeForm
from support.waiting import until

CONTRACT, DRAWDOWN, TERM, RATE, REPAYMENT, SUM, GUARANTEE, COSTS = (
    f"topic-{n}" for n in range(1, 9))
REASON = "收条与银行流水相符"
check = Checks()


def day(ahead):
    return str(datetime.now(timezone(timedelta(hours=8))).date() + timedelta(ahead))


PAID = {"on": day(-20), "amount": "5000.00"}


class Case:
    """The bank's registered suit against a firm and its guarantor, with the court's staff."""

    def __init__(self, chain):
        self.bank = bank = CaseCommands(chain)
        self.port = connect_bank_to_platform(chain, bank)
        SandboxCaseSystem(chain, 2)
        configure_case_system(chain, court_step_s=0)
        bank.set_up()
        self.filer = chain.start_platform()
        self.contracts = sorted(loan["contract_no"] for loan in bank.ask("yu", "list")[1]["loans"])
        self.file(self.contracts[0])
        self.desk = desk = CourtCommands(chain, self.court)
        desk.add_account("second", self.court, "clerk")
        desk.add_account("colleague", self.court, "judge")
        desk.add_account("stranger", "鲁9903", "judge")
        desk.add_account("auditor", "平台", "auditor")
        self.staff = {name: CourtPageClient(self.port, name) for name in
                      ("clerk", "second", "other", "judge", "colleague", "stranger", "auditor")}
        self.register("clerk", "judge")

    def file(self, contract):
        bank = self.bank
        self.reference = bank.ask("yu", "draft", contract)[1]["drafts"][0]["reference"]
        self.claim = bank.ask("yu", "show", self.reference)[1]["suit"]["claim"]
        assert bank.ask("feng", "approve", self.reference, "--confirm")[0] == 0
        until(lambda: bank.ask("yu", "file", self.reference)[0] == 0)
        self.court = filing_status(self.filer, self.reference)["court"]

    def register(self, clerk, judge):
        self.desk.act(clerk, "accept", self.reference)
        self.call("clerk", "docket", {"code": "assigned", "judge": judge})
        self.borrower, self.guarantor = (p["place"] for p in self.get("defendants")["parties"])

    def with_instalments(self):
        """Another such suit, on a loan that is repaid in equal instalments."""
        other = copy.copy(self)
        other.file(self.contracts[5])
        roles = {"clerk": "clerk", "judge": "judge", "colleague": "judge"}
        for name, role in roles.items():
            self.desk.add_account(f"{name}2", other.court, role)
        other.staff = {name: CourtPageClient(self.port, f"{name}2") for name in roles}
        other.register("clerk2", "judge2")
        return other

    def call(self, who, path, body=None, scan=None):
        if path == "docket":
            return send_step(self.staff[who], f"cases/ccb.sd/{self.reference}", body, scan)
        return self.staff[who].call("POST" if body else "GET",
                                    f"cases/ccb.sd/{self.reference}/{path}", body,
                                    scan and {"paper/1": ("scan", scan)})

    def get(self, path, who="judge"):
        code, page = self.call(who, path)
        assert code == 200, page
        return page

    def act(self, who, place, act, **members):
        return self.call(who, f"defendants/{place}", {"act": act, **members})

    def enter_paper(self, place, act, **members):
        body = {"act": act, "on": day(0), **members}
        code, done = self.call("clerk", f"defendants/{place}", body, PDF + f"% {act}\n".encode())
        assert code == 200, done
        return done["paper"]

    def defendant(self, place):
        return next(p for p in self.get("defendants")["parties"] if p["place"] == place)

    def issues(self, who="judge"):
        return {issue["key"]: issue for issue in self.get("contest", who)["issues"]}

    def find(self, issue, who="judge", **members):
        return self.call(who, "findings", {"act": "save", "issue": issue, "result": "partly",
                                           "text": REASON, **members})

    def work(self, group, who="clerk"):
        return self.staff[who].call("GET", "forwards")[1][group]["rows"]

    def waiting(self, who):
        return [row["next"] for row in self.staff[who].call("GET", "cases")[1]["decide"]["rows"]]

    def entries(self, code):
        return [e for e in filing_status(self.filer, self.reference)["docket"] if e["code"] == code]


def is_refused(answer, code, words=""):
    return answer[0] == code and words in answer[1]["detail"]


def proposals(page):
    return {one["key"]: one["proposal"] for one in page["issues"] + page["liabilities"]
            if "proposal" in one}


def open_keys(page):
    return {one["key"] for one in page["issues"] + page["liabilities"] if one["is_open"]}


def undefended(case):
    for place in (case.borrower, case.guarantor):
        case.call("clerk", "docket", {"code": "served", "party": place})
    case.call("clerk", "docket", {"code": "accepted", "result": "simple"})
    page, guarantor = case.get("contest"), f"party-{case.guarantor}"
    facts = dict.fromkeys((CONTRACT, DRAWDOWN, TERM, RATE, REPAYMENT, SUM), "proved")
    check("what nobody disputes and the records confirm is proposed, but not the guarantor",
          proposals(page) == facts | {f"party-{case.borrower}": "debtor"}
          and open_keys(page) == {guarantor}, page)
    shown, note = page["liabilities"][1], case.claim["notes"][0]
    period = shown["guarantee"]
    check("his period runs from the acceleration", shown["claimed"] == "joint"
          and period["from"] == note["accelerated_on"] and not period["is_missed"]
          and period["until"][:7] == f"{int(period['from'][:4]) + 3}{period['from'][4:7]}", shown)
    page = case.call("judge", "findings",
                     {"act": "save", "issue": guarantor, "result": shown["claimed"]})[1]
    award, sums = page["award"]["result"], calculate(case.claim)
    fee = json.loads(run_with_stdin(json.dumps({"amount": page["amount"]}), "calc", "fee",
                                    "--json").stdout)
    check("one finding completes the award", page["award"]["open"] == 0 and award["parts"] == sums
          and award["fee"]["total"] == award["fee"]["defendants"] == fee["half"]
          and [row["base"] for row in award["accrues"]] == [sums["principal"], sums["interest"]]
          and not award["is_less"], page["award"])
    page = case.find(RATE, compound="refused")[1]
    check("refused compound interest is not awarded, and the sum follows",
          page["award"]["result"]["parts"]["compound"] == "0.00"
          and len(page["award"]["result"]["accrues"]) == 1 and proposals(page)[SUM] == "partly",
          page["award"])
    case.find(RATE, act="clear")
    check("a rejected contract leaves no sum, and no liability is proposed",
          "合同签订" in (page := case.find(CONTRACT, result="not_proved")[1])["award"]["no_sum"]
          and open_keys(page) == {f"party-{case.borrower}"}, page["award"])
    check("an undisputed issue is upheld without a reason",
          case.find(CONTRACT, result="proved", text="")[1]["award"]["open"] == 0)


def draft_text(case):
    with zipfile.ZipFile(io.BytesIO(case.get("judgment.docx"))) as file:
        return "".join(ElementTree.fromstring(file.read("word/document.xml")).itertext())


def draft(case, auditor):
    guarantor = f"party-{case.guarantor}"
    case.find(guarantor, act="clear")
    blocking = [(o["code"], o.get("issue")) for o in case.get("judgment")["obstacles"]
                if not o["is_warning"]]
    check("a missing finding is named, and keeps the draft back",
          blocking == [("finding", guarantor)]
          and is_refused(case.call("judge", "judgment.docx"), 409, "的责任承担”尚未认定"), blocking)
    parts = case.find(guarantor, result="joint", text="保证合同真实")[1]["award"]["result"]["parts"]
    for body, label in (({"days": "十"}, "履行天数"), ({"days": "15", "fee": "99999"}, "受理费")):
        check(f"a wrong choice is refused: {body}",
              is_refused(case.call("judge", "judgment", body), 400, label))
    case.call("judge", "judgment", {"days": "15", "fee": "1,000", "direct": True})
    text = draft_text(case)
    check("before the hearing, the draft has the sums, reasons and choices, but no attendance",
          all(words in text for words in (
              "草稿", "到庭情况：【请补充】", "保证合同真实。", "十五日内向原告", "负担1,000.00元",
              f"偿还借款本金{Decimal(parts['principal']):,}元", "直接向原告支付")), text)
    check("nobody else reads it", [case.call(who, "judgment.docx")[0]
                                   for who in ("clerk", "colleague")] == [403, 403])
    lines = auditor.call("POST", "log", {"action": "desk.find"})[1]["lines"]
    check("the download is audited",
          ("judge2", "下载判决书草稿") in [(line["by"], line.get("reason")) for line in lines],
          lines)


def acceleration(case):
    names = {one["name"]: one["number"] for one in case.get("contest")["evidence"]}
    notice, receipt = names["提前到期通知书"], names["提前到期通知书（送达回执）"]
    case.enter_paper(case.borrower, "dispute", item=notice, points=["true"])
    page = case.find(f"item-{notice}", result="not_proved")[1]
    issues = case.issues()
    check("a rejected notice shows its receipt and leads to the finding on the term",
          [one["number"] for one in issues[f"item-{notice}"]["evidence"]] == [notice, receipt]
          and issues[f"item-{notice}"]["bears_on"] == [TERM] and open_keys(page) == {TERM}
          and (issues[TERM]["adjusts"], issues[TERM]["served_on"]) == ("term", day(0)), issues)
    note = case.claim["notes"][0]
    due = sum(Decimal(row["principal"]) for row in note["schedule"] if row["due"] <= day(0))
    page = case.find(TERM, result="not_proved")[1]
    award = page["award"]["result"]
    check("without acceleration only the instalments that are due count",
          0 < due == Decimal(award["parts"]["principal"]) == Decimal(award["accrues"][0]["base"])
          and award["is_less"] and Decimal(page["sum"]["result"]["not_due"]) > due, page["sum"])
    rows = [row["cells"] for row in case.get("calculation")["rows"]]
    amounts = [Decimal(cells[5].replace(",", "").rstrip("元")) for cells in rows]
    check("the sheet's steps add up to the award, and it is a PDF too",
          sum(amounts[:-1]) == amounts[-1] == Decimal(award["parts"]["total"])
          and "未到期的本金" in str(rows) and case.get("calculation.pdf")[:5] == b"%PDF-", rows)
    check("others get the sheet without the judge's findings",
          "未到期的本金" not in str(case.get("calculation", "clerk")))
    note["accelerated_on"] = day(0)
    award = case.find(TERM, acceleration="moved", accelerated_on=day(0))[1]["award"]["result"]
    check("an acceleration on the day of service makes everything due",
          award["parts"] == calculate(case.claim) and award["accrues_from"] == day(0), award)
    for members in ({"acceleration": "moved"}, {"accelerated_on": day(0)}, {"due_by": day(0)},
                    {"acceleration": "moved", "accelerated_on": day(1)}):
        check(f"a wrong finding on the term is refused: {list(members)}",
              is_refused(case.find(TERM, **members), 400, "提前到期"))
    case.call("clerk", "docket", {"code": "defence", "party": case.guarantor})
    check("an answer that the platform does not hold ends the proposals",
          proposals(page := case.get("contest")) == {} and DRAWDOWN in open_keys(page), page)
    parts = case.find(RATE, compound="refused")[1]["award"]["result"]["parts"]
    case.call("judge", "docket", {"code": "decision", "result": "judgment"}, RULING)
    texts = [entry["text"] for entry in case.entries("finding")]
    check("the docket words the new findings",
          len(texts) == 5 and "日提前到期" in texts[1] and "复利不予支持" in texts[2], texts)
    wanted = {"principal": parts["principal"], "penalty": parts["penalty"], "compound": "0.00",
              "days": "15", "fee": "1000.00", "fee_to_bank": "1000.00",
              f"liable.{case.guarantor}": "连带责任"}
    for who in ("judge", "colleague"):
        known = {field["key"]: field.get("known") for field in case.get("operative", who)["fields"]}
        check(f"the form of the operative part has the findings and choices, for the {who}",
              wanted.items() <= known.items(), known)
    check("the choices are fixed with the judgment",
          case.call("judge", "judgment", {"days": "10"})[0] == 409)


def remand(case):
    def enter(code, scan=None, **members):
        answer = case.call("colleague", "docket", {"code": code, **members}, scan)
        assert answer[0] == 200, answer

    form = JudgeForm(case.staff["judge"], f"cases/ccb.sd/{case.reference}")
    answer = form.send({"periods": "本金 合同 合同 年利率27%", f"liable.{case.borrower}": "还款"})
    check("a rate above 24 % is confirmed as the paper names it", answer[0] == 200, answer)
    enter("appeal", party=case.borrower)
    enter("appeal_decision", result="remanded")
    check("a remand leaves no part to confirm",
          form.send(only_typed=True)[0] == 409)
    enter("assigned", judge="colleague2")
    case.find(f"party-{case.guarantor}", "colleague", result="none")
    enter("decision", RULING + b"%retrial", result="judgment", days="20")
    known = prefilled_values(case.get("operative", "colleague"))
    check("the judgment after a remand has its own award",
          known[f"liable.{case.guarantor}"] == "不承担责任"
          and "27%" not in known["periods"], known)


def service_and_silence(case):
    rows = case.work("services")
    check("each defendant waits for service, at this court only",
          {row["place"] for row in rows} == {case.borrower, case.guarantor}
          and all(row["on"] for row in rows) and not case.work("services", "other"), rows)
    case.call("clerk", "docket", {"code": "served", "party": case.borrower})
    check("only a served defendant has a deadline",
          case.defendant(case.borrower)["answer_by"] >= day(15)
          and "answer_by" not in case.defendant(case.guarantor)
          and [row["place"] for row in case.work("services")] == [case.guarantor])
    service = case.defendant(case.guarantor)["service"]
    check("the bank has filed what the contract says about service",
          service["electronic"] == "签约时已同意"
          and "保证人的诉讼文书送达地址" in service["clause"], service)
    rows = {row["row"]: {"agrees": True} for row in case.get("defendants")["rows"]}
    rows["D8"] = {"agrees": False, "text": "另还过一笔", "paid": [PAID]}
    case.enter_paper(case.borrower, "answer", answer={"rows": rows})
    check("never says 「无争议事实」: one defendant agrees, and the other is not served",
          {issue["stance"] for issue in case.issues().values()} == {"objects", "silent"})
    case.call("clerk", "docket", {"code": "served", "party": case.guarantor})
    case.enter_paper(case.guarantor, "answer")
    check("an answer that is only a scan sends the judge to it",
          "查阅原件" in case.issues()[RATE]["opinions"][1]["silence"])
    check("never says 「起诉状与证据相符」: the program cannot read what the scan disputes",
          RATE not in proposals(case.get("contest")))
    case.enter_paper(case.guarantor, "answer", answer={"rows": {
        "D1": {"agrees": True}, "D5": {"agrees": True},
        "D14": {"agrees": False, "text": "没有签过"}}})
    stances = {key: i["stance"] for key, i in case.issues().items() if i["stance"] != "silent"}
    check("an issue is agreed only if all agree with all of its rows",
          stances == {RATE: "agrees", REPAYMENT: "objects", GUARANTEE: "objects"}, stances)
    check("a disputed issue has no proposal", {REPAYMENT, GUARANTEE} <= open_keys(
        page := case.get("contest")) and RATE in proposals(page), page)


def evidence(case):
    paper = case.enter_paper(case.borrower, "hand_in", name="收条", rows=["D8"])
    case.enter_paper(case.guarantor, "dispute", item=2, points=["true", "relevant"])
    issues = until(case.issues, lambda all_: "fixing" in all_[REPAYMENT]["evidence"][-1])
    issue = issues[REPAYMENT]
    names = [exhibit["name"] for exhibit in issue["evidence"]]
    check("a dispute has the claim, the objection and the evidence that concerns it",
          "已还本金" in issue["claims"][0]["text"] and issue["opinions"][0]["repayments"] == [PAID]
          and (names[0], names[-1]) == ("还款明细", "收条") and "营业执照" not in names, issue)
    check("every row has the plaintiff's words",
          all(claim["text"] for one in issues.values() for claim in one["claims"]), issues)
    proved, unproved = ("；".join(issue["verification"][k]) for k in ("proved", "unproved"))
    check("late records and the defendant's file prove nothing about earlier times",
          "原始记录在存证前" in unproved and "“收条”在存证前" in unproved and "“收条”自" in proved
          and "当日" not in proved, issue)
    check("a disputed item is an issue of its own",
          issues["item-2"]["opinions"][1]["objections"][0]["what"] == "真实性、关联性")
    path = f"defendants/{case.borrower}/file?paper={paper}"
    check("staff open the file, its receipt and its certificate",
          case.get(path) == PDF + b"% hand_in\n"
          and b"filing-receipt" in case.get(f"{path}&part=receipt")
          and json.loads(case.get(f"{path}&part=certificate"))["disclosures"])
    check("another court finds nothing", all(
        case.call("stranger", page)[0] == 404
        for page in (path, "contest", "defendants", "calculation")))
    check("nor does anybody find a paper that is not there", all(
        case.call("clerk", page)[0] == 404 for page in (
            f"{path}0", f"{path}&part=x", path.partition("?")[0], "defendants/x/file?paper=1")))


def clerks_work(case):
    place = case.borrower
    check("roles and courts are kept apart", [
        case.act("judge", place, "forward", paper=1)[0], case.act("judge", place, "answer")[0],
        case.act("clerk", place, "extend")[0], case.act("clerk", place, "take_back", paper=1)[0],
        case.act("other", place, "hand_out")[0], case.act("clerk", 1, "hand_out")[0],
    ] == [403, 403, 403, 403, 404, 404])
    rows = case.work("papers")
    check("a paper needs a scan and a past day", all(
        case.call("clerk", f"defendants/{place}", {"act": "challenge", "on": on}, scan)[0] == 400
        for on, scan in ((day(0), None), (day(0), b"text"), (day(2), PDF), ("", PDF)))
          and case.work("papers") == rows)
    check("papers wait with their deadline, unseen by the plaintiff",
          len(rows) == 5 and all(row["on"] >= day(5) for row in rows)
          and not case.entries("defence"), rows)
    for row in rows:
        case.act("clerk", row["place"], "forward", paper=row["paper"])
    check("each is forwarded once", case.act("clerk", place, "forward", paper=1)[0] == 200
          and not case.work("papers") and len(case.entries("defence")) == 3)
    docket = case.staff["clerk"].call("GET", f"cases/ccb.sd/{case.reference}")[1]["docket"]
    check("the desk's docket links the paper, but not its typed content",
          "party_paper" in str(docket) and "party_content" not in str(docket))
    case.act("clerk", place, "appoint", name="韩律", number="379999197403180179", relation="律师",
             until=day(90), powers="general")
    agent = case.defendant(place)["agents"][0]["id"]
    check("a second clerk allows an agent, who can then get a code",
          [row["act"] for row in case.work("papers")] == ["allow"]
          and case.act("clerk", place, "allow", agent=agent)[0] == 403
          and case.act("second", place, "allow", agent=agent)[0] == 200
          and case.act("clerk", place, "hand_out", agent=agent)[1]["code"])
    case.act("clerk", place, "revoke", agent=agent)
    check("a revoked agent is gone", not case.defendant(place)["agents"])


def judges_rulings(case):
    place = case.guarantor
    paper = case.enter_paper(place, "request", what="appraisal")
    check("a request waits for the assigned judge alone",
          "申请鉴定" in "".join(case.waiting("judge")) and not case.waiting("colleague"))
    check("a refusal needs a reason", [
        case.act("judge", place, "decide", paper=paper, granted=False, text=text)[0]
        for text in ("", "无鉴定必要")] == [400, 200] and not case.waiting("judge"))
    check("a hearing is not online without consent",
          case.act("judge", place, "way", step="hearing", way="on")[0] == 409)
    case.act("judge", place, "extend", what="answer", until=day(60))
    case.act("clerk", place, "begin", step="hearing")
    shown = case.defendant(place)
    check("the ruling, the new deadline and the step that has begun are shown",
          (shown["papers"][-1]["ruling"], shown["answer_by"], shown["ways"][-1]["has_begun"])
          == ("refused", day(60), True), shown)
    rows = case.staff["judge"].call("GET", "cases")[1]["others"]["rows"]
    check("the judge's list waits for the new deadline, which is one defendant's alone",
          [row["on"] for row in rows] == [day(60)]
          and case.defendant(case.borrower)["answer_by"] < day(40), rows)


def calculate(claim):
    answer = json.loads(run_with_stdin(json.dumps(claim), "calc", "claim", "--json").stdout)
    return {part: answer[part]
            for part in ("principal", "interest", "penalty", "compound", "costs", "total")}


def recalculation(case):
    def sum_after(issue, **facts):
        return case.find(issue, **facts)[1]["sum"]

    claim, first = copy.deepcopy(case.claim), case.get("contest")["sum"]["result"]
    check("an objection alone changes no sum", first["found"] == calculate(claim)
          and "below_claim" not in first and not first["is_penalty_assumed"], first)
    early = str(date.fromisoformat(first["from"]) - timedelta(1))
    check("a repayment before the default gives no sum",
          list(sum_after(REPAYMENT, repayments=[PAID | {"on": early}])) == ["obstacle"])
    later = sum_after(REPAYMENT, repayments=[PAID | {"on": day(0)}])["result"]
    check("one after the cutoff is deducted, and interest is counted through its day",
          later["found"] == calculate(claim | {"cutoff": day(1), "payments": [
              {"date": day(0), "amount": PAID["amount"]}]})
          and (later["until"], later["deducted_later"]) == (day(0), "5000.00"), later)
    claim["payments"] = [{"date": PAID["on"], "amount": PAID["amount"]}]
    repaid = sum_after(REPAYMENT, repayments=[PAID])["result"]
    # Rounding at the repayment can add a fen to the penalty interest, which was not claimed.
    check("a repayment lowers the sum by more than itself",
          Decimal(repaid["found"]["total"]) + Decimal(repaid.get("above_claim", 0))
          == Decimal(calculate(claim)["total"])
          and Decimal(repaid["below_claim"]) > 5000 and repaid["recorded"] == first["found"],
          (repaid, calculate(claim)))
    for note in claim["notes"]:
        note.pop("penalty_surcharge", None)
        note.update(annual_rate="3", penalty_rate="3.9")
    found = sum_after(RATE, rate="3", penalty_rate="3.9")["result"]["found"]
    check("other rates count together with it", found == calculate(claim) != repaid["found"], found)
    dear = sum_after(COSTS, costs="90,000")["result"]
    check("costs that were not claimed are not awarded",
          dear["found"] == found and dear["above_claim"] == "90000.00", dear)
    for issue in (RATE, COSTS):
        case.find(issue, act="clear")
    for issue, members, words in (
            (RATE, {"rate": "4%"}, "年利率"), (COSTS, {"costs": "-1"}, "费用"),
            (REPAYMENT, {"repayments": [PAID | {"on": day(2)}]}, "还款日期"),
            (REPAYMENT, {"repayments": [PAID] * 21}, "20"), (REPAYMENT, {"text": " "}, "理由"),
            (REPAYMENT, {"repayments": [PAID], "result": "proved"}, "部分认定"),
            (RATE, {"result": "joint"}, "认定结果"), ("party-1", {}, "无此事项")):
        answer = case.find(issue, **members)
        check(f"a wrong finding is refused: {words}", is_refused(answer, 400, words), answer)
    check("cleared and refused findings leave no trace",
          case.get("contest")["sum"]["result"] == repaid)


def amendment(case):
    ruling = case.desk.chain.folder / "ruling.pdf"
    ruling.write_bytes(RULING)
    case.filer.post({"reference": "MORE", "kind": "amendment", "about": case.reference,
                     "court": case.court, "amount": "999999.00",
                     "documents": [filing_document("amendment_request", PDF)]})
    check("an amendment that waits changes nothing", case.issues()[RATE]["stance"] == "agrees")
    case.desk.act("judge", "grant", "MORE", "--ruling", ruling)
    check("never says 「无争议事实」: the complaint was amended after the answers",
          {issue["stance"] for issue in case.issues().values()} == {"objects", "silent"})


def judgment(case):
    def decide(who, **more):
        return case.call(who, "docket", {"code": "decision", "result": "judgment", **more}, RULING)

    name = case.defendant(case.guarantor)["name"]
    case.find(f"party-{case.guarantor}", result="none", text=f"{name}未签署保证合同")
    check("findings are the judge's own until the judgment",
          [case.find(RATE, who)[0] for who in ("clerk", "stranger")] == [403, 404]
          and case.find("", act="enter")[0] == 409 and not case.entries("finding")
          and all("finding" not in case.issues(who)[REPAYMENT] for who in ("clerk", "colleague")))
    check("another judge is asked why he decides", is_refused(decide("colleague"), 409, "其他法官"))
    case.call("clerk", "docket", {"code": "hearing", "on": day(24), "time": "09:00", "room": "一"})
    check("so is the judge before the hearing", is_refused(decide("judge"), 409, "尚未开庭"))
    decide("judge", reason=f"{name}同意提前开庭")
    found = case.entries("finding")
    check("the findings follow the judgment into the docket, without names",
          [(e["result"], e.get("rows"), e.get("party")) for e in found]
          == [("partly", ["D8", "D9"], None), ("not_proved", None, case.guarantor)]
          and "5,000.00" in found[0]["text"] and REASON in found[0]["text"]
          and "提前开庭" in case.entries("decision")[0]["reason"]
          and name not in str(filing_status(case.filer, case.reference)), found)
    check("and can no longer be changed", is_refused(case.find(RATE), 409, "已随判决"))
    docket = filing_status(case.filer, case.reference)["docket"]
    for entry in (*case.entries("decision"), *found):
        struck = case.call("judge", "docket", {"code": "struck", "text": "登记有误",
                                               "entry": docket.index(entry) + 1})
        assert struck[0] == 200, struck
    assert decide("colleague", reason="承办法官休假，代为裁判")[0] == 200
    case.find(RATE, "colleague")
    check("after a judgment that came without them, the assigned judge enters them once",
          [case.find("", who, act="enter")[0] for who in ("colleague", "judge", "judge")]
          == [403, 200, 409] and len(case.entries("finding")) == 4)


def without_records(case):
    case.reference = "BARE"
    case.filer.post(build_filing(case.reference, court=case.court))
    page = case.get("contest")
    check("a suit without records has no sum, and takes no finding before its registration",
          list(page["sum"]) == ["obstacle"] and case.find(REPAYMENT)[0] == 409, page)
    check("nor has it a proposal or a sheet", not proposals(page)
          and is_refused(case.call("judge", "calculation.pdf"), 409, "无法重算"), page)


def interest_as_claimed(case):
    for case.reference, claimed, runs in (("UNTIL-PAID", "是", "按另定的年利率"),
                                          ("UNTIL-SUIT", "否", "不再计息")):
        case.filer.post(build_filing(case.reference, court=case.court, elements={
            "principal": "500000.00", "penalty_rate": "6.525", "interest_until_paid": claimed}))
        case.desk.act("clerk", "accept", case.reference)
        until(lambda: filing_status(case.filer, case.reference).get("case_number"))
        case.call("judge", "docket", {"code": "decision", "result": "judgment"}, RULING)
        known = prefilled_values(case.get("operative"))
        check(f"without an award, later interest is proposed only if claimed: {claimed}",
              known["runs"] == runs, known)
        check("and no day base that the complaint lacks", "day_base" not in known, known)


def main():
    with CourtPlatform() as chain:
        case = Case(chain)
        for part in (service_and_silence, evidence, clerks_work, judges_rulings, recalculation,
                     amendment, judgment, without_records, interest_as_claimed):
            part(case)
        other = case.with_instalments()
        undefended(other)
        draft(other, case.staff["auditor"])
        acceleration(other)
        remand(other)
    check.finish()


if __name__ == "__main__":
    main()
