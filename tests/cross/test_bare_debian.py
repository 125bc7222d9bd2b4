#!/usr/bin/env python3
"""What we ship runs on a Debian that has no compiler: `test_bare_debian.py RELEASE STEP…`. The
steps install this machine's package or its archive, and start a bank from it.

BARE_DEBIAN=FOLDER keeps the system in that folder, so that a later run can repeat single steps.
Skipped (77) without root or debootstrap."""
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from support.consortium import ROOT, SKIPPED, Checks, free_ports
from support.install.debian_chroot import why_chroot_cannot_run
from support.install.debian_hosts import bootstrap_debian
from support.install.debian_package import BUILD, make_package

# The system shares this machine's network, and so needs its way to Debian's packages.
NETWORK_FILES = ["etc/resolv.conf", "etc/hosts"]
NETWORK_SETTINGS = ["http_proxy", "https_proxy", "no_proxy"]
# The mounts and processes end with the command. The root is itself a mount, as on a real machine.
ENTER = """mount --bind "$0" "$0" && cd "$0" && mount -t proc proc proc && mount --rbind /dev dev &&
mount -t tmpfs tmpfs dev/shm && mount --rbind /sys sys && pivot_root . . && umount -l . &&
cd /root && bash -ec "$1"
"""
# The command ends with the namespace, once the staff's sign-in page has been served.
START = """{program} start --folder $(mktemp -d)/bank --bank 云汀农村商业银行 --port {port} &
curl --fail --compressed --retry 60 --retry-delay 1 --retry-connrefused http://127.0.0.1:{port}/"""


class BareDebian:
    def __init__(self, release, path):
        self.path, self.check = path, Checks()
        if not path.exists():
            bootstrap_debian(release, path, "curl")
        for name in NETWORK_FILES:
            shutil.copy(f"/{name}", path / name)
        # As in a container, installing a package starts no service.
        (path / "usr/sbin/policy-rc.d").write_text("#!/bin/sh\nexit 101\n")
        (path / "usr/sbin/policy-rc.d").chmod(0o755)
        self.run("! command -v cc && ! command -v node")

    def run(self, command):
        """Checks the command's exit status, and returns its output."""
        settings = {name: os.environ[name] for name in NETWORK_SETTINGS if name in os.environ}
        with open(self.path / "root/output.txt", "w+", errors="replace") as output:
            status = subprocess.call(
                ["unshare", "--mount", "--pid", "--fork", "--kill-child", "sh", "-c", ENTER,
                 self.path, command], stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                env={"PATH": "/usr/sbin:/usr/bin", "HOME": "/root", "LANG": "C.UTF-8",
                     "DEBIAN_FRONTEND": "noninteractive", **settings})
            output.seek(0)
            said = output.read()
        self.check(command, status == 0, said[-20000:])
        return said

    def check_bank_starts(self, program):
        said = self.run(START.format(program=program, port=free_ports(30)))
        self.check("the bank serves its pages", "<!doctype html>" in said.lower(), said)


def check_package(system):
    package = make_package(Path(tempfile.mkdtemp(dir=system.path / "tmp")))
    system.run("apt-get update && apt-get install -y --no-install-recommends "
               f"/{package.relative_to(system.path)}")
    system.check_bank_starts("guzheng")
    system.run(f"cd $(mktemp -d) && guzheng-demo --once --loans 1 --port {free_ports(30)}")
    system.run("guzheng engine version")
    system.run("apt-get purge -y guzheng")


def check_archive(system):
    folder = Path(tempfile.mkdtemp(dir=system.path / "tmp"))
    subprocess.run([ROOT / "tools/archive-for.sh", os.uname().machine, BUILD, folder], check=True,
                   env=os.environ | {"GZIP_LEVEL": "1"})
    system.run(f"cd /tmp/{folder.name} && tar -xf *.tar.gz && guzheng-*/install.sh")
    system.check_bank_starts("/opt/guzheng/bin/guzheng")


STEPS = {"package": check_package, "archive": check_archive}


def main():
    if why := why_chroot_cannot_run() if shutil.which("debootstrap") else "no debootstrap":
        print(f"skipped: {why}")
        sys.exit(SKIPPED)
    with tempfile.TemporaryDirectory(prefix="guzheng-debian-", dir="/var/tmp") as folder:
        system = BareDebian(sys.argv[1], Path(os.environ.get("BARE_DEBIAN", f"{folder}/root")))
        for name in sys.argv[2:]:
            STEPS[name](system)
    system.check.finish()


if __name__ == "__main__":
    main()
