#!/usr/bin/env python3
"""Check 8: what a node's own copy says of a certificate's entry."""
import json
import shutil
import subprocess
import time

from support.consortium import Checks, Consortium, rows, run
from support.waiting import until


def mirror(chain, court):
    inside = next(p for p in (chain.chain / "court-high/mirror").iterdir() if p.is_dir())
    return f"http://127.0.0.1:{chain.base_port + court}/{inside.name}"


def ask(chain, node, certificate):
    status, report = chain.verify("--node", node, certificate)
    outcome = report["checks"][7]["outcome"] if "checks" in report else report
    return status, outcome, report.get("reason")


def corrected(chain, check, log):
    """A drawdown is corrected; its own certificate stays what it was, and a node says so."""
    drawdowns = next((chain.folder / "batch-1").glob("drawdown_*.txt")).read_bytes()
    number, contract = drawdowns.decode("gb18030").splitlines()[1].split("|")[:2]
    before = set(chain.certificates().glob("*.gzcert"))
    folder = chain.folder / "correction"
    folder.mkdir()
    now = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(time.time() + 8 * 3600))
    (folder / "correction_1.txt").write_bytes(
        ("事件编号|合同编号|原事件编号|字段|更正后内容|原因|更正时间\n"
         f"K1|{contract}|{number}|收款账号|6200991000900146938|账号录错|{now}\n").encode("gb18030"))
    answer = chain.submit(folder)
    check("a correction is taken", answer and answer["files"][0]["accepted"] == 1, answer)
    newest = (set(chain.certificates().glob("*.gzcert")) - before).pop()
    status, report = chain.verify("--node", log, newest)
    check("the correction is valid and says what it corrects", status == 0
          and report["entry"]["supersedes"], report)
    wrong = newest.parent / (report["entry"]["supersedes"] + ".gzcert")
    alone = shutil.copy(wrong, folder)
    status, report = chain.verify(alone)
    check("what was corrected is as valid as before, by itself", status == 0
          and report["corrections"] == [], report)
    was = report["disclosed"]["payee.account"]
    status, report = chain.verify("--node", log, alone)
    check("a node says that it was corrected, which fails nothing", status == 0
          and report["checks"][7]["outcome"] == "passed" and len(report["corrections"]) == 1
          and report["corrections"][0]["field"] is None, report)
    index = report["corrections"][0]["index"]
    text = run("verify", "--policy", chain.policy, "--node", log, alone).stdout
    check("and what to ask for", "有效，但已被更正" in text and f"账本第 {index} 号记录" in text
          and "无效" not in text and "不得采信" not in text, text)
    issued_afterwards(chain, check, wrong.stem, newest.stem)
    corrected_beside(chain, check, wrong, {
        "id": newest.stem, "index": index, "field": "payee.account", "old": was,
        "value": "6200991000900146938", "reason": "账号录错", "certificate": str(newest)})


def issued_afterwards(chain, check, wrong, newest):
    """A certificate is of the record as it was fixed; its page and the command say what came."""
    out = chain.folder / "afterwards.gzcert"
    made = run("certificate", "--socket", chain.socket, "--all", "--pdf", "-o", out, wrong)
    page = subprocess.run(["pdftotext", "-layout", f"{out}.pdf", "-"], capture_output=True,
                          text=True, check=True).stdout
    check("issued after the correction: its number is said, on the page too", made.returncode == 0
          and newest in made.stderr and f"此后被更正 {newest}" in " ".join(page.split()), made.stderr)
    bare = out.with_name("bare")
    made = run("certificate", "--socket", chain.socket, "--pdf", "-o", bare, newest)
    check("a certificate that discloses nothing: said", made.returncode == 0
          and "--all" in made.stderr and "更正" not in made.stderr, made.stderr)


def corrected_beside(chain, check, wrong, correction):
    """Where the correction's certificate is at hand, it says which value, off line too."""
    status, report = chain.verify(wrong)
    check("beside its correction: which value, old and new", status == 0
          and report["corrections"] == [correction], report["corrections"])
    text = run("verify", "--policy", chain.policy, wrong).stdout
    check("in words", f"原为 {correction['old']}，更正为 {correction['value']}" in text, text)
    for what, given in (("folder", [wrong.parent]), ("set", ["--set",
                                                    *sorted(wrong.parent.glob("*.gzcert"))])):
        listed = run("verify", "--policy", chain.policy, "--json", *given).stdout.splitlines()
        told = {r["entry"]["id"]: r["corrections"] for r in map(json.loads, listed) if "entry" in r}
        check(f"{what}: the same, and of no other", [told.pop(wrong.stem)] == [[correction]]
              and not any(told.values()) and json.loads(listed[-1])["summary"]["corrected"] == 1,
              listed[-1])
    text = run("verify", "--policy", chain.policy, wrong.parent).stdout
    check("in the list and its summary", f"收款账号 payee.account 改为 {correction['value']}" in text
          and "已被更正 1 份" in text, text[-400:])


