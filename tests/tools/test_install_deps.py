#!/usr/bin/env python3
"""On a system without apt, tools/install-deps.sh lists exactly what is missing. The system is this
one, with a PATH that lacks apt and dpkg. An old or missing compiler gets one sentence."""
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


def require_with(program, says, tool):
    """Returns the exit status and the output of require.sh, where this program says this."""
    with tempfile.TemporaryDirectory() as folder:
        stand_in = Path(folder) / program
        stand_in.write_text(f"#!/bin/sh\necho '{says}'\n")
        stand_in.chmod(0o755)
        done = subprocess.run([ROOT / "tools/require.sh", tool], capture_output=True, text=True,
                              check=False, env={"PATH": f"{folder}:{os.environ['PATH']}"})
    return done.returncode, done.stderr


def check_versions(check):
    for tool, program, name, old, new in [
            ("c", "cc", "GCC 16", "12", "16.2.0"),
            ("node", "node", "Node.js 26", "v9.1", "v26.0.0"),
            ("python", "python3", "Python 3.15", "Python 3.9.2", "Python 3.15.1"),
            ("go", "go", "Go 1.27", "go version go1.19.8 linux/amd64", "go version go1.100 linux"),
            ("java", "javac", "Java 25", "javac 17.0.9", "javac 25"),
            ("maven", "mvn", "Maven 3.10", "3.9.11", "4.0.0")]:
        for says in (old, ""):
            status, said = require_with(program, says, tool)
            check(f"{says or 'no answer'} gets one sentence that names {name}",
                  status == 1 and f"needs {name} or" in said and said.count("\n") == 1, said)
        check(f"{new} is enough for {name}", require_with(program, new, tool) == (0, ""))


def main():
    check = Checks()
    got = install_without()
    check("where nothing is missing, the build goes on", got == (0, []), got)
    got = install_without("ninja", hidden_library="libqpdf")
    check("a program and a library are listed, and nothing else",
          got == (1, ["ninja (ninja-build)", "libqpdf.pc (libqpdf-dev)"]), got)
    check_versions(check)
    check.finish()


if __name__ == "__main__":
    main()
