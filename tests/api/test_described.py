#!/usr/bin/env python3
"""The route table and the documents say the same, both ways: each door's operations with their acts
(x-act, and x-acts where the body's `act` makes it another).
Each route and each `act` has a name in the audit log."""
import json
import re
from pathlib import Path

from support.consortium import Checks
from support.http_api.route_table import ACTS, AUDIT_NAMES, ROUTES

ROOT = Path(__file__).resolve().parents[2]

DOCUMENTS = {"push": "openapi.json", "filing": "court.openapi.json",
             **{side.name: f"pages/{side.name}/*.json"
                for side in (ROOT / "data/api/pages").iterdir()}}
# These routes share the schema of their body with another, which takes the remaining acts.
# Stored lines of the audit log still need the names of these routes.
RETIRED_ROUTES = {"GET /api/suits/{id}/course", "POST /api/suits/{id}/file",
                  "POST /api/filings/file"}
SHARED_SCHEMAS = ("POST /api/accounts:", "POST /api/callers:",
                  "POST /api/accounts/{name}/events:import")


def described(pattern):
    for file in (ROOT / "data/api").glob(pattern):
        for path, methods in json.loads(file.read_text(encoding="utf-8"))["paths"].items():
            for method in set(methods) - {"parameters"}:
                operation = methods[method]
                yield method.upper(), path, None, operation.get("x-act")
                for word, act in operation.get("x-acts", {}).items():
                    yield method.upper(), path, word, act


def act_words(schema, schemas):
    """The values that a body's `act` may have."""
    if "$ref" in schema:
        return act_words(schemas.get(schema["$ref"].split("/")[-1], {}), schemas)
    words = set(schema.get("enum", [])) | {schema.get("const")} - {None}
    parts = [part for key in ("oneOf", "anyOf", "allOf") for part in schema.get(key, [])]
    if "act" in schema.get("properties", {}):
        parts.append(schema["properties"]["act"])
    return words.union(*(act_words(part, schemas) for part in parts))


def described_acts(pattern):
    documents = [json.loads(file.read_text(encoding="utf-8"))
                 for file in (ROOT / "data/api").glob(pattern)]
    schemas = {name: schema for document in documents
               for name, schema in document.get("components", {}).get("schemas", {}).items()}
    for path, methods in (item for document in documents for item in document["paths"].items()):
        body = methods.get("post", {}).get("requestBody", {}).get("content", {})
        for word in act_words(body.get("application/json", {}).get("schema", {}), schemas):
            yield f"POST {path}:{word}"


def check_audit_names(check):
    advice = "add a line to src/compliance/audit_names_*.tbl for"
    plain = {key for key in AUDIT_NAMES if "#" not in key}
    with_acts = {key.split(":")[0] for key in plain if ":" in key}
    logged = {route.name for route in ROUTES if route.act.act != "open"
              and (route.act.act, route.method) != ("session", "GET")}
    unnamed = logged - plain - with_acts
    check("each route has a name in the audit log", not unnamed, (advice, unnamed))
    acts = {act for pattern in DOCUMENTS.values() for act in described_acts(pattern)}
    unnamed = {act for act in acts - plain if not act.startswith(SHARED_SCHEMAS)}
    check("and so has each act", len(acts) > 100 and not unnamed, (advice, unnamed))
    paths = {re.split("[:(]", name)[0] for name in logged} | RETIRED_ROUTES
    stale = {key for key in AUDIT_NAMES if "/" in key and re.split("[:(#]", key)[0] not in paths}
    check("each name has a route", not stale, stale)


def main():
    check = Checks()
    for door, pattern in DOCUMENTS.items():
        built = {(r.method, r.path, r.body_act, r.act.act) for r in ROUTES if r.door == door}
        told = set(described(pattern))
        check(f"{door}: what the program does is described", built <= told, built - told)
        check(f"{door}: what is described the program does", told and told <= built, told - built)
    unused = set(ACTS) - {route.act.act for route in ROUTES}
    unused -= {"drill.run"}  # reserved
    check("each act has a route", not unused, unused)
    check_audit_names(check)
    check.finish()


if __name__ == "__main__":
    main()
