/* guzheng alarm: lists a running process's alarms, records how an alarm was handled, or prints
 * alerting rules for Prometheus. */
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "api/operation/alarm_control.h"
#include "cli/print_alarm.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/operation/prometheus_alert_rules.h"
#include "cli/print_usage_error.h"
#include "host/alarm_json.h"
#include "host/file.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"
#include "process/court_config.h"
#include "process/pair_config.h"
#include "process/process_config.h"

enum { STATUS_ALARM = 1, STATUS_NOT_NOTED = 1, STATUS_NO_ANSWER = 4 };
enum {
    ANSWER_MS = 5000,
    ANSWER_MAX = 1024 * 1024,
    NOTE_WAIT_MS = 15 * 1000,
    NOTE_STEP_MS = 50,
    /* The file with the operator's note is world-readable, because the witness or node that reads
     * it may run as another user. The enclosing folder's mode keeps others out. */
    NOTE_FILE_MODE = 0644,
};

static const char usage[] =
    "usage: guzheng alarm list [--config F | --socket PATH] [--json]\n"
    "       guzheng alarm note CODE [--subject S] --by NAME --text TEXT\n"
    "                          [--config F | --socket PATH]\n"
    "       guzheng alarm rules [--job NAME]\n"
    "  list   运行中的进程现有的告警；须运维人员立即处理的以 ! 开头\n"
    "  note   登记处理人和处理情况。须人工处理的告警就此结束；其余的不再上报，"
    "原因消除后自行结束\n"
    "  rules  输出 Prometheus 的告警规则\n"
    "  --config   银行、法院平台、共签进程或节点的配置文件\n"
    "  --socket   银行或法院平台的套接字；默认 $GUZHENG_SOCKET，"
    "否则 /run/guzheng/bank.sock\n"
    "  --subject  告警的对象，如 list 所列；未指定则为该代码的全部告警\n"
    "  --job      Prometheus 抓取各进程所用的 job 名，默认 guzheng\n"
    "退出码：0 无告警，或已登记；1 有告警，或登记失败；2 参数错误；4 进程无响应。\n"
    "        用 --json 时，只要有响应即为 0\n";

struct alarm_command_arguments {
    const char *config, *socket, *subject, *operator_name, *note_text, *job;
    bool        as_json;
};

/* --- Contacting the process that raised the alarms -------------------------------------------- */

struct address_of_process_with_alarms {
    struct config      *config;
    enum socket_service service;
    /* The control socket of a bank or court platform; NULL for the default. */
    const char         *socket;
    char                url[128]; /* The URL of a witness or node; "" for other processes. */
};

static void address_of_process_with_alarms_fini(struct address_of_process_with_alarms *p)
{
    config_free(&p->config);
}

static bool config_matches_schema(const char *path, const struct config_row *rows, size_t n,
                                  struct config **out)
{
    DEFER(buf_fini) struct buf defects = {0};
    return config_read(path, rows, n, out, &defects) == GZ_OK;
}

/* Finds the socket or URL of the process. The settings in its configuration reveal its type. */
static enum gz_err find_process_address(const struct alarm_command_arguments  *a,
                                        struct address_of_process_with_alarms *p)
{
    p->socket = a->socket;
    p->service = SERVICE_EITHER;
    if (a->config == NULL) return GZ_OK;
    const bool is_bank = config_matches_schema(a->config, bank_config, bank_config_n, &p->config);
    if (is_bank || config_matches_schema(a->config, court_config, court_config_n, &p->config)) {
        p->service = is_bank ? SERVICE_BANK : SERVICE_COURT;
        p->socket = config_text(p->config, "socket");
        return GZ_OK;
    }
    if (!config_matches_schema(a->config, witness_config, witness_config_n, &p->config) &&
        !config_matches_schema(a->config, node_config, node_config_n, &p->config)) {
        fprintf(stderr,
                "guzheng alarm: %s 无法读取，或不是银行、法院平台、共签进程、节点的配置："
                "请用 guzheng check-config 检查\n",
                a->config);
        return GZ_MALFORMED;
    }
    const char *address = config_text(p->config, "listen_address");
    const bool  is_v6 = strchr(address, ':') != NULL;
    (void)snprintf(p->url, sizeof p->url, "http://%s%s%s:%lld/alarms", is_v6 ? "[" : "", address,
                   is_v6 ? "]" : "", (long long)config_integer(p->config, "listen_port"));
    return GZ_OK;
}

