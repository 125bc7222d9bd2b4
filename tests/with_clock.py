#!/usr/bin/env python3
"""Runs a script on the tests' clock: `with_clock.py LIBRARY SCRIPT [ARGUMENT…]`.

LIBRARY is built from fixed_clock.c, skipping_clock.c and cheap_passwords.c. GUZHENG_TEST_START
names another start, in Beijing time."""
import os
import sys
import tempfile
import time
from datetime import datetime

WORKING_MORNING = "2026-12-30T10:00"
SKIPS_BYTES = 32 << 20  # at least struct shared_clock; only the pages in use take memory

start = datetime.fromisoformat(os.environ.get("GUZHENG_TEST_START", WORKING_MORNING) + "+08:00")
now_s = int(time.time())
skips, name = tempfile.mkstemp()
os.unlink(name)  # The script inherits the file, which thus ends with it.
os.set_inheritable(skips, True)
os.ftruncate(skips, SKIPS_BYTES)
os.environ.update(
    LD_PRELOAD=os.path.realpath(sys.argv[1], strict=True),
    # The kernel dates files by a coarser clock, which may still be in the second before.
    GUZHENG_TEST_SHIFT=f"{int(start.timestamp()) - now_s} {now_s - 1} "
                       f"/proc/{os.getpid()}/fd/{skips}",
    ASAN_OPTIONS=f"verify_asan_link_order=0:{os.environ.get('ASAN_OPTIONS', '')}")
os.execv(sys.executable, [sys.executable, *sys.argv[2:]])
