#!/usr/bin/env python3
"""A bank delivers a sued loan's records to a real court: after the receipt, after a repayment, each
week and on a hearing's day, through an outage and a restore of either side, until the judgment.

With GUZHENG_SOAK, the loan has more entries than one ZIP may hold."""
import base64
import http.client
import io
import json
import re
import shutil
import threading
import zipfile
from datetime import datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

from support.bank.case_commands import CaseCommands
from support.case_system_events import report_case_event
from support.consortium import COURTS, Checks, Consortium, run
from support.court.court_services import SOAK, CourtServices, file_and_accept_suits
from support.evidence_client import Api, batch, lines, wait_published
from support.suits.defendant_phone_checks import (
    CHINA, DefendantPhone, find_suit_with_guarantor, sign_in_officer)
from support.waiting import is_listening, until
from support.year.simulation import append_lines, set_simulated_date, simulated_unix_time

check = Checks()
COUNTED = {f"loan.{kind}" for kind in ("contract", "party", "drawdown", "repayment_plan",
                                       "repayment", "notice", "rate", "status")}
ZIP_FILES = 4096
JOINED = ZIP_FILES + 100 if SOAK else 3  # the entries of the loan's second matter


def decode(text):
    return json.loads(base64.urlsafe_b64decode(text + "=" * (-len(text) % 4)))


class Delivery:
    """One ZIP that the court has accepted, and the court's answer."""

    def __init__(self, content, answer):
        self.zip, self.answer, self.entries = zipfile.ZipFile(io.BytesIO(content)), answer, []
        for name in self.zip.namelist():
            certificate = json.loads(self.zip.read(name))
            fields = dict(decode(d)[1:] for d in certificate["disclosures"])
            self.entries.append({**decode(certificate["entry"]), "fields": fields})
        self.size = len(content)
        self.numbers = sorted(entry["seq"] for entry in self.entries)

    def held(self, matter):
        return next(one["seq"] for one in self.answer["matters"] if one["matter"] == matter)


