#!/usr/bin/env python3
"""Thirty suits of a bank alone, from 登记已提交 to their enforcement numbers, in a browser that
counts the inputs. Two borrowers have one name. All people are invented."""
import json
import os
import tempfile
from collections import Counter
from datetime import date, timedelta
from pathlib import Path
from types import SimpleNamespace

from support.alone import OFFICER, PASSWORD, REVIEWER, Alone, save_first_settings
from support.bank.monthly_bank import LOANS, loan_row
from support.bank.sheet_import import SheetImport, ask
from support.bank.staff_ui import run_browser_test
from support.clock import WITH_FAKETIME
from support.consortium import Checks
from support.court.judgment_files import make_court_pdf
from support.documents import court_notices as notices
from support.loans.balance_sheet import make_person
from support.waiting import until

from old_loans import as_workbook, as_zip, scan

SUITS, NAMESAKES, GUARANTEED = 30, (3, 17), (5, 12, 26)
STRAY = "（2027）鲁9902民初999号"
check = Checks()


def day(ahead):
    return str(date.today() + timedelta(ahead))


def make_row(n):
    name, number, address = make_person(n)
    row = loan_row(f"XD-{101 + n}", 借款人=make_person(NAMESAKES[0])[0] if n in NAMESAKES else name,
                   借款人证件号码=number, 借款人住所=address, 余额基准日=day(-3),
                   本金余额=str(100_000 + 1000 * n), 欠息="2200", 欠息是否完整="是")
    del row["合同文本编号"], row["合同文本版本"], row["经办支行"]
    if n not in GUARANTEED:
        return row
    name, number, address = make_person(SUITS + n)
    return row | {"保证人": name, "保证人证件号码": number, "保证人住所": address,
                  "保证方式": "连带", "保证期间": "3年", "保证合同签订日": row["合同签订日"]}


def make_scans(rows):
    files = {}
    for row in rows:
        contract = row["合同编号"]
        files[f"{contract}.pdf"] = scan("借款合同", f"合同编号：{contract}")
        for role in {"借款人", "保证人"} & set(row):
            files[f"证件/{row[f'{role}证件号码']}.pdf"] = scan("证件", row[role])
        if "保证人" in row:
            files[f"{contract}_保证合同.pdf"] = scan("保证合同", f"主合同：{contract}")
    return files


def approve_suits(officer, reviewer, rows):
    """Returns the references by contract number."""
    done = SheetImport(officer, {"贷款.xlsx": as_workbook({LOANS: rows})},
                       {"影像.zip": as_zip(make_scans(rows))}).carry_out(reviewer)
    assert done["state"] == "done" and not done["refused"], done
    loans = until(lambda: ask(officer, "suits")["loans"], lambda loans: len(loans) == len(rows)
                  and not any("存证" in one.get("reason", "") for one in loans))
    references = {}
    for loan in loans:
        draft, = ask(officer, "drafts", {"loans": [loan["id"]]})["drafts"]
        assert draft["outcome"] == "drafted", draft
        suit = references[loan["contract_no"]] = draft["reference"]
        ask(reviewer, f"suits/{suit}/review", {"act": "approve", "version": 1, "confirm": True})
        ask(officer, f"suits/{suit}/package", {"file_mb": 20})
    return references


def describe(n, row, reference):
    return {"reference": reference, "contract": row["合同编号"], "principal": row["本金余额"],
            "defendants": [row[role] for role in ("借款人", "保证人") if role in row],
            "number": f"（2027）鲁9902民初{801 + n}号",
            "enforcement": f"（2027）鲁9902执{51 + n}号"}


def judgment(suit):
    borrower, *guarantors = suit["defendants"]
    return make_court_pdf([
        "云汀市青棠区人民法院", "民事判决书", suit["number"], "判决如下：",
        f"一、限被告{borrower}于本判决生效后三日内归还原告本金{suit['principal']}元及利息2200元；",
        *(f"二、被告{name}对上述债务承担连带清偿责任；" for name in guarantors),
        f"{'三' if guarantors else '二'}、驳回原告的其他诉讼请求。",
        f"案件受理费1200元，由被告{borrower}负担。", "如不服本判决，可以上诉。"])


def write_papers(place, suits):
    """A delivery is one ZIP for each case. One of the first belongs to none of these suits."""
    first = {suit["number"]: {
        "受理案件通知书.pdf": notices.acceptance_notice(suit["number"], suit["defendants"]),
        "交纳诉讼费用通知书.pdf": notices.fee_notice(suit["number"], suit["defendants"])}
        for suit in suits}
    first[STRAY] = notices.first_delivery(STRAY, ["石青禾"])
    last = {suit["number"]: {"民事判决书.pdf": judgment(suit)} for suit in suits}
    for folder, deliveries in ("受理", first), ("判决", last):
        (place / folder).mkdir()
        for number, files in deliveries.items():
            (place / folder / f"{number}.zip").write_bytes(notices.gbk_zip(files))
    (place / "收件凭证.pdf").write_bytes(make_court_pdf(["收件凭证"]))


def check_entries(officer, suits):
    wrong = {}
    for suit in suits:
        entries = [one for one in ask(officer, f"suits/{suit['reference']}/days")["entered"]
                   if one["state"] == "counts"]
        defendants = len(suit["defendants"])
        expected = dict.fromkeys(("已在窗口起诉", "法院立案", "收到缴费通知", "已缴纳诉讼费",
                                  "收到开庭传票", "法院作出判决", "判决或调解书生效", "已申请执行",
                                  "执行立案"), 1) | {"起诉状送达被告": defendants,
                                                     "收到判决书": 1 + defendants}
        said = {one["title"]: one["says"] for one in entries}
        if (Counter(one["title"] for one in entries) != expected
                or suit["number"] not in said["法院立案"]
                or suit["enforcement"] not in said["执行立案"]):
            wrong[suit["contract"]] = [(one["title"], one["says"]) for one in entries]
    check("each suit has each step once, with its own numbers", not wrong, wrong)


def main():
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        place, rows = Path(name), [make_row(n) for n in range(SUITS)]
        # The script lets the court's weeks pass by writing to this file.
        (place / "clock").write_text("+0")
        bank.start({**os.environ, "LD_PRELOAD": WITH_FAKETIME, "FAKETIME_CACHE_DURATION": "1",
                    "FAKETIME_TIMESTAMP_FILE": str(place / "clock"),
                    "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"})
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer)
        references = approve_suits(officer, reviewer, rows)
        suits = [describe(n, row, references[row["合同编号"]]) for n, row in enumerate(rows)]
        write_papers(place, suits)
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": name, "PASSWORD": PASSWORD,
            "SUITS": json.dumps(suits)})
        if check("the suits reach their enforcement numbers within the inputs allowed",
                 run_browser_test(world, "thirty_suits", []), bank.log.read_text()[-3000:]):
            check_entries(bank.sign_in(OFFICER), suits)
    check.finish()


if __name__ == "__main__":
    main()
