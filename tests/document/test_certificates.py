#!/usr/bin/env python3
"""Whose certificate carries a signature, and at what time: `test_certificates.py TOOL MAKER`."""
import datetime
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from support.documents.electronic_seal import ElectronicSeal
from support.signed_pdf import KEYS, Authority, cms, openssl, plain_pdf, sign
from support.time_authority import TimeAuthority

TOOL, MAKER = sys.argv[1:3]
DAY = 24 * 3600
NOW = int(time.time()) + 60
FOLDER = Path(tempfile.mkdtemp(prefix="guzheng-certificates-"))
SIGNS = "keyUsage=critical,digitalSignature,nonRepudiation"
ISSUES = "basicConstraints=critical,CA:true\nkeyUsage=critical,keyCertSign"
CONFIG = """[ca]
default_ca=a
[a]
database={folder}/index
serial={folder}/serial
new_certs_dir={folder}
policy=p
unique_subject=no
x509_extensions=e
[p]
commonName=supplied
[e]
{extensions}
"""
failed = 0


def check(what, truth, detail=""):
    global failed  # noqa: PLW0603
    print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {detail}"), flush=True)
    failed += not truth


def new_key(name, kind="rsa"):
    path = FOLDER / f"{name}.key"
    openssl("genpkey", *KEYS[kind], "-out", path)
    return path


def when(text):
    """As the openssl command wants it; of a number: seconds from now on."""
    if isinstance(text, str):
        return text + "0101000000Z"
    then = datetime.datetime.fromtimestamp(time.time() + text, datetime.UTC)
    return then.strftime("%Y%m%d%H%M%SZ")


class CertificateSetup:
    def __init__(self):
        (FOLDER / "index").write_text("")
        (FOLDER / "serial").write_text("01\n")
        self.key = new_key("signer")
        self.root = self.certificate("根证书", ISSUES, key=new_key("root"))
        self.roots = FOLDER / "roots"
        self.roots.mkdir()
        (self.roots / "root.pem").write_bytes(self.root[0].read_bytes())

    def certificate(self, name, extensions=SIGNS, issuer=None, *, key=None, digest="sha256",
                    start="2015", end="2045"):
        """(certificate, key), issued by itself where no issuer is given."""
        path, config = FOLDER / f"{name}.crt", FOLDER / "config"
        key = key or self.key
        config.write_text(CONFIG.format(folder=FOLDER, extensions=extensions))
        openssl("req", "-new", "-key", key, "-utf8", "-subj", f"/CN={name}", "-out",
                FOLDER / "request")
        by = ["-cert", issuer[0], "-keyfile", issuer[1]] if issuer else ["-selfsign", "-keyfile",
                                                                        key]
        openssl("ca", "-batch", "-notext", "-utf8", "-config", config, *by, "-md", digest,
                "-startdate", when(start), "-enddate", when(end), "-in", FOLDER / "request", "-out",
                path)
        return path, key

    def signer(self, name, extensions=SIGNS, **more):
        return self.certificate(name, extensions, more.pop("issuer", self.root), **more)

    def result(self, pdf, now=None):
        """state, how many, bytes behind, signer, algorithm, time, detail"""
        path = FOLDER / "a.pdf"
        path.write_bytes(pdf)
        done = subprocess.run([TOOL, "check", path, self.roots, str(now or NOW)], check=True,
                              capture_output=True, text=True, timeout=60)
        return done.stdout.rstrip("\n").split("|")

    def says(self, what, signer, state, word="", now=None, **more):
        got = self.result(sign(plain_pdf(), signer, **more), now)
        check(what, got[0] == state and (word in got[6] if word else got[6] == ""), got)
        return got


GOOD, BAD = "有效", "有效但证书未被信任"


def uses(w):
    purposes = "\nextendedKeyUsage="
    for name, extensions, word in (
            ("for signing", SIGNS, ""),
            ("for what cannot be denied alone", "keyUsage=nonRepudiation", ""),
            ("for anything", "basicConstraints=CA:false", ""),
            ("for mail", SIGNS + purposes + "emailProtection", ""),
            ("to log in", SIGNS + purposes + "clientAuth", ""),
            ("for an authority's own purpose", SIGNS + purposes + "1.2.3.4", ""),
            ("for encryption", "keyUsage=keyEncipherment,dataEncipherment,keyAgreement",
             "加密证书"),
            ("of a web site", SIGNS + purposes + "serverAuth,clientAuth", "网站"),
            ("for programs", SIGNS + purposes + "codeSigning", "软件"),
            ("for time", SIGNS + purposes + "critical,timeStamping", "专用"),
            ("of an authority", ISSUES + ",digitalSignature", "机构证书")):
        w.says(name, w.signer(name, extensions), BAD if word else GOOD, word)


