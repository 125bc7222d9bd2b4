#!/usr/bin/env python3
"""Time stamps of authorities made with openssl: `test_timestamps.py TOOL`."""
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from support.time_authority import TimeAuthority

TOOL = sys.argv[1]
failed = 0
FOLDER = Path(tempfile.mkdtemp(prefix="guzheng-timestamps-"))
TEXT = FOLDER / "text"


def check(what, truth, detail=""):
    global failed
    print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {detail}"), flush=True)
    failed += not truth


def query(suite):
    path = FOLDER / "query"
    path.unlink(missing_ok=True)
    subprocess.run([TOOL, "request", suite, TEXT, path], check=True)
    return path.read_bytes()


def ask(answer, suite, roots, *, text=TEXT, now=None, mode="check"):
    path = FOLDER / "answer"
    path.write_bytes(answer)
    now = now or int(time.time()) + 60
    done = subprocess.run([TOOL, mode, suite, text, path, roots, str(now)], check=False,
                          capture_output=True, text=True, timeout=110)
    return done.stdout.strip() if done.returncode == 0 else done


def good_ones(rsa, sm2):
    for name, authority, suite, form in (("RSA, SHA-256", rsa, "intl", None),
                                         ("RSA over SM3", rsa, "gm", None),
                                         ("SM2 as CMS", sm2, "gm", "stamp-sm2"),
                                         ("SM2 as GM/T 0010", sm2, "gm", "stamp-gm")):
        answer = authority.answer(query(suite), TOOL, form)
        root = authority.root.root
        got = str(ask(answer, suite, root))
        year = time.strftime("%Y-", time.gmtime())
        check(name, got.startswith(f"valid|测试时间戳机构|{year}") and got.endswith("|77"), got)
        check(f"{name}: no bit may be turned", ask(answer, suite, root, mode="flip") == "",
              ask(answer, suite, root, mode="flip"))


def issuers():
    """RFC 5035 section 5.4: the signer's certificate first, then others."""
    authority = TimeAuthority(FOLDER / "chain", names_issuers="yes")
    got = str(ask(authority.answer(query("intl")), "intl", authority.root.root))
    check("that names its issuer too", got.startswith("valid|"), got)
    both = FOLDER / "both"
    both.mkdir()
    (both / "tsa.pem").write_bytes(authority.certificate.read_bytes())
    got = str(ask(authority.answer(query("intl")), "intl", both))
    check("also where the issuer is not known", got.startswith("valid|"), got)


def purposes():
    """RFC 3161 section 2.3: for time alone, and critical."""
    for number, purpose in enumerate(("timeStamping", "critical,timeStamping,emailProtection")):
        authority = TimeAuthority(FOLDER / f"purpose-{number}", "sm2", purpose=purpose)
        got = str(ask(authority.answer(query("gm"), TOOL), "gm", authority.root.root))
        check(f"a certificate for {purpose}", got.startswith("untrusted|"), got)


def bad_ones(rsa, sm2):
    answer, root = rsa.answer(query("intl")), rsa.root.root
    other = FOLDER / "other"
    other.write_text("something else\n")
    got = str(ask(answer, "intl", root, text=other))
    check("of something else", got.startswith("of another|"), got)
    got = str(ask(answer, "gm", root))
    check("of another suite's digest", got.startswith("of another|"), got)
    got = str(ask(answer, "intl", sm2.root.root))
    check("another root", got.startswith("untrusted|"), got)
    got = str(ask(answer.replace(b"\x02\x01\x00", b"\x02\x01\x02", 1), "intl", root))
    check("a refusal is none", got == "GZ_MISSING", got)
    for broken in (b"", b"{}", answer[:-1], answer + b"\0"):
        got = str(ask(broken, "intl", root))
        check(f"{len(broken)} bytes that are no answer", got == "GZ_MALFORMED", got)
    mail = sm2_person(sm2)
    got = str(ask(mail, "gm", sm2.root.root))
    check("signed by somebody who is no authority for time", got.startswith("untrusted|"), got)


def sm2_person(sm2):
    """The same root also certified this one, for other things."""
    certificate, key = sm2.root.person("张三")
    out, asked = FOLDER / "by-person", FOLDER / "asked"
    asked.write_bytes(query("gm"))
    subprocess.run([TOOL, "stamp-sm2", certificate, key, asked, out], check=True)
    return out.read_bytes()


def main():
    TEXT.write_text("guzheng/test\n7\nroot\n")
    rsa, sm2 = TimeAuthority(FOLDER / "rsa"), TimeAuthority(FOLDER / "sm2", "sm2")
    good_ones(rsa, sm2)
    issuers()
    purposes()
    bad_ones(rsa, sm2)
    subprocess.run(["rm", "-rf", FOLDER], check=True)
    sys.exit(failed > 0)


if __name__ == "__main__":
    main()
