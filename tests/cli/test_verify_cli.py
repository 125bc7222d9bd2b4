#!/usr/bin/env python3
"""guzheng verify as others script it: exit status, JSON, folders, sets, and what it says."""
import base64
import itertools
import json
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

PROGRAM = sys.argv[1]
VECTORS = Path(sys.argv[2])
SOURCES = Path(__file__).resolve().parents[2] / "src"
STATUS = {"valid": 0, "invalid": 1, "incomplete": 3, "unusable": 2}
failed = 0


def check(what, truth, detail=""):
    global failed
    print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {detail}"))
    failed += not truth


def verify(*arguments, policy="gm.policy"):
    """(exit status, standard output, standard error)"""
    given = [] if policy is None else ["--policy", str(VECTORS / policy)]
    out = subprocess.run([PROGRAM, "verify", *given, *map(str, arguments)], capture_output=True,
                         text=True, timeout=60, stdin=subprocess.DEVNULL)
    return out.returncode, out.stdout, out.stderr


def lines(text):
    return [json.loads(line) for line in text.splitlines()]


def alone(root, name):
    """A certificate with nothing beside it: what lies there counts as given."""
    return copy(root / "alone", name) / name


def vectors_through_the_program(root):
    wrong = []
    for row in json.loads((VECTORS / "vectors.json").read_text()):
        files = [VECTORS / f for f in row["files"]]
        status, out, err = verify("--json", alone(root, row["certificate"]), *files,
                                  policy=row["policy"])
        fits = status == STATUS[row["result"]]
        if fits and row["result"] != "unusable":
            report = json.loads(out)
            fits = report["result"] == row["result"] and report["check"] == row.get("check")
            if row["result"] != "invalid":
                fits &= all(report[t] == row[t] for t in ("quorum_time", "proven_time"))
        else:
            fits &= out == "" and err != ""
        if not fits:
            wrong.append(row["about"])
    check("all vectors: status, failed check and times", not wrong, wrong[:5])


def a_second_certificate_is_no_original():
    two = [VECTORS / "gm-001.gzcert", VECTORS / "gm-003.gzcert"]
    status, out, err = verify(*two)
    check("two certificates: what to do is said", status == 2 and out == "" and "--set" in err
          and "gm-003.gzcert" in err, err)
    status, out, _ = verify("--set", *two)
    check("and that works", status in (0, 3) and "gm-003" in out, out)


def report_as_json(root):
    status, out, _ = verify("--json", VECTORS / "gm-001.gzcert", VECTORS / "gm-contract-0.pdf")
    r = json.loads(out)
    check("good: status 0", status == 0)
    check("good: members", {"result", "check", "reason", "checks", "entry", "disclosed",
                            "quorum_time", "proven_time", "times"} <= r.keys(), r.keys())
    check("good: nothing failed", r["check"] is None and r["reason"] is None)
    check("good: eight checks in order", [c["check"] for c in r["checks"]] == list(range(1, 9)))
    check("good: outcomes", [c["outcome"] for c in r["checks"]]
          == ["passed"] * 6 + ["not_checked"] * 2, r["checks"])
    check("good: disclosed values", r["disclosed"]["amount"] == "10000.00"
          and r["disclosed"]["file/1"]["size"] == 20, r["disclosed"])
    check("good: witnesses and lag", r["times"]["witnesses"]["court.sd"] == 1772677800
          and r["times"]["lag_recorded_ms"] == 3602000, r["times"])
    check("good: over the kind's late_after of an hour", r["times"]["late"] is True, r["times"])
    status, out, _ = verify("--json", "--lang", "en", VECTORS / "gm-001.gzcert",
                            VECTORS / "gm-contract-0-altered.pdf")
    r = json.loads(out)
    check("altered original: status 1, check 3", (status, r["check"]) == (1, 3))
    check("altered original: reason", r["reason"]
          == "a given file is none of the disclosed originals", r["reason"])
    check("later checks are not reached", r["checks"][4]["outcome"] == "not_reached")
    status, out, _ = verify("--json", alone(root, "gm-002.gzcert"))
    check("original not given: status 3", status == 3 and json.loads(out)["files_missing"] == 1)


