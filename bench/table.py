#!/usr/bin/env python3
"""The lines of a table as bench.h prints them: ours beside the peer, their ratio and the bar.
Run as a program it makes one table of many, and ends with the targets that were missed."""
import os
import re
import sys

from targets import Verdicts

LINE = "| {:<44} | {:>10} | {:>10} | {:>7} | {:<24} |"
SM2_THEN = 2000  # signatures that OpenSSL verified a second where the bars of one core were set


def head(unit, peer="peer"):
    print(LINE.format(unit, "Guzheng", peer, "ratio", "bar"))
    print("|" + "|".join("-" * n for n in (46, 12, 12, 9, 26)) + "|", flush=True)


def row(work, mine, theirs=0, bar=""):
    """theirs 0: there is no peer, or it is not here. mine may be a text, of a small number."""
    ratio = f"{mine / theirs:.2f}" if theirs else "-"
    mine = mine if isinstance(mine, str) else int(mine)
    print(LINE.format(work, mine, int(theirs) or "-", ratio, bar), flush=True)


def bar_of_core(bar):
    """What such a bar is here and now (run-bench.sh sets BENCH_SM2)."""
    now = int(os.environ.get("BENCH_SM2") or 0)
    return f"{bar}, here {bar * now // SM2_THEN}" if now else str(bar)


def begin(names, is_first):
    """Of all tables but the first only what it measures is kept."""
    unit, _, peer = (part.strip() for part in names.split("|")[1:4])
    if is_first:
        head("")
    if peer not in ("peer", ""):
        unit += f" (peer: {peer})"
    print(LINE.format(f"**{unit}**", "", "", "", ""), flush=True)


def join():
    """Names before a line of dashes begin a table; what is no line of one comes after all."""
    held, said, has_begun, verdicts = "", [], False, Verdicts()

    def put(line):
        if line.startswith("|"):
            print(line, flush=True)
            verdicts.add(line)
        elif line:
            said.append(line)
    for line in iter(sys.stdin.readline, ""):
        line = line.rstrip("\n")
        if re.fullmatch(r"\|[-: |]+\|", line):
            begin(held, not has_begun)
            verdicts.table = held.split("|")[1].strip()
            held, has_begun = "", True
            continue
        put(held)
        held = line
    put(held)
    if said:
        print("\n" + "\n".join(said))
    verdicts.show()


if __name__ == "__main__":
    join()
