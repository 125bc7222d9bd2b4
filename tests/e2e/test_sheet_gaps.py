#!/usr/bin/env python3
"""A gap in a sheet refuses no row, and stops only what depends on it. All people are invented."""
import re
import tempfile
from datetime import date, timedelta

from support.alone import OFFICER, PASSWORD, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import SheetImport
from support.consortium import Checks
from support.suits.motions import BankStaffClient, draft, motion_api_path
from support.suits.settlements import pdf_text
from support.waiting import until

from old_cases import as_csv, old_case
from old_loans import NUMBERS

check = Checks()
TODAY = date.today()
DAY = TODAY - timedelta(30)


class Desk:
    def __init__(self, bank):
        bank.sign_in(OFFICER)
        save_first_settings(bank.sign_in(REVIEWER))
        self.officer, self.reviewer = (BankStaffClient(bank.port, name, PASSWORD)
                                       for name in (OFFICER, REVIEWER))

    def upload(self, *sheets):
        files = {}
        for n, rows in enumerate(sheets):
            names = list(dict.fromkeys(name for row in rows for name in row))
            files[f"{n}.csv"] = as_csv([names, *([row.get(name, "") for name in names]
                                                 for row in rows)])
        return SheetImport(self.officer, files)

    def carry_out(self, one):
        """Returns the preview's items by contract number."""
        items = items_of(one)
        done = one.carry_out(self.reviewer)
        check("every row is imported", done["state"] == "done" and done["refused"] == 0,
              (done, [item["faults"] for item in items.values()]))
        return items

    def suit(self, contract):
        return until(lambda: next((one for one in self.officer.must_send("suits")["suits"]
                                   if one["contract_no"] == contract and "owed" in one), None))

    def page(self, contract, part):
        return self.officer.must_send(f"suits/{self.suit(contract)['reference']}/{part}")

    def application(self, contract):
        suit = self.suit(contract)["reference"]
        path = motion_api_path(draft(self.officer, suit, "enforcement", all_due="已全部到期"))
        return "".join(pdf_text(self.officer.must_send(f"{path}/papers/1")).split())


def items_of(one):
    return {item["contract_no"]: item for item in one.preview()["items"]}


def case(n, contract, **cells):
    """A judged case that owes 100,000.00 and 500.00 on DAY. Nobody has applied for enforcement."""
    return old_case(3 * n, TODAY, OFFICER) | {
        "合同编号": contract, "经办支行": "", "余额基准日": str(DAY), "本金": "100000",
        "利息": "500", "加倍利息": "0", "年利率": "7.2%", "复利年利率": "0",
        "此后的加倍利息": "不计"} | cells


