"""S3 stores on loopback for the end-to-end tests, and a TLS gateway in front of them that logs
requests and injects failures."""
import fcntl
import hashlib
import hmac
import http.client
import http.server
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from urllib.parse import quote

from support.clock import MACHINE_CLOCK, SCRIPT_CLOCK
from support.consortium import ROOT, SKIPPED, free_ports

SEAWEED = "seaweedfs=4.18"
INSTALLED = Path(os.environ.get("OBJECT_STORES_OUT", ROOT / "build/object-stores"))
BUCKET, KEY_ID, SECRET = "originals", "TESTKEY", "only/for+tests:0123456789"
START_S, INSTALL_S = 120, 600


def install_once(name, *commands):
    INSTALLED.mkdir(parents=True, exist_ok=True)
    with open(INSTALLED / f"{name}.installed", "a+") as mark:
        fcntl.flock(mark, fcntl.LOCK_EX)
        mark.seek(0)
        if str(commands) in mark.read():
            return
        try:
            for command in commands:
                subprocess.run(command, check=True, capture_output=True, timeout=INSTALL_S,
                               env=os.environ | MACHINE_CLOCK)
        except (OSError, subprocess.SubprocessError) as error:
            print(f"skipped: {name} cannot be installed: {error}")
            sys.exit(SKIPPED)
        mark.write(str(commands))


def s3_signed_headers(method, host, path, query, body):
    """Returns the headers that sign an S3 request with AWS Signature Version 4."""
    now, digest = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), hashlib.sha256(body).hexdigest()
    headers = {"host": host, "x-amz-content-sha256": digest, "x-amz-date": now}
    names, scope = ";".join(headers), f"{now[:8]}/us-east-1/s3/aws4_request"
    request = "\n".join([method, path, query, *map(":".join, headers.items()), "", names, digest])
    text = f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{hashlib.sha256(request.encode()).hexdigest()}"
    key = f"AWS4{SECRET}".encode()
    for part in [*scope.split("/"), text]:
        key = hmac.digest(key, part.encode(), "sha256")
    return {**headers, "Authorization": f"AWS4-HMAC-SHA256 Credential={KEY_ID}/{scope}, "
                                        f"SignedHeaders={names}, Signature={key.hex()}"}


def set_rows(config, **rows):
    """Replaces these settings in a configuration file. A value of None removes the setting."""
    kept = [line for line in config.read_text().splitlines(True) if line.split(":")[0] not in rows]
    config.write_text("".join([f"{k}: {v}\n" for k, v in rows.items() if v is not None] + kept))


class S3Store:
    def __enter__(self):
        self.port = free_ports(8)
        self.folder = Path(tempfile.mkdtemp(prefix="guzheng-objects-"))
        self.key_file = self.folder / "access-key"
        self.key_file.write_text(f"{KEY_ID}\n{SECRET}\n")
        self.key_file.chmod(0o600)
        self.rows = {"object_store_url": f"http://127.0.0.1:{self.port}/{BUCKET}",
                     "object_store_key_file": self.key_file}
        self.start()
        return self

    def __exit__(self, kind, value, trace):
        self.kill()
        shutil.rmtree(self.folder)

    def start(self):
        with open(self.folder / "log", "ab") as log:
            self.child = subprocess.Popen(
                self.command(), stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=self.folder,
                env={"HOME": str(self.folder), "AWS_EC2_METADATA_DISABLED": "true", **SCRIPT_CLOCK})
        end = time.monotonic() + START_S
        while time.monotonic() < end and self.child.poll() is None:
            try:
                self.ask("PUT", "")
                if all(self.ask("PUT", f"ready/{i}", b".")[0] == 200 for i in range(8)):
                    return
            except OSError:
                pass
            time.sleep(0.1)
        self.kill()
        sys.exit("the store does not start: " + (self.folder / "log").read_text()[-2000:])

    def kill(self):
        self.child.kill()
        self.child.wait()

    def ask(self, method, key, body=b"", query=""):
        host, path = f"127.0.0.1:{self.port}", f"/{BUCKET}/{key}".rstrip("/")
        connection = http.client.HTTPConnection(host, timeout=START_S)
        connection.request(method, f"{path}?{query}", body,
                           s3_signed_headers(method, host, path, query, body))
        with connection.getresponse() as answer:
            return answer.status, answer.read()

    def keys(self):
        found, page = [], "<IsTruncated>true"
        while "<IsTruncated>true" in page:
            after = f"&start-after={quote(found[-1], safe='')}" if found else ""
            page = self.ask("GET", "", query="list-type=2" + after)[1].decode()
            found += re.findall("<Key>(.*?)</Key>", page)
        return set(found)

    def blobs(self):
        return {key for key in self.keys() if re.search(r"/[0-9a-f]{32}(\.segments)?$", key)}


