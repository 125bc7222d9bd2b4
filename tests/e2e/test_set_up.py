#!/usr/bin/env python3
"""From nothing to a cosigned record and its verified certificate, by init-bank, init-court and
init-chain --witnessed. What is wrong is refused with its remedy, and changes nothing."""
import json
import os
import re
import shutil
import subprocess

from support.consortium import COURTS, PROGRAM, Checks, count, run
from support.install.new_consortium import BANK, InstalledConsortium, must_run_guzheng
from support.waiting import until

URL = "http://10.1.0.2:18080"
PLATFORM = ["--platform", "https://filing.example", "--court", "鲁9902=云汀市青棠区人民法院"]


def contents(folder):
    return {path: path.is_file() and path.read_bytes() for path in folder.rglob("*")}


def check_refused(new, check, arguments, words, status=1):
    before = contents(new.folder)
    done = run(*arguments)
    check(f"refused, and nothing changed: {words}", done.returncode == status
          and words in done.stderr and contents(new.folder) == before, done)


def check_arguments(new, check):
    bank = ["init-bank", "--folder", new.folder / "no/bank"]
    court = ["init-court", "--folder", new.folder / "no", "--name", "court.yt", "--url", URL]
    for arguments, words, status in [
            ([*bank, "--name", BANK], "--url", 2),
            ([*bank, "--name", "云汀农商行", "--url", URL], "小写字母", 2),
            ([*bank, "--name", BANK, "--url", URL + "/log"], "--url 须为", 2),
            ([*bank, "--name", BANK, "--url", URL, "--pages", "http://suits.example:80"],
             "--pages 须为 https", 2),
            ([*bank, "--name", BANK, "--url", URL, "--pages", "https://a.example;"], "--pages", 2),
            ([*bank, "--name", BANK, "--url", URL, "--pages", "https://a.example", "--push",
              "https://a.example:443"], "端口 443", 1),
            ([*bank, "--name", BANK, "--url", URL, "--pages", "https://a.example:18081"],
             "端口 18081", 1),
            ([*bank, "--join", new.shared, "--name", BANK], "属于第一步", 2),
            ([*bank, "--join", new.shared], "尚未执行第一步", 1),
            ([*court, *PLATFORM[:2]], "还须给出 --court", 2),
            ([*court, *PLATFORM, *PLATFORM[2:]], "重复", 1),
            ([*court, *PLATFORM, "--case-system", URL, "--case-system-key", "none"], "none", 1)]:
        check_refused(new, check, arguments, words, status)


def check_gathering(new, check):
    bank, high, *others = new.member_description_files()
    must_run_guzheng("init-court", "--name", "court.x", "--url", URL, "--suite", "intl", "--folder",
                     new.folder / "intl")
    renamed = new.folder / "renamed.json"
    renamed.write_text(json.dumps({**json.loads(high.read_text()), "organisation": "court.x"}))
    for files, words in [([high, *others], "缺少银行"), ([bank], "缺少法院"),
                         ([bank, high, high], "同名"), ([bank, renamed], "被改动"),
                         ([bank, new.folder / "intl/witness/court.x.json"], "--suite"),
                         ([bank, new.bank / "suits.json"], "不是 init-bank"),
                         ([bank, new.bank / "log.pem"], "不是完整的 JSON")]:
        check_refused(new, check, ["init-chain", "--witnessed", "--folder", new.folder / "no",
                                   *files], words)
    check_refused(new, check, ["init-chain", "--witnessed", "--folder", new.shared, bank, high],
                  "已存在")
    must_run_guzheng("init-chain", "--witnessed", "--folder", new.folder / "again", *others, high,
                     bank)
    check("the order of the descriptions does not matter",
          (new.folder / "again/policy").read_bytes() == new.policy.read_bytes())
    check("nothing that is handed on has a private key", not any(
        b"PRIVATE" in path.read_bytes() for path in [bank, high, *new.shared.iterdir()]))


def check_joining(new, check):
    _, *courts = new.member_description_files()
    twin = new.folder / "twin"
    must_run_guzheng("init-bank", "--name", BANK, "--url", new.addresses["bank"], "--folder", twin)
    must_run_guzheng("init-chain", "--witnessed", "--folder", twin / "C", twin / f"{BANK}.json",
                     *courts[1:])
    check_refused(new, check, new.join_command("bank", twin / "C"), "不是本机的")
    check_refused(new, check, new.join_command(COURTS[0], twin / "C"), "缺少本机构")
    for name in "policy", "genesis.json":
        altered = shutil.copytree(new.shared, new.folder / f"altered-{name}")
        (altered / name).write_text((altered / name).read_text().replace("courts 2", "courts 1"))
        check_refused(new, check, new.join_command("bank", altered), f"{name} 与")
    own = (new.bank / "http.pem").read_bytes()
    (new.bank / "http.pem").write_bytes((twin / "http.pem").read_bytes())
    check_refused(new, check, new.join_command("bank"), "不是第一步生成的")
    (new.bank / "http.pem").write_bytes(own)
    (new.bank / "nginx.conf").write_text("# somebody's own\n")
    check_refused(new, check, new.join_command("bank"), "不会覆盖")
    (new.bank / "nginx.conf").unlink()


