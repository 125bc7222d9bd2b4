"""A clock that a mock can put forward, so that a test of a long time limit need not wait."""
import os
import subprocess
import time

from support.clock import WITH_FAKETIME
from support.consortium import ANSWER_S, PROGRAM

LOOK_S = 1.3  # libcurl reads the clock once a second


class AdjustableClock:
    def __init__(self, folder):
        self.file, self.ahead_s = folder / "clock", 0
        self.file.write_text("+0\n")

    def advance(self, seconds):
        """Advances the clock, and waits so that libcurl reads it both before and after the jump."""
        time.sleep(LOOK_S)
        self.ahead_s += seconds
        self.file.with_suffix(".new").write_text(f"+{self.ahead_s}\n")
        self.file.with_suffix(".new").replace(self.file)
        time.sleep(LOOK_S)

    def run(self, *arguments):
        return subprocess.run(
            [PROGRAM, *map(str, arguments)], capture_output=True, text=True, check=False,
            timeout=ANSWER_S, stdin=subprocess.DEVNULL,
            env={**os.environ, "LD_PRELOAD": WITH_FAKETIME,
                 "FAKETIME_TIMESTAMP_FILE": str(self.file), "FAKETIME_NO_CACHE": "1",
                 "FAKETIME_DONT_FAKE_MONOTONIC": "0", "NO_FAKE_STAT": "1",
                 "ASAN_OPTIONS": "verify_asan_link_order=0"})  # libfaketime must load first
