#!/usr/bin/env python3
"""`guzheng check-config PROGRAM`: a sound installation has no defect, a spoilt one has each of its
defects named at its line in one run, and nothing is changed."""
import json
import os
import shutil
import socket
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from unittest import mock

from support.consortium import Checks, Consortium, run

from suit_facts import suit_facts

ROOT = Path(__file__).resolve().parents[2]

check = Checks()


def look(config, *options):
    answer = run("check-config", "--json", *options, config)
    return answer.returncode, json.loads(answer.stdout or "{}")


def places(report, level="defects"):
    return {(Path(f["file"]).name, f["line"], f["row"]) for f in report[level]}


def line_of(path, text):
    return next(n for n, line in enumerate(path.read_text().splitlines(), 1) if text in line)


def changed(config, **rows):
    """A copy beside it with these rows; None leaves one out."""
    kept = [line for line in config.read_text().splitlines() if line.split(":")[0] not in rows]
    copy = config.with_name("changed.yaml")
    added = [f"{name}: {value}" for name, value in rows.items() if value is not None]
    copy.write_text("\n".join([*kept, *added, ""]))
    return copy


def at_rows(config, *rows):
    names = [line.split(":")[0] for line in config.read_text().splitlines()]
    return {(config.name, names.index(row) + 1, row) for row in rows}


def snapshot(folder):
    return {p: (p.stat().st_mtime_ns, p.stat().st_size) for p in folder.rglob("*")}


def check_sound(chain, bank, platform):
    before = snapshot(chain.chain)
    for config, process in [(bank, "bank"), (platform, "court"),
                            (chain.chain / "court-basic/config.yaml", "witness")]:
        status, report = look(config, "--offline")
        check(f"{process}: known, and without defect",
              (status, report["process"], report["defects"]) == (0, process, []), report)
    status, report = look(bank)
    check("courts that are away are no defect",
          (status, len(report["unreachable"]), report["defects"]) == (3, 3, []), report)
    last = run("check-config", "--offline", bank).stdout.splitlines()[-1]
    checked = last.partition("未检查")[0]
    check("the last line claims no answer", "响应" not in checked and "应答" not in checked, last)
    check("nothing is made", snapshot(chain.chain) == before)
    status, report = look(changed(bank, recognition="kinds"), "--offline")
    check("a folder without recognition models is a warning", status == 0
          and any("find-text.onnx" in f["cause"] for f in report["warnings"]), report)
    check("a mapping is no configuration",
          look(bank.parent / "mappings/demo-rate.yaml")[0] == 2)


def check_pdf_tools(chain, platform):
    def find_poppler():
        status, report = look(platform, "--offline")
        return status, [level for level in ("defects", "warnings") for f in report[level]
                        if "poppler" in f["remedy"]]

    check("an installed Poppler is not mentioned", find_poppler() == (0, []), find_poppler())
    tools = chain.folder / "pdf-tools"
    tools.mkdir()
    for name in ("pdfinfo", "pdftoppm", "pdfimages"):
        (tools / name).symlink_to(shutil.which(name))
    with mock.patch.dict(os.environ, PATH=str(tools)):
        check("a platform without pdftotext has a defect", find_poppler() == (1, ["defects"]))
        (tools / "pdftotext").write_text("#!/bin/sh\n")
        (tools / "pdftotext").chmod(0o755)
        check("one that reads no Chinese has a warning", find_poppler() == (0, ["warnings"]))


