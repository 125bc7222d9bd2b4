/* guzheng drill: runs an emergency drill script (tools/drill), and sends its report to the bank's
 * server. The script itself is not given access to that server. */
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "app/operation/emergency_drills.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"

#define PYTHON "/usr/bin/python3"

enum { STATUS_MISSED = 1, STATUS_NOT_RECORDED = 1, STATUS_NO_ANSWER = 4, STATUS_SIGNAL = 128 };

static const char usage[] =
    "usage: guzheng drill list [--socket PATH] [--json]\n"
    "       guzheng drill run NAME --folder NEW [--ledger log|chain] [--by NAMES]\n"
    "                         [--socket PATH] [--json]\n"
    "       guzheng drill run load --folder NEW [--rate N] [--seconds N] [--users N] [--loans N]\n"
    "       guzheng drill record REPORT.json [--socket PATH]\n"
    "  list    内置的演练；加 --socket 则列出本行各项最近一次通过的时间\n"
    "  run     在新目录中建立虚构的银行和三家法院，边推送记录边演练；"
    "不涉及本行的数据与密钥。\n"
    "          NAME 是内置的演练，或自定义脚本 (.yaml)。"
    "报告是 NEW 中的 report.pdf 与 report.json\n"
    "  load    压力测试：同时推送、固证、起草、提交和查询。默认每秒 100 条记录（--rate），\n"
    "          持续 60 秒（--seconds），30 人查询（--users），起诉 20 笔贷款（--loans）\n"
    "  record  将其他机器上演练的报告登记到本行\n"
    "  --ledger  log：有见证的日志（默认）；chain：四个节点的联盟链\n"
    "  --by      参加人，写入报告；默认为当前系统用户\n"
    "  --socket  本行银行进程的套接字：报告登记为运行报告并上链，通过的演练重新起算一年\n"
    "退出码：0 通过，或已登记；1 未通过，或未登记；2 参数错误，或无法演练；\n"
    "        4 银行进程无响应，或演练后未登记\n";

struct drill_arguments {
    const char *name, *folder, *participants, *socket;
    /* Options that are passed on unchecked; the drill script validates them. */
    const char *ledger, *rate, *seconds, *users, *loans;
    bool        as_json;
};

/* --- Starting the script that runs a drill ---------------------------------------------------- */

struct drill_script_paths {
    char script[PATH_MAX];
    char program[PATH_MAX]; /* The path of this guzheng executable, which the drill script runs. */
};

/* Finds the Python script that runs emergency drills, in an installation or in the source tree
 * above the build folder. */
static bool find_drill_script(struct drill_script_paths *p)
{
    static const char *const places[] = {"../share/guzheng", "..", "../.."};
    const ssize_t            n = readlink("/proc/self/exe", p->program, PATH_MAX - 1);
    if (n <= 0 || access(PYTHON, X_OK) != 0) return false;
    p->program[n] = 0;
    const int folder_n = (int)(strrchr(p->program, '/') - p->program);
    for (size_t i = 0; i < COUNT_OF(places); i++) {
        const int length = snprintf(p->script, PATH_MAX, "%.*s/%s/tools/drill/player.py", folder_n,
                                    p->program, places[i]);
        if (length < PATH_MAX && access(p->script, R_OK) == 0) return true;
    }
    return false;
}

static const char *option_or_empty_string(const char *option)
{
    return option == NULL ? "" : option;
}

/* Executes the drill script in the forked child process. The script gets SIGTERM if this command
 * dies. If no drill is named, the NULL name ends the argument list early. */
