"""Helpers for the tests that run `guzheng drill`."""
import json
import os
import subprocess
from pathlib import Path

from support.consortium import PROGRAM

DRILL_S = 1200


def start_drill(name, folder, *arguments, program=PROGRAM, **popen_options):
    return subprocess.Popen([program, "drill", "run", name, "--folder", folder, *arguments],
                            text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                            stderr=subprocess.PIPE, **popen_options)


def wait_for_drill_report(drill, folder):
    """Waits for the drill to end, and returns (its output, its report or None)."""
    output = "".join(drill.communicate(timeout=DRILL_S))
    path = folder / "report.json"
    return output, json.loads(path.read_text()) if path.exists() else None


def drill_process_ids(folder):
    """Returns the IDs of a drill's processes, which all have its folder as working directory."""
    found = []
    for place in Path("/proc").glob("[0-9]*/cwd"):
        try:
            found += [place.parent.name] * (os.readlink(place) == str(folder.resolve()))
        except OSError:
            continue
    return found


def report_pdf_text(folder):
    text = subprocess.run(["pdftotext", "-layout", folder / "report.pdf", "-"], check=True,
                          capture_output=True, text=True).stdout
    return "".join(text.split())
