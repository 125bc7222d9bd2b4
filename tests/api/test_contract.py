#!/usr/bin/env python3
"""The description of the push API and the program: the page of it complete
and without anything from elsewhere, the description handed out as it is. (That live
answers keep to it, every script over the push API checks at each answer.)"""
import re
from pathlib import Path

from support import schemas
from support.consortium import Checks, Consortium
from support.evidence_client import contract, open_api, repayment

DOCUMENT = schemas.api("push").document


check = Checks()


def operations():
    names = [o["operationId"] for methods in DOCUMENT["paths"].values()
             for o in methods.values()]
    check("each has a name of its own", len(set(names)) == len(names))


def codes():
    """Every code of a problem that the program has stands in the description."""
    source = (Path(__file__).resolve().parents[2] / "src/api/problem.h").read_text()
    known = re.findall(r"X\(\w+, (\d+), \"(\w+)\"", source)
    told = " ".join(r["description"] for r in DOCUMENT["components"]["responses"].values())
    missing = [code for _, code in known if not re.search(rf"\b{code}\b", told)]
    check("every code is told", len(known) > 15 and set(missing) <= {"refused"}, missing)


def page(api):
    status, headers, text = api.get("/docs")
    text = text.decode()
    check("the page", status == 200 and headers["Content-Type"] == "text/html; charset=utf-8")
    check("with every operation and every schema", all(
        f'id="{o["operationId"]}"' in text for methods in DOCUMENT["paths"].values()
        for o in methods.values()) and all(
        f'id="{name}"' in text for name in DOCUMENT["components"]["schemas"]))
    text = text.replace("API=https://calls.bank.example", "")  # a line of the example script
    outside = re.findall(r"https?://|<script|<link|<img|@import|url\(|\bsrc=", text)
    check("and nothing from elsewhere", not outside, outside)


def the_example_of_the_description(api):
    content = DOCUMENT["paths"]["/v1/evidence"]["post"]["requestBody"]["content"]
    for name, example in content["application/json"]["examples"].items():
        answer = api.post(example["value"])
        check(f"the description's example: {name}", answer[0] == 201, answer)


def validator():
    """The validator can say no."""
    good = {"line": 1, "status": 201, "result": "accepted"}

    def fits(result):
        schema = DOCUMENT["components"]["schemas"]["LineResult"]
        return not schemas.api("push").value_faults(schema, result)

    check("an answer that keeps to it", fits(good))
    for name, change in (("a member more", {"more": 1}), ("another type", {"line": "1"}),
                         ("another word", {"result": "ok"}), ("too small", {"line": 0}),
                         ("no number", {"id": "x"}), ("no time", {"received_at": "2026-01-01"}),
                         ("no time zone", {"received_at": "2026-01-01T00:00:00"})):
        check(f"one that does not: {name}", not fits({**good, **change}))
    check("one with a member less", not fits({"line": 1, "status": 201}))


def kinds(api):
    status, _, body = api.get("/v1/kinds")
    names = {k["name"]: k for k in body["kinds"]}
    for made in (repayment("K1"), contract("K2")):
        fields = {f["name"]: f for f in names[made["kind"]]["fields"]}
        check(f"the fields of {made['kind']}", status == 200 and set(made["fields"]) <= set(fields)
              and fields["occurred_at"]["type"] == "time" and fields["occurred_at"]["required"])
        check(f"an item of {made['kind']} that keeps to it is taken", api.post(made)[0] == 201)


def strays(api):
    said = api.post(repayment("S1", matter="HT01"))[2]
    check("a number that is only alike to a contract's is told at once",
          [n["code"] for n in said.get("notices", [])] == ["loan_alike"], said)
    status, _, body = api.get("/v1/strays?source=elsewhere")
    check("a source without strays has none", (status, body) == (200, {"strays": [], "next": None}))
    check("a page that is none is refused", api.get("/v1/strays?after=x")[0] == 400)


def main():
    operations()
    codes()
    validator()
    with Consortium() as chain:
        api = open_api(chain)
        check("the description is handed out", api.get("/openapi.json")[2] == DOCUMENT)
        page(api)
        kinds(api)
        strays(api)
        the_example_of_the_description(api)
    check.finish()


if __name__ == "__main__":
    main()
