"""Signed requests of the stand-ins. POST /v1/tickets lets a person into a bank or a court."""
import base64
import hashlib
import http.client
import json
import secrets
import subprocess
import tempfile
import time
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import urlsplit

TICKETS = "/v1/tickets"


def sign(key: Path, message: str) -> str:
    # OpenSSL signs with Ed25519 only what it can read from a file of known size.
    with tempfile.NamedTemporaryFile() as file:
        file.write(message.encode())
        file.flush()
        done = subprocess.run(["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", key, "-in",
                               file.name], capture_output=True, check=True)
    return base64.b64encode(done.stdout).decode()


@dataclass
class SignedClient:
    key: Path
    vkey: Path
    address: str  # http://127.0.0.1:PORT
    base: str  # the address that the signature names

    def signed_headers(self, path: str, body: bytes) -> dict[str, str]:
        """An HTTP message signature (RFC 9421)."""
        key_id = "+".join(self.vkey.read_text("utf-8").split("+")[:2])
        digest = base64.b64encode(hashlib.sha256(body).digest()).decode()
        headers = {"content-digest": f"sha-256=:{digest}:", "content-type": "application/json"}
        parts = {"@method": "POST", "@target-uri": self.base + path, **headers}
        names = " ".join(f'"{name}"' for name in parts)
        params = (f'({names});created={int(time.time())};nonce="{secrets.token_hex(12)}";'
                  f'keyid="{key_id}"')
        base = "".join(f'"{name}": {value}\n' for name, value in parts.items())
        signature = sign(self.key, f'{base}"@signature-params": {params}')
        return {**headers, "signature-input": f"sig={params}", "signature": f"sig=:{signature}:"}

    def post(self, path: str, body: bytes, headers: dict[str, str]) -> tuple[int, dict[str, str]]:
        server = http.client.HTTPConnection(urlsplit(self.address).netloc, timeout=30)
        try:
            server.request("POST", path, body, headers)
            answer = server.getresponse()
            return answer.status, dict(json.load(answer))
        finally:
            server.close()


class TicketClient(SignedClient):
    def ask(self, **person: str | list[str]) -> dict[str, str]:
        """Returns the ticket or the refusal. Raises OSError or ValueError if there is neither."""
        now = datetime.now(UTC).isoformat(timespec="seconds")
        body = json.dumps({**person, "checked_at": now}).encode()
        return self.post(TICKETS, body, self.signed_headers(TICKETS, body))[1]
