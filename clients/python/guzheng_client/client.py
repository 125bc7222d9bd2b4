"""Signed requests with retries. The servers recognise a repeated event number or reference, so
sending the same bytes again never records or files anything twice."""
import json
import re
import threading
import time
from collections.abc import Callable, Mapping
from concurrent import futures
from contextlib import suppress
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import quote

import requests

from .keys import sm3
from .signature import Signer

TRANSIENT_STATUSES = (429, 500, 502, 503, 504)
TRANSIENT_CODES = ("not_published", "nonce_reused", "busy")
NO_ANSWER = (requests.ConnectionError, requests.Timeout, requests.exceptions.ChunkedEncodingError,
             requests.exceptions.ContentDecodingError)
FIRST_PAUSE_S, LONGEST_PAUSE_S, TIMEOUT_S = 0.2, 5.0, 60


def text_of(value: Any, member: str) -> str:
    text = value.get(member) if isinstance(value, dict) else None
    return text if isinstance(text, str) else ""


class RefusalError(Exception):
    """The server's refusal. `problem` is its whole answer, with `errors` where it lists any.
    `caller_state` says why a registered key may not call, and is empty otherwise."""

    def __init__(self, status: int, code: str, problem: Any) -> None:
        super().__init__(f"{status} {code}: {json.dumps(problem, ensure_ascii=False)}")
        self.status, self.code, self.problem = status, code, problem
        self.caller_state = text_of(problem, "caller_state")


def read_object(answer: requests.Response) -> dict[str, Any]:
    """A gateway may answer with HTML or with nothing, whatever its Content-Type says."""
    with suppress(ValueError, RecursionError):
        if isinstance(value := json.loads(answer.content), dict):
            return value
    return {"detail": answer.content.decode(errors="replace")}


def check_status(answer: requests.Response) -> None:
    if answer.status_code >= 300:
        problem = read_object(answer)
        raise RefusalError(answer.status_code, text_of(problem, "code"), problem)


def bad_answer(answer: requests.Response) -> RefusalError:
    return RefusalError(answer.status_code, "bad_answer", read_object(answer))


def read_content(answer: requests.Response) -> bytes:
    return bytes(answer.content)


def read_record(answer: requests.Response) -> Any:
    if not text_of(record := read_object(answer), "id"):
        raise bad_answer(answer)
    return record


def read_chunk_size(answer: requests.Response) -> int:
    match read_object(answer):
        case {"limits": {"chunk_bytes": int(size)}} if size > 0:
            return size
    raise bad_answer(answer)


def read_filing(answer: requests.Response) -> Any:
    match read_object(answer):
        case {"results": [{"result": "received" | "repeated"} as row, *_]}:
            return row
        case {"results": [{"result": str(result)} as row, *_]}:
            raise RefusalError(answer.status_code, result, row)
    raise bad_answer(answer)


def retry_after_s(answer: requests.Response) -> float:
    asked = answer.headers.get("retry-after", "").strip()
    if re.fullmatch(r"[0-9]+", asked):
        return float(asked)
    with suppress(ValueError, OverflowError):
        return parsedate_to_datetime(asked).timestamp() - time.time()
    return 0


def exchange(begin: Callable[[], requests.Response], timeout_s: float) -> requests.Response:
    """Returns the complete answer. The timeout of requests applies to each read and never ends a
    trickling answer, so the exchange runs on a thread that the caller can abandon."""
    outcome: futures.Future[requests.Response] = futures.Future()
    begun: list[requests.Response] = []
    is_abandoned = threading.Event()

    def receive() -> None:
        try:
            with begin() as answer:
                begun.append(answer)
                if not is_abandoned.is_set():
                    read_content(answer)
            outcome.set_result(answer)
        except Exception as error:  # the caller's thread raises it
            outcome.set_exception(error)

    threading.Thread(target=receive, daemon=True).start()
    if futures.wait([outcome], timeout_s).done:
        return outcome.result()
    is_abandoned.set()
    for answer in begun:
        with suppress(OSError, RuntimeError, ValueError):
            answer.raw.shutdown()  # ends the thread's read
    raise requests.Timeout(f"no complete answer within {timeout_s} s")


def encode(value: Mapping[str, Any]) -> bytes:
    return json.dumps(value, ensure_ascii=False, sort_keys=True, separators=(",", ":")).encode()


class Client:
    """A connection to one bank or one court, for one thread at a time. An attempt ends after
    `timeout_s`, which may be changed. None starts later than `retry_s` after the first."""

    timeout_s: float = TIMEOUT_S

    def __init__(self, base_url: str, signer: Signer, *, cert: tuple[str, str] | None = None,
                 ca: str | None = None, retry_s: float = 60) -> None:
        self.base_url, self.signer, self.retry_s = base_url.rstrip("/"), signer, retry_s
        self.session, self._ca = requests.Session(), ca
        self.session.cert = cert

    def request(self, method: str, target: str, body: bytes | None = None,
                media_type: str = "application/json") -> bytes:
        """Calls any endpoint. `target` is the percent-encoded path and query."""
        return self._send(method, target, body, media_type, read_content)

    def _attempt(self, method: str, url: str, body: bytes | None,
                 media_type: str) -> requests.Response:
        headers = self.signer.headers(method, url, body, media_type)
        return exchange(lambda: self.session.request(
            method, url, data=body, headers=headers, timeout=self.timeout_s, stream=True,
            allow_redirects=False, verify=self._ca or True), self.timeout_s)

    def _send[Result](self, method: str, target: str, body: bytes | None, media_type: str,
                      read: Callable[[requests.Response], Result]) -> Result:
        url = self.base_url + requests.utils.requote_uri(target)
        deadline, pause = time.monotonic() + self.retry_s, FIRST_PAUSE_S
        while True:
            wait = pause
            try:
                answer = self._attempt(method, url, body, media_type)
                wait = max(wait, retry_after_s(answer))
                check_status(answer)
                return read(answer)
            except RefusalError as error:
                is_transient = error.status in TRANSIENT_STATUSES or error.code in TRANSIENT_CODES
                if not is_transient or time.monotonic() + wait > deadline:
                    raise
            except NO_ANSWER as error:
                if "CERTIFICATE_VERIFY_FAILED" in str(error) or time.monotonic() + wait > deadline:
                    raise
            time.sleep(wait)
            pause = min(2 * pause, LONGEST_PAUSE_S)

    def push(self, item: Mapping[str, Any]) -> Any:
        """Records an event, and returns its `id`, `fingerprint` and `receipt`."""
        return self._send("POST", "/v1/evidence", encode(item), "application/json", read_record)

    def certificate(self, evidence_id: str, disclose: str = "") -> bytes:
        """Waits until the record is published. `disclose` is `all` or a list such as `a,b`."""
        query = f"?disclose={quote(disclose, safe='')}" if disclose else ""
        return self.request("GET", f"/v1/evidence/{quote(evidence_id, safe='')}/certificate{query}")

    def upload(self, content: bytes) -> str:
        """Gives the court a file, and returns the SM3 by which a filing names it."""
        chunk = self._send("GET", "/v1/policy", None, "", read_chunk_size)
        digest = sm3(content).hex()
        for offset in range(0, max(len(content), 1), chunk):
            self.request("PUT", f"/v1/files/{digest}?size={len(content)}&offset={offset}",
                         content[offset:offset + chunk], "application/octet-stream")
        return digest

    def file(self, filing: Mapping[str, Any]) -> Any:
        """Files a suit or a later request, and returns its `result`, `status` and `errors`."""
        return self._send("POST", "/v1/filings", encode(filing) + b"\n", "application/x-ndjson",
                          read_filing)
