#!/bin/bash
# Compiles for arm64 on x86-64: `build-arm64.sh BUILD TARGET…`, against Debian's libraries in
# BUILD/root or $ARM64_ROOT. `meson test -C BUILD NAME` then runs a unit test under emulation.
# Exit status 77: compiler or libraries cannot be had.
set -euo pipefail
build=$(realpath -m "${1:?usage: $0 BUILD TARGET…}")
shift
root=$(realpath -m "${ARM64_ROOT:-$build/root}")
cd "$(dirname "$0")/.."

tools/arm64-root.sh "$root"
if [ ! -f "$build/build.ninja" ]; then
    echo "Building for arm64: once, some minutes"
    said=$(meson setup "$build" --cross-file "$root/arm64.ini" -Ddebug=false \
        -Doptimization=2 2>&1) || { echo "$said" >&2 && exit 1; }
fi
ninja -C "$build" --quiet "$@"
tools/install-recognition.sh "$build/recognition" || [ $? -eq 77 ]
