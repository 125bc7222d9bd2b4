#!/usr/bin/env python3
"""Seals in the forms that Chinese products write, and what a signing service may answer:
`test_seals.py TOOL`."""
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from support.consortium import Checks
from support.documents.electronic_seal import ElectronicSeal
from support.signed_pdf import Authority, pdf_of, sign, stream, update

TOOL = sys.argv[1]
OWNER = "某银行"
CATALOG = b"<< /Type /Catalog /Pages 2 0 R %s>>"
PAGE = b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 300 300] /Contents 4 0 R %s>>"
FORM = b"/AcroForm << /Fields [5 0 R] /SigFlags 3 >> "
PAPER = pdf_of([CATALOG % b"", b"<< /Type /Pages /Kids [3 0 R] /Count 1 >>", PAGE % b"",
                stream(b"A complaint")])
WITH_FIELD = update(PAPER, {
    1: CATALOG % FORM, 3: PAGE % b"/Annots [5 0 R] ", 6: stream(b"", b"/BBox [0 0 119 119] "),
    5: b"<< /Type /Annot /Subtype /Widget /FT /Sig /T (seal) /V 10 0 R /F 132 /P 3 0 R"
       b" /Rect [20 20 139 139] /AP << /N 6 0 R >> >>"})
VALIDATION_DATA = {1: CATALOG % (FORM + b"/DSS 11 0 R "), 11: b"<< /Certs [12 0 R] >>",
                   12: stream(b"a certificate")}
check = Checks()


class Office:
    def __init__(self, folder):
        self.folder, self.roots = folder, folder / "roots"
        national, other = Authority(folder / "sm2", "sm2"), Authority(folder / "ec", "ec")
        self.roots.mkdir()
        for authority in national, other:
            (self.roots / f"{authority.kind}.pem").write_bytes(authority.root.read_bytes())
        self.holder, self.maker = national.person(OWNER), national.person("制章机构")
        self.ecdsa = other.person(OWNER)
        (folder / "paper.pdf").write_bytes(PAPER)

    def ask(self, verb, pdf, *more):
        (self.folder / "a.pdf").write_bytes(pdf)
        return subprocess.run(
            [TOOL, verb, self.folder / "a.pdf", self.roots, str(int(time.time()) + 60), *more],
            check=True, capture_output=True, text=True).stdout.strip()

    def finds(self, what, pdf, state, words=""):
        said = self.ask("check", pdf)
        check(what, said.split("|")[0] == state and words in said, said)

    def answers(self, what, pdf, words):
        said = self.ask("seal", pdf, self.folder / "paper.pdf", OWNER)
        check(what, words in said, said)

    def sealed(self, name="GM.sm2seal", **form):
        return sign(WITH_FIELD, None, sub_filter=name,
                    signature=ElectronicSeal(self.holder, self.maker, **form).sign)


def check_names(office):
    national = {"sub_filter": "GM.sm2cms.detached", "options": [TOOL, "sign-gm"]}
    for what, pdf in [("a seal", office.sealed()),
                      ("a signature", sign(WITH_FIELD, office.holder, **national))]:
        office.finds(f"{what} under its national name", pdf, "有效", OWNER)
        office.finds("on a changed file", pdf.replace(b"A complaint", b"B complaint"), "无效")
        office.answers("as a signing service's answer", pdf, "taken")
    for what, pdf in [
            ("a seal that is named a signature", office.sealed("GM.sm2cms.detached")),
            ("a signature that is named a seal",
             sign(WITH_FIELD, office.holder, sub_filter="GM.sm2seal", options=[TOOL])),
            ("ECDSA that is named SM2",
             sign(WITH_FIELD, office.ecdsa, sub_filter="GM.sm2cms.detached"))]:
        office.finds(what, pdf, "不支持", "不符")
    office.answers("an answer of an unknown type is refused with that reason",
                   office.sealed("Other.seal"), "SubFilter")


def check_forms(office):
    for what, form in [("the form of 2014", {"is_old": True}),
                       ("signatures as r and s", {"is_raw": True}),
                       ("both", {"is_old": True, "is_raw": True})]:
        seal = ElectronicSeal(office.holder, office.maker, **form)
        office.finds(what, sign(PAPER, None, signature=seal.sign), "有效")
        seal.der = seal.der.replace(b"a picture", b"A picture")
        office.finds("with another picture", sign(PAPER, None, signature=seal.sign), "无效",
                     "制作者")


def check_updates(office):
    signed = sign(WITH_FIELD, office.ecdsa)
    archived = update(signed, VALIDATION_DATA)
    office.answers("validation data may follow the signature", archived, "taken")
    note = {3: PAGE % b"/Annots [5 0 R 13 0 R] ",
            13: b"<< /Type /Annot /Subtype /Text /Rect [0 0 0 0] /Contents (paid) >>"}
    for what, pdf, words in [
            ("another text", update(signed, VALIDATION_DATA | {4: stream(b"B")}), "核验不通过"),
            ("another look of the seal", update(archived, {6: stream(b"B")}), "核验不通过"),
            ("a note", update(archived, note), "不一致"),
            ("other bytes", signed + b"more", "附加"),
            ("other bytes behind the data", archived + b"more", "附加")]:
        office.answers(f"but not {what}", pdf, words)


def main():
    with tempfile.TemporaryDirectory() as name:
        office = Office(Path(name))
        check_names(office)
        check_forms(office)
        check_updates(office)
    check.finish()


if __name__ == "__main__":
    main()
