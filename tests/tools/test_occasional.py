#!/usr/bin/python3
"""An occasional test runs after a change to what it tests: `test_occasional.py BUILD`."""
import importlib
import json
import sys
from pathlib import Path

from support.consortium import ROOT, Checks

BUILD = Path(sys.argv[1])
sys.path.insert(0, str(ROOT / "tools"))
run_tests = importlib.import_module("run_tests")


def chosen(*changed):
    together, alone = run_tests.choose_tests(BUILD, {"rest"}, set(map(Path, changed)))
    return {*together, *alone}


def main():
    check = Checks()
    plan = json.loads((BUILD / "meson-info/intro-tests.json").read_text("utf-8"))
    folders = {folder for test in plan
               for folder in test["env"].get("GUZHENG_TESTED_FOLDERS", "").split()}
    gone = [folder for folder in folders if not (ROOT / folder).exists()]
    check("each tested folder exists", folders and not gone, gone)

    always = chosen()
    check("one script of an area always runs",
          "e2e/robot_filing" in always and "e2e/robot_values" not in always)
    after_robot = chosen("src/robot/meson.build") - always
    check("a change brings back its own area and no other",
          "e2e/robot_values" in after_robot and "e2e/cluster" not in after_robot, after_robot)
    check("a changed script runs", chosen("tests/e2e/test_cluster.py") - always == {"e2e/cluster"})
    everything = {name for part in run_tests.choose_tests(BUILD, {"rest"}, None) for name in part}
    occasional = {name for part in run_tests.choose_tests(BUILD, {"occasional"}, None)
                  for name in part}
    check("the campaigns run all that CI leaves out", everything - always == occasional)
    targets = run_tests.targets_of_tests(BUILD, {"intake/charset"})
    programs = [target for target in targets if not target.startswith("data/fonts/")]
    check("a unit test builds only its own program and the fonts",
          programs == ["tests/test_intake"] and targets != programs, targets)
    check("a script builds every program",
          "all" in run_tests.targets_of_tests(BUILD, {"e2e/suits"}))
    check.finish()


if __name__ == "__main__":
    main()
