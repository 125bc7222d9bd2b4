#!/usr/bin/env python3
"""Certificate PDF and evidence package: what stands on the pages, what is attached, and that the
verifier takes one certificate or none: `test_forms.py PROGRAM VECTORS`."""
import json
import os
import re
import shutil
import struct
import subprocess
import sys
import tempfile
import zipfile
import zlib
from pathlib import Path

from support.sanitizer import is_sanitized

PROGRAM, VECTORS = sys.argv[1], Path(sys.argv[2])
PDF_NAME, CERT_NAME = "certificate.pdf", "certificate.gzcert"
failed = 0


def check(what, truth, detail=""):
    global failed
    print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {detail}"))
    failed += not truth


def run(*arguments, **more):
    return subprocess.run([str(a) for a in arguments], capture_output=True, timeout=300,
                          stdin=subprocess.DEVNULL, check=False, **more)


def verify(*arguments, policy="gm.policy"):
    return run(PROGRAM, "verify", "--policy", VECTORS / policy, *arguments)


def report(path, *originals, policy="gm.policy"):
    out = verify("--json", path, *originals, policy=policy)
    return out.returncode, json.loads(out.stdout) if out.stdout else {}


def results(folder, suffix, contents):
    """What each of them is, verified in one go: {name: result}."""
    if folder.exists():
        shutil.rmtree(folder)
    folder.mkdir()
    for name, content in contents:
        (folder / f"{name:08}.gzcert{suffix}").write_bytes(content)
    out = verify("--json", folder)
    lines = [json.loads(line) for line in out.stdout.splitlines()]
    return {int(Path(line["certificate"]).name.split(".")[0]): line["result"]
            for line in lines if "certificate" in line}


def render(gzcert, out, *originals, policy="gm.policy"):
    """With nothing beside the certificate: what lies there counts as given."""
    with tempfile.TemporaryDirectory() as alone:
        return verify("--render", out, shutil.copy(gzcert, alone), *originals, policy=policy)


def text_of(pdf):
    """The text of all pages, without the white space that layout makes."""
    text = run("pdftotext", "-layout", pdf, "-").stdout.decode()
    return re.sub(r"\s+", "", text)


def qpdf(*arguments):
    out = run("qpdf", *arguments)
    if out.returncode not in (0, 3):
        raise RuntimeError(out.stderr.decode())


# --- the page ------------------------------------------------------------------------------------

def page_says_what_the_certificate_says(folder):
    good, pdf = VECTORS / "gm-001.gzcert", folder / "good.pdf"
    check("rendered", render(good, pdf).returncode == 3 and pdf.exists())
    _, said = report(good)
    text = text_of(pdf)
    wanted = [v for v in said["disclosed"].values() if isinstance(v, str)]
    original = said["disclosed"]["file/1"]
    wanted += [original["name"], original["sm3"], original["sha256"], f"{original['size']}字节"]
    wanted += [said["entry"][m] for m in ("id", "org", "kind", "matter", "fingerprint",
                                          "recorded_at")]
    wanted += [said["position"]["origin"], said["position"]["root"], *said["times"]["witnesses"]]
    wanted += ["存证证书", "借款合同", "合同金额", "不晚于2026-03-0510:30:02", "3602秒", "延迟存证",
               "不是联盟链", "本证书不证明", "提交机构自称", "第1页共2页", "guzhengverify--policy"]
    missing = [w for w in wanted if re.sub(r"\s+", "", w) not in text]
    check("every value and time stands on the page", not missing, missing)
    first = re.sub(r"\s+", "", run("pdftotext", "-raw", "-l", "1", pdf, "-").stdout.decode())
    check("the first page has the facts as people write them, and no digest",
          all(w in first for w in ("张伟", "10,000.00元", "2026年3月5日10:30", "court.sd"))
          and original["sm3"] not in first, first)
    check("never says 「当日存证」: a printed certificate, with which no file was compared",
          "当日存证" not in text)
    fonts = run("pdffonts", pdf).stdout.decode().splitlines()[2:]
    check("all fonts are embedded and cut", fonts and all(" yes yes yes" in f for f in fonts),
          fonts)