def check_cases(desk):
    gaps = {
        "WHOLE": {}, "RATE": {"年利率": "", "保证方式": ""}, "COMPOUND": {"复利年利率": ""},
        "SETTLED": {"结案方式": "调解", "此后的加倍利息": ""}, "DAY": {"余额基准日": ""},
        "COURT": {"法院": "", "经办人": ""},
        "KIND": {"查封财产": "槐安路房产；一批货", "财产种类": ""},
        "PAID": {"执行结果": "执行完毕", "本金": "0", "利息": "0", "诉讼费": "1197"},
        "END": {"执行结束日": str(DAY)}, "APPEAL": {"二审结果": "维持原判"},
        "RESULT": {"二审裁判日": str(TODAY - timedelta(560))},
        "NUMBER": {"案号": "（2025）鲁9902民初77号；（2025）鲁99民终7号"}}
    rows = [case(n, contract, **cells) for n, (contract, cells) in enumerate(gaps.items())]
    rows.append({"合同编号": "BARE", "借款人": "石青禾", "案号": "【2024】鲁9902民初9号"})
    items = desk.carry_out(desk.upload(rows))
    totals = {contract: item.get("debt_today") for contract, item in items.items()}
    check("only a known rate runs, and only a dated balance is a debt", [totals[one] for one in (
        "WHOLE", "RATE", "COMPOUND", "DAY", "PAID")] == [
            "101100.00", "100500.00", "101100.00", None, "0.00"], totals)
    notices = {"RATE": "年利率不详", "COMPOUND": "复利年利率不详", "DAY": "余额只存为备注",
               "SETTLED": "是否计加倍利息不详", "COURT": "暂由提交人经办",
               "END": "执行结果不详", "APPEAL": "二审裁判日不详", "PAID": "只存为备注"}
    for contract, words in notices.items():
        check(f"the preview says {words}", words in str(items[contract]["notices"])
              and words not in str(items["WHOLE"]["notices"]), items[contract])
    card = desk.officer.must_send(f"suits/{desk.suit('RATE')['reference']}")["owed"]
    check("the list and the case say that the balance stands still",
          desk.suit("RATE")["owed"].get("lacks_rate")
          and "lacks_rate" not in desk.suit("WHOLE")["owed"]
          and "利率不详" in card["says"], (desk.suit("RATE"), card))
    text = desk.application("RATE")
    check("the application reserves the interest, and invents no kind of guarantee",
          "起的利息尚未核算" in text and "连知远对上述债务承担文书确定的责任" in text, text)
    check("or the compound interest", "起的复利尚未核算" in desk.application("COMPOUND"))
    check("or a settlement's delay interest",
          "加倍部分债务利息尚未核算" in desk.application("SETTLED"))
    check("an unknown court stops the application",
          "法院未登记" in str(desk.page("COURT", "motions")))
    stopped = [one for one in ("WHOLE", "APPEAL", "NUMBER")
               if "裁判日不详" in str(desk.page(one, "motions"))]
    check("so does an appeal without its day", stopped == ["APPEAL", "NUMBER"], stopped)
    judged = str(desk.page("RESULT", "judged"))
    check("an appeal without its result is not lost", "'is_second': True" in judged, judged)
    check("an undated balance is a memo", "100000" in str(desk.page("DAY", "memos")))
    days = str(desk.page("KIND", "days"))
    check("a freeze is watched, whether or not its name tells its kind",
          "槐安路房产" in days and "一批货" in days)
    check("a number in Chinese brackets is read", "（2024）鲁9902民初9号" in str(desk.suit("BARE")))
    again = items_of(desk.upload(rows))
    check("the same gaps change nothing", {one["verdict"] for one in again.values()} == {"equal"},
          [one for one in again.values() if one["verdict"] != "equal"])
    filled = desk.carry_out(desk.upload([case(n, contract) for n, contract in enumerate(gaps)
                                         if contract in ("RATE", "DAY", "COURT")]))
    check("a later file fills them", {one["debt_today"] for one in filled.values()} == {"101100.00"}
          and "法院未登记" not in str(desk.page("COURT", "motions")), filled)
    dated = rows[list(gaps).index("APPEAL")]
    desk.carry_out(desk.upload([dated | {"二审裁判日": dated["生效日"]}]))
    text = desk.application("APPEAL")
    check("and the appeal's day", "二审" in text, text)


def check_titles(desk):
    for title, day in (("2026年1-11月清收台账", None), ("2026年1月1日至11月30日", None),
                       ("2020年1月1日以来的案件", None), ("2026.1.1-2026.9.30", "2026-09-30")):
        text = f"{title}\n合同编号,借款人,本金\nA,石青禾,5\n"
        asked = SheetImport(desk.officer, {"0.csv": text.encode()}).questions()["余额基准日"]
        check(f"the title {title} proposes {day}", (asked.get("value") or None) == day, asked)


def check_cash(desk):
    def months(figure):
        report = desk.reviewer.must_send("reports/recoveries?from=2026-01-01")
        return {line["key"]: line["figures"][figure] for line in report["month"]
                if figure in line["figures"]}

    def pending(day, total):
        return [{"合同编号": "CASH", "借款人": "石青禾", "起诉日": "2026-01-05", "余额基准日": day,
                 "累计收回": total}]

    desk.carry_out(desk.upload([loan("UNSUED")]))
    check("an unsued loan with only a balance has unknown cash from its default on",
          list(until(lambda: months("unknown_cash"))) == [f"2026-{n:02}" for n in range(4, 13)])
    desk.carry_out(desk.upload(pending("2026-07-31", "1000")))
    desk.carry_out(desk.upload(pending("2026-09-30", "5000")))
    rises = until(lambda: months("ledger_cash"))
    check("a day without a principal still dates the rise", rises == {"2026-09": "4000.00"}, rises)
    late = items_of(desk.upload(pending("2026-08-31", "2000")))["CASH"]
    check("and an older file does not take it back", late["verdict"] == "equal", late)


