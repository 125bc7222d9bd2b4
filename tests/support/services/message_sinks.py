"""A mail server (aiosmtpd) and a chat webhook on loopback, which store the messages they get."""
import base64
import email
import email.policy
import hmac
import http.server
import json
import logging
import ssl
import subprocess
import threading
import urllib.parse

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

from support.consortium import free_ports

MAIL_PASSWORD, CHAT_TOKEN, CHAT_SECRET = "mail-word-4711", "hook-token-0815", "SEC0a1b2c3d"
logging.getLogger("mail.log").setLevel(logging.CRITICAL)


def write_secret_file(path, text):
    path.write_text(text + "\n", encoding="ascii")
    path.chmod(0o600)


def make_tls_context(folder, subject_alt_name="IP:127.0.0.1"):
    """Returns the servers' TLS context, and writes its certificate to folder/sink.pem."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                    "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=sink", "-addext",
                    f"subjectAltName={subject_alt_name}", "-keyout", folder / "sink.key", "-out",
                    folder / "sink.pem"], check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "sink.pem", folder / "sink.key")
    return context


class MockMailServer:
    """A mock mail server. With `tls` it requires STARTTLS and a sign-in; otherwise it accepts any
    mail."""

    def __init__(self, tls=None):
        self.mails, self.refused, self.sign_ins = [], set(), 0  # mails: (to, subject, text)
        self.port = free_ports(1)
        Controller(self, hostname="127.0.0.1", port=self.port, tls_context=tls,
                   require_starttls=bool(tls), auth_required=bool(tls), auth_require_tls=bool(tls),
                   authenticator=self.authenticate, server_hostname="sink",
                   ready_timeout=60).start()

    def authenticate(self, _server, _session, _envelope, _mechanism, credentials):
        self.sign_ins += 1
        return AuthResult(success=credentials == (b"guzheng", MAIL_PASSWORD.encode()),
                          handled=False)

    async def handle_RCPT(self, _server, _session, envelope, address, _options):  # noqa: N802
        if address in self.refused:
            return "550 no such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server, _session, envelope):  # noqa: N802
        mail = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        self.mails.append((*envelope.rcpt_tos, str(mail["Subject"]),
                           mail.get_content().replace("\r\n", "\n")))
        return "250 OK"


def hmac_signature(key, text):
    return base64.b64encode(hmac.digest(key.encode(), text.encode(), "sha256")).decode()


class ChatWebhookHandler(http.server.BaseHTTPRequestHandler):
    """Handles a chat webhook request. The path selects the chat service to mimic. Like the real
    services, the handler reports errors in the body of an HTTP 200 response."""

    def verified_text(self, kind, query, body):
        """Returns the message's text, or None if its signature is wrong."""
        if kind == "feishu":
            wanted = hmac_signature(f"{body['timestamp']}\n{CHAT_SECRET}", "")
            return body["content"][body["msg_type"]] if body["sign"] == wanted else None
        if kind == "dingtalk" and query["sign"] != hmac_signature(
                CHAT_SECRET, f"{query['timestamp']}\n{CHAT_SECRET}"):
            return None
        return body[body["msgtype"]]["content"]

    def do_POST(self):
        url = urllib.parse.urlsplit(self.path)
        kind, query = url.path[1:], dict(urllib.parse.parse_qsl(url.query))
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        text = self.verified_text(kind, query, body)
        busy = self.server.busy_code(text)
        is_taken = (text and len(text.encode()) <= 2048 and query["key"] == CHAT_TOKEN
                    and not self.server.refuses and not busy)
        if is_taken:
            self.server.texts.append(text)
        answer = json.dumps({"code" if kind == "feishu" else "errcode":
                             0 if is_taken else busy or 93000, "errmsg": self.path}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    def log_message(self, *_):
        pass


class MockChatServer(http.server.ThreadingHTTPServer):
    def __init__(self, tls=None):
        super().__init__(("127.0.0.1", 0), ChatWebhookHandler)
        self.texts, self.refuses, self.scheme = [], False, "https" if tls else "http"
        self.busy_code = lambda _: None  # maps a text to a "busy" error code, or None
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def url(self, kind):
        return f"{self.scheme}://127.0.0.1:{self.server_port}/{kind}?key={CHAT_TOKEN}"
