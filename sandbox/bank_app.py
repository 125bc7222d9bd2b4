#!/usr/bin/env python3
"""A stand-in for the bank's app and its server. It believes any identity number, so it must never
be registered at a bank that has real customers."""
import argparse
from functools import partial
from pathlib import Path

from oldsystems.web import Request, Response, fill, page, redirect, serve
from tickets import TicketClient


def ask_number(error: str = "") -> Response:
    return page(fill("bank_app.html", {"error": error}))


def respond(bank: TicketClient, phone_url: str, request: Request) -> Response:
    if request.method != "POST":
        return ask_number()
    try:
        answer = bank.ask(number=request.form.get("number", "").strip().upper(), firms=[])
    except (OSError, ValueError):
        return ask_number("无法连接银行的系统，请稍后重试。")
    if "ticket" not in answer:
        return ask_number(f"银行的系统未签发票据：{answer['title']} {answer.get('detail', '')}")
    return redirect(f"{phone_url}#t={answer['ticket']}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, required=True)
    parser.add_argument("--key", type=Path, required=True,
                        help="made by `guzheng keygen --suite intl --purpose http`")
    parser.add_argument("--vkey", type=Path, required=True, help="what that command printed")
    parser.add_argument("--calls-url", required=True, help="the bank's, as http://127.0.0.1:PORT")
    parser.add_argument("--phone-url", required=True, help="the bank's pages, with /phone")
    options = parser.parse_args()
    bank = TicketClient(options.key, options.vkey, options.calls_url, options.calls_url)
    serve(options.port, partial(respond, bank, options.phone_url)).serve_forever()


if __name__ == "__main__":
    main()
