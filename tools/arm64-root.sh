#!/bin/bash
# Debian 12's libraries for arm64, unpacked into a folder, for compiling on x86-64:
# `arm64-root.sh ROOT`. It leaves ROOT/arm64.ini, the cross file for Meson. No package is installed
# and nothing of them is run, so any user can call it. Exit status 77: they cannot be had.
set -euo pipefail
root=$(realpath -m "${1:?usage: $0 ROOT}")
triple=aarch64-linux-gnu

for program in clang-22 $triple-ld qemu-aarch64 apt-get; do
    command -v "$program" >/dev/null && continue
    echo "$program is missing: on Debian 12, \`make deps-test\` installs it." >&2
    exit 77
done
wanted=$("$(dirname "$0")/install-deps.sh" libraries; echo libgcc-12-dev)
[ -f "$root/arm64.ini" ] && [ "$wanted" = "$(cat "$root/wanted")" ] && exit 0

apt=$(mktemp -d)
trap 'rm -rf "$apt"' EXIT
apt_for_arm64() {
    apt-get -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Dir::State="$apt" \
        -o Dir::State::status=/dev/null -o Dir::Cache="$apt" -o Dir::Etc::SourceParts=/dev/null \
        -o Dir::Etc::SourceList="$apt/sources.list" "$@" </dev/null >"$apt/log" 2>&1 && return
    tail -20 "$apt/log" >&2
    echo "Debian's packages for arm64 could not be fetched (see above). They come from the" \
        "addresses that \`apt-get update\` last used on this machine." >&2
    exit 77
}

echo "Fetching Debian's libraries for arm64 into $root (once)"
mkdir -p "$apt/lists/partial" "$apt/archives/partial"
# shellcheck disable=SC2016 # apt fills these in
apt-get indextargets --format 'deb $(REPO_URI) $(CODENAME) main' 'Origin: Debian' |
    sort -u >"$apt/sources.list"
apt_for_arm64 update
# shellcheck disable=SC2086 # a word for each package
apt_for_arm64 install -y --no-install-recommends --download-only $wanted

# With as much of dpkg's notes as dpkg-query needs to tell the package of a file.
dpkg=$root/var/lib/dpkg
mkdir -p "$dpkg/info"
for package in "$apt"/archives/*.deb; do
    name=${package##*/}
    dpkg-deb --vextract "$package" "$root" | sed 's/^\.//; /\/$/d' >"$dpkg/info/${name%%_*}.list"
    dpkg-deb --field "$package" Package Source Version Architecture Maintainer Description
    printf 'Status: install ok installed\n\n'
done >"$dpkg/status"
# A link with a whole path would lead out of the root, to a library of this machine.
find "$root" -type l -lname '/*' -print0 | while read -rd '' link; do
    ln -sfnr "$root$(readlink "$link")" "$link"
done

echo "$wanted" >"$root/wanted"
# Debian 12's cross compiler lacks C23, so clang compiles.
cache=$(! command -v ccache >/dev/null || echo "'ccache', ")
cat >"$root/arm64.ini" <<END
[binaries]
c = [$cache'clang-22', '--target=$triple', '--sysroot=$root']
ar = '$triple-ar'
strip = '$triple-strip'
pkg-config = 'pkg-config'
exe_wrapper = ['qemu-aarch64', '-L', '$root']

[properties]
sys_root = '$root'
pkg_config_libdir = ['$root/usr/lib/$triple/pkgconfig', '$root/usr/share/pkgconfig']

[host_machine]
system = 'linux'
cpu_family = 'aarch64'
cpu = 'aarch64'
endian = 'little'
END
