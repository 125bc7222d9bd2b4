"""Guzheng's profile of HTTP message signatures (RFC 9421)."""
import base64
import json
import re
import secrets
import time
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from .keys import PrivateKey, PublicKey

CLOCK_SKEW_S = 300
CALLBACK_COVERS = ["@method", "@target-uri", "content-digest", "content-type", "webhook-id",
                   "webhook-timestamp"]


class CallbackError(Exception):
    """The callback is not authentic. The message is the code of the rule that failed."""


def signature_base(components: Mapping[str, str], parameters: str) -> bytes:
    lines = {**components, "@signature-params": parameters}
    return "\n".join(f'"{name}": {value}' for name, value in lines.items()).encode()


class Signer:
    def __init__(self, key_file: str | Path, vkey: str) -> None:
        self._key = PrivateKey(Path(key_file).read_bytes(), vkey)

    def headers(self, method: str, url: str, body: bytes | None, media_type: str) -> dict[str, str]:
        """The headers for one attempt. The server refuses them a second time."""
        headers = {} if body is None else {
            "content-digest": self._key.public.content_digest(body), "content-type": media_type}
        components = {"@method": method, "@target-uri": url, **headers}
        names = " ".join(f'"{name}"' for name in components)
        parameters = (f'({names});created={int(time.time())};nonce="{secrets.token_hex(16)}";'
                      f'keyid="{self._key.public.id}"')
        signature = base64.b64encode(self._key.sign(signature_base(components, parameters)))
        return headers | {"signature-input": f"sig={parameters}",
                          "signature": f"sig=:{signature.decode()}:"}


def verify_callback(vkeys: Iterable[str], url: str, headers: Mapping[str, str], body: bytes) -> Any:
    """Returns the event that one of these keys sent to the registered URL."""
    given = {name.lower(): value.strip() for name, value in headers.items()}
    given |= {"@method": "POST", "@target-uri": url}
    signed = re.fullmatch(r"([^=]+)=(\(([^)]*)\);.*)", given.get("signature-input", ""))
    value = re.fullmatch(r"([^=]+)=:([A-Za-z0-9+/]{86}==):", given.get("signature", ""))
    if not signed or not value or signed[1] != value[1]:
        raise CallbackError("signature_form")
    parameters, names = signed[2], signed[3].replace('"', "").split(" ")
    if sorted(names) != CALLBACK_COVERS or not given.keys() >= set(names):
        raise CallbackError("signature_coverage")
    key = next((k for k in map(PublicKey, vkeys) if f';keyid="{k.id}"' in parameters), None)
    if key is None:
        raise CallbackError("key_unknown")
    created = re.search(r";created=([0-9]{1,15})(;|$)", parameters)
    if not created or abs(time.time() - int(created[1])) > CLOCK_SKEW_S:
        raise CallbackError("signature_time")
    if not key.verifies(signature_base({name: given[name] for name in names}, parameters),
                        base64.b64decode(value[2])):
        raise CallbackError("signature_wrong")
    if given["content-digest"] != key.content_digest(body):
        raise CallbackError("content_digest")
    return json.loads(body)
