#!/usr/bin/python3
"""`guzheng exit --rehearse` on one loan with a guarantor. With all servers off, both packages are
opened in a browser, beside altered copies. Then the invented bank is started again, for the phone's
download and for an export with a damaged original."""
import base64
import io
import json
import os
import re
import subprocess
import sys
import tempfile
import zipfile
from contextlib import chdir
from importlib import import_module
from pathlib import Path

import yaml

from support.consortium import PROGRAM, ROOT, Checks, run
from support.drilled import DRILL_S, pdf_text, processes_in
from support.page_client import PageClient

sys.path.append(str(ROOT / "tools/drill"))
rehearsal = import_module("exit_rehearsal")


def embedded_text(page):
    return re.search(rb'id="archive">([^<]*)<', page.read_bytes())[1]


def alter_contract(page, altered):
    packed = io.BytesIO()
    with (zipfile.ZipFile(io.BytesIO(base64.b64decode(embedded_text(page)))) as old,
          zipfile.ZipFile(packed, "w") as new):
        for name in old.namelist():
            new.writestr(name, old.read(name) + b" " * ("借款合同/" in name))
    altered.write_bytes(page.read_bytes().replace(embedded_text(page),
                                                  base64.b64encode(packed.getvalue())))


def check_offline(check, stage, pages):
    altered, cut = Path("altered.html"), Path("cut.html")
    alter_contract(pages[0], altered)
    cut.write_bytes(pages[0].read_bytes().replace(embedded_text(pages[0])[-400:], b""))
    check("the rehearsal's stranger refuses an altered and a damaged package",
          [rehearsal.verify_package(stage, page) for page in (altered, cut)] == [None, None])
    verdicts = {str(altered): "^无效", str(cut): "已损坏"} | {str(page): "^有效" for page in pages}
    node = subprocess.check_output([ROOT / "tools/node.sh"], text=True).strip()
    done = subprocess.run([f"{node}/node", ROOT / "web/tests/self_checking.test.js"], check=False,
                          env=os.environ | {"PACKAGES": json.dumps(verdicts), "SAVED": "saved.zip"})
    if check("a browser without a network gives the same verdicts", done.returncode == 0):
        with zipfile.ZipFile("saved.zip") as saved:
            text = saved.read("说明.txt").decode()
            check("the saved ZIP has the policy, the notice, both channels and what is kept",
                  saved.read("policy.txt") == stage.policy().read_bytes() and all(
                      word in text for word in ("退出演练", "95533", "清算协会", "保存至")), text)


def check_running_again(check, stage, pages):
    Path("retired-bank").rename(stage.folders["bank"])
    stage.restart_later(rehearsal.LAST_DAY)
    number = rehearsal.verify_package(stage, pages[0])
    stage.must("account", "add", "--config", stage.config("bank"), "--role", "borrower", "--by",
               "test", typed=f"{number}\n{stage.password}")
    phone = PageClient(yaml.safe_load(stage.config("bank").read_bytes())["pages_port"], "phone")
    phone.start_session(id_number=number, password=stage.password)
    check("a customer downloads his own package on the phone",
          phone.call("GET", "exit/package") == (200, pages[0].read_bytes()))
    original = max(stage.folders["bank"].glob("identity/??/*"), key=lambda p: p.stat().st_size)
    content = original.read_bytes()
    original.write_bytes(content[:-1] + bytes([content[-1] ^ 1]))
    done = stage.ask("exit", "export", "--folder", "again")
    report = json.loads(Path("again/report.json").read_bytes())
    check("a damaged original fails the export, and the list names its record",
          done.returncode == 1 and report["number"] != "export-1" and report["failed_packages"] > 0
          and Path("again/kept.txt").read_text("utf-8").count("未通过核验") == 1, (done, report))


def main():
    check = Checks()
    with tempfile.TemporaryDirectory() as place:
        folder = Path(place, "退出 演练")
        done = run("exit", "--rehearse", "--folder", folder, "--loans", 1, timeout=DRILL_S)
        assert done.returncode == 0, done.stdout + done.stderr
        check("the report counts borrower and guarantor",
              "客户2人，证据包2份，有效2份" in pdf_text(folder), done.stdout)
        check("all servers are off", not processes_in(folder))
        stage = rehearsal.DemoStage(os.path.abspath(PROGRAM), is_chain=False)
        with chdir(folder):
            pages = sorted(Path("export/customers").iterdir())
            check_offline(check, stage, pages)
            try:
                check_running_again(check, stage, pages)
            finally:
                stage.close()
    check.finish()


if __name__ == "__main__":
    main()