def check_spoilt_bank(chain, bank):
    folder = bank.parent
    settings = suit_facts([])
    settings["branches"][1]["cort"] = settings["branches"][1].pop("court")
    settings["texts"][0]["contract"]["place"] = ""
    del settings["texts"][1]["contract"]["place"]
    suits = folder / "suits.json"
    suits.write_text(json.dumps(settings, indent=1, ensure_ascii=False))
    shutil.copytree(folder / "mappings", folder / "spoilt")
    mapping = folder / "spoilt/demo-rate.yaml"
    mapping.write_text(mapping.read_text().replace("charset: gb18030", "charset: big5"))
    shutil.copy(folder / "submission.pem", folder / "open.pem")
    (folder / "open.pem").chmod(0o644)
    config = changed(bank, pages_prot=1, publish_within="soon", submission_key="open.pem",
                     receipt_key="log.pem", master_key="none.key", suits="suits.json",
                     mappings="spoilt", pages_port=chain.api_port, pages_url="http://suits.example",
                     vault_folder="log.pem/vault", operators="[nobody]", reconcile_at="25:00",
                     inbox="nowhere", inbox_done="kinds", listen_address="0.0.0.0",
                     court_url="https://court.example", court_key="http.pem",
                     court_receipt_keys="[nobody]", backup_keys="[nobody]",
                     journal_folder="unmounted", metrics_port=chain.api_port,
                     backup_at="3.30", backup_folder="made/by/the/process",
                     expires="[{what: 保险, until: 2027-02-30}, {what: 网关, certificate: no.pem}]")
    status, report = look(config, "--offline")
    wanted = at_rows(config, "pages_prot", "publish_within", "submission_key", "receipt_key",
                     "master_key", "pages_port", "pages_url", "vault_folder", "operators",
                     "reconcile_at", "inbox", "listen_address", "court_url", "court_receipt_keys",
                     "backup_keys", "journal_folder", "metrics_port", "expires", "backup_at")
    wanted |= {("suits.json", line_of(suits, '"cort"'), "suits"),
               (mapping.name, line_of(mapping, "big5"), "mappings")}
    check("every defect at once, at its line", (status, places(report)) == (1, wanted),
          places(report) ^ wanted)
    check("a certificate whose end cannot be read is a warning",
          any("no.pem" in f["cause"] for f in report["warnings"]), report["warnings"])
    check("a blank place of signing is a warning, an omitted one a hint",
          [sum("签订地点" in f["cause"] for f in report.get(level, []))
           for level in ("warnings", "hints")] == [1, 1], report)
    remedies = [f["remedy"] for f in report["defects"]]
    check("each has a remedy, a slip its word", all(remedies)
          and {"请改为 pages_port", "请改为 court"} <= set(remedies), remedies)


def check_spoilt_others(chain, platform):
    rules = json.loads((ROOT / "data/court/policy-1.json").read_text())
    rules["courts"][2]["file_bytes"] = "20 MB"
    rules["limits"]["batch_lines"] = 0
    policy = platform.parent / "rules/1.json"
    policy.parent.mkdir()
    policy.write_text(json.dumps(rules, indent=1, ensure_ascii=False))
    config = changed(platform, policies="rules", base_url="https://court.example/")
    check("a court's rules are told with the member", places(look(config, "--offline")[1])
          == at_rows(config, "base_url") | {("1.json", line_of(policy, text), "policies")
                                            for text in ("20 MB", '"batch_lines": 0')})
    config = changed(chain.chain / "court-basic/config.yaml", listen_port=None,
                     witness_key="../court-high/witness.pem")
    check("a witness with another's key", places(look(config, "--offline")[1])
          == at_rows(config, "witness_key") | {(config.name, None, "listen_port")})
    config = changed(chain.chain / "court-basic/config.yaml", log_url=None, mirror=None,
                     log_key="witness.pem", keep_blocks=5, outside_witnesses="[nobody]")
    report = look(config, "--offline")[1]
    check("a node", (report["process"], places(report))
          == ("node", at_rows(config, "keep_blocks", "outside_witnesses")), report)
    config.write_text("name: robot-1\nbrowser: /bin/true\ndriver: none\nsocket: none.sock\n")
    report = look(config, "--offline")[1]
    check("a robot", (report["process"], places(report)) == ("robot", at_rows(config, "driver")))
    config.write_text("name: robot-1\nbrowser: [\n")
    check("what is no YAML", look(config)[0] == 1)


