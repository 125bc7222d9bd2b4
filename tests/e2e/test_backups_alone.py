#!/usr/bin/env python3
"""The backups of a bank alone do not stop silently: on a full disk, after a week, and without
their disk. Nor is one called usable that one recovery key cannot restore."""
import os
import re
import shutil
import tempfile
import time
from pathlib import Path

from support.alone import BANK, OFFICER, PASSWORD, Alone, days_later, duties
from support.bank.audit_log import add_staff_account
from support.consortium import Checks, run
from support.disks import Disk
from support.waiting import until

RESERVE = 64 << 20
CARRIES = "keeper_file_with_backups: true"
check = Checks()


def backups(bank):
    return sorted(bank.folder.glob("backups/*.gzbackup"))


def back_up(bank, *arguments):
    return run("backup", *arguments, "--socket", bank.socket)


def restart(bank, days=0):
    bank.stop()
    bank.start(days_later(days))
    return bank.sign_in(OFFICER)


def fill(folder, free):
    (folder / "filler").unlink(missing_ok=True)
    (folder / "filler").write_bytes(bytes(shutil.disk_usage(folder).free - free))


def check_backup_without_keys(bank, place):
    """Without the setting, a backup is what older releases made."""
    settings = bank.config.read_text()
    bank.config.write_text(settings.replace(CARRIES, ""))
    restart(bank)
    made = back_up(bank, "--to", place / "old")
    check("other banks keep their master keys out", "主密钥不在备份中" in made.stdout, made)
    bank.config.write_text(settings)
    restart(bank)
    checked = back_up(bank, "check", place / "old")
    check("such a backup alone is not usable",
          checked.returncode == 1 and "不含主密钥" in checked.stderr, checked)
    shutil.copy(bank.folder / "backups/master-keys.sealed", place / "old")
    checked = back_up(bank, "check", place / "old")
    check("with its file of keys it passes, and says so", checked.returncode == 0
          and "备份可用" not in checked.stdout and "一起保存" in checked.stdout, checked)


def check_changed_keys(bank, place):
    """A custodian has left, and only `keeper_keys` names his successor."""
    settings, earlier, key = bank.config.read_text(), backups(bank)[-1], place / "successor.pem"
    public = run("keygen", "--purpose", "backup", "--name", "successor", "--out", key).stdout
    bank.config.write_text(re.sub(r'(?<=keeper_keys: \[")[^"]+', public.strip(), settings))
    restart(bank)
    made = back_up(bank, "--to", place / "changed")
    for done in made, back_up(bank, "check", place / "changed"), back_up(bank, "check", earlier):
        check("no success is claimed that a recovery key cannot deliver", done.returncode == 0
              and not re.search("备份可用|即可恢复", done.stdout), done)
    copy = place / "copy"
    done = run("restore", place / "changed", "--folder", copy,
               "--key", bank.folder / "recovery-keys/recovery-1.pem")
    recovered = run("keepers", "recover", "--config", copy / "config.yaml", "--key", key,
                    "--from", copy)
    check("the one file still restores with two keys",
          f"--from {copy}\n" in done.stdout and recovered.returncode == 0, (done, recovered))
    bank.config.write_text(settings)


def check_files_of_start(bank, place):
    """The running process has read these files long ago, and does not notice the damage."""
    other_key = (bank.folder / "http.pem").read_bytes()
    for n, (name, content) in enumerate((
            ("log.pem", b""), ("submission.pem", other_key), ("receipt.pem", other_key),
            ("genesis.json", b"{"), ("suits.json", b'{"branches": [{"court": "x}]}'))):
        file, folder = bank.folder / name, place / f"damaged-{n}"
        sound = file.read_bytes()
        file.write_bytes(content)
        assert back_up(bank, "--to", folder).returncode == 0
        file.write_bytes(sound)
        checked = back_up(bank, "check", folder)
        check(f"a backup with a {name} that stops the start is not usable",
              checked.returncode == 1 and name in checked.stderr, checked)


