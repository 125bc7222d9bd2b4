#!/usr/bin/env python3
"""Thirty imported suits with 38 defendants go from their arrival to a booked hearing in Chromium.
The case system gives only their numbers. A further suit claims more than its corrected balance. All
people are invented."""
import json
import time
from collections import Counter
from datetime import date, timedelta
from types import SimpleNamespace

from support.bank.sheet_import import SheetImport
from support.bank.staff_ui import run_browser_test
from support.consortium import ROOT, Checks, Consortium
from support.court.docket_form import send_step
from support.court.judgment_pdfs import text_to_pdf
from support.defendant_portal import DefendantPortal
from support.loans.balance_sheet import make_person, make_scans, security_cells
from support.loans.scripted_loan import PASSWORD
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.imported_suits import ImportedSuits
from support.suits.lived_suit import JUDGE
from support.waiting import until
from support.year.simulation import set_simulated_date, simulated_unix_time

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import UNKNOWN_HEADINGS, as_workbook, as_zip
from parties import OWNER

check = Checks()
SUITS, GUARANTORS, PATIENCE_S = 30, 8, 600
TODAY = date.today()
HEARD = TODAY + timedelta(40)


def make_row(n):
    name, number, address = make_person(n)
    row = {"协议号": f"XD-{n + 101}", "借据号": f"JJ{n + 7001}", "用信主体": name,
           "证件号": number, "联系地址": address,
           "网点": "青棠支行", "签约日": "2024-09-10", "投放（万元）": "20", "起息日": "2024-09-10",
           "授信额度": "200000", "额度起始日": "2024-09-10", "额度到期日": "2025-09-10",
           "止息日": "2025-09-10", "执行利率": "7.2%", "逾期加收比例": "50%",
           "偿还方式": "等额本息", "数据日期": str(TODAY - timedelta(3)),
           "结欠本金": f"{150000 + 1000 * n}.00", "表内外挂账": "8415.00", "主担保方式": "信用",
           "合同模板": TEMPLATES[OWNER][0], "合同版本": TEMPLATE_VERSION}
    is_guaranteed = n % 3 == 1 and n < 3 * GUARANTORS
    return row | security_cells(n, row) | {"保证合同签订日": "2024-09-10"} if is_guaranteed else row


class Suits(ImportedSuits):
    def go_to(self, day):
        shipped, own = ROOT / "data/court/case-system-2020.json", self.world.high / "mapping.json"
        mapping = json.loads(shipped.read_bytes())
        del mapping["file_path"], mapping["paper_path"]
        own.write_text(json.dumps(mapping), "utf-8")
        config = self.world.high / "platform.yaml"
        config.write_text(config.read_text("utf-8").replace(str(shipped), str(own)), "utf-8")
        super().go_to(day)

    def import_rows(self, rows, scans=None):
        one = SheetImport(self.officer, {"贷款.xlsx": as_workbook({"不良清单": rows})},
                          scans and {"影像.zip": as_zip(scans)})
        for column in one.columns():
            if UNKNOWN_HEADINGS.get(column["heading"], column["use"]) != column["use"]:
                one.assign(column["heading"], UNKNOWN_HEADINGS[column["heading"]])
        done = one.carry_out(self.reviewer)
        assert done["state"] == "done" and done["refused"] == 0, done
        self.submit()

    def file_all(self, rows):
        suits = [self.draft(row) for row in rows]
        for suit in suits:
            self.reviewer.ask(f"suits/{suit}/review",
                              {"act": "approve", "version": 1, "confirm": True})
        assert not self.officer.ask("filings/site", {"references": suits})["refused"]
        for suit in suits:
            until(lambda suit=suit: self.clerk.send(f"cases/ccb.sd/{suit}")[1].get(
                "records", {}).get("result") == "whole", seconds=PATIENCE_S)
        return suits


