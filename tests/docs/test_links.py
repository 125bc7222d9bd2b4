#!/usr/bin/env python3
"""The documentation holds together: links, anchors, pictures and cited paths resolve, the index
leads to every page, and the English pages stay within their word budget."""
import fnmatch
import re
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt

from support.consortium import ROOT, Checks

sys.path.append(str(ROOT / "tools"))
from tidy import tracked

INDEX = "docs/README.md"
ENGLISH_WORDS_MAX = 53500
MANUAL_CHARACTERS_MAX = {"user": 14000, "ops": 18000}
CITATION = re.compile(r"(?<![a-z-])(docs/[A-Za-z0-9_/-]+\.md)(?:#([\w-]+))?")
HTML_LINK = re.compile(r"""\b(?:href|src)=["']([^"']+)""")
CODE = re.compile(r"```.*?```|`[^`]+`", re.S)
# A source file, a file or folder below a top-level folder, or a folder with its final slash.
SOURCE_PATH = re.compile(r"\w.*\.(c|h|py|sh|ts|js|vue|tbl|proto)|\w.*/.*\.(json|txt|yaml)"
                         r"|(src|include|web|tests|data|deploy|flows)/.*|[a-z].*/")
# These are made by the build or at run time. The chain's page lists a node's own folders.
GENERATED = ("build/", "var/", "engine/")
NODE_PAGE = "chain.md"
# These tests make up pages of their own.
INVENT_PAGES = {"tests/docs/test_links.py", "tests/e2e/test_tidy.py"}

@dataclass
class Page:
    text: str
    anchors: set[str] = field(default_factory=set)
    links: list[str] = field(default_factory=list)

    def is_english(self):
        """English pages quote Chinese terms, and Chinese pages quote commands and fields."""
        return len(re.findall(r"[A-Za-z]+", self.text)) > len(re.findall(r"[一-龥]", self.text)) * 2

def read_page(text):
    """Anchors are made as GitHub makes them."""
    page, seen = Page(text), Counter()
    tokens = MarkdownIt("commonmark").enable("table").parse(text)
    for before, token in zip([None, *tokens], tokens, strict=False):
        parts = token.children or [token]
        if before and before.type == "heading_open":
            title = "".join(p.content for p in parts if p.type in ("text", "code_inline"))
            anchor = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
            page.anchors.add(f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor)
            seen[anchor] += 1
        for part in parts:
            if part.type in ("link_open", "image"):
                page.links.append(part.attrGet("href") or part.attrGet("src") or "")
            elif part.type in ("html_inline", "html_block"):
                page.links += HTML_LINK.findall(part.content)
    return page

def cited_sources(name, text):
    generated = (*GENERATED, "data/") if name == NODE_PAGE else GENERATED
    words = re.findall(r"[\w./*-]+", " ".join(CODE.findall(text)), re.A)
    return sorted({word for word in words
                   if SOURCE_PATH.fullmatch(word) and not word.startswith(generated)})

