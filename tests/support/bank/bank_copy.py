"""A copy of the bank's folder, run as a process of its own."""
import json
import re
import subprocess
import sys
import urllib.error
import urllib.request

from support.consortium import (PROGRAM, count, rows, run)
from support.local_socket import read_status
from support.waiting import until


class BankCopy:
    """Runs a bank process from a copied folder, alongside other bank processes."""

    def __init__(self, chain, folder, port=None):
        self.chain, self.folder, self.process = chain, folder, None
        self.socket = folder / "bank.sock"
        self.log_path = chain.folder / f"{folder.name}.log"
        config = folder / "config.yaml"
        text = config.read_text()
        if port:
            text = re.sub(r"listen_port: \d+", f"listen_port: {port}", text)
            text = re.sub(r"api_port: \d+", f"api_port: {port + 1}", text)
        config.write_text(text)
        self.url = "http://127.0.0.1:" + re.search(r"listen_port: (\d+)", text)[1]

    def start(self):
        with open(self.log_path, "ab") as log:
            self.process = subprocess.Popen(
                [PROGRAM, "bank", "--config", str(self.folder / "config.yaml")],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.wait_for_status(lambda status: True)

    def stop(self):
        self.process.terminate()
        self.process.wait(timeout=30)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def log(self):
        return self.log_path.read_text(errors="replace")

    def status(self):
        return read_status(self.socket)

    def wait_for_status(self, condition):
        """Waits until the bank's status satisfies `condition`, and returns that status."""
        def poll_status():
            status = self.status()
            if not status and self.process.poll() is not None:
                sys.exit("the bank has ended: " + self.log()[-2000:])
            return status
        return until(poll_status, lambda status: status and condition(status))

    def submit_new_batch(self, part, wait=True):
        folder, _ = self.chain.batch(part=part, loans=2)
        answer = run("submit", "--socket", self.socket, "--json", *(["--wait"] if wait else []),
                     folder)
        accepted = json.JSONDecoder().raw_decode(answer.stdout)[0] if answer.stdout else {}
        return count(accepted, "accepted") == rows(folder) if accepted else False

    def post_submission(self, submission):
        """Posts another member's submission to the log, and returns the HTTP status."""
        request = urllib.request.Request(
            self.url + "/submission", submission,
            {"Content-Type": "application/vnd.guzheng.submission"})
        try:
            with urllib.request.urlopen(request, timeout=20) as answer:
                return answer.status
        except urllib.error.HTTPError as refused:
            return refused.code
