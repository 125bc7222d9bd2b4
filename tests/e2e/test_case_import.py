#!/usr/bin/env python3
"""A bank imports its existing cases: how sheets are read, who approves them, a crash, and an
imported case beside the same case lived here. All people are invented."""
import io
import json
import os
import re
import zipfile
from datetime import date, timedelta
from decimal import Decimal
from types import SimpleNamespace
from unittest.mock import patch
from urllib.parse import quote, unquote

from support.bank.case_commands import run_with_stdin
from support.bank.sheet_import import preview_sheet, start_import
from support.bank.staff_forms import progress_entry
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.judgment_files import prefilled_values
from support.loans.scripted_loan import PASSWORD, ScriptedLoan, StaffClient
from support.suits.lived_suit import InstalmentLoan, Life
from support.suits.motions import motion_api_path
from support.suits.settlements import pdf_text
from support.waiting import is_listening, settle, until
from support.year.simulation import set_simulated_date

import case_memos
import case_old_sheets
import case_revisions
import case_workflow
from old_cases import as_csv, old_case, table
from suit_facts import COURTS

check = Checks()
ROUTE, TODAY, CRASHED = "case-imports", date(2026, 6, 1), 120
WRONG = [("合同编号", "TZ-1、TZ-2", "多个合同"), ("合同编号", "tz—1", "重复"),
         ("借款人", "石青禾等3人", "哪几人"), ("借款人", "", "未填写"),
         ("保证人", "连知远 连知夏", "哪几人"), ("保证人", "连知远连知夏", "个人还是单位"),
         ("借款人证件号码", "379999196005170010", "有效"),
         ("经办支行", "青堂支行", "没有该支行"), ("经办人", "reviewer", "经办账号"),
         ("案号", "(2024)鲁9902民初1号(2024)鲁9902民初2号", "两个案号"),
         ("案号", "(2024)鲁9902民初1、2号", "写全"), ("裁判日", "05/06/2024", "日"),
         ("裁判日", "2024.2.30", "日"), ("生效日", "2020.1.1", "早于"),
         ("余额基准日", "2026.6.2", "晚于"), ("余额基准日", "2024.1.1", "早于"),
         ("本金", "约10", "金额"), ("本金", "-3", "金额"), ("本金", "1000元", "金额"),
         ("年利率", "0.0435", "4.35"),
         ("执行结果", "终结", "无法识别"), ("执行结果", "执行完毕", "仍有余额"),
         ("查封到期日", "2027.1.1", "有 2 项"), ("利息", "N/A", "金额"),
         ("案号", "(2024)鲁9902民初101/102号", "写全"), ("案号", "(2024)鲁9902民初1-3号", "写全"),
         ("保证人", "连远连夏", "个人还是单位"), ("保证人", "连知远、配偶", "哪几人"),
         ("保证人", "青禾、有限公司", "哪几人"), ("保证人", "青禾有限公司连知远", "哪几人"),
         ("保证人", "待补", "含义不明"), ("执行结果", "不详", "含义不明"),
         ("查封到期日", "2026.9.1；2028.9.1", "最长期限")]
ON_APPEAL = {"二审裁判日": "2024.12.20", "二审结果": "调解"}
DOUBTFUL = [({"此后的加倍利息": "无"}, "此后的加倍利息"),
            (ON_APPEAL | {"结案方式": "调解"}, "结案方式"),
            ({"案号": "(2025)鲁9902民初1号"}, "裁判日"), ({"年利率": "0"}, "复利年利率"),
            ({"生效日": "", "履行期限届满日": "2024.1.1"}, "履行期限届满日")]
NO_EFFECT = {"生效日": "", "履行期限届满日": ""}
OF_BALANCE = ("'on': '2019-09-09', 'amount'|2019年9月9日及此前的加倍利息"
              "|'kind': 'balance', 'on': '2019-09-09'|按2019年9月9日台账余额续算")
NO_FILING = {"起诉日": "", "立案日": ""}
READ = {"保证人": "连知远；连知夏", "案号": "（2024）鲁9902民初1302号",
        "执行案号": "（2025）鲁9902执1212号", "经办人": "officer", "生效日": "2024-12-27",
        "余额基准日": "2026-05-01", "本金": "115000.00", "年利率": "6.525%",
        "复利年利率": "6.525%", "查封财产": "槐安路房产；工资账户"}
