"""Electronic seals (SES_Signature of GB/T 38540 and of the older GM/T 0031) made with openssl."""
import hashlib
import tempfile
import time
from pathlib import Path

from support.signed_pdf import SM2, openssl

SM2_WITH_SM3 = bytes.fromhex("06082a811ccf55018375")
# The input that precedes the key in the hash Z of GB/T 32918.2: the ID, curve and base point.
CURVE = bytes.fromhex(
    "008031323334353637383132333435363738"
    "fffffffeffffffffffffffffffffffffffffffff00000000fffffffffffffffc"
    "28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93"
    "32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7"
    "bc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0")
SEQUENCE, OCTETS, BITS, INTEGER, UTF8, IA5, PRINTABLE = 0x30, 4, 3, 2, 12, 22, 19


def der_encode(tag, *parts):
    content = b"".join(parts)
    size = len(content).to_bytes((len(content).bit_length() + 7) // 8 or 1, "big")
    head = bytes([len(content)]) if len(content) < 128 else bytes([0x80 | len(size)]) + size
    return bytes([tag]) + head + content


def sm3(*parts):
    return hashlib.new("sm3", b"".join(parts)).digest()


def sm2_signature(key, data, is_raw=False):
    """Signs with SM2. With `is_raw`, r and s are concatenated, as some vendors do, instead of
    DER."""
    with tempfile.TemporaryDirectory() as name:
        path = Path(name) / "data"
        path.write_bytes(data)
        made = openssl("dgst", "-sm3", "-sign", key, *SM2, path)
    if is_raw:
        r, s = made[4:4 + made[3]], made[6 + made[3]:]
        made = b"".join(number[-32:].rjust(32, b"\0") for number in (r, s))
    return der_encode(BITS, b"\0", made)


def certificate_as_octet_string(path):
    return der_encode(OCTETS, openssl("x509", "-in", path, "-outform", "DER"))


class ElectronicSeal:
    """A seal issued to `holder` by the seal maker `maker`. Both are (certificate, key)."""

    def __init__(self, holder, maker, *, is_old=False, years=("2020", "2040"), by_digest=False,
                 is_raw=False):
        self.holder, self.is_old, self.is_raw = holder, is_old, is_raw
        kind, cut = (0x17, 2) if is_old else (0x18, 0)  # UTCTime has a two-digit year
        times = [der_encode(kind, (year + "0101000000Z")[cut:].encode())
                 for year in (years[0], years[0], years[1])]
        mine = certificate_as_octet_string(holder[0])
        if by_digest:
            mine = der_encode(SEQUENCE, der_encode(PRINTABLE, b"SM3"),
                              der_encode(OCTETS,
                                         sm3(openssl("x509", "-in", holder[0], "-outform", "DER"))))
        listed = b"" if is_old else der_encode(INTEGER, b"\2" if by_digest else b"\1")
        self.version = der_encode(INTEGER, b"\1" if is_old else b"\4")
        info = der_encode(
            SEQUENCE,
            der_encode(SEQUENCE, der_encode(IA5, b"ES"), self.version, der_encode(IA5, b"TEST")),
            der_encode(IA5, b"seal-1"), der_encode(SEQUENCE, der_encode(INTEGER, b"\1"),
                                                   der_encode(UTF8, "合同专用章".encode()), listed,
                                                   der_encode(SEQUENCE, mine), *times),
            der_encode(SEQUENCE, der_encode(IA5, b"PNG"), der_encode(OCTETS, b"a picture"),
                       der_encode(INTEGER, b"\1"), der_encode(INTEGER, b"\1")))
        by = certificate_as_octet_string(maker[0]) + SM2_WITH_SM3
        # In GM/T 0031 the maker's signature also covers its certificate and the algorithm.
        by += sm2_signature(maker[1], der_encode(SEQUENCE, info, by) if is_old else info, is_raw)
        self.der = der_encode(SEQUENCE, info, der_encode(SEQUENCE, by) if is_old else by)

    def sign(self, data, by=None, with_identity=False):
        """Returns the seal's signature over `data`. If `by` is given, that (certificate, key) signs
        instead of the seal's holder."""
        person, key = by or self.holder
        text = openssl("pkey", "-in", key, "-pubout", "-outform", "DER")
        identity = [sm3(CURVE, text[-64:])] if with_identity else []
        now = time.strftime("%Y%m%d%H%M%SZ", time.gmtime()).encode()
        when = der_encode(BITS, b"\0",
                          der_encode(0x17, now[2:])) if self.is_old else der_encode(0x18, now)
        signer = certificate_as_octet_string(person) + SM2_WITH_SM3
        body = der_encode(SEQUENCE, self.version, self.der, when,
                          der_encode(BITS, b"\0", sm3(*identity, data)),
                          der_encode(IA5, b"/1"), signer if self.is_old else b"")
        return der_encode(SEQUENCE, body, b"" if self.is_old else signer,
                          sm2_signature(key, body, self.is_raw))
