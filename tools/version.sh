#!/bin/bash
# The version of this tree. `version.sh` prints MAJOR.MINOR.N: the first two are those of
# meson.build, N counts the commits, so a later build has a higher number. N is 0 where the history
# is not whole. `version.sh --commit` prints the commit, with "+" if files differ from it, or
# "unknown"; `version.sh --both` the two in one line.
set -euo pipefail
cd "$(dirname "$0")/.."
series=$(sed -n "s/^  version: '\([0-9]*\.[0-9]*\)\.[0-9]*',\$/\1/p" meson.build | head -1)
count=0 commit=unknown
if [ -e .git ] && head=$(git rev-parse --short=10 HEAD 2>/dev/null); then
    commit=$head
    git --no-optional-locks diff --quiet HEAD || commit+=+
    [ "$(git rev-parse --is-shallow-repository)" = true ] || count=$(git rev-list --count HEAD)
fi
case "${1:-}" in
    "") echo "$series.$count" ;;
    --commit) echo "$commit" ;;
    --both) echo "$series.$count $commit" ;;
    *) echo "usage: $0 [--commit|--both]" >&2 && exit 2 ;;
esac