MAPPING = """{kind: case.import, file: cases, source: ledger, charset: utf-8, format: csv,
spreadsheet: true, event_number: [借款合同], matter: 合同编号,
columns: {借款合同: 合同编号, 客户: 借款人, 收案: {field: 立案日, date: DD/MM/YYYY}},
constants: {经办支行: 青棠支行, 经办人: officer, 法院: 澜屿县人民法院}}"""


def case(n, **cells):
    return old_case(n, TODAY, "officer") | cells


def plain(*rows):
    return as_csv([list(rows[0]), *(list(row.values()) for row in rows)])


def faults_of(who, sheet):
    return preview_sheet(who, sheet)["reading"]["faults"]


def command(life, user, *arguments):
    return run_with_stdin(PASSWORD, "case-import", *arguments, "--user", user,
                          "--socket", life.chain.socket)


def approve(life, sheet):
    _, suits = start_import(life.officer, life.reviewer, sheet)
    return [quote(suit) for suit in suits]


def finish(life):
    newest = until(lambda: life.officer.ask(ROUTE)["imports"][0], lambda n: n["state"] != "running")
    settle()
    return newest["state"], newest["imported"], newest["existing"]


def as_workbook(template, lines):
    rows = "".join("<row>" + "".join(f'<c t="inlineStr"><is><t>{cell}</t></is></c>'
                                     for cell in line) + "</row>" for line in lines)
    merged = "".join(f'<mergeCell ref="{ref}"/>' for ref in ("A1:Z1", "A2:A3", "W2:Y2", "Z2:AB2"))
    data = f"<sheetData>{rows}</sheetData><mergeCells>{merged}</mergeCells>"
    out = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(template)) as old, zipfile.ZipFile(out, "w") as new:
        for name in old.namelist():
            new.writestr(name, re.sub("(?s)<sheetData>.*</sheetData>", data,
                                      old.read(name).decode()))
    return out.getvalue()


def check_reading(life):
    lines = table([case(1200), case(1201)])
    template = life.officer.ask(f"{ROUTE}/template?kind=cases")
    text, read = as_csv(lines).decode("utf-8-sig"), preview_sheet(life.officer, as_csv(lines))
    variants = {
        "GB 18030": text.encode("gb18030"), "UTF-16": text.replace(",", "\t").encode("utf-16"),
        "semicolons and CR": text.replace(",", ";").replace("\n", "").encode(),
        "spaces": text.replace(",", ", ").encode(),
        "a space under 万元": text.replace("（万元）,", "（万元）, ").encode(),
        "年月日": re.sub(r"(\d{4})\.(\d+)\.(\d+)", r"\1年\2月\3日", text).encode(),
        "万 in cells": text.replace("（万元）", "").replace(".5,0.431", ".5万,4310").encode(),
        "merged cells": as_workbook(template, [[cell.replace("、", "\n") for cell in line]
                                               for line in lines])}
    for way, sheet in variants.items():
        again = preview_sheet(life.officer, sheet)
        check(f"the same with {way}", [one | {"sheet": ""} for one in again["items"]]
              == [one | {"sheet": ""} for one in read["items"]]
              and "8620.00" in str(again["reading"]["read_as"]["sums"]), again)
    _, suit = approve(life, as_csv(lines))
    finish(life)
    cells = life.officer.ask(f"memos?cases={suit}")["cases"][unquote(suit)]
    facts = {one["label"]: one["value"] for one in read["items"][1]["facts"]}
    check("a title, two header rows, 万元, lists and a total", unquote(suit).endswith("-0005")
          and (read["items"][1]["contract_no"], read["items"][1]["borrower"])
          == ("TZ-001202", "路望川") and READ.items() <= (facts | cells).items(), (cells, facts))
    for way, sheet in variants.items():
        counts = preview_sheet(life.officer, sheet)["counts"]
        check(f"with {way}, every value is the stored one", counts["equal"] == 2, counts)


