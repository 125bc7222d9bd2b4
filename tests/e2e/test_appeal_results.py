#!/usr/bin/env python3
"""One judgment is struck, corrected and appealed. Each result of the appeal comes from the appeal
court, the case system or the bank's officer, is read on all sides, and is taken back for the next.
Everything happens on one day. All people are invented."""
from contextlib import contextmanager, suppress

from support.bank.staff_forms import progress_entry
from support.case_system_events import report_case_event
from support.consortium import Checks, Consortium
from support.court.court_client import sm3
from support.court.docket_form import enter_step, send_step
from support.court.judgment_files import make_court_pdf
from support.suits.operative_forms import JudgeForm, OfficerForm, adopt_court_part
from support.suits.served_suit import BANK, ServedSuit
from support.waiting import settle, until

check = Checks()
SECOND, RETRIAL = "（2026）鲁99民终7号", "（2026）鲁9902民初900号"
WORDS = {"upheld": "驳回上诉，维持原判", "changed": "改判", "settled": "调解",
         "remanded": "发回重审",
         "suit_dismissed": "驳回起诉", "suit_withdrawn": "准许撤回起诉"}
PAPERS = {"upheld": ("判决书", "判决如下：", "驳回上诉，维持原判。"),
          "changed": ("判决书", "判决如下：", "一、维持原判第一项、第二项；二、撤销原判第三项。"),
          "settled": ("调解书",),
          "remanded": ("裁定书", "裁定如下：", "一、撤销原判；二、发回重审。"),
          "suit_dismissed": ("裁定书", "裁定如下：", "一、撤销原判；二、驳回银行的起诉。"),
          "suit_withdrawn": ("裁定书", "裁定如下：", "一、撤销原判；二、准许银行撤回起诉。"),
          "": ("判决书",)}
NO_SUMS = {"court_sum": None, "party_sum": None, "bank_sum": None, "phone_sum": None}


def dig(page, *path):
    for key in path:
        page = (page or {}).get(key)
    return page


