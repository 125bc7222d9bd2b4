#!/usr/bin/env python3
"""New code, checked by the usual tools: clang-format, clang-tidy, ruff, mypy, shellcheck,
Checkstyle, ansible-lint, and the workspace web/ by its own scripts `lint` and `types`.

`lint.py [ROOT [BUILD]]` passes on what the tools say. Status 1: a defect; 2: a tool is not to be
had. Files from before this check stand in tools/lint-exempt.txt and are left alone,
except that every header must compile alone.
GUZHENG_SOAK=1: the analyzer follows the paths of each function as far as it does by default.
C files that passed before and have not changed are not analysed again (lint_cache.py).
SINCE=COMMIT: only the files that differ from this commit are checked.
"""
import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from changed_files import changed_since
from lint_cache import PassedFiles
from tidy import tracked

SUFFIXES = (".c", ".h", ".py", ".sh", ".java", ".yml")
EXEMPT = "tools/lint-exempt.txt"
# These are parts of the file that includes them, and use its definitions.
FRAGMENTS = {Path("src/core/crypto/sm2_field_x86.h"), Path("src/core/crypto/sm3_lanes.h")}
LIBRARY_FOLDER = re.compile(r" -(?:I|isystem)(/\S+)")
ANALYZER_STEPS = 25000  # in a function; with its default, 225,000, C takes four times as long


class MissingToolError(Exception):
    """Its text names the remedy."""


def program(name: str) -> str:
    found = shutil.which(name)
    if found is None:
        raise MissingToolError(f"{name} is missing: `make deps-test` installs it")
    return found


def new_files(root: Path) -> tuple[list[Path], list[str]]:
    """Files that no line exempts, relative to root, and lines that exempt none."""
    old = {}
    for number, line in enumerate((root / EXEMPT).read_text(encoding="utf-8").splitlines(), 1):
        folder, _, names = line.partition(":")
        if not line.startswith("#"):
            old.update({(Path(folder), name): number for name in names.split()})
    files: list[Path] = [path.relative_to(root) for path in tracked(root) if path.is_file()]
    new, seen = [], set()
    for path in sorted(path for path in files if path.suffix in SUFFIXES):
        by = {(folder, path.stem) for folder in path.parents} & old.keys()
        seen |= by
        if not by:
            new.append(path)
    return new, [f"{EXEMPT}:{old[folder, name]}: no {name} below {folder}: the name goes where its "
                 "file went" for folder, name in sorted(old.keys() - seen)]


