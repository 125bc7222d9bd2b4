#!/usr/bin/env python3
"""A defendant's papers say what he typed. All people are invented."""
import re

from support.consortium import Checks
from support.court.court_client import PDF, CourtPlatform
from support.court.registered_suit import (
    GUARANTOR, LAWYER, PARTICIPANTS, RegisteredSuit, date_in_days)
from support.defendant_portal import PHOTO
from support.documents.minimal_files import pdf
from support.documents.unusual_characters import SAMPLES, misprinted_characters, pdf_text

check = Checks()
AGENT = {"name": "顾明", "number": LAWYER, "relation": "律师", "until": date_in_days(90),
         "powers": "general"}


def answer(text):
    return {"rows": {"D8": {"agrees": False, "text": text}}}


def printed(visitor, submitted, part="file"):
    assert submitted[0] == 200, submitted
    return pdf_text(visitor.get(f"papers/{submitted[1]['number']}/{part}")[1])


def bare(text):
    return re.sub(r"\s", "", text)


def check_refused(what, reply, *words):
    check(f"{what} is refused with its field, characters and remedy", reply[0] == 400
          and all(word in reply[1]["detail"] for word in (*words, "请删除", "拍照")), reply[0])


def check_separators(keeper):
    text = "\n".join(SAMPLES)
    for act, members in (("challenge", {"text": text}), ("answer", {"answer": answer(text)})):
        wrong = misprinted_characters(printed(keeper, keeper.submit(act, **members)))
        check(f"{act}: separators separate, and marks leave nothing", not wrong, wrong)
    exhibit = keeper.submit("hand_in", PHOTO, name="账单\t3000\n200\u200d元", text="还款")
    receipt = printed(keeper, exhibit, "receipt.pdf")
    check("so it is in a one-line field", re.search(r"账单\s+3000\s+200\s?元", receipt), receipt)
    rare = "𠮷䶮 a|b ❤ ①"
    paper = printed(keeper, keeper.submit("propose", text=rare.replace("❤", "❤\ufe0f")))
    check("whatever the fonts have is printed", bare(rare) in bare(paper), paper)


def check_refusals(keeper):
    before = keeper.get("papers")[1]["papers"]
    for text, named in (("请查明👍✅👍", "字符“👍”“✅”："), ("رەھمەت", "“ر”“ە”"), ("བོད", "“བ”"),
                        ("ᠮᠣᠩ", "“ᠮ”"), ("a\u202e001", "“U+202E”"), ("王\ue863", "“\ue863”"),
                        ("".join(map(chr, range(0x628, 0x63b))), "“د”等：")):
        check_refused(ascii(text[:4]), keeper.submit("answer", answer=answer(text)),
                      "“还款情况的理由”", named)
    for label, act, members in (
            ("其他说明", "answer", {"answer": {"remarks": "👍"}}),
            ("理由", "dispute", {"item": 1, "points": ["true"], "text": "👍"}),
            ("理由", "request", {"what": "witness", "text": "👍"}),
            ("调解方案", "propose", {"text": "👍"}),
            ("证据名称", "hand_in", {"file": pdf("bill"), "name": "👍", "text": "还款"})):
        check_refused(act, keeper.submit(act, **members), f"“{label}”", "“👍”")
    check_refused("an agent", keeper.call("POST", "agents", {"act": "appoint", **AGENT,
                                                             "name": "顾👍"}), "“代理人姓名”")
    check("nothing was submitted", len(keeper.get("papers")[1]["papers"]) == len(before))


def check_draft(keeper):
    draft = {"answer": answer("甲👍\t❤\ufe0f👍\n✅")}
    named = {"unprintable": ["👍", "✅"]}
    check("a draft is kept, and its unprintable characters are named",
          keeper.call("POST", "draft", {"draft": draft})[1] == named
          and keeper.get("draft")[1] == {"draft": draft, **named})
    check_refused("its preview", keeper.get("draft/answer"), "“👍”“✅”")
    check("a corrected draft has none",
          keeper.call("POST", "draft", {"draft": {"answer": answer("甲")}})[1] == {})


def check_words_of_others(case):
    entered = [case.post_defendant_action("clerk", 3, "hand_in", PDF, on=date_in_days(0),
                                          name="截图👍\t二"),
               case.post_defendant_action("clerk", 3, "answer", pdf("answer"), on=date_in_days(0),
                                          answer=answer("👍")),
               case.post_defendant_action("clerk", 3, "appoint", **{**AGENT, "name": "顾👍"})]
    check("the clerk enters any text", [one[0] for one in entered] == [200] * 3, entered)
    guarantor = case.page.sign_in_defendant(case.number, GUARANTOR)
    paper = bare(printed(guarantor, guarantor.submit("answer", answer=answer("已还"))))
    check("his own name and the clerk's words do not block him, and get a substitute",
          "罗〔无法打印：U+0631U+06D5〕" in paper and "截图〔无法打印：U+1F44D〕二" in paper, paper)
    receipt = bare(pdf_text(guarantor.get("papers/1/receipt.pdf")[1]))
    check("also on a receipt", "截图〔无法打印：U+1F44D〕二" in receipt, receipt)


def main():
    PARTICIPANTS[2]["name"] = "罗رە"
    with CourtPlatform() as chain:
        case = RegisteredSuit(chain)
        for place in (2, 3):
            case.add_docket_entry("clerk", "served", party=place)
        keeper = case.sign_in_shopkeeper()
        check_separators(keeper)
        check_refusals(keeper)
        check_draft(keeper)
        check_words_of_others(case)
    check.finish()


if __name__ == "__main__":
    main()