def attachment_is_the_certificate(folder):
    good, pdf, out = VECTORS / "gm-001.gzcert", folder / "good.pdf", folder / "detached"
    listed = run("pdfdetach", "-list", pdf).stdout.decode()
    check("one attachment", listed.startswith("1 embedded file"), listed)
    run("pdfdetach", "-save", "1", "-o", out, pdf)
    check("it is the certificate to the byte", out.read_bytes() == good.read_bytes())


def page_is_reproducible(folder):
    good, again = VECTORS / "gm-001.gzcert", folder / "again.pdf"
    render(good, again, VECTORS / "gm-contract-0.pdf")
    check("same input, same bytes", again.read_bytes() == (folder / "good.pdf").read_bytes())
    fresh = folder / "fresh.pdf"
    render(folder / "good.pdf", fresh)
    check("rendered from the PDF: the same bytes", fresh.read_bytes() == again.read_bytes())


def qr_code_is_read(folder):
    if run("sh", "-c", "command -v zbarimg").returncode != 0:
        print("skip the QR code: zbarimg is missing")
        return
    run("pdftoppm", "-r", "200", "-png", "-f", "1", "-l", "1", folder / "good.pdf", folder / "page")
    read = run("zbarimg", "-q", "--raw", next(folder.glob("page*.png"))).stdout.decode().strip()
    _, said = report(folder / "good.pdf")
    wanted = (f"GZ1:{said['position']['origin']}:{said['position']['index']}:"
              f"{said['entry']['fingerprint']}:{said['entry']['id']}")
    check("the QR code locates the record", read == wanted, (read, wanted))


def all_vectors_render(folder):
    wrong, rendered = [], 0
    rows = json.loads((VECTORS / "vectors.json").read_text())
    if "GUZHENG_SOAK" not in os.environ:  # the same certificates are there in the other suite
        rows = [row for row in rows if not row["certificate"].startswith("intl")][::3]
    for row in rows:
        out = folder / "vector.pdf"
        out.unlink(missing_ok=True)
        status = render(VECTORS / row["certificate"], out, policy=row["policy"]).returncode
        if status in (0, 3):
            again, _ = report(out, policy=row["policy"])
            rendered += 1
            if not out.exists() or again != status:
                wrong.append((row["about"], status, again))
        elif out.exists():
            wrong.append((row["about"], "rendered although invalid"))
    check("every vector that holds is rendered, and no other", not wrong and rendered > 10,
          (rendered, wrong[:5]))


# --- PDF -----------------------------------------------------------------------------------------

def attach(pdf, content, name, out, key, media="application/octet-stream"):
    part = out.with_suffix(".part")
    part.write_bytes(content)
    qpdf(pdf, "--add-attachment", part, f"--filename={name}", f"--key={key}", f"--mimetype={media}",
         "--", out)


