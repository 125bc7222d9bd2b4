"""What courts and debtors do in test_suit_year.py. Each course is a generator, which yields what it
waits for: a number of days that are played, a condition, or one that has to come true today."""
from dataclasses import dataclass
from typing import Any

from support.case_system_events import decide_motion, report_case_event
from support.court.docket_form import enter_step
from support.court.judgment_files import draft_to_pdf
from support.loans.scripted_loan import CourtStaffClient
from support.suits.operative_forms import JudgeForm
from support.waiting import until
from support.year.borrower import BANK, BORROWER, GUARANTOR, days
from support.year.court_case import ENDS, SAYS, WORDS

from oldsystems.courts import COURTS as NAMES
from suit_facts import COURTS
from suit_year_loan import AGAIN, SETTLEMENTS, fen_of, half_fee, working_day_from

CODES = {name: code for code, name in NAMES.items()}
# Where the docket calls an event otherwise.
ENTRIES = {"decided": "decision", "appealed": "appeal"}
OF_JUDGES = {"decided", "effective"}
FEE_DAYS, PAYING_DAYS, FROZEN_DAYS, RENEWED_DAYS = 7, 10, 70, 364
INSTALMENT_DAYS = (17, 45, 73)  # after a settlement; each is three days after a day that is played
UNKNOWN_THERE = "退回：原址查无此人"


@dataclass
class Today:
    what: str
    is_true: Any


class Courts:
    """The staff of all of them. Each signs in when he is first needed on a day."""

    def __init__(self, world, hands):
        self.world, self.hands, self.people, self.signed_in = world, hands, {}, set()
        self.today, self.step, self.organisation = None, None, None

    def begin_day(self, today, step):
        self.today, self.step = today, step
        self.signed_in.clear()

    def person(self, loan, role="clerk"):
        code = CODES[COURTS[loan.loan.sub_branch]]
        name = f"{role}-{code[1:]}"
        if name not in self.people:
            self.people[name] = CourtStaffClient(self.world.court_port,
                                                 self.world.high / "platform.yaml",
                                                 name, role, code)
        if name not in self.signed_in:
            self.people[name].sign_in()
            self.signed_in.add(name)
        return self.people[name]

    def name(self, reference):
        return f"{self.world.organisation}/{reference}"

    def filing(self, loan, reference):
        """As its clerk sees it; empty where the court does not have it."""
        status, said = self.person(loan).send(f"filings/{self.name(reference)}")
        return said if status == 200 else {}


