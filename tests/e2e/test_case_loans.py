#!/usr/bin/env python3
"""Imported rows with one court and case number are one case: its money is divided among its loans,
and one application covers them. All people are invented."""
from datetime import date, datetime, time
from decimal import Decimal
from urllib.parse import quote, unquote

from support.bank.sheet_import import SheetImport, import_sheet, preview_sheet
from support.bank.staff_forms import motion_step, progress_entry
from support.consortium import Checks, Consortium
from support.court.judgment_files import prefilled_values
from support.loans.scripted_loan import ScriptedLoan, StaffClient
from support.suits.lived_suit import InstalmentLoan, Life
from support.suits.motions import motion_api_path
from support.suits.operative_forms import OfficerForm, answer_deduction
from support.suits.settlements import pdf_text
from support.waiting import is_listening, settle, until
from support.year.simulation import set_simulated_date

from loan_life import pay
from old_cases import as_csv

check = Checks()
TODAY = date(2026, 3, 25)
ENDED = {"申请执行日": "2022.9.1", "执行结果": "终本", "执行结束日": "2023.2.1"}
NO_INTEREST = {"年利率": "0", "此后的加倍利息": "不计"}
NO_BALANCE = dict.fromkeys(("余额基准日", "年利率", "复利年利率", "此后的加倍利息"), "")
RECENT = {"裁判日": "2025.6.1", "生效日": "2025.6.20", "履行期限届满日": "2025.6.30", **NO_INTEREST}


def row(contract, number, principal, **cells):
    return {"合同编号": contract, "借款人": "石青禾", "保证人": "", "保证方式": "",
            "经办支行": "青棠支行", "经办人": "officer", "法院": "云汀市青棠区人民法院",
            "案号": f"(2022)鲁9902民初{number}号", "起诉日": "2022.3.1", "裁判日": "2022.6.1",
            "生效日": "2022.6.20", "履行期限届满日": "2022.6.30", **dict.fromkeys(ENDED, ""),
            "余额基准日": "2026.2.18", "本金": principal, "利息": "", "加倍利息": "", "诉讼费": "",
            "年利率": "7.2", "复利年利率": "0", "此后的加倍利息": "照计"} | cells


def as_sheet(rows):
    return as_csv([list(rows[0]), *(list(one.values()) for one in rows)])


def preview_rows(life, rows):
    preview = preview_sheet(life.officer, as_sheet(rows))
    assert not preview["reading"]["faults"], preview
    return preview


def notices(life, rows, word):
    """Returns for each row the preview's notices that have this word."""
    return [[notice for notice in item["notices"] if word in notice]
            for item in preview_rows(life, rows)["items"]]


def same_numbers(life, rows):
    return ["".join(said) for said in notices(life, rows, "案号")]


def import_rows(life, *rows):
    suits = import_sheet(life.officer, life.reviewer, as_sheet(rows))
    settle()
    return [quote(suit) for suit in suits]


def stage(life, suit, key):
    stages = life.officer.ask(f"suits/{suit}/judged")["stages"]
    return next((one for one in stages if one["key"] == key), {})


def owed(life, *suits):
    return [life.debt(suit)["owed"]["total"] for suit in suits]


def transfer(life, suit, amount, **fields):
    body = {"act": "transfer", "on": str(TODAY), "amount": amount, "way": "法院执行款", **fields}
    return life.officer.send(f"suits/{suit}/judged", body)


def cash(life):
    settle()
    total = life.reviewer.ask("reports/recoveries?from=2026-03-01")["total"]
    return Decimal(total.get("all_cash") or 0)


def listed_debts(life, *suits):
    settle()
    rows = {one["suit"]["reference"]: one for one in life.officer.ask("enforcement")["rows"]}
    return [rows[unquote(suit)]["enforcement"]["owed"]["total"] for suit in suits]


