/* guzheng chain: how the members' nodes are, and what stands in the chain. */
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/consortium/fingerprint_route.h"
#include "base/text.h"
#include "base/time.h"
#include "cli/commands.h"
#include "cli/json_member.h"
#include "host/alarm_json.h"
#include "host/http_client.h"
#include "host/json_ref.h"

enum { STATUS_ALARM = 1, STATUS_NO_ANSWER = 4, BEIJING = 8 * 60 };
enum { URLS_MAX = 64, ANSWER_MAX = 256 * 1024, TIMEOUT_MS = 5000, LAG_BLOCKS = 5 };

static const char usage[] =
    "usage: guzheng chain status [--json] URL…\n"
    "       guzheng chain entry --index N | --fingerprint F URL\n"
    "  status  各成员节点的高度、条数、已发布、时钟与引擎，各成员最近的共签；须处理的事项以 ! "
    "开头。\n"
    "          URL 为节点地址，如 http://127.0.0.1:19080；链上没有个人信息\n"
    "  entry   第 N 条，或哈希值为 F (base64url) 的各条：机构、哈希值、所在交易，"
    "以及更正它的条目\n"
    "  --json  status 按 JSON 输出，每个节点一行\n"
    "退出码：0 一切正常，1 有须处理的事项，2 参数错误，4 所有节点均无响应\n";

struct view {
    const char *url;
    json_t     *status; /* NULL: no answer */
    json_t     *alarms; /* likewise */
};

static void views_fini(struct view (*list)[URLS_MAX])
{
    for (size_t i = 0; i < URLS_MAX; i++) {
        json_decref((*list)[i].status);
        json_decref((*list)[i].alarms);
    }
}

static json_t *get(struct http_client *http, const char *url, const char *path)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       full[512];
    const int                                  n = snprintf(full, sizeof full, "%s%s", url, path);
    if (n < 0 || (size_t)n >= sizeof full) return NULL;
    if (http_get(http, full, TIMEOUT_MS, ANSWER_MAX, &a) != GZ_OK || a.status != 200) return NULL;
    return json_loadb((const char *)a.body.p, a.body.n, 0, NULL);
}

/* --- status ----------------------------------------------------------------------------------- */

static void print_time(long long s)
{
    char made[TIME_TEXT_SIZE];
    time_encode((struct time){s, 0}, BEIJING, made);
    printf("%.10s %.8s", made, made + sizeof "2026-11-25T" - 1);
}

/* Of the members, or of the witnesses outside of the chain, which alarm nobody: no quorum needs
 * them. */
static void print_cosigned(const json_t *list, const char *mark)
{
    const json_t *m;
    size_t        i;
    json_array_foreach(list, i, m) {
        printf("    %-20s %s共签至 %lld", member_text(m, "name"), mark, member_number(m, "size"));
        if (member_number(m, "time") > 0) {
            printf("  ");
            print_time(member_number(m, "time"));
            printf("（北京时间）");
        }
        printf("\n");
    }
}

/* Says it, and counts. */
static unsigned alarm_if(bool is, const char *who, const char *what)
{
    if (is) printf("  ! %s：%s\n", who, what);
    return is;
}

static unsigned print_member_alarms(const json_t *status)
{
    const json_t *members = json_object_get(status, "members"), *m;
    const bool    is_empty = json_integer_value(json_object_get(status, "size")) == 0;
    unsigned      n = 0;
    size_t        i;
    json_array_foreach(members, i, m) {
        n += alarm_if(json_is_true(json_object_get(m, "forked")), member_text(m, "name"),
                      "出示了不一致的账本历史：证据在本节点的 evidence 目录，请立即与各方核对");
        /* Of an empty chain the nodes have nothing to ask each other for. */
        n += alarm_if(!is_empty && !json_is_true(json_object_get(m, "reached")),
                      member_text(m, "name"), "本节点无法与其连接：请检查其节点与隧道");
    }
    return n;
}

