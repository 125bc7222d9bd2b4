#!/usr/bin/python3
"""Whoever a customer names or accuses stays out of all his complaints and claims, at every stage
and through every text. All people are invented."""
import tempfile
import time

from support.alone import BANK, OFFICER, PASSWORD, REVIEWER, Alone
from support.bank.case_commands import run_with_stdin
from support.consortium import Consortium
from support.loans.scripted_loan import PASSWORD as STAFF_PASSWORD
from support.loans.scripted_loan import StaffClient
from support.named_accounts import totp
from support.page_client import PageClient
from support.year.simulation import set_simulated_date

from complaint_desk import ACCUSED, TODAY, Bank, begin, check, facts, field

EVERYBODY = "、".join(ACCUSED.values())
ASSIGNED = [("chief", "assign", {"to": "accused-protection"})]
ANSWERED = [*ASSIGNED, ("accused-protection", "answer", {})]
FOUND = [("protection", "find", {})]
APPROVED = [*FOUND, ("chief", "approve", {})]
# The steps that bring a customer's complaint, and his claim, to each stage.
STAGES = {"unassigned and claimed": ([], []),
          "assigned and found": (ASSIGNED, FOUND),
          "paused and approved": ([*ASSIGNED, ("chief", "pause", {})], APPROVED),
          "answered and claimed": (ANSWERED, []),
          "in review and found": ([*ANSWERED, ("officer", "appeal", {})], FOUND)}


def say(phone, path, act, text):
    answer = phone.call("POST", f"{path}/events", {"act": act, "reason": text})
    assert answer[0] == 200, answer
    return path


def offered(who, path):
    return [act["key"] for act in who.ask(path)["acts"]]


def texts_of(bank, phone, complaint):
    """Yields each way in which a customer's words arrive. It is a function that sends them, and
    returns the case on which the mention can be cleared."""
    own = {"loan": phone.loan["contract_no"], "person": phone.number}
    other = begin(phone, "grievances", "另有一事")

    def entered(act, **answers):
        return lambda text: bank.take("chief", other, act, reason=text, **answers) or other

    def appeal(text):
        bank.take("chief", other, "assign")
        bank.take("protection", other, "answer")
        return say(phone, other, "appeal", text)

    def withdrawal(text):
        say(phone, begin(phone, "compensations", "不再申请"), "withdraw", text)
        return complaint

    for name in "grievances", "compensations":
        yield f"new {name}", lambda text, name=name: begin(phone, name, text)
        yield f"the contact of {name}", lambda text, name=name: begin(phone, name, contact=text)
        yield f"{name} at the counter", lambda text, name=name: begin(
            bank["officer"], name, text, **own)
    yield "more facts", lambda text: say(phone, other, "add", text)
    yield "facts by letter", entered("add", whose="customer")
    yield "an authority's facts", entered("add", whose="authority")
    yield "a wish to withdraw", entered("ask_withdrawal")
    yield "an appeal", appeal
    yield "a withdrawal", withdrawal
    if "add" in offered(phone, complaint):
        yield "more facts of the same complaint", lambda text: say(phone, complaint, "add", text)


def check_stage(bank, phone, stage):
    paths = begin(phone, "grievances", "遭到辱骂"), begin(phone, "compensations", "被辱骂后误了工")
    for path, steps in zip(paths, STAGES[stage], strict=True):
        for name, act, answers in steps:
            bank.take(name, path, act, **answers)
    people = [(f"accused-{role}", path) for role in ACCUSED for path in paths]
    before = {(name, path): offered(bank[name], path) for name, path in people}
    assert all(before["accused-chief", path] for path in paths), before

    def who_gets_in():
        """Each tries every step that he was offered before."""
        pages = {(name, path): bank[name].ask(path) for name, path in people}
        return [one for one, page in pages.items() if page["acts"] or "辱骂" in str(page)] + [
            (name, path, act) for (name, path), acts in before.items() for act in acts
            if "回避" not in str(bank.send(name, path, act)[1])]

    for way, send in texts_of(bank, phone, paths[0]):
        where = send(f"{way}：{EVERYBODY}都有份")
        wrong = who_gets_in()
        check(f"{stage}: {way} bars every role", not wrong, wrong)
        bank.take("chief", where, "clear", named=EVERYBODY)
        after = {(name, path): offered(bank[name], path) for name, path in people}
        check("until the mention is cleared", after == before, (before, after))
    for path, roles in zip(paths, (list(ACCUSED)[::2], list(ACCUSED)[1::2]), strict=True):
        bank.take("chief", path, "accuse", against=" ".join(ACCUSED[role] for role in roles))
    wrong = who_gets_in()
    check(f"{stage}: an accusation on either case bars from both", not wrong, wrong)
    bank.refuses("and cannot be cleared", "被投诉员工", "chief", paths[0], "clear", named=EVERYBODY)


