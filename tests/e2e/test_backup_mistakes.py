#!/usr/bin/env python3
"""An operator's mistakes with backups and the journal are refused or reported, and lose nothing."""
import json
import os
import re
import shutil
import signal
import subprocess

from support.consortium import PROGRAM, Consortium, run
from support.destruction import said
from support.evidence_client import open_api
from support.recovery.journaled_service import JournaledService, RecordPusher, check
from support.waiting import until

NEXT_YEAR = {"GUZHENG_TEST_CLOCK_OFFSET_S": str(400 * 24 * 3600)}


class Bank(JournaledService):
    def __init__(self, chain):
        super().__init__(chain, "bank", chain.chain / "bank/config.yaml")
        self.home, self.acknowledged = self.config.parent, {}
        self.configure()
        self.add_settings(f"backup_folder: {self.shelf}\nbackup_keep: 3\n"
                          "inbox: in\ninbox_done: done\n")
        for name in ("in", "done"):
            (self.home / name).mkdir(exist_ok=True)

    def add_settings(self, text):
        self.config.write_text(self.config.read_text() + text)

    def ask(self, *command):
        return run(*command, "--socket", self.chain.socket)

    def newest(self):
        return json.loads((self.home / "backup-state.json").read_text())["name"]

    def shelved(self):
        return sorted(self.shelf.glob("*.gzbackup"))

    def push(self, number):
        open_api(self.chain)
        assert RecordPusher(self.chain, number, self.acknowledged).push(number, None) == 201

    def start_refused(self):
        """What a start says that is expected to end by itself."""
        return said(run("bank", "--config", self.config, timeout=60))


def wrong_clock(chain, bank):
    """Returns a copy of the backup that was made under the wrong clock."""
    bank.push("first")
    first = until(bank.newest)
    chain.stop("bank")
    chain.start("bank", NEXT_YEAR)
    ahead = bank.shelf / until(bank.newest, lambda name: name != first)
    chain.stop("bank")
    copy = chain.folder / ahead.name
    shutil.copy(ahead, copy)
    bank.push("second")
    until(bank.newest, lambda name: name != ahead.name)
    check("the backup that was made last sorts last", bank.shelved()[-1].name == bank.newest(),
          bank.shelved())
    checked = bank.ask("backup", "check")
    check("and is the one that is checked", bank.newest() in checked.stdout
          and "未来" not in checked.stdout, said(checked))
    checked = bank.ask("backup", "check", copy)
    check("one from the future is named as such", "日期在未来" in checked.stdout, said(checked))
    return copy


def folder_gone(chain, bank):
    away = bank.shelf.rename(chain.folder / "unmounted")
    refused = bank.ask("backup")
    check("a backup folder that has disappeared is not made anew", refused.returncode == 1
          and "挂载" in said(refused) and not bank.shelf.exists(), said(refused))
    status = bank.ask("status")
    check("status calls for a person and promises nothing", status.returncode == 1
          and "folder_gone" in status.stdout and "不丢失记录" not in status.stdout, said(status))
    bank.shelf.mkdir(exist_ok=True)
    check("nor is its empty mount point used", bank.ask("backup").returncode == 1)
    check("until a person names it", bank.ask("backup", "--to", bank.shelf).returncode == 0
          and "不丢失记录" in bank.ask("status").stdout)
    for path in bank.shelved():
        path.replace(away / path.name)
    check("backups may be moved away from it", bank.ask("backup").returncode == 0)


def changed_settings(chain, bank):
    def restart():
        chain.stop("bank")
        open_api(chain)

    before = bank.newest()
    restart()
    bank.ask("backup", "check")
    check("a start with the same settings makes no backup", bank.newest() == before)
    bank.add_settings("# 改过的配置\n")
    restart()
    before = until(bank.newest, lambda name: name != before)
    mapping = min((bank.home / "mappings").glob("*.yaml"))
    mapping.write_text(mapping.read_text() + "# 改过的映射\n")
    restart()
    until(bank.newest, lambda name: name != before)


def hidden_characters(bank):
    added = subprocess.run(
        [PROGRAM, "account", "add", "--config", bank.config, "--name", "zhao", "--person",
         "赵\r\nBcc: x", "--branch", "支行", "--role", "officer", "--by", "王工"],
        input="a long enough password\n", capture_output=True, text=True, check=False)
    check("no account has a line break in its name", added.returncode != 0
          and "不可见字符" in added.stderr, said(added))
    (bank.home / "in/a\n! forged.txt").write_text("x\n")
    (bank.home / "in/a\n! forged.txt.ok").touch()
    status = until(lambda: bank.ask("status").stdout, lambda text: "forged" in text)
    check("a file's name adds no line to status", "\n! forged" not in status, status)
    for path in (bank.home / "in").iterdir():
        path.unlink(missing_ok=True)
    second = bank.start_refused()
    check("a second start says that the bank runs", "已有进程在运行" in second, second)


