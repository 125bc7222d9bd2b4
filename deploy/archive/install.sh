#!/bin/sh
# Installs the folder in which it lies as /opt/guzheng, or upgrades what is there: `./install.sh`,
# as root. Data under /var/lib are not touched; nothing is started or restarted.
set -eu
to=/opt/guzheng
from=$(cd "$(dirname "$0")" && pwd -P)
umask 022

refuse() {
    echo "没有安装：$*" >&2
    exit 1
}

check() {
    [ "$(id -u)" = 0 ] || refuse "请以 root 执行 (only root can install)"
    [ "$(cat PROCESSOR)" = "$(uname -m)" ] ||
        refuse "这个包用于 $(cat PROCESSOR)，本机是 $(uname -m)：请换用本机的包 (wrong processor)"
    [ "$from" != "$(readlink -f $to)" ] ||
        refuse "请把包解到 $to 以外的目录，再执行其中的 install.sh (unpack it elsewhere)"
    [ -L /usr/bin/guzheng ] || [ ! -e /usr/bin/guzheng ] ||
        refuse "已有 /usr/bin/guzheng：请先卸载软件包，数据会保留 (remove the package first)"
    sha256sum -c SHA256SUMS >/dev/null ||
        refuse "有文件缺失或损坏：请重新取得并解开这个包 (files are damaged)"
}

add_folder() { # FOLDER MODE USER GROUP
    [ ! -d "$1" ] || return 0
    mkdir -p "$1"
    chown "$3:$4" "$1"
    chmod "$2" "$1"
}

# The services run as guzheng; robots, whose browsers open pages of others, as guzheng-robot.
add_users() {
    for user in guzheng guzheng-robot; do
        id "$user" >/dev/null 2>&1 ||
            useradd --system --user-group --no-create-home --home-dir "/var/lib/$user" \
                --shell /bin/false "$user"
        add_folder "/var/lib/$user" 700 "$user" "$user"
    done
    ! grep -qE '^guzheng-drop:.*[:,]guzheng(,|$)' /etc/group || return 0
    groupadd --force --system guzheng-drop
    usermod --append --groups guzheng-drop guzheng
}

add_folders() {
    grep '^d ' lib/tmpfiles.d/guzheng.conf | while read -r _ folder mode user group _; do
        add_folder "$folder" "$mode" "$user" "$group"
    done
}

listed_in() { cut -c 67- "$1"; }

# All is copied before anything is replaced, so a full disk leaves the installed version whole. A
# file is replaced by its name: a running process keeps the old one. Files of the operator stay.
put_files() {
    new=$to/.new
    rm -rf $new
    mkdir -p $new
    if ! cp -R . $new; then
        rm -rf $new
        refuse "不能写入 $to：请腾出空间后再执行 (cannot write)"
    fi
    chmod -R a+rX $new
    listed_in SHA256SUMS >$new/.files
    gone=
    [ ! -f $to/SHA256SUMS ] || gone=$(listed_in $to/SHA256SUMS | grep -vxFf $new/.files || true)
    sync -f $new
    (cd $new && find . -type d) | (cd $to && xargs mkdir -p)
    while read -r file; do mv -f "$new/$file" "$to/$file"; done <$new/.files
    echo "$gone" | while read -r file; do [ -z "$file" ] || rm -f "$to/$file"; done
    mv -f $new/SHA256SUMS $to/SHA256SUMS
    rm -rf $new
}

# The link lies where the package has the program: the units of a node name it there, and sudo looks
# no further on some systems. systemd reads /usr/local/lib too; /etc is for the operator's changes.
make_known() {
    mkdir -p /usr/local/lib/systemd/system /usr/local/lib/tmpfiles.d
    ln -sf $to/bin/guzheng /usr/bin/guzheng
    cp $to/lib/systemd/system/* /usr/local/lib/systemd/system/
    cp $to/lib/tmpfiles.d/* /usr/local/lib/tmpfiles.d/
    ! command -v restorecon >/dev/null || restorecon -R $to || true
    [ -d /run/systemd/system ] || return 0
    systemd-tmpfiles --create guzheng.conf
    systemctl daemon-reload
}

cd "$from"
check
add_users
add_folders
put_files
make_known
echo "已安装到 $to；手册在 $to/share/doc/guzheng/"
command -v pdftoppm >/dev/null || echo "识别 PDF 扫描件和登记法院的文书还需要本系统的 poppler-utils。"
# Status 1: processes are left to restart, which it names.
$to/bin/guzheng version || [ $? = 1 ]
