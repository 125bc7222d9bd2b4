#!/usr/bin/env python3
"""What drafting tells the reviewer, and how the papers explain their figures: monthly interest, a
period that differs from the plan, a flat-rate plan, a credit line's term, a contract's file that is
another's, and what the court would refuse. All people are invented."""
import base64
import io
import json
import re
import subprocess
import zipfile
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction

from reportlab.pdfgen.canvas import Canvas

from support.consortium import PROGRAM, ROOT, Checks, Consortium
from support.loans.claim_examples import (NAME, PARTY, BankWithoutLoans, ExampleLoan,
                                          calculate_claims, push_example_loans)

from check_digits import id_number
from pdf_pages import load_font

check = Checks()
LENT = {"occurred_at": "2026-01-03T10:00:00+08:00"}
# 275,000 yuan at 12 %, in six equal parts of principal. 3 May is a holiday.
PLAN = [("45833.35", "2750.00"), ("45833.33", "2291.67"), ("45833.33", "1833.33"),
        ("45833.33", "1375.00"), ("45833.33", "916.67"), ("45833.33", "458.33")]
CLAUSES = "借款人未按期足额还本付息的，贷款人可以宣布借款提前到期。"
CO_BORROWER = "孙立峰"


def text_pdf(*lines):
    load_font()
    file = io.BytesIO()
    canvas = Canvas(file, invariant=1)
    canvas.setFont("han", 12)
    for n, line in enumerate(lines):
        canvas.drawString(60, 760 - 20 * n, line)
    canvas.save()
    return file.getvalue()


def ofd():
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("OFD.xml", "<ofd:OFD/>")
    return file.getvalue()


def make_loan(n, plan=PLAN, contract=(), more=(), file=None):
    """Only the first instalment is paid. `file` is the contract's (name, content)."""
    note = {"note_no": "JJ-1", **LENT}
    terms = {"amount": str(sum(Decimal(principal) for principal, _ in plan)), "rate": "12",
             "term.end": f"2026-{len(plan) + 1:02}-03"}
    records = [
        ("loan.contract", {**LENT, **terms, "term.start": "2026-01-03", "penalty_rate": "18",
                           "day_base": "360", "compound_rule": "计收", "rest_days": "不顺延",
                           "repayment_method": "等额本金", **dict(contract)}),
        ("loan.drawdown", {**note, **terms}),
        *(("loan.repayment_plan", {**note, "plan_version": "1", "instalment": str(k),
                                   "due_date": f"2026-{k + 1:02}-03", "principal": principal,
                                   "interest": interest})
          for k, (principal, interest) in enumerate(plan, 1)),
        ("loan.repayment", {"note_no": "JJ-1", "principal": plan[0][0], "interest": plan[0][1],
                            "penalty": "0.00", "occurred_at": "2026-02-03T10:00:00+08:00"}),
        *more]
    loan = ExampleLoan(n, [{"event": f"E{k}", "source": "core", "kind": kind,
                            "fields": {name: value for name, value in fields.items() if value}}
                           for k, (kind, fields) in enumerate(records)])
    if file:
        next(item for item in loan.items if item["kind"] == "loan.contract")["files"][0].update(
            name=file[0], content_base64=base64.b64encode(file[1]).decode())
    return loan


def make_loans():
    def contract(*lines):
        return "1.pdf", text_pdf(*lines)

    repaid = {"note_no": "JJ-1", "principal": "100000.00", "interest": "2291.67",
              "penalty": "0.00", "occurred_at": "2026-03-03T10:00:00+08:00"}
    loans = {
        "plain": make_loan(1, file=contract("合同编号：ｈｂ－１", "借款人：林晓", "蓝", CLAUSES)),
        "holiday": make_loan(2, contract={"rest_days": "", "term.end": "2028-01-06"}),
        "repriced": make_loan(3, more=[("loan.rate", {
            "rate": "6", "from": "2026-06-13", "occurred_at": "2026-06-13T10:00:00+08:00"})]),
        "early": make_loan(4, more=[("loan.repayment", repaid)]),
        "flat": make_loan(5, [("1000.00", "30.00")] * 3),
        "mistaken": make_loan(6, [("1000.00", "30.00"), ("1000.00", "15.00"), ("1000.00", "7.50")]),
        "other": make_loan(7, file=contract("合同编号：HB-70", "借款人：周启明", CLAUSES)),
        "joint": make_loan(8, file=contract("合同编号：HB-8", f"借款人：{NAME}", CLAUSES)),
        "scan": make_loan(9, file=contract("扫描全能王 创建", "第 1 页 共 12 页")),
        "ofd": make_loan(10, file=("1.ofd", ofd()))}
    loans["joint"].add_party_records({**PARTY, **LENT, "role": "共同借款人", "name": CO_BORROWER,
                                      "id_number": id_number("379999", "19800101", 77)}, "joint")
    return loans


class Draft:
    def __init__(self, bank, loan, *options):
        self.answer = bank.ask("yu", "draft", loan.no, *options)[1]["drafts"][0]
        shown = (bank.ask("feng", "show", self.answer["reference"])[1]
                 if "reference" in self.answer else self.answer)
        self.suit, self.findings = shown.get("suit"), shown["findings"]

    def says(self, code):
        return "\n".join(f["words"] for f in self.findings if f["code"] == code)

    def paper(self, kind):
        return subprocess.run([PROGRAM, "papers", kind], input=json.dumps(self.suit), check=False,
                              capture_output=True, encoding="utf-8").stdout


