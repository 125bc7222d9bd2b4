"""One sheet of overdue loans with their balances and no history, under a bank's own headings, and
their scans. All people are invented."""
from dataclasses import dataclass
from datetime import date, timedelta

from check_digits import REGION, credit_code, id_number
from interest import BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL, Note, make_plan
from loans import add_months
from old_loans import scan, yuan

SURNAMES, GIVEN_NAMES = "岑闻晏邵阮蔺祝佟连乐", ("望舒", "竹君", "清和", "听澜", "青川", "远山")
PERSON, FIRM, SHOP = "person", "firm", "shop"
# The lengths have no common divisor, so that thirty loans have many combinations.
BORROWERS = (PERSON, FIRM, PERSON, SHOP, PERSON)
METHODS = (BULLET, EQUAL_INSTALMENT, EQUAL_INSTALMENT, BULLET, EQUAL_PRINCIPAL, BULLET,
           EQUAL_INSTALMENT)
SECURITIES = ("信用", "保证", "抵押")
OWN_WORDS = {BULLET: "息月清本尾清"}
MONTHS_AGO, PAID_N = 15, 7


@dataclass
class BookedLoan:
    row: dict
    principal: int
    interest: int  # of all kinds


def make_person(n):
    """Returns a name, an identity number and an address."""
    return (SURNAMES[n % len(SURNAMES)] + GIVEN_NAMES[n // len(SURNAMES)],
            id_number(REGION, "19780612", 301 + n), f"云汀市青棠区望江路{n + 11}号")


def borrower_cells(n):
    name, number, address = make_person(n)
    kind = BORROWERS[n % len(BORROWERS)]
    cells = {"用信主体": name, "证件号": number, "联系地址": address}
    if kind == PERSON:
        return cells
    cells |= {"法人代表": name, "法人身份证号": number,
              "证件号": credit_code(1 if kind == FIRM else 2, REGION, f"MA0KD{n:03}")}
    if kind == SHOP:
        return cells | {"用信主体": f"青棠区{name}茶叶店"}
    return cells | {"用信主体": f"云汀市{name}食品有限公司"}


def security_cells(n, row):
    """As a core system exports them: without their days, registration or maximum."""
    kind = SECURITIES[n % len(SECURITIES)]
    name, number, address = make_person(len(SURNAMES) * len(GIVEN_NAMES) - 1 - n // 3)
    guarantor = {"担保人": name, "担保人证件号": number, "担保人住址": address, "保证类型": "连带",
                 "保证期限": "3年"}
    mortgage = {"押品": f"{row['联系地址']}房产", "产权人": row["用信主体"]}
    if kind == "抵押" and row["用信主体"].endswith("公司"):
        return {"主担保方式": "抵押+保证"} | mortgage | guarantor
    return {"主担保方式": kind} | {"信用": {}, "保证": guarantor, "抵押": mortgage}[kind]


def keep_books(n, method, start, through):
    """Returns the account after the first instalments, at the end of the day `through`."""
    fen, rate = 20_000_000 + 1_300_000 * n, 72_000 - 750 * n
    dues = [add_months(start, month + 1) for month in range(36 if n % 2 else 12)]
    plan = make_plan(method, fen, rate, 360, start, dues)
    note = Note(fen, rate, rate * 3 // 2, 360, start, dues[-1], [one[:2] for one in plan])
    for day in dues[:PAID_N]:
        note.pay(day, sum(note.due(day)))
    note.reach(through + timedelta(1))
    return note


def make_loan(n, today):
    """Every second loan is still running. Two in four state their interest in parts."""
    method, through = METHODS[n % len(METHODS)], today - timedelta(3)
    start = add_months(today.replace(day=21), -MONTHS_AGO)
    note = keep_books(n, method, start, through)
    interest, penalty, compound, overdue = note.due(note.day)
    interest += note.not_due(note.day)[0]
    total = interest + penalty + compound
    row = {"协议号": f"XD-{n + 101}", "借据号": f"JJ{n + 7001}", **borrower_cells(n),
           "网点": "青棠支行", "客户经理": "赵明远",
           "签约日": str(start - timedelta(2)),
           "投放（万元）": f"{note.drawn / 1_000_000:g}", "起息日": str(start),
           "止息日": str(note.maturity), "执行利率": f"{note.rate / 10_000:g}%",
           "逾期加收比例": "50%", "偿还方式": OWN_WORDS.get(method, method),
           "数据日期": str(through), "结欠本金": yuan(note.principal), "表内外挂账": yuan(total)}
    if n % 4 >= 2:
        row |= {"表内外挂账": yuan(interest), "欠罚息": yuan(penalty), "欠复利": yuan(compound),
                "逾期本金": yuan(overdue), "逾期天数": str((note.day - note.overdue_since).days)}
    return BookedLoan(row | security_cells(n, row), note.principal, total)


def make_loans(count):
    return [make_loan(n, date.today()) for n in range(count)]


def make_scans(rows):
    files = {}
    for row in rows:
        contract = row["协议号"]
        files[f"{contract}.pdf"] = scan("借款合同", f"合同编号：{contract}",
                                        f"借款人：{row['用信主体']}", "（正文从略）")
        for name, number in ("用信主体", "证件号"), ("法人代表", "法人身份证号"), (
                "担保人", "担保人证件号"):
            if name in row:
                files[f"证件/{row[number]}.pdf"] = scan("证件", row[name], row[number])
        for column, title in ("担保人", "保证合同"), ("押品", "抵押合同"), ("押品", "他项权证"):
            if column in row:
                files[f"{contract}_{title}.pdf"] = scan(title, f"主合同：{contract}", row[column])
    return files
