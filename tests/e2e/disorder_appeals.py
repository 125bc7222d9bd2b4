"""The lives of test_disorder.py whose judgment is struck, corrected or appealed. Whatever title
remains takes effect on the same day as in the other lives, and the bank applies to enforce it."""
from support.bank.staff_forms import progress_entry
from support.court.docket_form import enter_step
from support.court.judgment_files import make_court_pdf
from support.suits.operative_forms import JudgeForm
from support.year.borrower import BANK, BORROWER

from disorder_hands import LateTrial
from disorder_lives import (CORRECTED, DAYS, DECIDED, EFFECTIVE, ENFORCED, PAY_BY, RIGHT, SLIPS,
                            Life, Parts, Step, noise, step, suit_steps)
from disorder_money import MoneyHands
from suit_year_court import PAYING_DAYS
from suit_year_loan import yuan
from suit_year_staff import REASON

APPEALS_FROM = 2001  # the number of the first of these lives
APPEALS_COVERING = [{"upheld", "corrected", "judgment struck", "unstated", "result by hand",
                     "corrected by hand", "correction struck"}]
# As the case system says it.
RESULTS = {"upheld": "驳回上诉，维持原判", "changed": "改判", "appeal withdrawn": "准许撤回上诉",
           "settled": "调解", "suit_dismissed": "驳回起诉", "suit_withdrawn": "准许撤回起诉"}
OF_APPEALS = ["guarantor", "corrected", "judgment struck", "remanded", "unstated", "result by hand",
              "result twice", "effect late", "corrected by hand", "correction struck"]
OF_A_TRIAL = {"decided", "decision_served", "appeal", "correct"}
SET_ASIDE, REPLACED = {"suit_dismissed", "suit_withdrawn"}, {"changed", "settled"}
SOON = DAYS[4]


def trial_steps(day, parties):
    return [step("decided", day), *(step("decision_served", day, one) for one in [BANK, *parties]),
            step("confirm_part", day, RIGHT), step("accept_part", day)]


def correction_steps(disorders):
    """A ruling that the officer has entered may come again, from the court."""
    steps = [noise("miscorrect", SOON), noise("strike_correction", SOON)] * (
        "correction struck" in disorders)
    steps += [step("enter_correction", SOON)] * ("corrected by hand" in disorders)
    if "corrected" in disorders:
        return [*steps, step("correct", SOON), step("confirm_part", SOON, CORRECTED),
                step("accept_part", SOON)]
    return steps + [step("check_correction", SOON)] * ("corrected by hand" in disorders)


def result_steps(result, disorders):
    steps = []
    if "unstated" in disorders and result != "appeal withdrawn":
        steps.append(noise("decide_vaguely", EFFECTIVE))
        steps += [noise("enter_result", EFFECTIVE, result)] * (
            "result by hand" in disorders and result == "upheld")
    steps.append(step("decide_appeal", EFFECTIVE, result))
    if "result twice" in disorders:
        steps.append(noise("repeat_result", ENFORCED, result, on=EFFECTIVE))
    if result in SET_ASIDE | {"settled"}:
        return steps
    if result == "changed":
        steps += [step("confirm_anew", EFFECTIVE, RIGHT), step("accept_part", EFFECTIVE)]
    arrives = ENFORCED if "effect late" in disorders else EFFECTIVE
    return [*steps, Step("effective", EFFECTIVE, arrives, until=PAY_BY), step("apply", ENFORCED)]


