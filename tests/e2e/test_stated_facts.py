#!/usr/bin/env python3
"""The import asks once for what a sheet does not say, and an earlier release's drafts that say it
nevertheless are outdated. All people are invented.

`test_stated_facts.py FILE`, with that release as GUZHENG, writes the stored bank anew."""
import json
import re
import subprocess
import sys
import tarfile
import tempfile
from datetime import date

from support.alone import BANK, OFFICER, PASSWORD, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import SheetImport, ask
from support.consortium import PROGRAM, ROOT, Checks
from support.documents.minimal_files import pdf
from support.loans.stated_loans import (CO_BORROWER, GUARANTOR, NUMBERS, PLEDGOR, SHARES, SIGNED,
                                        STATED_LOANS)
from support.suits.motions import BankStaffClient
from support.suits.settlements import pdf_text
from support.waiting import until

from old_cases import as_csv

check = Checks()
STORED = ROOT / "tests/released/c737e921/bank.tar.xz"
STORED_PORT, STORED_ON = 31018, date(2027, 1, 5)
TEXTS = ("单位借款的合同名称", "合同文本编号", "合同文本版本", "经办人", "核销标志")
ASKED = ("保证是否载于借款合同", "保证合同签订日", "是否最高额保证", "抵质押是否载于借款合同",
         "抵质押合同签订日", "抵质押登记", "是否最高额抵质押", "法定代表人职务", "单位类型",
         "所有制性质")


def make_loan(no, kind, without=(), **cells):
    row, scans = STATED_LOANS[kind]
    row = {name: str(cell).replace("{no}", no) for name, cell in row.items()
           if name not in (*TEXTS, *without)}
    return {"合同编号": no} | row | cells, [scan for scan in scans if scan not in without]


def upload(officer, *loans):
    names = list(dict.fromkeys(name for row, _ in loans for name in row))
    sheet = as_csv([names, *([row.get(name, "") for name in names] for row, _ in loans)])
    return SheetImport(officer, {"贷款.csv": sheet}, {
        f"{row['合同编号']}/{scan}.pdf": pdf(f"{row['合同编号']} {n}")
        for row, scans in loans for n, scan in enumerate(scans)})


def find_loan(staff, no):
    return ask(staff, "loans/find", {"text": no})["loans"][0]["id"]


def draft(officer, no):
    said = until(lambda: ask(officer, f"suits/{find_loan(officer, no)}/draft", {"decisions": {}}),
                 lambda said: "unpublished" not in str(said) and said["outcome"] != "waiting")
    assert said["outcome"] == "drafted", said
    return said["reference"]


def approve(reviewer, suit):
    return reviewer.call("POST", f"suits/{suit}/review", {
        "act": "approve", "version": ask(reviewer, f"suits/{suit}")["version"], "confirm": True})


def papers(staff, suit):
    return json.dumps(ask(staff, f"suits/{suit}/papers"), ensure_ascii=False)


# --- the earlier release's drafts ---------------------------------------------------------------

DENIAL = ("company", "抵质押登记")
# The loan, what its row or its scans lack, and the difference that outdates its draft.
STORED_SUITS = {
    "DENIAL": (*DENIAL, "的登记"), "APPROVED": (*DENIAL, "共用"), "HANDED": (*DENIAL, None),
    "CLAUSE": ("trader", "保证合同", "须有保证合同"), "SERVICE": ("trader", "", "送达地址条款"),
    "DEED": ("company", "最高额抵押合同", "缺少其中之一"),
    "LIMIT": ("company", "保证最高债权额", f"{GUARANTOR}的最高债权额"),
    "DAY": ("trader", "首次逾期日 逾期天数 欠息天数", "首次逾期日"),
    "COMPOUND": ("trader", "欠复利", "未分列"), "LUMP": ("trader", "欠罚息", "一个合计"),
    "SOUND": ("trader", "", None), "NOWHERE": ("trader", "", "写作已有约定"),
    "UNSIGNED": ("trader", "", "写作已签订"), "MERGED": ("company", "保证人电话", "各自单列")}
TWO_GUARANTORS = {"保证人": f"{GUARANTOR}、{PLEDGOR}", "保证人住所": "望江路21号；望江路22号",
                  "保证人证件号码": f"{NUMBERS[GUARANTOR]}、{NUMBERS[PLEDGOR]}"}
STORED_CELLS = {"NOWHERE": {"约定送达地址": "未约定"}, "UNSIGNED": {"保证合同名称": "未签订"},
                "MERGED": TWO_GUARANTORS}


def make_stored_loan(no):
    kind, lacks, _ = STORED_SUITS[no]
    row, scans = make_loan(f"{no}-1", kind, [*lacks.split(), *["约定送达地址"] * (no != "SERVICE")],
                           **STORED_CELLS.get(no, {}))
    if no == "MERGED":
        scans.remove("保证合同")
        scans += [f"{PLEDGOR}身份证", f"{GUARANTOR}保证合同", f"{PLEDGOR}保证合同"]
    return row, scans


