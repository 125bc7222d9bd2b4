#!/bin/bash
# The consensus engine of the chain: CometBFT at one pinned version from the Go module proxy, whose
# checksum database vouches for it, with one changed line (see copy_source). `install-cometbft.sh
# FOLDER` makes FOLDER/cometbft, a static executable, and FOLDER/cometbft-licences.gz.
# PROCESSOR=aarch64 or x86_64 builds for another machine. Exit status 77: Go is missing or too old,
# or the proxy is out of reach, so that tests say "skipped".
#
# `install-cometbft.sh --test-clock FOLDER` makes FOLDER/cometbft-test-clock, for tests alone: the
# same version with its clock GUZHENG_TEST_CLOCK_OFFSET_S seconds off: what it writes into votes and
# blocks, and what it compares the time of others' blocks with.
#
# `install-cometbft.sh --unmodified VERSION FOLDER` makes FOLDER/cometbft-VERSION, also for tests:
# an earlier engine, from which a chain is upgraded.
set -euo pipefail
version=v0.40.1 # not "latest", which is the older v1.0.1
module=github.com/cometbft/cometbft
name=cometbft make=with_licences
case "${1:-}" in
    --test-clock) name=cometbft-test-clock make=with_test_clock && shift ;;
    --unmodified) name=cometbft-$2 make=unmodified version=$2 && shift 2 ;;
esac
tools=$(cd "$(dirname "$0")" && pwd)
folder=${1:?usage: $0 [--test-clock|--unmodified VERSION] FOLDER}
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

"$tools/require.sh" go || exit 77
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd /
GOMODCACHE=$(go env GOMODCACHE)
export GOMODCACHE

# Those of Go's own library and of every module that is linked in. The module cache writes a capital
# letter as "!" and the small one.
print_licences() {
    local linked
    echo "Guzheng has changed one line of CometBFT: MedianTimeLegacy in state/state.go counts nil" \
        "votes, as it does in v0.38.27."
    printf '\n==== Go ====\n'
    cat "$(go env GOROOT)/LICENSE" || cat /usr/share/doc/golang-*-go/copyright || return
    for linked in "$module@$version" \
        $(go version -m "$folder/$name" | awk '$1 == "dep" {print $2 "@" $3}'); do
        printf '\n==== %s ====\n' "$linked"
        find "$GOMODCACHE/$(sed 's/[A-Z]/!\l&/g' <<<"$linked")" -type f -regextype egrep \
            -iregex '.*/(licen[cs]e|copying|notice|patents)[^/]*' ! -name '*.go' -print0 |
            sort -z | xargs -0r cat | grep '' || { echo "$linked has no licence" >&2 && return 1; }
    done
}

# The releases do not update their own number, so `cometbft version` also gets the tag.
link="-s -w -X $module/version.TMGitCommitHash=$version"

# Go refuses GOBIN for another processor, and installs into a subfolder of GOPATH/bin.
unmodified() {
    GOPATH=$scratch go install -ldflags="$link" "$module/cmd/cometbft@$version" &&
        mv "$(find "$scratch/bin" -type f)" "$folder/$name"
}

# Enters a copy of the source, since Go lets nobody overlay a file of its module cache.
#
# A block's time is the median of its votes' times, and up to v0.38.26 the nil votes counted. Chains
# of our earlier releases hold such blocks. v0.38.27 still accepts them through MedianTimeLegacy,
# but v0.40's leaves the nil votes out, so a new or rebuilt member would stop at such a block.
# The changed line gives that function the rule of v0.38.27.
copy_source() {
    local legacy='/^func MedianTimeLegacy(/,/^}/'
    go mod download "$module@$version" &&
        cp -r "$GOMODCACHE/$module@$version" "$scratch/source" &&
        chmod -R u+w "$scratch/source" && cd "$scratch/source" &&
        sed -i "${legacy}s/!= types.BlockIDFlagCommit/== types.BlockIDFlagAbsent/" state/state.go &&
        sed -n "${legacy}p" state/state.go | grep '== types.BlockIDFlagAbsent'
}

compile() {
    go build -buildvcs=false -ldflags="$link" -o "$folder/$name" ./cmd/cometbft
}

with_licences() {
    copy_source && compile && print_licences | gzip -9n >"$folder/cometbft-licences.gz"
}

with_test_clock() {
    copy_source && cp "$tools/cometbft-test-clock.go.txt" types/time/test_clock.go &&
        sed -i 's/Canonical(time\.Now())/Canonical(testClock())/' types/time/time.go &&
        grep -q testClock types/time/time.go &&
        sed -i -e 's/time\.Now()\.Add(tol)/cmttime.Now().Add(tol)/' \
            -e "s|^\t\"$module/types\"\$|&\n\tcmttime \"$module/types/time\"|" \
            state/validation.go &&
        grep -q 'cmttime\.Now()\.Add(tol)' state/validation.go && compile
}

echo "installing CometBFT $version as $name (some minutes of compiling)" >&2
if ! ($make) >"$scratch/log" 2>&1 </dev/null; then
    tail -5 "$scratch/log" >&2
    unavailable "it could not be built (see above)"
fi
sum >"$origin"
