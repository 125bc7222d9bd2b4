#!/usr/bin/env python3
"""Keys in a simulated SDF device: setting up, moving an installation into it, each way in which
it fails, destruction and restoring. With the argument `suits`, a suit is filed across failures."""
import os
import shutil
import sys
import urllib.request

from support.bank import log_continuation
from support.bank.case_commands import CaseCommands
from support.bank.log_continuation import BY, is_fully_cosigned
from support.consortium import COURTS, Consortium, count, rows, run
from support.court.court_client import CourtPlatform, build_filing
from support.court.court_services import (
    CourtServices,
    draft_and_approve_all,
    file_and_accept_suits,
    filing_statuses,
)
from support.destruction import LATER, Office, order, said, start_later
from support.evidence_client import Api, batch, lines, open_api, repayment
from support.install.new_consortium import InstalledConsortium, must_run_guzheng
from support.object_stores import set_rows
from support.recovery.journaled_service import JournaledService, check
from support.sdf_device import SIMULATOR, plain_keys
from support.waiting import until

from sdf_device import make_devices


def check_refused(what, reason, *command):
    done = run(*command)
    check(f"refused: {what}", done.returncode != 0 and reason in said(done), said(done))


def check_wrong_descriptions(device, out):
    keygen = ["keygen", "--suite", "gm", "--name", "x", "--out", out, "--device", device.file,
              "--purpose", "http"]
    for changes, reason in (({"http": None}, "没有 http"), ({"http": 1}, "索引相同"),
                            ({"http": 100}, "没有 100 号"), ({"layout": "compact"}, "layout"),
                            ({"library": out}, "无法加载"), ({"library": "a.so"}, "完整路径"),
                            ({"http_password_file": device.file}, "口令文件"), ({"htp": 9}, "htp")):
        device.describe(**changes)
        check_refused(changes, reason, *keygen)
    device.describe()
    check_refused("Ed25519", "gm 套件", *keygen, "--suite", "intl")
    check_refused("a key that decrypts", "不能放在", *keygen, "--purpose", "seal")
    with device.having("spoil"):
        check_refused("a wrong signature", "签名与公钥不符", *keygen)
    device.password_file.write_text("\ufeff" + device.password)
    check_refused("an editor's mark", "BOM", *keygen)
    device.password_file.write_text(device.password + "\r\n")
    check("no file is left and no attempt used", not out.exists() and not device.count("refused"))


def check_set_up():
    with InstalledConsortium() as chain:
        devices = make_devices(SIMULATOR, chain.folder / "devices")
        device, config, plain = devices["bank"], chain.bank / "config.yaml", chain.init_command
        check_wrong_descriptions(device, chain.folder / "x.pem")
        chain.init_command = lambda name: [*plain(name), "--device", devices[name].file]
        device.describe(http=100)
        check_refused("a set-up without its last key", "100 号", *chain.init_command("bank"))
        check("it leaves nothing", not chain.bank.exists())
        device.describe()
        chain.create_keys_and_chain()
        chain.join()
        check("no signing key or master key is on the disk",
              plain_keys(chain.chain) == ["recovery-1.pem", "recovery-2.pem", "seal.pem"],
              plain_keys(chain.chain))
        for path in config, chain.platform / "config.yaml":
            told = said(run("check-config", path))
            check("check-config tests the device", told.count("密码设备") == 1, told)
        opened = device.count("opened")
        run("check-config", "--offline", config)
        check("but not with --offline", device.count("opened") == opened)
        with device.having("down"):
            check_refused("the check while it is down", "密码设备不可用", "check-config", config)
        with device.having("seed", "another device"):
            check_refused("the check of other keys", "仍是原密钥", "check-config", config)
            check_refused("a start with other keys", "仍是原密钥", "bank", "--config", config)
        master = chain.bank / "master.key"
        master.write_text(master.read_text().replace('00"\n', '01"\n'))
        check_refused("an altered master key", "已损坏", "check-config", config)


