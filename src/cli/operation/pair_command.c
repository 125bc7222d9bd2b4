/* guzheng pair: shows which server of an active/standby pair is active, and whether the standby
 * could take over. */
#include <stdio.h>

#include "app/operation/pair_report.h"
#include "base/refusal.h"
#include "cli/commands.h"
#include "cli/pair_lines.h"
#include "cli/print_usage_error.h"
#include "host/json_ref.h"
#include "process/court_config.h"
#include "process/pair_config.h"
#include "process/pair_synced_files.h"
#include "process/pair_protections.h"
#include "process/process.h"
#include "process/process_store.h"

static const char usage[] =
    "usage: guzheng pair --config F [--json | --files | --forget-other]\n"
    "  显示主机和备机、其版本及最近一次切换。F 是银行或受理平台的配置，在任一台上执行均可。\n"
    "  备机就绪时，重启主机上的服务即完成交接。\n"
    "  --json          按 JSON 输出。role 是本机的角色：active、standby，或 none（未运行；\n"
    "                  进程崩溃的，至多 lease_time 之后）\n"
    "  --files         列出两台机器须相同的文件和目录，每行一个，不含数据和共享目录中的文件。\n"
    "                  无须连接数据库，也适用于单机的配置\n"
    "  --forget-other  另一台机器长期停用时使用：不再沿用它较严的保护性配置，重启本机服务后生效\n"
    "退出码：0 备机就绪、已列出或已清除，1 未就绪或失败，2 参数错误\n";

static enum gz_err read_pair_report(const struct config *c, struct pair_report *out,
                                    struct buf *why)
{
    DEFER(pg_lease_close) struct pg_lease *lease = NULL;
    const struct db_server server = process_database_server(c), own = process_home_server(c);
    if (!pair_is_configured(c))
        return refuse(why, GZ_CONFLICT, "配置中没有 shared_folder，不是主备部署");
    TRY(pg_lease_open(&server, &(struct pair_node){0}, config_integer(c, "lease_time"), &lease,
                      why));
    enum gz_err e = pg_lease_read(lease, &out->lease);
    if (e == GZ_OK) e = pg_lease_read_last_takeover(lease, &out->last_takeover);
    if (e != GZ_OK && e != GZ_MISSING)
        return refuse_all(why, e, "数据库不可用：", pg_lease_last_error(lease));
    memcpy(out->own_machine_id, own.home, sizeof out->own_machine_id);
    out->role = pair_role_from_lease(&out->lease, own.home);
    return GZ_OK;
}

static enum gz_err delete_saved_settings_of_standby_server(const struct config      *c,
                                                           const struct lease_state *s,
                                                           struct buf               *why)
{
    const struct db_server own = process_home_server(c);
    if (strcmp(s->active.installation_id, own.home) != 0 || s->standby.is_alive)
        return refuse(why, GZ_CONFLICT,
                      "须在主机上执行，且备机已停止。备机在运行的，请修改它的配置后重启");
    TRY(pair_protections_forget_peer(c, why));
    puts("已清除另一台机器的保护性配置：请重启本机的服务");
    return GZ_OK;
}

static int print_files_to_sync_to_standby(const char *path)
{
    DEFER(buf_fini) struct buf lines = {0}, why = {0};
    if (process_say("pair", "无法列出文件", pair_synced_files_list(path, &lines, &why), &why) !=
        GZ_OK)
        return PROCESS_FAILED;
    return fwrite(lines.p, 1, lines.n, stdout) == lines.n && fflush(stdout) == 0 ? STATUS_OK
                                                                                 : PROCESS_FAILED;
}

static int print_pair_report(const struct pair_report *r, const char *option)
{
    DEFER(json_unref) json_t *report = pair_report_encode(r);
    if (report == NULL) return PROCESS_FAILED;
    if (strcmp(option, "--json") != 0) {
        pair_lines_print(report, "");
        return pair_lines_print_verdict(report) ? STATUS_OK : PROCESS_FAILED;
    }
    if (json_dumpf(report, stdout, JSON_INDENT(1)) == 0) putchar('\n');
    return pair_report_problem_text(r) == NULL ? STATUS_OK : PROCESS_FAILED;
}

int command_pair(int argc, char **argv)
{
    DEFER(config_free) struct config *c = NULL;
    DEFER(buf_fini) struct buf        why = {0};
    struct pair_report                report = {0};
    const char                       *path = NULL, *option = "";
    for (int i = 1; i < argc; i++) {
        const char *word = argv[i];
        const bool  is_option = strcmp(word, "--json") == 0 || strcmp(word, "--files") == 0 ||
                                strcmp(word, "--forget-other") == 0;
        if (strcmp(word, "--help") == 0) return fputs(usage, stdout) < 0;
        if (strcmp(word, "--config") == 0 && path == NULL && i + 1 < argc) path = argv[++i];
        else if (is_option && option[0] == 0) option = word;
        else return print_usage_and_fail(usage);
    }
    if (path == NULL) return print_usage_and_fail(usage);
    if (strcmp(option, "--files") == 0) return print_files_to_sync_to_standby(path);
    enum gz_err e = process_read_either_config(path, &c, &why);
    if (e == GZ_OK) e = read_pair_report(c, &report, &why);
    if (process_say("pair", "无法查询", e, &why) != GZ_OK) return PROCESS_FAILED;
    if (strcmp(option, "--forget-other") != 0) return print_pair_report(&report, option);
    e = delete_saved_settings_of_standby_server(c, &report.lease, &why);
    return process_say("pair", "未能清除", e, &why) == GZ_OK ? STATUS_OK : PROCESS_FAILED;
}
