#!/bin/bash
# A Debian package of what meson installs: `make-package.sh BUILD [FOLDER]` leaves
# guzheng_VERSION_ARCH.deb in the folder, else in BUILD, and says its name. The library for other
# programs (libguzheng, its headers) stays out.
set -euo pipefail
cd "$(dirname "$0")/.."
build=$(realpath "${1:?usage: $0 BUILD [FOLDER]}")
out=$(realpath "${2:-$build}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022
stage=$work/root
mkdir -p "$stage/DEBIAN" "$work/debian"

told() { # about the build, from what Meson knows of it: Python that prints a member of `it`
    meson introspect "$1" "$build" | /usr/bin/python3 -c "import json, sys
it = json.load(sys.stdin)
print($2)"
}
prefix=$(told --buildoptions 'next(o["value"] for o in it if o["name"] == "prefix")')
architecture=$(dpkg --print-architecture)

# Nothing that is installed knows its prefix, so the build can keep the one that it has.
DESTDIR=$work/staged meson install -C "$build" --no-rebuild --strip >"$work/log" 2>&1 ||
    { tail -20 "$work/log" >&2 && exit 1; }
mv "$work/staged$prefix" "$stage/usr"
rm -rf "$stage/usr/include" "$stage/usr/lib/$(dpkg-architecture -qDEB_HOST_MULTIARCH)"
# The program says what it is, also where the tree has gone on since it was built.
read -r version commit < <(grep -aoP -m1 '@\(#\)guzheng \K[0-9.]+ [0-9a-z+]+' \
    "$stage/usr/bin/guzheng")

# The pages contain code of others, whose licences go along with it.
page_licences() {
    [ ! -d web/node_modules ] || /usr/bin/python3 -c 'import json, pathlib
web = pathlib.Path("web")
packages = json.loads((web / "package-lock.json").read_text())["packages"]
for name, package in sorted(packages.items()):
    if name and not package.get("dev"):
        for text in sorted((web / name).glob("LICEN[CS]E*")):
            print(name.rpartition("node_modules/")[2], package["version"], "\n")
            print(text.read_text(), "\n")'
}

doc=$stage/usr/share/doc/guzheng
cat deploy/debian/copyright /usr/share/doc/fonts-{noto-cjk,dejavu-core,babelstone-han}/copyright \
    >"$doc/copyright"
page_licences | gzip -9n >"$doc/page-licences.gz"
printf 'guzheng (%s) unstable; urgency=medium\n\n  * Built from %s.\n\n -- %s  %s\n' "$version" \
    "$commit" "$(sed -n 's/^Maintainer: //p' deploy/debian/control)" "$(date -R)" |
    gzip -9n >"$doc/changelog.gz"

# dpkg-shlibdeps wants a source package around it.
printf 'Source: guzheng\n\nPackage: guzheng\nArchitecture: any\n' >"$work/debian/control"
libraries=$(cd "$work" && dpkg-shlibdeps -O "$stage/usr/bin/guzheng" |
    sed -n 's/^shlibs:Depends=//p')
sed -e "s/@version@/$version/" -e "s/@architecture@/$architecture/" \
    -e "s/@size@/$(du -sk --exclude=DEBIAN "$stage" | cut -f1)/" -e "s/@libraries@/$libraries/" \
    deploy/debian/control >"$stage/DEBIAN/control"
install -m 755 deploy/debian/postinst "$stage/DEBIAN/postinst"
find "$stage" -type d -exec chmod 755 {} +

package=$out/guzheng_${version}_$architecture.deb
dpkg-deb --root-owner-group -Zxz -z1 --build "$stage" "$package" >/dev/null
echo "$package"
