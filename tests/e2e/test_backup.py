#!/usr/bin/env python3
"""A bank is backed up while callers push, is lost, and records again from its backup. What is not
that backup is refused. It backs up by itself, also after a destruction; so do platform and witness.
"""
import json
import re
import shutil
from pathlib import Path

from support.consortium import COURTS, Checks, Consortium, count, rows, run
from support.destruction import LATER, Caller, Office, order, records_by_matter, said
from support.evidence_client import Api, open_api, repayment
from support.inbox import drop
from support.recovery.backups import MASTERS, make_backup_key, restore, run_for_json
from support.waiting import until


def configure(config, text):
    with open(config, "a", encoding="utf-8") as file:
        file.write(text)


def share_socket(config, socket):
    config.write_text(re.sub("(?m)^socket: .*", f"socket: {socket}", config.read_text()))


def back_up_under_load(check, chain):
    """The backup, and how many records there were before it began."""
    batch = chain.batch(loans=3)[0]
    before = count(chain.submit(batch), "accepted")
    callers = [Caller(chain, f"C{i}") for i in range(4)]
    for caller in callers:
        caller.start()
    until(lambda: all(caller.taken for caller in callers))
    made = run_for_json("backup", "--socket", chain.socket, "--to", chain.folder / "carried")
    for caller in callers:
        caller.is_over = True
        caller.join()
    chain.submit(chain.batch(part=4, loans=1)[0])  # which the courts have, and the backup has not
    check("callers are served meanwhile", not any(caller.wrong for caller in callers))
    left = list((chain.folder / "carried").iterdir())
    check("one file is left", [str(path) for path in left] == [made.get("file")], made)
    check("which the group may copy away", left[0].stat().st_mode & 0o777 == 0o640)
    sealed = left[0].read_bytes()
    check("nothing in it is plain", not any(
        plain in sealed for plain in (b"SQLite format", b"PRIVATE KEY", b"listen_port", b"vault/")))
    checked = run_for_json("backup", "check", chain.folder / "carried", "--socket", chain.socket)
    check("it passes its check", checked.get("sum") == made["sum"] and before == rows(batch)
          and checked["records"] >= before + 4 and checked["originals"] > 0
          and checked["certificates"] >= min(before, 100), checked)
    check("the trial is gone", not (chain.chain / "bank/backup-trial").exists())
    return made, checked["records"]


def refusals(check, chain, made):
    sealed, target = Path(made["file"]).read_bytes(), chain.folder / "refused"
    middle = len(sealed) // 2
    altered = sealed[:middle] + bytes([sealed[middle] ^ 1]) + sealed[middle + 1:]
    for name, content, words in [
            ("cut", sealed[:-30], "不完整"), ("longer", sealed + b"\0", "被改动"),
            ("altered", altered, "被改动"),
            ("relabelled", sealed.replace(b"made=2", b"made=3", 1), "被改动"),
            ("foreign", b"PK\3\4" * 999, "不是 guzheng backup")]:
        (chain.folder / name).write_bytes(content)
        for done in (restore(chain, chain.folder / name, target),
                     run("backup", "check", chain.folder / name, "--socket", chain.socket)):
            check(f"{name}: refused, nothing left", done.returncode == 1 and words in said(done)
                  and "(404)" not in said(done) and not target.exists(), said(done))
    with open(chain.folder / "longer", "ab") as sparse:
        sparse.truncate(shutil.disk_usage(chain.folder).free)
    vast = run("backup", "check", chain.folder / "longer", "--socket", chain.socket)
    (chain.folder / "longer").unlink()
    check("no check that would stop intake", "停止受理" in said(vast), said(vast))
    make_backup_key(chain, "stranger")
    for what, done, words in [
            ("another key", restore(chain, made["file"], target, key="stranger"), "safe+"),
            ("no key", restore(chain, made["file"], target, key="cut"), "不是 guzheng keygen"),
            ("another sum", restore(chain, made["file"], target, "--sum", "00" * 32), made["sum"]),
            ("no keepers' file", restore(chain, made["file"], target, "--keys-from", chain.folder),
             "--keys-from"),
            ("a folder in use", restore(chain, made["file"], chain.chain / "bank"), "非空"),
            ("no folder", run("backup", "--socket", chain.socket, "--to", made["file"]),
             "无法写入")]:
        check(f"{what}: refused", done.returncode == 1 and words in said(done)
              and not target.exists(), said(done))


