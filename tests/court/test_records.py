#!/usr/bin/env python3
"""The court checks all records of a sued loan. The bank really leaves out, hides and replaces a
repayment, with entries on the real log. Bad deliveries are refused whole, and only a judge reads
the good ones."""
import io
import json
import shutil
import struct
import subprocess
import zipfile

from support.consortium import Checks, run
from support.court.court_client import COURT, PDF, evidence_item, sm3
from support.court.court_commands import filing_status
from support.court.court_restore import restore_older_backup
from support.court.dishonest_bank import (
    BANK, CORRECTION, DishonestBank, LoanEntryChain, example_loan, make_zip, original_file_metadata)
from support.documents.self_checking_html import open_embedded_archive
from support.recovery.backups import MASTERS, make_backup_key, restore, run_for_json
from support.waiting import is_listening, until

check = Checks()


def result(answer):
    code, said = answer
    return said["result"] if code == 200 else answer


def held(answer):
    return {m["matter"]: m["seq"] for m in answer[1]["matters"]}


def is_refused(answer, code, *words):
    return answer[0] == code and all(word in answer[1].get("detail", "") for word in words)


def records_of(world, reference):
    return filing_status(world.plaintiff, reference).get("records", {})


def noted_results(world, reference):
    return [e["result"] for e in filing_status(world.plaintiff, reference)["docket"]
            if e["code"] == "records"]


def file_list(world, reference):
    return until(lambda: world.call_as_staff("clerk", f"cases/{BANK}/{reference}/files",
                                             {"act": "make"})[1],
                 lambda files: files["stage"] == "complete")["items"]


def with_false_size(packed, size):
    """The ZIP's only file claims this size, in both of its headers."""
    changed = bytearray(packed)
    struct.pack_into("<I", changed, 22, size)
    struct.pack_into("<I", changed, packed.rindex(b"PK\1\2") + 24, size)
    return bytes(changed)


def piped_by_info_zip(folder, files):
    """Info-ZIP cannot go back in a pipe, so each file's sizes follow its content."""
    folder.mkdir()
    for name, content in files.items():
        (folder / name).write_bytes(content)
    return subprocess.run(["zip", "-qr", "-", folder.name], cwd=folder.parent, check=True,
                          capture_output=True).stdout


def check_refusals(world, loan, other):
    log = world.writer
    good, first = log.certificate_files(loan.entries), log.certificate(loan.entries[0])
    theirs = until(lambda: world.plaintiff.get("/v1/filings/honest/certificate"),
                   lambda answer: answer[0] == 200)[2]
    altered = json.loads(first)
    altered["disclosures"] = list(other.entries[0].disclosures.values())
    faults = {"altered.gzcert": json.dumps(altered), "theirs.gzcert": json.dumps(theirs),
              "other.gzcert": log.certificate(other.entries[-1]), "合同.pdf": PDF,
              "../up.gzcert": first, "empty.gzcert": b"", "huge.gzcert": b" " * (4 * 2 ** 20 + 1)}
    answer = world.deliver_loan_records("honest", {**good, **faults})
    check("each fault is named on a line of its own", answer[0] == 400 and
          sorted(line.split("：")[0] for line in answer[1]["detail"].split("\n")) == sorted(faults)
          and "theirs.gzcert：是其他机构的记录" in answer[1]["detail"], answer)
    bomb = make_zip({"a.gzcert": bytes(2 ** 23)})
    for what, content, word in (
            ("no ZIP", b"no ZIP", "损坏"), ("a cut ZIP", make_zip(good)[:-30], "损坏"),
            ("an empty ZIP", make_zip({}), "没有证书"),
            ("too many files", make_zip({f"{n}.gzcert": b"" for n in range(4097)}), "4096"),
            ("a bomb", with_false_size(bomb, 2 ** 31), "解压后超过"),
            ("a bomb that hides its size", with_false_size(bomb, 100), "a.gzcert：已损坏")):
        answer = world.deliver_loan_records("honest", content)
        check(f"{what} is refused", is_refused(answer, 400, word), answer)
    for body in (b"[]", b'{"about": "honest"}', b'{"about": "honest", "sm3": "%s"}' % (b"0" * 64)):
        check("a request without an uploaded ZIP is refused",
              world.plaintiff.ask("POST", "/v1/records", body, "application/json")[0] == 400)
    check("an unknown suit and another filer's are not found",
          [world.deliver_loan_records("none", good)[0],
           world.deliver_loan_records("honest", good, world.filing_client(1))[0]] == [404, 404])
    check("nothing of all this is kept", noted_results(world, "honest") == [] and
          world.call_as_staff("judge", f"cases/{BANK}/honest/deliveries.zip")[0] == 404)


