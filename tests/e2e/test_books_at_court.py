#!/usr/bin/env python3
"""Three loans have only the balances of 2026-03-15, and are sued on them. One goes on to a judgment
and its enforcement. The bank's books of the other two change after filing. All people are
invented."""
import json
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal
from time import time as unix_time

from support.bank.staff_forms import repayment
from support.consortium import Checks, Consortium
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import text_to_pdf
from support.defendant_portal import DefendantPortal
from support.evidence_client import Api
from support.suits import motions
from support.suits.imported_suits import ImportedSuits
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date, simulated_unix_time

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import NUMBERS, address
from parties import OWNER

check = Checks()
BOOKS, FILED, SERVED = date(2026, 3, 15), date(2026, 3, 19), date(2026, 4, 2)
REPAID, HEARD, ENFORCED = date(2026, 4, 10), date(2026, 4, 27), date(2026, 6, 1)
UNCHECKED = "以原告账面余额为基础，此前的利息未经复算"


def interest(principal, percent, first_day, day_after):
    exact = principal * Decimal(percent) * (day_after - first_day).days / 36000
    return exact.quantize(Decimal("0.01"), ROUND_HALF_UP)


# The running loan falls due on service. Its repayment states 20,000 of principal and 10,000 of
# interest, whereas the contract's order would pay all interest first.
OWED, UNPAID = Decimal("441806.52"), Decimal("7690.11")
PRINCIPAL = OWED - 20000
INTEREST = (UNPAID + interest(OWED, "7.2", BOOKS + timedelta(1), SERVED)
            + interest(OWED, "10.8", SERVED, REPAID) - 10000
            + interest(PRINCIPAL, "10.8", REPAID, REPAID + timedelta(1)))


def row(contract, borrower, **cells):
    return {"协议号": contract, "借据号": f"J-{contract}", "用信主体": borrower,
            "证件号": NUMBERS[borrower], "联系地址": address(borrower), "网点": "青棠支行",
            "签约日": "2024-09-10", "投放（万元）": "50", "授信额度": "500000",
            "额度起始日": "2024-09-10", "额度到期日": "2034-09-10", "起息日": "2024-09-10",
            "止息日": "2034-09-10", "执行利率": "7.2%", "逾期加收比例": "50%",
            "偿还方式": "等额本息", "主担保方式": "信用", "数据日期": str(BOOKS),
            "结欠本金": str(OWED), "表内外挂账": str(UNPAID), "欠罚息": "", "欠复利": "",
            "欠息是否完整": "", "合同模板": TEMPLATES[OWNER][0],
            "合同版本": TEMPLATE_VERSION} | cells


MATURED = {"止息日": "2025-09-10", "额度到期日": "2025-09-10", "结欠本金": "150000.00"}
RUNNING = row("XD-901", "邵听澜")
ITEMISED = row("XD-902", "岑望舒", **MATURED, 表内外挂账="900.00", 欠罚息="7875.00", 欠复利="25.00",
               欠息是否完整="是")
MISTYPED = row("XD-903", "闻竹君", **MATURED)


class Suits(ImportedSuits):
    def import_rows(self, *rows):
        self.import_sheets({"不良清单": list(rows)}, with_scans=self.today == FILED)

    def repay(self, loan, on, principal, paid_interest):
        status, _, answer = Api(self.chain).post({
            "event_number": f"R-{loan['协议号']}-{on}", "source": "demo", "kind": "loan.repayment",
            "matter": loan["协议号"], "fields": {
                "contract_no": loan["协议号"], "note_no": loan["借据号"], "occurred_on": str(on),
                "principal": principal, "interest": paid_interest, "penalty": "0.00"}})
        assert status < 300, answer


def has_all(what, text, *words, without=()):
    wrong = [one for one in words if one not in text] + [one for one in without if one in text]
    check(what, not wrong, (wrong, text))


def check_review(life, suit, total):
    page = until(lambda: life.review(suit),
                 lambda page: page.get("records", {}).get("result") == "whole")
    rows = {one["what"]: one for one in page["checks"]}
    own = rows["本金和利息"]
    check("the court repeats the sum from the balance, and calls that no match",
          (own["result"], own["tone"], own["says"], own["filed"], own["proved"])
          == ("unchecked", "wait", UNCHECKED, total, total), own)
    check("no row is a mismatch, and no sum or repayment is green",
          not {one["tone"] for one in rows.values()} & {"bad", "warn"}
          and not {"本金", "利息", "期内利息", "罚息", "复利"} & set(rows)
          and rows["还款记录完整性"]["result"] == "unchecked"
          and not page["records"]["is_green"] and not page["records"]["is_mismatch"], rows)
    sheet = next(one for one in page["documents"] if one["slot"] == "interest_table")
    check("the statement has its own name in the file",
          sheet["label"] == "欠款明细" and "欠款明细" in sheet["name"], sheet)
    has_all("the complaint shows no unknown figure", json.dumps(page, ensure_ascii=False),
            "已还利息：以还款记录为准", without=["不详元", "不详天"])


