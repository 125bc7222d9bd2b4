#!/usr/bin/env python3
"""An imported case says only what its sheet said. A case that fills every column of the template
gets a twin for each column, which lacks it. A twin is refused, or its application for enforcement
gains no fact, loses no reservation, and reserves what it asks for less. The people are invented."""
import io
import re
import tempfile
import zipfile
from datetime import date, timedelta
from types import SimpleNamespace

from support.alone import OFFICER, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import ROUTE, SheetImport, ask, import_sheet, preview_sheet
from support.consortium import Checks
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date

from old_cases import as_csv
from old_loans import NUMBERS

check = Checks()
TODAY = date(2026, 6, 15)
PENDING = {"合同编号": "HT-{n}", "借款人": "岑望舒", "法院": "云汀市青棠区人民法院",
           "案号": "（2025）鲁9902民初{n}号", "起诉日": "2025-03-03", "立案日": "2025-03-06"}
BALANCE = {"余额基准日": "2026-04-30", "本金": "120000.00", "利息": "8000.00", "年利率": "6%"}
WHOLE = PENDING | BALANCE | {
    "借款人证件号码": NUMBERS["岑望舒"], "借款人住所": "云汀市青棠区望江路1号",
    "借款人电话": "15410000021", "保证人": "晏清和", "保证人证件号码": NUMBERS["晏清和"],
    "保证人住所": "云汀市青棠区望江路2号", "保证人电话": "15410000022", "保证方式": "一般",
    "结案方式": "调解", "裁判日": "2025-05-06", "生效日": "2025-05-06",
    "履行期限届满日": "2025-06-05", "执行案号": "（2025）鲁9902执{n}号", "申请执行日": "2025-07-03",
    "执行立案日": "2025-07-07", "执行结果": "终本", "执行结束日": "2025-12-19",
    "查封财产": "望江路1号房屋", "财产种类": "不动产", "查封日": "2025-07-10",
    "查封到期日": "2028-07-09", "所有人": "岑望舒", "轮候": "否",
    "抵押物": "望江路3号房屋", "抵押人": "岑望舒", "违约金": "300.00",
    "罚息复利": "700.00", "加倍利息": "6909.00", "诉讼费": "1430.00",
    "其他费用": "500.00", "复利年利率": "9%", "此后的加倍利息": "照计", "起诉金额": "131000.00",
    "此前已收回": "3000.00", "本年收回": "0", "备注": "已约谈"}
UNSTATED = {"经办支行": "this bank has no sub-branch", "经办人": "no paper names him",
            "二审裁判日": "a 调解书 has no appeal", "二审结果": "the same",
            "开庭日期": "the trial is over", "开庭时刻": "the same",
            "核销日": "no paper tells of a write-off", "核销标志": "the same",
            "保证最高债权额": "test_case_securities.py has a limit",
            **dict.fromkeys(("质押物", "出质人", "出质人证件号码", "出质人住所", "抵押人证件号码",
                             "抵押人住所"), "the same as for the borrower's mortgage"),
            **{f"抵质押{term}": "no application states it"
               for term in ("合同签订日", "登记", "最高债权额", "债权确定日")},
            **{f"当事人{part}": "another layout of the same parties"
               for part in ("名称", "身份", "证件号码", "住所", "电话")}}
# A ledger without such a column counts it in 利息, or has none.
PARTS = ("罚息复利", "诉讼费", "违约金", "其他费用")
FACT = re.compile(r"\d{4}年\d+月\d+日|民事(?:判决|调解)书|[\d.]+%|连带|一般保证|没有履行|暂无")
# What a twin may gain, and why.
GAINS = {"利息": ("2026年4月30日", "the reservation names the balance's day"),
         "查封到期日": ("2028年7月10日", "it is called the longest that the law allows"),
         "查封财产": ("暂无", "it has no property")}


def sheet_of(rows):
    columns = list(dict.fromkeys(name for row in rows for name in row))
    return as_csv([columns, *([row.get(name, "") for name in columns] for row in rows)])


def numbered(n, row, *lacks):
    return {name: "" if name in lacks else cell.format(n=n) for name, cell in row.items()}


def check_columns_are_stated(officer):
    with zipfile.ZipFile(io.BytesIO(ask(officer, f"{ROUTE}/template?kind=cases"))) as book:
        first_row = book.read("xl/worksheets/sheet1.xml").decode().split("</row>")[0]
    columns = set(re.findall(r"<t[^>]*>([^<]+)</t>", first_row))
    check("the case states each column of the template",
          len(columns) > 30 and columns <= {*WHOLE, *UNSTATED}, columns - {*WHOLE, *UNSTATED})


def list_suits(officer, *wanted):
    return until(lambda: {row["reference"]: row for row in ask(officer, "suits")["suits"]},
                 lambda listed: all("owed" in listed.get(suit, {}) for suit in wanted))


