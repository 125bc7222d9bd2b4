#!/usr/bin/env python3
"""Robots: the flow of the loan ledger beside the same by Playwright (robot_peer.mjs), in turns, on
the same pages and in the same browser, from start to end; and cases that two robots collect, each
from three systems. The systems are those of sandbox/, which keep their callers waiting.

    GUZHENG=build/guzheng N=200 bench/bench_robots.py
"""
import json
import os
import re
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from support.consortium import PROGRAM, Consortium, free_ports

from table import head, row

ROOT = Path(__file__).resolve().parents[1]


CASES = int(os.environ.get("N", "12"))
TURNS = 2
LOANS = 6  # read in one turn, by one browser that signs in once
BROWSERS = 5  # of each robot: together as many as there are accounts
SHELL = Path("/usr/bin/chromium-headless-shell")
BROWSER = SHELL if SHELL.exists() else Path("/usr/bin/chromium")
PASSWORD = "a password for the bench"
TICKS = os.sysconf("SC_CLK_TCK")
LOOK_S, MEMORY_S = 0.3, 2.1  # adding up pages costs a tenth of a core when it is done each time


class Watch(threading.Thread):
    """Processor time and memory of a program with all that it has started."""

    def __init__(self, *roots: int) -> None:
        super().__init__(daemon=True)
        self.roots, self.ticks, self.peak, self.is_over = roots, dict[str, int](), [0, 0], False
        self.weighed = 0.0
        self.start()

    def look(self) -> None:
        found: dict[str, tuple[str, int]] = {}
        for entry in Path("/proc").glob("[0-9]*"):
            try:
                fields = (entry / "stat").read_text().rsplit(")", 1)[1].split()
                found[entry.name] = fields[1], int(fields[11]) + int(fields[12])
            except (OSError, IndexError):
                continue
        own, others = {str(pid) for pid in self.roots}, set[str]()
        for _ in range(8):  # driver, browser, zygote, page
            others |= {pid for pid, (parent, _) in found.items() if parent in own | others} - own
        self.ticks.update({pid: found[pid][1] for pid in (own | others) & found.keys()})
        if time.monotonic() < self.weighed + MEMORY_S:
            return
        self.weighed = time.monotonic()
        now = [sum(map(memory, own)), sum(map(memory, others))]
        self.peak = [max(pair) for pair in zip(self.peak, now, strict=True)]

    def run(self) -> None:
        while not self.is_over:
            self.look()
            time.sleep(LOOK_S)

    def end(self) -> tuple[float, int, int]:
        """Seconds of processor; MB of the program and of browser and driver, at most."""
        self.is_over = True
        self.join()
        return sum(self.ticks.values()) / TICKS, self.peak[0] // 1024, self.peak[1] // 1024


def memory(pid: str) -> int:
    """KB, shared pages by their part."""
    try:
        said = Path("/proc", pid, "smaps_rollup").read_text()
    except OSError:
        return 0
    return int(re.search(r"^Pss:\s+(\d+)", said, re.MULTILINE)[1])  # type: ignore[index]


def measure(*command: object) -> tuple[float, float, int, int]:
    begin = time.monotonic()
    with tempfile.TemporaryFile() as said, subprocess.Popen(
            [str(part) for part in command], stdout=said, stderr=said) as program:
        watch = Watch(program.pid)
        if program.wait(timeout=900) != 0:
            said.seek(0)
            sys.exit(said.read().decode()[-2000:])
    return time.monotonic() - begin, *watch.end()


def typed(*arguments: object) -> str:
    answer = subprocess.run([PROGRAM, *map(str, arguments)], input=PASSWORD + "\n", text=True,
                            capture_output=True, check=False, timeout=600)
    if answer.returncode != 0:
        sys.exit(answer.stderr)
    return answer.stdout


