#!/usr/bin/env python3
"""The safeguards of complaints, claims and incidents hold at the last step, and late work keeps the
green mark away. All people are invented."""
from datetime import date

from support.bank.case_commands import run_with_stdin
from support.consortium import Consortium, run
from support.loans.scripted_loan import PASSWORD
from support.waiting import until
from support.year.simulation import set_simulated_date

from complaint_desk import ACCUSED, STEPS, TODAY, Bank, begin, check, facts, field

UPHELD = {"outcome": "upheld", "loss": "是"}


def check_unearned_marks(bank):
    complaint = begin(bank["officer"], "grievances")
    bank.take("protection", complaint, "assign")
    incident = begin(bank["officer"], "incidents")
    bank.take("chief", incident, "update")
    unreached = begin(bank["officer"], "grievances")
    bank.take("protection", unreached, "assign")
    bank.take("protection", unreached, "answer", way="unreachable")
    states = [bank.promise(key)[0] for key in ("grievances", "incidents")]
    check("no handler, update or unreached customer earns a green mark",
          states == ["unproven"] * 2, states)
    bank.take("protection", complaint, "answer")
    bank.take("operator", incident, "recover")
    bank.take("chief", incident, "close", cause="交换机故障")
    bank.take("treasurer", "compensations/fund", "fill", amount="99999", source="bank",
              voucher="BZ-1")
    states = [bank.promise(key)[0] for key in ("grievances", "incidents")]
    check("an answer and a close do", states == ["held"] * 2, states)


def check_role_accused(bank, role):
    """The accused tries every step in every state. Others take the same steps with success."""
    accused, phone = f"accused-{role}", bank.next_customer()

    def stays_out(path, when):
        page = bank[accused].ask(path)
        taken = [act for act in STEPS[path.split("/")[0]]
                 if bank.send(accused, path, act)[0] not in (403, 409)]
        check(f"the accused {role} neither reads nor acts {when}",
              not taken and not page["acts"] and "辱骂" not in str(page), (taken, page))

    complaint = begin(phone, "grievances", f"{ACCUSED[role]}在电话里辱骂我")
    claim = begin(phone, "compensations", "被辱骂后误了工")
    stays_out(complaint, "before anybody has marked him")
    asked = field(bank["chief"], complaint, "assign", "against")
    check("assigning asks who is accused, and proposes him",
          (asked["optional"], asked.get("known")) == (False, ACCUSED[role]), asked)
    bank.take("chief", complaint, "assign", against=asked["known"])
    bank.take("chief", complaint, "ask_withdrawal")
    stays_out(complaint, "once he is marked")
    bank.take("protection", complaint, "answer")
    stays_out(complaint, "after the answer")
    phone.ask(f"{complaint}/events", {"act": "appeal", "reason": "不服"})
    stays_out(complaint, "in the review")
    bank.take("reviewer", complaint, "decide")
    for name, act in (("protection", "find"), ("chief", "approve"), ("treasurer", "pay")):
        stays_out(claim, f"in the claim, before {act}")
        bank.take(name, claim, act, voucher=f"FK-{role}")
    stays_out(claim, "in the paid claim")


def check_unnamed_accused(bank, phone):
    """The customer names nobody, so nobody is marked."""
    complaint = begin(phone, "grievances", "你们消保的人不接电话")
    claim = begin(phone, "compensations")
    for path in (complaint, claim):
        due = phone.ask(path)["due"]
        bank.refuses("staff do not withdraw alone", "ask_withdrawal", "protection", path,
                     "withdraw")
        bank.take("protection", path, "ask_withdrawal")
        bank.refuses("nor confirm their own entry", "另一名", "protection", path, "withdraw")
        seen = phone.ask(path)
        check("the customer reads the entry, and his deadline stands",
              "待核实" in seen["story"][0]["what"] and seen["due"] == due, seen)
    bank.take("chief", claim, "withdraw")
    phone.ask(f"{complaint}/events", {"act": "add", "reason": "我没有要撤回"})
    bank.refuses("the customer's next step voids the entry", "两人", "chief", complaint, "withdraw")
    done = run_with_stdin(PASSWORD, "grievance", "assign", complaint.split("/")[1], "to=chief",
                          "--user", "chief", "--socket", bank.chain.socket)
    check("the command must say who is accused, and is told how",
          done.returncode == 1 and "(against)" in done.stderr, done)
    bank.refuses("the accused gets no complaint", "回避", "chief", complaint, "assign",
                 against="protection")
    bank.refuses("and chooses no handler", "回避", "chief", complaint, "assign", against="chief")
    bank.take("chief", complaint, "assign", against="于雅静、莫慧敏，任建军")
    check("names may stand between Chinese commas",
          set(facts(bank["chief"], complaint)["须回避"].split("、"))
          == {"于雅静", "莫慧敏", "任建军"})
    bank.take("protection", complaint, "answer")
    bank.take("reviewer", complaint, "appeal")
    bank.refuses("who enters an appeal does not decide it", "代客户", "reviewer", complaint,
                 "decide")
    bank.take("chief", complaint, "decide")


