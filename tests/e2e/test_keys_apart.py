#!/usr/bin/env python3
"""A bank whose two master keys lie on different file systems, so that a rename between their
folders would fail: moving the key, backup, destruction, interrupted replacement and recovery."""
import os
import shutil
import subprocess

from support.consortium import PROGRAM, Consortium, count, rows, run
from support.destruction import LATER, Office, order, records_by_matter, said, start_later
from support.key_mount import move_identity_key, other_mount
from support.recovery.journaled_service import JournaledService, check

RENAMES_MAX = 20


def check_apart(what, bank, mount):
    def key_files(folder):
        return [path.name for path in folder.iterdir() if "master" in path.name]

    check(f"{what}: each folder has its own key and no other",
          (key_files(bank), key_files(mount)) == (["master.key"], ["identity-master.key"]),
          (key_files(bank), key_files(mount)))


def check_interrupted_replacement(office, house, mount):
    """Each rename fails in turn, and each time the identity key's storage is then lost."""
    for after in range(RENAMES_MAX):
        done = subprocess.run(
            [PROGRAM, "make-master", "--replace", "--config", office.config, "--by", "x"],
            env=os.environ | {"GUZHENG_TEST_FAULT": f"rename:{after}:EIO"},
            capture_output=True, text=True, check=False)
        if done.returncode == 0:
            break
        for path in mount.iterdir():
            path.unlink()
        back = run("keepers", "recover", "--config", office.config, "--key", house.key_path("k1"))
        check(f"a keeper brings the key back after {after} renames", back.returncode == 0, back)
    check("the keys are replaced in the end", done.returncode == 0 and after >= 2, said(done))
    check_apart("after a replacement", office.bank, mount)


def main():
    with Consortium() as chain, other_mount(chain.folder) as mount:
        office = Office(chain, check)
        house = JournaledService(chain, "bank", office.config)
        office.operators()
        house.configure()
        chain.start_all()
        batch = chain.batch(loans=2)[0]
        check("records are stored", count(chain.submit(batch), "accepted") == rows(batch))
        chain.stop_all()
        key = move_identity_key(office.bank, mount)
        checked = run("check-config", "--offline", office.config)
        check("the moved key passes the check", checked.returncode == 0, said(checked))

        os.environ.update(LATER)
        start_later(chain)
        before = key.read_bytes()
        done = order(office, next(iter(records_by_matter(chain).values())))
        check("a destruction replaces the moved key",
              done.returncode == 0 and key.read_bytes() != before, said(done))
        check_apart("after a destruction", office.bank, mount)
        backup = house.back_up("backup", "--socket", chain.socket)
        checked = run("backup", "check", backup, "--socket", chain.socket)
        check("the backup passes its check", checked.returncode == 0, said(checked))
        chain.stop_all()

        check_interrupted_replacement(office, house, mount)
        shutil.rmtree(office.bank)
        key.unlink()
        house.restore_and_start(backup, office.bank)
        check_apart("after a restore", office.bank, mount)
        check("the restored data can be read", office.fsck().returncode == 0)
    check.finish()


if __name__ == "__main__":
    main()
