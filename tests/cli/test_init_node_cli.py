#!/usr/bin/env python3
"""guzheng init-node and init-chain: keys that stay, a description without secrets, the same shared
files in whatever order, and configurations that name the others. The engine is not needed: its key
files are written here."""
import base64
import hashlib
import json
import os
import re
import stat
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

PROGRAM = sys.argv[1]
MEMBERS = [("ccb.sd", "bank"), ("court.sd", "court"), ("court.jn", "court"), ("court.lx", "court")]
failed = 0


def check(what, truth, detail=""):
    global failed
    print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {detail}"), flush=True)
    failed += not truth


def run(*arguments, fault=None):
    environment = dict(os.environ, GUZHENG_TEST_FAULT=fault or "")
    return subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, text=True,
                          timeout=60, stdin=subprocess.DEVNULL, env=environment)


def engine_keys(folder, number):
    """As `cometbft init` leaves them; the id of the node."""
    config = folder / "engine/config"
    config.mkdir(parents=True)
    public = hashlib.sha256(b"node %d" % number).digest()
    key = base64.b64encode(bytes(32) + public).decode()
    (config / "node_key.json").write_text(json.dumps(
        {"priv_key": {"type": "tendermint/PrivKeyEd25519", "value": key}}))
    validator = base64.b64encode(hashlib.sha256(b"validator %d" % number).digest()).decode()
    (config / "priv_validator_key.json").write_text(json.dumps(
        {"address": f"{number:040X}",
         "pub_key": {"type": "tendermint/PubKeyEd25519", "value": validator},
         "priv_key": {"type": "tendermint/PrivKeyEd25519", "value": "c2VjcmV0"}}))
    return hashlib.sha256(public).hexdigest()[:40]


def init(folder, number, *more, suite="gm", fault=None):
    name, role = MEMBERS[number]
    return run("init-node", "--organisation", name, "--role", role, "--suite", suite, "--origin",
               "guzheng/test", "--url", f"http://10.1.0.{number}:19080", "--peer",
               f"10.1.0.{number}:26656", "--folder", folder, *more, fault=fault)


def step_one(root, suite):
    ids = []
    for number, (name, role) in enumerate(MEMBERS):
        folder = root / name
        folder.mkdir()
        refused = init(folder, number, suite=suite)
        check(f"{name}: without the engine's keys it says how to make them",
              refused.returncode == 1 and "cometbft init" in refused.stderr, refused.stderr)
        ids.append(engine_keys(folder, number))
        made = init(folder, number, suite=suite)
        check(f"{name}: made", made.returncode == 0, made.stderr)
        text = (folder / "member.json").read_text()
        member = json.loads(text)
        check(f"{name}: the node's id stands in it", member["peer"].startswith(ids[-1]), member)
        check(f"{name}: a receipt key for the bank alone",
              (member["receipt"] is not None) == (role == "bank"), member)
        check(f"{name}: nothing secret in it", "PRIVATE" not in text and "c2VjcmV0" not in text)
        pems = sorted(folder.glob("*.pem"))
        check(f"{name}: its keys are its own", len(pems) == 3 + (role == "bank") and
              all(stat.S_IMODE(p.stat().st_mode) == 0o600 for p in pems), pems)
        before = [p.read_bytes() for p in pems]
        again = init(folder, number, suite=suite)
        check(f"{name}: a second call changes nothing", again.returncode == 1 and
              before == [p.read_bytes() for p in pems], again.stderr)
    return ids


def step_two(root, suite):
    files = [root / name / "member.json" for name, _ in MEMBERS]
    made = run("init-chain", "--folder", root / "shared", *files)
    check("the shared files are made", made.returncode == 0, made.stderr)
    other = run("init-chain", "--folder", root / "other", *reversed(files))
    check("also from another order", other.returncode == 0, other.stderr)
    texts = [re.sub(r'"created_at": "[^"]*"', "", (root / f / "genesis.json").read_text())
             for f in ("shared", "other")]
    check("with the same genesis", texts[0] == texts[1])
    genesis = (root / "shared/genesis.json").read_bytes()
    digest = hashlib.new("sm3" if suite == "gm" else "sha256", genesis).hexdigest()
    engine = json.loads((root / "shared/engine-genesis.json").read_text())
    check("the engine's genesis names ours", engine["app_state"] == digest and
          digest in made.stdout, engine["app_state"])
    check("four validators of equal power", [v["power"] for v in engine["validators"]] ==
          ["10"] * 4, engine)
    policy = (root / "shared/policy").read_text()
    check("three of four are the quorum", "group members 3 ccb.sd court.jn court.lx court.sd"
          in policy, policy)
    again = run("init-chain", "--folder", root / "shared", *files)
    check("it is not made twice", again.returncode == 1 and
          (root / "shared/genesis.json").read_bytes() == genesis, again.stderr)
    few = run("init-chain", "--folder", root / "few", files[0])
    check("one member alone is told what that means", "停链" in few.stderr, few.stderr)
    twice = run("init-chain", "--folder", root / "twice", files[0], files[0])
    check("a member twice is refused", twice.returncode == 1, twice.stderr)