/* What the members have decided is the same at every node: said once. */
static unsigned print_standings(const struct view *list, size_t n)
{
    const json_t *m;
    unsigned      found = 0;
    size_t        i, first = 0;
    while (first < n && list[first].status == NULL) first++;
    if (first == n) return 0;
    json_array_foreach(json_object_get(list[first].status, "members"), i, m) {
        found += alarm_if(strcmp(member_text(m, "standing"), "frozen") == 0, member_text(m, "name"),
                          "已由各成员表决冻结，不能提交；表决解冻后恢复");
        found +=
            alarm_if(strcmp(member_text(m, "standing"), "suspended") == 0, member_text(m, "name"),
                     "已由各成员表决暂停，不能提交，也不能表决；表决恢复后才参加");
    }
    return found;
}

static unsigned print_copy_alarms(const json_t *s, const char *who)
{
    const json_t   *damage = json_object_get(json_object_get(s, "patrol"), "damaged");
    const long long proofs = member_number(s, "proofs");
    if (json_is_object(damage))
        printf(
            "  ! %s：账本有损坏：chain/%s 偏移 %lld；请停止节点，以 guzheng fsck --repair 取回\n",
            who, member_text(damage, "file"), member_number(damage, "offset"));
    if (proofs > 0)
        printf("  ! %s：evidence 目录有 %lld 件违规证据待处理；处理后移出该目录\n", who, proofs);
    return json_is_object(damage) + (proofs > 0);
}

/* Those of the node's alarms of which its status says nothing. */
static unsigned print_further_alarms(const struct view *v, const char *who)
{
    static const bool is_further[ALARM_CODES] = {
        [ALARM_QUORUM_LOST] = true,       [ALARM_COSIGN_LATE] = true,
        [ALARM_PUBLISH_FAILS] = true,     [ALARM_POLICY_REFUSED] = true,
        [ALARM_GENESIS_WRONG] = true,     [ALARM_DISK_FULL] = true,
        [ALARM_EVIDENCE_NOT_KEPT] = true, [ALARM_MEMORY_LOW] = true,
        [ALARM_KEYS_NOT_IN_FORCE] = true};
    const json_t *j;
    size_t        i;
    unsigned      n = 0;
    json_array_foreach(json_object_get(v->alarms, "alarms"), i, j) {
        struct alarm a;
        if (alarm_decode(j, &a) != GZ_OK || !is_further[a.code] || a.cause < ALARM_ORANGE) continue;
        const struct alarm_row *row = alarm_row_of(a.code);
        printf("  ! %s：%s。%s code=%s\n", who, row->sentence, row->remedy, row->code);
        n++;
    }
    return n;
}

static unsigned print_alarms(const struct view *v, long long highest)
{
    const json_t *s = v->status, *engine = json_object_get(s, "engine");
    const char   *who = member_text(s, "organisation");
    unsigned      n = 0;
    n += alarm_if(json_is_true(json_object_get(s, "failed")), who,
                  "节点无法写入磁盘，已停止：排除后同时重启两个进程");
    n += alarm_if(
        json_is_true(json_object_get(s, "stopped")), who,
        "链上有以本机构名义、却非本机构发出的条目，已停止共签：私钥可能泄露，证据在 evidence 目录");
    n += alarm_if(!json_is_true(json_object_get(s, "clock_is_trusted")), who,
                  "时钟不可信，暂不共签：请检查校时");
    n += alarm_if(json_is_null(engine), who, "本机的共识引擎无响应");
    n += alarm_if(json_is_true(json_object_get(s, "stands_still")), who,
                  "其他成员仍在出块，本机共识引擎停滞，已触发重启：请核对时钟与引擎日志");
    n += alarm_if(highest - member_number(s, "height") > LAG_BLOCKS, who,
                  "落后于其他节点，正在追赶");
    n += alarm_if(member_number(s, "conflicts") > 0, who,
                  "有机构为同一编号签署了两份不同的交易：证据在 evidence 目录");
    n += alarm_if(json_is_true(json_object_get(s, "below_minimum")), who,
                  "有表决权的成员不足 4 家：任何一家停止，链即停止，请尽快接纳新成员");
    n += alarm_if(json_is_true(json_object_get(s, "missing")), who,
                  "各成员均无法获取下一区块引用的交易：节点已暂停");
    return n + print_copy_alarms(s, who) + print_member_alarms(s) + print_further_alarms(v, who);
}

