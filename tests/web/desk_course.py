"""For course.test.js: the sandbox's case system behind the platform. Its cases take no step but
their registration by themselves."""
import json
import subprocess
import sys

from support.consortium import ROOT
from support.loans.generated_loans import write_loan_portfolio

from desk_sentences import plain_loan


def prepare(world):
    port, data = world.chain.base_port + 6, world.chain.folder / "portfolio"
    write_loan_portfolio(data, 2, "--originals", "first")
    (data / "behaviour.json").write_text(json.dumps({"settings": {"court_step_s": 0}}), "utf-8")
    key = world.platform.with_name("case.key")
    key.write_text("ajgl-exchange-2026\n", "ascii")
    key.chmod(0o600)
    world.environment["CASES"] = f"http://127.0.0.1:{port}"
    world.configure(world.platform, f"case_system_url: {world.environment['CASES']}",
                    f"case_system: {ROOT}/data/court/case-system-2020.json",
                    "case_system_key: case.key")
    with open(world.chain.folder / "cases.log", "ab") as log:
        world.chain.children["cases"] = subprocess.Popen(
            [sys.executable, ROOT / "sandbox/run.py", "--port", str(port), "--data", data,
             "--layout", "2", "--behaviour", data / "behaviour.json"], stdout=log, stderr=log)
    (world.folder / "base-port").write_text(str(world.chain.base_port), "ascii")
    (world.folder / "loan.json").write_text(json.dumps(plain_loan().items), "utf-8")
