#!/usr/bin/env python3
"""The entries of an ordinary day work on imported cases, and the list of cases follows them. All
people are invented."""
from datetime import date
from decimal import Decimal

from support.bank.ledger_bank import ENFORCED, JUDGED, PENDING, LedgerBank, case
from support.bank.sheet_import import SheetImport
from support.bank.staff_forms import progress_entry, repayment
from support.consortium import ROOT, Checks, Consortium
from support.evidence_client import Api
from support.suits.operative_forms import OfficerForm, answer_deduction
from support.waiting import settle
from support.year.simulation import set_simulated_date

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import NUMBERS, address, as_workbook, scan
from parties import OWNER

check = Checks()
TODAY = date(2026, 12, 30)
LOAN = {"合同编号": "HT-1", "借据编号": "JJ-1", "借款人": "岑望舒",
        "借款人证件号码": NUMBERS["岑望舒"], "经办支行": "青棠支行", "合同签订日": "2025-06-09",
        "放款金额": "100000", "合同金额": "100000", "合同起始日": "2025-06-10",
        "合同到期日": "2026-06-10", "放款日": "2025-06-10", "到期日": "2026-06-10",
        "年利率": "3.6%", "罚息上浮幅度": "50%", "还款方式": "利随本清", "是否计收复利": "不计收",
        "余额基准日": "2026-09-30", "本金余额": "100000", "欠息": "3650", "欠罚息": "1695"}


def owed(bank, suit):
    """The page and the list count from different histories, and must agree."""
    page, row = bank.officer.must_send(f"suits/{suit}")["owed"], bank.listed(suit)["owed"]
    sums = [one.get("total") or one.get("stopped", {}).get("cause") for one in (page, row)]
    return sums[0] if sums[0] == sums[1] else sums


def receive(bank, suit, payer, amount, on="2026-12-10", **more):
    return bank.officer.send(f"suits/{suit}/judged", {
        "act": "receipt", "on": on, "amount": amount, "payer": payer} | more)


def check_receipts(bank):
    pending, enforced = bank.import_cases(
        case(1, PENDING), case(2, ENFORCED, 保证人="闻竹君", 保证方式="连带", 累计收回="30000"))
    form = bank.officer.must_send(f"suits/{enforced}/judged").get("receipt", {"fields": []})
    asked = [one for one in form["fields"] if not one.get("optional")]
    check("a receipt needs a day, a sum and its payer",
          [one["key"] for one in asked] == ["on", "amount", "payer"]
          and asked[2]["choices"] == ["法院划转", "石青禾", "闻竹君"], form)
    said = receive(bank, pending, "石青禾", "2,000")
    check("a repayment lowers a pending case's balance", owed(bank, pending) == "101000.00", said)
    check("the same one is not entered twice", receive(bank, pending, "石青禾", "2000")[0] == 409)
    receive(bank, enforced, "法院划转", "5000")
    receive(bank, enforced, "闻竹君", "700", on="2026-12-11")
    stages = bank.officer.must_send(f"suits/{enforced}/judged")["stages"]
    items = next(stage["items"] for stage in stages if stage["key"] == "money")
    check("a court's money and a guarantor's are told apart", owed(bank, enforced) == "97300.00"
          and [one["says"] for one in items]
          == ["闻竹君，还款（从余额中扣除）", "法院执行款（从余额中扣除）"], items)
    for payer, amount, on in (("路人", "1", "2026-12-10"), ("石青禾", "0", "2026-12-10"),
                              ("石青禾", "1", "2026-12-31"), ("石青禾", "1", "2023-12-31")):
        check(f"{amount} from {payer} on {on} is refused",
              receive(bank, enforced, payer, amount, on)[0] == 400)
    check("a reviewer adds no repayment", bank.reviewer.send(f"suits/{pending}/judged", {
        "act": "receipt", "on": "2026-12-12", "amount": "1", "payer": "石青禾"})[0] == 403)
    loan = bank.officer.must_send(f"suits/{pending}")["id"]
    for n, split in enumerate(("按合同顺序", "按账面"), 1):
        said = bank.officer.send(f"loans/{loan}/events",
                                 repayment("AJ-1", f"2026-12-2{n}", f"{n}00", split=split))
        check(f"the loan's own form takes a mere sum {split}", said[0] == 200, said)
    check("a sum above the debt is pointed out", owed(bank, pending) == "100700.00"
          and "多于" in str(receive(bank, pending, "石青禾", "200000", on="2026-12-28")))
    rows = [bank.listed(suit) for suit in (pending, enforced)]
    check("the list has the money, and an unknown total is not zero",
          [(row.get("recovered"), row.get("recovered_since")) for row in rows]
          == [(None, "202300.00"), ("35700.00", None)], rows)
    check("and the newest payment", rows[1].get("last_progress")
          == {"on": "2026-12-11", "what": "收到还款"}, rows)


