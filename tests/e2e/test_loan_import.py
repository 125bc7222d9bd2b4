#!/usr/bin/env python3
"""A bank imports loans that it has not yet sued: from a workbook under its own headings and a ZIP
of scans to a drafted complaint, and then again with corrections. All people are invented."""
import base64
from datetime import date, timedelta

from support.bank.importing_bank import KINDS, LOANS, PLANS, REPAID, ImportingBank
from support.bank.sheet_import import SheetImport
from support.consortium import Checks, Consortium
from support.evidence_client import Api
from support.suits.settlements import pdf_text
from support.waiting import until

from old_loans import NUMBERS, as_workbook, old_loans, scan, scans

check = Checks()
SHEETS = old_loans(date.today())
SCANS = scans(SHEETS)
SCANS["XD-103_2.pdf"] = scan("第二页")
SHEETS[LOANS][2]["是否计收复利"] = "按罚息利率"  # XD-103, which goes to the court
ON_BOOKS, DIFFERS = "从账面余额起算", "相差较大"


def rows_of(contract, **cells):
    return [row | cells for row in SHEETS[LOANS] if row["协议号"] == contract]


def repayments_of(contract):
    notes = [row["借据号"] for row in rows_of(contract)]
    return [dict(row) for row in SHEETS[REPAID] if row["借据号"] in notes]


def changes(item):
    return [(one["before"], one["after"], "conflict" in one) for one in item["changes"]]


def check_template(bank):
    template = bank.officer.must_send("case-imports/template?kind=loans")
    one = SheetImport(bank.officer, {"模板.xlsx": template})
    check("the template's sheets and columns are all recognised",
          [sheet["kind"] for sheet in one.survey["sheets"]] == [*KINDS.values(), "balances"]
          and not [c for c in one.columns() if c["use"] in ("text", "none")], one.draft)


def check_first_import(bank):
    strays = {name: scan("合同") for name in (
        "XD-1011.pdf", "XD-101-2.pdf", "XD-101、XD-102.pdf", "XD-101催收函.pdf",
        "XD-103身份证.pdf")}
    late = {name: SCANS[name] for name in ("XD-101.pdf", f"证件/{NUMBERS['岑望舒']}.pdf")}
    early = {name: file for name, file in SCANS.items() if name not in late}
    one, items = bank.upload(SHEETS, early | strays)
    unused = {scan["name"] for scan in one.draft["preview"]["unused_scans"]}
    check("scans that match nothing, several or no known paper are listed", unused == set(strays),
          unused)
    check("the preview tells which loans would be stopped",
          {no: bool(item["stops"]) for no, item in items.items() if item["verdict"] == "new"} == {
              "XD-101": True, "XD-102": False, "XD-103": False, "XD-104": False, "XD-105": True,
              "XD-106": False}, items)
    bank.approve(one)
    check("balances and punctual repayments are no recovered cash",
          set(bank.recoveries()["total"]) <= {"unknown_cash"})
    check("a loan without its scans lacks evidence", set(bank.stops("XD-101")) == {"proof"})
    check("a mere mention of a mortgage stops the draft, as do the contract's unknown terms",
          sorted(bank.stops("XD-105")) == ["records", "security"])
    check("a loan without its repayments is sued on its balance",
          not bank.stops("XD-106") and "books" in bank.codes, bank.codes)
    one, items = bank.upload(files=late)
    check("later scans find their loan", len(items["XD-101"]["changes"]) == 2, items)
    bank.approve(one)


