"""How each step of a life in test_disorder.py reaches bank or court. A step that takes time yields
conditions, and has arrived when the last of them holds. So all lives wait together."""
from types import SimpleNamespace

from support.bank.staff_forms import progress_entry
from support.court.docket_form import enter_step
from support.court.judgment_files import draft_to_pdf
from support.evidence_client import Api
from support.suits.operative_forms import MediationForm
from support.year.borrower import BANK, BORROWER, GUARANTOR
from support.year.court_case import ENDS, SAYS, WORDS

from disorder_lives import RIGHT, SLIPS
from suit_year_court import PAYING_DAYS, Trial
from suit_year_hands import PAPER, offered
from suit_year_loan import yuan
from suit_year_staff import REASON

# In the list of staff's entries.
TITLES = {"enter_served": "送达", "enter_effective": "生效", "confirm_difference": "差额",
          "hand_in": "起诉"}
ALL_DUE = "其余各期一并到期"


class LateTrial(Trial):
    """Its news is of the day of a step."""

    today = None

    def __init__(self, courts, life, day):
        super().__init__(courts, life, None)
        self.today = day


class Hands:
    def __init__(self, world, office, courts, phones, visitors, staff):
        self.world, self.office, self.courts, self.phones = world, office, courts, phones
        self.visitors = visitors
        self.staff = SimpleNamespace(**staff)
        self.officer = self.staff.officer

    def take(self, life, step):
        """Yields what it waits for."""
        yield from getattr(self, step.act)(life, step) or ()
        life.told.append(step)

    # --- the core system --------------------------------------------------------------------------

    def push(self, life, kind, name, day, fields):
        def count():
            records = self.officer.ask(f"loans/{life.handle}/records")["records"]
            return sum(record["kind"] == kind for record in records)

        number, before, api = life.loan.number, count(), Api(self.world.chain)
        status, _, said = api.post({
            "event_number": f"{number}-{name}", "source": "core", "kind": kind, "matter": number,
            "fields": {"contract_no": number, "note_no": life.note_number,
                       "occurred_at": f"{day} 09:00:00", **fields}})
        api.connection.close()
        assert status < 300, said
        return lambda: count() > before

    def booking(self, life, name):
        """The core system knows every earlier payment, whether it has reported it or not."""
        day = next(one.on for one in life.steps if (one.act, one.about) == ("pay", name))
        others = life.payments_in([one for one in life.steps if one.about != name])
        books = life.books([(on, fen) for on, fen in others if on <= day])
        before, parts = books.principal, books.pay(day, life.amount_of(name))
        fields = dict(zip(("interest", "penalty", "compound", "principal"), map(yuan, parts),
                          strict=True))
        return {**fields, "channel": "手机银行", "balance": yuan(books.principal),
                "transaction_no": f"HX{life.loan.number[2:]}{name.upper()}"}, yuan(before)

    def pay(self, life, step):
        fields, _ = self.booking(life, step.about)
        has_arrived = self.push(life, "loan.repayment", step.about, step.on, fields)
        if not life.news("pay", step.about):
            yield has_arrived

    def reverse(self, life, step):
        fields, balance = self.booking(life, step.about)
        number = fields["transaction_no"]
        yield self.push(life, "loan.repayment", f"{step.about}-back", step.on, {
            **fields, "balance": balance, "transaction_no": f"{number}C", "reverses": number})

    def notice_by_name(self, life, step):
        yield self.push(life, "loan.notice", "notice", step.on, {
            "notice_no": f"CS{life.loan.number}", "notice_kind": "催收函", "channel": "信函",
            "party.name": life.people[GUARANTOR].name, "delivery": "已签收",
            "delivered_on": str(step.on)})

    # --- the bank's staff -------------------------------------------------------------------------

    def agree_plan(self, life, _step):
        path, is_less = f"settlements/{life.handle}", "discount" in life.disorders
        terms = {"parts": str(len(life.plan.instalments)), "from": str(life.plan.instalments[0][0]),
                 **({"total": yuan(life.plan.total)} if is_less else {})}
        self.officer.ask(f"{path}/events", {"act": "propose", "number": 0, **terms})
        for person in (self.staff.chief if is_less else self.staff.reviewer,
                       self.phones.phone(life.people[BORROWER].id_number)):
            status, said = person.call("POST", f"{path}/events", {"act": "agree", "number": 1})
            assert status == 200, said

    def file(self, life, step):
        self.office.sue(life)
        self.office.approve(life)
        self.office.hand_in(life)
        for wait in LateTrial(self.courts, life, step.on).register():
            yield wait.is_true
        yield lambda: self.is_at_bank(life)

    def voucher(self, life, step):
        reference = life.suit.reference
        yield lambda: reference in str(self.staff.treasurer.ask("fees")["due"])
        said = self.staff.treasurer.ask("fees/payments", {
            "on": str(step.on), "voucher": f"记-{life.number}",
            "items": [{"loan": life.handle, "reference": reference,
                       "amount": yuan(life.suit.fee)}]})
        assert said["entered"] == 1, said

    def accept_judgment(self, life, _step):
        yield lambda: self.office.may_state_in_full(life)
        self.office.press_judged(life, "judgment", fee=yuan(life.owed_fee))

    def accept_part(self, life, _step):
        """With one click."""
        yield lambda: self.office.has_court_part(life)
        self.office.press_judged(life, "settlement" if life.is_mediation else "judgment")

    def type_part(self, life, step):
        self.office.press_judged(life, "judgment", fee=yuan(life.owed_fee), reason=REASON,
                                 penalty=yuan(life.suit.claim.penalty + SLIPS[step.about]))

    def type_terms(self, life, _step):
        """The form starts from the plan."""
        self.office.press_judged(life, "settlement", on_default=ALL_DUE, delay="照计",
                                 **{"liable.2": "连带责任"} if GUARANTOR in life.party_names
                                 else {})

    def request(self, life, step):
        trial = LateTrial(self.courts, life, step.on)
        liable = {f"liable.{trial.place_of(one)}": "连带责任"
                  for one in life.party_names if one != BORROWER}
        self.office.move(life, "settlement", on_default=ALL_DUE, **liable)
        self.office.motion_review(life)
        yield lambda: any(entry["code"] == "settlement" for entry in self.docket(life))
        yield lambda: self.is_at_bank(life)

    def transfer(self, life, step):
        self.office.press_judged(life, "transfer", on=str(step.on), way="法院执行款",
                                 amount=yuan(life.judged_debt(step.on)))

    def enter(self, life, step, event, **members):
        self.officer.ask(f"suits/{life.handle}/days", progress_entry({
            "event": event, "on": str(step.on), "suit": life.suit.reference,
            "reason": REASON, **members}), "proof/1")

    def enter_served(self, life, step):
        self.enter(life, step, "served", party=life.party_names[step.about])

    def enter_effective(self, life, step):
        self.enter(life, step, "effective", until=str(step.until))

    def enter_ended(self, life, step):
        self.enter(life, step, "enforcement_ended", how=ENDS["paid"])

    def take_back(self, life, step):
        route = f"suits/{life.handle}/days"
        [entry] = [one for one in self.officer.ask(route)["entered"]
                   if TITLES[step.about] in one["title"]]
        self.office.act(route, offered(entry, "take_back"), {"reason": "以法院为准"})

    def answer_check(self, life, key):
        route, reviewer = f"suits/{life.handle}/days", self.staff.reviewer
        self.office.act(route, offered(reviewer.ask(route)["asks"], key), {"reason": "已核对文书"},
                        by=reviewer)

    def prefer(self, life, _step):
        self.answer_check(life, "prefer")

    def confirm_difference(self, life, _step):
        self.answer_check(life, "difference")

    def verify(self, life, _step):
        self.answer_check(life, "verify")

    def hand_letter(self, life, step):
        said = self.officer.ask("notices/write", {"loans": [life.handle], "kind": "guarantor"})
        [number] = [one["number"] for one in said["letters"] if life.people[step.about].address
                    == self.officer.ask(f"notices/{one['number']}")["address"]]
        self.officer.ask(f"notices/{number}/events", {"act": "hand", "on": str(step.on)},
                         "receipt/1")

    # --- the defendants ---------------------------------------------------------------------------

    def submit(self, life, party, act, **members):
        status, paper = self.visitors.of(life, party).submit(act, **members)
        assert status == 200, paper
        return paper

    def challenge(self, life, step):
        trial = LateTrial(self.courts, life, step.on)
        paper = self.submit(life, step.about, "challenge", text="我住在白鹭县")
        trial.clerk.ask(f"cases/{trial.name}/defendants/{trial.place_of(step.about)}",
                        {"act": "forward", "paper": paper["number"]})
        yield lambda: self.is_at_bank(life)

    def consent(self, life, step, *, agrees=True):
        self.submit(life, step.about, "settlement_reply", agrees=agrees,
                    request=dict(life.suit.motions)["settlement"])
        yield lambda: self.is_at_bank(life)

    def back_out(self, life, step):
        return self.consent(life, step, agrees=False)

    # --- the court --------------------------------------------------------------------------------

    def docket(self, life):
        return self.courts.filing(life, life.suit.reference)["docket"]

    def is_at_bank(self, life):
        status, case = self.officer.send(f"filings/{life.suit.reference}")
        return status == 200 and len(case["docket"]) == len(self.docket(life))

    def tell(self, life, step, event, **says):
        """By the case system. The platform may pass over what it has already."""
        before = len(self.docket(life))
        if step.about:
            says["who"] = life.party_names.get(step.about, life.lender)
        LateTrial(self.courts, life, step.on).tell(WORDS.get(event, "生效"),
                                                   **SAYS.get(event, {}), **says)
        if not life.news(step.act, step.about):
            yield lambda: len(self.docket(life)) > before
        yield lambda: self.is_at_bank(life)

    def fee_paid(self, life, step):
        return self.tell(life, step, "fee_paid")

    def served(self, life, step):
        if not life.news("publish", step.about):
            # During a publication, a report that names no way goes to the clerk.
            says = {"way": "直接送达"} if life.news("report_publication", step.about) else {}
            yield from self.tell(life, step, "served", **says)
            return
        # The platform enters the service by itself.
        yield lambda: any(one["code"] == "served" and one.get("published_on")
                          for one in self.docket(life))
        yield lambda: self.is_at_bank(life)

    def publish(self, life, step):
        LateTrial(self.courts, life, step.on).enter("served", step.about, published_on=step.on)
        yield lambda: self.is_at_bank(life)

    def report_publication(self, life, step):
        return self.tell(life, step, "served", way="公告送达")

    def reject_challenge(self, life, step):
        """The ruling is served at once on all but the challenger."""
        trial = LateTrial(self.courts, life, step.on)
        enter_step(trial.judge, f"cases/{trial.name}",
                   {"code": "jurisdiction_decided", "party": trial.place_of(BORROWER),
                    "result": "rejected"},
                   ("裁定书.pdf", PAPER))
        for party in {BANK, *life.party_names} - {BORROWER}:
            trial.enter("jurisdiction_ruled", party)
        yield lambda: self.is_at_bank(life)

    def ruling_served(self, life, step):
        LateTrial(self.courts, life, step.on).enter("jurisdiction_ruled", step.about, on=step.on)
        yield lambda: self.is_at_bank(life)

    def hear(self, life, step):
        trial = LateTrial(self.courts, life, step.on)
        trial.enter("hearing", on=step.on, time="09:00", room="第3法庭")
        trial.prepare_judgment(life.news("served").on, is_direct="fee direct" in life.disorders)
        yield lambda: self.is_at_bank(life)

    def decided(self, life, step):
        if "as data" in life.disorders and "by the case system" not in life.disorders:
            LateTrial(self.courts, life, step.on).enter_draft()
            yield lambda: self.is_at_bank(life)
        else:
            yield from self.tell(life, step, "decided", days=PAYING_DAYS)

    def confirm_part(self, life, step):
        """The form of a replacement starts from the part before it."""
        is_typed = step.about != RIGHT or life.parts.at_court
        LateTrial(self.courts, life, step.on).confirm_part(
            **{"penalty": yuan(life.suit.claim.penalty + SLIPS[step.about])} if is_typed else {})
        yield lambda: self.is_at_bank(life)
        yield lambda: "正在接收" not in str(self.office.judged(life)["stages"])

    def issue(self, life, step):
        """出具调解书, with the form and the draft as they come."""
        trial = LateTrial(self.courts, life, step.on)
        form = MediationForm(trial.judge, f"cases/{trial.name}")
        typed = {"reason": "代承办法官出具"}
        form.paper = draft_to_pdf(form.draft(typed))
        assert form.submit(typed, only_typed=True)["is_compared"]
        yield lambda: self.is_at_bank(life)

    def mediated(self, life, step):
        before = len(self.docket(life))
        trial = LateTrial(self.courts, life, step.on)
        trial.tell("裁判", kind="民事调解书", result="双方达成调解协议")
        yield lambda: len(self.docket(life)) > before
        yield lambda: self.is_at_bank(life)

    def decision_served(self, life, step):
        return self.tell(life, step, "decision_served")

    def effective(self, life, step):
        return self.tell(life, step, "effective", **{"until": step.until} if step.until else {})

    def enforcement(self, life, step):
        return self.tell(life, step, "enforcement")

    def ended(self, life, step):
        return self.tell(life, step, "enforcement_ended", result=ENDS["paid"])

    def serve_wrongly(self, life, step):
        LateTrial(self.courts, life, step.on).enter("served", step.about)
        yield lambda: self.is_at_bank(life)

    def strike(self, life, step, code="served"):
        trial = LateTrial(self.courts, life, step.on)
        place = max(n for n, entry in enumerate(self.docket(life), 1) if entry["code"] == code)
        trial.enter("struck", by=trial.judge, entry=place, text="登记有误")
        yield lambda: self.is_at_bank(life)

    def strike_part(self, life, step):
        return self.strike(life, step, "operative")

    def strike_decision(self, life, step):
        return self.strike(life, step, "decision")
