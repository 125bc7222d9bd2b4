#!/usr/bin/env python3
"""The program and the verification library are hardened, as `readelf` shows them:
`test_hardening.py PROGRAM LIBRARY SANITIZERS`. Skipped (77) in a sanitizer's build."""
import sys

from support.consortium import SKIPPED, Checks
from support.hardening import check_hardened


def main():
    program, library, sanitizers = sys.argv[1:]
    if sanitizers != "none":
        print("skipped: a build with sanitizers is not hardened")
        sys.exit(SKIPPED)
    check = Checks()
    check_hardened(check, program)
    check_hardened(check, library)
    check.finish()


if __name__ == "__main__":
    main()
