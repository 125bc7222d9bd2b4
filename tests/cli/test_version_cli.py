#!/usr/bin/env python3
"""guzheng version tells which processes run a program that was replaced; a signed release is taken
by gpgv and apt, and an altered one by neither."""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

PROGRAM = Path(sys.argv[1]).resolve()
ROOT = Path(__file__).resolve().parents[2]


def run(*words, **more):
    return subprocess.run(list(map(str, words)), capture_output=True, text=True, timeout=60,
                          stdin=subprocess.DEVNULL, check=False, **more)


def install(program, place):
    fresh = place.with_name("fresh")
    fresh.write_bytes(program)
    fresh.chmod(0o755)
    fresh.rename(place)


def start_witness(place, config):
    config.write_text(re.sub(r"(?m)^listen_port:.*", "listen_port: 0", config.read_text()))
    witness = subprocess.Popen([place, "witness", "--config", config], stderr=subprocess.PIPE)
    assert any(b"port=" in line for line in witness.stderr), "the witness does not start"
    return witness


def upgrade(folder):
    place = folder / "guzheng"
    program = PROGRAM.read_bytes()
    number = run(PROGRAM, "--version").stdout.split()[1]
    older = "0.0." + "7" * (len(number) - 4)
    mark = b"@(#)guzheng "
    made = run(PROGRAM, "init-demo", "--suite", "gm", "--folder", folder / "d",
               "--base-port", 21460)
    assert made.returncode == 0, made
    configs = sorted(folder.glob("d/*/config.yaml"))
    configs = [c for c in configs if "witness_key" in c.read_text()]
    witnesses = []
    try:
        for called, config in zip(["x" * len(number), older, number], configs, strict=True):
            install(program.replace(mark + number.encode(), mark + called.encode()), place)
            witnesses.append(start_witness(place, config))
        told = json.loads(run(place, "version", "--json").stdout)
        seen = {p["pid"]: (p["version"], p["is_replaced"], p["config"]) for p in told["processes"]}
        assert seen == {witnesses[0].pid: ("?", True, str(configs[0])),
                        witnesses[1].pid: (older, True, str(configs[1])),
                        witnesses[2].pid: (number, False, str(configs[2]))}, told
        said = run(place, "version")
        assert said.returncode == 1 and said.stdout.count("\n! witness") == 2, said
        elsewhere = json.loads(run(PROGRAM, "version", "--json").stdout)["processes"]
        assert not seen.keys() & {p["pid"] for p in elsewhere}, "they are another installation's"
        for witness in witnesses[:2]:
            witness.kill()
            witness.wait()
        said = run(place, "version")
        assert said.returncode in (0, 4) and "!" not in said.stdout, said
    finally:
        for witness in witnesses:
            witness.kill()
            witness.wait()


def make_release(folder):
    control = folder / "package/DEBIAN/control"
    control.parent.mkdir(parents=True)
    control.parent.chmod(0o755)
    control.write_text("Package: guzheng\nVersion: 0.2.5\nArchitecture: all\n"
                       "Maintainer: M <m@bank.example>\nDescription: a sample\n")
    release = folder / "release"
    release.mkdir()
    assert run("dpkg-deb", "--build", folder / "package", release).returncode == 0
    assert run("gpg", "--batch", "--passphrase", "", "--quick-generate-key", "maker", "ed25519",
               "sign").returncode == 0
    refused = run(ROOT / "tools/sign-release.sh", release, "nobody")
    assert refused.returncode == 1 and not (release / "SHA256SUMS").exists(), refused
    signed = run(ROOT / "tools/sign-release.sh", release, "maker")
    assert signed.returncode == 0, signed
    return release


def is_taken_by_apt(folder, release):
    state = folder / "apt"
    shutil.rmtree(state, ignore_errors=True)
    (state / "lists/partial").mkdir(parents=True)
    (state / "sources.list").write_text(
        f"deb [signed-by={release}/guzheng-key.gpg] copy:{release} ./\n")
    apt = ["apt-get", f"-oDir::Etc::SourceList={state}/sources.list", "-oDir::Etc::SourceParts=-",
           f"-oDir::State::Lists={state}/lists", f"-oDir::Cache={state}",
           "-oAPT::Sandbox::User=root"]
    return all(run(*apt, *words, cwd=state).returncode == 0
               for words in (["update"], ["download", "guzheng=0.2.5"]))


def is_taken_by_hand(release):
    return run("sh", "-c", "gpgv --keyring ./guzheng-key.gpg SHA256SUMS.asc SHA256SUMS && "
               "sha256sum -c SHA256SUMS", cwd=release).returncode == 0


def signature(folder):
    (folder / "gnupg").mkdir(mode=0o700)
    os.environ["GNUPGHOME"] = str(folder / "gnupg")
    try:
        release = make_release(folder)
    finally:
        run("gpgconf", "--kill", "all")
    assert is_taken_by_apt(folder, release) and is_taken_by_hand(release)
    package = next(release.glob("*.deb"))
    package.write_bytes(package.read_bytes()[:-1] + b"x")
    assert not is_taken_by_apt(folder, release) and not is_taken_by_hand(release)
    run("sh", "-c", "sha256sum *.deb >SHA256SUMS; dpkg-scanpackages . >Packages", cwd=release)
    assert not is_taken_by_apt(folder, release) and not is_taken_by_hand(release)


for part in (upgrade, signature):
    with tempfile.TemporaryDirectory() as name:
        part(Path(name))
    print("ok  ", part.__name__)
