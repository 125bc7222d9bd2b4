"""A bank that writes its own entries to the real log, so it can leave out, hide and replace
records, and a court that hears its suit about the example loan. All people are invented.

The loan is 300,000.00 at 4.35%, in default since 2026-07-02 and claimed through 2026-09-30.
"""
import base64
import hashlib
import io
import json
import os
import secrets
import time
import urllib.error
import urllib.request
import uuid
import zipfile
from dataclasses import dataclass
from datetime import date, datetime, timedelta, timezone
from itertools import pairwise

from support.clock import WITH_FAKETIME
from support.consortium import free_ports
from support.court.court_client import (
    COURT, PDF, ROOT, CourtPlatform, FilingClient, SigningKey, build_filing, evidence_item,
    filing_party, sm3)
from support.court.court_commands import CourtCommands, filing_status
from support.court.court_restore import CourtPageClient
from support.court.docket_form import enter_step
from support.defendant_portal import DefendantPortal
from support.waiting import until

BEIJING = timezone(timedelta(hours=8))
BANK, BORROWER = "ccb.sd", "379999198501010012"
TALLY, CORRECTION = "loan.tally", "evidence.correction"
COUNTED = {f"loan.{name}" for name in ("contract", "party", "drawdown", "repayment_plan",
                                       "repayment", "notice", "rate", "status")}
TALLY_DAYS = ["07-02", "07-09", "07-17", "07-24", "07-31", "08-07", "08-17", "08-24", "08-31",
              "09-07", "09-14", "09-21", "09-28"]
CONTRACT_PDF, SHEET_PDF = PDF + b"%contract", PDF + b"%calculation"


def base64url(content):
    return base64.urlsafe_b64encode(content).decode().rstrip("=")


def sha256(content):
    return hashlib.sha256(content).digest()


class FakeClock:
    """Fakes the clock of all programs started from now on, beginning at 09:00 of a given day in
    2026."""

    def __init__(self, folder, day):
        self.file = folder / "calendar"
        self.set_day(day)
        os.environ.update(LD_PRELOAD=WITH_FAKETIME,
                          FAKETIME_TIMESTAMP_FILE=str(self.file), FAKETIME_NO_CACHE="1",
                          FAKETIME_DONT_FAKE_MONOTONIC="1", FAKETIME_FORCE_MONOTONIC_FIX="0",
                          NO_FAKE_STAT="1", ASAN_OPTIONS="verify_asan_link_order=0")

    def set_day(self, day):
        self.ahead_s = int(datetime.fromisoformat(f"2026-{day}T09:00+08:00").timestamp()
                           - time.time())
        self.file.with_suffix(".new").write_text(f"{self.ahead_s:+}\n")
        self.file.with_suffix(".new").replace(self.file)

    def now(self):
        return datetime.fromtimestamp(time.time() + self.ahead_s, BEIJING)


class FakeClockFilingClient(FilingClient):
    def __init__(self, port, key, calendar):
        super().__init__(port, key)
        self.calendar = calendar

    def ask(self, method, target, body=b"", kind=None, **changes):
        created = int(self.calendar.now().timestamp())
        return super().ask(method, target, body, kind, **{"created": created, **changes})


def varint(n):
    return bytes([n & 0x7F | 0x80]) + varint(n >> 7) if n > 0x7F else bytes([n])


def protobuf_field(number, value):
    """Encodes one field of a Protocol Buffers message."""
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


@dataclass
class EvidenceEntry:
    id: str
    kind: str
    matter: str
    seq: int
    wire: bytes
    disclosures: dict
    corrects: EvidenceEntry | None
    # The entry's position in the evidence log, or -1 until the entry is published.
    index: int = -1

    @property
    def fingerprint(self):
        return sha256(self.wire)


