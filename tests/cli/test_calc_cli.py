#!/usr/bin/python3
"""guzheng calc: exit status, help, limits, an answer of many pieces, and the vectors of loans."""
import json
import subprocess
import sys
from pathlib import Path
from typing import Any

PROGRAM = sys.argv[1]
LOANS = [json.loads(line) for line in (Path(sys.argv[2]) / "loan.jsonl").read_bytes().splitlines()]
MEGABYTE = 1024 * 1024
LOAN = {"principal": "500000", "annual_rate": "4.35", "interest_from": "1995-01-01",
        "maturity": "2025-01-01", "cutoff": "2025-06-01"}
failed: list[str] = []


def check(what: str, truth: bool, detail: object = "") -> None:
    print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {detail}"))
    if not truth:
        failed.append(what)


def calc(*arguments: str, text: str = "") -> tuple[int, str, str]:
    done = subprocess.run([PROGRAM, "calc", *arguments], input=text, capture_output=True,
                          encoding="utf-8", timeout=60, check=False)
    return done.returncode, done.stdout, done.stderr


def errors(text: str) -> list[tuple[str, str]]:
    return [(error["pointer"], error["code"]) for error in json.loads(text)["errors"]]


def usage() -> None:
    status, out, err = calc("--help")
    check("help", (status, err) == (0, "") and "calc claim --json" in out, (status, err))
    for arguments in ([], ["claim"], ["--json"], ["clam", "--json"], ["fee", "--json", "x"],
                      ["fee", "--jsn"]):
        status, out, err = calc(*arguments)
        check(f"usage: {arguments}", (status, out) == (2, "") and "usage:" in err, status)


def answers() -> None:
    status, out, _ = calc("fee", "--json", text='{"amount":"530978.61"}')
    check("a fee", (status, json.loads(out)) == (0, {"full": "9109.79", "half": "4554.89"}), out)
    status, out, _ = calc("claim", "--json", text=json.dumps(LOAN))
    claim: dict[str, Any] = json.loads(out)
    check("a claim in many pieces", status == 0 and len(out) > MEGABYTE // 8, len(out))
    fen = sum(int(step["amount"].replace(".", "")) for step in claim["steps"])
    check("its steps add up", fen == int(claim["total"].replace(".", "")), fen)


def refusals() -> None:
    status, out, _ = calc("claim", "--json", text=json.dumps(LOAN | {"cutoff": "1994-12-31"}))
    check("a refused claim", (status, errors(out)) == (1, [("/cutoff", "order")]), out)
    for more, expected in ((0, 0), (1, 1)):
        text = '{"amount":"1"}'.ljust(MEGABYTE + more)
        status, out, _ = calc("fee", "--json", text=text)
        check(f"{len(text)} bytes", status == expected, out)
    with open("/dev/full", "wb") as full:
        done = subprocess.run([PROGRAM, "calc", "fee", "--json"], input=b'{"amount":"1"}',
                              stdout=full, stderr=subprocess.PIPE, timeout=60, check=False)
    check("no room for the answer", done.returncode == 4 and done.stderr != b"", done)


def ask_loans(questions: list[Any]) -> tuple[int, list[Any]]:
    status, out, _ = calc("loan", "--json", text="\n".join(
        q if isinstance(q, str) else json.dumps(q) for q in questions))
    return status, [json.loads(line) for line in out.split("\n")[:-1]]


def loan_vectors() -> None:
    status, answered = ask_loans([vector["input"] for vector in LOANS])
    wrong = [(vector["about"], {m: got.get(m) for m in got | vector["output"]
                                if got.get(m) != vector["output"].get(m)})
             for vector, got in zip(LOANS, answered, strict=True) if got != vector["output"]]
    check(f"{len(LOANS)} loans", status == 0 and len(LOANS) >= 180 and not wrong, wrong)


def refused_loans() -> None:
    good = LOANS[0]["input"]
    contract, drawdown = good["records"][:2]
    notes = [drawdown | {"fields": drawdown["fields"] | {"note_no": f"J{n}"}} for n in range(201)]
    cases = [
        ("{", [("", "json")]),
        ({"days": "2026-12-22"},
         [("/days", "unknown_member"), ("/day", "required"), ("/records", "required")]),
        ({"day": "2026-02-30", "records": [1, contract | {"fields": {"amount": 5, "other": 5}}]},
         [("/day", "date"), ("/records/0", "type"), ("/records/1/fields/amount", "type")]),
        (good | {"settings": {"rest_day": "顺延", "rest_days": "顺", "day_base": 365}},
         [("/settings/rest_day", "unknown_member"), ("/settings/rest_days", "enum"),
          ("/settings/day_base", "type")]),
        (good | {"suit": {"day": "2026-12-01", "findings": [], "parties": [[]], "facts": "0"}},
         [("/suit/parties/0", "length"), ("/suit/facts", "length")]),
        (good | {"records": [{}] * 20001}, [("/records", "length")]),
        (good | {"records": [contract, *notes[:101]]}, [("/records", "length")]),
        (good | {"records": [contract, *notes]}, [("/records", "length")])]
    status, answered = ask_loans([*(question for question, _ in cases), "", good])
    check("the loan after refused ones", (status, answered[-1]) == (1, LOANS[0]["output"]), status)
    for (_, wanted), got in zip(cases, answered[:-1], strict=True):
        check(f"a refused loan: {wanted}", errors(json.dumps(got)) == wanted, got)
    early = drawdown | {"fields": drawdown["fields"] | {"term.end": "2025-01-21"}}
    _, (got,) = ask_loans([good | {"records": [contract, early]}])
    check("a maturity before the drawdown stops, and settles nothing",
          [f["code"] for f in got["findings"]] == ["no_plan", "record"] and not got["claim"], got)


usage()
loan_vectors()
refused_loans()
answers()
refusals()
sys.exit(bool(failed))
