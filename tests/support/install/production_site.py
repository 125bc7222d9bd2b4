"""The layout of docs/ops/production.md on empty Debian hosts. Each of the four organisations has a
control machine and a node. The bank and the platform also have two application machines, three
database hosts, a WAL receiver and a balancer. In `SinglesSite` they run on their nodes instead.
A site does the steps that the manual describes in prose, and `install_from_manuals` runs its
commands."""
import json
import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor

import yaml

from support.consortium import ROOT
from support.install.database_hosts import PatroniClient
from support.install.log_server import LogServer
from support.install.manual_runner import PASSWORD, SITES, SimulatedOperator
from support.install.new_consortium import BANK, CASE_KEY
from support.install.two_releases import command_output
from support.object_stores import BUCKET, set_rows
from support.sdf_device import SIMULATOR
from support.waiting import until

from sdf_device import Device

NET, PLAYBOOKS = "10.1.0", "/usr/share/guzheng/ansible"
OUTSIDE, STORE_PORT, CASES_PORT, LOG_PORT = f"{NET}.254", 9000, 8800, 5514
MANAGED = "openssh-server, python3-apt, postgresql"
SERVER_PACKAGES = f"{MANAGED}, python3-etcd, patroni, etcd-server, haproxy"
PROGRAM_PACKAGES = f"{MANAGED}, ansible-core, rsyslog"
ROLES = ["bank", "court"]
NODES = {"node1": BANK, "node2": "court.sd", "node3": "court.yt", "node4": "court.qt"}
# Maps each Ansible control machine to the example inventory that its operator copies.
CONTROLS = {"bank-control": "bank", "court-control": "court", "third-control": "member",
            "fourth-control": "member"}
PAGES = {"bank": "suits.bank.example", "court": "desk.court.example"}
PUBLIC = {"bank": {"domain": "m.bank.example", "page": "/phone"},
          "court": {"domain": "ssfw.court.example", "page": "/party"}}
MACHINES = {role: [role, f"{role}2"] for role in ROLES}
DATABASES = {role: [f"{role}-db{n}" for n in (1, 2, 3)] for role in ROLES}
SERVERS = {role: [*DATABASES[role], f"{role}-journal", f"{role}-balancer"] for role in ROLES}
# These are the addresses of the example inventories.
ADDRESSES = {name: f"{NET}.{n}" for first, names in [
    (2, NODES), (11, MACHINES["bank"] + SERVERS["bank"]),
    (21, MACHINES["court"] + SERVERS["court"]), (31, CONTROLS)]
    for n, name in enumerate(names, first)}
NAMES = {site: ADDRESSES[f"{role}-balancer"] for site, role in SITES.items()}
SINGLES = {"bank": "node1", "court": "node2"}
SINGLES_NAMES = {site: ADDRESSES[SINGLES[role]] for site, role in SITES.items()}
STORAGE_OF = {name: owner for owner, names in {
    "bank": ["node1", *MACHINES["bank"], "bank-journal"],
    "court": ["node2", *MACHINES["court"], "court-journal"]}.items() for name in names}
STORAGE = ["shared", "identity", "journal", "batches"]
GROUPS = {"controls": [*CONTROLS], "control": [*CONTROLS][:2],
          "bankcontrol": ["bank-control"], "courtcontrols": [*CONTROLS][1:]}
DEVICE_FILE = "/nas/device.yaml"
SSH_CONFIG = "StrictHostKeyChecking accept-new\nServerAliveInterval 5\n"
GATEWAY = """daemon off; master_process off; pid {folder}/nginx.pid; events {{}}
http {{
    access_log off; client_max_body_size 0; proxy_request_buffering off; proxy_http_version 1.1;
    proxy_max_temp_file_size 0; ssl_certificate {folder}/store.crt;
    ssl_certificate_key {folder}/store.key;
    server {{ listen {store} ssl; location / {{ proxy_pass http://127.0.0.1:{store_behind}; }} }}
    server {{ listen {cases}; location / {{ proxy_pass http://127.0.0.1:{cases_behind}; }} }}
}}"""


