/* guzheng court events: lists, retries and closes the case system's skipped events, and shows and
 * sets the position in its feed. */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/command_line_options.h"
#include "host/json_ref.h"

enum { STATUS_REFUSED = 1, STATUS_FAILED = 4 };

static const char usage[] =
    "usage: guzheng court events [--socket PATH]\n"
    "       guzheng court events retry|close EVENT… [--socket PATH]\n"
    "       guzheng court events position N [--socket PATH]\n"
    "  以 JSON 列出读取位置（position），以及办案系统未能登记的节点及原因：\n"
    "  open 待处理，retry 待重新读取，passed 按对照文件无须登记（保留 30 天）。\n"
    "  position_lost 表示办案系统不再提供该位置上的节点，读取已停止；\n"
    "  holds_suits 表示平台恢复后尚未读完节点，起诉暂不发送。\n"
    "  retry  从办案系统重新读取；EVENT 为所列的 event\n"
    "  close  确认已补录或无须登记\n"
    "  position  从序号 N 之后读取，N 及以前的不再读取；0 为从头读取，已登记的不重复登记\n"
    "退出码：0 完成，1 被拒绝（未作改动），2 参数错误，4 受理平台无响应\n";

/* Builds the request from the words after the options. Returns NULL if they are wrong. */
static json_t *build_events_request(const char *act, char **words, int n)
{
    DEFER(json_unref) json_t *names = json_array();
    uint64_t                  position = 0;
    if (strcmp(act, "position") == 0) {
        if (n != 1 || text_to_u64(bytes_str(words[0]), INT64_MAX, &position) != GZ_OK) return NULL;
        return json_pack("{s:s, s:I}", "act", act, "position", (json_int_t)position);
    }
    if (n == 0 || (strcmp(act, "retry") != 0 && strcmp(act, "close") != 0)) return NULL;
    for (int i = 0; i < n; i++)
        if (json_array_append_new(names, json_string(words[i])) != 0) return NULL;
    return json_pack("{s:s, s:O}", "act", act, "events", names);
}

int command_court_events(int argc, char **argv)
{
    DEFER(bank_client_close) struct bank_client *platform = NULL;
    DEFER(json_unref) json_t                    *request = NULL, *answer = NULL;
    const char                                  *socket = NULL;
    bool                                         is_help = false;
    const struct command_option                  options[] = {
        {"socket", .text = &socket}, {"help", .flag = &is_help}, {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (is_help) return fputs(usage, stdout) < 0;
    const char *act = optind < argc ? argv[optind] : NULL;
    if (act != NULL) request = build_events_request(act, argv + optind + 1, argc - optind - 1);
    if (act != NULL && request == NULL) return print_usage_and_fail(usage);
    enum gz_err e = bank_client_open_to(SERVICE_COURT, socket, &platform);
    if (e == GZ_OK)
        e = act == NULL ? bank_client_ask(platform, "/control/events", &answer)
                        : bank_client_call(platform, "/control/events", request, &answer);
    if (e != GZ_OK) return e == GZ_IO ? STATUS_FAILED : STATUS_REFUSED;
    return json_dumpf(answer, stdout, JSON_INDENT(1)) == 0 && putchar('\n') != EOF ? STATUS_OK
                                                                                   : STATUS_FAILED;
}
