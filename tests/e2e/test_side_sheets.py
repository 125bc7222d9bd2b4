#!/usr/bin/env python3
"""The sheets of freezes and defendants enter beside a ledger, in any order. All people are
invented."""
import io
from itertools import permutations

from openpyxl import Workbook
from support.bank.ledger_bank import JUDGED, LedgerBank, case
from support.bank.sheet_import import SheetImport
from support.consortium import Checks, Consortium
from support.waiting import settle

from old_loans import NUMBERS, as_workbook

check = Checks()
BORROWER, SPOUSE, FIRST, SECOND = "岑望舒", "晏清和", "闻竹君", "阮青川"


def ledger(n, **cells):
    return case(n, JUDGED, 借款人=BORROWER) | cells


def freeze(n, asset, **cells):
    return {"合同编号": f"AJ-{n}", "查封财产": asset, "查封日": "2026-06-01"} | cells


def defendant(n, name, role, **cells):
    return {"合同编号": f"AJ-{n}", "被告": name, "身份": role, "身份证号": NUMBERS.get(name, ""),
            "联系电话": "15430000001"} | cells


def upload(bank, sheets):
    one = SheetImport(bank.officer, {"台账.xlsx": as_workbook(sheets)})
    return one, one.preview()["items"]


def carry_out(bank, one):
    """Returns the references of all suits by their contracts."""
    done = one.carry_out(bank.reviewer)
    assert done["state"] == "done" and not done["refused"], done
    settle()
    return {row["contract_no"]: row["reference"]
            for row in bank.officer.must_send("suits")["suits"]}


def parties(bank, suit):
    return {one["name"]: (one["role"], one.get("id_number"), one.get("phone"))
            for one in bank.officer.must_send(f"suits/{suit}")["suit"]["defendants"]}


def frozen(bank, suit):
    return sorted(row["thing"] for row in bank.officer.must_send(f"suits/{suit}/days")["rows"]
                  if row["code"] == "renew")


def faults(items):
    return [(fault.get("sheet"), fault["line"], fault["cause"]) for item in items
            for fault in item.get("faults", [])]


def check_orders(bank):
    for n, order in enumerate(permutations(("诉讼", "查封", "被告")), 1):
        sheets = {"诉讼": [ledger(n)], "查封": [freeze(n, "槐安路房产"), freeze(n, "工资账户")],
                  "被告": [defendant(n, FIRST, "连带保证人"), defendant(n, BORROWER, "借款人"),
                         defendant(n, SPOUSE, "共同借款人", 联系电话="15430000002"),
                         defendant(n, SECOND, "第三人")]}
        one, items = upload(bank, {name: sheets[name] for name in order})
        check(f"{order} gives one new case", [item["verdict"] for item in items] == ["new"]
              and "不列为被告" in str(items[0]["notices"]), items)
        if n not in (1, 6):
            continue
        suit = carry_out(bank, one)[f"AJ-{n}"]
        check("with its parties, their roles, numbers and telephones", parties(bank, suit) == {
            BORROWER: ("borrower", NUMBERS[BORROWER], "15430000001"),
            SPOUSE: ("borrower", NUMBERS[SPOUSE], "15430000002"),
            FIRST: ("guarantor", NUMBERS[FIRST], "15430000001")}, parties(bank, suit))
        check("and its freezes", frozen(bank, suit) == ["工资账户", "槐安路房产"])
        again = upload(bank, sheets)[1]
        check("the same file has nothing more to write", again[0]["verdict"] == "equal", again)


def check_next_month(bank):
    def guarantor(name, **cells):
        return {"合同编号": "AJ-10", "保证人": name, "联系电话": "15430000003"} | cells

    suit = carry_out(bank, upload(bank, {"保证人": [guarantor("王小明"), guarantor(FIRST)],
                                         "诉讼": [ledger(10)]})[0])["AJ-10"]
    first = parties(bank, suit)
    check("a sheet with a row for each guarantor adds them",
          first == {BORROWER: ("borrower", None, None),
                    "王小明": ("guarantor", None, "15430000003"),
                    FIRST: ("guarantor", None, "15430000003")}, first)
    carry_out(bank, upload(bank, {"诉讼": [ledger(10, 余额基准日="2026-11-30")]})[0])
    check("a ledger alone leaves them as they are", parties(bank, suit) == first)
    carry_out(bank, upload(bank, {"被告": [
        defendant(10, "王小红", "保证人"),
        defendant(10, FIRST, "保证人", 联系电话="15430000004")]})[0])
    check("a sheet of defendants alone completes one, and a similar name replaces nobody",
          parties(bank, suit) == first | {
              FIRST: ("guarantor", NUMBERS[FIRST], "15430000004"),
              "王小红": ("guarantor", None, "15430000001")}, parties(bank, suit))
    stranger, other_number = defendant(10, SECOND, "借款人"), "(2024)鲁9902民初9号"
    for rows, cause in (
            ([stranger, defendant(10, SPOUSE, "保证人")], "不是该合同的借款人"),
            ([defendant(10, BORROWER, "借款人"), stranger], "不是该合同的借款人"),
            ([stranger | {"案号": ledger(10)["案号"]}], "不是该合同的借款人"),
            ([defendant(10, SECOND, "保证人", 案号=other_number)], "案号不同"),
            ([defendant(11, SECOND, "借款人", 案号=other_number)], "没有该合同的案件")):
        items = upload(bank, {"被告": rows})[1]
        check("a mistyped contract adds no strangers, and no case",
              [item["verdict"] for item in items] == ["wrong"] and cause in str(faults(items)),
              items)
    many = [guarantor(family + given) for family in "孔严曹许沈邵田杨温路"
            for given in ("桂国", "英春", "立芳", "文海", "晓梅", "小军")]
    for sheets in ({"保证人": many[:57]},
                   {"诉讼": [ledger(12)], "保证人": [row | {"合同编号": "AJ-12"} for row in many]}):
        items = upload(bank, sheets)[1]
        check("a case has at most 60 parties", "61 名当事人" in str(faults(items)), faults(items))


