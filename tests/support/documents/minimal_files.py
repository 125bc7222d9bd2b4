"""Builds minimal PDF, PNG and JPEG files. Each embeds a text that makes it unique."""
import io
import struct
import zlib


def pdf(text: str) -> bytes:
    parts = [b"<< /Type /Catalog /Pages 2 0 R >>", b"<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
             b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 300 300] >>"]
    out, table = b"%PDF-1.4\n% " + text.encode() + b"\n", b""
    for n, part in enumerate(parts, 1):
        table += b"%010d 00000 n \n" % len(out)
        out += b"%d 0 obj\n%s\nendobj\n" % (n, part)
    return (out + b"xref\n0 4\n0000000000 65535 f \n" + table
            + b"trailer\n<< /Size 4 /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n" % len(out))


def png(text: str) -> bytes:
    chunks = [(b"IHDR", struct.pack(">IIBBBBB", 8, 8, 8, 0, 0, 0, 0)),
              (b"tEXt", b"Comment\0" + text.encode()),
              (b"IDAT", zlib.compress((b"\0" + b"\xc0" * 8) * 8)), (b"IEND", b"")]
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
        for kind, data in chunks)


def jpeg(text: str) -> bytes:
    from PIL import Image  # noqa: PLC0415 (Schemathesis loads this file without it)

    file = io.BytesIO()
    Image.new("L", (8, 8), 192).save(file, "JPEG", comment=text.encode())
    return file.getvalue()
