#!/usr/bin/env python3
"""The import judges a row with what is already known: the stored loan, the cells that are merged
into the row, a person's choice and staff's edits. All people are invented."""
import io
import tempfile
from datetime import date, timedelta

from openpyxl import Workbook
from support.alone import OFFICER, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import SheetImport, ask
from support.consortium import Checks

from old_cases import as_csv
from old_loans import NUMBERS, as_zip, scan

check = Checks()
FIRST, LATER = (str(date.today() - timedelta(n)) for n in (40, 9))
MORTGAGE = {"抵押物": "望江路11号房产", "抵押人": "岑望舒"}


def loan(contract, **cells):
    return {"合同编号": contract, "借款人": "岑望舒", "借款人证件号码": NUMBERS["岑望舒"],
            "放款金额": "90000", "放款日": "2025-04-15", "到期日": "2026-04-14", "年利率": "7.2%",
            "还款方式": "利随本清", "余额基准日": FIRST, "本金余额": "64000",
            "欠息": "2150"} | cells


def guarantors(*names):
    return {"保证人": "、".join(names), "保证人证件号码": "、".join(NUMBERS[one] for one in names)}


def as_lines(rows):
    names = list(dict.fromkeys(name for row in rows for name in row))
    return [names, *([row.get(name, "") for name in names] for row in rows)]


def items_of(one):
    return {item["contract_no"]: item for item in one.preview()["items"]}


def refused(one):
    return [contract for contract, item in items_of(one).items() if item["faults"]]


class Desk:
    def __init__(self, bank):
        self.officer, self.reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(self.reviewer)

    def upload(self, *rows, scans=None):
        return SheetImport(self.officer, {"贷款.csv": as_csv(as_lines(rows))}, scans)

    def carry_out(self, one):
        done = one.carry_out(self.reviewer)
        assert done["state"] == "done" and done["refused"] == 0, done

    def loan_id(self, contract):
        return ask(self.officer, "loans/find", {"text": contract})["loans"][0]["id"]


def check_maximum_mortgage(desk):
    def rows(**cells):
        return [loan("MAX", **MORTGAGE, 抵质押最高债权额="120000") | cells,
                loan("PLAIN", **MORTGAGE) | cells, loan("UNSECURED") | cells]

    one = desk.upload(*rows())
    check("the page asks for the day that a maximum needs, and only that loan waits for it",
          "抵质押债权确定日" in one.questions() and refused(one) == ["MAX"], one.questions())
    one.answer("抵质押债权确定日", column="到期日")
    check("the answer applies only to the loan that needs it", not refused(one), one.draft)
    desk.carry_out(one)
    for name, cells in (("the remembered answer", {}), ("only the stored day", {"档案": "甲"})):
        preview = desk.upload(*rows(余额基准日=LATER, **cells)).preview()
        check(f"with {name}, next month is routine", preview["routine"]["n"] == 3, preview)
    dated = {"抵质押债权确定日": "2026-05-01", **MORTGAGE}
    check("a row's own day needs a maximum, in the row or stored",
          refused(desk.upload(loan("MAX", **dated), loan("PLAIN", **dated))) == ["PLAIN"])
    check("a sheet without a maximum is not asked for the day",
          "抵质押债权确定日" not in desk.upload(loan("PLAIN", **MORTGAGE)).questions())


def check_answers_of_other_rows(desk):
    """Each question that secured loans and firms raise is answered, beside a bare loan."""
    firm = "云汀市竹君食品有限公司"
    rows = [loan("BARE"), loan("FULL", **MORTGAGE, **guarantors("闻竹君"), 借款人=firm,
                               借款人证件号码=NUMBERS[firm], 抵质押最高债权额="120000"),
            loan("SECURED", **MORTGAGE)]
    for_all = desk.upload(rows[0]).questions()
    one = desk.upload(*rows)
    before = items_of(one)["BARE"]
    answered = {label: asked for label, asked in one.questions().items() if label not in for_all}
    for asked in answered.values():
        typed = "2025-04-15" if asked["label"].endswith("日") else "董事长"
        asked.update(value=asked["options"][0]["value"] if asked["options"] else typed,
                     origin="chosen")
    check("no answer about securities or firms touches a loan that has neither",
          len(answered) > 10 and items_of(one)["BARE"] == before and not refused(one), one.draft)