def check_faults(life):
    empty = preview_sheet(life.officer, life.officer.ask(f"{ROUTE}/template?kind=cases"))
    check("the template's example is no case",
          not empty["reading"]["faults"] and not empty["can_go_ahead"], empty)
    sheet = life.chain.folder / "wrong.csv"
    sheet.write_bytes(as_csv(table([case(99), *(
        case(n, **{column: value}) for n, (column, value, _) in enumerate(WRONG))])))
    wrong = faults_of(life.officer, sheet.read_bytes())
    causes = {fault["cell"]: fault["cause"] for fault in wrong}
    for line, (column, value, cause) in enumerate(WRONG, 5):
        at = list(case(0)).index(column)
        cell = f"{'A' * (at // 26)}{chr(ord('A') + at % 26)}{line}"
        check(f"{cell} {value}: {cause}", cause in causes.get(cell, ""), causes.get(cell))
    for cells, column in DOUBTFUL:
        faults = faults_of(life.officer, plain(case(0, **cells)))
        check(f"{cells} is not guessed", column in [one["column"] for one in faults], faults)
    sound = preview_sheet(life.officer, plain(case(
        0, 保证人="欧阳知远、青禾有限公司云汀分公司", 利息="0", 执行结果="无",
        案号="(2024) 鲁9902 民初 100 号")))
    check("clear cells of those kinds are read", sound["counts"]["new"] == 1, sound)
    firm = faults_of(life.officer, plain(case(0, 借款人="青禾商贸有限公司")))
    check("a firm is not taken for its head", "是单位" in str(firm), firm)
    said = command(life, "officer", "submit", sheet, "--confirm")
    check("the command keeps no sheet with faults", said.returncode == 1
          and "--skip-wrong" in said.stderr and not life.officer.ask(ROUTE)["imports"], said)
    sheet.write_bytes(plain(case(0, 欠息="5", 担保人="路望川", 已收利息="1", 备注="无", 利息="0",
                                 起诉本金="9", 判决生效时间="2025.1.1")))
    said = command(life, "officer", "submit", sheet)
    check("a debt, party or day under another header is named, and waits for a confirmation",
          re.findall("“(.*)”列存为备注，但可能是", said.stdout)
          == ["欠息", "担保人", "判决生效时间"]
          and said.returncode == 1 and "--debt" in said.stderr, said)


def check_totals(life):
    def faults(*rows):
        rows = [case(n, 本金=row) if isinstance(row, int)
                else dict.fromkeys(case(0), "") | {"合同编号": row[:2], "本金": row[2:]}
                for n, row in enumerate(rows)]
        return [one["cell"] for one in faults_of(life.officer, as_csv(table(rows)))]

    check("totals and subtotals agree", not faults(1, 2, "小计3", 4, "小计4", "合计7")
          and not faults("合计3", 1, 2))
    check("a wrong total is named", faults(1, 2, "合计4") == faults(1, 2, "合计0") == ["W6"])


def check_review(life):
    sheet, mapping = life.chain.folder / "own.csv", life.chain.folder / "own.yaml"
    sheet.write_text("借款合同,客户,收案\nOWN-1,石青禾,20/05/2026\n")
    mapping.write_text(MAPPING)
    said = command(life, "reviewer", "submit", sheet, "--mapping", mapping)
    check("a mapping reads other headers", "已提交复核：第 1 批" in said.stdout, said)
    for user, cause in (("officer", "复核人"), ("reviewer", "另一人")):
        said = command(life, user, "approve", "1")
        check(f"this {user} cannot approve it", said.returncode == 1 and cause in said.stderr, said)
    far = StaffClient(life.world.port, life.world.bank, "far", "reviewer", "白鹭支行")
    far.sign_in()
    check("another sub-branch reaches nothing", not far.ask(ROUTE)["imports"]
          and far.send(ROUTE, {"act": "approve", "id": "1"})[0] == 404
          and "权限范围" in str(faults_of(far, as_csv(table([case(0)])))))
    said = command(life, "reviewer", "return", "1", "--reason", "传错了", "--json")
    check("a returned file is gone", json.loads(said.stdout)["imports"][0]["state"] == "returned"
          and not life.chain.databases["bank"].sql("SELECT 1 FROM case_import_file"), said)
    return far


def import_cases(life, *rows):
    """No freeze ends soon enough to be a task."""
    rows = [row if "无" in row["查封到期日"] else row | {"查封到期日": "2028.1.1；2027.5.1"}
            for row in rows]
    suits = approve(life, as_csv(table(rows)))
    finish(life)
    return suits


def undated(staff):
    """Returns the days that the list of suits says are lacking, by suit."""
    return {quote(one["reference"]): one["lacks"] for one in staff.ask("suits")["suits"]
            if "lacks" in one}


def lacking(life, suit):
    settle()
    return undated(life.officer).get(suit, [])


