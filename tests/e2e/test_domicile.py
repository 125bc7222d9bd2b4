#!/usr/bin/env python3
"""A guarantor without a domicile in the mainland has 30 days. Court, bank and phone give the same
days, although the clerk enters the domicile late and corrects it. All people are invented."""
import json
from datetime import date, timedelta

from support.bank.case_commands import CaseCommands, run_with_stdin
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium, free_ports
from support.court.court_client import PDF
from support.court.court_commands import CourtCommands
from support.court.court_restore import CourtPageClient
from support.court.court_services import CourtServices, draft_and_approve_all, file_and_accept_suits
from support.court.docket_form import enter_step
from support.defendant_portal import DefendantClient, DefendantPortal
from support.suits.defendant_phone_checks import (
    DefendantPhone, find_suit_with_guarantor, sign_in_officer)
from support.waiting import is_listening, until
from support.year.simulation import set_simulated_date

check = Checks()


def calculate(day, *events):
    """The rows of `calc deadlines`, as {(code, party): last}."""
    line = {"day": day, "events": [{"event": kind, "on": on, "suit": "S", **more}
                                   for kind, on, more in events]}
    answer = json.loads(run_with_stdin(json.dumps(line), "calc", "deadlines", "--json").stdout)
    return {(row["code"], row["party"]): row["last"] for row in answer.get("rows", [])}


def check_rules():
    far, near = {"party": "far"}, {"party": "near"}
    filed = ("filed", "2026-01-05", {"parties": ["near", "far"]})
    for kind, codes, usual in [("served", ["answer", "jurisdiction"], "2026-01-27"),
                               ("jurisdiction_ruled", ["jurisdiction_appeal"], "2026-01-22"),
                               ("decision_served", ["appeal"], "2026-01-27"),
                               ("appeal_served", ["appeal_answer"], "2026-01-27")]:
        served = [(kind, "2026-01-12", who) for who in (far, near)]
        for on in ("2026-01-06", "2026-01-20"):
            rows = calculate("2026-01-20", filed, *served, ("abroad", on, far))
            check(f"{kind}, domicile entered on {on}: 30 days for him alone", all(
                (rows.get((code, "far")), rows.get((code, "near"))) == ("2026-02-11", usual)
                for code in codes), rows)
    judged = [filed, ("abroad", "2026-01-06", far), ("decided", "2026-01-10", {"days": 1}),
              ("decision_served", "2026-01-12", far), ("decision_served", "2026-01-19", near),
              ("decision_served", "2026-01-19", {"party": "bank"})]
    check("the longest period decides the day of effect, not the last service",
          ("perform", None) not in calculate("2026-02-11", *judged)
          and calculate("2026-02-12", *judged).get(("perform", None)) == "2026-02-13")
    corrected = calculate("2026-02-04", *judged, ("mainland", "2026-02-01", far))
    check("the newest statement counts", corrected.get(("perform", None)) == "2026-02-05")


def last_day(served, days):
    """So many days later, moved past rest days as the court's own period for a fee would be."""
    due = str(served + timedelta(days))
    line = {"day": due, "events": [{"event": "fee_due", "on": due, "until": due, "suit": "S"}]}
    answer = run_with_stdin(json.dumps(line), "calc", "deadlines", "--json").stdout
    return json.loads(answer)["rows"][0]["latest"]