def passes(root: Path, command: Iterable[str | Path]) -> bool:
    """Whether the command finds nothing. What it says is printed only if it does."""
    done = subprocess.run(list(command), cwd=root, stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        said = done.stdout.strip() or done.stderr.strip()
        # clang-tidy names files as seen from the build folder.
        print(re.sub(rf"^({re.escape(str(root))}/)?(\S*\.\./)?", "", said, flags=re.M), flush=True)
    return done.returncode == 0


def is_checked_with_source(header: Path) -> bool:
    """The analyzer follows the functions of the main file only, so a header must have none."""
    return ("inline" not in header.read_text("utf-8")
            and f'{header.name}"' in header.with_suffix(".c").read_text("utf-8"))


def check_c(root: Path, build: Path, files: list[Path]) -> bool:
    if not files:
        return True
    formatter = program("clang-format-22")
    is_formatted = passes(root, [formatter, "--dry-run", "--Werror", *files])
    tidy = [program("clang-tidy-22"), "--quiet"]
    is_soak, passed = bool(os.environ.get("GUZHENG_SOAK")), PassedFiles(root, build)
    if not is_soak:
        bound = ["-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={ANALYZER_STEPS}"]
        tidy += [f"--extra-arg-before={word}" for word in bound]
    # A file that the build does not compile gets a near source's flags, which may lack these.
    includes = [f"--extra-arg=-I{root / folder}" for folder in ("src", "include", "tests")]
    paired = {path for path in files if path.suffix == ".h" and path.with_suffix(".c") in files
              and is_checked_with_source(root / path)}

    def check_file(path: Path) -> bool:
        header = path.with_suffix(".h")
        command = [*tidy, *([f"--header-filter=/{header}$"] if header in paired else [])]
        mark = passed.mark(path, command)
        is_due = is_soak or not mark.exists()
        if is_due and not passes(root, [*command, *includes, "-p", build, root / path]):
            return False
        mark.touch()
        return True

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        good = list(pool.map(check_file, (path for path in files if path not in paired)))
    return is_formatted and all(good)


def check_headers_alone(root: Path, build: Path, headers: list[Path]) -> bool:
    """The build cannot notice that a header lacks an #include, because a precompiled header or an
    earlier #include may supply it."""
    commands = json.loads((build / "compile_commands.json").read_bytes())
    libraries = {folder for one in commands for folder in LIBRARY_FOLDER.findall(one["command"])}
    command = [program("gcc"), "-fsyntax-only", "-std=c23", "-D_GNU_SOURCE", "-Werror",
               "-Iinclude", "-Isrc", "-Itests", f"-I{build}/src",
               *(f"-isystem{folder}" for folder in sorted(libraries)), "-x", "c", os.devnull]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        good = list(pool.map(lambda path: passes(root, [*command, "-include", path]),
                             (path for path in headers if path not in FRAGMENTS)))
    return all(good)


def is_for_servers(folder: Path) -> bool:
    """These scripts run on a bank's server, with its Python (pyproject.toml)."""
    return any(folder.is_relative_to(top) for top in ("tools/demo", "tools/drill", "deploy"))


def check_python(root: Path, build: Path, files: list[Path]) -> bool:
    if not files:
        return True
    good = passes(root, [program("ruff"), "check", "--quiet", "--no-cache",
                         "--output-format=concise", *files])
    # Scripts of different folders may have the same name, which mypy takes for one module.
    for folder in sorted({path.parent for path in files if path.parts[0] != "tests"}):
        good &= passes(root, [program("mypy"), "--no-error-summary", "--cache-dir", build / "mypy",
                              *(["--python-version=3.11"] if is_for_servers(folder) else []),
                              *(path for path in files if path.parent == folder)])
    return good


def check_shell(root: Path, files: list[Path]) -> bool:
    return not files or passes(root, [program("shellcheck"), "--format=gcc", *files])


def check_java(root: Path, files: list[Path]) -> bool:
    return not files or passes(root / "clients/java", [program("mvn"), "-B", "checkstyle:check"])


def check_ansible(root: Path, files: list[Path]) -> bool:
    folder = root / "deploy/ansible"
    return (not any(path.is_relative_to(folder) for path in files)
            or passes(folder, [program("ansible-lint"), "--offline", "--strict"]))


def check_web(root: Path) -> bool:
    web = root / "web"
    if not (web / "package.json").exists():
        print("lint: web/ has no package.json yet, so nothing is checked there")
        return True
    npm = program("npm")
    if not (web / "node_modules").exists() and not passes(web, [npm, "ci"]):
        raise MissingToolError("`npm ci` failed in web/ (see above): it needs package-lock.json "
                               "and the npm registry")
    good = [passes(web, [npm, "run", "--silent", script]) for script in ("lint", "types")]
    return all(good)


def main() -> int:
    root = Path(sys.argv[1] if len(sys.argv) > 1 else Path(__file__).parent.parent).resolve()
    build = Path(sys.argv[2]).resolve() if len(sys.argv) > 2 else root / "build"
    new, stale = new_files(root)
    for line in stale:
        print(line)
    headers = [path.relative_to(root) for path in tracked(root)
               if path.suffix == ".h" and path.is_file()]
    with_web = True
    if since := os.environ.get("SINCE"):
        changed = changed_since(root, since)
        new = [path for path in new if path in changed]
        headers = [path for path in headers if path in changed]
        with_web = any(path.is_relative_to(top) for path in changed for top in ("web", "data/api"))
    try:
        # C comes last, so that a tool which is missing is reported before the long wait.
        good = [not stale,
                check_python(root, build, [path for path in new if path.suffix == ".py"]),
                check_shell(root, [path for path in new if path.suffix == ".sh"]),
                check_java(root, [path for path in new if path.suffix == ".java"]),
                check_ansible(root, new),
                not with_web or check_web(root),
                check_headers_alone(root, build, headers),
                check_c(root, build, [path for path in new if path.suffix in (".c", ".h")])]
    except MissingToolError as missing:
        print(f"lint: {missing}", file=sys.stderr)
        return 2
    print(f"lint: {len(new)} new files, " + ("in order" if all(good) else "defects: see above"))
    return 0 if all(good) else 1


if __name__ == "__main__":
    sys.exit(main())
