"""Compares what `guzheng recognise --json` says with what pages were drawn from."""
import itertools
import json
import os
import re
import subprocess
import unicodedata
from collections import Counter

RIGHT, ASKED = "right", "right, and marked"
MARKED, UNMARKED, DROPPED = "wrong or missing, marked", "WRONG WITHOUT A MARK", "MISSING UNSAID"
NOT_FOUND = {"text": "", "check": ""}


def plain(text):
    """Without spaces and punctuation, but for that between digits: 1.50 is not 150."""
    text = unicodedata.normalize("NFKC", text).replace(" ", "").replace("號", "号")
    return re.sub(r"(?<!\d)\W+|\W+(?!\d)", "", text)


def found_papers(answer):
    """[{name: field}], the file's own paper first. Fields of another one have its place behind
    their names: 地址（第2页）."""
    papers = {"": {}}
    for field in answer["fields"]:
        name, _, place = field["name"].partition("（")
        papers.setdefault(place, {})[name] = field
    return list(papers.values())


def verdict_of(field, value):
    if plain(field["text"]) == plain(value):
        return ASKED if field["check"] else RIGHT
    return MARKED if field["check"] else UNMARKED if field["text"] else DROPPED


def matched_papers(drawn, found):
    """For each drawn paper the number of the found one, as is best for the reader. Two that have
    a field in common cannot be the same found paper, so fields of two people are never mixed."""
    def right_fields(choice):
        pairs = list(zip(drawn, choice, strict=True))
        if any(a is not b and m == n and a.keys() & b.keys() for a, m in pairs for b, n in pairs):
            return -1
        return sum(verdict_of(found[n].get(name, NOT_FOUND), value) in (RIGHT, ASKED)
                   for fields, n in pairs for name, value in fields.items())
    return max(itertools.product(range(len(found)), repeat=len(drawn)), key=right_fields)


def judge_page(says, answer):
    """[(verdict, name, value, field)]. A field that is on no paper of the page counts as wrong."""
    drawn = [fields for _kind, fields in says]
    found = found_papers(answer) + [{} for _ in drawn]
    judged = []
    for fields, n in zip(drawn, matched_papers(drawn, found), strict=True):
        for name, value in fields.items():
            field = found[n].pop(name, NOT_FOUND)
            judged.append((verdict_of(field, value), name, value, field))
    return judged + [(verdict_of(field, ""), name, "", field)
                     for paper in found for name, field in paper.items() if field["text"]]


def read_pages(program, pages):
    """The program's answers, in the order of the pages."""
    said = subprocess.run([program, "recognise", "--json", *[page.path for page in pages]],
                          env=os.environ | {"GUZHENG_ALLOW_TEST_MODELS": "1"},
                          stdout=subprocess.PIPE, text=True, check=False).stdout
    answers = {row["file"]: row for row in map(json.loads, said.splitlines())}
    return [answers[str(page.path)] for page in pages]


class Score:
    """counts: of verdicts. misses: a line for each field that is not right."""

    def __init__(self, pages, answers):
        self.counts, self.misses = Counter(), []
        for page, answer in zip(pages, answers, strict=True):
            for verdict, name, value, field in judge_page(page.says, answer):
                self.counts[verdict] += 1
                if verdict not in (RIGHT, ASKED):
                    self.misses.append(f"{page.path.name} {name}: {field['text']!r}, not {value!r}:"
                                       f" {verdict} {field['check']}")
        self.fields = self.counts.total()
        self.right = self.counts[RIGHT] + self.counts[ASKED]
        self.percent = 100 * self.right / self.fields

    def __str__(self):
        return (f"{self.right} of {self.fields} fields are right ({self.percent:.1f} %), "
                f"{self.counts[ASKED]} of them marked; wrong without a mark: "
                f"{self.counts[UNMARKED]}; missing without a word: {self.counts[DROPPED]}")