def step_three(root, ids):
    folder = root / "court.sd"
    joined = run("init-node", "--join", root / "shared", "--rpc-port", 26000, "--folder", folder)
    check("joined", joined.returncode == 0, joined.stderr)
    digest = json.loads((root / "shared/engine-genesis.json").read_text())["app_state"]
    check("the member sees the digest that it has to compare",
          f"H(genesis.json) = {digest}" in joined.stdout, joined.stdout)
    config = (folder / "engine/config/config.toml").read_text()
    others = [f"{ids[n]}@10.1.0.{n}:26656" for n in (0, 2, 3)]
    check("the engine knows the three others", all(o in config for o in others) and
          ids[1] not in config, config)
    check("its RPC is on loopback", 'laddr = "tcp://127.0.0.1:26000"' in config)
    check("its socket is the node's", f"unix://{folder.resolve()}/engine.sock" in config)
    check("a slow clock does not halt it", config.count('block_time_tolerance = "720h"\n') == 1)
    settings = tomllib.loads(config)
    check("the engine's other transports and its adaptive sync are off",
          settings["p2p"]["libp2p"] == {"enabled": False}
          and settings["blocksync"] == {"adaptive_sync": False}, settings)
    check("the genesis files are those of the consortium",
          (folder / "genesis.json").read_bytes() == (root / "shared/genesis.json").read_bytes() and
          (folder / "engine/config/genesis.json").read_bytes() ==
          (root / "shared/engine-genesis.json").read_bytes())
    unit = (folder / "guzheng-engine.service").read_text()
    check("the units are bound", "BindsTo=guzheng-node.service" in unit, unit)
    units = [unit, (folder / "guzheng-node.service").read_text()]
    check("they have descriptors", all("LimitNOFILE=65536\n" in u for u in units), units)
    check("the network is waited for", re.search("^Wants=.*network-online.target$", units[1],
                                                 re.MULTILINE), units[1])
    stranger = root / "stranger"
    stranger.mkdir()
    engine_keys(stranger, 1)
    init(stranger, 1, suite=json.loads((folder / "member.json").read_text())["suite"])
    warned = run("init-node", "--join", root / "shared", "--folder", stranger)
    check("keys that the genesis does not know may have been voted for, and are only named",
          warned.returncode == 0 and "witness.pem 不是创世文件登记的密钥" in warned.stdout and
          "注意" not in joined.stdout, warned)


def earlier_engine(root):
    """Its configuration says nothing of a block's time."""
    folder = root / "court.sd"
    node, engine = folder / "node.yaml", folder / "engine/config/config.toml"
    texts = node.read_text(), engine.read_text()
    node.write_text(texts[0] + "outside_witnesses:\n  - nobody\n")  # so that it does not start
    said = run("node", "--config", node).stderr
    check("nothing is said of a new one", "block_time_tolerance" not in said, said)
    engine.write_text(texts[1].replace("block_time_tolerance", "#"))
    said = run("node", "--config", node).stderr
    check("the node says what to write", 'block_time_tolerance = "720h"' in said and
          str(engine.resolve()) in said, said)
    node.write_text(texts[0])
    engine.write_text(texts[1])


