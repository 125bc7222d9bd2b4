"""Restores the courts' platform from an older copy, and views its pages as a clerk."""
import json
import shutil
import time
from collections.abc import Callable
from typing import Any

from support.consortium import run
from support.court.court_client import CourtPlatform, FilingClient
from support.court.court_commands import PASSWORD, CourtCommands
from support.page_client import PageClient


class CourtPageClient(PageClient):
    """A signed-in client of the courts' page API."""
    ask = PageClient.call

    def __init__(self, port: int, user: str) -> None:
        super().__init__(port, "court")
        self.start_session(user=user, password=PASSWORD.strip())


def restore_older_backup(chain: CourtPlatform,
                         after_backup: Callable[[FilingClient], None]) -> FilingClient:
    """Backs up the courts' platform, calls `after_backup`, and restores the backup, so that the
    changes made by `after_backup` are lost."""
    chain.stop("court")
    copy = chain.folder / "copy"
    shutil.copytree(chain.place / "platform", copy)
    chain.databases["court"].save()
    filer = chain.start_platform()
    after_backup(filer)
    newest = max(f["version"] for f in filer.get("/v1/filings")[2]["filings"])
    chain.stop("court")
    shutil.rmtree(chain.place / "platform")
    copy.rename(chain.place / "platform")
    chain.databases["court"].restore()
    # Filing versions are timestamps in seconds, and quick changes push them ahead of the clock.
    # Wait for the clock to catch up, as it would during a real restore.
    time.sleep(max(0, newest + 1 - time.time()))
    return chain.start_platform()


def run_court_import(chain: CourtPlatform, *options: str) -> Any:
    done = run("import", "--socket", chain.place / "court.sock", "--json", *options)
    return done.returncode, json.loads(done.stdout) if done.stdout else done.stderr


def court_list_warning(chain: CourtPlatform, desk: CourtCommands) -> str:
    """Returns the warning that `guzheng court list` prints for a clerk."""
    return str(desk.run("list", "--user", "clerk", "--socket", chain.place / "court.sock")[2])