def check_honest(world, loan):
    """Returns the two ZIPs that the court keeps."""
    files = world.writer.certificate_files(loan.entries)
    names = list(files)
    first = make_zip({"记录/": b"", "记录/.DS_Store": b"x", "__MACOSX/记录/._1.gzcert": b"x",
                      **{f"记录\\{n.upper()}": files[n] for n in (*names[:10], names[-1])}},
                     zipfile.ZIP_STORED)
    answer = world.deliver_loan_records("honest", first)
    check("a first part, as desktops pack it, says where to continue",
          result(answer) == "gap" and held(answer) == {loan.handle: 10}, answer)
    second = piped_by_info_zip(world.folder / "证书", {name: files[name] for name in names[10:]})
    answer = world.deliver_loan_records("honest", second)
    check("all 36 entries are whole", answer == (200, {
        "result": "whole", "as_of": "2026-10-01", "matters": [{"matter": loan.handle, "seq": 36}]}),
          answer)
    check("repeats change nothing", world.deliver_loan_records(
        "honest", second) == world.deliver_loan_records("honest", files) == answer)
    shown = records_of(world, "honest")
    check("the result is green, with one count for the other kinds",
          (shown["words"], shown["is_green"], shown["other_entries"])
          == ("截至2026年10月1日记录连续，共36条", True, 23), shown)
    return [first, second]


def check_privacy(world, zips):
    path = f"cases/{BANK}/honest/deliveries.zip"
    with zipfile.ZipFile(io.BytesIO(world.call_as_staff("judge", path)[1])) as archive:
        check("the judge downloads the ZIPs as they came",
              [archive.read(name) for name in archive.namelist()] == zips, archive.namelist())
    check("a clerk and another court's judge do not",
          [world.call_as_staff(user, path)[0] for user in ("clerk", "stranger")] == [403, 404])
    check("nor does a clerk who knows the digest",
          world.call_as_staff("clerk", f"filings/{BANK}/honest/files/{sm3(zips[0])}")[0] == 404)
    lines = world.call_as_staff("auditor", "log", {"action": "desk.rule"})[1]["lines"]
    check("the download is audited", "下载贷款全部记录的证书" in str(lines), lines)
    listed = file_list(world, "honest")
    check("the file list has no delivery",
          not {sm3(z) for z in zips} & {i["sm3"] for i in listed})
    stored = b"".join(p.read_bytes() for p in (world.place / "platform").rglob("*") if p.is_file())
    check("no delivered value or kind is stored in the clear",
          b"44084.30" not in stored and b"identity.check" not in stored)


def check_left_out_and_hidden(world, loan):
    repayment = loan.entries[27]
    answer = world.deliver_loan_records("hiding", [e for e in loan.entries if e is not repayment])
    check("a repayment that is left out is a gap", result(answer) == "gap" and
          held(answer) == {loan.handle: 27} and
          records_of(world, "hiding")["words"] == "缺少第28条记录", answer)
    answer = world.deliver_loan_records("hiding",
                                        {"28.gzcert": world.writer.certificate(repayment, ())})
    check("one that discloses nothing is withheld", result(answer) == "withheld" and
          records_of(world, "hiding")["words"] == "第28条记录未披露内容", answer)
    check("its disclosure cures that",
          result(world.deliver_loan_records("hiding", [repayment])) == "whole")
    correction = loan.add(CORRECTION, {"corrects": "E1", "field": "还本金额", "value": "1.00"},
                          repayment)
    world.writer.publish()
    until(lambda: noted_results(world, "hiding")[-1] == "stale")
    answer = world.deliver_loan_records("hiding", {
        "37.gzcert": world.writer.certificate(correction, ("corrects", "field"))})
    check("a correction without its value is withheld", result(answer) == "withheld", answer)
    secret = loan.add(CORRECTION, {"corrects": "E1", "field": "payer.account", "value": "1"},
                      repayment)
    world.writer.publish()
    answer = world.deliver_loan_records("hiding", {
        "37.gzcert": world.writer.certificate(correction),
        "38.gzcert": world.writer.certificate(secret, ("corrects", "field"))})
    check("unless the court may not see the field", result(answer) == "whole", answer)


