#!/usr/bin/python3
"""The pages in a real Chromium, over the demonstration as `make run` starts it: each script of
web/tests, one after the other.

`test_pages.py [NAME…]` runs only those; PAGES_FOLDER=F takes the demonstration that runs in F.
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

from support.consortium import PROGRAM, Checks, free_ports
from support.waiting import until

ROOT = Path(__file__).resolve().parents[2]

START_S, SCRIPT_S = 300, 900


def start(folder, names):
    env = {**os.environ, "GUZHENG": PROGRAM, "LOANS": "6", "BASE_PORT": str(free_ports(9)),
           "FOLDER": str(folder / "demo"), "CONTESTED": "0"}
    behaviour = json.loads((ROOT / "sandbox/demonstration.json").read_bytes())
    behaviour["settings"]["manual_requests"] = ["withdrawal"]  # a script's judge rules on them
    if names == ["roles"]:  # the other scripts look at cases between two steps of the court
        behaviour["settings"]["court_step_s"] = 1
        env["COLLECT"] = "1"  # the robot ends one system for all loans before it begins the next
    env["BEHAVIOUR"] = str(folder / "behaviour.json")
    Path(env["BEHAVIOUR"]).write_text(json.dumps(behaviour), "utf-8")
    with open(folder / "run.log", "w", encoding="utf-8") as log:
        return subprocess.Popen([ROOT / "tools/run-demo.sh"], stdin=subprocess.DEVNULL, stdout=log,
                                stderr=log, env=env)


def is_ready(demo, folder):
    said = (folder / "run.log").read_text("utf-8", errors="replace")
    assert demo.poll() is None, f"the demonstration does not start: {said[-3000:]}"
    return "按 Ctrl-C 停止" in said


def is_wanted(name, names):
    if names:
        return name in names
    return name != "roles" and (name != "engines" or "GUZHENG_SOAK" in os.environ)


def run_scripts(check, demo, names):
    port = int((demo / "base-port").read_text(encoding="utf-8"))
    world = {**os.environ, "FOLDER": str(demo), "BANK": f"http://127.0.0.1:{port + 7}",
             "COURT": f"http://127.0.0.1:{port + 8}", "GUZHENG": PROGRAM}
    node = subprocess.run([ROOT / "tools/node.sh"], capture_output=True, text=True, check=True)
    for script in sorted((ROOT / "web/tests").glob("*.test.js")):
        name = script.name.split(".")[0]
        if not is_wanted(name, names):
            continue
        if name == "engines":
            world["OLD_BROWSERS"] = str(Path(PROGRAM).parent / "old-browsers")
            subprocess.run([ROOT / "tools/install-old-browsers.sh", world["OLD_BROWSERS"]],
                           check=True)
        done = subprocess.run([node.stdout.strip() + "/node", "--test", "--test-reporter=spec",
                               script], env=world, text=True, capture_output=True, check=False,
                              timeout=SCRIPT_S)
        skipped = not re.search(r"skipped 0$", done.stdout, re.M)
        print(done.stdout + done.stderr)
        check(script.name, done.returncode == 0 and not skipped)


def main():
    check = Checks()
    for name in sys.argv[1:]:
        assert (ROOT / f"web/tests/{name}.test.js").exists(), f"there is no script {name}"
    if "PAGES_FOLDER" in os.environ:
        run_scripts(check, Path(os.environ["PAGES_FOLDER"]), sys.argv[1:])
        check.finish()
    with tempfile.TemporaryDirectory() as name:
        demo = start(Path(name), sys.argv[1:])
        try:
            until(lambda: is_ready(demo, Path(name)), seconds=START_S)
            run_scripts(check, Path(name) / "demo", sys.argv[1:])
        finally:
            demo.send_signal(signal.SIGTERM)
            demo.wait(timeout=60)
    check.finish()


if __name__ == "__main__":
    main()
