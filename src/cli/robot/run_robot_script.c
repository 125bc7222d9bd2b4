/* guzheng robot run, dry-run and learn: run one robot script (flow) in one browser, without a bank
 * process. */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/refusal.h"
#include "cli/robot/robot_script_files.h"
#include "cli/robot/learn_web_page_labels.h"
#include "cli/robot/robot_commands.h"
#include "cli/robot/print_robot_run_warnings.h"
#include "cli/robot/remember_court_website_draft.h"
#include "cli/print_usage_error.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/command_line_options.h"
#include "robot/duplicate_submission_report.h"
#include "robot/flow_runner.h"

enum { STATUS_STOPPED = 1, STATUS_FAILED = 4, ANSWER_SIZE = 256, FILE_MODE = 0600 };

static const char usage[] =
    "usage: guzheng robot run|dry-run|learn FLOW [--account FILE] [--set NAME=VALUE]…\n"
    "  按流程在浏览器中执行一遍；各步骤写入标准错误，读取的内容按 JSON 写入标准输出。\n"
    "  dry-run          在“只做一次”的步骤（如提交立案）之前停止；"
    "run 仅在本机的网站上执行该步骤\n"
    "  learn            同 dry-run；未找到的名称，列出页面文字供选择，"
    "选定后立即写入词典\n"
    "  --account FILE   该系统的地址和账号 (YAML，权限 0600)，流程中用 ${账号.…} 取用\n"
    "  --set NAME=VALUE 流程的参数；--values FILE 从 JSON 文件取\n"
    "  --words FILE     词典，默认为流程所在目录的 words.yaml\n"
    "  --folder FOLDER  浏览器的目录，截图和下载的文件也在其中，默认 var/robot\n"
    "  --repeat N       在同一浏览器中执行 N 遍\n"
    "  --visible        显示浏览器窗口\n"
    "  --site-roots FILE 本行证书机构的证书 (PEM 或 DER)，用于 https 的系统\n"
    "  --browser PROGRAM、--driver PROGRAM  浏览器及其驱动，默认 /usr/bin/chromium、"
    "chromedriver\n"
    "退出码：0 完成，1 中止（原因见标准错误），2 参数错误，4 浏览器不可用\n";

struct robot_run_options {
    const char     *flow, *account, *dictionary_file, *folder, *browser, *driver, *site_roots;
    json_t         *values;
    uint64_t        repeat;
    bool            is_dry, is_learning, is_visible, help;
    int64_t         screenshots_n; /* The number of screenshots so far. */
    struct browser *open_browser;
    struct remembered_website_draft_file draft;
};

static bool parse_robot_run_options(int argc, char **argv, struct robot_run_options *o)
{
    o->is_learning = strcmp(argv[0], "learn") == 0;
    o->is_dry = o->is_learning || strcmp(argv[0], "dry-run") == 0;
    const struct command_option options[] = {
        {"account", .text = &o->account},
        {"set", .parse_value = robot_parse_name_value_option, .parse_target = o->values},
        {"values", .parse_value = robot_parse_json_values_file_option, .parse_target = o->values},
        {"words", .text = &o->dictionary_file},
        {"folder", .text = &o->folder},
        {"repeat", .number = &o->repeat, .max = INT32_MAX},
        {"visible", .flag = &o->is_visible},
        {"browser", .text = &o->browser},
        {"driver", .text = &o->driver},
        {"site-roots", .text = &o->site_roots},
        {"help", .flag = &o->help},
        {0}};
    if (!options_parse(argc, argv, options)) return false;
    if (optind + 1 == argc) o->flow = argv[optind];
    return o->help || o->flow != NULL;
}

/* --- Callbacks that a running robot script invokes -------------------------------------------- */

static void print_script_step_timing(void *, const struct flow_step_report *report)
{
    fprintf(stderr, "%4u  %6lld ms  %s %.*s%s%.*s\n", report->line, (long long)report->duration_ms,
            report->verb, (int)(report->argument.n > 120 ? 120 : report->argument.n),
            (const char *)report->argument.p, report->result == GZ_OK ? "" : "  × ",
            (int)report->why.n, (const char *)report->why.p);
}

static enum gz_err write_screenshot_file(const struct robot_run_options *o, int64_t number,
                                         struct bytes png, char *path, size_t size)
{
    (void)snprintf(path, size, "%s/pictures/%03lld.png", o->folder, (long long)number);
    return file_replace(path, png, FILE_MODE);
}