def check_replaced(world, loan, other):
    log, forged = world.writer, loan.fork(27)
    answer = world.deliver_loan_records("forging", {
        **log.certificate_files(forged.entries),
        f"{loan.handle}-27.gzcert": log.certificate(forged.entries[-1], is_redated=True)})
    check("an old tally under a new checkpoint keeps its day",
          (result(answer), answer[1]["as_of"]) == ("stale", "2026-08-07"), answer)
    answer = world.deliver_loan_records("forging", [forged.add_tally()])
    shown = records_of(world, "forging")
    check("a replaced repayment leaves an uncovered period", result(answer) == "whole" and
          (shown["entries"], shown["is_green"], shown["uncovered"]) ==
          (28, False, [{"from": "2026-08-07", "to": "2026-10-01", "days": 55}]), shown)

    borrower, saved = world.serve_and_sign_in_borrower("forging"), log.certificate(loan.entries[27])
    exhibit = {"name": "还款的存证证书", "text": "8月10日已还5万元"}
    for what, file, word in (
            ("another loan's", log.certificate(other.entries[27]), "不是原告关于本案贷款的记录"),
            ("an altered", saved.replace(b"index ", b"index 1"), "核验不通过"),
            ("a cut", saved[:-9], "核验不通过")):
        answer = borrower.submit("hand_in", file, **exhibit)
        check(f"{what} certificate is refused", is_refused(answer, 400, word), answer)
    number = borrower.submit("hand_in", saved, **exhibit)[1]["number"]
    until(lambda: noted_results(world, "forging")[-1] == "contradicted")
    until(lambda: borrower.get(f"papers/{number}/certificate")[0] == 200)
    archive = open_embedded_archive(borrower.get("suit/case.html")[1])
    check("he can read it again, also in the case file and the report",
          borrower.get(f"papers/{number}/file")[1] == saved and
          any(archive.read(name) == saved for name in archive.namelist()
              if name.endswith("还款的存证证书.gzcert")) and
          borrower.get("suit/report.pdf")[0] == 200)
    world.call_as_staff("clerk", f"cases/{BANK}/forging/defendants/2",
                        {"act": "forward", "paper": number})
    sent = next(e for e in filing_status(world.plaintiff, "forging")["docket"]
                if e["code"] == "party_evidence")
    names = [f["name"] for f in sent["files"]]
    check("the plaintiff gets it under a name of its own", len(set(names)) == 3 and
          names[0].endswith(".gzcert") and sent["files"][0]["sm3"] == sm3(saved), sent)
    check("and the file list too", any(i["sm3"] == sm3(saved) and i["name"].endswith(".gzcert")
                                       for i in file_list(world, "forging")))
    check("the contradiction is permanent",
          result(world.deliver_loan_records("forging", loan.entries)) == "contradicted")


def check_joined(world, loan):
    joined = LoanEntryChain(world.writer, loan.contract_no)
    for _ in range(3):
        joined.add("identity.check")
    answer = world.deliver_loan_records("honest", joined.entries)
    check("a matter that no tally names does not belong", is_refused(answer, 400, "不属于本案"))
    answer = world.deliver_loan_records("honest",
                                        [loan.add_tally(joined), *joined.entries[:2]])
    check("a joined matter without its last entry is a gap", result(answer) == "gap" and
          held(answer) == {loan.handle: 37, joined.handle: 2}, answer)
    check("its numbers do not conflict with the head's",
          result(world.deliver_loan_records("honest", joined.entries[2:])) == "whole")
    return joined


def check_restore_and_lag(world, loan, joined):
    lost = loan.add_tally(joined)
    world.writer.publish()
    world.plaintiff = restore_older_backup(
        world, lambda filer: world.deliver_loan_records("honest", [lost], filer))
    answer = world.deliver_loan_records("honest", [loan.add_tally(joined)])
    check("a restored court asks for what it has lost", held(answer)[loan.handle] == 37, answer)
    check("and is whole with it", result(world.deliver_loan_records("honest", [lost])) == "whole")
    world.stop("court-high")  # the platform copies the log from this witness
    ahead = [loan.add_tally(joined)]
    answer = world.post_loan_records("honest", ahead)
    check("an entry beyond the court's copy is put off", is_refused(answer, 503, "尚未同步"),
          answer)
    world.start("court-high")
    check("and taken when the copy has caught up",
          result(world.deliver_loan_records("honest", ahead)) == "whole")


