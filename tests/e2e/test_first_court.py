#!/usr/bin/env python3
"""A bank starts alone and hands in a suit, and nothing calls its own key a court. Then one court
joins, and every record, suit and certificate is kept. With the argument `chain`, the log goes on to
become a consortium chain."""
import io
import json
import re
import shutil
import subprocess
import sys
import urllib.request
import zipfile
from datetime import datetime, timedelta, timezone

from support.bank import log_continuation
from support.bank.case_commands import PASSWORDS, CaseCommands, run_with_stdin
from support.bank.log_continuation import adopt_new_log, export_certificates, generate_new_keys
from support.chain_bank import Bank, is_published
from support.cluster import Cluster
from support.consortium import COURTS, PROGRAM, Checks, count, run, verify
from support.court.court_client import PDF, FilingClient, SigningKey, build_filing, evidence_item
from support.install.new_consortium import NAMES, InstalledConsortium, must_run_guzheng
from support.loans.generated_loans import write_overdue_loans
from support.suits.motions import BankStaffClient
from support.suits.settlements import pdf_text
from support.time_authority import TimeAuthority
from support.waiting import is_listening, until

import members

FULL_NAME = "云川农村商业银行股份有限公司"
LABEL = "本行自行存证，未经第三方见证"
# The customers' own consents speak of a 证据链.
UNEARNED = re.compile(
    "共签|见证机构|联盟链|区块链|(?<!证据)链上|上链(?!内容)|已固证|当日存证|请向法院查询|法院副本")
COURT = COURTS[0]
check = Checks()