static enum gz_err save_numbered_screenshot(void *ctx, const char *, struct bytes png,
                                            int64_t *number)
{
    struct robot_run_options *o = ctx;
    char                      path[PATH_MAX];
    *number = ++o->screenshots_n;
    return write_screenshot_file(o, *number, png, path, sizeof path);
}

static enum gz_err ask_on_terminal(void *ctx, const char *question, struct bytes png,
                                   struct buf *answer)
{
    struct robot_run_options *o = ctx;
    char                      path[PATH_MAX] = "", text[ANSWER_SIZE];
    if (png.n > 0) TRY(write_screenshot_file(o, ++o->screenshots_n, png, path, sizeof path));
    fprintf(stderr, "问：%s %s\n", question, path);
    if (fgets(text, sizeof text, stdin) == NULL) return GZ_BUSY;
    return buf_add(answer, (struct bytes){(uint8_t *)text, strcspn(text, "\r\n")});
}

static enum gz_err remember_draft_left_on_website(void *ctx, const json_t *saved)
{
    const struct robot_run_options *o = ctx;
    return remember_website_draft_in_file(&o->draft, saved);
}

/* Allows an irreversible step of a robot script, such as filing a lawsuit, only on a test website
 * on this machine. The reason is that no reviewer has approved the data given on the command
 * line. */
static enum gz_err allow_filing_only_on_local_website(void *ctx, struct buf *why)
{
    const struct robot_run_options *o = ctx;
    bool                            is_local = false;
    TRY(browser_loaded_only_local_pages(o->open_browser, &is_local));
    if (is_local) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  "未提交：目标为真实网站，而该材料未经复核。如需立案，请在银行起草、复核，"
                  "再用 guzheng case file 编号 --site 交办机器人；仅测试流程，请用 dry-run");
}

/* --- Running a robot script in a browser ------------------------------------------------------ */

static enum gz_err open_browser_for_script(const struct robot_run_options *o, const struct flow *f,
                                           struct browser **out)
{
    DEFER(buf_fini) struct buf   why = {0};
    const struct browser_options b = {.driver = o->driver,
                                      .program = o->browser,
                                      .ca_certificates = o->site_roots,
                                      .folder = o->folder,
                                      .is_visible = o->is_visible,
                                      .never_resends = !o->is_dry && flow_has_once_only_step(f),
                                      .logs_server_addresses =
                                          !o->is_dry && flow_has_once_only_step(f)};
    const enum gz_err            e = browser_open(&b, out, &why);
    if (e != GZ_OK) fprintf(stderr, "guzheng robot: %.*s\n", (int)why.n, (const char *)why.p);
    return e;
}

static int print_robot_run_result(const struct robot_run_options     *o,
                                  const struct flow_execution_inputs *execution,
                                  const struct flow_result *r, enum gz_err e, const struct buf *why)
{
    const bool                        is_done = e == GZ_OK && r->status == FLOW_FINISHED;
    DEFER(buf_fini) struct buf        doubt = {0};
    enum duplicate_submission_outcome once = FLOW_DUPLICATE_NONE;
    json_t                           *all =
        json_pack("{s:O, s:O, s:O, s:O, s:O?, s:s}", "values", r->output_values, "readings",
                  r->read_provenance, "unknown", r->unparsed_values, "lacking", r->missing_labels,
                  "once", r->finished_once_only_steps, "browser", browser_name(execution->browser));
    robot_print_run_warnings(o->flow, r);
    if (o->is_learning) print_number_of_labels_added(execution->callbacks->label_prompt->ctx);
    if (why->n > 0 || !is_done)
        fprintf(stderr, "%s:%u: %s%.*s\n", o->flow, r->line, is_done ? "" : "中止：", (int)why->n,
                (const char *)why->p);
    if (flow_report_duplicate_submissions(r->finished_once_only_steps, &once, &doubt) == GZ_OK &&
        doubt.n > 0)
        fprintf(stderr, "%s: 需人工处理：%.*s\n", o->flow, (int)doubt.n, (const char *)doubt.p);
    (void)json_dumpf(all, stdout, JSON_INDENT(1));
    (void)putchar('\n');
    json_decref(all);
    if (e == GZ_IO) return STATUS_FAILED;
    return is_done && once == FLOW_DUPLICATE_NONE ? STATUS_OK : STATUS_STOPPED;
}

