"""A bank whose only loan data is what its RPA robots collect from the legacy systems."""
import json
import subprocess
import sys
from pathlib import Path

from support.consortium import PROGRAM, SKIPPED, run

import suit_facts

PASSWORDS = {"yu": "officer's long password", "feng": "reviewer's long password"}
SYSTEMS = {"loan-ledger": "信贷台账", "image-archive": "影像平台", "customer": "客户系统"}


def run_with_stdin(text, *arguments):
    return subprocess.run([PROGRAM, *map(str, arguments)], input=text + "\n", text=True,
                          capture_output=True, timeout=300, check=False)


class BankWithRobots:
    """A bank whose litigation settings contain no staff input about individual loans."""

    def __init__(self, chain, systems, pages_port=0):
        self.chain, self.world = chain, systems
        settings = chain.folder / "suits.json"
        settings.write_text(json.dumps({"branches": suit_facts.branches(),
                                        "texts": suit_facts.texts()}, ensure_ascii=False), "utf-8")
        config = chain.chain / "bank/config.yaml"
        with open(config, "a", encoding="utf-8") as out:
            out.write(f"suits: {settings}\npages_port: {pages_port}\n")
        for name, role in (("yu", "officer"), ("feng", "reviewer")):
            made = run_with_stdin(PASSWORDS[name], "account", "add", "--config", config,
                                  "--name", name, "--person", name, "--branch", "云汀分行",
                                  "--role", role, "--by", "test")
            assert made.returncode == 0, made.stderr

    def ask(self, group, user, *arguments):
        answer = run_with_stdin(PASSWORDS[user], group, *arguments, "--user", user, "--socket",
                                self.chain.socket)
        return answer.returncode, answer.stdout, answer.stderr

    def run_case_command(self, user, *arguments):
        status, out, errors = self.ask("case", user, *arguments, "--json")
        return status, json.loads(out or "null") or errors

    def draft_suits(self, *arguments):
        """Drafts suits, and returns {contract number: result}."""
        _, out, errors = self.ask("case", "yu", "draft", *arguments, "--json")
        drafts, decoder = {}, json.JSONDecoder()
        while out.strip():  # one JSON object for each contract number
            answer, end = decoder.raw_decode(out.lstrip())
            out = out.lstrip()[end:]
            drafts |= {d["contract_no"]: d for d in answer["drafts"]}
        assert drafts, errors
        return drafts

    def register_robot_accounts(self, files):
        """Registers the robots' accounts from `files`, which is {flow: account file}."""
        for flow, file in files.items():
            made = run("robot", "account", SYSTEMS[flow], flow, "--by", "test", "--account", file,
                       "--socket", self.chain.socket)
            assert made.returncode == 0, made.stderr

    def start_robot(self):
        config = self.chain.folder / "robot.yaml"
        config.write_text(f"name: r1\nsocket: {self.chain.socket}\n"
                          f"folder: {self.chain.folder / 'robot'}\n", "utf-8")
        self.chain.start_program("robot", "robot", config)

    def collected_records(self, contract_no):
        found = run("find", "--socket", self.chain.socket, "--contract", contract_no,
                    "--json").stdout
        return [r for r in map(json.loads, found.splitlines()) if r["kind"] == "case.collection"]

    def are_robot_records_published(self, contract_no):
        """Whether the contract has records, and all of them are published."""
        found = self.collected_records(contract_no)
        return bool(found) and all(r["state"] == "published" for r in found)


def expected_conflict_outcomes(systems):
    """Returns the conflicts that the test data plants between the legacy systems, and {contract
    number: the strictest expected screening outcome} for the loans that have any."""
    planted = json.loads((systems.folder / "state/planted.json").read_text("utf-8"))
    weight = ["continue", "ask", "stop"]
    out = {}
    for p in planted:
        out[p["contract_no"]] = max(out.get(p["contract_no"], "continue"), p["expect"],
                                    key=weight.index)
    return planted, out


def conflict_severity(draft):
    """Returns how screening rated the conflicts between systems: "stop", "ask" or "continue"."""
    found = [f for f in draft["findings"] if f["code"].startswith("conflict")]
    if any(f["level"] == "停止" for f in found):
        return "stop"
    return "ask" if found else "continue"


def check_planted_conflicts(systems, check, drafts):
    planted, wanted = expected_conflict_outcomes(systems)
    wrong = {n: (conflict_severity(d), wanted.get(n, "continue"),
                 [f["words"] for f in d["findings"]])
             for n, d in drafts.items() if conflict_severity(d) != wanted.get(n, "continue")}
    check(f"{len(planted)} conflicts come out as planted, and no other loan is stopped",
          not wrong, wrong)
    words = json.dumps(list(drafts.values()), ensure_ascii=False)
    secret = [p for p in planted if p["field"] in ("phone", "id_no") and p["here"] in words]
    check("what differs is masked", not secret, secret)


def skip_unless_file_exists(path, description):
    if not Path(path).exists():
        print(f"skipped: there is no {description}")
        sys.exit(SKIPPED)


def skip_without_ocr_engine():
    """Skips the test if the OCR engine is missing. The bank needs OCR to read a firm's type from
    its scanned business licence."""
    skip_unless_file_exists(Path(PROGRAM).parent / "recognition/libonnxruntime.so",
                            "engine for image recognition")
