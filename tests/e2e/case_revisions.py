"""A later sheet is compared with the cases that are there, and corrects them. test_case_import.py
runs these checks."""
import io
from urllib.parse import quote, unquote

import openpyxl

from support.bank.sheet_import import SheetImport
from support.court.judgment_files import prefilled_values
from support.loans.scripted_loan import StaffClient
from support.waiting import settle

from check_digits import id_number
from old_cases import as_csv

ROW = {"合同号": "XG-1", "被执行人": "石青禾", "保证人": "连知远", "保证方式": "连带责任担保",
       "支行": "青棠支行", "经办人": "officer", "管辖法院": "云汀市青棠区人民法院",
       "案号": "(2022)鲁9902民初7001号", "执行案号": "(2022)鲁9902执7001号", "起诉日": "2022.3.1",
       "判决日期": "2022.5.6", "生效时间": "2022.5.26", "履行期限届满日": "2022.6.5",
       "申请执行日": "2022.7.4", "执行结果": "已终本", "执行结束日": "2022.12.20",
       "余额基准日": "2026.5.22", "本金": "30000", "利息": "25000", "加倍利息": "0",
       "年利率": "7.2%", "复利年利率": "0", "此后的加倍利息": "不计", "上门地点": "槐安路1号"}
FREEZE = {"查封财产": "槐安路住宅", "财产种类": "住宅", "查封日": "2023.6.26",
          "查封到期日": "2026.6.25"}


class Desk:
    def __init__(self, check, life):
        self.check, self.life, self.officer = check, life, life.officer

    def upload(self, *rows):
        names = list(dict.fromkeys(name for row in rows for name in row))
        lines = [names, *([row.get(name, "") for name in names] for row in rows)]
        return SheetImport(self.officer, {"台账.csv": as_csv(lines)})

    def preview(self, row):
        return self.upload(row).preview()["items"][0]

    def records(self):
        sql = self.life.chain.databases["bank"].sql
        return sql("SELECT count(*) FROM record"), sql("SELECT count(*) FROM loan_memo")

    def carry_out(self, row):
        """Returns the row's preview and, if it is new, its suit. A second upload writes nothing."""
        upload = self.upload(row)
        item, = upload.preview()["items"]
        assert item["verdict"] in ("new", "changed"), item
        done = upload.carry_out(self.life.reviewer)
        assert (done["state"], done["imported"]) == ("done", 1), done
        settle()
        again = self.upload(row).preview()
        self.check("the same file has nothing more to write", not again["can_go_ahead"]
                   and changes(again["items"][0]) == [] and not again["counts"]["wrong"], again)
        return item, quote(f"台账{done['id']}-0002")

    def total(self, suit):
        return self.life.debt(suit)["owed"]["total"]

    def last_days(self, suit, code):
        return [row.get("last") for row in self.officer.ask(f"suits/{suit}/days")["rows"]
                if row["code"] == code]

    def cells(self, suit):
        return self.officer.ask(f"memos?cases={suit}")["cases"][unquote(suit)]

    def act_on_entry(self, suit, event, **values):
        route = f"suits/{suit}/days"
        known = next({**prefilled_values(act), **act["with"]}
                     for one in self.officer.ask(route)["entered"] for act in one["acts"]
                     if act["key"] == event)
        self.officer.ask(route, {**known, **values, "act": "enter", "reason": "案卷"}, "proof/1")


def changes(item, *, conflicts=False):
    return [(one["label"], one["before"], one["after"]) for one in item["changes"]
            if ("conflict" in one) == conflicts]