def visit(life, portal, suit):
    portal.ahead_s = simulated_unix_time() - int(unix_time())
    number = life.clerk.ask(f"cases/ccb.sd/{suit}")["case_number"]
    return portal.sign_in_defendant(number, RUNNING["证件号"])


def check_defendant(visitor):
    served = visitor.get("suit")[1]["served"]
    sums = {key: value for key, value in served["claim"].items() if key not in ("method", "text")}
    check("the defendant sees the bank's sums, and none that the books lack", sums == {
        "total": "449496.63", "principal": str(OWED), "interest": str(UNPAID), "until": str(BOOKS),
        "lent": "500000.00", "principal_paid": "58193.48"}
          and served["records"]["books_on"] == str(BOOKS), served)
    has_all("nor is he asked to admit one",
            "".join(one["claim"] for one in visitor.get("suit/questions")[1]["questions"]),
            "58,193.48", "7,690.11", without=["不详 元", "含罚息", "起没有按时还"])


def check_corrected_balance(life, suit):
    rows = until(lambda: life.checks(suit), lambda rows: "利息" in rows)
    check("a complaint above the disclosed balance is a mismatch",
          [(rows[what]["result"], rows[what]["says"]) for what in ("本金", "利息")] == [
              ("differs", "比本院重算多 10,000.00 元"), ("differs", "比本院重算多 690.11 元")],
          rows)
    page = life.contest(suit)
    check("a repayment before the balance's day is not deducted again",
          page["sum"]["result"]["found"]["total"] == "147000.00" and page["topic-6"]["is_open"],
          page)
    check("but the judge sees that it was entered after filing, and no earlier one",
          [(one["on"], one["amount"], one.get("is_admitted_late"))
           for one in page["recorded_repayments"]] == [(str(BOOKS), "3000.00", True)]
          and "起诉后补录" in page["topic-5"]["remark"], page)
    for issue in page["issues"]:
        if issue["is_open"]:
            life.find(suit, "save", issue=issue["key"], result="proved", text="已核对账务")
    life.hear(suit)
    has_all("and his draft does not deny it", life.judgment(suit),
            "于2026年3月15日收到还款3,000.00元。账面余额是否已计入上述款项，【请补充】",
            without=["不能证明借款人另有"])
    page = life.find(suit, "save", issue="topic-5", result="partly", text="有收据为证",
                     repayments=[{"on": str(BOOKS), "amount": "500.00"}])
    check("and one that the judge finds gives no sum",
          "账面余额日" in page["award"]["no_sum"], page)


def check_newer_balance(life, suit):
    rows = until(lambda: life.checks(suit), lambda rows: "此后的账面余额" in rows)
    check("a lower balance without a repayment is left to the judge",
          rows["此后的账面余额"]["tone"] == "warn"
          and life.contest(suit)["topic-6"]["is_open"], rows)
    page = life.find(suit, "save", issue="topic-4", result="partly", text="未约定复利",
                     compound="refused")
    check("he can refuse the compound interest of the books",
          page["sum"]["result"]["found"]["total"] == "158775.00", page["sum"])
    life.find(suit, "clear", issue="topic-4")
    motions.file(*life.bank_staff(), suit, "amendment")
    [motion] = life.judge.ask(f"cases/ccb.sd/{suit}")["requests"]
    life.judge.send_request("POST", f"rulings?organisation=ccb.sd&reference={motion['reference']}"
                            f"&act=grant&version={motion['version']}",
                            text_to_pdf("准许原告变更诉讼请求。"), "application/pdf")
    rows = until(lambda: life.checks(suit), lambda rows: "此后的账面余额" not in rows)
    page = life.contest(suit)
    check("an amendment starts from that balance, and the court agrees",
          not {one["tone"] for one in rows.values()} & {"bad", "warn"}
          and page["sum"]["result"]["books_on"] == str(REPAID)
          and page["sum"]["result"]["found"]["principal"] == "140000.00"
          and page["topic-6"].get("proposal") == "proved", (rows, page["sum"]))


