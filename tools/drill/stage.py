"""The consortium on which a drill is played: an invented bank and three courts, made by the
commands of a real installation, on loopback. All paths are relative to the drill's folder, which is
the working directory: so the socket's name is short wherever that lies."""
import contextlib
import json
import os
import random
import shlex
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from local_chain import ENGINE_PORTS, create_nodes
from scenario import BANK_NODE, COURTS, PROCESSES

BANK_NAME = "bank.drill"
BANK_MACHINE = Path("bank-machine")
BACKUPS, JOURNAL, KEYS, LOGS = Path("backups"), Path("journal"), Path("keys"), Path("logs")
# Below the ports that the kernel gives to callers, so that none is taken while its process is down.
PORTS = range(10000, 18000)
COMMAND_S = 900
START_S = 120
STOP_S = 30
LOOK_S = 0.1
# The kernel ends such a child with us, also where we are killed.
ENDS_WITH_US = ["setpriv", "--pdeathsig", "KILL"]


class StepError(Exception):
    """A step cannot be done, so the drill ends here."""


def wait_until(holds: Callable[[], bool], seconds: float) -> bool:
    end = time.monotonic() + seconds
    while not holds():
        if time.monotonic() > end:
            return False
        time.sleep(LOOK_S)
    return True


def free_ports(count: int) -> list[int]:
    """They are consecutive."""
    for first in random.sample(PORTS[:-count], len(PORTS) - count):
        ports = list(range(first, first + count))
        with contextlib.suppress(OSError):
            for port in ports:
                with socket.socket() as trial:
                    trial.bind(("127.0.0.1", port))
            return ports
    raise StepError(f"端口 {PORTS.start} 至 {PORTS.stop} 中没有 {count} 个空闲端口")


