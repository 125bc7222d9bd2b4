"""Waiting on a condition, or until nothing is left to do. A wait that times out fails the test."""
import contextlib
import ctypes
import itertools
import os
import socket
import threading
import time

from support.threads import Threads

# The limit ends a test that hangs. It says nothing about the program's speed.
PATIENCE_S = 600 if os.environ.get("GUZHENG_SOAK") else 180
FIRST_PAUSE_S, LONGEST_PAUSE_S = 0.01, 0.25
# The longest course of timers is a suit's, from the clerk through the case system to the bank.
IDLE_STEPS_MS = 500, 500, 1000, 1000, 2000, 2000, 2000, 3000
PAUSES_MAX = 25  # before each step, because a job that waits for a stopped member polls as quickly
QUIET_ROUNDS, BUSY_PAUSE_S = 2, 0.005

CLOCK = ctypes.CDLL(None) if "GUZHENG_TEST_SHIFT" in os.environ else None  # skipping_clock.c
SETTLING = threading.Lock()


class WaitTimeoutError(AssertionError):
    pass


def until(look, is_so=bool, *, seconds=None):
    """Calls look() until is_so accepts its result, and returns that result.

    The pause between two calls grows, so a short wait ends promptly and a long one leaves the
    processor to the program under test.
    """
    seconds = PATIENCE_S if seconds is None else seconds
    end, pause = time.monotonic() + seconds, FIRST_PAUSE_S
    while not is_so(seen := look()):
        if time.monotonic() > end:
            raise WaitTimeoutError(f"the condition is not met after {seconds} s; last seen: "
                                   f"{seen!r:.3000}")
        time.sleep(pause)
        pause = min(pause * 1.5, LONGEST_PAUSE_S)
    return seen


def until_all_sleep(threads, end):
    """A thread may wake one that has been looked at already, so all must be seen asleep twice."""
    quiet_rounds = 0
    while quiet_rounds < QUIET_ROUNDS:
        quiet_rounds += 1
        if quiet_rounds == QUIET_ROUNDS:
            threads.find_new()
        for thread in threads.running():
            if time.monotonic() > end:
                raise WaitTimeoutError(f"the thread {thread} does not come to rest")
            quiet_rounds = 0
            time.sleep(BUSY_PAUSE_S)


def skips_ms():
    """A job that only pauses between two pieces of its work does not use up the idle time."""
    CLOCK.test_clock_set_settling(True)
    for idle_ms in IDLE_STEPS_MS:
        yield from itertools.islice(iter(CLOCK.test_clock_ms_until_work_resumes, 0), PAUSES_MAX)
        yield idle_ms
    CLOCK.test_clock_set_settling(False)


def settle():
    """Returns when all that the script has started has nothing left to do.

    Whenever every thread sleeps, the clock skips ahead, so that timers run out. Only such idle time
    counts, so a slow machine cannot shorten the wait. A script on the real clock sleeps through
    it."""
    with SETTLING, contextlib.closing(Threads()) as threads:
        end = time.monotonic() + PATIENCE_S
        until_all_sleep(threads, end)
        for ms in skips_ms() if CLOCK else IDLE_STEPS_MS:
            if CLOCK:
                CLOCK.test_clock_skip(ms)
            else:
                time.sleep(ms / 1000)
            until_all_sleep(threads, end)


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
