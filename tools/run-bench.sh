#!/bin/bash
# Speed of what is ours beside the peer: `run-bench.sh BUILD [NOUN…]`. Each bench/bench_<noun>.*
# prints a table; here they become one, with a line for each. Figures of a busy machine vary;
# compare the columns of one run. Fails where a measurement could not be made, never for slowness.
# The peers (bench/peers, Go 1.27 or newer) are left out, with a word, where they cannot be built.
set -euo pipefail
cd "$(dirname "$0")/.."
build=${1:?usage: $0 BUILD [NOUN...]}
shift
build=$(cd "$build" && pwd)
data=$build/bench-data
export TMPDIR=$data PYTHONPATH=$PWD/tests GUZHENG_ALLOW_TEST_MODELS=1
mkdir -p "$data"
trap 'rm -rf "$data"' EXIT

if (cd bench/peers && go build -p 2 -o "$build/bench-peers/" ./...) >"$data/go" 2>&1; then
    export BENCH_TESSERA=$build/bench-peers/tessera BENCH_TORCHWOOD=$build/bench-peers/torchwood
else
    echo "The peers are left out, Go or their modules are missing: $(tail -1 "$data/go")"
    echo
fi

echo "$(nproc) cores,$(grep -m1 'model name' /proc/cpuinfo | cut -d: -f2-), $(uname -sr)"
echo
make() { ninja -C "$build" "$@" >"$data/ninja" || { cat "$data/ninja" >&2; exit 1; }; }
# How fast a core is just now: SM2 signatures that OpenSSL verifies in a second.
core_speed()
{
    openssl speed -mr -seconds 1 sm2 2>/dev/null | sed -n 's/^+F7:.*:\([0-9]*\)\..*/\1/p'
}
# A benchmark that fails does not stop the others.
measure() # each noun in turn
{
    local source noun begun command failed=()
    for source in bench/bench_*.c bench/bench_*.py; do
        noun=$(basename "${source%.*}" | cut -d_ -f2-)
        [ $# -eq 0 ] || [[ " $* " == *" $noun "* ]] || continue
        if [ "$source" = "${source%.py}" ]; then
            make "bench/bench_$noun"
            command=("$build/bench/bench_$noun" "$data")
        else
            make guzheng
            command=("$source")
        fi
        BENCH_SM2=$(core_speed)
        begun=$SECONDS
        GUZHENG=$build/guzheng "${command[@]}" </dev/null || failed+=("$noun")
        echo "The benchmark $noun took $((SECONDS - begun)) s."
    done
    [ ${#failed[@]} -eq 0 ] || { echo "These benchmarks failed: ${failed[*]}"; return 1; }
}

export BENCH_SM2
measure "$@" | bench/table.py
