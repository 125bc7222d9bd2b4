#!/usr/bin/env python3
"""After the first settings, thirty ordinary imported loans of mixed kinds have no reminder, and one
request approves all but the spot checks. Four others keep their real warnings. All people are
invented."""
import io
import itertools
import tempfile
import zipfile
from datetime import date

from support.alone import FIRST_SETTINGS, OFFICER, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import SheetImport, ask
from support.consortium import Checks
from support.suits.settlements import pdf_text
from support.waiting import until

from interest import BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL, make_plan
from loans import add_months
from old_loans import (FIRM, NUMBERS, RATE, SHOP, UNKNOWN_HEADINGS, Export, address, as_workbook,
                       as_zip, scan, scans, yuan)

check = Checks()
TODAY, PAID_N, DECLARED = date.today(), 4, "以起诉状宣布提前到期"
BORROWERS = {"岑望舒": {},
             FIRM: {"法人代表": "闻竹君", "法人职务": "执行董事", "企业类型": "有限公司",
                    "所有制": "私营"},
             SHOP: {"法人代表": "邵听澜", "法人身份证号": NUMBERS["邵听澜"]}}
METHODS = (BULLET, EQUAL_PRINCIPAL, EQUAL_INSTALMENT)
SECURITIES = ("信用", "保证", "抵押")
# The cells of each unusual loan, whether it is still running, and the reminders that it must keep.
UNUSUAL = {"XD-91": ({"抵押登记": "未登记"}, False, ["unregistered"]),
           "XD-92": ({"抵押登记": "未登记"}, True, ["declares_due", "unregistered"]),
           "XD-93": ({"罚息年利率": "0.8%"}, False, ["penalty_set"]),
           "XD-94": ({"罚息年利率": "14.4%"}, False, ["surcharge"])}


def lend(export, number, borrower, kind, is_running):
    """The row states no rule of interest and no penalty rate."""
    method, security = kind
    export.start = add_months(TODAY.replace(day=10), -8 if is_running else -14)
    row = export.lend(number, borrower, 10_000_000 + 100_000 * int(number[3:]), method, PAID_N)
    for heading in "逾期加收比例", "节假日是否顺延", "合同模板", "合同版本":
        del row[heading]
    row |= BORROWERS[borrower] | {"主担保方式": security}
    if security == "保证":
        row |= {"担保人": "阮青川", "担保人证件号": NUMBERS["阮青川"], "保证类型": "连带",
                "担保人住址": address("阮青川"), "保证期限": "3年", "保证合同签订日": row["签约日"]}
    if security == "抵押":
        row |= {"押品": f"{address(borrower)}房产", "产权人": borrower, "抵押登记": "已登记",
                "抵押合同签订日": row["签约日"]}
    if is_running:
        row["表内外挂账"] = yuan(interest_due(export, row, method))
    return row


def interest_due(export, row, method):
    """The unpaid interest of the instalments up to the balance's day, in fen."""
    dues = [add_months(export.start, n + 1) for n in range(12)]
    plan = make_plan(method, int(row["授信额度"].replace(".", "")), RATE, 360, export.start, dues)
    return sum(interest for due, _, interest in plan[PAID_N:] if str(due) <= row["数据日期"])


def make_sheets():
    """Returns the sheets, and the reminders that each contract's draft must have."""
    export, expected = Export(TODAY), {}
    kinds = itertools.cycle(itertools.product(METHODS, SECURITIES))
    for n, (_, borrower, is_running) in enumerate(
            itertools.product(range(5), BORROWERS, (False, True))):
        lend(export, f"XD-{n + 11}", borrower, next(kinds), is_running)
        expected[f"XD-{n + 11}"] = ["declares_due"] * is_running
    for number, (cells, is_running, codes) in UNUSUAL.items():
        lend(export, number, "岑望舒", (BULLET, "抵押"), is_running).update(cells)
        expected[number] = codes
    for row in export.sheets["不良清单"]:
        del row["网点"]
    return export.sheets, expected


def import_loans(officer, reviewer, sheets):
    files = scans(sheets) | {f"证件/{NUMBERS['阮青川']}.pdf": scan("居民身份证", "阮青川")}
    upload = SheetImport(officer, {"贷款.xlsx": as_workbook(sheets)}, {"影像.zip": as_zip(files)})
    for heading, use in UNKNOWN_HEADINGS.items():
        upload.assign(heading, use)
    row = upload.carry_out(reviewer)
    assert row["state"] == "done" and not row["refused"], (row, upload.draft)


