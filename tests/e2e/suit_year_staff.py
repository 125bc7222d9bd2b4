"""The bank's staff in test_suit_year.py. They do what the page of today asks for, and choose by
what the page behind it says. Only what no page can know comes from the script: what a paper says
that came by post, and the errands of a loan."""
from collections import Counter

from support.suits.operative_forms import OfficerForm
from support.waiting import until
from support.year.borrower import BANK, BORROWER, days

from suit_year_court import PAYING_DAYS
from suit_year_hands import acts_in, offered
from suit_year_loan import LATE_PER_CENT, JudgedDebt, SettledDebt, Suit, yuan

REASON = "已核对，照此办理"
NEW_ADDRESS = "山东省云汀市青棠区新居路{}号"
OWN_WORDS = "原告多次上门催收，被告均未还款。"
# A row with a last day and one of these ways stands for that task too.
TASK_WAYS = {"supplement": "supplement", "approve": "approve", "await_review": "approve",
             "hand_in": "hand_in", "motion_in_review": "motion_review"}
# The tasks that come from checking a loan, and that only a reviewer's page of today has.
REVIEWS = {"settled_review", "ended_review"}


def task_of(duty):
    """What waits for staff in this row, beside a last day; None: nothing. A refund's task is
    compared with the sheet of fees, and staff enter the money once the court is late."""
    if duty["code"] == "refund":
        return None
    return duty["code"] if duty["is_waiting"] else TASK_WAYS.get(duty["key"].split(".")[3])


