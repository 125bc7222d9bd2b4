#!/bin/bash
# `precompile.sh HEADER OUT.h DIGEST.h COMPILER FLAG…` writes OUT.h, which includes HEADER, and
# OUT.h.gch, which gcc reads in its place. A source must include DIGEST.h after OUT.h.
set -euo pipefail
header=$1 out=$2 digest_header=$3
shift 3
export CCACHE_DISABLE=1

relative=$(realpath --relative-to="$(dirname "$out")" "$header")
cat >"$out" <<END
#ifndef __clang__ /* clang-tidy must notice a missing #include. */
#include "$relative"
#endif
END
# gcc leaves precompiled headers out of an object's dependencies, and ccache does not see OUT.h.gch.
# The digest stands for them, so that neither Ninja nor ccache keeps an outdated object.
digest=$("$@" -E -P -dD "$header" | sha256sum)
echo "static_assert(1, \"${digest%% *}\");" >"$digest_header"
"$@" -MD -MQ "$out" -MF "$out.d" -x c-header "$header" -o "$out.gch"
