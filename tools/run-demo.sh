#!/bin/bash
# The demonstration: a bank, three courts, the courts' platform and a case system on loopback, with
# their pages. `make run` calls it in a checkout, `guzheng-demo` where the program is installed; its
# state lies in ./var/demo of the folder where it is started.
# Loans in default come first, on the days on which it happened, with clocks set back: a chain takes
# nothing from before its newest entry, and their certificates show these days. Then the pages open.
# Four of these loans are sued here; the others are left to whoever opens the pages, one of them
# with a scan that robots find and a person has to confirm. In the end a certificate is verified,
# and altered copies of it are caught.
#   SUITE=intl      SHA-256 and Ed25519 in place of SM3 and SM2, under var/demo-intl
#   DATABASE=postgres  bank and platform on a PostgreSQL server of their own: var/demo-postgres
#   LEDGER=chain    on four validators of the consortium chain: var/demo-chain, 19 ports from 18200
#   DEVICE=1        in a checkout: the keys are in simulated SDF devices, under var/demo-device
#   BASE_PORT=N     nine ports from N on (18080; 18090 with SUITE=intl; 20 more on PostgreSQL)
#                   Customers' pages take N+29, which no other demonstration needs, or any free port
#                   The signed port is N+19, above those of the chain, or else any free port
#   LOANS=N         so many loans besides those in default (20)
#   FOLDER=F        in place of var/demo and var/demo-intl
#   BEHAVIOUR=F     settings of the sandbox, in place of sandbox/demonstration.json
#   CONTESTED=0     no defendant answers. Otherwise the court's page for defendants takes the tenth
#                   port, or any free one, and a simulated identity service takes a free port
#   DECIDED=0       without the two earlier suits, of which one is judged and one settled in court
#   BOOKS=0         without the loan that is imported with its balance and no history
#   COLLECT=N       the robot collects the facts of only N of the six loans that are left
#   ONCE=1          ends with the status of the main job; else it stays until Ctrl-C
#   LANG=zh_CN.UTF-8  Chinese in place of English; LC_ALL and LC_MESSAGES take precedence
#   GUZHENG=P       the program; AGAIN=COMMAND: what started this, for what is said to people
# A second start keeps everything and takes seconds. The terminal gets a line for each step. Their
# output goes to steps.txt in the folder, and all addresses and accounts go to guide.txt.
set -uo pipefail
home=$(cd "$(dirname "$0")/.." && pwd) # has tools, sandbox and data
export PYTHONDONTWRITEBYTECODE=1       # where it is installed, that belongs to somebody else
export GUZHENG_DISK_ENOUGH_MIB=512     # a bank would stop intake with gigabytes left
export GUZHENG_NO_LOAD_ALARMS=1        # the machine may be busy with other work
export GUZHENG_ALLOW_TEST_MODELS=1     # a real bank refuses the OCR models for tests

# Prints the first text if the locale is Chinese, and otherwise the second. The functions below that
# show a text take both languages in this order.
localized() {
    [[ ${LC_ALL:-${LC_MESSAGES:-${LANG:-}}} == zh* ]] || shift
    printf '%s\n' "${1:-}"
}

suite=${SUITE:-gm}
case "$suite" in
    gm) folder=var/demo default_port=18080 ;;
    intl) folder=var/demo-intl default_port=18090 ;;
    *) localized "SUITE 只能是 gm 或 intl" "SUITE must be gm or intl" >&2; exit 2 ;;
esac
database=${DATABASE:-sqlite}
case "$database" in
    sqlite) ;;
    postgres) folder+=-postgres default_port=$((default_port + 20)) ;;
    *) localized "DATABASE 只能是 sqlite 或 postgres" \
        "DATABASE must be sqlite or postgres" >&2; exit 2 ;;
esac
ledger=${LEDGER:-log}
ports=({0..8})
case "$ledger" in
    log) ;;
    chain) folder+=-chain default_port=$((18200 + 2 * (default_port - 18080))) ports+=({10..18}) ;;
    *) localized "LEDGER 只能是 log 或 chain" "LEDGER must be log or chain" >&2; exit 2 ;;
