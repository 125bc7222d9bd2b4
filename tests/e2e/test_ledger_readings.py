#!/usr/bin/env python3
"""What a robot reads in the ledger is compared with an imported loan, and never changes its debt.
The test plays the robot, without a browser. All people are invented."""
import time
from datetime import date, timedelta
from types import SimpleNamespace

from support.bank.importing_bank import LOANS
from support.consortium import ROOT, Checks, Consortium
from support.robots.collecting_bank import HAS_ENGINE, CollectingBank, sheet_row
from support.waiting import settle, until

import cards
from old_loans import NUMBERS, address, scan, scans

check = Checks()
TODAY = date.today()
BOOKS_DAY, PAID_ON = TODAY - timedelta(5), TODAY - timedelta(2)
PAID, QUIET, ZERO, SOLD, TWO_NOTES = "XD-1", "XD-2", "XD-3", "XD-4", "XD-5"
GUARANTEED, GUARANTOR = "XD-6", "佟见微"
BORROWERS = {PAID: "岑望舒", QUIET: "晏清和", ZERO: "阮青川", SOLD: "蔺远山", TWO_NOTES: "闻竹君",
             GUARANTEED: "祝南枝"}
FLOWS = {"信贷台账": (ROOT / "flows/loan-ledger.yaml").read_text("utf-8"),
         "客户系统": (ROOT / "flows/customer.yaml").read_text("utf-8").replace("合同编号", "借款人")
         .replace("参数: [借款人]", "参数: [借款人, 证件号码]")}


def repayment(day, principal):
    return {"还款日期": str(day), "交易类型": "还款", "还本": principal, "还息": "0.00"}


def read(bank, contract, repayments=(), doubts=(), customers=(), download=None, guarantors=(),
         **values):
    """Returns the page of what was collected. bank.parameters gets those of each system's task.
    The search by name downloads the file at the path `download`."""
    loan = {"合同编号": contract, "借款人": BORROWERS[contract], "贷款余额": "95000.00",
            "欠息": "1779.27"} | values
    reading = {"title": "贷款详情", "at": int(time.time() * 1000), "picture": 0,
               "fields": [{"name": name, "value": value} for name, value in loan.items()],
               "doubts": [{"name": name, "row": 0} for name in doubts]}
    notes = [{"借据编号": "JJ77", "借据金额": "100000.00", "发放日": "2025-08-10"}]
    if contract == TWO_NOTES:
        notes.append(notes[0] | {"借据编号": "JJ78"})
    unknown = [{"name": name, "label": "余额", "text": loan[name],
                "rival": {"label": "本金余额", "text": "95,000.00"}} for name in doubts]
    results = {"own-0": {"values": {"合同": loan, "借据": notes, "还款": list(repayments),
                                    "担保": list(guarantors)},
                         "readings": [reading], "unknown": unknown},
               "own-1": {"values": {"客户": [{"档案": one, "地址": []} for one in customers]}}}

    def work():
        bank.parameters = {}
        while task := bank.worker.call("lease", browser="1", version="1").get("task"):
            bank.worker.lease, bank.parameters[task["flow"]] = task["lease"], task["parameters"]
            task["parameters"].pop("别件编号")
            if download and task["flow"] == "own-1":
                bank.worker.upload_file(task["id"], "download", download.name,
                                        download.read_bytes())
            bank.worker.call("end", task=task["id"], outcome="done", steps=[],
                             result={"readings": [], "unknown": []} | results[task["flow"]])
    return bank.collect(contract, work)


def conflicts(page):
    return {one["code"]: one["grade"] for one in page["conflicts"]}


def stops(findings):
    return [code for code, one in findings.items() if one["level"] == "停止"]


def add_record(bank, contract, what, **fields):
    """Returns the new record's number."""
    form = balance_form(bank, contract)
    return bank.officer.must_send(f"loans/{bank.loan_id(contract)}/events", {
        "act": "add", "what": what, "note_no": form["note_no"].get("known"), **fields})["record"]


def add_reviewed_record(bank, contract, what, **fields):
    record = add_record(bank, contract, what, **fields)
    bank.reviewer.must_send(f"suits/{bank.loan_id(contract)}/days",
                            {"act": "confirm", "record": record})


def balance_form(bank, contract):
    page = bank.officer.must_send(f"loans/{bank.loan_id(contract)}/records")
    [form] = [one for one in page["additions"] if one["key"] == "loan.balance"]
    return {field["key"]: field for field in form["fields"]}


def claimed(bank):
    return bank.officer.must_send(f"suits/{bank.drafted['reference']}")["total"]


