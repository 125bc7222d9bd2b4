"""Signed requests with retries. The servers recognise a repeated event number or reference, so
sending the same bytes again never records or files anything twice."""
import json
import time
from collections.abc import Mapping
from typing import Any
from urllib.parse import quote

import requests

from .keys import sm3
from .signature import Signer

TRANSIENT_STATUSES = (429, 500, 502, 503, 504)
TRANSIENT_CODES = ("not_published", "nonce_reused", "busy")
NO_ANSWER = (requests.ConnectionError, requests.Timeout, requests.exceptions.ChunkedEncodingError)
FIRST_PAUSE_S, LONGEST_PAUSE_S, TIMEOUT_S = 0.2, 5.0, 60


class RefusalError(Exception):
    """The server's refusal. `problem` is its whole answer, with `errors` where it lists any."""

    def __init__(self, status: int, code: str, problem: Any) -> None:
        super().__init__(f"{status} {code}: {json.dumps(problem, ensure_ascii=False)}")
        self.status, self.code, self.problem = status, code, problem


def check_answer(answer: requests.Response, is_filing: bool) -> None:
    if answer.status_code >= 300:
        is_json = "json" in answer.headers.get("content-type", "")  # a gateway answers in HTML
        problem = answer.json() if is_json else {"detail": answer.text}
        raise RefusalError(answer.status_code, problem.get("code", ""), problem)
    if is_filing and (row := answer.json()["results"][0])["result"] not in ("received", "repeated"):
        raise RefusalError(answer.status_code, row["result"], row)


def encode(value: Mapping[str, Any]) -> bytes:
    return json.dumps(value, ensure_ascii=False, sort_keys=True, separators=(",", ":")).encode()


class Client:
    """A connection to one bank or one court, for one thread at a time."""

    def __init__(self, base_url: str, signer: Signer, *, cert: tuple[str, str] | None = None,
                 ca: str | None = None, retry_s: float = 60) -> None:
        self.base_url, self.signer, self.retry_s = base_url.rstrip("/"), signer, retry_s
        self.session, self._ca = requests.Session(), ca
        self.session.cert = cert

    def request(self, method: str, target: str, body: bytes | None = None,
                media_type: str = "application/json") -> bytes:
        """Calls any endpoint. `target` is the percent-encoded path and query."""
        return self._send(method, target, body, media_type, is_filing=False)

    def _send(self, method: str, target: str, body: bytes | None, media_type: str, *,
              is_filing: bool) -> bytes:
        url = self.base_url + requests.utils.requote_uri(target)
        deadline, pause = time.monotonic() + self.retry_s, FIRST_PAUSE_S
        while True:
            wait = pause
            try:
                answer = self.session.request(
                    method, url, data=body, timeout=TIMEOUT_S, allow_redirects=False,
                    headers=self.signer.headers(method, url, body, media_type),
                    verify=self._ca or True)
                if (asked := answer.headers.get("retry-after", "")).isdecimal():
                    wait = max(wait, int(asked))
                check_answer(answer, is_filing)
                return bytes(answer.content)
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
        return json.loads(self.request("POST", "/v1/evidence", encode(item)))

    def certificate(self, evidence_id: str, disclose: str = "") -> bytes:
        """Waits until the record is published. `disclose` is `all` or a list such as `a,b`."""
        query = f"?disclose={quote(disclose, safe='')}" if disclose else ""
        return self.request("GET", f"/v1/evidence/{quote(evidence_id, safe='')}/certificate{query}")

    def upload(self, content: bytes) -> str:
        """Gives the court a file, and returns the SM3 by which a filing names it."""
        chunk = json.loads(self.request("GET", "/v1/policy"))["limits"]["chunk_bytes"]
        digest = sm3(content).hex()
        for offset in range(0, max(len(content), 1), chunk):
            self.request("PUT", f"/v1/files/{digest}?size={len(content)}&offset={offset}",
                         content[offset:offset + chunk], "application/octet-stream")
        return digest

    def file(self, filing: Mapping[str, Any]) -> Any:
        """Files a suit or a later request, and returns its `result`, `status` and `errors`."""
        return json.loads(self._send("POST", "/v1/filings", encode(filing) + b"\n",
                                     "application/x-ndjson", is_filing=True))["results"][0]