def forget_index(life):
    """Leaves the database as a release did that kept each row as a suit of its own."""
    life.chain.kill("bank")
    life.chain.databases["bank"].sql("DELETE FROM case_number")
    life.chain.databases["bank"].sql("UPDATE look_feed SET settings = 0")
    life.chain.start("bank")
    until(lambda: is_listening(life.world.port))
    for one in (life.officer, life.reviewer):
        one.sign_in()
    settle()


def check_example(life):
    rows = row("A-1", 1, "40000", **ENDED), row("A-2", 1, "300000", 利息="25000",
                                                加倍利息="85000", **ENDED)
    notes = same_numbers(life, rows)
    check("the preview names the earlier row", not notes[0] and "第 2 行" in notes[1], notes)
    suits = small, large = import_rows(life, *rows)
    note, = same_numbers(life, [row("A-3", 1, "1", 案号="（2022）鲁9902民初01号")])
    check("and a stored case", unquote(small) in note, note)
    check("the two debts", owed(life, *suits) == ["40525.00", "413937.50"], owed(life, *suits))
    before = cash(life)
    record = transfer(life, small, "150000")[1]["record"]
    check("the same money is not entered twice", transfer(life, large, "150000")[0] == 409)
    for step in (lambda _: None, forget_index):
        step(life)
        for suit in suits:
            page = life.officer.ask(f"suits/{suit}/judged")
            check("the case owes the rest, and nothing is an excess", "应予退还" not in str(page)
                  and "304,462.50" in stage(life, suit, "loans").get("state", ""), page)
        check("the list agrees", listed_debts(life, *suits) == owed(life, *suits))
        check("the cash counts once", cash(life) == before + 150000, cash(life))
    check("equal debts share in proportion, without the delay interest",
          owed(life, *suits) == ["24078.82", "280383.68"], owed(life, *suits))
    suing, recovering = (life.reviewer.ask(f"{route}?from=2022-01-01&to=2022-12-31")["total"]
                         for route in ("reports", "reports/recoveries"))
    check("the reports count one case", suing["suits"] == recovering["filed"] == 1)
    life.officer.ask(f"suits/{small}/judged",
                     {"act": "take_back", "record": record, "reason": "登记有误"})
    check("revoking it restores both", listed_debts(life, *suits) == ["40525.00", "413937.50"])


def check_previewed_share(life):
    def previewed(*rows):
        sheet = as_csv([list(rows[0]), *(list(one.values()) for one in rows)])
        items = SheetImport(life.officer, {"台账.csv": sheet}).preview()["items"]
        return ["debt_today" in item for item in items]

    first, second = row("SH-1", 891, "40000"), row("SH-2", 891, "300000")
    check("loans of a case without money have their own debts", all(previewed(first, second)))
    suit, = import_rows(life, first)
    transfer(life, suit, "30000")
    check("so has a case's only loan", previewed(first | {"本金": "50000"}) == [True])
    check("no debt is previewed that the division of the money will change",
          previewed(first, second) + previewed(second) == [False] * 3)
    import_rows(life, second)
    check("nor for a corrected balance", previewed(first | {"本金": "1000"}) == [False])


def has_period(life, suit):
    rows = life.officer.ask(f"suits/{suit}/days")["rows"]
    return any(one["code"] == "enforce" and one["state"] == "running" for one in rows)


def draft_application(life, suit):
    route = f"suits/{suit}/motions"
    offer = next(one for one in life.officer.ask(route)["offers"] if one["kind"] == "enforcement")
    return life.officer.ask(route, {**prefilled_values(offer["act"]), "act": "draft",
                                    "kind": "enforcement"})["motion"]


def paper(life, motion, number):
    pdf = life.officer.ask(f"{quote(motion_api_path(motion))}/papers/{number}")
    return "".join(pdf_text(pdf).split())


