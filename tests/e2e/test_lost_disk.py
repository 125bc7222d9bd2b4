#!/usr/bin/env python3
"""A disk is lost under load (kill -9, the folder deleted): from the backup, the journal and a
keeper's key everything that was acknowledged is there again, and a destroyed loan is not. With
GUZHENG_SOAK 50,000 rows and 6,000 pushes come first."""
import os
import shutil
import signal
import time

from support.consortium import COURTS, count, run
from support.court.court_client import CourtPlatform, build_filing, sm3
from support.destruction import Office, said
from support.evidence_client import Api, batch, lines, open_api, repayment
from support.recovery.journaled_service import (
    LARGE, JournaledService, RecordPusher, bank_returns_original, check, make_pdf)
from support.waiting import is_listening, settle, until

IS_LONG = bool(os.environ.get("GUZHENG_SOAK"))
ROWS, PUSHES, CALLERS = (50000, 6000, 8) if IS_LONG else (50, 30, 3)
ROWS_OF_BATCH = min(ROWS, 2500)


# --- the bank ------------------------------------------------------------------------------------

def disk_goes_and_comes(chain, bank, office, acknowledged):
    def has_alarm():
        return "code=disk_refused" in chain.log("bank")

    caller, away = RecordPusher(chain, "away", acknowledged), chain.folder / "away"
    bank.far.rename(away)
    check("the journal's disk is gone: an alarm says so", until(has_alarm), chain.log("bank"))
    check("nothing is acknowledged meanwhile", caller.push("away-1", None) == 503)
    refused = office.hold("add", "--record", next(iter(acknowledged)), "--reason", "不会写入",
                          "--by", "legal")
    check("no command writes, and it says why", refused.returncode != 0
          and "journal_folder" in said(refused), said(refused))
    away.rename(bank.far)
    check("it is back: the bank goes on", until(lambda: caller.push("away-1", None) == 201))


def write_beside(chain, office, record):
    """While the bank runs, and while it stands still."""
    for reason in ("保全 1 号", "保全 2 号"):
        held = office.hold("add", "--record", record, "--reason", reason, "--by", "legal")
        check("a hold is placed", held.returncode == 0, said(held))
        if "bank" in chain.children:
            chain.stop("bank")
    open_api(chain)


def submit_rows(chain, result):
    """How many rows have this result: those of a file with originals, and of batches."""
    rows = count(chain.submit(chain.folder / "batch-2", wait=False), result)
    for first in range(0, ROWS, ROWS_OF_BATCH):
        body = lines(*(repayment(f"R{n}", matter=f"R{n // 10}")
                       for n in range(first, first + ROWS_OF_BATCH)))
        rows += sum(line["result"] == result for line in batch(Api(chain), body)[1])
    return rows


def lose_under_load(chain, acknowledged):
    def sequenced():
        records = chain.status()["records"]
        return records["integrated"] + records["published"]

    chain.batch(2, 2)
    callers = [RecordPusher(chain, f"C{i}", acknowledged) for i in range(CALLERS)]
    check("a large original is taken", callers[0].push("large", make_pdf("large", LARGE)) == 201)
    for caller in callers:
        caller.start()
    rows = submit_rows(chain, "accepted")
    until(lambda: len(acknowledged) > PUSHES)
    for court in COURTS:  # The end of the log is on the bank's disk alone.
        chain.stop(court)
    for _ in range(2):  # The first answer may be for a submission that a court had fetched.
        before = sequenced()
        until(sequenced, lambda now, before=before: now > before)
    pushes = len(acknowledged)  # A later acknowledgement puts the log's answer into the journal.
    until(lambda: len(acknowledged) > pushes + CALLERS)
    chain.kill("bank")
    for caller in callers:
        caller.join()
    for court in COURTS:
        chain.start(court)
    return rows


