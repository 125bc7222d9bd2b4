#!/usr/bin/env python3
"""Next month's ledger outdates an approved application for enforcement only where it brings news.
All people are invented."""
from support.bank.ledger_bank import JUDGED, PENDING, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.loans.scripted_loan import SCAN
from support.suits import motions
from support.suits.operative_forms import OfficerForm
from support.waiting import settle

check = Checks()
DUE = JUDGED | {"裁判日": "2026-08-03", "生效日": "2026-08-24", "履行期限届满日": "2026-09-03",
                "年利率": "9", "此后的加倍利息": "照计", "核销标志": ""}
# The books have added less than the 750.00 that the rate gives.
NOVEMBER = {"余额基准日": "2026-11-30", "利息": "3700"}
# Each case's cells in November's file, and whether they outdate its application.
NEWS = {101: ({}, False), 102: ({"本金": "90000"}, True), 103: ({"本金": "110000"}, True),
        104: ({"年利率": "6"}, True), 105: ({"利息": "2000"}, True), 106: ({}, False)}
SECOND_LOAN = {"合同编号": "AJ-106B"}
# These cases get their judgments entered, at the rate of their ledger.
JUDGED_NEWS = {111: ({}, False), 112: ({"本金": "60000"}, True), 113: ({"利息": "2000"}, True),
               114: ({"本金": "0", "利息": "0"}, True),
               115: ({"本金": "0", "利息": "0", "核销标志": "是"}, False)}


def enter_judgment(bank, suit):
    for event, day in ("decided", "2026-11-02"), ("effective", "2026-11-20"):
        bank.officer.must_send(f"suits/{suit}/days", progress_entry({
            "event": event, "on": day, "suit": suit, "reason": "法院电话告知"}))
    OfficerForm(bank.officer, suit).submit({
        "principal": "100000", "interest": "3000", "penalty": "0",
        "compound": "0", "costs": "0", "fee": "0", "counted_until": "2026-10-31", "days": "3",
        "runs": "按合同罚息利率，不计复利", "liable.1": "还款", "day_base": "360"})


def check_ledger_beside_orders(bank, suits, undecided):
    def owed(suit):
        said = bank.listed(suit) and bank.officer.must_send(f"suits/{suit}")["owed"]
        return said.get("total") or said["stopped"]["cause"]

    routine, fallen, _, cleared, _ = suits
    sums = [owed(suit) for suit in suits]
    check("the orders fix the debt, and a fall of the ledger stops it",
          sums[1:] == ["books"] * 3 + sums[:1] and float(sums[0]) > 104400, sums)
    bank.officer.must_send(f"suits/{fallen}/judged", {
        "act": "transfer", "on": "2026-11-25", "amount": "40000", "way": "法院执行款"})
    check("the payment behind the fall ends the stop", 64000 < float(owed(fallen)) < 65000,
          owed(fallen))
    bank.officer.must_send(f"suits/{cleared}/judged", {
        "act": "transfer", "on": "2026-11-22", "amount": "103550", "way": "法院执行款"})
    check("a zero stops no judgment that is paid", owed(cleared) == "0.00", owed(cleared))
    bank.import_cases(case(111, undecided, 余额基准日="2026-12-25", 利息="9000"))
    check("more interest on the books changes nothing", owed(routine) == sums[0], owed(routine))
    [followed] = bank.import_cases(case(116, undecided, 本金="120000"))
    enter_judgment(bank, followed)
    bank.import_cases(case(116, undecided | NOVEMBER))
    check("nor does a fall to the judged principal", owed(followed) == sums[0], owed(followed))


def confirm_balance(bank, suit, **fields):
    record = bank.officer.must_send(f"suits/{suit}/judged", {
        "act": "balance", "on": "2026-11-21", "principal": "100000", "interest": "9000",
        "fee": "1150", "delay_interest": "0", "delay": "照计", "reason": "对账"} | fields,
        proof=SCAN)["record"]
    bank.reviewer.must_send(f"suits/{suit}/judged", {"act": "approve_balance", "record": record})


