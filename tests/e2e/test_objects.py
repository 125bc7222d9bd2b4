#!/usr/bin/env python3
"""A bank moves its originals into an object store, lives with it through refusals, a backup, a
trial restore, a sweep and a destruction, and takes them back; a platform does so too. With the
argument `seaweed` the store checks signatures."""
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

from support.clock import WITH_FAKETIME
from support.consortium import PROGRAM, Checks, count, rows, run
from support.court.court_client import PDF, CourtPlatform, sm3
from support.destruction import Office, said
from support.evidence_client import repayment
from support.large import Memory, contract, post, post_item, write_large
from support.object_stores import (
    BUCKET, KEY_ID, SECRET, FaultyS3Proxy, MotoStore, SeaweedStore, s3_error_response, set_rows)
from support.recovery.backups import MASTERS, WAIT_S, make_backup_key, restore
from support.waiting import settle, until

LARGE = 48 << 20  # The signatures of a smaller contract are looked at in memory.
AWAY = "object_store_away"
check = Checks()


def ends(what, done, status, words=""):
    check(what, done.returncode == status and words in said(done), (done.returncode, said(done)))


def hang_up(_):
    raise ConnectionError


def is_blob(path):
    return re.search(r"/[0-9a-f]{32}(\.segments)?$", path)


class Bank:
    def __init__(self, chain, store):
        self.chain, self.store, self.gateway = chain, store, FaultyS3Proxy(store)
        self.home = chain.chain / "bank"
        self.config = self.home / "config.yaml"
        self.large = chain.folder / "large.pdf"

    def run(self, *words):
        return run(*words, "--config", self.config)

    def ask(self, *words):
        return run(*words, "--socket", self.chain.socket)

    def files(self):
        return {path: hashlib.sha256(path.read_bytes()).digest()
                for path in self.home.glob("*/??/*") if is_blob(str(path))}

    def push(self, number, original=PDF):
        return post_item(self.chain, contract(number), original)

    def push_bare(self, number):
        return post(self.chain, [("item", json.dumps(repayment(number)).encode())])[0]


def wrong_settings(bank):
    right = {**bank.gateway.rows, "object_store_prefix": None}
    url = right["object_store_url"]

    def key_file(name, text, mode=0o600):
        (bank.chain.folder / name).write_text(text)
        (bank.chain.folder / name).chmod(mode)
        return bank.chain.folder / name

    cases = [("url", url + "x", "存储桶不存在"), ("url", url + "/a", "object_store_prefix"),
             ("url", url.removesuffix(BUCKET), "桶名"), ("prefix", "a/../b", "格式错误"),
             ("url", url.replace("//", "//me:word@"), "不带账号"), ("roots", None, "证书不可信"),
             ("key_file", SECRET, "无法读取"), ("key_file", key_file("half", SECRET), "两行"),
             ("key_file", key_file("open", f"{KEY_ID}\n{SECRET}", 0o640), "chmod 600")]
    if bank.store.checks_signatures:
        cases += [("key_file", key_file("secret", f"{KEY_ID}\nother"), "第二行"),
                  ("key_file", key_file("id", f"OTHER\n{SECRET}"), "第一行")]
    for row, value, words in cases:
        set_rows(bank.config, **{**right, f"object_store_{row}": value})
        answers = [bank.run("bank"), run("check-config", bank.config)]
        check(f"a wrong {row} is refused at the start and by check-config: {words}",
              all(a.returncode != 0 and words in said(a) and SECRET not in said(a)
                  for a in answers), answers)
    if bank.store.checks_signatures:
        set_rows(bank.config, **{**right, **bank.store.rows})
        ends("and a wrong clock", subprocess.run(
            [PROGRAM, "bank", "--config", bank.config], capture_output=True, text=True, check=False,
            timeout=WAIT_S, env={**os.environ, "FAKETIME": "+2h",
                                 "LD_PRELOAD": WITH_FAKETIME}), 1, "时钟")
    set_rows(bank.config, **right)
    bank.gateway.meddle = lambda p: p.command == "DELETE" and s3_error_response(403, "AccessDenied")
    ends("and a key that may not delete", bank.run("bank"), 1, "权限")
    bank.gateway.meddle = hang_up
    ends("and a store that has never answered", bank.run("bank"), 1, "无响应")
    bank.gateway.stop_failures()
    check("none of this binds the bank to a store", not list(bank.home.glob("*/object-store")))


