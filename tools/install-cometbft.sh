#!/bin/bash
# The consensus engine of the chain: CometBFT, unmodified, at one pinned version from the Go module
# proxy, whose checksum database vouches for it. `install-cometbft.sh FOLDER` makes
# FOLDER/cometbft, a static executable, and FOLDER/cometbft-licences.gz. PROCESSOR=aarch64 or x86_64
# builds for another machine. Exit status 77: Go is missing or the proxy is out of reach, so that
# tests say "skipped".
#
# `install-cometbft.sh --test-clock FOLDER` makes FOLDER/cometbft-test-clock, for tests alone: the
# same version with its clock GUZHENG_TEST_CLOCK_OFFSET_S seconds off: what it writes into votes and
# blocks, and what it compares the time of others' blocks with.
#
# `install-cometbft.sh --previous FOLDER` makes FOLDER/cometbft-previous, also for tests: the
# version before this one, from which a chain is upgraded.
set -euo pipefail
version=v0.38.27
previous=v0.38.26
module=github.com/cometbft/cometbft
# The Go that is fetched where the installed one is too old, as those of Debian 12 and 13 are.
least_go=27
toolchain=golang.org/toolchain@v0.0.1-go1.27.5
declare -A toolchain_sums=([amd64]=h1:sPYjVmg/vHAi/rEghTfQ5CSKqd8QbAv6L5gH4KGPkms=
    [arm64]=h1:xqtd9UKflCdYzddKKf91/hK230lMTqlPHPimV/aLMlw=)
name=cometbft make=with_licences
case "${1:-}" in
    --test-clock) name=cometbft-test-clock make=with_test_clock && shift ;;
    --previous) name=cometbft-previous make=unmodified version=$previous && shift ;;
esac
tools=$(cd "$(dirname "$0")" && pwd)
folder=${1:?usage: $0 [--test-clock|--previous] FOLDER}
folder=$(mkdir -p "$folder" && cd "$folder" && pwd)
export GOTOOLCHAIN=local GOFLAGS=-trimpath CGO_ENABLED=0 GOBIN=
case "${PROCESSOR:=$(uname -m)}" in
    x86_64) export GOARCH=amd64 ;;
    aarch64) export GOARCH=arm64 ;;
esac

unavailable() {
    echo "CometBFT $version is not installed: $*" >&2
    exit 77
}

# Two tests that find it missing at once do not build it twice.
exec 9>"$folder/.cometbft-lock"
flock 9
# It is built again if the recipe or the executable has changed.
origin=$folder/.$name-origin
sum() {
    echo "$PROCESSOR" | cat - "$tools/install-cometbft.sh" "$tools/cometbft-test-clock.go.txt" \
        "$folder/$name" | sha256sum
}
[ -x "$folder/$name" ] && [ "$(cat "$origin" 2>/dev/null)" = "$(sum)" ] && exit 0

command -v go >/dev/null || unavailable "Go is needed (Debian package golang-go)"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd /
GOMODCACHE=$(go env GOMODCACHE)
export GOMODCACHE

use_recent_go() {
    local minor host wanted
    minor=$(go env GOVERSION | sed -n 's/^go1\.\([0-9]*\).*/\1/p')
    [ "${minor:-0}" -lt "$least_go" ] || return 0
    host=$(go env GOHOSTARCH)
    wanted=$toolchain.linux-$host
    go mod download -json "$wanted" | grep -F "\"${toolchain_sums[$host]}\"" ||
        { echo "$wanted could not be fetched, or has another checksum" && return 1; }
    export GOROOT=$GOMODCACHE/$wanted PATH=$GOMODCACHE/$wanted/bin:$PATH
    chmod +x "$GOROOT"/bin/* "$GOROOT"/pkg/tool/*/*
}

# Those of Go's own library and of every module that is linked in. The module cache writes a capital
# letter as "!" and the small one.
print_licences() {
    local linked
    printf '==== Go ====\n'
    cat "$(go env GOROOT)/LICENSE" || cat /usr/share/doc/golang-*-go/copyright || return
    for linked in $(go version -m "$folder/$name" | awk '$1 ~ /^(mod|dep)$/ {print $2 "@" $3}'); do
        printf '\n==== %s ====\n' "$linked"
        find "$GOMODCACHE/$(sed 's/[A-Z]/!\l&/g' <<<"$linked")" -type f -regextype egrep \
            -iregex '.*/(licen[cs]e|copying|notice|patents)[^/]*' ! -name '*.go' -print0 |
            sort -z | xargs -0r cat | grep '' || { echo "$linked has no licence" >&2 && return 1; }
    done
}

# Go refuses GOBIN for another processor, and installs into a subfolder of GOPATH/bin.
# v0.38.27 calls itself 0.38.26, so `cometbft version` also gets the tag that was built.
unmodified() {
    GOPATH=$scratch go install -ldflags="-s -w -X $module/version.TMGitCommitHash=$version" \
        "$module/cmd/cometbft@$version" &&
        mv "$(find "$scratch/bin" -type f)" "$folder/$name"
}

with_licences() {
    unmodified && print_licences | gzip -9n >"$folder/cometbft-licences.gz"
}

# In a copy: Go lets nobody overlay a file of its module cache.
with_test_clock() {
    copy=$scratch/source
    cd / && go mod download "$module@$version" &&
        cp -r "$(go env GOMODCACHE)/$module@$version" "$copy" && chmod -R u+w "$copy" &&
        cp "$tools/cometbft-test-clock.go.txt" "$copy/types/time/test_clock.go" &&
        sed -i 's/Canonical(time\.Now())/Canonical(testClock())/' "$copy/types/time/time.go" &&
        grep -q testClock "$copy/types/time/time.go" &&
        sed -i -e 's/time\.Now()\.Add(tol)/cmttime.Now().Add(tol)/' \
            -e "s|^\t\"$module/types\"\$|&\n\tcmttime \"$module/types/time\"|" \
            "$copy/state/validation.go" &&
        grep -q 'cmttime\.Now()\.Add(tol)' "$copy/state/validation.go" &&
        cd "$copy" && go build -o "$folder/$name" ./cmd/cometbft
}

echo "installing CometBFT $version as $name (some minutes of compiling)" >&2
if ! (use_recent_go && $make) >"$scratch/log" 2>&1 </dev/null; then
    tail -5 "$scratch/log" >&2
    unavailable "it could not be built (see above)"
fi
sum >"$origin"
