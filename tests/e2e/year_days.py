"""Holds the bank's last days against a script's own account of its loans, whose rows
`guzheng calc deadlines` counts."""
import json
from collections import Counter

from support.bank.case_commands import run_with_stdin
from support.waiting import until


def is_for_today(row):
    return row["level"] or (row["who"] == "court" and row["state"] != "running")


def is_being_enforced(events, suit):
    steps = [e["event"] for e in events
             if e.get("suit") == suit and e["event"] in ("enforcement", "enforcement_ended")]
    return steps[-1:] == ["enforcement"]


def as_tasks(rows, events):
    """While an enforcement runs, its period is no task, even if the bank applied late."""
    return [row | {"level": None}
            if row["code"] == "enforce" and is_being_enforced(events, row["suit"]) else row
            for row in rows]


def count_rows(borrowers, today):
    """{borrower: his rows}, of the script's own account."""
    lines = (json.dumps({"day": today, "events": b.events(today)}, default=str) for b in borrowers)
    answers = run_with_stdin("\n".join(lines), "calc", "deadlines", "--json").stdout.splitlines()
    refused = [answer for answer in answers if '"rows"' not in answer]
    assert len(answers) == len(borrowers) and not refused, refused
    return {b: as_tasks(json.loads(answer)["rows"], b.events(today))
            for b, answer in zip(borrowers, answers, strict=True)}


class DaysWatch:
    def __init__(self, officer):
        self.officer, self.by_handle, self.listed, self.listings = officer, {}, {}, 0

    def find_handles(self, borrowers):
        for b in borrowers:
            query = {"text": b.loan.number}
            found = until(lambda q=query: self.officer.ask("loans/find", q)["loans"])
            b.handle = found[0]["id"]
            self.by_handle[b.handle] = b

    def differences(self, rows, duties):
        """Between the page of today and the account, and between a loan's own list and it where
        that has changed: this one has the rows without a level too."""
        wanted = {(b.handle, r["code"], r["last"], r["level"]) for b in rows for r in rows[b]
                  if is_for_today(r)}
        shown = {(d["loan"], d["code"], d["on"], d["level"]) for d in duties
                 if not d.get("is_waiting") and self.by_handle[d["loan"]] in rows}
        found = [("lost", *row) for row in wanted - shown]
        found += [("nags", *row) for row in shown - wanted]
        for b in [] if found else rows:
            own = Counter((r["code"], r.get("last"), r.get("latest"), r["state"]) for r in rows[b])
            if own == self.listed.get(b):
                continue
            his = Counter((r["code"], r.get("last"), r.get("latest"), r["state"])
                          for r in self.officer.ask(f"suits/{b.handle}/days")["rows"])
            found += [("not listed", b.handle, *row) for row in own - his]
            found += [("listed", b.handle, *row) for row in his - own]
            if his == own:
                self.listed[b] = own
                self.listings += 1
        return found