def check_head_and_claim(bank, phone):
    complaint = begin(phone, "grievances", "负责人梁振宇指使人多扣了我 3000 元")
    claim = begin(phone, "compensations", loss="3000")
    bank.take("protection", claim, "find", loss="0")
    bank.refuses("the head whom an unassigned complaint names does not refuse the claim", "回避",
                 "accused-chief", claim, "approve")
    return complaint, claim


def check_reviewer_in_appeal(bank, phone):
    complaint = begin(phone, "grievances")
    bank.take("chief", complaint, "assign")
    bank.take("protection", complaint, "answer")
    say(phone, complaint, "appeal", "是冯立新和梁 振宇授意的")
    bank.refuses("the reviewer whom the appeal names does not decide it", "回避",
                 "accused-reviewer", complaint, "decide")
    return complaint


def check_handler_in_facts(bank, phone):
    complaint = begin(phone, "grievances")
    bank.take("accused-protection", complaint, "assign", to="accused-protection")
    say(phone, complaint, "add", "就是白若兰扣的")
    check("the phone no longer names the handler whom more facts name",
          "who" not in phone.ask(complaint))
    bank.refuses("and she does not answer", "回避", "accused-protection", complaint, "answer")
    return complaint


def check_clearing(bank, phone, complaint):
    """The complaint's second text names its handler, 白若兰."""
    def is_free(role):
        return bool(offered(bank[f"accused-{role}"], complaint))

    bank.refuses("nobody clears herself", "回避", "accused-protection", complaint, "clear",
                 named="白若兰")
    bank.refuses("an assignment clears nobody", "回避", "chief", complaint, "assign",
                 to="accused-protection")
    check("an officer neither clears nor accuses", {
        bank.send("officer", complaint, act)[0] for act in ("clear", "accuse")} == {403})
    for act, key in ("clear", "named"), ("accuse", "against"):
        bank.refuses(f"{act} needs a name", "写明", "chief", complaint, act, **{key: "无"})
    other = begin(phone, "grievances", "另有一事")
    bank.refuses("a mention is cleared where it can be read", "在该工单", "chief", other, "clear",
                 named="白若兰")
    check("the other case says where that is, and has no button",
          complaint.split("/")[1] in facts(bank["chief"], other)["暂须回避"]
          and "clear" not in offered(bank["chief"], other))
    form = next(act for act in bank["chief"].ask(complaint)["acts"] if act["key"] == "clear")
    say(phone, complaint, "add", "白若兰还骂了人")
    bank.refuses("a page that lacks the newest text clears nobody", "刷新", "chief", complaint,
                 "clear", named="白若兰", **form["with"])
    done = run_with_stdin(STAFF_PASSWORD, "grievance", "clear", complaint.split("/")[1],
                          "named=白若兰", "reason=客户认错了人", "--user", "accused-chief",
                          "--socket", bank.chain.socket)
    check("the command clears her, and she is the handler again",
          done.returncode == 0 and phone.ask(complaint).get("who") == "白若兰", done)
    check("the customer reads nothing of it", "认错" not in str(phone.ask(complaint)))
    bank.take("chief", complaint, "add", whose="staff", reason="已询问白若兰")
    check("a note of staff bars nobody", is_free("protection"))
    say(phone, other, "add", "梁振宇包庇下属")
    check("a clearing is void while its author is barred", not is_free("protection"))
    bank.take("chief", other, "clear", named="梁振宇")
    check("and holds again once he is cleared", is_free("protection") and is_free("chief"))
    say(phone, complaint, "add", "我没有认错，就是白若兰")
    check("a later text bars her again", not is_free("protection"))


def check_closed_complaint(bank, phone, complaint):
    """The complaint is in review, and its appeal names the head with a blank in his name."""
    bank.take("reviewer", complaint, "decide", outcome="changed", loss="是", amount="300")
    claim = f"compensations/{phone.ask('compensations')['groups'][0]['items'][0]['key']}"
    bank.take("protection", claim, "find")
    bank.refuses("a closed complaint still bars from the claim that it has opened", "回避",
                 "accused-chief", claim, "approve")
    bank.take("chief", claim, "accuse", against="冯立新")
    for name, act in ("chief", "approve"), ("treasurer", "pay"):
        bank.take(name, claim, act)
    later = begin(phone, "grievances", "新的事情")
    check("a mention does not reach a later case, and a recorded accusation does",
          offered(bank["accused-chief"], later) and not offered(bank["accused-reviewer"], later)
          and facts(bank["chief"], later)["须回避"] == "冯立新")
    say(phone, later, "add", "冯立新和莫慧敏")
    for name, words in ("冯立新", "不能解除"), ("任建军", "未提到"):
        bank.refuses("only who is merely named is cleared", words, "chief", later, "clear",
                     named=f"莫慧敏、{name}")


