"""Settings with which a member joins the consortium chain from a snapshot."""
import shutil
import subprocess

import members

# A number of blocks, a few more than the chain needs for its first snapshot.
ENOUGH = 24


def join_by_snapshot(running, cluster):
    return subprocess.run([members.PROGRAM, "init-node", "--join", cluster.chain / "shared",
                           "--rpc-port", str(running.member.rpc_port), "--snapshot", "--folder",
                           running.member.folder], capture_output=True, text=True, timeout=60,
                          check=False, stdin=subprocess.DEVNULL)


def configure(running):
    with open(running.member.folder / "node.yaml", "a", encoding="utf-8") as config:
        config.write("clock_check: peers\n")


def forget_blocks(running):
    """Deletes a node's blocks but keeps its validator state, as the help of init-node says."""
    data = running.member.home / "data"
    for path in data.iterdir():
        if path.name != "priv_validator_state.json":
            shutil.rmtree(path) if path.is_dir() else path.unlink()