def check_application(life, secured, plain):
    motion = draft_application(life, plain)
    text, *sheets = (paper(life, motion, n) for n in (1, 2, 3))
    check("the draft is current", "同案的其他贷款" not in str(
        life.officer.ask(quote(motion_api_path(motion)))))
    first, second = text.split("请求事项")[1].split("计息标准")[0].split("合同B-2项下")[:2]
    check("one application asks for both loans", "合计65,000.00元" in text
          and text.count("被申请人：石青禾") == 1
          and "B-1" in sheets[0] and "B-2" in sheets[1], text)
    check("the guarantor answers for his loan alone",
          "连知远对上述债务" in first and "连知远对" not in second, text)
    transfer(life, secured, "1", party="连知远")
    late = life.officer.send(quote(motion_api_path(motion)), {"act": "submit", "version": 1})
    check("money for the other loan outdates the draft", "同案的其他贷款" in str(late), late)
    check("both have the period", has_period(life, secured) and has_period(life, plain))
    entry = {"act": "enter", "on": str(TODAY), "reason": "法院通知"}
    life.officer.ask(f"suits/{plain}/days",
                     entry | {"event": "enforcement", "suit": unquote(plain)}, "proof/1")
    check("the filed application counts for both", not has_period(life, secured)
          and "已申请执行" in str(life.officer.ask(f"suits/{secured}/motions")))
    life.officer.ask(f"suits/{secured}/days", entry | {
        "event": "enforcement_ended", "how": "没有财产而终结", "suit": unquote(secured)}, "proof/1")
    check("as does its end", "终结本次执行" in str(stage(life, plain, "enforcement")),
          stage(life, plain, "enforcement"))


def check_guarantor(life):
    *suits, apart = import_rows(
        life, row("B-1", 2, "50000", 保证人="连知远", 保证方式="连带", **RECENT),
        row("B-2", 2, "50000", **RECENT),
        row("B-3", 2, "50000", 法院="澜屿县人民法院", **NO_INTEREST))
    for amount, fields, left in (("20000", {}, ["50000.00", "30000.00"]),
                                 ("10000", {"party": "连知远"}, ["40000.00", "30000.00"]),
                                 ("5000", {"reason": "先抵充本笔贷款"}, ["35000.00", "30000.00"])):
        transfer(life, suits[0], amount, **fields)
        check(f"{amount} {fields} leaves {left}", owed(life, *suits) == left, owed(life, *suits))
    check("another court's case is apart",
          owed(life, apart) == ["50000.00"] and not stage(life, apart, "loans"))
    check_application(life, *suits)
    transfer(life, suits[0], "36000", party="连知远")
    check("his surplus pays no other loan", owed(life, *suits) == ["0.00", "30000.00"])
    record = transfer(life, suits[0], "30000")[1]["record"]
    answer = life.reviewer.send(f"suits/{suits[1]}/days", {"act": "verify", "record": record})
    check("a reviewer confirms what has paid off the other loan", answer[0] == 200, answer)


def book(life, loan, day, fen):
    pay(loan.rng, loan.loan, loan.diary, loan.note_number, loan.note,
        datetime.combine(day, time(11)), fen, "柜面")
    life.world.submit_nightly_batch([loan], TODAY)


