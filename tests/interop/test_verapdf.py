#!/usr/bin/env python3
"""veraPDF finds our pages to be PDF/A-3b, and one that is spoiled not: `test_verapdf.py VECTORS`.
Skipped (77) where Java, Maven or its packages are not to be had."""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from support import verapdf

PROGRAM = os.environ["GUZHENG"]
VECTORS = Path(sys.argv[1])
SKIPPED = 77


def run(*arguments, **more):
    return subprocess.run([str(a) for a in arguments], capture_output=True, text=True,
                          stdin=subprocess.DEVNULL, check=False, timeout=600, **more)


def skip(why):
    print(f"skipped: {why}")
    sys.exit(SKIPPED)


def render(folder):
    """Plain, without disclosures, in both suites; as many as are valid or incomplete."""
    made = []
    for suite in ("gm", "intl"):
        for cert in sorted(VECTORS.glob(f"{suite}-0[0-2]*.gzcert")):
            out = folder / (cert.stem + ".pdf")
            run(PROGRAM, "verify", "--policy", VECTORS / f"{suite}.policy", "--render", out, cert)
            if out.exists():
                made.append(out)
    return made


def main():
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        made = render(folder)
        rare = folder / "rare.pdf"  # with fonts of each form
        run(os.environ["PAGE_MAKER"], rare, "𠮷䶮 𬎆 ☑ <&>", 200)
        made.append(rare)
        for form in ("note", "repayments"):
            made.append(folder / f"{form}.pdf")
            run(os.environ["VOUCHER_MAKER"], made[-1], form, 40)
        for rows in ("revolving-four-notes.complaint", "trader-matured.evidence",
                     "firm-accelerated.papers"):
            made.append(folder / f"{rows}.pdf")
            run(os.environ["PAPER_MAKER"], made[-1], VECTORS / f"papers/{rows}.txt")
        spoiled = folder / "spoiled.pdf"
        whole = made[0].read_bytes()
        spoiled.write_bytes(whole.replace(b"<pdfaid:part>3<", b"<pdfaid:part>1<"))
        try:
            lines = verapdf.validate(*made, spoiled)
        except verapdf.NotInstalledError as why:
            skip(why)
    print(*lines, sep="\n")
    wanted = [f"ok {p}" for p in made]
    good = len(made) > 3 and all(w in lines for w in wanted)
    caught = f"no {spoiled}" in lines
    print(f"{len(made)} pages, all of them archival: {good}; the spoiled one is caught: {caught}")
    return 0 if good and caught else 1


if __name__ == "__main__":
    sys.exit(main())