static void print_node(const struct view *v)
{
    const json_t *s = v->status, *engine = json_object_get(s, "engine");
    printf("%s  %s\n", member_text(s, "organisation"), v->url);
    printf("    高度 %lld  条数 %lld  已发布 %lld  最近一分钟 %lld  等待 %lld  引擎连接 %lld 家\n",
           member_number(s, "height"), member_number(s, "size"), member_number(s, "published_size"),
           member_number(s, "last_minute"), member_number(s, "waiting"),
           member_number(engine, "peers"));
    printf("    链路国密：%s  成员构成：%s\n",
           strcmp(member_text(s, "tunnel"), "gm") == 0 ? "国密隧道" : "未满足",
           strcmp(member_text(s, "composition"), "declared") == 0 ? "与申报一致" : "与申报不同");
    if (member_number(s, "proposals") > 0)
        printf("    待表决的提案 %lld 件：guzheng gov status --url %s\n",
               member_number(s, "proposals"), v->url);
    print_cosigned(json_object_get(s, "members"), "");
    print_cosigned(json_object_get(s, "outside"), "链外 ");
}

static long long highest_of(const struct view *list, size_t n)
{
    long long highest = 0;
    for (size_t i = 0; i < n; i++)
        if (member_number(list[i].status, "height") > highest)
            highest = member_number(list[i].status, "height");
    return highest;
}

/* Two nodes with one height and two heads: that can only be a fork. */
static unsigned compare_heads(const struct view *list, size_t n)
{
    unsigned found = 0;
    for (size_t i = 0; i < n; i++)
        for (size_t k = 0; k < i; k++) {
            const json_t *a = list[i].status, *b = list[k].status;
            if (a == NULL || b == NULL || member_number(a, "height") != member_number(b, "height"))
                continue;
            found += alarm_if(strcmp(member_text(a, "app_hash"), member_text(b, "app_hash")) != 0,
                              member_text(a, "organisation"), "与另一节点同一高度而账本不同");
        }
    return found;
}

/* What was declared and is not so is no alarm, and yet not all is well. */
static void print_all_well(const struct view *list, size_t n)
{
    bool has_tunnel = true, is_declared = true;
    for (size_t i = 0; i < n; i++) {
        has_tunnel &= strcmp(member_text(list[i].status, "tunnel"), "gm") == 0;
        is_declared &= strcmp(member_text(list[i].status, "composition"), "declared") == 0;
    }
    if (has_tunnel && is_declared) puts("一切正常");
    else
        printf("运行正常，但与申报不同：%s%s%s\n", has_tunnel ? "" : "成员之间的链路未使用国密隧道",
               has_tunnel || is_declared ? "" : "；", is_declared ? "" : "成员与申报名单不符");
}

static int print_all(const struct view *list, size_t n)
{
    unsigned answered = 0, alarms = 0;
    for (size_t i = 0; i < n; i++) {
        if (list[i].status == NULL) continue;
        print_node(&list[i]);
        answered++;
    }
    for (size_t i = 0; i < n; i++) {
        if (list[i].status == NULL) alarms += alarm_if(true, list[i].url, "无响应");
        else alarms += print_alarms(&list[i], highest_of(list, n));
    }
    alarms += print_standings(list, n) + compare_heads(list, n);
    if (answered == 0) return STATUS_NO_ANSWER;
    if (alarms == 0) print_all_well(list, n);
    return alarms == 0 ? STATUS_OK : STATUS_ALARM;
}

static int print_json(const struct view *list, size_t n)
{
    unsigned answered = 0;
    for (size_t i = 0; i < n; i++) {
        char *line = list[i].status == NULL ? NULL : json_dumps(list[i].status, JSON_COMPACT);
        if (line == NULL) continue;
        printf("%s\n", line);
        free(line);
        answered++;
    }
    return answered == 0 ? STATUS_NO_ANSWER : STATUS_OK;
}