def annotated(chain, check, log):
    """A note of a contract: shown where it is looked up, and by the bank's node alone."""
    contracts = next((chain.folder / "batch-1").glob("contract_*.txt")).read_bytes()
    number, contract = contracts.decode("gb18030").splitlines()[1].split("|")[:2]
    folder = chain.folder / "note"
    folder.mkdir()
    now = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(time.time() + 8 * 3600))
    head = "事件编号|合同编号|所说明的事件编号|附注原因|说明|说明人编号|说明时间|附件\n"
    row = "{}|{}|{}|补充说明|客户来电说明用途|A01|{}|\n"
    (folder / "note_1.txt").write_bytes((head + row.format("N1", contract, number, now)
                                         + row.format("N2", contract, "C-NONE", now)
                                         ).encode("gb18030"))
    answer = chain.submit(folder)["files"][0]
    check("a note is taken, one of nothing is not", (answer["accepted"], answer["refused"])
          == (1, 1) and answer["defects"][0]["code"] == "about", answer)
    found = json.loads(run("find", "--socket", chain.socket, "--json", "--event", number).stdout)
    note = json.loads(run("find", "--socket", chain.socket, "--json", "--event", "N1").stdout)
    check("each names the other", found["notes"] == [note["id"]] and note["about"] == found["id"],
          (found, note))
    check("it corrects nothing", found["corrected_by"] is None and note["corrects"] is None)
    shown = run("history", "--socket", chain.socket, "--event", number).stdout
    listed = run("find", "--socket", chain.socket, "--event", number).stdout
    check("history and find show it", f"附注      {note['id']}" in shown and "附注 1 条" in listed,
          shown)
    certificate = chain.certificates() / (found["id"] + ".gzcert")
    original = next((certificate.parent / "files" / found["id"]).iterdir())
    status, report = chain.verify("--node", log, certificate, original)
    check("valid, and the bank's node tells of the note", status == 0
          and report["notes"] == [note["index"]], report)
    _, report = chain.verify("--node", mirror(chain, 2), certificate, original)
    check("a court's node knows nothing of it", report["notes"] is None, report["notes"])
    text = run("verify", "--policy", chain.policy, "--node", log, certificate, original).stdout
    check("in words", "1 条附注" in text and "有效" in text, text)


def main():
    check = Checks()
    with Consortium() as chain, Consortium() as stranger:
        chain.start_all()
        stranger.start_all()
        for each in (chain, stranger):
            folder, _ = each.batch(loans=2)
            each.submit(folder)
        wanted = rows(folder)
        until(lambda: {w["size"] for w in chain.status()["log"]["witnesses"]} == {wanted})
        issued = chain.certificates()
        certificate = next(p for p in sorted(issued.glob("*.gzcert"))
                           if not (issued / "files" / p.stem).exists())
        log = f"http://127.0.0.1:{chain.base_port}"
        for what, node in (("the log", log), ("a court's mirror", mirror(chain, 1))):
            check(f"{what} has it, uncorrected", ask(chain, node, certificate)
                  == (0, "passed", None), ask(chain, node, certificate))
        court = f"http://127.0.0.1:{chain.base_port + 1}"
        for address in (court, court + "/"):
            check(f"{address[-1]}: a court's plain address leads to its mirror",
                  ask(chain, address, certificate) == (0, "passed", None),
                  ask(chain, address, certificate))
        status, outcome, reason = ask(chain, "http://127.0.0.1:1", certificate)
        check("nobody answers: incomplete, and said so", (status, outcome) == (3, "incomplete")
              and "无响应" in reason, reason)
        text = run("verify", "--policy", chain.policy, "--node", "http://127.0.0.1:1",
                   certificate).stdout
        check("and how to go on", "证书本身核验无误" in text and "--node 的地址" in text, text)
        other = f"http://127.0.0.1:{stranger.base_port}"
        status, outcome, reason = ask(chain, other, certificate)
        check("a node with another entry there: fails", (status, outcome) == (1, "failed")
              and "另一条" in reason, reason)
        listed = run("verify", "--policy", chain.policy, "--node", mirror(chain, 2), issued)
        check("a folder against a node", listed.returncode == 0, listed.stdout[-300:])
        corrected(chain, check, log)
        annotated(chain, check, log)
        chain.stop("court-high")
        folder, _ = chain.batch(part=2, loans=1)
        chain.submit(folder)
        newest = max(chain.certificates().glob("*.gzcert"), key=lambda p: p.name)
        chain.stop("bank")  # so that the court stays behind
        chain.start("court-high")
        until(lambda: "witness started" in chain.log("court-high").split("ending")[-1])
        status, outcome, _ = ask(chain, mirror(chain, 1), newest)
        check("a node that is behind: incomplete", (status, outcome) == (3, "incomplete"), outcome)
    check.finish()


if __name__ == "__main__":
    main()
