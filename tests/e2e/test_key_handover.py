#!/usr/bin/python3
"""The commands of the recovery keys lose nothing when they fail, are killed or run at once, and say
that a key opens the backups only after it has opened one."""
import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from pathlib import Path

from support.alone import Alone, hand_over_keys, recovery_key
from support.consortium import PROGRAM, Checks, run

ROUNDS = 15
OPENS, OPENS_NONE = "已用它打开最新的备份", "尚未用它打开任何备份"
check = Checks()


class SavedBank:
    """The files of a stopped bank that the commands may change."""

    def __init__(self, bank):
        self.bank, self.keys = bank, bank.folder / "recovery-keys"
        self.acts = bank.folder / "recovery-keys.json"
        self.saved = self.read()

    def read(self):
        paths = [self.bank.config, self.acts, self.bank.folder / "backup-copy.json",
                 *self.keys.glob("*.pem")]
        return {path: path.read_bytes() for path in paths if path.exists()}

    def restore(self):
        shutil.rmtree(self.keys, ignore_errors=True)
        for path, content in self.saved.items():
            path.parent.mkdir(exist_ok=True, mode=0o700)
            path.touch(0o600)
            path.write_bytes(content)

    def is_unchanged(self, path):
        return self.read().get(path) == self.saved[path]

    def has_both_keys(self):
        """Whether the server has the private keys that the configuration names."""
        listed = re.search(r"^backup_keys: (.*)$", self.bank.config.read_text(), re.M)[1]
        return all((self.keys / f"{key.split('+')[0]}.pem").exists() for key in json.loads(listed))

    def renew(self, *wrapper, **environment):
        return subprocess.run([*wrapper, PROGRAM, "recovery-key", "renew", "--config",
                               self.bank.config], capture_output=True, text=True, check=False,
                              env=os.environ | environment)


def check_failed_renewals(saved):
    """The disk is full from the first, second, third … call on."""
    wrong = []
    for calls in count():
        saved.restore()
        done = saved.renew(GUZHENG_TEST_FAULT=f"any:{calls}:ENOSPC")
        is_renewed = not saved.is_unchanged(saved.bank.config)
        if not (saved.has_both_keys() and "未作改动" not in done.stderr if is_renewed
                else done.returncode == 1 and saved.read() == saved.saved):
            wrong.append((calls, done.stderr))
        if done.returncode == 0 and not done.stderr:
            break
    check("a refused renewal changes nothing, and no other lacks its keys", calls > 8 and not wrong,
          (calls, wrong))


def check_killed_renewals(saved):
    """SIGXFSZ kills the command in the first file that is longer than the limit."""
    wrong = []
    for size in 0, 300, len(saved.saved[saved.bank.config]) // 2:
        saved.restore()
        done = saved.renew("prlimit", f"--fsize={size}", "--core=0")
        assert done.returncode == -signal.SIGXFSZ, done
        if not (all(saved.is_unchanged(path) for path in saved.saved)
                and saved.renew().returncode == 0 and saved.has_both_keys()):
            wrong.append(size)
    check("a killed renewal keeps the old acts, and can be repeated", not wrong, wrong)


def at_once(*commands):
    with ThreadPoolExecutor() as pool:
        return list(pool.map(lambda arguments: recovery_key(*arguments), commands))


def check_two_at_once(saved, place):
    config, renewed, taken = saved.bank.config, [], []
    for n in range(ROUNDS):
        saved.restore()
        done = at_once((config, "renew"), (config, "renew"))
        renewed.append(sorted(one.returncode for one in done) == [0, 1] and saved.has_both_keys())
        safes = [place / f"safe-{n}-{holder}" for holder in "ab"]
        for safe in safes:
            safe.mkdir()
        at_once(*((config, "take", safe) for safe in safes))
        taken.append(len({key.name for safe in safes for key in safe.iterdir()}) == 2)
    check("of two renewals at once, one makes both keys", all(renewed), renewed)
    check("two holders at once get different keys", all(taken), taken)


def check_what_return_says(saved, safe):
    bank = saved.bank
    saved.restore()
    assert saved.renew().returncode == 0
    safe.mkdir()
    for _ in range(2):
        recovery_key(bank.config, "take", safe, days=-1)
    first, second = sorted(safe.iterdir())
    done = recovery_key(bank.config, "return", first)
    check("a key that no backup has is not said to open one", done.returncode == 0
          and OPENS_NONE in done.stdout and "可以恢复" not in done.stdout, done)
    bank.start()
    assert run("backup", "--socket", bank.socket).returncode == 0
    bank.stop()
    newest = max(bank.folder.glob("backups/*.gzbackup"))
    done = recovery_key(bank.config, "return", second)
    check("after the next backup it opens that", f"{OPENS} {newest.name}" in done.stdout, done)
    os.truncate(newest, 40)
    done = recovery_key(bank.config, "return", second)
    check("but not a damaged one", OPENS_NONE in done.stdout and "损坏" in done.stdout, done)


def main():
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        place = Path(name)
        bank.start()
        assert run("backup", "--socket", bank.socket).returncode == 0
        bank.stop()
        hand_over_keys(bank.config, place / "safe")
        (bank.folder / "backup-copy.json").write_text('{"made": 1, "generation": 1}')
        saved = SavedBank(bank)
        check_failed_renewals(saved)
        check_killed_renewals(saved)
        check_two_at_once(saved, place)
        check_what_return_says(saved, place / "new-safe")
    check.finish()


if __name__ == "__main__":
    main()