class Stage:
    def __init__(self, program: str, has_journal: bool, is_chain: bool) -> None:
        self.program, self.has_journal, self.is_chain = program, has_journal, is_chain
        self.folders = {"bank": BANK_MACHINE / "bank"} | {c: Path(c, "witness") for c in COURTS}
        self.place_members(list(COURTS), [*PROCESSES, "push"], Path())
        self.engines: dict[str, subprocess.Popen[bytes]] = {}
        self.children: dict[str, subprocess.Popen[bytes]] = {}

    def place_members(self, courts: list[str], listeners: list[str], chain: Path) -> None:
        """The members are those who cosign. On the chain, each is a node with its engine."""
        ports = free_ports(len(listeners) + 1 + ENGINE_PORTS)
        self.ports = dict(zip([*listeners, BANK_NODE], ports, strict=False))
        self.members = [BANK_NODE, *courts] if self.is_chain else courts
        self.nodes = {name: chain / name for name in self.members if self.is_chain}
        self.chain_ports = [self.ports[name] for name in self.nodes] + ports[-ENGINE_PORTS:]
        self.folders |= self.nodes

    def environment(self) -> dict[str, str]:
        """No command finds the real bank by default, and nothing goes through a proxy."""
        kept = {name: value for name, value in os.environ.items()
                if not name.lower().endswith("_proxy") and name != "NOTIFY_SOCKET"}
        return kept | {"GUZHENG_SOCKET": str(self.folders["bank"] / "bank.sock")}

    def ask(self, *words: object, typed: str = "") -> subprocess.CompletedProcess[str]:
        try:
            return subprocess.run(
                [*ENDS_WITH_US, self.program, *map(str, words)], input=typed and f"{typed}\n",
                capture_output=True, encoding="utf-8", errors="replace", timeout=COMMAND_S,
                env=self.environment(), check=False, start_new_session=True)
        except subprocess.TimeoutExpired as error:
            raise StepError(f"guzheng {words[0]} 超过 {COMMAND_S} 秒仍未结束") from error

    def must(self, *words: object, typed: str = "") -> str:
        """Its standard output. commands.log has what each such command said."""
        done = self.ask(*words, typed=typed)
        line = shlex.join(["guzheng", *map(str, words)])
        with open(LOGS / "commands.log", "a", encoding="utf-8") as log:
            log.write(f"$ {line}\n{done.stdout}{done.stderr}")
        if done.returncode != 0:
            raise StepError(f"{line} 的退出码是 {done.returncode}："
                            f"{(done.stderr or done.stdout).strip()}")
        return done.stdout

    def status(self) -> Any:
        """None where the bank does not answer."""
        done = self.ask("status", "--json")
        return json.loads(done.stdout) if done.returncode == 0 else None

    def config(self, name: str) -> Path:
        return self.folders[name] / ("node.yaml" if name in self.nodes else "config.yaml")

    def url(self, name: str) -> str:
        return f"http://127.0.0.1:{self.ports[name]}"

    def policy(self) -> Path:
        """A verifier takes it from a court, never from the bank."""
        history = self.folders[COURTS[0]] / "policy-history.json"
        return history if history.exists() else Path("shared/policy")

    def genesis(self) -> Path:
        return self.folders[COURTS[0]] / "genesis.json"

    def create(self) -> None:
        for folder in (BANK_MACHINE, BACKUPS, JOURNAL, KEYS, LOGS):
            folder.mkdir(exist_ok=True)
        if self.is_chain:
            self.create_chain()
        else:
            self.create_witnessed_log()
        self.make_archive_keys()
        if self.has_journal:
            self.configure({"journal_folder": str(JOURNAL.resolve())})

    def create_chain(self) -> None:
        organisations = {BANK_NODE: BANK_NAME} | {court: court for court in COURTS}
        create_nodes(self.must, Path(), "gm", organisations, self.chain_ports)
        self.must("init-bank", "--node", BANK_NODE, "--port", self.ports["bank"], "--push",
                  self.url("push"), "--clock-check", "peers", "--backups", "none",
                  "--folder", self.folders["bank"])

    def create_witnessed_log(self) -> None:
        bank = self.folders["bank"]
        self.must("init-bank", "--name", BANK_NAME, "--url", self.url("bank"), "--push",
                  self.url("push"), "--clock-check", "peers", "--backups", "none", "--folder", bank)
        for court in COURTS:
            self.must("init-court", "--name", court, "--url", self.url(court), "--clock-check",
                      "peers", "--folder", court)
        self.must("init-chain", "--witnessed", "--folder", "shared", bank / f"{BANK_NAME}.json",
                  *(self.folders[court] / f"{court}.json" for court in COURTS))
        self.must("init-bank", "--join", "shared", "--folder", bank)
        for court in COURTS:
            self.must("init-court", "--join", "shared", "--folder", court)

    def make_archive_keys(self) -> None:
        safe, *keepers = (self.must("keygen", "--purpose", "backup", "--name", name, "--out",
                                    KEYS / f"{name}.pem").strip()
                          for name in ("backup", "keeper-1", "keeper-2"))
        self.configure({"backup_keys": [safe], "keeper_keys": keepers})

    def configure(self, rows: dict[str, Any]) -> None:
        with open(self.config("bank"), "a", encoding="utf-8") as config:
            config.writelines(f"{name}: {json.dumps(value, ensure_ascii=False)}\n"
                              for name, value in rows.items())

    def start(self, names: list[str]) -> None:
        """Returns when each answers. One that hangs goes on."""
        for name in names:
            if name in self.children and self.children[name].poll() is None:
                self.send(name, signal.SIGCONT)
                continue
            role = name if name not in self.members else "node" if self.is_chain else "witness"
            self.children[name] = self.spawn(name, role, "--config", self.config(name))
        for name in names:
            self.wait_answering(name)
            if name in self.nodes and name not in self.engines:
                self.engines[name] = self.spawn(
                    f"{name}-engine", "engine", "start", "--home", self.nodes[name] / "engine",
                    "--proxy_app", f"unix://{self.nodes[name]}/engine.sock")

    def spawn(self, log_name: str, *words: str | Path) -> subprocess.Popen[bytes]:
        with open(LOGS / f"{log_name}.log", "ab") as log:
            return subprocess.Popen(
                [*ENDS_WITH_US, self.program, *words], stdin=subprocess.DEVNULL, stdout=log,
                stderr=log, env=self.environment(), start_new_session=True)

    def wait_answering(self, name: str) -> None:
        child = self.children[name]
        asked = ("alarm", "list", "--json", "--config", self.config(name))
        if not wait_until(lambda: child.poll() is not None or self.ask(*asked).returncode == 0,
                          START_S) or child.poll() is not None:
            raise StepError(f"{name} 启动失败：原因见 {LOGS / name}.log")

    def send(self, name: str, number: signal.Signals) -> None:
        if name not in self.children:
            raise StepError(f"{name} 未在运行")
        self.children[name].send_signal(number)
        if name in self.engines:
            self.engines[name].send_signal(number)

    def end(self, name: str, number: signal.Signals) -> None:
        self.send(name, number)
        self.send(name, signal.SIGCONT)
        try:
            self.children[name].wait(STOP_S)
        except subprocess.TimeoutExpired as error:
            raise StepError(f"{name} 超过 {STOP_S} 秒仍未停止") from error
        del self.children[name]
        if engine := self.engines.pop(name, None):
            engine.kill()
            engine.wait()

    def lose_bank(self) -> None:
        self.end("bank", signal.SIGKILL)
        shutil.rmtree(self.folders["bank"])

    def restore_bank(self) -> None:
        """From what lies elsewhere alone: the newest backup, the journal and the keepers' file."""
        if "bank" in self.children or not (backups := sorted(BACKUPS.glob("*.gzbackup"))):
            raise StepError(f"restore 之前须有 backup --to {BACKUPS}，且银行已停止")
        new = self.folders["bank"].with_name(self.folders["bank"].name + "-restored")
        journal = ("--journal", JOURNAL) if self.has_journal else ()
        self.must("restore", backups[-1], "--folder", new, "--key", KEYS / "backup.pem", *journal)
        self.folders["bank"] = new
        self.must("keepers", "recover", "--config", self.config("bank"), "--key",
                  KEYS / "keeper-1.pem", "--from", JOURNAL if self.has_journal else KEYS)

    def close(self) -> None:
        for child in [*self.children.values(), *self.engines.values()]:
            child.kill()
            child.wait()
