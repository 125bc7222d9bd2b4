#!/usr/bin/env python3
"""Runs a script, and fails if AddressSanitizer reports anything in any process that it starts:
`with_guard.py SCRIPT [ARGUMENT…]`. A script may never notice that a server has died."""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

with tempfile.TemporaryDirectory(prefix="guzheng-guard-") as folder:
    os.chmod(folder, 0o1777)  # Some scripts run the program as another user.
    options = f"{os.environ.get('ASAN_OPTIONS', '')}:log_path={folder}/report"
    status = subprocess.call([sys.executable, *sys.argv[1:]],
                             env={**os.environ, "ASAN_OPTIONS": options})
    reports = [path.read_text(errors="replace") for path in Path(folder).iterdir()]

errors = [report for report in reports if "ERROR: " in report]
for error in errors:
    print("FAIL AddressSanitizer has reported an error", error.strip("=\n"), sep="\n")
sys.exit(1 if errors else status)
