"""Runs a benchmark's measurement on an earlier release, which run-bench.sh builds."""
import json
import os
import subprocess
import sys
from collections.abc import Callable
from typing import Any

from table import LINE

NAME = "413e2156"  # the peer of every benchmark that names no PEER of its own
IS_EARLIER = "BENCH_IS_EARLIER" in os.environ


def measure_earlier(measure: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    """Returns the earlier program's figures, or none if that program is missing. The harness reads
    the program's path once, so the script starts again, and that process ends in this call."""
    if IS_EARLIER:
        print(json.dumps(measure()))
        sys.exit()
    if not (program := os.environ.get("BENCH_EARLIER")):
        return {}
    done = subprocess.run([sys.executable, *sys.argv], check=True, stdout=subprocess.PIPE,
                          env={**os.environ, "GUZHENG": program, "BENCH_IS_EARLIER": "1"})
    return dict(json.loads(done.stdout.splitlines()[-1]))


def compare(work: str, ours: float, earlier: float | None, bar: str = "") -> None:
    print(LINE.format(work, f"{ours:.1f}", f"{earlier:.1f}" if earlier else "-",
                      f"{ours / earlier:.2f}" if earlier else "-", bar), flush=True)
