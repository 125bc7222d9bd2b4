#!/bin/bash
# Install what is missing on Debian, or list it on a system without apt. Then install the Python
# and npm packages. The compilers and interpreters of tools/require.sh must be there already.
# `install-deps.sh [run|first|test|postgres|campaigns|soak|fuzz]`:
# `run` (default) is for `make run`, `first` for `make test`, and `test` for `make test-all` and
# `make lint`. The other sets are for the targets of their names.
# `install-deps.sh libraries` only names those that are compiled against.
# Where nothing is missing it is done in a fraction of a second.
set -euo pipefail

# Each package of `make run` and `make test` is followed by what shows it on a system without apt:
# a program, NAME.pc for pkg-config, NAME.h for the compiler, NAME.py for Python, or a file's path.
# Only Debian needs a package that has no such sign. The system's Python runs the demonstration and
# the drills, as it does on a bank's server.
fonts=/usr/share/fonts
run="make:make libc6-dev:stdio.h dpkg-dev ninja-build:ninja pkgconf:pkg-config
     git:git ca-certificates openssl:openssl sqlite3:sqlite3 python3:/usr/bin/python3
     libssl-dev:libcrypto.pc libgcrypt20-dev:libgcrypt.pc libcurl4-openssl-dev:libcurl.pc
     libjansson-dev:jansson.pc libyaml-dev:yaml-0.1.pc libsqlite3-dev:sqlite3.pc
     libxxhash-dev:xxhash.h libcmocka-dev:cmocka.pc libp11-kit-dev:p11-kit-1.pc
     libargon2-dev:libargon2.pc libldap-dev:ldap.pc libpq-dev:libpq.pc
     libxlsxwriter-dev:xlsxwriter.h libpango1.0-dev:pangocairo.pc libcairo2-dev:cairo-pdf.pc
     libqpdf-dev:libqpdf.pc libqrencode-dev:libqrencode.pc libzip-dev:libzip.pc zlib1g-dev:zlib.pc
     libxml2-dev:libxml-2.0.pc libleptonica-dev:lept.pc poppler-utils:pdftoppm
     poppler-data:/usr/share/poppler/cMap protobuf-c-compiler:protoc-c
     libprotobuf-c-dev:libprotobuf-c.pc libharfbuzz-bin:hb-subset fontconfig:fc-query
     fonts-noto-cjk:$fonts/opentype/noto/NotoSerifCJK-Regular.ttc
     fonts-dejavu-core:$fonts/truetype/dejavu/DejaVuSans.ttf
     fonts-babelstone-han:$fonts/truetype/babelstone/BabelStoneHan.ttf
     python3-reportlab:reportlab.py python3-pil:PIL.py python3-yaml:yaml.py
     libfaketime:/usr/lib/*/faketime/libfaketimeMT.so.1
     clang-22:clang-22 lld-22:wasm-ld-22 libnss3-tools:certutil"
browser="chromium:/usr/bin/chromium chromium-driver:/usr/bin/chromedriver
         chromium-headless-shell:/usr/bin/chromium-headless-shell"
first="curl:curl qpdf:qpdf zbar-tools:zbarimg softhsm2:softhsm2-util gnupg:gpg gpgv:gpgv
       valgrind:valgrind nginx-light:nginx iproute2:ip"
test="$first openssh-client nftables debootstrap vde-switch vde-wirefilter
      clang-format-22 clang-tidy-22 shellcheck ccache postgresql
      fonts-arphic-ukai fonts-arphic-uming fonts-wqy-zenhei fonts-ocr-b
      prometheus rsyslog slapd zip ansible-lint"
[ "${DATABASE:-}" != postgres ] || run="$run postgresql"
postgres="pgbouncer"
campaigns="$postgres python3-etcd patroni etcd-server
           libreoffice-calc-nogui libreoffice-writer-nogui"
soak="$campaigns firefox-esr"
fuzz="libclang-rt-22-dev"
arm64="binutils-aarch64-linux-gnu libc6-dev-arm64-cross libgcc-12-dev-arm64-cross qemu-user"
[ "$(uname -m)" != x86_64 ] || test="$test $arm64"

case "${1:-run}" in
    run) wanted=$run ;;
    first) wanted="$run $first" ;;
    test | wide) wanted="$run $test" ;;
    postgres) wanted="$run $test $postgres" ;;
    campaigns) wanted="$run $test $campaigns" ;;
    soak) wanted="$run $test $soak" ;;
    fuzz) wanted="$run $test $fuzz" ;;
    libraries) printf '%s\n' $run | cut -d: -f1 | grep 'lib.*-dev$'; exit ;;
    *) echo "usage: $0 [run|first|test|postgres|campaigns|soak|fuzz|libraries]" >&2
       exit 2 ;;
esac

tools=$(dirname "$0")
"$tools/require.sh" c python node

install_npm_packages() {
    local folder=$tools/../web lock said
    lock=$(sha256sum "$folder/package-lock.json" | cut -d' ' -f1)
    [ "$lock" != "$(cut -d' ' -f1 "$folder/node_modules/.lock" 2>/dev/null)" ] || return 0
    echo "Installing the npm packages of the web UI"
    if ! said=$(cd "$folder" && npm ci 2>&1 </dev/null); then
        tail -20 <<<"$said" >&2
        echo "npm could not install the packages of the web UI (see above)." >&2
        exit 1
    fi
    echo "$lock" >"$folder/node_modules/.lock"
}

has_sign() {
    case "$1" in
        /*) compgen -G "$1" ;;
        *.pc) pkg-config --exists "${1%.pc}" ;;
        *.h) gcc -E -include "$1" -x c /dev/null ;;
        *.py) /usr/bin/python3 -c "import ${1%.py}" ;;
        *) PATH=$PATH:/usr/sbin command -v "$1" ;;
    esac >/dev/null 2>&1
}

lacking_signs() {
    local entry
    for entry; do
        [[ $entry != *:* ]] || has_sign "${entry#*:}" || echo "  ${entry#*:} (${entry%%:*})"
    done
}

lacking_packages() {
    local installed package
    installed=" $(dpkg-query -W -f='${Package}/${db:Status-Status} ' 2>/dev/null) "
    for package in "${@%%:*}"; do
        [[ $installed == *" $package/installed "* ]] || printf ' %s' "$package"
    done
}

leave_out_browser() {
    echo "The robots and the browser tests are left out: $1." >&2
}

# Ubuntu has Chromium only as a snap. Before its first update, apt cannot tell what it offers.
apt_lacks_browser() {
    local package
    [ -n "$(apt-get indextargets 'Identifier: Packages')" ] || return 1
    for package in $(lacking_packages $browser); do
        [[ $(LC_ALL=C apt-cache policy "$package") == *"Candidate: "[0-9]* ]] || return 0
    done
    return 1
}

find_missing() {
    missing=$(lacking_packages $wanted)
    missing_browser=$(lacking_packages $browser)
    if [ -n "$missing_browser" ] && ! apt_lacks_browser; then
        missing+=$missing_browser missing_browser=
    fi
}

install_packages() {
    local command="apt-get install -y --no-install-recommends"
    if [ "$(id -u)" -ne 0 ]; then
        echo "These Debian packages are missing:$missing" >&2
        echo "Install them as root, then call make again:" >&2
        echo "  sudo $command$missing" >&2
        exit 1
    fi
    export DEBIAN_FRONTEND=noninteractive
    log=$(mktemp)
    trap 'rm -f "$log"' EXIT
    if ! apt-get update </dev/null >"$log" 2>&1; then
        cat "$log" >&2
        echo "apt-get update failed: check network and /etc/apt/sources.list, then try again." >&2
        exit 1
    fi
    find_missing
    echo "Installing $(wc -w <<<"$missing") Debian packages (tools/install-deps.sh lists them)"
    if ! $command $missing </dev/null >"$log" 2>&1; then
        tail -40 "$log" >&2
        echo "apt-get install failed (see above): nothing was built." >&2
        exit 1
    fi
    rm "$log"
}

if command -v apt-get >/dev/null; then
    find_missing
    [ -z "$missing" ] || install_packages
    [ -z "$missing_browser" ] || leave_out_browser "apt does not offer$missing_browser"
else
    missing=$(lacking_signs $wanted)
    if [ -n "$missing" ]; then
        echo "This system has no apt. These are missing (in brackets: Debian's package):" >&2
        echo "$missing" >&2
        echo "Install them and call make again. Or take the archive, which brings its own" \
            "libraries: docs/ops/install.md" >&2
        exit 1
    fi
    [ -z "$(lacking_signs $browser)" ] || leave_out_browser "Chromium is not in /usr/bin"
fi
"$tools/install-python.sh"
install_npm_packages
