"""Operators who place holds and order the destruction of a loan's keys."""
import json
import os
import subprocess
import threading
import time

from support.consortium import COURTS, PROGRAM, run
from support.evidence_client import Api, repayment

LATER_S = 30 * 366 * 24 * 3600
LATER = {"GUZHENG_TEST_CLOCK_OFFSET_S": str(LATER_S)}


def run_after_retention(*arguments):
    """Runs the program with its clock set past the records' retention period."""
    return subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, text=True,
                          timeout=60, stdin=subprocess.DEVNULL, check=False,
                          env={**os.environ, "GUZHENG_TEST_CLOCK_OFFSET_S": str(LATER_S)})


def said(answer):
    """Returns a finished command's stdout followed by its stderr."""
    return answer.stdout + answer.stderr


class Office:
    """The bank's operators, who sign orders to destroy a loan's keys, and place legal holds."""

    def __init__(self, chain, check):
        self.chain, self.check = chain, check
        self.bank = chain.chain / "bank"
        self.config = self.bank / "config.yaml"
        self.order = chain.folder / "order.json"

    def operators(self):
        keys = []
        for name in ("op.a", "op.b"):
            made = run("keygen", "--suite", "gm", "--purpose", "operator", "--name", name,
                       "--out", self.chain.folder / f"{name}.pem")
            keys.append(made.stdout.strip())
        with open(self.config, "a") as f:
            f.write("operators:\n" + "".join(f'  - "{k}"\n' for k in keys))

    def write(self, record):
        """Writes an unsigned order to destroy the keys of the record's loan."""
        self.order.write_text(json.dumps({
            "type": "guzheng/destroy-order/v1", "organisation": "ccb.sd", "record": record,
            "reason": "保存期限届满", "ground": "个人信息保护法第四十七条",
            "retention_until": "2026-01-01", "no_legal_hold": True, "no_open_grievance": True},
            ensure_ascii=False) + "\n")

    def sign(self, name):
        return run("sign-order", "--suite", "gm", "--name", name, "--key",
                   self.chain.folder / f"{name}.pem", "--socket", self.chain.socket, self.order)

    def destroy(self, later=True):
        call = run_after_retention if later else run
        return call("destroy-matter", "--config", self.config, "--order", self.order)

    def hold(self, verb, *arguments):
        """Runs `guzheng hold VERB`, which manages legal holds."""
        return run("hold", verb, "--config", self.config, *arguments)

    def lift(self, hold, by, key):
        return self.hold("remove", "--hold", hold, "--reason", "解除 2 号", "--by", by, "--key",
                         self.chain.folder / f"{key}.pem")

    def fsck(self):
        return run("fsck", "--config", self.config)


def start_later(chain):
    """Starts the courts and the bank with their clocks set past the retention period."""
    for name in [*COURTS, "bank"]:
        if name not in chain.children:
            chain.start(name, LATER)
    chain.wait_ready()


def records_by_matter(chain):
    """Returns {matter (a loan): the ID of its first record}."""
    found = run("find", "--socket", chain.socket, "--json", "--from", "2020-01-01",
                "--to", "2099-01-01").stdout
    records = [json.loads(line) for line in found.splitlines()]
    return {r["matter"]: r["id"] for r in reversed(records)}


def order(office, record):
    """Writes an order of destruction, has two operators sign it, and carries it out. Returns None
    if signing fails."""
    office.write(record)
    signed = [office.sign(name).returncode for name in ("op.a", "op.b")]
    return office.destroy(later=False) if signed == [0, 0] else None


class Caller(threading.Thread):
    """Pushes events until `is_over` is set. Each is for a new loan, so the bank creates new
    keys."""

    def __init__(self, chain, name):
        super().__init__()
        self.api, self.name_of, self.is_over = Api(chain), name, False
        self.wrong, self.taken = [], 0

    def run(self):
        while not self.is_over:
            number = f"{self.name_of}-{self.taken}"
            status, _, body = self.api.post(repayment(number, matter=number))
            if status == 503 and body["code"] == "clock":
                time.sleep(0.05)  # a new bank has not yet checked its clock with the courts
                continue
            if status != 201:
                self.wrong.append((status, body))
            self.taken += 1
