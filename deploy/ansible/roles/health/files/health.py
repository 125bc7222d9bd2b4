"""Runs on each host at the end of a playbook. Waits until the host's part of the system works, and
prints a Report as JSON. It decides from the program's JSON, and only shows the program's text."""
import argparse
import contextlib
import dataclasses
import http.client
import json
import ssl
import subprocess
import time
import urllib.parse
from pathlib import Path
from typing import Any

# A process raises some alarms only after their cause has lasted four seconds.
STEADY_S, PAUSE_S, ANSWER_S = 6, 2, 30
# A node that cosigns nothing judges its keys ten seconds after it has caught up.
STEADY_WITHOUT_COSIGNING_S = 16
# These alarms may be red while the system works.
ABOUT_BUSINESS = {"right_near", "answer_due", "expiring", "fund_low", "drill_due", "robots_fail",
                  "sign_ins_fail", "filing_vanished", "publish_slow", "page_slow"}
# These are only orange, but the process that raises one does not do its work.
STALLING = {"cosign_late", "engine_stalled", "block_missing", "publish_fails", "mirror_stopped"}
# These are only yellow, but they show that a part of the installation is missing.
INCOMPLETE = {"audit_unsent"}
# A new chain has these until enough of its members have joined.
WHILE_FOUNDING = {"quorum_lost", "cosign_late", "publish_fails"}


@dataclasses.dataclass
class Report:
    faults: list[str] = dataclasses.field(default_factory=list)
    warnings: list[str] = dataclasses.field(default_factory=list)
    is_founding: bool = False
    catching_up_at: int = 0


def output_of(*command: str) -> str:
    try:
        return subprocess.run(command, capture_output=True, encoding="utf-8", errors="replace",
                              timeout=ANSWER_S, check=False).stdout
    except subprocess.TimeoutExpired:
        return ""


def ask(*words: str) -> dict[str, Any]:
    return json.loads(output_of("guzheng", *words, "--json") or "{}") or {}


def read_settings(path: str) -> dict[str, Any]:
    import yaml  # noqa: PLC0415 A balancer lacks this package.
    return dict(yaml.load(Path(path).read_text(encoding="utf-8"), yaml.BaseLoader))


def is_founding(chain: dict[str, Any]) -> bool:
    """Whether the chain has no block yet, and too few engines are connected to make one."""
    engine = chain.get("engine")
    return bool(engine and chain["height"] == 0
                and 3 * (engine["peers"] + 1) <= 2 * len(chain["members"]))