def report_for_people(root):
    status, out, _ = verify(VECTORS / "gm-001.gzcert", VECTORS / "gm-contract-0.pdf")
    wanted = ["核验结论：有效", "张伟", "10000.00", "提交机构自称", "不晚于 2026-03-05 10:30:02",
              "固证时延", "court.sd", "本核验不证明", "不是联盟链", "小微快贷借款合同.pdf"]
    check("good: the report says it all", status == 0 and all(w in out for w in wanted),
          [w for w in wanted if w not in out])
    _, out, _ = verify(VECTORS / "gm-001.gzcert", VECTORS / "gm-contract-0-altered.pdf")
    check("bad: first line and what to do next", out.splitlines()[0].startswith("核验结论：无效。第 3 项")
          and out.splitlines()[1].startswith("下一步："), out[:200])
    check("bad: values are marked as not proven", "不得采信" in out)
    _, out, _ = verify("--lang", "en", alone(root, "gm-001.gzcert"))
    check("English", out.startswith("Verdict: incomplete.") and "does not prove" in out, out[:100])
    unsafe = re.compile(r"[\x00-\x09\x0b-\x1f\x7f-\x9f\u200e\u200f\u202a-\u202e\u2066-\u2069]")
    dirty = [c.name for c in VECTORS.glob("gm-*.gzcert") if unsafe.search(verify(c)[1])]
    check("no control or direction character reaches the terminal", not dirty, dirty)


def every_reason_is_in_chinese():
    told = set()
    for name in ("certificate", "entry", "disclosure", "verify", "verify_set"):
        text = (SOURCES / f"core/{name}.c").read_text()
        reason = r'(?:why, |fail\(v, |why = |reason = |end, |\[\] =)((?:\s*"[^"]+")+)'
        for found in re.finditer(reason, text):
            told.add("".join(re.findall(r'"([^"]+)"', found[1])))
        told |= set(re.findall(r'return "([^"]+ [^"]+)"', text))
        for table in re.finditer(r'member_defects\[\w+\] = \{([^}]+)\}', text):
            told |= set(re.findall(r'"([^"]+)"', table[1]))
    for name in ("pdf_read", "package_read"):
        text = (SOURCES / f"document/{name}.c").read_text()
        reason = r'(?:refuse\(r,|damaged\[\] =|too_deep\[\] =|why =)\s*"([^"]+)"'
        told |= set(re.findall(reason, text))
    for name in ("policy", "policy_history"):
        text = (SOURCES / f"core/{name}.c").read_text()
        told |= set(re.findall(r'(?:refuse\((?:p|why|&rows->why),|why =)\s*"([^"]+)"', text))
    table = (SOURCES / "core/wording.c").read_text()
    known = set(re.findall(r'\{"([^"]+)",\s*"', table))
    missing = {t for t in told - known if " " in t and t != "the checkpoint cannot be read"}
    check("reasons were found in the sources", len(told) > 50, len(told))
    check("every reason has its Chinese sentence", not missing, missing)


def wrong_usage(folder):
    good = VECTORS / "gm-001.gzcert"
    status, out, err = verify(good, policy=None)
    if not Path("/etc/guzheng/policy").exists():
        check("no policy: status 2, what to do", status == 2 and out == "" and "--policy" in err,
              err)
    for what, arguments in [("policy is not there", ["--policy", folder / "none", good]),
                            ("no certificate", ["--policy", VECTORS / "gm.policy"]),
                            ("unknown option", ["--quick", good]),
                            ("unknown language", ["--lang", "fr", good]),
                            ("certificate is not there", [folder / "none.gzcert"]),
                            ("original is not there", [good, folder / "none.pdf"]),
                            ("original is a folder", [good, folder]),
                            ("folder without certificates", [copy(folder / "bare")])]:
        status, out, err = verify(*arguments)
        check(f"{what}: status 2, nothing on standard output",
              status == 2 and out == "" and err != "", (status, out[:80]))
    for content, what in [(b"%PDF-1.7\n", "PDF"), (b"PK\x03\x04....", "ZIP")]:
        (folder / "other").write_bytes(content)
        status, out, err = verify("--json", folder / "other")
        check(f"a {what} that is none fails check 1", status == 1 and json.loads(out)["check"] == 1,
              err)
    status, out, _ = verify("--help")
    check("--help", status == 0 and out.startswith("usage: guzheng verify"))
    status = subprocess.run([PROGRAM, "nonsense"], capture_output=True, check=False).returncode
    check("unknown subcommand: status 2", status == 2)


def copy(folder, *names):
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    for name in names:
        shutil.copy(VECTORS / name, folder)
    return folder


