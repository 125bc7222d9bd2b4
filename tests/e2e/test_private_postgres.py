#!/usr/bin/env python3
"""tools/demo/postgres.py: a cluster below a closed folder lets no other user in, logs no values,
ends with its starter and keeps its rows."""
import os
import subprocess
import tempfile
from pathlib import Path

from support.consortium import ROOT, Checks
from support.waiting import until

from postgres import Postgres, program

STRANGER = 1  # The account `daemon`.


def ask(url, text, user=None):
    return subprocess.run([program("psql"), "-XAt", url, "-c", text], user=user, cwd="/", env={},
                          text=True, capture_output=True, check=False)


def check_running(check, server, url):
    said = ask(url, "SELECT current_setting('is_superuser'), current_setting('data_checksums')")
    check("the owner is no superuser, and pages have checksums", said.stdout == "off|on\n", said)
    ask(url, "CREATE TABLE t (name text PRIMARY KEY); INSERT INTO t VALUES ('canary')")
    ask(url, "INSERT INTO t VALUES ('canary')")
    log = server.log.read_text()
    check("the log names a refusal without its value", "t_pkey" in log and "canary" not in log, log)
    if os.geteuid() == 0:
        said = ask(url, "SELECT 1", STRANGER)
        check("another user is refused", "Peer authentication failed" in said.stderr, said)


def main():
    check = Checks()
    with tempfile.TemporaryDirectory() as closed:
        server = Postgres(Path(closed) / "a cluster", {"fsync": "off"})
        with subprocess.Popen([ROOT / "tools/demo/postgres.py", "start", server.folder, "bank",
                               "--set", "fsync=off"], stdout=subprocess.PIPE, text=True) as starter:
            try:
                _, url = starter.stdout.readline().split()
                check_running(check, server, url)
            finally:
                starter.kill()
        check("it ends with a starter that is killed",
              until(lambda: not (server.data / "postmaster.pid").exists()))
        with server:
            server.kill()
            check("after kill -9 nobody answers", ask(url, "SELECT 1").returncode != 0)
            server.start()
            check("it comes back with its URL and its rows", server.create_database("bank") == url
                  and ask(url, "TABLE t").stdout == "canary\n")
    check.finish()


if __name__ == "__main__":
    main()