def check_entered_by_staff(bank, phone, other):
    own = {"loan": phone.loan["contract_no"], "person": phone.number}
    for name, first in (("grievances", {"act": "receive", "channel": "branch"}),
                        ("compensations", {"act": "claim", "loss": "1"})):
        status, said = bank["officer"].send(
            name, first | own | {"reason": "利息有误", "person": other.number})
        check(f"{name} belong to a party of their loan",
              status == 400 and "不属于该笔贷款" in said["detail"]
              and own["loan"] not in str(other.ask(name)), said)
    complaint = begin(bank["protection"], "grievances", "柜面多收了手续费", **own)
    check("the customer reads what staff wrote in his name",
          "柜面多收了手续费" in phone.ask(complaint)["story"][0]["says"])
    bank.refuses("who enters a complaint does not take it himself", "本人", "protection", complaint,
                 "assign")
    bank.take("protection", complaint, "assign", to="accused-protection")
    check("the phone names the handler", phone.ask(complaint).get("who") == "白若兰")
    done = run("account", "disable", "--config", bank.desk.config, "--name", "accused-protection",
               "--by", "test")
    check("a handler who has left returns his complaints", done.returncode == 0
          and not any("who" in one.ask(complaint) for one in (phone, bank["chief"]))
          and "重新指定" in facts(bank["chief"], complaint)["未分配"], done)
    bank.take("chief", complaint, "assign")
    bank.take("protection", complaint, "answer")
    claim = begin(bank["chief"], "compensations")
    bank.take("protection", claim, "find")
    bank.refuses("who enters a claim does not approve it", "代客户", "chief", claim, "approve")
    bank.take("accused-chief", claim, "approve")
    bank.refuses("a claim without a customer asks for the payee", "(payee)", "treasurer", claim,
                 "pay")
    bank.take("treasurer", claim, "pay", payee="王玉珍")


def record_repayment_account(bank, phone):
    loan = f"loans/{phone.loan['id']}"
    contract = next(one for one in bank["officer"].ask(f"{loan}/records")["records"]
                    if one["kind"] == "loan.contract")
    bank["officer"].ask(f"{loan}/events", {
        "act": "correct", "record": contract["id"], "field": "repay.account",
        "value": "6200990011223344556", "reason": "对照原件"})


def check_paid_once(bank, phone):
    record_repayment_account(bank, phone)
    complaint, claim = begin(phone, "grievances"), begin(phone, "compensations")
    number = claim.split("/")[1]
    bank.take("chief", complaint, "assign")
    check("the answer offers the customer's claim",
          field(bank["protection"], complaint, "answer", "claim")["choices"]
          == [number, "另行登记"])
    for answers in ({"amount": "300"}, {"claim": "B20261012-001"}):
        bank.refuses(f"and is refused with {answers}", number, "protection", complaint, "answer",
                     **UPHELD, **answers)
    bank.take("protection", complaint, "answer", **UPHELD, claim=number)
    check("a linked claim stays the only one, and each names the other",
          sum(len(group["items"]) for group in phone.ask("compensations")["groups"]) == 1
          and facts(phone, claim)["关联投诉"] in complaint and number in str(phone.ask(complaint)))
    bank.refuses("a sum above the claim needs a reason", "(excess_reason)", "protection", claim,
                 "find", loss="30000")
    bank.take("protection", claim, "find", loss="310", excess_reason="另有利息 10 元")
    bank.take("chief", claim, "approve")
    seen = until(lambda: facts(bank["treasurer"], claim), lambda rows: "尾号" in rows["收款账号"])
    check("finance and the customer read who is paid, and where", "*" not in seen["收款人"]
          and seen["收款账号"] == facts(phone, claim)["收款账号"] == "该笔贷款的还款账号，尾号 4556"
          and field(bank["treasurer"], claim, "pay", "account")["known"] == "4556", seen)
    for what, words, answers in (
            ("no account", "(account)", {"account": ""}),
            ("a word for an account", "后 4 位", {"account": "现金"}),
            ("another account without a reason", "(account_reason)", {"account": "9999"}),
            ("another claim's voucher", "已用于补偿", {"voucher": "fk-officer"}),
            ("the fund's voucher", "已用于补足准备金", {"voucher": "BZ-1"})):
        bank.refuses(f"a payment is refused with {what}", words, "treasurer", claim, "pay",
                     **{"voucher": "FK-1"} | answers)
    bank.take("treasurer", claim, "pay", voucher="FK-1")
    check("the phone says where the money went",
          "收款账号尾号：4556" in phone.ask(claim)["story"][0]["says"])
    again = begin(phone, "compensations", "多扣的款还没退")
    check("a second claim shows the first", number in facts(bank["protection"], again)["其他补偿"])
    bank.refuses("and is not granted without a reason", "(repeat_reason)", "protection", again,
                 "find")
    bank.take("protection", again, "find", loss="0")
    bank.take("chief", again, "approve")