class Suit(ServedSuit):
    def __init__(self, chain):
        super().__init__(chain)
        self.chain, self.route = chain, f"suits/{self.reference}"
        self.above = self.add_court_staff("judge", "鲁99")

    def facts(self):
        settle()
        case, party = self.judge.ask(self.case), self.defendant_page()
        judged, [phone] = self.officer.ask(f"{self.route}/judged"), self.phone.ask("home")["suits"]
        standing, days = phone["standing"], self.officer.ask(f"{self.route}/days")
        stage = (judged["stages"] or [{}])[-1]

        def day(rows, code):
            return next((row["last"] for row in rows if row["code"] == code), None)

        return {
            "court": case["progress"]["code"], "party": party["stage"], "phone": standing["stage"],
            "bank": self.officer.ask(self.route)["progress"]["code"],
            "court_sum": dig(case, "operative", "confirmed", "total"),
            "party_sum": dig(party, "judgment", "operative", "total"),
            "bank_sum": dig(judged, "debt", "owed", "total") and next(
                row.get("given") for row in stage["sums"] if row["what"] == "合计"),
            "phone_sum": dig(standing, "judged", "total"), "phone_ground": phone["pay_ground"],
            "court_day": dig(case, "decision", "pay_until"),
            "bank_day": day(days["rows"], "perform"),
            "party_day": day(party["last_days"], "perform"),
            "phone_day": day(standing["last_days"], "perform"),
            "party_appeal": day(party["last_days"], "appeal"),
            "bank_appeal": day(days["rows"], "appeal"),
            "party_fee": dig(party, "judgment", "court_fee", "payee") == "court",
            "phone_fee": dig(phone, "court_fee", "payee") == "court",
            "party_appealed": dig(party, "judgment", "is_appealed"),
            "party_ruling": next((r["kind"] for r in party["rulings"]), None),
            "phone_ruling": dig(standing, "ruling", "kind"),
            "court_due": bool(dig(case, "operative", "is_due")),
            "bank_acts": [act["key"] for act in stage.get("acts", [])],
            "bank_rights": {row["code"] for row in days["rows"]}
            & {"enforce", "limitation", "refusal"},
            "bank_tasks": self.officer_todo_codes() & {"part_due", "sum_stopped"}}

    def expect(self, what, sides="", **right):
        facts = self.facts()
        for side in ("party", "phone"):  # The fee comes and goes with the judgment's sums.
            if f"{side}_sum" in right and not facts["party_appealed"]:
                right.setdefault(f"{side}_fee", bool(right[f"{side}_sum"]))
        wrong = {key: (facts[key], value) for key, value in right.items()
                 if key.startswith(sides) and facts[key] != value}
        check(what, not wrong, wrong)

    def docket(self):
        return self.judge.ask(self.case)["docket"]

    def serve(self, code, **members):
        for place in BANK, self.him, self.other:
            self.add_docket_entry(code, party=place, **members)

    def report(self, what, **details):
        before = len(self.docket())
        with suppress(ConnectionError):  # The case system drops some of its answers.
            report_case_event(self.courts.case_port, self.number, what, on=self.today, **details)
        until(lambda: len(self.docket()) > before)

    def decide(self, words):
        paper = make_court_pdf([words])  # Its orders cannot be read, so the draft fills the form.
        self.add_docket_entry("decision", paper, result="judgment", reason="当庭宣判")
        return paper

    def confirm(self, by=None, **typed):
        """The judge confirms the operative part, and the officer accepts it. Returns the sums."""
        JudgeForm(by or self.judge, self.case).submit(
            {f"liable.{self.other}": "还款", f"liable.{self.him}": "连带责任", **typed})
        settle()
        adopt_court_part(self.officer, self.reference)
        return dict.fromkeys(NO_SUMS, self.judge.ask(self.case)["operative"]["confirmed"]["total"])

    def enter_at_bank(self, event, proof=None, **members):
        return self.officer.send(f"{self.route}/days", progress_entry({
            "event": event, "on": self.today, "suit": self.reference,
            "reason": "见文书", **members}), *(("proof/1", ("文书.pdf", proof)) if proof else ()))

    def appeal_lines(self, result):
        title, *orders = PAPERS[result]
        return ["云汀市中级人民法院", f"民事{title}", SECOND, f"上诉人：{self.name}。", *orders]

    def appeal_paper(self, result):
        return make_court_pdf(self.appeal_lines(result))

    def enter_above(self, result, paper=None, **members):
        return self.try_add_docket_entry(self.above, "appeal_decision", paper, result=result,
                                         **members)

    def strike_above(self, code):
        entry = max(i for i, e in enumerate(self.docket(), 1)
                    if e["code"] == code and not e.get("is_struck"))
        return self.try_add_docket_entry(self.above, "struck", entry=entry, text="有误")[0]

    @contextmanager
    def by_form(self, result):
        said = self.enter_above(result, self.appeal_paper(result))
        assert said[0] == 200, said
        self.serve("final_served")
        yield ""
        assert self.strike_above("appeal_decision") == 200

    @contextmanager
    def by_case_system(self, result):
        self.report("二审裁判", result=WORDS[result], number=SECOND)
        self.serve("final_served")
        yield ""
        self.strike_docket_entry("appeal_decision")

    @contextmanager
    def without_result(self):
        """Only the case system can report a decision without saying what it is."""
        self.report("二审裁判", paper=self.appeal_lines(""), number=SECOND)
        self.serve("final_served")
        yield
        self.strike_docket_entry("appeal_decision")

    @contextmanager
    def by_hand(self, result):
        settle()
        said = [self.enter_at_bank("appeal_decided", result=result, case_no=SECOND),
                *(self.enter_at_bank("final_served", party=party)
                  for party in ("bank", self.name, self.defendant_details(self.other)["name"]))]
        assert all(status == 200 for status, _ in said), said
        yield "bank", "phone"
        self.take_back_at_bank()

    def take_back_at_bank(self):
        for entry in self.officer.ask(f"{self.route}/days")["entered"]:
            for act in (act for act in entry["acts"] if act["key"].startswith("take_back")):
                self.officer.ask(f"{self.route}/days",
                                 {"act": "take_back", **act["with"], "reason": "有误"})


