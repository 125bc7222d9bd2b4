"""What `SINCE=COMMIT` means to the linter."""
import subprocess
from pathlib import Path


def changed_since(root: Path, commit: str) -> set[Path]:
    """The files that differ from the commit, and those that git does not know yet."""
    return {Path(name) for words in (["diff", "--name-only", commit, "--"],
                                     ["ls-files", "--others", "--exclude-standard"])
            for name in subprocess.check_output(["git", *words], cwd=root, text=True).splitlines()}
