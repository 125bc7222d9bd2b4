#!/usr/bin/env python3
"""A bank on PostgreSQL loses its machine, its server, and both, by kill -9 under load, and comes
back each time from one and the same backup: past a destruction and past a promoted standby. Damaged
WAL is told. The courts' platform comes back too."""
import contextlib
import http.client
import itertools
import json
import os
import shutil
import subprocess
import threading
import time

from support.consortium import run
from support.court.court_client import CourtPlatform, build_filing, sm3
from support.destruction import Office, said
from support.evidence_client import open_api
from support.recovery.journaled_service import LARGE, RecordPusher, check, make_pdf
from support.recovery.postgres_service import ServiceOnPostgres
from support.waiting import until

import postgres

PUSHES = 2000 if os.environ.get("GUZHENG_SOAK") else 200
PAGE_SIZE = 8192


def set_up(house):
    house.grant_backup_rights()
    house.start_wal_receiver()
    house.run_manual_section("WAL 接收服务")


def come_back(bank):
    began = time.monotonic()
    bank.run_manual_section("应用主机和数据库都损坏")
    print(f"     restored in {time.monotonic() - began:.1f} s")
    bank.start_restored_server(bank.home)
    bank.run_manual_section("启动前的步骤")
    return bank.check_nothing_lost()


def back_up_under_load(chain, bank):
    caller = RecordPusher(chain, "meanwhile", bank.acknowledged)
    caller.start()
    bank.file = bank.back_up("backup", "--config", bank.config)
    chain.kill("bank")
    caller.join()


def destroy_loan(chain, office, record):
    chain.stop_all()
    os.environ["GUZHENG_TEST_CLOCK_OFFSET_S"] = str(2 * 24 * 3600)  # The retention is over.
    open_api(chain)
    office.write(record)
    office.sign("op.a")
    office.sign("op.b")
    destroyed = office.destroy(later=False)
    check("a loan is destroyed", destroyed.returncode == 0, said(destroyed))


def flip(content, at):
    return content[:at] + bytes(byte ^ 1 for byte in content[at:at + 8]) + content[at + 8:]