def outside_of_the_chain(root, suite):
    """Whom a node is told to hand checkpoints to, and who may cosign without being a member."""
    def key(name, purpose="witness"):
        return run("keygen", "--suite", suite, "--purpose", purpose, "--name", name, "--out",
                   root / f"{name}-{purpose}.pem").stdout.strip()
    config = root / "court.sd/node.yaml"
    text, good = config.read_text(), key("centre.qd")
    for what, line in [("no URL", f"centre.qd {good}"), ("no key", "centre.qd http://10.1.0.9:1"),
                       ("no host", f"centre.qd {good} http://"),
                       ("a URL with a slash", f"centre.qd {good} http://10.1.0.9:1/"),
                       ("a key for another purpose",
                        f"centre.qd {key('centre.qd', 'receipt')} http://10.1.0.9:1"),
                       ("a name with markup", f"x {key('<b>')} http://10.1.0.9:1")]:
        config.write_text(f"{text}outside_witnesses:\n  - {line}\n")
        refused = run("node", "--config", config)
        check(f"outside_witnesses: {what} is refused", refused.returncode == 1 and
              "outside_witnesses" in refused.stderr, refused)
    config.write_text(text)
    check("before a folder is made", not (root / "court.sd/data").exists())
    key("court.jn")
    (root / "witness.yaml").write_text(
        f"organisation: court.jn\ngenesis: {root}/shared/genesis.json\nlog_url: http://10.1.0.1:1\n"
        "listen_port: 0\nwitness_key: court.jn-witness.pem\n")
    refused = run("witness", "--config", root / "witness.yaml")
    check("a member's name with another key is refused", refused.returncode == 1 and
          "court.jn" in refused.stderr and not (root / "mirror").exists(), refused)


def bank_beside_its_node(root):
    """The folder of the bank's process: whole, or nothing is left; only for the bank's node."""
    def init_bank(node, folder, fault=None):
        return run("init-bank", "--node", root / node, "--folder", root / folder, fault=fault)
    early = init_bank("ccb.sd", "desk")
    check("init-bank: not before the node has joined", early.returncode == 1 and
          "--join" in early.stderr and not (root / "desk").exists(), early)
    run("init-node", "--join", root / "shared", "--folder", root / "ccb.sd")
    full = init_bank("ccb.sd", "desk", fault="any:3:ENOSPC")
    check("init-bank: a full disk leaves nothing", full.returncode == 1 and
          not (root / "desk").exists(), full)
    of_court = init_bank("court.sd", "desk")
    check("init-bank: a court's node is refused", of_court.returncode == 1 and
          "receipt.pem" in of_court.stderr and not (root / "desk").exists(), of_court)
    high = run("init-bank", "--name", "ccb.sd", "--folder", root / "high",
               "--url", "http://127.0.0.1:65531")
    check("init-bank: a port without five more after it is refused", high.returncode != 0 and
          "--url" in high.stderr and not (root / "high").exists(), high)
    plain = init_bank("ccb.sd", "plain")
    check("init-bank: --node alone makes keys and gateway too", plain.returncode == 0 and all(
        (root / "plain" / name).exists() for name in ("master.key", "http.pem", "nginx.conf")),
        plain)
    check("and its example mappings are inactive", not any((root / "plain/mappings").iterdir())
          and any((root / "plain/example-mappings").iterdir()))
    made = run("init-bank", "--node", os.path.relpath(root / "ccb.sd"), "--folder", root / "desk",
               "--pages", "https://suits.example", "--platform", "https://filing.example")
    config = root / "desk/config.yaml"
    check("init-bank: made", made.returncode == 0, made)
    named = f'submitted: "{(root / "ccb.sd").resolve()}/submitted"'
    check("it names the node's own file, wherever it was called", named in config.read_text(),
          config.read_text())
    check("it reports each day", "\ndaily_report: true\n" in config.read_text())
    check("it has what the witnessed form gets", all(
        f"\n{name}: " in config.read_text() for name in ("pages_port", "inbox", "suits"))
        and all((root / "desk" / name).exists() for name in ("http.vkey", "master.key", "in"))
        and "listen 127.0.0.1:8700;" in (root / "desk/nginx.conf").read_text())
    check("it names its own node first, then the others",
          'node_url: ["http://127.0.0.1:19080", "http://10.1.0.' in config.read_text())
    check("the node has a gateway",
          "listen 10.1.0.0:19080;" in (root / "ccb.sd/nginx.conf").read_text())
    masters = run("make-master", "--config", config)
    check("its configuration holds, and master keys are made by it", masters.returncode == 0 and
          (root / "desk/identity-master.key").exists(), masters)
    text = config.read_text()
    again = init_bank("ccb.sd", "desk")
    check("init-bank: nothing is written over", again.returncode == 1 and
          config.read_text() == text, again)


