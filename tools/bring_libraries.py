#!/usr/bin/env python3
"""The libraries of a Debian root that the archive's program needs, with their licences:
`bring_libraries.py ROOT TRIPLE STAGE`. Nothing is run, so the root may be of another processor."""
import re
import shutil
import subprocess
import sys
from pathlib import Path

SEARCHED = "/opt/guzheng/lib"  # deploy/archive/meson.build
SOURCES_HEAD = """\
The libraries in lib/ are Debian's, unchanged, and can be exchanged. Each package's licence is in
this folder; common/ has the texts that they refer to. The source of exactly these versions:
`apt-get source SOURCE=VERSION`, or Debian's snapshot archive.

package source version
"""


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, check=True, text=True, stdout=subprocess.PIPE).stdout


def dynamic_entries(file: Path, tag: str) -> list[str]:
    return re.findall(rf"\({tag}\).*\[(.*)\]", output_of("readelf", "--dynamic", file))


class DebianRoot:
    def __init__(self, path: Path, triple: str) -> None:
        self.path = path
        self.folders = [f"lib/{triple}", f"usr/lib/{triple}"]
        self.dpkg = f"--admindir={path / 'var/lib/dpkg'}"

    def find(self, name: str) -> Path:
        for folder in self.folders:
            if (self.path / folder / name).exists():
                return self.path / folder / name
        sys.exit(f"{name} is not in {self.path}: the archive is made on Debian 12")

    def needed_by(self, files: list[Path]) -> dict[str, Path]:
        found: dict[str, Path] = {}
        todo = list(files)
        while todo:
            for name in dynamic_entries(todo.pop(), "NEEDED"):
                if name not in found:
                    found[name] = self.find(name)
                    todo.append(found[name])
        return found

    def packages_of(self, names: list[str]) -> list[str]:
        """dpkg knows a file below /lib or below /usr/lib, whichever its package says."""
        patterns = [f"*/{self.folders[0]}/{name}" for name in names]
        lines = output_of("dpkg-query", self.dpkg, "--search", *patterns).splitlines()
        return sorted({line.partition(": ")[0] for line in lines})

    def sources_of(self, packages: list[str]) -> str:
        form = "--showformat=${Package} ${source:Package} ${source:Version}\n"
        return output_of("dpkg-query", self.dpkg, "--show", form, *packages)


def bring_licences(root: DebianRoot, names: list[str], folder: Path) -> None:
    packages = root.packages_of(names)
    shutil.copytree("/usr/share/common-licenses", folder / "common")
    for package in packages:
        name = package.partition(":")[0]
        shutil.copyfile(root.path / "usr/share/doc" / name / "copyright", folder / f"{name}.txt")
    (folder / "SOURCES.txt").write_text(SOURCES_HEAD + root.sources_of(packages))


def main() -> None:
    root, stage = DebianRoot(Path(sys.argv[1]), sys.argv[2]), Path(sys.argv[3])
    program = stage / "bin/guzheng"
    # A folder of the machine that built it would be searched on the machine that runs it.
    if (searched := dynamic_entries(program, "R(?:UN)?PATH")) != [SEARCHED]:
        sys.exit(f"{program} looks for libraries in {searched}, not in {SEARCHED} alone")
    libraries = root.needed_by([program, *stage.glob("share/guzheng/recognition/*.so")])
    for name, file in libraries.items():
        if dynamic_entries(file, "RUNPATH"):
            sys.exit(f"{file} has a RUNPATH, so it would take the system's libraries")
        shutil.copyfile(file, stage / "lib" / name)
        (stage / "lib" / name).chmod(0o755 if name.startswith("ld-") else 0o644)
    shutil.copytree(root.find("gconv"), stage / "lib/gconv")
    bring_licences(root, list(libraries), stage / "share/doc/guzheng/libraries")


if __name__ == "__main__":
    main()