def supply(life, suit, event, **days):
    """Corrects the imported entry, or else makes one."""
    route = f"suits/{suit}/days"
    known = next(({**prefilled_values(act), **act["with"]}
                  for one in life.officer.ask(route)["entered"] for act in one["acts"]
                  if act["key"] == event), {"event": event, "suit": unquote(suit)})
    life.officer.ask(route, {**known, **days, "act": "enter", "reason": "查阅案卷"}, "proof/1")


def stop_of(life, suit):
    return life.debt(suit).get("stopped", {}).get("cause")


def earliest(life, suit):
    return {row["code"]: (row["last"], row["state"])
            for row in life.officer.ask(f"suits/{suit}/days")["rows"]
            if row.get("is_earliest") and row["code"] != "retrial"}


def pay(life, suit, amount):
    life.officer.ask(f"suits/{suit}/judged", {"act": "transfer", "on": str(life.today),
                                              "amount": amount, "way": "法院执行款"})


def take_back(life, suit, record):
    life.officer.ask(f"suits/{suit}/judged", {"act": "take_back", "record": record,
                                              "reason": "有误"})


def check_unknown_days(life, far):
    suits = judged, _, blank, ended, agreed = import_cases(
        life, case(300, **NO_EFFECT),
        case(303, **NO_EFFECT, 结案方式="调解", 此后的加倍利息="不计"),
        case(306, **NO_EFFECT, 起诉日="", 裁判日="", 结案方式="判决"),
        case(302, 查封到期日="2028.1.1；无", **NO_FILING, 裁判日=""),
        case(198, 履行期限届满日="", 生效日="2024.5.28", 结案方式="调解", 此后的加倍利息="照计"))
    lacks = [lacking(life, suit) for suit in suits]
    check("unknown days form one list", not undated(far) and lacks == [
        ["生效日"], ["生效日"], ["裁判日", "生效日"], ["裁判日", "查封到期日"],
        ["履行期限届满日"]], lacks)
    rows = [task for task in life.officer.todo_items() if task["code"] == "lacks_days"]
    check("and one row of 待办事项", [(one["who"], one["to"]) for one in rows]
          == [("5 件案件的日期不详", "/suits?stage=undated")], rows)
    check("no application prints an unknown day, or comes too early",
          "裁判日不详" in str(life.officer.ask(f"suits/{ended}/motions"))
          and "履行期限不详" in str(life.officer.ask(f"suits/{agreed}/motions")))
    check("an earliest day stays when it has passed", earliest(life, agreed)
          == {"enforce": ("2026-05-28", "doubtful")}, earliest(life, agreed))
    check("a freeze without days has its reminder", "renew" in earliest(life, ended))
    debts = [life.debt(one) for one in (judged, blank, agreed, ended)]
    check("a balance is the debt, and delay interest waits for its day",
          [(one["owed"]["delay"] != "0.00", "is_estimate" in one) for one in debts]
          == [(False, True)] * 3 + [(True, False)], debts)
    supply(life, judged, "effective", on="2025-01-06")
    check("a judgment's age does not make it overdue", life.debt(judged) | {"effective_on": None}
          == debts[0] | {"effective_on": None}, life.debt(judged))
    check("the period's earliest end is a reminder",
          earliest(life, judged) == {"enforce": ("2027-01-06", "running")}, earliest(life, judged))
    pay(life, judged, "900000")
    check("the least sum settles nothing", stop_of(life, judged) == "pay_by_unknown")
    take_back(life, judged, life.debt(judged)["came_in"][0]["record"])
    supply(life, blank, "decided", on="2025-01-06")
    for suit in (blank, agreed):
        supply(life, suit, "effective", on="2025-02-06", until="2026-05-22")
        owed = life.debt(suit)["owed"]
        check("the supplied days give ten days of delay", not lacking(life, suit)
              and Decimal(owed["delay"]) == Decimal(owed["principal"]) * Decimal("0.00175"), owed)