def check_complaints(bank):
    expected = {"XD-101": ["岑望舒", "200,000.00", "按月计息、到期一次性还本", "10.8%"],
                "XD-102": ["350,000.00", "闻竹君为上述债务提供连带责任保证", "《保证合同》"],
                "XD-103": ["晏清和、祝南枝", "望江路13号房产", "抵押合同及登记证明",
                           "复利以未付期内利息为基数，按罚息利率计算"],
                "XD-104": ["青棠区听澜茶叶店", "邵听澜", "150,000.00"]}
    for contract, words in expected.items():
        stops = bank.stops(contract)
        check(f"{contract} is drafted without a stop", not stops, stops)
        text = bank.papers() if bank.reference else ""
        lacking = [word for word in [*words, "事后从表格或扫描件导入"] if word not in text]
        check(f"the papers of {contract} have its facts", not lacking, (lacking, text))
        check("no imported paper counts as recorded at once", "当日存证" not in text, text)
    page = bank.officer.must_send(f"loans/{bank.loan_id('XD-101')}/records")
    check("the loan's page names the import, and promises nothing from its day",
          page["imported"].endswith("事后从表格或扫描件导入"))
    paper = bank.records("XD-101", "loan.paper")[0]["id"]
    printed = bank.officer.must_send(f"loans/{bank.loan_id('XD-101')}/print",
                                     {"records": paper})
    check("so does a printed certificate", "事后从表格或扫描件导入" in pdf_text(printed))
    memos = bank.officer.must_send(f"suits/{bank.loan_id('XD-101')}/memos")
    check("another column is kept", "五级分类" in str(memos) and "次级" in str(memos), memos)
    alarms = set(bank.chain.alarm_codes()) - set(bank.alarms)
    check("no alarm is raised", not alarms, alarms)


def check_at_court(bank):
    assert not bank.stops("XD-103")
    shown = bank.reviewer.must_send(f"reviews/{bank.reference}")
    check("the reviewer vouches for scans that were matched by name alone",
          "只按文件名对应" in str(shown["to_confirm"]), shown["to_confirm"])
    assert bank.ask("feng", "approve", bank.reference, "--confirm")[0] == 0
    until(lambda: bank.ask("yu", "file", bank.reference), lambda answer: answer[0] == 0)
    page = until(lambda: bank.clerk.send(f"filings/ccb.sd/{bank.reference}")[1],
                 lambda page: page.get("records", {}).get("result") in ("whole", "withheld"))
    results = {one["what"]: one["result"] for one in page["checks"]}
    check("the court recalculates the claim, and takes no absent field for a withheld one",
          results["本金"] == results["罚息"] == results["复利"] == "matches"
          and "differs" not in results.values() and page["records"]["result"] == "whole",
          page["checks"])
    check("it verifies every exhibit, and the contract's two files are one",
          [one["result"] for one in page["evidence"] if "借款合同" in one["name"]] == ["late"],
          page["evidence"])
    [fixing] = [one["fixing"] for one in page["evidence"] if "借款合同" in one["name"]]
    check("the bound contract has its own day, and is not said to be made for the suit",
          "basis" not in fixing and fixing["short"] == "事后导入"
          and fixing.get("happened") == str(SHEETS[LOANS][2]["签约日"]), fixing)
    bank.approve(bank.upload(files={"XD-103借据.pdf": scan("借据")})[0])
    check("a further scan does not outdate a filed suit",
          "changes" not in bank.officer.must_send(f"suits/{bank.reference}"))
    SCANS["XD-103_2.pdf"] = scan("另一页")
    bank.approve(bank.upload(files={"XD-103_2.pdf": SCANS["XD-103_2.pdf"]})[0])
    check("a replaced one does",
          "新文件" in str(bank.officer.must_send(f"suits/{bank.reference}").get("changes")))


def check_earlier_scan(bank):
    """The pushed record is what an earlier release has stored."""
    status, _, answer = Api(bank.chain).post({
        "event_number": "P1", "source": "demo", "kind": "loan.paper", "matter": "XD-104",
        "fields": {"contract_no": "XD-104", "paper": "借款合同",
                   "upload_name": "XD-104律师意见.pdf"},
        "files": [{"field": "file/1", "name": "1.pdf", "media_type": "application/pdf",
                   "content_base64": base64.b64encode(scan("律师意见")).decode()}]})
    assert status < 300, answer
    check("a stored scan with a strange name stops the draft", bank.stops("XD-104") == ["records"])
    loan = bank.loan_id("XD-104")
    bank.officer.must_send(f"loans/{loan}/events", {
        "act": "correct", "record": answer["id"], "field": "known_by", "value": "人工核对",
        "reason": "确为合同"})
    check("until a person has looked at it", not bank.stops("XD-104"))

    def contracts():
        evidence = bank.officer.must_send(f"suits/{bank.reference}")["evidence"]
        return [one for one in evidence if one["kind"] == "contract"]

    [bound] = contracts()
    bank.officer.must_send(f"suits/{loan}/events", {
        "act": "waive", "form": "unused", "kind": "contract", "record": bound["id"],
        "why": "传错"})
    check("bound scans are left out together",
          bank.stops("XD-104") == ["proof"] and not contracts())


