#!/usr/bin/env python3
"""An invented shop owner's year on the phone. He keeps a payment slip in March, stops paying, is
sued in October and hands the slip in. web/tests/year/borrower.js plays his part in Chromium;
this script sets the clocks, and plays staff, guarantor and the server of the bank's app."""
import base64
import hashlib
import json
import os
import subprocess
from datetime import date, datetime, time

from PIL import Image
from support.bank.case_commands import run_with_stdin
from support.bank.mock_app_server import AppMessageHandler, start_mock_app_server
from support.browser import node_for_browser
from support.case_system_events import report_case_event
from support.consortium import ROOT, Checks, Consortium, free_ports
from support.court.docket_form import enter_step
from support.defendant_portal import DefendantClient, DefendantPortal
from support.documents.upload_samples import BROKEN, all_upload_samples
from support.loans.scripted_loan import PASSWORD, CourtStaffClient, ScriptedLoan, StaffClient
from support.page_client import PageClient
from support.waiting import until
from support.year.simulation import YearSimulation, append_lines

from loan_life import pay

MARCH, MAY = date(2026, 3, 19), date(2026, 5, 27)
OCTOBER, LATER = date(2026, 10, 12), date(2026, 10, 26)
SHOP, GUARANTOR = 4, 5  # places in the suit, after the bank and its two agents
MARK = b"words that only the slip has"
OWN_CLOCK = dict(os.environ)
check = Checks()


def told():
    return [json.loads(body)["type"] for _, body in AppMessageHandler.requests[1:]]


def is_signed(story, headers, body):
    """OpenSSL verifies the signature over the base that docs/api/app.md describes."""
    digest = base64.b64encode(hashlib.new("sm3", body).digest()).decode()
    parts = {"@method": "POST", "@target-uri": "https://app.example/customer-messages",
             "content-digest": f"sm3=:{digest}:",
             **{n: headers[n] for n in ("content-type", "webhook-id", "webhook-timestamp")},
             "@signature-params": headers["signature-input"].removeprefix("sig=")}
    raw, der = base64.b64decode(headers["signature"][5:-1]), b""
    for number in (int.from_bytes(half, "big") for half in (raw[:32], raw[32:])):
        size = number.bit_length() // 8 + 1
        der += bytes([2, size]) + number.to_bytes(size, "big")
    (story.folder / "signature").write_bytes(bytes([0x30, len(der)]) + der)
    return subprocess.run(
        ["openssl", "dgst", "-sm3", "-prverify", story.world.bank.with_name("http.pem"), "-sigopt",
         "distid:1234567812345678", "-signature", story.folder / "signature"], check=False,
        input="\n".join(f'"{n}": {v}' for n, v in parts.items()).encode(),
        capture_output=True).returncode == 0


class Story:
    def __init__(self, chain):
        self.chain, self.folder, self.desk_port = chain, chain.folder, free_ports(1)
        self.played = ScriptedLoan(3, date(2025, 9, 10), 12, {"mode": "joint", "months": 36})
        self.played.lacks_facts = False
        self.loan, self.note = self.played.loan, self.played.note
        self.numbers = {SHOP: self.loan.party.person.id_number,
                        GUARANTOR: self.loan.guarantor.id_number}
        self.world, self.party = YearSimulation(chain, [self.played]), DefendantPortal(chain)
        start_mock_app_server(self.world.bank)
        append_lines(self.world.high / "platform.yaml", f"pages_port: {self.desk_port}")
        self.slip = self.folder / "slip.jpg"
        Image.effect_noise((1200, 900), 60).save(self.slip, comment=MARK)
        assert MARK in self.slip.read_bytes()

    def phone(self, place):
        phone = PageClient(self.world.port, "phone")
        phone.start_session(id_number=self.numbers[place], password=PASSWORD)
        return phone

    def play(self, scene, **facts):
        node = node_for_browser()
        facts |= {"scene": scene, "number": self.numbers[SHOP], "password": PASSWORD}
        done = subprocess.run(
            [node, ROOT / "web/tests/year/borrower.js"], check=False,
            env={**OWN_CLOCK, "BANK": f"http://127.0.0.1:{self.world.port}",
                 "FOLDER": str(self.folder), "STORY": json.dumps(facts)})
        assert done.returncode == 0, self.chain.log("bank")

    def code(self, place):
        return self.clerk.ask(f"{self.case}/defendants/{place}", {"act": "hand_out"})["code"]


def get(client, path):
    status, body = client.call("GET", path)
    assert status == 200, (path, body)
    return body


def closed_to(visitor):
    return {one["name"] for one in get(visitor, "suit")["served"]["evidence"] if one["is_private"]}


