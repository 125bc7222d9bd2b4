#!/usr/bin/env python3
"""A bank learns from the court's rules what the platform understands. It warns the operator and the
reviewer of an older platform, and stops by itself after the upgrade."""
import json
import urllib.request

from support.bank.case_commands import PASSWORDS, CaseCommands, run_with_stdin
from support.consortium import Checks, Consortium, run
from support.court.court_services import CourtServices
from support.court.rules_gateway import RulesGateway
from support.page_client import PageClient
from support.waiting import is_listening, until

check = Checks()
WARNING = "版本较旧"


def main():
    with Consortium() as chain, RulesGateway(chain.base_port + 5) as gateway:
        courts, desk = CourtServices(chain, 0), CaseCommands(chain)
        desk.branch = "云汀分行"
        platform = f"http://127.0.0.1:{chain.base_port + 5}"
        desk.config.write_text(desk.config.read_text().replace(
            platform, f"http://127.0.0.1:{gateway.port}"))
        courts.start("court")
        until(lambda: is_listening(chain.base_port + 5))
        with urllib.request.urlopen(f"{platform}/v1/policy") as answer:
            rules = json.load(answer)
        check("the platform announces its capabilities",
              "day_fields" in rules.get("capabilities", []))
        oldest = {name: value for name, value in rules.items() if name != "capabilities"}
        gateway.rules = oldest
        desk.set_up()
        desk.ask("yu", "draft", "--all")
        reviewer = PageClient(courts.pages_port)
        reviewer.start_session(user="feng", password=PASSWORDS["feng"])
        waiting = until(lambda: reviewer.call("GET", "reviews")[1]["close"]["rows"])
        reference = waiting[0]["reference"]

        def warnings():
            status, review = reviewer.call("GET", f"reviews/{reference}")
            assert status == 200, review
            return review["page"].get("court_warnings")

        chain.has_alarm("court_outdated")
        check("the operator is warned", "code=court_outdated"
              in run("status", "--socket", chain.socket).stdout, chain.status())
        check("and the reviewer, on the page", WARNING in warnings()[0], warnings())
        shown = run_with_stdin(PASSWORDS["feng"], "case", "show", reference, "--user", "feng",
                               "--socket", chain.socket).stdout
        check("and on the command line", WARNING in shown, shown)

        for what, newer in (
                ("an upgrade", rules),
                ("names of a later version", {**oldest, "capabilities": ["x", 1, "day_fields"]})):
            gateway.rules = newer
            chain.has_no_alarm("court_outdated")
            check(f"no warning after {what}, without a restart",
                  until(lambda: warnings() is None))
            chain.stop("bank")
            gateway.rules = {**rules, "capabilities": []}
            chain.start("bank")
            chain.wait_ready()
            chain.has_alarm("court_outdated")
            reviewer.start_session(user="feng", password=PASSWORDS["feng"])
    check.finish()


if __name__ == "__main__":
    main()