def check_lower_principal(bank):
    page = read(bank, PAID, 贷款余额="65000.00")
    check("a lower principal stops the draft, and both figures are named",
          conflicts(page) == {"conflict_balance": "stop"}
          and stops(bank.findings(PAID)) == ["conflict_balance"]
          and all(sum_ in page["conflicts"][0]["reason"] for sum_ in ("95000.00", "65000.00")),
          page)
    check("a reason lifts the stop, and the reading has changed no debt",
          not stops(bank.findings(PAID, conflict_balance="台账读数有误"))
          and claimed(bank) == "96779.27", bank.drafted)
    page = read(bank, PAID, [repayment(PAID_ON, "30000.00")], 贷款余额="65000.00")
    check("a repayment without a note belongs to the loan",
          "conflict_repayment" in conflicts(page), page)
    form = balance_form(bank, PAID)
    check("the form proposes principal and day, and leaves the interest to the officer",
          (form["balance"]["known"], form["occurred_at"]["known"]) == ("65000.00", str(TODAY))
          and not form["balance.interest"].get("known")
          and "1779.27" in str(form["balance.interest"]),
          form)
    add_reviewed_record(bank, PAID, "loan.balance", occurred_at=str(TODAY), balance="65000.00",
                        interest_complete="是", **{"balance.interest": "1800.00"})
    check("the entered balance settles both conflicts, and is claimed",
          not stops(bank.findings(PAID)) and claimed(bank) == "66800.00", bank.drafted)
    check("and nothing is proposed any more", not balance_form(bank, PAID)["balance"].get("known"))


def check_agreement(bank):
    page = read(bank, QUIET, [repayment(BOOKS_DAY, "5000.00")], 贷款余额="94999.00")
    check("the only notes match, earlier repayments are in the books, and a yuan is no difference",
          not conflicts(page) and {"本金余额", "借据金额"} <= set(page["compared"])
          and not {"还款", "电话"} & set(page["compared"]), page)
    page = read(bank, QUIET, doubts=["贷款余额"], 贷款余额="12.00")
    check("never says 「已比对的」: a doubtful value, which is shown with both labels",
          not conflicts(page) and "本金余额" not in page["compared"]
          and "“本金余额”为 95,000.00" in str(page["unknown"]), page)
    page = read(bank, QUIET, [repayment(PAID_ON, "")], 贷款余额="")
    check("nor is an amount that could not be read called compared",
          not {"本金余额", "还款"} & set(page["compared"]), page)
    page = read(bank, QUIET, 贷款余额="96000.00", 逾期日期="2026-03-10")
    check("a higher principal and an earlier default are reminders", conflicts(page).keys()
          == {"conflict_balance", "conflict_default_day"} and not stops(bank.findings(QUIET)), page)
    add_record(bank, QUIET, "loan.repayment", occurred_at=str(PAID_ON), total="3000.00",
               split="按账面", principal="3000.00")
    settle()
    check("a known payment explains a higher one", not conflicts(read(bank, QUIET)))
    page = read(bank, QUIET, [repayment(PAID_ON, "3000.00")], 贷款余额="92000.00")
    check("and agrees once the ledger has booked it",
          not conflicts(page) and {"本金余额", "还款"} <= set(page["compared"]), page)


def check_two_notes(bank):
    def enter_balance(note, principal):
        add_reviewed_record(bank, TWO_NOTES, "loan.balance", note_no=note, occurred_at=str(TODAY),
                            balance=principal, interest_complete="是",
                            **{"balance.interest": "1800.00"})

    page = read(bank, TWO_NOTES, 贷款余额="160000.00")
    check("the principal of two notes is compared as a whole, and proposed for neither",
          conflicts(page) == {"conflict_balance": "stop"}
          and not balance_form(bank, TWO_NOTES)["balance"].get("known"), page)
    enter_balance("JJ77", "95000.00")
    check("a balance of one note does not explain what was repaid on the other",
          stops(bank.findings(TWO_NOTES)) == ["conflict_balance"], bank.drafted)
    enter_balance("JJ78", "65000.00")
    check("the other's does", not stops(bank.findings(TWO_NOTES)), bank.drafted)


def check_complaint(bank):
    """The sheet has neither telephone numbers nor the day of default."""
    def complaint():
        assert not stops(bank.findings(GUARANTEED)), bank.drafted
        return str(bank.officer.must_send(f"suits/{bank.drafted['reference']}/papers"))

    def read_with(phone, number, **values):
        guarantor = {"担保人姓名": GUARANTOR, "电话": "15406020012"} | number
        return read(bank, GUARANTEED, 证件号码=NUMBERS[BORROWERS[GUARANTEED]], 电话=phone,
                    guarantors=[guarantor], **values)

    page = read_with("154****0011", {})
    check("a masked number, or one on a card without an identity number, is not used",
          "154****0011" not in (text := complaint()) and "15406020012" not in text
          and not conflicts(page), page)
    page = read_with("15406020011", {"证件号码": NUMBERS[GUARANTOR]}, 逾期日期="2026-03-10")
    text = complaint()
    check("the ledger's numbers reach the complaint",
          all(f"联系电话：1540602001{n}" in text for n in (1, 2)), text)
    check("the day of default is only offered",
          conflicts(page) == {"conflict_default_day": "notice"}
          and "2026-03-10" in page["conflicts"][0]["reason"] and "2026年3月10日" not in text, page)
    check("by a button on the suit's page", "add=loan.balance" in str(bank.officer.must_send(
        f"suits/{bank.loan_id(GUARANTEED)}")["now"]))
    offered = {key: field["known"] for key, field in balance_form(bank, GUARANTEED).items()
               if key in ("occurred_at", "balance", "overdue_since")}
    add_reviewed_record(bank, GUARANTEED, "loan.balance", interest_complete="是", **offered,
                        **{"balance.interest": "1800.00"})
    check("once taken, it is in the complaint, and the reminder ends",
          "2026年3月10日" in complaint() and "conflict_default_day" not in str(bank.drafted),
          bank.drafted)