static enum gz_err fetch_alarms(const char *url, json_t **answer)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    DEFER(http_answer_fini) struct http_answer  a = {0};
    TRY(http_client_new(&http));
    if (http_get(http, url, ANSWER_MS, ANSWER_MAX, &a) == GZ_OK && a.status == 200)
        *answer = json_parse(buf_bytes(&a.body));
    if (*answer != NULL) return GZ_OK;
    fprintf(stderr, "guzheng alarm: %s 无响应：请检查该进程是否在运行，升级后是否已重启\n", url);
    return GZ_IO;
}

/* Fetches the alarms. Every error is reported on standard error. */
static enum gz_err fetch_alarms_or_print_error(const struct address_of_process_with_alarms *p,
                                               json_t                                     **answer)
{
    DEFER(bank_client_close) struct bank_client *client = NULL;
    if (p->url[0] != 0) return fetch_alarms(p->url, answer);
    TRY(bank_client_open_to(p->service, p->socket, &client));
    return bank_client_ask(client, "/control/alarms", answer);
}

/* --- guzheng alarm list: printing the active alarms ------------------------------------------- */

static int list_alarms(const struct alarm_command_arguments        *a,
                       const struct address_of_process_with_alarms *p)
{
    DEFER(json_unref) json_t                *answer = NULL;
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    if (fetch_alarms_or_print_error(p, &answer) != GZ_OK ||
        alarm_list_decode(json_object_get(answer, "alarms"), &list) != GZ_OK)
        return STATUS_NO_ANSWER;
    if (a->as_json) {
        if (json_dumpf(answer, stdout, JSON_INDENT(1)) == 0) putchar('\n');
        return STATUS_OK;
    }
    for (size_t i = 0; i < list.n; i++) alarm_print_line(&list.alarms[i]);
    if (list.n == 0) puts("暂无告警");
    return list.n == 0 ? STATUS_OK : STATUS_ALARM;
}

/* --- guzheng alarm note: acknowledging an alarm ----------------------------------------------- */

/* The number of active alarms that match an operator's acknowledgement, and how many of them are
 * not acknowledged yet. */
struct matching_alarm_counts {
    size_t active, unacknowledged;
};

static enum gz_err count_matching_alarms(const struct address_of_process_with_alarms *p,
                                         const struct alarm_operator_note            *note,
                                         struct matching_alarm_counts                *out)
{
    DEFER(json_unref) json_t                *answer = NULL;
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    TRY(fetch_alarms_or_print_error(p, &answer));
    TRY(alarm_list_decode(json_object_get(answer, "alarms"), &list));
    *out = (struct matching_alarm_counts){0};
    for (const struct alarm *a = list.alarms; a < list.alarms + list.n; a++) {
        if (a->code != note->code) continue;
        if (note->subject != NULL && strcmp(a->subject, note->subject) != 0) continue;
        out->active++;
        out->unacknowledged += a->noted_at.s == 0;
    }
    return GZ_OK;
}

/* Passes the operator's acknowledgement of an alarm to a witness or node as a file, and waits for
 * that process to read and remove the file. */
static enum gz_err send_acknowledgement_as_file(const struct address_of_process_with_alarms *p,
                                                const json_t *request)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[PROCESS_PATH_MAX + 32];
    const int64_t              end_ms = clock_monotonic_ms() + NOTE_WAIT_MS;
    TRY(json_add_text(request, &text));
    TRY(path_join(pair_state_folder(p->config), ALARM_NOTE_FILE, path, sizeof path));
    if (file_create(path, buf_bytes(&text), NOTE_FILE_MODE) != GZ_OK) {
        fprintf(stderr,
                "guzheng alarm: 无法写入 %s：请以该进程的用户运行；他人正在登记的，请稍后重试\n",
                path);
        return GZ_IO;
    }
    while (access(path, F_OK) == 0 && clock_monotonic_ms() < end_ms)
        (void)nanosleep(&(struct timespec){0, NOTE_STEP_MS * 1000000L}, NULL);
    (void)unlink(path);
    return GZ_OK;
}

