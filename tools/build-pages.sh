#!/bin/bash
# The pages of web/ as C: `build-pages.sh OUT.c`. The build calls it each time; it does nothing
# where web/, the user manuals and the documents of the interfaces are as they were.
set -euo pipefail
out=$(realpath "${1:?usage: $0 OUT.c}")
cd "$(dirname "$0")/.."
work=$out.d
mkdir -p "$work"

from=(web data/api data/kinds src/base src/core tools docs/user docs/pictures)
sources=$(git ls-files -co --exclude-standard "${from[@]}" 2>/dev/null | sort) ||
    sources=$(find "${from[@]}" -type f -not -path '*/node_modules/*' | sort)
sources=$(grep -vE '^(web/(tests|bench)|tools/(cluster|demo|drill))/' <<<"$sources" |
    grep -vE '^tools/(tidy|lint)')
state=$(echo "$sources" | xargs -d '\n' sha256sum 2>/dev/null || true) # some are gone
[ -f "$out" ] && [ "$state" = "$(cat "$work/state" 2>/dev/null)" ] && exit 0
# A build folder beside this one, such as that of the sanitizers, takes the same pages.
built=build/src/api/$(basename "$out")
if [ -f "$built" ] && [ "$state" = "$(cat "$built.d/state" 2>/dev/null)" ] &&
    [ "$(realpath "$built")" != "$out" ]; then
    cp "$built" "$out" && cp -r "$built.d/." "$work"
    exit 0
fi

tools/build-wasm.sh "$work/verify-core" >"$work/log" 2>&1 || { cat "$work/log" >&2; exit 1; }
(cd web && VERIFY_CORE=$work/verify-core DIST=$work/dist npm run --silent build) \
    >"$work/log" 2>&1 || { cat "$work/log" >&2; exit 1; }
tools/embed-pages.py "$work/dist" "$work/gzip" "$out"
echo "$state" >"$work/state"
