#!/usr/bin/python3
"""Sets up a consortium chain on loopback with the commands of a real installation.

`local_chain.py PROGRAM FOLDER BASE_PORT` moves a fresh `init-demo` folder onto such a chain. The
drills import this module."""
import json
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

DEMO_MEMBERS = {"bank-node": "ccb.sd", "court-high": "court.sd", "court-intermediate": "court.jn",
                "court-basic": "court.lx"}
ENGINE_PORTS = 8  # each of the four engines has one for its peers and one for RPC
Command = Callable[..., object]  # runs guzheng with these arguments, and raises if it fails


def create_nodes(run: Command, folder: Path, suite: str, members: dict[str, str],
                 ports: list[int]) -> None:
    """members maps folder names to organisations, the bank first. ports has those of the nodes,
    then those of the engines."""
    peer_ports, rpc_ports = ports[len(members)::2], ports[len(members) + 1::2]
    for i, (name, organisation) in enumerate(members.items()):
        # The demonstration has device files with DEVICE=1.
        device = folder.parent / f"devices/{name.removesuffix('-node')}.yaml"
        run("init-node", "--organisation", organisation, "--role", "court" if i else "bank",
            "--suite", suite, "--origin", f"guzheng/chain-{suite}", "--folder", folder / name,
            "--url", f"http://127.0.0.1:{ports[i]}", "--peer", f"127.0.0.1:{peer_ports[i]}",
            *(["--device", device] if device.exists() else []))
    run("init-chain", "--folder", folder / "shared",
        *(folder / name / "member.json" for name in members))
    for name, port in zip(members, rpc_ports, strict=True):
        run("init-node", "--join", folder / "shared", "--rpc-port", port, "--folder", folder / name)
        change_settings(folder / name / "node.yaml", {"clock_check": "peers"})


def change_settings(config: Path, settings: dict[str, object]) -> None:
    """None removes a setting."""
    lines = [line for line in config.read_text("utf-8").splitlines()
             if line.partition(":")[0] not in settings]
    lines += [f"{name}: {json.dumps(value)}" for name, value in settings.items() if value]
    config.write_text("\n".join(lines) + "\n", "utf-8")


def move_demo(run: Command, demo: Path, ports: list[int]) -> None:
    """It can be repeated after an interruption, as long as nothing has been recorded."""
    suite = json.loads((demo / "genesis.json").read_bytes())["suite"]
    for unfinished in demo.glob("chain/*"):
        shutil.rmtree(unfinished)
    create_nodes(run, demo / "chain", suite, DEMO_MEMBERS, ports)
    urls = [f"http://127.0.0.1:{port}" for port in ports[:len(DEMO_MEMBERS)]]
    change_settings(demo / "bank/config.yaml", {
        "node_url": urls, "log_key": None, "submitted": "../chain/bank-node/submitted",
        "submission_key": "../chain/bank-node/submission.pem",
        "receipt_key": "../chain/bank-node/receipt.pem"})
    change_settings(demo / "court-high/platform.yaml", {
        "node_url": urls[1:] + urls[:1], "mirror_url": None, "log_url": None,
        "submitted": "../chain/court-high/submitted",
        "submission_key": "../chain/court-high/submission.pem"})
    for pattern in ("court-*/config.yaml", "*/witness.pem", "*/submission.pem", "bank/log.pem",
                    "bank/receipt.pem"):
        for unused in demo.glob(pattern):
            unused.unlink()
    for name in ("genesis.json", "policy"):
        shutil.copy(demo / "chain/shared" / name, demo)


def main(program: str, folder: str, base_port: str) -> None:
    """The courts' nodes take their witnesses' ports. The rest follow the demonstration's ten."""
    def run(*words: object) -> None:
        if subprocess.call([program, *map(str, words)], stdout=subprocess.DEVNULL) != 0:
            sys.exit(1)
    offsets = [10, 1, 2, 3, *range(11, 11 + ENGINE_PORTS)]
    move_demo(run, Path(folder), [int(base_port) + offset for offset in offsets])


if __name__ == "__main__":
    main(*sys.argv[1:])
