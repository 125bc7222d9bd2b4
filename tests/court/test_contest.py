#!/usr/bin/python3
"""A contested case at the court's desk. The clerk serves, enters papers and forwards them. The
judge decides requests and makes findings, and his sums are compared with `guzheng calc claim` on
the bank's own input."""
import copy
import json
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal

from support.bank_desk import Desk, typed
from support.consortium import Checks
from support.court_client import PDF, Platform, document, suit
from support.court_desk import RULING, CaseSystem, behave, join_court, status
from support.court_desk import Desk as CourtDesk
from support.court_restore import Pages
from support.waiting import until

REPAYMENT, RATE, GUARANTEE, COSTS = "topic-5", "topic-4", "topic-7", "topic-8"
REASON = "收条与银行流水相符"
check = Checks()


def day(ahead):
    return str(datetime.now(timezone(timedelta(hours=8))).date() + timedelta(ahead))


PAID = {"on": day(-20), "amount": "5000.00"}


class Case:
    """The bank's registered suit against a firm and its guarantor, with the court's staff."""

    def __init__(self, chain):
        bank = Desk(chain)
        port = join_court(chain, bank)
        CaseSystem(chain, 2)
        behave(chain, court_step_s=0)
        bank.set_up()
        self.filer = chain.open_court()
        contract = min(loan["contract_no"] for loan in bank.ask("yu", "list")[1]["loans"])
        self.reference = bank.ask("yu", "draft", contract)[1]["drafts"][0]["reference"]
        self.claim = bank.ask("yu", "show", self.reference)[1]["suit"]["claim"]
        assert bank.ask("feng", "approve", self.reference, "--confirm")[0] == 0
        until(lambda: bank.ask("yu", "file", self.reference)[0] == 0)
        self.court = until(lambda: status(self.filer, self.reference).get("court"))
        self.desk = desk = CourtDesk(chain, self.court)
        desk.add("second", self.court, "clerk")
        desk.add("colleague", self.court, "judge")
        desk.add("stranger", "鲁9903", "judge")
        desk.add("auditor", "平台", "auditor")
        self.staff = {name: Pages(port, name) for name in
                      ("clerk", "second", "other", "judge", "colleague", "stranger", "auditor")}
        desk.act("clerk", "accept", self.reference)
        until(lambda: status(self.filer, self.reference).get("case_number"))
        self.call("clerk", "docket", {"code": "assigned", "judge": "judge"})
        self.borrower, self.guarantor = (p["place"] for p in self.get("defendants")["parties"])

    def call(self, who, path, body=None, scan=None):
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
        return [e for e in status(self.filer, self.reference)["docket"] if e["code"] == code]


def is_refused(answer, code, words=""):
    return answer[0] == code and words in answer[1]["detail"]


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
    case.enter_paper(case.guarantor, "answer", answer={"rows": {
        "D1": {"agrees": True}, "D5": {"agrees": True},
        "D14": {"agrees": False, "text": "没有签过"}}})
    stances = {key: i["stance"] for key, i in case.issues().items() if i["stance"] != "silent"}
    check("an issue is agreed only if all agree with all of its rows",
          stances == {RATE: "agrees", REPAYMENT: "objects", GUARANTEE: "objects"}, stances)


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
        case.call("stranger", page)[0] == 404 for page in (path, "contest", "defendants")))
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
    answer = json.loads(typed(json.dumps(claim), "calc", "claim", "--json").stdout)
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
    check("one after the cutoff is named, but not deducted",
          (later["found"], later["repaid_later"]) == (first["found"], "5000.00"), later)
    claim["payments"] = [{"date": PAID["on"], "amount": PAID["amount"]}]
    repaid = sum_after(REPAYMENT, repayments=[PAID])["result"]
    check("a repayment lowers the sum by more than itself", repaid["found"] == calculate(claim)
          and Decimal(repaid["below_claim"]) > 5000 and repaid["recorded"] == first["found"],
          (repaid, calculate(claim)))
    for note in claim["notes"]:
        note.pop("penalty_surcharge", None)
        note.update(annual_rate="3", penalty_rate="3.9")
    found = sum_after(RATE, rate="3", penalty_rate="3.9")["result"]["found"]
    check("other rates count together with it", found == calculate(claim) != repaid["found"], found)
    claim["costs"] = [{"name": "律师费", "amount": "90000", "date": first["until"]}]
    dear = sum_after(COSTS, costs="90,000")["result"]
    check("so do costs, and a sum above the claim is marked",
          dear["found"] == calculate(claim) and "above_claim" in dear, dear)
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
                     "documents": [document("amendment_request", PDF)]})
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
          and name not in str(status(case.filer, case.reference)), found)
    check("and can no longer be changed", is_refused(case.find(RATE), 409, "已随判决"))
    docket = status(case.filer, case.reference)["docket"]
    for entry in (*case.entries("decision"), *found):
        struck = case.call("judge", "docket", {"code": "struck", "text": "登记有误",
                                               "entry": docket.index(entry) + 1})
        assert struck[0] == 200, struck
    released = case.staff["colleague"]
    del released.headers["X-Captions"]
    forms = released.call("GET", f"cases/ccb.sd/{case.reference}")[1]["forms"]
    check("a program written for the release is asked for no reason",
          "reason" not in str(forms) and decide("colleague")[0] == 200, forms)
    lines = case.staff["auditor"].call("POST", "log", {"action": "desk.enter"})[1]["lines"]
    remarks = [(line["by"], line["reason"]) for line in lines if line.get("reason")]
    check("but the audit log marks that decision, and no other",
          remarks == [("colleague", "本案由其他法官承办：未填写代为或提前裁判的理由")], lines[:3])
    case.find(RATE, "colleague")
    check("after a judgment that came without them, the assigned judge enters them once",
          [case.find("", who, act="enter")[0] for who in ("colleague", "judge", "judge")]
          == [403, 200, 409] and len(case.entries("finding")) == 4)


def without_records(case):
    case.reference = "BARE"
    case.filer.post(suit(case.reference, court=case.court))
    page = case.get("contest")
    check("a suit without records has no sum, and takes no finding before its registration",
          list(page["sum"]) == ["obstacle"] and case.find(REPAYMENT)[0] == 409, page)


def main():
    with Platform() as chain:
        case = Case(chain)
        for part in (service_and_silence, evidence, clerks_work, judges_rulings, recalculation,
                     amendment, judgment, without_records):
            part(case)
    check.finish()


if __name__ == "__main__":
    main()
