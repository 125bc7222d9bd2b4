#!/usr/bin/env python3
"""The audit log at bank and court: a line for each action on each interface, the auditor's search
and export, and changes to the stored log, which the comparison must find and name."""
import csv
import json
import os
import random
import sqlite3
import subprocess
import sys
from datetime import date, timedelta
from urllib.parse import quote

from support.bank.audit_log import (
    add_staff_account, audit_entry_hash, open_sqlite, read_audit_entries)
from support.bank.case_commands import PASSWORDS, CaseCommands, run_with_stdin
from support.bank.reminding_bank import set_clock
from support.consortium import ROOT, Checks, Consortium, free_ports
from support.court.court_client import CourtPlatform
from support.evidence_client import Api, repayment
from support.named_accounts import NamedAccounts
from support.page_client import PageClient
from support.waiting import until
from support.year.simulation import append_lines

from oldsystems.seal import TOKEN

PASSWORD = PASSWORDS["yu"]
ID_NUMBER = "379999198704120115"  # invented


class AuditedService:
    """The bank or the courts' platform, with its auditor."""

    def __init__(self, side, config):
        self.side, self.config, self.port = side, config, free_ports(1)
        self.command = ("court",) if side == "court" else ()
        with open(config, "a", encoding="utf-8") as file:
            file.write(f"pages_port: {self.port}\naudit_head_after: 0ms\n")

    def open(self, unit, database, socket):
        self.database, self.socket = database, socket
        add_staff_account(self.config, "fei", "费思远", "auditor", unit, PASSWORD, self.command)
        self.auditor = self.sign_in("fei")

    def sign_in(self, user):
        client = PageClient(self.port, self.side)
        client.start_session(user=user, password=PASSWORDS.get(user, PASSWORD))
        return client

    def find(self, **conditions):
        status, found = self.auditor.call("POST", "log", conditions)
        assert status == 200, found
        return found["lines"]

    def results(self, **conditions):
        return [line["result"] for line in self.find(**conditions)]

    def log(self, *arguments, user="fei"):
        return run_with_stdin(PASSWORD, *self.command, "log", *arguments, "--user", user,
                              "--socket", self.socket)

    def await_head(self):
        wanted = self.find()[0]["n"]
        return until(lambda: self.auditor.call("GET", "log")[1],
                     lambda state: state.get("head", {}).get("count", 0) >= wanted)["head"]


def check_reads(bank, desk, check):
    yu, cao = bank.sign_in("yu"), bank.sign_in("cao")
    drafts = desk.ask("yu", "draft", "--all")[1]["drafts"]
    reference, contract = drafts[0]["reference"], drafts[0]["contract_no"]
    check("an action on many loans has a line for each",
          len({line["loan"] for line in bank.find(action="suit.draft")} - {""}) == len(drafts))
    yu.headers["X-Forwarded-For"] = "192.0.2.99, 192.0.2.7"
    with open_sqlite(bank.database) as writer:
        writer.execute("BEGIN IMMEDIATE")
        statuses = [yu.call("GET", f"suits/{reference}")[0] for _ in range(3)]
    check("pages are read while another writer holds the database", statuses == [200] * 3, statuses)
    cao.call("GET", f"suits/{reference}")
    bank.auditor.call("GET", f"suits/{reference}")
    desk.ask("feng", "show", reference)
    lines = bank.find(thing=contract, action="suit.read")
    check("the contract number finds who looked, once each, and who was refused",
          [(line["by"], line["door"], line["result"]) for line in lines] ==
          [("feng", "command", "done"), ("fei", "pages", "role"), ("cao", "pages", "reach"),
           ("yu", "pages", "done")], lines)
    check("a line has role, unit, thing and the address that the gateway saw",
          [lines[-1][key] for key in ("role", "unit", "thing", "from")] ==
          ["officer", desk.branch, reference, "192.0.2.7"], lines[-1])
    yu.call("POST", "loans/find", {"text": drafts[1]["contract_no"]})
    check("a search is one line, which counts the loans and names none",
          [(line["loan"], line.get("count")) for line in bank.find(action="loan.find")]
          == [("", 1)])
    for typed_text in (quote("林晓岚"), ID_NUMBER):
        yu.call("GET", f"loans/{typed_text}")
    bank.find(thing="林晓岚")
    return drafts


