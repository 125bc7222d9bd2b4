"""What `readelf` shows of a hardened program or shared library."""
import os
import re
import subprocess
from pathlib import Path

SIGNS = {
    "is position-independent": r"Type: +DYN",
    "has a stack that cannot be executed": r"GNU_STACK .* RW +0x",
    "protects its relocations": r"GNU_RELRO",
    "binds all symbols at its start": r"BIND_NOW",
    "checks its stack frames": r"UND __stack_chk_fail",
    "calls the C library's checked functions": r"UND __(mem|str|v?snprintf)\w*_chk",
}


def check_hardened(check, path):
    shown = subprocess.check_output(
        ["readelf", "--wide", "--file-header", "--program-headers", "--dynamic", "--dyn-syms",
         path], text=True, env=os.environ | {"LC_ALL": "C"})
    for what, sign in SIGNS.items():
        check(f"{Path(path).name} {what}", re.search(sign, shown) is not None)
