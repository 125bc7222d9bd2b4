#!/usr/bin/env python3
"""A complaint, a compensation, an incident and the exit, each from start to end in Chromium, with
the demonstration's invented loans. The bank is restarted across the National Day holiday of 2026.
Refusals, access, alarms and the timer are checked through the API in between."""
import json
import os
import subprocess
from datetime import datetime
from pathlib import Path

from support.bank.case_commands import CaseCommands, run_with_stdin
from support.browser import node_for_browser
from support.consortium import COURTS, Checks, Consortium, count, free_ports, run
from support.destruction import Office, order, said
from support.evidence_client import Api
from support.loans import scripted_loan
from support.loans.scripted_loan import SCAN, StaffClient
from support.suits import defendant_phone_checks
from support.waiting import until
from support.year.simulation import append_lines, set_simulated_date

from add_borrowers import parties

ROOT = Path(__file__).resolve().parents[2]
OWN_CLOCK = dict(os.environ)
FIRST_DAY = "2026-09-28"
FIRST_MORNING = int(datetime.fromisoformat(f"{FIRST_DAY}T09:00+08:00").timestamp())
INVENTED_STAFF = {"officer": "于雅静", "protection": "白若兰", "chief": "梁振宇",
                  "treasurer": "莫慧敏", "operator": "任建军"}
check = Checks()


class ProcedureSetup:
    def __init__(self, chain):
        self.chain, self.desk, self.port = chain, CaseCommands(chain), free_ports(1)
        self.office = Office(chain, check)
        self.office.operators()
        keys = [run("keygen", "--purpose", "backup", "--name", name, "--out",
                    chain.folder / name).stdout.strip() for name in ("safe", "one", "two")]
        self.keepers = keys[1:]
        append_lines(self.desk.config, f"backup_keys: {keys[:1]}")
        append_lines(self.desk.config, f"pages_port: {self.port}", "robot_socket: robots.sock",
                     "call_list: ['负责人 梁振宇（虚构） 15410000002']")
        self.desk.branch = "云汀分行"
        self.desk.set_up(FIRST_MORNING)
        self.staff = {role: StaffClient(self.port, self.desk.config, role, role, person=person)
                      for role, person in INVENTED_STAFF.items()}
        self.staff["far"] = StaffClient(self.port, self.desk.config, "far", "officer", "别处支行")
        self.staff["second"] = StaffClient(self.port, self.desk.config, "second", "protection")
        first, *_, last = parties(chain.folder / "overdue")
        self.sued, self.unsued = first["合同编号"], last["合同编号"]
        self.customer, self.other = (defendant_phone_checks.DefendantPhone(
            self.desk, self.port, row["证件号码"]) for row in (first, last))
        until(lambda: self.customer.ask("home")["loans"] and self.other.ask("home")["loans"])
        self.signed_in = set()

    def __getitem__(self, name):
        if name not in self.signed_in:
            self.staff[name].sign_in()
            self.signed_in.add(name)
        return self.staff[name]

    def restart_on(self, day):
        self.chain.stop_all()
        set_simulated_date(day)
        self.chain.start_all()
        self.signed_in.clear()

    def browse(self, part, **told):
        node = node_for_browser()
        subprocess.run([node, ROOT / "web/tests/procedures/walk.js", part], check=True,
                       env={**OWN_CLOCK, **told, "BANK": f"http://127.0.0.1:{self.port}",
                            "PASSWORD": scripted_loan.PASSWORD, "CUSTOMER": self.customer.number,
                            "CUSTOMER_PASSWORD": defendant_phone_checks.PASSWORD})
        print(f"ok   in Chromium: {part}", flush=True)

    def command(self, user, *words):
        return said(run_with_stdin(scripted_loan.PASSWORD, *words, "--user", user,
                                   "--socket", self.chain.socket))

    def records(self, contract):
        found = run("find", "--socket", self.chain.socket, "--contract", contract, "--json")
        return [json.loads(line) for line in found.stdout.splitlines()]

    def destroy(self):
        return said(order(self.office, self.records(self.unsued)[0]["id"]))


def says(what, answer, words):
    check(what, words in str(answer), answer)


def items(who, path):
    return [item for group in who.ask(path)["groups"] for item in group["items"]]


def check_access(w):
    path = "grievances/T20260928-001"
    check("another customer and another sub-branch neither see nor change the complaint", all(
        not items(who, "grievances") and who.call("GET", path)[0] == 404
        and who.call("POST", f"{path}/events", {"act": "withdraw", "reason": "x"})[0] == 404
        for who in (w.other, w["far"])))
    loan = next(due["loan"] for due in w["officer"].ask("business")["due"] if "loan" in due)
    step = next(r for r in w.records(w.sued) if r["kind"] == "operation.step")
    seen = [w["operator"].ask(path), w["officer"].ask(path),
            w["officer"].ask(f"loans/{loan}/records"),
            w["officer"].send(f"loans/{loan}/records/{step['id']}")]
    check("only handlers read its words", "重复扣" not in str(seen), seen[-1])
    says("they see who has complained", w["protection"].ask(path)["facts"], "'客户'")
    w["protection"].ask(f"{path}/events", {"act": "add", "whose": "staff", "reason": "内部意见"})
    check("the customer does not read a note of staff", "内部" not in str(w.customer.ask(path)))
    again = {"act": "receive", "reason": "还款被重复扣了一次，请退回"}
    says("the same complaint again is told its number",
         w.customer.call("POST", "grievances", again), "编号是 T20260928-001")
    check("a customer cannot name another's loan, answer, or read the fund", [
        w.other.call("POST", "grievances", again | {"loan": w.sued})[0],
        w.customer.call("POST", f"{path}/events", {"act": "answer"})[0],
        w.customer.call("GET", "compensations/fund")[0]] == [400, 400, 404])