def check_transaction(bank, reference, check):
    yu = bank.sign_in("yu")
    order = {"act": "drop", "version": 1,
             "reason": f"=客户{ID_NUMBER}来电 154 3000 0001，已还 123456 元"}
    bank.find()
    with open_sqlite(bank.database) as db:
        db.execute("CREATE TRIGGER jam BEFORE INSERT ON audit_line WHEN new.json LIKE '%\"done\"%'"
                   " AND new.act = 'suit.drop' BEGIN SELECT RAISE(ABORT, 'jammed'); END")
        before = db.execute("SELECT state FROM suit ORDER BY id").fetchall()
        status = yu.call("POST", f"suits/{reference}/review", order)[0]
        check("an action whose line cannot be written is not done", status == 400
              and db.execute("SELECT state FROM suit ORDER BY id").fetchall() == before, status)
        db.execute("DROP TRIGGER jam")
    status, said = yu.call("POST", f"suits/{reference}/review", order)
    lines = [line for line in read_audit_entries(bank.database)
             if (line["act"], line["result"]) == ("suit.drop", "done")]
    check("otherwise its line is stored with it, with long numbers masked", status == 200 and
          [line["reason"] for line in lines] == ["=客户****来电 ****，已还 123456 元"],
          (said, lines))


def start_seal_service(chain, config):
    port, token = free_ports(1), chain.folder / "seal.token"
    service = chain.children["seal"] = subprocess.Popen(
        [sys.executable, ROOT / "sandbox/seal.py", "--port", str(port), "--state", chain.folder],
        stdout=subprocess.PIPE, text=True)
    assert service.stdout
    token.write_text(TOKEN + "\n")
    append_lines(config, f"seal_url: http://127.0.0.1:{port}/qz/seal", f"seal_token_file: {token}",
                 f"seal_roots: {service.stdout.readline().strip()}")


def check_batches(bank, desk, drafts, check):
    """Each of these requests is answered with 200, whatever became of its items."""
    yu = bank.sign_in("yu")
    references = [draft["reference"] for draft in drafts]
    contracts = [draft["contract_no"] for draft in drafts]
    loans = [yu.call("GET", f"suits/{reference}")[1]["id"] for reference in references]

    def outcomes(action, path, body, who=yu):
        status, said = who.call("POST", path, body)
        assert status == 200, said
        return [[result == "done" for result in bank.results(thing=contract, action=action)]
                for contract in contracts]

    assert desk.ask("feng", "approve", references[0], "--confirm")[0] == 0
    said = outcomes("suit.seal", "seals", {"act": "seal", "references": references})
    check("a suit that is refused after a sealed one is not logged as sealed",
          said == [[True], [False]], said)
    said = outcomes("suit.file", "filings/site", {"references": references[1:]})
    check("nor a refused filing as filed", said == [[], [False]], said)
    said = outcomes("notice.write", "notices/write",
                    {"loans": loans, "kind": "demand", "party": "nobody"})
    check("nor a skipped notice as written", said == [[False], [False]], said)
    outcomes("robot.collect", "robots/collect", {"contracts": contracts[1:]}, bank.sign_in("cao"))
    said = outcomes("robot.collect", "robots/collect", {"contracts": contracts[:1] * 2})
    check("collecting names each loan", said == [[True], [False]], said)
    said = outcomes("robot.collect", "robots/collect", {"contracts": contracts})
    check("and refuses one that is being collected", said == [[False, True], [True, False]], said)