def check_unknown_months(desk):
    def unknown(contract):
        """The months are those of this year, and January of the next."""
        def has(key):
            return contract in str(desk.reviewer.must_send(
                "reports/recoveries/events?from=2026-01-01&to=2027-01-31&figure=unknown_cash"
                f"&by=month&key={key}"))
        return [n for n in range(1, 14) if has(f"2026-{n:02}" if n < 13 else "2027-01")]

    def ledger(contract, day, total, **cells):
        return {"合同编号": contract, "借款人": "石青禾", "起诉日": "2026-06-05", "余额基准日": day,
                "本金": "9000", "累计收回": total} | cells

    explained = loan("M-WHOLE", 罚息上浮幅度="50%", 是否计收复利="不计收", 余额基准日="2026-06-30",
                     本金余额="200000", 欠息="13560", 欠罚息="4680")
    desk.carry_out(desk.upload([loan("M-PART"), explained], [
        {"合同编号": no, "还款日期": "2026-04-14", "还息金额": "1000"}
        for no in ("M-PART", "M-WHOLE")]))
    desk.carry_out(desk.upload([
        ledger(no, "2026-07-31", total)
        for no, total in (("M-ONCE", "0"), ("M-TWICE", "100"), ("M-BLANK", "100"),
                          ("M-BARE", ""))]))
    desk.carry_out(desk.upload([ledger("M-TWICE", "2026-09-30", "100"),
                                ledger("M-BLANK", "2026-09-30", "", 本金="7000"),
                                ledger("M-BARE", "2026-09-30", "", 本金="8000")]))
    until(lambda: desk.suit("M-BARE")["owed"]["total"] == "8000.00")
    until(lambda: not desk.reviewer.must_send("reports/recoveries").get("left"))
    for name, contract, months in (
            ("one repayment makes no month known", "M-PART", range(4, 14)),
            ("repayments that explain a balance do, up to its day", "M-WHOLE", range(7, 14)),
            ("all months after a sole sheet are unknown", "M-ONCE", range(8, 14)),
            ("and all after the last of several", "M-TWICE", [6, 7, 10, 11, 12, 13]),
            ("a blank total does not say that nothing came", "M-BLANK", range(6, 14)),
            ("balances without totals tell no cash", "M-BARE", range(6, 14))):
        check(name, unknown(contract) == list(months), unknown(contract))


def check_falls(desk):
    """June's fall has no cash, August's rise covers two falls, and September's only a part."""
    for day, principal, total in (
            ("05-31", 90000, 100), ("06-30", 87000, 100), ("07-31", 82000, ""),
            ("08-31", 78000, 9600), ("09-30", 76000, 10100)):
        desk.carry_out(desk.upload([{
            "合同编号": "FALL", "借款人": "石青禾", "起诉日": "2025-01-06", "年利率": "0",
            "余额基准日": f"2025-{day}", "本金": str(principal), "累计收回": str(total)}]))
    until(lambda: desk.suit("FALL")["owed"]["total"] == "76000.00")
    report = until(lambda: desk.reviewer.must_send(
        "reports/recoveries?from=2025-05-01&to=2025-09-30"), lambda report: not report.get("left"))
    found = {line["key"]: [line["figures"].get(name) for name in ("ledger_cash", "lowered")]
             for line in report["month"] if {"ledger_cash", "lowered"} & set(line["figures"])}
    check("a fall that is the ledger's cash is no adjustment", found == {
        "2025-06": [None, "3000.00"], "2025-08": ["9500.00", None],
        "2025-09": ["500.00", "1500.00"]}, found)


