#!/usr/bin/env python3
"""A newer program migrates the database under a running older one, which goes on and can be started
again, until a still later step drops something."""
import subprocess
from pathlib import Path

from support.consortium import PROGRAM, Checks, Consortium, run
from support.evidence_client import open_api, repayment, wait_published
from support.install.two_releases import ADDING, DROPPING, link_with_extra_migrations


def hold_by_later(chain, steps, record):
    later = link_with_extra_migrations(Path(PROGRAM).parent, chain.folder, steps)
    subprocess.run([later, "hold", "add", "--config", chain.chain / "bank/config.yaml",
                    "--record", record, "--reason", "新版本所记", "--by", "测试"], check=True)


def main():
    check = Checks()
    with Consortium() as chain:
        config, api = chain.chain / "bank/config.yaml", open_api(chain)
        first = api.post(repayment("E1"))[2]["id"]
        hold_by_later(chain, [ADDING], first)
        second = api.post(repayment("E2"))[2]["id"]
        check("the older bank goes on", wait_published(api, second)["state"] == "published")
        check("its rows have the new column",
              chain.databases["bank"].sql("SELECT later FROM record") == [(7,), (7,)])
        check("it reads what the newer one wrote",
              "新版本所记" in run("hold", "list", "--config", config).stdout)
        chain.stop("bank")
        api = open_api(chain)
        check("started anew, it has all", api.post(repayment("E2"))[2]["id"] == second)
        chain.stop("bank")
        check("fsck", run("fsck", "--config", config).returncode == 0)
        hold_by_later(chain, [ADDING, DROPPING], first)
        refused = run("hold", "list", "--config", config)
        check("after the drop it is refused", refused.returncode != 0 and
              ("newer guzheng" in refused.stderr or "更新的 guzheng" in refused.stderr), refused)
    check.finish()


if __name__ == "__main__":
    main()
