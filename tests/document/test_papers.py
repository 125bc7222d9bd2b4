#!/usr/bin/env python3
"""Papers of a suit: text, boxes, pages, fonts, frames: `test_papers.py MAKER FONTS VECTORS`."""
from __future__ import annotations

import os
import re
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path
from xml.etree import ElementTree

from support.documents.unusual_characters import SAMPLES, misprinted_characters, pdf_text

MAKER, FONTS, VECTORS = sys.argv[1], sys.argv[2], Path(sys.argv[3]) / "papers"
NOTES = (VECTORS / "notes-2025-07.txt").read_text("utf-8").strip().replace("\n", "⏎")
MM = 72 / 25.4
FOOT = "提交人（盖章）：甲银行　日期：2026年12月1日⏎“一致”指文件自存证时起未经改动。"
failed = 0


def check(what: str, truth: object, detail: object = "") -> None:
    global failed  # noqa: PLW0603
    print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {str(detail)[:600]}"))
    failed += not truth


def run(*arguments: object) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run([str(a) for a in arguments], capture_output=True, timeout=100,
                          stdin=subprocess.DEVNULL, check=False,
                          env={**os.environ, "GUZHENG_FONTS": str(FONTS)})


def bare(text: str) -> str:
    return re.sub(r"\s+", "", text.replace("⏎", ""))


def read(name: str) -> list[list[str]]:
    return [line.split("|") for line in (VECTORS / name).read_text("utf-8").splitlines()]


class Paper:
    """A paper made of these rows, and what poppler reads of it."""

    def __init__(self, folder: Path, kind: str, rows: list[list[str]], *more: str) -> None:
        source, self.pdf = folder / f"a.{kind}.txt", folder / f"{kind}.pdf"
        source.write_text("".join("|".join(row) + "\n" for row in rows), "utf-8")
        made = run(MAKER, self.pdf, source, *more)
        self.why = made.stderr.decode() if made.returncode else ""
        if self.why:
            return
        text = run("pdftotext", "-raw", self.pdf, "-").stdout.decode()
        every = [bare(page) for page in text.split("\f")[:-1]]
        self.feet = [re.search(r"第\d+页，共\d+页$", page) for page in every]
        self.pages = [re.sub(r"第\d+页，共\d+页$", "", page) for page in every]
        self.text = "".join(self.pages)

    def sizes(self) -> list[str]:
        said = run("pdfinfo", "-f", 1, "-l", 9999, self.pdf).stdout.decode()
        return re.findall(r"size: +(\d+ x \d+)", said)

    def fonts(self) -> list[str]:
        return run("pdffonts", self.pdf).stdout.decode().splitlines()[2:]

    def height_of(self, word: str) -> tuple[float, float]:
        """Upper and lower edge of the last line with it, from the top of its page, in mm."""
        said = run("pdftotext", "-bbox", self.pdf, "-").stdout.decode()
        found = re.findall(rf'yMin="([\d.]+)" xMax="[\d.]+" yMax="([\d.]+)">[^<]*{word}', said)
        return float(found[-1][0]) / MM, float(found[-1][1]) / MM

    def rules(self, page: int) -> list[float]:
        """Where horizontal lines go across the whole table, in mm from the top."""
        said = run("pdftoppm", "-r", 144, "-gray", "-f", page, "-l", page, self.pdf).stdout
        head = re.match(rb"P5\s+(\d+)\s+(\d+)\s+255\s", said)
        assert head
        width, height = int(head[1]), int(head[2])
        left, right = int(width * 28 / 210), int(width * 185 / 210)
        lines = []
        for y in range(height):
            at = head.end() + y * width
            if max(said[at + left:at + right]) < 200:
                lines.append(y / 2 / MM)
        return lines


def expected(rows: list[list[str]], notes: str) -> str:
    """All cells in their order; the notes stand below the title."""
    head = [row for row in rows if row[0] in ("T1", "T2")]
    rest = [row for row in rows if row[0] not in ("T1", "T2")]
    return bare("".join("".join(row[1:]) for row in head) + notes
                + "".join("".join(row[1:]) for row in rest))


