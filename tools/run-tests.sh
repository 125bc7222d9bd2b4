#!/bin/bash
# The tests of a build folder: `run-tests.sh BUILD [soak|quick|campaign|postgres]`. At the end stand
# the checks that failed and "N passed, N failed, N skipped". Without a word all but the suite
# `campaign` run. `soak` runs that too, and lengthens all (GUZHENG_SOAK=1: 200 rounds of kill -9 in
# place of 10); the other words run the suite of this name.
set -uo pipefail
cd "$(dirname "$0")/.."
build=${1:?usage: $0 BUILD [soak|quick|campaign|postgres]}
multiplier=2 # a limit ends what hangs, not what is slow
without=(--no-suite campaign)
if [ "${2:-}" = soak ]; then
    without=()
    export GUZHENG_SOAK=1
    multiplier=30
fi
export GUZHENG_DISK_ENOUGH_MIB=512 # how full this machine is raises no alarm
logs=$build/meson-logs
rm -f "$logs"/testlog*.json

lane() { # name, tests at a time, which
    meson test -C "$build" --no-rebuild --logbase "testlog-$1" --num-processes "$2" "${@:3}" \
        --print-errorlogs --timeout-multiplier "$multiplier" </dev/null
}

ninja -C "$build" all meson-test-prereq || exit
status=0
if [[ "${2:-}" =~ ^(quick|campaign|postgres)$ ]]; then
    lane "$2" $(($(nproc) + 1)) --suite "$2" || status=1
else
    lane waits 2 --suite waits "${without[@]}" &
    lane works $(($(nproc) + 1)) --no-suite waits --no-suite alone "${without[@]}" || status=1
    wait $! || status=1
    lane alone 1 --suite alone "${without[@]}" || status=1
fi
/usr/bin/python3 tools/sum_up_tests.py "$logs"/testlog-*.json && exit $status
