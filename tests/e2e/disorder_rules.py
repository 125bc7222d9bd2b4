"""The rules of test_disorder.py. Each compares the facts that the pages state with the
account of a life, and yields (page, what is wrong, seen, right). The first two of these are the
kind of a fault, so they hold no sums or days."""
from typing import Any, NamedTuple

from support.year.borrower import BORROWER, GUARANTOR

from disorder_lives import MATURITY, NAMESAKE, PAY_BY, SERVED
from disorder_pages import ABSENT
from loans import add_months
from suit_year_loan import DELAY_PER_MILLION, half_fee, yuan

NOTHING_TO_ASK = {"running", "kept", "awaiting", "paid"}
# No number or equal amount matches any of these with another.
PAYMENTS = {"pay", "transfer", "pay_at_counter", "transfer_part", "pay_agreed", "value_car",
            "pay_early"}
ROUNDING_FEN = 2  # A balance rounds the penalty and the compound interest once more.


class Fault(NamedTuple):
    rule: int  # 0: a step was refused, or its news did not arrive
    page: str
    what: str
    seen: Any
    right: Any

    @property
    def kind(self):
        return self[:3]


# --- 1. Pages state the same debt, next payment and last day --------------------------------------

def same_debt(life, facts):
    right, what = life.debts, f"the debt ({life.state})"
    if right is None:
        if len(set(facts.debts.values())) > 1 and life.state != "running":
            yield "all", what, {page: yuan(fen) for page, fen in facts.debts.items()}, "one sum"
        return
    for page, fen in facts.debts.items():
        if fen not in right:
            yield page, what, yuan(fen), sorted(map(yuan, right))
    if life.is_counted and life.state not in ("paid", "kept"):
        for page in {"list", "loan", "report"} - facts.debts.keys():
            yield page, what, None, sorted(map(yuan, right))
        if len(right & set(facts.debts.values())) > 1:
            yield "all", what, {page: yuan(fen) for page, fen in facts.debts.items()}, "one sum"


def same_orders(life, facts):
    """The court states what the judge has confirmed, whatever the officer has entered."""
    for page, fen in facts.ordered_sums.items():
        is_withheld = page.startswith("/party") and life.parts.is_outdated
        right = None if is_withheld else life.ordered_sum
        if fen != right:
            yield page, "the sum of the operative part", fen, right
    for page, rows in facts.schedules.items():
        if rows != [(str(day), fen) for day, fen in life.plan.instalments]:
            yield page, "the instalments", rows, life.plan.instalments
    for page, seen in facts.next_at_court.items():
        right = life.next_instalment(is_at_court=True)
        if seen != (right and (str(right[0]), right[1])):
            yield page, "the next instalment", seen, right


def same_plan(life, facts):
    right = "mediated" if life.is_counted else life.state
    for page, state in facts.plan_states.items():
        if state != right:
            yield page, f"the plan is not {right}", state, right
    if life.state == "running":
        day, fen = life.plan.next_payment(life.payments)
        for page, seen in facts.next_payments.items():
            if seen != (str(day), fen):
                yield page, "the next payment", seen, (str(day), fen)


def same_days(life, facts):
    """The court does not know what the bank's staff have entered."""
    for stated, source in (facts.bank_days, life.governing), (facts.court_days, life.by_court):
        for (code, party), pages in stated.items():
            right = life.deadline_rows(party or BORROWER, source).get(code)
            for page, day in pages.items():
                if right and day != str(right):
                    yield page, f"the last day to {code}", day, str(right)
            if not right and len(set(pages.values())) > 1:
                yield "all", f"the last day to {code}", pages, "one day"


def right_lines(life, party):
    """The kinds that a phone's line may have (None: no line), and its sums and day if known."""
    state = life.state
    if state == "running" and party == BORROWER:
        day, fen = life.plan.next_payment(life.payments)
        return {"instalment"}, {fen}, day
    if state in NOTHING_TO_ASK or life.is_appealed:
        return {None}, None, None
    if state == "stopped":
        return {"unknown", None} if life.governing("ended") else {"unknown"}, None, None
    if state == "judged" and life.news("decision_served", party):
        effective = life.governing("effective")
        return ({"judged"}, life.debts, effective.until) if effective else (
            {"judged", "unknown", None}, life.debts, None)
    if state in ("decided", "judged"):
        return {"overdue", "whole", "judged", "unknown", None}, None, None
    if life.is_counted and life.governing("effective"):  # a broken 调解书
        return {"whole"}, life.debts, None
    if life.is_decided:
        return {"instalment", "whole", "unknown", None}, None, None
    if life.has_gap:  # the core system's balance contradicts the payments that the bank knows
        return {"whole", "unknown"}, None, None
    if party != BORROWER:
        return {"overdue", "whole", None}, life.debts, None
    return {"whole"} if state == "broken" else {"overdue", "whole"}, life.debts, None