def draft_all(officer, expected):
    """Returns each draft's reference by its contract's number."""
    loans = until(lambda: ask(officer, "suits")["loans"], lambda loans: len(loans) == len(expected)
                  and not any("存证" in one.get("reason", "") for one in loans))
    wrong = [one for one in loans if not expected[one["contract_no"]] and one["result"] != "ready"]
    check("an ordinary matured loan is listed as ready", not wrong, wrong)
    numbers, drafts = {one["id"]: one["contract_no"] for one in loans}, []
    for first in range(0, len(loans), 10):
        drafts += ask(officer, "drafts", {"loans": list(numbers)[first:first + 10],
                                          "decisions": {"not_due": DECLARED}})["drafts"]
    stopped = [one for one in drafts if one["outcome"] != "drafted"]
    assert not stopped, [(numbers[one["id"]], one) for one in stopped]
    return {numbers[one["id"]]: one["reference"] for one in drafts}


def check_reminders(officer, references, expected):
    pages = {number: ask(officer, f"suits/{one}") for number, one in references.items()}
    told = {number: sorted(one["code"] for one in page["findings"] if one["grade"] == "notice")
            for number, page in pages.items()}
    check("only a declaration and the real warnings are told", told == expected,
          {no: pages[no]["findings"] for no in told if told[no] != expected[no]})
    assert not any(one["grade"] == "stop" for page in pages.values() for one in page["findings"])
    running = pages["XD-12"]
    check("a declaration is shown once, with the officer's reason",
          [one.get("decision") for one in running["findings"] if one["grade"] == "notice"]
          == [DECLARED] and len(running["now"]["demands"]) <= 1, running["now"])
    check("the interest table still explains the instalments that a rest day has moved",
          any("plan_differences" in page["suit"] for page in pages.values()))
    check("every claim compounds at the penalty rate, as the settings say",
          {note["compound_rate"] for number in expected if number not in UNUSUAL
           for note in pages[number]["suit"]["result"]["notes"]} == {"10.8"})


def approve_together(reviewer, rows, **more):
    suits = [{key: row[key] for key in ("reference", "version")} for row in rows]
    return ask(reviewer, "reviews", {"suits": suits, **more})["refused"]


def approve_all(reviewer, references, expected):
    queue = until(lambda: ask(reviewer, "reviews"),
                  lambda queue: queue["close"]["n"] + queue["usual"]["n"] == len(expected))
    close, usual = queue["close"]["rows"], queue["usual"]["rows"]
    marked = {row["reference"] for row in close if set(row["marks"]) - {"greatest", "chance"}}
    check("apart from the spot checks, only real warnings need a close review",
          marked == {references[number] for number in UNUSUAL} and len(usual) == 27, close)
    declaring = {row["reference"] for row in close + usual if row.get("declares_due")}
    check("the queue says which complaints declare their loans due",
          declaring == {references[no] for no in expected if "declares_due" in expected[no]})
    check("confirming declarations confirms no other warning",
          len(approve_together(reviewer, close, confirms_due=True)) == len(close))
    for row in close:
        ask(reviewer, f"reviews/{row['reference']}")
        ask(reviewer, f"reviews/{row['reference']}", {"act": "approve", "version": row["version"]})
    until(lambda: ask(reviewer, "reviews")["close"]["n"] == 0)
    one = next(row for row in usual if row.get("declares_due"))
    check("no declaration is approved unconfirmed", approve_together(reviewer, [one]))
    refused = approve_together(reviewer, usual, confirms_due=True)
    check("one request approves all the others", not refused, refused)
    until(lambda: ask(reviewer, "reviews")["usual"]["n"] == 0)


def check_package(officer, reference):
    content = ask(officer, f"suits/{reference}/package", {"reason": "立案"})
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        texts = {name: "".join(pdf_text(package.read(name)).split())
                 for name in package.namelist() if name.endswith(".pdf") and "原件" not in name}
    check("the package has a power of attorney for the agent", any(
        "授权委托书" in text and FIRST_SETTINGS["代理人一身份证号"] in text
        for text in texts.values()), list(texts))
    complaint = next(text for name, text in texts.items() if "01_起诉状" in name)
    check("the complaint declares by its clause, and asks for one rate of compound interest",
          "依据合同第九条" in complaint and "为基数、按年利率10.8%计算的复利" in complaint
          and "而到期后" not in complaint, complaint)


def main():
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        bank.start()
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer, FIRST_SETTINGS | {"复利": "按罚息利率计收",
                                                        "罚息上浮幅度（%）": "50"})
        sheets, expected = make_sheets()
        import_loans(officer, reviewer, sheets)
        references = draft_all(officer, expected)
        check_reminders(officer, references, expected)
        approve_all(reviewer, references, expected)
        check_package(officer, references["XD-12"])
    check.finish()


if __name__ == "__main__":
    main()
