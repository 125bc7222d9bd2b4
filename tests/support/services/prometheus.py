"""Debian's Prometheus on loopback, set up as docs/ops/monitoring.md says. It reaches each process
through the nginx that the manual describes."""
import json
import re
import shutil
import subprocess
import textwrap
import urllib.error
import urllib.parse
import urllib.request

import yaml

from support.consortium import ROOT, free_ports, run
from support.waiting import is_listening, until

MANUAL = (ROOT / "docs/ops/monitoring.md").read_text("utf-8")
NGINX = shutil.which("nginx") or "/usr/sbin/nginx"
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def manual_code_block(language, containing):
    blocks = re.findall(rf"```{language}\n(.*?)```", MANUAL, re.S)
    return textwrap.dedent(next(block for block in blocks if containing in block))


class PrometheusServer:
    """Runs Prometheus for a test. `ports` maps each role to the metrics ports of its processes."""

    def __init__(self, folder, ports):
        self.folder, self.port, self.children = folder, free_ports(1), []
        self.gateways = {port: free_ports(1) for some in ports.values() for port in some}
        folder.mkdir()
        config = yaml.safe_load((ROOT / "deploy/grafana/prometheus.yml").read_text("utf-8"))
        job, = config["scrape_configs"]
        job["scrape_interval"], config["global"] = "1s", {"evaluation_interval": "1s"}
        for group in job["static_configs"]:
            group["targets"] = [f"127.0.0.1:{self.gateways[port]}"
                                for port in ports[group["labels"]["role"]]]
        self.job = job["job_name"]
        (folder / "prometheus.yml").write_text(yaml.safe_dump(config))
        (folder / config["rule_files"][0]).write_text(
            run("alarm", "rules", "--job", self.job).stdout, "utf-8")
        server = manual_code_block("nginx", "/metrics").replace("10.0.0.9", "127.0.0.1")
        servers = "".join(
            server.replace("listen 19200", f"listen 127.0.0.1:{gateway}")
            .replace(":19100", f":{port}") for port, gateway in self.gateways.items())
        temporary = "".join(f"{kind}_temp_path {folder}/{kind};"
                            for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        (folder / "nginx.conf").write_text(
            f"daemon off; master_process off; pid {folder}/nginx.pid; events {{}}\n"
            f"http {{ access_log off; {temporary}\n{servers}}}\n", "utf-8")

    def __enter__(self):
        nginx = [NGINX, "-e", "stderr", "-c", self.folder / "nginx.conf"]
        prometheus = ["prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=data",
                      f"--web.listen-address=127.0.0.1:{self.port}"]
        with open(self.folder / "log", "wb") as log:
            for command in nginx, prometheus:
                self.children.append(subprocess.Popen(command, cwd=self.folder, stdout=log,
                                                      stderr=log, stdin=subprocess.DEVNULL))
        return self

    def __exit__(self, kind, value, trace):
        for child in self.children:
            child.kill()
            child.wait()

    def query(self, expression):
        """Returns [(labels, value)]. A query that does not parse fails the test."""
        until(lambda: is_listening(self.port) or any(child.poll() for child in self.children))
        assert not any(child.poll() for child in self.children), (self.folder / "log").read_text()
        words = urllib.parse.urlencode({"query": expression})
        try:
            with OPENER.open(f"http://127.0.0.1:{self.port}/api/v1/query?{words}") as answer:
                result = json.load(answer)["data"]["result"]
        except urllib.error.HTTPError as refusal:
            # Prometheus responds with 503 while it is starting.
            assert refusal.code == 503, (expression, refusal.read())
            return []
        return [(series["metric"], float(series["value"][1])) for series in result]