class EvidenceLogWriter:
    """Submits entries straight to the evidence log, signed with the bank's Ed25519 submission
    key."""

    def __init__(self, chain, calendar):
        genesis = json.loads((chain.chain / "genesis.json").read_bytes())
        row = next(o for o in genesis["organisations"] if o["name"] == BANK)
        path = chain.chain / "bank/submission.pem"
        path.with_suffix(".pem.vkey").write_text(row["submission"], "utf-8")
        self.key, self.origin = SigningKey(path, BANK), genesis["origin"]
        self.url = f"http://127.0.0.1:{chain.base_port}"
        self.calendar, self.waiting, self.proofs = calendar, [], {}

    def ask(self, path, body=None):
        request = urllib.request.Request(self.url + path, body,
                                         {"Content-Type": "application/vnd.guzheng.submission"})
        try:
            with urllib.request.urlopen(request) as answer:
                return answer.status, answer.read()
        except urllib.error.HTTPError as refusal:
            return refusal.code, refusal.read()

    def submit(self, entries):
        seq = json.loads(self.ask(f"/submission/{BANK}/999999999")[1])["expected"]
        items = [protobuf_field(1, e.fingerprint)
                 + (protobuf_field(2, e.corrects.index) if e.corrects else b"") for e in entries]
        body = (protobuf_field(1, BANK.encode())
                + protobuf_field(2, bytes.fromhex(self.key.keyid.split("+")[1]))
                + protobuf_field(3, seq) + b"".join(protobuf_field(4, one) for one in items))
        signature = self.key.sign(f"guzheng/submission/v1\n{self.origin}\n".encode() + body)
        return self.ask("/submission", protobuf_field(1, body) + protobuf_field(2, signature))

    def publish(self):
        """Puts the waiting entries on the log, and waits until the courts have cosigned them."""
        while self.waiting:
            entries, self.waiting = self.waiting[:4096], self.waiting[4096:]
            answer = until(lambda entries=entries: self.submit(entries), lambda a: a[0] == 200)
            for index, entry in enumerate(entries, json.loads(answer[1])["index"]):
                entry.index = index
            until(lambda last=entries[-1]: self.ask(f"/checkpoint?covers={last.index}")[0] == 200)

    def inclusion_proof(self, index, checkpoint):
        note = self.ask(checkpoint)[1].decode()
        path = self.ask(f"/proof/inclusion?index={index}&size={note.splitlines()[1]}")[1].decode()
        return f"c2sp.org/tlog-proof@v1\nindex {index}\n{path}\n{note}"

    def certificate(self, entry, names=None, *, is_redated=False):
        """Builds an entry's certificate that discloses the named fields, by default all. With
        `is_redated`, it has the newest checkpoint instead of the first one that covers the
        entry."""
        if entry.index not in self.proofs:
            self.proofs[entry.index] = self.inclusion_proof(entry.index,
                                                            f"/checkpoint?covers={entry.index}")
        proof = self.inclusion_proof(entry.index,
                                     "/checkpoint") if is_redated else self.proofs[entry.index]
        shown = [d for name, d in entry.disclosures.items() if names is None or name in names]
        return json.dumps({"type": "guzheng/certificate/v1", "suite": "intl",
                           "entry": base64url(entry.wire), "disclosures": shown, "proof": proof,
                           "timestamps": []}).encode()

    def certificate_files(self, entries):
        """Returns {file name: certificate} for these entries, as an honest bank would deliver them
        to the court."""
        return {f"{e.matter}-{e.seq}.gzcert": self.certificate(
            e, None if e.kind in COUNTED | {TALLY, CORRECTION} else ()) for e in entries}


class LoanEntryChain:
    """One loan's chain of evidence entries. They are submitted when the log next publishes."""

    def __init__(self, log, contract_no):
        self.log, self.contract_no = log, contract_no
        self.handle, self.entries = base64url(secrets.token_bytes(16)), []

    def add(self, kind, fields=(), corrects=None):
        now = self.log.calendar.now()
        values = {"contract_no": self.contract_no, "occurred_at": now.isoformat(timespec="seconds"),
                  **dict(fields)}
        disclosures = {name: base64url(json.dumps([base64url(secrets.token_bytes(16)), name, value],
                                                  ensure_ascii=False).encode())
                       for name, value in values.items()}
        random = str(uuid.uuid4())
        entry = {"v": 1, "id": f"{random[:14]}7{random[15:]}", "org": BANK,
                 "kind": kind, "matter": self.handle, "seq": len(self.entries) + 1,
                 "recorded_at": now.isoformat(timespec="milliseconds"), "_sd_alg": "sha-256",
                 "_sd": sorted(base64url(sha256(d.encode())) for d in disclosures.values())}
        if self.entries:
            entry["prev"] = base64url(self.entries[-1].fingerprint)
        if corrects:
            entry["supersedes"] = corrects.id
        self.entries.append(EvidenceEntry(entry["id"], kind, self.handle, entry["seq"],
                                          json.dumps(entry).encode(), disclosures, corrects))
        self.log.waiting.append(self.entries[-1])
        return self.entries[-1]

    def add_tally(self, *related_loans):
        lines = [f"{m.handle} {len(m.entries)} {m.entries[-1].fingerprint.hex()}"
                 for m in related_loans]
        return self.add(TALLY, {"matters": "\n".join(lines)} if related_loans else {})

    def add_repayment(self, principal, interest="0.00", penalty="0.00", **more):
        return self.add("loan.repayment", {
            "note_no": f"JJ-{self.contract_no}", "principal": principal, "interest": interest,
            "penalty": penalty, "transaction_no": secrets.token_hex(8), **more})

    def fork(self, after):
        """Returns a copy of this loan's chain with only its first `after` entries, so that a test
        can continue the chain as if the later entries did not exist."""
        other = LoanEntryChain(self.log, self.contract_no)
        other.handle, other.entries = self.handle, self.entries[:after]
        return other


