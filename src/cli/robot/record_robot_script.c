/* guzheng robot record: records a person's normal work in a browser as a robot script (flow). */
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/robot/robot_script_files.h"
#include "cli/robot/robot_commands.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"
#include "host/stream.h"
#include "robot/flow_read_step_descriptions.h"
#include "robot/flow_recorder.h"
#include "robot/recorder_browser.h"

enum { STATUS_EMPTY = 1, STATUS_FAILED = 4, FILE_MODE = 0644, POLL_MS = 150, NAME_SIZE = 128 };

static const char usage[] =
    "usage: guzheng robot record --url ADDRESS -o FLOW.yaml [--set NAME=VALUE]…\n"
    "  打开浏览器窗口，照常操作一遍，各步骤将写入流程文件。完成后回到此处按回车，"
    "或关闭浏览器。\n"
    "  密码和账号不写进文件，写作 ${账号.密码} 等。\n"
    "  --set NAME=VALUE  每次不同的值：录制时输入了 VALUE 之处，流程中写作 ${NAME}；"
    "可多次指定\n"
    "  --values FILE     同上，从 JSON 文件取\n"
    "  --system NAME     系统名称，与登记账号时所用的相同；默认为网页标题\n"
    "  --purpose WORD    采集 (默认：同时读取浏览过的内容和表格)、立案 或 查询\n"
    "  --words FILE      词典，默认为流程所在目录的 words.yaml，不存在则使用内置词典\n"
    "  --folder FOLDER   浏览器的目录，默认 var/recorder\n"
    "  --site-roots FILE 本行证书机构的证书 (PEM 或 DER)，用于 https 的系统\n"
    "  --browser PROGRAM、--driver PROGRAM  浏览器及其驱动，默认 /usr/bin/chromium、"
    "chromedriver\n"
    "  --port PORT       不显示窗口，由其他程序经该调试端口操作 (自动测试)\n"
    "退出码：0 已生成，1 未录制到内容或无法写入，2 参数错误，4 浏览器不可用\n";

struct robot_recording_options {
    const char       *url, *out, *system, *dictionary_file, *folder, *browser, *driver, *site_roots;
    json_t           *values;
    enum flow_purpose purpose;
    uint64_t          port;
    bool              help;
};

static bool parse_script_purpose_option(const struct command_option *option, const char *text)
{
    enum flow_purpose *out = option->parse_target;
    for (int i = 0; i < FLOW_PURPOSES_N; i++)
        if (strcmp(text, flow_purpose_name((enum flow_purpose)i)) == 0) {
            *out = (enum flow_purpose)i;
            return true;
        }
    return false;
}

static bool parse_robot_recording_options(int argc, char **argv, struct robot_recording_options *o)
{
    const struct command_option options[] = {
        {"url", .text = &o->url},
        {"output", .text = &o->out, .short_name = 'o'},
        {"set", .parse_value = robot_parse_name_value_option, .parse_target = o->values},
        {"values", .parse_value = robot_parse_json_values_file_option, .parse_target = o->values},
        {"system", .text = &o->system},
        {"purpose", .parse_value = parse_script_purpose_option, .parse_target = &o->purpose},
        {"words", .text = &o->dictionary_file},
        {"folder", .text = &o->folder},
        {"browser", .text = &o->browser},
        {"driver", .text = &o->driver},
        {"port", .number = &o->port, .max = UINT16_MAX},
        {"site-roots", .text = &o->site_roots},
        {"help", .flag = &o->help},
        {0}};
    if (!options_parse(argc, argv, options)) return false;
    return o->help || (optind == argc && o->url != NULL && o->out != NULL);
}

/* --- Building the data for the recorder script that runs in the browser ----------------------- */

/* Flattens nested values. For example, {"申请": {"标的额": "1"}} becomes {"name": "申请.标的额",
 * "value": "1", "type": "金额"}. */