class BankAlone(InstalledConsortium):
    """The folder that `guzheng start` makes, with staff and overdue loans."""

    def set_up(self, tsa_settings):
        self.port, self.config = self.base_port + 1, self.bank / "config.yaml"
        with open(self.folder / "bank.log", "ab") as log:
            self.children["bank"] = subprocess.Popen(
                [PROGRAM, "start", "--bank", FULL_NAME, "--folder", self.bank, "--port",
                 str(self.port)], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.wait_ready()
        self.stop("bank")
        self.policy = shutil.copy(self.bank / "policy", self.folder / "own-policy")
        overdue = self.folder / "overdue"
        write_overdue_loans(overdue)
        facts = json.loads((overdue / "suit-facts.json").read_text())
        facts["bank"] = [{"name": FULL_NAME}]
        (overdue / "suit-facts.json").write_text(json.dumps(facts))
        shutil.copytree(self.bank / "example-mappings", self.bank / "mappings", dirs_exist_ok=True)
        # On this one host, the courts' platform needs the port that the customers were given.
        text = re.sub(r"(?m)^customer_(port|url): .*\n", "", self.config.read_text())
        self.config.write_text(
            text.replace("suits: suits.json", f"suits: {overdue}/suit-facts.json") + tsa_settings)
        self.start("bank")
        self.wait_ready()
        for name, role in ("yu", "officer"), ("feng", "reviewer"):
            made = run_with_stdin(PASSWORDS[name], "account", "add", "--config", self.config,
                                  "--name", name, "--person", name, "--branch", "云汀分行",
                                  "--role", role, "--by", "test")
            assert made.returncode == 0, made.stderr
        for day in sorted(path for path in overdue.iterdir() if path.is_dir()):
            assert count(self.submit(day), "refused") == 0
        self.contracts = [loan["contract_no"] for loan in facts["matters"]]

    def officer(self):
        until(lambda: is_listening(self.port))
        return BankStaffClient(self.port, "yu", PASSWORDS["yu"])

    def read_public(self, path):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/open/api/{path}") as answer:
            return json.load(answer)

    def approve_suit(self, contract):
        desk = CaseCommands(self)
        row = until(lambda: desk.ask("yu", "draft", contract)[1]["drafts"][0],
                    lambda row: not row.get("waits"))
        assert (said := desk.ask("feng", "approve", row["reference"], "--confirm"))[0] == 0, said
        return row["reference"]

    def package_texts(self, reference):
        """The text of each paper that the package for filing has beside the originals."""
        package = self.officer().must_send(f"suits/{reference}/package", {"file_mb": 20})
        with zipfile.ZipFile(io.BytesIO(package)) as z:
            return {name: "".join(pdf_text(z.read(name)).split()) for name in z.namelist()
                    if name.endswith(".pdf") and "原件" not in name}


class OtherFiler(FilingClient):
    """Somebody who hands the bank's certificates to the court's platform."""

    def __init__(self, bank):
        super().__init__(bank.base_port + 5, SigningKey(bank.folder / "other.pem", "other.sd"))

    def ask(self, method, target, body=b"", kind=None, **changes):
        return super().ask(method, target, body, kind, base=f"http://127.0.0.1:{self.port}",
                           **changes)


def check_says_self_signed(what, text):
    check(f"{what} says that no third party has witnessed", LABEL in text, text[:2000])
    check(f"{what} claims no court and no chain", not UNEARNED.search(text),
          re.findall(f".{{0,30}}(?:{UNEARNED.pattern}).{{0,30}}", text))


def reports_by_record(policy, folder):
    return {one["entry"]["id"]: one
            for one in log_continuation.verify_certificates(policy, folder) if "entry" in one}


def stated_times(reports):
    """The bank's own time of each certificate that is self-signed and otherwise sound."""
    return {record: one["self_signed"]["stated_time"] for record, one in reports.items()
            if one["result"] == "incomplete" and one["proven_time"] is None
            and one["quorum_time"] is None and one["self_signed"]["signer"] == FULL_NAME}


def check_commands_alone(bank):
    status = run("status", "--socket", bank.socket)
    check_says_self_signed("status", status.stdout)
    check("no alarm comes from being alone", not bank.alarm_codes(), status.stdout)
    compared = run("reconcile", "--socket", bank.socket, "--record")
    check_says_self_signed("reconcile", compared.stdout)
    found = must_run_guzheng("find", "--socket", bank.socket, "--contract", bank.contracts[0])
    check("never says 「已固证」: no court has signed",
          "自行存证" in found and "已固证" not in found, found)
    history = describe_record(bank, log_continuation.find_all_records(bank.socket)[0])
    check("a record's history has no chain", not UNEARNED.search(history), history)


def describe_record(bank, record):
    return must_run_guzheng("history", "--socket", bank.socket, "--id", record["id"])


def check_certificate_alone(bank, authority):
    """Returns the record whose certificate it has checked."""
    record = log_continuation.find_all_records(bank.socket)[0]
    folder = bank.folder / "printed"
    package = folder / "one.gzcert.zip"

    def verify_stamped():
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        must_run_guzheng("certificate", "--socket", bank.socket, "--all", "--package", "-o",
                         folder / "one.gzcert", record["id"])
        return verify(bank.policy, "--tsa", authority.root.root, package)

    status, report = until(verify_stamped, lambda answer: answer[1]["timestamps"])
    check("a program cannot take it for witnessed, even with a time stamp",
          status == 3 and report["self_signed"]["lacks_only_witness"]
          and report["times"]["witnesses"] == {} and report["proven_time"] is None, report)
    said = run("verify", "--policy", bank.policy, "--tsa", authority.root.root, package).stdout
    verdict = said.partition("证书：")[0]
    check_says_self_signed("verify", verdict)
    check("no check is named after a chain", "上链" not in said, said)
    check("it names the bank and the time stamp",
          FULL_NAME in verdict and "时间戳，已通过核验" in verdict, said)
    with zipfile.ZipFile(package) as z:
        printed = "".join(pdf_text(z.read("certificate.pdf")).split())
    check_says_self_signed("the printed certificate", printed)
    check("it has the full name, and promises no detection",
          FULL_NAME in printed and "附有时间戳" in printed and "均可核验发现" not in printed,
          printed)
    check("it keeps the day of the event", "发生时间未载明" not in printed, printed)
    receipt = log_continuation.export_receipt(bank.socket, record, bank.folder / "receipts")
    status, _ = verify(bank.policy, "--genesis", bank.bank / "genesis.json", receipt, package)
    check("the bank's own time does not show a promise to be kept", status == 3, status)
    return record


def is_self_signed_in_public(bank, record):
    [entry] = bank.read_public(f"entries?fingerprint={record['fingerprint']}")["entries"]
    return "self_signer" in bank.read_public("house"), "is_self_signed" in entry


def hand_in_suit(bank):
    reference, officer = bank.approve_suit(bank.contracts[0]), bank.officer()
    page = officer.must_send(f"suits/{reference}")
    buttons = [act["name"] for act in page["now"]["acts"]]
    check("no platform is offered",
          "下载立案材料" in buttons and "提交法院" not in buttons, buttons)
    check("never says 「当日存证」: only the bank has signed",
          all(one["fixing"]["is_self_signed"] and one["fixing"]["tone"] != "ok"
              for one in page["evidence"]), page["evidence"])
    check_says_self_signed("the package", "".join(bank.package_texts(reference).values()))
    today = datetime.now(timezone(timedelta(hours=8))).date().isoformat()
    said = officer.must_send("hand-ins", {"references": [reference], "on": today})
    check("the suit is handed in", said["refused"] == [], said)
    return reference


def continue_log(bank, *options):
    return run("init-chain", "--continues", bank.bank / "log", "--genesis",
               bank.bank / "genesis.json", *generate_new_keys(bank.config), *options, "--folder",
               bank.shared)


def admit_first_court(bank):
    must_run_guzheng(*bank.init_command(COURT))
    description = bank.chain / COURT / f"witness/{NAMES[COURT]}.json"
    [own] = json.loads((bank.bank / "members.json").read_text())
    posing = bank.folder / "posing.json"
    posing.write_text(json.dumps({**own, "role": "court"}))
    url = f"http://localhost:{bank.base_port}"
    bank.stop("bank")
    for what, options, words in (
            ("the bank as a court", ("--admit", posing), "不是 guzheng init-court"),
            ("an address without a court", ("--url", url), "须与 --admit 同用"),
            ("what is no address", ("--admit", description, "--url", "h 1"), "不能作为账本的地址")):
        done = continue_log(bank, *options)
        check(f"refused: {what}", done.returncode == 1 and words in done.stderr, done)
    made = continue_log(bank, "--admit", description, "--url", url)
    check("one court is enough", "1 家中 1 家" in made.stdout and url in made.stdout, made)
    check("the bank is told to save its time stamps before it agrees",
          "时间戳" in made.stdout and "certificate --all --every" in made.stdout, made)
    done = adopt_new_log(bank.shared, bank.config, "--admit", NAMES[COURT])
    check("the bank agrees", done.returncode == 0 and "法院首次共签" in done.stdout, done)
    rows = json.loads((bank.shared / "genesis.json").read_text())["organisations"]
    check("only the court is a court",
          {row["name"] for row in rows if row["role"] == "court"} == {NAMES[COURT]}, rows)
    must_run_guzheng(*bank.join_command(COURT), "--filer", own["http"], "--filer",
                     OtherFiler(bank).key.vkey)
    # Without time stamps, a certificate always leads to the first checkpoint that fits.
    settings = re.sub(r"^tsa_.*\n", "", bank.config.read_text(), flags=re.MULTILINE)
    bank.config.write_text(settings + (bank.platform / "for-bank.yaml").read_text())


def check_court_vouches_from_its_first_signature(bank, before):
    """Returns the reports on new certificates of all records."""
    history = bank.shared / "policy-history.json"
    bank.start("bank")
    bank.wait_ready()
    waiting = reports_by_record(history, export_certificates(bank.socket, bank.folder / "waiting"))
    check("until the court signs, nothing is witnessed",
          stated_times(waiting).keys() == waiting.keys() >= before.keys(), len(waiting))
    status = run("status", "--socket", bank.socket).stdout
    check("never says 「已固证」: a court is admitted, but has not signed",
          LABEL in status and "已固证" not in status and "已由法院" not in status, status)
    compared = run("reconcile", "--socket", bank.socket).stdout
    check("nor does reconcile", "已签署" in compared and "已固证" not in compared, compared)
    check("nor do the public pages", "self_signer" in bank.read_public("house"))
    latest = max(stated_times(waiting).values())
    until(lambda: datetime.now().timestamp() > latest + 1)
    bank.start(COURT)
    until(lambda: run("reconcile", "--socket", bank.socket, "--record").returncode == 0)
    until(bank.status, log_continuation.is_fully_cosigned)
    old = reports_by_record(history, bank.folder / "before")
    check("the old certificates are self-signed as before",
          stated_times(old) == stated_times(before), len(old))
    after = reports_by_record(history, export_certificates(bank.socket, bank.folder / "after"))
    times = {after[record]["proven_time"] for record in before}
    check("every old record is proved as of the court's first signature, and no earlier",
          len(times) == 1 and times.pop() > latest
          and {one["result"] for one in after.values()} == {"valid"}, times)
    return after


def check_find_has_both_times(bank, record, proven_time):
    lines = dict(line.split(maxsplit=1) for line in describe_record(bank, record).splitlines())
    check("find dates an old record's 固证 by the court's first signature",
          "自行存证" in lines
          and datetime.fromisoformat(lines["固证"]).timestamp() >= proven_time, lines)


def check_reissued_certificate(bank, record):
    must_run_guzheng("certificate", "--socket", bank.socket, "--all", "--package", "-o",
                     bank.folder / "printed/again.gzcert", record["id"])
    with zipfile.ZipFile(bank.folder / "printed/again.gzcert.zip") as z:
        printed = "".join(pdf_text(z.read("certificate.pdf")).split())
    check("a new certificate names the court, and still the bank in full",
          FULL_NAME in printed and NAMES[COURT] in printed and "见证机构" in printed, printed)


def check_platform_takes_own_signature_for_none(bank):
    original = next((bank.folder / "before/files").rglob("*.pdf"))
    own, witnessed = ((bank.folder / when / f"{original.parent.name}.gzcert").read_bytes()
                      for when in ("before", "after"))
    filer, content = OtherFiler(bank), original.read_bytes()
    for upload in PDF, content, own, witnessed:
        filer.put(upload)
    items = [evidence_item(1, content, own), evidence_item(2, content, witnessed),
             evidence_item(3, PDF, own)]
    [answer] = filer.post(build_filing("OWN", evidence=items))
    found = answer["status"]["evidence"]
    check("the platform counts a self-signed certificate as none, and gives it no day",
          [one["result"] for one in found] in (["uncertified", "matches", "differs"],
                                               ["uncertified", "late", "differs"])
          and "fixed" not in found[0].get("fixing", {}), answer)
    report = filer.get(f"/v1/files/{answer['status']['docket'][-1]['files'][0]['sm3']}")[2].decode()
    check("its report says why", LABEL in report and report.count("不晚于：") == 1, report)


def check_suits_are_kept(bank, reference, filed):
    page = bank.officer().must_send(f"suits/{reference}")
    check("the suit that was handed in is unchanged", page["suit"] == filed["suit"], page["suit"])
    check("its evidence is witnessed now",
          not any("is_self_signed" in one["fixing"] for one in page["evidence"]), page["evidence"])
    bank.start("court")
    until(lambda: "running origin=" in bank.log("court"))
    desk, later = CaseCommands(bank), bank.approve_suit(bank.contracts[1])
    until(lambda: desk.ask("yu", "file", later), lambda answer: answer[0] == 0)

    def told():
        suits = [one for one in desk.ask("yu", "status")[1]["suits"] if one["reference"] == later]
        return suits and suits[0]["filings"][0]["status"]

    evidence = until(told)["evidence"]
    check("the court's platform verifies a suit on old records", evidence and all(
        one["result"] != "uncertified" and one["fixing"]["fixed"] for one in evidence), evidence)


def check_absent_court_stops_no_record(bank):
    for name in "court", COURT, "bank":
        bank.stop(name)
    bank.start("bank")
    until(bank.status, lambda status: status and status["clock_is_trusted"])
    taken = bank.submit(bank.batch(part=7, loans=1)[0], wait=False)
    check("a court that is switched off stops no record", taken and count(taken, "accepted"), taken)
    bank.start(COURT)


def check_restore_takes_newest_backup(bank):
    made = json.loads(must_run_guzheng("backup", "--socket", bank.socket, "--json"))
    folder = bank.bank / "backups"
    logs = {path.read_bytes().split(b"genesis=")[1][:64] for path in folder.glob("*.gzbackup")}
    done = run("restore", folder, "--folder", bank.folder / "restored", "--key",
               bank.bank / "recovery-keys/recovery-1.pem")
    check("among the backups of both logs, a restore takes the newest", len(logs) == 2
          and made["sum"] in done.stdout and "主密钥已取回" in done.stdout, (logs, done))


def check_chain(bank, before, after):
    genesis = json.loads((bank.bank / "genesis.json").read_text())
    members.MEMBERS[0] = ("bank", genesis["organisations"][0]["name"], "bank")
    with Cluster("gm", origin=genesis["origin"], log=bank.bank / "log",
                 log_genesis=bank.bank / "genesis.json") as cluster:
        history, on_chain = cluster.chain / "policy-history.json", Bank(cluster, bank.bank)
        shutil.copytree(bank.bank / "log", on_chain.folder / "log")
        done = adopt_new_log(cluster.chain / "shared", on_chain.folder / "config.yaml")
        check("the bank moves to the chain", done.returncode == 0, done)
        on_chain.start()
        try:
            on_chain.submit(on_chain.batch(part=2, loans=1))
            on_chain.until(is_published)
            last = reports_by_record(history,
                                     export_certificates(on_chain.socket, bank.folder / "last"))
        finally:
            on_chain.stop()
        check("the first certificates are still self-signed",
              stated_times(reports_by_record(history, bank.folder / "before"))
              == stated_times(before))
        check("and every record keeps the first court's time", len(last) > len(after)
              and all(last[record]["proven_time"] == one["proven_time"]
                      for record, one in after.items()))


def main():
    with BankAlone() as bank:
        authority = TimeAuthority(bank.folder / "authority")
        url, server = authority.serve()
        bank.set_up(f"tsa_url: {url}\ntsa_every: 1s\ntsa_roots: {authority.root.root}\n")
        check_commands_alone(bank)
        record = check_certificate_alone(bank, authority)
        check("the public pages know", is_self_signed_in_public(bank, record) == (True, True))
        reference = hand_in_suit(bank)
        filed = bank.officer().must_send(f"suits/{reference}")
        until(bank.status, log_continuation.is_fully_cosigned)
        before = reports_by_record(bank.policy,
                                   export_certificates(bank.socket, bank.folder / "before"))
        check("all certificates are self-signed", before and stated_times(before).keys()
              == before.keys())
        admit_first_court(bank)
        after = check_court_vouches_from_its_first_signature(bank, before)
        check("so do the public pages", is_self_signed_in_public(bank, record) == (False, False))
        check_find_has_both_times(bank, record, after[record["id"]]["proven_time"])
        check_reissued_certificate(bank, record)
        check_suits_are_kept(bank, reference, filed)
        check_platform_takes_own_signature_for_none(bank)
        check_absent_court_stops_no_record(bank)
        until(bank.status, log_continuation.is_fully_cosigned)
        check_restore_takes_newest_backup(bank)
        bank.stop_all()
        checked = run("fsck", "--config", bank.config)
        check("the log is whole", checked.returncode == 0, checked)
        if sys.argv[1:] == ["chain"]:
            check_chain(bank, before, after)
        server.shutdown()
    check.finish()


if __name__ == "__main__":
    main()
