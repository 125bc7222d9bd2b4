"""A registered suit whose defendants can enter the court's page. All people are invented."""
import json
from datetime import datetime, timedelta, timezone

from support.consortium import free_ports
from support.court.court_client import (
    COURT, PDF, ROOT, SLOTS, build_filing, evidence_item, filing_document, filing_party,
    record_contract)
from support.court.court_commands import CourtCommands, filing_status
from support.court.court_restore import CourtPageClient
from support.court.docket_form import send_step
from support.defendant_portal import DefendantClient, DefendantPortal
from support.recovery.backups import make_backup_key
from support.waiting import settle

SHOP, KEEPER = "92379999MA00000026", "379999198501010012"
GUARANTOR, LAWYER = "37999919800101001X", "379999198704120115"
PARTICIPANTS = [filing_party("plaintiff", "91379999MA00000016", name="示例银行"),
                filing_party("defendant", SHOP, name="恒润五金店",
                             elements={"representative": "宋海涛"}),
                filing_party("defendant", GUARANTOR.lower(), name="罗春燕", type="person")]
ELEMENTS = {"borrower": "恒润五金店", "guarantor": "罗春燕", "principal": "500000.00",
            "principal.2": "1.00", "penalty_interest": "30977.61", "interest_until": "2026-06-30"}
COMPLAINT, CARD, PRESERVATION = (PDF + word for word in (b"%complaint", b"%card", b"%freeze"))


def date_in_days(ahead):
    return str(datetime.now(timezone(timedelta(hours=8))).date() + timedelta(ahead))


class RegisteredSuit:
    """A registered suit against a shop (participant 2) and its guarantor (participant 3)."""

    def __init__(self, chain, participants=PARTICIPANTS, elements=ELEMENTS):
        self.chain, self.page, self.desk_port = chain, DefendantPortal(chain), free_ports(1)
        rules = json.loads((ROOT / "data/court/policy-1.json").read_bytes())
        (chain.place / "rules").mkdir()
        (chain.place / "rules/1.json").write_text(json.dumps({**rules, "sandbox": True}), "utf-8")
        with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"policies: rules\npages_port: {self.desk_port}\n"
                         f"backup_keys: ['{make_backup_key(chain, 'safe')}']\n")
        chain.start_all()
        self.filer = chain.start_platform()
        self.commands = CourtCommands(chain)
        self.commands.add_account("second", COURT, "clerk")
        self.certificate, self.contract = record_contract(chain)
        for content in (self.certificate, self.contract, COMPLAINT, CARD, PRESERVATION):
            self.filer.put(content)
        self.line = build_filing(
            "S", batch="sandbox:accept", participants=participants, elements=elements,
            documents=[filing_document("complaint", COMPLAINT),
                       *(filing_document(s, PDF) for s in SLOTS[1:]),
                       filing_document("preservation_request", PRESERVATION)],
            evidence=[evidence_item(1, self.contract, self.certificate),
                      {**evidence_item(3, CARD), "name": "居民身份证",
                       "proves": "罗春燕的主体身份"}])
        self.filer.post(self.line)
        settle()
        self.number = filing_status(self.filer, "S")["case_number"]
        self.staff = {}

    def post_as_staff(self, user, path, body, scan):
        if user not in self.staff:
            self.staff[user] = CourtPageClient(self.desk_port, user)
        if path == "docket":
            return send_step(self.staff[user], "cases/ccb.sd/S", body, scan)
        if path == "mediation":
            form = self.staff[user].call("GET", "cases/ccb.sd/S/mediation")[1]
            body = {"version": form["version"], **body}
        return self.staff[user].call("POST", f"cases/ccb.sd/S/{path}", body,
                                     scan and {"paper/1": ("scan.pdf", scan)})

    def post_defendant_action(self, user, participant_no, act, scan=None, **members):
        return self.post_as_staff(user, f"defendants/{participant_no}", {"act": act, **members},
                                  scan)

    def add_docket_entry(self, user, code, scan=None, **members):
        answer = self.post_as_staff(user, "docket",
                                    {"code": code, "on": date_in_days(0), **members}, scan)
        assert answer[0] == 200, answer

    def sign_in_shopkeeper(self):
        """Returns a client of the defendants' page, signed in as the shopkeeper."""
        return self.page.sign_in_defendant(self.number, KEEPER, [SHOP])

    def try_defendant_sign_in(self, **credentials):
        return DefendantClient(self.page.port).sign_in(**credentials)