class Trial:
    """One suit, from the day on which the bank hands it in."""

    def __init__(self, courts, loan, start):
        """start: takes a further course that runs beside this one."""
        self.courts, self.hands, self.loan, self.start = courts, courts.hands, loan, start
        self.suit, self.name = loan.suit, courts.name(loan.suit.reference)
        is_first = len(loan.suits) == 1
        ends_early = bool(loan.detours & {*AGAIN})
        self.detours = (loan.detours & {*AGAIN, "entries by a clerk"} if is_first and ends_early
                        else loan.detours - {*AGAIN})
        self.is_by_clerk = "entries by a clerk" in self.detours

    @property
    def today(self):
        return self.courts.today

    @property
    def clerk(self):
        return self.courts.person(self.loan)

    @property
    def judge(self):
        return self.courts.person(self.loan, "judge")

    def page(self):
        return self.courts.filing(self.loan, self.suit.reference)

    def note(self, event, **members):
        self.loan.note_of_suit(event, self.today, **members)

    def set_stage(self, stage, *parties):
        """Of those who were served."""
        self.suit.stages.update({party: stage for party in parties or self.suit.served
                                 if party != BANK})

    # --- steps of the docket ----------------------------------------------------------------------

    def tell(self, what, **says):
        report_case_event(self.courts.world.case_port, self.suit.number, what, str(self.today),
                          **{key: str(value) for key, value in says.items()})

    def place_of(self, party):
        """Among the participants: the bank, its two agents, then the defendants."""
        return 1 if party == BANK else 4 + list(self.loan.party_names).index(party)

    def enter(self, code, party=None, by=None, **members):
        entry = {"code": code, **({"party": self.place_of(party)} if party else {}),
                 **{key: value if isinstance(value, int) else str(value)
                    for key, value in members.items()}}
        if code == "decision":  # the case system has assigned the case to a judge of its own
            entry["reason"] = "代承办法官登记"
        self.hands.enter(by or self.clerk, self.name, entry, code == "decision")

    def happen(self, event, party=None, entry=None, says=None, **members):
        """By the case system or at the desk, and in the account. entry, says: what each of these
        is given, where that is not the members."""
        if self.is_by_clerk:
            self.enter(ENTRIES.get(event, event), party, self.judge if event in OF_JUDGES else None,
                       **(entry or members))
        else:
            who = {"who": self.loan.party_names.get(party, self.loan.lender)} if party else {}
            self.tell(WORDS.get(event, "生效"), **who, **SAYS.get(event, {}), **(says or members))
        self.note(event, **({"party": party} if party else {}), **members)

    def serve_all(self, event, stage):
        for party in [BANK, *self.loan.party_names]:
            self.happen(event, party)
        self.set_stage(stage)

    def end(self, event):
        self.note(event)
        self.suit.state = event
        self.set_stage(event)
        self.loan.tasks = {"stopped"}

    def receive(self, kind):
        """The bank's next motion of this kind, on the day after it has come."""
        yield lambda: kind in dict(self.suit.motions)
        reference = dict(self.suit.motions)[kind]
        yield 1
        self.suit.motions.remove((kind, reference))
        return reference

    def grant(self, kind):
        reference = yield from self.receive(kind)
        name = self.courts.name(reference)
        if kind == "enforcement":
            filing = self.courts.filing(self.loan, reference)
            slots = {paper["slot"] for paper in filing["documents"]}
            assert slots >= {"enforcement_request", "other", "identity", "service_address"}, slots
        if kind in ("appeal", "enforcement") and self.is_by_clerk:
            self.hands.decide(self.clerk, name, "register", self.name)
        elif self.is_by_clerk or kind == "preservation":
            self.hands.rule(self.judge, name, "grant", self.name)
        else:
            decide_motion(self.courts.world.case_port, self.suit.number, kind, on=str(self.today))
        self.suit.answered.append(reference)

    # --- up to the case number --------------------------------------------------------------------

    def ask_supplement(self):
        self.hands.decide(self.clerk, self.name, "supplement", reasons=["identity_unclear"], days=7)
        self.note("supplement_due", until=self.page()["supplement"]["due_by"])
        self.suit.state = "supplement_due"
        self.loan.tasks = {"supplement"}
        if "return" in self.detours:
            yield 1
            self.hands.decide(self.clerk, self.name, "return")
            return self.end("returned")
        yield lambda: self.suit.state == "received"
        yield Today("the supplement comes", lambda: self.page()["view"] == "decide")

    def register(self):
        yield Today("the suit comes", self.page)
        if self.detours & {"supplement", "return"}:
            yield from self.ask_supplement()
        if "refusal" in self.detours:
            self.hands.rule(self.judge, self.name, "refuse")
            self.end("refused")
        if self.suit.state != "received":
            return
        self.hands.decide(self.clerk, self.name, "accept")
        yield Today("a case number comes", lambda: self.page().get("fee"))
        page = self.page()
        self.suit.state, self.suit.number = "accepted", page["case_number"]
        self.suit.fee = fen_of(page["fee"]["amount"])
        self.suit.halved_fee = half_fee(self.suit.claim.total)
        self.note("accepted", way="simple")
        self.note("fee_due", until=self.today + days(FEE_DAYS))

    # --- up to the judgment -----------------------------------------------------------------------

    def freeze(self):
        """For so short a time that it has to be renewed."""
        self.loan.errands.append("preservation")
        for length in (FROZEN_DAYS, RENEWED_DAYS):
            yield from self.grant("preservation")
            last_day = self.today + days(length)
            self.happen("preserved", thing="1", kind="deposit", until=last_day,
                        says={"thing": 1, "until": last_day},
                        entry={"thing": "1", "result": "deposit", "until": last_day})
            self.suit.is_frozen = True

    def serve_complaint(self):
        for party in reversed(self.loan.party_names):
            if party == BORROWER and "wrong address" in self.detours:
                if self.is_by_clerk:
                    self.enter("service_failed", party)
                else:
                    self.tell("送达", who=self.loan.party_names[party], result=UNKNOWN_THERE)
                self.loan.tasks.add("unserved")
                yield from self.amend()
            self.happen("served", party)
            self.suit.served.add(party)
            self.set_stage("served", party)
            yield 1

    def amend(self):
        yield from self.grant("amendment")
        self.suit.claim = self.suit.asked

    def withdraw(self):
        yield from self.grant("withdrawal")
        self.end("withdrawn")

    def pay(self, share):
        self.loan.pays_next = share
        yield 1
        self.loan.tasks.add("changed")

    def hear(self):
        day = self.today + days(2 * self.courts.step)
        self.happen("proof_due", until=day - days(3))
        self.happen("hearing", until=day, time="09:00",
                    says={"hearing": f"{day} 09:00", "room": "第3法庭"},
                    entry={"on": day, "time": "09:00", "room": "第3法庭"})
        self.set_stage("hearing")
        yield 2

    def prepare_judgment(self, summoned_on, *, is_direct):
        """Only the bank has come to today's hearing. The judge takes the proposed findings, and
        makes the one on a guarantor."""
        case, (organisation, reference) = f"cases/{self.name}", self.name.split("/")
        absent = {"result": "absent", "came_on": str(summoned_on), "way": "post"}
        self.enter("assigned", judge=f"行员{self.judge.name}")
        self.clerk.ask("attendance", {"cases": [{
            "organisation": organisation, "reference": reference, "hearing_on": str(self.today),
            "parties": [{"party": self.place_of(BANK), "result": "present"}, *(
                {"party": self.place_of(one), **absent} for one in self.loan.party_names)]}]})
        if GUARANTOR in self.loan.party_names:
            self.judge.ask(f"{case}/findings", {
                "act": "save", "issue": f"party-{self.place_of(GUARANTOR)}", "result": "joint"})
        # Later evidence leaves a gap in the loan's records until the bank's next delivery.
        terms = {"days": str(PAYING_DAYS), "direct": is_direct}
        page = until(lambda: self.judge.ask(f"{case}/judgment", terms),
                     lambda seen: "还款和逾期" not in str(seen["obstacles"]))
        if fees := {q["key"]: "0" for q in page.get("questions", []) if "fee_" in q["key"]}:
            page = self.judge.ask(f"{case}/judgment", {**terms, "answers": fees})
        assert all(o["code"] == "records" for o in page["obstacles"]), page["obstacles"]

    def enter_draft(self):
        """The unedited draft becomes the judgment."""
        paper = draft_to_pdf(self.judge.ask(f"cases/{self.name}/judgment.docx"))
        enter_step(self.judge, f"cases/{self.name}", {"code": "decision", "result": "judgment"},
                   ("判决书.pdf", paper))

    def confirm_part(self, **typed):
        """确认判项."""
        JudgeForm(self.judge, f"cases/{self.name}").submit(typed)

    def judge_by_draft(self):
        """The defendants pay their share of the fee to the bank, as under the other judgments."""
        self.prepare_judgment(self.today - days(self.courts.step), is_direct=True)
        self.enter_draft()
        self.confirm_part()
        self.note("decided", days=PAYING_DAYS)
        self.suit.halved_fee = half_fee(self.suit.claim.total)  # of the claim as it was amended

    def try_case(self):
        if "deemed withdrawal" in self.detours:
            yield 1
            self.hands.rule(self.judge, self.name, "deem-withdrawn")
            return self.end("deemed_withdrawn")
        yield lambda: self.suit.is_fee_sent
        self.happen("fee_paid")
        self.suit.is_fee_paid = True
        if "preservation" in self.detours:
            self.start(self.loan, self.freeze())
        yield 1
        if "withdrawal" in self.detours:
            self.loan.errands.append("withdrawal")
            return (yield from self.withdraw())
        yield from self.serve_complaint()
        if "dismissal" in self.detours:
            self.tell("裁判", kind="民事裁定书", result="驳回起诉")
            return self.end("dismissed")
        if "payment" in self.detours:
            yield from self.pay(0.25)
            yield from self.amend()
        if "paid off" in self.detours:
            yield from self.pay(1)
            return (yield from self.withdraw())
        yield from self.hear()
        if self.detours & {*SETTLEMENTS}:
            return (yield from self.settle())
        if self.loan.gets_data:
            self.judge_by_draft()
        else:
            self.happen("decided", days=PAYING_DAYS,
                        entry={"result": "judgment", "days": PAYING_DAYS})
        self.suit.is_judged = True
        self.loan.tasks.add("part_due")
        self.serve_all("decision_served", "may_appeal")

    # --- up to the money --------------------------------------------------------------------------

    def try_appeal(self):
        if "appeal" in self.detours:
            yield from self.grant("appeal")
            if self.is_by_clerk:
                self.enter("appeal_accepted", text="（2026）鲁99民终1号")
            self.note("appeal_accepted")
        else:
            yield 1
            self.happen("appealed", BORROWER)
            self.happen("appeal_served", BANK)
            self.happen("appeal_accepted")
        self.set_stage("appealed")
        yield 2
        result = "改判" if "appeal" in self.detours else "驳回上诉，维持原判"
        if self.is_by_clerk:
            self.enter("appeal_decision", result="changed" if result == "改判" else "upheld")
        else:
            self.tell("二审裁判", kind="民事判决书", result=result)
        self.suit.is_final = True
        if "appeal" in self.detours:
            self.loan.tasks.add("part_due")
            self.loan.debt = None
        self.serve_all("final_served", "appeal_decided")

    def collect(self):
        self.suit.pay_by = self.today + days(PAYING_DAYS)
        if self.suit.is_final:  # the docket has only this day, which must fit the days of the paper
            self.suit.pay_by = working_day_from(self.suit.pay_by)
        self.happen("effective", until=self.suit.pay_by,
                    entry={"on": self.today, "until": self.suit.pay_by, "text": "核对了送达回证"})
        self.suit.state = "concluded"
        self.set_stage("in_force")
        if "late payer" in self.detours:
            self.loan.pays_judged += [(self.suit.pay_by + days(1), self.suit.claim.total // 2),
                                      (self.suit.pay_by + days(3), None)]
        elif self.loan.is_enforced:
            yield 1
            yield from self.enforce()
        else:
            self.loan.errands.append("all")

    def agree(self):
        """A settlement gives no time to appeal, so the account has only its coming into force."""
        if self.is_by_clerk:
            self.enter("decision", by=self.judge, result="mediation")
        else:
            self.tell("裁判", kind="民事调解书", result="双方达成调解协议")
        for party in [BANK, *self.loan.party_names]:
            if self.is_by_clerk:
                self.enter("decision_served", party)
            else:
                self.tell("裁判送达", who=self.loan.party_names.get(party, self.loan.lender),
                          result="已签收")
        self.happen("effective", entry={"on": self.today, "text": "各方已签收调解书"})
        self.suit.state, self.suit.pay_by = "concluded", self.today
        self.suit.agreed_days = [self.today + days(n) for n in INSTALMENT_DAYS]
        self.set_stage("mediated")
        self.loan.tasks.add("part_due")

    def settle(self):
        self.agree()
        yield lambda: self.loan.debt
        first, (due, fen), (last, _) = self.loan.debt.plan
        self.loan.pays_judged.append(first)
        if "broken settlement" in self.detours:
            self.loan.debt.all_due_after = due
            yield lambda: self.today > due
            self.loan.set_time_to_pay(due)
            return (yield from self.enforce())
        if "late instalment" in self.detours:  # but before the bank would apply for enforcement
            due = self.suit.agreed_days[1] + days(10)
        self.loan.pays_judged += [(due, fen), (last, None)]
        yield lambda: self.loan.is_paid

    def enforce(self):
        self.loan.tasks.add("enforceable")
        yield from self.grant("enforcement")
        self.note("enforcement")
        self.set_stage("enforced")
        yield 1
        self.loan.errands.append("a part")
        yield 1
        if self.suit.agreed_days or self.loan.rng.random() < 0.5:  # 执行完毕 comes before the money
            self.loan.tasks.add("awaiting_money")
        else:
            self.loan.errands.append("all")
            yield lambda: self.loan.is_paid
        self.happen("enforcement_ended", how="paid", says={"result": ENDS["paid"]},
                    entry={"result": "paid"})
        self.set_stage("enforcement_ended")
        yield lambda: self.loan.is_paid

    def release(self):
        if self.is_by_clerk:
            self.enter("released", thing="1")
        else:
            self.tell("解除保全", thing=1)
        self.loan.record_event("released", self.today, thing="1")

    def course(self):
        yield from self.register()
        if self.suit.state == "accepted":
            yield from self.try_case()
        if self.suit.is_judged:
            if self.detours & {"appeal", "appeal of the debtor"}:
                yield from self.try_appeal()
            else:
                yield 2
            yield from self.collect()
        if self.suit.is_frozen:
            self.loan.courses = [c for c in self.loan.courses if c.steps.__name__ != "freeze"]
            self.release()