class SmallGateway(BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def answer(self, status, body):
        self.rfile.read(int(self.headers.get("content-length", 0)))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        if self.path == "/v1/policy":
            self.answer(200, b'{"courts": []}')
        else:
            self.answer(404, b'{"code": "not_found"}')

    def do_POST(self):
        self.answer(413, b"<html>413</html>")


def check_service_is_named(chain, platform):
    live, dead = ("--socket", platform.parent / "court.sock"), ("--socket", chain.folder / "none")
    for words, wanted in [(("court", "events", "close", "unknown", *live), "受理平台未办理"),
                          (("court", "log", "check", *live), "受理平台未办理"),
                          (("court", "backup", *dead), "受理平台无响应"),
                          (("alarm", "list", *dead), "银行进程或受理平台无响应"),
                          (("log", "check", *dead), "银行进程无响应")]:
        said = run(*words).stderr
        check(f"{words[:2]} names its service", f"guzheng: {wanted}" in said, said)


def check_running(chain, bank, platform):
    receipt_key = (platform.parent / "receipt.vkey").read_text().strip()
    filing = {"court_url": f"http://127.0.0.1:{chain.base_port + 5}", "court_key": "http.pem",
              "court_base": "https://court.example", "court_receipt_keys": f"['{receipt_key}']"}
    with open(bank, "a") as rows:
        rows.write("suits: suits.json\n")
    chain.start_all()
    check("a slip in the settings is said at the start", "cort" in
          (chain.folder / "bank.log").read_text())
    chain.start_program("platform", "court", platform)
    bank = changed(bank, suits=None, **filing).rename(bank.with_name("filing.yaml"))
    for _ in range(300):
        status, report = look(bank)
        if status != 3:
            break
    check("all answer", status == 0 and any("4 MiB" in c for c in report["checked"]), report)
    for config in (platform, chain.chain / "court-basic/config.yaml"):
        status, report = look(config)
        check(f"{report['process']} runs, and has no defect", status == 0, report)
    check_service_is_named(chain, platform)
    for row, rows in [("court_key", {"court_key": "receipt.pem"}),
                      ("court_url", {"court_base": "https://other.example"}),
                      ("node_url", {"node_url": f"http://127.0.0.1:{chain.base_port + 1}"})]:
        config = changed(bank, **rows)
        report = look(config)[1]
        check(f"{rows} is a defect", places(report) == at_rows(config, row), report["defects"])
    with ThreadingHTTPServer(("127.0.0.1", 0), SmallGateway) as gateway:
        threading.Thread(target=gateway.serve_forever, args=[0.05]).start()
        report = look(changed(bank, court_url=f"http://127.0.0.1:{gateway.server_port}"))[1]
        gateway.shutdown()
    check("a gateway's limit", ["413" in f["cause"] for f in report["defects"]] == [True], report)


def check_stopped(chain, bank):
    chain.stop_all()
    before = snapshot(bank.parent / "data")
    config = changed(bank, suits=None, master_key="identity-master.key",
                     identity_master_key="master.key")
    check("exchanged master keys", {row for _, _, row in places(look(config, "--offline")[1])}
          == {"master_key", "identity_master_key"})
    check("the databases are left as they were", snapshot(bank.parent / "data") == before)
    with socket.create_server(("127.0.0.1", chain.api_port)):
        config = changed(bank, suits=None)
        check("a port of somebody else", places(look(config)[1]) == at_rows(config, "api_port"))


def main():
    with Consortium() as chain:
        bank, platform = chain.chain / "bank/config.yaml", chain.chain / "court-high/platform.yaml"
        check_sound(chain, bank, platform)
        check_pdf_tools(chain, platform)
        check_spoilt_bank(chain, bank)
        check_spoilt_others(chain, platform)
        check_running(chain, bank, platform)
        check_stopped(chain, bank)
    check.finish()


if __name__ == "__main__":
    main()
