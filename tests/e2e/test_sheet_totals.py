#!/usr/bin/env python3
"""A sheet checks itself by its own total, and a person confirms its debt as a sum in yuan. Each
sheet has other headings, because choices are remembered for the same ones. All people are invented.
"""
import io
import tempfile
from datetime import date, timedelta
from itertools import count

from openpyxl import Workbook, load_workbook
from support.alone import OFFICER, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import SheetImport, review
from support.consortium import Checks

import import_command
from old_cases import as_csv
from old_loans import NUMBERS

check = Checks()
DAY = str(date.today() - timedelta(1))
LOAN = {"借款人": "岑望舒", "借款人证件号码": NUMBERS["岑望舒"], "放款金额": "200000",
        "放款日": "2025-04-15", "到期日": "2026-04-14", "年利率": "7.2%", "还款方式": "利随本清",
        "罚息上浮幅度": "50%", "余额基准日": DAY}
CASE = {"借款人": "石青禾", "法院": "云汀市青棠区人民法院", "余额基准日": DAY}
PRINCIPAL = {"本金余额": "150000"}
DOUBLED = PRINCIPAL | {"欠息合计": "15580", "正常利息": "3600", "罚息": "11700", "复利": "280",
                       "本息合计": "165580"}
DROPPED = PRINCIPAL | {"表内欠息余额": "1200", "表外欠息余额": "2400", "逾期罚息余额": "11700",
                       "复息余额": "280"}
SMALL = PRINCIPAL | {"正常利息": "1,050.00", "罚息": "6,400.00", "复利": "50.00"}
TOTAL = {"本息合计": "157,500.00"}
LAYOUTS = count(1)


def as_workbook(lines):
    """Numbers are stored as numbers."""
    book, saved = Workbook(), io.BytesIO()
    for line in lines:
        book.active.append(line)
    book.save(saved)
    return saved.getvalue()


class Desk:
    """Uploads sheets of one kind."""

    def __init__(self, officer, reviewer, kind):
        self.officer, self.reviewer, self.kind = officer, reviewer, kind

    def upload(self, *amounts, layout=None, as_xlsx=False):
        own = {f"档案{layout or next(LAYOUTS)}": "甲"}
        rows = [{"合同编号": f"{self.kind}-{n}"}
                | (LOAN if self.kind == "loans" else CASE | {"案号": f"（2025）鲁9902民初{n}号"})
                | cells | own for n, cells in enumerate(amounts, 1)]
        lines = [list(rows[0]), *(list(row.values()) for row in rows)]
        files = {"表.xlsx": as_workbook(lines)} if as_xlsx else {"表.csv": as_csv(lines)}
        one = SheetImport(self.officer, files)
        assert one.survey["sheets"][0]["kind"] == self.kind, one.survey["sheets"]
        return one

    def check(self, rule, holds, *shown):
        check(f"{self.kind}: {rule}", holds, *shown)


def outcomes(one):
    """Returns for each row its balance, or its faults."""
    return [str(item["faults"]) if item["faults"] else item.get("bank_balance")
            for item in one.preview()["items"]]


def count_stopped(draft):
    return sum(bool(item["faults"]) for item in draft["preview"]["items"])


def headings(amounts):
    return {amount["heading"] for amount in amounts}


def check_headings(desk):
    """The officer answers the question for the interest. He takes the proposals only afterwards,
    because what he adopts for one sheet is proposed for the next."""
    stopped = []
    for cells, interest, wrong, right in (
            (DOUBLED, "欠息合计", "177,560.00", "165,580.00"),
            (SMALL | {"欠息合计": "7,500.00"} | TOTAL, "欠息合计", "163,950.00", "157,500.00"),
            (SMALL | {"欠息金额": "7,500.00"} | TOTAL, None, "163,950.00", "157,500.00"),
            (DROPPED | {"本息余额": "165580"}, None, "153,600.00", "165,580.00"),
            (PRINCIPAL | {"欠息（含罚息、复利）": "7500", "罚息": "6400", "复利": "50"} | TOTAL,
             "欠息（含罚息、复利）", "163,950.00", "157,500.00")):
        layout = next(LAYOUTS)
        one = desk.upload(cells, layout=layout)
        if interest:
            one.assign(interest, "interest")
        [stop] = outcomes(one)
        desk.check(f"{list(cells)} is stopped with both figures",
                   wrong in stop and right in stop and not one.draft["preview"]["can_go_ahead"],
                   (stop, one.debt()))
        stopped.append((cells, layout, right))
    for cells, layout, right in stopped:
        one = desk.upload(cells, layout=layout)
        one.adopt_proposal()
        desk.check("the proposed columns give the books' figure",
                   outcomes(one) == [one.debt()["sum"]] == [right.replace(",", "")], one.debt())


def check_sum_without_total(desk):
    one = desk.upload(PRINCIPAL | dict.fromkeys(list(DROPPED)[1:], "") | {"客户号": "7001"},
                      DROPPED | {"客户号": "7002"})
    debt = one.debt()
    desk.check("the row with the most parts is shown, and unused amounts beside it",
               (debt["line"], debt["sum"]) == (3, "153600.00")
               and headings(debt["unused"]) == {"逾期罚息余额", "复息余额"}, debt)
    for heading in ("逾期罚息余额", "复息余额"):
        one.assign(heading, "penalty")
    desk.check("so the officer reaches the books' figure", one.debt()["sum"] == "165580.00",
               one.debt())