def check_equal_receipts(bank):
    typed, booked, other = bank.import_cases(*(case(n, ENFORCED) for n in (51, 52, 53)))
    receive(bank, typed, "石青禾", "5000", voucher_no="HX1")
    said = receive(bank, typed, "法院划转", "5000", on="2026-12-12")
    check("a court's transfer after a debtor's equal payment is other money",
          owed(bank, typed) == "93000.00", (said, owed(bank, typed)))
    check("unless it has the same number",
          receive(bank, typed, "法院划转", "5000", on="2026-12-14", voucher_no="HX1")[0] == 409)
    for suit, contract, answer, left in ((booked, "AJ-52", "同一笔", "98000.00"),
                                         (other, "AJ-53", "另一笔", "93000.00")):
        bank.officer.must_send(f"loans/{bank.officer.must_send(f'suits/{suit}')['id']}/events",
                               repayment(contract, "2026-12-10", "5000"))
        said = receive(bank, suit, "法院划转", "5000", on="2026-12-12")
        check("the officer is asked about a repayment of nobody", said[0] == 409, said)
        said = receive(bank, suit, "法院划转", "5000", on="2026-12-12", equal_repayment=answer)
        check(f"and the debt follows {answer}", owed(bank, suit) == left, (said, owed(bank, suit)))


def check_doubled_receipts(bank):
    moved, repaid, direct, reported = bank.import_cases(*(case(n, ENFORCED) for n in range(61, 65)))
    for suit, payer in ((moved, "法院划转"), (repaid, "石青禾")):
        receive(bank, suit, payer, "5000", voucher_no="HX7")
        said = receive(bank, suit, payer, "5000", on="2026-12-11", voucher_no="HX7")
        check(f"{payer} pays no number and sum again on another day",
              said[0] == 409 and owed(bank, suit) == "98000.00", (said, owed(bank, suit)))
    loan = f"loans/{bank.officer.must_send(f'suits/{direct}')['id']}"
    bank.officer.must_send(f"{loan}/events", repayment("AJ-63", "2026-12-10", "5000"))
    [paid] = [one["id"] for one in bank.officer.must_send(f"{loan}/records")["records"]
              if one["kind"] == "loan.repayment"]
    bank.officer.must_send(f"{loan}/events", {
        "act": "correct", "record": paid, "field": "channel", "value": "手机银行",
        "reason": "对照凭证"})
    said = receive(bank, direct, "法院划转", "5000", on="2026-12-12")
    check("nobody is asked about money that came by phone, which never counts as the court's",
          said[0] == 200 and owed(bank, direct) == "93000.00", (said, owed(bank, direct)))
    status, _, answer = Api(bank.chain).post({
        "event_number": "R64", "source": "demo", "kind": "loan.repayment", "matter": "AJ-64",
        "fields": {"contract_no": "AJ-64", "note_no": "AJ-64", "occurred_on": "2026-12-10",
                   "principal": "5000.00", "interest": "0.00", "penalty": "0.00"}})
    assert status < 300, answer
    settle()
    said = receive(bank, reported, "法院划转", "5000", on="2026-12-12")
    check("the officer is told that a reported repayment counts as the same money",
          "按同一笔计算" in str(said) and owed(bank, reported) == "98000.00",
          (said, owed(bank, reported)))