class AppealedLife(Life):
    first_form = None

    def draw_story(self, rng):
        place = self.number - APPEALS_FROM
        drawn = APPEALS_COVERING[place] if place < len(APPEALS_COVERING) else {
            list(RESULTS)[place % len(RESULTS)], *(one for one in OF_APPEALS if rng.random() < 0.4)}
        return "judgment", drawn | {"as data", "by the case system"}

    def tell_story(self, parties, _rng):
        steps = suit_steps(parties, set())
        steps += [noise("misjudge", DECIDED)] * ("judgment struck" in self.disorders)
        steps += trial_steps(DECIDED, parties)
        if "remanded" in self.disorders:
            steps += [step("appeal", DECIDED, BORROWER), step("remand", SOON),
                      *trial_steps(SOON, parties)]
        steps += correction_steps(self.disorders)
        [result] = self.disorders & RESULTS.keys()
        return [*steps, step("appeal", SOON, BORROWER), *result_steps(result, self.disorders)]

    def steps_since(self, is_last_void):
        return self.told[max((n for n, one in enumerate(self.told, 1) if is_last_void(one)),
                             default=0):]

    def news(self, act, about=None):
        if act not in OF_A_TRIAL:
            return super().news(act, about)
        trial = self.steps_since(lambda one: one.act == "remand" or one.about in SET_ASIDE)
        return next((one for one in trial if one.act == act and about in (None, one.about)), None)

    def by_court(self, act, about=None):
        if act == "ruling_served":
            return any(one.act in ("remand", "correct", "miscorrect") or one.about in SET_ASIDE
                       for one in self.told)
        return super().by_court(act, about)

    @property
    def is_decided(self):
        return bool(self.news("decided"))

    @property
    def is_reviewed(self):
        return bool(self.news("decide_vaguely") or self.news("decide_appeal"))

    @property
    def is_appealed(self):
        return bool(self.news("appeal")) and not self.is_reviewed

    @property
    def is_unstated(self):
        return self.is_reviewed and not self.news("decide_appeal")

    @property
    def lacks_result(self):
        return self.is_unstated and not self.news("enter_result")

    @property
    def needs_answer(self):
        return super().needs_answer or self.lacks_result

    @property
    def has_remark(self):
        """The corrected penalty exceeds the claim, so the reviewer sees the judge's reason. That
        waits while nobody knows whether the judgment stands."""
        parts = self.parts
        is_above_claim = parts.entered == parts.at_court == CORRECTED
        return (super().has_remark or is_above_claim) and not self.lacks_result

    @property
    def parts(self):
        parts = Parts()
        for one in self.steps_since(lambda one: one.act == "remand" or (
                one.act == "decide_appeal" and one.about in REPLACED)):
            parts.take(step("confirm_part", one.on, RIGHT) if one.act == "confirm_anew" else one)
        return parts

    @property
    def ordered_sum(self):
        return None if self.is_unstated else super().ordered_sum

    def deadline_rows(self, party, source):
        if self.is_reviewed:
            return {"perform": PAY_BY} if self.is_counted else {}
        if self.news("appeal", party) or (self.news("remand") and not self.is_decided):
            return {}
        return super().deadline_rows(party, source)

    @property
    def named_tasks(self):
        is_outdated = self.parts.is_outdated
        return super().named_tasks | ({("judge", "operative"): True} if is_outdated else {})


def make_appealed_life(number, seed):
    life = AppealedLife(number, seed)
    life.twin = AppealedLife(number, seed, is_twin=True)
    return life


def number_of(life, kind):
    return f"（2026）鲁99{kind}{2 * life.number + life.is_twin}号"


