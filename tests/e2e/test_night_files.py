#!/usr/bin/env python3
"""Five night files of a core banking system become a suit without a converter: GBK, |@| between
cells, keys of several columns, a time in two columns, days without a time and padded rates. The
mappings are those that `init-mapping` drafts. The people and the loan are invented."""
import json
import subprocess
from datetime import datetime, timedelta, timezone

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, Consortium, count, free_ports, run
from support.loans.scripted_loan import SCAN, StaffClient
from support.signed_pdf import plain_pdf
from support.waiting import until

from check_digits import REGION, id_number
from loans import LENDER
from suit_facts import branches, texts

CONTRACT, NOTE = "HY2025借字第1101号", "9070100202500001"
BORROWER = id_number(REGION, "19870412", 18)
TODAY = datetime.now(timezone(timedelta(hours=8))).date()
SIGNED, FIRST_DUE, MATURITY = (TODAY - timedelta(days=n) for n in (200, 170, 110))


def night_files():
    """Rows by the beginning of the file's name. 100,000 yuan at 3.6 % cost 10 yuan a day."""
    signed, first_due, maturity = (f"{day:%Y%m%d}" for day in (SIGNED, FIRST_DUE, MATURITY))
    text = texts()[0]
    person = {"CUST_NO": "C0001101", "CONT_NO": CONTRACT, "CUST_NAME": "林晓蓝",
              "CERT_TYPE": "居民身份证", "CERT_NO": BORROWER, "MOBILE": "15410001101"}
    note = {"DUEBILL_NO": NOTE, "CONT_NO": CONTRACT}
    paid = {"TRAN_DT": first_due, "TRAN_TM": "93005", "TRAN_SEQ": "00000001", **note,
            "PAID_PRIN": "0.00", "PAID_INT": "300.00", "PAID_PNLT": "0.00"}
    return {
        "CONT": [{**person, "CUST_TYPE": "小微企业主", "CONT_AMT": "100000.00",
                  "EXEC_RATE": "3.600000", "OVERDUE_RATE": "5.400000", "SIGN_DT": signed,
                  "START_DT": signed, "END_DT": maturity, "REPAY_TYPE": "按月付息到期还本",
                  "CHANNEL": "手机银行", "LENDER": LENDER, "BRANCH_NAME": "青棠支行",
                  "TEMPLATE_ID": text["template_id"], "TEMPLATE_VERSION": text["template_version"],
                  "FILE_NAME": "contract.pdf"}],
        "PARTY": [{**person, "ROLE_TYPE": "小微企业主", "PEOPLE": "汉族", "INPUT_DT": signed,
                   "ADDR": "山东省云汀市青棠区望海街1号"}],
        "PUTOUT": [{"PUTOUT_DT": signed, **note, "PUTOUT_AMT": "100000.00",
                    "EXEC_RATE": "3.600000", "END_DT": maturity, "ACCT_NO": "6200000000001101"}],
        "PLAN": [{**note, "TERM_NO": term, "DUE_DT": due, "PLAN_PRIN": principal,
                  "PLAN_INT": interest, "CRT_DT": signed}
                 for term, due, principal, interest in [("1", first_due, "0.00", "300.00"),
                                                        ("2", maturity, "100000.00", "600.00")]],
        # The serial number starts again every day, and the second row has no time.
        "REPAY": [paid, {**paid, "TRAN_DT": maturity, "TRAN_TM": "", "PAID_INT": "600.00"}],
    }


def card_files():
    """A suit also needs the identity card, which the imaging system sends after the consent."""
    subject = {"合同编号": CONTRACT, "信息主体名称": "林晓蓝", "信息主体证件号码": BORROWER}
    return {
        "consent.grant": [{
            "事件编号": "SQ-1", **subject, "授权书编号": "SQ-1", "协议版本": "2025",
            "授权协议": "敏感个人信息授权", "处理目的": "身份核验", "单独同意": "是",
            "授权时间": f"{SIGNED} 09:00:00"}],
        "image.recognition": [{
            "事件编号": "YX-1", **subject, "影像类型": "身份证正面", "影像": "card.png",
            "与登记信息比对结果": "通过", "算法标识": "ocr", "算法版本": "v1",
            "识别时间": f"{SIGNED} 09:10:00"}],
    }


def export(chain, folder, name, rows, *options):
    """Writes a file and gives the bank the mapping drafted from it. Returns the draft, followed by
    what the command said."""
    (folder / "files").mkdir(parents=True, exist_ok=True)
    (folder / "files/contract.pdf").write_bytes(plain_pdf())
    (folder / "files/card.png").write_bytes(SCAN)
    sample = folder / f"{name}_{TODAY:%Y%m%d}.txt"
    mapping = chain.chain / f"bank/mappings/{name}.yaml"
    lines = [rows[0], *(row.values() for row in rows)]
    sample.write_bytes("".join("|@|".join([*cells, "\r\n"]) for cells in lines).encode("gbk"))
    said = run("init-mapping", sample, "--out", mapping, *options).stdout
    return mapping.read_text(encoding="utf-8") + said


