#!/usr/bin/env python3
"""A published certificate with its original and policy: each part is altered in turn, and every
alteration must be caught by the check of docs/spec/format.md that is meant for it."""
import tempfile

from support.consortium import ROOT, Checks, verify
from support.tamper import Tamper


def main():
    check = Checks()
    vectors = ROOT / "tests/vectors"
    for suite, other in (("gm", "intl"), ("intl", "gm")):
        print(f"suite {suite}")
        certificate = vectors / f"{suite}-001.gzcert"
        original = vectors / f"{suite}-contract-0.pdf"
        policy = vectors / f"{suite}.policy"
        status, report = verify(policy, certificate, original)
        check("untouched it is valid", status == 0, report)
        with tempfile.TemporaryDirectory() as folder:
            tamper = Tamper(folder, policy, check, certificate, original)
            tamper.all(vectors / f"{other}.policy")
    check.finish()


if __name__ == "__main__":
    main()
