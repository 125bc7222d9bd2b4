#!/usr/bin/env python3
"""The bank's submission key is stolen and used; the log goes on under new keys, also a court's.
The stolen key signs nothing more, what was certified keeps its time, and it can be done again."""
import json
import shutil
from types import SimpleNamespace

from support.bank import log_continuation
from support.bank.log_continuation import (
    adopt_new_log, export_certificates, generate_new_keys, member_config_path)
from support.cluster import Sender, post
from support.consortium import COURTS, Checks, count, rows, run, verify
from support.destruction import Office
from support.install.new_consortium import BANK, InstalledConsortium, must_run_guzheng
from support.waiting import until


def thief_of(chain):
    """With a copy of the key, at the log's address."""
    folder = chain.folder / "thief"
    folder.mkdir()
    shutil.copy(chain.chain / "bank/submission.pem", folder)
    member = SimpleNamespace(folder=folder, name=BANK,
                             url=f"http://127.0.0.1:{chain.base_port}")
    origin = json.loads((chain.shared / "genesis.json").read_text())["origin"]
    return Sender(SimpleNamespace(all=[SimpleNamespace(member=member)], chain=chain.shared,
                                  suite="gm", origin=origin), 0)


def next_number(thief):
    return next(n for n in range(1, 100) if post(thief.member, thief.submission(n))[0] != 409)


def name_backups(chain):
    shelf = chain.folder / "shelf"
    shelf.mkdir()
    key = must_run_guzheng("keygen", "--purpose", "backup", "--name", "backup", "--out",
                           chain.folder / "b.pem")
    with open(chain.bank / "config.yaml", "a", encoding="utf-8") as config:
        config.write(f"backup_folder: {shelf}\nbackup_keys: {json.dumps([key.strip()])}\n")


def settle(check, chain, what):
    check(what, until(lambda: log_continuation.is_fully_cosigned(chain.status())),
          chain.log("bank"))


def refusals_of_init(check, chain, size, keys):
    bank, shared = chain.chain / "bank", chain.folder / "refused"
    old = ("--continues", bank / "log", "--genesis", bank / "genesis.json", "--folder", shared)
    used = chain.folder / "used.keys"
    genesis = json.loads((bank / "genesis.json").read_text())
    used.write_text(genesis["organisations"][0]["submission"])
    for what, more, words in (
            ("a head before the last", ("--at", size - 1, *keys), "证书失效"),
            ("a size without a quorum", ("--at", size + 1, *keys), "未获得足够的共签"),
            ("no new key of the log", ("--at", size, *keys[2:]), "log 密钥每次接续都须更换"),
            ("a key that is not new", ("--at", size, "--new-keys", used), "已使用过"),
            ("no file of keys", ("--at", size, "--new-keys", bank / "config.yaml"), "new-keys")):
        done = run("init-chain", *old, *more)
        check(f"init-chain refuses {what}", done.returncode == 1 and words in done.stderr and
              not shared.exists(), done.stderr)


def refusals_of_adopt(check, chain, shared):
    config = chain.chain / "bank/config.yaml"
    before = sorted(p.name for p in config.parent.iterdir())
    done = adopt_new_log(shared, member_config_path(chain, "court-high"))
    check("not while its process runs", done.returncode == 1 and "请先停止" in done.stderr, done)
    cut = shutil.copytree(shared, chain.folder / "cut")
    entries = cut / "log/chain/submissions"
    entries.write_bytes(entries.read_bytes()[:-1])
    done = adopt_new_log(cut, config, "--take-over")
    check("not with entries cut short", done.returncode == 1 and "重新取得" in done.stderr, done)
    done = adopt_new_log(shared, config)
    check("the thief's entries need a person's word", done.returncode == 1 and
          "有 1 条以本机构名义" in done.stderr and "--take-over" in done.stderr, done)
    check("nothing has changed", before == sorted(p.name for p in config.parent.iterdir()))