def trial_beside_original(check, chain, made):
    """In production, the socket and the inbox lie outside the folder, so a copy shares them."""
    trial, inbox = chain.folder / "trial", chain.folder / "shared inbox"
    restore(chain, made["file"], trial)
    for name in MASTERS:
        shutil.copy(chain.chain / "bank" / name, trial)
    inbox.mkdir()
    config = trial / "config.yaml"
    share_socket(config, chain.socket)
    configure(config, f"inbox: {inbox}\ninbox_done: done\n")
    drop(chain.batch(part=5, loans=1)[0], inbox)
    before = sorted([*trial.rglob("*"), *inbox.rglob("*")])
    refused = run("bank", "--config", config, timeout=60)
    check("a restored copy does not start beside the original, and touches nothing",
          refused.returncode == 1 and "已有进程在运行" in said(refused)
          and before == sorted([*trial.rglob("*"), *inbox.rglob("*")]), said(refused))


def lose_and_restore(check, chain, made, records):
    """The new bank lies elsewhere, so that the genesis is no longer beside its folder."""
    old, new = chain.chain / "bank", chain.folder / "elsewhere/bank"
    chain.kill("bank")
    done = restore(chain, made["file"], new, "--sum", made["sum"], key="second")
    check("restored by the second key; told what to bring", done.returncode == 0
          and all(str(new / name) in done.stdout for name in MASTERS), said(done))
    secrets = [(old / name).read_bytes().strip() for name in MASTERS]
    check("no master key came along", not any(
        secret in path.read_bytes() for path in new.rglob("*") if path.is_file()
        for secret in secrets))
    for name in MASTERS:
        shutil.copy(old / name, new / name)
    shutil.rmtree(old)
    configure(new / "config.yaml", "backup_folder: ../shelf\nbackup_keep: 2\n")
    chain.socket = new / "bank.sock"
    chain.start_program("bank", "bank", new / "config.yaml")
    check("it waits for a person", until(
        lambda: "--old-is-off" in said(run("status", "--socket", chain.socket))), chain.log("bank"))
    check("and shelves nothing meanwhile", not (new.parent / "shelf").exists())
    check("confirmed", run("restore", "--old-is-off", new, "--by", "工程师").returncode == 0)
    check("what the log has beyond it is taken over", until(lambda: run(
        "import", "--socket", chain.socket, "--by", "工程师", "--unnoted").returncode == 0))
    api = Api(chain)
    check("it records again", until(lambda: api.post(repayment("after"))[0] == 201))
    chain.submit(chain.batch(part=2, loans=1)[0])
    folder = chain.certificates()
    verified = run("verify", "--policy", chain.policy, folder)
    check("every certificate verifies", verified.returncode == 0
          and len(list(folder.rglob("*.gzcert"))) > records, said(verified)[-500:])
    return new


