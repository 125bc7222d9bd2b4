#!/usr/bin/env python3
"""Scanned papers: how many fields are right, and what a page takes of a core. The pages are drawn:
clean, photographed and turned. Their labels are generated with them (tests/document/recognition),
so the figures rank engines and promise nothing for a bank's own scans. Values with a character that
no network has in its list are left out, and counted.

Peers get the same pictures, and are asked only whether a value stands whole in the page's text,
since they know no fields: RapidOCR (from PyPI, with the models that we use) and Tesseract (from
Debian). Each is left out where it cannot be had. PAGES=N: sets of papers, 18 pages each.

Then papers as they are really set (drawn_pages.py): every layout of both families in every look,
with the wrong fields that bear no mark. SEED=S draws other values."""
import json
import os
import resource
import shutil
import subprocess
import sys
import tempfile
import unicodedata
from pathlib import Path

from PIL import Image, ImageSequence
from table import head, row

ROOT = Path(__file__).resolve().parent.parent
GUZHENG = Path(os.environ["GUZHENG"]).resolve()
SETS = int(os.environ.get("PAGES", "1"))
SEED = os.environ.get("SEED", "bench")
# The peer imports ONNX Runtime, which has no wheel for Python 3.15, so it cannot use build/python.
PEER_PYTHON = "python3.14"
RAPIDOCR = ["rapidocr==3.10.1", "onnxruntime==1.28.0"]
VENV = GUZHENG.parent / "rapidocr-3.10-onnxruntime-1.28"
WRITTEN_OTHERWISE = {"出生日期", "成立日期", "交易日期"}  # 1968 年 10 月 12 日 is 1968-10-12

sys.path.insert(0, str(ROOT / "tests/document/recognition"))
import drawn_pages  # noqa: E402
import field_score  # noqa: E402
import scanned_pages  # noqa: E402

Paper = tuple[Path, str, str, dict[str, str]]  # file, kind, look, values by field
Right = dict[str, tuple[int, int]]  # of each look: right ones, all


def plain(text: str) -> str:
    return "".join(c for c in unicodedata.normalize("NFKC", text) if c.isalnum())


def spent() -> float:
    """Seconds of the processor that children have taken."""
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return children.ru_utime + children.ru_stime


def known_values(papers: list[Paper]) -> tuple[list[Paper], int]:
    """The papers without values that nobody can read, and how many those were."""
    kept = [(path, kind, look, {k: v for k, v in fields.items() if scanned_pages.UNKNOWN not in v})
            for path, kind, look, fields in papers]
    return kept, sum(len(p[3]) for p in papers) - sum(len(p[3]) for p in kept)


def as_pictures(papers: list[Paper], folder: Path) -> list[list[Path]]:
    """One PNG a page, for those who take no files of several: a list for each paper."""
    pictures = []
    for path, *_ in papers:
        with Image.open(path) as whole:
            names = []
            for n, page in enumerate(ImageSequence.Iterator(whole)):
                names.append(folder / f"{path.stem}-{n}.png")
                page.convert("RGB").save(names[-1], compress_level=1)
        pictures.append(names)
    return pictures


def values_in(papers: list[Paper], texts: list[str]) -> Right:
    """Values that stand whole in the text of their paper."""
    right = dict.fromkeys(scanned_pages.LOOKS, (0, 0))
    for (_path, _kind, look, fields), text in zip(papers, map(plain, texts), strict=True):
        for name, value in fields.items():
            if name not in WRITTEN_OTHERWISE:
                a, b = right[look]
                right[look] = a + (plain(value) in text), b + 1
    return right


# --- engines --------------------------------------------------------------------------------------

def ours(papers: list[Paper], pages_n: int) -> tuple[Right, Right, float]:
    begin = spent()
    answer = subprocess.run([GUZHENG, "recognise", "--json", *[p[0] for p in papers]],
                            stdout=subprocess.PIPE, text=True, check=False)
    seconds = (spent() - begin) / pages_n
    rows = [json.loads(line) for line in answer.stdout.splitlines()]
    if len(rows) != len(papers):
        sys.exit("bench_recognition: not every paper was read")
    right = dict.fromkeys(scanned_pages.LOOKS, (0, 0))
    for (_path, _kind, look, fields), found in zip(papers, rows, strict=True):
        got = {f["name"]: plain(f["text"]) for f in found["fields"]}
        a, b = right[look]
        right[look] = (a + sum(got.get(k) == plain(v) for k, v in fields.items()), b + len(fields))
    return right, values_in(papers, [r["text"] for r in rows]), seconds