def bank_with_key_folders(root):
    def init_bank(folder, keys, identity, fault=None):
        return run("init-bank", "--node", root / "ccb.sd", "--folder", root / folder,
                   "--keys", keys, "--identity-keys", identity, fault=fault)

    def made_keys():
        return [p.name for folder in (keys, identity) for p in folder.iterdir()]

    keys, identity = root / "keys", root / "身份 #1: keys"
    keys.mkdir()
    absent = init_bank("apart", keys, identity)
    check("a key folder must exist", absent.returncode == 1 and "请先挂载" in absent.stderr
          and not identity.exists() and not (root / "apart").exists(), absent)
    identity.mkdir()
    for after in range(0, 1000, 2):
        made = init_bank("apart", os.path.relpath(keys), identity, f"any:{after}:ENOSPC")
        if made.returncode == 0 or made_keys() or (root / "apart").exists():
            break
    check("a failure leaves no key, and success leaves one in each folder", made.returncode == 0
          and after > 0 and made_keys() == ["master.key", "identity-master.key"]
          and not list((root / "apart").glob("*.key")), made)
    text = (root / "apart/config.yaml").read_text()
    check("the configuration names both", f'master_key: "{keys.resolve()}/master.key"' in text
          and f'identity_master_key: "{identity}/identity-master.key"' in text, text)
    before = (keys / "master.key").read_bytes()
    again = init_bank("apart-again", keys, identity)
    check("an existing key is kept", again.returncode == 0 and "沿用" in again.stderr
          and (keys / "master.key").read_bytes() == before, again)


def platform_beside_its_node(root, suite):
    """It starts by what was written, and the bank is told the keys that it signs with."""
    filer = run("keygen", "--suite", suite, "--purpose", "http", "--name", "ccb.sd", "--out",
                root / "http.pem").stdout.strip()

    def init_court(node):
        return run("init-court", "--node", root / node, "--filer", filer, "--court",
                   "鲁9902=云汀市青棠区人民法院", "--platform", "https://filing.example",
                   "--folder", root / "platform", "--identity-keys", root / "court-identity")
    (root / "court-identity").mkdir()
    for node, words in ("ccb.sd", "银行的节点"), ("court.jn", "--join"):
        refused = init_court(node)
        check(f"init-court: not beside {node}", refused.returncode == 1 and words in refused.stderr
              and not (root / "platform").exists(), refused)
    made = init_court("court.sd")
    check("init-court: made", made.returncode == 0 and
          "court_receipt_keys: ['court.sd+" in made.stdout, made)
    for_bank = (root / "platform/court/for-bank.yaml").read_text().splitlines()
    check("the printed lines for the bank are in a file", len(for_bank) == 5 and
          ["  " + line for line in for_bank] == made.stdout.splitlines()[-5:], for_bank)
    check("only the identity key lies apart", (root / "court-identity/identity-master.key").exists()
          and [p.name for p in (root / "platform/court").glob("*master.key")] == ["master.key"])
    config = root / "platform/court/config.yaml"
    text = config.read_text()
    check("it shares the node's file", f'"{(root / "court.sd").resolve()}/submitted"' in text, text)
    config.write_text(text.replace("listen_port: 18501", "listen_port: 0"))
    with subprocess.Popen([PROGRAM, "court", "--config", config], stderr=subprocess.PIPE,
                          text=True) as court:
        check("the platform runs", any("running origin=guzheng/test" in x for x in court.stderr))
        court.kill()


def faults(root):
    """Whatever write fails: no member.json, or all of it."""
    for after in range(40):
        folder = root / f"fault-{after}"
        folder.mkdir()
        engine_keys(folder, 1)
        made = init(folder, 1, fault=f"any:{after}:ENOSPC")
        left = sorted(p.name for p in folder.glob("*.*"))
        if made.returncode == 0:
            check(f"whole after {after} writes", "member.json" in left and len(left) == 4, left)
            return
        if "member.json" not in left and left:
            check(f"nothing left when write {after} fails", False, left)
    check("it is made in the end", False)


def usage(root):
    for arguments in (["--folder", root / "x"], ["--join", root / "shared"],
                      ["--organisation", "a b", "--role", "court", "--origin", "o", "--url",
                       "http://h:1", "--peer", "h:1", "--folder", root / "x"],
                      ["--organisation", "a", "--role", "court", "--origin", "o", "--url",
                       "http://h:1\"", "--peer", "h:1", "--folder", root / "x"]):
        refused = run("init-node", *arguments)
        check(f"refused: {arguments[:4]}", refused.returncode == 2 and "usage" in refused.stderr)


for suite in ("gm", "intl"):
    with tempfile.TemporaryDirectory() as name:
        root = Path(name)
        ids = step_one(root, suite)
        step_two(root, suite)
        step_three(root, ids)
        bank_beside_its_node(root)
        if suite == "gm":
            bank_with_key_folders(root)
        earlier_engine(root)
        outside_of_the_chain(root, suite)
        platform_beside_its_node(root, suite)
        faults(root)
        usage(root)
sys.exit(1 if failed else 0)