def keep_in_march(s):
    for due, _ in s.note.schedule:
        if due < MARCH:
            s.played.pay(due, sum(s.note.due(due)))
    s.world.restart_on_day(MARCH)
    s.world.submit_nightly_batch([s.played], MARCH)
    for number in s.numbers.values():
        run_with_stdin(f"{number}\n{PASSWORD}", "account", "add", "--config", s.world.bank,
                       "--role", "borrower", "--by", "test")
    owner, guarantor = s.phone(SHOP), s.phone(GUARANTOR)
    s.id = until(lambda: get(owner, "home")["loans"])[0]["id"]
    path = f"loans/{s.id}"
    until(lambda: get(owner, f"{path}/kept").get("sealing"))
    s.play("march", due=sum(s.note.due(date(2026, 3, 21))))

    record = f"{path}/records/{get(owner, f'{path}/kept')['kept'][0]['record']}"
    sealed = get(owner, f"{record}/files/1")
    check("the bank has only the sealed file",
          sealed.startswith(b"guzheng/sealed/v1\n") and MARK not in sealed)

    def send(content):
        return owner.call("POST", f"{path}/kept", None, {"file/1": ("file", content)})[0]
    check("an unsealed or empty file is refused", send(s.slip.read_bytes()) == send(b"") == 400)
    check("a repeat is recorded once",
          send(sealed) == 200 and len(get(owner, f"{path}/kept")["kept"]) == 1)
    check("the bank cannot tell a damaged file", send(sealed[:-1]) == 200)
    until(lambda: get(owner, f"{path}/kept")["kept"][1]["is_published"])
    own, his = ({r["id"]: r["kind"] for r in get(phone, f"{path}/records")["records"]}
                for phone in (owner, guarantor))
    check("the guarantor shares only the loan's own records", {own[i] for i in own if i in his} ==
          {"loan.contract", "loan.drawdown", "loan.repayment_plan", "loan.repayment"})
    check("he cannot fetch the others", not get(guarantor, f"{path}/kept")["kept"] and all(
        guarantor.call("GET", f"{path}/records/{i}/{part}")[0] == 404
        for i in own.keys() - his.keys() for part in ("certificate", "files/1")))
    check("the app hears of the instalment, at the second attempt under the same ID",
          until(told) == ["instalment.due"]
          and len({headers["webhook-id"] for headers, _ in AppMessageHandler.requests}) == 1)
    s.sealed = sealed


def fall_behind_in_may(s):
    s.world.restart_on_day(MAY)
    owner = s.phone(SHOP)

    def check_sum(what):
        owed = get(owner, f"loans/{s.id}")["owed"]["today"]
        books = sum(s.note.due(MAY))
        check(what, abs(int(owed["total"].replace(".", "")) - books) < 5, (owed, books))
    check_sum("today's sum is what is overdue in the generator's books, not the whole loan")
    pay(s.played.rng, s.loan, s.played.diary, s.played.note_number, s.note,
        datetime.combine(MAY, time(8)), 500_000)
    s.world.submit_nightly_batch([s.played], MAY)
    check_sum("a payment of this morning lowers it")


def sue_in_october(s):
    s.world.restart_on_day(OCTOBER)
    s.officer, s.reviewer = (StaffClient(s.world.port, s.world.bank, role, role)
                             for role in ("officer", "reviewer"))
    for person in (s.officer, s.reviewer):
        person.sign_in()
    owner, path = s.phone(SHOP), f"loans/{s.id}"
    s.officer.ask(f"suits/{s.id}/events", {
        "act": "attach", "form": "evidence", "kind": "营业执照或身份证", "called": "照片",
        "about": s.loan.guarantor.name, "proves": f"{s.loan.guarantor.name}是谁",
        "on": str(OCTOBER)}, "file/1")
    [draft] = s.officer.ask("drafts", {"loans": [s.id]})["drafts"]
    assert draft["outcome"] == "drafted", draft
    s.suit, s.case = f"suits/{draft['reference']}", f"cases/ccb.sd/{draft['reference']}"
    # What he keeps now must not outdate the bank's draft.
    owner.call("POST", f"{path}/kept", None, {"file/1": ("file", s.sealed[:-2])})
    until(lambda: get(owner, f"{path}/kept")["kept"][2]["is_published"])
    record = get(owner, f"{path}/kept")["kept"][0]["record"]
    answers = [s.officer.send(f"{path}/records/{record}"),
               s.reviewer.send(f"{path}/package", {"records": record})]
    check("staff pages and exports cope with a sealed record",
          all(status == 200 for status, _ in answers), answers)
    s.reviewer.ask(f"{s.suit}/review", {"act": "approve", "version": 1, "confirm": True})
    reference = s.officer.ask(s.suit)["reference"]
    assert s.officer.ask("filings/site", {"references": [reference]})["filed"]
    until(lambda: (s.officer.ask(s.suit).get("filed") or {}).get("stage") == "review")
    rules = json.loads((ROOT / "data/court/policy-1.json").read_bytes())
    name = s.officer.ask(s.suit)["suit"]["court"]
    court = next(row["code"] for row in rules["courts"] if row["name"] == name)
    s.clerk, s.judge = (CourtStaffClient(s.desk_port, s.world.high / "platform.yaml", role, role,
                                         court) for role in ("clerk", "judge"))
    for person in (s.clerk, s.judge):
        person.sign_in()
    accepted = run_with_stdin(PASSWORD, "court", "accept", draft["reference"], "--user", "clerk",
                              "--socket", s.world.high / "court.sock")
    assert accepted.returncode == 0, accepted.stderr
    s.case_number = until(lambda: s.officer.ask(s.suit)["filed"].get("case_number"))
    shown = json.dumps([get(owner, p) for p in ("home", path, f"{path}/records")])
    check("before service nothing tells of the suit", told() == ["instalment.due"]
          and '"case.' not in shown and '"suit"' not in shown and '"reference"' not in shown)
    enter_step(s.clerk, s.case, {"code": "served", "on": str(OCTOBER), "party": SHOP})
    until(lambda: "suit.served" in told())


