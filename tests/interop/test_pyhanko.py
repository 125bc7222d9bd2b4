#!/usr/bin/env python3
"""PDFs that pyHanko signed are found valid, and changed where it finds that they were:
`test_pyhanko.py TOOL`."""
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from support.signed_pdf import Authority, packed_update, pdf_of, plain_pdf, stream

HERE = Path(__file__).resolve().parent

TOOL = sys.argv[1]


def run(*arguments):
    return subprocess.run([str(a) for a in arguments], capture_output=True, text=True,
                          stdin=subprocess.DEVNULL, check=False, timeout=400)


# It forbids a visible seal behind a certification that permits signatures. Acrobat does not.
STRICTER = ["certified-sealed-again"]


def compare_changes(folder, roots, certificate, key):
    """How many of the changes that pyHanko makes are judged in another way than by itself."""
    field = b"<< /Type /Annot /Subtype /Widget /FT /Tx /T (place) /Rect [9 9 99 30] /P 3 0 R >>"
    plain = pdf_of([
        b"<< /Type /Catalog /Pages 2 0 R /AcroForm << /Fields [5 0 R] >> >>",
        b"<< /Type /Pages /Kids [3 0 R] /Count 1 /MediaBox [0 0 300 300] >>",
        b"<< /Type /Page /Parent 2 0 R /Resources << >> /Contents 4 0 R /Annots [5 0 R] >>",
        stream(b"BT ET"), field])
    failed = 0
    for form, source in [("table", plain), ("packed", packed_update(plain, {5: field}))]:
        (folder / form).mkdir()
        (folder / "form.pdf").write_bytes(source)
        made = run(sys.executable, "-W", "ignore", HERE / "pyhanko_changes.py", folder / "form.pdf",
                   key, certificate, folder / form)
        levels = [line.split() for line in made.stdout.splitlines()]
        failed += len(levels) < 20
        for name, level in levels:
            said = run(TOOL, "check", folder / form / f"{name}.pdf", roots,
                       int(time.time()) + 60).stdout.split("|")
            is_changed = level == "OTHER" and name not in STRICTER
            good = (said[0] == ("有效但其后被改动" if is_changed else "有效")
                    and ("表单有填写" in said[-1]) == ("filled" in name))
            print("ok   " if good else "FAIL ", form, name, level, "" if good else said)
            failed += not good
        if made.returncode != 0:
            print("FAIL ", made.stderr[-1000:])
    return failed


def main():
    failed = 0
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        plain = folder / "plain.pdf"
        plain.write_bytes(plain_pdf())
        roots = folder / "roots"
        roots.mkdir()
        for algorithm in ("ec", "rsa"):
            authority = Authority(folder / algorithm, algorithm)
            (roots / f"{algorithm}.pem").write_bytes(authority.root.read_bytes())
            certificate, key = authority.person("测试·签署")
            for kind, count in (("adobe", "1"), ("pades", "1"), ("twice", "2")):
                signed = folder / f"{algorithm}-{kind}.pdf"
                made = run(sys.executable, HERE / "pyhanko_sign.py", plain, key, certificate,
                           signed, kind)
                said = run(TOOL, "check", signed, roots, int(time.time()) + 60).stdout.split("|")
                good = said[:4] == ["有效", count, "0", "测试·签署"]
                print(("ok   " if good else "FAIL ") + signed.name,
                      "" if good else (said, made.stderr[-500:]))
                failed += not good
        # Its time stamps are by RSA, the last.
        failed += compare_changes(folder, roots, certificate, key)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
