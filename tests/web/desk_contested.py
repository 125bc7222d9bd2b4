"""For contested.test.js: the court of desk_course.py with its page for defendants and the sandbox's
identity service. The script has the bank killed by SIGUSR1, and started again by SIGUSR2."""
import os
import signal
import subprocess
import sys

from PIL import Image
from support.consortium import ROOT, free_ports
from support.court.court_client import BASE, SigningKey

import desk_course


def prepare(world):
    desk_course.prepare(world)
    chain, port, key = world.chain, free_ports(2), world.folder / "identity.pem"
    url = f"http://127.0.0.1:{port}/party"
    world.configure(world.platform, f"party_port: {port}", f"party_url: {url}",
                    f"identity_url: http://127.0.0.1:{port + 1}/", "identity_keys:",
                    f"  - key: {SigningKey(key, 'identity.sd').vkey}")
    with open(chain.folder / "identity.log", "ab") as log:
        chain.children["identity"] = subprocess.Popen(
            [sys.executable, ROOT / "sandbox/identity.py", "--port", str(port + 1), "--key", key,
             "--vkey", f"{key}.vkey", "--court", f"http://127.0.0.1:{chain.base_port + 5}",
             "--court-base", BASE, "--party-url", url], stdout=log, stderr=log)
    # Noise makes the file as large as a phone's photograph: about 3 MB.
    Image.effect_noise((2000, 3000), 60).save(world.folder / "photo.jpg")
    world.environment |= {"PARTY": url, "WORLD_PID": str(os.getpid())}
    signal.signal(signal.SIGUSR1, lambda *_: chain.kill("bank"))
    signal.signal(signal.SIGUSR2, lambda *_: chain.start("bank"))