def chains(w):
    for digest in ("md5", "sha1"):
        w.says(f"certified with {digest}", w.signer(digest, digest=digest), BAD, "摘要算法过弱")
    short = w.signer("short", ISSUES, key=new_key("short", "short"))
    by_short = w.signer("by-short", issuer=short)
    options = ["-md", "sha256", "-certfile", short[0]]
    w.says("certified by a short key", by_short, BAD, "过短", options=options)
    between = w.signer("between", ISSUES, key=new_key("between"))
    options = ["-md", "sha256", "-certfile", between[0]]
    w.says("certified by another", w.signer("below", issuer=between), GOOD, options=options)
    w.says("and that one is not there", w.signer("below", issuer=between), BAD, "根证书")
    old = w.certificate("old", ISSUES, key=new_key("old"), digest="sha1")
    (w.roots / "old.pem").write_bytes(old[0].read_bytes())
    w.says("what a root says of itself does not count", w.signer("by-old", issuer=old), GOOD)
    new = [w.certificate(name, ISSUES, key=new_key(name)) for name in ("new-1", "new-2")]
    (w.roots / "bundle.pem").write_text(
        "\ufeff" + "\r\n根证书二\r\n".join(root[0].read_text() for root in new))
    for root in new:
        w.says("one of several roots in a file", w.signer("by-new", issuer=root), GOOD)
    person = w.signer("person", key=new_key("person"))
    options = ["-md", "sha256", "-certfile", person[0]]
    w.says("a person certifies nobody", w.signer("by-person", issuer=person), BAD, "根证书",
           options=options)


def dated(text):
    """Nothing but /M says when it was signed."""
    return {"options": ["-md", "sha256", "-noattr"], "more": b"/M (%s)\n" % text.encode()}


def times(w):
    expired = w.signer("expired", start="2019", end="2021")
    got = w.says("dated back, or honestly old", expired, GOOD, "自称；收到文件时证书已过期",
                 **dated("D:20200601080000+08'00'"))
    check("the time that it states", got[5] == "2020-06-01T08:00:00.000+08:00", got)
    got = w.says("the colon is escaped", expired, GOOD, "自称", **dated("D\\07220200601000000Z"))
    check("the same time", got[5] == "2020-06-01T08:00:00.000+08:00", got)
    w.says("no time is stated", expired, BAD, "没有说明时间",
           options=["-md", "sha256", "-noattr"])
    w.says("signed when it had expired", expired, BAD, "已过期", **dated("D:20220601080000Z"))
    w.says("signed before it began", expired, BAD, "尚未生效", **dated("D:20180601080000Z"))
    young = w.signer("young", start=-DAY)
    w.says("a date before a certificate that is still good", young, GOOD, "不可信",
           **dated("D:20200601080000Z"))
    w.says("a date that is still to come", young, GOOD, "不可信", **dated("D:20400601080000Z"))
    once = w.signer("once", start=-1800, end=-1200)
    w.says("for a single signing, by a clock that is a minute behind", once, GOOD, "自称",
           **dated("D:" + when(-1860)))


def stamped(authority, signer):
    """Makes a signature with a time stamp upon it."""
    def make(covered):
        names = [FOLDER / n for n in ("cms", "value", "query", "token", "stamped")]
        for name in names:
            name.unlink(missing_ok=True)
        names[0].write_bytes(cms(covered, signer))
        subprocess.run([MAKER, "value", *names[:2]], check=True)
        names[3].write_bytes(token_of(authority, names[1].read_bytes()))
        subprocess.run([MAKER, "attach", names[0], *names[3:]], check=True)
        return names[4].read_bytes()
    return make


def token_of(authority, data):
    (FOLDER / "data").write_bytes(data)
    query = openssl("ts", "-query", "-data", FOLDER / "data", "-sha256", "-cert")
    (FOLDER / "answer").write_bytes(authority.answer(query))
    return openssl("ts", "-reply", "-in", FOLDER / "answer", "-token_out")


def proofs(w):
    authority, stranger = TimeAuthority(FOLDER / "tsa"), TimeAuthority(FOLDER / "stranger")
    (w.roots / "tsa.pem").write_bytes(authority.root.root.read_bytes())
    short, later = w.signer("a day", end=DAY), NOW + 40 * DAY
    w.says("it expired since", short, GOOD, "自称", now=later)
    w.says("a time stamp proves when", short, GOOD, now=later, signature=stamped(authority, short))
    w.says("one of an authority that nobody trusts does not", short, GOOD, "自称", now=later,
           signature=stamped(stranger, short))
    other = stamped(authority, short)(b"something else")
    check("the signature of something else", w.result(
        sign(plain_pdf(), short, signature=other), later)[0] == "无效")
    signed = sign(plain_pdf(), short)

    def document_stamp(pdf, by):
        return sign(pdf, short, number=11, sub_filter="ETSI.RFC3161",
                    signature=lambda covered: token_of(by, covered))
    got = w.result(document_stamp(signed, authority), later)
    check("a time stamp of the document does", got[0] == GOOD and "自称" not in got[6]
          and "1 处文档时间戳，经核验有效" in got[6], got)
    got = w.result(document_stamp(signed, stranger), later)
    check("whom nobody trusts is told", "自称" in got[6] and "未被信任" in got[6], got)
    got = w.result(document_stamp(signed, authority).replace(b"A contract", b"B contract"), later)
    check("one that is of other bytes too", got[0] == "无效" and "不符" in got[6], got)
    got = w.result(sign(document_stamp(plain_pdf(), authority), short, number=12), later)
    check("it proves nothing of what came after it", got[0] == GOOD and "自称" in got[6], got)


