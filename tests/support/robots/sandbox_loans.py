"""The loans that robots collect in the fault tests."""
import json
import os
import sqlite3
from contextlib import closing


SOAK = bool(os.environ.get("GUZHENG_SOAK"))
LOANS = 12


def overdue_loans(systems):
    """Returns the simulated ledger's overdue loans, sorted by contract number."""
    return sorted((x for x in systems.ledger.loans.values() if x["days"]), key=lambda x: x["no"])


def sandbox_records(systems, kind):
    with closing(sqlite3.connect(systems.folder / "state/state.db")) as db:
        rows = db.execute("select value from records where kind = ?", [kind])
        return [json.loads(value) for (value,) in rows]