def check_zero(bank):
    for contract in (ZERO, SOLD):
        page = read(bank, contract, 贷款余额="0.00")
    check("a zero asks for its cause", conflicts(page) == {"conflict_zero": "stop"}, page)
    check("whose answers are offered", all(words in str(bank.officer.must_send(
        f"suits/{bank.loan_id(ZERO)}")) for words in ("已还清：", "已核销或转让：")))
    add_reviewed_record(bank, ZERO, "loan.status", status="核销", occurred_at=str(PAID_ON))
    check("a written-off loan is still sued for",
          not stops(bank.findings(ZERO)) and claimed(bank) == "96779.27", bank.drafted)


def check_search_by_name(bank):
    name = BORROWERS[SOLD]
    page = read(bank, SOLD, customers=[
        {"客户名称": name, "证件号码": NUMBERS[name], "电话": "15406020001"},
        {"客户名称": name, "证件号码": NUMBERS["佟见微"], "电话": "15406020002"}])
    check("only a flow that asks for them gets the borrower's name and number", bank.parameters == {
        "own-0": {"合同编号": SOLD},
        "own-1": {"合同编号": SOLD, "借款人": name, "证件号码": NUMBERS[name]}}, bank.parameters)
    check("what it finds of the borrower counts", "15406020001" in str(page["facts"]), page)
    page = read(bank, SOLD, customers=[{"客户名称": name, "证件号码": NUMBERS["佟见微"]}])
    check("a namesake is left out, and contradicts nothing",
          not conflicts(page) and "按借款人查到的内容" in str(page["unknown"]), page)


def check_download_by_name(bank):
    name, card = BORROWERS[SOLD], bank.chain.folder / "身份证背面.jpg"
    cards.draw_id_back(card, SimpleNamespace(name=name, birth=date(1978, 6, 12),
                                             id_number=NUMBERS["佟见微"]))
    read(bank, SOLD, customers=[{"客户名称": name, "证件号码": NUMBERS["佟见微"]}], download=card)
    [paper] = until(lambda: bank.officer.must_send("recognitions"), seconds=200,
                    is_so=lambda got: got["reading"] == 0 and got["recognitions"])["recognitions"]
    check("a paper without a number may be a namesake's, and waits for a person",
          paper["state"] == "open" and "同名" in str(paper), paper)


def main():
    with Consortium() as chain:
        bank = CollectingBank(chain, FLOWS)
        sheets = {LOANS: [sheet_row(contract, BORROWERS[contract], BOOKS_DAY)
                          for contract in (PAID, ZERO, SOLD)]}
        # Only of a loan that is repaid at once do the books imply the day of default.
        sheets[LOANS].append(sheet_row(QUIET, BORROWERS[QUIET], BOOKS_DAY, 偿还方式="利随本清"))
        sheets[LOANS] += [sheet_row(TWO_NOTES, BORROWERS[TWO_NOTES], BOOKS_DAY, 借据号=note,
                                    授信额度="200000", 结欠本金=principal, 表内外挂账=interest)
                          for note, principal, interest in (("JJ77", "95000.00", "1779.27"),
                                                            ("JJ78", "90000.00", "1700.00"))]
        sheets[LOANS].append(sheet_row(
            GUARANTEED, BORROWERS[GUARANTEED], BOOKS_DAY, 主担保方式="保证", 担保人=GUARANTOR,
            担保人证件号=NUMBERS[GUARANTOR], 担保人住址=address(GUARANTOR), 保证类型="连带",
            保证期限="3年", 保证合同签订日="2025-08-10"))
        card = {f"{NUMBERS[GUARANTOR]}.pdf": scan("居民身份证", GUARANTOR)}
        bank.approve(bank.upload(sheets, scans(sheets) | card)[0])
        check_complaint(bank)
        check_lower_principal(bank)
        check_agreement(bank)
        check_two_notes(bank)
        check_zero(bank)
        check_search_by_name(bank)
        if HAS_ENGINE:
            check_download_by_name(bank)
    check.finish()


if __name__ == "__main__":
    main()