def draft_mappings(chain, check):
    for demonstration in (chain.chain / "bank/mappings").glob("*.yaml"):
        demonstration.unlink()
    keys = {"CONT": "[CONT_NO]", "PARTY": "[CONT_NO, ROLE_TYPE, CUST_NAME]",
            "PUTOUT": "[DUEBILL_NO]", "PLAN": "[DUEBILL_NO, TERM_NO]",
            "REPAY": "[TRAN_DT, {column: TRAN_SEQ, digits: 8}]"}
    for name, rows in night_files().items():
        draft = export(chain, chain.folder / "night", name, rows)
        check(f"{name}: the draft takes every row and asks about its key",
              f"{len(rows)} 行可以受理" in draft and f"\nevent_number: {keys[name]}\n" in draft
              and "永不重用" in draft, draft)
    for kind, rows in card_files().items():
        export(chain, chain.folder / kind, kind.partition(".")[0], rows, "--kind", kind)


class NightDesk(CaseCommands):
    def write_loans(self, folder, now):
        """Only the settings: the loan comes in the night's files."""
        folder.mkdir()
        borrower = {"id_number": BORROWER, "employer": "晓蓝商行", "post": "经理",
                    "residence": "不详"}
        matter = {"contract_no": CONTRACT, "defendants": [borrower], "collateral": []}
        (folder / "suit-facts.json").write_text(
            json.dumps({"branches": branches(), "texts": texts(), "matters": [matter]}))


def check_certificates(chain, check):
    reports = [chain.verify(path)[1] for path in chain.certificates().glob("*.gzcert")]
    stated = sorted((r["disclosed"].get("occurred_at", ""), r["disclosed"].get("occurred_on", ""))
                    for r in reports)
    check("a day is recorded as a day, and two columns as one time",
          stated == [*[("", str(SIGNED))] * 5, ("", str(MATURITY)),
                     (f"{FIRST_DUE}T09:30:05+08:00", "")], stated)
    check("every certificate verifies, and is known to be late",
          all(r["check"] is None and r["times"]["late"] for r in reports), reports)


def check_loan_page(staff, loan, check):
    lines = staff.ask(f"loans/{loan}/records")["records"]
    contract = next(line for line in lines if line["kind"] == "loan.contract")
    check("the loan's page has the day and the delay",
          contract["at"] == str(SIGNED) and contract["fixing"]["days"] >= 200, contract)
    fields = staff.ask(f"loans/{loan}/records/{contract['id']}")["fields"]
    when = [(f["label"], f["text"]) for f in fields if f["name"].startswith("occurred")]
    check("and shows the day once", when == [("签署日期", str(SIGNED))], when)


def check_typed_days(chain, staff, loan, check):
    sent, arrived = (str(TODAY - timedelta(days=n)) for n in (30, 28))
    added = staff.ask(f"loans/{loan}/events", {
        "act": "add", "what": "loan.notice", "notice_kind": "催收函", "notice_no": "CS-1",
        "channel": "信函", "occurred_at": sent, "delivery": "已签收", "delivered_at": arrived})
    out = chain.folder / "typed.gzcert"
    until(lambda: run("certificate", "--socket", chain.socket, "--all", "--pdf", "-o", out,
                      added["record"]).returncode == 0)
    status, report = chain.verify(f"{out}.pdf")
    when = {name: text for name, text in report["disclosed"].items()
            if name.startswith(("occurred", "delivered"))}
    check("days that staff type are recorded without a time", status == 0
          and when == {"occurred_on": sent, "delivered_on": arrived}, when)
    printed = subprocess.check_output(["pdftotext", "-raw", f"{out}.pdf", "-"], text=True)
    page = "".join(printed.split())
    day = TODAY - timedelta(days=30)
    check("the certificate's PDF gives the day alone",
          f"{day.year}年{day.month}月{day.day}日（提交机构自称）" in page
          and "仅载明日期" in page, page)
    fields = staff.ask(f"loans/{loan}/records/{added['record']}")["fields"]
    shown = [(f["label"], f["text"]) for f in fields if f["name"].startswith("delivered")]
    check("the record's page shows that day once", shown == [("送达日期", arrived)], shown)


def check_suit(desk, staff, check):
    _, answer = desk.ask("yu", "draft", CONTRACT)
    draft = answer["drafts"][0]
    if not check("the suit is drafted, and nothing stops it", draft["outcome"] == "drafted"
                 and not [f for f in draft["findings"] if f["level"] == "停止"], answer):
        return
    page = staff.ask(f"suits/{draft['reference']}")
    check("it has the days of signing and drawdown",
          page["suit"]["contract"]["signed_on"] == str(SIGNED)
          and page["suit"]["notes"][0]["drawn_on"] == str(SIGNED), page["suit"])
    check("its evidence is known to be late", any(
        item["fixing"]["is_late"] and item["fixing"].get("happened") == str(SIGNED)
        for item in page["evidence"]), page)


def main():
    check = Checks()
    with Consortium() as chain:
        night, desk, port = chain.folder / "night", NightDesk(chain), free_ports(1)
        draft_mappings(chain, check)
        with open(desk.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {port}\n")
        desk.set_up()
        first, again = chain.submit(night), chain.submit(night)
        check("all rows are recorded, and only once",
              (count(first, "accepted"), count(again, "repeated")) == (7, 7), (first, again))
        check_certificates(chain, check)
        cards = [chain.submit(chain.folder / kind) for kind in card_files()]
        check("the identity card is recorded", all(count(c, "accepted") for c in cards), cards)
        staff = StaffClient(port, desk.config, "zhou", "officer", desk.branch)
        staff.sign_in()
        loan = until(lambda: staff.ask("loans/find", {"text": CONTRACT})["loans"])[0]["id"]
        check_loan_page(staff, loan, check)
        check_typed_days(chain, staff, loan, check)
        check_suit(desk, staff, check)
    check.finish()


if __name__ == "__main__":
    main()