def check_extensions(desk):
    def guarantee(contract):
        found = desk.officer.must_send("loans/find", {"text": contract})["loans"][0]["id"]
        rows = desk.officer.must_send(f"suits/{found}/days")["rows"]
        return next((row["last"], row["state"]) for row in rows if row["code"] == "guarantee")

    def row(contract, **cells):
        return loan(contract, 保证人="闻竹君", 保证人证件号码=NUMBERS["闻竹君"], 保证方式="连带",
                    保证期间="六个月", 到期日="2026-10-14") | cells

    unknown = row("EXT-1", 是否展期="是")
    items = desk.carry_out(desk.upload([unknown, row("EXT-2", 放款日="2025-04-16")]))
    check("an unknown first maturity stops the draft, and the guarantor's day may have passed",
          [no for no, item in items.items() if "要素不全" in str(item["stops"])] == ["EXT-1"]
          and guarantee("EXT-1") == ("2025-10-15", "doubtful"), (items, guarantee("EXT-1")))
    for again in (unknown, row("EXT-1")):
        check("the same gap changes nothing",
              items_of(desk.upload([again]))["EXT-1"]["verdict"] == "equal")
    items = desk.carry_out(desk.upload([
        unknown | {"原到期日": "2026-07-14"},
        row("EXT-2", 放款日="2025-04-16", 到期日="2026-07-14", 余额基准日="2026-05-31")]))
    ends = [guarantee(no)[0] for no in ("EXT-1", "EXT-2")]
    check("a later file supplies it, and so does an older one that comes late",
          ends == ["2027-01-14"] * 2 and "要素不全" not in str(items), (ends, items))
    undated = [row("EXT-3", 是否展期="是", 放款日="", 合同签订日="2025-04-10"),
               row("EXT-4", 是否展期="是", 放款日="")]
    desk.carry_out(desk.upload(undated))
    ends = [guarantee(no) for no in ("EXT-3", "EXT-4")]
    check("without the drawdown's day, the earliest possible day counts",
          ends == [("2025-10-10", "doubtful"), ("1990-07-01", "doubtful")], ends)
    again = items_of(desk.upload(undated))
    check("which a second upload keeps", {one["verdict"] for one in again.values()} == {"equal"},
          again)
    desk.carry_out(desk.upload([row("EXT-3", 原到期日="2026-07-14"), row("EXT-4")]))
    ends = [guarantee(no)[0] for no in ("EXT-3", "EXT-4")]
    check("and later days replace", ends == ["2027-01-14", "2025-10-15"], ends)


def loan(contract, **cells):
    return {"合同编号": contract, "借据编号": f"J{contract}", "借款人": "岑望舒",
            "借款人证件号码": NUMBERS["岑望舒"], "放款金额": "200000", "放款日": "2025-04-15",
            "到期日": "2026-04-14", "年利率": "7.2%", "还款方式": "利随本清",
            "余额基准日": str(DAY), "本金余额": "150000", "欠息": "7875"} | cells


def check_loans(desk):
    lacking = list(loan(""))[3:]
    rows = [loan(f"G{n}", **{name: ""}) for n, name in enumerate(lacking)]
    rows.append({"合同编号": "G99", "借款人": "云汀市竹君食品有限公司"})
    items = desk.carry_out(desk.upload(rows))
    for name, stop in (("借款人证件号码", "身份证号码"), ("余额基准日", "缺少账面余额")):
        stops = items[f"G{lacking.index(name)}"]["stops"]
        check(f"without {name} the draft is stopped", stop in str(stops), stops)
    unrated = items[f"G{lacking.index('年利率')}"]
    check("a balance without a rate stands still, and says so",
          unrated.get("debt_today") == "157875.00" and unrated["stops"], unrated)
    one = desk.upload(rows)
    check("the page asks whether the interest is complete", "欠息是否完整" in one.questions())
    check("and warns that the draft needs a penalty rate",
          "才能起草" in one.questions()["罚息上浮幅度"]["if_unknown"]
          and "罚息" in str(items["G0"]["stops"]), items["G0"])
    again = items_of(one)
    check("the same gaps change nothing", {one["verdict"] for one in again.values()} == {"equal"},
          [one for one in again.values() if one["verdict"] != "equal"])
    filled = desk.carry_out(desk.upload([loan(f"G{n}") for n in range(len(lacking))]))
    outcomes = {(one["verdict"], one.get("bank_balance")) for one in filled.values()}
    check("a later file fills them", outcomes == {("changed", "157875.00")}, filled)
    check("equal balances of two contracts need no answer",
          "余额口径" not in desk.upload([loan("A"), loan("B")]).questions())
    one = desk.upload([loan("TWO"), loan("TWO", 借据编号="J2", 放款日="2025-04-16")])
    check("equal balances of one contract wait for an answer",
          "另一笔借据相同" in str(items_of(one)["TWO"]["faults"]), one.draft["preview"])
    one.answer("余额口径", one.questions()["余额口径"]["options"][0]["value"])
    check("which lets them in", items_of(one)["TWO"].get("bank_balance") == "315750.00",
          one.draft["preview"])