static void flatten_values_into_list(const struct label_dictionary *dictionary, const char *path,
                                     json_t *value, json_t *out)
{
    json_t                              *member;
    const char                          *key, *dot = strrchr(path, '.');
    const char                          *name = dot == NULL ? path : dot + 1;
    size_t                               i;
    char                                 below[4 * NAME_SIZE];
    const struct label_dictionary_entry *word =
        label_dictionary_find_entry(dictionary, bytes_str(name));
    if (json_is_string(value) && json_string_length(value) > 0)
        json_array_append_new(
            out, json_pack("{s:s, s:O, s:s}", "name", path, "value", value, "type",
                           dictionary_value_type_name(word == NULL ? WORD_TEXT : word->type)));
    json_object_foreach(value, key, member) {
        (void)snprintf(below, sizeof below, "%s%s%s", path, *path == 0 ? "" : ".", key);
        flatten_values_into_list(dictionary, below, member, out);
    }
    json_array_foreach(value, i, member) {
        (void)snprintf(below, sizeof below, "%s.%zu", path, i);
        flatten_values_into_list(dictionary, below, member, out);
    }
}

/* Describes, as JSON, a group of fields that a robot script must read from a website. Each field is
 * listed with its type and with the labels that a web page may use for it. */
static json_t *describe_fields_to_scrape_as_json(const struct label_dictionary *dictionary,
                                                 const json_t                  *group)
{
    json_t *model = json_copy((json_t *)(uintptr_t)group), *names = json_array();
    JSON_EACH(name, json_object_get(group, "names")) {
        const struct bytes                   text = bytes_str(json_string_value(name));
        const struct label_dictionary_entry *word = label_dictionary_find_entry(dictionary, text);
        json_array_append_new(
            names, json_pack("{s:O, s:o, s:s}", "name", name, "words",
                             label_dictionary_list_synonyms(dictionary, text), "type",
                             dictionary_value_type_name(word == NULL ? WORD_TEXT : word->type)));
    }
    json_object_set_new(model, "names", names);
    json_object_set_new(
        model, "via", label_dictionary_list_synonyms(dictionary, json_member_bytes(group, "via")));
    return model;
}

static json_t *list_field_groups_to_scrape(const struct label_dictionary *dictionary)
{
    DEFER(json_unref) json_t *models = flow_describe_built_in_flows();
    json_t                   *all = json_array();
    JSON_EACH(model, models) {
        JSON_EACH(reading, json_object_get(model, "readings"))
            json_array_append_new(all, describe_fields_to_scrape_as_json(dictionary, reading));
    }
    return all;
}

static json_t *build_json_for_browser_action_recorder(const struct robot_recording_options *o,
                                                      const struct label_dictionary *dictionary)
{
    json_t *synonyms = json_array(), *values = json_array();
    for (size_t i = 0; i < label_dictionary_entry_count(dictionary); i++)
        json_array_append_new(synonyms,
                              label_dictionary_list_synonyms(
                                  dictionary, label_dictionary_entry_at(dictionary, i)->name));
    flatten_values_into_list(dictionary, "", o->values, values);
    return json_pack("{s:o, s:o, s:o}", "dictionary", synonyms, "values", values, "models",
                     list_field_groups_to_scrape(dictionary));
}

/* --- Recording the user's actions in the browser ---------------------------------------------- */

static volatile sig_atomic_t is_over;

static void stop_recording_on_signal(int)
{
    is_over = 1;
}

/* Waits briefly for the Return key. If standard input is closed, only a signal or closing the
 * browser ends the recording. */
static bool is_return_pressed(void)
{
    static bool   is_open = true;
    struct pollfd p = {.fd = STDIN_FILENO, .events = POLLIN};
    char          text[256];
    if (!is_open) p.fd = -1;
    if (poll(&p, 1, POLL_MS) <= 0) return false;
    const ssize_t n = read(STDIN_FILENO, text, sizeof text);
    is_open = n > 0;
    return n > 0;
}

static void warn_of_unrecorded_step(const json_t *step)
{
    const char *why = json_string_value(json_object_get(step, "why"));
    if (why != NULL) fprintf(stderr, "guzheng robot: 有一个步骤未能录制，请手动补充：%s\n", why);
}

/* Records the user's actions until the recording ends. Sets *is_browser_open to whether the browser
 * is still open then. */
