#!/usr/bin/env python3
"""The verifier as WebAssembly in Node: a certificate, and one with an original of 20 MB."""
import json
import subprocess
import sys
import tempfile
from pathlib import Path

from table import head, row

ROOT = Path(__file__).resolve().parent.parent
ROWS = [("guzheng.wasm read and compiled", "load", ""),
        ("gm: a certificate verified", "gm", ""),
        ("gm: with an original of 20 MB", "gm_file", "at most 1000"),
        ("intl: a certificate verified", "intl", ""),
        ("intl: with an original of 20 MB", "intl_file", "at most 1000")]


def main():
    with tempfile.TemporaryDirectory() as name:
        package = Path(name) / "package"
        built = subprocess.run([ROOT / "tools/build-wasm.sh", package], capture_output=True,
                               text=True)
        if built.returncode == 77:
            print("WebAssembly is left out: " + built.stderr.strip())
            return
        assert built.returncode == 0, built.stderr
        size = (package / "guzheng.wasm").stat().st_size
        done = subprocess.run(["node", ROOT / "bench/wasm.mjs", package, ROOT / "tests/vectors"],
                              capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(done.stderr)
    said = json.loads(done.stdout)
    head("WebAssembly in Node, ms")
    for words, key, bar in ROWS:
        row(words, f"{said[key]:.1f}", bar=bar)
    row("size of the module, bytes", size, bar="at most 65536")


main()
