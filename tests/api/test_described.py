#!/usr/bin/python3
"""The route table and the documents say the same, both ways: each door's operations with their acts
(x-act, and x-acts where the body's `act` makes it another)."""
import json
from pathlib import Path

from support.consortium import Checks
from support.route_table import ACTS, ROUTES

ROOT = Path(__file__).resolve().parents[2]

DOCUMENTS = {"push": "openapi.json", "filing": "court.openapi.json",
             **{side.name: f"pages/{side.name}/*.json"
                for side in (ROOT / "data/api/pages").iterdir()}}


def described(pattern):
    for file in (ROOT / "data/api").glob(pattern):
        for path, methods in json.loads(file.read_text(encoding="utf-8"))["paths"].items():
            for method in set(methods) - {"parameters"}:
                operation = methods[method]
                yield method.upper(), path, None, operation.get("x-act")
                for word, act in operation.get("x-acts", {}).items():
                    yield method.upper(), path, word, act


def main():
    check = Checks()
    for door, pattern in DOCUMENTS.items():
        built = {(r.method, r.path, r.word, r.act.act) for r in ROUTES if r.door == door}
        told = set(described(pattern))
        check(f"{door}: what the program does is described", built <= told, built - told)
        check(f"{door}: what is described the program does", told and told <= built, told - built)
    unused = set(ACTS) - {route.act.act for route in ROUTES}
    unused -= {"drill.run"}  # reserved
    check("each act has a route", not unused, unused)
    check.finish()


if __name__ == "__main__":
    main()
