#!/usr/bin/env python3
"""The audit log says what was done and to which contract or case, at the bank and at the court."""
import csv
import json
import re
from datetime import timedelta

from support.bank.audit_log import (
    add_staff_account, audit_entry_hash, open_sqlite, read_audit_entries)
from support.bank.case_commands import OVERDUE, PASSWORDS, CaseCommands, run_with_stdin
from support.bank.staff_forms import progress_entry, repayment
from support.callers import beijing_today
from support.consortium import Checks, Consortium, free_ports
from support.court.court_services import CourtServices, filing_statuses
from support.court.judgment_files import make_court_pdf
from support.page_client import PageClient
from support.suits import motions
from support.suits.motions import BankStaffClient
from support.waiting import settle, until
from support.year.simulation import append_lines

PASSWORD = PASSWORDS["yu"]
READABLE = ("操作", "结果", "操作类别", "事项", "合同编号", "案件编号", "案号")


class Auditor(PageClient):
    def __init__(self, port, side):
        super().__init__(port, side)
        self.start_session(user="fei", password=PASSWORD)

    def find(self, **conditions):
        status, found = self.call("POST", "log", conditions)
        assert status == 200, found
        return found["lines"]

    def acts(self, **conditions):
        return [line["act_label"] for line in self.find(**conditions)]

    def objects(self, **conditions):
        return sorted(line["object"] for line in self.find(**conditions))

    def offered(self):
        return {name for group in self.call("GET", "log")[1]["groups"] for name in group["names"]}

    def check_export(self, check):
        text = self.call("POST", "log/file", {"reason": "检查"})[1]["csv"]
        rows = list(csv.DictReader(text.splitlines()[1:]))
        codes = {row[key] for row in rows for key in READABLE
                 if re.search(r"[a-z]{3}|_|^[\w-]{22}$", row[key].replace("Word", ""), re.ASCII)
                 and row["操作类别"] != "账号"}
        check("the export's readable columns have no code, only a login that was searched for",
              codes <= {"feng"}, codes)
        changed = [row for row in rows for column, key in (("对象", "thing"), ("理由", "reason"))
                   if row[column].lstrip("'") != json.loads(row["原文"]).get(key, "")]
        check("对象 and 理由 hold the stored values", not changed, changed[:3])
        check("the filter offers each act of the log",
              {row["操作"] for row in rows} <= self.offered(), {row["操作"] for row in rows})


def review(feng, auditor, check):
    """Returns one draft, approves those that need a close look, and the rest together."""
    queue = feng.must_send("reviews")
    assert len(queue["close"]["rows"] + queue["usual"]["rows"]) == OVERDUE, queue
    for place, row in enumerate(queue["close"]["rows"]):
        feng.must_send(f"reviews/{row['reference']}")
        feng.must_send(f"reviews/{row['reference']}",
                       {"act": "approve" if place else "return",
                        "version": row["version"], "reason": "缺少回执"})
    usual = [{key: row[key] for key in ("reference", "version")} for row in queue["usual"]["rows"]]
    assert not feng.must_send("reviews", {"suits": usual})["refused"]
    returned, *approved = [row["reference"] for row in queue["close"]["rows"] + usual]
    check("approving and returning are two acts, and a batch names each suit",
          auditor.objects(name="退回起诉材料") == [returned]
          and auditor.objects(name="批准起诉材料") == sorted(approved),
          auditor.find(account="feng"))
    return approved[:2], returned