def check_later_totals(bank):
    def cash(suit):
        row, page = bank.listed(suit), bank.officer.must_send(f"suits/{suit}")
        return row.get("recovered"), row.get("recovered_since"), "lacks_later_cash" in page

    rows = [case(n, ENFORCED, 累计收回="1000") for n in (71, 72, 73)]
    blank, same, _ = suits = bank.import_cases(*rows)
    for suit in suits:
        receive(bank, suit, "石青禾", "500", on="2026-11-10")
    bank.import_cases(*(row | {"余额基准日": "2026-11-30", "利息": "2500", "累计收回": total}
                        for row, total in zip(rows, ("", "1000", "1500"), strict=True)))
    found = [cash(suit) for suit in suits]
    check("a receipt counts once, and a blank total leaves only the least", found == [
        (None, "1500.00", True), ("1500.00", None, False), ("1500.00", None, False)], found)
    check("an unchanged total is no progress",
          bank.listed(same)["last_progress"]["on"] == "2026-11-10", bank.listed(same))
    bank.officer.must_send(f"suits/{blank}/memos", {
        "act": "totals", "recovered": "1800", "recovered_until": "2026-11-30"})
    check("a typed total completes it", cash(blank) == ("1800.00", None, False), cash(blank))


def check_receipts_under_contract(bank):
    sheet = SheetImport(bank.officer, {"贷款.xlsx": as_workbook({"贷款": [LOAN]})})
    sheet.preview()
    sheet.carry_out(bank.reviewer)
    settle()
    loan = bank.officer.must_send("loans/find", {"text": "HT-1"})["loans"][0]["id"]
    bank.officer.must_send(f"suits/{loan}/days", progress_entry({
        "event": "filed", "on": "2026-11-02", "parties": "岑望舒"}),
        proof=(ROOT / "tests/support/loans/scan.png").read_bytes())
    suit = bank.officer.must_send(f"suits/{loan}/days")["suits"][0]["reference"]
    before = Decimal(owed(bank, suit))
    check("no court pays before a decision", receive(bank, suit, "法院划转", "1")[0] == 400)
    said = receive(bank, suit, "岑望舒", "2000", on="2026-12-30")
    check("a sum follows the contract", Decimal(owed(bank, suit)) == before - 2000, said)
    said = receive(bank, suit, "岑望舒", str(before), on="2026-12-30")
    page = bank.officer.must_send(f"loans/{loan}/records")["loan"]
    check("one that it cannot split pays the principal all the same",
          owed(bank, suit) == "0.00" and page["left"] == "0.00", (said, page))


def enter_judgment(bank, suit, on):
    bank.officer.must_send(f"suits/{suit}/days", progress_entry({
        "event": "decided", "on": on, "suit": suit, "reason": "对照判决书"}))
    OfficerForm(bank.officer, suit).submit({
        "principal": "100000", "interest": "4000", "fee": "1000", "days": "10",
        "counted_until": "2026-09-30", "runs": "不再计息", "day_base": "360",
        **dict.fromkeys(("penalty", "compound", "costs"), "0")})


def check_judgments(bank):
    later, earlier, repaid = bank.import_cases(case(11, PENDING), case(12, PENDING),
                                               case(13, PENDING, 本金="90000"))
    for suit, on in ((later, "2026-12-21"), (earlier, "2026-10-20"), (repaid, "2026-12-21")):
        enter_judgment(bank, suit, on)
    sums = [owed(bank, suit) for suit in (later, earlier)]
    check("a judgment replaces the pending case's balance", sums == ["105000.00"] * 2, sums)
    check("but it does not hide that the ledger had less principal", owed(bank, repaid) == "books")
    receive(bank, repaid, "石青禾", "10000", on="2026-10-15")
    check("once that payment is entered, no claim shows whether the judgment has deducted it",
          owed(bank, repaid) == "deduction_unstated", owed(bank, repaid))
    answer_deduction(bank.officer, repaid, "未扣除")
    check("so the officer says it", owed(bank, repaid) == "95000.00", owed(bank, repaid))
    bank.import_cases(case(11, PENDING, 余额基准日="2026-12-28", 利息="3500"))
    check("next month's ledger does not displace the judgment", owed(bank, later) == "105000.00",
          owed(bank, later))


