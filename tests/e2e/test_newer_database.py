#!/usr/bin/python3
"""A bank and a platform refuse a database that a later version has served, with or without a new
step. They take it back from one that has failed to start."""
import socket
import subprocess
from pathlib import Path
from unittest.mock import patch

from support import consortium
from support.consortium import PROGRAM, Checks, Consortium, run
from support.evidence_client import open_api, repayment, wait_published
from support.install.two_releases import link_later_program
from support.waiting import is_listening, until

check = Checks()


def check_refused(what, *command):
    done = run(*command)
    said = done.stdout + done.stderr
    check(what, done.returncode != 0 and "a newer guzheng" in said and "备份" in said, done)


def check_new_step(chain):
    config = chain.chain / "bank/config.yaml"
    later = link_later_program(Path(PROGRAM).parent, chain.folder, "step")
    first = open_api(chain).post(repayment("E1"))[2]["id"]
    chain.stop("bank")
    with socket.create_server(("127.0.0.1", chain.api_port)):
        failed = subprocess.run([later, "bank", "--config", config], capture_output=True,
                                check=False)
    check("the later bank has run its step, and then failed", failed.returncode == 1
          and chain.databases["bank"].sql("SELECT later FROM record") == [(7,)], failed)
    api = open_api(chain)
    check("this one takes the database back, with all that it had",
          api.post(repayment("E1"))[2]["id"] == first
          and wait_published(api, api.post(repayment("E2"))[2]["id"])["state"] == "published")
    chain.stop("bank")
    with patch.object(consortium, "PROGRAM", later):
        open_api(chain)
    chain.stop("bank")
    for command in ["bank"], ["hold", "list"], ["fsck"]:
        check_refused(f"once the later one has served, {command[0]} refuses", *command,
                      "--config", config)


def check_new_format(chain):
    bank, platform = chain.chain / "bank/config.yaml", chain.chain / "court-high/platform.yaml"
    later = link_later_program(Path(PROGRAM).parent, chain.folder, "format")
    first = open_api(chain).post(repayment("E1"))[2]["id"]
    with patch.object(consortium, "PROGRAM", later):
        chain.start_program("court", "court", platform)
    until(lambda: is_listening(chain.base_port + 5))
    chain.stop_all()
    check_refused("a platform refuses a higher format alone", "court", "--config", platform)
    check("the bank is not affected", run("hold", "list", "--config", bank).returncode == 0)
    subprocess.run([later, "hold", "add", "--config", bank, "--record", first, "--reason",
                    "新版本所记", "--by", "测试"], check=True)
    check_refused("until a later command stores something there", "bank", "--config", bank)


def main():
    for play in check_new_step, check_new_format:
        with Consortium() as chain:
            play(chain)
    check.finish()


if __name__ == "__main__":
    main()
