"""Simulates the court's steps in a suit of test_year.py. The case system reports the steps of a
suit filed online. For a suit filed at the counter, they arrive by post and staff enter them."""
from support.bank.staff_forms import progress_entry
from support.case_system_events import report_case_event
from support.year.borrower import BANK, BORROWER, days, weighted_choice

FATES = {"judged": 3, "appealed": 2, "withdrawn": 1, "fee forgotten": 1}
ENDS = {"none": "终结本次执行程序", "withdrawn": "撤回申请", "paid": "执行完毕"}
WORDS = {"fee_paid": "缴费", "served": "送达", "proof_due": "举证期限", "hearing": "开庭",
         "decided": "裁判", "withdrawn": "裁判", "deemed_withdrawn": "按撤诉处理",
         "decision_served": "裁判送达", "appealed": "上诉", "appeal_served": "上诉状送达",
         "appeal_accepted": "二审立案", "final_served": "二审送达", "enforcement": "执行立案",
         "enforcement_ended": "执行结案", "preserved": "保全", "released": "解除保全"}
SAYS = {"decided": {"kind": "民事判决书"},
        "withdrawn": {"kind": "民事裁定书", "result": "准许原告撤诉"},
        "preserved": {"kind": "存款"},
        **{event: {"result": "已签收"} for event in WORDS if event.endswith("served")
           and event != "preserved"}}
FEE_DAYS = 7


class SimulatedCase:
    """The court's simulated steps in one suit. `number` is the case number, or None for a suit
    filed at the counter."""

    def __init__(self, borrower, reference, filed_on, number=None):
        self.borrower, self.reference, self.number = borrower, reference, number
        self.fate, self.ahead, self.filed_on = weighted_choice(borrower.rng, FATES), [], filed_on
        self.record_event("filed", filed_on, parties=list(borrower.party_names))
        for event, members in [("accepted", {"way": "simple"}),
                               ("fee_due", {"until": filed_on + days(FEE_DAYS)})]:
            (self.record_event if number else self.schedule_event)(event, filed_on, **members)
        if self.fate == "fee forgotten":
            self.schedule_event("deemed_withdrawn", filed_on + days(20))

    def record_event(self, event, on, **members):
        of_suit = {} if event == "released" else {"suit": self.reference}
        self.borrower.record_event(event, on, **of_suit, **members)

    def schedule_event(self, event, on, **members):
        self.ahead.append((event, on, members))

    def pay_fee_and_schedule_steps(self, day, is_enforced=True):
        """Pays the fee, and schedules all the court's later steps."""
        b, rng = self.borrower, self.borrower.rng
        self.schedule_event("fee_paid", day)
        for party in b.party_names:
            day += days(45 if b.answering[party] == "has moved" else rng.randint(2, 9))
            self.schedule_event("served", day, party=party)
        if self.fate == "withdrawn":
            self.schedule_event("withdrawn", day + days(10))
            return
        if self.number and rng.random() < 0.3:
            self.schedule_event("preserved", day, thing="1", kind="deposit", until=day + days(90))
            self.schedule_event("released", day + days(rng.randint(70, 110)), thing="1")
        self.schedule_event("proof_due", day, until=day + days(15))
        self.schedule_event("hearing", day + days(1), until=day + days(25), time="09:00")
        day += days(rng.choice([26, 40, 100]))
        self.schedule_event("decided", day, days=10)
        day = self.schedule_service_on_parties("decision_served", day)
        if self.fate == "appealed":
            self.schedule_event("appealed", day + days(1), party=BORROWER)
            self.schedule_event("appeal_served", day + days(6), party=BANK)
            self.schedule_event("appeal_accepted", day + days(20))
            day = self.schedule_service_on_parties("final_served", day + days(50))
        if is_enforced:
            self.schedule_event("enforcement", day + days(40))
            self.schedule_event("enforcement_ended", day + days(80), how=rng.choice(list(ENDS)))

    def schedule_service_on_parties(self, event, day):
        for party in [BANK, *self.borrower.party_names]:
            day += days(self.borrower.rng.randint(1, 4))
            self.schedule_event(event, day, party=party)
        return day

    def report_due_steps(self, today, port, officer):
        """Reports all scheduled steps up to today to the bank."""
        self.ahead.sort(key=lambda step: step[1])
        while self.ahead and self.ahead[0][1] <= today:
            event, on, members = self.ahead.pop(0)
            texts = {name: str(value) for name, value in members.items()}
            if self.number:
                self.report_via_case_system(port, event, on, texts)
            else:
                self.enter_as_officer(officer, event, on, texts)
            self.record_event(event, on, **members)

    def report_via_case_system(self, port, event, on, details):
        if party := details.pop("party", None):
            details["who"] = self.borrower.party_names.get(party, self.borrower.lender)
        if event == "hearing":
            details = {"hearing": f"{details['until']} {details['time']}", "room": "第3法庭"}
        if how := details.pop("how", None):
            details["result"] = ENDS[how]
        report_case_event(port, self.number, WORDS[event], str(on),
                          **{**details, **SAYS.get(event, {})})

    def enter_as_officer(self, officer, event, on, texts):
        if "party" in texts:
            texts["party"] = self.borrower.party_names.get(texts["party"], BANK)
        officer.ask(f"suits/{self.borrower.handle}/days", progress_entry({
            "event": event, "on": str(on), "suit": self.reference, **texts}),
            "proof/1")
