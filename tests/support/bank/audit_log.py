"""Direct access to the stored audit log on SQLite."""
import hashlib
import json
import sqlite3
from contextlib import closing

from support.bank.case_commands import run_with_stdin


def open_sqlite(database):
    """Opens the SQLite database in autocommit mode, for use in a `with` statement."""
    return closing(sqlite3.connect(database, timeout=60, isolation_level=None))


def read_audit_entries(database):
    with open_sqlite(database) as db:
        return [json.loads(row[0]) for row in db.execute("SELECT json FROM audit_line ORDER BY id")]


def audit_entry_hash(previous_hash, entry_json):
    return hashlib.new("sm3", previous_hash + entry_json.encode()).digest()


def add_staff_account(config, name, person, role, unit, password, command=()):
    """Adds a staff account. Pass command=("court",) for the courts' platform."""
    made = run_with_stdin(password, *command, "account", "add", "--config", config, "--name", name,
                          "--person", person, "--branch", unit, "--role", role, "--by", "test")
    assert made.returncode == 0, made.stderr
