"""Answers the forms for an operative part as their page does (OperativePartForm.vue). No other
script knows the shape of their requests."""
import re

from support.court.judgment_files import prefilled_values
from support.waiting import until

# What a person answers whose paper has none of the rarer orders. Any other needed sum is 0.
PLAIN_ANSWERS = {"runs_until": "实际清偿之日", "fee_bearers": "各被告", "recourse": "不分先后",
                 "day_base": "360", "termination": "不予支持", "other_claims": "无"}
CLAIMED = ("principal", "interest", "penalty", "compound", "costs", "counted_until", "day_base",
           "other")
LIABILITIES = {"debtor": "还款", "joint": "连带责任", "general": "一般保证",
               "thing": "以担保财产为限"}


def is_shown(field, values):
    if not (when := field.get("when")):
        return True
    answer = values.get(when["key"], "")
    return answer in when["is"] if when["is"] else bool(answer.strip())


class OperativeForm:
    """An open form. `offered` has its first values, or those that its statement fills in."""

    def __init__(self, person, route):
        self.person, self.route = person, route

    def call(self, path, body=None, files=None):
        """The pages repeat a request that finds the server busy."""
        return until(lambda: self.person.call("POST" if body else "GET", path, body, files),
                     lambda said: said[0] not in (429, 503))

    def ask(self, path, body=None, files=None):
        status, answer = self.call(path, body, files)
        assert status == 200, (path, body, status, answer)
        return answer

    def show(self, page):
        self.page, self.fields, self.beside = page, page["fields"], page["paper_form"]
        self.offered = prefilled_values(page)

    def unread_values(self):
        return {}

    def filled(self, typed=None, *, is_stated=False):
        """Returns the fields that the page shows, with the typed values in them."""
        assert not is_stated or "statement" in self.beside, self.beside
        typed = dict(typed or {})
        values = self.unread_values() | self.offered | typed
        shown = {field["key"]: values.get(field["key"], "")
                 for field in self.fields if is_shown(field, values)}
        return shown | typed | ({"by_statement": "1"} if is_stated else {})

    def answers(self, typed=None, *, is_stated=False, only_typed=False):
        """The person stands by what he typed: he fills what is still needed, gives each reason,
        and says that the form holds each unread sentence. With `only_typed` he does none of it."""
        values = self.filled(typed, is_stated=is_stated)
        if only_typed:
            return values
        needed = {key: PLAIN_ANSWERS.get(key, "0")
                  for key, field in self.questions(values)["fields"].items()
                  if field.get("is_needed") and not values.get(key)}
        if values.get("reason") == "":
            needed["reason"] = "按文书"
        values |= needed | (typed or {})
        asked = self.questions(values)
        return ({one["key"]: "held" for one in asked["sentences"]}
                | {one["key"]: "已核对原件" for one in asked["reasons"]} | values)

    def submit(self, typed=None, **how):
        status, answer = self.send(typed, **how)
        assert status == 200, (self.route, typed, status, answer)
        return answer


class OfficerForm(OperativeForm):
    """登记判项, 登记调解书, 采用法院判项 or 更正登记. Without `kind` it is the first of them that
    the suit's page offers. With `stays_undated` it skips the date, as older pages did."""

    def __init__(self, officer, suit, kind=None, *, stays_undated=False):
        super().__init__(officer, f"suits/{suit}/judged")
        self.judged = self.ask(self.route)
        if not stays_undated:
            self.supply_date()
        self.act = next(act for stage in self.judged["stages"] for act in stage["acts"]
                        if act["key"] in ((kind,) if kind else ("judgment", "settlement")))
        self.seen = self.act["with"] | {"act": self.act["key"]}
        self.show(self.ask(f"{self.route}/reading", self.seen | {"opening": "1"}))

    def supply_date(self):
        """The page first asks for a missing date. A paper without one is dated as late as the
        entered days allow."""
        acts = [act for stage in self.judged["stages"] for act in stage["acts"]
                if act["key"] == "dates" and act.get("main")]
        if not acts:
            return
        days = acts[0]["with"] | {"act": "dates", "decided_on": self.ask("session")["today"]}
        days |= self.ask(f"{self.route}/date", days)
        while (said := self.call(self.route, days))[0] != 200:
            later_step = re.search(r"晚于已登记的\S+ ([\d-]+)", str(said))
            assert later_step, said
            days["decided_on"] = later_step[1]
        self.judged = self.ask(self.route)

    def unread_values(self):
        """Where the form starts empty, the paper grants the claim unless the test types more."""
        if self.beside["state"] != "unreadable" or "principal" in self.offered:
            return {}
        asked = self.judged["debt"]["asked"]
        values = {key: asked[key] for key in CLAIMED if key in asked}
        if self.act["key"] == "judgment" and "days" in asked:
            values["days"] = asked["days"]
        for number, one in enumerate(asked["liable"], 1):
            values[f"liable.{number}"] = LIABILITIES[one["part"]]
            values[f"max.{number}"] = one.get("max", "")
        return values | {"fee": "0"} | ({"runs": "按合同约定"} if "counted_until" in asked else {})

    def questions(self, values):
        return self.ask(f"{self.route}/reading", values | self.seen)["paper_form"]

    def body(self, typed=None, **how):
        values = self.answers(typed, **how) | self.seen
        if question := self.deduction(values):
            values = {"deduction": question["fields"][0]["choices"][0]} | question["with"] | values
        return values

    def send(self, typed=None, **how):
        return self.call(self.route, self.body(typed, **how))

    def deduction(self, values):
        """Returns the question about deducted payments. Its usual answer is that there are none."""
        return self.ask(f"{self.route}/reading", values | self.seen).get("deduction")


