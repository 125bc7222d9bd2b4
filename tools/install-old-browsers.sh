#!/bin/bash
# Chromium 78 and 83 for web/tests/engines.test.js: `install-old-browsers.sh FOLDER` leaves
# FOLDER/chromium-78 and FOLDER/chromium-83. Their makers keep no builds so old in any registry, so
# they come from npm's chrome-aws-lambda. They are unsafe: open nothing in them but our own pages.
set -euo pipefail
folder=$(mkdir -p "${1:?usage: $0 FOLDER}" && cd "$1" && pwd)
cd "$folder"
for pair in 78=1.20.4 83=3.1.1; do
    program=chromium-${pair%=*} package=chrome-aws-lambda-${pair#*=}.tgz
    [ ! -x "$program" ] || continue
    [ -f "$package" ] || npm pack --silent "chrome-aws-lambda@${pair#*=}" >/dev/null
    tar xzOf "$package" package/bin/chromium.br |
        node -e 'process.stdin.pipe(zlib.createBrotliDecompress()).pipe(process.stdout)' \
            >"$program.new"
    chmod +x "$program.new"
    mv "$program.new" "$program"
    rm "$package"
done
