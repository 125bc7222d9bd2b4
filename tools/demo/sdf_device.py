#!/usr/bin/python3
"""Simulated cryptographic devices (sdf_simulator.c). `sdf_device.py LIBRARY FOLDER` makes one
for each member of the demonstration, for `guzheng init-demo --devices FOLDER`."""
import secrets
import shutil
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

MEMBERS = ("bank", "court-high", "court-intermediate", "court-basic")
PURPOSES = ("log", "witness", "submission", "receipt", "http", "master", "identity_master")


class Device:
    """The folder is the inside of the device. Its device file and password file lie beside it."""

    def __init__(self, library: Path, folder: Path, layout: str = "standard") -> None:
        self.folder, self.layout = folder.absolute(), layout
        self.file = self.folder.with_suffix(".yaml")
        self.password_file = self.folder.with_suffix(".password")
        self.password = secrets.token_hex(8)
        folder.mkdir(0o700, parents=True, exist_ok=True)
        shutil.copy(library, folder / "libsdf.so")
        self.put("seed", secrets.token_hex(32))
        self.put("password", self.password)
        self.put(layout)
        self.password_file.touch(0o600)
        self.password_file.write_text(self.password + "\n")
        self.describe()

    def describe(self, first: int = 1, **changes: object) -> None:
        """Writes the device file, with indexes from `first` on. None leaves a row out."""
        rows = {"library": self.folder / "libsdf.so", "password_file": self.password_file,
                "layout": self.layout, **{name: first + i for i, name in enumerate(PURPOSES)},
                **changes}
        self.file.write_text("".join(f"{k}: {v}\n" for k, v in rows.items() if v is not None))

    def put(self, name: str, value: object = "") -> None:
        (self.folder / "new").write_text(str(value))
        (self.folder / "new").replace(self.folder / name)

    @contextmanager
    def having(self, name: str, value: object = "") -> Iterator[None]:
        path = self.folder / name
        before = path.read_text() if path.exists() else None
        self.put(name, value)
        yield
        if before is None:
            path.unlink()
        else:
            self.put(name, before)

    def forget_shared_count(self) -> None:
        """Deletes what a reboot would: this password's count in /dev/shm (login_count.h)."""
        file = self.password_file.stat()
        Path(f"/dev/shm/guzheng-login-failures-{file.st_mtime_ns + file.st_ino:x}").unlink()

    def count(self, name: str) -> int:
        path = self.folder / name
        return path.stat().st_size if path.exists() else 0


def make_devices(library: Path, folder: Path) -> dict[str, Device]:
    """The high court's device has the other layout."""
    return {name: Device(library, folder / name, "compact" if name == "court-high" else "standard")
            for name in MEMBERS}


if __name__ == "__main__":
    make_devices(Path(sys.argv[1]), Path(sys.argv[2]))