def check_second_import(bank):
    _, items = bank.upload(SHEETS, SCANS)
    check("the same upload changes nothing", {i["verdict"] for i in items.values()} == {"equal"},
          items)
    twins = [{"借据号": "JJ7001", "入账日期": str(date.today() - timedelta(1)),
              "实还金额": "50"}] * 2
    changed = repayments_of("XD-105")
    changed.append(changed[0] | {"实还金额": "1.00"})
    sheets = {LOANS: rows_of("XD-105", **{"投放（万元）": "31", "押品": "某处房产",
                                          "产权人": "阮青川"}),
              REPAID: [*twins, *changed]}
    one, items = bank.upload(sheets)
    check("two equal repayments are two", changes(items["XD-101"]) == [("", "50.00 元", False)] * 2,
          items["XD-101"])
    check("but no balance vouches for them", "可能重复" in str(items["XD-101"]["stops"]),
          items["XD-101"])
    check("the note and its contract are changed, and a repayment and a security added",
          sorted(changes(items["XD-105"])) == [
              ("", "1.00 元", False), ("", "某处房产", False),
              *[("300000.00", "310000.00", False)] * 2], items["XD-105"])
    bank.approve(one)
    _, items = bank.upload(sheets)
    check("and they stay two", {i["verdict"] for i in items.values()} == {"equal"}
          and len(bank.records("XD-101", "loan.repayment")) == 10, items)


def check_wrong_sheets(bank):
    """Each loan is a copy of one that can be sued, with one mistake."""
    lent = rows_of("XD-101")[0]
    plan = [row for row in SHEETS[PLANS] if row["协议号"] == "XD-102"]
    paid, paid_by_plan = repayments_of("XD-101"), repayments_of("XD-102")
    mistakes = {
        "nothing": ("XD-101", {}, [], paid, None),
        "forgotten repayments": ("XD-101", {}, [], [], ON_BOOKS),
        "doubled repayments": ("XD-101", {}, [], paid * 2, DIFFERS),
        "a monthly rate": ("XD-101", {"执行利率": "0.6%"}, [], paid, DIFFERS),
        "a balance of another day": (
            "XD-101", {"数据日期": paid[-1]["入账日期"]}, [], paid, DIFFERS),
        "the first day's balance": (
            "XD-101", {"数据日期": lent["起息日"], "表内外挂账": "0"}, [], [], "早于逾期起日"),
        "a plan without its end": ("XD-102", {}, plan[:-3], paid_by_plan, ON_BOOKS),
        "a plan without one row": ("XD-102", {}, plan[:7] + plan[8:], paid_by_plan, ON_BOOKS),
        "a plan of too much": ("XD-102", {}, [*plan[:-1], plan[-1] | {"计划本金": "90000"}],
                               paid_by_plan, ON_BOOKS)}
    sheets = {LOANS: [], PLANS: [], REPAID: []}
    for n, (model, cells, instalments, payments, _) in enumerate(mistakes.values()):
        sheets[LOANS] += rows_of(model, 协议号=f"XD-4{n}", 借据号=f"W{n}", **cells)
        sheets[PLANS] += [row | {"协议号": f"XD-4{n}"} for row in instalments]
        sheets[REPAID] += [row | {"借据号": f"W{n}"} for row in payments]
    _, items = bank.upload(sheets)
    for n, (mistake, (*_, word)) in enumerate(mistakes.items()):
        stops = [one for one in items[f"XD-4{n}"]["stops"] if "缺少证据" not in one]
        said = str(stops + items[f"XD-4{n}"]["notices"])
        check(f"the preview tells of {mistake}",
              word in said if word else not stops and ON_BOOKS not in said, items[f"XD-4{n}"])


