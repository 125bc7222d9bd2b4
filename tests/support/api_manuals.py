"""Runs the commands of docs/api against a test's bank and courts, in place of `make run`."""
import subprocess
from pathlib import Path

from markdown_it import MarkdownIt

from support.consortium import PROGRAM, ROOT
from support.waiting import PATIENCE_S

DEMO_PUSH_PORT, DEMO_COURT_PORT = "18084", "18085"


def blocks(page, language):
    tokens = MarkdownIt().parse((ROOT / "docs/api" / page).read_text("utf-8"))
    return [token.content for token in tokens if token.type == "fence" and token.info == language]


def prepare_checkout(consortium):
    """A folder that looks like a source tree after `make run`."""
    folder = consortium.folder / "checkout"
    for name, target in {"build/guzheng": Path(PROGRAM), "var/demo": consortium.chain,
                         "clients/samples": ROOT / "clients/samples"}.items():
        (folder / name).parent.mkdir(parents=True)
        (folder / name).symlink_to(target.resolve())
    return folder


def run_as_printed(consortium, script):
    script = script.replace(DEMO_PUSH_PORT, str(consortium.api_port))
    script = script.replace(DEMO_COURT_PORT, str(consortium.base_port + 5))
    return subprocess.run(["bash", "-ec", script], cwd=consortium.folder / "checkout",
                          capture_output=True, encoding="utf-8", timeout=PATIENCE_S, check=False)