def check_all_is_there(chain, office, acknowledged, rows):
    api = open_api(chain)
    lost = [record for record in acknowledged if api.get(f"/v1/evidence/{record}")[0] != 200]
    check(f"{len(acknowledged)} acknowledged pushes are there", not lost, lost[:3])
    check(f"and {rows} rows", submit_rows(chain, "repeated") == rows > ROWS)
    listed = office.hold("list").stdout
    check("and both holds", "保全 1 号" in listed and "保全 2 号" in listed
          and "不会写入" not in listed, listed)
    confirmed = run("restore", "--old-is-off", office.bank, "--by", "王工")
    check("the old machine is said to be off", confirmed.returncode == 0, said(confirmed))
    check("all is published", until(
        lambda: (records := chain.status()["records"])["published"] == records["total"]),
        chain.status())
    check("also what the log had answered and no court had", "sent again" in chain.log("bank"))
    taken = run("import", "--socket", chain.socket)
    check("import has nothing to take over", "无需导入" in said(taken)
          and not chain.status()["wants_import"] and chain.status()["lost"]["items"] == 0,
          said(taken))
    originals = [pair for pair in acknowledged.items() if pair[1]]  # fsck reads all of them
    check("the first originals, the large one and the last are handed out as they were pushed",
          all(bank_returns_original(chain, *pair) for pair in originals[:2] + originals[-CALLERS:]))


def journal_is_lost(bank):
    def renew():
        return run("journal", "renew", "--config", bank.config)

    check("a journal that is whole is not begun anew", renew().returncode == 1)
    shutil.rmtree(bank.far)
    bank.far.mkdir()
    tried = run("journal", "try", "--config", bank.config)
    check("an empty folder is none", tried.returncode == 1 and "renew" in said(tried), said(tried))
    check("until it is renewed, with the keepers' file", renew().returncode == 0
          and (bank.far / "master-keys.sealed").exists())


def keys_go_elsewhere(chain, bank, office, record):
    """Keepers without a journal."""
    bank.config.write_text("".join(line for line in bank.config.read_text().splitlines(True)
                                   if not line.startswith("journal_folder")))
    stick = chain.folder / "stick"
    stick.mkdir()
    open_api(chain)
    sealed = run("keepers", "seal", "--config", bank.config, "--to", stick)
    check("the keys are sealed while the bank runs", "第 2 代" in sealed.stdout, said(sealed))
    office.write(record)
    office.sign("op.a"), office.sign("op.b")
    refused = office.destroy(later=False)
    check("no destruction without a place for the new keys", refused.returncode == 1
          and "--keys-to" in said(refused), said(refused))
    astray, done = (run("destroy-matter", "--config", bank.config, "--order", office.order,
                        "--keys-to", folder) for folder in (bank.shelf, stick))
    check("nor with another place than that of the old ones", astray.returncode == 1
          and "缺少上一份" in said(astray), said(astray))
    masters = {path: path.read_bytes() for path in office.bank.glob("*master.key")}
    chain.stop("bank")
    for path in masters:
        path.unlink()
    back = run("keepers", "recover", "--config", bank.config, "--key", bank.key_path("k1"),
               "--from", stick)
    check("with one, a keeper has them", "第 3 代" in back.stdout
          and all(path.read_bytes() == key for path, key in masters.items()),
          said(done) + said(back))


