"""Signed PDFs made with openssl: certificates, incremental updates, signatures of each kind."""
import os
import re
import struct
import subprocess
import tempfile
import zlib
from pathlib import Path


SM2 = ["-sigopt", "distid:1234567812345678"]
HEX_ROOM = 12000  # digits for a signature
KEYS = {"rsa": ["-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:2048"],
        "short": ["-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:1024"],
        "ec": ["-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256"],
        "sm2": ["-algorithm", "SM2"]}


def openssl(*arguments, **more):
    out = subprocess.run(["openssl", *map(str, arguments)], capture_output=True, timeout=60,
                         check=False, **more)
    if out.returncode != 0:
        raise RuntimeError(out.stderr.decode())
    return out.stdout


class Authority:
    """A root, and people with certificates of it, in a folder."""

    def __init__(self, folder, kind="rsa", name="测试根证书"):
        self.folder, self.kind = Path(folder), kind
        self.folder.mkdir(parents=True)
        self.extra = ["-sm3", *SM2] if kind == "sm2" else ["-sha256"]
        self.key, self.root = self.folder / "root.key", self.folder / "root.pem"
        openssl("genpkey", *KEYS[kind], "-out", self.key)
        openssl("req", "-x509", "-new", "-key", self.key, "-days", "3650", "-utf8", "-subj",
                f"/CN={name}", *self.extra, "-out", self.root)

    def person(self, name, kind=None, days=3650, company="某公司"):
        """(certificate, key)"""
        kind = kind or self.kind
        stem = f"{kind}-{len(list(self.folder.iterdir()))}"
        key, request = self.folder / f"{stem}.key", self.folder / f"{stem}.csr"
        certificate = self.folder / f"{stem}.crt"
        openssl("genpkey", *KEYS[kind], "-out", key)
        own = ["-sm3", *SM2] if kind == "sm2" else ["-sha256"]
        check = ["-vfyopt", "distid:1234567812345678"] if kind == "sm2" else []
        openssl("req", "-new", "-key", key, "-utf8", "-subj", f"/O={company}/CN={name}", *own,
                "-out", request)
        openssl("x509", "-req", "-in", request, "-CA", self.root, "-CAkey", self.key, "-days", days,
                "-set_serial", len(list(self.folder.iterdir())), *check, *self.extra, "-out",
                certificate)
        return certificate, key


def plain_pdf(text="A contract"):
    return pdf_of([b"<< /Type /Catalog /Pages 2 0 R >>",
                   b"<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
                   b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 300 300] /Contents 4 0 R >>",
                   stream(text.encode())])


def stream(content, keys=b""):
    return b"<< /Length %d %s>>\nstream\n%s\nendstream" % (len(content), keys, content)


def pdf_of(objects):
    """Object 1 is the catalog."""
    out, places = b"%PDF-1.7\n", []
    for number, body in enumerate(objects, 1):
        places.append(len(out))
        out += b"%d 0 obj\n%s\nendobj\n" % (number, body)
    table = b"".join(b"%010d 00000 n \n" % place for place in places)
    return out + (b"xref\n0 %d\n0000000000 65535 f \n%strailer\n<< /Size %d /Root 1 0 R >>\n"
                  b"startxref\n%d\n%%%%EOF\n"
                  % (len(objects) + 1, table, len(objects) + 1, len(out)))


def cms(covered, signer, options=()):
    """A detached signature by openssl; of SM2 by the tool, which is `options`."""
    with tempfile.TemporaryDirectory() as name:
        data, out = Path(name) / "data", Path(name) / "cms"
        data.write_bytes(covered)
        if signer[0].name.startswith("sm2"):
            form = options[1] if options[1:] else "sign-sm2"
            # What OpenSSL leaves behind when it signs is not ours.
            subprocess.run([options[0], form, *signer, data, out], check=True,
                           env={**os.environ, "ASAN_OPTIONS": "detect_leaks=0"})
            return out.read_bytes()
        return openssl("cms", "-sign", "-binary", "-in", data, "-signer", signer[0], "-inkey",
                       signer[1], "-outform", "DER", *(options or ["-md", "sha256"]))