def one_line(life, facts):
    for party, own in facts.parties.items():
        page, (kinds, sums, day) = f"phone of the {party}", right_lines(life, party)
        for other, line in own.other_lines.items():
            if line != own.pay:
                yield f"{page}, {other}", "another line than on the first page", line, own.pay
        if isinstance(own.pay, dict) and not own.pay["account"]:
            yield page, "no account to pay into", own.pay, "the sub-branch's"
        if own.pay == ABSENT:
            yield "phone", "no line says what to pay", ABSENT, kinds
        elif (own.pay and own.pay["kind"]) not in kinds:
            yield page, f"the kind of line ({life.state})", own.pay, kinds
        elif own.pay and own.pay["kind"] != "unknown":
            if sums and own.pay.get("amount") not in map(yuan, sums):
                yield page, f"the sum to pay ({life.state})", own.pay, sorted(map(yuan, sums))
            if day and own.pay.get("by") != str(day):
                yield page, f"the day to pay ({life.state})", own.pay, str(day)


def same_guarantee_periods(life, facts):
    """Only a letter that names the first guarantor by his number could end his period."""
    last = str(add_months(MATURITY, 6))
    periods = [day for code, day in facts.deadlines if code.startswith("guarantee")]
    if life.story == "namesakes" and last not in periods:
        yield "deadlines", "the period of a guarantor who got no letter", periods, last


# --- 2. Green only if money and approved waivers cover the debt -----------------------------------

def green_is_paid(life, facts):
    if life.state not in ("paid", "kept"):
        for page in facts.green:
            yield page, f"green without the money ({life.state})", "paid", "not paid"
    right = {"awaiting": ("enforcing", "awaiting_money"), "paid": ("paid", None)}.get(life.state)
    for page, seen in facts.progress.items():
        if right and seen != right and (life.state == "paid" or page not in facts.green):
            yield page, f"the stage ({life.state})", seen, right


# --- 3. Once all news has arrived, a life equals the same life told in order ----------------------

def comparable(facts):
    found = {f"{name}: {key}": value
             for name in ("debts", "next_payments", "plan_states", "progress", "cash", "demands",
                          "bank_days", "court_days", "ordered_sums", "schedules", "next_at_court",
                          "months", "principal")
             for key, value in getattr(facts, name).items()}
    for party, own in facts.parties.items():
        line = {**own.pay, "account": None} if isinstance(own.pay, dict) else own.pay
        found[f"phone of the {party}"] = (line, own.overdue_days, dict(own.sees), own.letters)
    return found | {"fees": facts.fee_list, "deadlines": sorted(facts.deadlines, key=str),
                    "待办事项": sorted({task[:2] for task in facts.tasks} | facts.court_tasks)}


def same_as_in_order(facts, twin_facts):
    own, right = comparable(facts), comparable(twin_facts)
    return [Fault(3, page, "differs from the life in order", own.get(page), right.get(page))
            for page in sorted(own.keys() | right.keys()) if own.get(page) != right.get(page)]


# --- 4. Nobody is asked to pay what is paid, or what a plan defers --------------------------------

def no_demand(life, facts):
    if life.state in NOTHING_TO_ASK:
        for page, demand in facts.demands.items():
            yield page, f"a demand ({life.state})", demand, None
    for party, own in facts.parties.items():
        if life.state in ("kept", "paid") and own.overdue_days:
            yield f"phone of the {party}", f"overdue ({life.state})", own.overdue_days, 0


def fee_asked_once(life, facts):
    if not life.suits:
        return
    right = None if life.news("fee_paid") else "sent" if life.news("voucher") else "due"
    if facts.fee_list != right:
        yield "fees", "the list that has the fee", facts.fee_list, right
    for page, is_said in facts.fee_sent.items():
        if is_said != (right == "sent"):
            yield page, "says 已付待到账", is_said, right == "sent"
    if ("fee" in dict(facts.deadlines)) != bool(right):
        yield "deadlines", "only the court ends the fee's deadline", facts.deadlines, right


# --- 5. Every running deadline of a defendant is on his first page --------------------------------