def check_plain_headings(bank):
    """Whose 身份证号 is depends on the sheet, and not on what was chosen for another sheet."""
    guarantor = {"合同编号": "AJ-50", "借款人": BORROWER, "保证人": FIRST,
                 "身份证号": NUMBERS[FIRST]}
    suit = carry_out(bank, upload(bank, {
        "诉讼": [ledger(50)], "保证人": [guarantor],
        "查封": [freeze(50, "槐安路房产", 查封法院="云汀市中级人民法院")]})[0])["AJ-50"]
    check("a number that follows a guarantor's name is his", parties(bank, suit) == {
        BORROWER: ("borrower", None, None), FIRST: ("guarantor", NUMBERS[FIRST], None)},
        parties(bank, suit))
    check("the court of a freeze is not the trial court", frozen(bank, suit) == ["槐安路房产"])
    suit = carry_out(bank, upload(bank, {
        "诉讼": [ledger(51, 身份证号=NUMBERS[BORROWER], 保证人=FIRST)]})[0])["AJ-51"]
    check("in a later ledger the same heading is the borrower's", parties(bank, suit) == {
        BORROWER: ("borrower", NUMBERS[BORROWER], None), FIRST: ("guarantor", None, None)},
        parties(bank, suit))


def check_refusals(bank):
    own = ledger(20, 借款人证件号码=NUMBERS[BORROWER], 保证人=FIRST)
    roleless = {"另表": [{"合同编号": "AJ-20", "被告": SECOND, "案号": own["案号"]}], "诉讼": [own]}
    found = faults(upload(bank, roleless)[1])
    check("without a role nobody becomes a borrower",
          [fault[0] for fault in found] == ["另表"] and "当事人身份" in str(found), found)
    for name, row, cause in (
            ("a wrong number",
             defendant(20, SECOND, "保证人", 身份证号="379999196005170010"), "有效"),
            ("a second number",
             defendant(20, BORROWER, "借款人", 身份证号=NUMBERS[SECOND]), "不同"),
            ("another's number",
             defendant(20, SECOND, "共同借款人", 身份证号=NUMBERS[BORROWER]), "不同"),
            ("a second role", defendant(20, FIRST, "共同借款人"), "是保证人"),
            ("another borrower", defendant(20, SECOND, "借款人"), "不是该合同的借款人"),
            ("another case number", freeze(20, "房产", 案号="(2024)鲁9902民初9号"), "第 2 行不同"),
            ("the same balance and guarantor", own, "重复")):
        found = faults(upload(bank, {"诉讼": [own], "另表": [row]})[1])
        check(f"{name} is a fault of its own row",
              [fault[:2] for fault in found] == [("另表", 2)] and cause in found[0][2], found)
    found = faults(upload(bank, {"诉讼": [own], "另表": [
        defendant(20, BORROWER, "借款人"), defendant(20, SECOND, "借款人")]})[1])
    check("a stranger is no borrower beside the true one either",
          [fault[:2] for fault in found] == [("另表", 3)], found)
    roleless["另表"][0]["联系电话"] = "15430000001"
    items = upload(bank, roleless)[1]
    check("nor does he when the column is remembered as that of the parties",
          [item["verdict"] for item in items] == ["new"] and "不列为被告" in str(items), items)
    found = faults(upload(bank, {"诉讼": [own | {"案号": "", "立案日": ""}, own]})[1])
    check("of two suits in one sheet the first enters",
          [fault[1] for fault in found] == [3], found)
    items = upload(bank, {"诉讼": [ledger(20, 保证人=f"{FIRST}、{SECOND}",
                                        保证人电话="15430000005")]})[1]
    check("one telephone for two is only a memo",
          items[0]["verdict"] == "new" and "每人一个" in str(items[0]["notices"]), items)


def check_merged_rows(bank):
    row = ledger(30, 保证人=FIRST, 查封财产="槐安路房产")
    book, saved = Workbook(), io.BytesIO()
    blank = [None] * (len(row) - 2)
    for line in (row, row.values(), [*blank, SECOND, "工资账户"], [*blank, SPOUSE]):
        book.active.append(list(line))
    for column in range(1, len(row) - 1):
        book.active.merge_cells(start_row=2, end_row=4, start_column=column, end_column=column)
    book.save(saved)
    one = SheetImport(bank.officer, {"合并.xlsx": saved.getvalue()})
    found = faults(one.preview()["items"])
    check("a lone guarantor is not taken for a remark",
          [(line, "取消合并" in cause) for _, line, cause in found] == [(4, True)], found)
    suit = carry_out(bank, one)["AJ-30"]
    check("an amount that is merged like its contract counts once, with both guarantors",
          bank.listed(suit)["owed"]["total"] == "103000.00"
          and set(parties(bank, suit)) == {BORROWER, FIRST, SECOND}, bank.listed(suit))


def check_unknown_names(bank):
    one = bank.upload([ledger(40, 经办支行="青堂", 经办人="老周", 法院="青棠法院")])
    needed = {field["label"]: field["needs_choice"] for field in one.survey["words"]}
    check("the page learns which names refuse their rows",
          needed == {"经办支行": True, "经办人": True, "法院": False}, needed)


def main():
    with Consortium() as chain:
        bank = LedgerBank(chain)
        check_refusals(bank)
        check_orders(bank)
        check_next_month(bank)
        check_plain_headings(bank)
        check_merged_rows(bank)
        check_unknown_names(bank)
    check.finish()


if __name__ == "__main__":
    main()
