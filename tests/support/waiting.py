"""Waiting on a condition. A wait that times out fails the test."""
import os
import socket
import time


# The limit ends a test that hangs. It says nothing about the program's speed.
PATIENCE_S = 600 if os.environ.get("GUZHENG_SOAK") else 180
FIRST_PAUSE_S, LONGEST_PAUSE_S = 0.01, 0.25
# A job may finish a step without a sign of work, as when the bank reads the court's news. The job
# that takes the next step shows one in the following round, or in the one after.
QUIET_ROUNDS = 3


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


def run_jobs_once(pid):
    """Runs a round of each job of a process, and returns its signs of work (job_hooks.c)."""
    with socket.socket(socket.AF_UNIX) as hook:
        hook.settimeout(PATIENCE_S)
        until(lambda: hook.connect_ex(f"\0guzheng-jobs-{pid}") == 0)
        return int(hook.recv(32))


def until_jobs_rest(pids, is_ready):
    """Waits until these processes' jobs show no work, and is_ready(), for some rounds."""
    def counts():
        return is_ready() and [run_jobs_once(pid) for pid in pids]

    until(counts, lambda first: first and all(counts() == first for _ in range(QUIET_ROUNDS)))


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
