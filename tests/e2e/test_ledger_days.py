#!/usr/bin/env python3
"""What follows from the days that a ledger lacks: a judgment's effect, a freeze's end, the day of
filing, and the time after its last sheet. All people are invented."""
import re
from datetime import date, timedelta

from support.bank.ledger_bank import ENFORCED, PENDING, LedgerBank, case
from support.bank.reminding_bank import RemindingBank
from support.bank.sheet_import import SheetImport
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.loans.scripted_loan import SCAN
from support.suits.operative_forms import OfficerForm
from support.waiting import settle
from support.year.simulation import set_simulated_date

from old_loans import NUMBERS, as_workbook

check = Checks()
TODAY = date(2026, 11, 5)
UNPRICED = {name: cell for name, cell in PENDING.items()
            if name not in ("余额基准日", "本金", "利息", "年利率")}


def day(offset):
    return str(TODAY + timedelta(offset))


class Bank(LedgerBank):
    def go_to(self, offset):
        self.restart_on(TODAY + timedelta(offset))
        settle()

    def days(self, suit):
        return self.officer.must_send(f"suits/{suit}/days?next=todo")

    def enter(self, suit, event, **values):
        self.officer.must_send(f"suits/{suit}/days", progress_entry({
            "event": event, "suit": suit, "reason": "案卷"} | values))

    def home(self):
        settle()
        return self.officer.must_send("today?order=kind&open=all")

    def tasks(self, suit):
        return {one["code"] for row in self.home()["duties"] for one in row.get("loans", [row])
                if one.get("suit") == suit}

    def is_presumed_final(self, suit):
        """The list, the entries and the page's question must agree."""
        page, row = self.days(suit), self.listed(suit)
        signs = {"生效日" in row.get("lacks", []), "期限可能已过" in str(page["asks"]),
                 any("生效" in one["title"] for one in page["entered"])}
        assert len(signs) == 1, (row, page["asks"], page["entered"])
        return signs.pop()

    def deadlines(self, suit):
        return {row["code"]: (row["last"], row.get("is_earliest", False))
                for row in self.days(suit)["rows"] if row["who"] == "bank"}


def check_recent_judgments(bank):
    """Returns the suits that are looked at again when their judgments are old."""
    recent, served, *final = bank.import_cases(
        case(1, PENDING, 裁判日=day(-6)), case(2, PENDING, 裁判日=day(-59)),
        case(3, PENDING, 裁判日=day(-60)), case(4, PENDING, 裁判日=day(-6), 结案方式="调解"),
        case(5, PENDING, 裁判日=day(-40), 申请执行日=day(-2)),
        case(6, PENDING, 裁判日=day(-40), 履行期限届满日=day(-1)),
        case(7, PENDING, 裁判日=day(-40), 加倍利息="17.50"),
        case(8, PENDING, 裁判日=day(-40), 二审裁判日=day(-6), 二审结果="维持原判"))
    check("a judgment of under 60 days is not final",
          not bank.is_presumed_final(recent) and not bank.is_presumed_final(served)
          and bank.listed(recent)["last_progress"]["what"] == "判决", bank.listed(recent))
    found = [bank.is_presumed_final(suit) for suit in final]
    check("an older, settled, enforced, overdue or upheld one is", all(found), found)
    check("it asks for its receipt, and keeps the earliest deadline for enforcement",
          bank.tasks(recent) == {"judgment_receipt"}
          and bank.deadlines(recent)["enforce"] == ("2028-10-30", True)
          and bank.days(recent)["next"]["acts"][0]["key"] == "decision_served",
          (bank.tasks(recent), bank.deadlines(recent), bank.days(recent)["next"]))
    bank.enter(served, "decision_served", on=day(-3), party="bank")
    check("the receipt starts the period for appeal", bank.tasks(served) == {"appeal"}
          and bank.deadlines(served)["appeal"] == (day(12), False), bank.deadlines(served))
    bank.enter(final[0], "decision_served", on=day(-50), party="bank")
    check("and changes nothing of an older judgment", bank.is_presumed_final(final[0]))
    return recent, served


def check_running_appeals(bank):
    early, late = bank.import_cases(case(9, PENDING, 裁判日=day(-12), 履行期限届满日=day(-2)),
                                    case(10, PENDING, 裁判日=day(-70)))
    check("a last day to pay within the period for appeal shows no effect",
          not bank.is_presumed_final(early))
    for suit in (early, late):
        bank.enter(suit, "decision_served", on=day(-3), party="bank")
        check("a judgment that the bank can still appeal is not final, however old it is",
              not bank.is_presumed_final(suit) and bank.tasks(suit) == {"appeal"}, bank.tasks(suit))


