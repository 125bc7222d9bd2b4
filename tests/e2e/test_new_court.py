#!/usr/bin/env python3
"""A witnessed log with one witness admits a court with a platform, and then lets its first witness
go, by the steps that change keys. Every member must agree, and every record stays proved."""
import json
import shutil

from support.bank import log_continuation
from support.bank.log_continuation import (
    adopt_new_log, export_certificates, generate_new_keys, member_config_path)
from support.consortium import COURTS, Checks, run
from support.install.new_consortium import BANK, NAMES, InstalledConsortium, must_run_guzheng
from support.waiting import until

NEWCOMER, OUTSIDER, FIRST = COURTS
check = Checks()


def description_of(chain, court):
    return chain.chain / court / f"witness/{NAMES[court]}.json"


def refused(what, done, words):
    check(f"refused: {what}", done.returncode == 1 and words in done.stderr, done)


def check_cosigned_by(chain, part, courts):
    chain.submit(chain.batch(part=part, loans=1)[0])
    status = until(chain.status, log_continuation.is_fully_cosigned)
    check(f"cosigned by {courts}", len(status["log"]["witnesses"]) == len(courts), status)


def continue_log(chain, folder, *options):
    return run("init-chain", "--continues", chain.bank / "log", "--genesis",
               chain.bank / "genesis.json", *generate_new_keys(chain.bank / "config.yaml"),
               *options, "--folder", chain.folder / folder)


def proven_times(chain, policy, name):
    folder = export_certificates(chain.socket, chain.folder / name)
    return {report["entry"]["id"]: (report["result"], report["times"]["quorum_time"])
            for report in log_continuation.verify_certificates(policy, folder)}


def admit(chain):
    shared, name = chain.folder / "second", NAMES[NEWCOMER]
    chain.stop_all()
    for what, options, words in (
            ("a member", ("--admit", description_of(chain, FIRST)), "已是成员"),
            ("a bank", ("--admit", chain.bank / f"{BANK}.json"), "不是 guzheng init-court"),
            ("a stranger's leaving", ("--without", name), "不在共签方之中"),
            ("no witness at all", ("--without", NAMES[FIRST]), "最后一家")):
        refused(what, continue_log(chain, "second", *options), words)
    made = continue_log(chain, "second", "--admit", description_of(chain, NEWCOMER))
    check("a court is admitted", f"加入  {name}" in made.stdout and "2 家中 2 家" in made.stdout,
          made)
    key = json.loads(description_of(chain, NEWCOMER).read_text())["witness"]
    lowered = shutil.copytree(shared, chain.folder / "lowered")
    for file in lowered / "genesis.json", lowered / "policy-history.json":
        file.write_text(file.read_text().replace("group courts 2", "group courts 1"))
    for config in chain.bank / "config.yaml", member_config_path(chain, FIRST):
        refused("a newcomer whom the operator has not named", adopt_new_log(shared, config), key)
        refused("a lower quorum with it", adopt_new_log(lowered, config, "--admit", name), "门限")
        done = adopt_new_log(shared, config, "--admit", name)
        check("a member agrees", done.returncode == 0, done)
    refused("a court that was not admitted", run(*chain.join_command(OUTSIDER, shared)), "--admit")
    refused("a platform without the bank's key", run(*chain.join_command(NEWCOMER, shared)),
            "--filer")
    filer = json.loads((chain.bank / f"{BANK}.json").read_text())["http"]
    joined = must_run_guzheng(*chain.join_command(NEWCOMER, shared), "--filer", filer)
    digest = next(line for line in done.stdout.splitlines() if "H(policy-history.json)" in line)
    check("the newcomer can compare the history with the members", digest in joined, joined)
    with open(chain.bank / "config.yaml", "a", encoding="utf-8") as config:
        config.write((chain.platform / "for-bank.yaml").read_text())
    for member in FIRST, NEWCOMER, "court", "bank":
        chain.start(member)
    chain.wait_ready()
    until(lambda: "running origin=" in chain.log("court"))


def let_go(chain):
    shared, leaving = chain.folder / "third", ("--without", NAMES[FIRST])
    chain.stop_all()
    made = continue_log(chain, "third", *leaving)
    check("the first witness leaves", "1 家中 1 家" in made.stdout, made)
    for config in (chain.bank / "config.yaml", member_config_path(chain, NEWCOMER),
                   chain.platform / "config.yaml"):
        refused("a leaver whom the operator has not named", adopt_new_log(shared, config), "退出")
        done = adopt_new_log(shared, config, *leaving)
        check("a member agrees", done.returncode == 0, done)
    for member in NEWCOMER, "bank":
        chain.start(member)
    chain.wait_ready()


def main():
    with InstalledConsortium("intl") as chain:
        for name in "bank", *COURTS:
            must_run_guzheng(*chain.init_command(name))
        must_run_guzheng("init-chain", "--witnessed", "--folder", chain.shared,
                         chain.bank / f"{BANK}.json", description_of(chain, FIRST))
        for name in FIRST, "bank":
            must_run_guzheng(*chain.join_command(name))
        shutil.copytree(chain.bank / "example-mappings", chain.bank / "mappings",
                        dirs_exist_ok=True)
        chain.start(FIRST)
        chain.start("bank")
        chain.wait_ready()
        check_cosigned_by(chain, 1, [FIRST])
        before = proven_times(chain, chain.policy, "before")
        admit(chain)
        check_cosigned_by(chain, 2, [FIRST, NEWCOMER])
        let_go(chain)
        check_cosigned_by(chain, 3, [NEWCOMER])
        after = proven_times(chain, chain.chain / NEWCOMER / "witness/policy", "after")
        check("all records are proved by what the newcomer publishes, the first with their times",
              before and before.items() < after.items()
              and {result for result, _ in after.values()} == {"valid"}, (before, after))
        chain.stop_all()
        refused("a retired key", continue_log(chain, "fourth", "--admit",
                                              description_of(chain, FIRST)), "已使用过")
    check.finish()


if __name__ == "__main__":
    main()