def check_placeholders(life):
    """The one known day of `dark` is the placeholder of all its steps."""
    bare = {**NO_FILING, "裁判日": "", "申请执行日": "", "执行立案日": "", "执行结束日": "",
            "案号": "(2019)鲁9902民初1号、(2019)鲁9902执1号"}
    paid, dark, suit = import_cases(
        life, case(317, 执行结果="执行完毕", 执行结束日="", 本金="0", 利息="0"),
        case(311, **bare, **NO_EFFECT, 余额基准日="2019.9.9"),
        case(314, **bare | {"法院": "澜屿县人民法院"}, 生效日="2019.8.8", 结案方式="调解",
             此后的加倍利息="不计"))
    for route in ("suits", "enforcement", "filings", "today?open=all", *(
            f"suits/{dark}{part}" for part in ("", "/days", "/timeline", "/judged", "/motions"))):
        page = re.sub(OF_BALANCE, "", str(life.officer.ask(route)))
        shown = re.findall(".{60}(?:2019-09|2019年9月|day_unknown)", page)
        check(f"{route} shows no placeholder", not shown, shown)
    check("no page claims a day of payment, or that nobody was served",
          "核定时已无欠款" in str(life.officer.ask(f"suits/{paid}/judged"))
          and "尚未送达" not in str(life.officer.ask(f"suits/{paid}/timeline")))
    period = "?from=2019-01-01&to=2019-12-31"
    total = life.reviewer.ask(f"reports/recoveries{period}")["total"]
    check("no report counts one", not total.get("filed") and not total.get("decided")
          and not life.reviewer.ask(f"reports{period}")["month"], total)
    check("the report says how many it omits", life.reviewer.ask("reports").get("undated") == 3)
    debt = life.debt(suit)
    check("an undated 调解书 stays one", debt["paper"] == "民事调解书" and "decided_on" not in debt)
    supply(life, suit, "settlement_served", on="2019-07-07")
    supply(life, suit, "enforcement", on="2025-01-06")
    check("days are supplied one by one", lacking(life, suit) == ["执行结束日"]
          and "终结本次执行" in str(life.officer.ask(f"suits/{suit}/judged")), lacking(life, suit))


def check_unknown_application(life):
    """These were withdrawn, and may have been made long before the court registered them."""
    cells = {"申请执行日": "", "执行结果": "撤回申请", "履行期限届满日": ""}
    suits = import_cases(life, case(203, **cells, 生效日="2025.1.6"),
                         case(206, **cells, **NO_FILING, 裁判日="", 生效日=""),
                         case(209, **cells, 生效日=""))
    check("an enforced judgment is final, whenever it took effect",
          "起草上诉状" not in str(life.officer.ask(f"suits/{suits.pop()}/motions")))
    supply(life, suits[1], "effective", on="2025-01-06")
    for suit in suits:
        check("the registration restarts no period",
              "申请执行日" in lacking(life, suit) and not stop_of(life, suit)
              and ("enforce", "2027-01-06") in deadlines(life, suit), deadlines(life, suit))


def check_freeze_without_end(life):
    row = case(510, 查封财产="工资账户", 财产种类="存款", 查封日="2026.3.2", 查封到期日="无")
    suit, = import_cases(life, row)

    def is_asked():
        return [lacking(life, suit) == ["查封到期日"],
                "随时可能到期" in str(life.officer.ask(f"suits/{suit}/days"))]

    check("a freeze's longest time is only assumed", is_asked() == [True, True], is_asked())
    offer = next(one for one in life.officer.ask(f"suits/{suit}/motions")["offers"]
                 if one["kind"] == "preservation")
    check("so its renewal is preselected",
          "续行" in prefilled_values(offer["act"]).values(), offer)
    supply(life, suit, "preserved", until="2027-02-01")
    check("until its end is supplied", is_asked() == [False, False], is_asked())