static enum gz_err send_acknowledgement(const struct address_of_process_with_alarms *p,
                                        const struct alarm_operator_note            *note)
{
    DEFER(bank_client_close) struct bank_client *client = NULL;
    DEFER(json_unref) json_t                    *answer = NULL;
    DEFER(json_unref) json_t                    *request =
        json_pack("{ss ss* ss ss}", "code", alarm_row_of(note->code)->code, "subject",
                  note->subject, "by", note->operator_name, "text", note->text);
    if (p->url[0] != 0) return send_acknowledgement_as_file(p, request);
    TRY(bank_client_open_to(p->service, p->socket, &client));
    return bank_client_call(client, "/control/alarms", request, &answer);
}

static int print_alarm_command_error(int status, const char *message)
{
    fprintf(stderr, "guzheng alarm: %s\n", message);
    return status;
}

static int acknowledge_alarm(const struct alarm_command_arguments        *a,
                             const struct address_of_process_with_alarms *p, const char *code)
{
    struct alarm_operator_note note = {
        .subject = a->subject, .operator_name = a->operator_name, .text = a->note_text};
    struct matching_alarm_counts before, after;
    if (alarm_code_decode(bytes_str(code), &note.code) != GZ_OK)
        return print_alarm_command_error(STATUS_USAGE,
                                         "告警代码不存在：代码见 guzheng alarm list 各行末尾");
    if (a->operator_name == NULL || a->note_text == NULL || alarm_note_validate(&note) != GZ_OK)
        return print_alarm_command_error(STATUS_USAGE,
                                         "须写明处理人 (--by，至多 21 个汉字) 与处理情况 (--text，"
                                         "至多 666 个汉字)，不能含密码等内容");
    if (count_matching_alarms(p, &note, &before) != GZ_OK) return STATUS_NO_ANSWER;
    if (before.active == 0)
        return print_alarm_command_error(STATUS_NOT_NOTED,
                                         "当前无此告警：代码与对象见 guzheng alarm list");
    if (send_acknowledgement(p, &note) != GZ_OK) return STATUS_NOT_NOTED;
    if (count_matching_alarms(p, &note, &after) != GZ_OK) return STATUS_NO_ANSWER;
    if (after.unacknowledged > 0)
        return print_alarm_command_error(
            STATUS_NOT_NOTED, "告警未结束：登记失败，或告警再次发生；原因见该进程的日志");
    puts(after.active == 0 ? "已登记，告警结束" : "已登记；告警在原因消除后结束");
    return STATUS_OK;
}

/* --- The entry point of guzheng alarm --------------------------------------------------------- */

static int print_prometheus_rules(const char *job)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    if (job[0] == 0 || job[strspn(job, plain)] != 0)
        return print_alarm_command_error(STATUS_USAGE, "--job 只能有字母、数字与 - _ .");
    alarm_rules_print(job);
    return fflush(stdout) == 0 ? STATUS_OK : STATUS_NO_ANSWER;
}

int command_alarm(int argc, char **argv)
{
    DEFER(address_of_process_with_alarms_fini) struct address_of_process_with_alarms place = {0};
    struct alarm_command_arguments a = {.job = "guzheng"};
    bool                           is_help = false;

    const struct command_option options[] = {{"config", .text = &a.config},
                                             {"socket", .text = &a.socket},
                                             {"subject", .text = &a.subject},
                                             {"by", .text = &a.operator_name},
                                             {"text", .text = &a.note_text},
                                             {"job", .text = &a.job},
                                             {"json", .flag = &a.as_json},
                                             {"help", .flag = &is_help, .stops_parsing = true},
                                             {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (is_help) return fputs(usage, stdout) < 0;
    const int   arguments_n = argc - optind;
    const char *verb = arguments_n > 0 ? argv[optind] : "";
    const bool  notes = arguments_n == 2 && strcmp(verb, "note") == 0;
    if (arguments_n == 1 && strcmp(verb, "rules") == 0) return print_prometheus_rules(a.job);
    if (!notes && (arguments_n != 1 || strcmp(verb, "list") != 0))
        return print_usage_and_fail(usage);
    if (a.config != NULL && a.socket != NULL) return print_usage_and_fail(usage);
    if (find_process_address(&a, &place) != GZ_OK) return STATUS_USAGE;
    return notes ? acknowledge_alarm(&a, &place, argv[optind + 1]) : list_alarms(&a, &place);
}
