#!/usr/bin/env python3
"""A stand-in for a court's identity service. It believes any identity number and shows its "text
message" on the page, so it must never be trusted by a court that has real cases."""
import argparse
import base64
import hashlib
import http.client
import json
import re
import secrets
import subprocess
import tempfile
import time
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import urlsplit

from oldsystems.web import Html, Request, Response, fill, page, redirect, serve

TICKETS = "/v1/tickets"
CODE_S = 300


@dataclass
class Check:
    number: str
    code: str
    ends: float


def sign(key: Path, message: str) -> str:
    # OpenSSL signs with Ed25519 only what it can read from a file of known size.
    with tempfile.NamedTemporaryFile() as file:
        file.write(message.encode())
        file.flush()
        done = subprocess.run(["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", key, "-in",
                               file.name], capture_output=True, check=True)
    return base64.b64encode(done.stdout).decode()


def form_page(about: str, fields: Html, error: str = "") -> Response:
    return page(fill("identity.html", {"about": about, "fields": fields, "error": error}))


def ask_number(about: str, error: str = "") -> Response:
    return form_page(about, Html('<label>身份证号码<input name="number" required></label>'
                                 "<button>获取验证码</button>"), error)


class IdentityService:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.key_id = "+".join(options.vkey.read_text("utf-8").split("+")[:2])
        self.checks: dict[str, Check] = {}

    def signed_headers(self, body: bytes) -> dict[str, str]:
        """An HTTP message signature (RFC 9421), as a filer makes it."""
        digest = base64.b64encode(hashlib.sha256(body).digest()).decode()
        headers = {"content-digest": f"sha-256=:{digest}:", "content-type": "application/json"}
        parts = {"@method": "POST", "@target-uri": self.options.court_base + TICKETS, **headers}
        names = " ".join(f'"{name}"' for name in parts)
        params = (f'({names});created={int(time.time())};nonce="{secrets.token_hex(12)}";'
                  f'keyid="{self.key_id}"')
        base = "".join(f'"{name}": {value}\n' for name, value in parts.items())
        signature = sign(self.options.key, f'{base}"@signature-params": {params}')
        return {**headers, "signature-input": f"sig={params}", "signature": f"sig=:{signature}:"}

    def admit(self, number: str, about: str) -> Response:
        register = self.options.firms
        firms = json.loads(register.read_text("utf-8")) if register and register.exists() else {}
        body = json.dumps({"number": number, "firms": firms.get(number, []), "about": about,
                           "checked_at": datetime.now(UTC).isoformat(timespec="seconds")}).encode()
        court = http.client.HTTPConnection(urlsplit(self.options.court).netloc, timeout=30)
        try:
            court.request("POST", TICKETS, body, self.signed_headers(body))
            answer = json.load(court.getresponse())
        except (OSError, ValueError):
            return ask_number(about, "无法连接法院的系统，请稍后重试。")
        finally:
            court.close()
        if "ticket" not in answer:
            return ask_number(about, f"法院的系统未接受本次核验：{answer.get('detail', '')}")
        return redirect(f"{self.options.party_url}#t={answer['ticket']}")

    def send_code(self, number: str, about: str) -> Response:
        if not re.fullmatch("[0-9]{17}[0-9X]", number):
            return ask_number(about, "身份证号码应当有 18 位，请重新输入。")
        name, code = secrets.token_hex(16), f"{secrets.randbelow(10**6):06}"
        self.checks[name] = Check(number, code, time.monotonic() + CODE_S)
        return form_page(about, Html(
            f'<p>模拟短信：您的验证码是 <b id="code">{code}</b></p>'
            f'<input type="hidden" name="check" value="{name}">'
            '<label>验证码<input name="code" inputmode="numeric" required></label>'
            "<button>确认是本人</button>"))

    def respond(self, request: Request) -> Response:
        if request.method != "POST":
            return ask_number(request.query.get("about", ""))
        form, about = request.form, request.form.get("about", "")
        if "check" not in form:
            return self.send_code(form.get("number", "").strip().upper(), about)
        check = self.checks.pop(form["check"], None)
        if not check or check.ends < time.monotonic() or check.code != form.get("code", "").strip():
            return ask_number(about, "验证码不对或者已经过期，请重新获取。")
        return self.admit(check.number, about)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, required=True)
    parser.add_argument("--key", type=Path, required=True,
                        help="made by `guzheng keygen --suite intl --purpose http`")
    parser.add_argument("--vkey", type=Path, required=True, help="what that command printed")
    parser.add_argument("--court", required=True, help="the filing API, as http://127.0.0.1:PORT")
    parser.add_argument("--court-base", required=True, help="the court's base_url")
    parser.add_argument("--party-url", required=True, help="the court's party_url")
    parser.add_argument("--firms", type=Path,
                        help='who may act for a firm: {"IDENTITY NUMBER": ["CREDIT CODE"]}')
    options = parser.parse_args()
    serve(options.port, IdentityService(options).respond).serve_forever()


if __name__ == "__main__":
    main()