static int status(char **urls, size_t n, bool as_json)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    DEFER(views_fini) struct view               list[URLS_MAX] = {0};
    if (http_client_new(&http) != GZ_OK) return STATUS_NO_ANSWER;
    for (size_t i = 0; i < n; i++) {
        list[i] = (struct view){urls[i], get(http, urls[i], "/chain/status"), NULL};
        if (list[i].status != NULL && !as_json) list[i].alarms = get(http, urls[i], "/alarms");
    }
    return as_json ? print_json(list, n) : print_all(list, n);
}

/* --- one entry -------------------------------------------------------------------------------- */

static int entry(const char *url, uint64_t index)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    char                                        path[64];
    if (http_client_new(&http) != GZ_OK) return STATUS_NO_ANSWER;
    (void)snprintf(path, sizeof path, "/entry/%llu", (unsigned long long)index);
    DEFER(json_unref) json_t *e = get(http, url, path);
    if (e == NULL) {
        fprintf(stderr, "guzheng chain: 第 %llu 条不存在，或节点无响应\n",
                (unsigned long long)index);
        return STATUS_NO_ANSWER;
    }
    const json_t *by = json_object_get(e, "superseded_by");
    printf("第 %llu 条  机构 %s  哈希值 %s  交易 %lld\n", (unsigned long long)index,
           member_text(e, "org"), member_text(e, "fingerprint"),
           member_number(e, "submission_seq"));
    if (json_is_integer(by)) printf("  已由第 %lld 条更正\n", (long long)json_integer_value(by));
    return STATUS_OK;
}

/* Every entry with this fingerprint. */
static int entries(const char *url, const char *fingerprint)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    char                                        path[128];
    const json_t                               *e;
    size_t                                      i;
    int                                         status = STATUS_OK;
    if (http_client_new(&http) != GZ_OK) return STATUS_NO_ANSWER;
    (void)snprintf(path, sizeof path, "/chain/entries?fingerprint=%s", fingerprint);
    DEFER(json_unref) json_t *found = get(http, url, path);
    const json_t             *list = json_object_get(found, "entries");
    if (json_array_size(list) == 0)
        fprintf(stderr, "guzheng chain: %s\n",
                found == NULL ? "节点无响应 (no answer)" : "链上无此哈希值 (not in the chain)");
    if (json_array_size(list) == 0) return found == NULL ? STATUS_NO_ANSWER : STATUS_ALARM;
    json_array_foreach(list, i, e)
        if (status == STATUS_OK) status = entry(url, (uint64_t)member_number(e, "index"));
    return status;
}

static int refuse_usage(void)
{
    fputs(usage, stderr);
    return STATUS_USAGE;
}

int command_chain(int argc, char **argv)
{
    static const struct option longs[] = {{"json", no_argument, NULL, 'j'},
                                          {"index", required_argument, NULL, 'i'},
                                          {"fingerprint", required_argument, NULL, 'f'},
                                          {"help", no_argument, NULL, 'h'},
                                          {NULL, 0, NULL, 0}};
    bool                       as_json = false, has_index = false;
    uint64_t                   index = 0;
    const char                *fingerprint = NULL;
    struct hash                read;
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 'h') {
            fputs(usage, stdout);
            return STATUS_OK;
        }
        if (c == 'j') as_json = true;
        else if (c == 'f' && fingerprint_read(bytes_str(optarg), &read) == GZ_OK)
            fingerprint = optarg;
        else if (c != 'i' || text_to_u64(bytes_str(optarg), INT64_MAX, &index) != GZ_OK)
            return refuse_usage();
        else has_index = true;
    }
    const int n = argc - optind - 1;
    if (n < 1 || n > URLS_MAX) return refuse_usage();
    if (strcmp(argv[optind], "status") == 0 && !has_index && fingerprint == NULL)
        return status(argv + optind + 1, (size_t)n, as_json);
    if (strcmp(argv[optind], "entry") != 0 || n != 1 || has_index == (fingerprint != NULL))
        return refuse_usage();
    return has_index ? entry(argv[optind + 1], index) : entries(argv[optind + 1], fingerprint);
}
