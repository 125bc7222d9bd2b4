/* guzheng robot collect, tasks, stop, again, reply, account and permission: the commands that
 * manage robots through the bank process. */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "cli/bank_client.h"
#include "cli/kept_session.h"
#include "cli/read_password.h"
#include "cli/robot/robot_script_files.h"
#include "cli/robot/robot_commands.h"
#include "cli/print_usage_error.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"

enum { STATUS_REFUSED = 1, STATUS_FAILED = 4 };

static const char usage[] =
    "usage: guzheng robot collect CONTRACT… --user NAME [--from 20:00]\n"
    "       guzheng robot tasks --user NAME [--json]\n"
    "       guzheng robot stop|again TASK --user NAME\n"
    "       guzheng robot reply QUESTION ANSWER --user NAME\n"
    "       guzheng robot account SYSTEM NAME --by NAME [--account FILE]\n"
    "       guzheng robot permission SYSTEM --by NAME [--document NO --hours 08:30-17:30 --rate N\n"
    "                                                [--every-day]]\n"
    "  collect     由机器人到各系统采集这些合同的立案信息；密码从标准输入读取；\n"
    "              --from 开始时间，未指定则立即执行\n"
    "  tasks       机器人的任务；stop 停止一项，again 从安全点重新开始\n"
    "  reply       应答机器人的提问，如验证码\n"
    "  account     登记机器人在某系统的账号 (FILE：地址、用户、密码等，YAML，权限 0600)；\n"
    "              未指定 FILE 则删除\n"
    "  permission  登记法院对其网站的书面许可：文号、时段、每小时次数；未指定文号则撤销\n"
    "  --every-day 许可也包括休息日；未指定则只在工作日办理\n"
    "  --socket PATH 为银行进程的套接字，默认 $GUZHENG_SOCKET\n"
    "退出码：0 完成，1 被拒绝，2 参数错误，4 银行进程无响应\n";

struct robot_admin_options {
    const char *subcommand, *socket, *user, *operator_name, *account, *document, *hours,
        *start_time;
    uint64_t rate;
    bool     json, help, every_day;
    int      names_n;
    char   **names;
};

static const struct robot_admin_subcommand {
    const char *name;
    int         min_arguments, max_arguments;
    bool        needs_sign_in;
} verbs[] = {{"collect", 1, INT_MAX, true}, {"tasks", 0, 0, true}, {"stop", 1, 1, true},
             {"again", 1, 1, true},         {"reply", 2, 2, true}, {"account", 2, 2, false},
             {"permission", 1, 1, false}};

static bool parse_robot_admin_options(int argc, char **argv, struct robot_admin_options *o)
{
    o->subcommand = argv[0];
    const struct command_option options[] = {
        {"socket", .text = &o->socket},       {"user", .text = &o->user},
        {"by", .text = &o->operator_name},    {"account", .text = &o->account},
        {"document", .text = &o->document},   {"hours", .text = &o->hours},
        {"from", .text = &o->start_time},     {"rate", .number = &o->rate, .max = INT32_MAX},
        {"every-day", .flag = &o->every_day}, {"json", .flag = &o->json},
        {"help", .flag = &o->help},           {0}};
    if (!options_parse(argc, argv, options)) return false;
    o->names = argv + optind;
    o->names_n = argc - optind;
    for (size_t i = 0; i < COUNT_OF(verbs); i++)
        if (strcmp(verbs[i].name, o->subcommand) == 0)
            return o->help ||
                   (o->names_n >= verbs[i].min_arguments && o->names_n <= verbs[i].max_arguments &&
                    (verbs[i].needs_sign_in ? o->user != NULL || saved_session_token_exists()
                                            : o->operator_name != NULL));
    return false;
}

/* --- Building the robot management requests to the bank process ------------------------------- */

/* Parses a time such as "08:30" into minutes since midnight. */
static bool parse_minutes_since_midnight(struct bytes text, int *out)
{
    uint64_t hour = 0, minute = 0;
    if (text.n != 5 || text.p[2] != ':') return false;
    const bool is_time =
        text_to_u64(bytes_slice(text, text.p[0] == '0' ? 1 : 0, 2), 24, &hour) == GZ_OK &&
        text_to_u64(bytes_slice(text, text.p[3] == '0' ? 4 : 3, 5), 59, &minute) == GZ_OK;
    *out = (int)(60 * hour + minute);
    return is_time;
}

/* Parses a range such as "08:30-17:30". */
static bool parse_opening_hours(const char *text, int *opens, int *closes)
{
    const struct bytes all = text == NULL ? (struct bytes){0} : bytes_str(text);
    const size_t       dash = bytes_find(all, '-');
    return dash < all.n && parse_minutes_since_midnight(bytes_slice(all, 0, dash), opens) &&
           parse_minutes_since_midnight(bytes_slice(all, dash + 1, all.n), closes);
}

static enum gz_err build_website_permission_request(const struct robot_admin_options *o, json_t **r)
{
    int opens = 0, closes = 0;
    *r = json_pack("{s:s, s:s}", "system", o->names[0], "by", o->operator_name);
    if (o->document == NULL) return GZ_OK;
    if (!parse_opening_hours(o->hours, &opens, &closes)) {
        fputs("guzheng robot: --hours 须写作 08:30-17:30\n", stderr);
        return GZ_MALFORMED;
    }
    json_object_set_new(*r, "document", json_string(o->document));
    json_object_set_new(*r, "opens", json_integer(opens));
    json_object_set_new(*r, "closes", json_integer(closes));
    json_object_set_new(*r, "per_hour", json_integer((json_int_t)o->rate));
    json_object_set_new(*r, "every_day", json_boolean(o->every_day));
    return GZ_OK;
}

