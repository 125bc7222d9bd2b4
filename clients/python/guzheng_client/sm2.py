"""SM2 signatures by the system's OpenSSL 3, which is loaded when the first SM2 key is used."""
import ctypes
import sys
import weakref
from collections.abc import Iterator
from contextlib import contextmanager
from ctypes import byref, c_int, c_long, c_size_t, c_void_p, create_string_buffer
from functools import cache
from typing import Self

from cryptography.hazmat.primitives.asymmetric import utils

LIBRARY = {"darwin": "libcrypto.3.dylib", "win32": "libcrypto-3.dll"}.get(
    sys.platform, "libcrypto.so.3")
USER_ID = b"1234567812345678"
# The DER of a SubjectPublicKeyInfo on the SM2 curve, up to its uncompressed point.
PUBLIC_KEY_INFO = bytes.fromhex("3059301306072a8648ce3d020106082a811ccf5501822d034200")
BUFFER_SIZE, HALF = 1024, 32
P = c_void_p
PROTOTYPES = {  # the result, then the parameters
    "BIO_free": (c_int, P),
    "BIO_new": (P, P),
    "BIO_read": (c_int, P, P, c_int),
    "BIO_s_mem": (P,),
    "BIO_write": (c_int, P, P, c_int),
    "ERR_clear_error": (None,),
    "EVP_DigestSign": (c_int, P, P, P, P, c_size_t),
    "EVP_DigestSignInit_ex": (c_int, P, P, P, P, P, P, P),
    "EVP_DigestVerify": (c_int, P, P, c_size_t, P, c_size_t),
    "EVP_DigestVerifyInit_ex": (c_int, P, P, P, P, P, P, P),
    "EVP_MD_CTX_free": (None, P),
    "EVP_MD_CTX_new": (P,),
    "EVP_PKEY_CTX_set1_id": (c_int, P, P, c_int),
    "EVP_PKEY_Q_keygen": (P, P, P, P),
    "EVP_PKEY_free": (None, P),
    "EVP_PKEY_get_octet_string_param": (c_int, P, P, P, c_size_t, P),
    "EVP_PKEY_is_a": (c_int, P, P),
    "PEM_read_bio_PrivateKey": (P, P, P, P, P),
    "PEM_write_bio_PrivateKey": (c_int, P, P, P, P, c_int, P, P),
    "d2i_PUBKEY": (P, P, P, c_long),
}


@cache
def openssl() -> ctypes.CDLL:
    try:
        library = ctypes.CDLL(LIBRARY)
    except OSError as error:
        raise OSError(f"SM2 keys need OpenSSL 3: install {LIBRARY} ({error})") from error
    for name, (result, *parameters) in PROTOTYPES.items():
        function = getattr(library, name)
        function.restype, function.argtypes = result, parameters
    return library


def require(result: int | None, complaint: str = "this OpenSSL cannot use SM2") -> int:
    if result is None or result <= 0:
        openssl().ERR_clear_error()  # the module ssl reads the same queue
        raise ValueError(complaint)
    return result


@contextmanager
def memory_file() -> Iterator[int]:
    file = require(openssl().BIO_new(openssl().BIO_s_mem()))
    try:
        yield file
    finally:
        openssl().BIO_free(file)


def generate_pem() -> bytes:
    key = Sm2Key(require(openssl().EVP_PKEY_Q_keygen(None, None, b"SM2")))
    pem = create_string_buffer(BUFFER_SIZE)
    with memory_file() as file:
        require(openssl().PEM_write_bio_PrivateKey(file, key.handle, None, None, 0, None, None))
        size = require(openssl().BIO_read(file, pem, len(pem)))
    return pem.raw[:size]


class Sm2Key:
    """A key pair or a public key. Signatures have r and s side by side."""

    def __init__(self, handle: int) -> None:
        self.handle = handle
        weakref.finalize(self, openssl().EVP_PKEY_free, handle)

    @classmethod
    def from_pem(cls, pem: bytes) -> Self:
        complaint = "the file holds no unencrypted SM2 or Ed25519 private key"
        with memory_file() as file:
            openssl().BIO_write(file, pem, len(pem))
            # The empty password keeps OpenSSL from asking for one at the terminal.
            key = cls(require(openssl().PEM_read_bio_PrivateKey(file, None, None, b""), complaint))
        require(openssl().EVP_PKEY_is_a(key.handle, b"SM2"), complaint)
        return key

    @classmethod
    def from_point(cls, point: bytes) -> Self:
        der = PUBLIC_KEY_INFO + point
        return cls(require(openssl().d2i_PUBKEY(None, byref(ctypes.c_char_p(der)), len(der)),
                           "the public key is no point of the SM2 curve"))

    def point(self) -> bytes:
        point, size = create_string_buffer(BUFFER_SIZE), c_size_t()
        require(openssl().EVP_PKEY_get_octet_string_param(
            self.handle, b"encoded-pub-key", point, len(point), byref(size)))
        return point.raw[:size.value]

    @contextmanager
    def _begin(self, function: str) -> Iterator[int]:
        context, of_key = require(openssl().EVP_MD_CTX_new()), c_void_p()
        try:
            require(getattr(openssl(), function)(
                context, byref(of_key), b"SM3", None, None, self.handle, None))
            require(openssl().EVP_PKEY_CTX_set1_id(of_key, USER_ID, len(USER_ID)))
            yield context
        finally:
            openssl().EVP_MD_CTX_free(context)
            openssl().ERR_clear_error()

    def sign(self, message: bytes) -> bytes:
        der, size = create_string_buffer(BUFFER_SIZE), c_size_t(BUFFER_SIZE)
        with self._begin("EVP_DigestSignInit_ex") as context:
            require(openssl().EVP_DigestSign(context, der, byref(size), message, len(message)))
        halves = utils.decode_dss_signature(der.raw[:size.value])
        return b"".join(half.to_bytes(HALF, "big") for half in halves)

    def verifies(self, message: bytes, signature: bytes) -> bool:
        r, s = (int.from_bytes(half, "big") for half in (signature[:HALF], signature[HALF:]))
        der = utils.encode_dss_signature(r, s)
        with self._begin("EVP_DigestVerifyInit_ex") as context:
            result: int = openssl().EVP_DigestVerify(context, der, len(der), message, len(message))
        return result == 1
