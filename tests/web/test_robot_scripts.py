#!/usr/bin/env python3
"""The scripts that robots and their recorder run in pages (web/robot), on small pages of their own:
web/tests/robot. Skipped (77) without Chromium or web/node_modules."""
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SKIPPED = 77


def main() -> None:
    if shutil.which("chromium-headless-shell") is None:
        print("skipped: needs Chromium")
        sys.exit(SKIPPED)
    scripts = sorted((ROOT / "web/tests/robot").glob("*.test.js"))
    sys.exit(subprocess.run(["node", "--test", *scripts], check=False).returncode)


if __name__ == "__main__":
    main()