def check_wrong_principal(desk):
    """30,000 by mistake. Ten days at 7.2% have passed since the balance."""
    item, suit = desk.carry_out(ROW)
    desk.check("a new row shows its debt", item.get("debt_today") == "55060.00", item)
    item, _ = desk.carry_out(ROW | {"本金": "300000"} | FREEZE)
    desk.check("the preview shows both changes, and their outcome", changes(item) == [
        ("本金", "30000.00", "300000.00"), ("查封财产", "", "槐安路住宅，2023-06-26 至 2026-06-25")]
        and item.get("debt_today") == "325600.00" and "deadline_on" in item, item)
    desk.check("the debt is corrected, and the freeze has its reminder",
               desk.total(suit) == "325600.00" and len(desk.last_days(suit, "renew")) == 1)
    bare = {name: ROW[name] if name in ("合同号", "被执行人") else "" for name in ROW}
    desk.check("an empty cell erases nothing", desk.preview(bare)["verdict"] == "equal",
               desk.preview(bare))
    other = desk.preview(ROW | {"被执行人": "温秋实", "案号": "(2022)鲁9902民初7009号"})
    desk.check("a mistyped contract rewrites no case", "借款人不同" in str(other["faults"]), other)
    return suit, ROW | {"本金": "300000"} | FREEZE


def check_balances(desk, suit, row):
    def cash():
        settle()
        return desk.life.reviewer.ask("reports/recoveries")["total"].get("cash")

    desk.officer.ask(f"suits/{suit}/judged", {"act": "transfer", "on": "2026-05-25",
                                              "amount": "5000", "way": "法院执行款"})
    received = cash()
    later = row | {"余额基准日": "2026.5.31", "利息": "20540"}
    partial = desk.preview(later | {"利息": ""})
    desk.check("a later balance states every sum", "新基准日" in str(partial["faults"]), partial)
    desk.carry_out(later)
    desk.check("it is a new balance, and takes no cash from the month",
               (desk.total(suit), cash()) == ("320600.00", received)
               and "stopped" not in desk.life.debt(suit), desk.life.debt(suit))
    old = desk.preview(row | {"本金": "1"})
    desk.check("an earlier one changes nothing", old["verdict"] == "equal"
               and "比系统中的旧" in str(old["notices"]), old)
    return later


def check_conflicts(desk, suit, row):
    desk.act_on_entry(suit, "effective", on="2022-05-30")
    item, _ = desk.carry_out(row | {"履行期限届满日": "2022.6.9", "上门地点": "槐安路2号"})
    desk.check("staff's value stays, and the other changes go ahead",
               changes(item, conflicts=True) == [("生效日", "2022-05-30", "2022-05-26")]
               and [label for label, *_ in changes(item)] == ["履行期限届满日", "上门地点"]
               and [desk.cells(suit)[day] for day in ("生效日", "履行期限届满日")]
               == ["2022-05-30", "2022-06-09"], item)
    memos = desk.officer.ask(f"suits/{suit}/memos")["memos"]
    desk.check("a memo is updated, and not doubled",
               [(one["label"], one["text"]) for one in memos] == [("上门地点", "槐安路2号")], memos)
    row |= {"履行期限届满日": "", "上门地点": ""}
    item = desk.preview(row | {"履行期限届满日": "2022.5.28"})
    desk.check("a change that needs the refused one waits too", item["verdict"] == "conflict", item)
    return row | {"生效时间": ""}


def check_later_events(desk, suit, row):
    before = desk.last_days(suit, "renew")
    resumed = row | {"执行案号": "(2026)鲁9902执恢5号", "执行结果": "执行中", "执行结束日": "",
                     "查封日": "2026.5.20", "查封到期日": "2029.5.19"}
    desk.carry_out(resumed)
    page = str(desk.officer.ask(f"suits/{suit}/days"))
    desk.check("a resumed enforcement and a renewal are added to the earlier ones",
               desk.cells(suit)["执行结果"] == "执行中" and "2022-12-20" in page
               and "2023-06-26" in page and desk.last_days(suit, "renew")[0] > before[0], page)
    desk.check("the old file undoes neither", desk.preview(row)["verdict"] == "equal",
               desk.preview(row))
    StaffClient(desk.life.world.port, desk.life.world.bank, "successor", "officer")
    number = id_number("379999", "19700517", 7)
    desk.carry_out(resumed | {
        "被执行人": "石清禾", "保证人": "连知远、连知夏", "保证人证件号码": f"{number}；无",
        "经办人": "successor", "起诉金额": "400000", "核销日": "2025.12.31"})
    defendants = str(desk.officer.ask(f"suits/{suit}/facts")["defendants"])
    desk.check("parties are corrected and added", desk.cells(suit)["保证人"] == "连知远；连知夏"
               and "石清禾" in defendants and "石青禾" not in defendants, defendants)
    desk.carry_out(dict.fromkeys(row, "") | {"合同号": "XG-1", "核销日": "2025.12.30"})
    totals = desk.officer.ask(f"suits/{suit}/memos")["totals"]
    desk.check("as are the totals and the write-off",
               (totals["claimed"], totals["written_off_on"]) == ("400000.00", "2025-12-30"), totals)