def check_ranges(life):
    """The balances of 2026-05-01 are 100,000.00 without interest. A day of delay adds 17.50."""
    plain_debt = {"余额基准日": "2026.5.1", "本金": "10", "利息": "0", "年利率": "0",
                  "复利年利率": "0"}
    no_trial = {**NO_FILING, **NO_EFFECT, "裁判日": ""}
    rows = [case(501, **NO_EFFECT, 起诉日="2024.4.1", 立案日="2024.4.2", 裁判日="2024.6.17"),
            case(503, **NO_EFFECT), case(506, **no_trial), case(504, **NO_EFFECT, 裁判日=""),
            case(509, **NO_EFFECT, 申请执行日="2026.5.22", 执行立案日="", 执行结果="撤回申请",
                 执行结束日="2026.5.25", 案号="(2024)鲁9902民初59号"),
            case(507, **NO_EFFECT, 裁判日="2024.12.20")]
    rows = [row | plain_debt for row in rows]
    gaps = str(preview_sheet(life.officer, as_csv(table(rows[:1])))["items"][0]["notices"])
    check("the preview names the gaps", "届满日不详：请补填" in gaps and "声明保留" in gaps, gaps)
    unenforced, ended, bare, undecided, late, december = import_cases(life, *rows)
    check("the two years run from the judgment's own day, and end on a working day",
          earliest(life, december) == {"enforce": ("2026-12-21", "running")})
    tasks = [(one["kind"], one["on"]) for one in life.officer.todo_items()
             if quote(one.get("suit", "")) == unenforced]
    check("a judgment without a day of effect has the earliest end of its two years as a task",
          tasks == [("申请执行时效（最早可能）", "2026-06-17")], tasks)
    check("but is not enforced",
          "生效日不详" in str(life.officer.ask(f"suits/{unenforced}/motions")))
    for suit in (ended, bare):
        debt = life.debt(suit)
        check("an enforcement before the balance leaves no doubt about the sum",
              debt["owed"]["total"] == "100542.50" and "is_estimate" not in debt, debt)
    said = life.officer.send(f"suits/{bare}/judged", {"act": "judgment"})
    check("orders need their decision's day", said[0] == 409 and "裁判日不详" in str(said), said)
    check("delay interest runs from the latest possible day",
          life.debt(late)["owed"]["delay"] == "175.00" and life.debt(late)["is_estimate"])
    text = application(life, late)
    check("the application reserves the rest, and names no unknown day",
          "2026年5月22日及此前的加倍部分债务利息尚未核算" in text and "裁判文书已生效" in text
          and "履行期限已届满" in text, text)
    pay(life, undecided, "1000")
    settle()
    listed = next(one for one in life.officer.ask("suits")["suits"]
                  if quote(one["reference"]) == undecided)
    page = life.officer.ask(f"suits/{undecided}/judged")
    check("a balance needs no judgment", listed["owed"]["total"] == "99000.00"
          and not page["is_judged"] and [one["key"] for one in page["stages"]]
          == ["balance", "money"], (listed, page))
    check("and stands for none", "尚无判决" in str(life.officer.ask(f"suits/{undecided}/motions")))
    take_back(life, undecided, page["stages"][1]["items"][0]["key"])


def check_appeals(life):
    def numbers(n):
        return {"案号": f"(2024)鲁9902民初{n}号、(2024)鲁99民终8号", "此后的加倍利息": "照计"}

    results = {"维持原判": "民事判决书", "改判": "民事判决书", "调解": "民事调解书"}
    plain_suit, pending, *suits = import_cases(
        life, case(0, 合同编号="A"), case(0, 合同编号="B", **numbers(7), **NO_EFFECT),
        *(case(0, 合同编号=one, **numbers(n), 二审裁判日="2024.12.20", 二审结果=one)
          for n, one in enumerate(results, 8)))
    for suit, (result, paper) in zip(suits, results.items(), strict=True):
        debt, text = life.debt(suit), application(life, suit)
        check(f"{result} on appeal", debt["owed"] == life.debt(plain_suit)["owed"]
              and debt["is_second"] and deadlines(life, suit) == deadlines(life, plain_suit)
              and all(one in text for one in (paper, "鲁99民终8号", "2024年12月20日")), text)
    check("delay interest that was not given is reserved",
          "2026年5月2日及此前的加倍部分债务利息尚未核算" in application(life, plain_suit))
    check("a pending appeal is one", "二审中" in str(life.officer.ask(f"suits/{pending}/judged"))
          and not lacking(life, pending))


def check_memos_and_totals(life, lived, far):
    suit = case_memos.check_totals(check, life, lambda rows: import_cases(
        life, *(case(1000 + n, **cells) for n, cells in enumerate(rows))))
    case_memos.check_memos(check, life, suit, far)
    case_memos.check_secrecy(check, life, lived)


def check_page(life):
    sheet = as_csv(table([case(400, **NO_EFFECT, **NO_FILING), case(401), case(402), case(403)]))
    world = SimpleNamespace(environment={"BANK": f"http://127.0.0.1:{life.world.port}",
                                         "PASSWORD": PASSWORD, "SHEET": sheet.decode(),
                                         "EXPORT": str(life.chain.folder / "export.xlsx")})
    with patch.dict(os.environ, LD_PRELOAD=""):  # Node does not start under libfaketime.
        check("the page", run_browser_test(world, "case_import", []))
    case_revisions.check_export(check, life, (life.chain.folder / "export.xlsx").read_bytes())


