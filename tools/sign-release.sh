#!/bin/bash
# Signs the packages and archives in a folder with an OpenPGP key: `sign-release.sh FOLDER KEY`.
# SHA256SUMS and SHA256SUMS.asc serve gpgv and sha256sum; Packages and InRelease make the folder a
# source for apt, which then checks by itself. guzheng-key.gpg is the key's public half.
set -euo pipefail
shopt -s nullglob
usage="usage: $0 FOLDER KEY"
folder=${1:?$usage} key=${2:?$usage}
cd "$folder"
files=(*.deb *.tar.gz)
if [ ${#files[@]} -eq 0 ]; then
    echo "$folder has no package (*.deb) and no archive (*.tar.gz): nothing was signed" >&2
    exit 1
fi
if ! gpg --list-secret-keys -- "$key" >/dev/null 2>&1; then
    echo "gpg has no secret key \"$key\": nothing was signed. \`gpg -K\` lists its keys;" >&2
    echo "\`gpg --quick-generate-key NAME ed25519 sign\` makes one." >&2
    exit 1
fi
sign() { gpg --quiet --yes --local-user "$key" --digest-algo SHA256 "$@"; }

sha256sum -- "${files[@]}" >SHA256SUMS
sign --armor --detach-sign SHA256SUMS
dpkg-scanpackages --multiversion . >Packages 2>/dev/null
printf 'Origin: Guzheng\nDate: %s\nSHA256:\n %s %s Packages\n' "$(LC_ALL=C date -Ru)" \
    "$(sha256sum <Packages | cut -d' ' -f1)" "$(stat -c %s Packages)" |
    sign --clearsign --output InRelease
gpg --export -- "$key" >guzheng-key.gpg
echo "Signed in $folder: ${files[*]}"
echo "Tell those who install this fingerprint by another way than the files:"
gpg --with-colons --fingerprint -- "$key" | sed -n 's/^fpr:*\([0-9A-F]*\):$/  \1/p' | head -1