def peculiar(w):
    """As some programs write them."""
    signer = w.signer("peculiar")
    w.says("what fills the place behind it does not matter", signer, GOOD,
           signature=lambda covered: cms(covered, signer) + b"\xbc\x0e\x2c")
    sha256, sha384 = (bytes.fromhex("06092a864886f70d01010" + end) for end in ("b", "c"))
    w.says("an algorithm for another digest", signer, "不支持", "不一致",
           signature=lambda covered: swap_last(cms(covered, signer), sha256, sha384))


def swap_last(data, old, new):
    """The openssl command names the key's algorithm alone: rsaEncryption."""
    at = data.rindex(old[:-1])
    return data[:at] + new + data[at + len(old):]


def hostile(w):
    data, signature = FOLDER / "data", FOLDER / "signature"
    data.write_bytes(b"the contract")
    signer = w.signer("flipped")
    signature.write_bytes(cms(data.read_bytes(), signer, ["-md", "sha256", "-cades"]))
    done = subprocess.run([MAKER, "flip", signature, data, w.roots], check=False,
                          capture_output=True, text=True, timeout=200)
    check("no bit may be turned", done.returncode == 0, done.stdout)
    first, others = FOLDER / "first.pem", FOLDER / "others.pem"
    subprocess.run([MAKER, "loop", "900", first, others], check=True)
    signed = sign(plain_pdf(), (first, first), room=1000000,
                  options=["-md", "sha256", "-certfile", others])
    began = time.monotonic()
    got = w.result(signed)  # Checking each against each would take far longer than the limit.
    check("900 certificates that issue one another", got[0] == BAD
          and time.monotonic() - began < 20, (got, time.monotonic() - began))


def seals(w):
    authority, stranger = Authority(FOLDER / "sm2", "sm2"), Authority(FOLDER / "other", "sm2")
    (w.roots / "sm2.pem").write_bytes(authority.root.read_bytes())
    holder, other, maker = (authority.person(n) for n in ("某公司", "另一公司", "制章机构"))
    good = ElectronicSeal(holder, maker)

    def says(what, state, word, seal=good, **how):
        pdf = sign(plain_pdf(), None, signature=lambda covered: seal.sign(covered, **how))
        got = w.result(pdf)
        check("a seal " + what, got[0] == state and (word in got[6] if word else got[6] == ""), got)
        return pdf, got
    pdf, got = says("of GB/T 38540", GOOD, "")
    check("who, how and when", got[3:5] == ["某公司", "SM2-256 SM3"]
          and got[5].startswith(time.strftime("%Y-", time.gmtime(NOW + 8 * 3600))), got)
    got = w.result(pdf.replace(b"A contract", b"B contract"))
    check("the file was changed", got[0] == "无效" and "改动" in got[6], got)
    says("whose digest begins with the signer's identity", GOOD, "", with_identity=True)
    says("that names its holder by a digest", GOOD, "",
         ElectronicSeal(holder, maker, by_digest=True))
    says("of GM/T 0031", GOOD, "", ElectronicSeal(holder, maker, is_old=True))
    says("of somebody else", "无效", "使用人", by=other)
    says("that had expired", BAD, "有效期", ElectronicSeal(holder, maker, years=("2019", "2021")))
    says("by a maker whom nobody trusts", BAD, "制作者",
         ElectronicSeal(holder, stranger.person("制章")))
    says("by a holder whom nobody trusts", BAD, "根证书",
         ElectronicSeal(stranger.person("外人"), maker))
    forged = ElectronicSeal(holder, maker)
    forged.der = forged.der.replace(b"a picture", b"A picture")
    says("with another picture", "无效", "制作者", forged)
    forged.der = forged.der.replace(b"\x0c\x0f", b"\x13\x0f")  # its name is of another type
    says("of an unknown form", "不支持", "GB/T 38540", forged)


def main():
    world = CertificateSetup()
    for test in (uses, chains, times, proofs, seals, peculiar, hostile):
        test(world)
    subprocess.run(["rm", "-r", str(FOLDER)], check=True)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
