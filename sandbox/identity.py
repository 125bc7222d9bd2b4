#!/usr/bin/env python3
"""A stand-in for a court's identity service. It believes any identity number and shows its "text
message" on the page, so it must never be trusted by a court that has real cases."""
import argparse
import json
import re
import secrets
import time
from dataclasses import dataclass
from pathlib import Path

from oldsystems.web import Html, Request, Response, fill, page, redirect, serve
from tickets import TicketClient

CODE_S = 300


@dataclass
class Check:
    number: str
    code: str
    ends: float


def form_page(about: str, fields: Html, error: str = "") -> Response:
    return page(fill("identity.html", {"about": about, "fields": fields, "error": error}))


def ask_number(about: str, error: str = "") -> Response:
    return form_page(about, Html('<label>身份证号码<input name="number" required></label>'
                                 "<button>获取验证码</button>"), error)


class IdentityService:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.court = TicketClient(options.key, options.vkey, options.court, options.court_base)
        self.checks: dict[str, Check] = {}

    def admit(self, number: str, about: str) -> Response:
        register = self.options.firms
        firms = json.loads(register.read_text("utf-8")) if register and register.exists() else {}
        try:
            answer = self.court.ask(number=number, firms=firms.get(number, []), about=about)
        except (OSError, ValueError):
            return ask_number(about, "无法连接法院的系统，请稍后重试。")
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
