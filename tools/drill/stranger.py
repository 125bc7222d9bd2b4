"""Somebody who has only the exported files and the courts' trust policy."""
import base64
import io
import json
import re
import tempfile
import zipfile
from pathlib import Path
from typing import Any

from stage import Stage


def verify_folder(stage: Stage, folder: Path) -> list[Any]:
    """The report of each certificate in the folder."""
    done = stage.ask("verify", "--json", "--policy", stage.policy(), folder)
    return [report for report in map(json.loads, done.stdout.splitlines()) if "entry" in report]


def is_whole(report: Any) -> bool:
    return bool(report["result"] == "valid" and report["files_missing"] == 0)


def verify_package(stage: Stage, page: Path) -> str | None:
    """The owner's identity number, if every certificate and original verifies and no certificate
    discloses another person's number. The page's own script takes no part."""
    embedded = re.search(rb'id="archive">([^<]*)<', page.read_bytes())
    with tempfile.TemporaryDirectory(dir=".") as folder:
        try:
            content = io.BytesIO(base64.b64decode(embedded[1] if embedded else b""))
            with zipfile.ZipFile(content) as archive:
                archive.extractall(folder)
        except (ValueError, zipfile.BadZipFile):
            return None
        reports = verify_folder(stage, Path(folder, "证据"))
    if not all(map(is_whole, reports)):
        return None
    numbers = {str(report["disclosed"][field]) for report in reports
               for field in ("id_number", "subject.id_number", "borrower.id_number")
               if field in report["disclosed"]}
    return numbers.pop() if len(numbers) == 1 else None
