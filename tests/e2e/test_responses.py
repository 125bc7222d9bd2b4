#!/usr/bin/env python3
"""The bank gives its opinion on forwarded exhibits and replies to a challenge of jurisdiction: on
paper while the platform does not announce that it takes them, and online afterwards."""

from support.bank.case_commands import PASSWORDS
from support.bank.staff_forms import motion_step
from support.consortium import Checks, Consortium
from support.court.court_services import file_and_accept_suits, filing_statuses
from support.court.docket_form import enter_step
from support.court.rules_gateway import RulesGateway
from support.documents.minimal_files import png
from support.loans.scripted_loan import SCAN, CourtStaffClient
from support.suits import motions
from support.suits.settlements import LoanToSettle, SettlementSetup, pdf_text
from support.waiting import until

check = Checks()
OPINION, REPLY = "evidence_opinion", "jurisdiction_reply"
REASON = "该款项归还的是另一笔借款"


def without_opinions(rules):
    """The lower version makes the bank ask again at once."""
    return {"version": 0, "kinds": [one for one in rules["kinds"] if one["kind"] != OPINION]}


class Suit:
    """A registered suit whose first defendant is served, and the staff of both sides."""

    def __init__(self, w):
        self.w, self.loan = w, LoanToSettle(w, 0)
        self.reference, self.case = self.loan.suit, f"cases/ccb.sd/{self.loan.suit}"
        court = file_and_accept_suits(w.desk, w.courts, [self.reference])[self.reference]["court"]
        self.clerk, self.judge = (CourtStaffClient(w.court_port, w.platform, role, role, court)
                                  for role in ("clerk", "judge"))
        for person in (self.clerk, self.judge):
            person.sign_in()
        self.officer, self.reviewer = (motions.BankStaffClient(
            w.courts.pages_port, name, PASSWORDS[name]) for name in ("yu", "feng"))
        self.place = self.defendant()["place"]
        enter_step(self.clerk, self.case, {"code": "served", "party": self.place})

    def defendant(self):
        return self.judge.ask(f"{self.case}/defendants")["parties"][0]

    def papers(self):
        course = self.officer.must_send(f"suits/{self.reference}/timeline")
        return course.get("defendant_papers", {}).get("papers", [])

    def responses(self):
        """Whether each paper that allows a response has one, the newest paper first."""
        return [paper["response"]["is_given"] for paper in self.papers() if "response" in paper]

    def forward(self, act, text="证明已还款", **paper):
        """Returns the paper's number, once the bank has its files."""
        path, before = f"{self.case}/defendants/{self.place}", len(self.responses())
        number = self.clerk.ask(path, {"act": act, "on": self.w.date_in_days(0), "text": text,
                                       **paper}, "paper/1", ("scan.png", png(str(paper))))["paper"]
        self.clerk.ask(path, {"act": "forward", "paper": number})
        until(lambda: len(self.responses()) > before
              and all(shown["statements"] for shown in self.papers() if "response" in shown))
        return number

    def strike_last(self, code):
        docket = filing_statuses(self.w.desk)[self.reference]["docket"]
        entry = max(i for i, e in enumerate(docket, 1)
                    if e["code"] == code and e["by"] != "platform")
        enter_step(self.judge, self.case, {"code": "struck", "text": "已撤回", "entry": entry})

    def offer(self, kind):
        offers = self.officer.must_send(f"suits/{self.reference}/motions")["offers"]
        return next(offer for offer in offers if offer["kind"] == kind)

    def is_due(self):
        return "response_due" in self.loan.officer_todos()

    def stances(self, number, relevance="认可", **more):
        answers = {"authenticity": "认可", "legality": "认可", "relevance": relevance, **more}
        return {f"{key}_{self.place}_{number}": value for key, value in answers.items()}

    def send_draft(self, kind, **answers):
        return self.officer.send(f"suits/{self.reference}/motions",
                                 {"act": "draft", "kind": kind, **answers})


def check_on_paper(s):
    check("nothing is offered before a paper is forwarded",
          "why" in s.offer(OPINION) and "why" in s.offer(REPLY) and not s.is_due())
    number = s.forward("hand_in", name="收条")
    until(s.is_due)
    check("the form says that the court does not take it online",
          "窗口" in s.offer(OPINION)["act"]["says"], s.offer(OPINION))
    motion = motions.approve(s.officer, s.reviewer,
                             motions.draft(s.officer, s.reference, OPINION, **s.stances(number)))
    sent = s.officer.send(motions.motion_api_path(motion),
                          {"act": "file", "version": motion["version"]})
    check("it is not sent there", motion["is_for_counter"] and sent[0] == 409 and s.is_due(), sent)
    motions.act(s.officer, motion, "counter", on=s.w.date_in_days(0), proof=SCAN)
    until(lambda: not s.is_due())
    check("the counter's receipt ends the task", s.responses() == [True]
          and "why" in s.offer(OPINION), s.papers())


