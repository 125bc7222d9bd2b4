"""The program's route table and permission table, as print_operations.c prints them."""
import json
import os
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path


PRINTER = os.environ.get("PRINT_OPERATIONS") or Path(
    os.environ["GUZHENG"]).parent / "tests/print_operations"
NAME = re.compile(r"(\w+) ([^:(]+)(?::([\w.-]+))?(?:\((\w+)\))?")


@dataclass
class Permission:
    act: str
    reach: str
    refusal: str
    roles: list[str]
    code: int  # the one-time code needed: 0 none, 1 a recent one, 2 one sent with the request
    reason: int


@dataclass
class RateLimit:
    name: str
    period_s: int
    requests: int
    requests_of_all: int
    at_once: int
    held_bytes: int
    day_steps: int
    day_bytes: int
    year_steps: int
    year_bytes: int


@dataclass
class Route:
    door: str
    name: str
    act: Permission
    asks: str
    method: str
    path: str
    body_act: str | None  # the required value of the body's `act`
    required_field: str | None  # a field that the body must have
    budget: RateLimit | None


def read_route_table() -> tuple[dict[str, Permission], list[Route], dict[str, RateLimit],
                                dict[str, str]]:
    """Returns the program's permissions, routes, request budgets and audit log labels."""
    printed = subprocess.run([PRINTER], capture_output=True, text=True, check=True).stdout
    rows = [json.loads(line) for line in printed.splitlines()]
    acts = {row["act"]: Permission(**row) for row in rows if "reach" in row}
    budgets = {row["name"]: RateLimit(**row) for row in rows if "period_s" in row}
    routes = []
    for row in (row for row in rows if "door" in row):
        parts = NAME.fullmatch(row["name"].replace("*}", "}"))
        assert parts, row
        routes.append(Route(row["door"], row["name"], acts[row["act"]], row["asks"],
                            parts[1], parts[2], parts[3], parts[4], budgets.get(row["budget"])))
    return acts, routes, budgets, {row["key"]: row["label"] for row in rows if "key" in row}


ACTS, ROUTES, BUDGETS, AUDIT_NAMES = read_route_table()
