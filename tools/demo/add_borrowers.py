#!/usr/bin/python3
"""Accounts for the phone's pages: a borrower who is sued, one who is not, and the defendants of the
decided suits. `add_borrowers.py PROGRAM FOLDER`: identity numbers and random passwords stand in
FOLDER/accounts; who has an account keeps it. The script prints the first two identity numbers."""
import csv
import json
import secrets
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

BY_HIMSELF = ("个体工商户", "小微企业主")


def sued(folder: Path) -> str:
    """The first who is sued by himself, not through a firm."""
    for path in sorted(folder.glob("cases/*/matter.json")):
        matter = json.loads(path.read_text(encoding="utf-8"))
        person = matter.get("suit", matter)["defendants"][0]
        person = person.get("operator", person)
        if "id_number" in person:
            return str(person["id_number"])
    sys.exit("no borrower is sued by himself")


def parties(folder: Path) -> Iterator[dict[str, str]]:
    for path in sorted(folder.glob("**/party_*.txt")):
        with open(path, encoding="gb18030", newline="") as rows:
            yield from csv.DictReader(rows, delimiter="|")


def not_sued(folder: Path) -> str:
    in_default = {row["证件号码"] for row in parties(folder / "overdue")}
    return next(row["证件号码"] for row in parties(folder / "batch")
                if row["当事人类型"] in BY_HIMSELF and row["证件号码"] not in in_default)


def password_of(program: str, folder: Path, number: str) -> str:
    accounts = folder / "accounts"
    known = dict(line.split() for line in accounts.read_text(encoding="utf-8").splitlines())
    if number in known:
        return known[number]
    password = secrets.token_urlsafe(12)
    for act in ("add", "password"):  # one whose password nobody knows any more gets another
        done = subprocess.run([program, "account", act, "--config", folder / "bank/config.yaml",
                               "--role", "borrower", "--by", "demo"], text=True, check=False,
                              input=f"{number}\n{password}\n", capture_output=True)
        if done.returncode == 0:
            break
    else:
        sys.exit(done.stderr)
    with open(accounts, "a", encoding="utf-8") as file:
        file.write(f"{number} {password}\n")
    return password


def main() -> None:
    program, folder = sys.argv[1], Path(sys.argv[2])
    for number in sued(folder), not_sued(folder):
        password_of(program, folder, number)
        print(number)
    for row in parties(folder / "decided"):
        password_of(program, folder, row["证件号码"])


if __name__ == "__main__":
    main()