def write_stored_bank(path):
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.port = STORED_PORT
        bank.start()
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer)
        upload(officer, *map(make_stored_loan, STORED_SUITS)).carry_out(reviewer)
        suits = {no: draft(officer, f"{no}-1") for no in STORED_SUITS}
        assert all(approve(reviewer, suits[no])[0] == 200 for no in ("APPROVED", "HANDED"))
        ask(officer, f"suits/{suits['HANDED']}/package", {"reason": "立案"})
        said = ask(officer, "hand-ins", {"references": [suits["HANDED"]], "on": str(STORED_ON),
                                         "way": "人民法院在线服务", "version": 1})
        assert not said["refused"], said
        bank.stop()
        with tarfile.open(path, "w:xz") as stored:
            stored.add(bank.folder, "bank",
                       filter=lambda one: None if "backups/" in one.name else one)


def unpack(bank):
    with tarfile.open(STORED) as stored:
        stored.extractall(bank.folder.parent)
    for path in (bank.config, bank.folder / "setup.json"):
        text = path.read_text().replace(str(STORED_PORT), str(bank.port))
        path.write_text(text.replace(f"port: {STORED_PORT - 1}", f"port: {bank.port - 1}"))


def check_stored_suits(officer, reviewer):
    suits = {no: ask(officer, f"suits/{find_loan(officer, f'{no}-1')}") for no in STORED_SUITS}
    for no, (*_, difference) in STORED_SUITS.items():
        changes = str(suits[no].get("changes", ""))
        check(f"the stored suit {no} is {'outdated' if difference else 'left alone'}",
              difference in changes if difference else not changes, changes)
    denial, approved, handed, sound = (
        suits[no]["reference"] for no in ("DENIAL", "APPROVED", "HANDED", "SOUND"))
    statuses = [approve(reviewer, denial)[0], approve(reviewer, sound)[0],
                officer.call("POST", f"suits/{approved}/package", {"reason": "立案"})[0]]
    check("an outdated one is neither approved nor packed", statuses == [409, 200, 409], statuses)
    check("a filed complaint reads as it was filed", "预告登记□\\n否☑" in papers(officer, handed))
    draft(officer, "DENIAL-1")
    check("a new draft says 不详, and is approved",
          "登记情况不详" in papers(officer, denial) and approve(reviewer, denial)[0] == 200)
    upload(officer, (make_loan("DENIAL-1", "company", ["约定送达地址"])[0], [])).carry_out(reviewer)
    changes = ask(officer, f"suits/{denial}").get("changes")
    check("a later answer outdates it in turn", "正式" in str(changes), changes)


# --- the import's questions ---------------------------------------------------------------------

def check_questions(officer, reviewer):
    limits = ("保证最高债权额", "抵质押最高债权额", "抵质押债权确定日", "保证合同名称")
    two = {"保证人": f"{GUARANTOR}，{CO_BORROWER}", "保证人电话": "", "经办人": "赵明远",
           "保证人证件号码": f"{NUMBERS[GUARANTOR]}，{NUMBERS[CO_BORROWER]}",
           "保证人住所": "望江路21号，望江路22号", "担保方式": "保证、抵押"}
    row, scans = make_loan("NEW-1", "company", (*ASKED, *limits, "保证合同", "最高额抵押合同"),
                           **two)
    one = upload(officer, (row, [*scans, f"{CO_BORROWER}身份证", "抵押合同"]),
                 make_loan("NEW-2", "trader", (*ASKED, *limits)))
    lacking = {*ASKED, "单位借款的合同名称"} - set(one.questions())
    check("the page asks for each fact that the sheet lacks", not lacking, lacking)
    for label in "保证合同签订日", "抵质押合同签订日":
        one.answer(label, column="合同签订日")
    for label, value in zip(ASKED, ("是", "", "否", "否", "", "正式登记", "否", "董事长",
                                    "股份有限公司", "民营"), strict=True):
        if value:
            one.answer(label, value)
    said = [[*item["faults"], *item["stops"], *item["notices"]] for item in one.preview()["items"]]
    check("after the answers no row has a fault, a stop or a reminder",
          said == [["欠款从账面余额起算"], ["贷款已展期", "欠款从账面余额起算"]], said)
    one.carry_out(reviewer)
    company, shop = draft(officer, "NEW-1"), draft(officer, "NEW-2")
    text, asked = papers(officer, company), str(ask(reviewer, f"reviews/{company}")["to_confirm"])
    lacking = [words for words in (
        "正式登记☑", "担保额度：无", "、保证条款", "股份有限公司☑", "职务：董事长", "：望江路22号",
        f"签订时间：{SIGNED.year}年{SIGNED.month}月{SIGNED.day}日") if words not in text]
    check("the complaint states the answers", not lacking, lacking)
    check("and the reviewer is not asked again", "保证" not in asked and "不详" not in asked, asked)
    check("a guarantee with its own scan is no clause", "保证条款" not in papers(officer, shop))
    check("an officer without an account is a memo",
          "赵明远" in str(ask(officer, f"suits/{company}/memos")))
    again = upload(officer, (row | {"合同编号": "NEW-3", "借据编号": "J3"}, []),
                   (make_loan("NEW-4", "trader", (*ASKED, *limits))[0], [])).questions()
    check("the next file keeps a shared column, but no fact about the securities",
          again["保证合同签订日"].get("column") and not again["抵质押登记"].get("value"), again)


