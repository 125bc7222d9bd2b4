#!/usr/bin/env python3
"""A bank has one sheet of balances and no history. It lists its loans, writes to their borrowers,
sues, and follows the suits through newer balances. All people are invented."""
import io
import json
import subprocess
import zipfile
from datetime import date, timedelta
from decimal import Decimal

from support.bank.case_commands import PASSWORDS
from support.bank.importing_bank import LOANS, ImportingBank
from support.bank.staff_forms import progress_entry, repayment
from support.consortium import PROGRAM, Checks, Consortium
from support.evidence_client import Api
from support.suits import motions
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import is_listening, settle, until
from support.year.simulation import set_simulated_date

from old_loans import NUMBERS, address, old_loans, scan, scans

check = Checks()
SCAN = scan("凭证")
CHOICE = "按账面余额起诉"


def day(ago):
    return date.today() - timedelta(ago)


def written(on):
    return f"{on.year}年{on.month}月{on.day}日"


def row(contract, borrower, **cells):
    """The books of twenty days ago, for a loan that fell due 280 days ago."""
    return old_loans(date.today())[LOANS][0] | {
        "协议号": contract, "借据号": f"J-{contract}", "用信主体": borrower,
        "证件号": NUMBERS[borrower], "联系地址": address(borrower), "签约日": str(day(645)),
        "起息日": str(day(645)), "额度起始日": str(day(645)), "止息日": str(day(280)),
        "额度到期日": str(day(280)), "数据日期": str(day(20)), "结欠本金": "150000.00",
        "表内外挂账": "0", "欠罚息": "7875.00", "欠息是否完整": "是", "逾期天数": "",
        "核销日": ""} | cells


AMENDED, JUDGED, PUSHED, RUNNING, TYPO, ACCRUED, PUNCTUAL, CLEARED = (
    f"XD-80{n}" for n in range(8))
UNMATURED = {"投放（万元）": "50", "授信额度": "500000", "偿还方式": "等额本息", "扣息日": "",
           "止息日": str(day(-3000)), "额度到期日": str(day(-3000)), "结欠本金": "441806.52",
           "表内外挂账": "7690.11", "欠罚息": "", "欠息是否完整": ""}
ROWS = {one["协议号"]: one for one in (
    row(AMENDED, "岑望舒"), row(PUSHED, "晏清和"),
    row(JUDGED, "闻竹君", 表内外挂账="7875.00", 欠罚息=""),
    row(RUNNING, "邵听澜", **UNMATURED), row(TYPO, "阮青川", 结欠本金="1500000.00"),
    row(ACCRUED, "蔺远山", **UNMATURED | {"表内外挂账": "900"}),
    row(PUNCTUAL, "祝南枝", **UNMATURED | {"表内外挂账": "900", "逾期天数": "0"}),
    row(CLEARED, "佟见微", 结欠本金="0", 欠罚息="0", 核销日=str(day(30))))}


class Loan:
    def __init__(self, bank, contract):
        self.bank, self.contract, self.id = bank, contract, bank.loan_id(contract)
        self.ask, self.reference = bank.officer.must_send, None

    def listed(self):
        return next((one for one in self.ask("suits")["loans"] if one["id"] == self.id), {})

    def draft(self, **decisions):
        said = until(lambda: self.ask(f"suits/{self.id}/draft", {"decisions": decisions}),
                     lambda said: "unpublished" not in str(said) and said["outcome"] != "waiting")
        self.reference = said.get("reference", self.reference)
        return said

    def stops(self, **decisions):
        said = self.draft(**decisions)
        codes = [one["code"] for one in said["findings"] if one["level"] == "停止"]
        assert codes or said["outcome"] == "drafted", said
        return codes

    def page(self):
        return self.ask(f"suits/{self.reference}")

    def paper(self, kind):
        suit = json.dumps(self.bank.ask("yu", "show", self.reference)[1]["suit"])
        return "".join(subprocess.run([PROGRAM, "papers", kind], input=suit, text=True,
                                      capture_output=True, check=True).stdout.split())

    def letter(self):
        [one] = self.ask("notices/write", {"loans": [self.id], "kind": "demand"})["letters"]
        return json.dumps(self.ask(f"notices/{one['number']}"), ensure_ascii=False)

    def import_balance(self, ago, principal, interest):
        column = "欠罚息" if ROWS[self.contract]["欠罚息"] else "表内外挂账"
        self.bank.approve(self.bank.upload({LOANS: [ROWS[self.contract] | {
            "数据日期": str(day(ago)), "结欠本金": principal, column: interest}]})[0])

    def push(self, number, kind, **fields):
        status, _, answer = Api(self.bank.chain).post({
            "event_number": number, "source": "demo", "kind": kind, "matter": self.contract,
            "fields": {"contract_no": self.contract, "note_no": f"J-{self.contract}", **fields}})
        assert status < 300, answer

    def enter(self, event, **more):
        self.ask(f"suits/{self.reference}/days", progress_entry({
            "event": event, "on": str(day(0)), "suit": self.reference, **more}),
            proof=SCAN)

    def hand_in(self):
        assert (said := self.bank.ask("feng", "approve", self.reference, "--confirm"))[0] == 0, said
        self.enter("filed")
        self.enter("accepted", case_no=f"（{day(0).year}）示0101民初{self.contract[-3:]}号")

    def button_to_redraft(self):
        return next((act for act in self.page()["now"]["acts"]
                     if act["name"] == "重新起草"), None)

    def has_task_of_change(self):
        settle()
        return "起草变更诉讼请求申请书" in str(self.page().get("now"))


