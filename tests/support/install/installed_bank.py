"""A bank and a court set up in the package's own folders, and run as their systemd units specify:
with their user and umask, and with nothing writable but their ReadWritePaths."""
import re
import shutil
import subprocess
import time

from support.consortium import ROOT


# Uses setpriv, because runuser needs PAM, which a fresh chroot has not configured.
SERVICE = 'service() { setpriv --reuid guzheng --regid guzheng --init-groups "$@"; }\n'
SET_UP = SERVICE + """set -e
g() { service guzheng "$@" >/dev/null; }
cd /tmp
g init-bank --name xcrcb.yt --url http://127.0.0.1:18080 --clock-check peers
g init-court --name court.yt --url http://127.0.0.1:18500 --clock-check peers \\
    --platform http://127.0.0.1:18501 --court 鲁9902=云汀市青棠区人民法院
g init-chain --witnessed --folder C /var/lib/guzheng/bank/xcrcb.yt.json \\
    /var/lib/guzheng/witness/court.yt.json
g init-bank --join C
g init-court --join C
cd /var/lib/guzheng/bank && service cp example-mappings/* mappings/
"""
AWAIT = """
await() { for _ in $(seq 1200); do "$@" >/dev/null 2>&1 && return; sleep 0.1; done; exit 1; }
"""
FIRST_DAY = SERVICE + AWAIT + """
core() { setpriv --reuid visitor --regid users --groups guzheng-drop sh -c "umask 027 && $1"; }
await test -S /run/guzheng/court.sock
await service guzheng status
core 'cd /tmp/batch && cp files/* /srv/guzheng/in/files/ && cp contract_*.txt /srv/guzheng/in/ &&
    touch /srv/guzheng/in/$(echo contract_*.txt).ok'
await core 'test -f /srv/guzheng/done/contract_*.txt'
core 'cat /srv/guzheng/done/*.result.csv'
service guzheng status
"""
# The chroot has no systemd. A script stands in for systemctl, and only notes what it is asked.
START_ALONE = """set -e
mkdir -p /run/systemd/system /usr/local/bin
printf '#!/bin/sh\\necho "$@" >/tmp/systemctl\\n' >/usr/local/bin/systemctl
chmod +x /usr/local/bin/systemctl
guzheng start --bank 云汀农村商业银行
rm -r /run/systemd /usr/local/bin/systemctl
"""
AWAIT_BACKUP = SERVICE + AWAIT + """await service guzheng status
await test -f /var/backups/guzheng/bank/master-keys.sealed
"""
# The steps of docs/ops/backup-restore.md. Without systemd, the bank stays in the foreground.
RESTORE_ALONE = SERVICE + AWAIT + """set -e
cd /var/lib/guzheng && mv bank/recovery-keys/recovery-1.pem /tmp/key.pem
rm -r bank /var/lib/guzheng-keys/bank
guzheng restore /var/backups/guzheng/bank --key /tmp/key.pem --by 王敏 &
await service guzheng status
kill $! && wait $!
"""


def service_start_command(root, name):
    """Returns a shell command that starts a service with its systemd unit's user, umask and
    writable paths."""
    unit = (root.path / f"usr/lib/systemd/system/guzheng-{name}.service").read_text()
    settings = {key: " ".join(re.findall(rf"^{key}=(.*)$", unit, re.M))
                for key in ("ReadWritePaths", "UMask", "User", "ExecStart")}
    return f"""unshare --mount --propagation unchanged sh -ec '
for path in {settings["ReadWritePaths"]}; do
    [ "$path" != "${{path#-}}" ] && [ ! -e "${{path#-}}" ] || mount --bind ${{path#-}} ${{path#-}}
done
for path in /etc /run /srv /var; do mount --rbind $path $path; mount -o remount,bind,ro $path; done
umask {settings["UMask"]}
exec setpriv --reuid {settings["User"]} --regid {settings["User"]} --init-groups --reset-env \\
    {settings["ExecStart"]}' &
"""


def check_bank_alone(check, root):
    """Leaves the package's folders empty again."""
    state = root.path / "var/lib/guzheng"
    done = root.run("sh", "-c", START_ALONE, who=0)
    if not check("root starts a bank alone", done.returncode == 0
                 and "一次性密码" in done.stdout, done):
        return
    check("which enables the service", (root.path / "tmp/systemctl").read_text().split()
          == ["enable", "--now", "--quiet", "guzheng-bank"])
    done = root.run("sh", "-c", service_start_command(root, "bank") + AWAIT_BACKUP, who=0)
    check("the unit runs that bank, which backs itself up", done.returncode == 0, done)
    done = root.run("sh", "-c", RESTORE_ALONE, who=0)
    check("one recovery key restores it", done.returncode == 0, done)
    check("no file is left to root", {path.stat().st_uid for path in state.rglob("*")}
          == {state.stat().st_uid})
    root.run("rm", "-r", "/var/lib/guzheng/bank", "/var/lib/guzheng-keys/bank",
             "/var/backups/guzheng/bank", who=0)


def check_installed_bank(check, root):
    done = root.run("guzheng", "init-bank", "--name", "a.b", "--url", "http://10.1.0.2:80", who=0)
    check("root is told whose the keys must be", done.returncode == 1 and "runuser" in done.stderr
          and not (root.path / "var/lib/guzheng/bank").exists(), done)
    done = root.run("sh", "-c", SET_UP, who=0)
    if not check("a bank and a court are set up", done.returncode == 0, done):
        return
    check("no master key lies in the state folder",
          not list(root.path.glob("var/lib/guzheng/**/*master.key"))
          and len(list(root.path.glob("var/lib/guzheng-keys/*/*master.key"))) == 4)
    subprocess.run([ROOT / "tools/demo/make-batch.py", "--now", str(int(time.time())), "--loans",
                    "1", root.path / "tmp/batch"], check=True, capture_output=True)
    for path in (root.path / "tmp/batch", *(root.path / "tmp/batch").rglob("*")):
        shutil.chown(path, root.home.stat().st_uid)
    units = "".join(service_start_command(root, name) for name in ("witness", "court", "bank"))
    done = root.run("sh", "-c", units + FIRST_DAY, who=0)
    check("under their units they take a file of another user, who reads the result",
          done.returncode == 0 and "接收 1" in done.stdout, done.stdout + done.stderr[-3000:])
    outsider = root.run("touch", "/srv/guzheng/in/x")
    check("who is not in the group drops nothing", outsider.returncode != 0)
