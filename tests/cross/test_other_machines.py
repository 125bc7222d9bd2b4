#!/usr/bin/env python3
"""What cannot be built or packed on this machine is refused at once, with cause and remedy."""
import os
import subprocess
import tempfile
from pathlib import Path

from support.consortium import Checks

ROOT = Path(__file__).resolve().parents[2]


def refusal_of(*command, **environment):
    done = subprocess.run(command, cwd=ROOT, text=True, capture_output=True, check=False,
                          env={**os.environ, **environment})
    return done.stdout + done.stderr if done.returncode != 0 else ""


def main():
    check = Checks()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for library, version in (("libcrypto", "1.1.1w"), ("sqlite3", "3.34.1"),
                                 ("jansson", "2.14")):
            (folder / f"{library}.pc").write_text(
                f"Name: {library}\nDescription: -\nVersion: {version}\n")
        said = refusal_of("meson", "setup", folder / "old", PKG_CONFIG_PATH=name)
        check("setup names all that is too old, and nothing else",
              "system: libcrypto 1.1.1w (needed: 3.0), sqlite3 3.34.1 (needed: 3.37). `make"
              in said, said)
        (folder / "built-for.txt").write_text("loongarch64 /\n")
        said = refusal_of("tools/make-package.sh", folder)
        check("no package of a build for another processor", "is for loongarch64" in said, said)
        said = refusal_of("tools/install-recognition.sh", folder / "recognition")
        check("recognition follows the build", "no library for loongarch64" in said, said)
        said = refusal_of("tools/archive-for.sh", "mips64", folder)
        check("no archive for an unknown processor", "No archive for mips64" in said, said)
    check.finish()


if __name__ == "__main__":
    main()
