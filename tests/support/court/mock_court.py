"""A mock court for the filing tests. It accepts filings and files, signs receipts, sends
call-backs, and drops or corrupts responses on request. `guzheng keygen` makes its keys, and openssl
signs with them."""
import base64
import hashlib
import json
import subprocess
import tempfile
import threading
import time
import urllib.error
import urllib.request
import uuid
from datetime import datetime, timedelta, timezone
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit


CHINA = timezone(timedelta(hours=8))
NAME = "court.test"
POLICY = {"version": 1, "courts": [],
          "capabilities": ["day_fields", "responses", "settlement_plans", "small_files",
                           "award_elements", "due_by_complaint", "books", "scans"],
          "limits": {"batch_lines": 3, "batch_bytes": 1 << 24, "chunk_bytes": 1 << 16,
                     "parallel_requests": 6}}
FAULTS = {"drop_request", "drop_answer", "busy", "unavailable", "defects", "wrong_receipt"}


def sm3(data):
    return hashlib.new("sm3", data).hexdigest()


def now():
    return datetime.now(CHINA).isoformat(timespec="milliseconds")


def random_evidence_id():
    """Returns a random UUID marked as version 7."""
    raw = bytearray(uuid.uuid4().bytes)
    raw[6] = 0x70 | raw[6] & 15
    return str(uuid.UUID(bytes=bytes(raw)))


def der_to_raw_signature(der):
    """Converts a DER signature, SEQUENCE { INTEGER, INTEGER }, to r and s of 32 bytes each."""
    out, at = b"", 2
    for _ in range(2):
        size = der[at + 1]
        out += der[at + 2:at + 2 + size].lstrip(b"\0").rjust(32, b"\0")
        at += 2 + size
    return out


class CourtSigningKey:
    def __init__(self, program, folder, purpose):
        self.path = Path(folder) / f"{purpose}.pem"
        made = subprocess.run([program, "keygen", "--suite", "gm", "--purpose", purpose,
                               "--name", NAME, "--out", self.path], capture_output=True, text=True,
                              check=True)
        self.vkey = made.stdout.strip()
        self.id = self.vkey.split("+")[1]

    def sign(self, message):
        with tempfile.NamedTemporaryFile() as file:
            file.write(message)
            file.flush()
            return der_to_raw_signature(subprocess.run(
                ["openssl", "pkeyutl", "-sign", "-rawin", "-digest", "sm3", "-inkey", self.path,
                 "-pkeyopt", "distid:1234567812345678", "-in", file.name], capture_output=True,
                check=True).stdout)


