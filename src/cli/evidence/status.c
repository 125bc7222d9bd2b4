/* guzheng status: how far the running bank is, and what somebody should look at. */
#include <getopt.h>
#include <stdio.h>
#include <string.h>

#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/evidence/comparison_words.h"
#include "cli/evidence/status_advice.h"
#include "cli/json_member.h"
#include "cli/pair_lines.h"
#include "cli/shown_text.h"
#include "core/self_signed.h"
#include "host/json_ref.h"

enum { STATUS_ALARM = 1, STATUS_NO_ANSWER = 4 };

static const char usage[] =
    "usage: guzheng status [--socket PATH] [--json]\n"
    "  运行中的银行进程的状态：记录处理进度、账本、各见证机构、最近一次比对，"
    "以及须处理的事项\n"
    "  （以 ! 开头，行末是告警代码）与其他告警。主备部署的另显示两台机器和最近一次切换。\n"
    "  在备机上，或指定受理平台的套接字时，只显示主备状态和本进程的告警。\n"
    "  --json    按 JSON 输出\n"
    "  --socket  银行进程的套接字；默认 $GUZHENG_SOCKET，否则 /run/guzheng/bank.sock\n"
    "退出码：0 无待处理事项，1 有待处理事项（以 ! 开头），2 参数错误，\n"
    "        4 银行进程无响应，或本机是备机；用 --json 时，其余情况均为 0\n";

/* --- for people ------------------------------------------------------------------------------- */

struct word {
    const char *name, *chinese;
};
static const struct word log_words[] = {{"asking", "正在向各法院核对，尚不接收"},
                                        {"running", "正常"},
                                        {"contradicted", "已停止写入"},
                                        {"failed", "已停止写入"}};
static const struct word database_words[] = {{"well", "正常"},
                                             {"away", "无法连接"},
                                             {"waits", "提交未获确认"},
                                             {"set_back", "缺少已确认的内容"},
                                             {"locked", "被其他会话锁定"}};
static const struct word standing_words[] = {
    {"active", ""}, {"frozen", "，已冻结"}, {"suspended", "，已暂停"}, {"removed", "，已退出"}};

static const char *word_of(const struct word *words, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(words[i].name, name) == 0) return words[i].chinese;
    return "";
}

static void print_time(long long s)
{
    char time[STATUS_TIME_SIZE];
    printf("%s（北京时间）", status_time(s, time));
}

/* Only a bank on a database server says it. */
static void print_database(const json_t *d)
{
    if (!json_is_object(d)) return;
    const char *state = member_text(d, "state"), *cause = member_text(d, "cause");
    printf("数据库  PostgreSQL，%s %s：%s", strcmp(state, "away") == 0 ? "此前的主库" : "主库",
           member_text(d, "primary"), word_of(database_words, COUNT_OF(database_words), state));
    if (strcmp(state, "well") != 0) printf("，已持续 %lld 秒", member_number(d, "for_ms") / 1000);
    putchar('\n');
    if (cause[0] != 0) printf("        %s\n", cause);
}

static bool is_self_signed(const json_t *log)
{
    return json_object_get(log, "self_signer") != NULL;
}

static void print_records(const json_t *r, const json_t *log)
{
    if (!json_is_object(r)) {
        puts("记录    数据库恢复后方可统计");
        return;
    }
    printf(is_self_signed(log)
               ? "记录    共 %lld 条：已存证 %lld，已入账待签署 %lld，待入账 %lld\n"
               : "记录    共 %lld 条：已固证 %lld，已入账待共签 %lld，待入账 %lld\n",
           member_number(r, "total"), member_number(r, "published"), member_number(r, "integrated"),
           member_number(r, "received"));
    if (member_number(r, "outbox") == 0) return;
    printf("        最早一条待入账记录的接收时间 ");
    print_time(member_number(r, "oldest_waiting_since_ms") / 1000);
    putchar('\n');
}

static void print_witness(const json_t *log, const json_t *w)
{
    const long long size = member_number(w, "size"),
                    failures = member_number(w, "failures_in_a_row");
    const char *state = member_text(w, "state");
    printf("%s    %s：", status_cosigner_word(log), member_text(w, "name"));
    if (size > 0) printf("共签至 %lld 条", size);
    else printf("尚未共签");
    if (strcmp(state, "silent") == 0) {
        printf("，无响应，自 ");
        print_time(member_number(w, "silent_since"));
    } else if (strcmp(state, "behind") == 0) printf("，正在追赶");
    else if (failures > 0) printf("，连续 %lld 次未共签", failures);
    printf("%s\n", word_of(standing_words, COUNT_OF(standing_words), member_text(w, "standing")));
}

