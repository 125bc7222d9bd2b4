#!/usr/bin/env python3
"""Members that cheat, on a running chain. One proposes batches that are malformed, replayed,
wrongly signed or of another chain, votes for anything, and claims another state; a member's key is
stolen; bank and court together write another history of the same length. Nothing of it changes what
stands on the chain, and of what two have signed both versions are kept."""
import base64
import json
import shutil
from pathlib import Path

from support.cluster import Cluster, Sender, post, post_until, stored
from support.consortium import Checks, free_ports
from support.waiting import until

from liar import Liar

import processes

ITEMS = 2


class World:
    def __init__(self, check, cluster):
        self.check, self.cluster = check, cluster
        self.bank, self.court = Sender(cluster, 0), Sender(cluster, 2)
        self.seq, self.size = 1, 0

    def send(self, what):
        wire = self.bank.submission(self.seq, ITEMS)
        answer = post_until(lambda: self.cluster.all[2].member, wire)
        good = answer and answer.get("index") == self.size
        if not good:
            self.check(f"{what}: submission {self.seq}", good, answer)
        self.seq += 1
        self.size += ITEMS
        return wire

    def settled(self, what):
        states = self.cluster.settled(self.size)
        self.check(f"{what}: all four have the same head", all(states) and len(
            {(s["size"], s["root"], s["app_hash"]) for s in states}) == 1 and
            states[0]["size"] == self.size, (self.size, states))


def decided(member):
    """Everything that stands in the blocks of a member's engine."""
    rpc = f"http://127.0.0.1:{member.rpc_port}"

    def ask(what):
        return json.loads(processes.get(f"{rpc}/{what}")[1])["result"]
    height = int(ask("status")["sync_info"]["latest_block_height"])
    return {base64.b64decode(tx) for h in range(1, height + 1)
            for tx in ask(f"block?height={h}")["block"]["data"]["txs"] or []}


def lying_proposals(world, liar):
    """The liar's blocks: what has no form is voted down, the rest changes nothing."""
    first = world.send("at first")
    wrong = bytearray(world.bank.submission(world.seq + 1, ITEMS, salt=1, is_noted=False))
    wrong[-1] ^= 1
    foreign = world.bank.submission(world.seq + 1, ITEMS, salt=2, origin="guzheng/other",
                                    is_noted=False)
    for what, is_decided, lies in (
            ("a malformed batch", False, [first[:-9]]),
            ("a replay, a wrong signature, a batch of another chain", True,
             [first, bytes(wrong), foreign])):
        liar.lies, liar.proposed = lies, 0
        for _ in range(40):
            world.send(what)
            if liar.proposed >= 3 and not (is_decided and set(lies) - decided(
                    world.cluster.all[0].member)):  # a busy machine may miss a block's round
                break
        world.check(f"{what} was proposed", liar.proposed >= 3, liar.proposed)
        liar.lies = []
        world.settled(what)  # where it was decided, it has changed nothing
        seen = decided(world.cluster.all[0].member)
        world.check(f"{what}: {'decided' if is_decided else 'voted down'}",
                    [lie in seen for lie in lies] == [is_decided] * len(lies))
    for member in (world.cluster.all[1].member, world.cluster.all[3].member):
        got = post(member, foreign)[0], post(member, bytes(wrong))[0], post(member, first[:-9])[0]
        world.check(f"{member.short} refuses them at its door", got == (403, 403, 400), got)


def other_state(world, liar):
    """Its votes are for blocks that nobody else makes: the three others go on without it."""
    victim = world.cluster.all[3]
    liar.claims_other_state = True
    for _ in range(3):
        world.send("a member claims another state")
    three = [r.status() for r in world.cluster.all[:3]]
    world.check("the three others go on", min(s["size"] for s in three) >= world.size - ITEMS,
                three)
    liar.claims_other_state = False
    victim.kill()
    home = victim.member.home / "data"
    state = (home / "priv_validator_state.json").read_bytes()
    shutil.rmtree(home)  # it has written down what it claimed
    home.mkdir()
    (home / "priv_validator_state.json").write_bytes(state)
    shutil.rmtree(victim.member.folder / "data")
    victim.start()
    world.send("it begins anew")
    world.settled("it begins anew")