def move_master_keys(config, role, device):
    replace = ["make-master", "--replace", "--config", config, *BY]
    set_rows(config, master_device=device.file)
    check_refused("a start with plain master keys", "--replace", role, "--config", config)
    for fault in ("wraps", 1), ("spoil",):
        with device.having(*fault):
            check_refused(f"a move with the fault {fault[0]}", "密码设备", *replace)
    check("no next key is left", not list(config.parent.glob("*.key.next")))
    for key in config.parent.glob("*master.key"):
        key.with_suffix(".key.next").write_text("type: guzheng/sdf-key/v1\n")
    check_refused("a move that was killed before its commit", "--replace", "check-config", config)
    must_run_guzheng(*replace)


def move_into_devices(chain, devices):
    bank, shared = chain.chain / "bank", chain.folder / "second"
    platform = chain.chain / "court-high/platform.yaml"
    configs = [bank / "config.yaml", platform, *(chain.chain / c / "config.yaml" for c in COURTS)]
    until(lambda: is_fully_cosigned(chain.status()))
    for name in "court", "bank":
        chain.stop(name)
    size = log_continuation.read_log_heads(bank / "genesis.json", bank / "log")["size"]
    for config in configs:
        config.with_suffix(".keys").write_text(must_run_guzheng(
            "ledger", "new-keys", "--config", config, "--device", devices[config.parent.name].file))
    must_run_guzheng("init-chain", "--continues", bank / "log", "--genesis", bank / "genesis.json",
                     "--at", size, *(f"--new-keys={c.with_suffix('.keys')}" for c in configs),
                     "--folder", shared)
    chain.stop_all()
    for config in configs:
        must_run_guzheng("ledger", "adopt", shared, "--config", config, *BY)
    chain.policy = shared / "policy-history.json"
    for member, name, purpose in ("bank", "ccb.sd", "http"), ("court-high", "court.sd", "receipt"):
        path = chain.chain / member / f"{purpose}.pem"
        path.unlink()
        must_run_guzheng("keygen", "--suite", "gm", "--purpose", purpose, "--name", name,
                         "--out", path, "--device", devices[member].file)
    check("plain keys are found", {"master.key", "identity-master.key"} < {*plain_keys(bank)})
    move_master_keys(configs[0], "bank", devices["bank"])
    move_master_keys(platform, "court", devices["court-high"])
    check("only the retired keys are files", all(".before-" in name for name in plain_keys(bank)))
    again = ["ledger", "new-keys", "--config", configs[0]]
    check_refused("new keys that would be files", "--device", *again)
    check_refused("the same keys as new ones", "已在使用", *again, "--device", devices["bank"].file)


def push(api, number):
    return until(lambda: api.post(repayment(number)), lambda answer: answer[0] != 503)


def check_start_while_down(chain, devices):
    with devices["bank"].having("down"), devices["court-high"].having("down"):
        for name in *COURTS, "bank", "court":
            chain.start(name)
        until(lambda: "code=device_down" in chain.log("court-high") and all(
            "master_device code=device_down" in chain.log(name) for name in ("bank", "court")))
        until(lambda: "等待密码设备" in said(run("status", "--socket", chain.socket)))
        check("a waiting process can be stopped", chain.stop("court") == 1)
    check("the bank begins once its device is there", push(open_api(chain), "start")[0] == 201)


def check_bank_failures(chain, device):
    api = Api(chain)
    for fault in "down", "spoil", "hang", "stuck":
        total = chain.status()["records"]["total"]
        with device.having(fault):
            answers = [api.post(repayment(number)) for number in (fault, "never sent again")]
            check(f"{fault}: pushes are refused with the cause, and the alarm stands",
                  all(status == 503 and "密码设备" in body["detail"] for status, _, body in answers)
                  and "device_down" in chain.alarm_codes(), answers)
        check(f"{fault}: afterwards the record is there once", "receipt" in push(api, fault)[2]
              and chain.status()["records"]["total"] == total + 1)
        chain.has_no_alarm("device_down")


