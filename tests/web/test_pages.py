#!/usr/bin/env python3
"""The pages in a real Chromium, over the demonstration as `make run` starts it: each script of
web/tests, one after the other.

`test_pages.py [NAME…]` runs only those, and `test_pages.py --except NAME…` all others.
PAGES_FOLDER=F takes the demonstration that runs in F.
`roles`, one short pass for each role, runs only where it is named: `make test` has it as web/roles.
`engines`, which fetches older browsers, runs where it is named, and in `make soak`."""
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from support.browser import need_browser, node_for_browser
from support.clock import MACHINE_CLOCK
from support.consortium import PROGRAM, Checks, free_ports
from support.waiting import until

ROOT = Path(__file__).resolve().parents[2]

START_S, SCRIPT_S = 900, 900
LOG_LINES = 60


def choose_scripts(arguments):
    known = sorted(path.name.split(".")[0] for path in (ROOT / "web/tests").glob("*.test.js"))
    named = [name for name in arguments if name != "--except"]
    assert set(named) <= set(known), f"there is no script {set(named) - set(known)}"
    if named and "--except" not in arguments:
        return sorted(named)
    named += ["roles"] if "GUZHENG_SOAK" in os.environ else ["roles", "engines"]
    return [name for name in known if name not in named]


def start(folder, names):
    env = {**os.environ, "GUZHENG": PROGRAM, "LOANS": "6", "BASE_PORT": str(free_ports(30)),
           "FOLDER": str(folder / "demo"), "CONTESTED": "0",
           **dict.fromkeys(("DECIDED", "BOOKS"), "1" if names == ["roles"] else "0")}
    behaviour = json.loads((ROOT / "sandbox/demonstration.json").read_bytes())
    behaviour["settings"]["manual_requests"] = ["withdrawal"]  # a script's judge rules on them
    if names == ["roles"]:  # the other scripts look at cases between two steps of the court
        behaviour["settings"]["court_step_s"] = 1
    if "robots" not in names:  # the robot ends one system for all loans before it begins the next
        env["COLLECT"] = "1"
    env["BEHAVIOUR"] = str(folder / "behaviour.json")
    Path(env["BEHAVIOUR"]).write_text(json.dumps(behaviour), "utf-8")
    with open(folder / "run.log", "w", encoding="utf-8") as log:
        return subprocess.Popen([ROOT / "tools/run-demo.sh"], stdin=subprocess.DEVNULL, stdout=log,
                                stderr=log, env=env)


def is_ready(demo, folder):
    said = (folder / "run.log").read_text("utf-8", errors="replace")
    assert demo.poll() is None, f"the demonstration does not start: {said[-3000:]}"
    return "Ctrl-C" in said


def last_lines(folder):
    """Of every log. A process that has crashed leaves its report there."""
    return "".join(f"\n--- {log.name}\n" + "\n".join(
        log.read_text("utf-8", errors="replace").splitlines()[-LOG_LINES:])
        for log in [*(folder / "demo/log").glob("*.log"), folder / "demo/steps.txt",
                    folder / "run.log"])


def run_scripts(check, demo, names):
    port = int((demo / "base-port").read_text(encoding="utf-8"))
    world = {**os.environ, "FOLDER": str(demo), "BANK": f"http://127.0.0.1:{port + 7}",
             "COURT": f"http://127.0.0.1:{port + 8}", "CUSTOMERS": f"http://127.0.0.1:{port + 29}",
             "GUZHENG": PROGRAM}
    for name in names:
        script = ROOT / f"web/tests/{name}.test.js"
        if name == "engines":
            world["OLD_BROWSERS"] = str(Path(PROGRAM).parent / "old-browsers")
            subprocess.run([ROOT / "tools/install-old-browsers.sh", world["OLD_BROWSERS"]],
                           check=True, env=os.environ | MACHINE_CLOCK)
        done = subprocess.run([node_for_browser(), "--test", "--test-reporter=spec",
                               script], env=world, text=True, capture_output=True, check=False,
                              timeout=SCRIPT_S)
        skipped = not re.search(r"skipped 0$", done.stdout, re.M)
        print(done.stdout + done.stderr)
        check(script.name, done.returncode == 0 and not skipped)


def run_over_demo(check, names):
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        demo = start(folder, names)
        try:
            until(lambda: is_ready(demo, folder), seconds=START_S)
            run_scripts(check, folder / "demo", names)
            check("no process of the demonstration has ended", demo.poll() is None,
                  last_lines(folder))
        finally:
            demo.send_signal(signal.SIGTERM)
            demo.wait(timeout=60)


def main():
    need_browser()
    check, names = Checks(), choose_scripts(sys.argv[1:])
    if "PAGES_FOLDER" in os.environ:
        run_scripts(check, Path(os.environ["PAGES_FOLDER"]), names)
        check.finish()
    # `engines` drafts suits of loans that the other scripts expect to be untouched, and only
    # `roles` expects the decided suits.
    alone = [name for name in names if name in ("engines", "roles")]
    for group in *([name] for name in alone), [name for name in names if name not in alone]:
        if group:
            run_over_demo(check, group)
    check.finish()


if __name__ == "__main__":
    main()