def check_cases(life, suits):
    services = Counter()
    for suit in suits:
        page = life.judge.ask(f"cases/ccb.sd/{suit}")
        codes = Counter(entry["code"] for entry in page["docket"])
        check(f"{suit} has each step once, and keeps the remark for the judge",
              all(codes[code] == 1 for code in ("notice", "assigned", "fee_paid", "hearing"))
              and "pretrial" not in page and page["judge"] == JUDGE
              and any("事后导入" in entry.get("text", "") for entry in page["docket"]
                      if entry["code"] == "approved"), page)
        services.update(party.get("how", "publication" in party and "公告")
                        for party in page["parties"] if party["role"] == "defendant")
    check("each defendant has his own service",
          services == {"邮寄送达": 35, "直接送达": 1, "公告": 2}, services)


def check_repeats(life, suit):
    case, path = {"organisation": "ccb.sd", "reference": suit}, f"cases/ccb.sd/{suit}"
    before = life.clerk.ask(path)
    for step in ({"code": "assigned", "judge": JUDGE}, {"code": "fee_paid"},
                 {"code": "hearing", "on": str(HEARD), "time": "09:00", "room": "第一法庭"}):
        check(f"{step['code']} is stored once", send_step(life.clerk, path, step)[0] == 409)
    file = "paper/1", ("a.pdf", text_to_pdf(f"受理案件通知书\n{before['case_number']}\n已立案。"))
    for what, who, count, status, words in (
            ("a second notice", life.clerk, 200, 409, "已发出通知书"),
            ("too many cases", life.clerk, 201, 400, "至多 200 件"),
            ("a judge's notice", life.judge, 1, 403, "")):
        answer = who.send("pretrial/notices", {"cases": [case] * count}, *file)
        check(f"refused: {what}", answer[0] == status and words in answer[1]["detail"], answer)
    check("and nothing was added", life.clerk.ask(path)["docket"] == before["docket"])


def check_phones(life, portal, row, suit):
    phone = DefendantPhone(SimpleNamespace(config=life.world.bank), life.world.port, row["证件号"])
    phone.sign_in()
    until(lambda: phone.ask("home")["suits"])
    check("the phone names the statement of the debt as the complaint does",
          [one["title"] for one in phone.ask(f"suits/{suit}")["evidence"]
           if one["kind"] == "calculation"] == ["欠款明细"])
    portal.ahead_s = simulated_unix_time() - int(time.time())
    visitor = portal.sign_in_defendant(life.clerk.ask(f"cases/ccb.sd/{suit}")["case_number"],
                                       row["证件号"])
    served = visitor.get("suit")[1]["served"]
    check("and so does the defendant's page", "利息计算表" not in str(served)
          and "欠款明细" in [one["label"] for one in served["documents"]], served)


def main():
    set_simulated_date(TODAY - timedelta(1))
    with Consortium() as chain:
        portal = DefendantPortal(chain)
        life = Suits(chain, TODAY)
        rows = [make_row(n) for n in range(SUITS + 1)]
        life.import_rows(rows, make_scans(rows))
        *suits, overclaimed = life.file_all(rows)
        life.import_rows([rows[-1] | {"结欠本金": "140000.00"}])
        until(lambda: life.review(overclaimed)["heading"]["tone"] == "bad", seconds=PATIENCE_S)
        life.submit()
        servers = SimpleNamespace(environment={
            "COURT": f"http://127.0.0.1:{life.court_port}", "PASSWORD": PASSWORD, "JUDGE": JUDGE,
            "FOLDER": str(chain.folder), "OVERCLAIMED": overclaimed, "TODAY": str(TODAY),
            "HEARD": str(HEARD)})
        assert run_browser_test(servers, "pretrial", []), "the pages failed"
        check_cases(life, suits)
        check_repeats(life, suits[0])
        # The pages have published two complaints, and their defendants see nothing yet.
        row, suit = next(
            (row, suit) for row, suit in zip(rows, suits, strict=False)
            if "publication" not in str(life.clerk.ask(f"cases/ccb.sd/{suit}")["parties"]))
        check_phones(life, portal, row, suit)
    check.finish()


if __name__ == "__main__":
    main()