def check_reversals(desk):
    def paid(contract, *sums):
        return [{"合同编号": contract, "还款日期": f"2026-05-1{n} 21:05:33", "还款金额": one}
                for n, one in enumerate(sums)]

    loans = [loan(contract, 本金余额="", 欠息="") for contract in ("R1", "R2", "R3")]
    rows = [*paid("R1", "310"), *paid("R2", "310", "310", "-310.00"), *paid("R3", "300", "-310")]
    items = items_of(desk.upload(loans, rows))
    check("a negative sum cancels an equal earlier payment",
          items["R2"]["debt_today"] == items["R1"]["debt_today"], items)
    check("and no other", "找不到所冲正的还款" in str(items["R3"]["faults"]), items["R3"])
    desk.carry_out(desk.upload(loans[:2], [*paid("R1", "310"), *paid("R2", "310", "310")]))
    later = desk.carry_out(desk.upload(rows[:4]))
    check("also one that an earlier file brought",
          later["R2"]["debt_today"] == items["R1"]["debt_today"], later)


def check_files_of_payments(desk):
    """Each loan gets its files one after another. A row is a day in December, a sum and a number.
    It must end up owing as much as the loan that has only the payments that remain."""
    paid, numbered, undone = (2, "310", ""), (2, "310", "7"), (3, "-310", "")
    stories = {
        "ZERO": (0, []), "ONE": (1, [[paid]]), "TWO": (2, [[paid, paid]]),
        "LOST-NUMBER": (0, [[numbered], [paid, undone]]),
        "NEW-NUMBER": (0, [[paid, undone], [numbered]]),
        "NEW-NUMBERS": (1, [[paid, undone], [numbered, (3, "-310", "8"), (2, "310", "9")]]),
        "ALONE": (0, [[numbered], [undone]]), "ALONE-BARE": (0, [[paid], [undone]]),
        "OWN-NUMBER": (0, [[numbered], [(3, "-310", "7")]]),
        "ONE-OF-TWO": (1, [[paid, paid], [undone], [paid, paid, undone]]),
        "BOTH": (0, [[paid, paid], [undone], [(4, "-310", "")]]),
        "REBOOKED": (1, [[paid, (2, "-310", "")], [paid, (2, "-310", ""), paid]]),
        "OLD-FILE": (0, [[numbered, undone], [paid]]),
        "GROWING": (2, [[paid], [paid, paid], [numbered]])}
    desk.carry_out(desk.upload([loan(no, 罚息上浮幅度="50%") for no in stories]))
    for n in range(3):
        rows = [{"合同编号": no, "还款日期": f"2026-12-0{day}", "还款金额": total, "流水号": number}
                for no, (_, files) in stories.items() for file in files[n:n + 1]
                for day, total, number in file]
        desk.carry_out(desk.upload(rows))
        again = items_of(desk.upload(rows))
        check("the same payments change nothing",
              {one["verdict"] for one in again.values()} == {"equal"},
              [one for one in again.values() if one["verdict"] != "equal"])
    items = items_of(desk.upload([loan(no, 罚息上浮幅度="50%") for no in stories]))
    owed = [items[no]["debt_today"] for no in ("ZERO", "ONE", "TWO")]
    assert len(set(owed)) == 3, owed
    for no, (left, _) in stories.items():
        check(f"{no} has {left} payments", items[no]["debt_today"] == owed[left]
              and "冲正" not in str(items[no]["stops"]), items[no])
    twice = {"合同编号": "ALONE", "还款日期": "2026-12-09", "还款金额": "-310"}
    item = items_of(desk.upload([twice]))
    check("a payment is reversed only once", "找不到所冲正" in str(item["ALONE"]["faults"]), item)


def check_sums(desk):
    def row(n, inside, outside):
        cells = loan(f"S{n}", 表内欠息=inside, **{"表外欠息（万元）": outside})
        del cells["欠息"]
        return cells

    cells = [("100", "0.5"), ("", "0.5"), ("100", "/"), ("1.2万", "无"), ("100", "不详"),
             ("100", "-0.005"), ("/", "")]
    items = items_of(desk.upload([row(n, *two) for n, two in enumerate(cells)]))
    sums = [one.get("bank_balance") for one in items.values()]
    check("each addend has its own unit, and an unknown one gives no sum",
          sums == ["155100.00", "155000.00", "150100.00", "162000.00", None, None, "150000.00"]
          and "欠息" in str(items["S6"]["notices"]), items)


