#!/usr/bin/env python3
"""A court's whole host goes back to an older state, without a journal and without `submitted`. The
log then holds receipts in the court's name that neither its platform nor its witness knows. The
steps are those of docs/ops/backup-restore.md."""
import re
import shutil

from support.consortium import Checks, run
from support.court.court_client import CourtPlatform, build_filing
from support.object_stores import set_rows
from support.waiting import until

check = Checks()


def stop_marks(chain):
    return list(chain.place.glob("mirror/*/stopped"))


def file_and_certify(chain, filer, reference):
    """Returns whether the receipt gets its certificate."""
    def is_issued():
        return filer.get(f"/v1/filings/{reference}/certificate")[0] == 200

    filer.post(build_filing(reference))
    until(lambda: is_issued() or stop_marks(chain))
    return is_issued()


def stop_court_host(chain):
    chain.stop("court")
    chain.stop("court-high")


def lose_receipt(chain):
    older = chain.folder / "older"
    check("a receipt is certified", file_and_certify(chain, chain.start_platform(), "KEPT"))
    stop_court_host(chain)
    shutil.copytree(chain.place, older)
    chain.start("court-high")
    check("and a later one", file_and_certify(chain, chain.start_platform(), "LOST"))
    stop_court_host(chain)
    shutil.rmtree(chain.place)
    older.rename(chain.place)
    (chain.place / "submitted").unlink()  # A restore leaves these two files so.
    (chain.place / "submitted.awaited").touch()


def start_witness_too_early(chain):
    chain.start("court-high")
    chain.start("court")
    chain.submit(chain.batch(1, 1)[0])
    check("a witness that starts before the import stops cosigning",
          until(lambda: stop_marks(chain)), chain.log("court-high"))
    stop_court_host(chain)


def take_over(chain):
    config, socket = chain.place / "platform.yaml", chain.place / "court.sock"
    usual = config.read_text()
    set_rows(config, mirror_url=re.search(r"(?m)^log_url: (.*)", usual)[1])
    chain.start("court")
    until(lambda: "publish_stopped" in chain.log("court"))
    refused = run("import", "--socket", socket, "--by", "lin")
    check("a person must vouch for what `submitted` lacks",
          refused.returncode == 1 and "--unnoted" in refused.stdout + refused.stderr, refused)
    done = run("import", "--socket", socket, "--by", "lin", "--unnoted")
    check("the platform takes it over from the bank's log", done.returncode == 0, done)
    chain.stop("court")
    config.write_text(usual)
    stop_marks(chain)[0].unlink()
    chain.start("court-high")


def main():
    with CourtPlatform() as chain:
        chain.start_all()
        lose_receipt(chain)
        start_witness_too_early(chain)
        take_over(chain)
        check("its own witness then passes the next receipt on",
              file_and_certify(chain, chain.start_platform(), "NEXT"), chain.log("court-high"))
    check.finish()


if __name__ == "__main__":
    main()
