#!/usr/bin/env python3
"""`make run LEDGER=chain`: suits are filed on four validators and get their case numbers."""
import json
import os
import subprocess
import tempfile
from pathlib import Path

from support.cluster import need_engine
from support.consortium import PROGRAM, ROOT, Checks, free_ports, run
from support.databases import ENGINE
from support.page_client import PageClient
from support.waiting import is_listening, until

PORTS = 30
DEMO = ROOT / "tools/run-demo.sh"


def check_suits(check, folder, port):
    cases = {path.parent.name: json.loads(path.read_bytes())
             for path in folder.glob("cases/*/filing.json")}
    check("four suits have case numbers", len({c["case_number"] for c in cases.values()}) == 4)
    evidence = [item for case in cases.values() for item in case["evidence"]]
    check("their evidence matches the court's copy, and was fixed on its day", evidence and all(
        e["result"] == "matches" and "当日存证" in e["fixing"]["short"] for e in evidence), cases)
    suit, case = min(cases.items())
    passwords = dict(map(str.split, (folder / "accounts").read_text("utf-8").splitlines()))
    clerk, name = PageClient(port + 8, "court"), f"clerk-{case['court'][1:]}"
    clerk.start_session(user=name, password=passwords[name])
    paper = next(e for e in case["docket"] if e["code"] == "verified")["files"][0]
    report = clerk.call("GET", f"filings/ccb.sd/{suit}/files/{paper['sm3']}")[1].decode()
    check("the court's report describes the chain as the certificate does",
          "多个节点" in report and "不是联盟链" not in report, report)
    nodes = [f"http://127.0.0.1:{port + n}" for n in (1, 2, 3, 10)]
    until(lambda: run("chain", "status", *nodes), lambda done: done.returncode == 0)


def main():
    need_engine()
    check, port = Checks(), free_ports(PORTS)
    with tempfile.TemporaryDirectory() as name:
        folder, log = Path(name, "demo"), Path(name, "demo.log")
        environment = os.environ | {
            "GUZHENG": PROGRAM, "LEDGER": "chain", "DATABASE": ENGINE, "LOANS": "1", "ONCE": "",
            "CONTESTED": "0", "BASE_PORT": str(port), "FOLDER": str(folder)}
        with open(log, "wb") as out, subprocess.Popen(
                [DEMO], env=environment, stdin=subprocess.DEVNULL, stdout=out, stderr=out) as demo:
            try:
                said = until(lambda: log.read_text("utf-8", errors="replace"),
                             lambda text: "Ctrl-C" in text or demo.poll() is not None,
                             seconds=800)
                if check("the demonstration runs to its end", demo.poll() is None, said[-3000:]):
                    check_suits(check, folder, port)
            finally:
                demo.terminate()
        check("nodes and engines end with it",
              not any(is_listening(port + n) for n in range(10, PORTS)))
        other = subprocess.run([DEMO], env=environment | {"LEDGER": "log", "ONCE": "1"},
                               capture_output=True, text=True, check=False)
        check("the other ledger is refused in this folder",
              other.returncode == 1 and "LEDGER=chain" in other.stderr, other)
    check.finish()


if __name__ == "__main__":
    main()