def has_all(what, text, *words, without=()):
    wrong = [one for one in words if one not in text] + [one for one in without if one in text]
    check(what, not wrong, (wrong, text))


def import_sheet(bank):
    sheets = {LOANS: list(ROWS.values())}
    _, items = bank.upload({LOANS: [ROWS[AMENDED] | {"逾期天数": "2000"}]})
    check("more overdue days than the loan has are refused",
          "早于放款日" in str(items[AMENDED]["faults"]), items)
    one, items = bank.upload(sheets, scans(sheets))
    check("the preview says where the debt starts",
          "账面余额起算" in str(items[AMENDED]["notices"]) and not items[AMENDED]["stops"], items)
    bank.approve(one)
    return {contract: Loan(bank, contract) for contract in ROWS}


def check_list(loans):
    due = until(loans[AMENDED].listed)
    check("a loan is listed with today's debt and a deadline",
          (due["total"], due["books_on"]) == ("158730.00", str(day(20))) and "expiry" in due, due)
    running = until(loans[RUNNING].listed)
    check("a running loan's debt is an estimate, and its first overdue day is not invented",
          running["is_estimate"] and running["may_declare_due"] and "overdue_since" not in running,
          running)
    marked = {contract: [row["code"] for row in loan.ask(f"suits/{loan.id}/days")["rows"]
                         if row.get("is_earliest")]
              for contract, loan in loans.items() if contract in (RUNNING, AMENDED)}
    check("so a deadline that runs from it is marked as the earliest possible",
          "call" in marked[RUNNING] and marked[AMENDED] == [], marked)
    check("a loan with a wrong principal is listed too",
          until(loans[TYPO].listed)["result"] == "stop")
    check("no reason lifts its stop", "books_over" in loans[TYPO].stops(books_over="无误"))
    check("one period's interest declares nothing due",
          loans[ACCRUED].stops(not_due="宣布") == ["books_accrued"])
    check("nor is it listed if nothing is overdue", not loans[PUNCTUAL].listed())
    check("a balance after the write-off is no repayment",
          "balance_written_off" in loans[CLEARED].stops())


def check_letter_and_phone(bank, loan, running):
    has_all("a letter calculates on from the balance", loan.letter(),
            "150,000.00", "账面", written(day(20)))
    has_all("and gives no figure for a part that is unknown", running.letter(),
            "含尚未到期的部分", without=["元尚未到期"])
    phone = DefendantPhone(bank, bank.port, ROWS[loan.contract]["证件号"])
    page = until(lambda: phone.ask("home")["loans"]) and phone.ask(f"loans/{loan.id}")
    check("so does the phone", page["books"]["on"] == str(day(20))
          and page["owed"]["today"]["total"] == "158730.00", page)


def check_papers(bank, due, running):
    check("the books need no reason", not due.stops())
    has_all("the complaint has the books' figures", due.paper("complaint"), "157,875.00",
            written(day(20)), written(day(19)), "10.8%", "现执行", without=["另行主张"])
    has_all("the exhibit is the statement of the debt", due.paper("evidence"), "欠款明细",
            without=["利息计算表"])
    has_all("repaid principal is known, and repaid interest is not", due.paper("elements"),
            "50,000.00", "以还款记录为准")
    shown = bank.reviewer.must_send(f"reviews/{due.reference}")["page"]["findings"]
    check("the reviewer reads one line", [one["grade"] for one in shown if "账面" in one["reason"]]
          == ["fixed"], shown)
    check("a running loan is declared due", not running.stops(not_due="宣布"))
    has_all("its complaint reserves what the books may omit", running.paper("complaint"),
            "449,496.63", "提前到期", "另行主张", without=["利息（含罚息、复利）"])
    has_all("it gives no figure for the principal that is not yet due", running.paper("complaint"),
            "其中尚未到期的部分", "宣布尚未到期的借款提前到期", "以本金441,806.52元为基数")


