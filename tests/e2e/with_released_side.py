#!/usr/bin/python3
"""Runs a script with the bank or the courts' platform of an earlier release:
`with_released_side.py bank|court SCRIPT`. GUZHENG_RELEASED names that release's program, which also
makes the configuration. The script learns the side from GUZHENG_RELEASED_SIDE."""
import os
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

from support.consortium import PROGRAM, SKIPPED

# What the commands of each side have among their arguments.
SIGNS = {"bank": "*/demo/bank/*", "court": "*/platform.yaml*"}


def main():
    side, script = sys.argv[1:]
    released = os.environ.get("GUZHENG_RELEASED")
    if not released:
        print("GUZHENG_RELEASED does not name the program of an earlier release")
        sys.exit(SKIPPED)
    fonts = Path(PROGRAM).parent / "data/fonts"
    with tempfile.TemporaryDirectory() as folder:
        program = Path(folder) / "guzheng"
        program.write_text(f'#!/bin/sh\ncase "$*" in init-demo*|{SIGNS[side]}) '
                           f'exec {shlex.quote(released)} "$@";; esac\n'
                           f'exec {shlex.quote(PROGRAM)} "$@"\n')
        program.chmod(0o755)
        environment = {"GUZHENG_FONTS": str(fonts), **os.environ, "GUZHENG": str(program),
                       "GUZHENG_RELEASED_SIDE": side}
        sys.exit(subprocess.run([sys.executable, script], env=environment, check=False).returncode)


if __name__ == "__main__":
    main()
