#!/bin/bash
# Builds for a processor, this machine's or arm64, and makes its archive:
# `archive-for.sh PROCESSOR BUILD [FOLDER]`. BUILD is this machine's build.
set -euo pipefail
usage="usage: $0 x86_64|aarch64 BUILD [FOLDER]"
processor=${1:?$usage} build=${2:?$usage}
tools=$(dirname "$0")
case "$(uname -m) $processor" in
    "x86_64 x86_64" | "x86_64 amd64" | "aarch64 aarch64" | "aarch64 arm64") from=$build ;;
    "x86_64 aarch64" | "x86_64 arm64")
        from=$build-arm64
        "$tools/build-arm64.sh" "$from" program ;;
    *)
        echo "No archive for $processor can be made on $(uname -m). On x86_64: x86_64 and" \
            "aarch64; on aarch64: aarch64." >&2
        exit 2 ;;
esac
exec "$tools/make-archive.sh" "$from" "${3:-$build}"