def check_loss_is_told(bank, phone):
    complaint = begin(phone, "grievances")
    says = next(act["says"] for act in phone.ask(complaint)["acts"] if act["key"] == "add")
    check("the phone's form for more facts speaks to the customer",
          "消保岗" not in says and "重新计算" in says, says)
    bank.take("chief", complaint, "assign")
    for outcome, loss in ("rejected", "是"), ("not_taken", "是"), ("upheld", "否"):
        bank.refuses(f"an answer names no sum without a claim: {outcome}, {loss}", "客户有损失",
                     "protection", complaint, "answer", outcome=outcome, loss=loss, amount="500")
    bank.send("protection", complaint, "answer")
    phone.ask(f"{complaint}/events", {"act": "appeal", "reason": "不服"})
    bank.refuses("nor does a decision that keeps it", "变更", "reviewer", complaint, "decide",
                 loss="是", amount="500")
    bank.send("reviewer", complaint, "decide")


def check_reduction_is_told(bank, phone):
    claim = begin(phone, "compensations", loss="800")
    bank.take("protection", claim, "find", loss="0", reason="初步意见")
    bank.take("chief", claim, "return")
    bank.take("protection", claim, "find", loss="700", own="25", reason="客户把验证码告诉了他人")
    check("the customer reads no unapproved finding", "验证码" not in str(phone.ask(claim)))
    check("the head knows who reads his words",
          "客户将看到" in field(bank["chief"], claim, "approve", "reason").get("hint", ""))
    bank.take("chief", claim, "approve", reason="同意")
    rows = facts(phone, claim)
    check("the phone leads from the claim to the award, with the ground",
          [rows.get(name) for name in ("申请金额", "银行查实的损失", "您自己承担", "认定依据")]
          == ["800.00 元", "700.00 元", "银行认为您有 25% 的责任，扣除 175.00 元",
              "客户把验证码告诉了他人"] and rows["补偿金额"].startswith("525.00"), rows)
    bank.take("treasurer", claim, "pay", voucher="FK-525")


def finish_reports(bank, incident):
    bank.take("operator", incident, "recover")
    while rule := next((one for one in bank["chief"].ask(incident)["acts"]
                        if one["key"] == "report"), None):
        bank.take("chief", incident, "report",
                  **{one["key"]: one["known"] for one in rule["fields"] if "known" in one})


def check_leak(bank, phone):
    for ending in ("warning", "reason"):
        leak = begin(bank["operator"], "incidents", leaked="600", leaked_credit="600")
        finish_reports(bank, leak)
        bank.refuses("a leak does not close untold", "(untold_reason)", "chief", leak, "close",
                     cause="误发")
        bank.take("chief", leak, "warn", person=phone.number)
        bank.refuses("one warning does not stand for all", "告知客户", "chief", leak, "close",
                     cause="误发")
        check("and the page counts it", "1 人" in facts(bank["chief"], leak)["须告知"])
        if ending == "warning":
            bank.take("chief", leak, "warn")
            check("after a warning to all, no reason is asked",
                  field(bank["chief"], leak, "close", "untold_reason") is None)
        reason = {"untold_reason": "其余客户已电话告知"} if ending == "reason" else {}
        bank.take("chief", leak, "close", cause="误发", **reason)
        check(f"it closes with a {ending}, and keeps a reason",
              facts(bank["chief"], leak).get("未告知理由") == reason.get("untold_reason"))


def check_grown_leak(bank):
    for growth in {"leaked": "400", "leaked_sensitive": "400"}, {"leaked_credit": "1"}:
        leak = begin(bank["operator"], "incidents", leaked="3")
        bank.take("chief", leak, "warn")
        bank.take("chief", leak, "update", leaked="3", minutes_down="5")
        check("news about no further data needs no new warning",
              "须告知" not in facts(bank["chief"], leak))
        bank.take("chief", leak, "update", **growth)
        check(f"a leak that grew asks for a new one: {growth}",
              "再次告知" in facts(bank["chief"], leak).get("须告知", ""))
        finish_reports(bank, leak)
        bank.refuses("and does not close on the old one", "(untold_reason)", "chief", leak,
                     "close", cause="误发")
        bank.take("chief", leak, "warn")
        bank.take("chief", leak, "close", cause="误发")


