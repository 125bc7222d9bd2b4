"""The bank's process beside its member of the chain: takes what is to be recorded."""
import shutil
import subprocess
from pathlib import Path

from members import PORTS, PROGRAM, Member, call

END_S = 20


class Bank:
    """Its folder is made at the first start. Two ports behind those of the members."""

    def __init__(self, folder: Path, member: Member, base_port: int) -> None:
        self.folder = folder / "bank-process"
        self.config = self.folder / "config.yaml"
        self.port = base_port + PORTS
        self.member = member
        self.process: subprocess.Popen[bytes] | None = None

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port + 1}/v1/evidence"

    def prepare(self) -> None:
        if self.config.exists():
            return
        call(PROGRAM, "init-bank", "--node", self.member.folder, "--port", self.port, "--api-port",
             self.port + 1, "--clock-check", "peers", "--backups", "none", "--folder", self.folder)
        shutil.copytree(self.folder / "example-mappings", self.folder / "mappings",
                        dirs_exist_ok=True)

    def start(self, logs: Path) -> None:
        self.prepare()
        with open(logs / "bank-process.log", "ab") as log:
            self.process = subprocess.Popen([PROGRAM, "bank", "--config", self.config],
                                            stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def mend(self) -> bool:
        """True: it had ended, and was started again."""
        if self.process is not None and self.process.poll() is None:
            return False
        self.start(self.folder.parent / "log")
        return True

    def stop(self) -> None:
        if self.process is None or self.process.poll() is not None:
            return
        self.process.terminate()
        try:
            self.process.wait(END_S)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
