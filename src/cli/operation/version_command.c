/* guzheng version: shows the installed version, and which processes still run an older one. */
#include <stdio.h>
#include <string.h>

#include "cli/commands.h"
#include "cli/operation/running_services.h"
#include "cli/print_usage_error.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { STATUS_RUNS_OLD = 1, STATUS_UNKNOWN = 4 };

static const char usage[] =
    "usage: guzheng version [--json]\n"
    "  已安装的版本，以及本机上由它启动的各进程运行的版本。升级不重启进程：仍运行旧程序的以 ! 开头。\n"
    "  其他用户的进程仅 root 可见。\n"
    "退出码：0 无进程运行旧程序，1 有，2 参数错误，4 有进程无法查看\n";

struct service_version_listing {
    json_t *processes; /* The JSON output; NULL to print text lines instead. */
    size_t  total_n, replaced_n;
};

static void print_running_service(const struct running_service *c)
{
    printf("%s %s（进程 %ld，%s）", c->is_replaced ? "!" : " ", c->command, c->pid, c->config);
    if (!c->is_replaced) printf("运行的是已安装的 %s\n", c->version.number);
    else if (c->unit[0] == 0) printf("仍在运行旧版本 %s：请重启该进程\n", c->version.number);
    else printf("仍在运行旧版本 %s：systemctl restart %s\n", c->version.number, c->unit);
}

static enum gz_err add_service_to_version_listing(void *ctx, const struct running_service *c)
{
    struct service_version_listing *l = ctx;
    l->total_n++;
    l->replaced_n += c->is_replaced;
    if (l->processes == NULL) {
        print_running_service(c);
        return GZ_OK;
    }
    /* If the configuration file's path is not valid UTF-8, "config" is null in the JSON. */
    json_t *process = json_pack("{sI ss so? so? ss sb}", "pid", (json_int_t)c->pid, "command",
                                c->command, "config", json_string(c->config), "unit",
                                c->unit[0] == 0 ? NULL : json_string(c->unit), "version",
                                c->version.number, "is_replaced", c->is_replaced);
    return json_append(l->processes, process);
}

static enum gz_err print_versions_as_json(json_t *processes, size_t hidden_n)
{
    DEFER(json_unref) json_t *all =
        json_pack("{ss ss sO sI}", "version", version_own()->number, "commit",
                  version_own()->commit, "processes", processes, "hidden", (json_int_t)hidden_n);
    if (all == NULL) return GZ_MEMORY;
    return json_dumpf(all, stdout, JSON_INDENT(1)) == 0 && putchar('\n') != EOF ? GZ_OK : GZ_IO;
}

int command_version(int argc, char **argv)
{
    const bool as_json = argc == 2 && strcmp(argv[1], "--json") == 0;
    if (argc == 2 && strcmp(argv[1], "--help") == 0) return fputs(usage, stdout) < 0;
    if (argc > 1 && !as_json) return print_usage_and_fail(usage);
    DEFER(json_unref) json_t      *processes = as_json ? json_array() : NULL;
    struct service_version_listing listing = {.processes = processes};
    size_t                         hidden = 0;
    if (!as_json) printf("已安装 guzheng %s（%s）\n", version_own()->number, version_own()->commit);
    if (running_services_visit(add_service_to_version_listing, &listing, &hidden) != GZ_OK ||
        (as_json && print_versions_as_json(processes, hidden) != GZ_OK)) {
        (void)fputs("guzheng version: 无法读取 /proc，无法确定运行中的进程\n", stderr);
        return STATUS_UNKNOWN;
    }
    if (!as_json && hidden > 0)
        printf("  有 %zu 个进程属于其他用户，无法查看：请以 root 执行\n", hidden);
    else if (!as_json && listing.total_n == 0) puts("  无运行中的进程");
    if (listing.replaced_n > 0) return STATUS_RUNS_OLD;
    return hidden > 0 ? STATUS_UNKNOWN : STATUS_OK;
}
