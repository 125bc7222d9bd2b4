#!/usr/bin/env python3
"""Schemathesis (PyPI) over the description of the push API: whatever it makes up from it, the
running bank answers as promised. Skipped (77) where it cannot be installed."""
import os
import re
import subprocess
import sys

from support.callers import SignedPort
from support.consortium import SKIPPED, Checks, Consortium
from support.evidence_client import Api, contract, open_api, repayment, wait_published
from support.schemathesis_tool import EXAMPLES, LEFT_OUT, RUN_S


def passes(chain, port, examples, **environment):
    done = subprocess.run(
        ["schemathesis", "run", f"http://127.0.0.1:{port}/openapi.json", "--seed", "1",
         "--max-examples", str(examples), "--exclude-checks", LEFT_OUT, "--no-color",
         "--suppress-health-check", "all"],
        capture_output=True, text=True, timeout=RUN_S, cwd=chain.folder,
        env={**os.environ, **environment})
    print("\n".join(line[:400] for line in done.stdout.splitlines()), done.stderr[-2000:])
    return done.returncode == 0


def main():
    check = Checks()
    with Consortium() as chain:
        calls = SignedPort(chain)
        calls.configure('calls_gateway_header: ""')
        api = open_api(chain)
        record = api.post(repayment("S1"))[2]
        wait_published(api, record["id"])
        check("every answer keeps to the description",
              passes(chain, chain.api_port, EXAMPLES,
                     SCHEMATHESIS_HOOKS="support.schemathesis_hooks"))
        caller = calls.admit("core.bank")
        check("so does every answer of the signed port",
              passes(chain, calls.port, int(EXAMPLES) // 3,
                     SCHEMATHESIS_HOOKS="support.schemathesis_signing",
                     SIGNING_KEY=str(caller.key_file), SIGNING_BASE=calls.url))
        made, refused = map(int, re.findall(r"\d+", calls.item(caller.name)["facts"][-1]["says"]))
        check("most of those requests reached their handlers", made > 2 * refused, (made, refused))
        check("the bank still takes items", Api(chain).post(contract("S2"))[0] == 201)
        alarms = chain.complaints("bank")
        check("and has nothing to complain of", not alarms, alarms[:3])
        check("it stops when asked", chain.stop_all() == [0, 0, 0, 0])
    check.finish()


if __name__ == "__main__":
    main()
