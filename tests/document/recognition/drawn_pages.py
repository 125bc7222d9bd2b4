#!/usr/bin/env python3
"""Draws papers as they are really set, has the program read them, and lists what it missed. The
right answers are generated: they are what the pages were drawn from. The same seed gives the same
pages, and those that are in the folder already are not drawn again."""
import argparse
import json
import os
from collections import namedtuple
from pathlib import Path
from random import Random

import drawn_papers
import other_papers
from drawn_sheet import LOOKS
from field_score import Score, read_pages

FAMILIES = {"first": drawn_papers.LAYOUTS, "second": other_papers.LAYOUTS}
Page = namedtuple("Page", "path look says")  # says: [(kind, {field: value})], in reading order


def make_page(folder, seed, layout, look):
    path = Path(folder) / f"{layout.__name__}-{look}-{seed}.jpg"
    truth = path.with_suffix(".json")
    if not truth.exists():
        rng = Random(path.stem)
        sheet, says = layout(rng)
        LOOKS[look](rng, sheet).save(path, quality=80)
        truth.write_text(json.dumps(says, ensure_ascii=False), encoding="utf-8")
    return Page(path, look, json.loads(truth.read_text(encoding="utf-8")))


def make_pages(folder, seed, layouts, looks=None):
    """Each layout in each of the looks; without looks in one, which the seed chooses."""
    names = list(LOOKS)
    return [make_page(folder, seed, layout, look) for layout in layouts
            for look in looks or [Random(f"{seed} {layout.__name__}").choice(names)]]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--seed", default="1")
    parser.add_argument("--family", choices=FAMILIES, help="default: all")
    parser.add_argument("--only", default="", help="layouts with this in their names")
    parser.add_argument("--looks", nargs="+", choices=LOOKS, help="default: one for each layout")
    parser.add_argument("--program", default=os.environ.get("GUZHENG"),
                        help="default: $GUZHENG; without one the pages are only drawn")
    given = parser.parse_args()
    given.folder.mkdir(parents=True, exist_ok=True)
    layouts = [layout for family, members in FAMILIES.items() if given.family in (None, family)
               for layout in members if given.only in layout.__name__]
    if not layouts:
        parser.error(f"no layout has {given.only} in its name")
    pages = make_pages(given.folder, given.seed, layouts, given.looks)
    if given.program:
        score = Score(pages, read_pages(given.program, pages))
        print(*score.misses, f"{len(pages)} pages: {score}", sep="\n")


if __name__ == "__main__":
    main()