def older_database(chain, bank):
    """Both copies are made while the bank runs, so the journal goes on in the same file."""
    bank.push("before the snapshot")
    snapshot, newest = chain.folder / "snapshot", chain.folder / "newest"
    chain.children["bank"].send_signal(signal.SIGSTOP)
    os.waitpid(chain.children["bank"].pid, os.WUNTRACED)
    shutil.copytree(bank.home, snapshot, ignore=shutil.ignore_patterns("*.sock"))
    chain.children["bank"].send_signal(signal.SIGCONT)
    bank.push("after the snapshot")
    chain.kill("bank")
    bank.home.rename(newest)
    written = {path: path.read_bytes() for path in bank.far.iterdir()}
    for what, base in (("a snapshot of a live bank", snapshot), ("old database files", newest)):
        shutil.copytree(base, bank.home, ignore=shutil.ignore_patterns("*.sock"))
        for path in snapshot.glob("*.sqlite*"):
            if path.is_file():
                shutil.copy(path, bank.home)
        refused = bank.start_refused()
        check(f"{what}: the start is refused with the remedy, and the journal stays as it is",
              "journal_ahead" in refused and "restore --journal" in refused
              and written == {path: path.read_bytes() for path in bank.far.iterdir()}, refused)
        shutil.rmtree(bank.home)
    shutil.copytree(newest, bank.home, ignore=shutil.ignore_patterns("*.sock"))
    bank.push("a copy that lacks nothing starts")


def older_copy(chain, bank):
    chain.stop("bank")
    old = shutil.copytree(bank.home, chain.folder / "old", ignore=shutil.ignore_patterns("*.sock"))
    bank.push("after the copy")
    chain.kill("bank")
    shutil.rmtree(bank.home)
    old.rename(bank.home)
    before = set(bank.far.iterdir())
    refused = bank.start_refused()
    check("an older copy of the folder does not start, and writes no journal", "journal_ahead"
          in refused and set(bank.far.iterdir()) == before, refused)
    shutil.rmtree(bank.home)


def journal_forgotten(bank):
    written = {path: path.read_bytes() for path in bank.far.iterdir()}
    trial = bank.restore(bank.shelved()[-1], bank.home)
    check("a restore without a word on the journal restores, and warns", trial.returncode == 0
          and f"--journal {bank.far}" in said(trial) and "--without-journal" in said(trial),
          said(trial))
    keys = run("keepers", "recover", "--config", bank.config, "--key", bank.key_path("k1"))
    checked = run("fsck", "--config", bank.config)
    check("such a trial can be checked", (keys.returncode, checked.returncode) == (0, 0),
          said(keys) + said(checked))
    run("restore", "--old-is-off", bank.home)
    for attempt in ("first", "second"):
        refused = bank.start_refused()
        check(f"its {attempt} start is refused with both ways on", all(
            words in refused for words in ("journal_ahead", "restore --journal",
                                           "restore --without-journal")), refused)
    check("and the journal stays as it is",
          written == {path: path.read_bytes() for path in bank.far.iterdir()})


def restore_mistakes(chain, bank, ahead):
    right = bank.shelved()[-1]
    shutil.rmtree(bank.home, ignore_errors=True)
    ahead = ahead.rename(bank.shelf / ahead.name)
    for more in ([], ["--up-to-gap"]):
        wrong = bank.restore(ahead, bank.home, "--journal", bank.far, *more)
        check("the refusal of a wrong backup names the right one", wrong.returncode == 1
              and right.name in said(wrong) and "--up-to-gap" not in said(wrong), said(wrong))
        shutil.rmtree(bank.home, ignore_errors=True)
    middle = sorted(bank.far.glob("*.journal"))[-2]
    aside = middle.rename(chain.folder / "aside")
    gap = bank.restore(right, bank.home, "--journal", bank.far)
    check("a gap is told with the writes behind it",
          re.search(r"缺口之后还有 \d+ 次写入（20.* 至 20", said(gap)), said(gap))
    aside.rename(middle)


def all_comes_back(chain, bank):
    bank.restore_and_start(bank.shelf, bank.home)
    check("with the last settings, the request key and its public line",
          "改过的配置" in (bank.home / "config.yaml.before").read_text()
          and all((bank.home / name).exists() for name in ("http.pem", "http.vkey")))
    fresh = run("fsck", "--config", bank.config)
    check("fsck finds a restored bank clean", fresh.returncode == 0
          and "尚未启动" in fresh.stdout, said(fresh))
    api = open_api(chain)
    check("every acknowledged record is there",
          all(api.get(f"/v1/evidence/{record}")[0] == 200 for record in bank.acknowledged))
    chain.stop("bank")
    (bank.home / "log/chain/entries").unlink()
    check("the same file missing after a start is damage",
          run("fsck", "--config", bank.config).returncode == 1)


def journal_given_up(chain, bank):
    def restore_alone():
        shutil.rmtree(bank.home)
        done = bank.restore(bank.shelf / newest, bank.home, "--without-journal")
        assert done.returncode == 0, said(done)
        run("keepers", "recover", "--config", bank.config, "--key", bank.key_path("k1"))

    newest = bank.shelved()[-2].name
    restore_alone()
    shutil.rmtree(next(bank.home.glob("*.journal-state")))  # as an older release restores
    check("a bank that knows nothing of its journal does not start",
          "journal_ahead" in bank.start_refused())
    check("until the journal is renewed",
          run("journal", "renew", "--config", bank.config).returncode == 0
          and run("journal", "try", "--config", bank.config).returncode == 0)
    restore_alone()
    bank.shelf.rename(chain.folder / "not mounted yet")
    bank.push("anew")
    check("--without-journal needs no second word; the backup folder is missed on the new machine",
          bank.ask("backup").returncode == 1 and not bank.shelf.exists())


def main():
    with Consortium() as chain:
        bank = Bank(chain)
        ahead = wrong_clock(chain, bank)
        folder_gone(chain, bank)
        hidden_characters(bank)
        changed_settings(chain, bank)
        older_database(chain, bank)
        older_copy(chain, bank)
        journal_forgotten(bank)
        restore_mistakes(chain, bank, ahead)
        all_comes_back(chain, bank)
        journal_given_up(chain, bank)
    check.finish()


if __name__ == "__main__":
    main()
