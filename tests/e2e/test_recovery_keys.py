#!/usr/bin/env python3
"""A recovery key counts as kept only once its holder has given it back on a later day. Then a
downloaded backup and that key restore the bank, after its folder is gone. The same holds for a bank
from init-bank, and a bank without backups is told so."""
import json
import re
import shutil
import tempfile
from pathlib import Path

from support.alone import OFFICER, Alone, days_later, duties, recovery_key
from support.consortium import Checks, run
from support.install.new_consortium import InstalledConsortium
from support.waiting import until

ON_SERVER, AWAITED = "恢复密钥还在服务器上", "恢复密钥待交回核对"
UNPROVEN = "尚未确认有人保管恢复密钥"
check = Checks()


def warning(officer, key="recovery_keys"):
    return next((one["says"] for one in officer.call("GET", "first-steps")[1]["duties"]
                 if one["key"] == key), None)


def on_server(folder):
    return sorted(path.name for path in folder.glob("recovery-keys/*"))


def check_refused(what, done, words):
    check(what, done.returncode == 1 and words in done.stderr, done)


def status(bank):
    return run("status", "--socket", bank.socket).stdout


def records(bank):
    return run("find", "--socket", bank.socket, "--from", "2000-01-01", "--to", "2099-01-01").stdout


def restart(bank, days=0):
    bank.stop()
    bank.start(days_later(days))
    return bank.sign_in(OFFICER)


def download(officer, path):
    until(lambda: officer.call("POST", "backup")[0] == 200)
    answer = officer.send_request("GET", "backup/file")
    check("the download is not refused", answer.status == 200, answer.status)
    path.write_bytes(answer.body)
    return path


def check_missing_folder(bank, place):
    keys, config = bank.folder / "recovery-keys", bank.config
    officer = restart(bank, 8)
    check("after a week, keys on the server are an alarm",
          "recovery_keys" in until(lambda: status(bank), lambda said: "recovery_keys" in said))
    officer = restart(bank)
    check("a new bank is warned", warning(officer) == ON_SERVER)
    keys.rename(place / "moved")
    check("a missing folder proves nothing", warning(officer) == UNPROVEN, warning(officer))
    check_refused("nor does a key that was moved away today",
                  recovery_key(config, "return", place / "moved/recovery-1.pem"), "明天")
    (place / "moved").rename(keys)
    check_refused("the server's own copy proves nothing",
                  recovery_key(config, "return", keys / "recovery-1.pem"), "留在服务器上")


def check_hand_over(bank, officer, safe):
    config, first, second = bank.config, safe / "recovery-1.pem", safe / "recovery-2.pem"
    check_refused("a missing folder is refused", recovery_key(config, "take", safe), "可写目录")
    safe.mkdir()
    check("the key that nobody has comes first", recovery_key(config, "take", safe).returncode == 0
          and [*safe.iterdir()] == [second] and warning(officer) == AWAITED, warning(officer))
    check_refused("it is not given back on the same day",
                  recovery_key(config, "return", second), "明天")
    check_refused("nor from where it has lain on the server since",
                  recovery_key(config, "return", second, days=1), "留在服务器上")
    second.unlink()
    recovery_key(config, "take", safe, days=-1)
    run("keygen", "--purpose", "backup", "--name", "recovery-1", "--out", safe / "other.pem")
    check_refused("another key is refused", recovery_key(config, "return", safe / "other.pem"),
                  "不是本行现用")
    (safe / "cut.pem").write_bytes(first.read_bytes()[:100])
    check_refused("and a damaged one", recovery_key(config, "return", safe / "cut.pem"), "完好")
    check("no refusal has erased a key", len(on_server(bank.folder)) == 2)
    first.write_bytes(first.read_bytes().replace(b"\n", b"\r\n"))
    done = recovery_key(config, "return", first)
    check("on the next day the server erases that key alone", done.returncode == 0
          and on_server(bank.folder) == [second.name] and warning(officer) == AWAITED, done)
    recovery_key(config, "take", safe, days=-1)
    done = recovery_key(config, "return", second)
    check("the second key ends the warning", done.returncode == 0 and warning(officer) is None
          and not (bank.folder / "recovery-keys").exists(), done)


def check_restore(bank, backup, key):
    before = records(bank)
    bank.stop()
    shutil.rmtree(bank.folder)
    for step in (["restore", backup, "--key", key, "--folder", bank.folder],
                 ["restore", "--old-is-off", bank.folder, "--by", "王敏"]):
        done = run(*step)
        check("the download and the saved key restore the bank", done.returncode == 0, done)
    bank.start()
    check("it has every record", before and records(bank) == before)
    officer = bank.sign_in(OFFICER)
    until(lambda: officer.call("POST", "backup")[0] == 200)
    done = run("backup", "check", "--socket", bank.socket)
    check("and every original opens", done.returncode == 0, done)
    return officer


