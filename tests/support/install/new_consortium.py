"""Sets up a bank, three courts and their platform with the commands of a real installation. Each
has its own folder, and they exchange only their description files and the shared folder."""
import shutil
import sys
import tempfile
from pathlib import Path

from support.consortium import (COURTS, Consortium, free_ports, run)

BANK = "xcrcb.yt"
NAMES = dict(zip(COURTS, ["court.sd", "court.yt", "court.qt"], strict=True))
SERVED = ["鲁9902=云汀市青棠区人民法院", "鲁9903=云汀市石榴峪区人民法院", "鲁9921=澜屿县人民法院",
          "鲁9922=白鹭县人民法院", "鲁9991=云汀经济技术开发区人民法院", "鲁99=云汀市中级人民法院"]
# The simulated case system's access key, as given in sandbox/README.md.
CASE_KEY = "ajgl-exchange-2026"


def must_run_guzheng(*arguments):
    """Runs the program and returns its stdout. Exits the test if the program fails."""
    done = run(*arguments)
    if done.returncode != 0:
        sys.exit(f"guzheng {' '.join(map(str, arguments))}: {done.stdout}{done.stderr}")
    return done.stdout


class InstalledConsortium(Consortium):
    """A consortium that is set up with the real installation commands. Its ports start at
    base_port: four for the bank, three for the high court, one for each other court and one for the
    case system. `addresses` may be changed before `create_keys_and_chain`."""

    def __init__(self, suite="gm", bank_options=()):
        self.bank_options = bank_options
        self.folder = Path(tempfile.mkdtemp(prefix="guzheng-e2e-"))
        self.suite, self.chain, self.children = suite, self.folder / "machines", {}
        self.shared, self.bank = self.folder / "shared", self.chain / "bank"
        self.platform = self.chain / COURTS[0] / "court"
        self.socket, self.policy = self.bank / "bank.sock", self.shared / "policy"
        self.base_port = free_ports(10)
        self.api_port, self.case_port = self.base_port + 2, self.base_port + 9
        places = ["bank", "pages", "push", "-", COURTS[0], "platform", "desk", *COURTS[1:]]
        self.addresses = {name: f"http://127.0.0.1:{self.base_port + i}"
                          for i, name in enumerate(places)}

    def init_command(self, member):
        """Returns the command line that generates this organisation's keys."""
        at = self.addresses
        common = ["--url", at[member], "--suite", self.suite, "--clock-check", "peers",
                  "--folder", self.chain / member]
        if member == "bank":
            return ["init-bank", "--name", BANK, "--pages", at["pages"], "--push", at["push"],
                    *(f"--{listener}={at[listener]}"
                      for listener in ("calls", "customers") if listener in at),
                    *self.bank_options, *common]
        if member == COURTS[0]:
            (self.folder / "case.key").write_text(CASE_KEY + "\n", encoding="ascii")
            common += ["--platform", at["platform"], "--pages", at["desk"],
                       "--case-system", f"http://127.0.0.1:{self.case_port}",
                       "--case-system-key", self.folder / "case.key",
                       *(f"--court={court}" for court in SERVED)]
        return ["init-court", "--name", NAMES[member], *common]

    def join_command(self, member, shared=None):
        """Returns the command line by which this organisation joins the chain."""
        return ["init-bank" if member == "bank" else "init-court", "--join", shared or self.shared,
                "--folder", self.chain / member]

    def member_description_files(self):
        return [self.bank / f"{BANK}.json",
                *(self.chain / court / f"witness/{NAMES[court]}.json" for court in COURTS)]

    def create_keys_and_chain(self):
        """Generates all keys and the shared folder, and returns the output of init-chain."""
        for name in ["bank", *COURTS]:
            must_run_guzheng(*self.init_command(name))
        return must_run_guzheng("init-chain", "--witnessed", "--folder", self.shared,
                                *self.member_description_files())

    def join(self):
        """Joins all members and returns their output. The bank gets the example mappings, which the
        tests' batch files use."""
        outputs = [must_run_guzheng(*self.join_command(name)) for name in ["bank", *COURTS]]
        shutil.copytree(self.bank / "example-mappings", self.bank / "mappings", dirs_exist_ok=True)
        return outputs

    def start(self, name, environment=None):
        role, folder = {"bank": ("bank", self.bank), "court": ("court", self.platform)}.get(
            name, ("witness", self.chain / name / "witness"))
        self.start_program(name, role, folder / "config.yaml", environment)


def fill_json_template(template, facts):
    """Fills a JSON template with values from `facts`, keeping only the template's fields."""
    if isinstance(template, dict):
        return {name: fill_json_template(value, facts[name]) for name, value in template.items()}
    return [fill_json_template(template[0], row)
            for row in facts] if isinstance(template, list) else facts
