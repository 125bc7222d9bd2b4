"""veraPDF, the PDF/A validator. Maven installs it once, into the build folder."""
import fcntl
import os
import shutil
import subprocess
from pathlib import Path

from support.clock import MACHINE_CLOCK

SOURCE = Path(__file__).resolve().parents[1] / "interop/verapdf"


class NotInstalledError(Exception):
    """Java, Maven or its packages are not available."""


def install(out: Path) -> str:
    """Installs veraPDF into `out` if needed, and returns its Java class path."""
    if not shutil.which("mvn") or not shutil.which("javac"):
        raise NotInstalledError("no Maven or no Java compiler")
    if not (out / "jars").exists():
        shutil.copytree(SOURCE, out, dirs_exist_ok=True)
        got = subprocess.run(
            ["mvn", "-q", "-B", "dependency:copy-dependencies", "-DoutputDirectory=part"], cwd=out,
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=600, check=False,
            env=os.environ | MACHINE_CLOCK)
        if got.returncode != 0:
            raise NotInstalledError(got.stdout[-300:])
        (out / "part").rename(out / "jars")
    path = f"{out}/jars/*:{out}"
    subprocess.run(["javac", "-nowarn", "-cp", path, "-d", out, SOURCE / "Check.java"], check=True)
    return path


def validate(*pdfs: Path) -> list[str]:
    """Returns `ok PATH` for each file that is PDF/A-3b, and `no PATH` with reasons for others."""
    out = Path(os.environ["INTEROP_VERAPDF_OUT"])
    with open(f"{out}.lock", "wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        command = ["java", "-XX:TieredStopAtLevel=1", "-cp", install(out), "Check", *map(str, pdfs)]
        return subprocess.check_output(command, text=True, timeout=600).splitlines()
