/* guzheng log: lets the auditor search, export and verify the audit log. */
#include <stdio.h>
#include <unistd.h>

#include "base/text.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/read_password.h"
#include "cli/print_usage_error.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"

enum { EXIT_REFUSED = 1, EXIT_ALTERED = 3, EXIT_FAILED = 4, EXPORT_MODE = 0600 };

static const char usage[] =
    "usage: guzheng log find [条件] [--before N] [--json] --user NAME\n"
    "       guzheng log export [条件] --out FILE.csv --reason TEXT --user NAME\n"
    "       guzheng log check [--json] --user NAME\n"
    "  审计管理员查询、导出、比对操作日志；法院受理平台用 guzheng court log。\n"
    "  find       从新到旧列出 100 条；--before N 从第 N 条之后继续\n"
    "  export     导出为 CSV，单次至多 100000 条；不覆盖已有文件\n"
    "  check      逐条校验哈希值，并与账本中的全部摘要比对\n"
    "  --user     登录名；密码从标准输入读取。已用 guzheng sign-in 登录的可省略\n"
    "  --socket   进程的本机套接字\n"
    "条件：\n"
    "  --account  操作人的登录名或姓名\n"
    "  --name     操作的名称，如 批准起诉材料\n"
    "  --group    操作的类别，如 下载与导出\n"
    "  --action   权限的代码，如 suit.read；供程序使用\n"
    "  --thing    合同编号、案件编号、法院案号或其他编号\n"
    "  --from、--to  起止日期（含当日），如 2026-03-05\n"
    "退出码：0 完成，1 被拒绝，2 参数错误，3 日志被改动，4 进程无响应或文件无法写入\n";

struct audit_log_command {
    enum socket_service service;
    json_t             *request;
    const char         *socket, *out;
    bool                as_json, help;
};

/* Stores a command-line option's text in the JSON request, under the option's name. */
static bool store_text_option_in_json(const struct command_option *option, const char *value)
{
    return json_object_set_new(option->parse_target, option->name, json_string(value)) == 0;
}

static bool store_number_option_in_json(const struct command_option *option, const char *value)
{
    uint64_t n;
    return text_to_u64(bytes_str(value), INT64_MAX, &n) == GZ_OK &&
           json_object_set_new(option->parse_target, option->name, json_integer((json_int_t)n)) ==
               0;
}

static bool parse_audit_log_command(int argc, char **argv, struct audit_log_command *c)
{
    const struct command_option options[] = {
        {"account", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"action", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"name", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"group", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"thing", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"from", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"to", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"reason", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"user", .parse_value = store_text_option_in_json, .parse_target = c->request},
        {"before", .parse_value = store_number_option_in_json, .parse_target = c->request},
        {"socket", .text = &c->socket},
        {"out", .text = &c->out},
        {"json", .flag = &c->as_json},
        {"help", .flag = &c->help},
        {0}};
    if (!options_parse(argc, argv, options)) return false;
    if (c->help || optind + 1 != argc) return c->help;
    const char *verb = argv[optind];
    json_member_set(c->request, "act", bytes_str(verb));
    if (strcmp(verb, "export") == 0)
        return c->out != NULL && text_says_something(json_member_bytes(c->request, "reason"));
    return c->out == NULL && (strcmp(verb, "find") == 0 || strcmp(verb, "check") == 0);
}

static enum gz_err send_audit_log_request(const struct audit_log_command *c, json_t **answer)
{
    DEFER(bank_client_close) struct bank_client *client = NULL;
    DEFER(password_input_fini) struct buf        password = {0};
    DEFER(buf_fini) struct buf                   why = {0};
    if (!json_member_is(c->request, "user", "") && password_input_read(&password, &why) != GZ_OK) {
        (void)fprintf(stderr, "guzheng log: %.*s", (int)why.n, (const char *)why.p);
        return GZ_DENIED;
    }
    json_member_set(c->request, "password", buf_bytes(&password));
    TRY(bank_client_open_to(c->service, c->socket, &client));
    return bank_client_call(client, "/control/log", c->request, answer);
}

static void print_audit_log_lines(const json_t *answer)
{
    static const char *const columns[] = {"at",     "by",        "act",  "thing",  "result_label",
                                          "reason", "act_label", "item", "object", "case_number"};
    const json_t            *lines = json_object_get(answer, "lines"), *line = NULL;
    for (size_t i = 0; i < json_array_size(lines); i++) {
        line = json_array_get(lines, i);
        printf("%lld", json_member_int(line, "n"));
        for (size_t k = 0; k < COUNT_OF(columns); k++)
            printf("  %s",
                   json_member_is(line, columns[k], "") ? "-" : json_member_str(line, columns[k]));
        puts(json_member_bool(line, "is_intact") ? "" : "  [校验不符]");
    }
    if (line == NULL) puts("无符合条件的日志");
    if (json_member_bool(answer, "has_more"))
        printf("更早的日志请加 --before %lld\n", json_member_int(line, "n"));
}

static int save_audit_log_csv(const char *path, const json_t *answer)
{
    if (file_create(path, json_member_bytes(answer, "csv"), EXPORT_MODE) != GZ_OK) {
        (void)fprintf(stderr, "guzheng log: 无法写入 %s：请检查目录和权限\n", path);
        return EXIT_FAILED;
    }
    printf("已导出 %lld 条：%s\n", json_member_int(answer, "count"), path);
    return STATUS_OK;
}

static int run_audit_log_command(int argc, char **argv, enum socket_service service)
{
    DEFER(json_unref) json_t *request = json_object(), *answer = NULL;
    struct audit_log_command  c = {.service = service, .request = request};
    if (!parse_audit_log_command(argc, argv, &c)) return print_usage_and_fail(usage);
    if (c.help) return fputs(usage, stdout) < 0;
    if (c.out != NULL && access(c.out, F_OK) == 0) {
        (void)fprintf(stderr, "guzheng log: %s 已存在：请换一个文件名\n", c.out);
        return EXIT_REFUSED;
    }
    const enum gz_err e = send_audit_log_request(&c, &answer);
    if (e != GZ_OK) return e == GZ_IO ? EXIT_FAILED : EXIT_REFUSED;
    if (c.out != NULL) return save_audit_log_csv(c.out, answer);
    const bool is_check = json_member_is(request, "act", "check");
    if (c.as_json) {
        (void)json_dumpf(answer, stdout, JSON_INDENT(1));
        putchar('\n');
    } else if (is_check) {
        printf("%s。共 %lld 条，前 %lld 条的摘要已写入账本\n", json_member_str(answer, "says"),
               json_member_int(answer, "count"),
               json_member_int(json_object_get(answer, "head"), "count"));
    } else {
        print_audit_log_lines(answer);
    }
    return is_check && !json_member_is(answer, "verdict", "whole") ? EXIT_ALTERED : STATUS_OK;
}

int command_log(int argc, char **argv)
{
    return run_audit_log_command(argc, argv, SERVICE_BANK);
}

int command_court_log(int argc, char **argv)
{
    return run_audit_log_command(argc, argv, SERVICE_COURT);
}
