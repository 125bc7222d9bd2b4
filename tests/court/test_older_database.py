#!/usr/bin/env python3
"""Databases of this morning are put back by mistake, and a minute later the right ones: the
platform must not have deleted what only these know. What nobody has known for a month goes."""
import os
import shutil
import time

from support.consortium import Checks
from support.court.court_client import PDF, SLOTS, CourtPlatform, build_filing, filing_document, sm3
from support.court.court_commands import CourtCommands
from support.waiting import settle

check = Checks()
LATER, RULING = PDF + b"% filed later\n", PDF + b"% ruling\n"
DAY_S = 24 * 3600


def databases(chain):
    return sorted((chain.place / "platform").glob("*.sqlite*"))


def keep(chain, name):
    folder = chain.folder / name
    folder.mkdir()
    for path in databases(chain):
        shutil.copy(path, folder)
    return folder


def put_back(chain, folder):
    for path in databases(chain):
        path.unlink()
    for path in folder.iterdir():
        shutil.copy(path, chain.place / "platform")


def vault_files(chain):
    return {path for path in (chain.place / "platform").rglob("*")
            if path.is_file() and len(path.name) == 32}


def main():
    with CourtPlatform() as chain:
        chain.start_all()
        filer, desk = chain.start_platform(), CourtCommands(chain)
        filer.post(build_filing("D1"))
        chain.stop("court")
        morning = keep(chain, "morning")
        filer = chain.start_platform()
        filer.put(LATER)
        filer.post(build_filing("D2", subject=["JJ-2"],
                                documents=[filing_document(slot, LATER) for slot in SLOTS]))
        ruling = chain.folder / "ruling.pdf"
        ruling.write_bytes(RULING)
        desk.act("judge", "refuse", "D1", "--ruling", ruling)
        chain.stop("court")
        right, files = keep(chain, "right"), vault_files(chain)
        put_back(chain, morning)
        filer = chain.start_platform()
        check("the older databases know nothing of it", filer.get("/v1/filings/D2")[0] == 404
              and filer.get("/v1/filings/D1")[2]["state"] == "received")
        chain.stop("court")
        put_back(chain, right)
        filer = chain.start_platform()
        check("the right ones find all papers again", vault_files(chain) >= files and
              [filer.get(f"/v1/files/{sm3(paper)}")[2] for paper in (PDF, LATER, RULING)]
              == [PDF, LATER, RULING])
        chain.stop("court")
        known = next(iter(files))
        unknown = known.with_name(known.name[:2] + "0" * 30)
        unknown.write_bytes(b"left by a crash")
        long_ago = time.time() - 31 * DAY_S
        for path in (unknown, known):
            os.utime(path, (long_ago, long_ago))
        chain.start_platform()
        settle()
        check("what nobody has known for a month goes, and nothing else",
              known.exists() and not unknown.exists())
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