def deadlines_shown(life, facts):
    for party, own in facts.parties.items() if life.suits else ():
        governing = life.deadline_rows(party, life.governing)
        for code, day in life.deadline_rows(party, life.by_court).items():
            for page, shown in own.first_page_days.items():
                counts = governing.get(code, day) if page == "phone" else day
                # Both pages lead with an instalment. The phone's depends on the payments, and
                # `one_line` checks it.
                if code == "finish" or (life.is_mediation and (page, code) == ("phone", "perform")):
                    continue
                if counts >= life.today and not shown.get(code) and life.by_court("served", party):
                    yield f"{page} of the {party}", f"lacks the day to {code}", shown, str(day)


# --- 6. What needs a person is a task, and the task ends with its reason --------------------------

def tasks_follow_reasons(life, facts):
    """A reason's tasks are the rows that came with it, whatever their codes."""
    memory, reasons = life.memory, life.reasons
    for reason in reasons:
        if not memory.raised.get(reason, facts.tasks - memory.tasks) & facts.tasks:
            yield "待办事项", f"no task for {reason}", sorted(facts.tasks), "a new row"
    for reason, tasks in memory.raised.items():
        if reason not in reasons and tasks and tasks <= facts.tasks:
            yield "待办事项", f"the task outlasts {reason}", sorted(tasks), None


def named_tasks_follow(life, facts):
    found = {task[:2] for task in facts.tasks} | facts.court_tasks
    for (role, code), is_due in life.named_tasks.items():
        if bool(is_due) != ((role, code) in found):
            what = "is missing" if is_due else "has no reason"
            yield f"tasks of the {role}", f"{code} {what}", sorted(found), bool(is_due)


def remember_tasks(life, facts):
    memory = life.memory
    memory.raised = {reason: memory.raised.get(reason, facts.tasks - memory.tasks)
                     for reason in life.reasons}
    memory.tasks = facts.tasks


# --- 7. No paper before its service, and no letter of another party -------------------------------

def papers_kept_back(life, facts):
    for party, own in facts.parties.items():
        has_decision = life.governing("decision_served", party) or life.governing("effective")
        may_see = {"decision": has_decision, "ruling": life.by_court("ruling_served", party),
                   "complaint": has_decision or life.governing("served", party)}
        for paper, pages in own.sees.items():
            for page in () if may_see[paper] else pages:
                yield f"{page} of the {party}", f"shows the {paper} before service", True, False
    for party in (GUARANTOR, NAMESAKE) if life.story == "namesakes" else ():
        seen, right = facts.parties[party].letters, int(bool(life.news("hand_letter", party)))
        if seen != right:
            yield f"phone of the {party}", "the number of his letters", seen, right


# --- 8. The report's cash equals the sum of the payments ------------------------------------------

def cash_is_payments(life, facts):
    for page in {"report", *facts.cash} if life.suits else ():
        right = life.cash - life.cash_before_import * (page == "report")
        if facts.cash.get(page) != right:
            yield page, "the money recovered", facts.cash.get(page), right


def total_cash(lives, lists):
    right = sum(life.cash - life.cash_before_import for life in lives if life.suits)
    wrong = Fault(8, "report", "the total recovered", yuan(lists.cash), yuan(right))
    return [wrong] * (lists.cash != right)


# --- 9. All principal that was lent is repaid, taken in kind, waived, adjusted or open ------------

def principal_adds_up(life, facts):
    """A kept plan and a confirmed difference waive whatever is left. A 调解书 waives the principal
    beyond its total. No court here refuses any principal."""
    if not life.is_counted or life.is_stopped:
        return
    lent, sued = life.loan.amount_fen, life.note.principal
    parts = {"repaid before the suit": lent - sued, "unreported": life.unreported_principal,
             **facts.principal}
    if life.is_mediation:
        parts["waived"] = max(0, sued - life.plan.total)
    elif life.state == "kept" or (life.news("confirm_difference") and not life.news("transfer")):
        parts["waived"] = max(0, sued - facts.principal["repaid"])
    if sum(parts.values()) != lent:
        yield "all", "the principal does not add up", parts, lent


# --- 10. A payment raises no debt, and lowers no month's cash -------------------------------------

def payment_costs_nothing(life, facts):
    day, told, before = life.memory.reading
    if len(life.told) != told + 1 or life.told[-1].act not in PAYMENTS:
        return
    for page, fen in (facts.debts | facts.provisional).items() if day == life.today else ():
        if fen > before.debts.get(page, fen):
            yield page, "a payment has raised the debt", yuan(fen), yuan(before.debts[page])
    if (before.months - facts.months).total() > life.cash_in_doubt:
        yield "report", "a payment has lowered a month's cash", facts.months, before.months