class Gateway(BaseHTTPRequestHandler):
    """Passes the bank's requests on to the court and keeps the deliveries. While `refusal` is set,
    it answers deliveries with that status instead. `file_bytes` lowers the courts' limit."""
    court_port, refusal, refused, lists, file_bytes = 0, 0, 0, 0, 0
    uploads, deliveries = {}, []

    def ask_court(self, body):
        court = http.client.HTTPConnection("127.0.0.1", self.court_port, timeout=60)
        court.request(self.command, self.path, body, dict(self.headers))
        answer = court.getresponse()
        return answer.status, answer.read()

    def keep_piece(self, body):
        url = urlsplit(self.path)
        offset = int(parse_qs(url.query).get("offset", [0])[0])
        self.uploads.setdefault(url.path.rpartition("/")[2], bytearray())[
            offset:offset + len(body)] = body

    def pass_on(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        is_delivery = self.path == "/v1/records"
        if is_delivery and self.refusal:
            Gateway.refused += 1
            status, content = self.refusal, '{"code": "parameter", "detail": "证书无效"}'.encode()
        else:
            status, content = self.ask_court(body)
        if self.path == "/v1/policy" and self.file_bytes:
            content = re.sub(rb'"file_bytes": *\d+', b'"file_bytes":%d' % self.file_bytes, content)
        Gateway.lists += self.path.startswith("/v1/filings?")
        if self.command == "PUT":
            self.keep_piece(body)
        if is_delivery and status == 200:
            self.deliveries.append(Delivery(self.uploads[json.loads(body)["sm3"]],
                                            json.loads(content)))
        self.send_response(status)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_POST = do_PUT = pass_on  # noqa: N815 (http.server looks for these)

    def log_message(self, *_):
        pass


class DeliverySetup:
    def __init__(self, chain):
        self.chain, self.first = chain, datetime.now(CHINA).date() + timedelta(days=1)
        set_simulated_date(self.first)
        self.courts, self.desk, self.events = CourtServices(chain, 0), CaseCommands(chain), 0
        (self.courts.loans / "behaviour.json").write_text('{"settings": {"court_step_s": 0}}')
        Gateway.court_port = chain.base_port + 5
        gateway = ThreadingHTTPServer(("127.0.0.1", 0), Gateway)
        gateway.handle_error = lambda *_: None  # The court is down while it is restored.
        threading.Thread(target=gateway.serve_forever, daemon=True).start()
        self.desk.config.write_text(self.desk.config.read_text("utf-8").replace(
            f":{Gateway.court_port}\n", f":{gateway.server_port}\n"), "utf-8")
        self.courts.start("cases")
        self.courts.start("court")
        self.desk.set_up(simulated_unix_time())
        self.desk.ask("yu", "draft", "--all")
        self.suit, self.people = find_suit_with_guarantor(self.desk)
        self.text = self.shown()["suit"]
        self.join_matter()

    def shown(self):
        return self.desk.ask("yu", "show", self.suit)[1]

    def docket(self):
        [suit] = self.desk.ask("yu", "status", self.suit)[1]["suits"]
        return [entry["code"] for entry in suit["filings"][0]["status"]["docket"]]

    def day(self, n):
        return str(self.first + timedelta(days=n))

    def go_to_day(self, n):
        self.chain.stop_all()
        set_simulated_date(self.day(n))
        self.courts.start("cases")
        self.courts.start("court")
        for name in COURTS:
            self.chain.start(name)
        # The bank starts last: after days of refusals, a missed attempt costs it half an hour.
        until(lambda: is_listening(self.courts.case_port) and is_listening(Gateway.court_port))
        self.chain.start_all()
        until(lambda: self.chain.status()["clock_is_trusted"])

    def sql(self, text, *values):
        return self.chain.databases["bank"].sql(text, *values)

    def item(self, kind, fields, **more):
        contract = self.text["contract"]["no"]
        now = datetime.fromtimestamp(simulated_unix_time() - 60, CHINA).isoformat()
        return {"source": "demo", "kind": kind, "matter": contract,
                "fields": {"contract_no": contract, "occurred_at": now, **fields}, **more}

    def record(self, kind, fields, **more):
        """Returns the record's event number once it is published."""
        self.events += 1
        api, number = Api(self.chain), f"LATER-{self.events}"
        status, _, answer = api.post(self.item(kind, fields, event_number=number, **more))
        assert status < 300, answer
        wait_published(api, answer["id"])
        return number

    def join_matter(self):
        """Gives the loan a second matter, as an earlier release did for each source."""
        [(head, self.head)] = self.sql("SELECT m.id, m.handle FROM matter m JOIN suit s"
                                       " ON s.matter_id = m.id WHERE s.reference = ?", self.suit)
        self.sql("DELETE FROM loan_name WHERE matter_id = ?", head)
        api, note = Api(self.chain), {"about": "R-0", "reason": "其他", "note": "已核对"}
        facts = [("loan.rate", {"rate": "4.35", "from": self.day(300)}),
                 *[("evidence.note", note)] * (JOINED - 1)]
        items = [self.item(*fact, source="rates", event_number=f"R-{i}")
                 for i, fact in enumerate(facts)]
        for at in range(0, JOINED, 1000):
            _, results = batch(api, lines(*items[at:at + 1000]))
        wait_published(api, results[-1]["id"])
        self.sql("DELETE FROM loan_name")
        self.sql("UPDATE matter_feed"
                 " SET after_matter = 0, last_matter = (SELECT max(id) FROM matter)")
        assert self.desk.ask("yu", "draft", self.text["contract"]["no"])[0] == 0

    def repay(self, amount):
        return self.record("loan.repayment", {
            "note_no": self.text["notes"][0]["no"], "principal": "0.00", "interest": amount,
            "penalty": "0.00", "payer.account": "6217002340001234567"})

    def correct(self, event, field, value):
        return self.record("evidence.correction", {
            "corrects": event, "field": field, "value": value, "reason": "录入有误"},
            corrects=event)

    def delivered(self, act, is_enough=lambda new: new):
        """Returns the ZIPs that follow `act`, once the bank has noted its delivery as complete."""
        before = len(Gateway.deliveries)
        act()
        until(lambda: is_enough(Gateway.deliveries[before:]))
        until(lambda: not self.is_delivering())
        return Gateway.deliveries[before:]

    def is_delivering(self):
        return bool(self.sql("SELECT 1 FROM record_delivery WHERE tally_id > 0"))

    def wait_for_rest(self):
        """Waits out the extra tally that follows when the court dates its report of a gap in a
        later second than the delivery's tally."""
        until(lambda: self.stays_quiet(lambda: None) and not self.is_delivering())

    @staticmethod
    def stays_quiet(act):
        """Whether nothing is delivered while the bank reads the court's list four times. It looks
        for due deliveries at the same interval."""
        before = len(Gateway.deliveries)
        act()
        lists = Gateway.lists
        until(lambda: Gateway.lists >= lists + 4)
        return len(Gateway.deliveries) == before

    def copy(self, name, folder):
        self.chain.stop(name)
        shutil.copytree(folder, self.chain.folder / f"{name}-copy",
                        ignore=shutil.ignore_patterns("*.sock"))
        self.chain.databases[name].save()

    def put_back(self, name, folder):
        self.chain.stop(name)
        shutil.rmtree(folder)
        (self.chain.folder / f"{name}-copy").rename(folder)
        self.chain.databases[name].restore()


def check_verifiers(w, deliveries):
    folder = w.chain.folder / "unpacked"
    for delivery in deliveries:
        delivery.zip.extractall(folder)
    done = run("verify", "--policy", w.chain.policy, folder)
    check("the unpacked ZIP verifies", done.returncode == 0, done)


def check_first_delivery(w):
    check("the reviewer is told of the deliveries", "全部记录" in w.shown()["delivery_notice"])
    w.desk.ask("feng", "approve", w.suit, "--confirm")
    zips = w.delivered(lambda: file_and_accept_suits(w.desk, w.courts, [w.suit]))
    entries, answer = [e for d in zips for e in d.entries], zips[-1].answer
    tally, last = entries[0], len(entries) - JOINED
    check("the first delivery has the whole chain of both matters, and ends with a tally",
          sorted(m["seq"] for m in answer["matters"]) == sorted([last, JOINED])
          and answer["result"] == "whole" and (tally["kind"], tally["seq"]) == ("loan.tally", last)
          and f" {JOINED} " in tally["fields"]["matters"], answer)
    check("it takes as few ZIPs as possible", len(zips) == 1 + len(entries) // ZIP_FILES
          and len(zips[0].entries) <= ZIP_FILES, [len(d.entries) for d in zips])
    others = [e for e in entries if e["kind"] not in {*COUNTED, "loan.tally"}]
    check("records that are not counted disclose nothing",
          others and not any(e["fields"] for e in others), others)
    counted = [e["fields"] for e in entries if e["kind"] in COUNTED]
    check("counted records disclose values, but no file or account", all(counted) and not [
        name for fields in counted for name in fields if "file" in name or "account" in name])
    check_verifiers(w, zips)
    records = until(lambda: w.shown().get("records"))
    check("the bank shows the court's result", (records["result"], records["as_of"])
          == ("whole", w.day(0)) and "delivery_notice" not in w.shown(), records)
    return last


def check_repayment(w, last):
    def note_and_correct():
        note = w.record("evidence.note", {"about": "LATER-1", "reason": "其他", "note": "客户来电"})
        w.correct(note, "note", "客户到访")

    def correct_repayment():
        w.correct(w.correct("LATER-1", "还息金额", "2100.00"), "value", "2200.00")
        account = w.correct("LATER-1", "payer.account", "6217002340007654321")
        w.correct(account, "occurred_at", f"{w.day(-1)}T09:00:00+08:00")

    new = w.delivered(lambda: w.repay("2000.00"))
    check("a record that is not counted causes no delivery", w.stays_quiet(note_and_correct))
    new += w.delivered(correct_repayment, lambda new: sum(
        e["kind"] == "evidence.correction" for d in new for e in d.entries) == 5)
    entries = sorted((e for d in new for e in d.entries), key=lambda e: e["seq"])
    check("later deliveries have only what the court lacks", new[-1].answer["result"] == "whole"
          and [e["seq"] for e in entries] == list(range(last + 1, entries[-1]["seq"] + 1)), entries)
    corrections = [set(e["fields"]) for e in entries if e["kind"] == "evidence.correction"]
    seen = {"corrects", "field", "value"}
    check("a correction discloses a value only if the court may see its field",
          corrections == [set(), seen, seen, seen - {"value"}, seen], corrections)
    until(lambda: [(r["kind"], r["amount"]) for r in w.shown()["records"]["repayments"]],
          lambda listed: listed == [("later", "2200.00")])
    [suit] = w.desk.ask("yu", "status", w.suit)[1]["suits"]
    tasks = {task["task"] for task in suit["filings"][0]["tasks"]}
    check("the officer is asked to amend the claim, and for nothing new",
          tasks <= {"changed", "fee"} and "changed" in tasks, tasks)


def audited(w):
    found = [json.loads(row[0]) for row in w.sql("SELECT json FROM audit_line ORDER BY id")]
    return [(line["act"], line["thing"], line["count"]) for line in found
            if line.get("door") == "delivery"]


def check_customer(w, number):
    phone = DefendantPhone(w.desk, w.courts.pages_port, w.people[0])
    route = f"loans/{until(lambda: phone.ask('home')['loans'])[0]['id']}/data"
    check("deliveries reveal no suit before its service", phone.ask(route)["deliveries"] == [])
    report_case_event(w.courts.case_port, number, "送达", who=w.text["defendants"][0]["name"],
                      result="已签收")
    [told] = until(lambda: phone.ask(route)["deliveries"])
    check("afterwards the borrower reads who has his records",
          told["on"] == w.day(0) and "人民法院" in told["text"], told)
    check("each ZIP is audited once as a disclosure", audited(w) == [
        ("evidence.disclose", w.suit, len(d.entries)) for d in Gateway.deliveries], audited(w))


def check_calendar(w, number):
    report_case_event(w.courts.case_port, number, "开庭", hearing=f"{w.day(9)} 14:30",
                      room="第3法庭")
    until(lambda: "hearing" in w.docket())
    for what, n in (("after seven days", 8), ("on the hearing's day", 9)):
        new = w.delivered(lambda n=n: w.go_to_day(n))[-1]
        check(f"a tally is delivered {what}", new.answer["as_of"] == w.day(n)
              and {e["kind"] for e in new.entries} == {"loan.tally"}, new.entries)
    until(lambda: w.shown()["records"]["as_of"] == w.day(9))


def check_restored_court(w):
    w.put_back("court", w.courts.place / "platform")
    w.courts.start("court")
    new = w.delivered(lambda: w.repay("300.00"),
                      lambda new: new and new[-1].answer["result"] == "whole")
    check("the bank continues from the restored court's answer", new[0].answer["result"] == "gap"
          and new[1].numbers[0] == new[0].held(w.head) + 1,
          [(d.numbers, d.answer) for d in new])
    check("each ZIP keeps to the court's limit", len(new) > 2
          and max(d.size for d in new) <= Gateway.file_bytes, [d.size for d in new])
    Gateway.file_bytes = 0


def check_refusals(w):
    Gateway.refusal = 400
    w.repay("400.00")
    until(lambda: Gateway.refused >= 2)
    check("a refusal is retried and shown, at first without an alarm",
          "证书无效" in w.shown()["delivery"]["fault"]
          and "filing_stuck" not in w.chain.alarm_codes())
    w.go_to_day(11)
    w.chain.has_alarm("filing_stuck")
    Gateway.refusal = 0
    new = w.delivered(lambda: w.go_to_day(12))
    kinds = [e["kind"] for d in new for e in d.entries]
    check("the retries have not filled the chain with tallies",
          new[-1].answer["result"] == "whole" and kinds.count("loan.tally") <= 3, kinds)
    w.chain.has_no_alarm("filing_stuck")


def check_damage(w):
    damage = "UPDATE record SET number = ? WHERE number = ?"
    Gateway.refusal = 400
    number = w.repay("350.00")
    w.sql(damage, "DAMAGED", number)
    Gateway.refusal = 0
    w.delivered(lambda: w.repay("360.00"), lambda new: any(
        e["fields"].get("interest") == "360.00" for d in new for e in d.entries))
    w.wait_for_rest()
    new = w.delivered(lambda: w.repay("370.00"))[0]
    check("a damaged record neither holds up later ones nor has them sent again",
          new.answer["result"] == "gap" and len(new.entries) == 2, (new.numbers, new.answer))
    w.wait_for_rest()
    w.sql(damage, number, "DAMAGED")
    check("staff are told of it", "已损坏" in w.shown()["delivery"]["fault"])
    new = w.delivered(lambda: w.repay("380.00"))
    check("the repaired record is delivered", new[-1].answer["result"] == "whole"
          and "fault" not in w.shown()["delivery"], new[-1].answer)


def restart_bank(w):
    w.chain.start("bank")
    w.chain.wait_ready()
    until(lambda: w.chain.status()["clock_is_trusted"])


def restore_bank(w):
    w.put_back("bank", w.desk.config.parent)
    restart_bank(w)
    until(lambda: w.chain.status()["comeback"])
    assert run("restore", "--old-is-off", w.desk.config.parent).returncode == 0
    until(lambda: run("import", "--socket", w.chain.socket, "--by", "feng", "--unnoted"),
          lambda done: done.returncode == 0)


def check_setting_and_restored_bank(w):
    w.wait_for_rest()
    w.copy("bank", w.desk.config.parent)
    append_lines(w.desk.config, "deliver_records: false")
    restart_bank(w)
    check("the setting turns the deliveries off", w.stays_quiet(lambda: w.repay("500.00")))
    restore_bank(w)
    held = Gateway.deliveries[-1].held(w.head)
    [new] = w.delivered(lambda: w.repay("500.00"))
    check("a restored bank continues where the court stands", new.answer["result"] == "whole"
          and new.numbers == [held + 1, held + 2], (held, new.numbers, new.answer))
    w.copy("bank", w.desk.config.parent)
    restart_bank(w)
    w.delivered(lambda: w.repay("510.00"))
    restore_bank(w)
    [new] = w.delivered(lambda: w.repay("520.00"))
    check("a restore that has lost delivered records does not stop or hide anything",
          new.answer["result"] == "contradicted" and "fault" not in w.shown()["delivery"],
          new.answer)


def check_end(w, number):
    Gateway.refusal = 409
    w.repay("550.00")
    until(lambda: w.shown()["delivery"].keys() == {"delivered_at"})
    Gateway.refusal = 0
    check("after a 409 the deliveries wait for news from the court", w.delivered(
        lambda: report_case_event(w.courts.case_port, number, "举证期限", until=w.day(30))))
    report_case_event(w.courts.case_port, number, "裁判", kind="民事判决书", days=10)
    until(lambda: "decision" in w.docket())
    check("the judgment ends the deliveries", w.stays_quiet(lambda: w.repay("600.00"))
          and "next_at" not in w.shown()["delivery"] and "fault" not in w.shown()["delivery"])


def main():
    with Consortium() as chain:
        w = DeliverySetup(chain)
        last = check_first_delivery(w)
        number = sign_in_officer(w.desk, w.courts).ask(f"suits/{w.suit}")["filed"]["case_number"]
        check_repayment(w, last)
        check_customer(w, number)
        w.copy("court", w.courts.place / "platform")
        w.courts.start("court")
        Gateway.file_bytes = 4000  # One certificate fits, but two do not.
        check_calendar(w, number)
        check_restored_court(w)
        check_refusals(w)
        check_damage(w)
        check_setting_and_restored_bank(w)
        check_end(w, number)
    check.finish()


if __name__ == "__main__":
    main()