def hand_in(s):
    code, owner = s.code(SHOP), DefendantClient(s.party.port)
    number = s.loan.party.enterprise.credit_code
    owner.start_session(case_number=s.case_number, number=number, code=code)
    s.kept = until(lambda: get(owner, "kept")["kept"], lambda kept: len(kept) == 3)
    check("he opens his own identity papers, but not the guarantor's, whatever they are called",
          closed_to(owner) >= {"照片"} and "经营者身份证件" not in closed_to(owner))
    check("the bundle of authorisations begins with his own, but holds the guarantor's too",
          "服务协议及授权书" in closed_to(owner))
    check("the judge sees nothing of what is only kept",
          "收据" not in json.dumps(s.judge.ask(f"{s.case}/contest"), ensure_ascii=False))
    status, said = owner.submit("hand_in", kept=s.kept[1]["id"], name="收据", text="还过钱")
    check("a damaged file is refused with advice", status == 409 and "原件" in said["detail"], said)
    s.play("october", due=sum(s.note.due(OCTOBER)), code=code, shop=number)
    contest = json.dumps(s.judge.ask(f"{s.case}/contest"))
    check("the judge reads that it is unchanged since March",
          '"is_kept": true' in contest and f'"fixed": "{MARCH}"' in contest, contest)
    s.clerk.ask(f"{s.case}/defendants/{SHOP}", {"act": "forward", "paper": 1})
    files = {f["sm3"] for entry in s.clerk.ask(s.case)["docket"] for f in entry.get("files", [])}
    check("the bank gets the opened file with its March certificate", files >= {
        hashlib.new("sm3", path.read_bytes()).hexdigest()
        for path in (s.slip, s.folder / "october.gzcert")})
    (s.folder / "evidence.sealed").write_bytes(s.sealed)
    reports = [s.chain.verify(s.folder / f"{month}.gzcert", s.folder / "evidence.sealed")
               for month in ("march", "october")]
    check("both certificates prove the same record of March", all(
        status == 0 and report["entry"] == reports[0][1]["entry"]
        and report["entry"]["recorded_at"].startswith(str(MARCH)) for status, report in reports))
    enter_step(s.clerk, s.case,
               {"code": "hearing", "on": "2026-10-29", "time": "09:00", "room": "第一法庭"})


def remind_later(s):
    s.world.restart_on_day(LATER)
    until(lambda: {"answer.due", "hearing.soon"} <= set(told()))
    messages = [json.loads(body)["data"] for _, body in AppMessageHandler.requests]
    check("each message is sent once, and none to the guarantor, who is not served",
          len(told()) == 4 and len({m["customer"] for m in messages}) == 1, told())
    check("they are signed", all(is_signed(s, *request) for request in AppMessageHandler.requests))
    check("they have no names, numbers or sums",
          not any(secret in str(messages) for secret in s.played.personal_data() if secret),
          messages)