static enum gz_err record_user_actions(struct recorder_browser *b, struct flow_recorder *r,
                                       bool *is_browser_open)
{
    *is_browser_open = true;
    for (bool ends = false; !ends && *is_browser_open;) {
        DEFER(json_unref) json_t *acts = json_array();
        ends = is_over || is_return_pressed() || is_over;
        *is_browser_open = recorder_browser_poll_actions(b, acts) == GZ_OK;
        JSON_EACH(act, acts) {
            warn_of_unrecorded_step(act);
            TRY(flow_recorder_add_user_action(r, act));
        }
    }
    DEFER(json_unref) json_t *end = json_pack("{s:s}", "act", "end");
    return flow_recorder_add_user_action(r, end);
}

/* --- Writing the recorded robot script to its file -------------------------------------------- */

/* Derives a robot script's name from its path: "flows/new.yaml" → "new". */
static void script_name_from_path(const char *path, char out[NAME_SIZE])
{
    const char *slash = strrchr(path, '/');
    const char *name = slash == NULL ? path : slash + 1;
    const char *dot = strrchr(name, '.');
    (void)snprintf(out, NAME_SIZE, "%.*s", (int)(dot == NULL ? strlen(name) : (size_t)(dot - name)),
                   name);
}

/* Prints an example command line for running the recorded robot script. */
static void print_example_command(const struct robot_recording_options *o,
                                  const struct flow_recorder *r, const char *verb)
{
    const char *name;
    json_t     *value;
    bool        needs_file = recorder_files_to_upload(r) != NULL;
    printf("  guzheng robot %s %s --account my.yaml", verb, o->out);
    if (o->dictionary_file != NULL) printf(" --words %s", o->dictionary_file);
    json_object_foreach(o->values, name, value) {
        if (!recorder_uses_parameter(r, name)) continue;
        if (json_is_string(value)) printf(" --set %s=…", name);
        else needs_file = true;
    }
    puts(needs_file ? " --values 另一件.json" : "");
}

static void print_commands_to_test_script(const struct robot_recording_options *o,
                                          const struct flow_recorder           *r)
{
    DEFER(json_unref) json_t *account = recorder_list_login_credential_fields(r);
    if (recorder_files_to_upload(r) != NULL) {
        char *text = json_dumps(recorder_files_to_upload(r), 0);
        printf("待上传的文件须写在 JSON 文件中，用 --values 给出，写明路径：{\"材料\": %s}\n",
               text == NULL ? "" : text);
        free(text);
    }
    printf("请将账号写入 my.yaml，再 chmod 600 my.yaml：\n  地址: %s\n", o->url);
    JSON_EACH(name, account) printf("  %s: '…'\n", json_string_value(name));
    if (recorder_has_guessed_labels(r)) {
        puts("确认词典未收录的名称：");
        print_example_command(o, r, "learn");
    }
    puts("换一笔业务试运行：");
    print_example_command(o, r, "dry-run");
}

static int write_recorded_script_file(const struct robot_recording_options *o,
                                      const struct flow_recorder           *r,
                                      const struct recorded_flow_header    *head)
{
    DEFER(buf_fini) struct buf    text = {0}, why = {0};
    DEFER(flow_free) struct flow *flow = NULL;
    enum gz_err                   e = recorder_write_flow_yaml(r, head, &text);
    if (e == GZ_OK) e = file_create(o->out, buf_bytes(&text), FILE_MODE);
    if (e != GZ_OK) {
        fprintf(stderr, "guzheng robot: %s: %s\n", o->out, error_text(e));
        return STATUS_EMPTY;
    }
    e = flow_parse_yaml(o->out, buf_bytes(&text), &flow, &why);
    printf("已生成 %s：%zu 步，%s\n", o->out, recorder_step_count(r),
           e == GZ_OK && recorder_dropped_count(r) == 0 ? "无缺陷" : "仍需修改：");
    if (e == GZ_OK && recorder_write_review_report(r, flow, &why) != GZ_OK) return STATUS_FAILED;
    stream_write(stdout, &why);
    print_commands_to_test_script(o, r);
    return STATUS_OK;
}