def check_bookings(life):
    """The core system books on one loan what staff have entered on the other."""
    booked = ScriptedLoan(2, date(2025, 1, 21), 2)
    life.world.submit_nightly_batch([booked], TODAY)
    cells = {"借款人": booked.loan.party.name, "起诉日": "2025.6.1", "裁判日": "2025.7.1",
             "生效日": "2025.8.1", "履行期限届满日": "2025.8.10", **NO_INTEREST}
    suits = import_rows(life, row(booked.loan.number, 3, "3000", **cells),
                        row("C-2", 3, "9000", **cells))
    before = cash(life)
    transfer(life, suits[1], "2000", on="2026-03-20")
    book(life, booked, date(2026, 3, 23), 200_000)
    check("it counts once", cash(life) == before + 2000
          and owed(life, *suits) == ["2500.00", "7500.00"], (cash(life), owed(life, *suits)))
    letter, = life.officer.ask("notices/write", {
        "loans": [life.officer.ask(f"suits/{suits[0]}/days")["loan"]], "kind": "demand"})["letters"]
    text = str(life.officer.ask(f"notices/{letter['number']}")["rows"])
    check("a letter demands what its loan's share leaves", "2,500.00元" in text, text)
    book(life, booked, date(2026, 3, 24), 400_000)
    check("a repayment's surplus pays the other loan", cash(life) == before + 6000
          and owed(life, *suits) == ["0.00", "6000.00"], (cash(life), owed(life, *suits)))
    transfer(life, suits[1], "3900", on="2026-03-24")
    question = next(act for item in stage(life, suits[1], "money")["items"]
                    for act in item["acts"] if act["key"] == "same")
    life.officer.ask(f"suits/{suits[1]}/judged", {"act": "same", **question["with"]})
    check("one answer settles a doubt for both loans", cash(life) == before + 6000
          and sum(map(Decimal, owed(life, *suits))) == 6000, (cash(life), owed(life, *suits)))


def check_phone(life):
    cells = {"借款人": life.loan.loan.party.name, "起诉日": "2026.3.11", "裁判日": "2026.3.12",
             "生效日": "2026.3.23", "履行期限届满日": "2026.3.24"}
    own, other = import_rows(life, row(life.loan.loan.number, 10, "", **cells, **NO_BALANCE),
                             row("K-2", 10, "1000", **cells, **NO_INTEREST, 余额基准日="2026.3.24"))
    OfficerForm(life.officer, own).submit({
        "principal": "900000", "counted_until": "2026-03-11", "runs": "不再计息", "days": "1",
        "day_base": "360", **dict.fromkeys(("interest", "penalty", "compound", "costs", "fee"), "0")
    })
    settle()
    before = Decimal(life.on_phone()["pay"]["amount"])
    transfer(life, other, "4000", reason="先抵充本笔贷款")
    settle()
    check("the phone deducts money that was entered on the other loan",
          Decimal(life.on_phone()["pay"]["amount"]) == before - 3000, life.on_phone())


def check_deducted_payment(life):
    """The judged 10,000.00 of one loan allow for the later of two earlier payments."""
    judged, other = import_rows(life, row("L-1", 95, "", **RECENT | NO_BALANCE),
                                row("L-2", 95, "10000", **RECENT))
    OfficerForm(life.officer, judged).submit({
        "principal": "10000", "counted_until": "2025-05-01", "runs": "不再计息", "days": "10",
        "day_base": "360", **dict.fromkeys(("interest", "penalty", "compound", "costs", "fee"), "0")
    })
    for on, amount in (("2025-05-10", "1000"), ("2025-05-20", "3000")):
        transfer(life, judged, amount, on=on, reason="先抵充本笔贷款")
    answer_deduction(life.officer, judged, "未扣除", "已扣除")
    debts = [life.debt(suit)["owed"] for suit in (judged, other)]
    check("each payment is deducted once",
          [one["principal"] for one in debts] == ["9000.00", "10000.00"], debts)
    transfer(life, judged, debts[0]["total"], reason="先抵充本笔贷款")
    check("so the rest of that loan is no surplus for the other",
          listed_debts(life, other) == ["10000.00"] and owed(life, judged) == ["0.00"],
          owed(life, judged, other))


def check_unknown_debt(life):
    known, _ = import_rows(life, row("D-1", 4, "1000", **NO_INTEREST),
                           row("D-2", 4, "", **NO_BALANCE))
    check("the total names what it omits", "不含" in stage(life, known, "loans")["state"])
    check("no application passes over that loan",
          "须包括同案合同 D-2" in str(life.officer.ask(f"suits/{known}/motions")))
    transfer(life, known, "5000")
    check("money beside an unknown debt settles nothing, and is no excess",
          life.debt(known).get("stopped", {}).get("cause") == "case_share"
          and "应予退还" not in str(stage(life, known, "money")), life.debt(known))


