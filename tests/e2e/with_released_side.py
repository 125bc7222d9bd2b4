#!/usr/bin/env python3
"""Runs a script with the bank or the courts' platform of the oldest supported release:
`with_released_side.py bank|court SCRIPT`. The release's guzheng_for_tests is built once from the
clone's history, unless GUZHENG_RELEASED names it. That program also makes the configuration.
The script finds the side in RELEASED_SIDE."""
import fcntl
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from support.consortium import PROGRAM, ROOT, SKIPPED

BUILD = next(one for one in Path(PROGRAM).parents if (one / "build.ninja").exists())
RELEASE = "1e58f789ef5aa67e9f23a881e4ac40336c31dc8e"
# What the commands of each side have among their arguments.
SIGNS = {"bank": "*/demo/bank/*", "court": "*/platform.yaml*"}


def run(folder, *command):
    subprocess.run(command, cwd=folder, check=True)


def compile_release(source):
    """Builds without optimisation, which is fastest."""
    run(ROOT, "git", "clone", "--quiet", "--shared", "--no-checkout", ".", source)
    run(source, "git", "checkout", "--quiet", "--detach", RELEASE)
    run(source, "meson", "setup", "build", "-Doptimization=0", "-Ddebug=false", "-Dwerror=false")
    run(source, "ninja", "-C", "build", "--quiet", "tests/guzheng_for_tests")
    return source / "build/tests/guzheng_for_tests"


def find_or_build_release():
    """Returns the release's program from the build folder. Both sides may ask at the same time."""
    program = BUILD / f"guzheng-{RELEASE[:8]}"
    with open(program.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if program.exists():
            return program
        if not shutil.which("git") or subprocess.run(["git", "cat-file", "-e", RELEASE], cwd=ROOT,
                                                     check=False).returncode:
            print("This copy lacks the release's commit: run `git fetch --unshallow` in a clone")
            sys.exit(SKIPPED)
        with tempfile.TemporaryDirectory(dir=BUILD) as scratch:
            return compile_release(Path(scratch) / "source").rename(program)


def main():
    side, script = sys.argv[1:]
    released = os.environ.get("GUZHENG_RELEASED") or str(find_or_build_release())
    fonts = BUILD / "data/fonts"
    with tempfile.TemporaryDirectory() as folder:
        program = Path(folder) / "guzheng_for_tests"
        program.write_text(f'#!/bin/sh\ncase "$*" in init-demo*|{SIGNS[side]}) '
                           f'exec {shlex.quote(released)} "$@";; esac\n'
                           f'exec {shlex.quote(PROGRAM)} "$@"\n')
        program.chmod(0o755)
        environment = {"GUZHENG_FONTS": str(fonts), **os.environ, "GUZHENG": str(program),
                       "RELEASED_SIDE": side}
        sys.exit(subprocess.run([sys.executable, script], env=environment, check=False).returncode)


if __name__ == "__main__":
    main()
