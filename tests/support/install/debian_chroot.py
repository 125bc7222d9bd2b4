"""A chroot with some of this machine's Debian packages, their dependencies and nothing else.
Anything missing in it would also be missing in a fresh Debian."""
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path


DPKG = Path("/var/lib/dpkg")
MERGED = ("bin", "sbin", "lib", "lib64")  # symbolic links into usr
LEFT_OUT = re.compile(r"/usr/share/(doc|man|locale|info|lintian)/")
USER = 1000
# Runs a command in new namespaces, so that its ports, processes and mounts end with it.
# ASAN_OPTIONS lets libfaketime load before the sanitizer.
ENTER = """ip link set lo up && mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" &&
root=$1 who=$2 && shift 2 && exec chroot --userspec="$who" "$root" /usr/bin/env -i \\
    HOME=/home/visitor PATH=/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin \\
    GUZHENG_DISK_ENOUGH_MIB=512 GUZHENG_NO_LOAD_ALARMS=1 \\
    ASAN_OPTIONS=verify_asan_link_order=0 /bin/sh -c 'cd && exec "$@"' - "$@"
"""
NAMESPACES = ["unshare", "--mount", "--pid", "--net", "--fork", "--kill-child"]


def why_chroot_cannot_run():
    """Returns why a fresh Debian chroot cannot be used on this machine, or None if it can."""
    if os.geteuid() != 0:
        return "only root can enter a root folder"
    if not DPKG.exists():
        return "this is no Debian"
    tried = subprocess.run([*NAMESPACES, "mount", "-t", "tmpfs", "none", "/mnt"], text=True,
                           capture_output=True, check=False)
    return tried.stderr.strip() or None


class InstalledPackages:
    """The Debian packages installed on this machine."""

    def __init__(self):
        self.stanzas, self.providers = {}, {}
        for stanza in (DPKG / "status").read_text(encoding="utf-8").split("\n\n"):
            if "Status: install ok installed" in stanza:
                name = self.field(stanza, "Package")
                self.stanzas[name] = stanza
                for virtual in self.parse_depends(self.field(stanza, "Provides")):
                    self.providers.setdefault(virtual[0], name)

    @staticmethod
    def field(stanza, name):
        found = re.search(rf"^{name}: (.*)$", stanza, re.M)
        return found.group(1) if found else ""

    @staticmethod
    def parse_depends(dependencies):
        """Parses a Depends field into a list of alternatives for each dependency."""
        return [[re.split(r"[ :(]", one.strip())[0] for one in all_of.split("|")]
                for all_of in dependencies.split(",") if all_of.strip()]

    def with_dependencies(self, wanted):
        """Returns the wanted packages, the essential packages, and all their dependencies."""
        found, todo = set(), [name for name, stanza in self.stanzas.items()
                              if self.field(stanza, "Essential") == "yes"]
        todo += [self.first_installed(names) for names in self.parse_depends(wanted)]
        while todo:
            name = todo.pop()
            if name not in found:
                found.add(name)
                needs = ", ".join(self.field(self.stanzas[name], kind)
                                  for kind in ("Depends", "Pre-Depends"))
                todo += [self.first_installed(names) for names in self.parse_depends(needs)]
        return sorted(found)

    def first_installed(self, alternatives):
        for name in alternatives:
            if name in self.stanzas or name in self.providers:
                return name if name in self.stanzas else self.providers[name]
        raise LookupError(
            f"{' | '.join(alternatives)} is not installed: `make deps` would install it")


class DebianChroot:
    def __init__(self, depends):
        self.packages = InstalledPackages()
        self.names = self.packages.with_dependencies(depends)
        self.path = Path(tempfile.mkdtemp(prefix="guzheng-root-"))
        self.path.chmod(0o755)
        self.home = self.path / "home/visitor"

    def __enter__(self):
        for name in ("usr", "proc", "dev", "tmp", "etc", "home/visitor", "var/lib/dpkg/info",
                     "var/lib/dpkg/updates", "var/lib/dpkg/triggers"):
            (self.path / name).mkdir(parents=True)
        (self.path / "tmp").chmod(0o1777)
        for name in MERGED:
            (self.path / "usr" / name).mkdir()
            (self.path / name).symlink_to(f"usr/{name}")
        self.copy_package_files()
        self.configure_packages()
        return self

    def __exit__(self, *about):
        shutil.rmtree(self.path)

    def copy_package_files(self):
        files = []
        for name in self.names:
            for file_list in [*DPKG.glob(f"info/{name}.list"), *DPKG.glob(f"info/{name}:*.list")]:
                shutil.copy(file_list, self.path / "var/lib/dpkg/info")
                files += [f for f in file_list.read_text(encoding="utf-8").splitlines()
                          if f[1:] not in (".", "", *MERGED) and not LEFT_OUT.match(f)
                          and os.path.lexists(f)]
        with subprocess.Popen(["tar", "-C", "/", "--no-recursion", "-cf", "-", "-T", "-"],
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE) as pack, \
             subprocess.Popen(["tar", "-C", self.path, "--keep-directory-symlink", "-xf", "-"],
                              stdin=pack.stdout) as unpack:
            pack.stdin.write("\n".join(f[1:] for f in files).encode())
            pack.stdin.close()
            assert unpack.wait() == 0

    def configure_packages(self):
        """Does the work that the packages' configuration scripts would do."""
        status = "\n\n".join(self.packages.stanzas[name] for name in self.names) + "\n\n"
        (self.path / "var/lib/dpkg/status").write_text(status, encoding="utf-8")
        for name in ("passwd", "group"):
            shutil.copy(self.path / f"usr/share/base-passwd/{name}.master",
                        self.path / "etc" / name)
        with open(self.path / "etc/passwd", "a", encoding="utf-8") as users:
            users.write(f"visitor:x:{USER}:{USER}::/home/visitor:/bin/sh\n")
        os.chown(self.home, USER, USER)
        awk = next(name for name in ("mawk", "gawk", "original-awk") if name in self.names)
        (self.path / "usr/bin/awk").symlink_to(awk)
        # Some machines replace Debian's link to the OpenSSL configuration, so restore it.
        settings = self.path / "usr/lib/ssl/openssl.cnf"
        settings.unlink(missing_ok=True)
        settings.symlink_to("/etc/ssl/openssl.cnf")
        self.run("ldconfig", who=0)

    def run(self, *command, who=USER):
        return subprocess.run([*NAMESPACES, "sh", "-c", ENTER, "-", self.path, f"{who}:{who}",
                               *command], text=True, capture_output=True, check=False,
                              stdin=subprocess.DEVNULL)