/* Checks that the robot script's output file can be created. This runs before the recording starts,
 * so that the user's work is not lost at the end. */
static bool can_create_output_file(const char *path)
{
    char        folder[PATH_MAX] = ".";
    const char *slash = strrchr(path, '/');
    if (access(path, F_OK) == 0) {
        fprintf(stderr, "guzheng robot: %s 已存在：请更换名称，或先将其删除\n", path);
        return false;
    }
    if (slash != NULL) (void)snprintf(folder, sizeof folder, "%.*s", (int)(slash - path + 1), path);
    if (access(folder, W_OK) == 0) return true;
    fprintf(stderr, "guzheng robot: 目录 %s 不存在或无法写入：请先建立该目录，或更换目录\n",
            folder);
    return false;
}

static int record_robot_script(const struct robot_recording_options *o)
{
    DEFER(label_dictionary_free) struct label_dictionary  *dictionary = NULL;
    DEFER(flow_recorder_free) struct flow_recorder        *r = NULL;
    DEFER(recorder_browser_close) struct recorder_browser *b = NULL;
    DEFER(buf_fini) struct buf                             why = {0};
    char                                                   name[NAME_SIZE];
    bool                                                   is_there = false;
    if (!can_create_output_file(o->out)) return STATUS_EMPTY;
    if (robot_script_read_label_dictionary(o->dictionary_file, o->out, &dictionary) != GZ_OK)
        return STATUS_EMPTY;
    DEFER(json_unref) json_t *known = build_json_for_browser_action_recorder(o, dictionary);
    const struct recorder_browser_options options = {.chromedriver_path = o->driver,
                                                     .chromium_path = o->browser,
                                                     .ca_certificates = o->site_roots,
                                                     .work_folder = o->folder,
                                                     .url = o->url,
                                                     .script_data = known,
                                                     .debugging_port = (unsigned)o->port};
    if (flow_recorder_new(o->values, o->purpose, &r) != GZ_OK) return STATUS_FAILED;
    if (recorder_browser_open(&options, &b, &why) != GZ_OK) {
        fprintf(stderr, "guzheng robot: %.*s\n", (int)why.n, (const char *)why.p);
        return STATUS_FAILED;
    }
    const int64_t begun = clock_monotonic_ms();
    fputs("请在浏览器中照常操作一遍，完成后回到此处按回车。\n", stderr);
    if (record_user_actions(b, r, &is_there) != GZ_OK) return STATUS_FAILED;
    const int64_t             minutes = (clock_monotonic_ms() - begun + 59999) / 60000;
    DEFER(json_unref) json_t *first = recorder_describe_first_step(r);
    if (first == NULL) {
        fputs("guzheng robot: 未录制到内容：登录后还须点击或填写\n", stderr);
        return STATUS_EMPTY;
    }
    script_name_from_path(o->out, name);
    json_object_set_new(
        first, "words",
        label_dictionary_list_synonyms(
            dictionary, bytes_str(json_string_value(json_object_get(first, "name")))));
    const char *title =
        *recorder_browser_page_title(b) == 0 ? name : recorder_browser_page_title(b);
    const struct recorded_flow_header head = {
        .name = name,
        .system = o->system != NULL ? o->system : title,
        .manual_work_minutes = (unsigned)minutes,
        .start_url = is_there ? recorder_browser_find_start_page(b, first) : NULL};
    return write_recorded_script_file(o, r, &head);
}

int robot_record_command(int argc, char **argv)
{
    DEFER(json_unref) json_t      *values = json_object();
    struct robot_recording_options o = {.folder = "var/recorder",
                                        .browser = "/usr/bin/chromium",
                                        .driver = "chromedriver",
                                        .values = values};
    const struct sigaction         ends = {.sa_handler = stop_recording_on_signal};
    if (!parse_robot_recording_options(argc, argv, &o)) return print_usage_and_fail(usage);
    if (o.help) return fputs(usage, stdout) < 0;
    (void)sigaction(SIGINT, &ends, NULL);
    (void)sigaction(SIGTERM, &ends, NULL);
    return record_robot_script(&o);
}
