"""Skips a test that needs Chromium on a system that has none, such as Ubuntu."""
import os
import subprocess
import sys
from pathlib import Path

from support.clock import MACHINE_CLOCK
from support.consortium import ROOT, SKIPPED

PROGRAMS = ["/usr/bin/chromium", "/usr/bin/chromedriver", "/usr/bin/chromium-headless-shell"]


def need_browser():
    if missing := [program for program in PROGRAMS if not Path(program).exists()]:
        print(f"skipped: Chromium is not installed ({', '.join(missing)})")
        sys.exit(SKIPPED)


def node_for_browser():
    """Returns the path of the Node that runs the scripts which drive Chromium."""
    need_browser()
    # Under libfaketime a shell's subshell removes the semaphore that the next command needs.
    return subprocess.check_output([ROOT / "tools/node.sh"], text=True,
                                   env=os.environ | MACHINE_CLOCK).strip() + "/node"
