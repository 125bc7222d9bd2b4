#!/usr/bin/env python3
"""From overdue loans to suits that two persons have seen: `guzheng case` on a running bank. The
papers agree with the calculation and with the rules that guzheng papers and calc apply by
themselves; who may not, cannot; evidence that was altered stops a suit."""
import json
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from support.bank.bank_pages import BankPageClient
from support.bank.case_commands import (
    PASSWORDS, CaseCommands, draft_and_check_suits, run_with_stdin)
from support.consortium import (COURTS, Checks, Consortium, free_ports, run)
from support.waiting import until

PAPERS = {"complaint.pdf", "elements.pdf", "evidence-list.pdf", "interest.pdf",
          "service-address.pdf", "head.pdf", "authority.pdf", "matter.json", "claim.json"}


def check_files(desk, check, reference):
    folder = desk.chain.folder / reference
    status, shown = desk.ask("yu", "show", reference, "--files", folder)
    names = {p.name for p in folder.iterdir()}
    check("all papers are written", status == 0 and names >= PAPERS, names)
    suit = (folder / "matter.json").read_text(encoding="utf-8")
    judged = run_with_stdin(suit, "papers", "check")
    check("guzheng papers finds nothing that stops", judged.returncode == 0, judged.stdout)
    pdf = folder / "again.pdf"
    made = run_with_stdin(suit, "papers", "complaint", "--pdf", pdf)
    check("guzheng papers draws the same complaint", made.returncode == 0 and pdf.read_bytes()
          == (folder / "complaint.pdf").read_bytes(), made.stderr)
    claim = json.loads((folder / "claim.json").read_text(encoding="utf-8"))
    again = run_with_stdin(json.dumps(claim["input"]), "calc", "claim", "--json")
    check("the claim comes out again", json.loads(again.stdout) == claim["output"])
    text = subprocess.run(["pdftotext", "-layout", folder / "complaint.pdf", "-"], text=True,
                          capture_output=True, check=True).stdout.replace(" ", "")
    total = f"{float(claim['output']['total']):,.2f}元"
    check("the complaint names the sum", total in text, total)
    check("its evidence verified", shown["suit"]["evidence"]
          and {e["check"] for e in shown["suit"]["evidence"]} == {"一致"},
          shown["suit"]["evidence"])


