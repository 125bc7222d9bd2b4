/* guzheng import: a bank, or the courts' platform, whose store was set back to an older backup goes
 * on behind what the log has. */
#include <getopt.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/evidence/status_advice.h"
#include "cli/json_member.h"
#include "host/json_ref.h"

static const char usage[] =
    "usage: guzheng import [--socket PATH] [--by NAME [--unnoted]] [--json]\n"
    "  数据库由旧备份恢复后，账本中有本机构名义的交易而库中没有，银行进程（或法院受理平台）因此暂停存证。\n"
    "  如有更新的备份，应先恢复；否则由本命令导入这些交易的编号，然后继续存证。\n"
    "  --socket    银行进程或受理平台的套接字，默认 $GUZHENG_SOCKET\n"
    "  --by NAME   决定导入的人员，记入操作日志；未指定则仅查看，不作改动\n"
    "  --unnoted   连同 submitted 文件中没有的交易一起导入：仅当该文件也由旧备份恢复时\n"
    "  --json      以 JSON 输出\n"
    "退出码：0 已导入，或无需导入，1 仅查看，未导入，2 参数错误，\n"
    "        4 进程无响应，或存证正常，无需导入\n";

struct options {
    const char *socket, *by;
    bool        unnoted, json, help;
};

static bool parse(int argc, char **argv, struct options *o)
{
    static const struct option longs[] = {
        {"socket", required_argument, NULL, 's'}, {"by", required_argument, NULL, 'b'},
        {"unnoted", no_argument, NULL, 'u'},      {"json", no_argument, NULL, 'j'},
        {"help", no_argument, NULL, 'h'},         {NULL, 0, NULL, 0}};
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 's') o->socket = optarg;
        else if (c == 'b') o->by = optarg;
        else if (c == 'u') o->unnoted = true;
        else if (c == 'j') o->json = true;
        else if (c == 'h') o->help = true;
        else return false;
    }
    return optind == argc && (o->by != NULL || !o->unnoted) &&
           (o->by == NULL || text_says_something(bytes_str(o->by)));
}

/* What was filed with a court in that time. */
static void print_filings(const json_t *answer)
{
    const json_t *filings = json_object_get(answer, "filings");
    const char   *court = member_text(answer, "court");
    if (strcmp(court, "silent") == 0)
        puts("  法院申请  法院平台无响应：恢复后自动接管这段时间的诉讼");
    else if (strcmp(court, "read") == 0 || member_number(filings, "taken_over") > 0)
        printf("  法院申请  已从法院接管 %lld 件\n", member_number(filings, "taken_over"));
    if (member_number(filings, "open") > 0)
        printf("  注意      法院另有 %lld 件以本行名义的申请须人工处理：见 guzheng case status\n",
               member_number(filings, "open"));
}

static void print_people(const json_t *answer, bool is_done, const struct options *o)
{
    const long long unnoted = member_number(answer, "unnoted"),
                    since_ms = member_number(answer, "since_ms");
    char since[STATUS_TIME_SIZE];
    if (member_number(answer, "submissions") == 0) {
        puts("无可导入的交易：账本中以本机构名义提交的交易均已在库中");
        return;
    }
    printf("%s\n  交易      %lld 笔\n  在库记录  %lld 条，得到账本中的位置\n"
           "  丢失记录  %lld 条：内容随旧备份丢失，哈希值仍在账本中\n",
           is_done ? "已导入，继续存证" : "未作改动", member_number(answer, "submissions"),
           member_number(answer, "records"), member_number(answer, "lost"));
    if (unnoted > 0)
        printf("  注意      %lld 笔不在 submitted 文件中：若该文件不是由旧备份恢复，"
               "则有人盗用提交密钥，请先轮换密钥\n",
               unnoted);
    if (since_ms > 0)
        printf("  自        %s（北京时间）起，库中缺失\n", status_time(since_ms / 1000, since));
    print_filings(answer);
    if (is_done) return;
    if (o->by == NULL || unnoted == 0) puts("确认无更新的备份后，加 --by 姓名 导入");
    else puts("核实后加 --unnoted 导入");
}

/* Beside what scripts read. */
static void print_what_waits(struct bank_client *bank)
{
    DEFER(json_unref) json_t *status = NULL;
    if (bank_client_ask(bank, "/control/status", &status) != GZ_OK) return;
    const json_t *comeback = json_object_get(status, "comeback");
    if (json_is_object(comeback))
        fprintf(stderr, "还须确认无其他副本在运行，方可继续存证：guzheng restore --old-is-off %s\n",
                json_string_value(json_object_get(comeback, "folder")));
}

static enum gz_err run(const struct options *o, bool *is_settled)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(json_unref) json_t                    *answer = NULL;
    TRY(bank_client_open_to(SERVICE_EITHER, o->socket, &bank));
    DEFER(json_unref)
    json_t *request = json_pack("{s:b, s:s*}", "unnoted", o->unnoted, "by", o->by);
    TRY(bank_client_call(bank, "/control/import", request, &answer));
    const bool is_done = json_is_true(json_object_get(answer, "done"));
    *is_settled = is_done || member_number(answer, "submissions") == 0;
    if (o->json) {
        json_dumpf(answer, stdout, JSON_INDENT(1));
        putchar('\n');
    } else print_people(answer, is_done, o);
    if (json_object_get(answer, "filings") != NULL)
        print_what_waits(bank); /* no court's platform */
    return GZ_OK;
}

int command_import(int argc, char **argv)
{
    struct options o = {0};
    bool           is_settled = false;
    if (!parse(argc, argv, &o)) {
        fputs(usage, stderr);
        return STATUS_USAGE;
    }
    if (o.help) return fputs(usage, stdout) < 0;
    if (run(&o, &is_settled) != GZ_OK) return 4;
    return is_settled ? STATUS_OK : 1;
}