def strangers_pdfs(folder):
    pdf, original = folder / "good.pdf", VECTORS / "gm-contract-0.pdf"
    gzcert = (VECTORS / "gm-001.gzcert").read_bytes()
    status, said = report(pdf, original)
    check("the PDF alone is enough", status == 0 and said["form"] == "pdf", said.get("reason"))
    out = verify(pdf, original).stdout.decode()
    check("its pages are said not to be checked", "页面本身未核对" in out, out[:200])

    def fails(what, path, word):
        status, said = report(path)
        check(what + ": check 1", (status, said.get("check")) == (1, 1) and word in said["reason"],
              said)

    none, more, same = folder / "none.pdf", folder / "more.pdf", folder / "same.pdf"
    qpdf(pdf, "--remove-attachment=certificate.gzcert", none)
    fails("no certificate", none, "没有证书数据")
    attach(pdf, (VECTORS / "gm-002.gzcert").read_bytes(), "other.gzcert", more, "second")
    fails("two certificates", more, "多于一份")
    attach(pdf, gzcert, "certificate.gzcert", same, "copy")
    fails("the same one twice", same, "多于一份")
    attach(pdf, gzcert, "photo.jpg", same, "copy")
    fails("a second one under another name", same, "多于一份")
    attach(pdf, b"a note", "note.txt", more, "note", "text/plain")
    check("another attachment does no harm", report(more, original)[0] == 0)
    attach(none, gzcert, "renamed.bin", same, "renamed")
    check("a renamed one is found by its content", report(same, original)[0] == 0)
    altered = gzcert.replace(b'"suite": "gm"', b'"suite":"gm" ')
    attach(none, altered.replace(b'"proof": "', b'"proof": "x'), "a.gzcert", same, "k")
    check("an altered attachment is invalid", report(same)[0] == 1)
    attach(none, gzcert + b" " * (4 << 20), "a.gzcert", same, "k")
    fails("a certificate of more than 4 MiB", same, "4 MiB")
    locked = folder / "locked.pdf"
    qpdf("--encrypt", "", "x", "256", "--", pdf, locked)
    fails("encrypted", locked, "加密")


def altered_pages(folder):
    """The page may say anything; the report shows what the certificate says."""
    pdf, altered = folder / "good.pdf", folder / "altered.pdf"
    other = folder / "other.pdf"
    render(VECTORS / "gm-003.gzcert", other)
    qpdf(pdf, "--pages", other, "1", "--", altered)
    status, said = report(altered, VECTORS / "gm-contract-0.pdf")
    check("another page around the true certificate: its values are shown",
          status == 0 and said["entry"]["id"] == report(pdf)[1]["entry"]["id"], said)