def check_confirmation(desk):
    principal, interest = ("本金余额", "欠息") if desk.kind == "loans" else ("本金", "利息")
    cells, layout = {principal: "15", interest: "15580"}, next(LAYOUTS)
    one = desk.upload(cells, layout=layout)
    desk.check("a principal in 万 is shown in yuan",
               [part["amount"] for part in one.debt()["parts"]] == ["15.00", "15580.00"])
    one.send("try")
    desk.check("nothing goes ahead until the sum is confirmed, even under the template's headings",
               not one.survey["is_complete"]
               and not one.draft.get("preview", {}).get("can_go_ahead"), one.draft)
    desk.check("an unconfirmed sum is not remembered as confirmed",
               desk.upload(cells, layout=layout).debt()["needs_confirmation"])
    outcomes(desk.upload(cells, layout=layout))
    desk.check("a confirmed one holds for the same headings only",
               [desk.upload(cells, layout=n).debt()["needs_confirmation"] for n in (layout, None)]
               == [False, True])


def check_rows(desk):
    def row(total, **cells):
        return PRINCIPAL | {"欠息": "7500", "本息合计": total} | cells

    rows = [row("157501.00"), row("157501.01"), row("157498.99"), row(""), row("不详"),
            row("157500", 本金余额=""), row("15.75万"), row("157499.99999999997")]
    layout = next(LAYOUTS)
    one = desk.upload(*rows, layout=layout)
    stopped = [n for n, said in enumerate(outcomes(one)) if "各项之和" in str(said)]
    debt = one.debt()
    desk.check("only a row that differs by more than 1.00 is stopped, and nothing is proposed",
               stopped == [1, 2] and debt["fitting_rows"] == 3 and debt["difference"]["rows"] == 2
               and not debt["difference"]["proposal"], (stopped, debt))
    [rest] = load_workbook(io.BytesIO(one.rest())).worksheets
    desk.check("those rows come back with the cause",
               rest.max_row == 3 and "本息合计：该行各项之和" in str(list(rest.values)[1]))
    seen = review(desk.reviewer, one.submit())
    desk.check("the reviewer sees the same sum, and the same stops",
               seen["survey"]["sheets"][0]["debt"] == debt and count_stopped(seen) == 2, seen)
    one = desk.upload(*rows, layout=layout)
    one.choose_total("")
    desk.check("a column that is not the whole debt stops nothing, nor does it next time",
               "各项之和" not in str(outcomes(one) + outcomes(desk.upload(*rows, layout=layout))))
    desk.check("but it does under other headings", "各项之和" in str(outcomes(desk.upload(*rows))))


def check_units(desk):
    one = desk.upload({"本金余额": 15, "欠息": 15580, "本息合计（元）": 165580.0004},
                      as_xlsx=True)
    desk.check("a total finds one part in another unit", "15,595.00" in outcomes(one)[0])
    one.assign("本金余额", "principal", "wan")
    desk.check("until its unit is chosen", outcomes(one) == ["165580.00"], one.debt())
    one = desk.upload({"本金余额（分）": "15000000.00", "本息合计（万元）": "15"})
    desk.check("each column has the unit that it states",
               outcomes(one) == ["150000.00"] and one.debt()["fitting_rows"] == 1, one.debt())
    one = desk.upload({"剩余本金": "15", "尚欠利息": "0.36", "挂账": "1.198", "应收总数": "16.558"})
    for heading, use in (("剩余本金", "principal"), ("尚欠利息", "interest")):
        one.assign(heading, use, "wan")
    one.choose_total("应收总数")
    one.adopt_proposal()
    desk.check("a chosen total and a proposed column have the principal's unit",
               outcomes(one) == ["165580.00"], one.debt())


def check_late_part(desk):
    def row(part):
        return PRINCIPAL | {"欠息": "3600", "罚金": part, "欠款总额": str(153600 + int(part or 0))}

    difference = desk.upload(*[row("")] * 120, row("11700")).debt()["difference"]
    desk.check("a part that only a late row has is found",
               difference["line"] == 122 and "罚金" in headings(difference["proposal"]), difference)


def check_memo_of_other_headings(desk):
    one = desk.upload(PRINCIPAL | {"欠息": "3600", "表外欠息": "2400"})
    assert outcomes(one) == ["153600.00"]
    one = desk.upload(PRINCIPAL | {"表内欠息": "1200", "表外欠息": "2400"})
    desk.check("a memo of another layout breaks no sum", outcomes(one) == ["153600.00"], one.debt())


def check_costs(desk):
    def stops(total, amount):
        cells = {"本金": "120000", "利息": "8000", "诉讼费": "1197", total: amount}
        return "各项之和" in outcomes(desk.upload(cells))[0]

    found = [stops("本息合计", "128000"), stops("本息合计", "129197"), stops("欠款合计", "129197"),
             stops("已收回本息合计", "5000"), stops("欠款合计", "128000"), stops("合计", "120000")]
    desk.check("only a total of principal and interest may omit the costs",
               found == [False] * 4 + [True] * 2, found)


def main():
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.start()
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer)
        loans, cases = (Desk(officer, reviewer, kind) for kind in ("loans", "cases"))
        for desk in loans, cases:
            check_memo_of_other_headings(desk)
            check_sum_without_total(desk)
            check_headings(desk)
            check_confirmation(desk)
            check_rows(desk)
            check_late_part(desk)
            check_units(desk)
        check_costs(cases)
        import_command.check_command(check, bank, officer)
    check.finish()


if __name__ == "__main__":
    main()