class JudgeForm(OperativeForm):
    """确认判项 or 更正判项, in the case at this route."""

    def __init__(self, judge, case):
        super().__init__(judge, f"{case}/operative")
        self.case = case
        self.show(self.ask(self.route))

    def questions(self, values):
        return self.ask(f"{self.route}/comparison",
                        values | {"kind": self.page["kind"]})["paper_form"]

    def send(self, typed=None, **how):
        seen = {"kind": self.page["kind"], "version": self.page["version"]}
        values = self.answers(typed, **how) | seen
        if question := self.deduction(values):
            values = {"deduction": question["fields"][0]["choices"][0]} | question["with"] | values
        return self.call(self.route, values)

    def deduction(self, values):
        """Returns the question about deducted payments, whose first answer is the usual one."""
        return self.call(f"{self.route}/comparison",
                         values | {"kind": self.page["kind"]})[1].get("deduction")

    def printed_orders(self, typed):
        """Confirms the values beside a paper in other words, and returns their own text."""
        self.submit(typed)
        differences = self.ask(self.case)["operative"]["confirmed"]["differences"]
        return "".join(piece["data"] for piece in differences)


class MediationForm(OperativeForm):
    """出具调解书. The judge chooses `paper`, the sealed PDF, once he has downloaded the draft."""

    def __init__(self, judge, case, paper=None):
        super().__init__(judge, f"{case}/mediation")
        self.paper = paper
        self.show(self.ask(self.route))

    def files(self):
        return {"paper/1": ("调解书.pdf", self.paper)}

    def draft(self, typed=None):
        return self.ask(f"{self.route}/draft", self.filled(typed))

    def questions(self, values):
        return self.ask(f"{self.route}/comparison", values, self.files())["paper_form"]

    def send(self, typed=None, **how):
        answers = self.answers(typed, **how) | {"version": self.page["version"]}
        return self.call(self.route, answers, self.files())


def answer_deduction(person, suit, *answers):
    """Answers 确认还款是否已扣除 with the start of a choice for each payment, or one for all."""
    route = f"suits/{suit}/judged"
    stages = until(lambda: person.call("GET", route), lambda said: said[0] == 200)[1]["stages"]
    [act] = [act for stage in stages for act in stage["acts"] if act["key"] == "deducted"]
    fields = act["fields"]
    if len(answers) > 1:
        answers = ("逐笔", *answers)
    values = {field["key"]: next(one for one in field["choices"] if one.startswith(answer))
              for field, answer in zip(fields, answers, strict=False)}
    OperativeForm(person, route).ask(route, values | act["with"] | {"act": "deducted"})
    return act


def adopt_court_part(officer, suit, typed=None):
    """Waits for the court's data, and adopts them with one click."""
    until(lambda: officer.call("GET", f"suits/{suit}/judged")[1].get("stages", []),
          lambda stages: any(act["name"] == "采用法院判项"
                             for stage in stages for act in stage["acts"]))
    return OfficerForm(officer, suit).submit(typed, only_typed=True)