def check_unknown_time_to_pay(life):
    recent = {"裁判日": "2025.6.1", "生效日": "2025.6.20"}
    rows = (row("Q-1", 40, "1000", 履行期限届满日="2025.6.30", 利息="0", **recent),
            row("Q-2", 40, "1000", 履行期限届满日="", **recent))
    gaps = [bool(said) for said in notices(life, rows, "基准日之前的利息")]
    check("the preview says that empty interest is reserved", gaps == [False, True], gaps)
    due, undated = import_rows(life, *rows)
    marks = ["台账未填利息" in str(life.officer.ask(f"suits/{one}/judged"))
             for one in (due, undated)]
    check("and so does the case's page", marks == [False, True], marks)
    life.officer.ask(f"suits/{due}/days", progress_entry({
        "event": "enforcement", "on": "2026-03-01", "suit": unquote(due),
        "reason": "法院通知"}), "proof/1")
    check("an application does not cover a loan that may not have been due",
          has_period(life, undated) and life.debt(undated)["owed"]["delay"] == "0.00",
          life.debt(undated))
    transfer(life, due, "500")
    check("nor does money pass it over without a question",
          life.debt(due).get("stopped", {}).get("cause") == "case_share", life.debt(due))


def check_enforcement_number(life):
    cells = {"案号": "(2022)鲁9902执5号", "申请执行日": "2022.9.1", **NO_INTEREST}
    first, second = import_rows(life, row("E-1", 5, "1000", **cells), row("E-2", 5, "10", **cells))
    check("without a trial's number, the enforcement's joins them",
          "1,010.00" in stage(life, second, "loans").get("state", ""))
    life.officer.ask(f"suits/{first}/days", progress_entry({
        "event": "measure", "measure": "执行和解", "on": str(TODAY),
        "suit": unquote(first), "reason": "法院笔录"}), "proof/1")
    check("an agreement about one loan raises the question for the other",
          "同案合同 E-1" in str(stage(life, second, "balance"))
          and "撤销" not in str(stage(life, second, "balance")["items"][0]),
          stage(life, second, "balance"))


def check_numbers_of_both_kinds(life):
    """Rows name one case by its trial's number, by its enforcement's, or by both."""
    trial, enforcement = "(2022)鲁9902民初81号", "(2022)鲁9902执81号"
    cells = {"申请执行日": "2022.9.1", **NO_INTEREST}
    before = open_cases(life)
    suits = import_rows(life, row("N-1", 81, "1000", 案号=enforcement, **cells),
                        row("N-2", 81, "3000", **cells))
    check("two numbers are two cases", open_cases(life) == before + 2)
    suits += import_rows(life, row("N-3", 81, "6000", 案号=f"{trial}；{enforcement}", **cells))
    check("until a row has both", open_cases(life) == before + 1)
    transfer(life, suits[0], "5000")
    check("then money for one is no excess, and reaches the others",
          listed_debts(life, *suits) == ["500.00", "1500.00", "3000.00"], owed(life, *suits))


