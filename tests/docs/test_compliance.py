#!/usr/bin/env python3
"""Each requirement that docs/ops/compliance.md calls met names a test that exists."""
import re

from support.consortium import ROOT, Checks


def exists(test):
    folder, name = test.rsplit("/", 1)
    return any((ROOT / "tests" / folder / file).exists()
               for file in (f"test_{name}.py", f"test_{name}.c", f"fuzz_{name}.c"))


def main():
    check = Checks()
    text = (ROOT / "docs/ops/compliance.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| (\d\.\d+) \|[^|]+\| (\w+) \|[^|]+\|([^|]+)\|$", text, re.M)
    check("all requirements have a row", len(rows) == 96, len(rows))
    unproven = [number for number, state, tests in rows if state == "已实现" and "`" not in tests]
    check("what is met names a test", not unproven, unproven)
    unknown = {test for *_, tests in rows for test in re.findall("`(.+?)`", tests)
               if not exists(test)}
    check("the tests exist", not unknown, unknown)
    check.finish()


if __name__ == "__main__":
    main()
