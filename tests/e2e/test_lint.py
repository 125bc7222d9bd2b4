#!/usr/bin/env python3
"""tools/lint.py reports a new file of each language by name and line, and leaves an exempt one
alone unless it is a header that lacks an #include. Skipped (77) where its tools are not to be
had."""
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

TREE = Path(__file__).resolve().parents[2]
BUILD = Path(os.environ.get("GUZHENG", TREE / "build/guzheng")).parent
SKIPPED = 77
EXEMPT = "tools/lint-exempt.txt"
BAD_C = '#include "new.h"\nint f(int a)\n{\n    if (a = 1) return 1;\n    return 0;\n}\n'
CRAMPED_C = "int one(void);\nint one(void) {return 1;}\n"
BAD_H = "#pragma once\nenum Pair { A_PAIR };\nint f(int a);\n"
BAD_PYTHON = "import os\n\n\ndef size(text):\n    return len(text)\n"
BAD_SHELL = "#!/bin/bash\nrm -r $1/x\n"
BAD = {"src/base/{}.c": BAD_C, "src/base/{}.h": BAD_H, "tools/{}.py": BAD_PYTHON,
       "tests/{}.py": BAD_PYTHON, "tools/{}.sh": BAD_SHELL}
GOOD = {"src/base/good.c": "int one(void);\nint one(void)\n{\n    return 1;\n}\n",
        "tools/good.py": "def size(text: str) -> int:\n    return len(text)\n"}
CALLER = {"src/base/part.c": '#include "old.h"\nint part(int n);\nint part(int n)\n{\n'
                             "    return n / PARTS;\n}\n"}
# The source compiles, because it includes first what its header lacks.
LEANING = {"src/base/leaning.h": "#pragma once\nsize_t size(void);\n",
           "src/base/leaning.c": '#include <stddef.h>\n\n#include "leaning.h"\n'}
OLD = {name.format("old"): text for name, text in BAD.items()}
LIST = "# Old\nsrc/base: old\ntools: old\ntests: old\n"
CASES = [
    ("new code in order beside old code that is not", {**OLD, **GOOD}, LIST, 0, ["2 new files"]),
    ("an old file that moved within its folder",
     {"src/base/text/old.c": BAD_C, "tools/old.py": BAD_PYTHON, "tests/old.py": BAD_PYTHON}, LIST,
     0, ["0 new files"]),
    ("new code with defects", {**OLD, **{name.format("new"): text for name, text in BAD.items()}},
     LIST, 1, ["src/base/new.c:4:", "src/base/new.h:2:", "tools/new.py:1:", "tools/new.py:4:",
               "tests/new.py:1:", "tools/new.sh:2:"]),
    ("a new header without a source", {**OLD, "src/base/new.h": BAD_H}, LIST, 1,
     ["src/base/new.h:2:"]),
    ("new C that is not formatted", {**OLD, "src/base/new.c": CRAMPED_C}, LIST, 1,
     ["src/base/new.c:2:", "clang-format"]),
    ("a source in order", {**OLD, **CALLER, "src/base/old.h": "enum { PARTS = 1 };\n"}, LIST, 0,
     ["1 new files"]),
    ("the same source after its header has changed",
     {**OLD, **CALLER, "src/base/old.h": "enum { PARTS = 0 };\n"}, LIST, 1, ["src/base/part.c:5:"]),
    ("a header that lacks an #include", {**OLD, **LEANING}, LIST, 1, ["src/base/leaning.h:2:"]),
    ("the same header, though it is exempt", {**OLD, **LEANING}, LIST + "src/base: leaning\n", 1,
     ["src/base/leaning.h:2:"]),
    ("a name that no file has", OLD, LIST + "tools: gone\n", 1, [f"{EXEMPT}:5: no gone"]),
]


def commit(folder: str) -> None:
    git = ["git", "-C", folder, "-c", "user.name=test", "-c", "user.email=test@example.org"]
    for words in (["init"], ["add", "."], ["commit", "-m", "before"]):
        subprocess.run([*git, *words], capture_output=True, check=True)


def write(folder: str, files: dict[str, str]) -> None:
    for name, text in files.items():
        path = Path(folder) / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)


def lint(files: dict[str, str], changes: dict[str, str] | None = None) -> tuple[int, str]:
    """`changes` are made after a commit of `files`, which SINCE then names."""
    with tempfile.TemporaryDirectory() as folder:
        for name in (".clang-format", ".clang-tidy", "pyproject.toml"):
            shutil.copy(TREE / name, folder)
        write(folder, files)
        if changes:
            commit(folder)
            write(folder, changes)
        out = subprocess.run([TREE / "tools/lint.py", folder, BUILD], capture_output=True,
                             text=True, check=False,
                             env={**os.environ, "SINCE": "HEAD" if changes else ""})
        return out.returncode, out.stdout + out.stderr


def main() -> int:
    failed = 0
    for what, files, exempt, status, said in CASES:
        got, text = lint({**files, EXEMPT: exempt})
        if got == 2:
            print(f"skipped: {text}")
            return SKIPPED
        good = got == status and all(part in text for part in said) and "old." not in text
        print(("ok   " if good else "FAIL ") + what + ("" if good else f": {got} {text}"))
        failed += not good
    got, text = lint({**OLD, **LEANING, EXEMPT: LIST}, {"src/base/old.h": "size_t size(void);\n"})
    good = got == 1 and "src/base/old.h:1:" in text and "leaning" not in text
    print(("ok   " if good else f"FAIL {got} {text} ") + "SINCE compiles only the changed header")
    return 1 if failed or not good else 0


if __name__ == "__main__":
    sys.exit(main())
