"""A visitor of the demonstration's pages, and waiting for what its servers tell one another."""
import http.client
import json
import select
import sys
import time
from collections.abc import Callable
from typing import Any
from urllib.parse import urlencode

CASE_SYSTEM, BANK_DESK, COURT_DESK = 6, 7, 8  # ports after the first
WAIT_S = 60
JSON, BOUNDARY = "application/json", "demonstration-part"


def pause() -> None:
    select.select([], [], [], 0.1)  # time.sleep fails under libfaketime.


def wait_until(look: Callable[[], Any], what: str) -> Any:
    end = time.monotonic() + WAIT_S
    while not (found := look()):
        if time.monotonic() > end:
            sys.exit(f"等待超时：{what}")
        pause()
    return found


class Site:
    """One visitor of a server on loopback."""

    def __init__(self, port: int, prefix: str = "/") -> None:
        self.port, self.prefix = port, prefix
        self.headers: dict[str, str] = {}

    def send(self, path: str, content: bytes | None, media_type: str) -> bytes:
        """Returns the body, or the target of a redirection. A server answers 503 while the courts
        have not cosigned its newest records, so the call is repeated."""
        end = time.monotonic() + WAIT_S
        while True:
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=WAIT_S)
            connection.request("POST" if content else "GET", self.prefix + path, content,
                               {**self.headers, "Content-Type": media_type})
            answer = connection.getresponse()
            body = answer.read()
            connection.close()
            if answer.status != http.client.SERVICE_UNAVAILABLE or time.monotonic() > end:
                break
            pause()
        if answer.status >= http.client.BAD_REQUEST:
            sys.exit(f"{self.prefix}{path}: {answer.status} {body.decode()}")
        if cookie := answer.getheader("Set-Cookie"):
            self.headers["Cookie"] = cookie.split(";")[0]
        return answer.getheader("Location", "").encode() or body

    def download(self, path: str, /, **body: Any) -> bytes:
        return self.send(path, json.dumps(body).encode() if body else None, JSON)

    def ask(self, path: str, /, **body: Any) -> Any:
        return json.loads(self.download(path, **body))

    def submit_form(self, path: str, **fields: str) -> str:
        return self.send(path, urlencode(fields).encode(),
                         "application/x-www-form-urlencoded").decode()

    def upload(self, path: str, slot: str, file: bytes, /, **body: Any) -> None:
        self.upload_files(path, {slot: file}, **body)

    def upload_files(self, path: str, files: dict[str, bytes], /, **body: Any) -> None:
        content = b"".join(
            f'--{BOUNDARY}\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n'.encode()
            + part + b"\r\n"
            for name, part in (("event", json.dumps(body).encode()), *files.items()))
        self.send(f"with-files/{path}", content + f"--{BOUNDARY}--\r\n".encode(),
                  f"multipart/form-data; boundary={BOUNDARY}")

    def sign_in(self, **credentials: str) -> None:
        self.headers["X-Csrf-Token"] = self.ask("session", **credentials)["csrf"]
