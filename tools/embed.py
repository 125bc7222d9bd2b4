#!/usr/bin/env python3
"""Files as C arrays: `embed.py HEADER ARRAY OUT FILE…`.

OUT defines `const struct embedded_file ARRAY[]` and `ARRAY_n`, declared in HEADER. A file's name is
its own with that of its folder: kinds/loan.contract.yaml.
"""
import hashlib
import os
import sys
from pathlib import Path


def array(number: int, file: Path, out: Path) -> str:
    """ccache does not see an embedded file, so the file's digest stands beside its name."""
    digest = hashlib.sha256(file.read_bytes()).hexdigest()
    return (f"static const uint8_t file_{number}[] = {{ /* {digest} */\n"
            f'#embed "{os.path.relpath(file, out.parent)}"\n}};\n')


def main():
    header, name, out, *files = sys.argv[1:]
    files = [Path(f) for f in files]
    text = f'#include "{header}"\n\n'
    text += "".join(array(n, f, Path(out)) for n, f in enumerate(files))
    text += f"const struct embedded_file {name}[] = {{\n"
    text += "".join(f'{{"{f.parent.name}/{f.name}", {{file_{n}, sizeof file_{n}}}}},\n'
                    for n, f in enumerate(files))
    text += f"}};\nconst size_t {name}_n = sizeof {name} / sizeof {name}[0];\n"
    Path(out).write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
