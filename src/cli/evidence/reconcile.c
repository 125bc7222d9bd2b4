/* guzheng reconcile: compare the bank's store, its log and each court's copy, now. */
#include <getopt.h>
#include <stdio.h>
#include <string.h>

#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/evidence/comparison_words.h"
#include "cli/json_member.h"
#include "host/json_ref.h"

static const char usage[] =
    "usage: guzheng reconcile [--socket PATH] [--sample] [--record] [--json]\n"
    "  比对核验：银行的库、日志与每个法院的副本逐条比对；每处差异给出记录、"
    "双方的值与修复方法。\n"
    "  待法院共签的记录不计为差异。无响应的法院未比对，将逐一列出。\n"
    "  --sample  只抽样比对；默认为全量\n"
    "  --record  把结果作为一条记录存证\n"
    "  --json    以 JSON 输出\n"
    "退出码：0 无差异，1 有差异，2 参数错误，3 各法院均无响应，未比对，\n"
    "        4 银行进程无响应\n";

enum { STATUS_DIFFERS = 1, STATUS_ALONE = 3, STATUS_NO_ANSWER = 4, ROOT_SIZE = 64 };

struct options {
    const char *socket;
    bool        sample, record, json, help;
};

static bool parse(int argc, char **argv, struct options *o)
{
    static const struct option longs[] = {
        {"socket", required_argument, NULL, 's'}, {"sample", no_argument, NULL, 'm'},
        {"record", no_argument, NULL, 'r'},       {"json", no_argument, NULL, 'j'},
        {"help", no_argument, NULL, 'h'},         {NULL, 0, NULL, 0}};
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 's') o->socket = optarg;
        else if (c == 'm') o->sample = true;
        else if (c == 'r') o->record = true;
        else if (c == 'j') o->json = true;
        else if (c == 'h') o->help = true;
        else return false;
    }
    return optind == argc;
}

/* A tree's root as it stands in checkpoints, which is what courts and bank lay side by side. */
static const char *root_text(const char *url_form, char out[ROOT_SIZE])
{
    (void)snprintf(out, ROOT_SIZE, "%s%s", url_form, url_form[0] == 0 ? "" : "=");
    for (char *c = out; *c != 0; c++) {
        if (*c == '-') *c = '+';
        if (*c == '_') *c = '/';
    }
    return out;
}

static void print_lag(const char *name, const json_t *lag)
{
    printf("  %s  %lld 条，中位 %lld 毫秒，99%% 在 %lld 毫秒内，最长 %lld 毫秒\n", name,
           member_number(lag, "records"), member_number(lag, "p50_ms"),
           member_number(lag, "p99_ms"), member_number(lag, "max_ms"));
}

static void print_values(const json_t *d)
{
    char       ours[ROOT_SIZE], theirs[ROOT_SIZE];
    const bool is_root = strcmp(member_text(d, "difference"), "mirror_root") == 0 ||
                         strcmp(member_text(d, "difference"), "mirror_ahead") == 0;
    const bool  is_unreadable = json_is_null(json_object_get(d, "found"));
    const char *expected = member_text(d, "expected"), *found = member_text(d, "found");
    printf("  %s      %s\n", is_unreadable ? "链上" : "本行",
           is_root ? root_text(expected, ours) : expected);
    if (is_unreadable) puts("  所见      无法读取");
    else printf("  对方      %s\n", is_root ? root_text(found, theirs) : found);
}

static void print_difference(const json_t *d)
{
    printf("差异：%s\n", member_text(d, "what"));
    const bool is_court = strncmp(member_text(d, "difference"), "mirror", 6) == 0;
    if (member_text(d, "where")[0] != 0)
        printf("  %s      %s\n", is_court ? "法院" : "所在", member_text(d, "where"));
    if (member_text(d, "detail")[0] != 0) printf("  说明      %s\n", member_text(d, "detail"));
    if (member_text(d, "id")[0] != 0) printf("  证据编号  %s\n", member_text(d, "id"));
    if (strcmp(member_text(d, "difference"), "overdue") == 0)
        printf("  记录数    %lld\n", member_number(d, "index"));
    else printf("  位置      %lld\n", member_number(d, "index"));
    if (json_is_string(json_object_get(d, "expected"))) print_values(d);
    printf("  处理方法  %s\n", member_text(d, "repair"));
}

static void print_verdict(const json_t *answer)
{
    const char *between = "无响应，未比对：";
    size_t      i;
    json_t     *court;
    comparison_print_verdict(answer);
    putchar('\n');
    json_array_foreach(json_object_get(answer, "silent_courts"), i, court) {
        printf("%s%s", between, json_string_value(court));
        between = "、";
    }
    if (member_number(answer, "silent") > 0) putchar('\n');
}

static void print_people(const json_t *answer)
{
    size_t  i;
    json_t *d;
    char    root[ROOT_SIZE];
    json_array_foreach(json_object_get(answer, "found"), i, d) print_difference(d);
    print_verdict(answer);
    printf("  库        %lld 条记录，重读原件 %lld 份，依法销毁 %lld 条\n",
           member_number(answer, "records"), member_number(answer, "originals"),
           member_number(answer, "erased"));
    const bool has_courts = member_number(answer, "witnesses") > 0;
    const bool is_witnessed = !json_is_true(json_object_get(answer, "self_signed"));
    printf("  日志      %lld 条（已%s %lld 条），根 %s\n", member_number(answer, "entries"),
           is_witnessed ? "固证" : "签署", member_number(answer, "log_size"),
           root_text(member_text(answer, "root"), root));
    if (member_number(answer, "waiting") > 0)
        printf(has_courts ? "  等待共签  %lld 条已受理，待法院共签；不计为差异\n"
                          : "  等待签署  %lld 条已受理；不计为差异\n",
               member_number(answer, "waiting"));
    if (member_number(answer, "lost") > 0)
        printf("  丢失记录  %lld 条，随旧备份丢失，导入时已确认；哈希值仍在账本中\n",
               member_number(answer, "lost"));
    if (has_courts)
        printf("  法院副本  %lld 个，其中 %lld 个无响应；比对 %lld 条\n",
               member_number(answer, "witnesses"), member_number(answer, "silent"),
               member_number(answer, "mirror_entries"));
    print_lag(is_witnessed ? "上链时延" : "入账时延", json_object_get(answer, "sequenced"));
    print_lag(is_witnessed ? "固证时延" : "签署时延", json_object_get(answer, "published"));
    printf("  差异      %lld 处\n", member_number(answer, "differences"));
}

static enum gz_err run_reconcile(const struct options *o, int *status)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(json_unref) json_t                    *answer = NULL;
    TRY(bank_client_open(o->socket, &bank));
    DEFER(json_unref)
    json_t *request =
        json_pack("{s:s, s:b}", "extent", o->sample ? "sample" : "full", "record", o->record);
    TRY(bank_client_call(bank, "/control/reconcile", request, &answer));
    if (o->json) {
        json_dumpf(answer, stdout, JSON_INDENT(1));
        putchar('\n');
    } else print_people(answer);
    if (member_number(answer, "differences") > 0) *status = STATUS_DIFFERS;
    else *status = comparison_was_alone(answer) ? STATUS_ALONE : STATUS_OK;
    return GZ_OK;
}

int command_reconcile(int argc, char **argv)
{
    struct options o = {0};
    int            status = STATUS_OK;
    if (!parse(argc, argv, &o)) {
        fputs(usage, stderr);
        return STATUS_USAGE;
    }
    if (o.help) return fputs(usage, stdout) < 0;
    return run_reconcile(&o, &status) == GZ_OK ? status : STATUS_NO_ANSWER;
}
