"""Compares a benchmark's figure with its target, as the table prints both.

"20,000" is a lower bound and "at most 300" an upper one. After "x", as in "0.8 x", the bound is for
the ratio to the peer. In "15000, here 7340" the second number counts.
"""
import re

BOUND = re.compile(r"(?P<upper>at most )?(?:\d+, here )?(?P<limit>\d[\d,.]*)(?P<ratio> x)?")


def is_met(figure: str, ratio: str, target: str) -> bool | None:
    """None means that a person must judge: the target is in words, or the peer did not run.
    Of several figures, such as a median and the worst, the last one counts."""
    bound = BOUND.match(target)
    if bound is None or (bound["ratio"] and ratio == "-"):
        return None
    value = float(ratio if bound["ratio"] else figure.rpartition(" ")[2])
    limit = float(bound["limit"].replace(",", ""))
    return value <= limit if bound["upper"] else value >= limit


class Verdicts:
    def __init__(self) -> None:
        self.table = ""
        self.rows: dict[bool | None, list[str]] = {True: [], False: [], None: []}

    def add(self, line: str) -> None:
        work, figure, _, ratio, target = (cell.strip() for cell in line.split("|")[1:6])
        if target:
            shown = figure if ratio == "-" else f"{figure} ({ratio} x)"
            self.rows[is_met(figure, ratio, target)].append(
                f"- {self.table}: {work}: {shown}, target {target}")

    def show(self) -> None:
        print(f"\nTargets met: {len(self.rows[True])}")
        for title, verdict in ("Targets to judge by eye", None), ("Targets missed", False):
            print(f"{title}: {len(self.rows[verdict])}", *self.rows[verdict], sep="\n")
