"""For outage.test.js: the alarms' world on a PostgreSQL server, which is dead while the script has
a file `away` in the folder, and a borrower."""
import atexit
import contextlib
import threading
import time

from support.bank.case_commands import run_with_stdin

import desk_alarms
from postgres import throw_away


def obey(server, away):
    while True:
        for is_away, act in ((True, server.kill), (False, server.start)):
            while away.exists() != is_away:
                time.sleep(0.05)
            act()


def prepare(world):
    def start_with_borrower():
        start()
        made = run_with_stdin("379999199001010010\na borrower's long password", "account", "add",
                              "--config", world.bank, "--role", "borrower", "--by", "test")
        assert made.returncode == 0, made.stderr

    desk_alarms.prepare(world)
    start, world.start = world.start, start_with_borrower
    kept = contextlib.ExitStack()
    atexit.register(kept.close)
    server = kept.enter_context(throw_away({"fsync": "off"}))
    world.configure(world.bank, f"database_url: {server.create_database('bank')}")
    threading.Thread(target=obey, args=(server, world.folder / "away"), daemon=True).start()
