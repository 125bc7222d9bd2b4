#!/usr/bin/env python3
"""A suit that was not drafted here, on a loan known only from a ledger: its page, officer, debt,
records, letters and motions, from the entered filing to the last yuan."""
import http.client
import itertools
import json
import shutil
from datetime import datetime, timedelta, timezone

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.sheet_import import import_sheet
from support.bank.staff_forms import motion_step, progress_entry
from support.consortium import Checks, Consortium, free_ports
from support.court.judgment_files import make_court_pdf, prefilled_values
from support.suits import motions
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import is_listening, until

from old_cases import as_csv

FIRST_NUMBER, NUMBER = "（2025）示0101民初76号", "（2025）示0101民初77号"
PARTIES = [{"role": "borrower", "kind": "person", "name": "石青禾", "address": "云汀市槐安路3号"},
           {"role": "guarantor", "kind": "person", "name": "石望川",
            "guarantee": {"mode": "joint"}}]
# 100,000 at 3.6% for 100 days bear 1,000.00, and 1,750.00 for the delay.
OWED = "107750.00"
EVENTS = itertools.count(1)


def today(days=0):
    return (datetime.now(timezone(timedelta(hours=8))) + timedelta(days)).date().isoformat()


class EmptyBank(CaseCommands):
    branch = "云汀分行"

    def __init__(self, chain, check):
        super().__init__(chain)
        self.check, self.port = check, free_ports(1)
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        self.set_up()
        self.sign_in()

    def write_loans(self, folder, now):
        super().write_loans(folder, now)
        self.lender = json.loads((folder / "suit-facts.json").read_bytes())["branches"][0]
        for records in [path for path in folder.iterdir() if path.is_dir()]:
            shutil.rmtree(records)

    def sign_in(self):
        until(lambda: is_listening(self.port))
        self.yu, self.feng = (motions.BankStaffClient(self.port, name, PASSWORDS[name])
                              for name in ("yu", "feng"))


class OldCase:
    def __init__(self, w, contract):
        self.w, self.contract, self.scan = w, contract, make_court_pdf(["民事判决书"])
        self.push("case.ledger", {
            "borrower.name": "石青禾", "lender": w.lender["plaintiff"]["name"],
            "sub_branch": w.lender.get("sub_branch", "青棠支行"),
            "parties": json.dumps(PARTIES, ensure_ascii=False)})
        found = until(lambda: w.yu.must_send("loans/find", {"text": contract})["loans"])
        self.loan = found[0]["id"]
        self.suit = ""
        self.filed = self.enter("filed", -400, court="示范县人民法院")
        self.suit = self.filed["suit"]
        self.path = f"suits/{self.suit}"

    def push(self, kind, fields):
        item = {"event_number": f"E{next(EVENTS)}", "source": "core", "kind": kind,
                "matter": self.contract, "fields": {
                    "contract_no": self.contract, "occurred_at": f"{today()} 00:00:00", **fields}}
        bank = http.client.HTTPConnection("127.0.0.1", self.w.chain.api_port, timeout=60)
        bank.request("POST", "/v1/evidence", json.dumps(item), {"Content-Type": "application/json"})
        answer = bank.getresponse()
        assert answer.status < 300, answer.read().decode()
        bank.close()

    def enter(self, event, days, **more):
        return self.w.yu.must_send(f"suits/{self.loan}/days", progress_entry({
            "event": event, "on": today(days), "suit": self.suit, **more}),
            proof=self.scan)

    def win(self, number):
        self.enter("accepted", -395, case_no=number)
        self.enter("decided", -300)
        self.enter("effective", -280, until=today(-270))

    def act(self, name, **fields):
        return self.w.yu.send(f"{self.path}/judged", {"act": name, **fields}, proof=self.scan)

    def offer(self, who, name):
        stages = who.must_send(f"{self.path}/judged")["stages"]
        return next(a for stage in stages for place in (stage, *stage["items"])
                    for a in place["acts"] if a["key"] == name)

    def agree_no_change(self):
        self.w.feng.must_send(f"{self.path}/judged", {
            "act": "no_change", **self.offer(self.w.feng, "no_change")["with"], "reason": "已核实"})

    def loan_page(self):
        return self.w.yu.must_send(f"loans/{self.loan}/records")

    def additions(self):
        return {one["key"]: one for one in self.loan_page()["additions"]}

    def add(self, what, **fields):
        return self.w.yu.must_send(f"loans/{self.loan}/events", {
            **prefilled_values(self.additions()[what]), "act": "add", "what": what,
            "occurred_at": today(), **fields},
            **({"file/1": self.scan} if what in ("loan.status", "loan.contract") else {}))

    def stop(self):
        return self.debt().get("stopped", {}).get("cause")

    def debt(self):
        return self.w.yu.must_send(f"{self.path}/judged")["debt"]

    def row(self):
        return next((row for row in self.w.yu.must_send("suits")["suits"]
                     if row["reference"] == self.suit), {})

    def tasks(self, who):
        return {duty["code"] for duty in who.must_send("today?open=all")["duties"]
                if self.suit in str(duty)}

    def has_period(self):
        return '"code": "enforce"' in json.dumps(self.w.yu.must_send(f"{self.path}/days"))