def check_loan(yu, auditor, suit, check):
    shown = yu.must_send(f"suits/{suit}")
    contract = shown["suit"]["contract"]["no"]
    money = repayment(shown["suit"]["notes"][0]["no"], beijing_today(), "500.00", split="按账面",
                      interest="500.00", reason="柜面还款")
    yu.must_send(f"loans/{shown['id']}/events", {**money, "act": "preview"})
    yu.must_send(f"loans/{shown['id']}/events", money,
                 file=yu.must_send(f"suits/{suit}/papers/head.pdf"))
    yu.must_send(f"suits/{suit}/papers/complaint.docx")
    lines = auditor.find(thing=contract, account="yu")
    check("a preview is no save, and a download says of what",
          {line["act_label"] for line in lines[:5]} == {
              "查看案件", "预览还款冲抵", "下载负责人身份证明书", "补录还款",
              "下载起诉状（Word）"}, lines)
    acts = auditor.acts(thing=contract, account="yu", group="下载与导出")
    check("downloads are a group", acts == ["下载起诉状（Word）", "下载负责人身份证明书"], acts)
    typed_in, masked = (auditor.find(name="补录还款", **more)[0]["object"]
                        for more in ({"thing": contract}, {}))
    check("the contract is the object, masked unless the auditor has typed it", typed_in == contract
          and masked != contract and masked.endswith(contract[-6:]), (typed_in, masked))
    return contract


def check_case(yu, auditor, suit, number, check):
    yu.must_send(f"suits/{suit}/days", progress_entry({
        "event": "hearing", "suit": suit, "on": str(beijing_today()),
        "until": str(beijing_today() + timedelta(20)), "reason": "邮寄送达"}))
    who = until(lambda: re.findall(r'"choices": \["([^"]+)"', json.dumps(
        yu.send(f"suits/{suit}/hearing")[1], ensure_ascii=False)))[0]
    yu.must_send(f"suits/{suit}/hearing", {"act": "attend", "who": who})
    offer = next(o for o in yu.must_send(f"suits/{suit}/motions")["offers"]
                 if o["kind"] == "withdrawal")
    motions.draft(yu, suit, "withdrawal", reason=offer["act"]["fields"][0]["choices"][0])
    loose = number.replace("（", "(").replace("）", ") ").removesuffix("号")
    lines = [(line["act_label"], line["item"], line["object"], line["case_number"])
             for line in auditor.find(thing=loose, group="案件办理")]
    check("the court's case number finds the lines, however it is typed", lines == [
        ("起草申请文书", "撤诉申请书", suit, number), ("指定出庭人员", "", suit, number),
        ("登记线下事项", "收到开庭传票", suit, number)], lines)
    check("a longer number finds nothing", not auditor.find(thing=loose + "1"))
    check("an unknown act is refused", auditor.call("POST", "log", {"name": "批准"})[0] == 400)


def check_motion_papers(yu, auditor, suit, check):
    motion = motions.draft(yu, suit, "amendment")
    for number in 1, 2:
        yu.must_send(f"{motions.motion_api_path(motion)}/papers/{number}")
    items = [line["item"] for line in auditor.find(name="下载申请文书")]
    check("a download names the document, not its motion",
          items == ["利息计算表", "变更诉讼请求申请书"], items)


def check_counter_suits(yu, auditor, draft, check):
    """The first suit was drafted here, and the second is known only from manual entries."""
    shown = yu.must_send(f"suits/{draft}")
    contract, proof = shown["suit"]["contract"]["no"], make_court_pdf(["送达回证"])
    for serial, choice in (901, draft), (902, "另一件"):
        suit = choice
        numbers = {"accepted": f"（2026）示0101民初{serial}号",
                   "enforcement_numbered": f"（2026）示0101执{serial}号"}
        for event in ("filed", "accepted", "decided", "effective", "enforcement",
                      "enforcement_numbered"):
            entry = progress_entry({"event": event, "on": str(beijing_today()), "suit": suit,
                                    "court": "示范县人民法院", "case_no": numbers.get(event, "")})
            suit = yu.must_send(f"suits/{draft}/days", entry, proof=proof)["suit"]
        lines = [line["n"] for line in auditor.find(thing=contract, account="yu")]
        for number in numbers.values():
            found = until(lambda number=number: auditor.find(thing=number, account="yu"))
            check(f"the entered number {number} finds the same lines as the contract",
                  [line["n"] for line in found] == lines, found)