def control_machine_of(host_name):
    """Returns the name of the Ansible control machine that manages this host."""
    if host_name in NODES:
        return [*CONTROLS][[*NODES].index(host_name)]
    return re.match("[a-z]+", host_name)[0] + "-control"


class ProductionSite(SimulatedOperator):
    layouts, names, managed = CONTROLS, NAMES, ADDRESSES.keys() - CONTROLS.keys()

    def __init__(self, network, server_image, releases, work):
        super().__init__(releases, work, dict(GROUPS))
        self.network, self.server_image = network, server_image
        self.own_values = {name: {"layout": layout} for name, layout in self.layouts.items()}
        for owner in set(STORAGE_OF.values()):
            for part in STORAGE:
                self.network_storage_path(owner, part).mkdir(parents=True)
        for name in CONTROLS:
            self.hosts[name] = network.add(name, ADDRESSES[name])
            self.must_run(name, "ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519", "root")
            self.root_home_path(name, ".ssh/config").write_text(SSH_CONFIG)
        for name in self.managed:
            self.add_host(name)
        self.distribute_release(releases.first)

    def add_host(self, name):
        """Boots an empty host that only its own organisation can log in to. A local folder at /nas
        stands in for that organisation's network storage."""
        is_server = any(name in names for names in SERVERS.values())
        mounts = {"/nas": self.network_storage_path(
            STORAGE_OF[name])} if name in STORAGE_OF else None
        self.hosts[name] = self.network.add(name, ADDRESSES[name], mounts,
                                            self.server_image if is_server else None)
        self.copy_to_host(self.root_home_path(control_machine_of(name), ".ssh/id_ed25519.pub"),
                          name, "/root/.ssh/authorized_keys", "root")

    def network_storage_path(self, owner, part=""):
        return self.work / f"nas-{owner}" / part

    def root_home_path(self, control_host, file):
        return self.hosts[control_host].path(f"/root/{file}")

    def copy_to_control_machine(self, source, control_host, file):
        """Copies a local file into /root on an organisation's Ansible control machine."""
        self.copy_to_host(source, control_host, f"/root/{file}", "root")

    def start_nginx_gateway(self, store_port, cases_port):
        """Starts nginx, through which the hosts reach the local object store and case system."""
        command_output("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj",
                       "/CN=store", "-addext", f"subjectAltName=IP:{OUTSIDE}", "-keyout",
                       "store.key", "-out", "store.crt", cwd=self.tls, stderr=subprocess.DEVNULL)
        config = self.tls / "nginx.conf"
        config.write_text(GATEWAY.format(
            folder=self.tls, store=f"{OUTSIDE}:{STORE_PORT}", store_behind=store_port,
            cases=f"{OUTSIDE}:{CASES_PORT}", cases_behind=cases_port))
        return subprocess.Popen(["nginx", "-e", self.work / "gateway.log", "-c", config])

    def run(self, host_name, command, user="guzheng"):
        return self.hosts[host_name].run(command, user, PASSWORD + "\n")

    def must_run(self, host_name, command, user="guzheng"):
        done = self.run(host_name, command, user)
        assert done.returncode == 0, (host_name, command, done.stdout)
        return done.stdout

    def run_playbook(self, control_host, playbook):
        """Runs a playbook. Returns its exit code, its number of changes, and its output."""
        done = self.run(control_host, f"ansible-playbook {PLAYBOOKS}/{playbook}", "root")
        changes = sum(map(int, re.findall(r" changed=(\d+) ", done.stdout)))
        return done.returncode, changes, done.stdout

    def interrupt_playbook(self, control_host, playbook, task):
        """Kills a playbook as soon as it has finished the task of this name."""
        self.must_run(control_host, f"""
            : >interrupted.log
            PYTHONUNBUFFERED=1 setsid ansible-playbook {PLAYBOOKS}/{playbook} &>interrupted.log &
            until grep -A1 -F "{task}" interrupted.log | grep -qE '^(ok|changed)'; do
                kill -0 $! || {{ cat interrupted.log; exit 1; }}
                sleep 0.1
            done
            kill -KILL -- -$!""", "root")

    def replace_host(self, name):
        self.hosts[name].destroy()
        self.add_host(name)

    def distribute_release(self, release):
        for name in CONTROLS:
            shutil.rmtree(self.hosts[name].path("/opt/guzheng-release"), ignore_errors=True)
            self.copy_to_host(release, name, "/opt/guzheng-release", "root")

    def read_ansible_inventory(self, control_host):
        return yaml.safe_load(self.root_home_path(control_host, "inventory.yml").read_text())["all"]

    def edit_inventory(self, control_host, node=None, **values):
        """Sets variables in a control machine's Ansible inventory. A dict is merged into the old
        value, and None deletes the variable."""
        inventory = self.read_ansible_inventory(control_host)
        for name, value in values.items():
            old = inventory["vars"].pop(f"guzheng_{name}", {})
            if value is not None:
                is_mapping = isinstance(value, dict)
                inventory["vars"][f"guzheng_{name}"] = old | value if is_mapping else value
        if node:
            inventory["children"]["node"]["hosts"] = {ADDRESSES[node]: None}
        self.root_home_path(control_host, "inventory.yml").write_text(
            yaml.safe_dump({"all": inventory}, allow_unicode=True))

    def fill_in_inventories(self):
        peers, storage = {"clock_check": "peers"}, {part: f"/nas/{part}" for part in STORAGE}
        for name in CONTROLS:
            self.edit_inventory(name, node_settings=peers, settings=peers, storage=storage,
                                prometheus=OUTSIDE)
        for node in "node3", "node4":
            self.edit_inventory(control_machine_of(node), node, name=NODES[node])
        for role in ROLES:
            self.edit_inventory(f"{role}-control",
                                object_store=f"https://{OUTSIDE}:{STORE_PORT}/{BUCKET}")
        self.edit_inventory("bank-control", init_options=["--push", "https://push.bank.example"])
        self.edit_inventory("court-control", case_system=f"http://{OUTSIDE}:{CASES_PORT}")

    def distribute_credentials(self, store):
        for control_host, role in zip(GROUPS["control"], ROLES, strict=True):
            for file in self.tls_file_names(role):
                self.copy_to_control_machine(self.tls / file, control_host, f"tls/{file}")
        for control_host in GROUPS["control"] if store else []:
            self.copy_to_control_machine(store.key_file, control_host, "secrets/object-store.key")
            self.copy_to_control_machine(self.tls / "store.crt", control_host,
                                         "secrets/object-store.crt")
        self.root_home_path("court-control", "secrets").mkdir(exist_ok=True)
        self.root_home_path("court-control", "secrets/case-system.key").write_text(CASE_KEY + "\n")

    def exchange_setup_files(self):
        """Simulates the exchange of set-up files between the organisations. The bank and the
        platform's court share their whole exchange folders, the other courts only their member
        descriptions. Returns the text of all exchanged files."""
        mail = self.work / "mail"
        for name in CONTROLS:
            part = "" if name in GROUPS["control"] else "members"
            shutil.copytree(self.root_home_path(name, f"exchange/{part}"), mail / part,
                            dirs_exist_ok=True)
        for name in CONTROLS:
            command_output("cp", "-r", "--no-clobber", f"{mail}/.",
                           self.root_home_path(name, "exchange"))
        return "".join(path.read_text() for path in mail.rglob("*") if path.is_file())

    def prepare_bank_settings(self):
        """Copies the batch file mappings and the litigation settings to the bank's control machine,
        and cuts the retention of contracts to one day. The settings send all suits to one court,
        the only one that gets a clerk's account."""
        source = self.active_machine_name("bank")
        for mapping in (ROOT / "data/mappings").glob("demo-*.yaml"):
            self.copy_to_control_machine(mapping, "bank-control", f"files/mappings/{mapping.name}")
        for file in "suits.json", "kinds/loan.contract.yaml":
            self.copy_to_control_machine(self.path_in_home(source, f"bank/{file}"), "bank-control",
                                         f"files/{file}")
        set_rows(self.root_home_path("bank-control", "files/kinds/loan.contract.yaml"),
                 retention_days=1)
        path = self.root_home_path("bank-control", "files/suits.json")
        self.fill_in_suit_settings(path)
        settings = json.loads(path.read_text())
        for branch in settings["branches"]:
            branch["court"] = "澜屿县人民法院"
        path.write_text(json.dumps(settings))

    def create_operator_keys(self):
        """Has two operators generate their keys for signing orders of destruction
        (docs/ops/keys.md)."""
        self.edit_inventory("bank-control", settings={"operators": [self.must_run(
            "bank-control", f"guzheng keygen --suite gm --purpose operator --name {name}"
            f" --out {name}.pem", "root").strip() for name in ("op.a", "op.b")]})

    def primary_database_host(self, role):
        """Waits until both standbys are streaming, and returns the primary database host."""
        names = DATABASES[role]
        patroni = PatroniClient([ADDRESSES[name] for name in names],
                                self.root_home_path(f"{role}-control", "secrets/database/root.pem"),
                                range(3))
        return names[patroni.wait_for_standbys()[0]]

    def sql(self, role, text):
        done = self.hosts[self.primary_database_host(role)].run(
            "psql -XqAt -v ON_ERROR_STOP=1 guzheng", "postgres", text)
        assert done.returncode == 0, done.stdout
        return done.stdout.strip()

    def active_machine_name(self, role):
        """Waits until the standby is ready, and returns the active machine's name."""
        done = until(lambda: self.run(role, f"guzheng pair --config {role}/config.yaml"),
                     lambda done: done.returncode == 0)
        return re.search(r"^主机  ([a-z0-9]+)", done.stdout, re.M)[1]


