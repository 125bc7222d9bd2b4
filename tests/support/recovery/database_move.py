"""A bank or court platform whose data is moved between SQLite and PostgreSQL."""
import contextlib
import fcntl
import os
import sqlite3
import subprocess

from support.consortium import PROGRAM, Checks, run
from support.destruction import said

check = Checks()


def check_command_result(description, result, status, *texts):
    """Checks that a finished command has this exit status and printed all the `texts`."""
    check(description, result.returncode == status and all(text in said(result) for text in texts),
          (result.returncode, said(result)))


class DatabaseMoveSetup:
    def __init__(self, name, config, folder, server):
        self.name, self.config, self.folder, self.server = name, config, folder, server
        self.plain = config.read_text()
        self.files = [folder / f"{name}.sqlite", folder / "identity.sqlite"]
        self.note = folder / "database-engine"

    def set_database_url(self, database):
        row = f"database_url: {self.server.create_database(database)}\n" if database else ""
        self.config.write_text(row + self.plain)

    def run(self, *words):
        return run(*words, "--config", self.config)

    def run_move_command(self, to, *options):
        """Runs `guzheng database move` to the database `to`."""
        return self.run("database", "move", "--to", to, *options)

    def check_start_refused(self, situation, message_part):
        """Checks that the service refuses to start, with `message_part` in its message."""
        check_command_result(f"{self.name}: no start {situation}", self.run(self.name), 1,
                             message_part)

    def read_all_sqlite_rows(self):
        """Reads all rows directly from the SQLite files, without the program."""
        rows = {}
        for file in self.files:
            with contextlib.closing(sqlite3.connect(file)) as db:
                db.text_factory = lambda text: text.decode("latin-1")
                for table, in db.execute("SELECT name FROM sqlite_schema WHERE type = 'table'"):
                    rows[file.name, table] = set(db.execute(f"SELECT * FROM {table}"))
        return rows

    def remove_sqlite_files(self):
        for file in self.files:
            file.unlink()

    @contextlib.contextmanager
    def stall_then_kill_move(self, to):
        """Starts a database move, stalls it at its comparison step by means of a full stdout pipe,
        and kills it when the `with` block ends."""
        reader, writer = os.pipe()
        os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_GETPIPE_SZ)))
        with subprocess.Popen([PROGRAM, "database", "move", "--to", to, "--config", self.config],
                              stdout=writer, stderr=subprocess.PIPE, text=True) as move:
            try:
                check("a move tells its progress", any("比对" in line for line in move.stderr))
                yield
            finally:
                move.kill()
                os.close(reader)
                os.close(writer)
