#!/bin/bash
# What a package and an archive both have: `stage-release.sh BUILD FOLDER` makes the folder, with
# what meson installs below its prefix and the licences of fonts and pages, and prints version and
# commit. The library for other programs (libguzheng, its headers) stays out.
set -euo pipefail
usage="usage: $0 BUILD FOLDER"
build=$(realpath "${1:?$usage}") stage=$(realpath -m "${2:?$usage}")
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022

option() {
    meson introspect --buildoptions "$build" | python3 -c 'import json, sys
print(next(o["value"] for o in json.load(sys.stdin) if o["name"] == sys.argv[1]))' "$1"
}

# The pages contain code of others, whose licences go along with it.
page_licences() {
    [ ! -d web/node_modules ] || python3 -c 'import json, pathlib
web = pathlib.Path("web")
packages = json.loads((web / "package-lock.json").read_text())["packages"]
for name, package in sorted(packages.items()):
    if name and not package.get("dev"):
        for text in sorted((web / name).glob("LICEN[CS]E*")):
            print(name.rpartition("node_modules/")[2], package["version"], "\n")
            print(text.read_text(), "\n")'
}

PROCESSOR=$(tools/build-for.sh "$build" processor) tools/install-cometbft.sh "$build/bin" ||
    echo "Warning: this release has no consensus engine, so it cannot run a node of the chain." >&2

# Nothing that is installed knows its prefix, so the build can keep the one that it has.
DESTDIR=$work/staged meson install -C "$build" --no-rebuild --strip >"$work/log" 2>&1 ||
    { tail -20 "$work/log" >&2 && exit 1; }
mv "$work/staged$(option prefix)" "$stage"
libraries=$stage/$(option libdir)
rm -rf "$stage/include" "$libraries"/{libguzheng.*,pkgconfig}
rmdir --ignore-fail-on-non-empty "$libraries"
[ -f "$stage/share/guzheng/recognition/MODELS.txt" ] ||
    echo "Warning: this release has no recognition models, so it reads no scans. Build with" \
        "RECOGNITION_MODELS=FOLDER, or add them after installing (docs/ops/install.md)." >&2

doc=$stage/share/doc/guzheng
cat deploy/debian/copyright /usr/share/doc/fonts-{noto-cjk,dejavu-core,babelstone-han}/copyright \
    >"$doc/copyright"
page_licences | gzip -9n >"$doc/page-licences.gz"
# The program says what it is, also where the tree has gone on since it was built.
grep -aoP -m1 '@\(#\)guzheng \K[0-9.]+ [0-9a-z+]+' "$stage/bin/guzheng"
