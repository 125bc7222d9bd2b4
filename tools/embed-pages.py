#!/usr/bin/env python3
"""Built pages as C: `embed-pages.py DIST GZIP OUT`.

Each file below DIST is compressed into the folder GZIP, from where the compiler embeds it; OUT
defines page_files of src/api/embedded_web_files.h.
"""
import gzip
import shutil
import sys
from pathlib import Path

from embed import array

TYPES = {".html": "text/html; charset=utf-8", ".js": "text/javascript", ".css": "text/css",
         ".svg": "image/svg+xml", ".wasm": "application/wasm", ".json": "application/json",
         ".webmanifest": "application/manifest+json", ".png": "image/png"}
HEADER = '#include "api/embedded_web_files.h"\n\n'


def main() -> None:
    dist, packed, out = (Path(a).resolve() for a in sys.argv[1:])
    files = sorted(p for p in dist.rglob("*") if p.is_file())
    shutil.rmtree(packed, ignore_errors=True)
    packed.mkdir(parents=True)
    text, rows = HEADER, ""
    for number, file in enumerate(files):
        content = packed / f"{number}.gz"
        content.write_bytes(gzip.compress(file.read_bytes(), 9, mtime=0))
        text += array(number, content, out)
        rows += (f'    {{"/{file.relative_to(dist)}", "{TYPES[file.suffix]}", '
                 f"{{file_{number}, sizeof file_{number}}}}},\n")
    text += f"const size_t page_files_n = {len(files)};\n"
    text += "const struct embedded_web_file page_files[] = {\n" + rows + "};\n"
    out.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
