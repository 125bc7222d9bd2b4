"""Installs the front-end libraries at pinned versions. They serve the tests only."""
import fcntl
import os
import subprocess
from pathlib import Path

from support.clock import MACHINE_CLOCK

ROOT = Path(__file__).resolve().parents[4]
HOME = Path(os.environ.get("GUZHENG_FRONT_ENDS", ROOT / "build/front-ends"))
PACKAGES = {
    "element": ["element-ui@2.15.14", "vue@2.7.16"],
    "layui": ["layui@2.13.6"],
    "antd": ["antd@5.27.4", "react@18.3.1", "react-dom@18.3.1", "dayjs@1.11.13"],
    "vxe": ["vxe-table@4.21.3", "vxe-pc-ui@4.17.14", "xe-utils@4.0.13", "vue@3.5.49"],
    "plain": [],
    "django": [],  # build/python has it,
}


def commands_to_install(library, folder):
    if not PACKAGES[library]:
        return []
    return [["npm", "install", "--prefix", folder, "--no-save", "--no-audit", "--no-fund",
             "--ignore-scripts", "--legacy-peer-deps", *PACKAGES[library]]]


def install(library):
    """Returns the library's folder, or None if it cannot be installed."""
    folder = HOME / library
    folder.mkdir(parents=True, exist_ok=True)
    mark, wanted = folder / "installed", " ".join(PACKAGES[library])
    with open(folder / "lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if mark.exists() and mark.read_text("utf-8") == wanted:
            return folder
        try:
            for command in commands_to_install(library, folder):
                subprocess.run(command, check=True, capture_output=True, timeout=600,
                               env=os.environ | MACHINE_CLOCK)
        except (OSError, subprocess.SubprocessError) as error:
            print(f"skipped: {wanted} cannot be installed ({type(error).__name__})")
            return None
        mark.write_text(wanted, "utf-8")
    return folder
