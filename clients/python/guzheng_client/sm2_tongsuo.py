"""The interface of sm2.py on tongsuopy, for a system whose OpenSSL is older or lacks SM2."""
from contextlib import suppress
from typing import Any, Self

from cryptography.hazmat.primitives.asymmetric import utils
from tongsuopy.crypto import exceptions, hashes, serialization
from tongsuopy.crypto.asymciphers import ec

from .sm2 import HALF


def generate_pem() -> bytes:
    return bytes(ec.generate_private_key(ec.SM2()).private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8,
        serialization.NoEncryption()))


class Sm2Key:
    def __init__(self, public: Any, private: Any = None) -> None:
        self.public, self.private = public, private

    @classmethod
    def from_pem(cls, pem: bytes) -> Self:
        with suppress(exceptions.UnsupportedAlgorithm, TypeError, ValueError):
            key = serialization.load_pem_private_key(pem, None)
            if isinstance(key.curve, ec.SM2):
                return cls(key.public_key(), key)
        raise ValueError("the file holds no unencrypted SM2 or Ed25519 private key")

    @classmethod
    def from_point(cls, point: bytes) -> Self:
        return cls(ec.EllipticCurvePublicKey.from_encoded_point(ec.SM2(), point))

    def point(self) -> bytes:
        numbers = self.public.public_numbers()
        return b"\4" + b"".join(half.to_bytes(HALF, "big") for half in (numbers.x, numbers.y))

    def sign(self, message: bytes) -> bytes:
        halves = utils.decode_dss_signature(self.private.sign(message, ec.ECDSA(hashes.SM3())))
        return b"".join(half.to_bytes(HALF, "big") for half in halves)

    def verifies(self, message: bytes, signature: bytes) -> bool:
        r, s = (int.from_bytes(half, "big") for half in (signature[:HALF], signature[HALF:]))
        try:
            self.public.verify(utils.encode_dss_signature(r, s), message, ec.ECDSA(hashes.SM3()))
        except exceptions.InvalidSignature:
            return False
        return True