def intake(bank):
    files, pair, met = bank.files(), threading.Barrier(2, timeout=8), threading.Event()

    def wait_for_another(passage):
        if passage.command == "PUT" and is_blob(passage.path) and next(turns, False):
            pair.wait()
            met.set()

    turns, bank.gateway.meddle = iter([True, True]), wait_for_another
    batch = bank.chain.batch(part=2, loans=3)[0]
    check("a batch is taken", count(bank.chain.submit(batch), "accepted") == rows(batch))
    check("its originals are sent side by side", met.is_set())
    check("they are in the store alone, sealed", bank.files() == files and bank.store.blobs()
          and not any(b"%PDF" in bank.store.ask("GET", key)[1] for key in bank.store.blobs()))
    bank.gateway.requests.clear()
    check("pushed ones too", [bank.push(f"P{i}")[0] for i in range(8)] == [201] * 8)
    check("over kept connections", len({r[2] for r in bank.gateway.requests if r[0] == "PUT"}) < 4)
    once = iter([s3_error_response(503, "SlowDown")])
    bank.gateway.meddle = lambda p: p.command == "PUT" and next(once, None)
    check("one stumble is not noticed", bank.push("S")[0] == 201 and next(once, None) is None)


def large_original(bank):
    meanwhile = []

    def push_meanwhile(passage):
        if len(passage.body) > LARGE:
            meanwhile.append(bank.push_bare("beside"))

    write_large(bank.large, LARGE)
    bank.gateway.meddle, memory = push_meanwhile, Memory(bank.chain)
    status, record = bank.push("L1", bank.large)
    check("others are recorded while a large one is sent", (status, meanwhile) == (201, [201]))
    check("it goes in within constant memory", memory.is_below(LARGE / 2), memory.more())
    bank.gateway.stop_failures()
    bank.chain.submit(bank.chain.folder / "batch-2")
    memory = Memory(bank.chain)
    until(lambda: bank.ask("certificate", "--all", "--every", "-o",
                           bank.chain.folder / "out").returncode == 0)
    check("it comes out as it went in", bank.large.read_bytes() in
          [path.read_bytes() for path in (bank.chain.folder / "out").rglob("1-c.pdf")])
    # The certificates of all records take about 14 MiB by themselves.
    check("without being held in memory", memory.is_below(LARGE * 3 / 4), memory.more())
    return record["id"]


def move_there(bank):
    files = bank.files()
    bank.gateway.meddle = lambda p: (is_blob(p.path) and p.command == "GET"
                                     and p.forward_to_store()[0] == 200 and (200, b"\1other"))
    ends("what does not come back the same", bank.run("originals", "to-store"), 1, "不一致")
    check("stays a file", bank.files() == files)
    bank.gateway.stop_failures()
    ends("moved while the bank runs", bank.run("originals", "to-store"), 0, f"{len(files)} 个原件")
    check("no file is left", files and not bank.files())
    ends("again there is nothing to do", bank.run("originals", "to-store"), 0, "0 个原件")
    ends("all is found", bank.ask("reconcile"), 0)
    before = bank.store.blobs()
    write_large(bank.large, 3 << 20)
    check("a large one that is known leaves nothing", bank.push("L0", bank.large)[0] == 200
          and until(lambda: bank.store.blobs() == before))


def outages(bank, record):
    def certify():
        shutil.rmtree(bank.chain.folder / "one", ignore_errors=True)
        (bank.chain.folder / "one").mkdir()
        return bank.ask("certificate", record, "--all", "-o", bank.chain.folder / "one/c.gzcert")

    for number, (what, meddle) in enumerate([
            ("away", hang_up), ("empty", lambda _: s3_error_response(404, "NoSuchKey")),
            ("a gateway's page", lambda _: (200, b"<html>maintenance</html>"))]):
        bank.gateway.meddle = meddle
        done = certify()
        check(f"{what}: a reader is told so", done.returncode and "对象存储" in said(done), done)
        check("an original is refused, other records go on",
              (bank.push(f"A{number}")[0], bank.push_bare(f"B{number}")) == (503, 201))
        done = bank.ask("reconcile")
        check("no comparison", done.returncode and "对象存储" in said(done), done)
        check("an alarm, and none of damage", bank.chain.has_alarm(AWAY)
              and bank.chain.has_no_alarm("store_damaged"))
        bank.gateway.stop_failures()
        check("it recovers by itself", until(lambda n=number: bank.push(f"A{n}")[0] == 201))
    bank.gateway.meddle = lambda p: p.command == "PUT" and s3_error_response(507, "StorageFull")
    batch = bank.chain.batch(part=3, loans=1)[0]
    done = bank.ask("submit", batch)
    check("full: a batch is told so", done.returncode and "对象存储" in said(done), done)
    ends("and reading goes on", certify(), 0)
    bank.chain.stop("bank")
    bank.gateway.meddle = hang_up
    done = bank.run("fsck")
    check("fsck says that it cannot check", done.returncode > 1 and "无响应" in said(done), done)
    bank.chain.start_all()
    check("a bank starts while its store is away", bank.chain.has_alarm(AWAY))
    bank.gateway.stop_failures()
    check("the alarm's cause ends", bank.chain.has_no_alarm(AWAY))
    check("the batch goes in", until(lambda: bank.ask("submit", "--wait", batch).returncode == 0))