def check_striking(s):
    struck = s.decide("错误的文书。")
    s.confirm()
    assert s.enter_at_bank("decision_served", party="bank")[0] == 200
    s.serve("decision_served")
    s.add_docket_entry("effective", on=s.today, text="各方均表示不上诉")
    s.strike_docket_entry("decision")
    paper = s.decide("照数还钱。")
    s.expect("a judgment that replaces a struck one is unserved, and no period runs",
             **NO_SUMS, court="judged", bank_tasks={"part_due"},
             bank="judged", party="judged", phone="judged", party_appeal=None, bank_appeal=None)
    check("the officer is told", "撤销该裁判的登记" in str(s.officer.ask(f"{s.route}/days")))
    s.take_back_at_bank()
    assert s.enter_at_bank("decision_served", party="bank")[0] == 200
    s.expect("a service that he enters afterwards counts", bank_appeal="2027-01-14")
    s.take_back_at_bank()
    check("and the defendant cannot read it", not s.defendant_can_download(paper))
    s.serve("decision_served")
    check("a service names its paper", s.docket()[-1].get("serves") == sm3(paper), s.docket()[-1])
    s.confirm()
    return struck


def check_ruling_by_hand(s, ruling, sums):
    def enter(paper, on=s.today):
        return s.officer.send(f"{s.route}/judged", {"act": "correction", "on": on}, "proof/1",
                              ("裁定书.pdf", paper))[0]

    said = [enter(make_court_pdf(["民事判决书", s.number, "原告：某银行"])),
            enter(ruling, "2026-01-05"), enter(ruling), enter(ruling)]
    check("the officer enters a ruling once, with its day and paper", said == [400, 400, 200, 409],
          said)
    s.expect("which stops the bank's sum", bank_sum=None, phone_sum=None, phone_fee=True,
             bank_tasks={"sum_stopped"}, party_sum=sums["party_sum"])
    [item] = s.officer.ask(f"{s.route}/judged")["stages"][-1]["items"]
    s.officer.ask(f"{s.route}/judged",
                  {"act": "take_back", **item["acts"][0]["with"], "reason": "别案的裁定"})
    s.expect("until it is taken back", **sums, bank_tasks=set())


def check_correction(s, struck):
    ruling = make_court_pdf(["民事裁定书", f"{s.number}之一", "原告：某银行",
                             "存在笔误，应予补正。"])
    before = s.facts()
    appeal_by, first_sums = before["party_appeal"], {key: before[key] for key in NO_SUMS}
    s.add_docket_entry("correcting_ruling", ruling, result="restarts")
    s.expect("a judge can restart the time to appeal", court_day=None, bank_appeal=None)
    s.serve("decision_served")
    s.expect("which then runs from the ruling's service", bank_appeal=appeal_by)
    s.strike_docket_entry("correcting_ruling")
    s.expect("a struck ruling ends the stop", **first_sums, bank_tasks=set())
    s.report("裁判", kind="民事裁定书", paper=["民事裁定书", f"{s.number}之二", "原告：某银行",
                                               "存在笔误，应予补正。"])
    s.expect("a reported ruling is known by its paper", party_sum=None, bank_sum=None,
             party_fee=True)
    s.strike_docket_entry("correcting_ruling")
    settle()
    check_ruling_by_hand(s, ruling, first_sums)
    s.add_docket_entry("decision", ruling, result="ruling")
    s.expect("a correcting ruling stops the sum, and keeps the last days and the fee",
             party_sum=None, phone_sum=None, bank_sum=None, party_fee=True, phone_fee=True,
             court_due=True, bank_tasks={"sum_stopped"}, party_appeal=appeal_by)
    [listed] = s.rulings_page()["rulings"]
    s.add_docket_entry("decision_served", party=BANK)
    assert send_step(s.judge, s.case,
                     {"code": "decision_served", "party": s.other, "paper": 1})[0] == 400
    enter_step(s.judge, s.case,
               {"code": "decision_served", "party": s.other, "paper": listed["paper"]})
    s.report("裁判送达", who=s.name)
    check("its services are not the judgment's", [e["code"] for e in s.docket()[-3:]]
          == ["ruling_served"] * 3
          and all("served_on" in p for p in s.rulings_page()["rulings"][0]["parties"]),
          s.docket()[-3:])
    sums = s.confirm(penalty="4410")
    s.expect("all sides have the corrected sums", **sums, court_due=False, bank_tasks=set())
    check("and the defendant opens the ruling on both pages", s.defendant_can_download(ruling)
          and s.defendant_page()["judgment"]["papers"] == s.phone.suit_status()["papers"]
          and s.phone.call("GET", f"{s.route}/decision?paper={sm3(ruling)}")[1] == ruling)
    check("but no other file", s.phone.call("GET", f"{s.route}/decision?paper={sm3(struck)}")[0]
          == 404)
    return sums