def folders(root):
    folder = copy(root / "set", *(f"gm-{n}.gzcert" for n in (173, 174, 175)))
    status, out, _ = verify("--json", folder)
    check("folder of three: valid", status == 0 and lines(out)[-1]["summary"]["valid"] == 3, out)
    (folder / "gm-174.gzcert").unlink()
    status, out, _ = verify("--json", folder)
    found = lines(out)[-2]["finding"]
    check("number 2 missing: status 3, listed", status == 3 and found["kind"] == "missing"
          and (found["seq_from"], found["seq_to"]) == (2, 2), out)
    folder = copy(root / "set", *(f"gm-{n}.gzcert" for n in (173, 174, 175, 176)))
    status, out, _ = verify("--json", folder)
    results = {Path(r["certificate"]).stem: (r["result"], r["check"]) for r in lines(out)
               if "certificate" in r}
    check("two entries with one seq: both invalid, check 9, nobody else", status == 1 and results ==
          {"gm-173": ("valid", None), "gm-174": ("invalid", 9), "gm-175": ("valid", None),
           "gm-176": ("invalid", 9)}, results)
    status, out, _ = verify(folder)
    check("for people: a line each, findings, a summary", status == 1 and "比对：" in out
          and out.splitlines()[-1].startswith("共 4 份证书：有效 2，无效 2"), out)
    copy(root / "set", "gm-003.gzcert", "gm-006.gzcert")
    (root / "set/broken.gzcert").write_text("{}")
    status, out, _ = verify("--json", root / "set")
    check("one broken among good ones: status 1", status == 1
          and lines(out)[-1]["summary"]["invalid"] == 1)


def many_checkpoints(root):
    """Each order of a note's signatures is a note of its own: enough of them are verified together,
    where one that is wrong must be found, and spoil no other."""
    folder = copy(root / "many")
    certificate = json.loads((VECTORS / "gm-003.gzcert").read_text())
    head, signatures = certificate["proof"].rsplit("\n\n", 1)
    orders = list(itertools.permutations(signatures.splitlines(keepends=True)))
    for n, order in enumerate(orders):
        text = "".join(order)
        if n == 20:
            at = text.index("\n") - 20
            text = text[:at] + ("A" if text[at] != "A" else "B") + text[at + 1:]
        certificate["proof"] = head + "\n\n" + text
        (folder / f"c-{n:02}.gzcert").write_text(json.dumps(certificate, ensure_ascii=False))
    status, out, _ = verify("--json", folder)
    bad = [Path(r["certificate"]).stem for r in lines(out) if r.get("result") != "valid"
           and "certificate" in r]
    check("one wrong signature among many checkpoints: that one alone", status == 1
          and len(orders) == 24 and bad == ["c-20"] and len(lines(out)) == 25, (bad, out[-300:]))


def originals_of_a_folder(root):
    for place in ("gm-001-contract.pdf", "files/gm-001/contract.pdf"):
        folder = copy(root / "originals", "gm-001.gzcert")
        (folder / place).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(VECTORS / "gm-contract-0.pdf", folder / place)
        status, out, _ = verify("--json", folder)
        check(f"original at {place} is found", status == 0
              and lines(out)[0]["originals"][0]["path"].endswith(place), out)
        shutil.copy(VECTORS / "gm-contract-0-altered.pdf", folder / place)
        status, out, _ = verify("--json", folder)
        check(f"altered original at {place}: status 1, check 3",
              status == 1 and lines(out)[0]["check"] == 3, out)
    folder = copy(root / "originals", "gm-001.gzcert")
    shutil.copy(VECTORS / "gm-001.gzcert", folder / "a.gzcert")
    shutil.copy(VECTORS / "gm-003.gzcert", folder / "a-1.gzcert")
    shutil.copy(VECTORS / "gm-contract-0-altered.pdf", folder / "a-1-x.pdf")
    _, out, _ = verify("--json", folder)
    by_name = {Path(r["certificate"]).name: r["result"] for r in lines(out) if "certificate" in r}
    check("a file is meant for the longest stem, so it is no altered original of another",
          by_name == {"a.gzcert": "incomplete", "a-1.gzcert": "valid",
                      "gm-001.gzcert": "incomplete"}, by_name)


# --- as files come back from people ---------------------------------------------------------------