class SinglesSite(ProductionSite):
    """The bank has its keys in a simulated device from the start. The platform's stands ready.
    The bank forwards its audit log."""
    layouts = CONTROLS | dict.fromkeys(GROUPS["control"], "single")
    names, managed = SINGLES_NAMES, NODES

    def fill_in_inventories(self):
        super().fill_in_inventories()
        example = ROOT / "deploy/ansible/inventories/court.yml"
        court = yaml.safe_load(example.read_text())["all"]["vars"]
        for role, name in SINGLES.items():
            Device(SIMULATOR, self.network_storage_path(role, "device")).describe(
                library="/nas/device/libsdf.so", password_file="/nas/device.password")
            self.must_run(name, "chown -R 970 /nas/device*", "root")
        self.log_server = LogServer(OUTSIDE, LOG_PORT)
        self.edit_inventory("bank-control", object_store=None, device=DEVICE_FILE,
                            log_server=OUTSIDE, log_port=LOG_PORT)
        self.edit_inventory("court-control", "node2", object_store=None, calls=None, **{
            name: court[f"guzheng_{name}"]
            for name in ("role", "name", "pages", "public", "courts")})

    def active_machine_name(self, role):
        return SINGLES[role]


def at_once(action, items):
    """The organisations work at the same time."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(action, items))


def run_step_at_once(reader, step, controls=None):
    at_once(lambda name: reader.run_step(step, [name]), controls or GROUPS[step.hosts])


def prepare_from_manuals(reader, site, store):
    """Follows the manual up to the first playbook."""
    reader.run_steps("guzheng keygen")
    site.fill_in_inventories()
    site.distribute_credentials(store)
    reader.run_steps("安装")
    for name in GROUPS["control"]:
        site.must_run(name, "mv /dev/shm/keys/keeper1.pem /dev/shm/keys/keeper.pem", "root")


def install_from_manuals(reader, site):
    """Follows the manuals from empty hosts to the first case number."""
    while reader.steps[0].section == "安装":
        run_step_at_once(reader, reader.steps.pop(0))
        reader.check("only public keys travel", "PRIVATE" not in site.exchange_setup_files())
    site.prepare_bank_settings()
    site.create_operator_keys()
    while reader.steps[0].section == "修改配置":
        run_step_at_once(reader, reader.steps.pop(0))
    site.groups |= {role: [site.active_machine_name(role)] for role in ROLES}
    site.must_run(site.active_machine_name("bank"), "useradd --groups guzheng-drop core", "root")
    reader.run_steps("past/")
    site.copy_loans_to_bank(site.active_machine_name("bank"))
    reader.run_steps("升级")
