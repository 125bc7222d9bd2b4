#!/usr/bin/env python3
"""guzheng-demo outside of a checkout, in a fresh root folder that has what the Debian package
depends on and no more: `test_install.py package`, from that package; `test_install.py git`, by
`make install` in a clone that was made from a git address. An ordinary user gets case numbers.
From the package a real bank is set up too."""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from support.consortium import ROOT, SKIPPED, Checks
from support.install.debian_chroot import USER, DebianChroot, why_chroot_cannot_run
from support.install.debian_package import BUILD, make_package
from support.install.installed_bank import check_bank_alone, check_installed_bank


def install_package(check, root, package):
    (root.path / "tmp" / package.name).write_bytes(package.read_bytes())
    done = root.run("dpkg", "-i", f"/tmp/{package.name}", who=0)
    return check("the package is installed", done.returncode == 0, done.stdout + done.stderr)


def install_clone(check, root, folder):
    """What the pages are built with is taken from here where it is the same."""
    clone = folder / "guzheng"
    subprocess.run(["git", "clone", "-q", f"file://{ROOT}", clone], check=True)
    locks = [(place / "web/package-lock.json").read_bytes() for place in (ROOT, clone)]
    if (ROOT / "web/node_modules/.lock").exists() and locks[0] == locks[1]:
        (clone / "web/node_modules").symlink_to((ROOT / "web/node_modules").resolve())
    done = subprocess.run(["make", "install", "PREFIX=/opt/guzheng", f"DESTDIR={root.path}"],
                          cwd=clone, text=True, capture_output=True, check=False,
                          env={k: v for k, v in os.environ.items() if k != "GUZHENG"})
    return check("a clone is installed", done.returncode == 0, done.stdout + done.stderr)


def strewn(root):
    """What the visitor has elsewhere than in ./var."""
    found = subprocess.run(["find", root.path, "-xdev", "-uid", str(USER), "-not", "-path",
                            f"{root.home}/var*", "-not", "-path", root.home], text=True,
                           capture_output=True, check=True)
    return found.stdout.split()


def check_demonstration(check, root, program):
    helped = root.run(program, "--help")
    check("it says what it does", helped.returncode == 0 and "./var" in helped.stdout, helped)
    wrong = root.run(program, "--port")
    check("a wrong command is refused", wrong.returncode == 2, wrong)
    wrong = root.run("sh", "-c", f"cd / && LC_ALL=C {program}")
    check("a folder that is not his is refused", wrong.returncode == 1
          and "cannot write" in wrong.stderr, wrong)
    listed = root.run(program.removesuffix("-demo"), "drill", "list")
    check("the drills' player is there", "key-stolen" in listed.stdout, listed)
    done = root.run(program, "--once", "--loans", "1")
    said = done.stdout[-3000:] + done.stderr[-3000:]
    check("guzheng-demo does its main job", done.returncode == 0, said)
    check("it says where the pages are", "http://127.0.0.1:18087/ " in done.stdout, said)
    numbers = list(root.home.glob("var/demo/cases/*/filing.json"))
    check("four suits have case numbers", len(numbers) == 4, said)
    accounts = root.home / "var/demo/accounts"
    check("passwords are for who started it", accounts.stat().st_mode & 0o777 == 0o600)
    check("all its state lies under ./var", not strewn(root), strewn(root))


def check_engine(check, root):
    if not (BUILD / "bin/cometbft").exists():
        print("skipped the engine: it could not be built")
        return
    done = root.run("guzheng", "engine", "version")
    check("the engine ships with its licences", "+v0.40." in done.stdout
          and (root.path / "usr/share/doc/guzheng/cometbft-licences.gz").exists(), done)


def main():
    if why := why_chroot_cannot_run():
        print(f"skipped: {why}")
        sys.exit(SKIPPED)
    check = Checks()
    with tempfile.TemporaryDirectory() as name:
        package = make_package(name)
        depends = subprocess.run(["dpkg-deb", "--field", package, "Depends"], text=True,
                                 capture_output=True, check=True).stdout
        scripts = subprocess.run(["dpkg-deb", "--info", package], text=True, capture_output=True,
                                 check=True).stdout
        check("the package has its scripts for removal", "prerm" in scripts and "postrm" in scripts)
        with DebianChroot(depends + ", mount") as root:
            if sys.argv[1:] == ["git"]:
                if install_clone(check, root, Path(name)):
                    check_demonstration(check, root, "/opt/guzheng/bin/guzheng-demo")
            elif install_package(check, root, package):
                check_demonstration(check, root, "guzheng-demo")
                check_bank_alone(check, root)
                check_installed_bank(check, root)
                check_engine(check, root)
    check.finish()


if __name__ == "__main__":
    main()
