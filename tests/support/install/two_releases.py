"""Two signed releases of this build: the current one, and a later one that adds a column to the
bank's database. The later one is the same program, relinked with another schema.c."""
import json
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

from support.consortium import ROOT

KEY = "Guzheng Test Releases"
ADDING = "ALTER TABLE record ADD COLUMN later INTEGER DEFAULT 7"


def command_output(*command, **options):
    return subprocess.run([str(w) for w in command], check=True, text=True, stdout=subprocess.PIPE,
                          **options).stdout.strip()


def link_later_program(build, work, change):
    """`change` is "step" for one more step of the bank, or "format" for a higher STORED_FORMAT."""
    source = ROOT / "src/store/db/schema.c"
    pattern, ending = {"step": (r"(bank_steps\[\] = \{[^}]*?),?\s*\}", f', "{ADDING}"}}'),
                       "format": (r"(STORED_FORMAT = \d+)", " + 1")}[change]
    text, found = re.subn(pattern, lambda m: m[1] + ending, source.read_text())
    assert found == 1
    work /= f"with-{change}"
    work.mkdir()
    (work / "data").symlink_to(build / "data")  # for the fonts
    (work / "schema.c").write_text(text)
    rule = next(r for r in json.loads((build / "compile_commands.json").read_text())
                if (build / r["file"]).resolve() == source)
    command = shlex.split(rule["command"])
    command_output(*command[:command.index("-MD")], "-c", work / "schema.c", "-o",
                   work / "schema.o", cwd=build)
    command = shlex.split(command_output("ninja", "-t", "commands", "-s", "guzheng", cwd=build))
    at = command.index("-o")
    command_output(*command[:at], "-s", "-o", work / "guzheng", work / "schema.o",
                   *command[at + 2:], cwd=build)
    return work / "guzheng"


class SignedReleases:
    def __init__(self, build, work):
        self.first, self.second = work / "release-1", work / "release-2"
        for folder in self.first, self.second, work / "gpg":
            folder.mkdir(0o700 if folder.name == "gpg" else 0o755)
        self.package = Path(command_output(ROOT / "tools/make-package.sh", build, self.first))
        self.depends = command_output("dpkg-deb", "--field", self.package, "Depends")
        self.package_later_release(build, work)
        self.fingerprint = self.sign_both_releases({**os.environ, "GNUPGHOME": str(work / "gpg")})

    def package_later_release(self, build, work):
        version = command_output("dpkg-deb", "--field", self.package, "Version")
        series, _, count = version.rpartition(".")
        # The version keeps its length, so that it can be patched into the binary.
        later = self.later = f"{series}.{'9' * len(count)}"
        tree = work / "later"
        command_output("dpkg-deb", "--raw-extract", self.package, tree)
        program = link_later_program(build, work, "step").read_bytes()
        (tree / "usr/bin/guzheng").write_bytes(
            program.replace(f"guzheng {version} ".encode(), f"guzheng {later} ".encode()))
        control = tree / "DEBIAN/control"
        control.write_text(control.read_text().replace(f"Version: {version}", f"Version: {later}"))
        command_output("dpkg-deb", "--root-owner-group", "-Znone", "--build", tree, self.second)
        shutil.rmtree(tree)

    def sign_both_releases(self, environment):
        command_output("gpg", "--batch", "--quiet", "--passphrase", "", "--quick-generate-key", KEY,
                       "ed25519", "sign", env=environment)
        try:
            outputs = [command_output(ROOT / "tools/sign-release.sh", folder, KEY, env=environment)
                       for folder in (self.first, self.second)]
        finally:
            command_output("gpgconf", "--kill", "gpg-agent", env=environment)
        return outputs[0].split()[-1]
