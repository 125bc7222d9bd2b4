"""A client of the page API. It checks every response against data/api/pages (schemas.py)."""
import http.client
import json
from contextlib import closing
from functools import cached_property
from string import punctuation
from typing import Any, NamedTuple
from urllib.parse import quote, urlsplit

from support import schemas
from support.waiting import is_listening, until

PREFIXES = {"bank": "/api/", "court": "/api/", "open": "/open/api/", "phone": "/phone/api/",
            "party": "/party/api/"}
ANSWER_S = 240
BOUNDARY = "part"


class HttpResponse(NamedTuple):
    status: int
    headers: Any
    body: Any  # decoded JSON, raw bytes, or None if the body is empty


def multipart_body(event: bytes, files: dict[str, tuple[str | None, bytes]]) -> bytes:
    """Builds a multipart/form-data body. `files` is {part name: (file name, content)}."""
    form = b""
    for part, (name, content) in {"event": (None, event), **files}.items():
        filename = f'; filename="{name}"' if name else ""
        head = f'--{BOUNDARY}\r\nContent-Disposition: form-data; name="{part}"{filename}\r\n\r\n'
        form += head.encode() + content + b"\r\n"
    return form + f"--{BOUNDARY}--\r\n".encode()


def customer_port(port: int) -> int:
    """The port to which `port` redirects a customer, or `port` itself if it serves him."""
    until(lambda: is_listening(port))
    with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=ANSWER_S)) as connection:
        connection.request("GET", "/phone")
        return urlsplit(connection.getresponse().getheader("Location", "")).port or port


class PageClient:
    """One user's session in the web application that `side` names. Request paths are relative to
    that application's URL prefix. Each call has its own connection, so a client survives a server
    restart and threads can share it. A customer may be given the staff's port."""

    def __init__(self, port: int, side: str = "bank") -> None:
        self.given_port, self.side = port, side
        self.headers: dict[str, str] = {}

    @cached_property
    def port(self) -> int:
        return customer_port(self.given_port) if self.side == "phone" else self.given_port

    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=ANSWER_S)

    def send_request(self, method: str, path: str, content: bytes | None = None,
                     media_type: str = "application/json", *,
                     is_unknown: bool = False) -> HttpResponse:
        """Sends a request. Set `is_unknown` if the route is not supposed to exist."""
        target = PREFIXES[self.side] + quote(path, safe=punctuation)
        connection = self.connect()
        try:
            connection.request(method, target, content,
                               {**self.headers, "Content-Type": media_type})
            answer = connection.getresponse()
            received = answer.read()
        finally:
            connection.close()
        schemas.api(self.side).check(method, target, answer.status, answer.headers, received,
                                     may_be_unknown=is_unknown)
        is_json = schemas.media_type_of(answer.headers).endswith("json")
        body = json.loads(received) if is_json else received or None
        if cookie := answer.getheader("Set-Cookie"):
            self.headers["Cookie"] = cookie.split(";")[0]
        if path == "session" and answer.status == 200:
            self.headers["X-Csrf-Token"] = json.loads(received)["csrf"]
        return HttpResponse(answer.status, answer.headers, body)

    def call(self, method: str, path: str, body: Any = None,
             files: dict[str, tuple[str | None, bytes]] | None = None) -> tuple[int, Any]:
        """Sends a JSON body, with any files, and returns (status, body)."""
        content = json.dumps(body).encode() if body else None
        if files:
            answer = self.send_request(method, f"with-files/{path}",
                                       multipart_body(content or b"{}", files),
                                       f"multipart/form-data; boundary={BOUNDARY}")
        else:
            answer = self.send_request(method, path, content)
        return answer.status, answer.body

    def start_session(self, **credentials: str) -> None:
        """Signs in. Waits for the port first, which opens later than the command socket. A busy
        server puts off sign-ins with status 429, and a person would then try again."""
        until(lambda: is_listening(self.port))
        self.headers = {}
        status, answer = until(lambda: self.call("POST", "session", credentials),
                               lambda said: said[0] != 429)
        assert status == 200, answer