class MotoStore(S3Store):
    """The S3 mock moto. It starts quickly, keeps everything in memory, and accepts any
    signature."""
    checks_signatures = False

    def command(self):
        return [sys.executable, "-c",
                ("from moto.server import create_backend_app, run_simple\n"
                 f"run_simple('127.0.0.1', {self.port}, create_backend_app('s3'), threaded=True)")]


class SeaweedStore(S3Store):
    """SeaweedFS from conda-forge, which needs micromamba."""
    checks_signatures = True

    def command(self):
        home = INSTALLED / "seaweedfs"
        install_once("seaweedfs", ["micromamba", "create", "-y", "-p", home, "--override-channels",
                                   "-c", "conda-forge", SEAWEED])
        (self.folder / "s3.json").write_text(json.dumps({"identities": [{
            "name": "bank", "credentials": [{"accessKey": KEY_ID, "secretKey": SECRET}],
            "actions": ["Admin", "Read", "Write", "List"]}]}))
        ports = [f"-{part}.port{kind}" for kind in ("", ".grpc")
                 for part in ("s3", "master", "volume", "filer")]
        return [home / "bin/weed", "-logtostderr", "server", "-dir=.", "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.electionTimeout=1s",
                "-master.volumeSizeLimitMB=2000", "-volume.max=32", "-volume.minFreeSpace=100MiB",
                "-s3", "-s3.config=s3.json", "-s3.domainName=localhost", "-s3.port.iceberg=0",
                "-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock",
                *(f"{name}={self.port + i}" for i, name in enumerate(ports))]


def s3_error_response(status, code):
    return status, f"<Error><Code>{code}</Code></Error>".encode()


class S3ProxyHandler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def forward_to_store(self):
        connection = http.client.HTTPConnection("127.0.0.1", self.server.store.port)
        del self.headers["Expect"]
        connection.request(self.command, self.path, self.body, dict(self.headers))
        with connection.getresponse() as answer:
            return answer.status, answer.read()

    def serve(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append((self.command, self.path, self.client_address))
        status, body = self.server.meddle(self) or self.forward_to_store()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_PUT = do_DELETE = serve  # noqa: N815

    def log_message(self, *_):
        pass


class FaultyS3Proxy(http.server.ThreadingHTTPServer):
    """A TLS proxy in front of an S3 store. Tests inject failures through the hook `meddle`, which
    may return a (status, body) to send instead of the store's response, or raise OSError."""
    request_queue_size = 128

    def __init__(self, store):
        super().__init__(("127.0.0.1", free_ports(1)), S3ProxyHandler)
        self.store, self.requests = store, []
        self.stop_failures()
        roots, key = store.folder / "roots.pem", store.folder / "gateway.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=s",
                        "-addext", f"subjectAltName=IP:127.0.0.1,DNS:{BUCKET}.localhost",
                        "-keyout", key, "-out", roots], check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(roots, key)
        self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        self.rows = {**store.rows, "object_store_roots": roots,
                     "object_store_url": f"https://127.0.0.1:{self.server_port}/{BUCKET}"}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop_failures(self):
        """Stops injecting failures."""
        self.meddle = lambda _: None

    def handle_error(self, request, client_address):
        if not isinstance(sys.exception(), OSError):
            super().handle_error(request, client_address)