def check_cases_of_a_loan(bank, contract, check):
    yu, feng = bank.sign_in("yu"), bank.sign_in("feng")
    letter = {"act": "receive", "channel": "pbc", "reason": "催收不当", "loan": contract}
    number = yu.call("POST", "grievances", letter)[1]["number"]
    feng.call("GET", f"grievances/{number}")
    assert feng.call("GET", "robots/tasks/1")[1]["task"]["contract_no"] == contract
    lines = [(line["by"], line["act"]) for line in bank.find(thing=contract)[:3]]
    check("the contract number finds who handled its complaint and saw what robots read", lines ==
          [("feng", "robot.read"), ("feng", "process.read"), ("yu", "grievance.enter")], lines)
    check("a new complaint has one line, with its number",
          [line["thing"] for line in bank.find(action="grievance.enter")] == [number])
    for path in "reports", "reports/suits":
        feng.call("GET", path)
    check("the suits behind a report's figure are counted",
          [line.get("count") for line in bank.find(action="report.read")] == [0, None])


def check_interfaces(chain, bank, court, check):
    for user in ("xue", "typed-my-password-here"):
        PageClient(bank.port).call("POST", "session", {"user": user, "password": "a wrong one"})
    bank.sign_in("xue").call("POST", "session/end")
    lines = [(line["act_label"], line["result"] == "done") for line in bank.find(account="xue")]
    check("sign-ins and sign-outs",
          lines == [("退出", True), ("登录", True), ("登录", False)], lines)
    for act in "unlock", "leave":
        bank.sign_in("yu").call("POST", "accounts/xue/events", {"act": act})
    labels = [line["act_label"] for line in bank.find(account="yu", action="account.ask")]
    check("a change to an account is named in Chinese", labels == ["离职注销", "解锁"], labels)
    PageClient(bank.port, "phone").call("GET", "home")
    check("the phone", bank.results(action="phone.read") == ["signed_out"])
    api = Api(chain)
    record = api.post(repayment("A-1"))[2]["id"]
    api.post(repayment("A-2", principal="much"))
    api.get(f"/v1/evidence/{record}")
    results = bank.results(action="evidence.add")
    check("of pushed evidence, only the refusal",
          len(results) == 1 and results != ["done"], results)
    check("a caller's read", bank.results(account="local", thing=record) == ["done"])
    run_with_stdin("", "hold", "add", "--config", bank.config, "--record", record,
                   "--reason", "保全", "--by", "wang")
    check("a command on the database", bank.results(thing="HT-1", action="hold.add") == ["done"])
    filer = chain.filing_client()
    filer.put(b"%PDF-1.4\n%%EOF\n")
    filer.send("GET", "/v1/filings")
    lines = [(line["role"], line["result"] == "done") for line in court.find(action="filing.make")]
    check("the court's filing API, signed and unsigned",
          lines[:2] == [("", False), ("filer", True)], lines)
    court.auditor.call("GET", "inbox")
    check("the court's pages, found by a person's name",
          court.results(account="费思远", action="desk.read") == ["role"])
    text = json.dumps(read_audit_entries(bank.database), ensure_ascii=False)
    check("nothing personal or secret that was typed is in the log",
          not [word for word in ("林晓岚", ID_NUMBER, "typed-my", PASSWORD) if word in text])


def check_search_and_export(bank, folder, check):
    yu = bank.sign_in("yu")
    for number in range(110):
        yu.call("GET", f"suits/none-{number}")
    first = bank.find(account="yu")
    found = [line["n"] for line in first + bank.find(account="yu", before=first[-1]["n"])]
    stored = [line["n"] for line in read_audit_entries(bank.database) if line.get("by") == "yu"]
    check("two pages hold each line once", len(first) == 100 and sorted(found) == stored)
    day = first[0]["at"][:10]
    check("days narrow a search",
          bank.find(**{"from": day, "to": day}) and not bank.find(to="2001-01-01"))
    status, said = bank.auditor.call("POST", "log", {"from": "yesterday"})
    check("a wrong date is named", status == 400 and "开始日期" in said["detail"], said)
    check("the auditor's searches are lines too", bank.find(action="log.read", thing="yu"))
    check("nobody else reads the log", yu.call("POST", "log")[0] == 403
          and bank.log("find", user="yu").returncode == 1)
    check("the command searches", "hold.add" in bank.log("find", "--account", "wang").stdout)
    path = folder / "log.csv"
    export = ("export", "--account", "yu", "--out", path, "--reason", "季度审计")
    done = bank.log(*export)
    mark, *rest = path.read_text(encoding="utf-8-sig").splitlines()
    rows = list(csv.DictReader(rest))
    check("an export names who took it, and each row verifies by itself",
          "费思远" in mark and len(rows) > len(stored) and all(
              audit_entry_hash(bytes.fromhex(row["前一条哈希值"]),
                               row["原文"]).hex() == row["哈希值"] for row in rows), done.stderr)
    check("a reason is no formula", {row["理由"][:2] for row in rows} == {"", "'="})
    check("an export overwrites nothing", bank.log(*export).returncode == 1)
    check("its own line is stored before it is sent",
          [(line["reason"], line["count"]) for line in read_audit_entries(bank.database)
           if line["act"] == "log.take"] == [("季度审计", len(rows))])


