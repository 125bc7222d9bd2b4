#!/usr/bin/env python3
"""Every test file is known to the build, and no script imports another test:
`test_registered.py BUILD`."""
import json
import re
import sys
from pathlib import Path

from support.consortium import ROOT, Checks


def read_plan(name):
    return json.loads(Path(sys.argv[1], f"meson-info/intro-{name}.json").read_text("utf-8"))


def main():
    check, tests = Checks(), ROOT / "tests"
    commands = [test["cmd"] for test in read_plan("tests")]
    used = {Path(sys.argv[1], word).resolve() for command in commands for word in command}
    used |= {Path(source).resolve() for target in read_plan("targets")
             for part in target["target_sources"] for source in part.get("sources", [])}
    files = {path for pattern in ("test_*.c", "test_*.py", "fuzz_*.c")
             for path in tests.rglob(pattern)}
    check("each test file is built or run", len(files) > 100 and files <= used, files - used)

    desk = {path.name.split(".")[0] for path in (ROOT / "web/tests/desk").glob("*.test.js")}
    played = {word for command in commands if any("web/test_desk.py" in w for w in command)
              for word in command}
    played |= {name for path in tests.glob("*/test_*.py")
               for name in re.findall(r'\brun_browser_test\(\S+, "(\w+)"', path.read_text("utf-8"))}
    check("each script of the bank's desk is run", desk and desk <= played, desk - played)

    importers = [path for folder in (tests, ROOT / "bench") for path in folder.rglob("*.py")
                 if re.search(r"^\s*(from|import) test_", path.read_text("utf-8"), re.M)]
    check("no script imports a test", not importers, importers)
    check.finish()


if __name__ == "__main__":
    main()