esac
[ "${DEVICE:-}" != 1 ] || folder+=-device
folder=${FOLDER:-$folder}
program=${GUZHENG:-$home/build/guzheng}
# Shorter to read; a name without a slash would be looked for on the PATH.
[[ ${program#"$PWD/"} != */* ]] || program=${program#"$PWD/"}
again=${AGAIN:-make run}
[ "$database" = sqlite ] || again="DATABASE=$database $again"
[ "$ledger" = log ] || again="LEDGER=$ledger $again"
[ "${DEVICE:-}" != 1 ] || again="DEVICE=1 $again"
children=()
declare -A name_of_child
validators=() # nodes and engines: the demonstration goes on when one of them is killed
server=() # PostgreSQL, which outlasts the children
clock=() # before a command: at another time than now
declare -A database_urls=()
declare -A drawing=() # folder of batch files: the process that draws it, while it does

step_title= step_began= step_offset= ticker=

exec 6>&2 7>&1 # the terminal, which stays reachable after the output has been sent to steps.txt
bold= plain= clear_line=
[ -t 7 ] && bold=$'\033[1m' plain=$'\033[0m' clear_line=$'\r\033[K'

stop_ticker() {
    [ -z "$ticker" ] || { kill "$ticker" && wait "$ticker"; } 2>/dev/null
    ticker=
    printf %s "$clear_line" >&7
}

say() { stop_ticker && localized "$@" >&7; }

# On a terminal, the running step shows this text and counts its seconds.
progress() {
    [ -t 7 ] || return 0
    stop_ticker
    local text unit
    text=$step_title$(localized "${1:+：$1} ……" "${2:+: $2} ...") unit=$(localized 秒 s)
    while printf '%s%s %d %s' "$clear_line" "$text" $((SECONDS - step_began)) "$unit"
    do sleep 1; done >&7 9>&- &
    ticker=$!
}

begin_step() { # title
    step_title=$(localized "$@") step_began=$SECONDS
    printf '\n== %s\n' "$step_title"
    step_offset=$(stat -c %s "$folder/steps.txt")
    progress
}

end_step() { # result, which is optional
    local seconds=$((SECONDS - step_began))
    say "$step_title${1:+：$1}（$seconds 秒）" "$step_title${2:+: $2} ($seconds s)"
    step_title=
}

# A step that fails shows the end of its output, which has the cause.
fail() {
    stop_ticker
    [ -z "$step_title" ] || {
        localized "$step_title：失败，完整输出见 $folder/steps.txt" \
            "$step_title: failed; the whole output is in $folder/steps.txt"
        tail -c +$((step_offset + 1)) "$folder/steps.txt" | tail -n 60
    } >&6
    localized "错误：$1" "Error: $2" >&6
    exit 1
}

# Children end first with SIGTERM and get ten seconds to sync and close.
stop_children() {
    children+=("${validators[@]}") validators=()
    [ ${#children[@]} -eq 0 ] && return
    kill -TERM "${children[@]}" 2>/dev/null
    for _ in $(seq 100); do
        kill -0 "${children[@]}" 2>/dev/null || break
        sleep 0.1
    done
    kill -KILL "${children[@]}" 2>/dev/null
    wait "${children[@]}" 2>/dev/null
    children=()
}

stop() {
    trap - EXIT INT TERM
    stop_ticker
    [ ${#drawing[@]} -eq 0 ] || kill "${drawing[@]}" 2>/dev/null
    stop_children
    [ ${#server[@]} -eq 0 ] || { kill "${server[@]}" && wait "${server[@]}"; } 2>/dev/null
}
trap stop EXIT
trap 'say; say "正在停止……" "Stopping..."; stop; exit 0' INT TERM

port_is_taken() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

choose_port() {
    local kept=
    [ -f "$folder/base-port" ] && kept=$(cat "$folder/base-port")
    base_port=${BASE_PORT:-${kept:-$default_port}}
    [[ "$base_port" =~ ^[0-9]+$ ]] && [ "$base_port" -ge 1024 ] && [ "$base_port" -le 65500 ] ||
        fail "BASE_PORT 须是 1024 到 65500 的整数" "BASE_PORT must be an integer from 1024 to 65500"
    if [ -n "$kept" ] && [ "$kept" != "$base_port" ]; then
        fail "$folder 建立时使用的端口为 $kept；请用 BASE_PORT=$kept，或先删去该目录" \
            "$folder was created with port $kept; use BASE_PORT=$kept, or delete the folder"
    fi
    for n in "${ports[@]}"; do
        port_is_taken $((base_port + n)) || continue
        local port=$((base_port + n)) other="BASE_PORT=$((base_port + 100)) FOLDER=var/demo-2"
        fail "端口 $port 已被占用（另一份演示在运行?）。 请更换端口范围和目录：$other $again" \
            "port $port is taken, perhaps by another demonstration. Try: $other $again"
    done
}

# Only one of us in a folder: two would share keys and files.
lock() {
    mkdir -p "$folder" 2>/dev/null && [ -w "$folder" ] || fail "无法写入 $folder：请在可写的目录中启动" \
        "cannot write to $folder: start in a folder that you may write to"
    exec 9>"$folder/.lock"
    flock -n 9 ||
        fail "该目录中的演示已在运行（$folder)" "a demonstration is already running in $folder"
    XDG_CACHE_HOME=$(realpath "$folder")/cache # of the fonts
    export XDG_CACHE_HOME
}

# A folder of batch files, whole or not at all: begun here, to be had from `drawn`.
draw() { # name of the folder, program, its arguments
    [ -d "$folder/$1" ] && return
    local name=$1 new=$folder/$1.new
    shift
    rm -rf "$new"
    "$@" --now "$(date +%s)" --signer "$folder/signer" --mappings "$folder/bank/mappings" \
        "$new" 6>&- 7>&- 9>&- &
    drawing[$name]=$!
}

drawn() { # name of the folder: waits until it is there
    [ -d "$folder/$1" ] && return
    wait "${drawing[$1]}" && mv "$folder/$1.new" "$folder/$1" ||
        fail "无法生成演示批量文件" "cannot generate the batch files"
    unset "drawing[$1]"
}

# Monotonic clocks stay as they are. Without FORCE_MONOTONIC_FIX=0 whoever waits for them wakes at
# once, again and again.
set_clock() { # what `date -d` understands
    local library=(/usr/lib/*/faketime/libfaketimeMT.so.1)
    [ -f "${library[0]}" ] || fail "缺少 libfaketime：请先安装 Debian 软件包 libfaketime" \
        "libfaketime is missing: install the Debian package libfaketime"
    clock=(env "LD_PRELOAD=${LD_PRELOAD:-} ${library[0]}" FAKETIME_DONT_FAKE_MONOTONIC=1
        FAKETIME_FORCE_MONOTONIC_FIX=0 "FAKETIME=-$(($(date +%s) - $(date -d "$1" +%s)))")
}

# The bank's electronic seal is one more of the other makers' systems (start_case_system).
prepare_seal() {
    "${clock[@]}" "$home/sandbox/seal.py" --state "$folder/case-system" >/dev/null ||
        fail "无法建立演示印章" "cannot create the specimen seal"
    (umask 077 && echo qz-token-2026 >"$folder/bank/seal.token") # sandbox/README.md
    cat >>"$folder/bank/config.yaml" <<-END
	seal_url: http://127.0.0.1:$((base_port + 6))/qz/seal  # 电子签章服务
	seal_roots: ../case-system/seal/root.pem
	seal_token_file: seal.token
	END
}

# A folder stays with the ledger that it began with.
check_ledger() {
    local kept=$ledger
    [ ! -f "$folder/policy" ] || kept=log
    [ ! -d "$folder/chain" ] || kept=chain
    [ "$kept" = "$ledger" ] || fail "$folder 建立时用的账本是 $kept；请用 LEDGER=$kept，或换一个目录" \
        "$folder was created with LEDGER=$kept; use that, or another folder"
    [ "$ledger" = chain ] || return
    "$program" engine version ||
        fail "缺少共识引擎，见上" "the consensus engine is missing; see above"
    mkdir -p "$folder/chain"
}

prepare_chain() {
    [ "$ledger" = chain ] && [ ! -f "$folder/chain/ready" ] || return
    set_clock "7 months ago"
    "${clock[@]}" "$home/tools/drill/local_chain.py" "$program" "$folder" "$base_port" ||
        fail "无法建立联盟链" "cannot create the consortium chain"
    touch "$folder/chain/ready"
    localized "  联盟链 (chain) 四家机构各有一个节点和一个共识引擎：$folder/chain" \
        "  Each of the chain's four members has a node and an engine: $folder/chain"
}

prepare() {
    if [ ! -f "$folder/policy" ]; then
        "$home/tools/demo/electronic_signature.py" "$folder/signer" ||
            fail "无法建立演示签章" "cannot set up the signing of contracts"
        local devices=() simulator=${program%/*}/tests/libsdf_simulator.so
        if [ "${DEVICE:-}" = 1 ]; then
            [ -f "$simulator" ] || fail "DEVICE=1 须在源码目录中用 make run 启动" \
                "DEVICE=1 needs make run in a checkout"
            "$home/tools/demo/sdf_device.py" "$simulator" "$folder/devices" ||
                fail "无法建立模拟密码设备" "cannot set up the simulated devices"
            devices=(--devices "$(realpath "$folder/devices")")
        fi
        touch "$folder/past" # to be played back; gone when that is done
        set_clock "7 months ago" # before the first loan that make_overdue.py tells of
        "${clock[@]}" "$program" init-demo --suite "$suite" --folder "$folder" "${devices[@]}" \
            --base-port "$base_port" || fail "无法建立演示联盟" "cannot create the consortium"
        cp "$folder/signer/root.pem" "$folder/bank/roots/" ||
            fail "无法建立演示签章" "cannot set up the signing of contracts"
        prepare_seal
        echo "$base_port" >"$folder/base-port"
    fi
}

# A folder stays with the engine that it began with: the other one would start without its records.
start_database() {
    local kept=$database name url
    [ ! -f "$folder/policy" ] || kept=sqlite
    [ ! -d "$folder/postgres" ] || kept=postgres
    [ "$kept" = "$database" ] ||
        fail "$folder 建立时用的数据库是 $kept；请用 DATABASE=$kept，或换一个目录" \
            "$folder was created with DATABASE=$kept; use that, or another folder"
    [ "$database" = postgres ] || return
    exec 8< <(exec setsid setpriv --pdeathsig TERM "$home/tools/demo/postgres.py" start \
        "$folder/postgres" bank court 6>&- 7>&- 9>&-)
    server=($!)
    while read -r name url <&8 && [ "$name" != ready ]; do database_urls[$name]=$url; done
    exec 8<&-
    [ "$name" = ready ] || fail "无法启动 PostgreSQL，见上" "cannot start PostgreSQL; see above"
    localized "数据库：PostgreSQL，在 $folder/postgres，随演示启动和停止" \
        "PostgreSQL is in $folder/postgres, and starts and stops with the demonstration."
}

add_database() { # configuration, name of the database
    [ "$database" = sqlite ] || grep -q '^database_url:' "$1" ||
        echo "database_url: ${database_urls[$2]}  # PostgreSQL" >>"$1"
}

start() { # name command…
    local name=$1
    shift
    mkdir -p "$folder/log"
    "${clock[@]}" "$@" >>"$folder/log/$name.log" 2>&1 6>&- 7>&- 9>&- &
    children+=($!)
    name_of_child[$!]=$name
    localized "  $name  进程 $!  日志 $folder/log/$name.log" \
        "  $name  process $!  log $folder/log/$name.log"
}

wait_for() { # what, command…: until it succeeds, at most 30 s, and all children live
    local what
    what=$(localized "$1" "$2")
    shift 2
    for _ in $(seq 300); do
        "$@" >/dev/null 2>&1 && return
        for child in "${children[@]}"; do
            kill -0 "$child" 2>/dev/null && continue
            local name=${name_of_child[$child]} status=0
            wait "$child" || status=$?
            tail -n 20 "$folder/log/$name.log" >&2
            fail "进程 $name 启动失败（退出状态 $status），见上" \
                "the process $name failed to start (exit status $status); see above"
        done
        sleep 0.1
    done
    tail -n 5 "$folder"/log/*.log >&2
    fail "等待超时：$what" "timed out waiting for $what"
}

# Filings that wait for a person do not hold up a start: he decides them on the pages. Nor do
# the alarms that begin with their level, such as of a disk that fills up.
bank_is_ready() {
    local said
    said=$("$program" status --socket "$socket")
    [ $? -le 1 ] && ! grep '^! [^[]' <<<"$said" | grep -qv 'guzheng case status'
}

start_witnesses() {
    for court in $courts; do
        start "$court" "$program" witness --config "$folder/$court/config.yaml"
    done
}

# The engines keep the true time on the past days: certificates show the times of the nodes.
start_validators() {
    local member n before=${#children[@]}
    for member in bank-node $courts; do
        start "$member" "$program" node --config "$folder/chain/$member/node.yaml"
    done
    for n in 10 1 2 3; do wait_for "节点就绪" "the nodes" port_is_taken $((base_port + n)); done
    local clock=()
    for member in bank-node $courts; do
        start "$member-engine" "$program" engine start --home "$folder/chain/$member/engine" \
            --proxy_app "unix://$folder/chain/$member/engine.sock"
    done
    for n in {11..18}; do
        wait_for "共识引擎就绪" "the engines" port_is_taken $((base_port + n))
    done
    validators=("${children[@]:before}") children=("${children[@]:0:before}")
}

start_all() {
    if [ "$ledger" = chain ]; then start_validators; else start_witnesses; fi
    start bank "$program" bank --config "$folder/bank/config.yaml"
    wait_for "银行就绪" "the bank" bank_is_ready
}

# How many the bank has, in a line. An alarm makes `status` fail, but leaves that line true.
records() { grep -m1 '^记录' <<<"$("$program" status --socket "$socket")"; }

all_is_cosigned() { records | grep -q '待共签 0，待入账 0'; }

# Once: a loan whose keys were destroyed since would be refused.
take() { # a folder of batch files
    [ -f "$1.taken" ] && return
    "$program" submit --socket "$socket" --wait "$1" ||
        fail "批量文件未全部载入" "some batch files were not loaded"
    touch "$1.taken"
}

# A day on which decide_suits.py acts. Passwords expire after 90 days, so each day sets its own.
play_court_day() { # the day, its name in the plan
    local decided=$folder/decided signed=("$folder"/decided/*/)
    prepare_suits
    echo '{"settings": {"court_step_s": 0}}' >"$decided/behaviour.json"
    start case-system "$home/sandbox/run.py" --port $((base_port + 6)) --layout 2 \
        --data "${signed[0]}" --state "$folder/case-system" --clock "$1T10:00" \
        --behaviour "$decided/behaviour.json"
    start_platform
    set_customer_pages
    start_all
    rm -f "$folder/accounts"
    make_suit_accounts
    wait_for "法院办案系统就绪" "the courts' case system" port_is_taken $((base_port + 6))
    wait_for "网页" "the web pages" port_is_taken $((base_port + 7))
    decide "$2"
    rm "$folder/accounts"
    touch "$decided/$1.taken"
}

decide() { # a step of decide_suits.py
    "${clock[@]}" "$home/tools/demo/decide_suits.py" "$program" "$folder" "$1" ||
        fail "无法建立已判决和已调解的案件" "cannot create the judged suit and the settled suit"
}

confirm_judgment() {
    [ -f "$folder/decided/cases" ] && [ ! -f "$folder/decided/in-force" ] || return 0
    decide in-force
    touch "$folder/decided/in-force"
}

# The loans in default, on their days, before anything of today is recorded. make_overdue.py says
# at which time of the day the bank recorded what had happened.
play_back() {
    [ -f "$folder/past" ] || return
    begin_step "拨回时钟，逐日存证违约贷款的各个事件" \
        "Recording the loans in default, on clocks set back"
    drawn overdue
    local days day played=0 batches step config=$folder/bank/config.yaml
    # A played day lasts seconds. A tally that began at its end would be cosigned weeks later.
    grep -q '^files_in_by:' "$config" || echo "files_in_by: '23:59'" >>"$config"
    mapfile -t days < <(basename -a "$folder"/{overdue,decided}/*/ | grep '^[0-9]' | sort -u)
    for day in "${days[@]}"; do
        played=$((played + 1))
        progress "第 $played/${#days[@]} 天" "$played/${#days[@]}"
        batches=$folder/overdue/$day
        [ -d "$batches" ] || batches=$folder/decided/$day
        [ -f "$batches.taken" ] && continue
        set_clock "$day 10:00 +0800"
        rm -f "$folder/bank/backup-state.json" # so that no backup is missed for the skipped days
        if step=$(grep -soP "(filed|decided)(?=\": \"$day)" "$folder/decided/plan.json"); then
            play_court_day "$day" "$step"
        else
            start_all
            [ ! -d "$folder/decided/$day" ] || take "$folder/decided/$day"
        fi
        [ ! -d "$folder/overdue/$day" ] || take "$batches"
        wait_for "记录固证" "the records to be cosigned" all_is_cosigned
        stop_children
    done
    sed -i '/^files_in_by:/d' "$config"
    rm "$folder/past"
    rm -f "$folder/bank/compared.json" # the played days had no nights, and so no comparisons
    rm -f "$folder"/bank/{drills,backup-state}.json # nor drills and backups
    clock=()
    end_step "$played 天" "$played days"
}

add_pages() { # configuration, which port after the first
    grep -q '^pages_port:' "$1" || echo "pages_port: $((base_port + $2))  # 网页" >>"$1"
}

# The bank reads at its start who sues in which court, and where suits are filed.
prepare_suits() {
    local bank=$folder/bank/config.yaml high=$folder/court-high
    drawn overdue
    grep -q '^suits:' "$bank" ||
        echo "suits: ../overdue/suit-facts.json  # 诉讼设置" >>"$bank"
    if ! grep -q '^declaration:' "$bank"; then
        cp "$home/data/operation/declaration.yaml" "$folder/bank/"
        echo "declaration: declaration.yaml  # /about 公示的声明书" >>"$bank"
    fi
    add_pages "$bank" 7
    [ ! -f "$high/platform.yaml" ] || add_pages "$high/platform.yaml" 8
    if [ -f "$high/platform.yaml" ] && ! grep -q '^court_url:' "$bank"; then
        cat >>"$bank" <<-END
	court_url: http://127.0.0.1:$((base_port + 5))  # 法院受理平台
	court_base: https://court.example
	court_key: http.pem
	court_http_keys: ['$(cat "$high/http.vkey")']
	court_receipt_keys: ['$(cat "$high/receipt.vkey")']
	court_read_every: 1s
	END
    fi
}

is_contested() { [ "${CONTESTED:-1}" != 0 ] && [ -f "$folder/court-high/platform.yaml" ]; }

free_port() {
    /usr/bin/python3 -c 'import socket
print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])'
}

make_http_key() { # path without .pem and .vkey, name
    [ ! -s "$1.vkey" ] || return 0
    rm -f "$1.pem"
    "$program" keygen --suite intl --purpose http --name "$2" --out "$1.pem" \
        >"$1.vkey" 2>/dev/null || fail "无法生成 $2 的密钥" "cannot generate the key of $2"
}

# Defendants enter the court's page through this service. The ports may differ at each start, so the
# settings that name them are written anew.
start_identity_service() {
    is_contested || return
    local high=$folder/court-high key=$folder/identity
    party_port=$((base_port + 9)) identity_port=$(free_port)
    ! port_is_taken "$party_port" || party_port=$(free_port)
    party_url=http://127.0.0.1:$party_port/party
    make_http_key "$key" identity.sd
    local names
    names=$(printf '{organisation: %s, name: %s}, ' ccb.sd 鲁商示范银行 court.sd 演示省高级人民法院 \
        court.jn 云汀市中级人民法院 court.lx 云汀市青棠区人民法院)
    sed -i -E '/^(party_port|party_url|identity_url|identity_keys|member_names):/d' \
        "$high/platform.yaml"
    cat >>"$high/platform.yaml" <<-END
	party_port: $party_port  # 当事人页面
	party_url: $party_url
	member_names: [${names%, }]  # 均为虚构
	identity_url: http://127.0.0.1:$identity_port/
	identity_keys: [{key: '$(cat "$key.vkey")'}]
	END
    start identity "$home/sandbox/identity.py" --port "$identity_port" --key "$key.pem" \
        --vkey "$key.vkey" --court "http://127.0.0.1:$((base_port + 5))" \
        --court-base https://court.example --party-url "$party_url" --firms "$folder/firms.json"
    wait_for "身份核验服务就绪" "the identity service" port_is_taken "$identity_port"
}

# Customers have a listener of their own. Its port may differ at each start.
set_customer_pages() {
    local config=$folder/bank/config.yaml port=$((base_port + 29))
    ! port_is_taken "$port" || port=$(free_port)
    customer_url=http://127.0.0.1:$port
    sed -i -E '/^customer_(port|url):/d' "$config"
    cat >>"$config" <<-END
	customer_port: $port  # 客户网页
	customer_url: $customer_url
	END
}

# Customers enter the phone pages through this stand-in for the bank's app. It gets their tickets at
# the signed port, which has no gateway here.
start_app() {
    local config=$folder/bank/config.yaml key=$folder/app
    calls_port=$((base_port + 19)) app_port=$(free_port)
    ! port_is_taken "$calls_port" || calls_port=$(free_port)
    make_http_key "$key" app.bank
    sed -i -E '/^calls_(port|url|gateway_header):/d' "$config"
    cat >>"$config" <<-END
	calls_port: $calls_port  # 签名接口
	calls_url: http://127.0.0.1:$calls_port
	calls_gateway_header: ""
	END
    start app "$home/sandbox/bank_app.py" --port "$app_port" --key "$key.pem" --vkey "$key.vkey" \
        --calls-url "http://127.0.0.1:$calls_port" \
        --phone-url "$customer_url/phone"
}

# A visitor may have given the source "core" to a caller of his own, which then keeps it.
admit_callers() {
    local admit=("$home/tools/demo/admit_caller.py" "$folder" $((base_port + 7)) wanqing ren)
    "${admit[@]}" app || fail "无法登记手机银行" "cannot register the bank's app"
    make_http_key "$folder/core" core.demo
    has_core_caller=1
    "${admit[@]}" core && return
    has_core_caller=
    say "演示接入方 core.demo 未登记，见 $folder/steps.txt" \
        "The caller core.demo was not registered; see $folder/steps.txt"
}

# The courts' platform, where the consortium has one.
start_platform() {
    local high=$folder/court-high
    [ -f "$high/platform.yaml" ] || return
    if ! grep -q '^case_system_url:' "$high/platform.yaml"; then
        (umask 077 && echo ajgl-exchange-2026 >"$high/case.key") # sandbox/README.md
        cp "$home/data/court/case-system-2020.json" "$high/case-system.json"
        cat >>"$high/platform.yaml" <<-END
	case_system_url: http://127.0.0.1:$((base_port + 6))  # 法院办案系统
	case_system: case-system.json
	case_system_key: case.key
	END
    fi
    start court "$program" court --config "$high/platform.yaml"
    wait_for "法院受理平台就绪" "the courts' platform" port_is_taken $((base_port + 5))
}

# Another maker's: the courts' case system behind the platform, which gives the case numbers, and
# the bank's old systems, in which a robot works.
start_case_system() {
    [ -f "$folder/court-high/platform.yaml" ] || return
    drawn batch
    mkdir -p "$folder/foreign" # the loans of all days
    cp -rsn "$(realpath "$folder/batch")"/. "$(realpath "$folder")"/overdue/*/. "$folder/foreign/"
    # Scans that the bank was never given; folders of before have none.
    [ ! -d "$folder/archive" ] || cp -rsn "$(realpath "$folder/archive")"/. "$folder/foreign/"
    start case-system "$home/sandbox/run.py" --port $((base_port + 6)) --layout 2 \
        --data "$folder/foreign" --state "$folder/case-system" \
        --planted "$home/tools/demo/planted.json" \
        --behaviour "${BEHAVIOUR:-$home/sandbox/demonstration.json}" # serves, then waits
    wait_for "法院办案系统就绪" "the courts' case system" port_is_taken $((base_port + 6))
}

# Of a folder that was begun without the loans in default: today, and shown as late.
take_overdue() {
    drawn overdue
    for day in "$folder"/overdue/*/; do take "${day%/}"; done
}

import_balance() {
    [ "${BOOKS:-1}" != 0 ] && [ ! -f "$folder/balance.taken" ] || return 0
    "$home/tools/demo/import_balance.py" "$program" "$folder" $((base_port + 7)) ||
        fail "无法导入只有余额的贷款" "cannot import the loan that has only a balance"
    touch "$folder/balance.taken"
}

load() {
    begin_step "载入其余贷款的批量文件" "Loading the batch files of the other loans"
    drawn batch
    take "$folder/batch"
    import_balance
    end_step
}

certify() {
    begin_step "出具存证证书" "Issuing certificates"
    local now
    now=$(records)
    if [ ! -d "$folder/certificates" ] || [ "$now" != "$(cat "$folder/certified")" ]; then
        "$program" certificate --socket "$socket" --all --every -o "$folder/certificates" ||
            fail "无法出具证书" "cannot issue the certificates"
        chmod -R a+rX "$folder/certificates" # of invented people: a browser may be another user's
        echo "$now" >"$folder/certified"
    fi
    end_step "证书和原件在 $folder/certificates" "saved in $folder/certificates"
}

password_of() { sed -n "s/^$1 //p" "$folder/accounts" 2>/dev/null; }

# An account with a password that is made at random; a start that was broken off may have left it.
add_account() { # name, role, person, branch, command…
    local name=$1 role=$2 person=$3 branch=$4 password
    shift 4
    [ -z "$(password_of "$name")" ] || return
    password=$(openssl rand -hex 8)
    "${clock[@]}" "$program" "$@" add --name "$name" --role "$role" --person "$person" \
        --branch "$branch" --by demo <<<"$password" >/dev/null 2>&1 ||
        "${clock[@]}" "$program" "$@" password --name "$name" --by demo \
            <<<"$password" >/dev/null ||
        fail "无法建立演示账号 $name" "cannot create the account $name"
    (umask 077 && echo "$name $password" >>"$folder/accounts")
}

# Who drafts, approves, accepts and judges. file_suits.py adds the clerks of other courts.
make_suit_accounts() {
    local bank=(account --config "$folder/bank/config.yaml")
    local court=(court account --config "$folder/court-high/platform.yaml")
    add_account yu officer 于雅静 云汀分行 "${bank[@]}"
    add_account feng reviewer 冯志强 云汀分行 "${bank[@]}"
    [ -f "${court[-1]}" ] || return 0
    add_account clerk-9922 clerk 立案窗口 鲁9922 "${court[@]}"
    add_account court-judge judge 沈明理 鲁9922 "${court[@]}"
}

# Who belongs to a sub-branch sees what it has lent.
make_accounts() {
    local bank=(account --config "$folder/bank/config.yaml")
    local court=(court account --config "$folder/court-high/platform.yaml")
    make_suit_accounts
    add_account cao officer 曹文博 澜屿支行 "${bank[@]}"
    add_account ren operator 任建军 云汀分行 "${bank[@]}"
    add_account liang chief 梁振宇 云汀分行 "${bank[@]}"
    add_account ruolan protection 徐若兰 云汀分行 "${bank[@]}"
    add_account huimin treasurer 杜慧敏 云汀分行 "${bank[@]}"
    add_account wanqing security 苏婉清 云汀分行 "${bank[@]}"
    add_account zhengping auditor 严正平 云汀分行 "${bank[@]}"
    [ -f "${court[-1]}" ] || return 0
    add_account court-supervisor supervisor 顾维钊 鲁 "${court[@]}"
    add_account clerk-high clerk 立案窗口 鲁 "${court[@]}"
    add_account supervisor-99 supervisor 韩明远 鲁99 "${court[@]}"
    add_account clerk-99 clerk 立案窗口 鲁99 "${court[@]}"
    add_account judge-99 judge 陆清和 鲁99 "${court[@]}"
    add_account supervisor-9922 supervisor 苏蕴 鲁9922 "${court[@]}"
    add_account court-operator operator 何静 法院受理 "${court[@]}"
    add_account court-security security 邵卫东 法院受理 "${court[@]}"
    add_account court-auditor auditor 纪文清 法院受理 "${court[@]}"
}

as() { # name, arguments of guzheng case
    local name=$1
    shift
    sed -n "s/^$name //p" "$folder/accounts" |
        "$program" case "$@" --user "$name" --socket "$socket"
}

# The contracts of the first four loans in default.
to_sue() {
    /usr/bin/python3 -c 'import json, sys
for matter in json.load(open(sys.argv[1], encoding="utf-8"))["matters"][:4]:
    print(matter["contract_no"])' "$folder/overdue/suit-facts.json"
}

sue() {
    begin_step "起草并复核四件诉讼" "Drafting and approving four suits"
    local reference contracts
    if [ ! -d "$folder/cases" ]; then
        mkdir -p "$folder/cases.new"
        mapfile -t contracts < <(to_sue)
        as yu draft "${contracts[@]}" >"$folder/drafts" || cat "$folder/drafts"
        for reference in $(awk '$2 == "已起草" { print $3 }' "$folder/drafts"); do
            as feng approve "$reference" --confirm >/dev/null || continue # what stops it is told
            as yu show "$reference" --files "$folder/cases.new/$reference" ||
                fail "无法写出文书" "cannot write the documents"
        done
        mv "$folder/cases.new" "$folder/cases"
    fi
    [ "$(find "$folder/cases" -name complaint.pdf | wc -l)" -ge 4 ] ||
        fail "起草的诉讼不足四件" "fewer than four suits were drafted"
    end_step "文书在 $folder/cases" "documents in $folder/cases"
}

file_suits() {
    begin_step "盖章并提交法院" "Sealing and filing them"
    if [ ! -f "$folder/court-high/platform.yaml" ]; then
        end_step "跳过；$folder 建立较早，删除该目录后重新启动即可演示" \
            "skipped; an earlier version created $folder, so delete it and start again"
        return
    fi
    "$home/tools/demo/file_suits.py" "$program" "$folder" ||
        fail "诉讼未全部立案" "the court did not register all suits"
    "$home/tools/demo/add_borrowers.py" "$program" "$folder" >"$folder/borrowers" ||
        fail "无法建立借款人的账号" "cannot create the borrowers' accounts"
    end_step "证据核验通过，均已取得案号" "evidence verified, case numbers received"
}

contest() {
    is_contested || return
    local court judge
    begin_step "一名借款人答辩并提交收条" "A borrower files a defence with a receipt"
    "$home/tools/demo/contest_case.py" "$program" "$folder" "$party_port" "$identity_port" ||
        fail "无法建立有争议的案件" "cannot create the contested case"
    if [ -f "$folder/contested" ]; then
        read -r _ _ _ court judge <"$folder/contested"
        add_account judge judge "$judge" "$court" \
            court account --config "$folder/court-high/platform.yaml"
    fi
    end_step
}

# The contracts that are left to whoever opens the pages.
to_collect() {
    /usr/bin/python3 -c 'import json, sys
for matter in json.load(open(sys.argv[1], encoding="utf-8"))["matters"][4:10]:
    print(matter["contract_no"])' "$folder/overdue/suit-facts.json"
}

start_robot() {
    begin_step "启动 RPA 机器人" "Starting the robot"
    if [ ! -x /usr/bin/chromedriver ] || [ ! -f "$folder/court-high/platform.yaml" ]; then
        end_step "跳过；缺少软件包 chromium-driver，或该目录建立较早" \
            "skipped; chromium-driver is missing, or an earlier version created the folder"
        return
    fi
    "$home/tools/demo/robot_accounts.sh" "$program" "$folder" $((base_port + 6)) ||
        fail "无法登记机器人的账号" "cannot register the robot's accounts"
    start robot "$program" robot --config "$folder/robot.yaml"
    local contracts
    mapfile -t contracts < <(to_collect)
    password_of yu | "$program" robot collect "${contracts[@]:0:${COLLECT:-6}}" --user yu \
        --socket "$socket"
    end_step "它在后台采集其余贷款的立案信息" "it collects the other loans' details meanwhile"
    local lacks
    lacks=$("$program" status --socket "$socket" | grep '^识别 ')
    [ -z "$lacks" ] || say "$lacks" "Scans cannot be read. \`guzheng status\` says what OCR lacks."
}

# The contract that was signed last: its number, which names its file, begins with the day.
pick() {
    original=$(find "$folder/certificates/files" -name '1-LS*.pdf' -printf '%f %p\n' |
        sort | tail -1)
    original=${original#* }
    [ -n "$original" ] || fail "没有带合同文件的证书" "no certificate has a contract file"
    identity=$(basename "$(dirname "$original")")
    certificate=$folder/certificates/$identity.gzcert
    contract=$(basename "$original" .pdf)
    contract=${contract#1-}
}

verify() { # expected status, then the arguments of verify
    local expected=$1
    shift
    printf '\n$ %s\n' "$program verify --policy $folder/policy $*"
    "$program" verify --policy "$folder/policy" "$@"
    [ $? -eq "$expected" ] ||
        fail "核验的退出码应为 $expected" "verify should have exited with status $expected"
}

verify_and_alter() {
    begin_step "离线核验一份证书" "Verifying a certificate offline"
    pick
    local altered=$folder/altered
    mkdir -p "$altered"
    "$home/tools/demo/alter.py" "$certificate" "$altered/amount.gzcert" &&
        "$home/tools/demo/flip-byte.py" "$original" "$altered/contract.pdf" ||
            fail "无法改动副本" "cannot alter the copies"
    verify 0 "$certificate" "$original"
    verify 1 "$altered/amount.gzcert" "$original"
    verify 1 "$certificate" "$altered/contract.pdf"
    end_step
    say "  证书与合同均未改动：有效" "  Certificate and contract unchanged: valid"
    say "  证书的金额后多一个零：无效" "  A zero added to the certificate's amount: invalid"
    say "  合同改动一个字节：无效" "  One byte of the contract changed: invalid"
}

page_opens() { # port
    local status
    exec 3<>"/dev/tcp/127.0.0.1/$1" || return
    printf 'GET / HTTP/1.1\r\nHost: 127.0.0.1:%s\r\nConnection: close\r\n\r\n' "$1" >&3
    IFS= read -r -t 5 status <&3
    exec 3>&-
    [[ "$status" == *" 200 "* ]]
}

show_decided() {
    local outcome number person password
    local -A english=([已判决、部分履行]="Judged and partly paid"
        [已调解、分期履行]="Settled in instalments")
    [ -f "$folder/decided/cases" ] || return 0
    while read -r outcome number person; do
        password=$(password_of "$person")
        [ -n "$password" ] || continue
        localized "  $outcome $number：法官 court-judge，借款人 $person $password" \
            "  ${english[$outcome]} $number: judge court-judge, borrower $person $password"
    done <"$folder/decided/cases"
}

# Where people begin, with an account for each role.
show_pages() {
    local desk=http://127.0.0.1:$((base_port + 7)) bench=http://127.0.0.1:$((base_port + 8))
    localized "网页（人物均为虚构）：" "Pages (all people are invented):"
    row() { printf '  %-14s  %-29s  %-18s  %s\n' "$(localized "$1" "$2")" "${@:3}"; }
    localized "  角色            地址                           账号                密码" \
        "  Role            Address                        Account             Password"
    row "银行 · 经办   " "Bank officer" "$desk/" yu "$(password_of yu)"
    row "银行 · 复核   " "Bank reviewer" "$desk/" feng "$(password_of feng)"
    row "银行 · 运维   " "Bank operator" "$desk/alarms" ren "$(password_of ren)"
    [ ! -f "$folder/court-high/platform.yaml" ] ||
        row "法院 · 立案   " "Court clerk" "$bench/" clerk-9922 "$(password_of clerk-9922)"
    [ ! -f "$folder/court-high/platform.yaml" ] ||
        row "模拟办案系统  " "Case system" "http://127.0.0.1:$((base_port + 6))/ajgl/" - -
    local borrower= other # the first is sued, and the second is not
    { read -r borrower && read -r other; } <"$folder/borrowers"
    if [ -n "$borrower" ]; then
        row "借款人 · 被诉 " "Sued borrower" \
            "$customer_url/phone" "$borrower" "$(password_of "$borrower")"
        row "借款人 · 未诉 " "Other borrower" \
            "$customer_url/phone" "$other" "$(password_of "$other")"
        row "模拟手机银行  " "Bank's app" "http://127.0.0.1:$app_port/" "$borrower" -
    fi
    row "任何人 · 核验 " "Verifier" "$customer_url/verify" - -
    localized "  其他角色的密码见 $folder/accounts：" \
        "  The passwords of the other roles are in $folder/accounts:"
    localized "    银行：负责人 liang，消保岗 ruolan，财务岗 huimin，安全管理员 wanqing，审计管理员 zhengping" \
        "    Bank: liang (head), ruolan (consumer protection), huimin (finance),
          wanqing (security), zhengping (auditor)"
    [ ! -f "$folder/court-high/platform.yaml" ] || {
        localized "    法院：court-judge、court-operator、court-security、court-auditor" \
            "    Court: court-judge, court-operator, court-security, court-auditor"
        localized "    二审（中级法院）：clerk-99、judge-99" \
            "    Appeals (intermediate court): clerk-99, judge-99"
        localized "    立案：clerk-high（高级）、clerk-99（中级）；在案件页更正“受诉法院”即可向其起诉" \
            "    Filing: clerk-high, clerk-99; to sue there, correct the court on the case page"
        localized "    审判管理：court-supervisor（高级）、supervisor-99（中级）、supervisor-9922（基层）" \
            "    Supervision: court-supervisor (high court), supervisor-99, supervisor-9922"
    }
    show_decided
    is_contested && [ -f "$folder/contested" ] || return 0
    local number guarantor court
    read -r number borrower guarantor court _ <"$folder/contested"
    localized "  有争议的案件 $number：" "  The contested case $number:"
    row "法院 · 法官   " "Judge" "$bench/" judge "$(password_of judge)"
    row "法院 · 转交   " "Court clerk" \
        "$bench/" "clerk-${court#鲁}" "$(password_of "clerk-${court#鲁}")"
    row "银行 · 负责人 " "Bank head" "$desk/" liang "$(password_of liang)"
    row "本案借款人    " "Borrower" "$customer_url/phone" "$borrower" "$(password_of "$borrower")"
    row "本案保证人    " "Guarantor" \
        "$customer_url/phone" "$guarantor" "$(password_of "$guarantor")"
    row "被告 · 答辩   " "Defence" "$party_url" \
        "$(localized "上面的身份证号码  " "an ID number above")" \
        "$(localized 验证码见页面 "the code that the page shows")"
}

suggest() { echo "  $3  # $(localized "$1" "$2")"; } # what it does, command

# What needs nothing that runs.
next_offline() {
    local digest=sm3 verify="$program verify --policy $folder/policy"
    [ "$suite" = intl ] && digest=sha256
    echo
    localized "可尝试的命令：" "Commands to try:"
    suggest "整个文件夹，逐份核验并互相比对" "verifies and compares all certificates" \
        "$verify $folder/certificates"
    cat <<EOF
  $verify --lang en $certificate $original
  $verify --json $certificate $original
  openssl dgst -$digest $original
EOF
}

# What asks the bank or a court.
next_online() {
    local bank="--socket $socket"
    echo "  $program status $bank"
    suggest "该笔贷款的全部记录" "all records of the loan" "$program find $bank --contract $contract"
    suggest "该记录的历史" "the record's history" "$program history $bank --id $identity"
    suggest "按原件查找" "finds the record of an original" "$program find $bank --file $original"
    echo "  $program certificate $bank --all --pdf --package -o $folder/one.gzcert $identity"
    suggest "银行签名的回执" "the bank's signed receipt" \
        "$program receipt $bank -o $folder/one.gzreceipt $identity"
    echo "  $program verify --policy $folder/policy --genesis $folder/genesis.json \\"
    echo "      $folder/one.gzreceipt $certificate"
    suggest "诉讼；账号与密码见 $folder/accounts" "suits; the password is in $folder/accounts" \
        "$program case list --user yu $bank"
    suggest "法院收件、立案、缴费的情况" "the court's receipts, case numbers and fees" \
        "$program case status --user yu $bank"
    suggest "机器人的任务" "the robot's tasks" "$program robot tasks --user yu $bank"
    suggest "库、日志与各法院副本逐条比对" "compares the database, the log and the courts' copies" \
        "$program reconcile $bank"
    suggest "再次提交：自动识别，不会重复登记" "submits again, and records nothing twice" \
        "$program submit $bank $folder/batch"
    suggest "法院共签的检查点" "the checkpoint that the courts cosigned" \
        "curl -s http://127.0.0.1:$base_port/checkpoint"
    suggest "推送接口：类别与字段；说明见 /docs" "kinds and fields of the push API; see /docs" \
        "curl -s http://127.0.0.1:$((base_port + 4))/v1/kinds"
    if [ "$ledger" = chain ]; then
        suggest "联盟链；其网页在 /chain" "the chain, whose page is /chain" \
            "$program chain status http://127.0.0.1:$((base_port + 1))"
        suggest "停止银行的节点：其余三家照常固证" "stops the bank's node; the other three go on" \
            "kill ${validators[0]}"
    fi
    [ "$database" = sqlite ] || echo "  psql '${database_urls[bank]}' -c '\\dt business.*'"
}

show_signed_push() {
    [ -n "$has_core_caller" ] || return
    local url=http://127.0.0.1:$calls_port push=$home/sandbox/core_push.py key
    key=$(realpath "$folder")/core
    echo
    localized "签名接口：以接入方 core.demo 推送一笔还款；第二行供 C、Python、Java 客户端的示例使用" \
        "Signed port (签名接口): push a repayment as core.demo; set up the clients' examples"
    printf '  %q %s %q HK-DEMO-0001\n' "${push#"$PWD/"}" "$url" "$key.pem"
    printf '  export BANK_URL=%s SIGNING_KEY=%q VKEY=%s\n' "$url" "$key.pem" "$(cat "$key.vkey")"
}

show_first_step() {
    say
    say "核验报告和各步骤的输出：$folder/steps.txt" \
        "Verification reports and each step's output: $folder/steps.txt"
    say "其他网址、账号和可尝试的命令：$folder/guide.txt" \
        "Other addresses, accounts and commands to try: $folder/guide.txt"
    say
    if ! page_opens $((base_port + 7)); then
        say "网页不可用：编译时缺少 npm，程序不含网页。" \
            "The program has no web pages, because npm was missing when it was built."
        return
    fi
    say "$bold请先打开 http://127.0.0.1:$((base_port + 7))/ ，账号 yu，密码 $(password_of yu)$plain" \
        "${bold}Open http://127.0.0.1:$((base_port + 7))/ as yu, password $(password_of yu)$plain"
    say "机器人采集完毕的贷款在“诉讼案件”中显示为“可起诉”；操作步骤见 README。" \
        "Under 诉讼案件 (suits), loans become 可起诉 (ready to sue). See the README."
}

courts="court-high court-intermediate court-basic"
socket=$folder/bank/bank.sock

[[ "${LOANS:-20}" =~ ^[1-9][0-9]{0,5}$ ]] ||
    fail "LOANS 须是正整数" "LOANS must be a positive integer"
[[ "${COLLECT:-6}" =~ ^[1-6]$ ]] ||
    fail "COLLECT 须是 1 到 6 的整数" "COLLECT must be an integer from 1 to 6"
command -v "$program" >/dev/null ||
    fail "未找到 $program：请先执行 make build" "$program was not found: run make build first"
lock
choose_port
: >"$folder/steps.txt"
exec >>"$folder/steps.txt" 2>&1
begin_step "建立演示联盟（一家银行、三家法院）" "Creating a bank and three courts"
check_ledger
start_database
prepare
prepare_chain
end_step "数据在 $folder" "data in $folder"
add_database "$folder/bank/config.yaml" bank
add_database "$folder/court-high/platform.yaml" court
# Versions that did not note what was taken made certificates of it.
[ ! -d "$folder/certificates" ] || touch "$folder/batch.taken"
decided=()
[ "${DECIDED:-1}" = 0 ] || [ ! -f "$folder/past" ] || decided=(--decided "$folder/decided")
[ -d "$folder/overdue" ] || rm -rf "$folder/decided" # of a start that was interrupted
draw overdue "$home/tools/demo/make_overdue.py" --archive "$folder/archive" "${decided[@]}"
[ -f "$folder/old-cases.csv" ] || "$home/tools/demo/old_cases.py" "$folder/old-cases.csv"
[ -f "$folder/old-loans.xlsx" ] || "$home/tools/demo/old_loans.py" "$folder"
draw batch "$home/tools/demo/make_portfolio.py" --loans "${LOANS:-20}"
play_back
begin_step "启动各进程" "Starting the processes"
prepare_suits
# It was off in the nights since its last start, so their comparisons are not missed.
rm -f "$folder/bank/compared.json"
start_identity_service
start_platform
set_customer_pages
start_app
start_all
make_accounts
wait_for "网页" "the web pages" \
    port_is_taken $((base_port + 7)) # the bank answers its commands before
confirm_judgment
admit_callers
start_case_system
take_overdue
"$home/tools/demo/publish_agreements.py" "$program" "$folder" $((base_port + 7)) ||
    say "授权文本未发布：请在“协议文本”页面起草并发布" \
        "The consent texts were not published: draft and publish them under 协议文本."
end_step "仅监听本机，端口从 $base_port 起" "on loopback only, ports from $base_port"
sue
file_suits
contest
load
certify
start_robot
verify_and_alter
(umask 077 && { show_pages; next_offline; next_online; show_signed_push; } >"$folder/guide.txt")
show_first_step
if [ "${ONCE:-}" = 1 ]; then
    say "演示已完成，各进程随即停止。打开网页前，请先执行 $again" \
        "The demonstration stops now. To open the pages, run $again"
    exit 0
fi
say "各进程继续运行；按 Ctrl-C 停止。" "The processes keep running; press Ctrl-C to stop them."
while :; do
    wait -n
    for child in "${children[@]}"; do
        kill -0 "$child" 2>/dev/null ||
            fail "进程 $child 已退出，见 $folder/log" "process $child has exited; see $folder/log"
    done
done
