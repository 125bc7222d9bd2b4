#!/usr/bin/env python3
"""The user manuals and the READMEs match the product: their pictures are exactly those that `make
screenshots` takes, each name in bold occurs in the sources, and each help link has its heading. The
READMEs' figures are those of the page on performance."""
import re
import sys
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUALS = sorted((ROOT / "docs/user").glob("*.md"))
READMES = [ROOT / "README.md", ROOT / "README.zh.md", *sorted(ROOT.glob("docs/tutorial*.md"))]
# The folders that have the words of a manual's screens. The server composes many of the buttons.
BANK = ["web/src/bank", "web/src/common", "src/api", "src/app", "src/litigation"]
COURT = ["web/src/court", "web/src/common", "src/app", "src/litigation"]
TOUR = [*BANK, *COURT, "web/src/phone"]
SCREENS = {"case-import": BANK, "personal-data": BANK, "privacy": BANK,
           "officer": BANK, "reviewer": BANK, "robots": BANK, "court": COURT,
           "memos": BANK, "loan-import": BANK,
           "callers": BANK, "procedures": BANK, "judgments": BANK, "filing": BANK,
           "judgment-exceptions": BANK, "trial": BANK, "settlement": BANK, "notices": BANK,
           "loans": BANK, "securities": BANK, "due": BANK, "books": BANK, "lists": BANK,
           "property": BANK,
           "borrower": ["web/src/phone", "src/app/procedure"],
           "defendant": ["web/src/party", "web/src/phone"],
           "accounts": BANK, "reports": BANK, "judge": COURT,
           "verify": ["web/src/open"], "auditor": [*BANK, "web/src/open"],
           "README": TOUR, "README.zh": TOUR, "tutorial": TOUR, "tutorial.zh": TOUR}
FIGURE = r"\d+(?:,\d{3})*"
HAN = "[一-鿿]"
HELP_LINK = re.compile(r"(?<!fileUrl\()'([a-z0-9_-]+)\.html(?:#([^']+))?'")  # not downloads

def read(path):
    return path.read_text(encoding="utf-8")

@cache
def sources(folder):
    return "\n".join(read(path) for path in (ROOT / folder).rglob("*")
                     if path.suffix in (".vue", ".ts", ".c", ".h"))

@cache
def screen_words(folder):
    return HELP_LINK.sub("", sources(folder))

def has_whole_name(words, name):
    """The pattern begins with the name, so that the search skips ahead to it."""
    return re.search(f"{re.escape(name)}(?<!{HAN}{re.escape(name)})(?!{HAN})", words)

def wrong_pictures():
    taken = set(re.findall(r"\btake\(\s*'([\w-]+)'", read(ROOT / "web/tools/screenshots.js")))
    shown = {name for page in MANUALS + READMES
             for name in re.findall(r"!\[[^]]+\]\([./\w]*pictures/([\w-]+)\.png\)", read(page))}
    stored = {path.stem for path in (ROOT / "docs/pictures").iterdir()}
    for name in sorted(taken | shown | stored):
        for names, lack in ((taken, "is not taken by web/tools/screenshots.js"),
                            (shown, "is shown by no manual"), (stored, "is not in docs/pictures")):
            if name not in names:
                yield f"the picture {name} {lack}"

def unknown_names():
    for page in MANUALS + READMES:
        for name in sorted(set(re.findall(r"\*\*(.+?)\*\*", read(page)))):
            if not any(has_whole_name(screen_words(folder), name) for folder in SCREENS[page.stem]):
                yield f"{page.name}: no screen has **{name}**"

def dangling_help_links():
    headings = {page.stem: re.findall(r"^#+ (.+)$", read(page), re.M) for page in MANUALS}
    links = HELP_LINK.findall(sources("web/src"))
    for manual in headings.keys() - {manual for manual, _ in links}:
        yield f"no help link opens {manual}.md"
    for manual, heading in links:
        if manual not in headings or (heading and heading not in headings[manual]):
            yield f"a help link opens {manual}.html#{heading}, which does not exist"

def unmeasured_figures():
    """A row's two figures must stand in the section that the row links."""
    parts = re.split(r"^## (.+)$", read(ROOT / "docs/dev/performance.md"), flags=re.M)
    sections = {title.lower().replace(" ", "-"): re.findall(FIGURE, text)
                for title, text in zip(parts[1::2], parts[2::2], strict=True)}
    for page in READMES[:2]:
        rows = re.findall(r"^\|.*performance\.md#([\w-]+)\)[^|]*(\|.*)", read(page), re.M)
        if not rows:
            yield f"{page.name} has no figures"
        for section, cells in rows:
            for figure in re.findall(FIGURE, cells):
                if figure not in sections[section]:
                    yield f"{page.name}: performance.md#{section} does not have {figure}"

if __name__ == "__main__":
    sys.exit("\n".join([*wrong_pictures(), *unknown_names(), *dangling_help_links(),
                        *unmeasured_figures()]) or 0)