def check_other_papers(officer, reviewer):
    clause = {"抵质押是否载于借款合同": "是", "抵质押合同签订日": str(SIGNED)}
    upload(officer, make_loan("NEW-5", "company", ("借据", "最高额抵押合同"), **clause),
           make_loan("NEW-6", "company", ("保证方式",))).carry_out(reviewer)
    page = ask(officer, f"suits/{draft(officer, 'NEW-5')}")
    exhibits = {one["kind"]: one for one in page["suit"]["evidence"]}
    check("a certificate does not get the contract's day",
          "happened_on" in exhibits["guarantee"] and "happened_on" not in exhibits["security"],
          exhibits)
    route = f"suits/{page['reference']}/evidence/{exhibits['drawdown']['id']}"
    note = pdf_text(ask(officer, route))
    check("a company's note does not give it its head's identity card", "负责人证件号码" in note,
          note)
    suit = page["suit"] | {"preserve": {"property": ["借款人的存款"]}}
    branch = suit["plaintiff"] | {"name": f"{BANK}青棠支行"}
    applicants = [re.search("申请人系(.*?)，", subprocess.run(
        [PROGRAM, "papers", "others"], input=json.dumps(one), capture_output=True, text=True,
        check=True).stdout)[1] for one in (suit, suit | {"plaintiff": branch})]
    check("only a branch calls itself one", applicants == ["商业银行", "商业银行分支机构"],
          applicants)
    [written] = ask(officer, "notices/write",
                    {"loans": [find_loan(officer, "NEW-6")], "kind": "guarantor"})["letters"]
    letter = str(ask(officer, f"notices/{written['number']}"))
    check("a guarantor of unknown mode keeps his maximum", "最高债权额150,000.00元" in letter,
          letter)


def read_draft(officer, reviewer, no):
    suit = draft(officer, no)
    return papers(officer, suit), str(ask(reviewer, f"reviews/{suit}")["to_confirm"])


def check_maximums(officer, reviewer):
    two, scans = make_loan("MAX-1", "company", ("保证合同", "保证人电话"), **TWO_GUARANTORS)
    both, deeds = make_loan("MAX-2", "company", ("最高额抵押合同", "他项权证"), 质押物=SHARES,
                            出质人=PLEDGOR, 出质人证件号码=NUMBERS[PLEDGOR], 出质人住所="望江路5号")
    card = f"{PLEDGOR}身份证"
    scans += [card, f"{GUARANTOR}保证合同", f"{PLEDGOR}保证合同"]
    deeds += [card, f"{PLEDGOR}质押合同", f"{both['抵押人']}抵押合同"]
    upload(officer, (two, scans), (both, deeds)).carry_out(reviewer)
    text, asked = read_draft(officer, reviewer, "MAX-1")
    claims = re.findall("判令被告([^。；]*?)在最高债权额150,000.00元范围内", text)
    check("each guarantor has a claim up to his own maximum",
          {*claims} == {GUARANTOR, PLEDGOR}, claims)
    check("the reviewer confirms that they do not share it",
          f"{GUARANTOR}与{PLEDGOR}的最高债权额分别计算" in asked, asked)
    _, asked = read_draft(officer, reviewer, "MAX-2")
    check("one maximum for two owners' things raises a question that names them all",
          f"望江路1号商铺、望江路2号商铺与{SHARES}的最高债权额分别计算" in asked, asked)


def check_denials(officer, reviewer):
    denials = {"NONE-1": "未约定", "NONE-2": "无约定", "NONE-3": "否"}
    upload(officer, *(make_loan(no, "company", ("罚息上浮幅度",), 约定送达地址=word,
                                保证合同名称="未签订")
                      for no, word in denials.items())).carry_out(reviewer)
    for no, word in denials.items():
        text, asked = read_draft(officer, reviewer, no)
        check(f"{word} is no agreed address",
              "约定的诉讼文书送达地址" not in text and "没有送达地址条款" in asked, asked)
    check("未签订 is no title, and raises a question",
          "未签订" not in text and f"{GUARANTOR}已签订书面保证" in asked, asked)
    check("a stated penalty rate is printed without a surcharge",
          "按年利率8.1%计算；" in text and "逾期上浮□" in text and "上浮50" not in text,
          re.findall(".{9}上浮.{9}", text))


def main():
    if sys.argv[1:]:
        write_stored_bank(sys.argv[1])
        return
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        unpack(bank)
        bank.start()
        officer, reviewer = (BankStaffClient(bank.port, user, PASSWORD)
                             for user in (OFFICER, REVIEWER))
        check_stored_suits(officer, reviewer)
        check_questions(officer, reviewer)
        check_other_papers(officer, reviewer)
        check_maximums(officer, reviewer)
        check_denials(officer, reviewer)
    check.finish()


if __name__ == "__main__":
    main()
