#!/bin/bash
# The demonstration where the program is installed: what `make run` does in a checkout.
set -euo pipefail

usage() {
    cat <<'END'
usage: guzheng-demo [--once] [--port N] [--folder F] [--loans N] [--suite gm|intl]
                    [--database sqlite|postgres] [--ledger log|chain]
END
    if [[ ${LC_ALL:-${LC_MESSAGES:-${LANG:-}}} == zh* ]]; then
        cat <<'END'
  银行、三家法院、法院受理平台与办案系统，全部在本机回环地址上运行，并给出网页地址与账号。
  数据均为虚构，存放在当前目录的 ./var 下；再次启动时继续使用，删除该目录即重新开始。
  --once      完成主要步骤后即结束；否则持续运行，直至按 Ctrl-C
  --port      从 N 起的九个端口 (18080)；签名接口用 N+19；当事人页面和身份核验另用两个空闲端口
  --folder    放在这个目录，不放在 ./var/demo
  --loans     违约贷款以外的贷款笔数 (20)
  --suite     gm：SM2、SM3；intl：Ed25519、SHA-256
  --database  postgres：银行与受理平台用 PostgreSQL（需 Debian 软件包 postgresql），随演示启停，
              放在 ./var/demo-postgres，端口从 18100 起
  --ledger    chain：在四个节点的联盟链上运行，放在 ./var/demo-chain，用 18200 起的 19 个端口
END
    else
        cat <<'END'
  Starts a bank, three courts, their platform and a case system on loopback, and says where to sign
  in. The invented data stays in ./var for the next start; delete that folder to begin again.
  --once      ends after the main steps; otherwise it runs until Ctrl-C
  --port      nine ports from N (18080), and N+19 for signed calls; other pages take free ports
  --folder    in place of ./var/demo
  --loans     the number of loans besides those in default (20)
  --suite     gm: SM2 and SM3; intl: Ed25519 and SHA-256
  --database  postgres: bank and platform on a server of their own (Debian package postgresql),
              in ./var/demo-postgres, with ports from 18100
  --ledger    chain: on four validators, in ./var/demo-chain, with 19 ports from 18200
  中文：LANG=zh_CN.UTF-8 guzheng-demo
END
    fi
    echo "exit status: 0 done, 1 failed, 2 usage"
}

while [ $# -gt 0 ]; do
    case "$1" in
        --help | -h) usage && exit ;;
        --once) export ONCE=1 && shift && continue ;;
        --port) name=BASE_PORT ;;
        --folder) name=FOLDER ;;
        --loans) name=LOANS ;;
        --suite) name=SUITE ;;
        --database) name=DATABASE ;;
        --ledger) name=LEDGER ;;
        *) usage >&2 && exit 2 ;;
    esac
    [ $# -ge 2 ] || { usage >&2 && exit 2; }
    export "$name=$2"
    shift 2
done

bin=$(dirname "$(readlink -f "$0")")
program=$bin/guzheng
[ "$(command -v guzheng)" != "$program" ] || program=guzheng
GUZHENG=$program AGAIN=guzheng-demo exec "$bin/../share/guzheng/tools/run-demo.sh"
