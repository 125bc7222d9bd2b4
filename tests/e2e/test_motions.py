#!/usr/bin/env python3
"""A motion's way from its draft to the court's word, through the pages' routes, the courts'
platform and their case system: first where papers are stamped by hand, then without seals."""
import io
import json
import subprocess
import urllib.request
import zipfile
from datetime import datetime, timedelta, timezone

from support.bank.case_commands import PASSWORDS, CaseCommands, run_with_stdin
from support.bank.staff_forms import progress_entry
from support.consortium import ROOT, Checks, Consortium
from support.court.court_services import (
    PASSWORD, CourtServices, draft_and_approve_all, file_and_accept_suits)
from support.court.judgment_pdfs import text_to_pdf
from support.suits import motions
from support.suits.motions import BankStaffClient, act, motion_api_path
from support.waiting import is_listening, until

ACCOUNT = "被申请人在云汀银行尾号7731的账户"


def today(days=0):
    return (datetime.now(timezone(timedelta(hours=8))) + timedelta(days)).date().isoformat()


class MotionSetup:
    def __init__(self, chain, check):
        self.chain, self.check = chain, check
        self.courts, self.desk = CourtServices(chain), CaseCommands(chain)
        self.courts.start("cases")
        self.courts.start("court")
        self.desk.branch = "云汀分行"
        self.desk.set_up()
        self.suits = draft_and_approve_all(self.desk)[:3]
        self.statuses = file_and_accept_suits(self.desk, self.courts, self.suits[:2])
        self.config = self.desk.config.read_text("utf-8")
        self.sign_in()
        self.ruling = chain.folder / "ruling.pdf"
        self.ruling.write_bytes(text_to_pdf("民事裁定书"))

    def start_bank(self, setting=""):
        self.desk.config.write_text(self.config + setting, "utf-8")
        self.chain.start_all()
        self.sign_in()

    def sign_in(self):
        port = self.courts.pages_port
        until(lambda: is_listening(port))
        self.yu, self.feng = (BankStaffClient(port, name, PASSWORDS[name])
                              for name in ("yu", "feng"))

    def judge(self, act_name, reference):
        court = self.statuses[self.suits[0]]["court"]
        run_with_stdin(PASSWORD, "court", "account", "add",
                       "--config", self.courts.place / "platform.yaml",
                       "--name", "judge", "--person", "judge", "--branch", court, "--role", "judge",
                       "--by", "test")
        done = run_with_stdin(PASSWORD, "court", act_name, reference, "--ruling", self.ruling,
                              "--user", "judge", "--socket", self.courts.place / "court.sock")
        assert done.returncode == 0, done.stderr

    def refuses(self, what, who, motion, status, words, **body):
        answer = who.send(motion_api_path(motion), {"version": motion["version"], **body})
        self.check(what, answer[0] == status and words in answer[1]["detail"], answer)

    def todos(self, who, suit):
        """The kinds of the rows of 今天 that are his, about motions and what courts refuse."""
        rows = json.dumps(who.must_send("today"), ensure_ascii=False)
        return {words for words in ("申请待复核", "申请尚未提交法院", "起诉材料法院未收件",
                                    "未准许本行的申请") if words in rows and suit in rows}

    def tasks(self, suit):
        filings = self.desk.ask("yu", "status", suit)[1]["suits"][0]["filings"]
        return {task["task"] for task in filings[0]["tasks"]}

    def pay(self, suit, number):
        shown = self.yu.must_send(f"suits/{suit}")["suit"]
        contract = shown["contract"]["no"]
        item = {"event_number": f"HK-{number}", "source": "core", "kind": "loan.repayment",
                "matter": contract, "fields": {
                    "contract_no": contract, "note_no": shown["notes"][0]["no"],
                    "occurred_at": f"{today()} 00:00:00", "principal": "0.00",
                    "interest": "10.00", "penalty": "0.00"}}
        urllib.request.urlopen(urllib.request.Request(
            f"http://127.0.0.1:{self.chain.api_port}/v1/evidence", json.dumps(item).encode(),
            {"Content-Type": "application/json"}), timeout=60).close()