def check_edited_cells(desk, suit):
    row = dict.fromkeys(("借款人", "支行", "经办人", "法院", "案号"), "")
    row |= {"合同号": "XG-1", "案件编号": unquote(suit), "金额说明": "估算"} | desk.cells(suit)
    desk.check("the exported cells are equal", desk.preview(row)["verdict"] == "equal",
               desk.preview(row))
    for name, value in (("本金", "1000"), ("查封到期日", "2029-05-18"), ("保证方式", "连带；一般"),
                        ("执行结果", "终结执行"), ("导入的上门地点", "无")):
        item = desk.preview(row | {name: value})
        desk.check(f"an edited {name} is one change",
                   item["verdict"] == "changed" and len(item["changes"]) == 1, item)


def check_words(desk):
    def new_case(n, **cells):
        return desk.carry_out(ROW | {"合同号": f"XG-{n}", "案号": f"(2022)鲁9902民初700{n}号",
                                     "执行案号": ""} | cells)

    _, suit = new_case(2, 执行结果="终结执行", 执行结束日="2025.3.3", 执行立案日="2022.7.6")
    desk.check("终结执行 is no 终本: the two years run", desk.last_days(suit, "enforce")
               and "终结执行" in str(desk.officer.ask(f"suits/{suit}/days")))
    item, suit = new_case(3, 执行结果="执行和解", 执行结束日="", 诉讼费="30870000")
    desk.check("执行和解 stops the sum, and costs above the principal are questioned",
               "stopped" in desk.life.debt(suit) and "多于本金" in str(item["notices"]), item)
    _, suit = new_case(4, 案号="(2022)云仲裁字第12号", 生效时间="")
    desk.check("an award is final, and no judgment", desk.cells(suit)["生效日"] == "2022-05-06"
               and "裁判日" not in desk.cells(suit) and desk.total(suit) == "55060.00"
               and "云仲裁字第12号" in str(desk.officer.ask(f"suits/{suit}/memos")))


def check_drafted_suit(desk):
    before = desk.records()
    upload = desk.upload(ROW | {"合同号": desk.life.loan.loan.number} | FREEZE)
    preview = upload.preview()
    desk.check("a suit that was drafted here is never rewritten", desk.records() == before
               and preview["items"][0]["verdict"] == "conflict" and not preview["can_go_ahead"],
               preview)


def check_export(check, life, workbook):
    """`workbook` is the list's own export of all loans and suits."""
    preview = SheetImport(life.officer, {"诉讼案件.xlsx": workbook}).preview()
    others = [item for item in preview["items"] if item["verdict"] != "equal"]
    check("the unedited export is all equal", preview["counts"]["equal"] > 10 and not others
          and not preview["blocking"], (others[:3], preview["blocking"]))
    book, edited = openpyxl.load_workbook(io.BytesIO(workbook)), io.BytesIO()
    _, _, names, *rows = book.active.rows
    cells = [{name.value: cell for name, cell in zip(names, row, strict=True)} for row in rows]
    next(row for row in cells if row["合同号"].value == "XG-1")["本金"].value = 123456
    book.save(edited)
    items = SheetImport(life.officer, {"诉讼案件.xlsx": edited.getvalue()}).preview()["items"]
    found = [change for item in items for change in changes(item)]
    check("an edited cell is its one change", found == [("本金", "300000.00", "123456.00")], found)


def check_revisions(check, life):
    desk = Desk(check, life)
    suit, row = check_wrong_principal(desk)
    row = check_conflicts(desk, suit, check_balances(desk, suit, row))
    check_later_events(desk, suit, row)
    check_edited_cells(desk, suit)
    check_words(desk)
    check_drafted_suit(desk)