static enum gz_err build_website_account_request(const struct robot_admin_options *o, json_t **r)
{
    json_t *values = NULL;
    *r = json_pack("{s:s, s:s, s:s}", "system", o->names[0], "name", o->names[1], "by",
                   o->operator_name);
    if (o->account == NULL) return GZ_OK;
    TRY(robot_script_read_website_account(o->account, &values));
    if (json_string_length(json_object_get(values, "地址")) == 0) {
        fprintf(stderr,
                "guzheng robot: %s: 缺少 地址：该系统首页的网址，如 地址: http://10.1.2.3/xd/\n",
                o->account);
        json_decref(values);
        return GZ_MALFORMED;
    }
    return json_put(*r, "values", values);
}

static enum gz_err build_task_management_request(const struct robot_admin_options *o, json_t **r)
{
    DEFER(password_input_fini) struct buf password = {0};
    DEFER(buf_fini) struct buf            why = {0};
    const enum gz_err e = o->user == NULL ? GZ_OK : password_input_read(&password, &why);
    /* With a saved session no password is read. Allocate the buffer anyway, so that the password is
     * sent as an empty string. */
    TRY(buf_reserve(&password, 1));
    if (e != GZ_OK) fprintf(stderr, "guzheng robot: %.*s", (int)why.n, (const char *)why.p);
    TRY(e);
    *r = json_pack("{s:s*, s:s%}", "user", o->user, "password", password.p, password.n);
    if (strcmp(o->subcommand, "collect") == 0) {
        json_t *contracts = json_array();
        for (int i = 0; i < o->names_n; i++)
            json_array_append_new(contracts, json_string(o->names[i]));
        json_object_set_new(*r, "contracts", contracts);
        if (o->start_time != NULL) json_object_set_new(*r, "from", json_string(o->start_time));
    } else if (o->names_n > 0) {
        const char *member = strcmp(o->subcommand, "reply") == 0 ? "question" : "task";
        uint64_t    number = 0;
        if (text_to_u64(bytes_str(o->names[0]), INT64_MAX, &number) != GZ_OK) {
            fprintf(stderr, "guzheng robot: %s 不是编号\n", o->names[0]);
            return GZ_MALFORMED;
        }
        json_object_set_new(*r, member, json_integer((json_int_t)number));
    }
    if (strcmp(o->subcommand, "reply") == 0)
        json_object_set_new(*r, "answer", json_string(o->names[1]));
    return GZ_OK;
}

/* --- Printing the bank process's responses about robots --------------------------------------- */

static int print_robot_admin_response(const struct robot_admin_options *o, const json_t *answer)
{
    const json_t *tasks = json_object_get(answer, "tasks");
    const json_t *refused = json_object_get(answer, "refused");
    const json_t *questions = json_object_get(answer, "questions");
    if (o->json) {
        (void)json_dumpf(answer, stdout, JSON_INDENT(1));
        return putchar('\n') == EOF ? STATUS_FAILED : STATUS_OK;
    }
    JSON_EACH(row, tasks)
        printf("%lld  %s  %s  %s  %s\n", json_member_int(row, "id"),
               json_member_str(row, "contract_no"), json_member_str(row, "name"),
               json_member_str(row, "label"), json_member_str(row, "why"));
    JSON_EACH(row, questions)
        printf("待应答 %lld  任务 %lld  %s（图见 --json 的 picture）\n",
               json_member_int(row, "question"), json_member_int(row, "task"),
               json_member_str(row, "text"));
    if (o->operator_name != NULL)
        printf("%s %s\n", o->account != NULL || o->document != NULL ? "已登记" : "已删除",
               o->names[0]);
    if (json_object_get(answer, "asked") != NULL)
        printf("已交办机器人：%lld 份合同%s%s\n", json_member_int(answer, "asked"),
               *json_member_str(answer, "begins") == 0 ? "" : "，",
               json_member_str(answer, "begins"));
    JSON_EACH(row, refused)
        printf("未交办  %s  %s\n", json_member_str(row, "contract_no"),
               json_member_str(row, "why"));
    return json_array_size(refused) > 0 ? STATUS_REFUSED : STATUS_OK;
}

int robot_admin_command(int argc, char **argv)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(json_unref) json_t                    *request = NULL;
    DEFER(json_unref) json_t                    *answer = NULL;
    struct robot_admin_options                   o = {0};
    if (!parse_robot_admin_options(argc, argv, &o)) return print_usage_and_fail(usage);
    if (o.help) return fputs(usage, stdout) < 0;
    enum gz_err e =
        o.user != NULL || o.operator_name == NULL ? build_task_management_request(&o, &request)
        : strcmp(o.subcommand, "permission") == 0 ? build_website_permission_request(&o, &request)
                                                  : build_website_account_request(&o, &request);
    if (e != GZ_OK || request == NULL) return STATUS_REFUSED;
    json_object_set_new(request, "act",
                        json_string(strcmp(o.subcommand, "tasks") == 0 ? "list" : o.subcommand));
    e = bank_client_open(o.socket, &bank);
    if (e == GZ_OK) e = bank_client_call(bank, "/control/robots", request, &answer);
    if (e != GZ_OK) return e == GZ_IO ? STATUS_FAILED : STATUS_REFUSED;
    return print_robot_admin_response(&o, answer);
}
