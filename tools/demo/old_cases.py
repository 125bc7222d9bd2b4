#!/usr/bin/python3
"""An invented spreadsheet of a bank's existing cases, kept as recovery units keep theirs.

`old_cases.py FILE` writes six cases as CSV."""
import csv
import io
import sys
from datetime import date, timedelta
from pathlib import Path

from check_digits import id_number

Row = dict[str, str]
NAMES = ("石青禾", "路望川", "温秋实", "纪南星", "池映雪", "柏景行")
GROUPS = {"本金": "欠款（万元）", "利息": "", "罚息复利": "",
          "查封财产": "保全", "财产种类": "", "查封到期日": ""}


def old_case(n: int, today: date, officer: str = "yu") -> Row:
    """Of every three cases, one is not yet enforced, one is, and one has found no assets."""
    def day(days: int) -> str:
        on = today + timedelta(days - n % 200)
        return f"{on.year}.{on.month}.{on.day}"

    row = {"合同编号": f"TZ-{n + 1:06d}", "借款人": NAMES[n % 6],
           "借款人证件号码": id_number("379999", f"19{60 + n // 999}0517", n % 999 + 1),
           "借款人住所": f"云汀市青棠区槐安路{n + 1}号", "保证人": "连知远、连知夏",
           "保证方式": "连带", "经办支行": "青棠支行", "经办人": officer,
           "法院": "云汀市青棠区人民法院", "案号": f"({day(-595)[:4]})鲁9902民初{n + 101}号",
           "起诉日": day(-600), "立案日": day(-595), "裁判日": day(-540), "生效日": day(-520),
           "履行期限届满日": day(-510), "申请执行日": "", "执行立案日": "", "执行结果": "",
           "执行结束日": "", "余额基准日": day(-30), "年利率": "6.525%",
           "复利年利率": "6.525%", "本金": f"{10 + n % 40}.5", "利息": "0.431", "罚息复利": "0",
           "查封财产": "槐安路房产；工资账户",
           "财产种类": "房产；存款", "查封到期日": f"{day(500)}；{day(20 + n % 200 * 2)}"}
    if n % 3:
        row["案号"] += f"、({day(-478)[:4]})鲁9902执{n + 11}号"
        row |= {"申请执行日": day(-480), "执行立案日": day(-478)}
    if n % 3 == 2:
        row |= {"执行结果": "终本", "执行结束日": day(-300)}
    return row


def table(rows: list[Row]) -> list[list[str]]:
    """A title, a header of two rows, the cases from line 4, and a total."""
    names = list(dict.fromkeys(name for row in rows for name in row))
    return [["诉讼案件台账（虚构）"], [GROUPS.get(name, name) for name in names],
            [name if name in GROUPS else "" for name in names],
            *([row.get(name, "") for name in names] for row in rows), ["合计", f"{len(rows)}件"]]


def as_csv(lines: list[list[str]]) -> bytes:
    text = io.StringIO()
    csv.writer(text).writerows(lines)
    return text.getvalue().encode("utf-8-sig")


if __name__ == "__main__":
    cases = [old_case(n, date.today(), "于雅静") for n in range(6)]
    cases[3] |= {"生效日": "", "履行期限届满日": ""}
    Path(sys.argv[1]).write_bytes(as_csv(table(cases)))