def bank_loses_its_disk(chain):
    office = Office(chain, check)
    bank, acknowledged = JournaledService(chain, "bank", office.config), {}
    office.operators()
    for kind in (office.bank / "kinds").glob("*.yaml"):
        kind.write_text("".join("retention_days: 1\n" if line.startswith("retention_days:")
                                else line for line in kind.read_text().splitlines(True)))
    alone = run("status", "--socket", chain.socket).stdout
    check("never says 「不丢失记录」: without a journal", "不丢失记录" not in alone and any(
        "磁盘损毁" in line and "全部记录" in line and not line.startswith("!")
        for line in alone.splitlines()), alone)
    chain.stop("bank")
    bank.configure()
    open_api(chain)
    caller = RecordPusher(chain, "first", acknowledged)
    caller.push("gone", make_pdf("gone"))
    gone = acknowledged.popitem()[0]
    caller.push("later", None)
    later = acknowledged.popitem()[0]
    caller.push("held", make_pdf("held"))
    chain.submit(chain.batch(1, 2)[0])
    backup = bank.back_up("backup", "--socket", chain.socket)
    check("with one it says that nothing would be lost",
          "不丢失记录\n" in run("status", "--socket", chain.socket).stdout)
    old_keys = {path.name: path.read_bytes() for path in office.bank.glob("*master.key")}
    shutil.copytree(bank.far, chain.folder / "old-journal")

    chain.stop_all()
    os.environ["GUZHENG_TEST_CLOCK_OFFSET_S"] = str(2 * 24 * 3600)  # the retention is over
    open_api(chain)
    office.write(gone)
    office.sign("op.a"), office.sign("op.b")
    destroyed = office.destroy(later=False)
    check("a loan is destroyed", destroyed.returncode == 0, said(destroyed))
    disk_goes_and_comes(chain, bank, office, acknowledged)
    write_beside(chain, office, next(iter(acknowledged)))
    rows = lose_under_load(chain, acknowledged)
    shutil.rmtree(office.bank)

    for what, more in (("alone", []), ("with its old journal",
                                       ["--journal", chain.folder / "old-journal"])):
        void = bank.restore(backup, office.bank, *more)
        check(f"the backup of before the destruction is void {what}", void.returncode == 1
              and "backup_void" in said(void) and not office.bank.exists(), said(void))
    began = time.monotonic()
    bank.restore_and_start(backup, office.bank)
    print(f"     restored in {time.monotonic() - began:.1f} s")
    check("they are the new ones", all((office.bank / name).read_bytes() != key
                                       for name, key in old_keys.items()) and len(old_keys) == 2)
    check_all_is_there(chain, office, acknowledged, rows)
    chain.stop("bank")
    state = office.fsck()
    check("fsck: the loan stays destroyed, and nothing is damaged", state.returncode == 0
          and "损坏 0 条" in state.stdout and f"{gone}: 已依法销毁" in state.stdout, said(state))
    journal_is_lost(bank)
    keys_go_elsewhere(chain, bank, office, later)


# --- the courts' platform ------------------------------------------------------------------------

def move_witness_to_restored_platform(chain, new):
    """The two share `submitted`. A witness that read the old file would take the platform's next
    submission for a stolen key. The manual restores to the old path, where this holds anyway."""
    chain.stop("court-high")
    config = chain.place / "config.yaml"
    config.write_text(config.read_text().replace("submitted: submitted",
                                                 f"submitted: {new / 'submitted'}"))
    chain.place = new


def check_first_backup(chain, config):
    """The journal has brought the database further than the platform's copy of the log."""
    shelf = chain.folder / "new-shelf"
    config.write_text(f"backup_folder: {shelf}\n" + config.read_text())
    chain.start("court")
    until(lambda: is_listening(chain.court_port))
    settle()
    check("court: it makes no backup before it has caught up", not list(shelf.glob("*.gzbackup")))
    chain.start("court-high")
    told = until(lambda: chain.log("court"),
                 lambda log: "checked records" in log or "not_checked" in log)
    check("court: then it makes one that passes its test", "not_checked" not in told, told)
    chain.stop("court")


