#!/usr/bin/env python3
"""The generated gateway under a real nginx, the units' dependencies, and the package's scripts."""
import http.client
import os
import re
import ssl
import subprocess

from support.consortium import COURTS, ROOT, Checks, free_ports, run
from support.install.new_consortium import InstalledConsortium
from support.signed_pdf import KEYS, openssl
from support.waiting import is_listening, until

check = Checks()


def check_platform_address(new):
    for address in ("https://10.1.0.3", "https://127.0.0.1:8443"):
        new.addresses["platform"] = address
        done = run(*new.init_command(COURTS[0]))
        check(f"{address} is refused for the platform",
              done.returncode == 2 and "IP 地址" in done.stderr, done)


def issue(folder, name, issuer=None, is_authority=True):
    by = ["-CA", folder / f"{issuer}.crt", "-CAkey", folder / f"{issuer}.key"] if issuer else []
    openssl("genpkey", *KEYS["ec"], "-out", folder / f"{name}.key")
    openssl("req", "-x509", "-key", folder / f"{name}.key", "-subj", f"/CN={name}", *by, "-addext",
            f"basicConstraints=critical,CA:{str(is_authority).lower()}", "-out",
            folder / f"{name}.crt")


def ask_gateway(folder, port, *chain):
    (folder / "chain.pem").write_text("".join((folder / f"{n}.crt").read_text() for n in chain))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname = False
    tls.load_verify_locations(folder / "push.example.crt")
    tls.load_cert_chain(folder / "chain.pem", folder / f"{chain[0]}.key")
    connection = http.client.HTTPSConnection("127.0.0.1", port, context=tls)
    connection.request("GET", "/")
    with connection.getresponse() as answer:
        return answer.status


def check_push_gateway(new):
    port, folder = free_ports(1), new.folder / "nginx"
    new.addresses["push"] = f"https://push.example:{port}"
    new.addresses["calls"] = f"https://calls.example:{free_ports(1)}"
    new.create_keys_and_chain()
    new.join()
    folder.mkdir()
    for name, issuer in [("push.example", None), ("push-callers", None), ("stranger", None),
                         ("calls.example", None), ("callers", None),
                         ("policy", "push-callers"), ("issuing", "policy")]:
        issue(folder, name, issuer)
    issue(folder, "core", "issuing", is_authority=False)
    servers = re.sub(r"/etc/guzheng/tls|/var/log/nginx", str(folder),
                     (new.bank / "nginx.conf").read_text())
    servers = re.sub(r"proxy_pass .*?;", "return 204;", servers)
    servers = re.sub(r"listen (\d+) ", r"listen 127.0.0.1:\1 ", servers)
    behind = re.findall(r"server 127.0.0.1:(\d+);", servers)[0]
    config = (new.bank / "config.yaml").read_text().splitlines()
    check("--calls opens the signed port behind the gateway",
          {f"calls_port: {behind}", f"calls_url: {new.addresses['calls']}"} <= set(config))
    places = "".join(f"{kind}_temp_path {folder};"
                     for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (folder / "conf").write_text(f"daemon off; master_process off; pid {folder}/pid; events {{}}\n"
                                 f"http {{ access_log off; {places}\n{servers}}}\n")
    with subprocess.Popen(["/usr/sbin/nginx", "-e", "stderr", "-c", folder / "conf"]) as nginx:
        try:
            until(lambda: nginx.poll() is not None or is_listening(port))
            check("a caller behind two intermediate authorities may push",
                  ask_gateway(folder, port, "core", "issuing", "policy") == 204)
            check("a stranger may not", ask_gateway(folder, port, "stranger") == 400)
        finally:
            nginx.kill()


def check_units():
    for name in ("bank", "court"):
        unit = (ROOT / f"deploy/systemd/guzheng-{name}.service").read_text()
        rows = re.findall(r"^(\w+)=(.*)", unit, re.MULTILINE)
        for disk in ("journal", "shared", "identity"):
            ties = {key for key, value in rows if rf"mnt-guzheng\x2d{disk}.mount" in value.split()}
            check(f"the {name} waits for the {disk} disk, and is restarted without it",
                  ties == {"Wants", "After"} and "RequiresMountsFor" not in dict(rows)
                  and ("Restart", "always") in rows, ties)
            check("it may write there", any(f"-/mnt/guzheng-{disk}" in value.split()
                                            for key, value in rows if key == "ReadWritePaths"))


def run_script(folder, name, action):
    """What the package's script asks of a systemctl that only takes notes."""
    notes, script = folder / "notes", (ROOT / "deploy/debian" / name).read_text()
    notes.write_text("")
    (folder / "systemctl").write_text(f'#!/bin/sh\necho "$@" >>{notes}\n'
                                      'case "$*" in *robot*) exit 5;; esac\n')
    (folder / "systemctl").chmod(0o755)
    subprocess.run(["sh", "-c", script.replace("/run/systemd/system", str(folder)), name, action],
                   env={"PATH": f"{folder}:{os.defpath}"}, check=True)
    return notes.read_text().splitlines()


def check_removal(folder):
    units = [path.name for path in (ROOT / "deploy/systemd").glob("*.service")]
    asked = run_script(folder, "prerm", "remove")
    check("removing the package stops and disables every service, although one is missing",
          all(f"{verb} {unit}" in asked for verb in ("stop", "disable")
              for unit in [*units, "guzheng-node.service", "guzheng-engine.service"]), asked)
    check("and reloads systemd", run_script(folder, "postrm", "remove") == ["daemon-reload"])
    check("an upgrade stops nothing", run_script(folder, "prerm", "upgrade") == [])


def main():
    check_units()
    with InstalledConsortium() as new:
        check_removal(new.folder)
        check_platform_address(new)
    with InstalledConsortium() as new:
        check_push_gateway(new)
    check.finish()


if __name__ == "__main__":
    main()
