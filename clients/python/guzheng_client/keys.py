"""SM2 and Ed25519 keys as `guzheng keygen --purpose http` writes them."""
import base64
import hashlib
import os
import re
from contextlib import suppress
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any

from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from . import sm2

SM2, ED25519 = b"\xffsm2-sm3/http/v1", b"\xffed25519/http/v1"


@cache
def sm2_library() -> Any:
    """Prefers the system's OpenSSL 3, which gets security updates."""
    try:
        sm2.generate_pem()
    except (OSError, ValueError):
        with suppress(ImportError):
            return import_module(".sm2_tongsuo", __package__)
        raise
    return sm2


def sm3(content: bytes) -> bytes:
    digest = hashes.Hash(hashes.SM3())
    digest.update(content)
    return bytes(digest.finalize())


def load_private_key(pem: bytes) -> Any:
    with suppress(UnsupportedAlgorithm, TypeError, ValueError):
        if isinstance(key := serialization.load_pem_private_key(pem, None), Ed25519PrivateKey):
            return key
    return sm2_library().Sm2Key.from_pem(pem)


def encode_public_line(pem: bytes, name: str) -> str:
    if not re.fullmatch(r"[A-Za-z0-9._-]{1,128}", name):
        raise ValueError("the name must be 1 to 128 letters, digits, dots, hyphens or underscores")
    key = load_private_key(pem)
    is_sm2 = not isinstance(key, Ed25519PrivateKey)
    typed = (SM2 + b"\0" + key.point() if is_sm2
             else ED25519 + b"\0" + key.public_key().public_bytes_raw())
    named = f"{name}\n".encode() + typed
    digest = sm3(named) if is_sm2 else hashlib.sha256(named).digest()
    return f"{name}+{digest[:4].hex()}+{base64.b64encode(typed).decode()}"


def public_line(key_file: str | Path, name: str) -> str:
    """Returns the line under which a bank or court registers this private key."""
    return encode_public_line(Path(key_file).read_bytes(), name)


def generate_key(key_file: str | Path, name: str, suite: str) -> str:
    """Writes a key of the suite `gm` or `intl` to a new file that only its owner can read, and
    returns its public line. Raises FileExistsError rather than overwrite anything."""
    if suite not in ("gm", "intl"):
        raise ValueError("the suite must be gm or intl")
    pem = (sm2_library().generate_pem() if suite == "gm" else
           Ed25519PrivateKey.generate().private_bytes(Encoding.PEM, PrivateFormat.PKCS8,
                                                      NoEncryption()))
    line = encode_public_line(pem, name)
    with open(key_file, "xb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
        try:
            file.write(pem)
            file.flush()
            os.fsync(file.fileno())
        except OSError:
            Path(key_file).unlink()
            raise
    return line


class PublicKey:
    def __init__(self, vkey: str) -> None:
        parts = vkey.strip().split("+", 2)
        kind, _, self.raw = base64.b64decode(parts[2] if parts[2:] else "").partition(b"\0")
        if kind not in (SM2, ED25519):
            raise ValueError("the public key is not the output of guzheng keygen --purpose http")
        self.id, self.is_sm2 = "+".join(parts[:2]), kind == SM2

    def content_digest(self, body: bytes) -> str:
        digest = sm3(body) if self.is_sm2 else hashlib.sha256(body).digest()
        return f"{'sm3' if self.is_sm2 else 'sha-256'}=:{base64.b64encode(digest).decode()}:"

    def verifies(self, message: bytes, signature: bytes) -> bool:
        if self.is_sm2:
            return bool(sm2_library().Sm2Key.from_point(self.raw).verifies(message, signature))
        try:
            Ed25519PublicKey.from_public_bytes(self.raw).verify(signature, message)
        except InvalidSignature:
            return False
        return True


class PrivateKey:
    def __init__(self, pem: bytes, vkey: str) -> None:
        self.public, self._key = PublicKey(vkey), load_private_key(pem)
        if not self.public.verifies(b"probe", self.sign(b"probe")):
            raise ValueError("the private key and the public key are not a pair")

    def sign(self, message: bytes) -> bytes:
        return bytes(self._key.sign(message))
