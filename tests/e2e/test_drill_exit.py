#!/usr/bin/env python3
"""`guzheng exit --rehearse` on one loan with a guarantor. With all servers off, both packages are
opened in a browser, beside altered copies. Then the invented bank is started again, for the phone's
download, for an export by a named operator, and for one with a damaged original."""
import json
import os
import subprocess
import sys
import tempfile
import zipfile
from contextlib import chdir
from importlib import import_module
from pathlib import Path

import yaml

from support.browser import node_for_browser
from support.consortium import PROGRAM, ROOT, Checks, free_ports, run
from support.documents.self_checking_html import alter_originals, embedded_archive_base64
from support.named_accounts import NamedAccounts
from support.page_client import PageClient
from support.recovery.drills import DRILL_S, drill_process_ids, report_pdf_text
from support.waiting import until

sys.path.append(str(ROOT / "tools/drill"))
rehearsal = import_module("exit_rehearsal")


def check_offline(check, stage, pages):
    altered, cut = Path("altered.html"), Path("cut.html")
    page = pages[0].read_bytes()
    altered.write_bytes(alter_originals(page, "借款合同/"))
    cut.write_bytes(page.replace(embedded_archive_base64(page)[-400:], b""))
    check("the rehearsal's stranger refuses an altered and a damaged package",
          [rehearsal.verify_package(stage, page) for page in (altered, cut)] == [None, None])
    verdicts = {str(altered): "^无效", str(cut): "已损坏"} | {str(page): "^有效" for page in pages}
    node = node_for_browser()
    done = subprocess.run([node, ROOT / "web/tests/procedures/packages.js"], check=False,
                          env=os.environ | {"PACKAGES": json.dumps(verdicts), "SAVED": "saved.zip"})
    if check("a browser without a network gives the same verdicts", done.returncode == 0):
        with zipfile.ZipFile("saved.zip") as saved:
            text = saved.read("说明.txt").decode()
            check("the saved ZIP has the policy, the notice, both channels and what is kept",
                  saved.read("policy.txt") == stage.policy().read_bytes() and all(
                      word in text for word in ("退出演练", "95533", "清算协会", "保存至")), text)


def check_sealed(check, stage):
    sealed, keys = Path("export/evidence.gzexport"), rehearsal.KEYS
    carried = {path.suffix for path in Path("export").rglob("*")}
    check("the operator carries only sealed files and figures",
          carried == {".gzexport", ".gzbackup", ".json", ".txt"}
          and not Path("export/problems.txt").read_bytes()
          and "合同编号".encode() not in sealed.read_bytes(), carried)
    Path("cut").write_bytes(sealed.read_bytes()[:-9])
    for file, key, folder, words in ((sealed, "backup", "new", "无法解密"),
                                     ("cut", "keeper-2", "new", "不完整"),
                                     (sealed, "keeper-2", "opened", "已存在")):
        done = stage.ask("exit", "open", file, "--key", keys / f"{key}.pem", "--folder", folder)
        check(f"opening is refused, and leaves nothing: {words}",
              done.returncode != 0 and words in done.stderr and not Path("new").exists(), done)


def check_named_export(check, stage, house):
    """Returns a function that exports as the operator."""
    def export():
        return stage.ask("exit", "export", "--folder", "again", typed=house.ops.one_time_code())
    os.environ["GUZHENG_SESSION"] = os.path.abspath("session")
    check("nobody exports without signing in", "sign-in" in export().stderr)
    stage.must("sign-in", "--user", "ops",
               typed=f"{house.ops.password}\n{house.ops.one_time_code()}")
    done = until(export, lambda done: "problems.txt" not in done.stderr)
    check("a named operator exports everything with one code",
          done.returncode == 0 and any(Path("again").glob("*.gzbackup")), done)
    return export


def check_running_again(check, stage, pages):
    Path("retired-bank").rename(stage.folders["bank"])
    port = free_ports(1)
    stage.configure({"customer_port": port, "customer_url": f"http://127.0.0.1:{port}"})
    stage.restart_later(rehearsal.LAST_DAY)
    number = rehearsal.verify_package(stage, pages[0])
    stage.must("account", "add", "--config", stage.config("bank"), "--role", "borrower", "--by",
               "test", typed=f"{number}\n{stage.password}")
    phone = PageClient(port, "phone")
    phone.start_session(id_number=number, password=stage.password)
    check("a customer downloads his own package on the phone",
          phone.call("GET", "exit/package") == (200, pages[0].read_bytes()))
    stage.stop_all()
    house = NamedAccounts(stage.config("bank"))
    house.ahead_s = rehearsal.LAST_DAY * 86400
    stage.wait_answering = lambda _: None  # It lists alarms, which now needs a session.
    stage.restart_later(rehearsal.LAST_DAY)
    house.sign_in_administrators(
        yaml.safe_load(stage.config("bank").read_bytes())["pages_port"])
    export = check_named_export(check, stage, house)
    original = max(stage.folders["bank"].glob("identity/??/*"), key=lambda p: p.stat().st_size)
    content = original.read_bytes()
    original.write_bytes(content[:-1] + bytes([content[-1] ^ 1]))
    done = export()
    report = json.loads(Path("again/report.json").read_bytes())
    check("a damaged original fails the export, and the list names its record",
          done.returncode == 1 and report["number"] != "export-1" and report["failed_packages"] > 0
          and Path("again/problems.txt").read_text("utf-8").count("未通过核验") == 1, done)


def main():
    check = Checks()
    with tempfile.TemporaryDirectory() as place:
        folder = Path(place, "退出 演练")
        done = run("exit", "--rehearse", "--folder", folder, "--loans", 1, timeout=DRILL_S)
        assert done.returncode == 0, done.stdout + done.stderr
        check("the report counts borrower and guarantor",
              "客户2人，证据包2份，有效2份" in report_pdf_text(folder), done.stdout)
        check("all servers are off", not drill_process_ids(folder))
        stage = rehearsal.DemoStage(os.path.abspath(PROGRAM), is_chain=False)
        with chdir(folder):
            pages = sorted(Path("opened/customers").iterdir())
            check_sealed(check, stage)
            check_offline(check, stage, pages)
            try:
                check_running_again(check, stage, pages)
            finally:
                stage.close()
    check.finish()


if __name__ == "__main__":
    main()
