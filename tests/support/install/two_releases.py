"""Two signed releases of this build: the current one, and a later one whose migration drops an
index from the bank's database. The later one is the same program, relinked with more schema
steps."""
import json
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

from support.consortium import ROOT

KEY = "Guzheng Test Releases"
ADDING = "-- outdates robot_visit_at\nALTER TABLE record ADD COLUMN later INTEGER DEFAULT 7"
DROPPING = "DROP INDEX robot_visit_at"


def command_output(*command, **options):
    return subprocess.run([str(w) for w in command], check=True, text=True, stdout=subprocess.PIPE,
                          **options).stdout.strip()


def link_with_extra_migrations(build, work, migrations):
    source = ROOT / "src/store/db/schema.c"
    more = "".join(f", {json.dumps(step)}" for step in migrations)
    text, found = re.subn(r"(bank_steps\[\] = \{[^}]*?),?\s*\}", lambda m: m[1] + more + "}",
                          source.read_text())
    assert found == 1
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
        program = link_with_extra_migrations(build, work, [ADDING, DROPPING]).read_bytes()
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