def check_answers(desk):
    def answered(row, **answers):
        one = desk.upload([row])
        sheet = one.survey["sheets"][0]
        fields = next(kind for kind in one.survey["kinds"] if kind["value"] == sheet["kind"])
        keys = {field["label"]: field["value"] for field in fields["fields"]}
        for label, value in answers.items():
            if label not in one.questions():
                one.survey["sheets"][0]["questions"].append({"field": keys[label], "label": label})
            one.answer(label, value)
        return one

    def remembered(row, **answers):
        desk.carry_out(answered(row, **answers))
        return {label for label, one in desk.upload([row]).questions().items() if one.get("value")}

    row = loan("K1", 逾期天数="230.0")
    del row["借款人证件号码"], row["年利率"]
    for label, value, is_refused in (
            ("借款人证件号码", NUMBERS["岑望舒"], True), ("罚息上浮幅度", "1.5", True),
            ("罚息上浮幅度", "5%", False), ("罚息上浮幅度", "50", False)):
        asked = answered(row, **{label: value}).questions()[label]
        check(f"the answer {value} is refused: {is_refused}", ("fault" in asked) == is_refused)
    kept = remembered(row, 年利率="7.2%", 是否展期="否", 欠罚息="0")
    kept |= remembered({"还款日期": "2026-12-02", "还款金额": "5", "还款类型": "还款"},
                       合同编号="K1")
    check("only the terms of a product are remembered for the next file", kept == {"年利率"}, kept)
    found = desk.officer.must_send("loans/find", {"text": "K1"})["loans"][0]["id"]
    note = next(one for one in desk.officer.must_send(f"loans/{found}/records")["records"]
                if one["kind"] == "loan.drawdown")
    desk.officer.must_send(f"loans/{found}/events", {
        "act": "correct", "record": note["id"], "field": "rate", "value": "6", "reason": "原件"})
    item = items_of(desk.upload([row | {"余额基准日": str(DAY + timedelta(9))}]))["K1"]
    check("one rate for the whole file does not undo a correction by staff",
          "调为" not in str(item["changes"]) and "手工登记" in str(item["changes"]), item)


def check_remembered_answers(desk):
    """A second file corrects single rows. The third has the headings of the first."""
    def third_file(row, answers, corrected, *new_rows):
        first = desk.upload([row])
        for label, value in answers.items():
            first.answer(label, **{"column" if value in row else "value": value})
        desk.carry_out(first)
        desk.carry_out(desk.upload([row | corrected]))
        return desk.upload([row | {"余额基准日": str(TODAY - timedelta(11))} | cells
                            for cells in ({}, *new_rows)])

    def applied(item):
        return [one["label"] for one in item["changes"] if "conflict" not in one]

    row = loan("KEPT", 保证人="闻竹君", 保证人证件号码=NUMBERS["闻竹君"], 借据编号="")
    del row["年利率"]
    one = third_file(
        row, {"年利率": "7.2%", "罚息上浮幅度": "50%", "保证期间": "三年", "合同签订日": "放款日"},
        {"年利率": "6%", "罚息上浮幅度": "20%", "保证期间": "六个月", "合同签订日": "2025-04-01"},
        {"合同编号": "KEPT-NEW"})
    items = desk.carry_out(one)
    check("a remembered answer overwrites no loan's own terms, and still serves a new loan",
          [items[no]["debt_today"] for no in ("KEPT", "KEPT-NEW")] == ["158175.00", "158325.00"]
          and len(applied(items["KEPT"])) == 1, items)
    row["余额基准日"] = items["KEPT"]["balance_on"]
    stored = items_of(desk.upload([row | {"保证期间": "六个月"}]))["KEPT"]
    check("nor does the approved import", "保证期间" not in str(stored["changes"]), stored)
    one = desk.upload([row])
    one.answer("保证期间", "两年")
    check("an answer that is given anew corrects them",
          "保证期间" in str(applied(items_of(one)["KEPT"])), one.draft["preview"])
    answers = {"年利率": "7.2%", "此后的加倍利息": "照计", "保证方式": "连带"}
    row = {name: cell for name, cell in case(22, "KEPT-CASE").items() if name not in answers}
    item = items_of(third_file(row, answers, {"年利率": "3.6%", "此后的加倍利息": "不计",
                                              "保证方式": "一般"}))["KEPT-CASE"]
    check("a case keeps its own terms too, and takes the new balance",
          applied(item) == ["余额基准日"] and item["debt_today"] == "100610.00", item)


