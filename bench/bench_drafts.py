#!/usr/bin/env python3
"""Milliseconds until a judge has fifty draft judgments as one ZIP. For each case the court verifies
the evidence, recalculates the claim and writes the DOCX with its calculation sheet. Twenty cases
have a guarantor. The peer is LibreOffice, which is given the finished texts as web pages and only
saves them as DOCX, all in one call. Without soffice on the PATH it is left out.

The drafts are then sealed as PDFs, and each is compared with its data as the page 确认判项 asks
for it. That peer is pdftotext, which only reads the files.

    GUZHENG=build/guzheng bench/bench_drafts.py [CASES]
"""
import html
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from statistics import median
from typing import Any

from support.consortium import Consortium
from support.court.judgment_pdfs import (
    convert_with_libreoffice,
    docx_paragraphs,
    remove_draft_marks,
    text_to_pdf,
    unzip_drafts,
)
from support.court.undefended_cases import UndefendedCases
from support.suits.operative_forms import JudgeForm

from table import head, row

CASES = int(sys.argv[1]) if len(sys.argv) > 1 else 50
TURNS = 3


def timed(work: Any) -> tuple[float, Any]:
    begin = time.monotonic()
    result = work()
    return 1000 * (time.monotonic() - begin), result


def measure_peer(drafts: list[bytes], folder: Path) -> float:
    """A first call with one page makes LibreOffice's profile, and is not counted."""
    if not shutil.which("soffice"):
        print("LibreOffice is left out: no soffice on the PATH")
        return 0
    folder.mkdir()
    pages = [folder / f"{number}.html" for number in range(len(drafts))]
    for page, draft in zip(pages, drafts, strict=True):
        page.write_text("<meta charset=utf-8>" + "".join(
            f"<p>{html.escape(text)}" for text in docx_paragraphs(draft)), "utf-8")

    def convert(files: list[Path]) -> None:
        subprocess.run(["soffice", f"-env:UserInstallation=file://{folder}/profile", "--headless",
                        "--convert-to", "docx:MS Word 2007 XML", "--outdir", str(folder),
                        *map(str, files)], check=True, capture_output=True)
    convert(pages[:1])
    spent, _ = timed(partial(convert, pages))
    if len(list(folder.glob("*.docx"))) != len(drafts):
        sys.exit("LibreOffice has not saved every draft")
    return spent


def measure_comparison(court: Any, drafts: list[bytes], folder: Path) -> None:
    folder.mkdir()
    papers = [folder / f"{number}.pdf" for number in range(len(drafts))]
    if shutil.which("soffice"):
        convert_with_libreoffice(drafts, folder)
    for paper, draft in zip(papers, drafts, strict=True):
        if not paper.exists():
            paper.write_bytes(text_to_pdf(remove_draft_marks("\n".join(docx_paragraphs(draft)))))
        court.judge.ask("judgments/sealed", {"cases": court.heard}, "paper/1",
                        (paper.name, paper.read_bytes()))

    def compare_all() -> None:
        for case in court.heard:
            beside = JudgeForm(court.judge, f"cases/ccb.sd/{case['reference']}").beside
            if beside["state"] != "equal":
                sys.exit(f"an unedited draft differs: {beside}")

    def read_all() -> None:
        for paper in papers:
            subprocess.run(["pdftotext", str(paper), "-"], check=True, capture_output=True)
    ours, peer = (median(timed(work)[0] for _ in range(TURNS)) for work in (compare_all, read_all))
    head("sealed judgments, ms", "pdftotext")
    row(f"{CASES} PDFs compared with their data", ours, peer,
        "at most 10000" if CASES == 50 else "")


def main() -> None:
    head("draft judgments, ms", "LibreOffice")
    with Consortium() as chain:
        court = UndefendedCases(chain, CASES)
        court.clear_obstacles()
        download = partial(court.judge.ask, "judgments/drafts", {"cases": court.heard})
        turns = [timed(download) for _ in range(TURNS)]
        drafts = unzip_drafts(turns[0][1])
        if len(drafts) != CASES:
            sys.exit(f"the ZIP has {len(drafts)} drafts")
        with ThreadPoolExecutor() as pool:
            running = pool.submit(download)
            waits: list[float] = []
            while not waits or not running.done():
                waits.append(timed(partial(court.clerk.ask, "judgments"))[0])
            running.result()
        row(f"{CASES} drafts as one ZIP", median(spent for spent, _ in turns),
            measure_peer(drafts, chain.folder / "peer"), "at most 10000" if CASES == 50 else "")
        row("  a clerk's list meanwhile, worst wait", max(waits), 0, "at most 300")
        measure_comparison(court, drafts, chain.folder / "sealed")


if __name__ == "__main__":
    main()
