#!/usr/bin/env python3
"""The platform comes back from a copy and takes over what others have: filers hear of whatever
happens from then on, and receipts reach the chain again."""
import time
from collections.abc import Callable
from typing import Any

from support.clock import WITH_FAKETIME
from support.consortium import Checks, free_ports, run
from support.court.court_client import CourtPlatform, FilingClient, build_filing
from support.court.court_commands import CourtCommands, SandboxCaseSystem
from support.court.court_restore import (
    CourtPageClient, court_list_warning, restore_older_backup, run_court_import)
from support.waiting import until

check = Checks()


def lost(chain: CourtPlatform, desk: CourtCommands,
         held: dict[str, Any]) -> Callable[[FilingClient], None]:
    """What happens after the copy was made."""
    def happen(filer: FilingClient) -> None:
        desk.act("clerk", "supplement", "R1", "--reason", "identity_unclear")
        held["next"] = filer.get("/v1/filings")[2]["next"]
        held["R1"] = filer.get("/v1/filings/R1")[2]
        filer.post(build_filing("R2", subject=["JJ-R2"]))
        until(lambda: filer.get("/v1/filings/R2/certificate")[0] == 200)
    return happen


def versions(chain: CourtPlatform, desk: CourtCommands, filer: FilingClient,
             held: dict[str, Any]) -> None:
    page = filer.get(f"/v1/filings?after={held['next']}")[2]
    check("a place that is not known any more reads from the beginning",
          [f["reference"] for f in page["filings"]] == ["R1", "R5"], page)
    check("and somebody hears of it", "was told more than the database" in chain.log("court"))
    unchanged = filer.get("/v1/filings/R1")[2]
    check("what nobody has changed keeps its version", unchanged["version"] < held["R1"]["version"])
    desk.act("clerk", "supplement", "R1", "--reason", "authority_unclear")
    changed = filer.get("/v1/filings/R1")[2]
    check("what happens now is newer than all that a filer holds",
          changed["version"] > held["R1"]["version"], changed)
    after = filer.get(f"/v1/filings?after={held['next']}")[2]["filings"]
    check("and stands behind it in the list", [f["reference"] for f in after] == ["R1"], after)


def months_later(chain: CourtPlatform, desk: CourtCommands, awaited: str) -> list[str]:
    """What has become of a suit that nobody has decided, once its last day is over."""
    chain.stop("court")
    chain.start_program("court", "court", chain.place / "platform.yaml", {
        "LD_PRELOAD": WITH_FAKETIME, "FAKETIME": "+60d",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
        "ASAN_OPTIONS": "verify_asan_link_order=0"})  # libfaketime comes before it
    until(lambda: desk.act("clerk", "list") != 4)
    time.sleep(3)  # some rounds of the case system's job
    return until(lambda: [e["code"] for e in desk.act("clerk", "show", "R5")["status"]["docket"]],
                 lambda codes: awaited in codes)


def chain_again(chain: CourtPlatform, desk: CourtCommands, filer: FilingClient) -> None:
    warning = until(lambda: court_list_warning(chain, desk))
    check("the list says that receipts do not reach the chain, and what helps",
          "回执已暂停上链" in warning and "guzheng import" in warning, warning)
    filer.post(build_filing("R3", subject=["JJ-R3"]))
    status, seen = run_court_import(chain)
    check("without a name nothing is changed", status == 1 and not seen["done"]
          and seen["submissions"] > 0 and "回执已暂停上链" in court_list_warning(chain, desk), seen)
    said = run("import", "--socket", chain.place / "court.sock")
    check("it says so to people, and nothing else", "未作改动" in said.stdout and not said.stderr,
          said)
    status, done = run_court_import(chain, "--by", "lin")
    check("it is taken over", status == 0 and done["done"] and done["lost"] > 0, done)
    check("receipts reach the chain again",
          until(lambda: filer.get("/v1/filings/R3/certificate")[0] == 200))
    warning = court_list_warning(chain, desk)
    check("what is on the chain alone is told as a number, and since when",
          f"：{done['lost']} 条" in warning and "回执已暂停上链" not in warning, warning)
    check("a platform that publishes has nothing to take over", run_court_import(chain)[0] == 4)


def button(chain: CourtPlatform, port: int) -> None:
    """The same on the pages, for the staff of the court that keeps the platform."""
    restore_older_backup(chain, lambda filer: until(
        lambda: filer.post(build_filing("R4", subject=["JJ-R4"])) and
        filer.get("/v1/filings/R4/certificate")[0] == 200))
    clerk, head = CourtPageClient(port, "clerk"), CourtPageClient(port, "head")
    state = until(lambda: (s := clerk.ask("GET", "chain")[1])["wants_import"] and s)
    check("the pages say it to everybody", state and state["stopped"] and not state["may_import"])
    check("a clerk of another court does not decide it",
          clerk.ask("POST", "import", {"confirmed": True})[0] == 403)
    seen = head.ask("POST", "import", {})[1]
    check("the first press shows what is there", seen["submissions"] > 0 and not seen["done"], seen)
    done = head.ask("POST", "import", {"confirmed": True})
    check("the second takes it over", done[0] == 200 and done[1]["done"], done)
    check("and publishing goes on",
          until(lambda: not head.ask("GET", "chain")[1]["stopped"]) is True)
    check("once", head.ask("POST", "import", {"confirmed": True})[0] == 409)


def main() -> None:
    with CourtPlatform() as chain:
        SandboxCaseSystem(chain, 2)
        port = free_ports(1)
        with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"pages_port: {port}\n")
        chain.start_all()
        filer, desk, held = chain.start_platform(), CourtCommands(chain), {}
        desk.run("account", "add", "--config", chain.place / "platform.yaml", "--name", "head",
                 "--person", "head", "--branch", "鲁", "--role", "clerk", "--by", "test")
        check("nothing is said while all is well", not court_list_warning(chain, desk))
        filer.post(build_filing("R1"), build_filing("R5", subject=["JJ-R5"]))
        filer = restore_older_backup(chain, lost(chain, desk, held))
        versions(chain, desk, filer, held)
        check("nothing is registered first while nobody knows what was decided",
              months_later(chain, desk, "received") == ["received"])
        chain.stop("court")
        chain_again(chain, desk, chain.start_platform())
        button(chain, port)
        codes = months_later(chain, desk, "approved")
        check("and again once it is known", "approved" in codes, codes)
        chain.kill("cases")
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