def check_faults(new, check):
    """The disk refuses the first write, the second …, until the step is done."""
    folder = new.folder / "faulty"
    first = ["init-court", "--name", "court.f", "--url", URL, *PLATFORM, "--folder", folder]
    second = ["init-court", "--join", folder / "C", "--folder", folder]
    for step in first, second:
        before, after = contents(folder), 0
        while subprocess.run([PROGRAM, *map(str, step)], capture_output=True, check=False, env={
                **os.environ, "GUZHENG_TEST_FAULT": f"write:{after}:ENOSPC"}).returncode != 0:
            if contents(folder) != before or (after := after + 1) > 100:
                return check("a full disk leaves nothing", False, (after, contents(folder).keys()))
        check(f"a full disk leaves nothing, at any of {after} writes", after > 5)
        if step is first:
            (folder / "witness/.init-unfinished").touch()
            (folder / "court/.init-unfinished").touch()
            check_refused(new, check, second, "尚未执行第一步")
            check("what a killed run left is cleared", "清除" in run(*first).stderr)
            must_run_guzheng("init-chain", "--witnessed", "--folder", folder / "C",
                             new.member_description_files()[0], folder / "witness/court.f.json")
    return None


def check_comments(check, role, config):
    names = set(re.findall(r"^(\w+): ", run(role, "--config", config, "--help").stdout,
                           re.M)) - {"usage"}
    helped = re.findall(r"^# .+\n#?(\w+):", config.read_text(encoding="utf-8"), re.M)
    check(f"every name of {role} stands once, below its help", sorted(helped) == sorted(names)
          and names, set(helped) ^ names)


def check_running(new, check):
    """With every comment switched on: what stands there as a default must be one."""
    for config in new.chain.rglob("config.yaml"):
        config.write_text(re.sub(r"^#(?=\w)", "", config.read_text(encoding="utf-8"), flags=re.M),
                          encoding="utf-8")
    new.start("court")
    new.start_all()
    batch, _ = new.batch(loans=1)
    answer = new.submit(batch)
    check("records are taken and cosigned", answer and count(answer, "refused") == 0, answer)
    original = next(new.certificates().glob("files/*/*"))
    status, report = new.verify(original.parents[2] / f"{original.parent.name}.gzcert",
                                *original.parent.iterdir())
    check("a certificate verifies by the courts' policy", status == 0, report)
    until(lambda: "running origin=" in new.log("court"))
    check("the platform runs", "running origin=guzheng/" + BANK in new.log("court"),
          new.log("court"))
    check("with a key for evidence that borrowers keep",
          "\nseal_key: seal.pem" in (new.platform / "config.yaml").read_text("utf-8"))


def check_lost_master(new, check):
    new.stop_all()
    for name in "config.yaml", "master.key":
        (new.bank / name).unlink()
    check_refused(new, check, new.join_command("bank"), "但缺少主密钥")


def main():
    check = Checks()
    with InstalledConsortium() as new:
        check_arguments(new, check)
        digests = re.findall(r"H\(\S+\) = \w{64}", new.create_keys_and_chain())
        check_gathering(new, check)
        check_joining(new, check)
        check_faults(new, check)
        joined = new.join()
        check("all are shown the same two digests", len(digests) == 2
              and all(digest in said for said in joined for digest in digests))
        check("bank and platform are told to name keepers, not to copy the master keys by hand",
              all("保管人" in said and "抄存" not in said for said in joined[:2]), joined[:2])
        for name in "bank", COURTS[0]:
            check_refused(new, check, new.init_command(name), "已存在")
            check_refused(new, check, new.join_command(name), "已加入")
        secrets = [*new.chain.rglob("*.pem"), *new.chain.rglob("*.key")]
        check("keys are their owner's alone", len(secrets) == 20
              and all(path.stat().st_mode & 0o077 == 0 for path in secrets), secrets)
        check_comments(check, "bank", new.bank / "config.yaml")
        check_comments(check, "court", new.platform / "config.yaml")
        check_comments(check, "witness", new.chain / COURTS[1] / "witness/config.yaml")
        check_running(new, check)
        check_lost_master(new, check)
    check.finish()


if __name__ == "__main__":
    main()