def complaints(folder: Path) -> None:
    for name in ("trader-matured", "firm-accelerated", "guarantee-ending"):
        rows = read(f"{name}.complaint.txt")
        paper = Paper(folder, "complaint", rows, NOTES)
        check(f"{name}: the text is that of the rows, whole and in order",
              paper.text == expected(rows, NOTES), paper.text)
        n = len(paper.pages)
        check(f"{name}: each page says which it is", n >= 5 and [f and f[0] for f in paper.feet]
              == [f"第{i}页，共{n}页" for i in range(1, n + 1)], paper.feet)
        check(f"{name}: A4", set(paper.sizes()) == {"595 x 842"})
        fonts = paper.fonts()
        check(f"{name}: fonts are embedded and none is Type 3",
              fonts and all(" yes yes yes" in f and "Type 3" not in f for f in fonts), fonts)


def rows_and_frames(folder: Path) -> None:
    rows = read("trader-matured.complaint.txt")
    paper = Paper(folder, "complaint", rows, NOTES)
    torn = [row[0] for row in rows if not any(bare("".join(row[1:])) in p for p in paper.pages)]
    check("no page tears a row, unless it is long", set(torn) <= {"E2"}, torn)
    for page in range(1, len(paper.pages) + 1):
        lines = paper.rules(page)
        check(f"page {page}: the frame is closed", len(lines) > 1
              and (page == 1 or 21.5 < lines[0] < 22.5) and lines[-1] < 297 - 20 + 0.5, lines)


def titles_of_sections(folder: Path) -> None:
    rows = read("trader-matured.complaint.txt")
    titles = tuple(row[2] for row in rows if not row[1] and len(row[0]) == 1)
    second = next(i for i, row in enumerate(rows) if row[0] == "B1")
    alone = []
    for more in range(1, 46, 2):  # so that they meet every place of a page
        longer = [*rows[:second], ["B9", "另", "⏎".join(["行"] * more)], *rows[second:]]
        alone += [p[-20:] for p in Paper(folder, "complaint", longer).pages if p.endswith(titles)]
    check("no title of a section ends a page", len(titles) == 5 and not alone, alone)


def end_of_complaint(folder: Path) -> None:
    rows = read("trader-matured.complaint.txt")
    last = next(i for i, row in enumerate(rows) if row[0] == "E3")
    end = bare("".join("".join(row[1:]) for row in rows[last:]))
    for more in range(0, 30, 3):  # so that it meets every place of a page
        longer = [*rows[:last], ["E9", "另", "⏎".join(["行"] * (more + 1))], *rows[last:]]
        paper = Paper(folder, "complaint", longer, NOTES)
        top, _ = paper.height_of("具状人")
        check(f"{more} lines more: the end is whole, with the last row, and has 40 mm for the seal",
              paper.pages[-1].endswith(end) and top + 40 < 297 - 20 + 2, (paper.pages[-1], top))


def boxes(folder: Path) -> None:
    rows = read("firm-accelerated.complaint.txt")
    paper = Paper(folder, "complaint", rows, NOTES)
    text = "".join("".join(row) for row in rows)
    check("as many boxes, as many ticked", (paper.text.count("□"), paper.text.count("☑"))
          == (text.count("□"), text.count("☑")))
    said = run("pdftotext", "-raw", paper.pdf, "-").stdout.decode()
    check("none begins a line: it stays with its option", not re.search(r"\n[□☑]", said))
    torn = [w for w in re.findall(r"[\d,]+\.\d\d元|\d+年\d+月\d+日|[\d.]+%", text) if w not in said]
    check("no amount, date or rate is torn", not torn, torn)


def annexed_list(folder: Path) -> None:
    rows = read("revolving-four-notes.complaint.txt")
    head = next(i for i, row in enumerate(rows) if row[0] == "X0")
    one = rows[head + 1]
    rows[head + 2:-1] = [[f"X{n}", "", f"JJ-20250301-0188-{n:02}", *one[3:]] for n in range(2, 41)]
    paper = Paper(folder, "complaint", rows, NOTES)
    across = [p for p, size in zip(paper.pages, paper.sizes(), strict=True) if size == "842 x 595"]
    titles = bare("".join(rows[head][2:]))
    check("40 drawdowns lie across, each page below the same head",
          len(across) > 1 and all(p.count(titles) == 1 for p in across), across)
    check("each row is on one page", all(
        sum(bare("".join(row[2:])) in p for p in across) == 1 for row in rows[head + 1:]))
    check("they are counted with the complaint",
          paper.feet[-1] and paper.feet[-1][0] == f"第{len(paper.pages)}页，共{len(paper.pages)}页")


