#!/usr/bin/env python3
"""One script of web/tests/desk in a real Chromium, over a bank and a courts' platform of its own,
with the loans in default of make_overdue.py and no suit yet: `test_desk.py NAME [OPTION OF NODE…]`.

What a script needs before the start stands in tests/web/desk_NAME.py, as `prepare(world)`. With
STAY=1 nothing is played: it says where it runs, and stays until it is ended."""
import importlib
import os
import signal
import sys
from pathlib import Path

from support.bank.staff_ui import StaffUiSetup, run_browser_test
from support.consortium import Consortium


def main():
    name, *options = sys.argv[1:]
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with Consortium() as chain:
        world = StaffUiSetup(chain)
        if Path(__file__).with_name(f"desk_{name}.py").exists():
            importlib.import_module(f"desk_{name}").prepare(world)
        world.start()
        if os.environ.get("STAY"):
            print(*(f"{key}={value}" for key, value in world.environment.items()), flush=True)
            signal.pause()
        is_good = run_browser_test(world, name, options)
        if not is_good:
            print(chain.log("bank"))
    sys.exit(0 if is_good else 1)


if __name__ == "__main__":
    main()