def rewrite(db):
    """Changes line 2 and recomputes all hashes, as a careful forger would."""
    previous = bytes(32)
    for n, text in db.execute("SELECT id, json FROM audit_line ORDER BY id").fetchall():
        changed = text.replace('"done"', '"role"') if n == 2 else text
        previous = audit_entry_hash(previous, changed)
        db.execute("UPDATE audit_line SET json = ?, hash = ? WHERE id = ?", (changed, previous, n))


def check_alterations(house, check):
    house.await_head()
    done = house.log("check")
    check(f"{house.side}: the log is whole",
          done.returncode == 0 and "日志完整" in done.stdout, done)
    with open_sqlite(house.database) as db:
        try:
            db.execute("DELETE FROM audit_line")
            check("the database refuses to delete lines", False)
        except sqlite3.IntegrityError:
            db.executescript("DROP TRIGGER audit_line_stays; DROP TRIGGER audit_line_remains")
        row = db.execute("SELECT * FROM audit_line WHERE id = 2").fetchone()
        for what, sql in (("changed", "UPDATE audit_line SET json = json || ' '"),
                          ("hidden from searches", "UPDATE audit_line SET actor = 'nobody'"),
                          ("deleted", "DELETE FROM audit_line")):
            db.execute(f"{sql} WHERE id = 2")
            state = house.auditor.call("POST", "log/check")[1]
            check(f"a line that was {what} is named",
                  state["verdict"] == "wrong" and "第 2 条" in state["says"], state)
            db.execute("INSERT OR REPLACE INTO audit_line VALUES (?, ?, ?, ?, ?, ?, ?)", row)


def check_against_the_chain(chain, bank, court, check):
    check("an altered log raises the alarm", chain.has_alarm("audit_altered"))
    for house, verdict, alter in (
            (bank, "rewritten", rewrite),
            (court, "cut", lambda db: db.execute("DELETE FROM audit_line WHERE id > 1"))):
        chain.stop(house.side)
        with open_sqlite(house.database) as db:
            alter(db)
        chain.start(house.side)
        until(lambda name=house.side, word=verdict: f"audit log is {word}" in chain.log(name))
        house.auditor = house.sign_in("fei")
    bank.await_head()
    done = bank.log("check")
    check("a restart finds a cut and a rewrite, and a later head does not cover it up",
          done.returncode == 3 and "被改写" in done.stdout, done)