def application_of(officer, suit):
    """Returns its text and its sum, or None if it cannot be drafted."""
    [offer] = [one for one in ask(officer, f"suits/{suit}/motions")["offers"]
               if one["kind"] == "enforcement"] or [{}]
    if "act" not in offer:
        return None
    staff = SimpleNamespace(must_send=lambda *request: ask(officer, *request))
    granted = {one["key"]: "支持" for one in offer["act"]["fields"] if "priority" in one["key"]}
    motion = motions.draft(staff, suit, "enforcement", property="银行存款", all_due="已全部到期",
                           **granted)
    text = pdf_text(ask(officer, f"{motions.motion_api_path(motion)}/papers/1"))
    return text, float(re.search(r"合计([\d,.]+)元", text)[1].replace(",", ""))


def play_twins(officer, reviewer):
    twins = {lacks: numbered(100 + n, WHOLE, lacks) for n, lacks in enumerate(["", *WHOLE])
             if lacks != "合同编号"}
    preview = SheetImport(officer, {"台账.csv": sheet_of(list(twins.values()))}).preview()
    refused = {item["contract_no"] for item in preview["items"] if item["faults"]}
    twins = {lacks: row for lacks, row in twins.items() if row["合同编号"] not in refused}
    suits = import_sheet(officer, reviewer, sheet_of(list(twins.values())))
    return dict(zip(twins, suits, strict=True))


def check_twins(officer, suits):
    papers = {lacks: paper for lacks, suit in suits.items()
              if (paper := application_of(officer, suit))}
    whole, whole_sum = papers[""]
    check(f"{len(papers)} of {len(WHOLE)} twins have an application", len(papers) > 25,
          papers.keys())
    check("the whole case reserves nothing", "保留" not in whole and "民事调解书" in whole, whole)
    for lacks, (text, asked) in papers.items():
        gains = set(FACT.findall(text)) - set(FACT.findall(whole)) - {GAINS.get(lacks, [""])[0]}
        is_reserved = asked >= whole_sum or lacks in PARTS or "保留" in text
        check(f"without {lacks or 'nothing'}, it states nothing new",
              not gains and is_reserved and asked <= whole_sum, (gains, asked, text))
    check("blank interest is reserved", "2026年4月30日之前的利息尚未核算" in papers["利息"][0])
    check("an unknown end of a freeze is only bounded", "最长至2028" in papers["查封到期日"][0])
    check("an unknown paper is a 裁判文书", "裁判文书已" in papers["结案方式"][0])
    listed = list_suits(officer, *suits.values())
    marks = {lacks: [key for key in listed[suits[lacks]]["owed"] if key.startswith("lacks")]
             for lacks in ("", "年利率", "复利年利率", "利息")}
    check("the list says which of them is unknown",
          marks == {"": [], "年利率": ["lacks_rate"], "复利年利率": ["lacks_compound_rate"],
                    "利息": ["lacks_interest"]}, marks)


def check_paper_is_supplied(officer, reviewer, suit):
    n = 100 + ["", *WHOLE].index("结案方式")
    import_sheet(officer, reviewer, sheet_of([numbered(n, WHOLE | {"结案方式": "判决"})]))
    check("a later sheet names the paper",
          ask(officer, f"suits/{suit}/judged")["debt"]["paper"] == "民事判决书")


def check_rows_of_freezes(officer, reviewer):
    heard = PENDING | BALANCE | {"开庭日期": str(TODAY + timedelta(3)), "本息合计": "128000.00"}
    frozen = heard | {"执行案号": "（2026）鲁9902执保{n}号"}
    rows = [frozen | {"执行结果": "执行中"},
            frozen | {"执行结果": "终结执行", "执行结束日": "2026-03-02"}, heard]
    *suits, plain = import_sheet(officer, reviewer,
                                 sheet_of([numbered(300 + n, row) for n, row in enumerate(rows)]))
    listed = list_suits(officer, *suits, plain)
    for suit in suits:
        check("a freeze's row is a pending case, with its hearing and without delay interest",
              all(listed[suit][key] == listed[plain][key] for key in ("progress", "owed")),
              (listed[suit], listed[plain]))
    labels = [memo.get("label") for memo in ask(officer, f"suits/{suits[0]}/memos")["memos"]]
    check("its result is a memo, and the checked total is none", labels == ["执行结果"], labels)
    enforced = numbered(310, heard | {"执行结果": "执行中"})
    [item] = preview_sheet(officer, sheet_of([enforced]))["items"]
    check("a presumed judgment beside a coming hearing is refused",
          "尚未开庭" in str(item["faults"]), item)


def main():
    set_simulated_date(TODAY)
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.start()
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer)
        check_columns_are_stated(officer)
        suits = play_twins(officer, reviewer)
        check_twins(officer, suits)
        check_paper_is_supplied(officer, reviewer, suits["结案方式"])
        check_rows_of_freezes(officer, reviewer)
    check.finish()


if __name__ == "__main__":
    main()