def lists(folder: Path) -> None:
    for kind, side, heads in (("elements", "595 x 842", "编号要素内容来源证据"),
                              ("evidence", "842 x 595", "序号证据名称来源证明目的页数页码"),
                              ("interest", "842 x 595", "序号项目起止天数算式金额")):
        rows = read(f"trader-matured.{kind}.txt")
        many = [*rows[:-1], *[[str(n), *rows[1][1:]] for n in range(100, 200)], rows[-1]]
        paper = Paper(folder, kind, many, "计算截止日：2026年11月30日（含）", FOOT)
        check(f"{kind}: lies as it should", set(paper.sizes()) == {side})
        check(f"{kind}: the head is on every page",
              all(p.count(heads) == 1 for p in paper.pages) and len(paper.pages) > 2)
        check(f"{kind}: every row is whole on a page", all(
            any(bare("".join(row)) in p for p in paper.pages) for row in many))
        top, _ = paper.height_of("提交人")
        check(f"{kind}: the place for the seal is below the last row, not alone",
              bare("".join(rows[-1])) in paper.pages[-1] and
              top + 40 < (297 - 20 if side == "595 x 842" else 210 - 24) + 2, paper.pages[-1])


def letters(folder: Path) -> None:
    rows = read("firm-accelerated.papers.txt")
    paper = Paper(folder, "papers", rows)
    check("each letter has a page of its own", len(paper.pages) == len(rows) and all(
        page.startswith(row[0]) for page, row in zip(paper.pages, rows, strict=True)))
    check("and is counted by itself", all(f and f[0] == "第1页，共1页" for f in paper.feet))
    check("nothing is lost", all(sorted(page) == sorted(bare("".join(row)))
                                 for page, row in zip(paper.pages, rows, strict=True)))
    defence = Paper(folder, "defence", read("trader-matured.defence.txt"))
    check("each defendant's answer is counted by itself",
          sum(f is not None and f[0].startswith("第1页") for f in defence.feet) == 2)


def any_text(folder: Path) -> None:
    rows = read("trader-matured.complaint.txt")
    address = "山东省云汀市青棠区" + "望海街" * 120 + "18号"
    for what, text in (("rare characters", "𠮷䶮·喆堃𬎆"), ("a name with a dot", "阿卜杜·买买提"),
                       ("markup", "<b>&amp;</b> \\n %s"), ("a word without end", "x" * 700),
                       ("a very long address", address), ("a paragraph of pages", address * 9)):
        changed = [[*row[:2], text] if row[0] == "D1" else row for row in rows]
        paper = Paper(folder, "complaint", changed, NOTES)
        check(f"{what}: shown as it is", paper.text == expected(changed, NOTES),
              paper.text)
    paper = Paper(folder, "complaint", [["T1", "", "a\u202e001"], ["A1", "甲", "\U00012000"]])
    check("what deceives or has no glyph is written out",
          "a〔无法打印：U+202E〕001" in paper.text and "甲〔无法打印：U+12000〕" in paper.text,
          paper.text)


def separators(folder: Path) -> None:
    text = "⏎".join(SAMPLES).replace("x\ny", "x⏎y").replace("\r\n", "\r⏎")
    rows = [["T1", "", "民事起诉状"], ["D1", "事实", text]]
    wrong = misprinted_characters(pdf_text(Paper(folder, "complaint", rows).pdf.read_bytes()))
    check("separators separate, and marks leave nothing", not wrong, wrong)
    run(MAKER, folder / "a.docx", folder / "a.complaint.txt")
    with zipfile.ZipFile(folder / "a.docx") as file:
        body = ElementTree.fromstring(file.read("word/document.xml"))
    wrong = misprinted_characters("\n".join("".join(p.itertext())
                                            for p in body.iterfind(".//{*}p")))
    check("so it is in Word", not wrong, wrong)


def refusals(folder: Path) -> None:
    rows = read("trader-matured.complaint.txt")
    check("a row without its cells",
          "GZ_MALFORMED" in Paper(folder, "complaint", [*rows, ["B1", "本金"]]).why)
    check("no rows", "GZ_MALFORMED" in Paper(folder, "complaint", []).why
          and "GZ_MALFORMED" in Paper(folder, "papers", []).why)
    check("but an empty list is one", Paper(folder, "evidence", []).text == "证据清单序号证据名称"
          "来源证明目的页数页码存证编号核验结果")
    check("a list's row with one too few",
          "GZ_MALFORMED" in Paper(folder, "evidence", [["1", "营业执照"]]).why)


def main() -> int:
    with tempfile.TemporaryDirectory() as name:
        for test in (complaints, rows_and_frames, titles_of_sections, end_of_complaint, boxes,
                     annexed_list, lists, letters, any_text, separators, refusals):
            test(Path(name))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
