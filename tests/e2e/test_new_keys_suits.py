#!/usr/bin/env python3
"""Keys of bank and platform, their master keys too, are replaced between two filings. The platform
goes on with its database, and takes suits whose evidence was certified under the policy before."""
import json

from support.bank import log_continuation
from support.bank.case_commands import CaseCommands
from support.bank.log_continuation import generate_new_keys
from support.consortium import Checks, Consortium
from support.court.court_services import CourtServices, draft_and_approve_all, file_and_accept_suits
from support.install.new_consortium import must_run_guzheng
from support.waiting import until


def replace_keys(chain, courts):
    bank, shared = chain.chain / "bank", chain.folder / "second"
    configs = [bank / "config.yaml", courts.place / "platform.yaml"]
    for name in ("court", "bank"):
        chain.stop(name)
    size = log_continuation.read_log_heads(bank / "genesis.json", bank / "log")["size"]
    must_run_guzheng("init-chain", "--continues", bank / "log", "--genesis", bank / "genesis.json",
                     "--at", size, *(word for config in configs
                                     for word in generate_new_keys(config)), "--folder", shared)
    for config in configs:
        print(must_run_guzheng("ledger", "adopt", shared, "--config", config, *log_continuation.BY))
        must_run_guzheng("make-master", "--replace", "--config", config, *log_continuation.BY)
    log_continuation.switch_courts_to_new_log(chain, shared)
    courts.start("court")
    chain.start("bank")
    until(lambda: log_continuation.is_fully_cosigned(chain.status()))


def main():
    check = Checks()
    with Consortium() as chain:
        log_continuation.copy_genesis_to_members(chain)
        courts, desk = CourtServices(chain), CaseCommands(chain)
        courts.start("cases")
        courts.start("court")
        desk.set_up()
        references = draft_and_approve_all(desk)[:2]
        told = file_and_accept_suits(desk, courts, references[:1])
        check("a suit under the first keys", "case_number" in told[references[0]], told)
        replace_keys(chain, courts)
        told = file_and_accept_suits(desk, courts, references)
        check("one that was approved before has its number after",
              "case_number" in told.get(references[1], {}), (told, chain.log("court")))
        first = courts.run_as_clerk(told[references[0]]["court"], "show", references[0])
        check("the first can still be read", first[0] == 0, first)
        shown = json.loads(courts.run_as_clerk(told[references[1]]["court"], "show",
                                               references[1])[1])
        results = {e["result"] for e in shown["status"]["evidence"]}
        check("with its evidence found on the chain", results & {"matches", "late"} and
              "invalid" not in results, results)
    check.finish()


if __name__ == "__main__":
    main()
