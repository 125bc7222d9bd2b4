"""Contracts that are larger than a court takes, for test_late.py: one a scan, of which the suit has
a smaller copy, and one of which none can be made."""
import random
from collections.abc import Callable
from pathlib import Path
from typing import Any

from support.evidence_client import PDF

SIZE = 21 << 20


def scan() -> bytes:
    """Two pages with one picture that does not get smaller."""
    page = (b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 5 0 R"
            b" /Resources << /XObject << /I 6 0 R >> >> >>")
    objects = [b"<< /Type /Catalog /Pages 2 0 R >>",
               b"<< /Type /Pages /Kids [3 0 R 4 0 R] /Count 2 >>", page, page,
               b"<< /Length 27 >>\nstream\nq 595 0 0 842 0 0 cm /I Do Q\nendstream",
               b"<< /Subtype /Image /Width 4096 /Height %d /BitsPerComponent 8 /ColorSpace"
               b" /DeviceGray /Length %d >>\nstream\n%s\nendstream"
               % (SIZE // 4096, SIZE, random.Random(1).randbytes(SIZE))]
    pdf, table = b"%PDF-1.4\n", b"xref\n0 7\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += b"%010d 00000 n \n" % len(pdf)
        pdf += b"%d 0 obj\n%s\nendobj\n" % (number, content)
    return pdf + table + b"trailer\n<< /Size 7 /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n" % len(pdf)


class LargeScans:
    """Its submit takes the place of the chain's, and exchanges the first two contracts' files."""

    def __init__(self, submit: Callable[[Path], Any]) -> None:
        self.send = submit
        self.files = [scan(), PDF.replace(b"trailer", b"%" + b" " * SIZE + b"\ntrailer")]
        self.contracts: list[str] = []
        self.notices: list[str] = []

    def submit(self, folder: Path) -> Any:
        for path in sorted((folder / "files").glob("LS*.pdf"))[:2 - len(self.contracts)]:
            path.write_bytes(self.files[len(self.contracts)])
            self.contracts.append(path.stem)
        answer = self.send(folder)
        self.notices += [n["code"] for f in answer["files"] for n in f.get("notices", [])]
        return answer