def originals_under_any_name(root):
    original, scan = VECTORS / "gm-contract-0.pdf", root / "scan.png"
    scan.write_bytes(b"\x89PNG a scan")
    for place in ("合同.pdf", "原件/合同.pdf", "files/1-合同.pdf", "下载/微信/合同(1).pdf"):
        folder = copy(root / "people", "gm-001.gzcert")
        (folder / place).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(original, folder / place)
        shutil.copy(scan, folder)
        status, out, _ = verify("--json", folder)
        check(f"{place}: found by its content", status == 0
              and lines(out)[0]["originals"][0]["path"].endswith(place), out)
        check("and what belongs to nothing is named", [Path(p).name for p in
              lines(out)[-1]["summary"]["not_checked"]] == ["scan.png"], out)
        _, out, _ = verify(folder)
        check("to people too", "未核验" in out and "scan.png" in out and "无效 0" in out, out)
    folder = copy(root / "people", "gm-001.gzcert")
    shutil.copy(original, folder / "合同.pdf")
    status, out, _ = verify("--json", folder / "gm-001.gzcert")
    check("one certificate: what lies beside it is looked at", status == 0
          and Path(json.loads(out)["originals"][0]["path"]).name == "合同.pdf", out)
    altered = VECTORS / "gm-contract-0-altered.pdf"
    status, out, _ = verify("--json", folder / "gm-001.gzcert", altered)
    check("but not in place of a file that was given", status == 1, out)
    status, out, _ = verify("--json", folder / "gm-001.gzcert", original, scan)
    check("one paper too many: valid, and named", status == 0
          and [Path(p).name for p in json.loads(out)["strays"]] == ["scan.png"], out)
    _, out, _ = verify(folder / "gm-001.gzcert", original, scan)
    check("to people too", "scan.png 不属于该证书" in out, out[:300])
    parent = copy(root / "parent")
    for name in ("一", "二"):
        shutil.copytree(folder, parent / name)
    status, out, _ = verify("--json", parent)
    check("certificates in folders of a folder that has none", status == 0
          and lines(out)[-1]["summary"]["certificates"] == 2, out)
    shutil.copy(VECTORS / "gm-003.gzcert", parent)
    (parent / "二/坏.gzcert").write_text("{}")
    status, out, _ = verify("--json", parent)
    check("also of one that has some itself", status == 1
          and lines(out)[-1]["summary"]["certificates"] == 4, out)
    status, out, _ = verify("--set", "--json", folder / "gm-001.gzcert", original, scan)
    check("likewise with --set", status == 0 and "stray_original" in out, out)