class Colluders:
    """Two members who begin the same chain again by themselves, with everything that is theirs:
    keys, genesis, addresses. Their engines are told that they are the only ones."""

    def __init__(self, running):
        self.running = running
        self.true = {}
        keys = [json.loads((r.member.home / "config/priv_validator_key.json").read_text())
                for r in running]
        addresses = {k["address"] for k in keys}
        first = free_ports(len(running))
        ports = {r.member.peer_port: first + n for n, r in enumerate(running)}
        for r in running:
            r.kill()
            for folder in (r.member.folder / "data", r.member.home / "data"):
                folder.rename(f"{folder}-true")
            (r.member.home / "data").mkdir()
            (r.member.home / "data/priv_validator_state.json").write_text(
                '{"height": "0", "round": 0, "step": 0}')
            self._change(r.member.home / "config/genesis.json", addresses)
            self._change_peers(r.member.home / "config/config.toml", ports)
        for r in running:
            r.start()

    def _keep(self, path):
        self.true[path] = path.read_text()
        return self.true[path]

    def _change(self, path, addresses):
        genesis = json.loads(self._keep(path))
        genesis["validators"] = [v for v in genesis["validators"] if v["address"] in addresses]
        path.write_text(json.dumps(genesis))

    def _change_peers(self, path, ports):
        """They hear of nobody else, and nobody finds them."""
        lines = self._keep(path).splitlines()
        for n, line in enumerate(lines):
            if line.startswith("persistent_peers"):
                peers = [p for p in line.split('"')[1].split(",") if int(p.split(":")[1]) in ports]
                lines[n] = f'persistent_peers = "{",".join(peers)}"'
        text = "\n".join(lines)
        for old, new in ports.items():
            text = text.replace(f"127.0.0.1:{old}", f"127.0.0.1:{new}")
        path.write_text(text)

    def repent(self):
        for r in self.running:
            r.kill()
            for folder in (r.member.folder / "data", r.member.home / "data"):
                shutil.rmtree(folder)
                Path(f"{folder}-true").rename(folder)
        for path, text in self.true.items():
            path.write_text(text)
        for r in self.running:
            r.start()


def rewritten_history(world):
    """Bank and high court had signed what all have; now they show something else in its place."""
    check, honest = world.check, world.cluster.all[2:]
    check("all have cosigned", until(lambda: all(
        m["size"] == world.size for r in honest for m in r.status()["members"])))
    before = [r.status()["root"] for r in honest]
    two = Colluders(world.cluster.all[:2])
    other = world.bank.submission(1, world.size, salt=7)
    answer = post_until(lambda: two.running[0].member, other)
    check("two members make a history of their own", answer and answer.get("index") == 0, answer)
    names = {r.member.name for r in two.running}
    check("both honest members see who shows another one", until(lambda: all(
        {m["name"] for m in r.status()["members"] if m["forked"]} == names for r in honest)),
        [r.status()["members"] for r in honest])
    for r in honest:
        heads = [sorted(p.name for p in kept.iterdir())
                 for kept in (r.member.folder / "data/evidence").glob("fork-*")]
        check(f"{r.member.short} keeps both signed heads", heads == [
            ["ours", "ours-path", "theirs", "theirs-path"]] * 2, heads)
    check("what they had stays", [r.status()["root"] for r in honest] == before)
    check("two do not publish", all(r.status()["published_size"] == 0 for r in two.running))
    two.repent()
    world.send("with the true history again")
    world.settled("with the true history again")


def stolen_key(world):
    """Somebody submits in a court's name before the court does."""
    member = world.cluster.all[2].member
    thief = world.court.submission(1, ITEMS, salt=1, is_noted=False)
    answer = post_until(lambda: world.cluster.all[1].member, thief)
    world.check("a stolen key can submit", answer and "index" in answer, answer)
    world.size += ITEMS
    until(lambda: world.cluster.all[2].status()["size"] >= world.size)
    own = world.court.submission(1, ITEMS)
    status, answer = post(member, own)
    world.check("the court learns that its number is taken", status == 409, (status, answer))
    world.check("it cosigns no more", until(lambda: world.cluster.all[2].status()["stopped"]))
    kept = list((member.folder / "data/evidence").glob("own-name-*/submission"))
    world.check("and has kept what was signed in its name", [p.read_bytes() for p in kept] ==
                [thief], kept)
    world.check("both bodies are known", stored(member, member.name, 1) == thief and
                list((member.folder / "data/evidence").glob("conflict-*/submission")) != [])
    world.check("the others publish without it", until(
        lambda: world.cluster.all[0].status()["published_size"] == world.size))


def main():
    check = Checks()
    with Cluster("intl") as cluster:
        liar = cluster.all[3]
        liar.kill()
        proxy = Liar(liar.member)
        liar.start()
        world = World(check, cluster)
        lying_proposals(world, proxy)
        other_state(world, proxy)
        rewritten_history(world)
        stolen_key(world)
    check.finish()


if __name__ == "__main__":
    main()
