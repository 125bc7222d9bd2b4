"""Empty Debian hosts on one network, all on this machine. Each has its own disk (an overlay over
one debootstrapped image), its own namespaces, and systemd as its first process. They have this
machine's release, because the package is built for that one.

The image holds Debian's minimal system, systemd, nginx, curl and the package's dependencies,
because the hosts cannot reach a mirror. The image does not contain the product."""
import contextlib
import ctypes
import hashlib
import itertools
import os
import platform
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

from support.hosts import call
from support.waiting import until

TOOLS = ["debootstrap", "ip", "nsenter", "setpriv", "unshare"]
RELEASE = platform.freedesktop_os_release().get("VERSION_CODENAME")
CLONE_NEWNET = 0x40000000
BOOT_S = 300
COMMAND_S = 900
FILL = """mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" && exec chroot "$1" sh -ec '
export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get satisfy -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io "$0"
apt-get clean
rm -rf /etc/postgresql/*/main /var/lib/postgresql/*/main
rm -f /etc/apt/sources.list /etc/resolv.conf /var/lib/apt/lists/*_*
: >/etc/machine-id' "$2"
"""
# Boots a host. Kernel settings and devices are shared with this machine, so they are read-only. The
# script waits until its standard input closes, because the services need their network address.
BOOT = """cat && exec </dev/null
cd "$1" && root=$1/root
mount -t overlay -o "lowerdir=$2,upperdir=$1/disk,workdir=$1/work" overlay "$root"
cd "$root"
mount -t proc proc proc && mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys && mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs dev && mount -t tmpfs -o mode=755 tmpfs run
for name in null zero full random urandom tty; do cp -a /dev/$name dev/; done
echo "$3" >etc/hostname && printf '%s' "$4" >etc/hosts
shift 4
while [ $# -gt 0 ]; do mount --mkdir --bind "$2" ".$1" && shift 2; done
pivot_root . . && umount -l . && cd /
exec setpriv --bounding-set -sys_time,-sys_module,-sys_rawio,-sys_boot,-syslog,-audit_control \\
    env -i container=test /lib/systemd/systemd --unit multi-user.target
"""
ENVIRONMENT = ["PATH=/usr/sbin:/usr/bin", "LANG=C.UTF-8", "DEBIAN_FRONTEND=noninteractive"]


def current_cgroup_path():
    """Returns this process's folder in the cgroup2 hierarchy, or None."""
    mounts = [line.split() for line in Path("/proc/mounts").read_text().splitlines()]
    top = next((m[1] for m in mounts if m[2] == "cgroup2" and "rw" in m[3].split(",")), None)
    return top and Path(top + Path("/proc/self/cgroup").read_text().split("0::")[1].strip())


def why_hosts_cannot_run():
    """Returns why simulated Debian hosts cannot run on this machine, or None if they can."""
    missing = [tool for tool in TOOLS if shutil.which(tool) is None]
    if os.geteuid() != 0 or missing:
        return f"hosts need root and {' '.join(missing or TOOLS)}"
    if current_cgroup_path() is None or "overlay" not in Path("/proc/filesystems").read_text():
        return "hosts need a writable cgroup2 and overlayfs"
    return None


def find_debian_mirror():
    """Returns the Debian mirror that this machine's apt uses."""
    return subprocess.check_output(["apt-get", "indextargets", "--format", "$(REPO_URI)",
                                    f"Codename: {RELEASE}", "Identifier: Packages"],
                                   text=True).split()[0]


def bootstrap_debian(release, folder, *packages):
    """Installs Debian's minimal system and these packages. Its mounts stay in a namespace."""
    call("unshare", "--mount", "--pid", "--fork", "debootstrap", "--variant=minbase",
         f"--include={','.join(['apt', *packages])}", release, folder, find_debian_mirror())


def build_debian_image(folder, depends):
    """Builds the image from the Debian mirror, unless it exists with the same dependencies."""
    wanted = f"systemd, nginx, curl, gpgv, {depends}"
    image, digest = folder / "debian-image", hashlib.sha256(wanted.encode()).hexdigest()
    filled = folder / "debian-image.filled"
    if not (image / "etc/debian_version").exists() or (image / "debootstrap").exists():
        shutil.rmtree(image, ignore_errors=True)
        filled.unlink(missing_ok=True)
        bootstrap_debian(RELEASE, image)
    if not filled.exists() or filled.read_text() != digest:
        (image / "etc/apt/sources.list").write_text(f"deb {find_debian_mirror()} {RELEASE} main\n")
        shutil.copy("/etc/resolv.conf", image / "etc")
        call("unshare", "--mount", "--pid", "--fork", "sh", "-c", FILL, "-", image, wanted)
        filled.write_text(digest)
    return image