def check_damaged_backup(bank, officer):
    folder = bank.folder / "backups"
    for _ in range(3):
        back_up(bank)
    *_, good, newest = backups(bank)
    os.truncate(newest, newest.stat().st_size // 2)
    check("a backup that has failed its test is red on home",
          back_up(bank, "check").returncode == 1 and "backup_failed" in duties(officer))
    check("and is not downloaded", officer.call("GET", "backup/file")[0] == 404)
    spare_bytes = sum(one.stat().st_size for one in backups(bank)[:-1])
    fill(folder, RESERVE - spare_bytes + 2 * good.stat().st_size - newest.stat().st_size // 2)
    back_up(bank)
    check("the good one before it makes no room", good.exists(), backups(bank))
    (folder / "filler").unlink()
    check("a new backup ends that", back_up(bank).returncode == 0
          and "backup_failed" not in duties(officer))


def check_full_data_disk(bank):
    for _ in range(6):
        back_up(bank)
    before = backups(bank)
    fill(bank.folder, RESERVE - before[-1].stat().st_size)
    made = back_up(bank)
    check("the oldest make room on the data's own disk too", made.returncode == 0
          and before[-1].exists() and len(backups(bank)) <= len(before), (made, backups(bank)))
    (bank.folder / "filler").unlink()


def check_entries_on_full_disk(bank, disk):
    officer = bank.sign_in(OFFICER)
    [contracts] = bank.folder.with_name("batch-1").glob("contract_*")
    number = contracts.read_text("gb18030").splitlines()[1].split("|")[1]
    [loan] = officer.call("POST", "loans/find", {"text": number})[1]["loans"]
    disk.fill()
    status, said = until(lambda: officer.call("POST", f"suits/{loan['id']}/memos",
                                              {"act": "add", "text": "已约谈" * 300}),
                         lambda answer: answer[0] != 200)
    check("an entry on a full disk names that cause",
          status == 503 and "磁盘空间不足" in said["detail"], (status, said))
    disk.free()


def check_full_disk(bank, officer):
    folder = bank.folder / "backups"
    assert back_up(bank).returncode == back_up(bank, "check").returncode == 0
    tested = backups(bank)[-1]
    for _ in range(6):
        back_up(bank)
    before = backups(bank)
    fill(folder, RESERVE - 2 * before[-1].stat().st_size)
    made, after = back_up(bank), backups(bank)
    gone = [one for one in before if one not in after]
    check("the oldest make room, but not the tested one", made.returncode == 0 and gone
          and gone == [one for one in before if one != tested][:len(gone)]
          and before[-2] in after, (made, before, after))
    fill(folder, RESERVE // 2)
    status, _ = officer.call("POST", "backup")
    check("none goes in vain", status != 200 and backups(bank) == after, backups(bank))
    page = officer.call("GET", "first-steps")[1]["duties"]
    check("the failure is red on home, without a path",
          duties(officer).get("backup_failed") == "bad" and "/" not in str(page), page)
    (folder / "filler").unlink()
    check("a good backup ends that", officer.call("POST", "backup")[0] == 200
          and "backup_failed" not in duties(officer), duties(officer))
    check("no copy is asked of another disk", "copy" not in duties(officer))


def check_weekly_copy(bank, officer):
    time.sleep(1)  # A backup's time is kept in whole seconds.
    officer.call("POST", "backup")
    officer.call("GET", "backup/file")
    until(lambda: "copy" not in duties(officer))
    check("a copy lasts six days", "copy" not in duties(restart(bank, 6)))
    check("but not seven", "copy" in duties(restart(bank, 7)))


def check_lost_folder(bank):
    bank.stop()
    (bank.folder / "backups").rename(bank.folder / "lost")
    officer = restart(bank, 37)
    alarms = until(lambda: officer.call("GET", "alarms")[1],
                   lambda page: "今日处理" in page["title"])
    check("the operator's alarms go to those who are there",
          alarms["must"] > 0 and "其他岗位" not in alarms["title"], alarms["title"])
    found = until(lambda: duties(officer), lambda now: "backup_failed" in now)
    check("and home is red", found["backup_failed"] == found.get("alarms") == "bad", found)
    add_staff_account(bank.config, "wang", "王敏", "operator", BANK, PASSWORD)
    check("an operator takes the alarms over", "alarms" not in duties(officer)
          and "其他岗位" in officer.call("GET", "alarms")[1]["title"], duties(officer))


def main():
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        bank.start()
        bank.sign_in(OFFICER)
        bank.submit_first_loan()
        until((bank.folder / "backups/master-keys.sealed").exists)
        check_files_of_start(bank, Path(name))
        check_backup_without_keys(bank, Path(name))
        check_changed_keys(bank, Path(name))
        bank.stop()
        with Disk(bank.folder / "backups", "120m"):
            officer = restart(bank)
            check_full_disk(bank, officer)
            check_damaged_backup(bank, officer)
            bank.stop()
        bank.start()
        assert back_up(bank, "--to", bank.folder / "backups").returncode == 0
        check_weekly_copy(bank, bank.sign_in(OFFICER))
        bank.stop()
        with Disk(bank.folder, "150m") as disk:
            bank.start()
            check_full_data_disk(bank)
            check_lost_folder(bank)
            check_entries_on_full_disk(bank, disk)
            bank.stop()
    check.finish()


if __name__ == "__main__":
    main()