def compared_with_nothing(root):
    """A file of which the certificate says nothing is neither confirmed nor called a forgery."""
    folder = copy(root / "nothing", "gm-001.gzcert", "gm-contract-0.pdf")
    beside, lone = folder / "gm-001.gzcert", alone(root, "gm-001.gzcert")
    altered, bare = VECTORS / "gm-contract-0-altered.pdf", VECTORS / "gm-003.gzcert"
    files = copy(root / "given")
    for name, content in [("photo.JPG", b"\xff\xd8\xff\xe0"), ("IMG_0001", b"\xff\xd8\xff\xe1"),
                          ("IMG_0002.HEIC", b"\0\0\0\x18ftypheic"), ("合同.docx", b"PK\x03\x04"),
                          ("renamed.jpg", altered.read_bytes())]:
        (files / name).write_bytes(content)
    for what, certificate, file, cause in [
            ("a certificate without an original", bare, altered, "未披露原件"),
            ("a photo", lone, files / "photo.JPG", "照片无法核对"),
            ("a photo, while the original lies beside", beside, files / "photo.JPG", "照片无法核对"),
            ("a photo without a suffix", lone, files / "IMG_0001", "照片无法核对"),
            ("a phone's photo", lone, files / "IMG_0002.HEIC", "照片无法核对"),
            ("a copy for Word", lone, files / "合同.docx", "不是同一种格式")]:
        status, out, _ = verify(certificate, file)
        verdict = out.splitlines()[0]
        check(f"never says 「有效」: nor 无效, of a file compared with nothing ({what})",
              status == 1 and "有效" not in verdict
              and verdict.startswith("核验结论：没有核对") and cause in verdict
              and file.name in verdict and "无效" not in out and "下一步：" in out, out)
        status, out, _ = verify("--json", certificate, file)
        said = json.loads(out)
        check(f"{what}: scripts read what they always did", status == 1 and said["uncompared"]
              and (said["result"], said["check"]) == ("invalid", 3)
              and said["checks"][2]["outcome"] == "failed", said)
        status, out, _ = verify("--set", certificate, file)
        check(f"{what}: in a list too", status == 1 and out.endswith("总体：有文件没有核对\n"), out)
    for form in ([], ["--set"]):
        status, out, _ = verify(*form, lone, files / "renamed.jpg")
        check(f"an altered PDF is one under any name {form}", status == 1
              and ("总体：无效" if form else "核验结论：无效") in out, out)
    forged = json.loads(lone.read_text())
    forged["proof"] = forged["proof"].replace("index 0", "index 1")
    (files / "forged.gzcert").write_text(json.dumps(forged))
    status, out, _ = verify(files / "forged.gzcert", files / "photo.JPG")
    check("a photo hides no forged certificate", status == 1 and "核验结论：无效。第 4 项" in out, out)
    verify("--render", files / "certificate.pdf", beside)
    with zipfile.ZipFile(files / "package.zip", "w") as package:
        package.write(beside, "certificate.gzcert")
        package.write(files / "certificate.pdf", "certificate.pdf")
        package.write(folder / "gm-contract-0.pdf", "files/1.pdf")
    statuses = [verify(files / "package.zip", *given)[0]
                for given in ([], [folder / "gm-contract-0.pdf"], [files / "photo.JPG"])]
    status, out, _ = verify(files / "package.zip", altered)
    check("never says 「有效」: of one's own altered copy, since the package has the right one",
          statuses == [0, 0, 1] and status == 1 and "核验结论：无效。第 3 项" in out, (statuses, out))
    shutil.copy(files / "photo.JPG", copy(root / "photo", "gm-001.gzcert") / "gm-001-照片.jpg")
    status, out, _ = verify(root / "photo")
    check("a photo in a folder", status == 1 and "：没有核对：照片无法核对" in out
          and "无效 0" in out and out.endswith("总体：有文件没有核对\n"), out)
    status, out, _ = verify("--set", VECTORS / "gm-173.gzcert", VECTORS / "gm-175.gzcert")
    check("other records of a loan are a note", status == 3 and "2 份均有效；同一事项另有 1 条" in out
          and "总体：尚不完整" not in out, out)


def unpacked_packages(root):
    """As in the package itself, what lies in files/ is given."""
    folder = copy(root / "package")
    shutil.copy(VECTORS / "gm-001.gzcert", folder / "certificate.gzcert")
    (folder / "files").mkdir()
    for original, expected in (("gm-contract-0.pdf", 0), ("gm-contract-0-altered.pdf", 1)):
        shutil.copy(VECTORS / original, folder / "files/1-合同.pdf")
        status, out, _ = verify(folder)
        check(f"unpacked with {original}", status == expected, out)
    shutil.rmtree(folder / "files")
    (folder / "certificate-附件").mkdir()
    (folder / "certificate-附件/说明.txt").write_text("")
    status, out, _ = verify(folder)
    check("a folder of its name has other papers too", status == 3, out)


def renamed_certificates(root):
    folder, page = root / "renamed", root / "page.pdf"
    verify("--render", page, VECTORS / "gm-003.gzcert")
    copy(folder, "gm-001.gzcert", "gm-contract-0.pdf")
    shutil.copy(VECTORS / "gm-006.gzcert", folder / "证书.gzcert.txt")
    shutil.copy(page, folder / "存证证书.PDF")
    status, out, _ = verify("--json", folder)
    names = {Path(r["certificate"]).name for r in lines(out) if "certificate" in r}
    check("certificates are found under other names", status in (0, 3)
          and names == {"gm-001.gzcert", "证书.gzcert.txt", "存证证书.PDF"}, names)
    copy(folder, "gm-003.gzcert")
    shutil.copy(page, folder / "gm-003.pdf")
    status, out, _ = verify("--json", folder)
    check("the page beside its certificate is the same one", status == 0 and len(lines(out)) == 2
          and lines(out)[-1]["summary"]["not_checked"] == [], out)
    status, out, _ = verify("--json", folder / "gm-003.gzcert", folder / "gm-003.pdf")
    check("also where both are given", status == 0 and json.loads(out)["strays"] == [], out)