def check_sessions(chain, device):
    def push_many(prefix):
        items = lines(*(repayment(f"{prefix}{i}") for i in range(64)))
        status, results = batch(api, items, "?receipts=true")
        return status == 200 and sum("receipt" in result for result in results) == 64

    api, opened = Api(chain), device.count("opened")
    with device.having("sessions", 3):
        check("a device with fewer sessions is enough", push_many("few"))
    check("they are used side by side", device.count("opened") > opened)
    record, folder = push(api, "start")[2]["id"], chain.batch(loans=1)[0]
    with device.having("down"):
        check_refused("a receipt", "密码设备", "receipt", "--socket", chain.socket, "-o",
                      chain.folder / "r.gzreceipt", record)
        check_refused("a backup", "密码设备", "backup", "--socket", chain.socket, "--to",
                      chain.folder / "shelf")
        check("batch files are taken, and wait",
              count(chain.submit(folder, wait=False), "accepted") == rows(folder))
        until(lambda: chain.status()["publishing"] == "waiting")
        device.put("boot", 1)
    chain.has_no_alarm("device_down")
    check("all goes on after its restart", push_many("many") and not device.count("refused"))


def check_wrong_password(chain, device):
    device.put("password", "changed")
    device.put("boot", 2)
    until(lambda: device.count("refused"))
    chain.has_alarm("device_down")
    check_refused("a wrong password", "登录失败", "check-config", chain.chain / "bank/config.yaml")
    check("all keys and processes share its few tries", device.count("refused") in {1, 2})
    device.password_file.write_text("changed\n")
    check("the corrected one needs no restart", push(Api(chain), "password")[0] == 201)


def check_court_failures(chain, devices):
    def witness_alarms():
        with urllib.request.urlopen(f"http://127.0.0.1:{chain.base_port + 1}/alarms") as answer:
            return answer.read()

    filer, api = chain.start_platform(), Api(chain)
    until(lambda: is_fully_cosigned(chain.status()))
    with devices["court-high"].having("down"), devices["court-basic"].having("down"):
        first, second = filer.post(build_filing("B")), filer.post(build_filing("B"))
        check("the platform refuses with the cause, and keeps nothing",
              second[0] == 503 and "密码设备" in second[1]["detail"]
              and filer.get("/v1/filings/B")[0] == 404, (first, second))
        record = push(api, "courts")[2]["id"]
        until(lambda: "code=device_down" in chain.log("court-basic"))
        check("without two witnesses a record waits", b"device_down" in witness_alarms()
              and api.get(f"/v1/evidence/{record}")[2]["state"] != "published")
    result = until(lambda: filer.post(build_filing("B")), lambda answer: answer[0] != 503)
    check("then the filing is received", result[0]["result"] == "received", result)
    until(lambda: is_fully_cosigned(chain.status()))


def check_destruction(chain, office, device, record):
    key, link = office.bank / "master.key", chain.folder / "old-master"
    os.link(key, link)
    before = key.read_bytes()
    with device.having("down"):
        done = order(office, record)
    check("no destruction begins without the device",
          done.returncode == 1 and "密码设备" in said(done), said(done))
    chain.stop("bank")
    set_rows(office.config, master_device=None)
    check("nor one that would write plain keys", "请填写 master_device" in said(office.destroy()))
    check_refused("a start, which would finish one", "请填写 master_device", "bank", "--config",
                  office.config)
    set_rows(office.config, master_device=device.file)
    with device.having("wraps", 3):  # two for the test before it, and the first new key
        done = office.destroy()
    check("one that is cut off says so, and keeps the keys",
          done.returncode == 3 and key.read_bytes() == before, said(done))
    start_later(chain)
    check("the start finishes it, and overwrites the whole wrapped key",
          key.read_bytes() != before and before[-20:] not in link.read_bytes()
          and "master.key" not in plain_keys(office.bank))