class AppealHands(MoneyHands):
    def report(self, life, one, what, **says):
        before = len(self.docket(life))
        LateTrial(self.courts, life, one.on).tell(what, **says)
        yield lambda: len(self.docket(life)) > before
        yield lambda: self.is_at_bank(life)

    def serve_all(self, life, one, what):
        for name in [life.lender, *life.party_names.values()]:
            yield from self.report(life, one, what, who=name)

    def misjudge(self, life, one):
        trial = LateTrial(self.courts, life, one.on)
        trial.enter("decision", by=trial.judge, result="judgment")
        trial.enter("decision_served", BORROWER)
        return self.strike_decision(life, one)

    def confirm_part(self, life, one):
        if not isinstance(life, AppealedLife):
            yield from super().confirm_part(life, one)
            return
        trial = LateTrial(self.courts, life, one.on)
        life.first_form = life.first_form or JudgeForm(trial.judge, f"cases/{trial.name}").offered
        liable = {f"liable.{trial.place_of(party)}": "还款" if party == BORROWER else "连带责任"
                  for party in life.party_names}
        trial.confirm_part(**life.first_form | liable | {
            "days": str(PAYING_DAYS), "penalty": yuan(life.suit.claim.penalty + SLIPS[one.about])})
        yield lambda: self.office.has_court_part(life)

    confirm_anew = confirm_part

    def miscorrect(self, life, one, words="别案的笔误，应予补正。"):
        trial = LateTrial(self.courts, life, one.on)
        enter_step(trial.judge, f"cases/{trial.name}", {"code": "correcting_ruling"},
                   ("裁定书.pdf", make_court_pdf([words])))
        yield lambda: self.is_at_bank(life)

    def strike_correction(self, life, one):
        return self.strike(life, one, "correcting_ruling")

    def correct(self, life, one):
        """The case system does not say which paper it serves."""
        yield from self.miscorrect(life, one, "存在笔误，应予补正。")
        yield from self.serve_all(life, one, "裁判送达")

    def enter_correction(self, life, one):
        self.officer.ask(f"suits/{life.suit.reference}/judged",
                         {"act": "correction", "on": str(one.on)}, "proof/1",
                         ("裁定书.pdf", make_court_pdf(["地址有误，应予补正。"])))

    def check_correction(self, life, _one):
        self.office.press_judged(life, "judgment", reason="金额未变")

    def appeal(self, life, one):
        return self.tell(life, one, "appealed")

    def remand(self, life, one):
        yield from self.report(life, one, "二审裁判", result="发回重审")
        yield from self.serve_all(life, one, "二审送达")
        yield from self.report(life, one, "程序转换", procedure="普通程序",
                               number=number_of(life, "02民初"))

    def decide_vaguely(self, life, one):
        yield from self.report(life, one, "二审裁判", result="见文书")
        yield from self.serve_all(life, one, "二审送达")

    def enter_result(self, life, one):
        self.officer.ask(f"suits/{life.handle}/days", progress_entry({
            "event": "appeal_decided", "on": str(one.on), "result": one.about,
            "suit": life.suit.reference, "reason": REASON}), "proof/1",
            ("二审判决书.pdf", make_court_pdf(["判决如下：", f"{RESULTS[one.about]}。"])))

    def decide_appeal(self, life, one):
        yield from self.report(life, one, "二审裁判", result=RESULTS[one.about],
                               number=number_of(life, "民终"))
        if not life.is_reviewed and one.about != "appeal withdrawn":
            yield from self.serve_all(life, one, "二审送达")

    def repeat_result(self, life, one):
        return self.report(life, one, "二审裁判", result=RESULTS[one.about], judge="另一人")

    def apply(self, life, _one):
        """The application names each court, number and paper of the title."""
        route = f"suits/{life.suit.reference}/motions"
        [offer] = [one for one in self.officer.ask(route)["offers"] if one["kind"] == "enforcement"]
        assert "act" in offer, offer
        self.office.act(route, offer["act"])
        motion = self.officer.ask(route)["motions"][0]["reference"]
        text = str(self.officer.ask(f"{route}/{motion}"))
        is_corrected = bool({"corrected", "corrected by hand"} & life.disorders)
        for words, is_right in {
            number_of(life, "02民初") if life.news("remand") else life.suit.number: True,
            f"中级人民法院于2026年3月20日作出的{number_of(life, '民终')}":
                "appeal withdrawn" not in life.disorders,
            "补正裁定书": is_corrected, "补正裁定书（另行提交）": False,
        }.items():
            assert (words in text) == is_right, (words, text[text.find("执行依据"):][:300])