class Suit:
    """A suit against a borrower and a guarantor, which the court has registered."""

    def __init__(self, chain):
        self.chain, self.courts, self.desk = chain, CourtServices(chain), CaseCommands(chain)
        self.page, self.port = DefendantPortal(chain), free_ports(1)
        with open(self.courts.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        self.courts.start("cases")
        self.courts.start("court")
        self.desk.set_up()
        draft_and_approve_all(self.desk)
        self.reference, numbers = find_suit_with_guarantor(self.desk)
        status = file_and_accept_suits(self.desk, self.courts, [self.reference])[self.reference]
        chain.place = self.courts.place
        CourtCommands(chain, status["court"])
        self.number = status["case_number"]
        self.phone = DefendantPhone(self.desk, self.courts.pages_port, numbers[1])
        self.sign_in()
        self.today = date.fromisoformat(self.officer.ask("session")["today"])
        [him] = [p for p in self.at_court("/defendants")["parties"] if p["number"] == numbers[1]]
        self.place, self.name = him["place"], him["name"]

    def sign_in(self):
        assert until(lambda: is_listening(self.port))
        self.clerk, self.judge = CourtPageClient(self.port,
                                                 "clerk"), CourtPageClient(self.port, "judge")
        self.officer = sign_in_officer(self.desk, self.courts)
        self.phone.sign_in()

    def wait(self, days):
        self.today += timedelta(days)
        self.chain.stop_all()
        set_simulated_date(self.today)
        self.chain.start_all()
        self.courts.start("court")
        self.sign_in()

    def at_court(self, path=""):
        return self.judge.call("GET", f"cases/ccb.sd/{self.reference}{path}")[1]

    def post(self, who, path, body, paper=None):
        answer = who.call("POST", f"cases/ccb.sd/{self.reference}/{path}", body,
                          paper and {"paper/1": ("scan.pdf", paper)})
        assert answer[0] == 200, (body, answer)
        return answer[1]

    def enter(self, code, **members):
        enter_step(self.clerk, f"cases/ccb.sd/{self.reference}", {"code": code, **members})

    def enter_domicile(self, result):
        self.enter("domicile", party=self.place, result=result)

    def defendant(self):
        return next(p for p in self.at_court("/defendants")["parties"] if p["place"] == self.place)

    def at_party_page(self):
        code = self.post(self.clerk, f"defendants/{self.place}", {"act": "hand_out"})["code"]
        visitor = DefendantClient(self.page.port)
        visitor.start_session(case_number=self.number, number=self.phone.number, code=code)
        return visitor.get("suit")[1]["served"]

    def days(self, body=None):
        return self.officer.ask(f"suits/{self.reference}/days", body)

    def at_bank(self, code):
        return sorted(row["last"] for row in self.days()["rows"] if row["code"] == code)

    def on_phone(self, code):
        return [day["last"] for day in (self.phone.suit_status() or {}).get("last_days", [])
                if day["code"] == code]


def check_answer_days(suit):
    usual, longer = last_day(suit.today, 15), last_day(suit.today, 30)
    suit.enter("served", party=suit.place, published_on=str(suit.today))
    check("the bank sees a running publication",
          until(lambda: "公告中" in str(suit.officer.ask(f"suits/{suit.reference}/timeline"))))
    for party in suit.at_court("/defendants")["parties"]:
        suit.enter("served", party=party["place"])
    assert until(lambda: suit.at_bank("answer") == [usual, usual]), suit.days()
    by_hand = progress_entry({"event": "abroad", "on": str(suit.today), "suit": suit.reference,
                              "party": suit.name, "reason": "通行证和香港地址"})
    said = suit.days(by_hand)
    check("while the court says nothing, the bank's entry counts",
          suit.at_bank("answer") == [usual, longer], said)
    suit.enter_domicile("mainland")
    check("the court's word governs", until(lambda: suit.at_bank("answer") == [usual, usual]))
    asks = [ask for ask in suit.days()["asks"] if "住所" in ask["title"]]
    check("and the officer is told of the difference", len(asks) == 1, suit.days()["asks"])
    suit.days({"act": "take_back", **asks[0]["acts"][-1]["with"], "reason": "以法院为准"})
    check("until he takes his entry back", "住所" not in str(suit.days()["asks"]))
    check("he cannot enter it again", "已登记" in suit.days(by_hand).get("detail", ""))
    suit.enter_domicile("abroad")
    check("after the correction the desk and /party have 30 days",
          longer == suit.defendant()["answer_by"] == suit.at_party_page()["answer_by"])
    check("so has the bank, for him alone", until(lambda: suit.at_bank("answer") == [usual, longer])
          and suit.at_bank("jurisdiction") == [usual, longer], suit.days())
    standing = suit.phone.suit_status()
    check("and his phone", suit.on_phone("answer") == [longer]
          and (standing["answer_days"], standing["appeal_days"]) == (30, 30), standing)


def check_late_answer(suit):
    def is_late():
        papers = suit.officer.ask(f"suits/{suit.reference}/timeline").get("defendant_papers", {})
        return [p["is_late"] for p in suit.defendant()["papers"] + papers.get("papers", [])]
    suit.enter_domicile("mainland")
    suit.wait(27)
    suit.post(suit.clerk, f"defendants/{suit.place}", {"act": "answer", "on": str(suit.today)}, PDF)
    suit.post(suit.clerk, f"defendants/{suit.place}", {"act": "forward", "paper": 1})
    check("an answer on day 27 is late", until(lambda: is_late() == [True, True]), is_late())
    suit.enter_domicile("abroad")
    check("but not once the domicile is known",
          until(lambda: is_late() == [False, False]), is_late())


def check_appeal_days(suit):
    usual, longer = last_day(suit.today, 15), last_day(suit.today, 30)
    in_force = date.fromisoformat(longer) + timedelta(1)
    suit.post(suit.judge, "docket", {"code": "decision", "result": "judgment", "days": 10}, PDF)
    for party in suit.at_court()["parties"]:
        suit.enter("decision_served", party=party["place"])
    case = suit.at_court()
    check("the judge's page has each party's own day, and the day of effect after the last",
          all(p["appeal_until"] == (longer if p["place"] == suit.place else usual)
              for p in case["parties"])
          and case["decision"]["force_on"] == str(in_force), case)
    check("/party has his day", suit.at_party_page()["judgment"]["appeal_by"] == longer)
    check("so have bank and phone", until(lambda: suit.at_bank("appeal") == [usual, usual, longer])
          and suit.phone.suit_status()["appeal_by"] == longer, suit.days())
    suit.wait((date.fromisoformat(longer) - suit.today).days)
    check("on his last day the bank counts no time for paying or enforcing",
          not suit.at_bank("perform") and not suit.at_bank("enforce")
          and not suit.at_court()["decision"]["can_confirm"], suit.days())
    suit.enter_domicile("mainland")
    assert until(lambda: suit.at_bank("enforce")), suit.days()
    suit.post(suit.judge, "docket", {"code": "effective"})
    suit.enter_domicile("abroad")
    check("a day of effect that was confirmed too early is the judge's task",
          "生效日期待更正" in suit.at_court()["heading"]
          and "生效日期待更正" in str(suit.judge.call("GET", "cases")[1]))
    docket = suit.at_court()["docket"]
    entry = next(n for n, step in enumerate(docket, 1) if step["code"] == "effective")
    suit.post(suit.judge, "docket", {"code": "struck", "entry": entry, "text": "上诉期为三十日"})
    check("which ends when he strikes it", suit.at_court()["decision"]["force_on"] == str(in_force)
          and "待更正" not in str(suit.judge.call("GET", "cases")[1])
          and until(lambda: not suit.at_bank("enforce")))


def check_publication(suit):
    case = suit.at_court()
    decided, began = (date.fromisoformat(day[:10])
                      for day in (case["decision"]["on"], case["docket"][0]["at"]))
    entry = next(n for n, step in enumerate(case["docket"], 1)
                 if step["code"] == "decision_served" and step["party"] == suit.place)
    suit.enter("struck", entry=entry, text="未能送达")
    assert until(lambda: not suit.at_bank("appeal"))
    by_hand = progress_entry({"event": "decision_served", "suit": suit.reference,
                              "party": suit.name, "served_by": "公告", "reason": "人民法院公告网"})
    check("the bank's own entry of a publication cannot precede the judgment",
          "早于" in suit.days({**by_hand, "on": str(decided - timedelta(1))}).get("detail", ""))
    said = suit.days({**by_hand, "on": str(decided)})
    check("and is no service for 60 days",
          "detail" not in said and not suit.at_bank("appeal"), said)
    last = last_day(decided + timedelta(60), 30)
    check("but the phone has his last day", suit.on_phone("appeal") == [last])
    suit.enter_domicile("mainland")
    check("or for 30 in the mainland", until(
        lambda: suit.at_bank("appeal") == [last_day(decided + timedelta(30), 15)]), suit.days())
    suit.enter("served", party=suit.place, published_on=str(began + timedelta(1)))
    suit.enter_domicile("abroad")
    suit.enter("decision_served", party=suit.place, published_on=str(decided))
    check("while the court's publication runs, /party and phone have his last day",
          suit.at_party_page()["judgment"]["appeal_by"] == last
          and until(lambda: suit.on_phone("appeal") == [last])
          and suit.at_court()["decision"]["stage"] == "unserved" and not suit.at_bank("enforce"))
    check("a publication that ended too early is on the clerk's list",
          suit.clerk.call("GET", "cases")[1]["early_service"]["total"] == 1)
    assert until(lambda: "刊登公告" in str(suit.officer.ask(f"suits/{suit.reference}/timeline"))
                 and not suit.at_bank("appeal"))
    suit.days({**by_hand, "on": str(decided), "served_by": "邮寄", "reason": "判决书落款日"})
    check("the court's publication overrules an earlier service by hand", until(
        lambda: "法院登记的公告" in str(suit.days()["asks"])) and not suit.at_bank("enforce"),
        suit.days())
    suit.days(progress_entry({"event": "effective", "suit": suit.reference,
                              "on": str(decided + timedelta(16)), "reason": "自行推算"}))
    refusal = suit.officer.ask(f"suits/{suit.reference}/motions",
                               {"act": "draft", "kind": "enforcement"})
    check("and an earlier effect by hand", "生效日：法院登记的公告" in str(suit.days()["asks"])
          and not suit.at_bank("enforce") and "尚未生效" in refusal.get("detail", ""), refusal)


def main():
    check_rules()
    with Consortium() as chain:
        suit = Suit(chain)
        check_answer_days(suit)
        check_late_answer(suit)
        check_appeal_days(suit)
        check_publication(suit)
    check.finish()


if __name__ == "__main__":
    main()
