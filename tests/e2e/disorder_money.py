"""The lives of test_disorder.py that leave the usual path after a judgment: two payments that may
be one, a car taken in payment, a stay, a confirmed balance, an 执行和解, and a remainder."""
from dataclasses import replace
from datetime import datetime, time

from support.year.borrower import BANK, days

from disorder_hands import Hands
from disorder_lives import (DECIDED, EFFECTIVE, END, ENFORCED, MATURITY, PAY_BY, RIGHT, START, Life,
                            Plan, Step, noise, step, suit_steps)
from interest import EQUAL_PRINCIPAL
from loan_life import ACCELERATION, notify
from loans import add_months
from suit_year_hands import offered
from suit_year_loan import JudgedDebt, yuan

MONEY_FROM = 1001  # the number of the first of these lives
MONEY_COVERING = [("recoveries", {"car", "stay"}), ("agreement", {"paid late"}),
                  ("remainder", set())]
OF_STORIES = {"recoveries": ["guarantor", "car", "stay", "same", "transfer of March", "overtaken",
                             "answered wrongly"],
              "agreement": ["guarantor", "paid late"], "remainder": ["guarantor"]}
# Of the principal that was sued for.
PER_CENT = {"pay_at_counter": 15, "transfer_part": 10, "value_car": 30, "pay_agreed": 80,
            "confirm_balance": 20, "pay_early": 12}


def recovery_steps(disorders):
    paid = [Step("pay_at_counter", ENFORCED, END),
            Step("transfer_part", EFFECTIVE if "transfer of March" in disorders else END, END)]
    right, wrong = ("same", "apart") if "same" in disorders else ("apart", "same")
    steps = paid[::-1] if "overtaken" in disorders else paid
    if "answered wrongly" in disorders:
        steps += [noise("answer", END, wrong), noise("revoke_answer", END)]
    steps.append(step("answer", END, right))
    if "car" in disorders:
        steps += [Step("take_car", ENFORCED, END), Step("value_car", ENFORCED, END)]
    if "stay" in disorders:
        steps += [Step("stay", ENFORCED, END), step("confirm_balance", END)]
    return steps


class EnforcedLife(Life):
    debt_kind = JudgedDebt

    def __init__(self, number, seed, *, is_twin=False):
        super().__init__(number, seed, is_twin=is_twin)
        if self.story == "agreement":
            due = END - days("paid late" in self.disorders)
            self.plan = Plan([(due, self.fen("pay_agreed"))])

    def draw_story(self, rng):
        place = self.number - MONEY_FROM
        story, disorders = MONEY_COVERING[place % len(MONEY_COVERING)]
        if place >= len(MONEY_COVERING):
            disorders = {one for one in OF_STORIES[story] if rng.random() < 0.5}
        return story, disorders

    def tell_story(self, parties, _rng):
        return [*suit_steps(parties, set()), step("decided", DECIDED),
                *(step("decision_served", DECIDED, party) for party in [BANK, *parties]),
                step("accept_judgment", DECIDED, RIGHT), step("effective", EFFECTIVE, until=PAY_BY),
                *self.later_steps()]

    def later_steps(self):
        agreed = [step("sign_agreement", ENFORCED), step("type_agreement", ENFORCED),
                  step("pay_agreed", END)]
        return [step("enforcement", ENFORCED),
                *(agreed if self.story == "agreement" else recovery_steps(self.disorders))]

    def fen(self, act):
        return self.note.principal * PER_CENT[act] // 100

    @property
    def answer(self):
        return next((one.about for one in reversed(self.told)
                     if one.act in ("answer", "revoke_answer")), None)

    @property
    def payments(self):
        """Money that was reported twice lowers the debt from the earlier day."""
        paid = [(self.news(act).on, self.fen(act))
                for act in ("pay_at_counter", "transfer_part", "pay_agreed") if self.news(act)]
        if self.answer == "same":
            (booked_on, booked), (day, fen) = paid
            paid = [(booked_on, booked - fen), (min(day, booked_on), fen)]
        return sorted(paid)

    @property
    def cash_in_doubt(self):
        is_open = self.news("pay_at_counter") and self.news("transfer_part") and not self.answer
        return min(map(self.fen, ("pay_at_counter", "transfer_part"))) if is_open else 0

    def judged_debt(self, day):
        if self.news("confirm_balance"):
            return self.fen("confirm_balance")
        debt = self.debt_kind(self.note, replace(self.suit, pay_by=PAY_BY))
        car = [(ENFORCED, self.fen("value_car"))] * bool(self.news("value_car"))
        for on, fen in sorted(self.payments + car):
            debt.pay(on, fen)
        return debt.total(day)

    @property
    def needs_answer(self):
        news = self.news
        return any(cause and not answer for cause, answer in [
            (news("pay_at_counter") and news("transfer_part"), self.answer),
            (news("take_car"), news("value_car")), (news("stay"), news("confirm_balance")),
            (news("sign_agreement"), news("type_agreement")),
            (news("pay_agreed"), "paid late" not in self.disorders)])

    @property
    def state(self):
        if self.news("type_agreement") and not self.is_stopped:
            return self.plan.state(self.payments, self.today).replace("broken", "judged")
        return super().state

    @property
    def debts(self):
        return {self.judged_debt(self.today)} if self.state == "running" else super().debts

    @property
    def named_tasks(self):
        state = self.news("type_agreement") and self.state
        return super().named_tasks | {("officer", "settlement_kept"): False,
                                      ("officer", "agreement_instalment"): state == "running",
                                      ("officer", "agreement"): state in ("judged", "kept")}


