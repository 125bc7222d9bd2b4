#!/usr/bin/env python3
"""On a system without apt, tools/install-deps.sh lists exactly what is missing. The system is this
one, with a PATH that lacks apt and dpkg."""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from support.consortium import ROOT, Checks


def install_without(*programs, hidden_library=None):
    """Returns the exit status and the lines of the list."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for place in os.get_exec_path()[::-1]:
            for program in Path(place).glob("*"):
                (folder / program.name).unlink(missing_ok=True)
                if not program.name.startswith(("apt", "dpkg", *programs)):
                    (folder / program.name).symlink_to(program)
        if hidden_library:
            (folder / f"{hidden_library}.pc").write_text(
                "Name: x\nDescription: x\nVersion: 1\nRequires: no-such-library\n")
        done = subprocess.run([ROOT / "tools/install-deps.sh", "first"], capture_output=True,
                              text=True, check=False,
                              env=os.environ | {"PATH": name, "PKG_CONFIG_PATH": name})
    sys.stderr.write(done.stderr)
    return done.returncode, [line.strip() for line in done.stderr.splitlines() if line[:1] == " "]


def main():
    check = Checks()
    got = install_without()
    check("where nothing is missing, the build goes on", got == (0, []), got)
    got = install_without("meson", hidden_library="libqpdf")
    check("a program and a library are listed, and nothing else",
          got == (1, ["meson (meson)", "libqpdf.pc (libqpdf-dev)"]), got)
    check.finish()


if __name__ == "__main__":
    main()
