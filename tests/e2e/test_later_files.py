#!/usr/bin/env python3
"""Next month's file adds to what the first one brought, and destroys nothing. All people are
invented."""
import json
import subprocess
from datetime import date
from urllib.parse import quote, unquote

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.sheet_import import SheetImport
from support.bank.staff_forms import progress_entry
from support.consortium import PROGRAM, Checks, Consortium
from support.court.court_services import CourtServices
from support.suits.motions import BankStaffClient
from support.waiting import settle, until
from support.year.simulation import set_simulated_date

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import NUMBERS, as_workbook, scan
from parties import OWNER
from suit_facts import suit_facts

check = Checks()
TODAY = date(2026, 12, 30)
LOAN = {"借款人": "岑望舒", "借款人证件号码": NUMBERS["岑望舒"], "借款人住所": "云汀市望江路11号",
        "经办支行": "青棠支行", "合同签订日": "2025-06-09", "放款金额": "100000",
        "合同金额": "100000", "合同起始日": "2025-06-10", "合同到期日": "2026-06-10",
        "放款日": "2025-06-10", "到期日": "2026-06-10", "年利率": "3.6%", "罚息上浮幅度": "50%",
        "还款方式": "利随本清", "是否计收复利": "不计收", "余额基准日": "2026-09-30",
        "本金余额": "100000", "欠息": "3650", "欠罚息": "1695",
        "合同文本编号": TEMPLATES[OWNER][0], "合同文本版本": TEMPLATE_VERSION}
GUARANTEE = {"保证人": "闻竹君", "保证人证件号码": NUMBERS["闻竹君"], "保证方式": "连带",
             "保证人住所": "云汀市望江路12号", "保证期间": "六个月", "保证合同签订日": "2025-06-09"}
PENDING = {"借款人": "石青禾", "经办支行": "青棠支行", "经办人": "yu",
           "法院": "云汀市青棠区人民法院", "起诉日": "2026-01-05", "立案日": "2026-01-09"}
JUDGED = PENDING | {"裁判日": "2026-03-02", "生效日": "2026-03-23", "履行期限届满日": "2026-04-02",
                    "余额基准日": "2026-10-31", "本金": "100000", "利息": "0", "年利率": "0"}


class Bank(CaseCommands):
    branch = "云汀分行"

    def __init__(self, chain):
        super().__init__(chain)
        port = CourtServices(chain, 0).pages_port
        self.set_up()
        self.officer, self.reviewer = (BankStaffClient(port, name, PASSWORDS[name])
                                       for name in ("yu", "feng"))

    def write_loans(self, folder, _now):
        folder.mkdir()
        (folder / "suit-facts.json").write_text(json.dumps(suit_facts([])))

    def upload(self, sheets, scans=None):
        self.last = SheetImport(self.officer, {"台账.xlsx": as_workbook(sheets)}, scans)
        return {item["contract_no"]: item for item in self.last.preview()["items"]}

    def carry_out(self, sheets, scans=None):
        """Returns the preview's items. The same file must then have nothing more to write."""
        items = self.upload(sheets, scans)
        assert not [item for item in items.values() if item["verdict"] == "wrong"], items
        done = self.last.carry_out(self.reviewer)
        assert done["state"] == "done" and not done["refused"] + done["overtaken"], done
        settle()
        again = self.upload(sheets)
        check("the same file has nothing more to write",
              {item["verdict"] for item in again.values()} <= {"equal", "conflict"}, again)
        self.suits = {no: quote(f"台账{done['id']}-{item['line']:04d}")
                      for no, item in items.items()}
        return items

    def loan_id(self, contract):
        return self.officer.must_send("loans/find", {"text": contract})["loans"][0]["id"]

    def records(self, contract, kind):
        page = self.officer.must_send(f"loans/{self.loan_id(contract)}/records")
        return [one for one in page["records"] if one["kind"] == kind]

    def correct(self, contract, record, field, value):
        self.officer.must_send(f"loans/{self.loan_id(contract)}/events", {
            "act": "correct", "record": record["id"], "field": field, "value": value,
            "reason": "对照原件"})
        settle()

    def deadlines(self, contract, code):
        rows = self.officer.must_send(f"suits/{self.loan_id(contract)}/days")["rows"]
        return [row for row in rows if row["code"] == code]

    def guarantee_ends(self, contract):
        return [row["last"] for row in self.deadlines(contract, "guarantee")]