def check_results(s, sums):
    no_days = dict.fromkeys(("court_day", "party_day", "phone_day"))
    new_part = {**NO_SUMS, **no_days, "court_due": True, "bank_tasks": {"part_due"}}
    no_title = {**NO_SUMS, **no_days, "bank_day": None, "court_due": False, "bank_acts": [],
                "bank_rights": {"limitation"}, "phone_ground": "claim"}

    def ended(stage, own, ruling):
        return {**no_title, "court": stage, "bank": stage, "party": own, "phone": own,
                "party_ruling": ruling, "phone_ruling": ruling, "phone_ground": "contract"}

    table = {
        "upheld": {**sums, **dict.fromkeys([*no_days, "bank_day"], "2027-01-11"),
                   "court_due": False,
                   "bank_tasks": set(), "bank": "paying", "phone_ground": "judgment"},
        "changed": {**new_part, "bank_acts": ["judgment", "correction"]},
        "settled": {**new_part, "bank_acts": ["settlement", "correction"],
                    "party": "mediated", "phone": "mediated"},
        "remanded": {**no_title, "party_ruling": "remand", "phone_ruling": "remand"},
        "suit_dismissed": ended("rejected", "dismissed", "appeal_dismissal"),
        "suit_withdrawn": ended("withdrawn", "withdrawn", "appeal_withdrawal")}
    # By hand first: the phone ignores a service that the court has struck out for the same day.
    for way in s.by_hand, s.by_form, s.by_case_system:
        for result, right in table.items():
            with way(result) as sides:
                s.expect(f"{result}, {way.__name__}", sides, **right)
    with s.by_form("suit_withdrawn"):
        settle()
        check("a judgment that was set aside takes no effect, and the bank cannot sue again",
              s.try_add_docket_entry(s.judge, "effective", on=s.today, text="已送达")[0] == 409
              and "不能再起诉" in str(s.officer.ask(f"{s.route}/timeline"))
              and not s.bank_may_appeal())
    s.expect("once the results are taken back, the appeal is pending", **sums, bank="appeal",
             court="appeal")


def check_papers(s, sums):
    stopped = {**NO_SUMS, "bank_tasks": {"sum_stopped"}}
    results, freeing = list(WORDS), s.appeal_paper("changed")
    for result, other in zip(results, results[1:] + results[:1], strict=True):
        paper = s.appeal_paper(other)
        said = [s.enter_above(result, paper),
                s.enter_at_bank("appeal_decided", paper, result=result)]
        check(f"{result} needs a reason beside a paper that says {other}",
              all(status == 400 and "不符" in answer["detail"] for status, answer in said), said)
    read = s.above.ask(f"{s.case}/docket/paper", {"code": "appeal_decision"}, "paper/1",
                       ("文书.pdf", freeing))
    said = s.try_add_docket_entry(s.above, "appeal_withdrawn", freeing, party=s.other)
    check("a decision is no withdrawal", said[0] == 400 and "改判" in said[1]["detail"], said)
    check("the paper proposes its result", read["appeal"]["results"] == ["changed"], read)

    s.report("二审裁判", result=WORDS["upheld"], paper=s.appeal_lines("changed"))
    s.serve("final_served")
    s.expect("a report that its paper contradicts stops the sum", **stopped,
             **dict.fromkeys(("court_day", "bank_day", "party_day", "phone_day")),
             bank_acts=["judgment", "settlement", "correction"])
    check("nobody is told 维持原判, or enters it without a reason, and the court has a task",
          "维持原判" not in str(s.defendant_page()["judgment"])
          and s.enter_at_bank("appeal_decided", result="upheld")[0] == 400
          and s.enter_above("upheld")[0] == 400
          and "与文书不符" in str(s.above.ask("appeals")["open"]["rows"]))
    assert s.enter_above("upheld", result_reason="所撤销的只是诉讼费")[0] == 200
    s.expect("with a reason the result counts", **sums)
    check("and the bank sees it", "只是诉讼费" in str(s.officer.ask(f"{s.route}/timeline")))
    assert [s.strike_above("appeal_decision") for _ in range(2)] == [200, 200]

    with s.by_form("changed"):
        [row] = s.above.ask("appeals/find", {"q": SECOND})["open"]["rows"]
        check("the appeal court finds the case by its own number",
              row["appeal_number"] == s.above.ask(s.case)["appeals"]["case_number"] == SECOND, row)
        check("and may confirm its orders, but strike nothing of the first court",
              s.above.ask(s.case)["operative"]["can_confirm"]
              and s.above.send(f"{s.case}/operative")[0] == 200
              and {s.strike_above(code) for code in ("decision", "operative", "sent_up")} == {403})


