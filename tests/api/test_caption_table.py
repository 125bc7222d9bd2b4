#!/usr/bin/python3
"""data/released_captions.tbl: every current caption still occurs in the sources, so a caption that
is reworded again cannot leave its row behind."""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TABLE = ROOT / "data/released_captions.tbl"
# The program joins these captions from the parts that are listed here.
JOINED = {
    "借据{}有新的还款或冲正尚未存证": ["借据", "有新的还款或冲正尚未存证"],
    "借款合同签名后被改动": ["借款合同", "签名后被改动"],
    "修改计息规则": ["修改", "计息规则"],
    "补填计息规则": ["补填", "计息规则"],
    "起草{}申请书": ["起草{}", "撤诉申请书"],
    "查看{}（正在提交法院）": ["查看{}（{}）", "正在提交法院"],
    "查看{}（法院未收件）": ["查看{}（{}）", "法院未收件"],
    "查看{}（法院已收件）": ["查看{}（{}）", "法院已收件"],
    "回款超出判决金额 {}": ["回款超出判决金额 "],
    "起诉后累计收回 {}": ["起诉后累计收回 "],
}


def source_strings():
    """The string literals of the program, with {} for each conversion of printf."""
    files = {*ROOT.glob("src/**/*.[ch]"), *ROOT.glob("data/**/*.tbl")} - {TABLE}
    text = re.sub(r'"\s*\n\s*"', "", "\n".join(f.read_text("utf-8") for f in sorted(files)))
    return set(re.sub(r"%(\.\*s|s|zu|ll[ud]|d)", "{}", text).split('"'))


def main():
    rows = re.findall(r'\{"([^"]+)",\s*"([^"]+)"\}', TABLE.read_text("utf-8"))
    strings = source_strings()
    faults = [f"{current} is not in the sources" for current, _ in rows
              if not strings.issuperset(JOINED.get(current, [current]))]
    faults += [f"{current} and {released} differ in their number of holes"
               for current, released in rows if current.count("{}") != released.count("{}")]
    print("\n".join(faults) or f"ok   {len(rows)} captions")
    return 1 if faults or not rows else 0


if __name__ == "__main__":
    sys.exit(main())