class DebianHost:
    def __init__(self, network, name, address, mounts, image):
        self.network, self.name, self.address = network, name, address
        self.mounts, self.image = mounts, image
        self.folder = Path(tempfile.mkdtemp(dir=network.folder, prefix=name))
        for part in "disk", "work", "root":
            (self.folder / part).mkdir()
        self.boot()

    def boot(self):
        self.cgroup = Path(tempfile.mkdtemp(dir=self.network.cgroup, prefix=self.name))
        self.cgroup.chmod(0o755)
        self.keeper = subprocess.Popen(
            ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', self.cgroup, "unshare",
             "--mount", "--pid", "--net", "--uts", "--ipc", "--cgroup", "--fork", "--kill-child",
             "sh", "-ec", BOOT, "-", self.folder, self.image, self.name, self.network.names,
             *itertools.chain(*self.mounts.items())], stdin=subprocess.PIPE)
        self.connect_to_network(self.keeper.pid)
        self.keeper.stdin.close()
        self.pid = self.await_systemd()
        self.root = Path(f"/proc/{self.pid}/root")
        self.run("systemctl is-system-running --wait")

    def connect_to_network(self, pid):
        """Connects the host to the network, with a fixed MAC address so that ARP caches stay
        valid."""
        until(lambda: os.readlink(f"/proc/{pid}/ns/net") != os.readlink("/proc/self/ns/net"))
        self.link, last = f"host{pid}", int(self.address.rpartition(".")[2])
        call("ip", "link", "add", self.link, "type", "veth", "peer", "name", "eth0", "address",
             f"02:00:00:00:00:{last:02x}", "netns", pid)
        call("ip", "link", "set", self.link, "master", "lan", "up")
        call("nsenter", "--target", pid, "--net", "ip", "-batch", "-",
             text=f"address add {self.address}/24 dev eth0\nlink set eth0 up\n")

    def await_systemd(self):
        end = time.monotonic() + BOOT_S
        while time.monotonic() < end and self.keeper.poll() is None:
            with contextlib.suppress(OSError, ValueError):
                pid = self.init_process_id()
                if (Path(f"/proc/{pid}/comm").read_text() == "systemd\n"
                        and Path(f"/proc/{pid}/root/run/systemd/private").exists()):
                    return pid
            time.sleep(0.1)
        self.keeper.kill()
        raise OSError(f"systemd does not start on {self.name}")

    def init_process_id(self):
        return int(subprocess.run(["ps", "-o", "pid=", "--ppid", str(self.keeper.pid)], text=True,
                                  capture_output=True, check=False).stdout)

    def run(self, command, user="root", stdin_text=""):
        """Runs a command in a login shell of `user`. Its stderr is merged into stdout."""
        return subprocess.run(
            ["nsenter", "--target", str(self.pid), "--all", "env", "-i", *ENVIRONMENT, "runuser",
             "-l", user, "-w", "LANG,DEBIAN_FRONTEND", "-s", "/bin/bash", "-c", command],
            input=stdin_text, text=True, errors="replace", stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, timeout=COMMAND_S, check=False)

    def path(self, inside):
        return self.root / inside.lstrip("/")

    def disconnect_network(self):
        """Removes the host's network link, without closing or resetting its connections."""
        subprocess.run(["ip", "link", "delete", self.link], capture_output=True, check=False)

    def power_off(self):
        """Kills all of the host's processes at once, as a power failure would."""
        self.keeper.kill()
        self.keeper.wait()
        until(lambda: "populated 0" in (self.cgroup / "cgroup.events").read_text())
        self.disconnect_network()

    def destroy(self):
        """Powers the host off and deletes its disk."""
        self.power_off()
        shutil.rmtree(self.folder)


class HostNetwork:
    """The hosts' network. The calling process moves into it, and gets the address .254."""

    def __init__(self, image, net, names):
        if ctypes.CDLL(None).unshare(CLONE_NEWNET) != 0:
            raise OSError("no network namespace")
        self.image, self.hosts = image, []
        self.names = "127.0.0.1 localhost\n" + "".join(f"{a} {n}\n" for n, a in names.items())
        self.folder = Path(tempfile.mkdtemp(prefix="guzheng-hosts-"))
        self.cgroup = current_cgroup_path() / self.folder.name
        self.cgroup.mkdir()
        call("ip", "link", "set", "lo", "up")
        # The bridge gets a fixed MAC address. Otherwise it would use that of an attached host's
        # link, and change its address when that host is removed.
        call("ip", "link", "add", "lan", "address", "02:00:00:00:00:fe", "type", "bridge")
        call("ip", "address", "add", f"{net}.254/24", "dev", "lan")
        call("ip", "link", "set", "lan", "up")

    def __enter__(self):
        return self

    def __exit__(self, *about):
        for host in self.hosts:
            if host.keeper.poll() is None:
                host.destroy()
        for folder, _, _ in os.walk(self.cgroup, topdown=False):
            os.rmdir(folder)
        shutil.rmtree(self.folder)

    def add(self, name, address, mounts=None, image=None):
        """Boots a host. `mounts` maps its paths to local folders that stand in for remote disks."""
        self.hosts.append(DebianHost(self, name, address, mounts or {}, image or self.image))
        return self.hosts[-1]