def check_to_do(w, number):
    """The complaint `number` is overdue, and the turn of consumer protection."""
    def keys(name, query):
        return [row["key"] for row in w[name].ask(f"today?{query}")["work_due"]]

    for name in ("officer", "far", "chief"):
        business = w[name].ask("business")
        for whose in ("mine", "all"):
            rows = [row for row in business["due"] if whose == "all" or row["is_mine"]]
            today = w[name].ask(f"today?duties={whose}")
            due = today["duty_counts"]["must"] + sum(row["on"] <= today["today"] for row in rows)
            check(f"the to-do list of {name} has and counts the worklists' deadlines: {whose}",
                  (today["work_due"], today["due_now"]) == (rows, due)
                  and number not in str(today["duties"]), today)
    check("a sub-branch's to-do list has only the complaints that it reaches",
          [number in keys(name, "duties=all") for name in ("officer", "far")] == [True, False])
    today = w["officer"].ask("today?duties=all")
    last = next(row["on"] for row in today["work_due"] if row["key"] == number)
    check("a chosen day narrows the deadlines",
          [number in keys("officer", f"duties=all&on={on}") for on in (last, "2026-01-01")]
          == [True, False])
    check("an overdue complaint counts as due, also for a role without suits",
          today["due_now"] > today["duty_counts"]["must"]
          and w["protection"].ask("business")["due_now"] > 0, today)


def check_stop(w):
    says("the loan system is told of the stop",
         Api(w.chain).get("/v1/business"), "stopped")
    w.chain.has_alarm("business_stopped")
    for what, answer in (
            ("a new suit", w.desk.ask("yu", "draft", w.unsued)), ("destruction", w.destroy()),
            ("collecting", w["officer"].send("robots/collect", {"contracts": [w.unsued]}))):
        says(f"the stop refuses {what}", answer, "new_business_stopped")
    check("a suit goes on", w.desk.ask("yu", "draft", w.sued)[0] == 0)
    answer = w.chain.submit(w.chain.batch(1, loans=1, now=FIRST_MORNING)[0])
    check("evidence of a new loan is recorded",
          count(answer, "accepted") > 0 == count(answer, "refused"), answer)
    says("an incident without data warns no customer",
         w.command("operator", "incident", "warn", "Y20260928-001", "reason=提示"), "当前状态")
    says("who stopped cannot resume",
         w.command("operator", "incident", "resume_new", "Y20260928-001", "reason=好了"), "另一人")


def check_letter(w):
    letter = {"act": "receive", "channel": "pbc", "reason": "催收不当", "loan": w.unsued,
              "received_on": "2026-09-01", "against": "chief"}
    number = w["officer"].ask("grievances", letter, "file/1")["number"]
    path, handler = f"grievances/{number}", w["protection"]
    check("the handler gets the letter, and the person complained of does not",
          (handler.ask(f"{path}/files/1"), w["chief"].send(f"{path}/files/1")[0]) == (SCAN, 404))
    says("nor may that person act",
         w.command("chief", "grievance", "assign", number, "to=protection", "against=无"), "回避")
    handler.ask(f"{path}/events", {"act": "assign", "to": "protection", "against": "chief"})
    says("the history has the handler by name", handler.ask(path)["story"], "处理人：白若兰。")
    check_to_do(w, number)
    handler.ask(f"{path}/events", {"act": "pause", "why": "appraisal"})
    check("a pause takes the complaint off the to-do list at once",
          number not in str(w["officer"].ask("today?duties=all")["work_due"]))
    check("a paused complaint still marks its loan, within the sub-branch's reach",
          [[one["key"] for one in w[name].ask("business")["open_grievances"]]
           for name in ("officer", "far")] == [[number], []])
    answer = {"act": "answer", "outcome": "upheld", "way": "phone", "loss": "是", "reason": "属实"}
    says("a loss needs its sum", handler.send(f"{path}/events", answer), "损失金额")
    handler.ask(f"{path}/events", answer | {"amount": "50"})
    claim = items(handler, "compensations")[0]
    says("the answer opens a claim", claim["facts"], number)
    for name, act in (("protection", "ask_withdrawal"), ("second", "withdraw")):
        w[name].ask(f"compensations/{claim['key']}/events", {"act": act, "reason": "已另行退款"})
    says("the reply to the authority is drafted", handler.ask(path), "人民银行：")
    late = w.command("protection", "grievance", "list", "--late")
    check("only this complaint was late", number in late and "-001" not in late, late)
    return path


