#!/usr/bin/python3
"""The scripts that robots and their recorder run in pages (web/robot), on small pages of their own:
web/tests/robot. Skipped (77) without Chromium or web/node_modules."""
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SKIPPED = 77


def main() -> None:
    node = subprocess.run([ROOT / "tools/node.sh"], capture_output=True, text=True, check=False)
    if node.returncode != 0 or shutil.which("chromium-headless-shell") is None or not (
            ROOT / "web/node_modules/playwright-core").exists():
        print("skipped: needs chromium, Node 26 and web/node_modules")
        sys.exit(SKIPPED)
    scripts = sorted((ROOT / "web/tests/robot").glob("*.test.js"))
    sys.exit(subprocess.run([node.stdout.strip() + "/node", "--test", *scripts],
                            check=False).returncode)


if __name__ == "__main__":
    main()