def check_two_decisions(life):
    """The court has enforced two judgments under one number."""
    def enforced(contract, trial, principal, **cells):
        withdrawn = ENDED | {"执行结果": "撤回申请", "执行结束日": "2025.2.1"}
        return row(contract, 0, principal, 案号=f"{trial}(2022)鲁9902执84号", **withdrawn,
                   **NO_INTEREST, **cells)

    rows = (enforced("W-1", "(2022)鲁9902民初84号；", "1000", 起诉金额="7000"),
            enforced("W-2", "(2022)鲁9902民初85号；", "200", 起诉金额=""),
            enforced("W-3", "", "30", 起诉金额="7000", 裁判日="2022.6.2"),
            enforced("W-4", "", "4", 起诉金额=""))
    notes = same_numbers(life, rows)
    check("the preview names the enforcement's number too", "第 2 行" in notes[1], notes)
    first, second, third, fourth = import_rows(life, *rows)
    check("a claim repeated under it is no loan's own", kept(life, third)[0][0] is None)
    check("no application lacks a number that the case has",
          "缺少一审案号" in str(life.officer.ask(f"suits/{fourth}/motions")))
    text = paper(life, draft_application(life, first), 1)
    check("an application asks only for what its judgment gives", "合计1,004.00元" in text, text)
    life.officer.ask(f"suits/{first}/days", {
        "act": "enter", "on": str(TODAY), "reason": "法院通知", "event": "enforcement",
        "suit": unquote(first)}, "proof/1")
    applied = ["已申请执行" in str(life.officer.ask(f"suits/{suit}/motions"))
               for suit in (first, second, third, fourth)]
    check("and counts for no other judgment", applied == [True, False, False, True], applied)


def check_money_across_judgments(life):
    cells = {"申请执行日": "2022.9.1", **NO_INTEREST}
    suits = import_rows(life, *(
        row(f"W-{n}", n, "1000", 案号=f"(2022)鲁9902民初{n}号；(2022)鲁9902执191号", **cells)
        for n in (191, 192)))
    transfer(life, suits[0], "500")
    check("money that passes to another judgment is no checked sum",
          stops(life, *suits) == ["case_share"] * 2, stops(life, *suits))


def check_claim_on_one_row(life):
    def unrated_suits():
        return life.reviewer.ask("reports?from=2022-01-01&to=2022-12-31")["total"].get("unrated", 0)

    def rate():
        settle()
        report = life.reviewer.ask("reports/recoveries")
        return Decimal(report["total"].get("rate_base", 0)), report["unrated"]

    def stating(contract, number, claimed):
        return row(contract, number, "1000", 起诉金额=claimed, 此前已收回=claimed and "0")

    base, unrated = rate()
    before = unrated_suits()
    import_rows(life, stating("T-1", 82, ""), stating("T-2", 82, "9000"), stating("T-3", 82, ""))
    check("a claim on one row may be the whole case's, so the case is outside the rate",
          rate() == (base, unrated + 1), rate())
    check("and the report on suits says so", unrated_suits() == before + 1, unrated_suits())
    import_rows(life, stating("V-1", 83, "4000"), stating("V-2", 83, "5000"))
    check("with a claim for each loan it counts", rate() == (base + 9000, unrated + 1), rate())


def stops(life, *suits):
    return [life.debt(suit).get("stopped", {}).get("cause") for suit in suits]


def answer_stop(life, suit):
    items = life.reviewer.ask(f"suits/{suit}/judged")["stages"]
    for act in (act for one in items for item in one["items"] for act in item["acts"]):
        if act["key"] == "no_change":
            life.reviewer.ask(f"suits/{suit}/judged",
                              {"act": "no_change", "reason": "已核对", **act["with"]})


def open_cases(life):
    settle()
    return life.reviewer.ask("reports/recoveries")["total"]["open"]


def check_three_loans(life):
    before = open_cases(life)
    suits = import_rows(
        life, row("F-1", 6, "1000", **RECENT),
        row("F-2", 6, "3000", 案号="（2022）鲁9902民初第006号", **RECENT),
        row("F-3", 6, "6000", 法院="山东省云汀市青棠区法院", **RECENT))
    check("three loans are one open case", open_cases(life) == before + 1)
    transfer(life, suits[2], "5000", on="2026-03-10")
    check("however its number and court are spelt",
          listed_debts(life, *suits) == ["500.00", "1500.00", "3000.00"], owed(life, *suits))
    balance = {"act": "balance", "on": "2026-03-20", "reason": "按账面", "runs": "不再计息",
               "delay": "不计"}
    said = life.officer.send(f"suits/{suits[0]}/judged", balance | {"principal": "500"}, "proof/1",
                             ("裁定.pdf", b"%PDF-1.4\nx\n%%EOF\n"))
    check("a balance's paper must open", said[0] == 400 and "没有页面" in str(said), said)
    for principal, causes in (("500", [None, None]), ("0", ["case_share"] * 2)):
        record = life.officer.ask(f"suits/{suits[0]}/judged", balance | {"principal": principal},
                                  "proof/1")["record"]
        life.reviewer.ask(f"suits/{suits[0]}/judged", {"act": "approve_balance", "record": record})
        check(f"a balance of {principal} on one loan", stops(life, *suits[1:]) == causes)
    answer_stop(life, suits[1])
    check("a reviewer answers for each", stops(life, *suits) == [None, None, "case_share"])
    check("the case stays open without its first loan", open_cases(life) == before + 1)


