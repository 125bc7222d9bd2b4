#!/usr/bin/env python3
"""Logins to a simulated SDF device that fail, are slow, or are not needed. No run of retries,
restarts and processes gives a wrong password more often than it may."""
import os
import re
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support.consortium import PROGRAM, Checks, Consortium, run
from support.evidence_client import open_api, repayment
from support.sdf_device import SIMULATOR
from support.waiting import until

from sdf_device import Device

HOUR_S = 3600
check = Checks()


def start_key_use(device, purpose="http", later_s=0):
    """Starts a process that logs in and signs once, on a clock that is ahead by `later_s`."""
    out = Path(tempfile.mkdtemp(dir=device.folder.parent)) / "key.pem"
    return subprocess.Popen(
        [PROGRAM, "keygen", "--suite", "gm", "--name", "x", "--out", out, "--device", device.file,
         "--purpose", purpose], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True,
        env={**os.environ, "GUZHENG_TEST_CLOCK_OFFSET_S": str(later_s)})


def refusal(device, purpose="http", later_s=0):
    """Returns "" if the key works."""
    with start_key_use(device, purpose, later_s) as process:
        told = process.communicate()[1]
        return "" if process.returncode == 0 else told or "no reason"


def check_hiccups(device):
    for hour in range(4):
        device.put("timeouts", 1)
        told = refusal(device, later_s=hour * HOUR_S)
        check("a lost connection is called a failed login, with its code",
              "登录失败 1 次" in told and "0x01010100" in told, told)
        told = refusal(device, later_s=hour * HOUR_S + 60)
        check("a later try works, and takes the failure back", not told, told)
    with device.having("down"):
        check("an outage is no failed login", "不可用" in refusal(device))
    check("so nothing waits after it", not refusal(device))


