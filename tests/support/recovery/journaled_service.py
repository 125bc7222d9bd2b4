"""A process with a journal and backups, and a caller that pushes records while it is killed."""
import base64
import http.client
import json
import threading

from support.consortium import Checks, run
from support.destruction import said
from support.evidence_client import Api, contract, repayment

LARGE = 3 * 1024 * 1024  # large enough to be encrypted in segments
check = Checks()


def make_pdf(text, size=0):
    return b"%PDF-1.4\n%" + text.encode() + b"\n%" + b"x" * size + b"\n%%EOF\n"


class JournaledService:
    """A bank or court process with a journal, a backup key and two key custodians."""

    def __init__(self, chain, name, config):
        self.chain, self.name, self.config = chain, name, config
        self.far, self.shelf = chain.folder / f"{name}-far", chain.folder / f"{name}-shelf"
        self.flags = ["--court"] if name == "court" else []
        self.far.mkdir()

    def key_path(self, name):
        return self.chain.folder / f"{self.name}.{name}.pem"

    def configure(self):
        backup, *keepers = (run("keygen", "--purpose", "backup", "--name", name, "--out",
                                self.key_path(name)).stdout.strip()
                            for name in ("backup", "k1", "k2"))
        self.config.write_text(f"journal_folder: {self.far}\nbackup_keys: {json.dumps([backup])}\n"
                               f"keeper_keys: {json.dumps(keepers)}\n" + self.config.read_text())

    def back_up(self, *command):
        made = run(*command, "--to", self.shelf)
        check(f"{self.name}: a backup is made", made.returncode == 0, said(made))
        return max(self.shelf.glob("*.gzbackup"), key=lambda path: path.stat().st_mtime_ns)

    def restore(self, backup, folder, *more):
        return run("restore", backup, "--folder", folder, "--key", self.key_path("backup"), *more)

    def restore_and_start(self, backup, folder):
        restored = self.restore(backup, folder, "--journal", self.far)
        check(f"{self.name}: restored with the journal", restored.returncode == 0
              and "已叠加到" in restored.stdout, said(restored))
        self.config = folder / self.config.name
        wrong, right = (run("keepers", "recover", "--config", self.config, "--key",
                            self.key_path(name), *self.flags) for name in ("backup", "k2"))
        check(f"{self.name}: a keeper gets the master keys back, nobody else",
              (wrong.returncode, right.returncode) == (1, 0), said(wrong) + said(right))


class RecordPusher(threading.Thread):
    """Pushes records until the bank dies. Every fifth record has its own original."""

    def __init__(self, chain, name, acknowledged):
        super().__init__(name=name)
        self.api, self.acknowledged = Api(chain), acknowledged

    def push(self, number, original):
        item = contract(number, matter=number) if original else repayment(number, matter=number)
        if original:
            item["fields"]["contract_no"] = number
            item["files"][0]["content_base64"] = base64.b64encode(original).decode()
        status, _, answer = self.api.post(item)
        if status == 201:
            self.acknowledged[answer["id"]] = original
        return status

    def run(self):
        try:
            for n in range(10**6):
                number = f"{self.name}-{n}"
                self.push(number, make_pdf(number) if n % 5 == 0 else None)
        except (OSError, http.client.HTTPException):
            pass


def bank_returns_original(chain, record, original):
    fetched = run("certificate", "--socket", chain.socket, "--all", "-o",
                  chain.folder / f"{record}.gzcert", record)
    return fetched.returncode == 0 and original in (
        path.read_bytes() for path in (chain.folder / "files").glob(f"{record}*/*"))
