"""A stage with the whole demonstration consortium: staff, loans, pages and the courts' platform."""
import json
import os
import secrets
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

from local_chain import move_demo
from stage import ENDS_WITH_US, KEYS, LOGS, START_S, Stage, StepError, wait_until

HOME = Path("consortium")
DEMO = Path(__file__).resolve().parents[1] / "demo"
WITNESSES = ["court-high", "court-intermediate", "court-basic"]


class DemoStage(Stage):
    def __init__(self, program: str, is_chain: bool) -> None:
        super().__init__(program, has_journal=False, is_chain=is_chain)
        names = ["bank", *WITNESSES, "push", "court", "pages"]  # as init-demo numbers them
        self.folders = {name: HOME / name for name in ["bank", *WITNESSES]}
        self.place_members(WITNESSES, names, HOME / "chain")
        self.password = secrets.token_urlsafe(16)
        self.clock: dict[str, str] = {}

    def environment(self) -> dict[str, str]:
        return super().environment() | self.clock

    def config(self, name: str) -> Path:
        return HOME / "court-high/platform.yaml" if name == "court" else super().config(name)

    def policy(self) -> Path:
        return HOME / "policy"

    def genesis(self) -> Path:
        return HOME / "genesis.json"

    def create(self) -> None:
        for folder in (KEYS, LOGS):
            folder.mkdir()
        self.must("init-demo", "--suite", "gm", "--folder", HOME, "--base-port", self.ports["bank"])
        if self.is_chain:
            move_demo(self.must, HOME, self.chain_ports)
        self.configure({"pages_port": self.ports["pages"]})

    def connect_platform(self) -> None:
        self.configure({"court_url": self.url("court"), "court_base": "https://court.example",
                        "court_key": "http.pem"} | {
            f"court_{use}_keys": [(HOME / f"court-high/{use}.vkey").read_text("utf-8").strip()]
            for use in ("http", "receipt")})

    def generate(self, script: str, loans: int, folder: Path) -> None:
        done = subprocess.run(
            [*ENDS_WITH_US, sys.executable, "-BEsXutf8", DEMO / script, "--loans", str(loans),
             "--now", str(int(time.time())), "--mappings", HOME / "bank/mappings", folder],
            capture_output=True, encoding="utf-8", check=False)
        if done.returncode != 0:
            raise StepError(f"无法生成虚构的贷款：{done.stderr.strip()}")

    def open_with_overdue_loans(self, loans: int) -> list[str]:
        """Returns their contract numbers."""
        facts = HOME / "overdue/suit-facts.json"
        self.generate("make_overdue.py", loans, facts.parent)
        self.configure({"suits": str(facts.resolve())})
        self.start_chain()
        for day in sorted(filter(Path.is_dir, facts.parent.iterdir())):
            self.must("submit", "--wait", day)
        return [loan["contract_no"] for loan in json.loads(facts.read_bytes())["matters"]]

    def start_chain(self) -> None:
        self.start([*self.members, "bank"])
        if not wait_until(lambda: bool((self.status() or {}).get("clock_is_trusted")), START_S):
            raise StepError(f"银行未能就绪：原因见 {LOGS}/bank.log")

    def stop_all(self) -> None:
        for name in reversed(list(self.children)):
            self.end(name, signal.SIGTERM)

    def restart_later(self, days: int) -> None:
        """All processes and commands then run this many days ahead of the machine's clock."""
        library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)
        if library is None:
            raise StepError("缺少 libfaketime：请安装同名的 Debian 软件包")
        self.stop_all()
        self.clock = {"LD_PRELOAD": f"{os.environ.get('LD_PRELOAD', '')} {library}",
                      "FAKETIME": f"+{days}d",
                      "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"}
        self.start_chain()

    def add_staff(self, name: str, role: str) -> None:
        self.must("account", "add", "--config", self.config("bank"), "--name", name, "--role", role,
                  "--person", name, "--branch", "云汀分行", "--by", "drill", typed=self.password)

    def act(self, user: str, *words: object) -> Any:
        return json.loads(self.must(*words, "--user", user, "--json", typed=self.password))