class MockCourt:
    """A mock court that receives filings. Tests queue faults to simulate in `faults`, one for each
    coming filing request."""

    def __init__(self, program, folder, filer, courts):
        self.gateway_refuses = ""  # an HTTP method whose requests get a gateway's 413
        # If this error code is set, /v1/check requests are refused with it and HTTP 401.
        self.check_refusal = ""
        # A hook that tests replace. If it returns False, the upload is refused with HTTP 429.
        self.before_upload = lambda digest: True
        self.upload_connections = 0  # how many connections have carried an upload
        self.filer = filer
        self.receipt_key, self.http_key = (CourtSigningKey(program, folder, p)
                                           for p in ("receipt", "http"))
        self.policy = {**POLICY, "courts": courts}
        self.files, self.nonces, self.faults, self.requests = {}, set(), [], []
        self.lines, self.statuses, self.changed, self.read = {}, {}, [], 0
        self.lock = threading.RLock()
        handler = type("Handler", (FilingApiHandler,), {"court": self})
        self.server = MockCourtServer(("127.0.0.1", 0), handler)
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def close(self):
        self.server.shutdown()

    # --- filings ---

    def sign_receipt(self, filing, filing_bytes, at):
        text = "\n".join(["guzheng/filing-receipt/v1", "guzheng/test", NAME, filing["court"],
                          self.filer, filing["reference"], sm3(filing_bytes), at, at,
                          random_evidence_id(), ""])
        blob = bytes.fromhex(self.receipt_key.id) + self.receipt_key.sign(text.encode())
        return f"{text}\n\u2014 {NAME} {base64.b64encode(blob).decode()}\n"

    def set_filing_state(self, reference, state, **members):
        """Moves a filing to a new state, and adds the step to its docket."""
        with self.lock:
            old = {k: v for k, v in self.statuses[reference].items() if k != "supplement"}
            docket = [*old["docket"], {"at": now(), "by": "clerk", "code": state}]
            self.statuses[reference] = {**old, "state": state, "version": old["version"] + 1,
                                        "docket": docket, **members}
            self.changed.append(reference)

    def accept_with_document(self, reference, name, content):
        """Accepts the filing, and attaches a court document to the acceptance."""
        self.files[sm3(content)] = content
        self.set_filing_state(reference, "accepted", case_number="（2026）鲁9902民初1号")
        self.statuses[reference]["docket"][-1]["files"] = [
            {"slot": "notice", "name": name, "sm3": sm3(content)}]

    def store_filing(self, filing, filing_bytes, fault):
        """Stores a received filing and issues its receipt. `fault` names a fault to simulate."""
        reference, at = filing["reference"], now()
        receipt = self.sign_receipt(filing, filing_bytes, at)
        if fault == "wrong_receipt":
            receipt = receipt.replace(sm3(filing_bytes), sm3(b"another"))
        self.lines.setdefault(reference, []).append(filing_bytes)
        self.files[sm3(filing_bytes)] = filing_bytes
        self.statuses[reference] = {
            "reference": reference, "kind": filing["kind"], "court": filing["court"],
            "sm3": sm3(filing_bytes), "version": 0, "state": "", "received_at": at,
            "receipt": receipt, "evidence": [], "docket": []}
        about = self.statuses.get(filing.get("about"), {})
        # The withdrawal of an accepted suit waits for a judge's decision.
        waits = filing["kind"] == "withdrawal" and about["state"] == "accepted"
        self.set_filing_state(reference, "received" if waits or not about else "accepted")
        if filing["kind"] == "supplement":
            self.set_filing_state(filing["about"], "received")
        if filing["kind"] == "withdrawal" and not waits:
            self.set_filing_state(filing["about"], "withdrawn")

    def missing_file_errors(self, filing):
        """Returns a validation error for each file that the filing names but has not uploaded."""
        names = [(f"/documents/{i}/sm3", d["sm3"]) for i, d in enumerate(filing["documents"])]
        for i, item in enumerate(filing.get("evidence", [])):
            names += [(f"/evidence/{i}/{m}", item[m]) for m in ("sm3", "certificate") if m in item]
        return [validation_error(where, "file_missing") for where, digest in names
                if sm3(self.files.get(digest, b"")) != digest]

    def process_filing(self, line_number, filing_bytes, fault, is_dry_run):
        filing = json.loads(filing_bytes)
        out = {"line": line_number, "reference": filing["reference"]}
        stored = self.statuses.get(filing["reference"])
        if stored:
            same = stored["sm3"] == sm3(filing_bytes)
            return {**out, "result": "repeated" if same else "conflict", "status": stored}
        errors = self.missing_file_errors(filing)
        if fault == "defects":
            errors += [validation_error("/cause", "cause_unknown"),
                       validation_error("/amount", "format")]
        if errors:
            return {**out, "result": "defects", "errors": errors}
        if is_dry_run or fault == "busy":
            return {**out, "result": "ready" if is_dry_run else "busy", "errors": []}
        self.store_filing(filing, filing_bytes, fault)
        return {**out, "result": "received", "status": self.statuses[filing["reference"]]}

    def change_feed_page(self, after):
        """Returns one page of the change feed: the filings that changed after position `after`."""
        with self.lock:
            self.read = after
            last = {reference: place for place, reference in enumerate(self.changed, 1)}
            rest = sorted((place, r) for r, place in last.items() if place > after)[:2]
            return {"filings": [self.statuses[r] for _, r in rest], "policy_version": 1,
                    "next": str(rest[-1][0] if rest else after)}

    # --- call-backs ---

    def send_callback(self, url, reference, key=None):
        """Sends a signed call-back, and returns the filer's HTTP status."""
        key, created, nonce = key or self.http_key, int(time.time()), uuid.uuid4().hex
        status = self.statuses[reference]
        body = json.dumps({"type": "filing.changed", "timestamp": now(), "data": status}).encode()
        digest = base64.b64encode(hashlib.new("sm3", body).digest()).decode()
        headers = {"content-digest": f"sm3=:{digest}:", "content-type": "application/json",
                   "webhook-id": f"{reference}:{status['version']}",
                   "webhook-timestamp": str(created)}
        covered = " ".join(f'"{n}"' for n in ("@method", "@target-uri", *headers))
        params = f'({covered});created={created};nonce="{nonce}";keyid="{NAME}+{key.id}"'
        base = "\n".join([f'"@method": POST\n"@target-uri": {url}',
                          *(f'"{n}": {v}' for n, v in headers.items()),
                          f'"@signature-params": {params}'])
        signature = base64.b64encode(key.sign(base.encode())).decode()
        request = urllib.request.Request(url, body, {**headers, "signature-input": f"sig={params}",
                                                     "signature": f"sig=:{signature}:"})
        try:
            with urllib.request.urlopen(request, timeout=10) as answer:
                return answer.status
        except urllib.error.HTTPError as refusal:
            return refusal.code


