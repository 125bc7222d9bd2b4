"""The end of a test run, from Meson's logs: `sum_up_tests.py LOG.json…`. Of each failed test the
checks that failed, else its last lines; then how many passed."""
import fileinput
import json
import re
import sys
from collections import Counter

LINES, WIDTH = 24, 300
REASON_LINES = 6  # that follow the name of a test which Node has failed
SORTS = {"OK": "passed", "EXPECTEDFAIL": "passed", "SKIP": "skipped", "IGNORED": "skipped"}
FAILED = re.compile(r"FAIL|\[  FAILED|×|✘|✖")  # of ours, cmocka, Vitest, Node


def tell(test: dict[str, str]) -> None:
    lines = [line.strip() for key in ("stdout", "stderr") for line in test.get(key, "").split("\n")]
    lines = [line for line in lines if line]
    wrong = [told for i, line in enumerate(lines) if FAILED.match(line)
             for told in lines[i:i + 1 + (REASON_LINES if line.startswith("✖") else 0)]]
    print(f"{test['name']}: {test['result']}")
    for line in (wrong or lines[-LINES:])[:LINES]:
        print("   ", line[:WIDTH])


def main() -> None:
    counts: Counter[str] = Counter()
    try:
        with fileinput.input(sys.argv[1:], encoding="utf-8") as lines:
            for test in map(json.loads, lines):
                sort = SORTS.get(test["result"], "failed")
                counts[sort] += 1
                if sort == "failed":
                    tell(test)
    except OSError:
        sys.exit("no test log: the tests could not be started")
    print(", ".join(f"{counts[sort]} {sort}" for sort in ("passed", "failed", "skipped")))
    sys.exit(1 if counts["failed"] or not counts["passed"] else 0)


if __name__ == "__main__":
    main()
