#!/usr/bin/env python3
"""Papers as they are really set, through the program and its networks: a few pages, and with
GUZHENG_SOAK=1 every layout in every look. Skipped where the models are not installed."""
import os
import sys
import tempfile
from pathlib import Path

import awkward_sheets
import drawn_pages
import drawn_papers
from field_score import ASKED, DROPPED, MARKED, RIGHT, UNMARKED, Score, judge_page, read_pages

GUZHENG = Path(os.environ["GUZHENG"]).resolve()
RIGHT_PERCENT = 97
FEW = [(drawn_papers.cards_of_two_below, "copied"), (drawn_papers.card_purpose_below, "clean"),
       (drawn_papers.company_lying, "photographed"), (drawn_papers.trader_upright, "copied"),
       (drawn_papers.slip_upright_heads, "photographed"), (awkward_sheets.cards_turned, "clean")]
UNREADABLE = [awkward_sheets.second_card_askew, awkward_sheets.front_under_dark_watermark]


def verdicts_of(*fields):
    """Of an answer with these (name, text, mark), to a sheet with the cards of two people."""
    says = [("id_front", {"姓名": "甲", "金额": "1.50"}), ("id_front", {"姓名": "乙"})]
    answer = {"fields": [dict(zip(("name", "text", "check"), one, strict=True)) for one in fields]}
    return [verdict for verdict, *_ in judge_page(says, answer)]


def check_scorer():
    first, second = ("姓名", "甲", ""), ("姓名（第1页第2份）", "乙", "?")
    assert verdicts_of(first, ("金额", "1.50", ""), second) == [RIGHT, RIGHT, ASKED]
    assert verdicts_of(first, ("金额", "150", "")) == [RIGHT, UNMARKED, DROPPED]
    assert verdicts_of(first, ("金额", "", "?"), second) == [RIGHT, MARKED, ASKED]
    assert UNMARKED in verdicts_of(("姓名", "乙", ""), ("金额", "1.50", "")), "two people are mixed"
    assert verdicts_of(first, second, ("地址", "丙", ""))[-1] == UNMARKED, "a field is invented"


def check_unread_card_is_named(folder):
    """It lies in the lower half of the sheet; the paper above it is read all the same."""
    pages = drawn_pages.make_pages(folder, "test", UNREADABLE, ["clean"])
    for page, answer in zip(pages, read_pages(GUZHENG, pages), strict=True):
        fields = {field["name"]: field for field in answer["fields"]}
        named = [field for name, field in fields.items() if name.startswith("未读出的内容")]
        assert named and named[0]["check"], answer
        assert named[0]["box"][1] > answer["pages"][0]["height"] / 3, named
        assert all(fields[name]["text"] == text for name, text in page.says[0][1].items()), answer


def main():
    check_scorer()
    if not (GUZHENG.parent / "recognition/.packages").exists():
        print("no models: tools/install-recognition.sh")
        return 77
    with tempfile.TemporaryDirectory() as folder:
        check_unread_card_is_named(folder)
        if os.environ.get("GUZHENG_SOAK") == "1":
            layouts = [layout for family in drawn_pages.FAMILIES.values() for layout in family]
            pages = drawn_pages.make_pages(folder, "final", layouts, drawn_pages.LOOKS)
        else:
            pages = [drawn_pages.make_page(folder, "test", *one) for one in FEW]
        score = Score(pages, read_pages(GUZHENG, pages))
    print(*score.misses, score, sep="\n")
    return 0 if score.percent >= RIGHT_PERCENT and score.counts[UNMARKED] == 0 else 1


if __name__ == "__main__":
    sys.exit(main())
