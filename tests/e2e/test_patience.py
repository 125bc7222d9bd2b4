#!/usr/bin/env python3
"""A command waits for the bank as long as that gets on, however slowly, and gives up where it does
not."""
import os
import signal
import subprocess
import threading
import time

from support.consortium import PROGRAM, Checks, Consortium, count
from support.large import large_batch

PATIENCE_S = 4
STOPPED_S, RUNNING_S = 1, 0.1


def submit(chain, folder, patience=PATIENCE_S):
    began = time.monotonic()
    answer = subprocess.run([PROGRAM, "submit", "--socket", str(chain.socket), str(folder)],
                            env={**os.environ, "GUZHENG_PATIENCE_S": str(patience)},
                            capture_output=True, text=True, timeout=200)
    return answer, time.monotonic() - began


def slow_down(bank, is_over):
    while not is_over.is_set():
        bank.send_signal(signal.SIGSTOP)
        time.sleep(STOPPED_S)
        bank.send_signal(signal.SIGCONT)
        time.sleep(RUNNING_S)


def main():
    check = Checks()
    with Consortium() as chain:
        chain.start_all()
        bank = chain.children["bank"]
        folder, _ = large_batch(chain, size=24 << 20)
        is_over = threading.Event()
        thread = threading.Thread(target=slow_down, args=(bank, is_over))
        thread.start()
        try:
            answer, took = submit(chain, folder)
        finally:
            is_over.set()
            thread.join()
        check("a slow bank is waited for", answer.returncode == 0, answer)
        check("longer than patience lasts without progress", took > PATIENCE_S + 1, took)

        folder, _ = chain.batch(part=2)
        bank.send_signal(signal.SIGSTOP)
        answer, took = submit(chain, folder)
        bank.send_signal(signal.SIGCONT)
        check("one that stands still is not", answer.returncode == 4 and "无进展" in answer.stderr
              and took >= PATIENCE_S, (answer, took))
        again = chain.submit(folder)
        check("and the same batch again is whole", again and count(again, "refused") == 0
              and count(again, "accepted") + count(again, "repeated") == count(again, "rows"),
              again)
        for patience in ("", "0", "x", "86401"):
            answer, _ = submit(chain, folder, patience)
            check(f"patience of '{patience}': refused", answer.returncode == 4
                  and "GUZHENG_PATIENCE_S" in answer.stderr, answer)
    check.finish()


if __name__ == "__main__":
    main()