static void print_log(const json_t *log, bool is_held)
{
    size_t  i;
    json_t *w;
    printf("账本    %s：%lld 条，其中 %lld 条已由%s%s",
           is_held ? "等待人工确认，尚不写入"
                   : word_of(log_words, COUNT_OF(log_words), member_text(log, "state")),
           member_number(log, "size"), member_number(log, "published_size"),
           is_self_signed(log) ? "本行" : status_cosigner_word(log),
           is_self_signed(log) ? "签署" : "共签");
    if (member_number(log, "quorum_time") > 0) {
        printf("，最近一次 ");
        print_time(member_number(log, "quorum_time"));
    }
    putchar('\n');
    if (is_self_signed(log))
        printf("        %s：" SELF_SIGNED_LABEL "\n", member_text(log, "self_signer"));
    json_array_foreach(json_object_get(log, "witnesses"), i, w) print_witness(log, w);
}

static bool has_silent(const json_t *log)
{
    size_t  i;
    json_t *w;
    json_array_foreach(json_object_get(log, "witnesses"), i, w)
        if (strcmp(member_text(w, "state"), "silent") == 0) return true;
    return false;
}

static const char *publishing_word(const json_t *status)
{
    const char   *name = member_text(status, "publishing");
    const json_t *log = json_object_get(status, "log");
    const bool    is_chain = json_is_true(json_object_get(log, "is_chain"));
    if (strcmp(name, "running") == 0 && is_chain && has_silent(log))
        return "照常进行：部分成员无响应，其余成员达到共签门限";
    if (strcmp(name, "running") == 0)
        return has_silent(log) ? "照常进行：部分法院无响应，其余法院达到共签门限" : "正常";
    if (strcmp(name, "starting") == 0) return "启动中";
    if (strcmp(name, "stopped") == 0) return "已停止";
    const json_t *database = json_object_get(status, "database");
    if (database != NULL && strcmp(member_text(database, "state"), "well") != 0)
        return "等待数据库";
    const bool lacks_courts = json_is_false(json_object_get(log, "has_quorum")) ||
                              json_is_integer(json_object_get(log, "waiting_since"));
    const bool is_alone =
        is_self_signed(log) && json_array_size(json_object_get(log, "witnesses")) == 0;
    return lacks_courts && !is_alone ? "等待法院共签，恢复后自动继续" : "等待账本接收，自动重试";
}

/* Of the watched folder nobody sees an answer. */
static void print_inbox(const json_t *inbox)
{
    if (!json_is_object(inbox)) return;
    printf("收件    启动以来 %lld 个文件", member_number(inbox, "taken"));
    if (member_number(inbox, "unread") > 0) {
        printf("，其中 %lld 个整个文件未读；最近一个 ", member_number(inbox, "unread"));
        print_time(member_number(inbox, "last_unread_at"));
        printf("：%s，原因见其结果文件", member_text(inbox, "last_unread"));
    }
    putchar('\n');
}

/* The newest comparison, its own or one that was asked for. */
static void print_comparison(const json_t *r)
{
    if (!json_is_object(r)) {
        puts("比对    启动以来尚未比对");
        return;
    }
    printf("比对    %s，", strcmp(member_text(r, "extent"), "full") == 0 ? "全量" : "抽样");
    print_time(member_number(r, "at_ms") / 1000);
    printf("：");
    comparison_print_verdict(r);
    putchar('\n');
}

/* After the store was set back. */
static void print_lost(const json_t *lost)
{
    if (member_number(lost, "items") == 0) return;
    printf("丢失    %lld 条，自 ", member_number(lost, "items"));
    print_time(member_number(lost, "since_ms") / 1000);
    puts("起：内容随旧备份丢失，哈希值仍在账本中");
}

/* Only a journal on PostgreSQL has this. */
static void print_journal_rows(const json_t *rows)
{
    const char *trouble = member_text(rows, "trouble");
    if (trouble[0] != 0) printf("        %s\n", trouble);
    if (json_is_true(json_object_get(rows, "has_standby")) &&
        strcmp(member_text(rows, "receiver"), "trailing") == 0)
        puts(
            "        最新的提交在同步备库上；如主库与备库同时丢失，只能恢复到备份流水已接收的位置");
}

static void print_restore_limit(const json_t *j)
{
    if (json_object_get(j, "restores_until") == NULL) return;
    if (member_number(j, "restores_until") == 0) {
        puts("        当前没有已知可用的备份：主库与备库同时丢失的，可能无法恢复");
        return;
    }
    printf("        主库与备库同时丢失的，只能保证恢复到 ");
    print_time(member_number(j, "restores_until"));
    puts("的备份");
}

