#!/usr/bin/env python3
"""The engine that `make cometbft` installs is the pinned one, and a second call builds nothing;
where a program of another version lies in its place, that is not taken for it. An older or
missing Go gets one sentence."""
import gzip
import os
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
OUT = Path(os.environ.get("COMETBFT_OUT", ROOT / "build/bin"))
VERSION = "0.40.1"
SKIPPED = 77


def install(folder, path=None):
    environment = dict(os.environ, **({"PATH": f"{path}:{os.defpath}"} if path else {}))
    return subprocess.run([ROOT / "tools/install-cometbft.sh", folder], capture_output=True,
                          text=True, timeout=800, stdin=subprocess.DEVNULL, env=environment)


first = install(OUT)
if first.returncode == SKIPPED:
    print("skipped: " + first.stderr.strip().splitlines()[0])
    sys.exit(SKIPPED)
assert first.returncode == 0, first.stderr
says = subprocess.run([OUT / "cometbft", "version"], capture_output=True, text=True, timeout=60)
assert says.stdout.strip().endswith(f"+v{VERSION}"), says.stdout
assert b"INTERP" not in subprocess.check_output(["readelf", "-l", OUT / "cometbft"]), "not static"
licences = gzip.decompress((OUT / "cometbft-licences.gz").read_bytes()).decode()
for words in (f"cometbft@v{VERSION}", "goleveldb@", "Apache License", "Mozilla Public License"):
    assert words in licences, words
made = (OUT / "cometbft").stat().st_mtime_ns
assert install(OUT).returncode == 0
assert (OUT / "cometbft").stat().st_mtime_ns == made, "built again"

with tempfile.TemporaryDirectory() as folder:
    other = Path(folder) / "cometbft"
    other.write_text("#!/bin/sh\necho 0.38.25\n")
    other.chmod(0o755)
    go = Path(folder) / "go"
    for script in "echo go version go1.26.9 linux/amd64", "exit 127":
        go.write_text(f"#!/bin/sh\n{script}\n")
        go.chmod(0o755)
        refused = install(folder, path=folder)
        assert refused.returncode == SKIPPED, refused
        assert "Go 1.27" in refused.stderr and refused.stderr.count("\n") == 1, refused.stderr
print("ok: CometBFT", VERSION)