def check_findings(life, suit):
    page = until(lambda: life.contest(suit), lambda page: page["recorded_repayments"])
    page = life.find(suit, "adopt", keys=[page["recorded_repayments"][0]["key"]])
    found = page["sum"]["result"]["found"]
    check("the award runs through service and the repayment, which keeps its split",
          (found["principal"], found["interest"], found["total"])
          == (str(PRINCIPAL), str(INTEREST), str(PRINCIPAL + INTEREST)), page["sum"])
    check("the proposals say what they rest on",
          all(UNCHECKED in page[key]["remark"] and "proposal" in page[key]
              and "账面余额是否正确" in str(page[key]["verification"])
              for key in ("topic-5", "topic-6")), page["issues"])
    page = life.find(suit, "save", issue="topic-3", result="partly", text="未约定",
                     acceleration="rejected")
    check("without the acceleration, the due principal is unknown",
          "无法确定已到期的本金" in page["award"]["no_sum"], page["award"])
    life.find(suit, "clear", issue="topic-3")
    for issue in life.contest(suit)["issues"]:
        if issue["is_open"]:
            life.find(suit, "save", issue=issue["key"], result="proved", text="已核对合同原件")


def check_judgment(life, suit):
    life.decide(suit)
    text = life.judgment(suit)
    has_all("the judgment rests on the statement, and prints one sum of interest", text,
            "《欠款明细》载明，截至2026年3月15日账面尚欠本金441,806.52元、利息7,690.11元",
            "现执行年利率7.2%", "借款于2026年4月2日提前到期", UNCHECKED, "不能证明借款人另有",
            f"偿还借款本金{PRINCIPAL:,}元，并支付截至2026年4月10日的利息{INTEREST:,}元；",
            f"以本金{PRINCIPAL:,}元为基数、按年利率10.8%计算的罚息",
            without=["利息0.00", "罚息0.00", "不详元", "存证记录连续", "含罚息、复利"])
    check("the bank's judged debt is the award",
          life.debt(suit)["given"]["total"] == str(PRINCIPAL + INTEREST), life.debt(suit))


def check_enforcement(life, portal, suit):
    enter_step(life.judge, f"cases/ccb.sd/{suit}", {"code": "effective"})
    judgment = visit(life, portal, suit).get("suit")[1]["served"]["judgment"]
    has_all("the defendant sees the same award", str(judgment["operative"]), str(PRINCIPAL),
            str(INTEREST))
    until(lambda: "enforce_from" in life.debt(suit))
    later = interest(PRINCIPAL, "10.8", REPAID + timedelta(1), ENFORCED)
    officer, reviewer = life.bank_staff()
    motion = motions.approve(officer, reviewer, motions.draft(officer, suit, "enforcement"))
    paper = life.officer.ask(f"{motions.motion_api_path(motion)}/papers/1")
    text = "".join(pdf_text(paper).split())
    has_all("the application adds the interest since, and deducts no repayment twice", text,
            f"本金{PRINCIPAL:,}元、利息{INTEREST:,}元",
            f"{INTEREST + later:,}元（暂计至2026年5月31日）")


def main():
    set_simulated_date(FILED - timedelta(1))
    with Consortium() as chain:
        portal = DefendantPortal(chain)
        life = Suits(chain, FILED)
        life.import_rows(RUNNING, ITEMISED, MISTYPED)
        life.repay(MISTYPED, BOOKS - timedelta(30), "100.00", "0.00")
        life.submit()
        suits = [life.draft(one) for one in (RUNNING, ITEMISED, MISTYPED)]
        running, itemised, mistyped = suits
        life.go_to(FILED + timedelta(1))
        for suit in suits:
            life.file(suit)
        check_review(life, running, "449496.63")
        check_review(life, itemised, "158800.00")
        for suit in suits:
            life.accept(suit, HEARD)

        life.go_to(HEARD - timedelta(1))
        for suit in suits:
            enter_step(life.clerk, f"cases/ccb.sd/{suit}",
                       {"code": "served", "party": life.places(suit)[1], "way": "post",
                        "on": str(SERVED)})
        check_defendant(visit(life, portal, running))
        life.repay(RUNNING, REPAID, "20000.00", "10000.00")
        life.officer.ask(f"loans/{life.find_loan(MISTYPED)}/events",
                         repayment(MISTYPED["借据号"], BOOKS, "3000.00"))
        life.import_rows(MISTYPED | {"结欠本金": "140000.00", "表内外挂账": "7000.00"},
                         ITEMISED | {"数据日期": str(REPAID), "结欠本金": "140000.00"})

        life.go_to(HEARD)
        check_corrected_balance(life, mistyped)
        check_newer_balance(life, itemised)
        check_findings(life, running)
        check_judgment(life, running)
        life.go_to(ENFORCED)
        check_enforcement(life, portal, running)
    check.finish()


if __name__ == "__main__":
    main()
