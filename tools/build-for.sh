#!/bin/bash
# What a build compiles for: `build-for.sh BUILD processor`, as `uname -m` calls it, and
# `build-for.sh BUILD root`, where its libraries are. Of a folder that is no build: this machine's.
set -euo pipefail
usage="usage: $0 BUILD processor|root"
told=${1:?$usage}/built-for.txt # meson.build leaves it
processor=$(uname -m) root=/
[ ! -f "$told" ] || read -r processor root <"$told"
case "${2:-}" in
    processor) echo "$processor" ;;
    root) echo "$root" ;;
    *) echo "$usage" >&2 && exit 2 ;;
esac