def court_loses_its_disk(chain):
    court = JournaledService(chain, "court", chain.place / "platform.yaml")
    court.configure()
    filer = chain.start_platform()
    socket = next(chain.place.rglob("*.sock"))
    backup = court.back_up("court", "backup", "--socket", socket)
    scan = make_pdf("scan", LARGE)
    for at in (0, LARGE // 2):
        filer.put(scan[at:at + LARGE // 2 if at == 0 else None], len(scan), at, sm3(scan))
    references = [f"J{n}" for n in range(5)]
    receipts = [filer.post(build_filing(r))[0]["status"]["receipt"] for r in references[:-1]]
    settle()  # these are published, and the last one may not be
    receipts.append(filer.post(build_filing(references[-1]))[0]["status"]["receipt"])
    chain.kill("court")

    new = chain.folder / "new-court"  # the witness has its folder beside the platform's
    for path in [*chain.place.rglob("*.sqlite*"), *chain.place.rglob("*master*.key")]:
        shutil.rmtree(path) if path.is_dir() else path.unlink(missing_ok=True)
    forgotten = court.restore(backup, new)
    config = new / court.config.name
    run("keepers", "recover", "--config", config, "--key", court.key_path("k2"), "--court")
    refused = said(run("court", "--config", config, timeout=60))
    check("court: a restore that forgets the journal succeeds, but does not start",
          forgotten.returncode == 0 and "--without-journal" in refused, said(forgotten) + refused)
    shutil.rmtree(new)
    court.restore_and_start(backup, new)
    move_witness_to_restored_platform(chain, new)
    check_first_backup(chain, court.config)
    filer = chain.start_platform()
    check("court: each acknowledged filing is there with its receipt",
          [filer.get(f"/v1/filings/{r}")[2].get("receipt") for r in references] == receipts)
    answer = filer.put(scan[:1], len(scan), 0, sm3(scan))
    check("and the uploaded file", answer[2].get("received") == len(scan)
          and any(p.stat().st_size > len(scan) for p in new.rglob("?" * 32)), answer)
    filer.post(build_filing("J-later"))
    check("court: its witness cosigns the next receipt", has_certificate(chain, filer, "J-later"),
          chain.log("court-high"))
    return filer


def has_certificate(chain, filer, reference):
    """Waits for the certificate of a filing's receipt, or for a process that gives up."""
    def is_issued():
        return filer.get(f"/v1/filings/{reference}/certificate")[0] == 200

    until(lambda: is_issued() or "cosign_stopped" in chain.log("court-high")
          or "publish_stopped" in chain.log("court"))
    return is_issued()


def lose_answered_receipt(chain, filer, reference):
    """The bank's log answers the platform, and loses its end before any court has a copy."""
    log, older, platform = chain.chain / "bank/log", chain.folder / "older", chain.children["court"]
    settle()
    size = chain.status()["log"]["size"]
    chain.stop("bank")
    shutil.copytree(log, older)
    filer.post(build_filing(reference))
    platform.send_signal(signal.SIGSTOP)
    chain.start_all()
    until(lambda: chain.status()["log"]["state"] == "running")
    for court in COURTS:
        chain.stop(court)
    platform.send_signal(signal.SIGCONT)
    until(lambda: chain.status()["log"]["size"] > size)
    settle()
    chain.kill("bank")
    shutil.rmtree(log)
    older.rename(log)
    chain.start_all()
    until(lambda: filer.check(build_filing("X"))[0] != 503)  # The platform trusts its clock.


def platform_resends_lost_receipts(chain, filer):
    lose_answered_receipt(chain, filer, "L1")
    filer.post(build_filing("L2"))
    check("court: a receipt that the log lost is sent again before the next one",
          has_certificate(chain, filer, "L1") and has_certificate(chain, filer, "L2"),
          chain.log("court"))
    lose_answered_receipt(chain, filer, "L3")
    chain.submit(chain.batch(3, 1)[0])
    check("court: and when a record of the bank has taken its index",
          has_certificate(chain, filer, "L3"), chain.log("court"))
    check("court: an alarm reports it", "code=taken_over" in chain.log("court"))


def main():
    with CourtPlatform() as chain:
        chain.start_all()
        platform_resends_lost_receipts(chain, court_loses_its_disk(chain))
        chain.stop("court")
        bank_loses_its_disk(chain)
        check("all stop when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