def check_repeated_fee(life):
    rows = [row(f"G-{n}", 7, "1000", 诉讼费="300", **RECENT) for n in (1, 2)]
    note = same_numbers(life, rows)[1]
    check("the preview names a repeated fee", "诉讼费" in note)
    suits = import_rows(life, *rows)
    check("and it is no checked sum", stops(life, *suits) == [None, "case_share"])
    answer_stop(life, suits[1])
    transfer(life, suits[0], "600")
    check("until a reviewer has seen it", stops(life, *suits) == [None, None]
          and owed(life, *suits) == ["1000.00", "1000.00"])


def check_strangers(life):
    """A mistyped number joins loans that have no person in common."""
    rows = (row("H-1", 8, "1000", **RECENT), row("H-2", 8, "200", 经办支行="白鹭支行", **RECENT),
            row("H-3", 8, "7777", 借款人="连知远", 经办支行="白鹭支行", **RECENT))
    check("the preview names another borrower",
          "借款人不同" in same_numbers(life, rows)[2])
    own, _, stranger = import_rows(life, *rows)
    local = StaffClient(life.world.port, life.world.bank, "local", "officer", "青棠支行")
    local.sign_in()
    loans = local.ask(f"suits/{own}/judged")["stages"][0]
    check("a sub-branch sees its debtor's case, and no stranger's loan", not loans["acts"]
          and "1,200.00" in loans["state"] and "7,777" not in str(loans), loans)
    text = paper(life, draft_application(life, own), 1)
    check("the application leaves him out", "合计1,200.00元" in text and "连知远" not in text, text)
    life.officer.ask(f"suits/{own}/days", {
        "act": "enter", "on": str(TODAY), "reason": "法院通知", "event": "enforcement",
        "suit": unquote(own)}, "proof/1")
    check("and his period runs on", has_period(life, stranger))


def check_many_loans(life):
    rows = [row(f"J-{n}", 9, "100", **RECENT) for n in range(51)]
    first, *_ = import_rows(life, *rows[:30])
    transfer(life, first, "300")
    check("thirty loans are one case", "2,700.00" in stage(life, first, "loans")["state"])
    motion = draft_application(life, first)
    for person, act in ((life.officer, "submit"), (life.reviewer, "approve")):
        answer = person.send(quote(motion_api_path(motion)), motion_step(motion, act))
        check(f"with one application to {act}", answer[0] == 200, answer)
    answer = life.officer.send(quote(motion_api_path(motion)))
    check("which can be sealed", answer[0] == 200, answer)
    notes = same_numbers(life, rows[30:])
    check("the preview names a placeholder", "不并为一案" in notes[-1], notes[-1])
    enforcement = "(2025)鲁9902执9号"
    linked = [row(f"JE-{n}", 9, "100", **RECENT, 申请执行日="2025.9.1", 案号=enforcement)
              for n in range(21)]
    linked[0]["案号"] += "；" + rows[0]["案号"]
    for what, more in (("51 loans under two numbers", linked), ("or under one", rows[30:])):
        import_rows(life, *more)
        check(f"{what} are not joined", "未并为一案" in stage(life, first, "loans")["state"]
              and owed(life, first) == ["0.00"], stage(life, first, "loans"))