def check_untold_terms(bank):
    [row] = rows_of("XD-101", 协议号="XD-500", 借据号="")
    untold = row | {"授信额度": "", "额度起始日": "", "额度到期日": ""}
    paid = [one | {"借据号": "", "协议号": "XD-500"} for one in repayments_of("XD-101")]
    files = {"XD-500.pdf": scan("合同", "XD-101"), "XD-500身份证.pdf": scan("身份证")}
    bank.approve(bank.upload({LOANS: [untold], REPAID: paid}, files)[0])
    check("a note's amount and term are not taken for the contract's",
          bank.stops("XD-500") == ["records"])
    printed = pdf_text(bank.officer.must_send(f"loans/{bank.loan_id('XD-500')}/print", {
        "records": bank.records("XD-500", "loan.contract")[0]["id"]}))
    check("the certificate says where they are from", "按借据记入" in printed, printed)
    bank.approve(bank.upload({LOANS: [row]})[0])
    check("a sheet that states the same values confirms them", not bank.stops("XD-500"))
    check("the reviewer is warned of another contract's scan", "contract_text" in bank.codes)
    check("the contract's number is not given as the note's",
          "（XD-500项下）" in str(bank.records("XD-500", "loan.drawdown")))
    before = bank.upload({LOANS: [row]})[1]["XD-500"]["debt_today"]
    status, _, answer = Api(bank.chain).post({
        "event_number": "D1", "source": "demo", "kind": "loan.drawdown", "matter": "XD-500",
        "fields": {"contract_no": "XD-500", "note_no": "JJ500", "occurred_on": row["起息日"],
                   "amount": "200000.00", "rate": "7.2", "term.end": row["止息日"],
                   "payee.account": "6200991111222233334"}})
    assert status < 300, answer
    item = bank.upload({LOANS: [row], REPAID: paid})[1]["XD-500"]
    check("a push with the real number is the same drawdown",
          (item["verdict"], item["debt_today"]) == ("equal", before), item)


def check_old_file(bank):
    old = rows_of("XD-104")
    newer = rows_of("XD-104", 数据日期=str(date.today() - timedelta(1)), 联系地址="新址2号")
    bank.approve(bank.upload({LOANS: newer})[0])
    _, items = bank.upload({LOANS: old})
    check("an old file does not undo a newer one",
          changes(items["XD-104"]) == [("新址2号", old[0]["联系地址"], True)], items)


def check_cash_and_messages(bank):
    day = date.today() - timedelta(40)
    paid = {"借据号": "JJ7007", "入账日期": str(day), "实还金额": "321"}
    bank.approve(bank.upload({REPAID: [paid]})[0])
    cash = [until(lambda: bank.recoveries(f"&to={day}")["total"].get("unsued_cash")),
            bank.recoveries(f"&to={day.replace(day=1) - timedelta(1)}")["total"]]
    check("a repayment of arrears counts in its own month",
          cash[0] == "321.00" and set(cash[1]) <= {"unknown_cash"}, cash)
    check("no customer gets a message",
          bank.chain.databases["bank"].sql("SELECT count(*) FROM customer_message") == [(0,)])


def check_edits_on_suits_page(bank):
    loan, [row] = bank.loan_id("XD-102"), rows_of("XD-102")

    def edit(label, **values):
        entries = bank.officer.must_send(f"suits/{loan}/facts")["defendants"][1]["entries"]
        offer = next(entry for entry in entries if entry["label"] == label)["acts"][0]
        bank.officer.must_send(f"suits/{loan}/events", {
            "act": offer["event"], **offer["with"], "source": "合同原件", **values})

    edit("保证合同", mode="general", title="保证合同", signed_on=row["保证合同签订日"], months="24")
    edit("住所地", value="云汀市青棠区新址3号")
    _, items = bank.upload({LOANS: [row | {"保证期限": "1年", "担保人住址": "别处4号"}]})
    check("what staff edited on the suit's page is not overwritten",
          sorted(changes(items["XD-102"])) == [
              ("24", "12", True), ("一般保证", "连带责任保证", True),
              ("云汀市青棠区新址3号", "别处4号", True)], items)