class ImportedCase(OldCase):
    """The same case, won and with its balance, from a row of a sheet."""

    def __init__(self, w, contract):
        self.w, self.contract, self.scan = w, contract, make_court_pdf(["民事判决书"])
        self.number = f"（{today(-400)[:4]}）鲁9902民初{contract[-2:]}号"
        row = {"合同编号": contract, "借款人": "石青禾", "借款人住所": "云汀市槐安路3号",
               "保证人": "石望川", "保证方式": "连带", "经办人": "yu", "法院": "示范县人民法院",
               "经办支行": w.lender.get("sub_branch", "青棠支行"), "案号": self.number,
               "起诉日": today(-400), "裁判日": today(-300), "生效日": today(-280),
               "结案方式": "判决",
               "履行期限届满日": today(-270), "余额基准日": today(-100), "本金": "100000",
               "利息": "5000", "年利率": "3.6", "复利年利率": "0"}
        [self.suit] = import_sheet(w.yu, w.feng, as_csv([list(row), list(row.values())]))
        self.path = f"suits/{self.suit}"
        until(lambda: w.yu.send(self.path)[0] == 200)
        self.loan = w.yu.must_send(self.path)["id"]


def check_page(w, case):
    page = w.yu.must_send(case.path)
    w.check("it has a page at once", page["state"] == "entered" and page["officer"]
            and len(page["suit"]["defendants"]) == 2, page)
    for part in ("papers", "facts", "timeline", "motions"):
        answer = w.yu.send(f"{case.path}/{part}")
        w.check(f"with its {part}", answer[0] == 200, answer)
    answer = w.yu.send(f"{case.path}/review", {"act": "drop", "version": 1, "reason": "不再起诉"})
    w.check("it cannot be dropped while the court has it", answer[0] == 409, answer)
    for label, value in (("姓名", "石望舒"), ("证件号码", "379999198001010016")):
        entries = w.yu.must_send(f"{case.path}/facts")["defendants"][1]["entries"]
        offer = next(entry for entry in entries if entry["label"] == label)["acts"][0]
        answer = w.yu.send(f"{case.path}/events", {"act": offer["event"], **offer["with"],
                                                   "value": value, "source": "合同原件"})
        sued = w.yu.must_send(case.path)["suit"]["defendants"]
        w.check(f"a defendant stays one with a new {label}",
                len(sued) == 2 and value in str(sued), (answer, sued))
    motion = motions.draft(w.yu, case.suit, "preservation", other="一处房产", amount="90000")
    w.check("a freeze needs no known debt", "欠款不明" in str(motion), motion)
    motions.act(w.yu, motion, "drop", reason="不再申请")


