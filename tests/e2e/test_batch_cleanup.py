#!/usr/bin/env python3
"""After thirty days the bank deletes the batch files that it has wholly accepted and the originals
that it has stored. Nothing else goes, and a destruction lists what remains."""
import re
import shutil

from support.alone import days_later
from support.consortium import COURTS, Checks, Consortium, run
from support.destruction import LATER_S, Office, order, records_by_matter
from support.inbox import back_up_and_check, cleanup_rounds, configure, counts, drop, wait_empty
from support.recovery.backups import make_backup_key
from support.waiting import settle, until

LATER_DAYS = LATER_S // (24 * 3600) + 232
check = Checks()


def restart(chain, days):
    """Returns once the bank has cleaned up."""
    chain.stop_all()
    log = chain.folder / "bank.log"
    before = cleanup_rounds(log)
    for name in [*COURTS, "bank"]:
        chain.start(name, days_later(days))
    chain.wait_ready()
    until(lambda: cleanup_rounds(log) > before)


def files(*folders):
    return {path for folder in folders for path in folder.rglob("*") if not path.is_dir()}


def hand_in(inbox, name, content):
    (inbox / name).write_bytes(content)
    (inbox / f"{name}.ok").touch()
    wait_empty(inbox)


def is_wholly_accepted(path):
    found = counts(path.with_name(f"{path.name}.result.csv"))
    return found["accepted"] + found["repeated"] == found["rows"] > 0


def add_strangers(inbox, done, accepted, original):
    """Files that only look like stored ones."""
    (done / "contract_by_hand.txt").write_bytes(accepted.read_bytes() + b"\n")
    shutil.copy(f"{accepted}.result.csv", done / "contract_by_hand.txt.result.csv")
    (done / f"{accepted.name}.ctl").write_text("1\n")
    (done / "empty.txt").touch()
    shutil.copy(accepted, inbox / "contract_waiting.txt")
    (inbox / "files/never_named.pdf").write_bytes(original.read_bytes() + b"\n")
    for folder, model in (done, accepted), (inbox / "files", original):
        (folder / "archive").mkdir()
        copy = shutil.copy(model, folder / "archive")
        (folder / f"link{model.suffix}").symlink_to(copy)


def check_mark_after_crash(chain, inbox, done):
    """The bank was killed after it had moved a file to a name that a deletion had freed."""
    chain.stop_all()
    for path in (done / "day.txt~2", done / "day.txt~2.result.csv"):
        path.touch()
    mark, old_result = inbox / "day.txt.ok", done / "day.txt~2.result.csv"
    until(lambda: mark.touch() or mark.stat().st_ctime_ns > old_result.stat().st_ctime_ns)
    for path in (done / "day.txt.result.csv", done / "day.txt"):
        path.touch()
    restart(chain, LATER_DAYS)
    until(lambda: not mark.exists())


def main():
    with Consortium() as chain:
        inbox, done = configure(chain)
        office = Office(chain, check)
        office.operators()
        with office.config.open("a") as config:
            config.write(f'backup_keys: ["{make_backup_key(chain, "safe")}"]\n')
        restart(chain, 0)
        batch, _ = chain.batch(part=1, loans=2)
        drop(batch, inbox)
        wait_empty(inbox)
        originals = files(inbox / "files")
        contracts = next(batch.glob("contract_*"))
        head, row, *_ = contracts.read_bytes().splitlines(keepends=True)
        hand_in(inbox, contracts.name, head + row)
        hand_in(inbox, "contract_refused.txt", head + row + b"X|Y\n")
        hand_in(inbox, "contract_conflict.txt", head + re.sub(rb"\d\.00\|", b"7.77|", row, count=1))
        hand_in(inbox, "unknown.txt", head + row + row)
        taken = {path for path in files(done) if path.with_name(f"{path.name}.result.csv").exists()}
        accepted = {path for path in taken if is_wholly_accepted(path)}
        check("three files are not wholly accepted", len(taken - accepted) == 3 and originals
              and counts(done / "contract_conflict.txt.result.csv")["conflicts"] == 1, taken)
        add_strangers(inbox, done, done / contracts.name, min(originals))
        everything = files(inbox, done)
        settle()
        back_up_and_check(chain.socket, chain.folder / "backups")

        (office.bank / "batch-cleanup-since").write_text("1")
        restart(chain, 29)
        check("nothing goes before thirty days", files(inbox, done) >= everything)
        (office.bank / "batch-cleanup-since").unlink()
        restart(chain, 200)
        check("the files of an older release count from the upgrade",
              files(inbox, done) >= everything)
        settings = office.config.read_text()
        office.config.write_text(f"{settings}inbox_keep_days: 90\n")
        restart(chain, 231)
        check("the days are the bank's choice", files(inbox, done) >= everything)
        office.config.write_text(settings)

        blobs = {path: path.read_bytes() for side in ("vault", "identity")
                 for path in (office.bank / side).glob("??/*")}
        for path, sealed in blobs.items():
            path.write_bytes(sealed[:-1] + bytes([sealed[-1] ^ 1]))
        restart(chain, 231)
        check("no original whose stored copy is damaged goes, nor the file that names it",
              files(inbox, done) >= {*originals, done / contracts.name})
        for path, sealed in blobs.items():
            path.write_bytes(sealed)
        assert run("reconcile", "--socket", chain.socket).returncode == 0
        (inbox / "files").rename(inbox / "elsewhere")
        (inbox / "files").symlink_to(inbox / "elsewhere")
        restart(chain, 231)
        check("wholly accepted files go, and no link to a folder is followed",
              {path for path in everything if not path.exists()} == accepted)
        (inbox / "files").unlink()
        (inbox / "elsewhere").rename(inbox / "files")

        hand_in_again = head + row.replace(b"|", b"-2|", 2)
        (inbox / "contract_waiting.txt").rename(chain.folder / "waiting")
        hand_in(inbox, "contract_later.txt", hand_in_again)
        (chain.folder / "waiting").rename(inbox / "contract_waiting.txt")
        in_use = {path for path in originals if path.name.encode() in row}
        check("a new row names an old original", in_use
              and counts(done / "contract_later.txt.result.csv")["accepted"] == 1)
        restart(chain, 232)
        check("stored originals go unless they are in use, and nothing else does",
              everything - files(inbox, done) == accepted | originals - in_use,
              (everything - files(inbox, done)) ^ (accepted | originals - in_use))

        restart(chain, LATER_DAYS)
        check("that one stays until its new record is in a checked backup", files(inbox) >= in_use)
        settle()
        back_up_and_check(chain.socket, chain.folder / "backups")
        restart(chain, LATER_DAYS)
        check("and then goes", not files(inbox) & in_use)
        destroyed = order(office, next(iter(records_by_matter(chain).values())))
        said = destroyed.stdout
        listed = set(re.findall(r"^  (/.*)$", said, re.M))
        check("a destruction lists what remains, without the results", "已依法销毁" in said
              and listed >= {str(path) for path in (*(taken - accepted),
                                                    inbox / "contract_waiting.txt",
                                                    inbox / "files/never_named.pdf")}
              and "result.csv" not in said, destroyed)
        shutil.copytree(batch / "files", inbox / "files", dirs_exist_ok=True)
        check_mark_after_crash(chain, inbox, done)
        check("a destroyed loan's originals go too", not files(inbox) & originals)
    check.finish()


if __name__ == "__main__":
    main()