def loan(number, **cells):
    return {"合同编号": number, "借据编号": f"JJ-{number}"} | LOAN | cells


def case(n, model, **cells):
    return {"合同编号": f"AJ-{n}", "案号": f"(2026)鲁9902民初{n}号"} | model | cells


def changes(item):
    return [(one["before"], one["after"]) for one in item["changes"] if "conflict" not in one]


def check_payments(bank):
    def paid(*rows):
        return {"还款": [{"合同编号": "HT-1", "还款日期": day, "还款金额": total, "交易流水号": no}
                         for day, total, no in rows]}

    bank.carry_out({"贷款": [loan("HT-1")]} | paid(("2026-10-21", "5000", ""),
                                                  ("2026-11-10", "800", "7")))
    for name, rows, expected in (
            ("another sum of the same day", [("2026-10-21", "37.50", "")], [("", "37.50 元")]),
            ("the same sum on another day", [("2026-10-15", "5000", ""), ("2026-11-10", "800", "")],
             [("", "5000.00 元")]),
            ("a number that recurs", [("2026-12-10", "900", "7")], [("", "900.00 元")]),
            ("another number", [("2026-11-10", "800", "8")], [("", "800.00 元")]),
            ("a known number and day", [("2026-11-10", "880", "7")], [("800.00", "880.00")]),
            ("a known number and sum", [("2026-11-11", "800", "7")],
             [("2026-11-10", "2026-11-11")])):
        item = bank.upload(paid(*rows))["HT-1"]
        check(f"a payment with {name}", changes(item) == expected, item)


def check_rates(bank):
    bank.carry_out({"贷款": [loan("HT-2"), loan("HT-3"), loan("HT-4")]})
    later = {"余额基准日": "2026-10-31", "欠罚息": "2160"}
    repriced = loan("HT-2", **later, 年利率="3%")
    items = bank.carry_out({"贷款": [repriced, loan("HT-3", **later), loan("HT-4", 年利率="3%")]})
    check("a later day's rate is a new one, and the same day's a correction",
          [before for before, _ in changes(items["HT-2"])] == ["", ""]
          and len(bank.records("HT-2", "loan.rate")) == 1
          and "核对利率和罚息利率" not in str(items["HT-2"]["notices"])
          and ("3.60", "3.00") in changes(items["HT-4"]), items)
    check("a mere balance is routine",
          [no for no, item in items.items() if item.get("is_routine")] == ["HT-3"], items)
    item = bank.upload({"贷款": [repriced | {"年利率": "3.1%"}]})["HT-2"]
    check("a correction concerns the new rate", changes(item) == [("3.00", "3.10")], item)
    items = bank.upload({"贷款": [loan("HT-2")]})
    check("the old file has the old rate", items["HT-2"]["verdict"] == "equal", items)


def check_extensions(bank):
    extended = GUARANTEE | {"到期日": "2026-09-10", "合同到期日": "2026-09-10", "欠息": "4570",
                            "欠罚息": "315"}
    stated = loan("HT-5", **extended, 原到期日="2026-06-10", 是否展期="是")
    scans = {f"HT-5{paper}.pdf": scan(paper, "HT-5")
             for paper in ("借款合同", "保证合同", "岑望舒身份证", "闻竹君身份证")}
    items = bank.carry_out({"贷款": [stated, loan("HT-6", **GUARANTEE), loan("HT-7", **GUARANTEE),
                                     loan("HT-8", **extended, 是否展期="是")]}, scans)
    check("an extension without its first day is questioned",
          [no for no, item in items.items() if "原到期日不详" in str(item["notices"])] == ["HT-8"],
          items)
    bank.carry_out({"贷款": [loan("HT-6", **extended), loan("HT-7", **extended, 是否展期="否")]})
    ends = [bank.guarantee_ends(no) for no in ("HT-5", "HT-6", "HT-7")]
    check("only an error moves the guarantor's last day",
          ends == [["2026-12-10"], ["2026-12-10"], ["2027-03-10"]], ends)
    check("the borrower's period runs from the extended day",
          [row["from"] for row in bank.deadlines("HT-6", "limitation")] == ["2026-09-10"])
    twice = loan("HT-6", **extended | {"到期日": "2026-09-20"}, 原到期日="2026-09-10")
    item = bank.upload({"贷款": [twice]})["HT-6"]
    check("a second extension keeps the first maturity",
          changes(item) == [("2026-09-10", "2026-09-20")], item)
    bank.correct("HT-6", bank.records("HT-6", "loan.drawdown")[0], "term.first_end", "2026-09-10")
    check("staff can call it an error", bank.guarantee_ends("HT-6") == ["2027-03-10"])
    guarantor = next(one for one in bank.records("HT-5", "loan.party") if "闻" in str(one))
    bank.correct("HT-5", guarantor, "guarantee.extended_to", "2026-09-10")
    check("his consent moves it", bank.guarantee_ends("HT-5") == ["2027-03-10"])
    drafted = until(lambda: bank.ask("yu", "draft", "HT-5")[1]["drafts"][0],
                    lambda d: "unpublished" not in str(d) and d["outcome"] != "waiting")
    assert drafted.get("reference"), drafted
    suit = json.dumps(bank.ask("yu", "show", drafted["reference"])[1]["suit"])
    text = subprocess.run([PROGRAM, "papers", "complaint", "--json"], text=True, check=True,
                          input=suit, capture_output=True).stdout
    check("the complaint tells the agreed term from the extended one",
          "约定期限：2025年6月10日起至2026年6月10日止" in text
          and "原定于2026年6月10日到期，后展期至2026年9月10日" in text
          and "extended" in [one["code"] for one in drafted["findings"]], (text, drafted))