def check_balance(w, case):
    balance = {"on": today(-100), "principal": "100000", "interest": "5000", "delay": "照计",
               "reason": "按台账核定"}
    w.check("no interest runs by orders that nobody has entered",
            case.act("balance", **balance, runs="按判项")[0] == 400)
    balance |= {"runs": "按另定的利率", "rate_text": "年利率3.6%"}
    w.check("compound interest is not dropped unasked",
            "复利的利率”未填写" in str(case.act("balance", **balance)))
    answer = case.act("balance", **balance, compound_rate="不计")
    w.check("a balance waits for its reviewer",
            answer[0] == 200 and "owed" not in case.debt(), answer)
    w.feng.must_send(f"{case.path}/judged",
                     {"act": "approve_balance", **case.offer(w.feng, "approve_balance")["with"]})
    debt = case.debt()
    w.check("and is then the debt, but no award or adjustment", debt["owed"]["total"] == OWED
            and not {"given", "adjustments"} & set(debt), debt)
    w.check("no page claims what nobody has entered",
            "按判项计算" not in str(w.yu.must_send(case.path))
            and "无人上诉" not in str(w.yu.must_send(f"{case.path}/judged")))
    w.check("the list has the same debt",
            until(lambda: case.row().get("owed", {}).get("total") == OWED))
    w.check("enforcement is the task", until(lambda: "enforce" in str(case.tasks(w.yu)))
            and "part_due" not in case.tasks(w.yu) and case.has_period(), case.tasks(w.yu))


def check_application(w, case):
    motion = motions.act(w.yu, motions.draft(w.yu, case.suit, "enforcement"), "submit")
    w.check("the reviewer has a task and a warning", "判项未登记" in str(motion)
            and until(lambda: "申请待复核" in str(w.feng.must_send("today"))), motion)
    status, said = w.feng.send(motions.motion_api_path(motion),
                               motion_step(motion, "approve", confirm=False))
    w.check("which he must confirm", status == 409 and "提醒" in said["detail"], said)
    motion = motions.act(w.feng, motion, "approve")
    pdf = w.yu.must_send(f"{motions.motion_api_path(motion)}/papers/1")
    text = "".join(pdf_text(pdf).split())
    w.check("the application is printed for the counter", motion["is_for_counter"] and all(
        words in text for words in (FIRST_NUMBER, "107,750.00元",
                                    "石望舒对上述债务承担连带", "槐安路")),
        text)
    w.check("with newly written letters", "送达地址确认书" in str(motion["papers"])
            and "与起诉时不同" not in str(motion), motion)
    w.check("and claims nothing about the years before",
            "没有履行" not in text and "确定应付" not in text, text)


def check_payment(w, case):
    case.act("transfer", on=today(), amount="7750", way="法院执行款", voucher_no="ZX-1")
    paid = {"note_no": "JJ-1", "principal": "100000.00", "interest": "0.00", "penalty": "0.00",
            "transaction_no": "LS-1"}
    case.push("loan.repayment", paid)
    w.check("a typed number proves no difference", case.stop() == "same_money", case.debt())
    w.yu.must_send(f"{case.path}/judged", {"act": "apart", **case.offer(w.yu, "apart")["with"]})
    w.check("once paid, it has no period left", case.debt()["is_paid"] and not case.has_period()
            and case.debt()["recovered"] == OWED, case.debt())
    case.push("loan.repayment", {**paid, "transaction_no": "LS-2", "reverses": "LS-1"})
    w.check("a reversal needs no drawdown", case.debt()["recovered"] == "7750.00"
            and not case.stop() and case.has_period(), case.debt())
    case.push("loan.repayment", {**paid, "reverses": "LS-9", "compound": "0.00"})
    w.check("but stops the sum if it reverses nothing", case.stop() == "unmatched_money")


def write_letter(w, case, kind):
    """Returns the letter's text, or why there is none."""
    said = w.yu.must_send("notices/write", {"loans": [case.loan], "kind": kind})
    if not said["letters"]:
        return said["skipped"][0]["why"]
    return str(w.yu.must_send(f"notices/{said['letters'][0]['number']}")["rows"])


def check_letters(w, case):
    text = write_letter(w, case, "demand")
    w.check("a letter needs no contract, and cites the judgment", all(
        words in text for words in ("示范县人民法院", f"{case.number}民事判决书",
                                    "107,750.00元", f"（编号{case.contract}）")), text)
    text = write_letter(w, case, "guarantor")
    w.check("so does the guarantor's", "石望川" in text and "借款人石青禾" in text
            and case.number in text and "0.00元" not in text, text)


