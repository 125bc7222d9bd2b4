"""Skips a test that needs Chromium on a system that has none, such as Ubuntu."""
import shutil
import sys
from pathlib import Path

from support.consortium import SKIPPED

PROGRAMS = ["/usr/bin/chromium", "/usr/bin/chromedriver", "/usr/bin/chromium-headless-shell"]


def need_browser():
    if missing := [program for program in PROGRAMS if not Path(program).exists()]:
        print(f"skipped: Chromium is not installed ({', '.join(missing)})")
        sys.exit(SKIPPED)


def node_for_browser():
    """Returns the path of the Node that runs the scripts which drive Chromium."""
    need_browser()
    return shutil.which("node")