def update(pdf, objects):
    """What an editor appends: {number: body}, and the cross references that make it count."""
    out, table = bytearray(pdf), bytearray()
    for number, body in sorted(objects.items()):
        table += b"%d 1\n%010d 00000 n \n" % (number, len(out))
        out += b"%d 0 obj\n%s\nendobj\n" % (number, body)
    return bytes(out) + references(pdf, len(out), max(objects, default=0), table)


def packed_update(pdf, objects, is_hybrid=False):
    """The same in an object stream, found by a cross reference stream; of a hybrid file this stands
    beside a table for older readers."""
    highest, size = max(objects), int(re.findall(rb"/Size (\d+)", pdf)[-1])
    container = max(highest + 1, size)
    offsets, packed = b"", b""
    for number, body in objects.items():
        offsets += b"%d %d " % (number, len(packed))
        packed += body + b" "
    out = pdf + b"%d 0 obj\n%s\nendobj\n" % (container, stream(
        zlib.compress(offsets + packed),
        b"/Type /ObjStm /N %d /First %d /Filter /FlateDecode " % (len(objects), len(offsets))))
    rows = {n: struct.pack(">BIH", 2, container, i) for i, n in enumerate(objects)}
    rows |= {container: struct.pack(">BIH", 1, len(pdf), 0),
             container + 1: struct.pack(">BIH", 1, len(out), 0)}
    index = b" ".join(b"%d 1" % n for n in rows)
    previous = re.findall(rb"startxref\s+(\d+)", pdf)[-1]
    at, keys = len(out), b"" if is_hybrid else b"/Prev %s " % previous
    # Each row says how it differs from the one above (PNG, 9.2), as most writers do.
    filtered, above = b"", bytes(7)
    for row in rows.values():
        filtered += b"\x02" + bytes((a - b) % 256 for a, b in zip(row, above))
        above = row
    out += b"%d 0 obj\n%s\nendobj\n" % (container + 1, stream(
        zlib.compress(filtered),
        b"/Type /XRef /Size %d /Root 1 0 R /W [1 4 2] /Index [%s] %s/Filter /FlateDecode "
        b"/DecodeParms << /Predictor 12 /Columns 7 >> " % (container + 2, index, keys)))
    if is_hybrid:
        return out + references(pdf, len(out), container + 1, b"0 0\n", b"/XRefStm %d " % at)
    return out + b"startxref\n%d\n%%%%EOF\n" % at


def references(pdf, at, highest, table, keys=b""):
    """A cross reference section at `at` behind those of the PDF; none where that has none."""
    before = re.findall(rb"/Size (\d+)", pdf), re.findall(rb"startxref\s+(\d+)", pdf)
    if not all(before):
        return b""
    root = re.findall(rb"/Root (\d+) 0 R", pdf)[-1]
    return (b"xref\n%strailer\n<< /Size %d /Root %s 0 R /Prev %s %s>>\nstartxref\n%d\n%%%%EOF\n"
            % (table, max(highest + 1, int(before[0][-1])), root, before[1][-1], keys, at))


def sign(pdf, signer, *, options=(), sub_filter="adbe.pkcs7.detached", number=10, more=b"",
         range_key=b"/ByteRange", change_range=None, signature=None,
         room=HEX_ROOM):
    """An incremental update with one signature over everything but its own string. `signature`:
    its bytes, or what makes them of the bytes that it covers."""
    head = (pdf + b"%d 0 obj\n<< /Type /Sig /Filter /Adobe.PPKLite /SubFilter /%s\n%s/Contents "
            % (number, sub_filter.encode(), more))
    gap = b"<" + b"0" * room + b">"
    tail = b"\n>>\nendobj\n"
    where = range_key + b" [0 %010d %010d %010d]"
    length = len(where % (0, 0, 0))
    start, rest = len(head), len(head) + len(gap)
    tail += references(pdf, rest + length + len(tail), number,
                       b"%d 1\n%010d 00000 n \n" % (number, len(pdf)))
    numbers = [start, rest, length + len(tail)]
    if change_range:
        numbers = change_range(numbers)
    tail = where % tuple(numbers) + tail
    if signature is None:
        signature = cms(head + tail, signer, options)
    elif callable(signature):
        signature = signature(head + tail)
    digits = signature.hex().encode()
    assert len(digits) <= room
    return head + b"<" + digits.ljust(room, b"0") + b">" + tail