def damaged_wal(bank, middle, foreign):
    last = max(bank.wal.glob("*.partial"))
    used = len(last.read_bytes().rstrip(b"\0"))
    for what, path, damage in [
            ("a segment is altered", middle, lambda content: flip(content, 100)),
            ("the last is altered", last, lambda content: flip(content, used - 3 * PAGE_SIZE)),
            ("the last is cut", last, lambda content: content[:used // 2])]:
        whole = path.read_bytes()
        path.write_bytes(damage(whole))
        bank.check_restore_refused(what, "WAL 有缺口", "--journal", bank.far)
        path.write_bytes(whole)
    own = bank.wal.rename(bank.far / "own")
    bank.check_restore_refused("no WAL", "无与该备份衔接的 WAL", "--journal", bank.far)
    bank.wal.mkdir()
    shutil.copy(foreign, last)
    bank.check_restore_refused("another cluster's", "无与该备份衔接的 WAL", "--journal", bank.far)
    shutil.rmtree(bank.wal)
    own.rename(bank.wal)
    whole, trial = last.read_bytes(), bank.chain.folder / "trial"
    torn = whole[:used // PAGE_SIZE // 2 * PAGE_SIZE].ljust(len(whole), b"\0")
    for what, content, options, words in [
            ("a torn last record is no gap", torn, [], "已全部重放"),
            ("up to a gap, if that is asked", flip(whole, used // 2), ["--up-to-gap"], "目录移走")]:
        last.write_bytes(content)
        done = bank.restore(bank.file, trial, "--journal", bank.far, *options)
        check(what, done.returncode == 0 and words in done.stdout, said(done))
        shutil.rmtree(trial, ignore_errors=True)
    last.write_bytes(whole)


def bank_alone_is_lost(chain, bank):
    open_api(chain)
    bank.fail_while_pushing(PUSHES, bank.kill_and_delete_bank)
    bank.run_manual_section("仅应用主机损坏")
    check("no data folder is left", not (bank.home / "postgres-data").exists())
    bank.run_manual_section("启动前的步骤")
    bank.check_nothing_lost()


def no_row_without_original(chain, bank):
    """The journal's disk goes just before a push, which is therefore still let in."""
    open_api(chain)
    bank.finish_wal_segment()
    count = "SELECT count(*) FROM business.record"
    before, caller = bank.server.sql(count, "bank"), RecordPusher(chain, "away", bank.acknowledged)
    newest = max(bank.far.glob("*.journal"))
    aside = newest.rename(chain.folder / "aside")
    check("no row is committed whose original the journal lacks",
          caller.push("away", make_pdf("away")) >= 500 and bank.server.sql(count, "bank") == before)
    aside.rename(newest)


def server_alone_is_lost(chain, bank):
    """Just behind the end of a segment, where the receiver cannot go on in its folder."""
    open_api(chain)
    bank.finish_wal_segment()
    bank.destroy_database_server()
    check("without its server the status promises nothing",
          until(lambda: "不丢失记录" not in run("status", "--socket", chain.socket).stdout))
    done = bank.restore(bank.file, chain.folder / "scratch", "--journal", bank.far)
    check("the server alone is restored", done.returncode == 0, said(done))
    if "目录移走" in done.stdout:
        bank.wal.rename(chain.folder / "old-wal")
    bank.start_restored_server(chain.folder / "scratch")
    bank.finish_wal_segment()
    bank.back_up("backup", "--config", bank.config)
    check("the running bank goes on", bank.wait_for_journal_status("synchronous", "nothing"),
          chain.status())
    bank.check_nothing_lost()


def standby_takes_over(chain, bank):
    subprocess.run([postgres.program("pg_basebackup"), "-D", bank.spare.data, "-R", "-N", "-c",
                    "fast", "-d", bank.server.url(role="postgres")], check=True)
    bank.spare.start()
    bank.server.sql("ALTER SYSTEM SET synchronous_standby_names = 'walreceiver';"
                    "SELECT pg_reload_conf()")
    check("a synchronous standby counts", bank.wait_for_journal_status("trailing", "nothing"),
          chain.status())
    bank.finish_wal_segment()
    RecordPusher(chain, "last", bank.acknowledged).push("last", None)
    bank.destroy_database_server()
    bank.server, bank.spare = bank.spare, bank.server
    bank.server.sql("SELECT pg_promote()")
    bank.start_wal_receiver()
    check("the receiver follows it", bank.wait_for_journal_status("synchronous", "nothing"),
          chain.status())
    bank.fail_while_pushing(PUSHES, bank.kill_and_delete_bank, bank.destroy_database_server)
    history = max(bank.wal.glob("*.history"))
    aside = history.rename(chain.folder / "aside")
    bank.check_restore_refused("a timeline's history is missing", "WAL 有缺口", "--journal",
                               bank.far)
    aside.rename(history)
    come_back(bank)


def by_itself(chain, bank):
    def state():
        return json.loads((bank.home / "backup-state.json").read_text())

    bank.prepend_to_config(f"backup_folder: {bank.shelf}\n")
    open_api(chain)
    check("it backs up and checks by itself", until(lambda: state()["tested"]),
          chain.log("bank"))
    bank.run_manual_section("备份并验证")
    name, hole = state()["name"], bank.finish_wal_segment()
    bank.finish_wal_segment()
    hole.unlink()
    check("a hole in the WAL is mended by a backup", until(lambda: state()["name"] != name)
          and bank.wait_for_journal_status("synchronous", "nothing"), chain.status())
    bank.start_wal_receiver(chain.folder)
    bank.wal = chain.folder / "wal"
    bank.finish_wal_segment()
    bank.finish_wal_segment()
    check("a receiver that writes elsewhere does not count",
          bank.wait_for_journal_status("elsewhere", "since")
          and run("journal", "try", "--config", bank.config).returncode == 1, chain.status())


def damaged_page(bank):
    path = bank.server.sql("CREATE TABLE rotten AS SELECT 1; CHECKPOINT;"
                           "SELECT pg_relation_filepath('rotten')")
    table, before = bank.server.data / path, set(bank.shelf.iterdir())
    table.write_bytes(flip(table.read_bytes(), PAGE_SIZE // 2))
    done = run("backup", "--config", bank.config)
    check("a damaged page of the server makes no backup", done.returncode == 1
          and "checksum" in said(done) and set(bank.shelf.iterdir()) == before, said(done))
    check("and no backup leaves a slot behind", until(lambda: bank.server.sql(
        "SELECT slot_name FROM pg_replication_slots") == "guzheng_journal"))


def bank_is_lost(chain, bank, foreign):
    office = Office(chain, check)
    office.operators()
    for kind in (bank.home / "kinds").glob("*.yaml"):
        kind.write_text("".join("retention_days: 1\n" if line.startswith("retention_days:")
                                else line for line in kind.read_text().splitlines(True)))
    chain.stop("bank")
    open_api(chain)
    RecordPusher(chain, "first", bank.acknowledged).push("gone", make_pdf("gone"))
    gone = bank.acknowledged.popitem()[0]
    back_up_under_load(chain, bank)
    destroy_loan(chain, office, gone)
    middle = bank.finish_wal_segment()
    bank.fail_while_pushing(PUSHES, bank.destroy_database_server, bank.kill_and_delete_bank)
    bank.check_restore_refused("from before the destruction, without its journal", "backup_void")
    damaged_wal(bank, middle, foreign)
    check("the loan stays destroyed", f"{gone}: 已依法销毁" in come_back(bank))
    bank_alone_is_lost(chain, bank)
    no_row_without_original(chain, bank)
    standby_takes_over(chain, bank)
    server_alone_is_lost(chain, bank)
    by_itself(chain, bank)
    damaged_page(bank)


def file_until_gone(filer, receipts):
    with contextlib.suppress(OSError, http.client.HTTPException):
        for n in itertools.count():
            receipts[f"J{n}"] = filer.post(build_filing(f"J{n}"))[0]["status"]["receipt"]


def court_is_lost(chain, court):
    filer, receipts = chain.start_platform(), {}
    backup = court.back_up("court", "backup", "--config", court.config)
    scan = make_pdf("scan", LARGE)
    for at in (0, LARGE // 2):
        filer.put(scan[at:at + LARGE // 2 if at == 0 else None], len(scan), at, sm3(scan))
    filing = threading.Thread(target=file_until_gone, args=(filer, receipts))
    filing.start()
    check("court: suits are filed", until(lambda: len(receipts) >= 20))
    chain.kill("court")
    court.destroy_database_server()
    filing.join()
    shutil.rmtree(chain.place / "platform")
    chain.place = chain.folder / "new-court"  # The witness has its folder beside the platform's.
    court.config = chain.place / court.config.name
    done = court.restore(backup, chain.place, "--journal", court.far)
    check("court: restored", "已全部重放" in done.stdout, said(done))
    court.start_restored_server(chain.place)
    run("keepers", "recover", "--court", "--config", court.config, "--key", court.key_path("k1"))
    filer = chain.start_platform()
    check(f"court: {len(receipts)} filings are there with their receipts",
          {r: filer.get(f"/v1/filings/{r}")[2].get("receipt") for r in receipts} == receipts)
    answer = filer.put(scan[:1], len(scan), 0, sm3(scan))
    check("court: and the uploaded file", answer[2].get("received") == len(scan)
          and any(p.stat().st_size > len(scan) for p in chain.place.rglob("?" * 32)), answer)
    backup = court.back_up("court", "backup", "--config", court.config)
    checked = run("court", "backup", "check", backup, "--config", court.config)
    check("court: all that came back passes a check", checked.returncode == 0, said(checked))
    chain.stop("court")


def main():
    with CourtPlatform() as chain, \
            ServiceOnPostgres(chain, "bank", chain.chain / "bank/config.yaml") as bank:
        set_up(bank)
        chain.start_all()
        with ServiceOnPostgres(chain, "court", chain.place / "platform.yaml") as court:
            set_up(court)
            court_is_lost(chain, court)
        bank_is_lost(chain, bank, min(court.wal.glob("?" * 24)))
    check.finish()


if __name__ == "__main__":
    main()
