"""Signed-in, invented staff for a bank or court platform that has the setting `people: named`.

    accounts = NamedAccounts(config)             # before the process starts, or while it runs
    accounts.sign_in_administrators(pages_port)  # after it has started
    officer = accounts.add_staff("li", "officer", "青棠支行")
    officer.call_with_one_time_code("POST", path, body)
"""
import base64
import hmac
import re
import subprocess
import tempfile
import time
from pathlib import Path
from urllib.parse import quote, unquote

from support.consortium import PROGRAM
from support.databases import SqliteDatabase
from support.page_client import PageClient
from support.waiting import until

PASSWORD = "plum trees flower by the river"
ADMINISTRATORS = {"ops": "任建军", "sec": "苏婉清", "aud": "严正平"}
TRAINED_UNTIL = "2099-12-31"
SECRET_SHOWN = "手动输入密钥："


def totp(secret, at):
    """Returns the one-time code of RFC 6238, computed independently of the product's code."""
    mac = hmac.digest(base64.b32decode(secret), int(at // 30).to_bytes(8), "sha1")
    return f"{(int.from_bytes(mac[mac[-1] & 15:][:4]) & 0x7fffffff) % 10**6:06}"


def create_platform_master_keys(config):
    """Starts and stops the courts' platform once, because its first start creates its master
    keys."""
    with subprocess.Popen([PROGRAM, "court", "--config", config],
                          stderr=subprocess.DEVNULL) as child:
        try:
            until(Path(config).with_name("court.sock").exists)
        finally:
            child.terminate()


class StaffSession(PageClient):
    def __init__(self, named_accounts, name, secret=""):
        super().__init__(named_accounts.port, named_accounts.side)
        self.named_accounts, self.name = named_accounts, name
        self.secret, self.password = secret, PASSWORD

    def one_time_code(self):
        """Returns the current one-time code. The server accepts each code only once, so this method
        first resets the last used code in the database, which saves a wait of 30 s."""
        self.named_accounts.database.sql("UPDATE staff SET last_step = 0 WHERE account_id ="
                                         f" (SELECT id FROM account WHERE name = '{self.name}')")
        return totp(self.secret, time.time() + self.named_accounts.ahead_s)

    def sign_in(self, **more):
        self.start_session(user=self.name, password=self.password, code=self.one_time_code(),
                           **more)
        return self

    def activate_account(self, invitation, password=PASSWORD):
        given = {"user": self.name, "invitation": invitation}
        status, shown = self.call("POST", "invitation", given)
        assert status == 200, shown
        self.secret, self.password = shown["secret"], password
        self.start_session(**given, new_password=password, code=self.one_time_code())
        return self

    def call_with_one_time_code(self, method, path, body=None, files=None):
        """Sends a request with a reason and a fresh one-time code, as sensitive actions require."""
        self.headers |= {"X-Code": self.one_time_code(), "X-Reason": quote("按制度办理")}
        try:
            return self.call(method, path, body, files)
        finally:
            del self.headers["X-Code"], self.headers["X-Reason"]

    def accounts(self):
        status, listed = self.call("GET", "accounts")
        assert status == 200, listed
        return {item["key"]: item for group in listed["groups"] for item in group["items"]}

    def change_account(self, name, act, /, **members):
        """Posts an action on the account `name`, and returns (status, body)."""
        return self.call_with_one_time_code("POST", f"accounts/{name}/events",
                                            {"act": act, "seen": 2**62, **members})

    def approve_account_change(self, name):
        """Approves the pending change to the account `name`, and returns any activation code."""
        status, answer = self.change_account(name, "allow")
        assert status == 200, answer
        return next((one["code"] for one in answer["invitations"]), None)


class NamedAccounts:
    def __init__(self, config, court=False, database=None, after_enrolment=lambda person: None):
        """Enrols the first administrators of a bank or court platform. On PostgreSQL, pass one of
        Consortium.databases as `database`. after_enrolment(person) is called between two
        enrolments, while the command waits for the next administrator."""
        self.side, self.port = "court" if court else "bank", 0
        self.ahead_s = 0  # how far a test has put the server's clock forward
        self.command = [*(["court"] if court else []), "people", "--config", str(config)]
        if court and not Path(config).with_name("platform-master.key").exists():
            create_platform_master_keys(config)
        self.database = database
        options = [] if court else ["--branch", "云汀分行"]
        self.ops, self.sec, self.aud = self.enrol_administrators(options, after_enrolment)
        self.database = database or SqliteDatabase(
            next(Path(config).parent.rglob(f"{self.side}.sqlite")))

    def enrol_administrators(self, options, after_enrolment):
        people = []
        with subprocess.Popen([PROGRAM, *self.command, "begin", *options], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, encoding="utf-8") as child:
            assert child.stdin and child.stdout
            for name, person in ADMINISTRATORS.items():
                print(person, name, name, PASSWORD, PASSWORD, sep="\n", file=child.stdin,
                      flush=True)
                shown = next(line for line in child.stdout if SECRET_SHOWN in line)
                if people:
                    after_enrolment(people[-1])
                people.append(StaffSession(self, name, shown.partition(SECRET_SHOWN)[2].strip()))
                print(totp(people[-1].secret, time.time()), file=child.stdin, flush=True)
            child.stdout.read()
        assert child.returncode == 0
        return people

    def sign_in_administrators(self, pages):
        """Signs in the administrators. `pages` is the port or the URL of the web UI."""
        self.port = int(str(pages).rstrip("/").rpartition(":")[2])
        for person in self.ops, self.sec, self.aud:
            person.port = self.port
            person.sign_in()
        for name in "ops", "aud":
            status, answer = self.sec.change_account(name, "train", until=TRAINED_UNTIL)
            assert status == 200, answer

    def invite(self, name, role, unit="", **fields):
        """Invites and approves a staff account, and returns its activation code. With until="", the
        person has no training on record."""
        status, answer = self.sec.call_with_one_time_code("POST", "accounts", {
            "act": "invite", "person": name, "name": name, "role": role, "unit": unit,
            "number": "".join(filter(str.isalnum, name)), "until": TRAINED_UNTIL, **fields})
        assert status == 200, answer
        return self.ops.approve_account_change(name)

    def add_staff(self, name, role, unit="", **fields):
        return StaffSession(self, name).activate_account(self.invite(name, role, unit, **fields))

    def invite_and_decode_qr(self, name):
        """Invites an account, and returns the text in the QR code of its one-time code secret. In
        that text, the secret itself is replaced by "S"."""
        given = {"user": name, "invitation": self.invite(name, "auditor")}
        shown = self.ops.call("POST", "invitation", given)[1]
        dark = {(int(x), int(y)) for x, y in re.findall(r"M(\d+) (\d+)", shown["path"])}
        dots = range(-16, 4 * shown["width"] + 16)
        with tempfile.NamedTemporaryFile(suffix=".pgm", buffering=0) as picture:
            picture.write(f"P5 {len(dots)} {len(dots)} 255\n".encode() + bytes(
                0 if (x // 4, y // 4) in dark else 255 for y in dots for x in dots))
            read = subprocess.check_output(["zbarimg", "-q", "--raw", "--nodbus", "-Sdisable",
                                            "-Sqrcode.enable", picture.name], text=True)
        return unquote(read.strip()).replace(shown["secret"], "S")