def deadlines(life, suit):
    rows = life.officer.ask(f"suits/{suit}/days")["rows"]
    return sorted((row["code"], row.get("last")) for row in rows
                  if row["code"] in ("enforce", "renew", "retrial"))


def application(life, suit):
    route = f"suits/{suit}/motions"
    offer = next(one for one in life.officer.ask(route)["offers"] if one["kind"] == "enforcement")
    motion = life.officer.ask(route, {**prefilled_values(offer["act"]), "act": "draft",
                                      "kind": "enforcement", "all_due": "已全部到期"})["motion"]
    paper = life.officer.ask(f"{quote(motion_api_path(motion))}/papers/1")
    return "".join(pdf_text(paper).split())


def import_twin(life, lived):
    life.officer.ask(f"suits/{lived}/days", progress_entry({
        "event": "preserved", "on": "2026-04-01", "suit": lived,
        "thing": "工资账户", "kind": "存款", "until": "2027-03-31"}), "proof/1")
    settle()
    loan, debt = life.loan.loan, life.debt(lived)
    owed = debt["owed"]
    listed = next(one["suit"] for one in life.officer.ask("enforcement")["rows"]
                  if one["suit"]["reference"] == lived)
    row = {"合同编号": loan.number, "借款人": loan.party.name,
           "借款人证件号码": loan.party.credit_code,
           "保证人": loan.guarantor.name, "保证人证件号码": loan.guarantor.id_number,
           "保证方式": "连带", "经办支行": loan.sub_branch, "经办人": "行员officer",
           "法院": COURTS[loan.sub_branch], "案号": listed["case_number"], "起诉日": "2026.3.25",
           "立案日": "2026.3.25", "裁判日": "2026.4.27", "生效日": "2026.5.13",
           "履行期限届满日": "2026.5.25", "查封财产": "工资账户", "财产种类": "存款",
           "查封到期日": "2027.3.31", "余额基准日": str(TODAY), "年利率": "6.525",
           "本金": owed["principal"], "利息": debt["given"]["interest"], "诉讼费": owed["costs"],
           "罚息复利": Decimal(owed["interest"]) - Decimal(debt["given"]["interest"]),
           "复利年利率": "6.525", "结案方式": "判决",
           "加倍利息": owed["delay"]}
    _, twin = approve(life, plain(row, row | {"合同编号": "TWIN-1"}))
    check("the case that is here is left alone", finish(life) == ("done", 1, 1)
          and life.debt(lived) == debt)
    return twin, row


def fen_between(one, other):
    return 100 * abs(Decimal(one.replace(",", "")) - Decimal(other.replace(",", "")))


def check_twin(life, lived, twin, row):
    """The ledger has rounded the interest and the delay interest, so each may differ by a fen."""
    bounds = {"principal": 0, "costs": 0, "interest": 1, "delay": 1, "total": 2}
    for later in (0, 1, 20, 40):
        if later:
            life.go_to(TODAY + timedelta(later))
        ours, theirs = life.debt(lived)["owed"], life.debt(twin)["owed"]
        check(f"the debts agree on day {later}", all(
            fen_between(ours[part], theirs[part]) <= (fen if later else 0)
            for part, fen in bounds.items()), (ours, theirs))
    days = deadlines(life, lived), deadlines(life, twin)
    check("as do the deadlines", days[0] == days[1] and len(days[0]) >= 2, days)
    parties = life.officer.ask(f"suits/{twin}/facts")["defendants"]
    sources = {entry.get("source") for party in parties
               for entry in party["entries"] if entry["label"] in ("姓名", "保证合同")}
    check("imported parties name the ledger as their source", sources == {"台账导入"}, sources)
    papers = application(life, lived), application(life, twin)
    reserving, reserved_n = re.subn(r"5\.申请人预交.*?；6\.", "5.", papers[0])
    check("only the lived case knows of a fee that the court has yet to refund", reserved_n == 1)
    one, other = (re.split(r"([\d,]+\.\d\d)元(?:（大写.*?）)?",
                           re.search("执行依据.*计息标准", paper)[0])
                  for paper in (reserving, papers[1]))
    check("the applications have the same title and requests", one[::2] == other[::2]
          and max(map(fen_between, one[1::2], other[1::2], strict=True)) <= bounds["total"],
          (one, other))
    check("neither reserves delay interest", "保留请求" not in "".join(papers))
    check("each asks for its own debt", f"{Decimal(ours['total']):,}元" in papers[0]
          and f"{Decimal(theirs['total']):,}元" in papers[1])
    facts = ["期内利息为基数，按年利率6.525%", "2026年5月13日"]
    facts += [row[name] for name in (
        "借款人", "借款人证件号码", "保证人", "保证人证件号码", "法院", "案号")]
    check("and name the same parties and day of effect",
          all(fact in paper for fact in facts for paper in papers), (facts, papers))