def check_ledger_beside_confirmed_balance(bank, undecided):
    def owed(n):
        said = bank.listed(suits[n])["owed"]
        return said.get("total") or said["stopped"]["cause"]

    def import_month(day, cells_of):
        rows = [case(n, models[n] | NOVEMBER, 余额基准日=day) | cells
                for n, cells in cells_of.items()]
        preview = bank.upload(rows).preview()
        assert preview["counts"]["changed"] == len(rows), preview["counts"]
        bank.import_cases(*rows)

    judged, named = {"runs": "按判项"}, {"runs": "按另定的利率", "compound_rate": "不计"}
    ended = {"runs": "不再计息"}
    fallen, zero = {"本金": "60000"}, {"本金": "0", "利息": "0"}
    unpriced = {name: cell for name, cell in DUE.items()
                if name not in ("余额基准日", "本金", "利息", "年利率")}
    # Each case's first row, its confirmed balance, November's cells, and whether they stop it.
    cases = {131: (undecided, judged, {}, False), 132: (undecided, judged, fallen, True),
             133: (undecided, judged, zero, True),
             134: (undecided, judged | {"principal": "60000"}, fallen, False),
             135: (unpriced, ended, {}, False), 136: (unpriced, ended, fallen, True),
             137: (DUE, named | {"rate_text": "年利率9%", "damages": "500"}, {}, False),
             138: (DUE, named | {"rate_text": "年利率9%", "base": "50000"}, fallen, True),
             139: (DUE, ended, {}, False), 140: (DUE, ended, zero, True)}
    suits = dict(zip(cases, bank.import_cases(*(case(n, one[0]) for n, one in cases.items())),
                     strict=True))
    models = {n: undecided if one[0] is undecided else DUE for n, one in cases.items()}
    for n, (model, fields, _, _) in cases.items():
        if model is undecided:
            enter_judgment(bank, suits[n])
        confirm_balance(bank, suits[n], **fields)
    before = {n: owed(n) for n in cases}
    motion = motions.draft(bank.officer, suits[131], "enforcement")
    import_month("2026-11-30", {n: one[2] for n, one in cases.items()})
    for n, (_, fields, cells, is_stopped) in cases.items():
        check(f"after {fields}, a ledger with {cells} {'stops' if is_stopped else 'leaves'} it",
              before[n] != "books" and owed(n) == ("books" if is_stopped else before[n]), owed(n))
    check("a routine one outdates no application, and is shown as the ledger's",
          not bank.officer.must_send(motions.motion_api_path(motion)).get("outdated")
          and "只用于核对" in str(bank.officer.must_send(f"suits/{suits[131]}/judged")))
    confirm_balance(bank, suits[132], on="2026-11-30", principal="60000", **judged)
    again = owed(132)
    import_month("2026-12-25", {131: fallen, 132: fallen, 137: {"利息": "4300"}, 139: fallen})
    found = [owed(n) for n in (131, 132, 137, 139)]
    check("next month is compared too, and an answered fall stops nothing again",
          again != "books" and found == ["books", again, before[137], "books"], found)


def check_payments_before_import(bank):
    def marks(suit):
        summary = bank.officer.must_send(f"suits/{suit}/timeline")["summary"]
        motion = motions.draft(bank.officer, suit, "enforcement")
        page = bank.officer.must_send(motions.motion_api_path(motion))
        return ["2026年10月31日之后的回款" in str(one) for one in (summary["doubts"], page)]

    today = bank.officer.must_send("today")["today"]
    late, current, followed, confirmed = bank.import_cases(
        case(151, DUE), case(152, DUE, 余额基准日=today), case(153, DUE), case(154, DUE))
    bank.import_cases(case(153, DUE, 余额基准日=today, 利息="9000"))
    confirm_balance(bank, confirmed, on=today, runs="不再计息")
    found = [marks(suit) for suit in (late, current, followed, confirmed)]
    check("the time between a last ledger and its import is marked until a newer balance",
          found == [[True, True]] + [[False, False]] * 3, found)


