"""A root folder with glibc 2.28, laid out as Kylin's servers are, and with no other library: the
glibc of conda-forge's sysroot (AlmaLinux 8) and a static BusyBox."""
import os
import shutil
import subprocess
from pathlib import Path

SYSROOTS = {"x86_64": "sysroot_linux-64=2.28", "aarch64": "sysroot_linux-aarch64=2.28"}
DEBIAN = ["busybox-static", "qemu-user-static"]
# Mounts, ports, processes and the rule for programs of arm64 end with them.
NAMESPACES = ["unshare", "--user", "--map-root-user", "--mount", "--net", "--pid", "--fork",
              "--mount-proc", "--kill-child"]
FILES = {
    # The namespace has one user, and BusyBox no useradd.
    "etc/passwd": "root:x:0:0::/:/bin/sh\nguzheng:x:0:0::/:\nguzheng-robot:x:0:0::/:\n",
    "etc/group": "root:x:0:\nguzheng:x:0:\nguzheng-robot:x:0:\nguzheng-drop:x:0:guzheng\n",
    "etc/nsswitch.conf": "passwd: sss files systemd\nhosts: files dns myhostname\n",
    "etc/hosts": "127.0.0.1 localhost\n",
    "etc/resolv.conf": "nameserver 127.0.0.1\n",
    "etc/ld.so.conf": "/opt/vendor/lib\n",
}


def call(*command, **more):
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL, **more)


def fetch_parts(kept):
    """Once, into the folder kept. False: they cannot be had."""
    try:
        if not (kept / "done").exists():
            kept.mkdir(exist_ok=True)
            call("micromamba", "create", "-yq", "-p", kept / "glibc", "-c", "conda-forge",
                 *SYSROOTS.values())
            call("apt-get", "download", "-qq", *DEBIAN, cwd=kept, stderr=subprocess.DEVNULL)
            for package in kept.glob("*.deb"):
                call("dpkg-deb", "-x", package, kept / "debian")
                package.unlink()
            (kept / "done").touch()
        return True
    except (OSError, subprocess.CalledProcessError):
        return False


class OldSystem:
    """Only inside of NAMESPACES. The folder shared has the same path within and without."""

    def __init__(self, path, kept, processor, shared):
        self.path, self.processor = path, processor
        self.is_emulated = processor != os.uname().machine
        self.copy_glibc(kept / f"glibc/{processor}-conda-linux-gnu/sysroot")
        for name in ("bin", "usr/bin", "dev", "proc", "tmp", "opt/vendor/lib",
                     shared.relative_to("/")):
            (path / name).mkdir(parents=True, exist_ok=True)
        for name, text in FILES.items():
            self.write(name, text)
        shutil.copy(kept / "debian/bin/busybox", path / "bin")
        call("chroot", path, "/bin/busybox", "--install", "-s", "/bin")
        call("ip", "link", "set", "lo", "up")
        for outside in (Path("/dev"), Path("/proc"), shared):
            call("mount", "--rbind", outside, path / outside.relative_to("/"))
        if self.is_emulated:
            call("mount", "-t", "binfmt_misc", "none", "/proc/sys/fs/binfmt_misc")
            Path("/proc/sys/fs/binfmt_misc/register").write_text(
                rf":arm64:M:18:\xb7\x00::{kept}/debian/usr/bin/qemu-aarch64-static:F")

    def copy_glibc(self, sysroot):
        shutil.copytree(sysroot / "lib64", self.path / "lib64", symlinks=True)
        (self.path / "lib").symlink_to("lib64")
        shutil.copytree(sysroot / "usr/lib64/gconv", self.path / "usr/lib64/gconv")
        (self.path / "usr/bin").mkdir()
        for program in ("sbin/ldconfig", "usr/bin/getconf", "usr/bin/iconv"):
            shutil.copy(sysroot / program, self.path / "usr/bin")

    def write(self, name, text, mode=0o644):
        (self.path / name).parent.mkdir(parents=True, exist_ok=True)
        (self.path / name).write_text(text)
        (self.path / name).chmod(mode)

    def run(self, *command):
        return subprocess.run([shutil.which("chroot"), self.path, *command], text=True,
                              capture_output=True, check=False, stdin=subprocess.DEVNULL,
                              env={"PATH": "/usr/local/bin:/usr/bin:/bin"})