def saved_by_an_editor(root):
    """As Notepad saves: nothing is called a forgery, and what helps is said."""
    content = (VECTORS / "gm-003.gzcert").read_text()
    policy = (VECTORS / "gm.policy").read_bytes()
    for name, saved, word in [("mark", content.encode("utf-8-sig"), "BOM"),
                              ("utf16", content.encode("utf-16"), "UTF-16"),
                              ("cut", content.encode()[:2000], "不完整"),
                              ("empty", b"", "文件为空"), ("scan", b"\xff\xd8\xff\xe0", "不是存证证书")]:
        path = root / f"{name}.gzcert"
        path.write_bytes(saved)
        status, out, _ = verify(path)
        check(f"{name}: cause and remedy, two lines, never 无效", status == 1 and word in out
              and "下一步：" in out and len(out.splitlines()) == 2 and "无效" not in out, out)
        status, out, _ = verify("--json", path)
        check(f"{name}: check 1", status == 1 and json.loads(out)["check"] == 1, out)
    for name, saved, word in [("crlf", policy.replace(b"\n", b"\r\n"), "CRLF"),
                              ("mark", b"\xef\xbb\xbf" + policy, "BOM"),
                              ("utf16", policy.decode().encode("utf-16"), "UTF-16")]:
        (root / "policy").write_bytes(saved)
        status, _, err = verify("--policy", root / "policy", VECTORS / "gm-003.gzcert")
        check(f"policy, {name}: cause and remedy", status == 2 and word in err and "原文件" in err,
              err)
    folder = copy(root / "saved", "gm-003.gzcert")
    shutil.copy(root / "mark.gzcert", folder)
    _, out, _ = verify(folder)
    check("in a folder: not counted among the forged", "无效 0" in out and "不能核验 1" in out
          and out.endswith("总体：有证书不能核验\n"), out)


def altered_value(root):
    certificate = json.loads((VECTORS / "gm-001.gzcert").read_text())
    at, salted = next((i, d) for i, d in enumerate(certificate["disclosures"])
                      if "amount" in unfold(d))
    certificate["disclosures"][at] = fold(unfold(salted).replace("10000.00", "100000.00"))
    (root / "altered.gzcert").write_text(json.dumps(certificate, ensure_ascii=False))
    status, out, _ = verify("--json", root / "altered.gzcert")
    said = json.loads(out)
    check("the altered value is named, the others are listed", (status, said["check"]) == (1, 2)
          and said["altered"] == {"amount": "100000.00"} and "borrower.name" in said["disclosed"]
          and "amount" not in said["disclosed"] and "file/1" in said["disclosed"], said)
    _, out, _ = verify(root / "altered.gzcert")
    check("in the first line", "合同金额 amount" in out.splitlines()[0], out[:300])


def unfold(disclosure):
    return base64.urlsafe_b64decode(disclosure + "=" * (-len(disclosure) % 4)).decode()


def fold(text):
    return base64.urlsafe_b64encode(text.encode()).decode().rstrip("=")


def lists():
    names = [VECTORS / f"gm-{n}.gzcert" for n in ("001", "003")]
    status, out, _ = verify("--set", "--json", *names, VECTORS / "gm-contract-0.pdf")
    check("--set: the original goes where it fits", len(lines(out)[0]["originals"]) == 1
          and lines(out)[1]["originals"] == [] and lines(out)[0]["result"] == "valid", out[:300])
    status, out, _ = verify("--set", "--json", *names, VECTORS / "gm-contract-0-altered.pdf")
    check("--set: one that fits nowhere: status 1", status == 1
          and any(r.get("finding", {}).get("kind") == "stray_original" for r in lines(out)), status)
    wrong = []
    for row in json.loads((VECTORS / "sets.json").read_text()):
        status, _, _ = verify("--set", *(VECTORS / c for c in row["certificates"]),
                              policy=row["policy"])
        if status != STATUS[row["result"]]:
            wrong.append((row["about"], status))
    check("all published sets", not wrong, wrong)


def main():
    with tempfile.TemporaryDirectory(prefix="guzheng-verify-") as folder:
        vectors_through_the_program(Path(folder))
        report_as_json(Path(folder))
        a_second_certificate_is_no_original()
        report_for_people(Path(folder))
        every_reason_is_in_chinese()
        wrong_usage(Path(folder))
        folders(Path(folder))
        many_checkpoints(Path(folder))
        originals_of_a_folder(Path(folder))
        originals_under_any_name(Path(folder))
        compared_with_nothing(Path(folder))
        unpacked_packages(Path(folder))
        renamed_certificates(Path(folder))
        saved_by_an_editor(Path(folder))
        altered_value(Path(folder))
        lists()
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
