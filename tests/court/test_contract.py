#!/usr/bin/env python3
"""The description of the courts' interface and the program: it is handed out; then
Schemathesis (PyPI, skipped where it cannot be installed), each request signed: whatever it makes
up, the platform answers as promised."""
import os
import subprocess

from support import schemas
from support.consortium import Checks
from support.court.court_client import BASE, PDF, CourtPlatform, build_filing
from support.schemathesis_tool import EXAMPLES, LEFT_OUT, RUN_S

DOCUMENT = schemas.api("filing").document


check = Checks()
# A wrong line is answered with its defects, beside the results of the others: status 200.
NOT_WHOLE = "negative_data_rejection"


def about(filer):
    check("the description is handed out", filer.send("GET", "/openapi.json")[2]
          == DOCUMENT)
    page = filer.send("GET", "/docs")[2].decode()
    check("the page has every operation", all(f'id="{o["operationId"]}"' in page for methods in
                                              DOCUMENT["paths"].values()
                                              for o in methods.values()))
    example = DOCUMENT["components"]["examples"]["Batch"]["value"].encode()
    answer = filer.ask("POST", "/v1/check", example, "application/x-ndjson")
    check("the description's example is read", answer[0] == 200 and len(answer[2]["results"]) == 2)


def made_up(chain):
    key = chain.folder / "ccb.sd.pem"
    done = subprocess.run(
        ["schemathesis", "run", f"http://127.0.0.1:{chain.court_port}/openapi.json", "--seed", "1",
         "--max-examples", EXAMPLES, "--exclude-checks", f"{LEFT_OUT},{NOT_WHOLE}",
         "--no-color", "--suppress-health-check", "all"],
        capture_output=True, text=True, timeout=RUN_S, cwd=chain.folder, check=False,
        env={**os.environ, "SCHEMATHESIS_HOOKS": "support.schemathesis_signing",
             "SIGNING_KEY": str(key), "SIGNING_BASE": BASE})
    print("\n".join(line[:400] for line in done.stdout.splitlines()[-80:]), done.stderr[-2000:])
    check("every answer keeps to the description", done.returncode == 0, done.returncode)


def main():
    with CourtPlatform() as chain:
        chain.start_all()
        filer = chain.start_platform()
        about(filer)
        made_up(chain)
        filer = chain.filing_client()
        filer.put(PDF)
        check("the platform still takes suits",
              filer.post(build_filing("Z9"))[0]["result"] == "received")
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
