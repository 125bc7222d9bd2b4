"""The bank's watched folder and the result files that it writes."""
import shutil

from support.consortium import run
from support.waiting import until


def configure(chain):
    """Creates and configures the bank's folders for incoming and for finished batch files."""
    inbox, done = chain.folder / "inbox", chain.folder / "done"
    inbox.mkdir()
    done.mkdir()
    with open(chain.chain / "bank/config.yaml", "a", encoding="utf-8") as config:
        config.write(f"inbox: {inbox}\ninbox_done: {done}\n")
    return inbox, done


def drop(folder, inbox):
    """As a bank's system does: originals, then the file, then its mark."""
    shutil.copytree(folder / "files", inbox / "files", dirs_exist_ok=True)
    for path in sorted(folder.glob("*.txt")):
        shutil.copy(path, inbox / path.name)
    for path in sorted(folder.glob("*.txt")):
        (inbox / f"{path.name}.ok").touch()


def wait_empty(inbox):
    return until(lambda: not any(p.is_file() for p in inbox.iterdir()))


def counts(path):
    """Parses the totals of a result file into {"rows": …, "accepted": …}."""
    found = {}
    for line in path.read_text(encoding="utf-8-sig").splitlines():
        cells = line.split(",")
        if cells[0] == "合计" and cells[4].split()[-1].isdigit():
            found[cells[3]] = int(cells[4].split()[-1])
    return found


def cleanup_rounds(log):
    return log.read_text().count("cleaned up") if log.exists() else 0


def back_up_and_check(socket, folder=None):
    """The clean-up deletes only what a checked backup has."""
    for arguments in ([] if folder is None else ["--to", folder],
                      ["check"] if folder is None else ["check", folder]):
        done = run("backup", *arguments, "--socket", socket)
        assert done.returncode == 0, done
