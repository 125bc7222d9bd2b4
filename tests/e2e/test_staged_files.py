#!/usr/bin/env python3
"""No file is stored while the database's writer is held. A gateway holds each PUT to the object
store until another write to the same database has succeeded. All people are invented."""
import base64
import json
import re
from itertools import count

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, free_ports
from support.court.court_client import (
    PDF, ROOT, SLOTS, CourtPlatform, build_filing, evidence_item, filing_document, filing_party,
    record_contract)
from support.court.court_commands import CourtCommands
from support.court.court_commands import RULING, filing_status
from support.court.court_restore import CourtPageClient
from support.court.docket_form import enter_step
from support.defendant_portal import PHOTO, DefendantPortal
from support.evidence_client import Api
from support.loans.scripted_loan import StaffClient
from support.object_stores import FaultyS3Proxy, MotoStore, set_rows
from support.suits.defendant_phone_checks import DefendantPhone
from support.waiting import until
from support.year.simulation import append_lines

from add_borrowers import parties
from agreements import PERSONAL_CREDIT

DEFENDANT = "37999919800101001X"
LARGE = PHOTO + bytes(2 << 20)  # Its header and its segments are two objects.
# A well-formed SM2 ciphertext, whose point is the curve's generator.
BOX = bytes.fromhex(
    "3079 0220 32C4AE2C1F1981195F9904466A39C9948FE30BBFF2660BE1715A4589334C74C7"
    "022100 BC3736A2F4F6779C59BDCEE36B692153D0A9877CC62A474002DF32E52139F0A0"
    f"0420 {'00' * 32} 0410 {'00' * 16}")
check = Checks()


class Held:
    """other_write() returns whether a write without a file has succeeded."""

    def __init__(self, gateway, other_write):
        self.gateway, self.other_write = gateway, other_write

    def run(self, send, other_write):
        """The answer of send(), and for each object that it stores that of other_write()."""
        writes = []

        def meddle(passage):
            if passage.command == "PUT" and re.search(r"/[0-9a-f]{32}", passage.path):
                writes.append(False)
                writes[-1] = other_write()
        self.gateway.meddle = meddle
        try:
            return send(), writes
        finally:
            self.gateway.stop_failures()

    def stores(self, what, send):
        answer, writes = self.run(send, self.other_write)
        check(f"others write while {what} is stored",
              answer[0] == 200 and writes and all(writes), (answer, writes))
        return answer[1]

    def stores_nothing(self, what, send, code):
        answer, writes = self.run(send, lambda: True)
        check(f"{what} stores nothing", answer[0] == code and not writes, (answer, writes))


def check_customers(chain, gateway, desk, port):
    officer, protection, chief = (StaffClient(port, desk.config, role, role)
                                  for role in ("officer", "protection", "chief"))
    for person in (officer, protection, chief):
        person.sign_in()
    row, numbers = next(parties(chain.folder / "overdue")), count()
    phone, today = DefendantPhone(desk, port, row["证件号码"]), officer.ask("session")["today"]
    loan = until(lambda: phone.ask("home")["loans"])[0]["id"]

    def push():
        return Api(chain).post({
            "event_number": f"E{next(numbers)}", "source": "core", "kind": "loan.repayment",
            "matter": "other", "fields": {
                "contract_no": "other", "note_no": "1", "occurred_at": f"{today} 00:00:00",
                "principal": "1.00", "interest": "0.00", "penalty": "0.00"}})[0] < 300
    held = Held(gateway, push)

    def send(path, content, **body):
        return lambda: phone.call("POST", path, body, {"file/1": ("file", content)})
    number = held.stores("a complaint's attachment",
                         send("grievances", LARGE, act="receive", reason="重复扣款"))["number"]
    held.stores("a compensation's attachment",
                send("compensations", PDF, act="claim", reason="重复扣款", loss="10.00"))
    held.stores("the attachment of the first complaint without a loan", lambda: officer.call(
        "POST", "grievances", {"act": "receive", "channel": "letter", "reason": "排队太久",
                               "contact": "15400000001"}, {"file/1": ("file", PDF)}))
    held.stores_nothing("a refused complaint",
                        send("grievances", LARGE, act="receive", reason="重复扣款"), 409)
    case = f"grievances/{number}"
    check("the attachment opens", protection.call("GET", f"{case}/files/1") == (200, LARGE))
    for content in (PDF, PDF, PHOTO):
        held.stores("an addition", send(f"{case}/events", content, act="add", reason="回单"))
    check("an addition that is sent again is recorded once, unless its file differs",
          [protection.call("GET", f"{case}/files/{step}")[1] for step in (2, 3)] == [PDF, PHOTO])
    before = len(gateway.requests)
    answer, _ = held.run(send(f"{case}/events", LARGE, act="add", reason="又一张回单"),
                         lambda: phone.call("POST", f"{case}/events",
                                            {"act": "withdraw", "reason": "已退回"}))
    sent = {path.split("/", 2)[2] for verb, path, _ in gateway.requests[before:] if verb == "PUT"}
    check("a step that is refused after its file was stored leaves no object",
          answer[0] == 409 and sent and until(lambda: not sent & gateway.store.blobs()), answer)

    key_id = until(lambda: phone.ask(f"loans/{loan}/kept").get("sealing"))["key"].split("+")[1]
    head = f"guzheng/sealed/v1\n{key_id}\n{base64.b64encode(BOX).decode()}\n"
    held.stores("kept evidence", send(f"loans/{loan}/kept", head.encode() + bytes(64)))

    protection.ask("agreements/0/events", {"act": "write", "agreement": "personal_credit",
                                           "from": today, **PERSONAL_CREDIT.text})
    draft = chief.ask("agreements")["groups"][0]["items"][0]
    chief.ask(f"agreements/{draft['key']}/events", {"act": "publish", **draft["acts"][0]["with"]})
    path, consent = f"loans/{loan}/consents", {"agreement": "personal_credit"}
    phone.ask(path, {**consent, "act": "show", "version": PERSONAL_CREDIT.version,
                     "sm3": PERSONAL_CREDIT.digest})
    held.stores("an authorisation", lambda: phone.call(
        "POST", path, {**consent, "act": "give", "items": ["授信审批"]}))


