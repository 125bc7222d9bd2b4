"""The Debian package of the build under test."""
import os
import subprocess
import sys
from pathlib import Path

from support.clock import MACHINE_CLOCK
from support.consortium import PROGRAM, ROOT

BUILD = Path(PROGRAM).parent


def make_package(folder):
    made = subprocess.run([ROOT / "tools/make-package.sh", BUILD, folder], text=True,
                          capture_output=True, check=False, env=os.environ | MACHINE_CLOCK)
    if made.returncode != 0:
        sys.exit(made.stdout + made.stderr)
    return Path(made.stdout.strip())


def unpack_program(folder):
    """Returns the package's program, among the files that are installed with it."""
    subprocess.run(["dpkg-deb", "--extract", make_package(folder), folder / "root"], check=True)
    return folder / "root/usr/bin/guzheng"
