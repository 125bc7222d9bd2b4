"""Remembers which C files clang-tidy has passed, as ccache remembers what was compiled.

A result stays valid until the command, the settings, the file or one of our headers that it
includes changes. The system's headers do not count, so `make soak` checks every file again.
"""
import hashlib
import json
import os
import re
from collections.abc import Iterator
from pathlib import Path

INCLUDE = re.compile(rb'^\s*#\s*include\s*["<]([^">]+)[">]', re.MULTILINE)


class PassedFiles:
    def __init__(self, root: Path, build: Path) -> None:
        cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
        self.folder = cache / "guzheng/lint"
        self.folder.mkdir(parents=True, exist_ok=True)
        self.root, self.settings = root, (root / ".clang-tidy").read_bytes()
        self.places = [root / "src", root / "include", root / "tests", root / "bench",
                       build / "src"]
        commands = json.loads((build / "compile_commands.json").read_bytes())
        self.flags = {(build / one["file"]).resolve(): one["command"] for one in commands}
        self.read: dict[Path, tuple[bytes, list[Path]]] = {}

    def find_header(self, name: str, beside: Path) -> Iterator[Path]:
        return (path for place in (beside, *self.places) if (path := place / name).is_file())

    def digest_and_headers(self, path: Path) -> tuple[bytes, list[Path]]:
        if path not in self.read:
            text = path.read_bytes()
            self.read[path] = hashlib.sha256(text).digest(), [
                header.resolve() for name in INCLUDE.findall(text)
                for header in self.find_header(name.decode(), path.parent)]
        return self.read[path]

    def mark(self, path: Path, options: list[str]) -> Path:
        """The file that exists if this source, relative to the root, has passed."""
        source = self.root / path
        key = hashlib.sha256(f"{path} {options} {self.flags.get(source)}".encode() + self.settings)
        waiting, seen = [source], {source}
        while waiting:
            digest, headers = self.digest_and_headers(waiting.pop())
            key.update(digest)
            waiting += [header for header in headers if header not in seen]
            seen.update(headers)
        return self.folder / key.hexdigest()
