"""Somebody else with a copy of the invented bank's submission key. No command of the product sends
a bare fingerprint, so he makes the submission of docs/spec/network.md himself and signs with
openssl."""
import base64
import json
import os
import shutil
import subprocess

from load import ask_port
from scenario import BANK_NODE
from stage import BANK_NAME, KEYS, Stage, StepError

SM2_USER = "1234567812345678"
SM2_NUMBER_SIZE = 32
FINGERPRINT_SIZE = 32


def encode_varint(value: int) -> bytes:
    low, high = value & 0x7F, value >> 7
    return bytes([low | 0x80]) + encode_varint(high) if high else bytes([low])


def encode_field(number: int, content: bytes) -> bytes:
    return encode_varint(number << 3 | 2) + encode_varint(len(content)) + content


class Thief:
    def __init__(self, stage: Stage) -> None:
        genesis = json.loads(stage.genesis().read_bytes())
        public = next(row["submission"] for row in genesis["organisations"]
                      if row["name"] == BANK_NAME and row["until_index"] is None)
        self.key_id = base64.b16decode(public.split("+")[1], casefold=True)
        holder = BANK_NODE if stage.is_chain else "bank"
        self.key = shutil.copy(stage.folders[holder] / "submission.pem", KEYS / "stolen.pem")
        self.origin, self.port, self.number = genesis["origin"], stage.ports[holder], 1

    def sign(self, message: bytes) -> bytes:
        """r and s, from the two integers of DER."""
        done = subprocess.run(
            ["openssl", "dgst", "-sm3", "-sign", self.key, "-sigopt", f"distid:{SM2_USER}"],
            input=message, capture_output=True, check=False)
        if done.returncode != 0:
            raise StepError(f"openssl 无法使用 SM2 签名：{done.stderr.decode(errors='replace')}")
        der = done.stdout
        return b"".join(int.from_bytes(part).to_bytes(SM2_NUMBER_SIZE)
                        for part in (der[4:4 + der[3]], der[6 + der[3]:]))

    def submit(self) -> int:
        """A record under the bank's next number; the log's status."""
        while ask_port(self.port, f"/submission/{BANK_NAME}/{self.number}")[0] == 200:
            self.number += 1
        body = (encode_field(1, BANK_NAME.encode()) + encode_field(2, self.key_id)
                + encode_varint(3 << 3) + encode_varint(self.number)
                + encode_field(4, encode_field(1, os.urandom(FINGERPRINT_SIZE))))
        signature = self.sign(f"guzheng/submission/v1\n{self.origin}\n".encode() + body)
        wire = encode_field(1, body) + encode_field(2, signature)
        return ask_port(self.port, "/submission", wire, "application/vnd.guzheng.submission")[0]
