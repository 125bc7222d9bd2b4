"""Large originals for the end-to-end scripts: files, what the bank has of them, the push API."""
import http.client
import json
import os
import re
import tempfile
import time
from pathlib import Path

from support.canaries import CANARIES
from support.sanitizer import is_sanitized
from support.waiting import until

SIZE = 2 << 30 if os.environ.get("GUZHENG_SOAK") else 64 << 20
if SIZE > 1 << 30 and tempfile.gettempdir() == "/dev/shm":
    tempfile.tempdir = "/var/tmp"  # The copies of an original take up to 20 GB.
PIECE = bytes(range(256)) * 4096


def write_large(path, size=SIZE):
    """A PDF by its begin; the same for the same size."""
    with open(path, "wb") as f:
        f.write(b"%PDF-1.7\n")
        for at in range(9, size, len(PIECE)):
            f.write(PIECE[:min(len(PIECE), size - at)])


def large_batch(chain, part=1, size=SIZE):
    """A loan's contract of the demonstration, its original exchanged for a large one."""
    folder, _ = chain.batch(part=part, loans=1)
    original = next((folder / "files").glob("*.pdf"))
    write_large(original, size)
    return folder, original


def blobs(chain, size=SIZE):
    """What the bank's vaults have of that size at least, also half written."""
    found = []
    for path in (chain.chain / "bank").glob("*/??/*"):
        try:
            if path.name[:2] == path.parent.name and path.stat().st_size >= size:
                found.append(path)
        except FileNotFoundError:
            pass  # a draft that has just got its place
    return found


def has_blobs(chain, wanted, size=SIZE):
    """What a request leaves behind goes when its connection has ended, just after the answer."""
    until(lambda: blobs(chain, size), lambda found: len(found) == wanted)
    return True


class Memory:
    """What the bank takes from now on, at its peak, without the code and fonts it pages in."""

    def __init__(self, chain):
        self.folder = Path(f"/proc/{chain.children['bank'].pid}")
        (self.folder / "clear_refs").write_text("5")  # the peak begins at what it has now
        self.before = self.read("VmRSS") - self.read("RssFile")

    def read(self, name):
        return int(re.search(name + r":\s+(\d+)", (self.folder / "status").read_text())[1]) * 1024

    def more(self):
        return self.read("VmHWM") - self.read("RssFile") - self.before

    def is_below(self, limit):
        return is_sanitized() or self.more() < limit


def contract(number, part="p", **changes):
    """An item whose original is that part."""
    day = time.strftime("%Y-%m-%d", time.gmtime(time.time() - 86400))
    fields = {"contract_no": number, "borrower.kind": "小微企业主", "borrower.name": "大文",
              "borrower.id_type": "居民身份证", "borrower.id_number": CANARIES["number"],
              "borrower.phone": "15498765432", "amount": "1000.00", "rate": "4.35",
              "term.start": day, "term.end": "2031-01-01", "purpose": "进货",
              "repayment_method": "随借随还", "occurred_at": day + " 09:30:00", **changes}
    return {"event_number": number, "source": "large", "kind": "loan.contract", "matter": number,
            "fields": fields, "files": [{"field": "file/1", "name": "c.pdf", "part": part}]}


def send(connection, content):
    if isinstance(content, bytes):
        connection.send(content)
        return
    with open(content, "rb") as f:
        for piece in iter(lambda: f.read(len(PIECE)), b""):
            connection.send(piece)


def post(chain, parts, path="/v1/evidence"):
    """(status, answer) of parts (name, bytes or path of a file), sent as they are read."""
    pieces = []
    for name, content in parts:
        head = f"--edge\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n"
        pieces += [head.encode(), content, b"\r\n"]
    pieces.append(b"--edge--\r\n")
    size = sum(len(p) if isinstance(p, bytes) else p.stat().st_size for p in pieces)
    connection = http.client.HTTPConnection("127.0.0.1", chain.api_port, timeout=600)
    connection.putrequest("POST", path)
    connection.putheader("Content-Type", "multipart/form-data; boundary=edge")
    connection.putheader("Content-Length", str(size))
    connection.endheaders()
    for piece in pieces:
        send(connection, piece)
    answer = connection.getresponse()
    return answer.status, [json.loads(line) for line in answer.read().splitlines()]


def post_item(chain, item, original):
    """The document comes behind the original, so that its loan is known last."""
    status, said = post(chain, [("p", original), ("item", json.dumps(item).encode())])
    return status, said[0]