def by_itself(check, chain, office):
    shelf = office.bank.parent / "shelf"

    def state():
        return json.loads((office.bank / "backup-state.json").read_text())

    def shelved():
        return sorted(path.name for path in shelf.glob("*.gzbackup"))
    check("it backs up and checks by itself", until(lambda: state()["tested"]), chain.log("bank"))
    told = run("status", "--socket", chain.socket).stdout
    check("without keepers it asks for a copy of the master keys", "主密钥另有副本" in told, told)
    proved = state()["name"]
    (shelf / "notes.gzbackup").write_text("somebody else's")
    names = [Path(run_for_json("backup", "--config", office.config)["file"]).name for _ in range(3)]
    del names[0]
    check("two are kept, the last that has passed a check, and what is not its own",
          shelved() == [proved, *names, "notes.gzbackup"], shelved())
    shutil.copy(shelf / names[1], chain.folder / "void")
    chain.stop_all()
    for name in COURTS[:2]:
        chain.start(name, LATER)
    chain.start_program("bank", "bank", office.config, LATER)
    check("on a later day again", until(lambda: state()["name"] > names[1]), chain.log("bank"))
    destroyed = order(office, next(iter(records_by_matter(chain).values())))
    check("after a destruction one new backup is left", destroyed.returncode == 0 and until(
        lambda: state()["generation"] == 2) and shelved() == [state()["name"], "notes.gzbackup"],
          (said(destroyed), shelved()))
    check("which passes", run_for_json("backup", "check", "--config", office.config).get("sum")
          == state()["sum"])
    void = run("backup", "check", chain.folder / "void", "--socket", chain.socket)
    check("an earlier one is void", void.returncode == 1 and "backup_void" in said(void),
          said(void))
    next(path for path in (office.bank / "identity").glob("??/*")).unlink()
    run("backup", "--socket", chain.socket)
    lacking = run("backup", "check", "--socket", chain.socket)
    check("never says 「备份可用」: of one that lacks an original", lacking.returncode == 1
          and "原件缺失" in said(lacking) and "备份可用" not in said(lacking), said(lacking))


def courts(check, chain, keys):
    high, basic, new = chain.chain / COURTS[0], chain.chain / COURTS[2], chain.folder / "courts"
    configure(high / "platform.yaml", keys)
    chain.start_program("court", "court", high / "platform.yaml")
    asked = ["--config", high / "platform.yaml"]
    made = until(lambda: run_for_json("court", "backup", "--to", new, *asked).get("file"))
    checked = run_for_json("court", "backup", "check", new, *asked)
    check("the platform's backup passes", checked.get("file") == made, checked)
    foreign = run("backup", "check", made, "--socket", chain.socket)
    check("and is not the bank's", foreign.returncode == 1 and "不是本机构" in said(foreign))
    done = restore(chain, made, new / "platform")
    beside = shutil.copytree(new / "platform", new / "beside") / "platform.yaml"
    share_socket(beside, high / "court.sock")
    refused = run("court", "--config", beside, timeout=60)
    check("its copy does not start beside it", "已有进程在运行" in said(refused), said(refused))
    check("it ends in good order", chain.stop("court") == 0)
    for name in MASTERS:
        shutil.copy(high / f"platform-{name}", new / "platform")
    chain.start_program("court", "court", new / "platform/platform.yaml")
    check("the restored platform runs", until(lambda: chain.log("court").count(" running ") == 2),
          said(done) + chain.log("court"))
    lacking = run("backup", "--config", basic / "config.yaml", "--to", new)
    check("no backup without backup keys", lacking.returncode == 1 and "keygen" in said(lacking))
    configure(basic / "config.yaml", keys)
    made = run_for_json("backup", "--config", basic / "config.yaml", "--to", new)
    chain.kill(COURTS[2]), chain.kill(COURTS[1])
    done = restore(chain, made.get("file"), new / "witness")
    chain.start_program(COURTS[2], "witness", new / "witness/config.yaml")
    batch = chain.batch(part=3, loans=1)[0]
    check("the restored witness makes the quorum",
          count(chain.submit(batch), "accepted") == rows(batch), said(done))


def main():
    check = Checks()
    with Consortium() as chain:
        office = Office(chain, check)
        office.operators()
        public_keys = [make_backup_key(chain, "safe"), make_backup_key(chain, "second")]
        keys = f"backup_keys: {json.dumps(public_keys)}\n"
        configure(office.config, keys)
        (office.bank / "roots/stray.txt").symlink_to(office.bank / MASTERS[0])
        open_api(chain)
        made, records = back_up_under_load(check, chain)
        refusals(check, chain, made)
        trial_beside_original(check, chain, made)
        office.bank = lose_and_restore(check, chain, made, records)
        office.config = office.bank / "config.yaml"
        courts(check, chain, keys)
        by_itself(check, chain, office)
    check.finish()


if __name__ == "__main__":
    main()
