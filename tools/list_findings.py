#!/usr/bin/python3
"""What follows from data/findings.tbl: the manual's list, and the schema of which the pages' types
are made. `list_findings.py` writes both; with `--check` it fails where one of them differs."""
import json
import re
import sys
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent
LEVELS = {"stop": "停止", "notice": "提醒", "fixed": "说明"}
SOURCES = {
    "loan": "From the records to the claim (`guzheng calc loan`)",
    "screen": "What else the bank knows of the loan",
    "conflict": "Another system says something else",
    "draft": "When evidence is linked, or a suit is taken over",
    "paper": "The rules of papers (`guzheng papers check`)",
}
HEAD = """# Findings
What stops a suit, needs a person's word, or was put right by itself. `tools/list_findings.py` makes
this page of `data/findings.tbl`. In JSON a finding is known by `source` and `code`; `grade` is its
level for programs and `level` the word for people. `title`, `reason`, `effect` and `remedy` are
sentences, and `words` is reason and remedy in one line. No program should read them.

| `grade` | `level` | `who` | ends by |
|---|---|---|---|
| `stop` | 停止 | `records` | better records, settings or answers |
| `stop` | 停止 | `person` | these, or an officer's reason (`--decide CODE=REASON`): a notice then |
| `notice` | 提醒 | `reviewer` | the reviewer confirms it |
| `notice` | 提醒 | `person` | the same; an officer may give his reason with it, as for a stop |
| `fixed` | 说明 | `nobody` | nothing: it is shown |

On the suit's page each finding is a demand with the acts of its *ways*
(`src/api/litigation/demand_acts.h` says what each word offers); one that a person may decide also
has 不改，说明理由.
"""


class Row(NamedTuple):
    source: str
    name: str
    code: str
    level: str
    who: str
    group: str
    place: str
    title: str
    says: str
    joint: str
    remedy: str
    effect: str
    ways: str


def read_table() -> list[Row]:
    text = (ROOT / "data/findings.tbl").read_text("utf-8")
    return [Row(*(quoted or word.lower() for quoted, word in re.findall(r'"([^"]*)"|(\w+)', row)))
            for row in re.findall(r'^FINDING\((.*?")\)$', text, re.S | re.M)]


def manual(rows: list[Row]) -> str:
    page = HEAD
    for source, heading in SOURCES.items():
        page += f"\n## `{source}`: {heading}\n"
        page += "| code | grade | who | says | effect | remedy | ways |\n" + "|---" * 7 + "|\n"
        for r in (r for r in rows if r.source == source):
            says = (r.title or "the cause") if r.says == "{}" else r.says.replace("{}", "…")
            cells = f"`{r.code}`", r.level, r.who, says, r.effect, r.remedy, r.ways
            page += "| " + " | ".join(cells) + " |\n"
    return page


def schema(rows: list[Row]) -> str:
    def text(description: str) -> dict[str, str]:
        return {"type": "string", "description": description}

    always = {
        "source": {"enum": list(SOURCES)},
        "code": {"enum": sorted({r.code for r in rows})},
        "grade": {"enum": list(LEVELS)},
        "who": {"enum": sorted({r.who for r in rows})},
        "can_decide": {"type": "boolean", "description": "a person may go on, with a reason"},
        "level": {"enum": list(LEVELS.values()), "description": "the grade as people read it"},
        "place": text("row of the complaint, JSON pointer into the suit, or empty"),
        "title": text("the reason in a few words"),
        "reason": text("what is wrong"),
        "effect": text("what that means for the suit"),
        "remedy": text("what to do; may be empty"),
        "words": text("reason and remedy in one line"),
    }
    sometimes = {
        "decision": text("the reason of whoever went on over it"),
        "lacks": text("of missing: what is to be filled in"),
        "evidence_kind": text("of proof and check: the kind of evidence"),
        "evidence_about": text("of proof: whom it is about"),
        "evidence_id": text("of check: the item that does not verify"),
        "note": {"type": ["string", "null"], "description": "number of the note that it is about"},
        "records": {"type": "array", "items": text("evidence number of a record it is about")},
    }
    finding = {"type": "object", "required": list(always), "properties": always | sometimes}
    info = {"title": "Findings: made by tools/list_findings.py", "version": "1"}
    whole = {"openapi": "3.1.0", "info": info, "paths": {},
             "components": {"schemas": {"Finding": finding}}}
    return json.dumps(whole, ensure_ascii=False, indent=1) + "\n"


def main() -> int:
    rows = read_table()
    made = {"docs/findings.md": manual(rows), "data/api/pages/bank/findings.json": schema(rows)}
    stale = [name for name, text in made.items()
             if not (ROOT / name).exists() or (ROOT / name).read_text("utf-8") != text]
    for name in stale:
        if "--check" in sys.argv:
            print(f"{name} differs from data/findings.tbl: run tools/list_findings.py")
        else:
            (ROOT / name).write_text(made[name], "utf-8")
    return 1 if stale and "--check" in sys.argv else 0


if __name__ == "__main__":
    sys.exit(main())