# --- 11. A stopped sum is never given as today's sum, and stands on no customer's page ------------

def stopped_sum_withheld(life, facts):
    for page, fen in facts.debts.items() if life.is_stopped else ():
        yield page, "gives a stopped sum", yuan(fen), None


# --- 12. The route to court and the way of intake change no debt and no legal deadline ------------

def bound_to_no_route(facts):
    """What the bank's own pages state. A phone shows only a suit that a court has reported."""
    return {**{f"the debt on {page}": fen for page, fen in facts.debts.items()
               if not page.startswith("phone")},
            **{f"the last day to {code} of {party}": pages.get("deadlines")
               for (code, party), pages in facts.bank_days.items()},
            "the bank's deadlines": sorted(facts.deadlines, key=str),
            "the task to tell the court": any(code == "changed" for _, code, _ in facts.tasks)}


def saved_by_stated_split(life):
    """A claim on the books keeps a repayment's split. On the records the judged fee is paid first,
    so that much more principal bears interest."""
    if not life.is_counted:
        return 0
    fee, late_days = half_fee(life.suit.claim.total), max(0, (life.today - PAY_BY).days)
    delay = fee * DELAY_PER_MILLION * late_days // 1_000_000 if life.news("effective") else 0
    return life.note.round(fee * life.note.penalty_rate * (life.today - SERVED).days) + delay


def same_on_every_route(life, facts, twin_facts):
    own, right = bound_to_no_route(facts), bound_to_no_route(twin_facts)

    def is_same(what):
        if life.is_on_books and what.startswith("the debt") and what in own.keys() & right.keys():
            return abs(own[what] + saved_by_stated_split(life) - right[what]) <= ROUNDING_FEN
        return own.get(what) == right.get(what)

    return [Fault(12, what, "differs from its ordinary twin", own.get(what), right.get(what))
            for what in sorted(own.keys() | right.keys()) if not is_same(what)]


# --- 13. A blank day delays no last day, advances no enforcement, and marks a sum it changes ------

def blanks_cost_nothing(facts, twin_facts):
    """A confirmed balance is the debt, so the sum is still given. The report by months of filing
    omits a suit without that day, and has no marks."""
    own = dict(facts.deadlines)
    for code, right in twin_facts.deadlines:
        if code not in ("enforce", "renew", "retrial") or own.get(code) == right:
            continue
        if not own.get(code) or own[code] > right:
            yield "deadlines", f"the last day to {code} is lost or later", own.get(code), right
        elif code not in facts.marked:
            yield "deadlines", f"the last day to {code} is not marked", own[code], right
    for page, (stage, _) in facts.progress.items():
        if stage == "enforceable" != twin_facts.progress[page][0]:
            yield page, "enforcement is advanced", stage, twin_facts.progress[page][0]
    for page, right in twin_facts.debts.items():
        fen = facts.debts.get(page, right if page == "report" else None)
        if fen is None or fen > right:
            yield page, "the debt is lost or higher", fen, right
        elif fen != right and page not in facts.marked and page != "report":
            yield page, "another debt, without a mark", yuan(fen), yuan(right)


# --- 14. No paper claims more principal than the newest balance when it was drafted ---------------

def principal_within_books(life, _facts):
    for paper, (claimed, booked) in life.papers.items():
        if claimed > booked:
            yield paper, "claims more principal than the books", yuan(claimed), yuan(booked)


def faults_beside_twin(life, facts, twin_facts):
    if 13 in life.rules:
        return [Fault(13, *found) for found in blanks_cost_nothing(facts, twin_facts)]
    if 12 in life.rules:
        return same_on_every_route(life, facts, twin_facts)
    return same_as_in_order(facts, twin_facts)


RULES = {1: [same_debt, same_orders, same_plan, same_days, one_line, same_guarantee_periods],
         2: [green_is_paid], 4: [no_demand, fee_asked_once], 5: [deadlines_shown],
         6: [tasks_follow_reasons, named_tasks_follow], 7: [papers_kept_back],
         8: [cash_is_payments], 9: [principal_adds_up], 10: [payment_costs_nothing],
         11: [stopped_sum_withheld], 14: [principal_within_books]}


def faults_of(life, facts):
    """Against the rules that need no other life."""
    return [Fault(number, *found) for number, rules in RULES.items() for rule in rules
            if number in life.rules for found in rule(life, facts)]
