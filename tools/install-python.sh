#!/bin/bash
# Makes build/python, the one Python environment of the build, the linters and the tests. It has
# exactly the packages of python-packages.txt, and is made again when that file changes.
set -euo pipefail
cd "$(dirname "$0")/.."
folder=build/python packages=tools/python-packages.txt
wanted=$(cat .python-version $packages | sha256sum)
[ "$wanted" != "$(cat $folder/installed 2>/dev/null)" ] || exit 0

echo "Installing Meson and the other Python packages into $folder"
rm -rf $folder
if ! said=$({ python3 -m venv $folder &&
    $folder/bin/pip install --no-compile --require-hashes -r $packages; } 2>&1 </dev/null); then
    tail -20 <<<"$said" >&2
    echo "pip could not install the packages of $packages (see above)." >&2
    exit 1
fi
echo "$wanted" >$folder/installed
