#!/bin/bash
# `screenshots.sh PROGRAM`, for `make screenshots`: starts the demonstration in a temporary folder,
# takes the pictures of the README and the user manuals, and replaces docs/pictures/*.png with them.
# If one picture fails, all stay as they were. BASE_PORT=N moves the nine ports (18280).
set -euo pipefail
GUZHENG=$(realpath "${1:?usage: $0 PROGRAM}")
cd "$(dirname "$0")/.."
work=$(mktemp -d)
export GUZHENG FOLDER=$work/demo BASE_PORT=${BASE_PORT:-18280}
export BANK=http://127.0.0.1:$((BASE_PORT + 7)) COURT=http://127.0.0.1:$((BASE_PORT + 8))
export CUSTOMERS=http://127.0.0.1:$((BASE_PORT + 29))
export BEHAVIOUR=$work/behaviour.json # a copy, because screenshots.js changes it
cp sandbox/demonstration.json "$BEHAVIOUR"

echo "Starting the demonstration"
: >"$work/log"
LOANS=6 SUITE=gm DATABASE=sqlite ONCE='' CONTESTED=1 \
    tools/run-demo.sh >>"$work/log" 2>&1 </dev/null &
demo=$!
stop() {
    kill "$demo" 2>/dev/null || true
    wait "$demo" || true
    rm -rf "$work"
}
trap stop EXIT
until grep -q 'Ctrl-C' "$work/log"; do # its last line; it ends by itself if a step times out
    kill -0 "$demo" 2>/dev/null || { tail -n 20 "$work/log" >&2; exit 1; }
    sleep 1
done

mkdir "$work/pictures"
node web/tools/screenshots.js "$work/pictures"

# The pictures are linked into the program. A palette makes them less than half as large.
python3 - "$work"/pictures/*.png <<'END'
import sys
from PIL import Image
for path in sys.argv[1:]:
    picture = Image.open(path).convert("RGB")
    picture.quantize(128, method=Image.Quantize.LIBIMAGEQUANT).save(path, optimize=True)
END
rm -f docs/pictures/*.png
cp "$work"/pictures/*.png docs/pictures/
echo "docs/pictures: $(du -sh docs/pictures | cut -f1). Look at each picture before you commit it."