def check_corrected_number(bank):
    bank.carry_out({"贷款": [loan("HT-139")]})
    bank.correct("HT-139", bank.records("HT-139", "loan.contract")[0], "contract_no", "HT-13")
    item = bank.carry_out({"贷款": [loan("HT-139", 合同编号="HT-13", 余额基准日="2026-10-31")]})
    found = bank.officer.must_send("loans/find", {"text": "HT-13"})["loans"]
    check("a corrected number finds its loan", item["HT-13"].get("is_routine") and len(found) == 1
          and len(bank.records("HT-13", "loan.balance")) == 2, (item, found))
    bank.carry_out({"案件台账": [case(13, PENDING, 合同编号="HT-13", 借款人="岑望舒",
                                      起诉日="2026-10-08", 立案日="")]})
    found = bank.officer.must_send("loans/find", {"text": "HT-13"})["loans"]
    check("and so does its case", len(found) == 1, found)


def check_course_of_cases(bank):
    def hearings(n):
        return [(row["last"], row.get("time")) for row in bank.deadlines(f"AJ-{n}", "hearing")]

    def page(n):
        return str(bank.officer.must_send(f"suits/{suits[f'AJ-{n}']}/days")["entered"])

    tomorrow = {"开庭日期": "2026-12-31"}
    rows = [case(1, PENDING, **tomorrow, 开庭时间="9:00"),
            case(2, PENDING, 开庭日期="2026-12-02"),
            case(3, PENDING, **tomorrow, 结案方式="撤诉"),
            case(4, PENDING, 结案方式="驳回起诉", 裁判日="2026-12-28"),
            case(5, PENDING, **tomorrow, 开庭时间="下午2点半"),
            case(7, PENDING, **tomorrow, 开庭时间="2:30"),
            case(8, PENDING, **tomorrow, 开庭时间="上午9:30至下午")]
    bank.carry_out({"案件台账": rows})
    suits = bank.suits
    check("a coming hearing is a deadline, unless the suit has ended",
          [hearings(n) for n in (1, 2, 3, 5)]
          == [[("2026-12-31", "09:00")], [], [], [("2026-12-31", "14:30")]],
          [hearings(n) for n in (1, 2, 3, 5)])
    check("no court sits at night", [hearings(n)[0][1] for n in (7, 8)] == ["14:30", "09:30"])
    check("a withdrawal and a dismissal end the suit, and the ruling can be appealed",
          "裁定准许撤诉" in page(3) and not bank.deadlines("AJ-3", "trial")
          and bank.deadlines("AJ-1", "trial") and bank.deadlines("AJ-4", "refusal"), page(3))
    items = bank.carry_out({"案件台账": [
        rows[0] | {"开庭日期": "2027-01-08", "开庭时间": ""},
        rows[1] | {"开庭日期": "2027-01-11"},
        rows[4] | {"结案方式": "按撤诉处理", "裁判日": "2026-12-29"}]})
    check("a later file moves a hearing, adds a second one, and ends a suit",
          [hearings(n) for n in (1, 2, 5)] == [[("2027-01-08", None)], [("2027-01-11", None)], []]
          and changes(items["AJ-2"]) == [("", "2027-01-11")],
          [hearings(n) for n in (1, 2, 5)])
    items = bank.upload({"案件台账": [rows[1], case(6, JUDGED, 结案方式="撤诉")]})
    check("a past hearing replaces no later one, and a withdrawn suit is not enforceable",
          [items[no]["verdict"] for no in ("AJ-2", "AJ-6")] == ["equal", "wrong"], items)
    said = bank.officer.send(f"suits/{suits['AJ-1']}/days", progress_entry({
        "event": "hearing", "on": "2026-12-30", "until": "2027-01-12",
        "time": "9:00", "suit": unquote(suits["AJ-1"]), "reason": "电话通知"}))
    check("staff may type 9:00", hearings(1) == [("2027-01-12", "09:00")], said)
    bank.carry_out({"查封": [
        {"合同编号": "AJ-1", "查封财产": asset, "财产种类": "房产", "查封日": "2026-02-02",
         "查封到期日": "2029-02-01"} for asset in ("槐安路1号", "槐安路2号")]})
    check("a sheet of freezes has a row for each asset", len(bank.deadlines("AJ-1", "renew")) == 2)