def check_new_parts(s):
    first = JudgeForm(s.judge, s.case).offered
    with s.without_result():
        s.expect("without a result the sum is stopped", **NO_SUMS, bank_tasks={"sum_stopped"},
                 bank_acts=["judgment", "upheld", "settlement", "correction"],
                 phone_day="2027-01-11")
        s.officer.ask(f"{s.route}/judged", {"act": "upheld"})
        s.expect("until the officer answers", bank_tasks=set(), bank="paying")
        s.add_docket_entry("appeal_decision", result="changed")
        s.expect("the court's result prevails", **NO_SUMS, bank_tasks={"part_due"},
                 party="appeal_decided", phone_ground="judgment")
        check("a changed judgment's form has no old sum, and nobody enters a second result",
              "principal" not in JudgeForm(s.judge, s.case).offered
              and s.try_add_docket_entry(s.above, "appeal_decision", result="upheld")[0] == 409
              and s.enter_at_bank("appeal_decided", result="upheld")[0] == 409)
        s.expect("the new part counts on all sides",
                 **s.confirm(s.above, **first | {"penalty": "1", "days": "30"}),
                 **dict.fromkeys(("court_day", "bank_day", "party_day", "phone_day"), "2027-01-29"))
    s.strike_docket_entry("appeal_decision")
    with s.by_form("settled"):
        terms = {**dict.fromkeys(("interest", "penalty", "compound", "costs"), "0"),
                 "principal": "9000",
                 "instalments": "2027-02-01 4000\n2027-03-01 5000",
                 "on_default": "其余各期一并到期"}
        s.expect("as do the terms of a 调解书", **s.confirm(**terms), bank="settlement",
                 party_day="2027-02-01", phone_ground="mediation", bank_day="2027-03-01",
                 court_day="2027-03-01")


def check_late_results(s, sums):
    first = JudgeForm(s.judge, s.case).offered
    with s.without_result():
        s.confirm(**first)
        s.add_docket_entry("appeal_decision", result="changed")
        s.expect("a late 改判 voids the part that was confirmed before it", **NO_SUMS,
                 court_due=True)
    s.strike_docket_entry("appeal_decision")
    with s.by_hand("changed"):
        OfficerForm(s.officer, s.reference).submit({"penalty": "3", "days": "10"})
        with s.by_form("upheld"):
            s.expect("the court's 维持原判 voids the officer's changed sums", **sums)
            s.add_docket_entry("correcting_ruling", make_court_pdf(["应予补正。"]))
            sums = s.confirm(penalty="5")
    s.expect("a struck 维持原判 leaves the corrected part", **sums)
    s.add_docket_entry("struck", text="登记有误", entry=next(
        i for i, e in enumerate(s.docket(), 1)
        if e["code"] == "correcting_ruling" and not e.get("is_struck")))
    s.expect("as does striking an earlier correcting ruling", **sums)


def order_to_pay(s, days, penalty):
    return (f"{s.defendant_details(s.other)['name']}于本判决生效后{days}日内"
            f"归还原告本金9000元、罚息{penalty}元")