def record_other_loan(life):
    other = ScriptedLoan(2, date(2026, 1, 21), 2)
    other.pay(date(2026, 5, 20), 100_000)
    other.pay(date(2026, 5, 27), 5_000)
    life.world.submit_nightly_batch([other], date(2026, 5, 31))
    return other.loan


def check_recorded_loan(life, loan):
    row = {"合同编号": loan.number, "借款人": "石青禾", "经办支行": loan.sub_branch,
           "经办人": "officer", "法院": "澜屿县人民法院", "案号": "(2026)鲁9921民初9号",
           "起诉日": "2026.4.1", "裁判日": "2026.4.20", "生效日": "2026.5.8",
           "余额基准日": "2026.5.22", "本金": "36000", "年利率": "10", "此后的加倍利息": "不计"}
    check("recorded parties must agree", "不符" in str(faults_of(life.officer, plain(row))))
    suit, = approve(life, plain(row | {"借款人": loan.party.name}))
    finish(life)
    check("only the repayment after the balance is deducted",
          life.debt(suit).get("owed", {}).get("total") == "36050.00", life.debt(suit))


def check_crash(life):
    sql = life.chain.databases["bank"].sql
    entries = "SELECT count(*) FROM record WHERE kind LIKE 'case.%'"
    progress = "SELECT imported FROM case_import ORDER BY id DESC LIMIT 1"
    before = sql(entries)[0][0]
    sheet = as_csv(table([case(600 + 3 * n) for n in range(CRASHED)]))
    approve(life, sheet)
    assert any(sql(progress)[0][0] for _ in range(1_000_000))  # A pause could miss the import.
    life.chain.kill("bank")
    done = sql(progress)[0][0]
    check("kill -9 leaves whole cases", done < CRASHED and sql(entries)[0][0] == before + 9 * done,
          done)
    life.chain.start("bank")
    until(lambda: is_listening(life.world.port))
    life.officer.sign_in()
    check("the rest follows, once", finish(life) == ("done", CRASHED, 0)
          and sql(entries)[0][0] == before + 9 * CRASHED)
    counts = preview_sheet(life.officer, sheet)["counts"]
    check("the same file brings nothing new", counts["equal"] == CRASHED, counts)


def untouched(life):
    settle()
    cash = life.reviewer.ask("reports/recoveries?from=2024-01-01")["total"]
    figures = [cash.get(name) for name in ("cash", "all_cash", "all_principal", "unsued_cash")]
    return figures, len(life.phone.ask("home")["loans"]), [
        life.chain.databases["bank"].sql(f"SELECT count(*) FROM {rows}") for rows in (
            "customer_message", "filing", "record WHERE kind LIKE 'loan.%'")]


def main():
    set_simulated_date(date(2026, 3, 24))
    with Consortium() as chain:
        life = Life(chain, InstalmentLoan())
        case_memos.note_secret(life)
        lived = life.sue()
        case_memos.check_package(check, life, lived)
        life.register(lived, date(2026, 4, 27))
        life.go_to(date(2026, 4, 27))
        life.decide(lived)
        life.go_to(TODAY)
        other = record_other_loan(life)
        before = untouched(life)
        check_faults(life)
        check_totals(life)
        far = check_review(life)
        check_unknown_days(life, far)
        check_placeholders(life)
        check_unknown_application(life)
        check_ranges(life)
        check_freeze_without_end(life)
        check_appeals(life)
        twin, row = import_twin(life, lived)
        check_recorded_loan(life, other)
        after = untouched(life)
        check("no cash, message, filing or evidence of a loan", after == before, (before, after))
        check_memos_and_totals(life, lived, far)
        case_revisions.check_revisions(check, life)
        case_old_sheets.check_old_sheets(check, life)
        check_twin(life, lived, twin, row)
        check_reading(life)
        check_crash(life)
        case_workflow.check_workflow(check, life, far)
        if os.environ.get("GUZHENG_TEST_DATABASE") != "postgres":
            check_page(life)
    check.finish()


if __name__ == "__main__":
    main()
