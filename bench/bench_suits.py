#!/usr/bin/env python3
"""Suits a second: loans in default screened, calculated, drafted with their exhibits, and their
papers drawn as PDF, by a running bank and three courts on this machine.

    GUZHENG=build/guzheng bench/bench_suits.py
"""
import http.client
import json
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from support.consortium import PROGRAM, Consortium

from table import head, row

ROOT = Path(__file__).resolve().parents[1]


LOANS = 1100  # about one in six stops paying
SINGLY = 20
PASSWORD = "a password for the bench"


def typed(*arguments: object) -> str:
    answer = subprocess.run([PROGRAM, *map(str, arguments)], input=PASSWORD + "\n", text=True,
                            capture_output=True, check=False, timeout=600)
    if answer.returncode > 1:
        sys.exit(answer.stderr)
    return answer.stdout


def set_up(chain: Consortium) -> None:
    batch = chain.folder / "batch"
    subprocess.run([ROOT / "tools/demo/make_portfolio.py", "--now", str(int(time.time())),
                    "--loans", str(LOANS), "--originals", "first", batch], check=True,
                   capture_output=True)
    facts = chain.folder / "overdue"
    subprocess.run([ROOT / "tools/demo/make_overdue.py", "--now", str(int(time.time())), facts],
                   check=True, capture_output=True)
    config = chain.chain / "bank/config.yaml"
    with open(config, "a", encoding="utf-8") as file:
        file.write(f"suits: {facts}/suit-facts.json\n")
    chain.start_all()
    chain.submit(batch)
    typed("account", "add", "--config", config, "--name", "yu", "--person", "yu",
          "--branch", "云汀分行", "--role", "officer", "--by", "bench")


def draft_chosen(chain: Consortium, loans: list[str]) -> float:
    """Suits a second, where staff have chosen those that can be sued, as they do on the page."""
    request = {"act": "draft", "user": "yu", "password": PASSWORD, "loans": loans}
    connection = http.client.HTTPConnection("bank")
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.connect(str(chain.socket))
    begin = time.monotonic()
    connection.request("POST", "/control/cases", json.dumps(request),
                       {"Content-Type": "application/json"})
    drafts = json.load(connection.getresponse())["drafts"]
    if [d["outcome"] for d in drafts] != ["drafted"] * len(loans):
        sys.exit(f"not all were drafted anew: {drafts}")
    return len(loans) / (time.monotonic() - begin)


def list_after_import(chain: Consortium) -> dict[str, float]:
    """The command first screens the imported loans. bench_looks.py times it without that."""
    set_up(chain)
    begin = time.monotonic()
    listed = len(json.loads(typed("case", "list", "--user", "yu", "--socket", chain.socket,
                                  "--json"))["loans"])
    return {"listed": listed, "rate": listed / (time.monotonic() - begin)}


def main() -> None:
    tempfile.tempdir = sys.argv[1] if len(sys.argv) > 1 else None
    head("suits")
    with Consortium() as chain:
        ours = list_after_import(chain)
        ask = ["--user", "yu", "--socket", chain.socket, "--json"]
        screened = time.monotonic()
        drafts = json.loads(typed("case", "draft", "--all", *ask))["drafts"]
        drafted = time.monotonic()
        references = [d["reference"] for d in drafts if d["outcome"] == "drafted"]
        for reference in references[:SINGLY]:
            typed("case", "show", reference, "--files", chain.folder / reference, *ask)
        shown = time.monotonic()
        typed("case", "show", *references, "--into", chain.folder / "papers", *ask[:-1])
        written = time.monotonic()
        if len(list(chain.folder.glob("papers/*/complaint.pdf"))) != len(references):
            sys.exit("not all papers were written")
        print(f"{ours['listed']} loans in default, {len(references)} suits", file=sys.stderr)
        row("loans listed a second, just after import", ours["rate"])
        row("suits drafted a second, of all in default",
            f"{len(references) / (drafted - screened):.1f}", 0, "10")
        chosen = [d["id"] for d in drafts if d["outcome"] == "drafted"]
        row("… of those that can be sued, anew", f"{draft_chosen(chain, chosen):.1f}", 0, "10")
        row("suits a second, all papers as files", f"{len(references) / (written - shown):.1f}", 0,
            "20")
        row("… with a command for each", f"{len(references[:SINGLY]) / (shown - drafted):.1f}")


if __name__ == "__main__":
    main()
