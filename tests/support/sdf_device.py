"""Where the simulated device's library is, and a search for keys that are not in a device."""
import re
from pathlib import Path

from support.consortium import PROGRAM

BUILT = Path(PROGRAM).parent
SIMULATOR = (BUILT if BUILT.name == "tests" else BUILT / "tests") / "libsdf_simulator.so"


def plain_keys(*folders):
    """The names of the files that hold a private key or a plain master key."""
    return sorted(path.name for folder in folders for path in folder.rglob("*") if path.is_file()
                  if b"PRIVATE KEY-----" in (content := path.read_bytes())
                  or re.fullmatch(rb"[0-9a-f]{32}\n", content))