def check_pushed_loan(loan):
    one = ROWS[loan.contract]
    loan.push("D1", "loan.drawdown", occurred_on=one["起息日"], amount="200000.00", rate="7.2",
              **{"term.end": one["止息日"], "payee.account": "6200991111222233334"})
    listed = until(loan.listed, lambda found: "offers_books" in found)
    check("a source system's note is stopped, and the books are offered",
          listed["offers_books"] == "due" and "balance" in loan.stops(), listed)
    check("a reason for more principal gets the books", not loan.stops(balance="记录无误")
          and loan.page()["total"] == "157875.00")
    check("so does the choice", not loan.stops(balance=CHOICE)
          and loan.page()["total"] == "157875.00")
    loan.push("R1", "loan.repayment", occurred_on=str(day(16)), principal="1000.00",
              interest="0.00", penalty="0.00")
    again = until(loan.button_to_redraft)
    check("the choice lasts, and the complaint counts through a later repayment with its split",
          not loan.stops(**again["with"]["decisions"]) and loan.page()["total"] == "157054.70",
          loan.page()["total"])


def check_typed_balance(bank, loan):
    form = {"act": "add", "what": "loan.balance", "note_no": f"J-{loan.contract}",
            "occurred_at": str(day(2)), "balance": "430,000", "balance.interest": "9000",
            "balance.penalty": "0", "interest_complete": "是"}
    route = f"loans/{loan.id}/events"
    check("a future day is refused",
          "余额日" in bank.officer.send(route, form | {"occurred_at": str(day(-1))})[1]["detail"])
    record = loan.ask(route, form)["record"]
    decision = f"suits/{loan.id}/days", {"act": "confirm", "record": record}
    check("a typed balance waits for a second person", bank.officer.send(*decision)[0] == 403
          and len(bank.records(loan.contract, "loan.balance")) == 1)
    bank.reviewer.must_send(*decision)
    check("and then outdates the draft", until(loan.button_to_redraft))
    check("the new draft starts from it",
          not loan.stops(not_due="宣布") and loan.page()["total"] == "439000.00", loan.page())


def check_filing(bank, loan):
    def checklist():
        assert bank.ask("feng", "approve", loan.reference, "--confirm")[0] == 0
        package = loan.ask(f"suits/{loan.reference}/package", {"file_mb": 20})
        with zipfile.ZipFile(io.BytesIO(package)) as z:
            return "".join(pdf_text(z.read(name)) for name in z.namelist() if "清单" in name)

    check("the checklist asks for the core system's statement", "核心系统的还款明细" in checklist())
    one, _ = bank.upload(files={f"{loan.contract}{name}.pdf": scan(name)
                                for name in ("还款明细", "借据", "股东会决议")})
    one.scan_choices = [{"name": "股东会决议", "paper": "其他材料"}]
    one.preview()
    bank.approve(one)
    phone = DefendantPhone(bank, bank.port, ROWS[loan.contract]["证件号"])
    seen = {row["id"] for row in phone.ask(f"loans/{loan.id}/records")["records"]}
    hidden = [row["says"] for row in bank.records(loan.contract, "loan.paper")
              if row["id"] not in seen]
    check("the borrower sees his scans, except the further paper",
          len(hidden) == 1 and "其他材料" in hidden[0], hidden)
    assert not loan.stops(not_due="宣布")
    check("and a scan supplies it",
          "核心系统的还款明细" not in checklist() and "还款明细" in loan.paper("evidence"))
    until(lambda: bank.ask("yu", "file", loan.reference), lambda answer: answer[0] == 0)
    page = until(lambda: bank.clerk.send(f"filings/ccb.sd/{loan.reference}")[1],
                 lambda page: page.get("records", {}).get("result") in ("whole", "withheld"))
    check("the court finds no other sum",
          "differs" not in {one["result"] for one in page["checks"]}, page["checks"])
    has_all("it gets the further paper, and the note's scan alone", str(page), "股东会决议",
            "借据及放款凭证", without=["借据及放款记录"])


def check_newer_balances(bank, loan):
    loan.hand_in()
    loan.import_balance(15, "150000.00", "8100.00")
    check("a balance that has only grown raises no task", not loan.has_task_of_change())
    loan.import_balance(10, "140000.00", "0")
    check("unexplained money raises the task of a repayment", until(loan.has_task_of_change))
    motion = motions.approve(bank.officer, bank.reviewer,
                             motions.draft(bank.officer, loan.reference, "amendment"))
    text = "".join(pdf_text(loan.ask(f"{motions.motion_api_path(motion)}/papers/1")).split())
    has_all("the amendment claims the newer balance", text, "157,875.00", "140,000.00",
            without=["利息计算表"])
    motions.act(bank.officer, motion, "counter", on=str(day(0)), proof=SCAN)
    check("and ends the task", until(lambda: not loan.has_task_of_change()))
    loan.import_balance(5, "160000.00", "300.00")
    until(loan.has_task_of_change)
    motion = motions.draft(bank.officer, loan.reference, "amendment")
    text = "".join(pdf_text(loan.ask(f"{motions.motion_api_path(motion)}/papers/1")).split())
    has_all("a higher balance is a correction", text, "160,300.00", "更正", without=["归还了"])