static int run_robot_script_n_times(struct robot_run_options           *o,
                                    const struct flow_execution_inputs *inputs)
{
    DEFER(flow_login_session_end) struct flow_login_session session = {0};
    struct flow_execution_inputs                            play = *inputs;
    int                                                     status = STATUS_OK;
    play.session = &session;
    for (uint64_t i = 0; i < o->repeat && status == STATUS_OK; i++) {
        DEFER(flow_result_fini) struct flow_result result = {0};
        DEFER(buf_fini) struct buf                 why = {0};
        DEFER(json_unref) json_t                  *saved = NULL;
        if (load_remembered_website_draft(&o->draft, o->folder, play.account, o->values, &saved) !=
            GZ_OK)
            return STATUS_FAILED;
        play.resume_state = saved;
        const enum gz_err e = flow_execute(&play, &result, &why);
        if (result.resume_state != NULL)
            (void)!remember_draft_left_on_website(o, result.resume_state);
        status = print_robot_run_result(o, &play, &result, e, &why);
    }
    return status;
}

/* Checks that the website account and all parameters of the robot script are given. Reports missing
 * ones before a browser opens. */
static bool has_all_script_inputs(const struct robot_run_options *o, const struct flow *flow,
                                  const json_t *account)
{
    bool is_there = json_string_length(json_object_get(account, "地址")) > 0;
    if (!is_there)
        fputs("guzheng robot: 缺少该系统的地址和账号：请写在 YAML 文件中 (chmod 600)，"
              "用 --account 给出\n"
              "  地址: http://10.1.2.3/xd/\n  用户: '370112'\n  密码: '…'\n",
              stderr);
    for (const struct yaml_node *m = flow->parameters == NULL ? NULL : flow->parameters->first;
         m != NULL; m = m->next) {
        const char *name = (const char *)m->text.p;
        if (json_object_get(o->values, name) != NULL) continue;
        fprintf(stderr, "guzheng robot: 缺少 %s：请加上 --set %s=…，或在 --values 的文件中给出\n",
                name, name);
        is_there = false;
    }
    return is_there;
}

static int run_robot_script(struct robot_run_options *o)
{
    DEFER(flow_free) struct flow                         *flow = NULL;
    DEFER(label_dictionary_free) struct label_dictionary *dictionary = NULL;
    DEFER(json_unref) json_t                             *account = NULL;
    DEFER(browser_close) struct browser                  *browser = NULL;
    char                                                  files[PATH_MAX], pictures[PATH_MAX];
    if (robot_script_read_file(o->flow, &flow) != GZ_OK ||
        robot_script_read_label_dictionary(o->dictionary_file, o->flow, &dictionary) != GZ_OK ||
        robot_script_read_website_account(o->account, &account) != GZ_OK)
        return STATUS_STOPPED;
    if (!has_all_script_inputs(o, flow, account)) return STATUS_USAGE;
    if (path_join(o->folder, "files", files, sizeof files) != GZ_OK ||
        path_join(o->folder, "pictures", pictures, sizeof pictures) != GZ_OK ||
        folder_make(pictures, 0700) != GZ_OK || open_browser_for_script(o, flow, &browser) != GZ_OK)
        return STATUS_FAILED;
    o->open_browser = browser;
    DEFER(page_label_teaching_session_fini) struct page_label_teaching_session learning = {
        .dictionary = dictionary};
    const struct flow_label_prompt teacher = {&learning, ask_user_to_identify_page_label};

    const struct flow_callbacks host = {
        .ctx = o,
        .label_prompt = o->is_learning ? &teacher : NULL,
        .save_state = remember_draft_left_on_website,
        .permit_once_only_step = allow_filing_only_on_local_website,
        .ask_person = ask_on_terminal,
        .report_step = print_script_step_timing,
        .store_screenshot = save_numbered_screenshot,
        .download_folder = files,
        .is_dry_run = o->is_dry,
    };
    const struct flow_execution_inputs play = {.flow = flow,
                                               .dictionary = dictionary,
                                               .browser = browser,
                                               .callbacks = &host,
                                               .account = account,
                                               .parameters = o->values};
    return run_robot_script_n_times(o, &play);
}

int robot_run_command(int argc, char **argv)
{
    DEFER(json_unref) json_t *values = json_object();
    struct robot_run_options  o = {.folder = "var/robot",
                                   .browser = "/usr/bin/chromium",
                                   .driver = "chromedriver",
                                   .values = values,
                                   .repeat = 1};
    if (!parse_robot_run_options(argc, argv, &o)) return print_usage_and_fail(usage);
    return o.help ? fputs(usage, stdout) < 0 : run_robot_script(&o);
}