def check_scattered_hiccups(device):
    for hour, purpose in enumerate(("witness", "receipt", "http")):
        device.put("timeouts", 1)
        refusal(device, purpose, hour * HOUR_S)
        told = refusal(device, "log", hour * HOUR_S + HOUR_S // 2)
        check("hiccups of keys that are not used again do not add up", not told, told)


def check_wrong_password(device):
    device.put("locks_at", 4)
    device.put("password", "changed")
    with ThreadPoolExecutor(4) as pool:
        told = list(pool.map(lambda purpose: refusal(device, purpose),
                             ("log", "witness", "receipt", "http")))
    tries = device.count("refused")
    check("processes that begin together try once", all(told) and tries == 1, (tries, told))
    told = [refusal(device, later_s=later_s) for later_s in (60, 120)]
    check("the third try comes minutes after the second",
          device.count("refused") == 2 and "秒后可重试" in told[1], told)
    told = [refusal(device, later_s=hours * HOUR_S) for hours in (1, 48, -48)]
    check("and no fourth ever", device.count("refused") == 3
          and all("不再重试" in one for one in told), told)
    device.password_file.write_text("changed\n")
    check("the corrected password works at once", not refusal(device))


def check_one_wrong_key(device):
    device.put("password.5", "its own")
    device.describe(login_tries=2)
    for hour in range(4):
        refusal(device, "http", hour * HOUR_S)
        told = refusal(device, "log", hour * HOUR_S + HOUR_S // 2)
    check("another key's success gives no new tries", device.count("refused") == 2)
    check("and that key goes on working", not told, told)


def check_killed_login(device):
    device.put("password", "changed")
    device.describe(login_tries=1)
    with device.having("login_ms", 60000), start_key_use(device) as process:
        until(lambda: device.count("refused"))
        process.kill()
    told = refusal(device, later_s=HOUR_S)
    check("a login without an answer counts", "未收到答复" in told
          and device.count("refused") == 1, told)


def check_timeout(device):
    device.put("login_ms", 3000)
    device.describe(timeout="1s", login_tries=1)
    check("a call may take only its time", "无响应" in refusal(device))
    device.describe(timeout="30s", login_tries=1)
    told = refusal(device)
    check("which the device file sets, and the late login was no failure", not told, told)


def check_no_password(device):
    device.describe(password_file=None)
    check("a key that needs a password asks for it", "请填写 password_file" in refusal(device))
    device.put("no_login")
    told = refusal(device)
    check("a key without one needs no login", not told and not device.count("logins"), told)


def push(chain, number):
    """A push that was refused as the device failed may be stored, and is then answered with 200."""
    api = open_api(chain)
    answer = until(lambda: api.post(repayment(number)), lambda answer: answer[0] != 503)
    return "receipt" in answer[2]


def check_running_bank(chain, device):
    with device.having("login_ms", 1500):
        check("a bank with slow logins starts and works", push(chain, "slow"))
        check("without an alarm", "device_down" not in str(chain.complaints("bank")),
              chain.complaints("bank"))
    device.put("timeouts", 1)
    device.put("boot", 1)
    until(lambda: "login failed" in (chain.folder / "bank.log").read_text())
    check("after a failed login it goes on by itself",
          push(chain, "hiccup") and chain.has_no_alarm("device_down"))
    with device.having("login_ms", 1000 * 1000):
        logins = device.count("logins")
        device.put("boot", 2)
        until(lambda: device.count("logins") > logins)
    check("and after a login that never returns", push(chain, "stuck"))
    check("it ends in order", chain.stop("bank") == 0)


def check_late_logins(chain, device):
    folder = chain.chain / "bank"
    for path in folder.glob("*master.key"):
        path.write_text(path.read_text().replace("sessions: 8", "sessions: 1")
                        .replace("timeout: 5000ms", "timeout: 1s"))
    device.describe(timeout="1s", sessions=1)
    device.password_file.touch()
    with device.having("login_ms", 3000):
        check("logins that outlast the timeout are kept", push(chain, "late"))
    chain.stop("bank")
    device.describe()


def start_config_check(chain, later_s=0):
    return subprocess.Popen(
        [PROGRAM, "check-config", chain.chain / "bank/config.yaml"], stdout=subprocess.PIPE,
        text=True, env={**os.environ, "GUZHENG_TEST_CLOCK_OFFSET_S": str(later_s)})


def check_reboot(chain, device):
    device.password_file.write_text("wrong\n")
    with device.having("login_ms", 60000), start_config_check(chain) as process:
        until(lambda: device.count("refused"))
        process.kill()
    for hour in range(1, 5):
        device.forget_shared_count()
        told = start_config_check(chain, hour * HOUR_S).communicate()[0]
    check("the count outlasts reboots, also one during a login",
          device.count("refused") == 3 and "不再重试" in told, told)
    device.password_file.write_text(device.password)


def check_reboot_of_two_services(chain, device):
    """After each reboot a process with another key folder logs in first."""
    device.put("refused")
    with device.having("password.1", "its own"):
        for hour in range(5):
            refusal(device, "http", hour * HOUR_S)
            start_config_check(chain, hour * HOUR_S + HOUR_S // 2).communicate()
            device.forget_shared_count()
    check("its success gives a refused key no new tries", device.count("refused") == 3,
          device.count("refused"))
    device.password_file.touch()


def check_bank_without_password(chain, device):
    config = chain.chain / "bank/config.yaml"
    for path in config.parent.glob("*"):
        if path.suffix in {".pem", ".key"} and "sdf-key" in path.read_text():
            path.write_text(re.sub("password_file:.*\n", "", path.read_text()))
    device.describe(password_file=None)
    device.put("no_login")
    logins = device.count("logins")
    done = run("make-master", "--replace", "--config", config, "--by", "王敏")
    check("master keys are wrapped without a password", done.returncode == 0, done.stderr)
    check("and the bank runs without one", push(chain, "open") and device.count("logins") == logins)


def main():
    with tempfile.TemporaryDirectory() as folder:
        for part in (check_hiccups, check_scattered_hiccups, check_wrong_password,
                     check_one_wrong_key, check_killed_login, check_timeout, check_no_password):
            part(Device(SIMULATOR, Path(folder, part.__name__)))
    with Consortium(simulator=SIMULATOR) as chain:
        for part in (check_running_bank, check_late_logins, check_reboot,
                     check_reboot_of_two_services, check_bank_without_password):
            part(chain, chain.devices["bank"])
    check.finish()


if __name__ == "__main__":
    main()