def check_old_lines(chain, port, suit, check):
    """An earlier release stored neither a detail nor the suit of a batch."""
    database = chain.chain / "bank/bank.sqlite"
    chain.stop("bank")
    old = [{key: value for key, value in line.items() if key not in ("detail", "item", "suit")}
           for line in read_audit_entries(database)
           if line.get("detail") or line.get("route") == "POST /api/filings/site"]
    with open_sqlite(database) as db:
        n, previous, day = db.execute("SELECT max(id), hash, day FROM audit_line").fetchone()
        for line in old:
            line.update(n=(n := n + 1), by="old")
            text = json.dumps(line)
            previous = audit_entry_hash(previous, text)
            db.execute("INSERT INTO audit_line VALUES (?, ?, ?, ?, 'old', ?, ?)",
                       (n, previous, text, day, line["act"], line["loan"]))
    chain.start("bank")
    auditor = Auditor(port, "bank")
    lines = auditor.find(account="old", thing=suit)
    check("old lines are intact, and have the best name and object that they allow",
          {line["act_label"] for line in lines} == {"下载起诉文书", "补录贷款记录", "提交法院"}
          and all(line["is_intact"] and line["object"] for line in lines), lines)


def check_court(auditor, suit, number, contract, check):
    for thing in suit, number, contract:
        lines = [(line["act_label"], line["object"], line["case_number"])
                 for line in auditor.find(thing=thing) if line["by"] != "fei"]
        check(f"at the court, {thing} finds the filing and its registration",
              {("登记立案", suit, number), ("提交申请", suit, number)} <= set(lines)
              and {line[1] for line in lines} == {suit}, lines)
    check("a part of a contract number finds nothing", not auditor.find(thing=contract[1:]))
    auditor.check_export(check)


def main():
    check = Checks()
    with Consortium() as chain:
        courts, desk, court_port = CourtServices(chain), CaseCommands(chain), free_ports(1)
        append_lines(courts.place / "platform.yaml", f"pages_port: {court_port}")
        courts.start("cases")
        courts.start("court")
        desk.branch = "云汀分行"
        desk.set_up()
        add_staff_account(desk.config, "fei", "费思远", "auditor", desk.branch, PASSWORD)
        add_staff_account(courts.place / "platform.yaml", "fei", "费思远", "auditor", "法院受理",
                          PASSWORD, ("court",))
        bank, court = Auditor(courts.pages_port, "bank"), Auditor(court_port, "court")
        yu, feng = (BankStaffClient(courts.pages_port, name, PASSWORDS[name])
                    for name in ("yu", "feng"))
        desk.ask("yu", "draft", "--all")
        settle()
        suits, returned = review(feng, bank, check)
        assert not yu.must_send("filings/site", {"references": suits})["refused"]
        check("a batch filing names each suit", bank.objects(name="提交法院") == sorted(suits))
        told = until(lambda: filing_statuses(desk), lambda got: len(got) == len(suits))[suits[0]]
        assert courts.run_as_clerk(told["court"], "accept", suits[0])[0] == 0
        number = until(lambda: filing_statuses(desk)[suits[0]].get("case_number"))
        contract = check_loan(yu, bank, suits[0], check)
        check_case(yu, bank, suits[0], number, check)
        check_counter_suits(yu, bank, returned, check)
        check_motion_papers(yu, bank, suits[0], check)
        bank.check_export(check)
        check_court(court, suits[0], number, contract, check)
        check("each side offers only its own acts",
              [{"登记立案", "补录还款", "移交案件", "暂停销毁", "登录"} & side.offered()
               for side in (bank, court)]
              == [{"补录还款", "移交案件", "暂停销毁", "登录"}, {"登记立案", "登录"}])
        said = run_with_stdin(PASSWORD, "log", "find", "--name", "指定出庭人员", "--user", "fei",
                              "--socket", chain.socket).stdout
        check("the command names act and case",
              f"指定出庭人员  -  {suits[0]}  {number}" in said, said)
        stored = json.dumps(read_audit_entries(chain.chain / "bank/bank.sqlite"),
                            ensure_ascii=False)
        check("no line stores a contract or case number",
              contract not in stored and number not in stored)
        check_old_lines(chain, courts.pages_port, suits[0], check)
    check.finish()


if __name__ == "__main__":
    main()