def text_of(pdf):
    said = subprocess.run(["pdftotext", "-", "-"], input=pdf, capture_output=True, check=True)
    return "".join(said.stdout.decode().split())


def scan_of(w, pdf, sheet):
    """sheet: as tests/web/desk_seal.py takes it."""
    printed, scan = w.chain.folder / "printed.pdf", w.chain.folder / "scan.jpg"
    printed.write_bytes(pdf)
    subprocess.run([ROOT / "tests/web/desk_seal.py", printed, scan, sheet], check=True)
    return scan.read_bytes()


def upload(w, motion, scan):
    """Its paper, once the scan is read."""
    act(w.yu, motion, "scan", file=scan, again=True)
    until(lambda: all(p["is_done"]
                      for p in w.yu.must_send(f"suits/{motion['suit']}/motions")["piles"]),
          seconds=600)
    return w.yu.must_send(motion_api_path(motion))["papers"][0]


def folders_in_archive(w, suit, content):
    archive = zipfile.ZipFile(io.BytesIO(w.yu.must_send(f"suits/{suit}/archive",
                                                        {"reason": "归档"})))
    return {name.split("/")[0] for name in archive.namelist() if archive.read(name) == content}


def check_review(w):
    """The motion, approved in its second version."""
    suit, check = w.suits[0], w.check
    offers = w.yu.must_send(f"suits/{w.suits[2]}/motions")["offers"]
    check("nothing is asked of a court that has no suit", all("why" in o for o in offers), offers)
    first = motions.draft(w.yu, suit, "preservation", deposit="一个账户")
    again = w.yu.send(f"suits/{suit}/motions", {"kind": "preservation", "deposit": "另一个"})
    check("one of a kind is in hand", again[0] == 409 and "在办理中" in again[1]["detail"], again)
    w.refuses("a draft is not approved unsent", w.feng, first, 409, "草稿", act="approve")
    act(w.yu, first, "submit")
    w.refuses("its drafter does not approve", w.yu, first, 403, "复核", act="approve")
    check("it waits for the reviewer", until(lambda: w.todos(w.feng, suit)) == {"申请待复核"})
    w.refuses("it goes back with a reason", w.feng, first, 400, "理由", act="return", reason=" ")
    act(w.feng, first, "return", reason="写明账号")
    shown = w.yu.must_send(motion_api_path(first))
    form = next(a for a in shown["acts"] if a["key"] == "draft")
    known = {field["key"]: field.get("known", "") for field in form["fields"]}
    check("he reads why, and finds what he wrote",
          (shown["note"], known["deposit"]) == ("写明账号", "一个账户"), shown)
    second = act(w.yu, act(w.yu, first, "draft", **{**known, "deposit": ACCOUNT}), "submit")
    w.refuses("what is approved is one version", w.feng, first, 409, "新版本", act="approve")
    check("its paper can be opened",
          ACCOUNT in text_of(w.feng.must_send(f"{motion_api_path(second)}/papers/1")))
    return second