class Office:
    def __init__(self, officer, reviewer, hands, hand_over):
        """hand_over: is told of each loan whose new suit is on its way to a court."""
        self.officer, self.reviewer = officer, reviewer
        self.hands, self.hand_over = hands, hand_over
        self.today, self.done, self.seen = None, Counter(), set()

    def act(self, route, act, values=None, place=None, by=None):
        self.hands.act(by or self.officer, route, act, values, place)

    def press_now(self, page, key, route, values=None):
        """An act at the top of a suit's page."""
        now = self.officer.ask(f"suits/{page}")["now"]
        self.act(f"suits/{page}/{route}", offered(now, key), values, [f"/suits/{page}"])

    # --- a suit's papers --------------------------------------------------------------------------

    def mend(self, loan, view, near, act, **values):
        page = loan.suit.reference if loan.suits else loan.handle
        self.act(f"suits/{page}/events", act(self.officer.ask(f"suits/{page}/facts")), values,
                 [f"/suits/{page}?view={view}", *near])

    def correct_address(self, loan, member, label):
        loan.added.append(NEW_ADDRESS.format(loan.rng.randint(1, 999)))
        self.mend(loan, "parties", [loan.party_names[BORROWER], label],
                  lambda facts: offered(facts["defendants"][0], "correct", member=member),
                  value=loan.added[-1], source="上门核实")

    def add_evidence(self, loan, name):
        self.mend(loan, "evidence", [], lambda facts: offered(facts, "attach", form="evidence"),
                  kind="其他材料", called=name, proves="原告曾经催收", on=str(self.today))
        loan.added.append(name)

    def sue(self, loan):
        if not loan.suits and loan.will_sue_again:
            self.mend(loan, "papers", ["事实与理由"],
                      lambda facts: offered(facts, "write", part="facts"),
                      text=OWN_WORDS, why=REASON)
            loan.added.append(OWN_WORDS)
            self.add_evidence(loan, "上门催收照片")
            self.correct_address(loan, "address", "住所地")
        self.press_now(loan.handle, "draft", "draft")
        loan.suits.append(Suit(self.officer.ask(f"suits/{loan.handle}")["reference"]))
        loan.tasks = {"approve"}

    def approve(self, loan):
        self.hands.approve(self.reviewer, loan.suit.reference)
        loan.tasks = {"supplement" if loan.suit.state else "hand_in"}

    def hand_in(self, loan):
        suit = loan.suit
        act = offered(self.officer.ask(f"suits/{suit.reference}")["now"], "file")
        self.act("filings/site", act | {"with": {"references": [suit.reference]}},
                 place=[f"/suits/{suit.reference}"])
        is_new, suit.state, suit.claim = not suit.state, "received", loan.claim_of(self.today)
        loan.tasks = set()
        if is_new:
            loan.note_of_suit("filed", self.today, parties=list(loan.party_names))
            self.hand_over(loan)
        else:
            loan.note_of_suit("supplemented", self.today)

    def supplement(self, loan):
        if "return" in loan.detours and len(loan.suits) == 1:
            self.waive(loan, "supplement")  # the paper is not to be had in time
        elif self.officer.ask(f"suits/{loan.suit.reference}")["refused"]["file"] == "":
            self.hand_in(loan)
        else:
            self.press_now(loan.suit.reference, "explain", "answers", {"why": "原件当面提交"})
            self.press_now(loan.suit.reference, "draft", "draft")
            loan.tasks = {"approve"}

    def stopped(self, loan):
        rights = {row["code"] for row in self.days(loan)["rows"]}
        if "limitation" in rights:
            self.hands.sue_again(self.officer, loan.suit.reference)
            loan.tasks = {"sue"}
            self.done["suing again"] += 1
        else:
            self.hands.finish_task(self.officer, loan.suit.reference)
            loan.tasks = set()

    # --- motions ----------------------------------------------------------------------------------

    def move(self, loan, kind, **answers):
        """Drafted and sent to the reviewer, who finds it on his own page of today."""
        suit = loan.suit
        route, place = f"suits/{suit.reference}/motions", [f"/suits/{suit.reference}?view=course"]
        [offer] = [o for o in self.officer.ask(route)["offers"] if o["kind"] == kind]
        assert "act" in offer, offer
        self.act(route, offer["act"], answers, [*place, "向法院申请"])
        motion = self.officer.ask(route)["motions"][0]
        self.act(f"{route}/{motion['reference']}", offered(motion, "submit"),
                 {"version": motion["version"]}, place)
        if kind in ("amendment", "enforcement"):
            suit.asked = loan.claim_of(self.today) if loan.came_in else suit.claim
            owed = suit.asked.total if kind == "amendment" else loan.debt.total(self.today)
            assert motion.get("amount", yuan(owed)) == yuan(owed), (motion["amount"], owed)
        loan.tasks.add("motion_review")
        self.done[kind] += 1

    def motion_review(self, loan):
        suit = loan.suit
        route = f"suits/{suit.reference}/motions"
        for motion in self.reviewer.ask(route)["motions"]:
            if motion["state"] == "review":
                self.hands.approve_motion(self.reviewer, motion)
                self.note_motion(loan, motion)
        loan.tasks.discard("motion_review")

    def note_motion(self, loan, motion):
        suit, kind = loan.suit, motion["kind"]
        if kind == "evidence":
            suit.answered.append(motion["reference"])
        else:
            suit.motions.append((kind, motion["reference"]))
        if kind in ("amendment", "withdrawal"):
            loan.tasks -= {"changed", "unserved"}
        if kind == "appeal":
            loan.note_of_suit("appealed", self.today, party=BANK)
            suit.stages.update(dict.fromkeys(suit.served, "appealed"))
        if kind == "enforcement":
            loan.note_of_suit("enforcement", self.today)
            loan.tasks.discard("enforceable")

    def changed(self, loan):
        if "motion_review" in loan.tasks or loan.suit.motions:
            return
        if self.officer.ask(f"filings/{loan.suit.reference}").get("is_settled"):
            self.move(loan, "withdrawal", reason="被告已经还清欠款")
        else:
            self.move(loan, "amendment")

    def unserved(self, loan):
        if "changed" not in loan.tasks:
            self.correct_address(loan, "service_address", "送达地址")
            loan.tasks.add("changed")

    def enforceable(self, loan):
        if "motion_review" not in loan.tasks:
            self.press_judged(loan, "lead", party=loan.party_names[BORROWER], lead="名下有一辆货车")
            loan.secret_words.append("名下有一辆货车")
            self.move(loan, "enforcement")

    # --- judgment and money -----------------------------------------------------------------------

    def judged(self, loan):
        return self.officer.ask(f"suits/{loan.suit.reference}/judged")

    def has_court_part(self, loan):
        return any(act["name"] == "采用法院判项" for act in acts_in(self.judged(loan)))

    def press_judged(self, loan, key, **values):
        reference = loan.suit.reference
        act = offered(self.judged(loan), key)
        if key in ("judgment", "settlement"):
            form = OfficerForm(self.officer, reference, key)
            act = form.act | {"fields": form.fields}
            values = {name: value for name, value in form.body(values).items()
                      if name in values or value != form.offered.get(name, "")}
        self.act(f"suits/{reference}/judged", act, values, [f"/suits/{reference}?view=course"])

    def may_state_in_full(self, loan):
        has_form = any(act["key"] == "judgment" for act in acts_in(self.judged(loan)))
        return has_form and "statement" in OfficerForm(self.officer, loan.suit.reference).beside

    def type_part(self, loan, key, **decided):
        """The form proposes nothing of the claim. The paper gives it all, but for `decided`."""
        suit, claim = loan.suit, loan.suit.claim
        typed = {name: yuan(getattr(claim, name))
                 for name in ("principal", "interest", "penalty", "compound")} | {
            "costs": "0", "fee": yuan(suit.halved_fee), "counted_until": str(claim.day - days(1)),
            "runs": "按合同约定", "day_base": str(loan.note.base),
            "runs_until": "实际清偿之日", "fee_bearers": "各被告",
            **{f"liable.{n}": "还款" if party == BORROWER else "连带责任"
               for n, party in enumerate(loan.party_names, 1)}} | decided
        self.press_judged(loan, key, **typed)

    def enter_settlement(self, loan):
        debt = SettledDebt(loan.note, loan.suit, loan.detours)
        lines = zip(loan.suit.agreed_days, debt.amounts, strict=True)
        lateness = ({"delay": "不计，另有违约责任", "late_rate": f"年利率{LATE_PER_CENT}%"}
                    if debt.has_penalty else {"delay": "照计"})
        self.type_part(loan, "settlement", penalty="0", compound="0", runs="不再计息",
                       instalments="\n".join(f"{day} {yuan(fen)}" for day, fen in lines),
                       on_default="其余各期一并到期" if "broken settlement" in loan.detours
                       else "只能执行到期的各期", **lateness)
        loan.debt = debt
        loan.suit.awarded = loan.suit.claim.principal + loan.suit.claim.interest
        loan.set_time_to_pay(debt.plan[-1][0])
        self.done["settlement"] += 1

    def part_due(self, loan):
        if loan.suit.agreed_days:
            self.enter_settlement(loan)
        else:
            self.enter_judgment(loan)
        loan.tasks.discard("part_due")

    def enter_judgment(self, loan):
        """The first instance gives a bank that is to appeal no penalty interest."""
        suit = loan.suit
        if "appeal" in loan.detours:
            self.type_part(loan, "judgment", days=str(PAYING_DAYS),
                           penalty=yuan(suit.claim.penalty * suit.is_final))
        elif loan.gets_data:
            assert until(lambda: self.has_court_part(loan)), "the court's operative part comes"
            self.press_judged(loan, "judgment")
            self.done["accepted operative part"] += 1
        else:
            self.type_part(loan, "judgment", days=str(PAYING_DAYS))
        if suit.is_final or "appeal" not in loan.detours:
            loan.debt = JudgedDebt(loan.note, suit)
        suit.awarded = suit.claim.total - (0 if loan.debt else suit.claim.penalty)

    def take_money(self, loan, share):
        fen = int(loan.debt.total(self.today) * share)
        self.press_judged(loan, "transfer", on=str(self.today), amount=yuan(fen), way="法院执行款")
        loan.transfer(self.today, fen)
        self.done["money from the court"] += 1

    def awaiting_money(self, loan):
        self.take_money(loan, 1)
        self.done["money after 执行完毕"] += 1

    def settled_review(self, loan):
        """The reviewer verifies each hand entry without which the debt would be open."""
        for act in acts_in(self.days(loan, self.reviewer)["asks"]):
            if act["key"] == "verify":
                self.act(f"suits/{loan.handle}/days", act, None, [f"/loans/{loan.handle}"],
                         self.reviewer)
                self.done["verified entry"] += 1
        loan.tasks.discard("settled_review")

    def take_unbooked(self, loan, day, fen):
        self.press_judged(loan, "transfer", on=str(day), amount=yuan(fen), way="对方直接付的费用")
        loan.transfer(day, fen)
        self.done["money beyond the books"] += 1

    def run_errand(self, loan, errand):
        if isinstance(errand, tuple):
            self.take_unbooked(loan, *errand)
        elif errand == "preservation":
            self.move(loan, "preservation", deposit=f"{loan.party_names[BORROWER]}在本行的存款")
        elif errand == "withdrawal":
            self.move(loan, "withdrawal", reason="双方已经达成和解")
        else:
            self.take_money(loan, 1 if errand == "all" else 0.4)

    # --- last days --------------------------------------------------------------------------------

    def days(self, loan, by=None):
        return (by or self.officer).ask(f"suits/{loan.handle}/days")

    def press_row(self, loan, code, key, values, **members):
        """The act of the first row with this code; returns that row."""
        row = next(r for r in self.days(loan)["rows"] if r["code"] == code and r["who"] != "party")
        self.act(f"suits/{loan.handle}/days", offered(row, key, **members), values,
                 [f"/loans/{loan.handle}?right={code}", row["kind"]])
        return row

    def waive(self, loan, code):
        if (loan, code, loan.suit.reference) in self.seen:
            return
        self.seen.add((loan, code, loan.suit.reference))
        row = self.press_row(loan, code, "waive", {"reason": REASON})
        act = offered(self.days(loan, self.reviewer)["entered"], "confirm")
        self.act(f"suits/{loan.handle}/days", act, None, [f"/loans/{loan.handle}"], self.reviewer)
        party = {"party": BANK} if code in ("appeal", "appeal_answer") else {}
        loan.record_event("waived", self.today, code=code, suit=row["suit"], **party)
        self.done[f"waiver of {code}"] += 1

    def enter(self, loan, code, event, **members):
        values = {"on": str(self.today), "reason": REASON}
        row = self.press_row(loan, code, "enter", values, event=event)
        loan.record_event(event, self.today, suit=row["suit"], **members)

    def keep_fee(self, loan):
        if "deemed withdrawal" in loan.detours and len(loan.suits) == 1:
            self.waive(loan, "fee")  # the debtor has promised to pay
            loan.tasks.add("fee")
        else:
            loan.suit.is_fee_sent = True

    def keep_refusal(self, loan):
        self.waive(loan, "refusal")

    def keep_proof(self, loan):
        if "evidence" in loan.detours:
            self.add_evidence(loan, "催收通话记录")
            self.move(loan, "evidence")

    def keep_hearing(self, loan):
        route = f"suits/{loan.suit.reference}/hearing"
        act = offered(self.officer.ask(route), "attend")
        self.act(route, act, {"who": act["fields"][0]["choices"][0]},
                 [f"/suits/{loan.suit.reference}?view=course"])

    def keep_renew(self, loan):
        self.move(loan, "preservation")
        self.done["renewal"] += 1

    def keep_appeal(self, loan):
        if self.judged(loan)["debt"]["is_less"]:
            self.move(loan, "appeal", request="改判支持全部罚息", reason="合同约定了罚息。")
        else:
            self.waive(loan, "appeal")

    def keep_appeal_answer(self, loan):
        self.enter(loan, "appeal_answer", "answered", party=BANK)

    def keep_refund(self, loan):
        if loan.suit.pay_by:
            self.waive(loan, "refund")  # the debtor pays the fee, and the bank cannot have it twice
        else:
            self.enter(loan, "refund", "refunded")

    def work(self, loan, tasks, duties):
        """One thing, after which the page is read anew. False: nothing is left to do today."""
        for duty in [] if "part_due" in tasks else duties:  # an appeal depends on what was given
            key = (loan, duty["code"], duty["on"])
            if not duty["is_waiting"] and key not in self.seen:
                self.seen.add(key)
                if keep := getattr(self, f"keep_{duty['code']}", None):
                    keep(loan)
                return True
        for task in sorted(tasks - {"fee"}, key=lambda task: task != "motion_review"):
            before = (set(loan.tasks), len(loan.account))
            getattr(self, task)(loan)
            if before != (loan.tasks, len(loan.account)):
                return True
        if loan.errands:
            self.run_errand(loan, loan.errands.pop(0))
            return True
        return False