def check_judgment_of_staff(bank):
    suits = bank.import_cases(case(11, UNPRICED), case(12, UNPRICED))
    for suit, offset in zip(suits, (-25, -200), strict=True):
        for party in ("bank", "石青禾"):
            bank.enter(suit, "decision_served", on=day(offset), party=party)
        OfficerForm(bank.officer, suit, stays_undated=True).submit({
            "principal": "5000.00", "interest": "0", "penalty": "0", "compound": "0", "costs": "0",
            "fee": "0", "not_due": "0", "days": "10", "counted_until": day(offset - 10),
            "day_base": "360", "runs": "不再计息", "liable.1": "还款"})
    before = [(bank.listed(suit)["owed"], bank.deadlines(suit)) for suit in suits]
    bank.import_cases(case(11, UNPRICED, 判决日=day(-29)), case(12, UNPRICED, 判决日=day(-204)))
    after = [(bank.listed(suit)["owed"], bank.deadlines(suit)) for suit in suits]
    check("a file that adds the day of an entered judgment changes no debt or deadline",
          after == before and not any(map(bank.is_presumed_final, suits))
          and before[0][0]["total"] == "5000.00", (before, after))


def check_old_judgments(bank, recent, served):
    check("a judgment that nobody has followed is presumed final after 60 days",
          bank.is_presumed_final(recent) and not bank.tasks(recent), bank.tasks(recent))
    check("one whose receipt was entered is not, and asks for its effect",
          not bank.is_presumed_final(served) and bank.deadlines(served)["enforce"][1]
          and "请确认判决生效日" in str(bank.days(served)["asks"]), bank.days(served)["asks"])


def check_freeze_reminders(bank, expected):
    sender = RemindingBank(bank.chain)
    sender.configure(pages_port="", chat_url_file="",
                     mail_to="[{account: yu, address: yu@bank.example}]")
    bank.restart_on(TODAY)
    mail = sender.collect_messages(1)["yu"]
    sender.config.write_text(sender.plain, "utf-8")
    bank.go_to(0)
    check("a mail names only the urgent freezes, and says that their days are the latest",
          re.findall(r"续封.*，(2026年.*日)（还有.*最迟", mail) == expected
          and mail.count("续封") == len(expected), mail)


def check_freezes(bank):
    def frozen(n, asset, on):
        return case(n, ENFORCED, 查封财产=asset, 查封日=on)

    def items(home, code):
        return [(one["suit"], one["on"], one["stake"]) for row in home["duties"]
                for one in row.get("loans", [row]) if one["code"] == code]

    before = bank.home()["duty_counts"]["must"]
    month, soon, house, car, account, undated = bank.import_cases(
        frozen(21, "一批货", "2025-12-05"), frozen(22, "工资账户", "2025-11-09"),
        frozen(23, "槐安路房产；望江路房产", "2026-08-13"), frozen(24, "货运车辆", "2025-11-09"),
        frozen(25, "工资账户", "2025-12-06"), frozen(26, "工资账户", ""))
    home = bank.home()
    check("a freeze is urgent from 30 days before its longest term, or a year if of unknown kind",
          items(home, "renew") == [(soon, day(4), "today"), (month, day(30), "today")]
          and home["duty_counts"]["must"] == home["must"] == home["due_now"] == before + 2, home)
    check("and is in the calendar",
          [one["n"] for one in home["days"] if one["date"] == day(4)] == [1])
    check("the others share one line, with one task for each case",
          [row["n"] for row in home["duties"] if row["code"] == "freeze_end"] == [4]
          and sorted(items(home, "freeze_end"))
          == [(suit, None, "right") for suit in (house, car, account, undated)], home["duties"])
    check("the deadlines stay", [bank.deadlines(suit)["renew"] for suit in (soon, car)]
          == [("2025-11-09", True)] * 2)
    check_freeze_reminders(bank, ["2026年11月9日", "2026年12月5日"])
    page = bank.days(soon)
    check("an urgent one's page offers its renewal",
          page["rows"][page["next"]["row"]]["code"] == "renew")
    for suit, values in ((house, {}), (house, {}), (undated, {"on": "2026-03-02"})):
        check("the task stays while a day is missing", "freeze_end" in bank.tasks(suit))
        act = bank.days(suit)["next"]["acts"][0]
        assert [field["key"] for field in act["fields"]] == [*values, "until", "proof"], act
        bank.officer.must_send(f"suits/{suit}/days", act["with"] | values | {
            "act": "enter", "until": "2027-03-01"}, proof=SCAN)
    check("and its form supplies the days",
          "freeze_end" not in bank.tasks(house) | bank.tasks(undated)
          and bank.deadlines(house)["renew"] == ("2027-02-22", False), bank.deadlines(house))