def check_authorisations(phone):
    path = f"loans/{phone.loan['id']}/consents"
    governs = {one["key"]: one["governs"] for one in phone.ask(path)["authorisations"]}
    check("each authorisation says what it governs here",
          governs["personal_credit"].endswith("：个人征信查询。")
          and "没有哪项功能" in governs["business"]
          and "身份核验（合同履行期间的除外）" in governs["sensitive_info"], governs)
    stops = {key: phone.ask(path, {"act": "foresee", "agreement": key})["effects"][0]["says"]
             for key in governs}
    check("each withdrawal says what the bank may no longer do",
          all("不能再凭这项授权" in says for says in stops.values()), stops)
    effects = str(phone.ask(path, {"act": "foresee", "agreement": "sensitive_info"}))
    check("a withdrawal says that a suit still reads the card",
          "图像识别" in effects and "仍会识别" in effects and "不能再识别" not in effects, effects)


def check_late_work(bank, phone):
    rows = ("grievances", "compensation", "incidents", "consent")
    until(lambda: bank.promise("compensation")[0] == "held")
    check("work that was done in time is green",
          all(bank.promise(key)[0] == "held" for key in rows), [bank.promise(key) for key in rows])
    complaint = begin(phone, "grievances", "迟迟不答")
    claim = begin(phone, "compensations", "迟迟不赔")
    bank.take("chief", complaint, "assign")
    bank.take("protection", complaint, "answer")
    phone.ask(f"{complaint}/events", {"act": "appeal", "reason": "不服"})
    phone.ask(f"loans/{phone.loan['id']}/consents",
              {"act": "ask", "what": "explain", "text": "用途"})
    leak = begin(bank["operator"], "incidents", leaked="1")
    bank.restart_on(date(2026, 11, 27))
    for key in rows:
        state, result = bank.promise(key)
        check(f"waiting work is late: {key}", state == "broken" and "1 件未办结" in result, result)
    bank.take("chief", complaint, "decide")
    bank.take("protection", claim, "find")
    check("a claim that missed one step stays late in the next",
          "1 件未办结" in bank.promise("compensation")[1])
    bank.take("chief", claim, "approve")
    bank.take("treasurer", claim, "pay", voucher="FK-2")
    bank.take("chief", leak, "warn")
    finish_reports(bank, leak)
    bank.take("chief", leak, "close", cause="误发")
    request = bank["protection"].ask("consents")["groups"][0]["items"][0]["key"]
    bank["protection"].ask(f"consents/{request}/events", {"outcome": "done", "ground": "贷后管理"})
    for day, is_counted in ((None, True), (date(2027, 11, 26), True), (date(2027, 11, 30), False)):
        if day:
            bank.restart_on(day)
        for key in rows:
            state, result = bank.promise(key)
            check(f"late work counts for twelve months: {key}, {day or 'when it is done'}",
                  (state, "近 12 个月有 1 件" in result)
                  == (("broken", True) if is_counted else ("held", False)), (state, result))


def check_restarted_waits(bank, phone):
    """The day is Tuesday, 30 November 2027, and all four rows are green."""
    complaint = begin(phone, "grievances", "又不答复")
    claim = begin(phone, "compensations", "又不赔付")
    bank.take("chief", complaint, "assign")
    bank.take("protection", claim, "find", repeat_reason="另一笔损失")
    bank.take("chief", claim, "approve")
    for day in 3, 8:
        bank.restart_on(date(2027, 12, day))
        bank.take("protection", complaint, "add")
        bank.take("treasurer", claim, "pay", voucher=f"TK-{day}")
        bank.take("treasurer", claim, "bounce")
    bank.restart_on(date(2027, 12, 10))
    for key in "grievances", "compensation":
        check(f"a restarted period hides no wait: {key}", bank.promise(key)[0] == "broken",
              bank.promise(key))
    leak = begin(bank["operator"], "incidents", leaked="600")
    finish_reports(bank, leak)
    bank.take("chief", leak, "close", cause="误发", untold_reason="无")
    check("a reason for telling nobody earns no green mark",
          bank.promise("incidents")[0] == "operator", bank.promise("incidents"))


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = Bank(chain)
        check_unearned_marks(bank)
        for role in ACCUSED:
            bank[f"accused-{role}"].ask("business")
            check_role_accused(bank, role)
        first, second, third = (bank.next_customer() for _ in range(3))
        check_unnamed_accused(bank, first)
        check_entered_by_staff(bank, second, first)
        check_paid_once(bank, third)
        check_leak(bank, first)
        check_loss_is_told(bank, first)
        check_reduction_is_told(bank, first)
        check_authorisations(first)
        check_grown_leak(bank)
        check_late_work(bank, second)
        check_restarted_waits(bank, bank.open_phone(first.number))
    check.finish()


if __name__ == "__main__":
    main()