def compare(folder: Path, site: str, contract: str) -> None:
    account = folder / "ledger.yaml"
    account.write_text(f"地址: {site}/xd/\n机构: '3701'\n用户: '370121'\n密码: Yt2008\n")
    account.chmod(0o600)
    ours, theirs = [], []
    for _ in range(TURNS):
        ours.append(measure(PROGRAM, "robot", "run", ROOT / "flows/loan-ledger.yaml", "--account",
                            account, "--set", f"合同编号={contract}", "--folder", folder / "one",
                            "--repeat", LOANS))
        theirs.append(measure("node", ROOT / "bench/robot_peer.mjs", BROWSER, f"{site}/xd/", LOANS,
                              contract))
    (wall, cpu, own, browser), (wall2, cpu2, own2, browser2) = min(ours), min(theirs)
    row("loans an hour from the ledger, one browser", 3600 * LOANS / wall, 3600 * LOANS / wall2,
        "0.9 x")
    row("processor, ms a loan", 1000 * cpu / LOANS, 1000 * cpu2 / LOANS)
    row("memory of the program, MB", own, own2)
    row("memory of browser and driver, MB", browser, browser2)


def collect(chain: Consortium, contracts: list[str]) -> None:
    ask = ["--user", "yu", "--socket", chain.socket]
    begin = time.monotonic()
    typed("robot", "collect", *contracts, *ask)
    robots = []
    for name in ("one", "two"):
        config = chain.folder / f"{name}.yaml"
        config.write_text(f"name: {name}\nsocket: {chain.socket}\nbrowsers: {BROWSERS}\n"
                          f"folder: {chain.folder}/{name}\nflows: {ROOT}/flows\n")
        with open(chain.folder / f"{name}.log", "wb") as log:
            robots.append(subprocess.Popen([PROGRAM, "robot", "--config", config], stderr=log))
    watch = Watch(*(robot.pid for robot in robots))
    while True:
        answer = json.loads(typed("robot", "tasks", *ask, "--json"))
        states = [task["state"] for task in answer["tasks"]]
        if not {"waiting", "running", "stopping"} & set(states):
            break
        time.sleep(2)
    wall = time.monotonic() - begin
    cpu, own, browser = watch.end()
    for robot in robots:
        robot.terminate()
        robot.wait()
    print(f"{len(contracts)} cases, {len(states)} tasks, {states.count('done')} done",
          file=sys.stderr)
    row("cases in ten minutes, two robots", 600 * len(contracts) / wall, 0, "200")
    row("processor, ms a case", 1000 * cpu / len(contracts))
    row("memory of two robots, MB", own)
    row(f"memory of their {2 * BROWSERS} browsers, MB", browser)


def set_up(chain: Consortium, site: str, data: Path) -> None:
    config = chain.chain / "bank/config.yaml"
    typed("account", "add", "--config", config, "--name", "yu", "--person", "yu",
          "--branch", "云汀分行", "--role", "officer", "--by", "bench")
    chain.start_all()
    chain.submit(data)
    given = chain.folder / "account.yaml"
    for system, path, names, more in (
            ("信贷台账", "xd", ("370112", "370115", "370118", "370121"),
             "机构: '3701'\n密码: Yt2008\n"),
            ("影像平台", "yx", ("yx3701", "yx3702", "yx3703"), "密码: Yx123456\n"),
            ("客户系统", "kh", ("liyt", "zhangyt", "wangyt"), "密码: Kh@2021x\n")):
        for name in names:
            given.write_text(f"地址: {site}/{path}/\n用户: '{name}'\n{more}")
            given.chmod(0o600)
            typed("robot", "account", system, name, "--by", "bench", "--account", given,
                  "--socket", chain.socket)


def main() -> None:
    head("robots", "Playwright")
    with Consortium() as chain:
        data, port = chain.folder / "loans", free_ports(1)
        subprocess.run([ROOT / "tools/demo/make_portfolio.py", "--loans", str(max(40, CASES)),
                        "--end", "2026-12-20", "--start", "2025-03-01", "--fresh", "0", data],
                       check=True, capture_output=True)
        text = next(data.glob("contract_*.txt")).read_text("gb18030")
        contracts = sorted(set(re.findall(r"LS\d{16}", text)))[:CASES]
        site = f"http://127.0.0.1:{port}"
        with open(chain.folder / "sandbox.log", "wb") as log, subprocess.Popen(
                [sys.executable, ROOT / "sandbox/run.py", "--port", str(port), "--data", data,
                 "--state", chain.folder / "state"], stderr=log, stdout=log) as sandbox:
            try:
                set_up(chain, site, data)
                compare(chain.folder, site, contracts[0])
                collect(chain, contracts)
            finally:
                sandbox.terminate()


if __name__ == "__main__":
    main()
