"""Direct access to a bank's or platform's database, for tests that inspect it or tamper with it.
With GUZHENG_TEST_DATABASE=postgres, each Consortium has its own PostgreSQL cluster. Both classes
have the same methods, and take SQL that both engines understand, with ? for a value."""
import os
import sqlite3
import sys
from contextlib import closing

import psycopg2
from postgres import Postgres


ENGINE = os.environ.get("GUZHENG_TEST_DATABASE") or "sqlite"
if ENGINE not in ("sqlite", "postgres"):
    sys.exit("GUZHENG_TEST_DATABASE is sqlite or postgres")


class SqliteDatabase:
    def __init__(self, path):
        self.path, self.saved = path, {}

    def sql(self, text, *values):
        """Runs and commits one statement, and returns its rows. The identity store is attached."""
        with closing(sqlite3.connect(f"file:{self.path}?mode=rw", uri=True, timeout=20)) as db, db:
            db.execute("ATTACH ? AS identity", [str(self.path.with_name("identity.sqlite"))])
            return db.execute(text, values).fetchall()

    def files(self):
        """Returns the files that hold the database on disk."""
        return list(self.path.parent.glob("*.sqlite*"))

    def save(self, name="copy"):
        """Saves a copy for `restore`. Stop the process before calling either method."""
        self.saved[name] = {path: path.read_bytes() for path in self.files()}

    def restore(self, name="copy"):
        for path in self.files():
            path.unlink()
        for path, content in self.saved[name].items():
            path.touch(0o600)
            path.write_bytes(content)


class PostgresDatabase:
    def __init__(self, server, name, config):
        """Creates an empty database. Its URL goes at the top of the configuration, because tests
        append to the list at the end of that file."""
        self.server, self.name, self.url = server, name, server.create_database(name)
        config.write_text(f"database_url: {self.url}\n{config.read_text('utf-8')}", "utf-8")

    def sql(self, text, *values):
        with closing(psycopg2.connect(self.url, options="-csearch_path=business,identity")) as db:
            db.autocommit = True
            rows = db.cursor()
            rows.execute(text.replace("%", "%%").replace("?", "%s") if values else text,
                         values or None)
            return [tuple(bytes(v) if isinstance(v, memoryview) else v for v in row)
                    for row in (rows if rows.description else [])]

    def files(self):
        self.server.sql("CHECKPOINT")
        tables = self.sql("SELECT pg_relation_filepath(oid) FROM pg_class"
                          " WHERE relowner = current_user::regrole AND relfilenode <> 0")
        return [self.server.log, *(self.server.data / path for path, in tables)]

    def save(self, name="copy"):
        self.copy(self.name, f"{self.name} {name}")

    def restore(self, name="copy"):
        self.copy(f"{self.name} {name}", self.name)

    def copy(self, source, target):
        self.server.sql(f'DROP DATABASE IF EXISTS "{target}";'
                        f'CREATE DATABASE "{target}" TEMPLATE "{source}" OWNER guzheng')


def open_databases(chain):
    """Returns (server or None, {"bank": …, "court": …}) for a folder that init-demo has made."""
    if ENGINE == "sqlite":
        return None, {"bank": SqliteDatabase(chain / "bank/bank.sqlite"),
                      "court": SqliteDatabase(chain / "court-high/platform/court.sqlite")}
    # Tests only kill processes, which loses no write even without fsync.
    server = Postgres(chain.with_name("postgres"), {"fsync": "off"})
    server.start()
    return server, {"bank": PostgresDatabase(server, "bank", chain / "bank/config.yaml"),
                    "court": PostgresDatabase(server, "court", chain / "court-high/platform.yaml")}


def check_engine(consortium):
    """Fails a test that should have run on PostgreSQL but did not."""
    if ENGINE == "sqlite":
        return
    if files := list(consortium.chain.rglob("*.sqlite")):
        sys.exit(f"FAIL not on PostgreSQL: there is {files[0]}")
    for name, database in consortium.databases.items():
        has_run = (consortium.folder / f"{name}.log").exists()
        if has_run and not database.sql("SELECT 1 FROM pg_tables WHERE schemaname = 'business'"):
            sys.exit(f"FAIL not on PostgreSQL: {name} has run, and has no tables there")