def sue_on_history(bank, contract, repayment):
    """Imports a loan with one repayment, and hands its complaint in today."""
    loan = LOAN | {"合同编号": contract, "借据编号": f"J{contract}",
                   "借款人住所": address("岑望舒"),
                   "合同文本编号": TEMPLATES[OWNER][0], "合同文本版本": TEMPLATE_VERSION}
    book = as_workbook({"贷款": [loan], "还款": [{"合同编号": contract} | repayment]})
    sheet = SheetImport(bank.officer, {"贷款.xlsx": book}, {
        f"{contract}{paper}.pdf": scan(paper, contract) for paper in ("借款合同", "岑望舒身份证")})
    sheet.carry_out(bank.reviewer)
    settle()
    [found] = bank.officer.must_send("loans/find", {"text": contract})["loans"]
    drafted = bank.officer.must_send(f"suits/{found['id']}/draft", {"decisions": {}})
    assert drafted["outcome"] == "drafted", drafted
    suit = drafted["reference"]
    bank.reviewer.must_send(f"suits/{suit}/review",
                            {"act": "approve", "version": 1, "confirm": True})
    bank.officer.must_send(f"suits/{suit}/package", {"file_mb": 20})
    said = bank.officer.must_send("hand-ins", {"references": [suit], "on": str(TODAY)})
    assert not said["refused"], said
    return suit


def push_principal(bank, contract, number, on, amount):
    status, _, answer = Api(bank.chain).post({
        "event_number": number, "source": "core", "kind": "loan.repayment", "matter": contract,
        "fields": {"contract_no": contract, "note_no": f"J{contract}", "transaction_no": number,
                   "occurred_on": on, "principal": amount, "interest": "0.00", "penalty": "0.00"}})
    assert status < 300, answer
    settle()


def award(bank, suit, principal_cut=0):
    bank.officer.must_send(f"suits/{suit}/days", progress_entry({
        "event": "decided", "on": str(TODAY), "suit": suit, "reason": "对照判决书"}))
    form = OfficerForm(bank.officer, suit)
    form.submit({"days": "10", "runs": "不再计息",
                 "principal": str(Decimal(form.offered["principal"]) - principal_cut)})


def check_late_repayments(bank):
    full, cut = (sue_on_history(bank, contract, {"还款日期": "2026-10-21", "还款金额": "2000"})
                 for contract in ("HT-2", "HT-3"))
    page = bank.officer.must_send(f"suits/{full}")
    assert not page["suit"]["claim"]["notes"][0].get("from_books"), page
    award(bank, full)
    push_principal(bank, "HT-2", "HX21", "2026-10-21", "2000.00")
    check("an imported repayment that is pushed after the judgment stops nothing",
          owed(bank, full) == page["total"], (page["total"], owed(bank, full)))
    push_principal(bank, "HT-2", "HX22", "2026-11-10", "800.00")
    check("one that the claim lacks stops the judged sum", owed(bank, full) == "deduction_unstated",
          owed(bank, full))

    push_principal(bank, "HT-3", "HX31", "2026-11-10", "800.00")
    award(bank, cut, 800)
    answer_deduction(bank.reviewer, cut, "已扣除")
    check("unless the judgment has deducted it",
          owed(bank, cut) == str(Decimal(page["total"]) - 800), owed(bank, cut))
    bank.restart_on(date(2026, 12, 31))
    status, _, answer = Api(bank.chain).post({
        "event_number": "HX32", "source": "core", "kind": "evidence.correction", "matter": "HT-3",
        "fields": {"contract_no": "HT-3", "corrects": "HX31", "field": "occurred_on",
                   "value": "2026-12-31", "reason": "录入有误",
                   "occurred_at": "2026-12-31T00:00:00+08:00"}})
    assert status < 300, answer
    settle()
    check("which is not deducted again if the books move it to a later day",
          owed(bank, cut) == "deduction_unstated", owed(bank, cut))


def enforcement_offer(bank, suit):
    return next(offer for offer in bank.officer.must_send(f"suits/{suit}/motions")["offers"]
                if offer["kind"] == "enforcement")


def supply_days(bank, suit, **days):
    act = enforcement_offer(bank, suit).get("missing_day", {"fields": [], "with": {}})
    check(f"the application asks for {list(days)}",
          [one["key"] for one in act["fields"] if not one.get("optional")] == list(days), act)
    said = bank.officer.send(f"suits/{suit}/days", act["with"] | days | {"act": "enter"})
    check("and takes them", said[0] == 200, said)