def product(formula):
    """Works out a printed formula as a reader would."""
    total = Fraction()
    for term in formula.replace(",", "").split(" + "):
        base, rate, year, count = re.fullmatch(
            r"([\d.]+)元×([\d.]+)%÷(360|12)×([\d/]+)(?:天|个月)", term).groups()
        total += Fraction(base) * Fraction(rate) / 100 / int(year) * Fraction(count)
    return (Decimal(total.numerator) / total.denominator).quantize(Decimal("0.01"), ROUND_HALF_UP)


def check_formulas(name, sheet):
    rows = [line.split("|") for line in sheet.splitlines() if "元×" in line]
    check(f"{name}: every printed product is its row's amount",
          len(rows) > 5 and not re.search("÷3(36|48|72)", sheet)
          and all(f"{product(row[4]):,}元" == row[5] for row in rows), sheet)


def check_figures(bank, loans):
    plain, holiday = Draft(bank, loans["plain"]), Draft(bank, loans["holiday"])
    check("a loan that follows its plan, with its own contract, has no warning",
          not plain.findings and "还款计划" not in plain.paper("interest"), plain.findings)
    check("a month is printed as a month",
          "|229,166.65元×12%÷12×1个月|2,291.67元" in plain.paper("interest"))
    sheet = holiday.paper("interest")
    check_formulas("holiday", sheet)
    check("the reviewer is told of a period that a holiday makes dearer than the plan",
          "有1期利息与还款计划不同：计划合计916.67元，本案按961.02元计算（还款日顺延）"
          in holiday.says("plan_interest"), holiday.findings)
    check("and must confirm it", bank.ask("feng", "approve", holiday.answer["reference"])[0] == 1)
    check("the sheet says why", "本期利息961.02元，还款计划所列为916.67元。"
          "原因：2026年5月3日应还的本金因休息日或宽限期顺延至2026年5月6日" in sheet, sheet)
    for name, cause in (("repriced", "还款计划生成后利率有调整|"),
                        ("early", "部分本金已提前归还|")):
        sheet = Draft(bank, loans[name]).paper("interest")
        check_formulas(name, sheet)
        check(f"{name}: the sheet names that cause alone",
              0 < sheet.count("原因：" + cause) == sheet.count("原因："), sheet)
    check("the term row gives the drawdown's term beside the line's",
          "2028年1月6日止（额度有效期）⏎借据JJ-1：2026年1月3日起至2026年7月3日止"
          in holiday.paper("complaint"), holiday.paper("complaint"))
    check("and does not repeat an equal term", "借据JJ-1：" not in plain.paper("complaint"))
    for note in holiday.suit["notes"] if holiday.suit else []:
        note.pop("due_on", None)
    check("an earlier version's draft keeps its text",
          "额度有效期" not in holiday.paper("complaint"))


def check_flat_rate(bank, loans):
    flat, mistaken = Draft(bank, loans["flat"]), Draft(bank, loans["mistaken"])
    check("a flat-rate plan is named, and no rate change is asked for",
          flat.answer["outcome"] == "stopped" and "等本等息" in flat.says("flat_rate")
          and not flat.says("rate"), flat.findings)
    check("another plan that fits no rate is not called so",
          mistaken.says("rate") and not mistaken.says("flat_rate"), mistaken.findings)
    answers = calculate_claims([("2026-12-01", loans[n].records) for n in ("flat", "mistaken")])
    check("calc keeps its code, and adds the cause",
          [[f.get("unsupported") for f in a["findings"] if f["code"] == "rate"] for a in answers]
          == [["flat_rate"], [None]], answers)


def check_files(bank, loans):
    other = Draft(bank, loans["other"])
    check("another customer's contract is reported", other.answer["outcome"] == "drafted"
          and f"未找到合同编号“HB-7”、借款人“{NAME}”" in other.says("contract_text"),
          other.findings)
    joint = Draft(bank, loans["joint"])
    check("so is one that lacks the co-borrower",
          f"未找到借款人“{CO_BORROWER}”：" in joint.says("contract_text"), joint.findings)
    scan = Draft(bank, loans["scan"])
    check("a scan with a watermark passes", not scan.findings, scan.findings)
    in_ofd = Draft(bank, loans["ofd"])
    check("a contract in OFD is reported before review",
          re.search("证据3（.*合同.*）的文件格式（OFD）", in_ofd.says("file_format")),
          in_ofd.findings)


def check_court_limits(bank, loan):
    answers = bank.chain.folder / "answers.json"
    answers.write_text(json.dumps({"plaintiff": {"agents": []}, "defendants": [
        {"id_number": loan.who, "address": "望海街" * 170}]}), encoding="utf-8")
    says = Draft(bank, loan, "--answers", answers).says("court_limit")
    check("what the platform's validation refuses is said in a user's words",
          f"{NAME}的住所超过法院在线接收的长度" in says and "缺少法院要求的授权委托书" in says
          and not re.search("[a-z]", says), says)


class Bank(BankWithoutLoans):
    """Its court publishes the platform's real rules."""

    def set_up(self, now=None):
        self.court.policy |= json.loads((ROOT / "data/court/policy-1.json").read_text("utf-8"))
        super().set_up(now)


def main():
    with Consortium() as chain:
        bank, loans = Bank(chain), make_loans()
        push_example_loans(chain.api_port, list(loans.values()))
        check_figures(bank, loans)
        check_flat_rate(bank, loans)
        check_files(bank, loans)
        check_court_limits(bank, loans["scan"])
    check.finish()


if __name__ == "__main__":
    main()