def check_case_without_customer(bank):
    complaint = begin(bank["officer"], "grievances", "梁振宇多扣了款")
    bank.take("chief", complaint, "assign")
    bank.take("protection", complaint, "answer", outcome="upheld", loss="是", amount="77")
    claim = next(f"compensations/{item['key']}"
                 for item in bank["chief"].ask("compensations")["groups"][0]["items"]
                 if "77.00" in str(item["facts"]))
    bank.take("protection", claim, "find", loss="77")
    bank.refuses("a complaint without loan and customer bars from its claim", "回避",
                 "accused-chief", claim, "approve")


def check_nobody_left(bank, phone, claim):
    """The claim awaits approval, and one of the two heads is barred."""
    due = phone.ask(claim)["due"]
    bank.take("chief", claim, "accuse", against="protection")
    check("an accusation moves no deadline", phone.ask(claim)["due"] == due)
    bank.refuses("the finding of an accused is not approved", "退回", "chief", claim, "approve")
    bank.take("chief", claim, "return")
    bank.take("accused-protection", claim, "find")
    check("one head is left", "缺少岗位" not in facts(bank["officer"], claim))
    bank.take("chief", claim, "accuse", against="chief")
    rows = facts(bank["chief"], claim)
    check("once both are barred, the page tells them so",
          "须回避" in rows["缺少岗位"] and "负责人账号" in rows["缺少岗位"] and "回避" in rows,
          rows)


def check_nobody_in_reach(bank):
    StaffClient(bank.port, bank.desk.config, "far", "reviewer", "别处支行")
    complaint = begin(bank["officer"], "grievances")
    bank.take("chief", complaint, "assign", to="chief")
    bank.take("chief", complaint, "answer")
    bank.take("officer", complaint, "appeal", reason="冯立新、梁振宇、feng和行员reviewer不公")
    check("neither the handler nor another sub-branch's reviewer counts as a decider",
          "核查投诉" in facts(bank["officer"], complaint).get("缺少岗位", ""))
    check("the form proposes those who are named",
          "冯立新" in field(bank["protection"], complaint, "accuse", "against")["known"])


def check_bank_of_two(bank):
    bank.start(options=["--officer", "于雅静", "--reviewer", "冯立新"])
    officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
    path = "grievances/" + officer.call("POST", "grievances", {
        "act": "receive", "channel": "letter", "reason": "于雅静和冯立新乱收费"})[1]["number"]
    page = reviewer.call("GET", path)[1]
    check("in a bank of two, both are barred and read what to do",
          not page["acts"] and "乱收费" not in str(page) and "消保岗账号" in str(page), page)
    officer.call("POST", "accounts", {"act": "invite", "person": "孙敏", "number": "1007",
                                      "role": "消保岗", "unit": BANK})
    allowed = reviewer.call("POST", "accounts/1007/events", {"act": "allow", "seen": 2**62})[1]
    third = PageClient(bank.port)
    given = {"user": "1007", "invitation": allowed["invitations"][0]["code"]}
    secret = third.call("POST", "invitation", given)[1]["secret"]
    third.start_session(**given, new_password=PASSWORD, code=totp(secret, time.time()))
    taken = [third.call("POST", f"{path}/events", step)[0] for step in (
        {"act": "assign", "to": "孙敏", "against": "于雅静、冯立新"},
        {"act": "answer", "outcome": "upheld", "way": "phone", "loss": "否", "reason": "属实"})]
    check("they appoint a third, who answers", taken == [200, 200], taken)


def main():
    with tempfile.TemporaryDirectory() as place, Alone(place) as alone:
        check_bank_of_two(alone)
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = Bank(chain)
        for role in ACCUSED:
            for name in role, f"accused-{role}":
                bank[name].ask("business")
        first, second, third = (bank.next_customer() for _ in range(3))
        _, claim = check_head_and_claim(bank, first)
        in_review = check_reviewer_in_appeal(bank, second)
        unanswered = check_handler_in_facts(bank, third)
        check_case_without_customer(bank)
        check_clearing(bank, third, unanswered)
        check_closed_complaint(bank, second, in_review)
        check_nobody_left(bank, first, claim)
        check_nobody_in_reach(bank)
        for stage in STAGES:
            check_stage(bank, bank.next_customer(), stage)
    check.finish()


if __name__ == "__main__":
    main()
