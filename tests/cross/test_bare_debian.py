#!/usr/bin/env python3
"""The README's commands on a Debian that has only git and make: `test_bare_debian.py RELEASE
[STEP…]`, for a clone of the last commit. The steps go on to the package that is built there, this
machine's archive, and the same system without Chromium. Each command is printed with its times.

BARE_DEBIAN=FOLDER keeps the system in that folder, so that a later run can repeat single steps.
Skipped (77) without root or debootstrap."""
import os
import resource
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from support.consortium import ROOT, SKIPPED, Checks, free_ports
from support.install.debian_chroot import why_chroot_cannot_run
from support.install.debian_hosts import bootstrap_debian
from support.install.debian_package import BUILD

# The system shares this machine's network, and so needs its way to the registries.
NETWORK_FILES = ["etc/resolv.conf", "etc/hosts"]
AUTHORITIES = "usr/local/share/ca-certificates"
NETWORK_SETTINGS = ["http_proxy", "https_proxy", "no_proxy", "HF_ENDPOINT", "PIP_INDEX_URL",
                    "PIP_CERT", "NODE_EXTRA_CA_CERTS", "npm_config_registry", "GOPROXY"]
# The mounts and processes end with the command. The root is itself a mount, as on a real machine.
ENTER = """mount --bind "$0" "$0" && cd "$0" && mount -t proc proc proc && mount --rbind /dev dev &&
mount -t tmpfs tmpfs dev/shm && mount --rbind /sys sys && pivot_root . . && umount -l . &&
cd /root/guzheng && bash -ec "$1"
"""
NO_CHROMIUM = "Package: chromium*\nPin: version *\nPin-Priority: -1\n"
LEFT_OUT = "The robots and the browser tests are left out"


def processor_seconds():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


class BareDebian:
    def __init__(self, release, path):
        self.path, self.check = path, Checks()
        self.clone = path / "root/guzheng"
        if not path.exists():
            bootstrap_debian(release, path, "git", "make", "ca-certificates")
        for name in NETWORK_FILES:
            shutil.copy(f"/{name}", path / name)
        shutil.copytree(f"/{AUTHORITIES}", path / AUTHORITIES, dirs_exist_ok=True)
        # As in a container, installing a package starts no service.
        (path / "usr/sbin/policy-rc.d").write_text("#!/bin/sh\nexit 101\n")
        (path / "usr/sbin/policy-rc.d").chmod(0o755)
        for command in (["init", "-q", self.clone],
                        ["-C", self.clone, "fetch", "-q", "--depth=1", ROOT, "HEAD"],
                        ["-C", self.clone, "checkout", "-q", "FETCH_HEAD"]):
            subprocess.run(["git", *command], check=True)
        self.run("update-ca-certificates")

    def run(self, command, expected_status=0):
        """Checks the command's exit status, and returns its output."""
        settings = {name: os.environ[name] for name in NETWORK_SETTINGS if name in os.environ}
        started, used = time.monotonic(), processor_seconds()
        with open(self.path / "root/output.txt", "w+", errors="replace") as output:
            status = subprocess.call(
                ["unshare", "--mount", "--pid", "--fork", "--kill-child", "sh", "-c", ENTER,
                 self.path, command], stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                env={"PATH": "/usr/sbin:/usr/bin", "HOME": "/root", "LANG": "C.UTF-8",
                     "DEBIAN_FRONTEND": "noninteractive", **settings})
            output.seek(0)
            said = output.read()
        self.check(f"{command}: {time.monotonic() - started:.0f} s, "
                   f"{processor_seconds() - used:.0f} s of processor time",
                   status == expected_status, said[-20000:])
        return said


def check_run(system):
    said = system.run(f"make run ONCE=1 BASE_PORT={free_ports(30)} FOLDER=$(mktemp -d)/demo")
    system.check("nothing is left out", "left out" not in said and "skipped" not in said, said)


def check_test(system):
    said = system.run("make test")
    print(said[said.rfind("Building took"):])
    system.check("no test is skipped", said.endswith(" 0 skipped\n"))


def check_package(system):
    system.run("rm -f build/*.deb && make package")
    system.run("apt-get install -y --no-install-recommends ./build/guzheng_*.deb")
    system.run(f"cd $(mktemp -d) && guzheng-demo --once --loans 1 --port {free_ports(30)}")
    system.run("guzheng engine version")
    system.run("apt-get purge -y guzheng")


def check_archive(system):
    folder = Path(tempfile.mkdtemp(dir=system.path / "tmp"))
    subprocess.run([ROOT / "tools/archive-for.sh", os.uname().machine, BUILD, folder], check=True,
                   env=os.environ | {"GZIP_LEVEL": "1"})
    system.run(f"cd /tmp/{folder.name} && tar -xf *.tar.gz && guzheng-*/install.sh")
    # The archive has no demonstration, whose libfaketime needs the system's C library.
    system.run("GUZHENG=/opt/guzheng/bin/guzheng PYTHONPATH=tests tests/e2e/test_tamper.py")


def check_without_browser(system):
    """As on Ubuntu, apt offers no Chromium, while another package is still to be installed."""
    pin = system.path / "etc/apt/preferences.d/no-chromium"
    pin.write_text(NO_CHROMIUM)
    system.run("apt-get purge -y 'chromium*' libnss3-tools")
    said = system.run(f"make run ONCE=1 LOANS=1 BASE_PORT={free_ports(30)} "
                      "FOLDER=$(mktemp -d)/demo")
    system.check("it installs the rest, and says what it leaves out",
                 "Installing 1 Debian" in said and LEFT_OUT in said, said)
    said = system.run("make deps-first && tools/run_tests.py build web/roles base/money")
    system.check("a browser test is skipped, with its reason",
                 "web/roles: skipped: Chromium" in said and "Installing" not in said, said)
    pin.unlink()


def check_developer_tools(system):
    system.run("make deps-test")


STEPS = {"run": check_run, "test": check_test, "package": check_package, "archive": check_archive,
         "without_browser": check_without_browser, "developer_tools": check_developer_tools}


def main():
    if why := why_chroot_cannot_run() if shutil.which("debootstrap") else "no debootstrap":
        print(f"skipped: {why}")
        sys.exit(SKIPPED)
    with tempfile.TemporaryDirectory(prefix="guzheng-debian-", dir="/var/tmp") as folder:
        system = BareDebian(sys.argv[1], Path(os.environ.get("BARE_DEBIAN", f"{folder}/root")))
        for name in sys.argv[2:] or STEPS:
            STEPS[name](system)
    system.check.finish()


if __name__ == "__main__":
    main()