static void print_journal(const json_t *j)
{
    const char *loses = member_text(j, "loses"), *trouble = member_text(j, "trouble");
    if (!json_is_object(j)) return;
    if (json_is_true(json_object_get(j, "is_skipped"))) {
        printf("备份    备份流水不可用，照常受理：新记录由同步备库和对象存储保存\n        %s\n",
               trouble);
        print_restore_limit(j);
        return;
    }
    if (strcmp(loses, "nothing") == 0) printf("备份    有备份流水：此刻磁盘损毁，不丢失记录");
    else if (strcmp(loses, "unknown") == 0) printf("备份    当前无法判断磁盘损毁的后果");
    else if (json_is_true(json_object_get(j, "is_backed")))
        printf("备份    备份流水仅保护文件：此刻数据库磁盘损毁，可能丢失");
    else
        printf("备份    %s：此刻磁盘损毁，将丢失", json_is_true(json_object_get(j, "is_kept"))
                                                       ? "备份流水尚无与之衔接的备份"
                                                       : "未配置备份流水 (journal_folder)");
    if (strcmp(loses, "all") == 0) printf("全部记录（无可用的 guzheng backup）");
    if (strcmp(loses, "since") == 0) {
        printf("自 ");
        print_time(member_number(j, "since"));
        printf("的备份以来的记录");
    }
    if (strcmp(loses, "all") != 0 && strcmp(loses, "unknown") != 0 &&
        json_is_false(json_object_get(j, "has_keepers")))
        printf("；前提是主密钥另有副本（未配置保管人 keeper_keys）");
    if (json_is_true(json_object_get(j, "needs_object_store")))
        printf("；对象存储中的原件不在备份中");
    putchar('\n');
    if (json_is_true(json_object_get(j, "is_backup_on_data_disk")))
        puts("        备份目录与数据在同一块磁盘上：未复制到别处的备份会一同丢失");
    if (trouble[0] != 0) printf("        暂停受理。%s\n", trouble);
    print_journal_rows(json_object_get(j, "rows"));
    print_restore_limit(j);
}

/* How many lines say that something must be looked at. */
static void print_recognition(const json_t *recognition)
{
    const char *lacks = json_string_value(json_object_get(recognition, "lacks"));
    if (lacks != NULL) printf("识别    %s\n", lacks);
}

static bool is_status_of_standby(const json_t *status)
{
    return strcmp(member_text(json_object_get(status, "pair"), "role"), "standby") == 0;
}

/* A standby and a court platform report only the pair and their alarms. */
static unsigned print_brief_status(const json_t *status)
{
    const json_t *pair = json_object_get(status, "pair");
    const bool    is_standby = is_status_of_standby(status);
    puts(is_standby ? "本机是备机，不对外服务：业务状态和告警请在主机上查看" : "受理平台运行中");
    pair_lines_print(pair, "  ");
    if (is_standby) (void)pair_lines_print_verdict(pair);
    return status_print_alarms(status);
}

static unsigned print_status(const json_t *status)
{
    if (json_object_get(status, "log") == NULL) return print_brief_status(status);
    print_database(json_object_get(status, "database"));
    print_records(json_object_get(status, "records"), json_object_get(status, "log"));
    print_lost(json_object_get(status, "lost"));
    print_log(json_object_get(status, "log"), json_is_object(json_object_get(status, "comeback")));
    printf("%s    %s\n", is_self_signed(json_object_get(status, "log")) ? "存证" : "固证",
           publishing_word(status));
    if (json_is_true(json_object_get(status, "push_is_forwarded")))
        puts("推送    网关转发到了不验签的 api_port：请改用签名接口 (calls_port)");
    if (json_is_true(json_object_get(status, "lacks_customer_port")))
        puts("客户    客户网页 (/phone) 未开放：需要的，请填写 customer_port 和 customer_url");
    print_inbox(json_object_get(status, "inbox"));
    print_comparison(json_object_get(status, "reconciliation"));
    print_journal(json_object_get(status, "journal"));
    print_recognition(json_object_get(status, "recognition"));
    const char *people = json_string_value(json_object_get(status, "people"));
    if (people != NULL && strcmp(people, "open") == 0)
        puts("人员    未启用实名管理，登录无须动态口令 (people: open)");
    pair_lines_print(json_object_get(status, "pair"), "  ");
    return status_print_advice(status);
}

/* --- the command ------------------------------------------------------------------------------ */

static int refuse_usage(void)
{
    fputs(usage, stderr);
    return STATUS_USAGE;
}

int command_status(int argc, char **argv)
{
    static const struct option longs[] = {{"socket", required_argument, NULL, 's'},
                                          {"json", no_argument, NULL, 'j'},
                                          {"help", no_argument, NULL, 'h'},
                                          {NULL, 0, NULL, 0}};
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(json_unref) json_t                    *status = NULL;
    const char                                  *socket = NULL;
    bool                                         as_json = false;
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 'h') return fputs(usage, stdout) < 0;
        if (c == 's') socket = optarg;
        else if (c == 'j') as_json = true;
        else return refuse_usage();
    }
    if (optind != argc) return refuse_usage();
    if (bank_client_open(socket, &bank) != GZ_OK ||
        bank_client_ask(bank, "/control/status", &status) != GZ_OK)
        return STATUS_NO_ANSWER;
    /* The names of files in the watched folder are chosen by whoever may drop files there. */
    if (!as_json && shown_text_escape_all(json_object_get(status, "inbox")) != GZ_OK)
        return STATUS_NO_ANSWER;
    const unsigned alarms = as_json ? 0 : print_status(status);
    if (as_json && json_dumpf(status, stdout, JSON_INDENT(1)) == 0) putchar('\n');
    /* Scripts find the active machine by the exit code, so a standby counts as no answer. */
    if (fflush(stdout) != 0 || is_status_of_standby(status)) return STATUS_NO_ANSWER;
    return alarms > 0 ? STATUS_ALARM : STATUS_OK;
}