def refusals_of_court(check, chain, shared, keys):
    """Whoever runs init-chain writes what the courts are given."""
    config, early = member_config_path(chain, "court-high"), chain.folder / "early"
    chain.stop("court-high")
    must_run_guzheng("init-chain", "--continues", chain.folder / "early-log", "--genesis",
                     chain.bank / "genesis.json", *keys, "--folder", early)
    done = adopt_new_log(early, config)
    check("a court drops nothing that it has cosigned", done.returncode == 1 and
          "--no-quorum" in done.stderr, done)
    lowered = ("group courts 2", "group courts 1")
    for n, (what, names, (old, new), words) in enumerate((
            ("a lower quorum", ("genesis.json", "policy-history.json"), lowered, "不只更换了密钥"),
            ("one in the history alone", ("policy-history.json",), lowered, "已被改动"),
            ("another role", ("genesis.json",), ('"court"', '"other"'), "不只更换了密钥"))):
        altered = shutil.copytree(shared, chain.folder / f"altered-{n}")
        for name in names:
            (altered / name).write_text(new.join((altered / name).read_text().rsplit(old, 1)))
        done = adopt_new_log(altered, config)
        check(f"nor takes {what}", done.returncode == 1 and words in done.stderr, done)
    done = adopt_new_log(shared, config)
    check("it is told whose keys change", f"{BANK} 的 submission" in done.stdout, done)


def replace_stolen(check, chain):
    bank, shared = chain.chain / "bank", chain.folder / "second"
    chain.stop("bank")
    size = log_continuation.read_log_heads(bank / "genesis.json", bank / "log")["size"]
    keys = (*generate_new_keys(bank / "config.yaml"),
            *generate_new_keys(member_config_path(chain, "court-basic")))
    refusals_of_init(check, chain, size, keys)
    must_run_guzheng("init-chain", "--continues", bank / "log", "--genesis", bank / "genesis.json",
                     "--at", size, *keys, "--folder", shared)
    refusals_of_adopt(check, chain, shared)
    refusals_of_court(check, chain, shared, keys)
    for what in ("the bank adopts it", "and may say so again"):
        done = adopt_new_log(shared, bank / "config.yaml", "--take-over")
        check(what, done.returncode == 0, done.stderr)
    log_continuation.switch_courts_to_new_log(chain, shared)
    chain.start("bank")
    return shared


def replace_masters(check, bank):
    """That all opens under the new ones, certificates and fsck show at the end."""
    before = {key: key.read_bytes() for key in bank.rglob("*master.key")}
    safe, config = bank.with_name("safe"), bank / "kept.yaml"
    safe.mkdir()
    keepers = [must_run_guzheng("keygen", "--purpose", "backup", "--name", name, "--out",
                                safe / name).strip() for name in ("keeper.a", "keeper.b")]
    config.write_text(f"{(bank / 'config.yaml').read_text()}keeper_keys: {json.dumps(keepers)}\n")
    stale = shutil.copytree(bank, bank.with_name("stale"), ignore=shutil.ignore_patterns("*.sock"))
    replace = ("make-master", "--replace", "--keys-to", safe, *log_continuation.BY, "--config")
    must_run_guzheng("keepers", "seal", "--config", config, "--to", safe)
    must_run_guzheng(*replace, config)
    sealed = (safe / "master-keys.sealed").read_bytes()
    done = run(*replace, stale / config.name)
    check("an older copy leaves the keepers' only file alone", "backup_void" in done.stderr and
          (safe / "master-keys.sealed").read_bytes() == sealed, done)
    check("both master keys are new", len(before) == 2 and
          all(key.read_bytes() != old for key, old in before.items()), list(before))


def destroyed_in_a_copy(check, chain, record):
    office, stale = Office(chain, check), chain.bank.with_name("stale") / "config.yaml"
    ours, office.config = office.config, stale
    office.operators()
    office.write(record)
    office.order.write_text(office.order.read_text().replace("ccb.sd", BANK))
    for name in ("op.a", "op.b"):
        office.sign(name)
    destroyed = office.destroy()
    done = run("ledger", "merge", "--config", ours, "--other", stale, *log_continuation.BY)
    check("a loan that only the other copy has destroyed is named", done.returncode == 1 and
          f"! {record}" in done.stdout, (destroyed, done))


