#!/usr/bin/env python3
"""All that `make test` builds compiles for arm64, and unit tests of the lowest layers hold under
emulation: `test_arm64_build.py BUILD`, into BUILD-arm64. Minutes the first time. Skipped (77)
where Debian's packages for arm64 cannot be had."""
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Not those that need Valgrind or SoftHSM, which are of this machine. Of the ways of SM2 only the
# one that arm64 takes, without lanes: each costs minutes.
RUN = re.compile(r"(base|core|log|vault)/"
                 r"(?!token|crypto/secrets|crypto/sm2(_sign)?(_lanes_in_c)?$)")


def main():
    build = f"{sys.argv[1]}-arm64"
    built = subprocess.run([ROOT / "tools/build-arm64.sh", build, "all", "meson-test-prereq"],
                           check=False)
    if built.returncode != 0:
        sys.exit(built.returncode)
    meson = ["meson", "test", "-C", build, "--no-rebuild"]
    listed = subprocess.run([*meson, "--list"], check=True, text=True, capture_output=True).stdout
    names = [name for line in listed.splitlines() if RUN.match(name := line.rpartition(":")[2])]
    assert "core/crypto/hash" in names, listed
    sys.exit(subprocess.run([*meson, "--print-errorlogs", "--timeout-multiplier", "5", *names],
                            check=False).returncode)


if __name__ == "__main__":
    main()
