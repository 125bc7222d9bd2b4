"""Keys and commands for making and restoring backups."""
import json

from support.consortium import run
from support.destruction import said

MASTERS = ("master.key", "identity-master.key")
WAIT_S = 120


def make_backup_key(chain, name):
    made = run("keygen", "--purpose", "backup", "--name", name, "--out", chain.folder / name)
    return made.stdout.strip()


def run_for_json(*arguments):
    """Runs the program with --json. Returns the parsed output, or else {"error": its text}."""
    done = run(*arguments, "--json")
    return json.loads(done.stdout) if done.stdout.startswith("{") else {"error": said(done)}


def restore(chain, file, folder, *more, key="safe"):
    return run("restore", file, "--folder", folder, "--key", chain.folder / key, *more)