def check_opinion(s):
    first = s.forward("hand_in", name="转账截图")
    until(s.is_due)
    form = until(lambda: s.offer(OPINION)["act"], lambda act: "窗口" not in act["says"])
    check("the form has only the open exhibit, and admits nothing by itself",
          len(form["fields"]) == 4 and "转账截图" in form["fields"][0]["heading"]
          and not any("known" in field for field in form["fields"]), form)
    s.w.check_refused("every point needs a stance", s.send_draft(OPINION), 400, "第1项真实性")
    s.w.check_refused("a denial needs reasons", s.send_draft(OPINION, **s.stances(first, "不认可")),
                      400, "第1项理由")
    denied = s.stances(first, "不认可", reasons=f"{REASON}\n见还款明细")
    motion = motions.draft(s.officer, s.reference, OPINION, **denied)
    second = s.forward("hand_in", name="收据（盖章）：😀")
    motion = s.officer.must_send(motions.motion_api_path(motion))
    check("another exhibit outdates the draft", "被告证据" in motion.get("outdated", ""), motion)
    motion = motions.act(s.officer, motion, "draft", **denied, **s.stances(second))
    motion = motions.act(s.officer, motion, "submit")
    own = s.officer.send(motions.motion_api_path(motion), motion_step(motion, "approve"))
    check("its drafter cannot approve it", own[0] == 403, own)
    motion = motions.wait(s.officer, motions.act(s.reviewer, motion, "approve"),
                          lambda m: m["state"] != "sending")
    text = pdf_text(s.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1"))
    check("the court takes the paper, which has one place for the seal",
          motion["state"] == "accepted" and text.count("盖章）：") == 1
          and f"关联性不认可。理由：{REASON}见还款明细2.对被告" in text, (motion, text))
    shown = {p["number"]: p["response"] for p in s.defendant()["papers"] if "response" in p}
    check("the judge has it beside each exhibit", shown.keys() == {first, second}
          and shown[first]["text"] == f"{REASON}\n见还款明细", shown)
    until(lambda: not s.is_due())
    check("and the task ends", s.responses() == [True] * 3, s.papers())


def check_reply(s):
    number = s.forward("challenge", "应由被告住所地法院管辖")
    until(s.is_due)
    key = f"{s.place}_{number}"
    answers = {f"request_{key}": "请求驳回异议", f"reasons_{key}": "合同约定由贵院管辖"}
    stale = motions.draft(s.officer, s.reference, REPLY, **answers)
    enter_step(s.judge, s.case, {"code": "jurisdiction_ruled", "party": s.place})
    until(lambda: not s.is_due())
    check("a ruling ends the task and the draft",
          "outdated" in s.officer.must_send(motions.motion_api_path(stale)))
    s.strike_last("jurisdiction_ruled")
    until(s.is_due)
    motion = motions.wait(s.officer, motions.approve(s.officer, s.reviewer, stale),
                          lambda m: m["state"] != "sending")
    [shown] = [p["response"] for p in s.defendant()["papers"] if p["kind"] == "challenge"]
    check("once the ruling is struck, the reply goes to the judge", motion["state"] == "accepted"
          and shown["text"] == "请求驳回异议。\n理由：合同约定由贵院管辖", shown)
    until(lambda: not s.is_due())


def check_other_ends(s):
    s.forward("hand_in", name="聊天记录")
    until(s.is_due)
    s.strike_last("party_evidence")
    until(lambda: not s.is_due())
    check("an exhibit that is taken off the docket needs no opinion", "why" in s.offer(OPINION))
    s.forward("hand_in", name="对账单")
    s.officer.must_send("filings/done",
                        {"reference": s.reference, "filing": s.reference, "task": "response_due"})
    enter_step(s.clerk, s.case, {"code": "proof_due", "until": s.w.date_in_days(6)})
    until(lambda: "proof" in s.loan.officer_todos())
    check("a task that the officer has closed stays closed, and he can still draft",
          not s.is_due() and "act" in s.offer(OPINION))


def main():
    with Consortium() as chain, RulesGateway(chain.base_port + 5, without_opinions) as line:
        s = Suit(SettlementSetup(chain, check, line))
        check_on_paper(s)
        line.change = None
        check_opinion(s)
        check_reply(s)
        check_other_ends(s)
    check.finish()


if __name__ == "__main__":
    main()