def validation_error(where, code):
    return {"pointer": where, "code": code, "detail": code, "hinders": "receipt"}


class MockCourtServer(ThreadingHTTPServer):
    daemon_threads = True

    def handle_error(self, *_):
        """Ignores request errors, because tests kill the bank in the middle of a request."""


class FilingApiHandler(BaseHTTPRequestHandler):
    protocol_version, court = "HTTP/1.1", None
    disable_nagle_algorithm = True  # or each answer on a reused connection waits for an ACK
    has_uploaded = False

    def log_message(self, *_):
        pass

    def answer(self, status, value):
        body = value if isinstance(value, bytes) else json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def send_problem(self, status, code):
        self.answer(status, {"type": f"urn:guzheng:problem:{code}", "status": status, "code": code,
                             "title": code, "request_id": str(uuid.uuid4())})

    def signature_error(self, body):
        """Checks the request's signature headers and rejects a reused nonce. Returns an error code,
        or "" if the headers are acceptable."""
        given = self.headers.get("signature-input", "")
        nonce = given.partition('nonce="')[2].partition('"')[0]
        digest = base64.b64encode(hashlib.new("sm3", body).digest()).decode()
        if self.path == "/v1/check" and self.court.check_refusal:
            return self.court.check_refusal
        if nonce == "":
            return "signature_missing"
        if nonce in self.court.nonces:
            return "nonce_reused"
        self.court.nonces.add(nonce)
        digest_matches = self.command == "GET" or self.headers[
            "content-digest"] == f"sm3=:{digest}:"
        return "" if digest_matches else "content_digest"

    def route_request(self):
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        url = urlsplit(self.path)
        self.query = {name: values[0] for name, values in parse_qs(url.query).items()}
        path = url.path.removeprefix("/v1/")
        if self.command == self.court.gateway_refuses:
            self.answer(413, b"<html><h1>413 Request Entity Too Large</h1></html>")
        elif refusal := self.signature_error(body):
            self.send_problem(401, refusal)
        elif self.command == "PUT":
            self.store_file_chunk(path.removeprefix("files/"), body)
        elif self.command == "POST" and path in ("filings", "check"):
            self.receive_filings(body, path == "check")
        elif path == "policy":
            self.answer(200, self.court.policy)
        elif path == "filings":
            self.answer(200, self.court.change_feed_page(int(self.query.get("after", 0))))
        elif path.removeprefix("files/") in self.court.files:
            self.answer(200, self.court.files[path.removeprefix("files/")])
        elif path.endswith("/certificate"):
            self.answer(200, {"type": "guzheng/certificate/v1"})
        elif path.removeprefix("filings/") in self.court.statuses:
            self.answer(200, self.court.statuses[path.removeprefix("filings/")])
        else:
            self.send_problem(404, "not_found")

    do_GET = do_POST = do_PUT = route_request  # noqa: N815 (http.server looks for these)

    def store_file_chunk(self, digest, body):
        if not self.court.before_upload(digest):
            self.send_problem(429, "too_many")
            return
        with self.court.lock:
            self.court.upload_connections += not self.has_uploaded
            self.has_uploaded = True
            have = self.court.files.get(digest, b"")
            offset = int(self.query.get("offset", 0))
            if offset <= len(have):
                have = self.court.files[digest] = have + body[len(have) - offset:]
            self.answer(200, {"size": int(self.query["size"]), "received": len(have)})

    def receive_filings(self, body, is_dry_run):
        court = self.court
        with court.lock:
            fault = court.faults.pop(0) if court.faults and not is_dry_run else ""
            assert fault in {*FAULTS, ""}
            lines = body.removesuffix(b"\n").split(b"\n")
            if not is_dry_run:
                court.requests.append((fault, [json.loads(line)["reference"] for line in lines]))
            if fault == "unavailable":
                self.send_problem(503, "unavailable")
                return
            results = [] if fault == "drop_request" else [
                court.process_filing(i, line, fault, is_dry_run) for i, line in enumerate(lines, 1)]
        if fault in ("drop_request", "drop_answer"):
            self.close_connection = True
            return
        self.answer(200, {"results": results})