def check_merged_rows(desk):
    def upload(merged, second):
        first = loan("MERGED", 首次逾期日="2026-04-15", **guarantors("闻竹君"))
        book, saved = Workbook(), io.BytesIO()
        for line in as_lines([first, second | guarantors("晏清和")]):
            book.active.append(line)
        for column, name in enumerate(first, 1):
            if merged(name):
                book.active.merge_cells(start_row=2, end_row=3, start_column=column,
                                        end_column=column)
        book.save(saved)
        return SheetImport(desk.officer, {"贷款.xlsx": saved.getvalue()})

    for name, merged in (
            ("repeated cells", lambda name: False),
            ("balances of their own", lambda name: name not in ("本金余额", "欠息")
             and "保证人" not in name)):
        item = items_of(upload(merged, loan("MERGED")))["MERGED"]
        check(f"rows with {name} may be two notes", "借据编号" in str(item["faults"]), item)
    one = upload(lambda name: "保证人" not in name, {})
    item = items_of(one)["MERGED"]
    check("rows whose amounts are merged are one note",
          item.get("bank_balance") == "66150.00" and "只作为备注" not in str(item), item)
    desk.carry_out(one)
    records = ask(desk.officer, f"loans/{desk.loan_id('MERGED')}/records")["records"]
    kinds = [record["kind"] for record in records]
    check("with the borrower and both guarantors",
          [kinds.count(kind) for kind in ("loan.drawdown", "loan.party")] == [1, 3], kinds)


def check_joint_guarantees(desk):
    contracts = ("HT-61", "HT-62")
    rows = [loan(no, **MORTGAGE, **guarantors("闻竹君", "晏清和")) for no in contracts]
    files = {f"{no}岑望舒/保证合同.pdf": scan("保证合同", no) for no in (*contracts, "HT-63")}
    one = desk.upload(*rows, loan("HT-63", **MORTGAGE, **guarantors("闻竹君")),
                      scans={"影像.zip": as_zip(files)})
    doubtful = one.preview()["doubtful_scans"]
    check("a sole guarantor's contract needs no choice", len(doubtful) == 2, doubtful)
    one.scan_choices = [{"name": doubtful[0]["common_name"], "paper": "保证合同",
                         "party": "保证人"}]
    items = items_of(one)
    check("a folder's borrower, who also gave the mortgage, does not overrule 全部保证人",
          all(f"{name}的保证合同" in str(items[no]["facts"])
              for no in contracts for name in ("闻竹君", "晏清和")), one.draft["preview"])


def check_edited_columns(desk):
    def month(**cells):
        one = desk.upload(loan("EDITED", 余额基准日=LATER) | own | cells)
        item = items_of(one)["EDITED"]
        return [change["label"] for change in item["changes"] if change["label"] in own], item

    own = {"下次走访": "2026-11-05", "承诺还款": "5000", "抵押率": "0.615"}
    desk.carry_out(desk.upload(loan("EDITED") | own))
    route = f"suits/{desk.loan_id('EDITED')}/memos"
    [listed] = ask(desk.officer, "memos")["loans"][-1:]
    ids = {one["label"]: str(one["id"]) for one in listed["memos"]}
    for label, text in (("下次走访", "2026-12-20"), ("承诺还款", "8000"), ("抵押率", "0.7")):
        ask(desk.officer, route, {"act": "edit", "memo": ids[label], "text": text})
    for day, amount in (("2026/11/5", "5,000.00"), ("2026年11月5日", "¥5,000"),
                        ("2026-11-05 00:00:00", "5000.0")):
        changed, item = month(下次走访=day, 承诺还款=amount)
        check(f"{day} and {amount} are the old values, and undo no edit",
              not changed and item.get("is_routine"), item)
    for cells in ({"下次走访": "2026/11/6"}, {"下次走访": "2026/11/5 9:30"},
                  {"承诺还款": "5,000.01"}, {"承诺还款": "50,00"}, {"抵押率": "0.616"}):
        changed, item = month(**cells)
        check(f"{cells} replaces an edit, in a row that is not routine",
              changed == list(cells) and not item.get("is_routine"), item)
    check("a ledger that follows an edit is routine",
          month(承诺还款="8,000.00")[1].get("is_routine"))


def main():
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.start()
        desk = Desk(bank)
        check_edited_columns(desk)
        check_merged_rows(desk)
        check_joint_guarantees(desk)
        check_answers_of_other_rows(desk)
        check_maximum_mortgage(desk)
    check.finish()


if __name__ == "__main__":
    main()