def check_missing_days(bank):
    judged, undated, running = bank.import_cases(
        case(21, JUDGED), case(22, JUDGED, 裁判日="", 履行期限届满日="2025-01-02"),
        case(23, ENFORCED))
    row = bank.listed(judged)
    check("an unknown time to pay is not shown as running",
          row["progress"].get("detail", {}).get("code") == "lacks_pay_by"
          and row.get("lacks") == ["履行期限届满日"], row)
    lines = [line["key"] for line in bank.reviewer.must_send("reports/recoveries")["stage"]]
    check("nor counted so", lines.count("lacks_pay_by") == 1, lines)
    supply_days(bank, judged, until="2025-01-02")
    supply_days(bank, undated, on="2024-12-02")
    offers = [enforcement_offer(bank, suit) for suit in (judged, undated, running)]
    check("then it can be drafted", ["act" in one for one in offers] == [True, True, False]
          and not any("missing_day" in one for one in offers)
          and bank.listed(judged)["progress"]["code"] == "enforceable", offers)
    rows = bank.officer.must_send("today?duties=all&open=all")["duties"]
    tasks = [(one.get("suit"), row["code"]) for row in rows for one in row.get("loans") or [row]]
    check("a running enforcement has no task to apply for it",
          (judged, "enforce") in tasks and (running, "enforce") not in tasks, tasks)


def check_timelines(bank, suits):
    def rows_of(suit):
        return bank.officer.must_send(f"suits/{suit}/timeline")["rows"]

    rows = rows_of(suits[0])
    check("the timeline is newest first, and folds the earlier balances",
          [(row["what"], row.get("is_routine")) for row in rows[:4]]
          == [("备注", None), ("台账余额", None), ("台账余额", True), ("已申请执行", None)], rows)
    cash = [(row["on"], row["amount"]) for row in rows_of(suits[1]) if row["kind"] == "money"]
    check("a ledger's rise is shown once", cash == [("2026-11-30", "800.00")], cash)
    events = [row for row in rows_of(suits[3]) if row["kind"] == "event"]
    check("an undated event keeps its place, and gets no day",
          (events[0]["what"], events[0].get("on"), events[1]["on"])
          == ("已申请执行", None, "2024-12-23"), events)
    loan = bank.officer.must_send(f"suits/{suits[0]}")["id"]
    check("a loan's timeline has what belongs to no suit",
          [row["says"] for row in rows_of(loan)] == ["电话无人接听"], rows_of(loan))


def check_last_progress(bank):
    rows = [case(31, ENFORCED), case(32, ENFORCED, 累计收回="0"), case(33, ENFORCED),
            case(34, JUDGED, 执行结果="执行中"), case(35, PENDING, 开庭日期="2026-11-05"),
            case(36, ENFORCED, 执行结果="终本", 执行结束日="2025-06-30")]
    suits = bank.import_cases(*rows)
    day = {"余额基准日": "2026-11-30"}
    bank.import_cases(rows[0] | day | {"利息": "3600"}, rows[1] | day | {"累计收回": "800"},
                      rows[2] | day | {"本金": "95000"})
    loan = bank.officer.must_send(f"suits/{suits[0]}")["id"]
    bank.officer.must_send(f"suits/{loan}/memos", {"act": "add", "text": "电话无人接听"})
    found = [bank.listed(suit).get("last_progress") for suit in suits]
    check("a memo or a routine balance is no progress, and no day is invented", found == [
        {"on": "2024-12-30", "what": "申请执行"}, {"on": "2026-11-30", "what": "台账收回"},
        {"on": "2026-11-30", "what": "本金减少"}, {"after": "2024-12-23", "what": "申请执行"},
        {"on": "2026-11-05", "what": "开庭"}, {"on": "2025-06-30", "what": "终结本次执行"}], found)
    check_timelines(bank, suits)
    check("an officer opens the reports", bank.officer.send("reports/recoveries")[0] == 200)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LedgerBank(chain)
        check_receipts(bank)
        check_receipts_under_contract(bank)
        check_equal_receipts(bank)
        check_doubled_receipts(bank)
        check_later_totals(bank)
        check_judgments(bank)
        check_missing_days(bank)
        check_last_progress(bank)
        check_late_repayments(bank)
    check.finish()


if __name__ == "__main__":
    main()