def refuse_files_that_do_not_open(s):
    """The phone gives the sentences that tests/court/test_file_opens.py expects of the court."""
    files = all_upload_samples(s.folder)
    for name, _, content in files:
        (s.folder / name).write_bytes(content)
    s.play("files", loan=s.id, guarantor=s.numbers[GUARANTOR], samples=[f[:2] for f in files])
    status, said = s.phone(SHOP).call(
        "POST", "compensations", {"act": "claim", "loss": "50", "reason": "多收了罚息"},
        {"file/1": ("file", (s.folder / "half a PNG").read_bytes())})
    check("a claim's attachment is checked", (status, said.get("detail")) == (400, BROKEN), said)
    s.clerk.sign_in()
    owner = DefendantClient(s.party.port)
    owner.start_session(case_number=s.case_number, number=s.loan.party.enterprise.credit_code,
                        code=s.code(SHOP))
    kept = until(lambda: get(owner, "kept")["kept"][3:])[0]["id"]
    status, said = owner.submit("hand_in", kept=kept, name="账单", text="还过钱")
    check("a cut-off file that was kept unchecked gets no receipt",
          status == 400 and BROKEN in said["detail"] and "原件" in said["detail"], said)


def serve_guarantor_ahead(s):
    s.clerk.sign_in()
    report_case_event(s.world.case_port, s.case_number, "送达", "2026-11-03",
                      who=s.loan.guarantor.name)
    phone = s.phone(GUARANTOR)
    standing = until(lambda: get(phone, "home")["suits"])[0]["standing"]
    check("a service that is dated in the future is marked, and counts from today",
          (standing["served_on"], standing["served_ahead"]) == (str(LATER), "2026-11-03"), standing)
    check("that does not touch the owner's",
          get(s.phone(SHOP), "home")["suits"][0]["standing"]["served_ahead"] is None)
    visitor = DefendantClient(s.party.port)
    visitor.start_session(case_number=s.case_number, number=s.numbers[GUARANTOR],
                          code=s.code(GUARANTOR))
    closed = closed_to(visitor)
    check("he opens that photograph, but not the owner's card or identity check",
          "照片" not in closed and closed >= {"经营者身份证件", "签约身份核验记录"}, closed)
    check("nor the owner's authorisations", "服务协议及授权书" in closed, closed)
    at_court = get(visitor, "suit")["served"]["evidence"]
    opened = [phone.call("GET", f"{s.suit}/evidence/{one['number']}/certificate")[0] != 403
              for one in at_court]
    check("his phone withholds the same exhibits",
          opened == [not one["is_private"] for one in at_court], (opened, at_court))
    kept = s.kept[0]["id"]
    check("at the court, too, the owner's files are not the guarantor's",
          get(visitor, "kept")["kept"] == [] and visitor.get(f"kept/{kept}/certificate")[0] == 404
          and visitor.submit("hand_in", kept=kept, name="收据", text="还过钱")[0] == 404)


def settle_and_judge(s):
    events = f"settlements/{s.id}/events"
    for person in (s.officer, s.reviewer):
        person.sign_in()
    s.officer.ask(events, {"act": "propose", "number": 0, "parts": "6", "from": "2026-10-28"})
    check("he is told of an offer", until(lambda: "settlement.offered" in told()))
    for person in (s.reviewer, s.phone(SHOP)):
        assert person.call("POST", events, {"act": "agree", "number": 1})[0] == 200
    check("and of the plan's instalment", until(lambda: told().count("instalment.due") == 2))
    report_case_event(s.world.case_port, s.case_number, "裁判", "2026-10-13", result="判决")
    report_case_event(s.world.case_port, s.case_number, "裁判送达", "2026-10-13",
                      who=s.loan.party.name)
    check("and of his last day to appeal", until(lambda: "appeal.due" in told()))


def complain_and_ask(s):
    owner, handler = s.phone(SHOP), StaffClient(s.world.port, s.world.bank, "protection",
                                                "protection")
    handler.sign_in()
    for path, body in (("grievances", {"act": "receive", "reason": "现金没有入账"}),
                       ("compensations", {"act": "claim", "loss": "50", "reason": "多收了罚息"}),
                       (f"loans/{s.id}/consents",
                        {"act": "ask", "what": "explain", "text": "用途"})):
        assert owner.call("POST", path, body)[0] == 200
    [request] = [one for group in handler.ask("consents")["groups"] for one in group["items"]]
    handler.ask(f"consents/{request['key']}/events", {"outcome": "done", "ground": "用于贷后管理"})
    check("he is told about his complaint, his claim and the answer to his request", until(
        lambda: {"grievance.changed", "compensation.changed", "request.answered"} <= set(told())))


with Consortium() as consortium:
    story = Story(consortium)
    for scene in (keep_in_march, fall_behind_in_may, sue_in_october, hand_in, remind_later,
                  refuse_files_that_do_not_open, serve_guarantor_ahead, settle_and_judge,
                  complain_and_ask):
        scene(story)
check.finish()
