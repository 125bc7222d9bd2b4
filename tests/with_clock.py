#!/usr/bin/env python3
"""Runs a script on the tests' clock: `with_clock.py LIBRARY SCRIPT [ARGUMENT…]`.

LIBRARY is built from fixed_clock.c and cheap_passwords.c. GUZHENG_TEST_START names another start,
in Beijing time."""
import os
import sys
import time
from datetime import datetime

WORKING_MORNING = "2026-12-30T10:00"

start = datetime.fromisoformat(os.environ.get("GUZHENG_TEST_START", WORKING_MORNING) + "+08:00")
now_s = int(time.time())
os.environ.update(
    LD_PRELOAD=os.path.realpath(sys.argv[1], strict=True),
    # The kernel dates files by a coarser clock, which may still be in the second before.
    GUZHENG_TEST_SHIFT=f"{int(start.timestamp()) - now_s} {now_s - 1}",
    ASAN_OPTIONS=f"verify_asan_link_order=0:{os.environ.get('ASAN_OPTIONS', '')}")
os.execv(sys.executable, [sys.executable, *sys.argv[2:]])