def check_keys_of_older_release(bank, officer, key):
    (bank.folder / "recovery-keys.json").unlink()
    check("keys that are already gone must be shown", warning(officer) == UNPROVEN)
    check("one is enough", recovery_key(bank.config, "return", key).returncode == 0
          and warning(officer) is None)


def check_new_keys(bank, place, old_key):
    check_refused("keys are not replaced under a running bank",
                  recovery_key(bank.config, "renew"), "正在运行")
    bank.stop()
    listed = re.search(r"^keeper_keys: (.*)\n", bank.config.read_text(), re.M)
    in_lines = "".join(f'  - "{one}"\n' for one in json.loads(listed[1]))
    bank.config.write_text(bank.config.read_text().replace(
        listed[0], f"keeper_keys:\n{in_lines}# 王敏的备注\n"))
    done = recovery_key(bank.config, "renew")
    check("lost keys are replaced, and comments stay",
          done.returncode == 0 and "# 王敏的备注" in bank.config.read_text(), done)
    check_refused("keys that wait for a holder are not", recovery_key(bank.config, "renew"), "take")
    officer = restart(bank)
    until(lambda: "copy" in duties(officer))
    check("home asks for holders and a new download", warning(officer) == ON_SERVER)
    check_refused("the old key no longer counts", recovery_key(bank.config, "return", old_key),
                  "不是本行现用")
    (safe := place / "new-safe").mkdir()
    recovery_key(bank.config, "take", safe)
    check_restore(bank, download(officer, place / "new.gzbackup"), next(safe.iterdir()))


def check_bank_without_backups(bank):
    bank.stop()
    bank.config.write_text(re.sub(r"(?m)^(backup|keeper)_.*\n", "", bank.config.read_text()))
    shutil.rmtree(bank.folder / "backups")
    (bank.folder / "backup-state.json").unlink()
    checked = run("check-config", "--offline", bank.config)
    check("check-config names the lack of backups", "未配置备份" in checked.stdout, checked)
    restart(bank)
    officer = restart(bank, 2)
    until(lambda: "backup_old" in status(bank))
    check("so do an alarm and home", warning(officer, "backup_failed") == "尚未配置备份")
    bank.stop()
    check("one command sets them up", recovery_key(bank.config, "renew").returncode == 0)
    officer = restart(bank, 2)
    until(lambda: list(bank.folder.glob("backups/*.gzbackup")) and not warning(officer,
                                                                               "backup_failed"))


def check_init_bank(place):
    with InstalledConsortium() as new:
        new.create_keys_and_chain()
        check("init-bank names the hand-over", "recovery-key take" in new.join()[0])
        new.start_all()
        new.submit(new.batch(loans=1)[0])
        until(lambda: list(new.bank.glob("backups/*.gzbackup")))
        before = records(new)
        assert run("backup", "--socket", new.socket).returncode == 0
        backup = shutil.copy(max(new.bank.glob("backups/*.gzbackup")), place)
        (safe := place / "safe-of-init-bank").mkdir()
        recovery_key(new.bank / "config.yaml", "take", safe)
        new.kill("bank")
        shutil.rmtree(new.bank)
        done = run("restore", backup, "--key", safe / "recovery-1.pem", "--folder", new.bank)
        check("one key restores a bank from init-bank", "主密钥已取回" in done.stdout
              and "guzheng start" not in done.stdout, done)
        run("restore", "--old-is-off", new.bank, "--by", "王敏")
        new.start_all()
        check("with every record", before and records(new) == before)


def main():
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        place = Path(name)
        key = place / "safe/recovery-2.pem"
        check("the start names the hand-over", "recovery-key take" in bank.start())
        bank.sign_in(OFFICER)
        bank.submit_first_loan()
        check_missing_folder(bank, place)
        officer = bank.sign_in(OFFICER)
        download(officer, place / "early.gzbackup")
        check_hand_over(bank, officer, key.parent)
        officer = check_restore(bank, download(officer, place / "download.gzbackup"), key)
        check("the restored bank knows of the hand-over", warning(officer) is None)
        check_keys_of_older_release(bank, officer, key)
        check_new_keys(bank, place, key)
        check_bank_without_backups(bank)
        check_init_bank(place)
    check.finish()


if __name__ == "__main__":
    main()