def check_joined_headings(bank):
    row = {"贷款金额": "9", "贷款利率": "5%", "借据金额": "8", "借据利率": "6%"}
    one = SheetImport(bank.officer, {"贷款.xlsx": as_workbook({"贷款": [
        {"合同编号": "XD-600", **row, "还款方式": "等额本金", "放款日": "2026-01-05"}]})})
    one.set_kind("贷款", "loans")
    check("of a contract's and a note's column, the note's is guessed",
          [c["use"] for c in one.columns() if c["heading"] in row]
          == ["contract_amount", "text", "lent", "rate"], one.columns())


def check_conflicts(bank):
    party = bank.records("XD-106", "loan.party")[0]["id"]
    bank.officer.must_send(f"loans/{bank.loan_id('XD-106')}/events", {
        "act": "correct", "record": party, "field": "address", "value": "新址1号",
        "reason": "迁居"})
    paid = {"借据号": "JJ7007", "入账日期": str(date.today() - timedelta(2)), "实还金额": "700"}
    status, _, answer = Api(bank.chain).post({
        "event_number": "R1", "source": "demo", "kind": "loan.repayment", "matter": "XD-106",
        "fields": {"contract_no": "XD-106", "note_no": "JJ7007", "occurred_on": paid["入账日期"],
                   "principal": "600.00", "interest": "0.00", "penalty": "0.00",
                   "transaction_no": "T1"}})
    assert status < 300, answer
    _, items = bank.upload({LOANS: rows_of("XD-106"), REPAID: [paid | {"流水号": "T1"}]})
    check("what staff or the core system recorded is not overwritten",
          items["XD-106"]["verdict"] == "conflict" and changes(items["XD-106"]) == [
              ("新址1号", rows_of("XD-106")[0]["联系地址"], True),
              ("600.00", "700.00", True)], items)


def check_papers_again(bank):
    loan, name = bank.loan_id("XD-106"), "XD-106.pdf"
    paper = next(one for one in bank.records("XD-106", "loan.paper") if "借款合同" in one["says"])
    bank.officer.must_send(f"loans/{loan}/events", {
        "act": "correct", "record": paper["id"], "field": "paper", "value": "不使用",
        "reason": "传错"})
    undated = rows_of("XD-102", 协议号="XD-107", 借据号="N7", 保证合同签订日="")
    _, items = bank.upload({LOANS: undated},
                           {name: SCANS[name], "XD-107保证合同.pdf": scan("保证合同")})
    check("a scan that staff have rejected stays out", items["XD-106"]["verdict"] == "conflict",
          items)
    check("a separate guarantee does not borrow the contract's day",
          "请补填：保证合同签订日" in str(items["XD-107"]["stops"]), items)


def check_doubtful_sheets(bank):
    """Each row is a copy of one that can be sued, and only its scans are left out."""
    last_year = old_loans(date.today() - timedelta(365))
    old = last_year[LOANS][0] | {"协议号": "XD-700", "借据号": "O1"}
    paid = [one | {"借据号": "O1"} for one in last_year[REPAID] if one["借据号"] == "JJ7001"]
    [guaranteed] = rows_of("XD-102", 协议号="XD-701", 借据号="O2")
    at_once = guaranteed | {"协议号": "XD-702", "借据号": "O3",
                            "保证合同签订日": guaranteed["签约日"]}
    as_clause = at_once | {"协议号": "XD-705", "借据号": "O6", "保证是否载于借款合同": "是"}
    rows = [old, guaranteed | {"保证是否载于借款合同": "是"}, at_once, as_clause,
            *rows_of("XD-103", 协议号="XD-703", 借据号="O4", 抵押登记="未登记"),
            *rows_of("XD-103", 协议号="XD-704", 借据号="O5")]
    _, items = bank.upload({LOANS: rows, REPAID: paid})

    def loans_with(level, words):
        return [no for no, item in items.items() if words in str(item[level])]

    check("never says 「可起诉」: the balance is a year old",
          loans_with("notices", "余额已超过") == ["XD-700"], items)
    check("never says 「可起诉」: a guarantee lacks its paper, unless it is a clause of that day",
          loans_with("stops", "保证合同") == ["XD-701", "XD-702"], items)
    check("never says 「可起诉」: the mortgage is not registered",
          loans_with("notices", "抵押未登记") == ["XD-703"], items)


