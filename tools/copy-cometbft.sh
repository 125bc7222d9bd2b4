#!/bin/bash
# Called by `meson install`: installs the consensus engine and its licences, if they were built.
set -euo pipefail
from=$MESON_BUILD_ROOT/bin to=$MESON_INSTALL_DESTDIR_PREFIX
[ -f "$from/cometbft-licences.gz" ] || exit 0
install -D -m 755 -t "$to/lib/guzheng" "$from/cometbft"
install -D -m 644 -t "$to/share/doc/guzheng" "$from/cometbft-licences.gz"
