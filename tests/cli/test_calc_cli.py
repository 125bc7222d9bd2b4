#!/usr/bin/env python3
"""guzheng calc: exit status, help, limits, an answer of many pieces, and the vectors of loans."""
import json
import subprocess
import sys
from datetime import date, timedelta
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


def bullet_loan(rate: str, signed: str = "2026-01-21", own: str = "", **more: str) -> Any:
    """100,000.00 for 60 days, which were not repaid, 30 days later."""
    due, day = (str(date.fromisoformat(signed) + timedelta(n)) for n in (60, 90))
    terms = {"amount": "100000.00", "rate": rate, "term.end": due, "occurred_on": signed}
    contract = {"term.start": signed, "day_base": "360", "compound_rule": "不计收",
                "rest_days": "不顺延", "repayment_method": "利随本清"}
    return {"day": day, "records": [
        {"event": "E1", "source": "core", "kind": "loan.contract",
         "fields": terms | contract | more},
        {"event": "E2", "source": "core", "kind": "loan.drawdown",
         "fields": terms | {"note_no": "JJ-1", "rate": own or rate}}]}


def penalty_rates() -> None:
    def with_set(loan: Any, surcharge: str = "30") -> Any:
        return loan | {"settings": {"penalty_surcharge": surcharge}}
    low, later = bullet_loan("12", penalty_rate="0.8"), bullet_loan("12", "2027-03-21")
    cases = [
        ("five decimals", bullet_loan("7.1775", penalty_rate="10.76625"), [], "897.19"),
        ("below the contract's", low, ["penalty_low"], "66.67"),
        ("below the note's", bullet_loan("3.6", own="6", penalty_rate="5"), ["penalty_low"],
         "416.67"),
        ("equal to the contract's", bullet_loan("12", penalty_rate="12"), [], "1000.00"),
        ("a set surcharge for a low rate", with_set(low), ["penalty_set"], "1300.00"),
        ("the record before the setting", with_set(bullet_loan("12", penalty_rate="18")), [],
         "1500.00"),
        ("assumed until 03-20", bullet_loan("12", "2027-03-20"), ["penalty"], "1500.00"),
        ("unknown from 03-21", later, ["penalty_unknown"], "1000.00"),
        ("set from 03-21", with_set(later, "100"), ["penalty_set"], "2000.00")]
    for (what, _, codes, penalty), got in zip(cases, ask_loans([c[1] for c in cases])[1],
                                              strict=True):
        found = [f["code"] for f in got.get("findings", []) if f["code"].startswith("penalty")]
        check(f"a penalty rate: {what}",
              (found, (got.get("result") or {}).get("penalty")) == (codes, penalty), got)
    for signed, warnings in (("2027-03-20", ["surcharge_high"]), ("2027-03-21", [])):
        claim = ask_loans([bullet_loan("3", signed, penalty_rate="6")])[1][0]["claim"]
        got = json.loads(calc("claim", "--json", text=json.dumps(claim))[1])
        check(f"the range on {signed}", [w["code"] for w in got["warnings"]] == warnings, got)


def long_rates() -> None:
    def claim(**more: str) -> str:
        return calc("claim", "--json", text=json.dumps(
            LOAN | {"interest_from": "2024-12-01", "annual_rate": "4.123457"} | more))[1]
    got = json.loads(claim(penalty_surcharge="33.33"))
    check("a derived rate is exact",
          [n["penalty_rate"] for n in got.get("notes", [])] == ["5.4978052181"], got)
    for member, value, place, code in (
            ("penalty_surcharge", "33.333", "/penalty_surcharge", "rate"),
            ("contract_date", "2027-03-21", "/penalty_rate", "required")):
        out = claim(**{member: value})
        check(f"{member} {value} is refused", errors(out) == [(place, code)], out)


def small_payments() -> None:
    loan = bullet_loan("12", penalty_rate="18")
    suit = ask_loans([loan])[1][0] | {"day": loan["day"]}
    before, after = (str(date.fromisoformat(loan["day"]) + timedelta(n)) for n in (-1, 1))
    for paid, since in (([(after, "0.18"), (after, "0.82")], []),
                        ([(after, "0.18"), (after, "0.83")], ["paid"]),
                        ([(before, "0.60"), (after, "0.60")], ["paid"])):
        sweeps = [{"event": f"S{n}", "source": "core", "kind": "loan.repayment", "fields": {
            "note_no": "JJ-1", "principal": "0.00", "interest": amount, "penalty": "0.00",
            "occurred_on": day, "transaction_no": f"T{n}"}} for n, (day, amount) in enumerate(paid)]
        got = ask_loans([{"day": "2026-05-01", "records": loan["records"] + sweeps,
                          "suit": suit}])[1][0]
        check(f"new payments {paid}", got.get("since") == since, got)


def explained_balances() -> None:
    """The books show 90,000.00 where the records give 95,000.00, which staff have explained."""
    def repayment(day: str, principal: str, balance: str) -> Any:
        return {"event": day, "source": "core", "kind": "loan.repayment", "fields": {
            "note_no": "JJ-1", "principal": principal, "interest": "0.00", "penalty": "0.00",
            "occurred_on": day, "balance": balance}}
    loan = bullet_loan("12", penalty_rate="18")
    loan["records"].append(repayment("2026-02-01", "5000.00", "90000.00"))
    suit = ask_loans([loan])[1][0] | {"day": loan["day"]}
    for balance, since in (("89999.82", []), ("50000.00", ["stopped"])):
        records = [*loan["records"], repayment("2026-04-22", "0.18", balance)]
        got = ask_loans([{"day": "2026-05-01", "records": records, "suit": suit}])[1][0]
        check(f"a sweep that states a balance of {balance}", got.get("since") == since, got)


usage()
loan_vectors()
penalty_rates()
long_rates()
small_payments()
explained_balances()
refused_loans()
answers()
refusals()
sys.exit(bool(failed))
