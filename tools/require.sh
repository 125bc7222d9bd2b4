#!/bin/bash
# `require.sh TOOL…` fails with one sentence for each tool that is missing or older than the project
# requires. TOOL is c, python, node, go, java or maven. Debian 12 has none of these versions, and we
# do not fetch compilers, so whoever builds installs them.
set -euo pipefail

status=0
require() { # name, least version, command that prints the version
    local name=$1 least=$2 found
    shift 2
    found=$("$@" 2>/dev/null | grep -oE '[0-9]+([.][0-9]+)*' | head -1) || true
    if printf '%s\n' "$least" "${found:-0}" | sort --check=quiet --version-sort; then return; fi
    echo "Guzheng needs $name $least or newer, but \`$1\` is ${found:-missing}." >&2
    status=1
}

for tool; do
    case $tool in
        c) if [[ ${CC:-} == *clang* ]]; then
               require clang 22 "${CC##* }" -dumpversion
           else
               compiler=${CC:-cc}
               require GCC 16 "${compiler##* }" -dumpversion
           fi ;;
        python) require Python "$(<"$(dirname "$0")/../.python-version")" python3 --version ;;
        node) require Node.js 26 node --version ;;
        go) require Go 1.27 go version ;;
        java) require Java 25 javac -version ;;
        maven) require Maven 3.10 mvn --quiet --version ;;
        *) echo "usage: $0 [c|python|node|go|java|maven]…" >&2 && exit 2 ;;
    esac
done
exit $status
