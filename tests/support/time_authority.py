"""A time-stamping authority (RFC 3161) made with openssl, also as an HTTP server."""
import base64
import subprocess
import tempfile
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from support.signed_pdf import KEYS, SM2, Authority, openssl

CONFIG = """[tsa]
serial = {folder}/serial
signer_digest = sha256
default_policy = 1.2.3.4.1
digests = sha256, sm3
ess_cert_id_alg = sha256
ess_cert_id_chain = {names_issuers}
certs = {folder}/root.pem
"""


class TimeAuthority:
    """A root and the authority's certificate of it, in a folder. Its tokens name the certificate,
    and the root's too where `names_issuers` is "yes"."""

    def __init__(self, folder, kind="rsa", name="测试时间戳机构", *, names_issuers="no",
                 purpose="critical,timeStamping"):
        self.root = Authority(folder, kind, name + "根证书")
        self.folder, self.kind, self.answered = Path(folder), kind, 0
        self.account, self.refusal = None, None  # "USER:PASSWORD"; the DER of every answer.
        self.key, self.certificate = self.folder / "tsa.key", self.folder / "tsa.crt"
        request, extension = self.folder / "tsa.csr", self.folder / "extension"
        extension.write_text(f"extendedKeyUsage={purpose}\n")
        own = ["-sm3", *SM2] if kind == "sm2" else ["-sha256"]
        check = ["-vfyopt", "distid:1234567812345678"] if kind == "sm2" else []
        openssl("genpkey", *KEYS[kind], "-out", self.key)
        openssl("req", "-new", "-key", self.key, "-utf8", "-subj", f"/CN={name}", *own, "-out",
                request)
        openssl("x509", "-req", "-in", request, "-CA", self.root.root, "-CAkey", self.root.key,
                "-days", "3650", "-set_serial", "7", "-extfile", extension, *check,
                *self.root.extra, "-out", self.certificate)
        (self.folder / "ts.cnf").write_text(CONFIG.format(
            folder=self.folder, names_issuers=names_issuers))
        (self.folder / "serial").write_text("01\n")

    def answer(self, query, tool=None, form="stamp-sm2"):
        """To the DER of a query; with SM2 the tool makes it."""
        with tempfile.TemporaryDirectory() as name:
            asked, out = Path(name) / "query", Path(name) / "answer"
            asked.write_bytes(query)
            if self.kind == "sm2":
                subprocess.run([tool, form, self.certificate, self.key, asked, out], check=True)
            else:
                openssl("ts", "-reply", "-config", self.folder / "ts.cnf", "-section", "tsa",
                        "-queryfile", asked, "-signer", self.certificate, "-inkey", self.key,
                        "-out", out)
            return out.read_bytes()

    def serve(self):
        """(URL, the server): each query is answered."""
        authority = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):  # pylint: disable=invalid-name
                query = self.rfile.read(int(self.headers["Content-Length"]))
                basic = base64.b64encode((authority.account or "").encode()).decode()
                if basic and self.headers["Authorization"] != f"Basic {basic}":
                    self.send_error(401)
                    return
                body = authority.refusal or authority.answer(query)
                authority.answered += 1
                self.send_response(200)
                self.send_header("Content-Type", "application/timestamp-reply")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):  # pylint: disable=arguments-differ
                pass

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        return f"http://127.0.0.1:{server.server_port}/", server