class RemainderLife(EnforcedLife):
    """The bank sues for everything, and is awarded the two instalments that are due. The account
    knows its principal and its cash, but not the interest on the rest."""

    rules = (8, 9, 10)
    matures_on = add_months(MATURITY, 8) - days(1)  # on the day of an instalment

    def choose_months(self, _number):
        return 10

    def choose_amount_and_method(self, _rng):
        return {"amount_fen": 40_000_000, "method": EQUAL_PRINCIPAL}

    def simulate_until(self, _today):
        notify(self.rng, self.loan, self.diary, self.note_number, self.note,
               datetime.combine(START - days(7), time(9)), ACCELERATION)

    def later_steps(self):
        return [step("transfer_part", EFFECTIVE)]

    def fen(self, _act):
        return 8_000_000


def make_money_life(number, seed):
    story, _ = MONEY_COVERING[(number - MONEY_FROM) % len(MONEY_COVERING)]
    life = (RemainderLife if story == "remainder" else EnforcedLife)(number, seed)
    if story == "recoveries":  # the others are told in order
        life.twin = EnforcedLife(number, seed, is_twin=True)
    return life


class MoneyHands(Hands):
    def accept_judgment(self, life, step):
        if life.story != "remainder":
            yield from super().accept_judgment(life, step)
            return
        yield lambda: self.office.may_state_in_full(life)
        self.office.press_judged(life, "judgment", principal="80000", not_due="320000", fee="0",
                                 interest="0", penalty="0", compound="0", runs="不再计息")

    def pay_at_counter(self, life, step, name="counter"):
        parts = life.books([]).pay(step.on, life.fen(step.act))
        yield self.push(life, "loan.repayment", name, step.on, {"channel": "柜面", **dict(zip(
            ("interest", "penalty", "compound", "principal"), map(yuan, parts), strict=True))})

    def transfer_part(self, life, step, key="transfer"):
        self.office.press_judged(life, key, on=str(step.on), amount=yuan(life.fen(step.act)))

    pay_agreed = transfer_part

    def answer(self, life, step):
        self.office.press_judged(life, step.about)

    def revoke_answer(self, life, _step):
        [item] = [item for stage in self.office.judged(life)["stages"] for item in stage["items"]
                  if item["says"].startswith("已核对")]
        self.office.act(f"suits/{life.suit.reference}/judged", offered(item, "take_back"),
                        {"reason": "看错凭证"})

    def take_car(self, life, step):
        self.enter(life, step, "measure", measure="以物抵债", thing="轿车", extent="全部")

    def value_car(self, life, step):
        self.transfer_part(life, step, "in_kind")

    def stay(self, life, step):
        self.enter(life, step, "measure", measure="中止执行", stay_reason="再审")

    def confirm_balance(self, life, step):
        self.office.press_judged(life, "balance", on=str(step.on), runs="不再计息", delay="不计",
                                 principal=yuan(life.fen(step.act)), reason="见再审裁定")
        route, reviewer = f"suits/{life.suit.reference}/judged", self.staff.reviewer
        self.office.act(route, offered(reviewer.ask(route), "approve_balance"), by=reviewer)

    def sign_agreement(self, life, step):
        self.enter(life, step, "measure", measure="执行和解")

    def type_agreement(self, life, _step):
        self.office.press_judged(life, "agreement", after_instalments="本案债务全部了结",
                                 instalments="\n".join(f"{day} {yuan(fen)}"
                                                       for day, fen in life.plan.instalments))