def check_defendants(chain, gateway, page, port):
    filer, (certificate, contract) = chain.filing_client(), record_contract(chain)
    CourtCommands(chain)
    for content in (certificate, contract, PDF):
        filer.put(content)
    filer.post(build_filing(
        "S", batch="sandbox:accept", evidence=[evidence_item(1, contract, certificate)],
        participants=[filing_party("plaintiff", "91379999MA00000016", name="示例银行"),
                      filing_party("defendant", DEFENDANT, name="罗春燕", type="person")],
        documents=[filing_document(slot, PDF) for slot in SLOTS]))
    number = until(lambda: filing_status(filer, "S").get("case_number"))
    clerk, judge = CourtPageClient(port, "clerk"), CourtPageClient(port, "judge")
    held = Held(gateway, lambda: page.request_sign_in_ticket(number, DEFENDANT)[0] < 300)

    def enter(who, path, scan=None, **body):
        return lambda: who.call("POST", f"cases/ccb.sd/S/{path}", body,
                                scan and {"paper/1": ("scan.pdf", scan)})
    today = clerk.call("GET", "session")[1]["today"]
    enter_step(clerk, "cases/ccb.sd/S", {"code": "served", "party": 2})
    visitor = page.sign_in_defendant(number, DEFENDANT)

    def hand_in(name):
        return lambda: visitor.submit("hand_in", LARGE, name=name, text="还款")
    held.stores("a defendant's evidence", hand_in("截图"))
    held.stores_nothing("the same request again", hand_in("截图"), 200)
    held.stores_nothing("refused evidence", hand_in("另一张截图"), 409)
    held.stores("a printed paper", lambda: visitor.submit("propose", text="分期"))
    held.stores("the clerk's scan",
                enter(clerk, "defendants/2", PDF + b"%note", act="hand_in", name="收条", on=today))
    held.stores("a forwarded paper", enter(clerk, "defendants/2", act="forward", paper=2))
    held.stores("a judgment", enter(judge, "docket", RULING, code="decision", on=today,
                                    result="judgment", days=10))


def main():
    with MotoStore() as store, CourtPlatform() as chain:
        gateway, desk, page, port = FaultyS3Proxy(store), CaseCommands(chain), DefendantPortal(
            chain), free_ports(2)
        rules = json.loads((ROOT / "data/court/policy-1.json").read_bytes())
        (chain.place / "rules").mkdir()
        (chain.place / "rules/1.json").write_text(json.dumps({**rules, "sandbox": True}), "utf-8")
        keys = {use: (chain.place / f"{use}.vkey").read_text().strip()
                for use in ("http", "receipt")}
        append_lines(desk.config, f"pages_port: {port}", "court_base: https://court.example",
                     f"court_url: http://127.0.0.1:{chain.court_port}", "court_key: http.pem",
                     *(f"court_{use}_keys: ['{key}']" for use, key in keys.items()),
                     "court_read_every: 1s")
        append_lines(chain.place / "platform.yaml", "policies: rules", f"pages_port: {port + 1}")
        for config in (desk.config, chain.place / "platform.yaml"):
            set_rows(config, **gateway.rows)
        desk.set_up()
        chain.start_platform()
        check_customers(chain, gateway, desk, port)
        check_defendants(chain, gateway, page, port + 1)
    check.finish()


if __name__ == "__main__":
    main()
