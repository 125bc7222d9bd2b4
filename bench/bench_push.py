#!/usr/bin/env python3
"""Records a second over the push API, each durable when it is acknowledged, beside inserts of the
same bytes into PostgreSQL (Debian's, as it is configured by default: fsync, synchronous commit) in
the same run on the same disk, both over TCP on loopback. The bank's log and three courts run beside
it on the same cores. PostgreSQL is left out, with a word, where it is not installed or cannot be
run as another user. The two take turns, because the disk's speed drifts, and the table shows the
median round of each."""
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from support import schemas
from support.consortium import Consortium
from support.evidence_client import Api, batch, lines, open_api, repayment

from table import head, row

BUILD = Path(os.environ["GUZHENG"]).parent
CALLERS = (1, 64)
REQUESTS = {1: 1000, 64: 12000}
ROUNDS = 7
BATCH_LINES = 10000
NUMBER = "@" * 12
START_S = 60


def cpu_us(pid):
    """Processor time of a process and of its children that have ended."""
    fields = Path(f"/proc/{pid}/stat").read_text(encoding="ascii").rsplit(")", 1)[1].split()
    return sum(map(int, fields[11:15])) * 10**6 // os.sysconf("SC_CLK_TCK")


def push(port, body, callers, prefix):
    """(accepted, in µs, median µs, 99 % µs)"""
    done = subprocess.run([BUILD / "bench/push_client", str(port), str(callers),
                           str(REQUESTS[callers]), prefix, body], capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"push_client: {done.stderr}")
    return map(int, done.stdout.split())


def ours(chain, body, callers, prefix):
    """(accepted a second, median ms, 99 % ms, processor µs of the bank for each)"""
    pid = chain.children["bank"].pid
    before = cpu_us(pid)
    accepted, us, half, most = push(chain.api_port, body, callers, prefix)
    spent = (cpu_us(pid) - before) // accepted
    return accepted * 10**6 // us, half / 1000, most / 1000, spent


def receipts_alone(body, callers):
    """Items a second that are answered with a signed receipt, and not recorded."""
    with tempfile.TemporaryDirectory() as folder, \
         subprocess.Popen([BUILD / "bench/receipt_server", folder], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, text=True) as server:
        accepted, us, _, _ = push(int(server.stdout.readline()), body, callers, "R-")
        server.stdin.close()
    return accepted * 10**6 // us


def one_batch(chain):
    """(lines accepted a second, processor µs of the bank for each) of one NDJSON body."""
    body = lines(*(repayment(f"B-{i}") for i in range(BATCH_LINES)))
    pid = chain.children["bank"].pid
    before, start = cpu_us(pid), time.monotonic()
    results = batch(Api(chain), body)[1]
    spent = time.monotonic() - start
    if [r["result"] for r in results] != ["accepted"] * BATCH_LINES:
        sys.exit("not every line was accepted")
    return int(BATCH_LINES / spent), (cpu_us(pid) - before) // BATCH_LINES


class Postgres:
    """A cluster of its own, on a free port of loopback."""

    def __init__(self):
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = str(free.getsockname()[1])
        self.folder = Path(tempfile.mkdtemp(prefix="guzheng-postgres-"))
        shutil.chown(self.folder, "postgres")
        self.bin = sorted(Path("/usr/lib/postgresql").glob("*/bin"))[-1]

    def run(self, program, *arguments):
        return subprocess.run(["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups",
                               self.bin / program, *arguments], capture_output=True, text=True,
                              check=True, timeout=START_S * 3, cwd=self.folder).stdout

    def __enter__(self):
        self.run("initdb", "-D", self.folder / "data", "-A", "trust")
        self.run("pg_ctl", "-D", self.folder / "data", "-w", "-l", self.folder / "log", "-o",
                 f"-k '' -h 127.0.0.1 -p {self.port} -c max_connections=100", "start")
        self.run("psql", "-h", "127.0.0.1", "-p", self.port, "-d", "postgres", "-c",
                 "CREATE TABLE evidence (source text, event_number text, body bytea,"
                 " PRIMARY KEY (source, event_number))")
        return self

    def __exit__(self, *_):
        self.run("pg_ctl", "-D", self.folder / "data", "-m", "fast", "-w", "stop")
        shutil.rmtree(self.folder)

    def inserts(self, body, callers):
        """(inserts a second, processor µs of the server for each)"""
        pid = int((self.folder / "data/postmaster.pid").read_text().split()[0])
        before = cpu_us(pid)
        script = self.folder / f"insert-{callers}.sql"
        text = body.replace("'", "''")
        script.write_text("\\set n random(1, 1000000000000000)\n"
                          "INSERT INTO evidence VALUES ('core', :n || '-' || :client_id,"
                          f" convert_to('{text}', 'UTF8'));\n")
        script.chmod(0o644)
        said = self.run("pgbench", "-h", "127.0.0.1", "-p", self.port, "-n", "-M", "prepared",
                        "-c", str(callers), "-t", str(REQUESTS[callers] // callers), "-f", script,
                        "postgres")
        time.sleep(1)  # the callers' processes have ended, and count as children
        spent = (cpu_us(pid) - before) // REQUESTS[callers]
        return int(float(said.split("tps = ")[1].split()[0])), spent


def start_postgres(stack: ExitStack) -> Postgres | None:
    try:
        return stack.enter_context(Postgres())
    except (IndexError, LookupError, OSError, subprocess.SubprocessError) as e:
        print(f"PostgreSQL is left out: {type(e).__name__} {getattr(e, 'stderr', '')}\n")
        return None


def main():
    schemas.Api.is_checking = False
    subprocess.run(["ninja", "-C", BUILD, "bench/push_client", "bench/receipt_server"], check=True,
                   capture_output=True)
    text = json.dumps(repayment(NUMBER), ensure_ascii=False)
    rows, peer = [], {}
    with Consortium() as chain, ExitStack() as stack:
        postgres = start_postgres(stack)
        open_api(chain)
        body = chain.folder / "item.json"
        body.write_text(text)
        for callers in CALLERS:
            mine, theirs = [], []
            for n in range(ROUNDS):
                mine.append(ours(chain, body, callers, f"P{callers}-{n}-"))
                theirs.append(postgres.inserts(text, callers) if postgres else (0, 0))
            rows.append((callers, *sorted(mine)[ROUNDS // 2]))
            peer[callers] = sorted(theirs)[ROUNDS // 2]
        in_batch = one_batch(chain)
        chain.stop_all()
        alone = receipts_alone(body, CALLERS[-1])
    head(f"records/s over HTTP, {len(text)} B each", "PostgreSQL")
    for callers, rate, half, most, spent in rows:
        row(f"{callers} callers: median {half:.1f} ms, 99 % {most:.1f} ms", rate, peer[callers][0])
        row("  processor µs of the server for each", spent, peer[callers][1])
    row(f"{CALLERS[-1]} callers: a receipt, nothing recorded", alone, peer[CALLERS[-1]][0])
    row("one NDJSON batch, no receipts", in_batch[0])
    row("  processor µs of the server for each", in_batch[1])


if __name__ == "__main__":
    main()