def check_changed_form(s):
    def confirm(**typed):
        return JudgeForm(s.judge, s.case).send(typed | {"not_due": "0"}, only_typed=True)

    paper = make_court_pdf([
        "云汀市中级人民法院", "民事判决书", SECOND, f"上诉人：{s.name}，男。", "判决如下：",
        "一、维持原判第二项；", f"二、变更原判第一项为：{order_to_pay(s, '三十', 1)}。",
        "本判决为终审判决。"])
    said = s.try_add_docket_entry(s.above, "appeal_decision", paper, result="changed")
    assert said[0] == 200, said
    s.serve("final_served")
    days = ("court_day", "bank_day", "party_day", "phone_day")
    s.expect("a changed judgment has no day to pay until its days are known", **dict.fromkeys(days))
    said = [confirm(penalty="10"), confirm()]
    check("its form joins both papers, and refuses another figure",
          [status for status, _ in said] == [400, 200], said)
    s.expect("the right figures need one confirmation", party_sum="9001.00", court_day="2027-01-29")
    s.add_docket_entry("correcting_ruling", make_court_pdf(
        ["裁定如下：", "“本金9000元”补正为“本金8000元”。"]))
    said = [confirm(principal="9000", reason="补正"), confirm(reason="补正")]
    check("and so do those of a ruling", [status for status, _ in said] == [400, 200], said)
    s.expect("which keeps the days", party_sum="8001.00", court_day="2027-01-29")


def check_retrial(s):
    def register(number, result="ordinary"):
        return s.try_add_docket_entry(s.clerk, "accepted", result=result, case_number=number)[0]

    def numbers():
        settle()
        return {s.judge.ask(s.case)["case_number"], s.visitor.get("suit")[1]["case_number"],
                s.phone.ask(s.route)["case_number"]}

    early = register(RETRIAL)
    s.add_docket_entry("appeal_decision", result="remanded")
    said = [early, register(RETRIAL, "simple"), register(s.number), register("九百"),
            register(RETRIAL), numbers()]
    check("only a retrial in ordinary procedure takes a new number",
          said == [409, 400, 400, 400, 200, {RETRIAL}], said)
    s.strike_docket_entry("accepted")
    check("which can be struck", numbers() == {s.number})
    s.report("程序转换", procedure="普通程序", number=RETRIAL)
    s.visitor = s.sign_in_party(s.him, s.defendant_details(s.him)["number"])
    check("the case system can report it, and the old one still signs in", numbers() == {RETRIAL})
    s.add_docket_entry("decision", make_court_pdf([
        "判决如下：", f"一、{order_to_pay(s, '十', 2)}；",
        f"二、被告{s.name}对上述债务承担连带清偿责任。",
        f"案件受理费50元，由{s.defendant_details(s.other)['name']}负担。",
        "如不服本判决，可以上诉。",
    ]), result="judgment", reason="当庭宣判")
    s.serve("final_served")
    s.expect("the retrial's judgment starts afresh", **NO_SUMS, court="judged", bank="judged",
             party="judged", bank_appeal=None, bank_rights={"limitation"})
    s.serve("decision_served")
    sums = s.confirm(penalty="2", not_due="0")
    s.expect("and has its own sums and periods", **sums, party="may_appeal",
             bank_appeal="2027-01-14")
    check("both sides can appeal against it", s.bank_may_appeal()
          and s.visitor.submit("appeal", relief="改判", text="不服")[0] == 200)
    s.add_docket_entry("sent_up")
    s.expect("that appeal is pending", court="appeal", bank="appeal",
             phone_ground="judgment_appealed")
    with s.by_form("upheld"):
        s.expect("and has a result", **sums, bank="paying", bank_day="2027-01-11")


def main():
    with Consortium() as chain:
        s = Suit(chain)
        sums = check_correction(s, check_striking(s))
        s.add_docket_entry("appeal", party=s.other)
        s.add_docket_entry("sent_up")
        s.expect("nothing is due while another defendant's appeal is pending", party_appealed=True,
                 phone_ground="judgment_appealed", bank="appeal", party_fee=False, phone_fee=False)
        s.report("二审裁判", result="准许撤回上诉")
        s.expect("its withdrawal leaves the judgment", **sums, party_appealed=None, court="judged",
                 phone_ground="judgment", bank="judged")
        s.strike_docket_entry("appeal_withdrawn")
        check_results(s, sums)
        check_papers(s, sums)
        check_new_parts(s)
        check_late_results(s, sums)
        check_retrial(s)
        check_changed_form(s)
    check.finish()


if __name__ == "__main__":
    main()
