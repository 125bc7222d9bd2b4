#!/usr/bin/env python3
"""The unit tests of the page logic: Vitest over web/tests/unit, as `npm run unit` in web/."""
import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def main() -> None:
    env = os.environ | {"NO_COLOR": "1"}
    sys.exit(subprocess.run(["npm", "run", "--silent", "unit"], cwd=ROOT / "web", env=env,
                            check=False).returncode)


if __name__ == "__main__":
    main()