def check_restore(chain, office, house):
    backup = house.back_up("backup", "--socket", chain.socket)
    must_run_guzheng("backup", "check", backup, "--socket", chain.socket)
    chain.stop_all()
    house.restore(backup, chain.folder / "look")
    names = [path.name for path in (chain.folder / "look").rglob("*")]
    check("the backup has key files, but no master key", "log.pem" in names
          and not [name for name in names if name.endswith((".key", ".password"))], names)
    shutil.rmtree(office.bank)
    house.restore_and_start(backup, office.bank)
    check("the restored bank has its data, and no plain key",
          office.fsck().returncode == 0 and not plain_keys(office.bank), plain_keys(office.bank))


def check_lost_device(office, house, device):
    device.put("seed", "a new device")
    check_refused("master keys of the lost device", "密码设备", "fsck", "--config", office.config)
    for path in office.bank.glob("*master.key"):
        path.unlink()
    must_run_guzheng("keepers", "recover", "--config", office.config, "--key", house.key_path("k1"))
    check("a keeper brings them into a new device", office.fsck().returncode == 0)
    must_run_guzheng("ledger", "new-keys", "--config", office.config, "--device", device.file)
    replace = ["make-master", "--replace", "--config", office.config, *BY]
    device.describe(first=11)
    must_run_guzheng(*replace)
    check("they move to other indexes", "index: 16" in (office.bank / "master.key").read_text())
    set_rows(office.config, master_device=None)
    must_run_guzheng(*replace)
    with device.having("down"):
        check("and back into files", office.fsck().returncode == 0)


def check_life():
    with CourtPlatform() as chain:
        devices = make_devices(SIMULATOR, chain.folder / "devices")
        devices["bank"].put("delay_us", 2000)
        log_continuation.copy_genesis_to_members(chain)
        office = Office(chain, check)
        house = JournaledService(chain, "bank", office.config)
        office.operators()
        house.configure()
        record = open_api(chain).post(repayment("first", matter="HT-0"))[2]["id"]
        chain.start_platform()
        move_into_devices(chain, devices)
        check_start_while_down(chain, devices)
        check_sessions(chain, devices["bank"])
        check_wrong_password(chain, devices["bank"])
        check_bank_failures(chain, devices["bank"])
        check_court_failures(chain, devices)
        verified = run("verify", "--policy", chain.policy, chain.certificates())
        check("every certificate is valid", verified.returncode == 0,
              [line for line in said(verified).splitlines() if "：有效" not in line])
        check("all end in order, also with calls that never returned", set(chain.stop_all()) == {0})
        os.environ.update(LATER)
        start_later(chain)
        check_destruction(chain, office, devices["bank"], record)
        check_restore(chain, office, house)
        check_lost_device(office, house, devices["bank"])


def check_suits():
    with Consortium(simulator=SIMULATOR) as chain:
        courts, desk = CourtServices(chain), CaseCommands(chain)
        courts.start("cases")
        courts.start("court")
        desk.set_up()
        reference = draft_and_approve_all(desk)[0]
        with chain.devices["court-high"].having("down"):
            with chain.devices["bank"].having("down"):
                until(lambda: "http.pem code=device_down" in chain.log("bank"))
                check("the order to file is taken", desk.ask("yu", "file", reference)[0] == 0)
            chain.has_no_alarm("device_down")
            check("nothing is filed meanwhile", not filing_statuses(desk))
        file_and_accept_suits(desk, courts, [reference])
        check("then the suit is filed once", len(courts.cases()) == 1, courts.cases())


if __name__ == "__main__":
    for part in [check_suits] if sys.argv[1:] == ["suits"] else [check_set_up, check_life]:
        part()
    check.finish()
