"""Invented loans from the generators in tools/demo. A generator takes seconds, so each result is
made once and copied for every test that asks for it."""
import fcntl
import hashlib
import os
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
DAY_S, CHINA_S = 86400, 8 * 3600


def copy_generator_output(generator, options, folder, now):
    """Copies a generator's output into `folder`. The output is cached while the generators, the
    options and the date in China stay the same."""
    sources = [*(ROOT / "tools/demo").glob("*.py"), *(ROOT / "data/mappings").glob("*")]
    digest = hashlib.sha256(repr((generator, options, (now + CHINA_S) // DAY_S)).encode())
    for path in sorted(sources):
        digest.update(path.read_bytes())
    made = Path(tempfile.gettempdir(), f"guzheng-test-fixtures-{os.getuid()}", digest.hexdigest())
    made.parent.mkdir(exist_ok=True)
    with open(made.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not made.exists():
            draft = made.with_suffix(".new")
            shutil.rmtree(draft, ignore_errors=True)
            end = () if "--end" in options else ("--now", str(now))
            subprocess.run([ROOT / "tools/demo" / generator, *end, *options, draft], check=True,
                           capture_output=True)
            draft.rename(made)
    shutil.copytree(made, folder, copy_function=shutil.copy, dirs_exist_ok=True)
    return folder


def write_overdue_loans(folder, now=None):
    """Writes the overdue loans of make_overdue.py."""
    return copy_generator_output("make_overdue.py", (), folder, now or int(time.time()))


def write_loan_portfolio(folder, loans, *options):
    """Writes a portfolio of make_portfolio.py, to which `options` are passed."""
    return copy_generator_output("make_portfolio.py", ("--loans", str(loans), *options), folder,
                                 int(time.time()))
