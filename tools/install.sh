#!/bin/bash
# Puts a built program with all that belongs to it below a prefix, and that below $DESTDIR where it
# is set: `install.sh BUILD PREFIX`.
set -euo pipefail
build=${1:?usage: $0 BUILD PREFIX} prefix=${2:?usage: $0 BUILD PREFIX}
case "$prefix" in
    /*) ;;
    *) prefix=$PWD/$prefix ;;
esac
said=$(mktemp)
trap 'rm -f "$said"' EXIT
quietly() { "$@" </dev/null >"$said" 2>&1 || { tail -20 "$said" >&2 && exit 1; }; }

known=$(python3 -c 'import json, sys
print(next(o["value"] for o in json.load(open(sys.argv[1])) if o["name"] == "prefix"))' \
    "$build/meson-info/intro-buildoptions.json")
[ "$known" = "$prefix" ] || quietly meson setup --reconfigure "$build" "--prefix=$prefix"
quietly meson install -C "$build" --no-rebuild

# Where systemd finds the units, it also gets their users and folders.
if [ -z "${DESTDIR:-}" ] && [ "$(id -u)" -eq 0 ] && [[ $prefix =~ ^/usr(/local)?/?$ ]] &&
    command -v systemd-sysusers >/dev/null; then
    quietly systemd-sysusers "$prefix/lib/sysusers.d/guzheng.conf"
    quietly systemd-tmpfiles --create "$prefix/lib/tmpfiles.d/guzheng.conf"
fi