def check_overdue_days(desk):
    def row(n, days, since=""):
        return loan(f"DAYS-{n}", 到期日="2028-04-14", 还款方式="等额本息", 欠息="900",
                    罚息上浮幅度="50%", 逾期天数=days, 首次逾期日=since)

    cells = ["90", "90天", "逾期 90 天", "90.0", "-30", "(30)", "3个月", "2期", "M3", "90天以上"]
    items = items_of(desk.upload([row(n, days) for n, days in enumerate(cells)]))
    refused = [days for days, item in zip(cells, items.values(), strict=True) if item["faults"]]
    check("only a count of days is one", refused == cells[4:], refused)
    first, late = DAY - timedelta(199), DAY - timedelta(20)
    whole, contradicted, cured, paid, doubtful, *in_default = items_of(desk.upload([
        row(0, "200", str(first)), row(1, "200", str(late)),
        row(2, "0", str(first)) | {"欠息天数": "0"}, row(3, "0", str(first)) | {"欠息": "0"},
        row(4, "0", str(first)), row(5, "0") | {"欠息天数": "200"},
        row(6, "20", str(late)) | {"欠息天数": "200"}, row(7, "200") | {"欠息天数": "20"},
        row(8, "0", str(first)) | {"欠息": "15580", "欠息天数": "半年"},
        row(9, "0") | {"欠息": "15580"}])).values()
    check("a first overdue day after the counted one postpones no deadline",
          contradicted["deadline_on"] == whole["deadline_on"]
          and "首次逾期日" in str(contradicted["notices"]), contradicted)
    check("one beside a count of zero shows no default if no interest is overdue",
          all("无逾期" in str(item["stops"]) for item in (cured, paid)), (cured, paid))
    check("and needs a reason if the interest may only have accrued",
          "欠息可能尚未到期" in str(doubtful["stops"]), doubtful)
    check("overdue interest is a default, and the larger count dates it",
          [item.get("deadline_on") for item in in_default[:4]] == [whole["deadline_on"]] * 4
          and all(item["stops"] == whole["stops"] for item in in_default), in_default)


def check_letters_without_balance(desk):
    rows = [loan(no, 罚息上浮幅度="50%", **cells) for no, cells in (
        ("SUM-KNOWN", {}), ("SUM-UNDATED", {"余额基准日": ""}),
        ("SUM-OFF", {"核销日": "2026-06-30"}))]
    items = desk.carry_out(desk.upload(rows))
    check("a loan without a usable balance has no known debt",
          ["debt_today" in item for item in items.values()] == [True, False, False], items)
    for row in rows:
        no = row["合同编号"]
        found = desk.officer.must_send("loans/find", {"text": no})["loans"][0]["id"]
        [letter] = desk.officer.must_send("notices/write",
                                          {"loans": [found], "kind": "demand"})["letters"]
        text = str(desk.officer.must_send(f"notices/{letter['number']}"))
        sums = re.findall("本金([0-9,.]+)元", text)
        check(f"the letter for {no} demands no principal that the sheet shows as repaid",
              set(sums) == ({"150,000.00"} if no == "SUM-KNOWN" else set()), sums)


def check_paid_without_rate(desk):
    desk.carry_out(desk.upload([case(20, "NO-RATE", 年利率=""), case(
        21, "ENDED", 年利率="", 加倍利息="", 此后的加倍利息="", 执行结果="执行完毕",
        本金="0", 利息="0")]))
    desk.officer.must_send(f"suits/{desk.suit('NO-RATE')['reference']}/judged", {
        "act": "transfer", "on": str(TODAY), "amount": "100600", "way": "法院执行款"})
    until(lambda: desk.suit("NO-RATE")["progress"]["code"] == "paid")
    said = [str([desk.suit(no), desk.page(no, "judged"), desk.page(no, "days")])
            for no in ("NO-RATE", "ENDED")]
    check("a paid case without a rate lacks interest, and no delay interest",
          "利息未核算" in said[0] and "未核算" not in said[1]
          and not re.search("加倍利息未核算|含加倍利息的余额", said[0]), said)


def main():
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.start()
        desk = Desk(bank)
        check_cash(desk)
        check_titles(desk)
        check_cases(desk)
        check_extensions(desk)
        check_loans(desk)
        check_reversals(desk)
        check_files_of_payments(desk)
        check_sums(desk)
        check_answers(desk)
        check_paid_without_rate(desk)
        check_unknown_months(desk)
        check_falls(desk)
        check_overdue_days(desk)
        check_letters_without_balance(desk)
        check_remembered_answers(desk)
    check.finish()


if __name__ == "__main__":
    main()