def replace_again(check, chain, second):
    """Nothing is stolen and nothing waits, so no size is needed."""
    bank, shared = chain.chain / "bank", chain.folder / "third"
    record = log_continuation.find_all_records(chain.socket)[0]["id"]
    chain.stop("bank")
    must_run_guzheng("init-chain", "--continues", bank / "log", "--genesis", bank / "genesis.json",
                     *generate_new_keys(bank / "config.yaml"), "--folder", shared)
    must_run_guzheng("ledger", "adopt", shared, "--config", bank / "config.yaml",
                     *log_continuation.BY)
    replace_masters(check, bank)
    destroyed_in_a_copy(check, chain, record)
    done = adopt_new_log(second, bank / "config.yaml")
    check("there is no way back to the one before", done.returncode == 1, done)
    log_continuation.switch_courts_to_new_log(chain, shared)
    chain.start("bank")
    settle(check, chain, "with nothing to send all courts cosign under the third keys")
    return shared


def copies_come_back(check, chain):
    """The bank's log is lost, as after a restore, and so is a court's mirror."""
    shutil.rmtree(chain.bank / "log")
    for mirror in list((chain.chain / "court-basic").rglob("chain")):
        if "before" not in mirror.parent.name:
            shutil.rmtree(mirror.parent)
    chain.start_all()
    settle(check, chain, "a continued log comes back from the courts, and a mirror from the log")
    status, report = verify(chain.bank / "policy-history.json",
                            export_certificates(chain.socket, chain.folder / "fetched"))
    check("with valid certificates", status == 0, report)


def times_of(policy, folder):
    return {r["entry"]["id"]: (r["result"], r["times"]["quorum_time"])
            for r in log_continuation.verify_certificates(policy, folder)}


def main():
    check = Checks()
    with InstalledConsortium(bank_options=["--backups", "none"]) as chain:
        chain.create_keys_and_chain()
        chain.join()
        name_backups(chain)
        chain.start_all()
        first, second = (chain.batch(part=n, loans=1)[0] for n in (1, 2))
        chain.submit(first)
        settle(check, chain, "all courts have cosigned the first records")
        shutil.copytree(chain.bank / "log", chain.folder / "early-log")
        old = export_certificates(chain.socket, chain.folder / "old")
        promise = log_continuation.export_receipt(
            chain.socket, log_continuation.find_all_records(chain.socket)[0], chain.folder)
        done = run("make-master", "--replace", "--config", chain.bank / "config.yaml", "--by", "x")
        check("no master key changes under a running bank", "请先停止" in done.stderr, done)
        thief = thief_of(chain)
        number = next_number(thief)
        check("the bank takes records", count(chain.submit(second, wait=False), "accepted") ==
              rows(second))
        check("and stops at the number that the thief has used",
              until(lambda: chain.status()["publishing"] == "stopped"), chain.status())
        told = run("status", "--socket", chain.socket).stdout
        check("status names the stolen key before it speaks of a restore",
              0 <= told.find("先更换密钥") < told.find("guzheng import"), told)
        until(lambda: chain.status()["log"]["published_size"] == rows(first) + 1)

        shared = replace_stolen(check, chain)
        settle(check, chain, "what waited is published, and nobody is asked")
        check("a backup under the new keys is made unasked, and passes",
              until(lambda: run("backup", "check", "--socket", chain.socket).returncode == 0),
              chain.log("bank"))
        refused = [post(thief.member, thief.submission(number + n, salt=1))[0] for n in range(4)]
        check("the stolen key signs nothing more", refused[-2:] == [403, 403] and
              200 not in refused, refused)
        check("old certificates are not refused", verify(shared / "policy-history.json", old)[0]
              in (0, 3))
        shared = replace_again(check, chain, shared)

        before = times_of(chain.policy, old)
        new = export_certificates(chain.socket, chain.folder / "new")
        after = times_of(shared / "policy-history.json", new)
        check("all are valid", [result for result, _ in after.values()] ==
              ["valid"] * (rows(first) + rows(second)), after)
        check("the old ones with their times", before and before.items() <= after.items(), before)
        check("a receipt of the first key is kept",
              log_continuation.verify_against_log(shared, thief.member.url, promise) == "kept")
        done = run("reconcile", "--socket", chain.socket)
        check("bank, log and courts agree", done.returncode == 0, done.stdout + done.stderr)
        chain.stop_all()
        for name in ["bank", *COURTS]:
            done = run("fsck", "--config", member_config_path(chain, name))
            check(f"fsck of {name}", done.returncode == 0, done.stdout + done.stderr)
        copies_come_back(check, chain)
    check.finish()


if __name__ == "__main__":
    main()