def true_damage(bank):
    key = next(key for key in bank.store.blobs() if key.endswith(".segments"))
    sealed = bank.store.ask("GET", key)[1]
    bank.store.ask("PUT", key, sealed[:-1])
    ends("an object that was cut is damage", bank.run("fsck"), 1, "损坏 1 条")
    bank.store.ask("DELETE", key)
    ends("and so is one that is gone", bank.run("fsck"), 1, "损坏 1 条")
    bank.store.ask("PUT", key, sealed)
    for row, value, words in [("url", None, "to-files"), ("prefix", "other", "没有本保险库")]:
        text = bank.config.read_text()
        set_rows(bank.config, **{f"object_store_{row}": value})
        ends(f"no start after a slip in the {row}", bank.run("bank"), 1, words)
        bank.config.write_text(text)


def back_up(bank):
    """The configuration of a restored copy."""
    shelf, copy = bank.chain.folder / "shelf", bank.chain.folder / "copy/bank"
    ends("a backup says what it lacks", bank.ask("backup", "--to", shelf), 0, "对象存储")
    ends("so does status", bank.ask("status"), 0, "对象存储中的原件")
    bank.gateway.requests.clear()
    ends("and its check", bank.ask("backup", "check", shelf), 0, "对象存储")
    check("which reads every object and changes none", bank.store.blobs()
          == {path.split("/", 2)[2] for _, path, _ in bank.gateway.requests if is_blob(path)}
          and {r[0] for r in bank.gateway.requests} == {"GET"})
    bank.gateway.meddle = lambda p: is_blob(p.path) and s3_error_response(404, "NoSuchKey")
    ends("and fails where they are gone", bank.ask("backup", "check", shelf), 1, "原件")
    bank.gateway.stop_failures()
    check("one more comes after the backup", bank.push("late")[0] == 201)
    bank.chain.kill("bank")
    done = restore(bank.chain, next(shelf.iterdir()), copy, "--journal",
                   bank.chain.folder / "journal")
    ends("a restore says what is to do", done, 0, "originals claim")
    check("the access key did not come along", not any(
        SECRET.encode() in path.read_bytes() for path in copy.rglob("*") if path.is_file()))
    for name in MASTERS:
        shutil.copy(bank.home / name, copy)
    set_rows(copy / "config.yaml", journal_folder=None)
    counts = re.search("库：.*损坏 0 条", bank.run("fsck").stdout)[0]
    done = run("fsck", "--config", copy / "config.yaml")
    check("with its journal it has all that the bank has", counts in done.stdout, done)
    return copy / "config.yaml"


def destroy(bank, office, copy):
    before = bank.store.blobs()
    if copy:
        office.config = copy
        ends("a trial restore destroys nothing", office.destroy(), 1, "originals claim")
        ends("until it claims the store", run("originals", "claim", "--config", copy), 0)
        office.config = bank.config
        ends("and then the other does not", office.destroy(), 1, "originals claim")
        ends("which claims it back", bank.run("originals", "claim"), 0)
    check("all objects are there", bank.store.blobs() == before)
    bank.gateway.meddle = lambda p: is_blob(p.path) and s3_error_response(500, "InternalError")
    ends("a destruction is cut off by the store", office.destroy(), 1, "对象存储")
    bank.chain.start_all()
    check("the bank starts, and says so", bank.chain.has_alarm("destroy_unfinished"))
    bank.chain.stop("bank")
    bank.gateway.stop_failures()
    bank.chain.start_all()
    check("the next start removes head and segments", len(before - bank.store.blobs()) == 2)