def check_contract_form(w, case):
    def people():
        return sorted((one["role"], one["name"]) for one in case.loan_page()["people"])

    w.check("the loan's page lists the ledger's parties",
            people() == [("保证人", "石望川"), ("借款人", "石青禾")], people())
    known = prefilled_values(case.additions()["loan.contract"])
    w.check("the contract's form has what the ledger knows, and no more",
            {key for key, value in known.items() if value}
            == {"borrower.name", "lender", "sub_branch"} and known["borrower.name"] == "石青禾",
            known)
    case.add("loan.party", role="小微企业主", name="石青禾", id_type="居民身份证",
             id_number="379999196005170018", phone="13900000002")
    known = prefilled_values(case.additions()["loan.contract"])
    w.check("or a party's record", known.get("borrower.phone") == "13900000002"
            and known.get("borrower.id_number") == "379999196005170018", known)
    w.check("which leaves the debt as it was", case.debt()["owed"]["total"] == OWED
            and len(case.debt()["liable"]) == len(people()) == 2, (case.debt(), people()))


def check_counter(w, case):
    case.add("loan.repayment", total="750", principal="750", transaction_no="457")
    w.check("a repayment at the counter needs no contract",
            case.debt()["owed"]["total"] == "107000.00", case.debt())
    case.push("loan.repayment", {"note_no": "JJ-2", "principal": "750.00", "interest": "0.00",
                                 "penalty": "0.00", "transaction_no": "20260457"})
    w.check("its booking under another number stops the sum", case.stop() == "unmatched_money")
    case.agree_no_change()
    case.add("waiver", principal="2000")
    w.check("a waiver stops the sum, and is a task", case.stop() == "waiver"
            and until(lambda: "sum_stopped" in case.tasks(w.yu)), case.debt())
    case.agree_no_change()
    w.check("until a reviewer answers", case.debt()["owed"]["total"] == "106250.00", case.debt())


def check_bookings(w, case):
    def book(number, principal, interest):
        case.push("loan.repayment", {"note_no": "JJ-3", "transaction_no": number, "penalty": "0.00",
                                     "principal": principal, "interest": interest})

    case.add("loan.repayment", total="250", principal="250", transaction_no="hx9")
    book("HX9", "200.00", "0.00")
    book("HX9", "0.00", "50.00")
    w.check("a typed number proves a match, whatever the note and the split",
            case.debt().get("owed", {}).get("total") == "106000.00", case.debt())
    case.add("loan.repayment", total="90", principal="90", occurred_at=today(-2))
    w.check("another sum is other money", not case.stop(), case.debt())
    book("HX10", "60.00", "0.00")
    book("HX11", "0.00", "30.00")
    w.check("a booking in parts stops the sum", case.stop() == "unmatched_money", case.debt())
    case.agree_no_change()


def check_sold_notes(w, case):
    for status, note in (("债权转让", "JJ-2"), ("债权转让", "JJ-3"), ("债权转回", "JJ-3")):
        case.push("loan.status", {"status": status, "note_no": note})
    w.check("one note's return leaves another sold", case.debt().get("is_sold"), case.debt())
    case.push("loan.status", {"status": "债权转回", "note_no": "jj 2"})
    w.check("until that returns too", not case.debt().get("is_sold"), case.debt())


def check_other_borrower(w, case):
    case.push("loan.party", {"role": "小微企业主", "name": "路秋实", "id_type": "居民身份证",
                             "id_number": "379999198001010016", "phone": "13900000003"})
    case.push("loan.repayment", {"note_no": "JJ-8", "principal": "5.00", "interest": "0.00",
                                 "penalty": "0.00"})
    note = prefilled_values(case.additions()["loan.repayment"])["note_no"]
    w.check("no form proposes another borrower's note", note == case.contract, note)
    case.add("loan.contract", amount="100000", rate="3.6", penalty_rate="5.4",
             repayment_method="利随本清", occurred_at=today(-900), **{
                 "borrower.kind": "小微企业主", "borrower.id_type": "居民身份证",
                 "borrower.id_number": "379999196005170018", "borrower.phone": "13900000002",
                 "term.start": today(-900), "term.end": today(-540)})
    loan = case.loan_page()["loan"]
    w.check("a contract without its drawdown does not make the loan undrawn",
            loan["state"] != "尚未放款" and "left" not in loan, loan)


