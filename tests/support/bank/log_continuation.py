"""The steps for continuing a witnessed log under new keys, shared by several tests."""
import json
import re
import shutil

from support.consortium import COURTS, run, verify
from support.install.new_consortium import must_run_guzheng

BY = ("--by", "王敏")


def member_config_path(chain, name):
    """Returns the path of a consortium member's config.yaml. In a real installation, a court keeps
    that file in its subfolder `witness`."""
    inner = chain.chain / name / "witness/config.yaml"
    return inner if inner.exists() else chain.chain / name / "config.yaml"


def copy_genesis_to_members(chain):
    """Gives each member its own copy of the genesis, as on separate machines."""
    for name in ["bank", *COURTS]:
        shutil.copy(chain.chain / "genesis.json", chain.chain / name)
        for config in (chain.chain / name).glob("*.yaml"):
            config.write_text(config.read_text().replace("../genesis.json", "genesis.json"))


def read_log_heads(genesis, *logs):
    return json.loads(must_run_guzheng("ledger", "heads", "--json", "--genesis", genesis, *logs))


def generate_new_keys(config):
    """Generates a member's new keys, and returns the init-chain options that name them."""
    public = config.with_suffix(".keys")
    public.write_text(must_run_guzheng("ledger", "new-keys", "--config", config))
    return "--new-keys", public


def adopt_new_log(shared, config, *options):
    """Runs `guzheng ledger adopt`, which switches a member to the log in the folder `shared`."""
    return run("ledger", "adopt", shared, "--config", config, *BY, *options)


def switch_courts_to_new_log(chain, shared, names=COURTS):
    """Switches the courts to the log that continues under new keys. A court that cosigned beyond
    the quorum's last checkpoint must confirm this, so its command is repeated with --no-quorum."""
    for name in names:
        if name in chain.children:
            chain.stop(name)
        done = adopt_new_log(shared, member_config_path(chain, name))
        if alone := re.search(r"--no-quorum \d+", done.stderr):
            done = adopt_new_log(shared, member_config_path(chain, name), *alone[0].split())
        assert done.returncode == 0, done.stderr
        chain.start(name)


def is_fully_cosigned(status):
    """Whether every record is published and every court has cosigned the whole log."""
    if status is None:
        return False
    records, log = status["records"], status["log"]
    return (status["publishing"] == "running" and records["published"] == records["total"] and
            all(w["size"] == log["size"] for w in log["witnesses"]))


def find_all_records(socket):
    found = run("find", "--socket", socket, "--json", "--from", "2020-01-01", "--to", "2099-12-31")
    return [json.loads(line) for line in found.stdout.splitlines()]


def export_certificates(socket, folder):
    must_run_guzheng("certificate", "--socket", socket, "--all", "--every", "-o", folder)
    return folder


def verify_certificates(policy, folder):
    """Returns the verifier's report for each certificate in the folder."""
    lines = run("verify", "--json", "--policy", policy, folder).stdout.splitlines()
    return [json.loads(line) for line in lines[:-1]]


def export_receipt(socket, record, folder):
    folder.mkdir(exist_ok=True)
    path = folder / f"{record['id']}.gzreceipt"
    must_run_guzheng("receipt", "--socket", socket, "-o", path, record["id"])
    return path


def verify_against_log(shared, url, path):
    """Verifies the file at `path` against the log at `url`, and returns the verdict."""
    return verify(shared / "policy-history.json", "--genesis", shared / "genesis.json", "--log",
                  url, path)[1].get("verdict")