def check_named_people(chain, check):
    config, port = chain.chain / "bank/config.yaml", free_ports(1)
    with open(config, "a", encoding="utf-8") as file:
        file.write(f"pages_port: {port}\n")
    house = NamedAccounts(config)
    chain.start_all()
    house.sign_in_administrators(port)
    statuses = [send("POST", "log/file")[0]
                for send in (house.aud.call, house.aud.call_with_one_time_code)]
    line = next(line for line in house.aud.call("POST", "log", {"action": "log.take"})[1]["lines"]
                if line["result"] == "done")
    check("a named auditor exports with a reason and a code",
          statuses == [422, 200] and line["reason"] == "按制度办理", (statuses, line))
    said = house.add_staff("qin", "officer", "云汀分行").call("POST", "suits/none/archive", {})[1]
    check("the dialog for a reason has the act's name", said["action"] == "下载全部材料", said)
    check("the head of such an action does not wait ten minutes", until(
        lambda: house.aud.call("GET", "log")[1].get("head", {}).get("count", 0) >= line["n"]))
    chain.stop_all()
    set_clock(f"{line['at'][:10]}T02:59:57")
    house.ahead_s = int(os.environ["GUZHENG_TEST_CLOCK_OFFSET_S"])
    chain.start("bank")
    house.aud.sign_in()
    check("the log is compared at three in the night", until(
        lambda: "T03:0" in house.aud.call("GET", "log")[1].get("compared_at", "")))


def check_search_over_years(chain, check):
    """Compares searches by name, which skip days, with the lines themselves."""
    bank = AuditedService("bank", chain.chain / "bank/config.yaml")
    chain.start_all()
    bank.open("云汀分行", chain.chain / "bank/bank.sqlite", chain.socket)
    chain.stop("bank")
    chance, reads = random.Random(1), []
    with open_sqlite(bank.database) as db:
        db.execute("BEGIN")
        last, digest = db.execute("SELECT max(id), hash FROM audit_line").fetchone()
        for n in range(last + 1, 30000):
            # Around midnight, lines are not written in the order of their days.
            day, by = 19000 + (n + chance.randrange(9)) // 150, chance.choice(("ann", "bo"))
            is_read = day % 17 in (0, 1) and chance.random() < (0.2 if by == "ann" else 0.01)
            text = json.dumps({
                "n": n, "at": f"{date(1970, 1, 1) + timedelta(day)}T10:00:00.000+08:00", "by": by,
                "act": "suit.read", "door": "pages", "result": "done",
                "route": "GET /api/suits/{id}" if is_read else "POST /api/session"})
            digest = audit_entry_hash(digest, text)
            db.execute("INSERT INTO audit_line VALUES (?, ?, ?, ?, ?, 'suit.read', '')",
                       (n, digest, text, day, by))
            reads += [(day, n, by)] * is_read
        db.execute("COMMIT")
    chain.start("bank")
    bank.auditor = bank.sign_in("fei")
    until(lambda: bank.auditor.call("GET", "log")[1].get("compared_at"))
    for account in ("", "ann", "bo", "fei"):
        found = [0]
        while page := bank.find(name="查看案件", account=account, before=found[-1]):
            found += [line["n"] for line in page]
        check(f"a search by name finds each line of '{account}' once, newest first",
              found[1:] == [n for _, n, by in sorted(reads)[::-1] if account in ("", by)], found)


def main():
    check = Checks()
    with CourtPlatform() as chain:
        desk = CaseCommands(chain)
        desk.branch = "云汀分行"
        bank = AuditedService("bank", desk.config)
        court = AuditedService("court", chain.chain / "court-high/platform.yaml")
        start_seal_service(chain, desk.config)
        desk.set_up()
        chain.start_platform()
        bank.open("云汀分行", chain.chain / "bank/bank.sqlite", chain.socket)
        court.open("法院受理", chain.place / "platform/court.sqlite", chain.place / "court.sock")
        add_staff_account(desk.config, "cao", "曹文博", "officer", "远山支行", PASSWORD)
        drafts = check_reads(bank, desk, check)
        check_transaction(bank, drafts[0]["reference"], check)
        check_batches(bank, desk, drafts[1:3], check)
        check_cases_of_a_loan(bank, drafts[1]["contract_no"], check)
        check_interfaces(chain, bank, court, check)
        check_search_and_export(bank, chain.folder, check)
        for house in (bank, court):
            check_alterations(house, check)
        check_against_the_chain(chain, bank, court, check)
    with Consortium() as chain:
        check_named_people(chain, check)
    with Consortium() as chain:
        check_search_over_years(chain, check)
    check.finish()


if __name__ == "__main__":
    main()