def check_transfers_and_report(bank, undecided):
    def unknown_cash(month):
        settle()
        rows = bank.reviewer.must_send("reports/recoveries/events?from=2026-01-01"
                                       f"&figure=unknown_cash&by=month&key={month}")["rows"]
        return {row["suit"]["contract_no"] for row in rows} & {"AJ-121", "AJ-124"}

    # The books take one transfer before its day, and one that is too small to lag a month late.
    months = {121: ("100000", "100000"), 122: ("90000", "90000"), 123: ("100000", "99500"),
              124: ("80000", "80000"), 125: ("90000", "80000")}
    suits = bank.import_cases(*(case(n, undecided) for n in months))
    for suit in suits:
        enter_judgment(bank, suit)
    for suit, on, amount in zip(suits[1:], ("12-02", "11-25", "12-02", "11-25"),
                                ("10000", "500", "10000", "10000"), strict=True):
        bank.officer.must_send(f"suits/{suit}/judged", {
            "act": "transfer", "on": f"2026-{on}", "amount": amount, "way": "法院执行款"})
    for i, day in enumerate(("2026-11-30", "2026-12-25")):
        bank.import_cases(*(case(n, undecided | NOVEMBER, 余额基准日=day, 本金=principals[i])
                            for n, principals in months.items()))
    stopped = ["stopped" in bank.listed(suit)["owed"] for suit in suits]
    check("a transfer explains one fall of its size, also in a neighbouring month",
          stopped == [False, False, False, True, True], stopped)
    form = next(one for place in bank.reviewer.must_send("settings")["places"]
                if place["list"] == "bank" for one in place["forms"]
                if one["key"] == "payments")
    bank.reviewer.must_send("settings", form["act"]["with"] | {
        "act": "payments", "payments_since": "2026-11-01", "reason": "停用台账"})
    found = [unknown_cash(month) for month in ("2026-11", "2026-12")]
    check("once payments are entered here, only a fall leaves the cash unknown",
          found == [{"AJ-124"}, set()], found)


def check_one_application_per_case(bank, motion, other_loan):
    route, request = f"suits/{other_loan}/motions", {"act": "draft", "kind": "enforcement"}
    offer = next(one for one in bank.officer.must_send(route)["offers"]
                 if one["kind"] == "enforcement")
    check("the case's other loan gets no second application", "act" not in offer
          and "AJ-106 " in offer["why"] and bank.officer.send(route, request)[0] == 409, offer)
    check("but the first can be drafted again",
          motions.act(bank.officer, motion, "draft")["version"] == 2)
    motions.act(bank.officer, motion | {"version": 2}, "drop", reason="改在另一笔贷款申请")
    check("or be dropped for the other", bank.officer.send(route, request)[0] == 200)


def main():
    with Consortium() as chain:
        bank = LedgerBank(chain)
        undecided = PENDING | {"年利率": "9", "核销标志": ""}
        *suits, second_loan = bank.import_cases(*(case(n, DUE) for n in NEWS),
                                      *(case(n, undecided) for n in JUDGED_NEWS),
                                      case(106, DUE) | SECOND_LOAN)
        for suit in suits[len(NEWS):]:
            enter_judgment(bank, suit)
        approved = [motions.approve(bank.officer, bank.reviewer,
                                    motions.draft(bank.officer, suit, "enforcement"))
                    for suit in suits]

        def outdated(motion):
            return bank.officer.must_send(motions.motion_api_path(motion)).get("outdated")

        def download(motion):
            return bank.officer.send(f"{motions.motion_api_path(motion)}/package",
                                     {"reason": "申请执行"})[0]

        bank.import_cases(
            *(case(n, DUE | NOVEMBER | cells) for n, (cells, _) in NEWS.items()),
            *(case(n, undecided | NOVEMBER | cells) for n, (cells, _) in JUDGED_NEWS.items()),
            case(106, DUE | NOVEMBER) | SECOND_LOAN)
        for motion, (n, (cells, is_news)) in zip(approved, (NEWS | JUDGED_NEWS).items(),
                                                 strict=True):
            check(f"case {n} with {cells} is {'outdated' if is_news else 'current'}",
                  bool(outdated(motion)) == is_news, outdated(motion))
        check("only a current application is packed",
              (download(approved[0]), download(approved[1])) == (200, 409))
        again = motions.act(bank.officer, approved[1], "draft")
        check("a draft on the new balance is current, but is not packed before its approval",
              not outdated(again) and download(again) == 409, again)
        bank.import_cases(case(101, DUE, 余额基准日="2026-12-25", 利息="4300"))
        check("a second routine balance changes nothing", not outdated(approved[0]))
        bank.officer.must_send(f"suits/{suits[0]}/judged", {
            "act": "transfer", "on": "2026-12-28", "amount": "5000", "way": "法院执行款"})
        check("a payment after routine balances outdates the application", outdated(approved[0]))
        check_ledger_beside_orders(bank, suits[len(NEWS):], undecided)
        check_one_application_per_case(bank, approved[len(NEWS) - 1], second_loan)
        check_ledger_beside_confirmed_balance(bank, undecided)
        check_transfers_and_report(bank, undecided)
        check_payments_before_import(bank)
    check.finish()


if __name__ == "__main__":
    main()