class Tree:
    def __init__(self, root, files):
        self.root, self.files = root, [path for path in files if path.is_file()]
        self.known = {known for path in self.files for known in (path, *path.parents)}
        self.pages = {path: read_page(path.read_text("utf-8"))
                      for path in self.files if path.suffix == ".md"}

    def resolves(self, path, anchor):
        return path in self.known and (
            not anchor or path not in self.pages or anchor in self.pages[path].anchors)

    def targets(self, path):
        """(link, file, anchor) of each relative link of a page."""
        for link in self.pages[path].links:
            url = urlsplit(link)
            if not url.scheme and not url.netloc:
                target = (path.parent / unquote(url.path)).resolve() if url.path else path
                yield unquote(link), target, unquote(url.fragment)

    def broken_links(self):
        return [f"{path.relative_to(self.root)}: {link}" for path in self.pages
                for link, target, anchor in self.targets(path) if not self.resolves(target, anchor)]

    def broken_citations(self):
        return [f"{path.relative_to(self.root)}: {found[0]}" for path in self.files
                if str(path.relative_to(self.root)) not in INVENT_PAGES
                for found in CITATION.finditer(path.read_text("utf-8", errors="replace"))
                if not self.resolves(self.root / found[1], found[2])]

    def missing_sources(self):
        """A developer page may leave out the first folders of a path. A word in capitals, such as
        NAME, stands for any name."""
        known = [f"/{path.relative_to(self.root)}" for path in self.known
                 if self.root in path.parents]
        return [f"{path.relative_to(self.root)}: {cited}" for path in self.pages
                if path.parent == self.root / "docs/dev" or path == self.root / "CONTRIBUTING.md"
                for cited in cited_sources(path.name, self.pages[path].text)
                if not fnmatch.filter(known, "*/" + re.sub(r"[A-Z]{3,}", "*", cited).rstrip("/"))]

    def unreachable_pages(self):
        reached, waiting = set(), [self.root / INDEX]
        while waiting:
            path = waiting.pop()
            if path in self.pages and path not in reached:
                reached.add(path)
                waiting += [target for _, target, _ in self.targets(path)]
        return sorted(str(path.relative_to(self.root)) for path in self.pages.keys() - reached)

    def long_manuals(self):
        return [f"{path.name} has over {most} characters: shorten it, or split it by reader"
                for folder, most in MANUAL_CHARACTERS_MAX.items()
                for path in (self.root / "docs" / folder).glob("*.md")
                if len(path.read_text("utf-8")) > most]

    def english_words(self):
        """The bars of tables and the marks of lists and headings are not words."""
        return sum(any(map(str.isalnum, word)) for page in self.pages.values()
                   if page.is_english() for word in page.text.split())

def check_the_checker(check):
    pages = {INDEX: "# 目录\n[a](a.md#第一步-x) [b](b.md) [c](a.md#none) ![d](d.png) `[e](e.md)`\n"
                    "[f](https://example.org/f.md) [g](#目录) [h](dev/h.md)\n",
             "docs/dev/h.md": "`src/app/kept.h` `app/kept.h` `NAME.h` `app/` `var/demo/x.json`\n"
                              "`lib/kept.h` `ept.h` `src/lib` `lib/`\n```sh\ntools/gone.sh\n```\n",
             "src/app/kept.h": "",
             "docs/a.md": "## 第一步 `X`\n中文的页面不计入字数\n",
             "docs/alone.md": "| Three | English words |\n",
             "source.c": "/* docs/a.md, docs/gone.md, docs/a.md#none */\n"}
    with tempfile.TemporaryDirectory() as name:
        root = Path(name).resolve()
        for path, text in pages.items():
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(text, "utf-8")
        tree = Tree(root, [root / path for path in pages])
        found = tree.broken_links(), tree.broken_citations(), tree.unreachable_pages()
    check("planted faults are found",
          found == ([f"{INDEX}: {link}" for link in ("b.md", "a.md#none", "d.png")],
                    ["source.c: docs/gone.md", "source.c: docs/a.md#none"], ["docs/alone.md"]),
          found)
    missing = ["ept.h", "lib/", "lib/kept.h", "src/lib", "tools/gone.sh"]
    check("planted source paths are found",
          tree.missing_sources() == [f"docs/dev/h.md: {path}" for path in missing],
          tree.missing_sources())
    check("a Chinese page is not counted", not tree.pages[root / "docs/a.md"].is_english())

def main():
    check = Checks()
    check_the_checker(check)
    sandbox = [path for path in (ROOT / "sandbox").rglob("*") if path.suffix in (".md", ".py")]
    tree = Tree(ROOT, sorted({*tracked(ROOT), *sandbox}))  # tidy leaves the sandbox out
    for what, faults in {"links, anchors and pictures resolve": tree.broken_links(),
                         "cited pages exist": tree.broken_citations(),
                         "cited source paths exist": tree.missing_sources(),
                         "the manuals keep their size": tree.long_manuals(),
                         f"{INDEX} leads to every page": tree.unreachable_pages()}.items():
        check(what, not faults, "".join(f"\n     {fault}" for fault in faults))
    words = tree.english_words()
    check(f"the English pages have {words} words", 0 < words < ENGLISH_WORDS_MAX,
          f"the limit is {ENGLISH_WORDS_MAX}")
    check.finish()

if __name__ == "__main__":
    main()
