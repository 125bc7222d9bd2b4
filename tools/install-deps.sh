#!/bin/bash
# Install what is missing on Debian 12.
# `install-deps.sh [run|first|test|postgres|campaigns|soak|fuzz|engine]`:
# `run` (default) is for `make run`, `first` for `make test`, and `test` for `make test-all` and
# `make lint`. The other sets are for the targets of their names.
# `install-deps.sh libraries` only names those that are compiled against.
# Where nothing is missing it asks dpkg only, and is done in a fraction of a second.
set -euo pipefail

run="make gcc libc6-dev dpkg-dev meson ninja-build pkgconf git ca-certificates openssl sqlite3
     python3 libssl-dev libgcrypt20-dev libcurl4-openssl-dev
     libjansson-dev libyaml-dev libsqlite3-dev libxxhash-dev libcmocka-dev libp11-kit-dev
     libargon2-dev libldap-dev libpq-dev libxlsxwriter-dev
     libpango1.0-dev libcairo2-dev libqpdf-dev libqrencode-dev libzip-dev zlib1g-dev libxml2-dev
     libleptonica-dev poppler-utils poppler-data
     protobuf-c-compiler libprotobuf-c-dev
     libharfbuzz-bin fontconfig fonts-noto-cjk fonts-dejavu-core fonts-babelstone-han
     python3-reportlab python3-pil python3-yaml libfaketime
     clang lld python3-venv chromium chromium-driver chromium-headless-shell libnss3-tools"
first="g++ curl qpdf zbar-tools softhsm2 gnupg nodejs valgrind nginx-light iproute2 time
       python3-markdown-it python3-jsonschema"
test="$first openssh-client nftables debootstrap vde-switch vde-wirefilter
      clang-tidy-14 clang-format-14 shellcheck ccache python3-aiosmtpd
      postgresql python3-psycopg2 maven default-jdk-headless
      fonts-arphic-ukai fonts-arphic-uming fonts-wqy-zenhei fonts-ocr-b
      python3-openpyxl prometheus rsyslog slapd zip ansible-lint"
# Go, for the tests with software of others, is not here: Debian 12 has 1.19, they need 1.24. Where
# a newer one is on the PATH they run, else they are counted as skipped.
[ "${DATABASE:-}" != postgres ] || run="$run postgresql"
postgres="pgbouncer"
campaigns="$postgres python3-etcd patroni etcd-server
           libreoffice-calc-nogui libreoffice-writer-nogui"
soak="$campaigns firefox-esr"
fuzz="libclang-rt-14-dev"
[ "$(uname -m)" != x86_64 ] || test="$test gcc-aarch64-linux-gnu libc6-dev-arm64-cross qemu-user"

case "${1:-run}" in
    run) wanted=$run ;;
    first) wanted="$run $first" ;;
    test | wide) wanted="$run $test" ;;
    postgres) wanted="$run $test $postgres" ;;
    campaigns) wanted="$run $test $campaigns" ;;
    soak) wanted="$run $test $soak" ;;
    engine) wanted="$run golang-go" ;;
    fuzz) wanted="$run $test $fuzz" ;;
    libraries) printf '%s\n' $run | grep 'lib.*-dev$'; exit ;;
    *) echo "usage: $0 [run|first|test|postgres|campaigns|soak|fuzz|engine|libraries]" >&2
       exit 2 ;;
esac

if ! command -v dpkg-query >/dev/null; then
    echo "This is not a Debian system. Install by hand what corresponds to:" >&2
    echo $wanted >&2
    echo "For Kylin, UOS and openEuler make an archive on Debian 12: docs/ops/install.md" >&2
    exit 1
fi

# What the pages are built with, from npm; where that cannot be had they are left out.
install_pages() {
    local folder node lock
    folder=$(cd "$(dirname "$0")/../web" && pwd)
    lock=$(sha256sum "$folder/package-lock.json" | cut -d' ' -f1)
    [ "$lock" = "$(cut -d' ' -f1 "$folder/node_modules/.lock" 2>/dev/null)" ] && return
    echo "Installing the npm packages of the web UI"
    log=$(mktemp)
    if node=$("$(dirname "$0")/node.sh" install 2>"$log") &&
        (cd "$folder" && PATH=$node:$PATH npm ci >"$log" 2>&1 </dev/null); then
        echo "$lock" >"$folder/node_modules/.lock"
    else
        tail -20 "$log" >&2
        echo "The web UI is left out: npm could not install its packages (see above)." >&2
    fi
    rm -f "$log"
}

installed=" $(dpkg-query -W -f='${Package}/${db:Status-Status} ' 2>/dev/null) "
missing=
for package in $wanted; do
    case "$installed" in
        *" $package/installed "*) ;;
        *) missing="$missing $package" ;;
    esac
done
[ -z "$missing" ] && install_pages && exit

command="apt-get install -y --no-install-recommends$missing"
if [ "$(id -u)" -ne 0 ]; then
    echo "These Debian packages are missing:$missing" >&2
    echo "Install them as root, then call make again:" >&2
    echo "  sudo $command" >&2
    exit 1
fi
echo "Installing $(wc -w <<<"$missing") Debian packages (tools/install-deps.sh lists them)"
export DEBIAN_FRONTEND=noninteractive
log=$(mktemp)
trap 'rm -f "$log"' EXIT
if ! apt-get update </dev/null >"$log" 2>&1; then
    cat "$log" >&2
    echo "apt-get update failed: check network and /etc/apt/sources.list, then try again." >&2
    exit 1
fi
if ! $command </dev/null >"$log" 2>&1; then
    tail -40 "$log" >&2
    echo "apt-get install failed (see above): nothing was built." >&2
    exit 1
fi
install_pages