def read_folder(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def check_many_files(desk, check, references):
    """More names than one request takes."""
    many, single = desk.chain.folder / "many", desk.chain.folder / "single"
    ask = ["--user", "xue", "--socket", desk.chain.socket, "--json"]
    names = references * 3
    together = run_with_stdin(PASSWORDS["xue"], "case", "show", *names, "--into", many, *ask)
    until(lambda: {line.get("thing") for line in audit_lines(desk.chain)
                   if line.get("by") == "xue" and line["act"] == "suit.read"},
          lambda read: read == set(references))
    alone = {r: run_with_stdin(PASSWORDS["xue"], "case", "show", r, "--files", single / r,
                               *ask).stdout
             for r in references}
    check("many suits are shown as each is alone", together.returncode == 0
          and together.stdout == "".join(alone[r] for r in names), together.stderr)
    check("and have the same files", all(read_folder(many / r) == read_folder(single / r)
                                         and set(read_folder(many / r)) >= PAPERS
                                         for r in references))
    none = desk.chain.folder / "none"
    status, said = desk.ask("xue", "show", references[0], "S0-1", "--into", none)
    check("an unknown suit among them is named", status == 1 and "S0-1：该编号的案件不存在" in said
          and not none.exists(), said)
    status, said = desk.ask("xue", "show", *references[:2], "--into", none, password="a wrong one")
    check("a wrong password writes none", status == 1 and not none.exists(), said)
    status, said = desk.ask("xue", "show", *references[:2], "--into", desk.config)
    check("a folder that cannot be made is named", status == 4 and desk.config.name in said, said)
    check("several suits never share a folder",
          desk.ask("xue", "show", *references[:2], "--files", none)[0] == 2)


def audit_lines(chain):
    rows = chain.databases["bank"].sql("SELECT json FROM audit_line")
    return [json.loads(line) for line, in rows]


def check_who_may(desk, check, reference):
    status, said = desk.ask("yu", "list", password="wrong password!")
    check("a wrong password shows nothing", status == 1 and "密码错误" in said, said)
    status, said = desk.ask("nobody", "list")
    check("nor does a name that nobody has", status == 1 and "密码错误" in said, said)
    status, said = desk.ask("yu", "approve", reference, "--confirm")
    check("who drafts does not approve", status == 1 and "复核人" in said, said)
    status, said = desk.ask("feng", "draft", "LS")
    check("who approves does not draft", status == 1 and "officer" in said, said)
    status, said = desk.ask("feng", "approve", reference, "--confirm", "--version", 7)
    check("another version than the one that was looked at", status == 1
          and "重新起草" in said, said)


def check_review(desk, check, contract, reference):
    status, suit = desk.ask("feng", "approve", reference, "--confirm", "--version", 1)
    check("another person approves", status == 0 and suit["state"] == "approved"
          and suit["approved_by"] == "feng", suit)
    status, answer = desk.ask("xue", "draft", contract)
    _, suit = desk.ask("feng", "show", reference)
    check("what is drafted anew waits for approval again", status == 0 and suit["version"] == 2
          and suit["state"] == "drafted" and suit["approved_by"] is None, (answer, suit))
    status, suit = desk.ask("feng", "return", reference, "--reason", "请补充送达回执")
    check("it is given back with a reason", status == 0 and suit["state"] == "returned"
          and suit["note"] == "请补充送达回执", suit)
    status, said = desk.ask("feng", "approve", reference, "--confirm")
    check("and is then not approved", status == 1 and "状态" in said, said)
    said = [desk.ask("xue", "draft", contract, *reply) for reply in ((), ("--reply", "见证据三"))]
    check("nor drafted again without an answer", [status for status, _ in said] == [1, 0], said)


def ask_database(chain, sql):
    return chain.databases["bank"].sql(sql)[0][0]


def are_in_log(chain, after, drafts):
    """So many loans have new records, their exhibits, and the log has taken them all."""
    loans = f"SELECT count(DISTINCT matter_id) FROM record WHERE id > {after}"
    while not any(draft.done() for draft in drafts):
        if ask_database(chain, loans) == len(drafts) and chain.status()["records"]["outbox"] == 0:
            return True
        time.sleep(0.05)
    return False


def check_silent_courts(desk, check, port, references):
    """More drafts wait than the bank opens connections to its database at its start. One court
    stays to tell the time."""
    chain, password = desk.chain, PASSWORDS["yu"]
    run_with_stdin(password, "account", "add", "--config", desk.config, "--name", "bai",
                   "--person", "bai", "--branch", "云汀分行", "--role", "officer", "--by", "test")
    for court in COURTS[1:]:
        chain.stop(court)
    officers = {reference: BankPageClient(port, "bai", password) for reference in references}
    last = ask_database(chain, "SELECT max(id) FROM record")
    with ThreadPoolExecutor(len(officers)) as threads:
        drafts = [threads.submit(officer.ask, "POST", f"suits/{reference}/draft", {"answers": {}})
                  for reference, officer in officers.items()]
        is_published = are_in_log(chain, last, drafts)
        onlooker = BankPageClient(port, "bai", password)
        looks = [onlooker.ask("GET", path)[0] for path in ("today", "suits", "intake/batches")]
        waiting = [not draft.done() for draft in drafts]
        chain.start_all()
    check("drafts that wait for the courts stop neither publishing nor pages",
          all(waiting) and is_published and looks == [200] * 3, (waiting, is_published, looks))
    check("and end once the courts answer",
          all(d.result()[1].get("outcome") == "drafted" for d in drafts),
          [d.result() for d in drafts])


def check_altered_evidence(desk, check, contract):
    """A byte of an original in the vault: that suit stops, the others go on."""
    found = run("find", "--socket", desk.chain.socket, "--contract", contract, "--json").stdout
    record = next(r for r in map(json.loads, found.splitlines()) if r["kind"] == "loan.contract")
    blob = ask_database(desk.chain, "SELECT f.blob FROM record_file f JOIN record r"
                        f" ON r.id = f.record_id WHERE r.uuid = '{record['id']}' AND f.n = 1")
    path = next(desk.chain.chain.glob(f"bank/*/{blob[:2]}/{blob}"))
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.chmod(0o600)
    path.write_bytes(content)
    _, answer = desk.ask("xue", "draft", contract)
    codes = {f["code"] for f in answer["drafts"][0].get("findings", []) if f["level"] == "停止"}
    check("altered evidence stops a suit", "check" in codes, answer)
    reference = answer["drafts"][0].get("reference")
    status, said = desk.ask("feng", "approve", reference, "--confirm")
    check("which nobody can approve", status == 1 and "未通过" in said, said)


def main():
    check = Checks()
    with Consortium() as chain:
        desk, port = CaseCommands(chain), free_ports(1)
        with open(desk.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {port}\n")
        desk.set_up()
        references = draft_and_check_suits(desk, check)
        (first, reference), (second, _) = sorted(references.items())[:2]
        check_files(desk, check, reference)
        check_many_files(desk, check, sorted(references.values()))
        check_who_may(desk, check, reference)
        check_review(desk, check, first, reference)
        check_silent_courts(desk, check, port, list(references.values())[:5])
        check_altered_evidence(desk, check, second)
        audit = chain.databases["bank"].sql("SELECT action || ' ' || who FROM audit")
        check("every act is in the audit log", {"suit_drafted yu", "suit_approved feng",
              "suit_returned feng"} <= {act for act, in audit}, audit)
        if check.failed:
            print(chain.log("bank"), file=sys.stderr)
    check.finish()


if __name__ == "__main__":
    main()