def check_fund(w):
    says("the fund shows what was laid out", w.command("chief", "compensation", "fund"), "-900.00")
    w.chain.has_alarm("fund_low")
    w.command("treasurer", "compensation", "fill", "amount=1000", "source=bank", "voucher=FK-2")
    says("it is filled", w.command("chief", "compensation", "fund"), "余额  100.00")
    says("nothing leaves it during a stop", w.command(
        "chief", "compensation", "release", "amount=1", "reason=结余"), "new_business_stopped")


def check_exit(w, letter):
    publish = ("chief", "exit", "receipt", "way=published")
    w.command("chief", "exit", "notify", "way=post")
    says("public notice takes 45 days", w.command(*publish), "45 日")
    w.restart_on("2026-11-30")
    until(lambda: w["protection"].ask(letter)["state"] == "已办结")
    says("then it counts", w.command(*publish), "已办理")
    says("each customer has 30 more days",
         w.command("operator", "exit", "sign", "step=shut", "proof=公告"), "满 30 日")
    export = ("exit", "export", "--folder", w.chain.folder / "export", "--socket", w.chain.socket)
    says("an export needs keepers", run(*export).stderr, "keeper_keys")
    without_keepers = w.desk.config.read_bytes()
    append_lines(w.desk.config, f"keeper_keys: {w.keepers}")
    w.restart_on("2026-12-30")
    w.browse("shut")
    done = until(lambda: run(*export), lambda done: done.returncode == 0)
    w.browse("finish", PROOF=done.stdout.rpartition("：")[2].strip())
    rows = w["officer"].ask(f"suits/{w.records(w.unsued)[0]['matter']}/days")["rows"]
    w.desk.config.write_bytes(without_keepers)
    w.restart_on("2026-12-31")
    says("a loan is kept for three years after its complaint", w.destroy(), "open_grievance")
    w.restart_on(min(row["last"] for row in rows if row["code"] == "limitation"))
    answer = w.chain.submit(w.chain.batch(2, loans=1, now=FIRST_MORNING)[0])
    check("intake stays closed", "已终止" in str(answer) and not count(answer, "accepted"), answer)
    answer = w.desk.ask("yu", "draft", w.unsued)
    check("the stop spares a loan whose limitation period is about to end",
          w["officer"].ask("business")["new_business"] == "stopped"
          and "drafts" in answer[1] and "new_business_stopped" not in str(answer), answer)


def check_timer(w):
    clock, ahead = w.chain.folder / "clock", int(os.environ.pop("FAKETIME"))
    clock.write_text(f"{ahead:+}\n")
    os.environ.update(FAKETIME_TIMESTAMP_FILE=str(clock), FAKETIME_CACHE_DURATION="1")
    w.chain.stop_all()
    w.chain.start_all()
    for court in COURTS[1:]:
        w.chain.stop(court)
    w.chain.has_alarm("quorum_lost")
    with open(clock, "r+", encoding="utf-8") as file:
        file.write(f"{ahead + 31 * 60:+}\n")
    says("31 minutes without a quorum open an incident", until(
        lambda: w.command("operator", "incident", "list"), lambda text: "处置中" in text), "中断")
    path = f"incidents/{items(w['operator'], 'incidents')[0]['key']}"
    w["operator"].ask(f"{path}/events", {"act": "update", "reason": "疑似入侵", "leaked": "3"})
    says("a leak asks to warn the customers", w["operator"].ask(path), "尚未告知")
    w["operator"].ask(f"{path}/events", {"act": "warn", "person": w.customer.number,
                                         "reason": "您的电话号码可能泄露"})
    for phone in w.customer, w.other:
        phone.sign_in()
    check("only that customer reads the warning, and nothing else of the incident", [
        [one["says"] for one in phone.ask("exit")["warnings"]] for phone in (w.customer, w.other)
    ] == [["您的电话号码可能泄露"], []])
    check("the other's first screen points to no warning", "has_warning" not in w.other.ask("home"))
    w.browse("warned")
    says("the others are still to be told", w["operator"].ask(path), "尚未告知其他客户")
    w["operator"].ask(f"{path}/events", {"act": "warn", "reason": "请留意陌生来电"})
    check("until that is done", "尚未告知" not in str(w["operator"].ask(path)))


def main():
    set_simulated_date(FIRST_DAY)
    with Consortium() as chain:
        w = ProcedureSetup(chain)
        suit = w.desk.ask("yu", "draft", w.sued)[1]["drafts"][0]["reference"]
        w.browse("before", SUIT=suit)
        approved = w.desk.ask("feng", "approve", suit, "--confirm")
        check("a complaint does not hold up its loan's suit", approved[0] == 0, approved)
        check_access(w)
        check_stop(w)
        w.restart_on("2026-10-12")
        chain.has_alarm("answer_due")
        w.browse("after")
        letter = check_letter(w)
        check_fund(w)
        check_exit(w, letter)
        compared = run("reconcile", "--socket", chain.socket)
        check("all steps agree with the chain", compared.returncode == 0, said(compared))
        check_timer(w)
    check.finish()


main()