def check_parties_and_status(w, case):
    def sued():
        return [one["name"] for one in case.debt()["liable"]]

    before = sued()
    case.add("loan.party", role="保证人", name="石望川", id_type="居民身份证",
             id_number="379999198001010016", phone="13900000001")
    w.check("a party's record describes the ledger's party", sued() == before, sued())
    case.add("loan.status", status="死亡", **{"party.name": "石望川"})
    w.check("a death needs no contract",
            "石望川已死亡" in str(w.yu.must_send(f"{case.path}/judged")))
    for status, flag in (("核销", "is_written_off"), ("债权转让", "is_sold")):
        asked = case.add("loan.status", status=status, buyer="示范资产公司")
        w.feng.must_send(f"{case.path}/days", {"act": "confirm", "record": asked["record"]})
        owed = case.loan_page()["loan"]["owed"]
        w.check(f"nor does {status}", owed.get(flag), owed)
    w.check("a sold debt gets no letter", "已转让" in write_letter(w, case, "demand"))


def check_orders(w, case):
    orders = {"principal": "100000", "interest": "5000", "penalty": "0", "compound": "0",
              "costs": "0", "fee": "0", "counted_until": today(-400), "day_base": "360"}
    answer = OfficerForm(w.yu, case.suit).send(orders | {"runs": "不再计息", "days": "10"})
    w.check("orders are entered without a claim to compare with", answer[0] == 200
            and "全部支持" not in str(w.yu.must_send(f"{case.path}/judged")["stages"])
            and case.debt()["owed"]["principal"] == "100000.00", answer)


def check_late_paper(w, case):
    """The entered orders have 100,000, and the judgment that is uploaded afterwards 20,000."""
    def paper(number):
        return make_court_pdf([
            "示范县人民法院", "民事判决书", number, "原告：示范银行。", "判决如下：",
            "被告石青禾于本判决生效后十日内归还原告本金20000元。", "如不服本判决，可以上诉。"])

    route = f"{case.path}/judged"
    refused = w.yu.send(route, {"act": "paper"}, proof=paper("（2025）示0101民初78号"))
    w.check("another case's judgment is refused", refused[0] == 400 and "案号" in str(refused),
            refused)
    w.check("and stops nothing", "stopped" not in case.debt(), case.debt())
    w.yu.must_send(route, {"act": "paper"}, proof=paper(NUMBER))
    form = OfficerForm(w.yu, case.suit)
    w.check("a stored paper stops the sum, and fills the form beside it", "stopped" in case.debt()
            and form.offered["principal"] == "20000.00"
            and "20000" in pdf_text(w.yu.must_send(form.page["paper"].removeprefix("/api/"))),
            form.page)


def check_released(w, case):
    """A release stored the entries, but no row."""
    w.chain.stop("bank")
    database = w.chain.databases["bank"]
    database.sql("DELETE FROM overview")
    database.sql("DELETE FROM suit WHERE reference = ?", case.suit)
    database.sql("UPDATE look_feed SET settings = 1")
    w.chain.start_all()
    w.sign_in()
    w.check("a stored suit keeps its reference and gets an officer",
            until(lambda: case.row().get("officer")) and case.row()["case_number"] == NUMBER)
    answer = w.feng.send("handovers", {"suits": [case.suit], "to": "xue（云汀分行）",
                                       "reason": "岗位调整"})
    w.check("who can be replaced", w.yu.must_send(case.path)["officer"] == "xue", answer)


def main():
    check = Checks()
    with Consortium() as chain:
        w = EmptyBank(chain, check)
        first, second, mistaken = (OldCase(w, f"TZ-2025-00{n}") for n in (11, 22, 33))
        check_page(w, first)
        first.win(FIRST_NUMBER)
        check_balance(w, first)
        check_application(w, first)
        check_payment(w, first)
        w.yu.must_send(f"{mistaken.path}/days", {
            "act": "take_back", "record": mistaken.filed["record"], "reason": "登记错了贷款"})
        check("a filing that is taken back ends its suit",
              w.yu.must_send(mistaken.path)["state"] == "dropped")
        second.win(NUMBER)
        check_released(w, second)
        check_orders(w, second)
        check_late_paper(w, second)
        ordinary = ImportedCase(w, "TZ-2025-0044")
        check_letters(w, ordinary)
        check_contract_form(w, ordinary)
        check_counter(w, ordinary)
        check_bookings(w, ordinary)
        check_sold_notes(w, ordinary)
        check_parties_and_status(w, ordinary)
        check_other_borrower(w, ImportedCase(w, "TZ-2025-0055"))
    check.finish()


if __name__ == "__main__":
    main()
