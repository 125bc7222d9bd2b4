"""The courts' platform, run with a bank and three courts, and a client of its filing API."""
import base64
import ctypes
import hashlib
import http.client
import json
import secrets
import select
import sys
import time
from pathlib import Path
from typing import Any


from support import schemas
from support.consortium import Consortium, run
from support.documents.minimal_files import pdf

ROOT = Path(__file__).resolve().parents[3]

BASE = "https://court.example"
COURT = "鲁9902"
PDF = pdf("a paper")
ED25519, START_S, PUBLISHED_S = 1087, 30, 60


class SigningKey:
    """An Ed25519 key. `guzheng keygen` generates it unless its file exists."""
    library = ctypes.CDLL("libcrypto.so.3")
    for name in ("EVP_PKEY_new_raw_private_key", "EVP_MD_CTX_new"):
        getattr(library, name).restype = ctypes.c_void_p

    def __init__(self, path, name, purpose="http"):
        shown = Path(f"{path}.vkey")
        if not shown.exists():
            shown.write_text(run("keygen", "--suite", "intl", "--purpose", purpose, "--name", name,
                                 "--out", path).stdout, encoding="utf-8")
        self.vkey = shown.read_text(encoding="utf-8").strip()
        text = Path(path).read_text(encoding="ascii").split("\n")
        raw = base64.b64decode("".join(line for line in text if "-" not in line))[-32:]
        self.key = ctypes.c_void_p(self.library.EVP_PKEY_new_raw_private_key(
            ED25519, None, raw, ctypes.c_size_t(32)))
        self.keyid = "+".join(self.vkey.split("+")[:2])

    def sign(self, message):
        context = ctypes.c_void_p(self.library.EVP_MD_CTX_new())
        signature, size = ctypes.create_string_buffer(64), ctypes.c_size_t(64)
        self.library.EVP_DigestSignInit(context, None, None, None, self.key)
        self.library.EVP_DigestSign(context, signature, ctypes.byref(size), message,
                                    ctypes.c_size_t(len(message)))
        self.library.EVP_MD_CTX_free(context)
        return signature.raw


def sm3(content):
    return hashlib.new("sm3", content).hexdigest()


def signed_headers(key, method, target, body=b"", kind=None, **changes):
    """Returns the headers of a signed request. `changes` may override base, created, nonce, keyid,
    covered and digest."""
    parts = {"@method": method, "@target-uri": changes.get("base", BASE) + target}
    headers = {}
    if method in ("POST", "PUT"):
        digest = base64.b64encode(hashlib.sha256(changes.get("digest", body)).digest()).decode()
        headers = {"Content-Digest": f"sha-256=:{digest}:", "Content-Type": kind}
        parts |= {name.lower(): value for name, value in headers.items()}
    covered = changes.get("covered", list(parts))
    values = " ".join(f'"{name}"' for name in covered)
    params = (f'({values});created={changes.get("created", int(time.time()))};'
              f'nonce="{changes.get("nonce", secrets.token_hex(12))}";'
              f'keyid="{changes.get("keyid", key.keyid)}"')
    text = "".join(f'"{name}": {parts[name]}\n' for name in covered)
    value = base64.b64encode(key.sign((text + f'"@signature-params": {params}').encode())).decode()
    return {**headers, "Signature-Input": f"sig={params}", "Signature": f"sig=:{value}:"}


class FilingClient:
    """A filing API client on one connection. It checks every response against the OpenAPI
    schema."""

    def __init__(self, port, key):
        self.port, self.key = port, key
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=120)

    def send(self, method, target, body=b"", headers=None):
        """Returns (status, headers, body). A JSON body is decoded."""
        if self.connection.sock and select.select([self.connection.sock], [], [], 0)[0]:
            self.connection.close()  # the server has closed the idle connection
        self.connection.request(method, target, body, headers or {})
        answer = self.connection.getresponse()
        content = answer.read()
        schemas.api("filing").check(method, target, answer.status, answer.headers, content)
        is_json = answer.headers.get("Content-Type", "").endswith("json")
        return answer.status, answer.headers, json.loads(content) if is_json else content

    def ask(self, method, target, body=b"", kind=None, **changes):
        return self.send(method, target, body,
                         signed_headers(self.key, method, target, body, kind, **changes))

    def get(self, target):
        return self.ask("GET", target)

    def put(self, content, size=None, offset=0, digest=None):
        target = (f"/v1/files/{digest or sm3(content)}?size={size or len(content)}"
                  f"&offset={offset}")
        return self.ask("PUT", target, content, "application/octet-stream")

    def post(self, *lines, path="/v1/filings"):
        """Posts a batch of filings, given as objects or bytes, and returns their results."""
        status, _, answer = self.ask("POST", path, ndjson(*lines), "application/x-ndjson")
        return answer["results"] if status == 200 else (status, answer)

    def check(self, *lines):
        return self.post(*lines, path="/v1/check")