def check_refusals(bank):
    wrong = [({"协议号": "XD-101", "用信主体": "佟见微", "证件号": NUMBERS["佟见微"]},
              "另一名借款人"),
             ({"协议号": "XD-105", "借据号": "JJ9", "投放（万元）": "31", "授信额度": "",
               **{key: rows_of("XD-105")[0][key] for key in ("用信主体", "证件号")}}, "同日同额"),
             ({"证件号": "379999197806123010"}, "有效的证件号码"),
             # This one has a credit code's check digit.
             ({"证件号": "379999197806121040"}, "有效的证件号码"),
             ({"网点": "青堂支行"}, "没有该支行"), ({"额度到期日": "2020-01-01"}, "早于放款日"),
             ({"借据号": "JJ7001"}, "合同XD-101下也有该借据"),
             ({"借据号": "N50"}, "也有该借据"), ({"借据号": "N50"}, "也有该借据"),
             ({"扣息日": "10日和25日"}, "每月的几号"),
             ({"用信主体": ""}, "未填写"), ({"罚息利率": "9%"}, "不符"),
             ({"用信主体": "佟见微", "证件号": NUMBERS["佟见微"], "担保人": "佟见微",
               "担保人证件号": NUMBERS["佟见微"]}, "不能为自己"),
             ({"担保人": "甲一、乙二", "担保人证件号": NUMBERS["佟见微"]}, "逐项填写")]
    rows = [rows_of("XD-101", 协议号=f"XD-2{n}", 借据号=f"N{n}")[0] | cells
            for n, (cells, _) in enumerate(wrong)]
    low = rows_of("XD-101", 协议号="XD-300", 借据号="", 逾期加收比例="", 罚息利率="0.8%", 签约日="")
    renewals = [rows_of("XD-101", 协议号=f"XD-30{n}", 起息日=str(
        date.fromisoformat(rows[0]["起息日"]) + timedelta(n)))[0] for n in (1, 2)]
    _, items = bank.upload({LOANS: rows + low + renewals})
    check("a note number and amount may recur on another day",
          items["XD-301"]["verdict"] == items["XD-302"]["verdict"] == "new", items["XD-301"])
    for row, (_, cause) in zip(rows, wrong, strict=True):
        check(f"a row is refused: {cause}", cause in str(items[row["协议号"]].get("faults")),
              items[row["协议号"]])
    check("a low penalty rate is reported, and a missing day of signing is not invented",
          items["XD-300"]["verdict"] == "new" and "罚息利率低于" in str(items["XD-300"]["notices"])
          and "合同签订日期" in str(items["XD-300"]["stops"]), items["XD-300"])


def main():
    with Consortium() as chain:
        bank = ImportingBank(chain)
        bank.alarms = chain.alarm_codes()
        check_template(bank)
        check_first_import(bank)
        check_complaints(bank)
        check_cash_and_messages(bank)
        check_at_court(bank)
        check_second_import(bank)
        check_earlier_scan(bank)
        check_wrong_sheets(bank)
        check_untold_terms(bank)
        check_old_file(bank)
        check_edits_on_suits_page(bank)
        check_joined_headings(bank)
        check_conflicts(bank)
        check_papers_again(bank)
        check_doubtful_sheets(bank)
        check_refusals(bank)
    check.finish()


if __name__ == "__main__":
    main()