def check_evidence(world, loan):
    """The bank's own further evidence contradicts its delivery, and the bank replaces the item."""
    world.deliver_loan_records("showing", loan.entries)
    note = loan.fork(27).add("evidence.note", {"file/1": original_file_metadata("说明.pdf", PDF)})
    world.writer.publish()
    certificate = world.writer.certificate(note)
    world.plaintiff.put(certificate)
    later = {"kind": "supplement", "court": COURT, "about": "showing"}
    world.commands.act("clerk", "supplement", "showing", "--reason", "claims_unclear")
    world.plaintiff.post({**later, "reference": "S1",
                          "evidence": [evidence_item(3, PDF, certificate)]})
    until(lambda: noted_results(world, "showing")[-1] == "contradicted")
    world.commands.act("clerk", "supplement", "showing", "--reason", "claims_unclear")
    replaced = world.plaintiff.post({**later, "reference": "S2",
                                     "evidence": [evidence_item(3, PDF)]})
    check("a contradiction by evidence outlasts the item", replaced[0].get("status") and
          result(world.deliver_loan_records("showing", loan.entries)) == "contradicted", replaced)


def check_ageing(world, loan):
    world.case_number("hiding")
    world.add_docket_entry("judge", "hiding", "dismissed", PDF + b"%ruling")
    answer = world.deliver_loan_records("hiding", loan.entries[:1])
    check("a decided suit takes no delivery", answer[0] == 409, answer)
    world.advance_to_day("10-09")
    check("the records are whole on the eighth day", records_of(world, "honest")["is_green"])
    world.advance_to_day("10-10")
    world.file_suit("later", loan)  # wakes the platform's jobs
    until(lambda: noted_results(world, "honest")[-1] == "stale")
    check("and stale on the ninth, unless the suit is decided",
          [records_of(world, r)["result"] for r in ("honest", "hiding")] == ["stale", "whole"])


def check_backup(world):
    """The court gets new master keys, and later comes back from a backup in another folder."""
    def holdings():
        world.staff = {}
        case = world.call_as_staff("judge", f"cases/{BANK}/forging")[1]
        packed = world.call_as_staff("judge", f"cases/{BANK}/forging/deliveries.zip")[1]
        with zipfile.ZipFile(io.BytesIO(packed)) as archive:
            return case["records"], [archive.read(name) for name in archive.namelist()]

    config, new, before = world.place / "platform.yaml", world.folder / "restored", holdings()
    world.stop("court")
    with open(config, "a", encoding="utf-8") as file:
        file.write(f"backup_keys: ['{make_backup_key(world, 'safe')}']\n")
    done = run("make-master", "--replace", "--config", config, "--by", "管理员")
    assert done.returncode == 0, done
    world.start_platform()
    made = run_for_json("court", "backup", "--to", world.folder / "shelf", "--config", config)
    world.stop("court")
    done = restore(world, made["file"], new)
    assert done.returncode == 0, done
    for name in MASTERS:
        shutil.copy(world.place / f"platform-{name}", new)
    world.start_program("court", "court", new / "platform.yaml")
    until(lambda: is_listening(world.desk_port))
    check("a contradiction and its ZIPs survive new master keys and a restore",
          holdings() == before and before[0]["result"] == "contradicted")


def main():
    with DishonestBank() as world:
        log = world.start_evidence_log()
        loans = {name: example_loan(log, f"HT-{name}")
                 for name in ("honest", "hiding", "forging", "showing")}
        honest, hiding, forging, showing = loans.values()
        world.start_court()
        world.simulate_default_period(loans.values(), repaying_loans=loans.values())
        for reference, loan in loans.items():
            loan.add_tally()
            world.file_suit(reference, loan, batch="sandbox:accept" if loan is not showing else "B")
        world.case_number("honest")
        check("the rules announce deliveries",
              world.plaintiff.get("/v1/policy")[2]["takes_records"])
        check_refusals(world, honest, hiding)
        check_privacy(world, check_honest(world, honest))
        check_left_out_and_hidden(world, hiding)
        check_replaced(world, forging, honest)
        check_evidence(world, showing)
        check_restore_and_lag(world, honest, check_joined(world, honest))
        check_ageing(world, hiding)
        check_backup(world)
    check.finish()


if __name__ == "__main__":
    main()