def platform(bank):
    """It shares the bucket, by its other address."""
    chain, store, banks = bank.chain, bank.store, bank.store.blobs()
    config, paper = chain.place / "platform.yaml", PDF + os.urandom(2 << 20)
    set_rows(config, **{**bank.gateway.rows, "object_store_url":
                        f"https://{BUCKET}.localhost:{bank.gateway.server_port}"})
    filer = chain.start_platform()
    filer.put(paper[:1 << 20], len(paper), 0, sm3(paper))
    bank.gateway.meddle = hang_up
    rest = (paper[1 << 20:], len(paper), 1 << 20, sm3(paper))
    check("a platform without its store answers 503",
          (filer.put(*rest)[0], filer.get(f"/v1/files/{sm3(PDF)}")[0]) == (503, 503))
    bank.gateway.stop_failures()
    check("then takes a file and gives it back", until(lambda: filer.put(*rest)[0] < 300)
          and filer.get(f"/v1/files/{sm3(paper)}")[2] == paper)
    chain.stop("court")
    place = next(iter(store.blobs() - banks)).rpartition("/")[0]
    sweep(bank, config, place)
    ends("its files come back", run("originals", "to-files", "--config", config, "--court"), 0)
    set_rows(config, object_store_url=None)
    check("and are served", chain.start_platform().get(f"/v1/files/{sm3(paper)}")[2] == paper)


def sweep(bank, config, place):
    store = bank.store
    orphans = {f"{place}/{i:032x}" for i in range(1100 if store.checks_signatures else 4)}
    orphans.add(f"{place}/{'f' * 32}.segments")
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda key: store.ask("PUT", key, b"\1"), [*orphans, f"{place}/note"]))
    before, owner = store.keys(), store.ask("GET", f"{place}/owner")[1]

    def all_are_old(passage):
        if "list-type" in passage.path and not store.checks_signatures:
            passage.path += "&max-keys=3"
        status, body = passage.forward_to_store()
        return status, re.sub(rb"<LastModified>\d{4}", b"<LastModified>2020", body)

    def swept(*alarms):
        log = bank.chain.folder / "court.log"
        start = log.stat().st_size
        bank.chain.start_platform()
        settle()
        logged = log.read_bytes()[start:]
        assert all(words in logged for words in (b"the sweep has ended", *alarms)), logged
        bank.chain.stop("court")
        return before - store.keys()

    check("young orphans stay", not swept())
    bank.gateway.meddle = all_are_old
    store.ask("PUT", f"{place}/owner", owner.replace(b"inode ", b"inode 1"))
    check("a copy raises an alarm and sweeps nothing", not swept(b"object_store_unclaimed"))
    run("originals", "claim", "--config", config, "--court")
    check("the owner sweeps its old orphans from all pages, and nothing else", swept() == orphans)
    bank.gateway.stop_failures()


def move_back(bank, files):
    ends("nothing comes back while the bank runs", bank.run("originals", "to-files"), 1, "停止")
    bank.chain.stop("bank")
    bank.gateway.meddle = lambda p: p.path.endswith(".segments") and s3_error_response(
        500, "InternalError")
    ends("a move that is cut off says so", bank.run("originals", "to-files"), 1, "迁移未完成")
    check("and the bank stays bound", len(list(bank.home.glob("*/object-store"))) == 2)
    bank.gateway.stop_failures()
    ends("repeated, it ends", bank.run("originals", "to-files"), 0, "去掉")
    check("the first files are as they were", files.items() < bank.files().items())
    set_rows(bank.config, object_store_url=None)
    ends("all is there without the store", bank.run("fsck"), 0, "损坏 0 条")


def main():
    with (SeaweedStore if "seaweed" in sys.argv
          else MotoStore)() as store, CourtPlatform() as chain:
        bank, office = Bank(chain, store), Office(chain, check)
        office.operators()
        if not chain.postgres:
            (chain.folder / "journal").mkdir()
            set_rows(bank.config, backup_keys=f'["{make_backup_key(chain, "safe")}"]',
                     journal_folder=chain.folder / "journal")
        chain.start_all()
        chain.submit(chain.batch(loans=1)[0])
        write_large(bank.large, 3 << 20)
        record, files = bank.push("L0", bank.large)[1]["id"], bank.files()
        set_rows(bank.config, **bank.gateway.rows)
        ends("no move under a bank that knows no store", bank.run("originals", "to-store"), 1,
             "重启")
        chain.stop("bank")
        wrong_settings(bank)
        chain.start_all()
        intake(bank)
        office.write(large_original(bank))
        for name in ("op.a", "op.b"):
            office.sign(name)
        move_there(bank)
        outages(bank, record)
        copy = chain.kill("bank") if chain.postgres else back_up(bank)
        destroy(bank, office, copy)
        chain.stop("bank")
        true_damage(bank)
        chain.start_all()
        platform(bank)
        move_back(bank, files)
        check("no log has the secret", not any(
            SECRET in path.read_text() for path in chain.folder.glob("*.log")))
    check.finish()


if __name__ == "__main__":
    main()