def original_file_metadata(name, content):
    return {"name": name, "media_type": "application/pdf", "size": len(content),
            "sm3": sm3(content), "sha256": sha256(content).hex()}


def example_loan(log, contract_no, note_no="", penalty_rate="6.525"):
    """Builds the example loan with its 20 entries before the default. Interest is paid monthly, and
    for the last time on 2026-03-21."""
    loan, note = LoanEntryChain(log, contract_no), {"note_no": note_no or f"JJ-{contract_no}"}
    lent = {"occurred_at": "2026-01-21T10:00:00+08:00"}
    terms = {**lent, "amount": "300000.00", "rate": "4.35", "term.end": "2026-07-01",
             "repayment_method": "按月付息，到期还本"}
    loan.add("loan.contract", {**terms, "term.start": "2026-01-21", "penalty_rate": penalty_rate,
                               "day_base": "360", "compound_rule": "计收", "rest_days": "不顺延",
                               "borrower.name": "宋海涛", "borrower.id_number": BORROWER,
                               "file/1": original_file_metadata("合同.pdf", CONTRACT_PDF)})
    loan.add("loan.party", {**lent, "name": "宋海涛", "role": "借款人", "id_number": BORROWER})
    loan.add("loan.drawdown", {**terms, **note})
    days = [*(date(2026, month, 21) for month in range(1, 7)), date(2026, 7, 1)]
    interest = [f"{36.25 * (end - start).days:.2f}" for start, end in pairwise(days)]
    for n, due in enumerate(days[1:], 1):
        loan.add("loan.repayment_plan", {
            **lent, **note, "instalment": str(n), "due_date": str(due), "interest": interest[n - 1],
            "principal": "300000.00" if due == days[-1] else "0.00"})
    for n in (1, 2):
        loan.add_repayment("0.00", interest[n - 1], occurred_at=f"{days[n]}T08:00:00+08:00")
    while len(loan.entries) < 20:
        loan.add("identity.check" if len(loan.entries) < 19 else "party.sealed", lent)
    return loan


def complaint_elements(loan, **changes):
    """The elements of a complaint about the example loan, from which a judgment can be drafted."""
    return {"borrower": "宋海涛", "contract_number": loan.contract_no, "lent_amount": "300000.00",
            "principal": "300000.00", "interest": "8778.04", "term_interest": "3697.50",
            "penalty_interest": "5002.50", "compound_interest": "78.04", "annual_rate": "4.35",
            "penalty_rate": "6.525", "interest_until": "2026-09-30", "interest_until_paid": "是",
            "overdue_from": "2026-07-02", "term_until": "2026-07-01", **changes}


def make_zip(files, method=zipfile.ZIP_DEFLATED):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", method) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


