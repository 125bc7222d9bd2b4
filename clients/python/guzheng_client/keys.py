"""SM2 and Ed25519 keys as `guzheng keygen --purpose http` writes them."""
import base64
import hashlib
from typing import Any

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric import ed25519, utils
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from tongsuopy.crypto import exceptions, hashes, serialization
from tongsuopy.crypto.asymciphers import ec

SM2, ED25519 = b"\xffsm2-sm3/http/v1", b"\xffed25519/http/v1"


def sm3(content: bytes) -> bytes:
    digest = hashes.Hash(hashes.SM3())
    digest.update(content)
    return bytes(digest.finalize())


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
        try:
            if self.is_sm2:
                r, s = (int.from_bytes(half, "big") for half in (signature[:32], signature[32:]))
                key = ec.EllipticCurvePublicKey.from_encoded_point(ec.SM2(), self.raw)
                key.verify(utils.encode_dss_signature(r, s), message, ec.ECDSA(hashes.SM3()))
            else:
                ed25519.Ed25519PublicKey.from_public_bytes(self.raw).verify(signature, message)
        except (InvalidSignature, exceptions.InvalidSignature):
            return False
        return True


class PrivateKey:
    def __init__(self, pem: bytes, vkey: str) -> None:
        self.public = PublicKey(vkey)
        load = serialization.load_pem_private_key if self.public.is_sm2 else load_pem_private_key
        self._key: Any = load(pem, None)
        if not self.public.verifies(b"probe", self.sign(b"probe")):
            raise ValueError("the private key and the public key are not a pair")

    def sign(self, message: bytes) -> bytes:
        if not self.public.is_sm2:
            return bytes(self._key.sign(message))
        halves = utils.decode_dss_signature(self._key.sign(message, ec.ECDSA(hashes.SM3())))
        return b"".join(half.to_bytes(32, "big") for half in halves)