def check_stamped(w, motion):
    suit, check = w.suits[0], w.check
    before = w.yu.must_send(f"suits/{suit}")["filed"]
    w.chain.stop("bank")
    w.start_bank("seal_required: true\n")
    motion = act(w.feng, motion, "approve")
    check("it waits for its seal", (motion["state"], motion["unsealed"]) == ("approved", 1)
          and until(lambda: w.todos(w.yu, suit)) == {"申请尚未提交法院"}, motion)
    w.refuses("and does not go without", w.yu, motion, 409, "尚未盖章", act="file")
    printed = w.yu.must_send(f"{motion_api_path(motion)}/papers/1")
    paper = upload(w, motion, scan_of(w, printed, "1!"))
    check("a scan with a figure added is in doubt", "不一致" in paper["doubt"]["says"], paper)
    w.refuses("and is no seal", w.yu, motion, 409, "尚未盖章", act="file")
    paper = upload(w, motion, scan_of(w, printed, "1"))
    check("a true one is", paper["state"] == "sealed" and "系统已比对" in paper["how"], paper)
    doubt = upload(w, motion, scan_of(w, printed, "1-"))["doubt"]
    paper = act(w.yu, motion, "vouch", **doubt["acts"][0]["with"])["papers"][0]
    check("for a seal that is not seen a person vouches",
          "未检出印章" in doubt["says"] and "本人人工确认" in paper["how"], (doubt, paper))
    sealed = w.yu.must_send(f"{motion_api_path(motion)}/papers/1")
    motion = motions.wait(w.yu, act(w.yu, motion, "file"), lambda m: m["state"] == "received")
    at_court = w.courts.run_as_clerk(w.statuses[suit]["court"], "show", motion["reference"])[1]
    digest = subprocess.run(["openssl", "sm3", "-r"], input=sealed, capture_output=True, check=True)
    check("the court has the scan", sealed != printed and digest.stdout[:64].decode() in at_court,
          at_court)
    check("and so has the suit's archive", folders_in_archive(w, suit, sealed) == {"申请"})
    check("its receipt is there", motion["reference"].encode() in w.yu.must_send(
        f"filings/papers/{motion['reference']}/0"))
    w.refuses("what a court has is not dropped", w.yu, motion, 409, "法院已收件", act="drop",
              reason="不要了")
    w.judge("refuse", motion["reference"])
    motions.wait(w.yu, motion, lambda m: m["state"] == "refused" and len(m["court_papers"]) > 1)
    check("a refusal is told, and the suit goes on",
          w.yu.must_send(f"suits/{suit}")["filed"] == before
          and until(lambda: w.todos(w.yu, suit) == {"未准许本行的申请"}), w.todos(w.yu, suit))
    w.chain.stop("bank")
    w.start_bank()


def check_amendment(w):
    suit, check = w.suits[1], w.check
    w.pay(suit, 1)
    check("a payment raises the task", until(lambda: "changed" in w.tasks(suit)))
    motion = act(w.yu, motions.draft(w.yu, suit, "amendment"), "submit")
    w.pay(suit, 2)
    w.refuses("a second one makes the draft old", w.feng, motion, 409, "重新起草", act="approve")
    check("which its page says", "outdated" in w.feng.must_send(motion_api_path(motion)))
    motion = motions.approve(w.yu, w.feng, act(w.yu, motion, "draft"))
    motions.wait(w.yu, motion, lambda m: m["state"] == "received")
    check("it goes by itself, and ends the task", until(lambda: "changed" not in w.tasks(suit)))
    w.pay(suit, 3)
    check("but not that of a later payment", until(lambda: "changed" in w.tasks(suit)))


def check_counter(w):
    suit, check = w.suits[2], w.check
    receipt = scan_of(w, w.yu.must_send(f"suits/{w.suits[0]}/papers/head.pdf"), "1")
    w.yu.must_send(f"suits/{suit}/days", progress_entry({"event": "filed", "on": today()}),
                   proof=receipt)
    motion = motions.draft(w.yu, suit, "withdrawal", reason="settled")
    motion = motions.approve(w.yu, w.feng, motion)
    check("it follows its suit to the counter",
          motion["state"] == "approved" and motion["is_for_counter"], motion)
    w.refuses("and not on line", w.yu, motion, 409, "窗口", act="file")
    w.refuses("a receipt is needed", w.yu, motion, 400, "收件凭证", act="counter", on=today())
    w.refuses("and a day that has been", w.yu, motion, 400, "晚于今日", act="counter", on=today(2))
    motion = act(w.yu, motion, "counter", on=today(), proof=receipt)
    check("the receipt is a record", motion["state"] == "counter" and until(lambda: w.yu.send(
        f"suits/{suit}/evidence/{motion['counter_record']}")[1] == receipt), motion)
    check("and is in the suit's archive", "登记的材料" in folders_in_archive(w, suit, receipt))


