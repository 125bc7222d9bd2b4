#!/usr/bin/env python3
"""The page client refuses an answer that differs from data/api/pages. A small server plays the
bank, because the real one gives no wrong answers."""
import json
import os
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

from support import schemas
from support.consortium import Checks
from support.page_client import PageClient

JSON, PROBLEM = "application/json", "application/problem+json"
REFUSAL = {"status": 404, "code": "missing", "detail": ""}
SIDES = ("bank", "court", "open", "phone")


class Bank(BaseHTTPRequestHandler):
    answer: tuple[int, str, Any]

    def do_GET(self) -> None:
        status, media_type, body = self.answer
        self.send_response(status)
        self.send_header("Content-Type", media_type)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_: Any) -> None:
        pass


def violation(client: PageClient, path: str, answer: tuple[int, str, Any], **how: bool) -> str:
    Bank.answer = answer
    try:
        client.send_request("GET", path, **how)
    except schemas.SchemaViolation as error:
        return str(error)
    return ""


def check_answers(check: Checks, client: PageClient) -> None:
    check("a conforming answer passes",
          not violation(client, "publishing", (200, JSON, {"stop": None})))
    check("a route that the test knows to be unknown may be refused",
          not violation(client, "none", (404, PROBLEM, REFUSAL), is_unknown=True))
    check("but it must not answer", violation(client, "none", (200, JSON, {}), is_unknown=True))
    for what, path, answer, words in (
            ("an undeclared member", "publishing", (200, JSON, {"stop": None, "more": 1}), "more"),
            ("a missing member", "publishing", (200, JSON, {}), "required"),
            ("a wrong type", "publishing", (200, JSON, {"stop": 1}), "/stop"),
            ("an undeclared status", "session", (404, PROBLEM, REFUSAL), "status"),
            ("an undeclared success", "publishing", (201, PROBLEM, REFUSAL), "status"),
            ("an undeclared media type", "publishing", (200, "text/html", ""), "media type"),
            ("a missing header", "reviews", (200, JSON, {}), "X-Mark"),
            ("an unknown route", "none", (404, PROBLEM, REFUSAL), "route")):
        said = violation(client, path, answer)
        check(f"{what} fails", words in said, said)


def count_schemas(api: schemas.Api) -> int:
    """Preparing a schema fails at a broken reference or an unknown keyword."""
    return len([api.resolve_schema(content["schema"]) for methods in api.document["paths"].values()
                for method, operation in methods.items() if method != "parameters"
                for response in operation["responses"].values()
                for content in response.get("content", {}).values() if "schema" in content])


def main() -> None:
    os.environ.pop("GUZHENG_ANSWERS_LOG", None)
    check = Checks()
    with HTTPServer(("127.0.0.1", 0), Bank) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        check_answers(check, PageClient(server.server_port))
    for side in SIDES:
        check(f"{side}: every schema can be used", count_schemas(schemas.api(side)) > 0)
    check.finish()


if __name__ == "__main__":
    main()