def damaged_pdfs(folder):
    whole = (folder / "good.pdf").read_bytes()
    cuts = range(8, len(whole) - 8, len(whole) // 40)
    said = results(folder / "cut", ".pdf", ((n, whole[:n]) for n in cuts))
    check("a PDF that is cut is invalid", said == {n: "invalid" for n in cuts}, said)
    places = range(0, len(whole), len(whole) // 150)
    said = results(folder / "flipped", ".pdf", (
        (n, whole[:n] + bytes([whole[n] ^ 0x55]) + whole[n + 1:]) for n in places))
    check("a flipped byte never crashes the reader", set(said) == set(places), said)


def bomb(folder):
    """A cross-reference stream that unpacks to 4 GiB."""
    packer, piece = zlib.compressobj(9), bytes(1 << 24)
    first, again = (packer.compress(piece) + packer.flush(zlib.Z_FULL_FLUSH) for _ in range(2))
    packed = first + 255 * again + packer.flush()
    head = b"%PDF-1.7\n"
    body = (b"1 0 obj\n<< /Type /XRef /Size 2 /W [1 2 1] /Root 1 0 R /Filter /FlateDecode /Length "
            + str(len(packed)).encode() + b" >>\nstream\n" + packed + b"\nendstream\nendobj\n")
    path = folder / "bomb.pdf"
    path.write_bytes(head + body + b"startxref\n" + str(len(head)).encode() + b"\n%%EOF\n")
    out = verify("--json", path)
    check("a bomb in a PDF is refused", out.returncode == 1, (out.returncode, out.stderr[:200]))


# --- package -------------------------------------------------------------------------------------

def package(path, members, method=zipfile.ZIP_DEFLATED):
    with zipfile.ZipFile(path, "w", method) as z:
        for name, content in members:
            z.writestr(zipfile.ZipInfo(name), content, compress_type=method)


def packages(folder):
    gzcert = (VECTORS / "gm-001.gzcert").read_bytes()
    pdf = (folder / "good.pdf").read_bytes()
    original = (VECTORS / "gm-contract-0.pdf").read_bytes()
    path = folder / "case.gzcert.zip"
    both = [(CERT_NAME, gzcert), (PDF_NAME, pdf)]
    package(path, both + [("files/1-合同.pdf", original)])
    status, said = report(path)
    check("a package is enough by itself", status == 0 and said["form"] == "package", said)
    check("its originals are listed", said["originals"][0]["path"] == "files/1-合同.pdf", said)
    package(path, both)
    check("without its original: incomplete", report(path)[0] == 3)
    check("the original given beside it: valid",
          report(path, VECTORS / "gm-contract-0.pdf")[0] == 0)
    package(path, both + [("files/1", original + b"x")])
    check("an altered original: check 3", report(path)[1]["check"] == 3)

    def fails(what, members, word, method=zipfile.ZIP_DEFLATED):
        package(path, members, method)
        status, said = report(path)
        check(what + ": check 1", (status, said.get("check")) == (1, 1) and word in said["reason"],
              said)

    fails("no certificate", [(PDF_NAME, pdf)], "没有 certificate.gzcert")
    fails("no PDF", [(CERT_NAME, gzcert)], "没有 certificate.pdf")
    fails("its PDF has another one", [(CERT_NAME, (VECTORS / "gm-002.gzcert").read_bytes()),
                                      (PDF_NAME, pdf)], "另一份")
    fails("another white space is another one", [(CERT_NAME, gzcert + b"\n"), (PDF_NAME, pdf)],
          "另一份")
    for name in ("files/../x", "/files/x", "../x", "files/a/../../x", "files/a\\..\\x", "C:\\x",
                 "c:/files/x", ".."):
        fails(f"member {name!r}", both + [(name, original)], "不合规定的成员")
    fails("a name twice", both + [("files/a", original), ("files/a", original)], "")
    fails("a name twice but for case", both + [("files/a", original), ("files/A", original)], "重名")
    fails("a name twice but for its dots", both + [("files/a", original), ("files/./a", original)],
          "重名")
    fails("two packages in one", [(f"{f}/{n}", c) for f in "ab" for n, c in both], "几份证据包")
    fails("an unusual packing", both + [("files/a", original)], "不常用", zipfile.ZIP_BZIP2)


def packed_again(folder):
    """As people, Macs and Windows pack the same files: nothing is called altered."""
    gzcert, pdf = (VECTORS / "gm-001.gzcert").read_bytes(), (folder / "good.pdf").read_bytes()
    original = (VECTORS / "gm-contract-0.pdf").read_bytes()
    path = folder / "again.zip"
    both = [(CERT_NAME, gzcert), (PDF_NAME, pdf)]
    whole = both + [("files/1-合同.pdf", original)]
    clutter = [("__MACOSX/._certificate.pdf", b"x"), ("__MACOSX/files/._1-合同.pdf", b"x"),
               (".DS_Store", b"x"), ("files/.DS_Store", b"x"), ("Thumbs.db", b"x"),
               ("files/Thumbs.db", b"y"), ("files/desktop.ini", b"x")]
    ways = {"with entries of folders": [("files/", b"")] + whole,
            "in a folder": [("证据包/", b"")] + [("证据包/" + n, c) for n, c in whole],
            "by a Mac": whole + clutter,
            "by a Mac, in a folder": [("a/" + n, c) for n, c in whole]
            + [("__MACOSX/a/._certificate.gzcert", b"x"), ("a/.DS_Store", b"x")],
            "with backslashes": both + [("files\\1-合同.pdf", original)],
            "with ./ before each": [("./" + n, c) for n, c in whole],
            "in a folder, under a long name": [("003-还款/" + n, c) for n, c in both]
            + [("003-还款/files/1-" + "合" * 80 + ".pdf", original)],
            "in folders in folders": [("a/" * 500 + n, c) for n, c in whole],
            "its original outside of files/": both + [("合同.pdf", original)]}
    for what, members in ways.items():
        package(path, members)
        status, said = report(path)
        check(f"packed again {what}: valid, no stray", status == 0 and said["strays"] == [], said)
    package(path, whole + [("说明.txt", b"a note"), ("files/说明.txt", b"another")])
    status, said = report(path)
    check("what is no part of it is named", status == 0
          and sorted(said["strays"]) == ["files/说明.txt", "说明.txt"], said)
    package(path, both + [("说明.txt", b"a note")])
    check("a note outside of files/ is no altered original", report(path)[0] == 3)
    name = "1-借款合同.pdf".encode("gb18030")
    package(path, both + [("files/" + "x" * len(name), original)])
    path.write_bytes(path.read_bytes().replace(b"x" * len(name), name))
    status, said = report(path)
    check("a name in GBK is read", status == 0
          and said["originals"][0]["path"] == "files/1-借款合同.pdf", said)
    package(path, [("a/" * 512 + n, c) for n, c in whole])
    out = verify(path).stdout.decode()
    check("a name that is too long is no forgery", "无效" not in out and "不能核验" in out
          and "解压" in out, out)
    package(path, [("report.xlsx", b"x")])
    out = verify(path).stdout.decode()
    check("another ZIP is no forgery", "无效" not in out and "不能核验" in out, out)


def encrypted_or_damaged(folder):
    path = folder / "case.gzcert.zip"
    members = [(CERT_NAME, (VECTORS / "gm-001.gzcert").read_bytes()),
               (PDF_NAME, (folder / "good.pdf").read_bytes()),
               ("files/1", (VECTORS / "gm-contract-0.pdf").read_bytes())]
    package(path, members, zipfile.ZIP_STORED)
    whole = path.read_bytes()
    at = whole.index(b"files/1") + 7
    path.write_bytes(whole[:at] + bytes([whole[at] ^ 1]) + whole[at + 1:])
    check("a flipped byte of a member: check 1", report(path)[1]["check"] == 1)
    cuts = range(0, len(whole), len(whole) // 100)
    said = results(folder / "cut", ".zip", ((n, whole[:n]) for n in cuts))
    check("a package that is cut is never valid", said == {n: "invalid" for n in cuts}, said)
    flags = bytearray(whole)
    for signature, offset in ((b"PK\3\4", 6), (b"PK\1\2", 8)):
        at = whole.rindex(signature)
        flags[at + offset] |= 1
    path.write_bytes(flags)
    check("an encrypted member: check 1", report(path)[1]["check"] == 1)


def zip_bomb(folder):
    """A little more than 2 GiB of zeros; and one whose directory says that it is small."""
    path = folder / "bomb.zip"
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as z:
        z.writestr(CERT_NAME, (VECTORS / "gm-001.gzcert").read_bytes())
        with z.open(zipfile.ZipInfo("files/1"), "w", force_zip64=True) as member:
            block = bytes(1 << 24)
            for _ in range(129):
                member.write(block)
    limit = "true" if is_sanitized() else "ulimit -v 1500000"
    out = run("sh", "-c", f"{limit}; exec '{PROGRAM}' verify --json --policy "
              f"'{VECTORS / 'gm.policy'}' '{path}'")
    said = json.loads(out.stdout)
    check("more than 2 GiB: check 1", said["check"] == 1 and "2 GiB" in said["reason"], said)
    small = folder / "small.zip"
    package(small, [("files/1", bytes(1 << 20))])
    data = bytearray(small.read_bytes())
    for signature, offset in ((b"PK\3\4", 22), (b"PK\1\2", 24)):
        struct.pack_into("<I", data, data.index(signature) + offset, 16)
    small.write_bytes(data)
    check("a member that says it is smaller: check 1", report(small)[1]["check"] == 1)


def main():
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        page_says_what_the_certificate_says(folder)
        attachment_is_the_certificate(folder)
        page_is_reproducible(folder)
        qr_code_is_read(folder)
        all_vectors_render(folder)
        strangers_pdfs(folder)
        altered_pages(folder)
        damaged_pdfs(folder)
        bomb(folder)
        packages(folder)
        packed_again(folder)
        encrypted_or_damaged(folder)
        zip_bomb(folder)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