def check_filings(bank):
    bank.import_cases(case(31, PENDING, 起诉日="", 立案日="2025-03-10"),
                      case(32, PENDING, 起诉日="", 立案日=""))
    period = "?from=2025-01-01&to=2025-12-31"
    cash, filed, rows = (bank.reviewer.must_send(route + period)
                         for route in ("reports/recoveries", "reports", "reports/suits"))
    check("a suit without its day of filing counts by that of acceptance",
          cash["total"].get("filed") == filed["total"].get("suits") == 1
          and cash.get("undated") == filed["undated"] == 1 and "accept_days" not in filed["total"]
          and rows["rows"][0].get("is_by_acceptance"), (cash, filed, rows))


def import_october(bank):
    def loan(number, on, principal):
        return {"合同编号": number, "借款人": "岑望舒", "借款人证件号码": NUMBERS["岑望舒"],
                "经办支行": "青棠支行", "放款金额": "200000", "放款日": "2025-04-15",
                "到期日": "2026-04-14", "年利率": "7.2%", "还款方式": "利随本清",
                "罚息上浮幅度": "50%", "余额基准日": on, "本金余额": principal, "欠息": "100"}

    def import_loans(*rows):
        SheetImport(bank.officer, {"贷款.xlsx": as_workbook({"贷款": [loan(*row) for row in rows]})}
                    ).carry_out(bank.reviewer)

    import_loans(("DK-QUIET", "2026-10-31", "150000"), ("DK-FELL", "2026-10-31", "150000"))
    return import_loans, bank.import_cases(case(41, ENFORCED), case(42, ENFORCED),
                                           *(case(n, ENFORCED, 累计收回="0") for n in (43, 44, 45)))


def check_report(bank, import_loans, suits):
    def unknown(month):
        settle()
        rows = bank.reviewer.must_send("reports/recoveries/events?from=2026-01-01"
                                       f"&figure=unknown_cash&by=month&key={month}")["rows"]
        return {row["suit"]["contract_no"] for row in rows}

    def say(since):
        form = next(one for place in bank.reviewer.must_send("settings")["places"]
                    if place["list"] == "bank" for one in place["forms"]
                    if one["key"] == "payments")
        status = bank.reviewer.send("settings", form["act"]["with"] | {
            "act": "payments", "payments_since": since, "reason": "停用台账"})[0]
        settle()
        return status

    def is_cash_whole(suit):
        signs = {"recovered" in bank.listed(suit),
                 "lacks_later_cash" not in bank.officer.must_send(f"suits/{suit}")}
        assert len(signs) == 1, bank.listed(suit)
        return signs.pop()

    bank.officer.must_send(f"suits/{suits[0]}/judged", {
        "act": "transfer", "on": "2026-11-09", "amount": "30000", "way": "法院执行款"})
    everything = unknown("2026-12")
    check("after the last sheet all cash is unknown", {"AJ-41", "AJ-43", "DK-QUIET"} <= everything)
    check("the day must be one", say("十一月") == 400 and say("2026-11-01") == 200)
    report = bank.reviewer.must_send("reports/recoveries?from=2026-11-06")
    check("after the bank's day the totals are plain", report["payments_since"] == "2026-11-01"
          and report["total"]["all_cash"] == "30000.00" and "unknown_cash" not in report["total"],
          report["total"])
    check("but not before it, nor before the import of a case without a balance",
          {"AJ-41", "DK-QUIET"} <= unknown("2026-10") and unknown("2026-11") == {"AJ-11", "AJ-12"},
          unknown("2026-11"))
    lower = {"余额基准日": "2026-11-30", "本金": "73000", "利息": "0"}
    bank.import_cases(case(41, ENFORCED, **lower), case(42, ENFORCED, **lower),
                      case(43, ENFORCED, **lower, 累计收回="30000"),
                      case(44, ENFORCED, 余额基准日="2026-11-30"), case(45, ENFORCED, **lower))
    import_loans(("DK-QUIET", "2026-11-30", "150000"), ("DK-FELL", "2026-11-30", "140000"))
    check("a fall that neither a payment nor a total explains stays unknown",
          unknown("2026-11") == {"AJ-11", "AJ-12", "AJ-42", "AJ-45", "DK-FELL"}
          and not unknown("2026-12"), unknown("2026-11"))
    check("the list and the case's page agree with the report",
          is_cash_whole(suits[3]) and not is_cash_whole(suits[4]))
    say("2026-09-01")
    check("an earlier day tells nothing of the time before the first balance",
          {"AJ-41", "DK-QUIET"} <= unknown("2026-10"), unknown("2026-10"))
    say("")
    check("the statement can be taken back", unknown("2026-12") == everything
          and not is_cash_whole(suits[3]))


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = Bank(chain)
        awaited = check_recent_judgments(bank)
        check_running_appeals(bank)
        check_judgment_of_staff(bank)
        check_freezes(bank)
        check_filings(bank)
        october = import_october(bank)
        bank.go_to(54)
        check_old_judgments(bank, *awaited)
        check_report(bank, *october)
    check.finish()


if __name__ == "__main__":
    main()