def check_ledger_of_judged_cases(bank):
    def report(first, last):
        return bank.reviewer.must_send(f"reports/recoveries?from={first}&to={last}")

    def cash(figures):
        return [figures.get(name) for name in ("ledger_cash", "year_cash", "unknown_cash")]

    others = report("2026-01-01", "2026-12-30")["total"]["unknown_cash"]
    rows = [case(21, JUDGED), case(22, JUDGED, 累计收回="30000", 本年收回="20000"),
            case(23, JUDGED, 加倍利息="500"), case(24, JUDGED)]
    first = bank.carry_out({"案件台账": rows})
    suits = bank.suits
    bank.officer.must_send(f"suits/{suits['AJ-22']}/judged", {
        "act": "transfer", "on": "2026-11-20", "amount": "1000", "way": "法院执行款"})
    day = {"余额基准日": "2026-11-30"}
    items = bank.carry_out({"案件台账": [
        rows[0] | day, rows[1] | day | {"本金": "91000", "累计收回": "39000", "本年收回": "29000"},
        rows[2] | day | {"加倍利息": ""}, rows[3] | day | {"本金": "1000000"}]})
    check("a later balance keeps the delay interest that was counted",
          [(first[no]["debt_today"], items[no]["debt_today"]) for no in ("AJ-21", "AJ-23")]
          == [("101050.00",) * 2, ("101550.00",) * 2], items)
    notes = [bank.officer.must_send(f"suits/{suits[no]}")["owed"]["says"]
             for no in ("AJ-21", "AJ-23")]
    check("and only what precedes the first one is left out",
          "2026年10月31日及此前的加倍利息" in notes[0]
          and "及此前的加倍利息" not in notes[1], notes)
    check("a mere balance is routine, unless its principal rises",
          [no for no, item in items.items() if item.get("is_routine")] == ["AJ-21", "AJ-23"], items)
    year = report("2026-01-01", "2026-12-30")
    months = {line["key"]: line["figures"] for line in year["month"]}
    check("a month before the import is unknown, and a later one has the ledger's rise",
          cash(months["2026-10"]) == [None, None, others + 4]
          and cash(months["2026-11"]) == ["8000.00", None, others + 3]
          and months["2026-11"]["sued_cash"] == "9000.00" and year["is_month_unknown"][21]
          and not year["is_month_unknown"][11], year)
    check("the year's column counts for the whole year alone",
          cash(year["total"]) == cash(year["year_so_far"]) == ["28000.00", "20000.00", others + 4]
          and cash(report("2026-01-01", "2026-11-30")["total"])[2] == others + 3
          and cash(report("2026-02-01", "2026-12-30")["total"]) == ["8000.00", None, others + 4],
          year)
    listed = bank.reviewer.must_send(
        "reports/recoveries/events?from=2026-01-01&figure=unknown_cash&by=month&key=2026-10")
    check("the suits behind it can be listed", listed["count"] == others + 4, listed)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = Bank(chain)
        check_payments(bank)
        check_rates(bank)
        check_extensions(bank)
        check_corrected_number(bank)
        check_course_of_cases(bank)
        check_ledger_of_judged_cases(bank)
    check.finish()


if __name__ == "__main__":
    main()