static void exec_drill_script(const struct drill_script_paths *p, const struct drill_arguments *a,
                              const sigset_t *mask)
{
    (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
    (void)sigprocmask(SIG_SETMASK, mask, NULL);
    (void)execl(PYTHON, PYTHON, "-BEsXutf8", p->script, p->program, a->as_json ? "json" : "text",
                a->name, a->folder, option_or_empty_string(a->participants),
                option_or_empty_string(a->ledger), option_or_empty_string(a->rate),
                option_or_empty_string(a->seconds), option_or_empty_string(a->users),
                option_or_empty_string(a->loans), NULL);
    perror("guzheng drill: " PYTHON);
    _exit(STATUS_USAGE);
}

/* Forwards termination signals to the drill script, and waits until the script has stopped its own
 * processes and exited. */
static int wait_for_drill_script(pid_t drill_runner, const sigset_t *awaited)
{
    int status = 0, number;
    while (waitpid(drill_runner, &status, WNOHANG) == 0)
        if (sigwait(awaited, &number) == 0 && number != SIGCHLD) (void)kill(drill_runner, number);
    return WIFEXITED(status) ? WEXITSTATUS(status) : STATUS_SIGNAL + WTERMSIG(status);
}

static int spawn_drill_script(const struct drill_script_paths *p, const struct drill_arguments *a)
{
    static const int numbers[] = {SIGCHLD, SIGINT, SIGTERM, SIGHUP};
    sigset_t         awaited, before;
    (void)signal(SIGCHLD, SIG_DFL); /* If SIGCHLD were ignored, the exit status would be lost. */
    (void)sigemptyset(&awaited);
    for (size_t i = 0; i < COUNT_OF(numbers); i++) (void)sigaddset(&awaited, numbers[i]);
    (void)sigprocmask(SIG_BLOCK, &awaited, &before);
    const pid_t drill_runner = fork();
    if (drill_runner == 0) exec_drill_script(p, a, &before);
    if (drill_runner < 0) perror("guzheng drill");
    const int status =
        drill_runner < 0 ? STATUS_USAGE : wait_for_drill_script(drill_runner, &awaited);
    (void)sigprocmask(SIG_SETMASK, &before, NULL);
    return status;
}

/* Runs the drill script. If no drill is named, the script lists the available drills. */
static int find_and_run_drill_script(const struct drill_arguments *a)
{
    struct drill_script_paths p;
    if (!find_drill_script(&p)) {
        fputs("guzheng drill: 本机缺少演练程序或 " PYTHON
              "：请在装有 Debian 安装包的机器上演练，再用 guzheng drill record 登记报告\n",
              stderr);
        return STATUS_USAGE;
    }
    return spawn_drill_script(&p, a);
}

/* --- Exchanging drill reports with the bank's process ----------------------------------------- */

static enum gz_err fetch_drill_history(const char *socket, json_t **answer)
{
    DEFER(bank_client_close) struct bank_client *client = NULL;
    TRY(bank_client_open(socket, &client));
    return bank_client_ask(client, "/control/drills", answer);
}

static int print_last_passed_drills(const struct drill_arguments *a)
{
    DEFER(json_unref) json_t *answer = NULL;
    if (fetch_drill_history(a->socket, &answer) != GZ_OK) return STATUS_NO_ANSWER;
    if (a->as_json) return json_dumpf(answer, stdout, JSON_INDENT(1)) != 0 || putchar('\n') < 0;
    JSON_EACH(row, json_object_get(answer, "drills")) {
        const char *name = json_member_str(row, "name"), *at = json_member_str(row, "passed_at");
        if (at[0] == 0) printf("%-16s 尚无通过的演练\n", name);
        else printf("%-16s 最近一次通过：%.10s\n", name, at);
    }
    return STATUS_OK;
}

static int send_drill_report_to_bank(const char *socket, const char *path, FILE *output)
{
    DEFER(bank_client_close) struct bank_client *client = NULL;
    DEFER(buf_fini) struct buf                   text = {0};
    DEFER(json_unref) json_t                    *answer = NULL, *request = NULL;
    if (file_read(path, DRILL_REPORT_MAX, &text) == GZ_OK)
        request = json_pack("{ss%}", "report", (const char *)text.p, text.n);
    if (request == NULL) {
        fprintf(stderr, "guzheng drill: %s 无法读取，或不是演练的 report.json\n", path);
        return STATUS_NOT_RECORDED;
    }
    enum gz_err e = bank_client_open(socket, &client);
    if (e == GZ_OK) e = bank_client_call(client, "/control/drills", request, &answer);
    if (e != GZ_OK) return e == GZ_IO ? STATUS_NO_ANSWER : STATUS_NOT_RECORDED;
    fputs("报告已登记为本行的运行报告\n", output);
    return STATUS_OK;
}

/* Runs a drill and records its report. Contacts the bank process first, so that a wrong socket is
 * noticed before the drill runs. */
static int run_drill(const struct drill_arguments *a)
{
    DEFER(json_unref) json_t *answer = NULL;
    char                      path[PATH_MAX];
    if (a->socket != NULL && fetch_drill_history(a->socket, &answer) != GZ_OK)
        return STATUS_NO_ANSWER;
    const int status = find_and_run_drill_script(a);
    if (a->socket == NULL || status > STATUS_MISSED) return status;
    if (path_join(a->folder, "report.json", path, sizeof path) == GZ_OK &&
        send_drill_report_to_bank(a->socket, path, a->as_json ? stderr : stdout) == STATUS_OK)
        return status;
    fputs("guzheng drill: 报告未登记；排除原因后用 guzheng drill record 补登\n", stderr);
    return STATUS_NO_ANSWER;
}

/* --- The entry point of guzheng drill --------------------------------------------------------- */

int command_drill(int argc, char **argv)
{
    struct drill_arguments      a = {0};
    bool                        is_help = false;
    const struct command_option options[] = {{"folder", .text = &a.folder},
                                             {"by", .text = &a.participants},
                                             {"socket", .text = &a.socket},
                                             {"json", .flag = &a.as_json},
                                             {"rate", .text = &a.rate},
                                             {"seconds", .text = &a.seconds},
                                             {"users", .text = &a.users},
                                             {"loans", .text = &a.loans},
                                             {"ledger", .text = &a.ledger},
                                             {"help", .flag = &is_help, .stops_parsing = true},
                                             {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (is_help) return fputs(usage, stdout) < 0;
    const int   arguments_n = argc - optind;
    const char *verb = arguments_n > 0 ? argv[optind] : "";
    if (arguments_n == 2) a.name = argv[optind + 1];
    if (arguments_n == 2 && strcmp(verb, "run") == 0 && a.folder != NULL && a.folder[0] != 0)
        return run_drill(&a);
    if (a.folder != NULL || a.participants != NULL || a.rate != NULL || a.seconds != NULL ||
        a.users != NULL || a.loans != NULL || a.ledger != NULL)
        return print_usage_and_fail(usage);
    if (arguments_n == 1 && strcmp(verb, "list") == 0)
        return a.socket == NULL ? find_and_run_drill_script(&a) : print_last_passed_drills(&a);
    if (arguments_n != 2 || strcmp(verb, "record") != 0 || a.as_json)
        return print_usage_and_fail(usage);
    return send_drill_report_to_bank(a.socket, a.name, stdout);
}
