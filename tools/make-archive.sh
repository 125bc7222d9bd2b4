#!/bin/bash
# The program with all its libraries, for /opt/guzheng on a system that is no Debian 12:
# `make-archive.sh BUILD [FOLDER]` leaves guzheng-VERSION-linux-PROCESSOR.tar.gz in the folder, else
# in BUILD, and says its name. docs/dev/decisions.md says how it works.
set -euo pipefail
build=$(realpath "${1:?usage: $0 BUILD [FOLDER]}")
out=$(realpath "${2:-$build}")
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022

processor=$(tools/build-for.sh "$build" processor)
ninja -C "$build" --quiet program deploy/archive/guzheng >&2
told=$(tools/stage-release.sh "$build" "$work/stage")
name=guzheng-${told% *}-linux-$processor
stage=$work/$name
mv "$work/stage" "$stage"

# The demonstration needs Debian's Python and its modules.
rm -r "$stage/bin/guzheng-demo" "$stage"/share/guzheng/{tools,sandbox}
install -m 755 "$build/deploy/archive/guzheng" "$stage/bin/guzheng"
install -m 755 deploy/archive/install.sh "$stage/install.sh"
sed -i -E 's|^(Exec[A-Za-z]*=[-+]?)guzheng |\1/opt/guzheng/bin/guzheng |' \
    "$stage"/lib/systemd/system/*
python3 tools/bring_libraries.py "$(tools/build-for.sh "$build" root)" \
    "$processor-linux-gnu" "$stage"
echo "$processor" >"$stage/PROCESSOR"
(cd "$stage" && find . -type f -printf '%P\0' | LC_ALL=C sort -z | xargs -0 sha256sum) >"$work/sums"
mv "$work/sums" "$stage/SHA256SUMS"

chmod -R u+w,go-w,a+rX "$stage"
tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -cf - "$name" |
    gzip -n "-${GZIP_LEVEL:-6}" >"$work/archive"
mv "$work/archive" "$out/$name.tar.gz"
echo "$out/$name.tar.gz"