def rapidocr(pictures: list[list[Path]]) -> tuple[list[str], float] | None:
    """Texts and seconds a page; None: it cannot be had."""
    python = VENV / "bin/python"
    if not python.exists():
        if shutil.which(PEER_PYTHON) is None:
            print(f"RapidOCR needs {PEER_PYTHON} on the PATH")
            return None
        made = subprocess.run([PEER_PYTHON, "-m", "venv", VENV], capture_output=True, check=False)
        if made.returncode == 0:
            made = subprocess.run([python, "-m", "pip", "install", "--quiet", *RAPIDOCR],
                                  capture_output=True, check=False)
        if made.returncode != 0:
            shutil.rmtree(VENV, ignore_errors=True)
            return None
    names = [name for paper in pictures for name in paper]
    answer = subprocess.run([python, ROOT / "bench/rapidocr_peer.py", *names],
                            stdout=subprocess.PIPE, text=True, check=False)
    if answer.returncode != 0:
        return None
    *pages, seconds = map(json.loads, answer.stdout.splitlines())
    page = iter(pages)
    texts = ["".join("".join(next(page)) for _ in paper) for paper in pictures]
    return texts, seconds / len(names)


def tesseract(pictures: list[list[Path]]) -> tuple[list[str], float] | None:
    if shutil.which("tesseract") is None:
        return None
    begin = spent()
    texts = ["".join(subprocess.run(
        ["tesseract", name, "-", "-l", "chi_sim", "--psm", "3"], stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL, text=True, env={**os.environ, "OMP_THREAD_LIMIT": "1"},
        check=False).stdout for name in paper) for paper in pictures]
    return texts, (spent() - begin) / sum(map(len, pictures))


def real_layouts(folder: Path) -> None:
    for family, layouts in drawn_pages.FAMILIES.items():
        pages = drawn_pages.make_pages(folder, SEED, layouts, drawn_pages.LOOKS)
        begin = spent()
        score = field_score.Score(pages, field_score.read_pages(GUZHENG, pages))
        head(f"{family} family of layouts, {len(pages)} pages")
        row(f"right of {score.fields} fields, %", f"{score.percent:.1f}", bar="97")
        row("wrong without a mark", score.counts[field_score.UNMARKED], bar="at most 0")
        row("missing without a word", score.counts[field_score.DROPPED])
        row("right, and marked all the same", score.counts[field_score.ASKED])
        row("ms of a core for a page", 1000 * (spent() - begin) / len(pages), bar="at most 1200")


def main() -> None:
    if not (GUZHENG.parent / "recognition/.packages").exists():
        print("bench_recognition is left out: there are no models (tools/install-recognition.sh)")
        return
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        papers, unknown = known_values(scanned_pages.make_pages(folder, SETS, seed="bench"))
        pictures = as_pictures(papers, folder)
        pages_n = sum(map(len, pictures))
        right, whole, seconds = ours(papers, pages_n)
        head("fields of scanned papers that are right, %")
        for look, (a, b) in right.items():
            row(f"{look}, {b} fields", f"{100 * a / b:.1f}", bar="97")
        for peer, answer in (("RapidOCR", rapidocr(pictures)), ("Tesseract", tesseract(pictures))):
            if answer is None:
                print(f"{peer} is left out: it is not installed, and could not be")
                continue
            head("values that stand whole in the text, %", peer)
            for look, (a, b) in values_in(papers, answer[0]).items():
                row(look, 100 * whole[look][0] / b, 100 * a / b)
            row("ms of a core for a page", 1000 * seconds, 1000 * answer[1], "at most 1200")
        print(f"{unknown} values have a character that no network knows, and are not counted")
        real_layouts(folder)


if __name__ == "__main__":
    main()