def ndjson(*lines):
    return b"".join((line if isinstance(line, bytes)
                     else json.dumps(line, ensure_ascii=False).encode()) + b"\n" for line in lines)


def filing_document(slot, content):
    """Builds a filing's entry for one document. `slot` is the kind of document."""
    return {"slot": slot, "name": f"{slot}.pdf", "sm3": sm3(content)}


def filing_party(role, id_no, **changes):
    return {"role": role, "type": "organisation", "name": "示例商店", "id_number": id_no,
            **changes}


SLOTS = ["complaint", "identity", "authority", "evidence_list", "service_address"]


def build_filing(reference, **changes):
    """Builds a complete filing. All its documents are the file `PDF`, which must be uploaded."""
    return {"reference": reference, "kind": "first_instance", "court": COURT,
            "cause": "金融借款合同纠纷", "amount": "530978.61", "subject": [f"JJ-{reference}"],
            "participants": [filing_party("plaintiff", "91379999MA00000016"),
                             filing_party("defendant", "92379999MA00000026")],
            "elements": {"principal": "500000.00", "principal.2": "1.00"},
            "documents": [filing_document(slot, PDF) for slot in SLOTS], **changes}


class CourtPlatform(Consortium):
    """A test consortium that also runs the high court's filing platform, with two registered
    filers."""

    def __init__(self, suite="gm", call_back=""):
        super().__init__(suite)
        self.place = self.chain / "court-high"
        self.court_port = self.base_port + 5
        self.keys = [SigningKey(self.folder / f"{name}.pem", name)
                     for name in ("ccb.sd", "other.sd")]
        with open(self.place / "platform.yaml", "a", encoding="utf-8") as config:
            # The file ends with the list of filers, so these keys follow the bank's own key.
            for key in self.keys:
                config.write(f"  - key: {key.vkey}\n    call_back: \"{call_back}\"\n")

    def start(self, name, environment=None):
        if name != "court":
            return super().start(name, environment)
        return self.start_program(name, "court", self.place / "platform.yaml")

    def filing_client(self, key_index=0):
        return FilingClient(self.court_port, self.keys[key_index])

    def start_platform(self):
        """Starts the platform, waits until its clock is trusted, and returns a filer."""
        self.start("court")
        end = time.monotonic() + START_S
        while True:
            try:
                filer = self.filing_client()
                filer.put(PDF)
                if filer.check(build_filing("X"))[0] != 503:
                    return filer
            except OSError:
                pass
            if time.monotonic() > end or self.children["court"].poll() is not None:
                sys.exit("the platform does not start: " + self.log("court"))
            time.sleep(0.05)


def upload_status_as_file(filer: FilingClient, status: dict[str, Any]) -> None:
    filer.put(json.dumps(status, ensure_ascii=False).encode())


def evidence_item(number, file, certificate=None):
    """Builds a filing's entry for one item of evidence."""
    return {"number": number, "name": "借款合同", "source": "信贷系统", "proves": "借款关系",
            "sm3": sm3(file), **({"certificate": sm3(certificate)} if certificate else {})}


def record_contract(chain):
    """Records a contract, and returns its (certificate, original)."""
    folder, _ = chain.batch(loans=1)
    chain.submit(folder)
    certificates = chain.certificates()
    original = next((certificates / "files").rglob("*.pdf"))
    return ((certificates / f"{original.parent.name}.gzcert").read_bytes(),
            original.read_bytes())