class DishonestBank(CourtPlatform):
    """Runs the evidence log, three witnesses and a court platform that registers every suit at
    once, for tests in which the bank hides or replaces records."""

    def __init__(self, day="07-01"):
        super().__init__("intl")
        self.calendar = FakeClock(self.folder, day)
        self.page, self.desk_port, self.staff = DefendantPortal(self), free_ports(1), {}
        rules = json.loads((ROOT / "data/court/policy-1.json").read_bytes())
        (self.place / "rules").mkdir()
        (self.place / "rules/1.json").write_text(json.dumps({**rules, "sandbox": True}), "utf-8")
        with open(self.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"policies: rules\npages_port: {self.desk_port}\n")

    def start_evidence_log(self):
        self.start_all()
        self.writer = EvidenceLogWriter(self, self.calendar)
        return self.writer

    def start_court(self):
        """Starts the courts' platform and adds the accounts `clerk`, `judge`, `auditor` and
        `stranger` (a judge of another court)."""
        self.plaintiff = self.start_platform()
        self.commands = CourtCommands(self)
        self.commands.add_account("stranger", "鲁9903", "judge")
        self.commands.add_account("auditor", "平台", "auditor")

    def filing_client(self, key_index=0):
        return FakeClockFilingClient(self.court_port, self.keys[key_index], self.calendar)

    def advance_to_day(self, day):
        """Publishes the pending entries and moves the clock to `day`. Staff then sign in again."""
        self.writer.publish()
        self.calendar.set_day(day)
        self.page.ahead_s, self.staff = self.calendar.ahead_s, {}

    def simulate_default_period(self, loans, repaying_loans, each_day=lambda day: None):
        """Simulates the loans' default until 1 October, with 15 more entries for each: 13 tallies,
        a demand letter on 10 July, and one entry on 10 August. That entry, number 28, repays
        50,000.00 for the loans in `repaying_loans`, and is a note for the others. `each_day` is
        called with each of these days."""
        for day in sorted([*TALLY_DAYS, "07-10", "08-10"]):
            self.advance_to_day(day)
            for loan in loans:
                if day == "07-10":
                    loan.add("loan.notice", {"notice_kind": "催收函", "delivery": "已签收"})
                elif day != "08-10":
                    loan.add_tally()
                elif loan in repaying_loans:
                    loan.add_repayment("44084.30", "3697.50", "2175.00", compound="43.20")
                else:
                    loan.add("evidence.note")
            each_day(day)
        self.advance_to_day("10-01")

    def file_suit(self, reference, loan, terms=None, **changes):
        """Files a suit for 308,778.04 yuan. It cites the loan's records that affect the claim, up
        to the demand letter of 10 July. The interest calculation sheet is recorded in a separate
        chain of entries, so that the loan's own sequence numbers do not change."""
        cited = [e for e in loan.entries[:23] if e.kind in COUNTED]
        sheet = LoanEntryChain(self.writer, loan.contract_no).add("case.exhibit", {
            "title": "利息计算表", "records": "、".join(e.id for e in cited),
            "records_n": str(len(cited)), **({"terms": terms} if terms else {}),
            "file/1": original_file_metadata("计算表.pdf", SHEET_PDF)})
        self.writer.publish()
        certificates = [self.writer.certificate(e) for e in (sheet, *cited)]
        for content in (PDF, CONTRACT_PDF, SHEET_PDF, *certificates):
            self.plaintiff.put(content)
        elements = {
            "borrower": "宋海涛", "contract_number": loan.contract_no, "lent_amount": "300000.00",
            "principal": "300000.00", "interest": "8778.04", "term_interest": "3697.50",
            "penalty_interest": "5002.50", "compound_interest": "78.04", "annual_rate": "4.35",
            "penalty_rate": "6.525", "interest_until": "2026-09-30", "overdue_from": "2026-07-02"}
        filing = build_filing(reference, **{
            "batch": "sandbox:accept", "amount": "308778.04", "elements": elements,
            "subject": [f"JJ-{loan.contract_no}"], "court": COURT,
            "participants": [filing_party("plaintiff", "91379999MA00000016", name="示例银行"),
                             filing_party("defendant", BORROWER, name="宋海涛", type="person")],
            "evidence": [evidence_item(1, CONTRACT_PDF, certificates[1]),
                         {**evidence_item(2, SHEET_PDF, certificates[0]), "name": "利息计算表",
                          "records": [sm3(c) for c in certificates[1:]]}], **changes})
        filed = self.post_filing(filing)
        assert filed[0].get("status"), filed

    def case_number(self, reference):
        return until(lambda: filing_status(self.plaintiff, reference).get("case_number"))

    def post_filing(self, filing):
        """Posts one filing. Retries while the platform distrusts its clock after a jump in time."""
        return until(lambda: self.plaintiff.post(filing), lambda answer: answer[0] != 503)

    def deliver_loan_records(self, reference, content, filer=None):
        """Posts a loan's records again, as the bank does, while the court's copy of the log is
        behind them. Returns (status, response body)."""
        return until(lambda: self.post_loan_records(reference, content, filer),
                     lambda answer: answer[0] != 503)

    def post_loan_records(self, reference, content, filer=None):
        """Posts a loan's records to the court once. `content` is a list of entries, {file name:
        bytes}, or a ZIP's bytes. Returns (status, response body)."""
        filer = filer or self.plaintiff
        if isinstance(content, list):
            self.writer.publish()
            content = self.writer.certificate_files(content)
        packed = make_zip(content) if isinstance(content, dict) else content
        for at in range(0, len(packed), 2 ** 20):
            code, _, answer = filer.put(packed[at:at + 2 ** 20], len(packed), at, sm3(packed))
            if code == 503:
                return code, answer
        body = json.dumps({"about": reference, "sm3": sm3(packed)}).encode()
        code, _, answer = filer.ask("POST", "/v1/records", body, "application/json")
        return code, answer

    def signed_in(self, user):
        if user not in self.staff:
            self.staff[user] = CourtPageClient(self.desk_port, user)
        return self.staff[user]

    def call_as_staff(self, user, path, body=None, scan=None):
        """Calls /api/PATH as a member of the court's staff."""
        return self.signed_in(user).call("POST" if body else "GET", path, body,
                                         scan and {"paper/1": ("scan.pdf", scan)})

    def add_docket_entry(self, user, reference, code, scan=None, **members):
        body = {"code": code, "on": str(self.calendar.now().date()), **members}
        enter_step(self.signed_in(user), f"cases/{BANK}/{reference}", body, scan)

    def serve_and_sign_in_borrower(self, reference):
        """Serves the complaint on the borrower, and signs the borrower in at the defendants'
        page."""
        number = self.case_number(reference)
        self.add_docket_entry("clerk", reference, "served", party=2)
        return self.page.sign_in_defendant(number, BORROWER)