def check_new_head(w):
    """The head changes, and so does the addressee, whose account is then disabled."""
    suit, config = w.suits[1], ("--config", w.desk.config, "--name", "gone", "--by", "test")
    run_with_stdin(PASSWORD, "account", "add", *config, "--person", "何平", "--role", "officer",
                   "--branch", "云汀分行")
    run_with_stdin("", "account", "disable", *config)
    for key, field, name in ("head", "name", "梁振宇"), ("service", "receiver", "何平"):
        form = next(form["act"] for place in w.feng.must_send("settings")["places"]
                    for form in place["forms"] if form["key"] == key)
        w.feng.must_send("settings", {
            **{one["key"]: one.get("known", "") for one in form["fields"]}, **form["with"],
            "act": key, f"plaintiff/{key}/{field}": name, "reach": "用于本行所有支行",
            "reason": "人事变动"})
    motion = motions.file(w.yu, w.feng, suit, "withdrawal", reason="settled")
    w.check("the court gets the new head with his certificate", all(
        "梁振宇" in text_of(w.yu.must_send(f"{motion_api_path(motion)}/papers/{n}"))
        for n in (1, 2)))
    w.check("the reviewer learns who has left", "何平的账号已停用" in str(motion), motion)


def check_untaken(w):
    """The court is away, and has ended the suit by the time that a motion gets there."""
    suit, check = w.suits[0], w.check
    w.chain.kill("court")
    unsent, late = (motions.approve(w.yu, w.feng, motions.draft(w.yu, suit, kind, **said))
                    for kind, said in (("withdrawal", {"reason": "settled"}),
                                       ("preservation", {"other": "一处房产"})))
    check("what has not left can be given up", unsent["state"] == "sending"
          and act(w.yu, unsent, "drop", reason="没有谈成")["state"] == "dropped", unsent)
    w.chain.stop("bank")
    w.courts.start("court")
    until(lambda: w.courts.run_as_clerk(w.statuses[suit]["court"], "show", suit)[0] == 0)
    w.judge("deem-withdrawn", suit)
    w.start_bank()
    late = motions.wait(w.yu, late, lambda m: m["state"] == "untaken")
    check("its defects are the motion's, and not the suit's", late["defects"] and until(
        lambda: w.todos(w.yu, suit) == {"申请尚未提交法院", "未准许本行的申请"}), late)
    act(w.yu, late, "drop", reason="案件已经结束")
    check("the one that was given up never arrives",
          w.courts.run_as_clerk(w.statuses[suit]["court"], "show", unsent["reference"])[0] != 0)


def check_traces(w):
    w.chain.stop("bank")
    database = w.chain.databases["bank"]
    acts = database.sql("SELECT action, who FROM audit WHERE detail LIKE ? ORDER BY id",
                        f"{w.suits[0]}-M1 %")
    w.check("each act is in the audit trail", [f"{a[7:]} {who}" for a, who in acts] == [
        "drafted yu", "submitted yu", "returned feng", "drafted yu", "submitted yu",
        "approved feng", "filed yu"], acts)
    w.check("its words rest sealed", not any(
        words.encode() in path.read_bytes() + w.chain.log("bank").encode()
        for path in database.files() for words in (ACCOUNT, "写明账号")))


def main():
    check = Checks()
    with Consortium() as chain:
        w = MotionSetup(chain, check)
        check_stamped(w, check_review(w))
        check_amendment(w)
        check_counter(w)
        check_untaken(w)
        check_new_head(w)
        check_traces(w)
    check.finish()


if __name__ == "__main__":
    main()
