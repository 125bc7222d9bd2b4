#!/usr/bin/env python3
"""The WebAssembly package: the same bytes from two builds in two places, then every vector in Node.
"""
import filecmp
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent


def build(root, out):
    done = subprocess.run([root / "tools/build-wasm.sh", out], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


def copy_sources(to):
    """As somebody else has them: another place."""
    for part in ("src/base", "src/core", "include", "tools", "web/verify-core"):
        shutil.copytree(ROOT / part, to / part)
    return to


def main():
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        build(ROOT, folder / "package")
        build(copy_sources(folder / "a copy, elsewhere"), folder / "again")
        assert filecmp.cmp(folder / "package/guzheng.wasm", folder / "again/guzheng.wasm", False), \
            "two builds differ"
        print("two builds, the same bytes")
        done = subprocess.run(["node", "--test", ROOT / "tests/web/verify_core.test.mjs"],
                              env=dict(os.environ, PACKAGE=str(folder / "package"),
                                       VECTORS=str(ROOT / "tests/vectors")))
        sys.exit(done.returncode)


main()