def kept(life, suit):
    page = life.officer.ask(f"suits/{suit}/memos")
    sums = [page["totals"].get(name) for name in ("claimed", "recovered_before", "written_off_on")]
    return sums, {one["label"]: one["text"] for one in page["memos"]}


def check_unreadable_cells(life):
    """No debt depends on these columns, so nothing in them may refuse a sheet."""
    def preview(*lines):
        answer = preview_sheet(life.officer, as_csv(list(lines)))
        reading = answer["reading"]
        return [answer["counts"]["new"], reading["faults"], reading["read_as"]["passed_over"]]

    names = "起诉金额（万元）", "此前已收回", "核销日"
    cells = [dict(zip(names, values, strict=True))
             for values in (("约30", "-5", "是"), ("0", "7", "2026.6.2"))]
    rows = [row(f"U-{n}", 60 + n, "1000", **one) for n, one in enumerate(cells)]
    head, line = list(rows[1]), list(rows[1].values())
    total = dict.fromkeys(head, "") | {"合同编号": "合计", "此前已收回": "2"}
    check("their total may differ", preview(head, line, list(total.values())) == [1, [], []])
    check("a heading may come twice",
          preview([*head, "备注", "备注"], [*line, "甲", "乙"]) == [1, [], []])
    said = notices(life, rows, "仅存为备注")
    check("the preview names each such cell", [len(one) for one in said] == [3, 2]
          and "起诉金额（万元）“约30”" in said[0][0], said)
    shown = [kept(life, suit) for suit in import_rows(life, *rows)]
    check("which is kept as labelled text, and as no sum or day", shown == [
        ([None] * 3, cells[0]), ([None, "7.00", None], {names[0]: "0", names[2]: "2026.6.2"})],
          shown)


def check_repeated_totals(life):
    def stating(contract, number, claimed, recovered):
        return row(contract, number, "1000", 起诉金额=claimed, 此前已收回=recovered)

    rows = [stating("R-1", 71, "30万", "500"), stating("S-1", 72, "300000", "0"),
            stating("R-2", "071", "300000", "500"), stating("S-2", 72, "200", "0")]
    read_as = preview_rows(life, rows)["reading"]["read_as"]
    sums = {one["column"]: one["sum"] for one in read_as["sums"]}
    shown = [kept(life, suit) for suit in import_rows(life, *rows)]
    check("a sum that one case's rows repeat is no loan's own", shown == [
        ([None] * 3, {"起诉金额": "30万", "此前已收回": "500"}), (["300000.00", "0.00", None], {}),
        ([None] * 3, {"起诉金额": "300000", "此前已收回": "500"}), (["200.00", "0.00", None], {})]
          and sums["起诉金额"] == "300200.00", (shown, sums))
    later, = import_rows(life, stating("S-3", 72, "200", "0"))
    check("nor if a later sheet repeats it",
          kept(life, later) == ([None, "0.00", None], {"起诉金额": "200"}), kept(life, later))


def main():
    set_simulated_date(date(2026, 3, 24))
    with Consortium() as chain:
        life = Life(chain, InstalmentLoan())
        check_example(life)
        check_guarantor(life)
        check_bookings(life)
        check_unknown_debt(life)
        check_unknown_time_to_pay(life)
        check_enforcement_number(life)
        check_numbers_of_both_kinds(life)
        check_two_decisions(life)
        check_money_across_judgments(life)
        check_claim_on_one_row(life)
        check_repeated_totals(life)
        check_unreadable_cells(life)
        check_three_loans(life)
        check_repeated_fee(life)
        check_strangers(life)
        check_many_loans(life)
        check_phone(life)
        check_previewed_share(life)
        check_deducted_payment(life)
    check.finish()


if __name__ == "__main__":
    main()