class Host:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options, self.report = options, Report()
        self.node_url, self.alarms, self.status = "", list[str](), list[str]()
        self.steady_s = STEADY_S
        if options.service:
            settings = read_settings(options.service)
            socket = Path(options.service).parent / settings["socket"]
            self.status, urls = ["status", "--socket", str(socket)], settings["node_url"]
            self.node_url = urls if isinstance(urls, str) else urls[0]
        if options.node:
            self.alarms = ["alarm", "list", "--config", options.node]
            self.node_url = f"http://{options.address}:{read_settings(options.node)['listen_port']}"

    def require(self, truth: object, fault: str) -> bool:
        if not truth:
            self.report.faults.append(f"{self.options.address}：{fault}")
        return bool(truth)

    def check_alarms(self, alarms: list[dict[str, Any]]) -> None:
        excused = ABOUT_BUSINESS | (WHILE_FOUNDING if self.report.is_founding else set())
        for alarm in alarms:
            code, cause = alarm["code"], alarm["cause"]
            text = f"{alarm['sentence']}。{alarm['remedy']} code={code}"
            is_of_node = alarm.get("relayed") or code == "process_gone"
            is_grave = cause == "red" or (cause == "orange" and code in STALLING)
            self.require(not is_grave or code in excused
                         or (is_of_node and self.options.without_node), text)
            if code in INCOMPLETE and cause != "none":
                self.report.warnings.append(f"! {text}（{self.options.address}）")

    def check_node(self, chain: dict[str, Any]) -> None:
        answer = ask(*self.alarms)
        if not self.require(answer and chain.get("engine"), "节点、其网关或共识引擎无响应："
                            "请查看 journalctl -u guzheng-node -u guzheng-engine -u nginx"):
            return
        self.check_alarms(answer["alarms"])
        self.steady_s = STEADY_S if chain["members"] else STEADY_WITHOUT_COSIGNING_S
        if self.report.is_founding:
            return
        self.require(chain["clock_is_trusted"], "节点无法确认时钟准确，暂不共签：请检查校时和隧道")
        self.require(chain["engine"]["peers"], "共识引擎未连接其他成员：请检查隧道和 26656 端口")
        if not self.require(not chain["engine"]["catching_up"], "节点尚未追平其他成员"):
            self.report.catching_up_at = chain["height"]

    def check_service(self) -> None:
        status = ask(*self.status)
        if not self.require(status, "服务无响应：请用 journalctl 查看其日志"):
            return
        self.check_alarms(status["alarms"])
        if pair := status.get("pair"):
            self.require(pair["active"] and pair["active"]["is_alive"], pair["trouble"])
        if "publishing" in status and not self.report.is_founding:
            self.require(status["clock"] == "trusted", "时钟不可信，暂不受理：请检查校时和隧道")
            self.require(status["publishing"] == "running", "新记录无法固证：请查看 guzheng status")

    def check_pages(self) -> None:
        """This host need not trust the certificate's issuer, and nothing secret is sent."""
        site, status = urllib.parse.urlsplit(self.options.pages), 0
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        link = http.client.HTTPConnection("127.0.0.1", site.port or 443, ANSWER_S)
        with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(link):
            link.connect()
            link.sock = context.wrap_socket(link.sock, server_hostname=site.hostname)
            link.request("GET", "/", headers={"Host": site.netloc})
            status = link.getresponse().status
        # A gateway that admits only certain addresses answers 403.
        self.require(status in {200, 403}, f"无法经本机打开 {site.geturl()}：请检查网关和防火墙")

    def look(self) -> Report:
        asks_node = self.node_url and not self.options.without_node
        chain = ask("chain", "status", self.node_url) if asks_node else {}
        self.report = Report(is_founding=is_founding(chain) and not self.options.restored)
        if self.options.node:
            self.check_node(chain)
        if self.options.service:
            self.check_service()
        if self.options.pages:
            self.check_pages()
        return self.report

    def wait(self) -> Report:
        """The patience begins again whenever a node that catches up has gained a block."""
        began, well_since, height = time.monotonic(), float("inf"), 0
        while True:
            report, now = self.look(), time.monotonic()
            well_since = float("inf") if report.faults else min(well_since, now)
            if report.catching_up_at > height:
                began, height = now, report.catching_up_at
            if now - well_since >= self.steady_s or (report.faults
                                                     and now - began >= self.options.patience):
                break
            time.sleep(PAUSE_S)
        if command := self.status or self.alarms:
            lines = output_of("guzheng", *command).splitlines()
            report.warnings += [f"{line}（{self.options.address}）" for line in lines
                                if line.startswith("!")]
        report.faults = list(dict.fromkeys(report.faults))
        return report


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("address", help="of this host")
    parser.add_argument("--patience", type=int, required=True, help="seconds")
    parser.add_argument("--node", help="the configuration of this host's node")
    parser.add_argument("--service", help="the configuration of this host's bank or platform")
    parser.add_argument("--pages", help="the URL that this host's gateway or balancer serves")
    parser.add_argument("--without-node", action="store_true", help="its host is known to be down")
    parser.add_argument("--restored", action="store_true", help="the chain is not a new one")
    print(json.dumps(dataclasses.asdict(Host(parser.parse_args()).wait())))


if __name__ == "__main__":
    main()