def check_earlier_repayment(bank, loan):
    """The loan's first balance is twenty days old, and others have followed."""
    def enter(act, ago, **more):
        return bank.officer.send(f"loans/{loan.id}/events", repayment(
            f"J-{loan.contract}", day(ago), "20000", act=act) | more)[1]

    def owed():
        settle()
        return loan.page()["owed"]["total"]

    said = enter("preview", 19)
    check("a repayment between two balances is not called included",
          "抵充" in said["says"] and "balance_record" not in said, said)
    for said in (enter("preview", 15), enter("preview", 16)):
        check("nor is one of a later balance's own day, or of the day before",
              "照常扣减" in said.get("says", "") and "balance_record" not in said, said)
    check("a typed split must still add up",
          "不符" in enter("preview", 20, split="按账面", principal="1")["detail"])
    before, said = owed(), enter("add", 20)
    has_all("one up to the first balance's day is", said["says"], written(day(20)), "视为已计入",
            "更正账面余额", without=["抵充", "罚息"])
    first = bank.records(loan.contract, "loan.balance")[0]
    check("it changes no debt, and that balance is offered for correction",
          owed() == before and said["balance_record"] == first["id"] and said["needs_review"], said)
    loan.ask(f"suits/{loan.reference}/judged",
             {"act": "receipt", "on": str(day(0)), "amount": "600", "payer": "岑望舒"})
    enter("add", 2, total="400")
    enter("add", 3, total="500")
    check("repayments that are entered out of order do not pay the same interest",
          Decimal(owed()) <= Decimal(before) - 1500, (before, owed()))


def check_judged_debt(bank, loan):
    def owed():
        settle()
        return loan.ask(route)["debt"]

    assert not loan.stops()
    has_all("complete interest in one sum is called so", loan.paper("complaint"),
            "利息（含罚息、复利）7,875.00元")
    route = f"suits/{loan.reference}/judged"
    loan.hand_in()
    loan.enter("decided", days="0")
    OfficerForm(loan.bank.officer, loan.reference).submit(is_stated=True)
    loan.enter("effective", until=str(day(0)))
    debt = owed()
    check("a judgment in full runs on from the books", debt["given"]["total"] == "157875.00"
          and Decimal(debt["owed"]["total"]) == Decimal("158730.00"), debt)
    loan.import_balance(0, "147000.00", "8775.00")
    check("a balance with unexplained money stops the sum",
          until(lambda: "账面余额减少" in str(owed().get("stopped"))))
    loan.push("R2", "loan.repayment", occurred_on=str(day(0)), principal="3000.00",
              interest="0.00", penalty="0.00")
    check("until the payment is entered", until(lambda: "stopped" not in owed()))


def check_enforcement(bank, loan):
    bank.chain.stop_all()
    set_simulated_date(day(-20))
    bank.chain.start_all()
    until(lambda: is_listening(bank.port))
    officer = motions.BankStaffClient(bank.port, "yu", PASSWORDS["yu"])
    motion = motions.draft(officer, loan.reference, "enforcement")
    owed = Decimal(officer.must_send(f"suits/{loan.reference}/judged")["debt"]["owed"]["total"])
    text = pdf_text(officer.must_send(f"{motions.motion_api_path(motion)}/papers/1"))
    has_all("the application for enforcement asks for the judged debt", "".join(text.split()),
            f"{owed:,}", "3,000.00")


def main():
    with Consortium() as chain:
        bank = ImportingBank(chain)
        loans = import_sheet(bank)
        check_list(loans)
        check_letter_and_phone(bank, loans[AMENDED], loans[RUNNING])
        check_papers(bank, loans[AMENDED], loans[RUNNING])
        check_pushed_loan(loans[PUSHED])
        check_typed_balance(bank, loans[RUNNING])
        check_filing(bank, loans[RUNNING])
        check_newer_balances(bank, loans[AMENDED])
        check_earlier_repayment(bank, loans[AMENDED])
        check_judged_debt(bank, loans[JUDGED])
        check_enforcement(bank, loans[JUDGED])
    check.finish()


if __name__ == "__main__":
    main()
