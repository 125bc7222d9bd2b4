/* guzheng check-config: lists all errors at once in a process's configuration and in the files,
 * folders and addresses that it names. */
#include <stdio.h>
#include <string.h>

#include "cli/commands.h"
#include "cli/operation/config_checks_by_process.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"
#include "host/typed_word.h"
#include "host/yaml.h"
#include "process/court_config.h"

enum { STATUS_DEFECTS = 1, STATUS_DOWN = 3, SENTENCE_SIZE = 1024, NAME_SIZE = 128 };

static const char usage[] =
    "usage: guzheng check-config [--offline] [--json] [--as bank|court|witness|node|robot] F\n"
    "  核对配置文件 F 及其所指的文件、目录、端口、地址，一次列出全部缺陷：位置、原因、"
    "处理方法。\n"
    "  不作任何改动，进程运行时也可执行。请以运行进程的用户执行。\n"
    "  --offline  不连接任何地址\n"
    "  --as       配置所属的进程类型；未指定则根据文件判断\n"
    "退出码：0 无缺陷，1 有缺陷，2 参数错误或 F 不是配置，3 无缺陷，但有地址无响应\n";

static const struct process_type {
    const char              *name, *label;
    const struct config_row *rows;
    const size_t            *rows_n;
    void (*check)(const struct config_check_context *c);
} roles[] = {
    {"witness", "共签进程", witness_config, &witness_config_n, check_witness_config},
    {"node", "节点", node_config, &node_config_n, check_node_config},
    {"bank", "银行进程", bank_config, &bank_config_n, check_bank_config},
    {"court", "法院受理平台", court_config, &court_config_n, check_court_platform_config},
    {"robot", "机器人", robot_config, &robot_config_n, check_robot_config},
};

static const struct {
    const char *member, *word;
} levels[CHECK_LEVELS] = {[CHECK_ERROR] = {"defects", "缺陷"},
                          [CHECK_UNREACHABLE] = {"unreachable", "不通"},
                          [CHECK_WARNING] = {"warnings", "注意"},
                          [CHECK_HINT] = {"hints", "提示"}};

/* --- Recognising the type of process ---------------------------------------------------------- */

/* Returns the setting with this name, or the one for which the name is most likely a typo. Also
 * searches the settings inside lists of maps. */
static const struct config_row *setting_with_closest_name(const struct config_row *rows, size_t n,
                                                          const char *name, unsigned *best_distance)
{
    const struct config_row *nearest = NULL;
    for (size_t i = 0; i < n; i++) {
        const unsigned distance = typed_word_edit_distance(name, rows[i].name);
        if (distance >= *best_distance) continue;
        *best_distance = distance;
        nearest = &rows[i];
    }
    for (size_t i = 0; i < n; i++) {
        const struct config_row *inner =
            setting_with_closest_name(rows[i].fields, rows[i].fields_n, name, best_distance);
        if (inner != NULL) nearest = inner;
    }
    return nearest;
}

/* Guesses which type of process a configuration file is for: the type that accepts the most of the
 * file's settings, and at least half. In a tie, the type with fewer missing required settings
 * wins. */
static const struct process_type *guess_process_type(const struct yaml_node *root)
{
    const struct process_type *best = NULL;
    size_t                     most = 0, least_missing = 0;
    for (const struct process_type *r = roles; r < roles + COUNT_OF(roles); r++) {
        size_t known = 0, missing = 0;
        for (size_t i = 0; i < *r->rows_n; i++) {
            const bool is_there = yaml_get(root, r->rows[i].name) != NULL;
            known += is_there;
            missing += !is_there && r->rows[i].preset == NULL;
        }
        if (known < most || (known == most && missing >= least_missing)) continue;
        best = r;
        most = known;
        least_missing = missing;
    }
    return 2 * most >= root->count ? best : NULL;
}

/* --- Reporting the configuration parser's errors ---------------------------------------------- */

static const char *translate_parser_error(struct bytes message)
{
    static const char *const causes[][2] = {
        {"unknown name", "没有这一项"},    {"is required", "必须填写"},
        {"stands here twice", "重复填写"}, {"not a whole number", "不是整数"},
        {"not a duration", "不是时长"},    {"not a choice", "不是可选的值"},
        {"out of bounds", "超出范围"},     {"too few or too many", "项数不符"},
        {"must be a list", "须为列表"},    {"no value", "须为单个值"},
    };
    for (size_t i = 0; i < COUNT_OF(causes); i++)
        if (bytes_starts(message, bytes_str(causes[i][0]))) return causes[i][1];
    return "格式错误";
}

/* Adds one error line of the configuration parser to the report. `text` is "F:12: setting: message"
 * or "F: setting: message", where F is a one-character stand-in for the file name. */
static void report_setting_error(const struct config_check_context *c,
                                 const struct process_type *role, struct bytes text)
{
    char                  name[NAME_SIZE], cause[SENTENCE_SIZE], remedy[SENTENCE_SIZE];
    struct config_problem f = {.setting = name};
    unsigned              distance = TYPED_WORD_FAR;
    if (!parse_file_and_line_prefix(&text, &f.file, &f.line)) text = bytes_slice(text, 3, text.n);
    const size_t       end = bytes_find(text, ':');
    const struct bytes message = bytes_slice(text, end + 2 < text.n ? end + 2 : text.n, text.n);
    (void)snprintf(name, sizeof name, "%.*s", (int)end, (const char *)text.p);
    (void)snprintf(cause, sizeof cause, "%s (%.*s)", translate_parser_error(message),
                   (int)message.n, (const char *)message.p);
    const struct config_row *row =
        setting_with_closest_name(role->rows, *role->rows_n, name, &distance);
    const bool is_unknown = bytes_eq(message, BYTES_LIT("unknown name"));
    if (row == NULL || (is_unknown && strcmp(row->name, name) == 0))
        (void)snprintf(remedy, sizeof remedy, "请核对名称和缩进，或删去；各项见 guzheng %s --help",
                       role->name);
    else if (is_unknown) (void)snprintf(remedy, sizeof remedy, "请改为 %s", row->name);
    else (void)snprintf(remedy, sizeof remedy, "请按此格式填写一次：%s", row->sentence);
    f.file = bytes_str(c->path);
    f.cause = bytes_str(cause);
    f.remedy = bytes_str(remedy);
    check_report_add_problem(c, CHECK_ERROR, &f);
}

static enum gz_err check_config_as_process_type(const struct process_type   *role,
                                                struct config_check_context *c)
{
    DEFER(config_free) struct config *config = NULL;
    DEFER(buf_fini) struct buf        defects = {0};
    const size_t                      path_n = strlen(c->path);
    TRY(config_read_partly(c->path, role->rows, *role->rows_n, &config, &defects));
    c->config = config;
    /* Each error line has the form "path:line: message". The path may itself contain colons, so it
     * is shortened to its last character before the line is parsed. */
    for (struct bytes rest = buf_bytes(&defects), line; bytes_take_line(&rest, &line);)
        if (bytes_starts(line, bytes_str(c->path)))
            report_setting_error(c, role, bytes_slice(line, path_n - 1, line.n));
    check_report_mark_as_checked(c, "配置的各项");
    role->check(c);
    check_backup_settings(c);
    c->config = NULL;
    return GZ_OK;
}

/* Reports YAML syntax errors. No settings can be checked in such a file. */
static void report_yaml_syntax_errors(const struct config_check_context *c, struct bytes lines)
{
    DEFER(buf_fini) struct buf placed = {0};
    *c->is_incomplete |= yaml_tell("F", lines, &placed) != GZ_OK;
    for (struct bytes rest = buf_bytes(&placed), line; bytes_take_line(&rest, &line);) {
        struct config_problem f = {
            .setting = "", .remedy = BYTES_LIT("请改正格式：每行为“名称: 值”，用英文标点和空格")};
        if (!parse_file_and_line_prefix(&line, &f.file, &f.line))
            line = bytes_slice(line, strlen("F: "), line.n);
        f.file = bytes_str(c->path);
        f.cause = line;
        check_report_add_problem(c, CHECK_ERROR, &f);
    }
}

/* Checks the configuration file. On entry, *role is the type of process given with --as, or NULL.
 * On return, it is the detected type, or NULL. Returns GZ_MISMATCH if the file is not a
 * configuration. */
static enum gz_err check_config_file(struct config_check_context *c,
                                     const struct process_type  **role)
{
    DEFER(buf_fini) struct buf              text = {0}, why = {0};
    DEFER(yaml_tree_free) struct yaml_tree *tree = NULL;
    TRY(file_read(c->path, CONFIG_FILE_MAX, &text));
    const enum gz_err e = yaml_tree_new(buf_bytes(&text), YAML_MARK_DUPLICATES, &tree, &why);
    if (e != GZ_OK && why.n > 0) {
        report_yaml_syntax_errors(c, buf_bytes(&why));
        check_report_mark_as_checked(c, "文件格式");
        check_report_mark_as_skipped(c, "其余各项（须先能读取该文件）");
        return GZ_OK;
    }
    TRY(e);
    if (yaml_tree_root(tree)->kind != YAML_MAP) return GZ_MISMATCH;
    if (*role == NULL) *role = guess_process_type(yaml_tree_root(tree));
    return *role == NULL ? GZ_MISMATCH : check_config_as_process_type(*role, c);
}

/* --- Printing the report of problems ---------------------------------------------------------- */

static void print_config_problem(const char *severity_label, const json_t *problem)
{
    const json_int_t line = json_member_int(problem, "line");
    printf("%s  %s", severity_label, json_member_str(problem, "file"));
    if (line > 0) printf(":%lld", (long long)line);
    if (!json_member_is(problem, "row", "")) printf(" [%s]", json_member_str(problem, "row"));
    printf(" %s\n      %s\n", json_member_str(problem, "cause"),
           json_member_str(problem, "remedy"));
}

static void print_check_name_list(const char *prefix, const json_t *list)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        printf("%s%s", i == 0 ? prefix : "、", json_string_value(json_array_get(list, i)));
    if (json_array_size(list) > 0) fputs("。", stdout);
}

static void print_config_check_report(const struct config_check_context *c,
                                      const struct process_type         *role)
{
    const size_t defects = json_array_size(c->problems[CHECK_ERROR]);
    const size_t down = json_array_size(c->problems[CHECK_UNREACHABLE]);
    const size_t warnings = json_array_size(c->problems[CHECK_WARNING]);
    for (size_t level = 0; level < CHECK_LEVELS; level++)
        for (size_t i = 0; i < json_array_size(c->problems[level]); i++)
            print_config_problem(levels[level].word, json_array_get(c->problems[level], i));
    if (role != NULL) printf("%s的", role->label);
    if (defects == 0) fputs("配置：所查各项无缺陷", stdout);
    else printf("配置：%zu 处缺陷", defects);
    if (down > 0) printf("，%zu 个地址无响应", down);
    if (warnings > 0) printf("，%zu 处需注意", warnings);
    print_check_name_list("。已检查：", c->completed_checks);
    print_check_name_list("未检查：", c->skipped_checks);
    putchar('\n');
}

/* --- The entry point of guzheng check-config -------------------------------------------------- */

static int run_config_check(const char *path, const struct process_type *role, bool is_offline,
                            bool as_json)
{
    DEFER(json_unref) json_t *report =
        json_pack("{s:[], s:[], s:[], s:[], s:[], s:[]}", "defects", "unreachable", "warnings",
                  "hints", "checked", "unchecked");
    bool                        is_incomplete = false;
    char                        error_buffer[ERROR_TEXT_SIZE];
    struct config_check_context c = {.path = path,
                                     .is_offline = is_offline,
                                     .is_incomplete = &is_incomplete,
                                     .completed_checks = json_object_get(report, "checked"),
                                     .skipped_checks = json_object_get(report, "unchecked")};
    for (size_t i = 0; i < CHECK_LEVELS; i++)
        c.problems[i] = json_object_get(report, levels[i].member);
    const enum gz_err e = check_config_file(&c, &role);
    if (e != GZ_OK || is_incomplete) {
        fprintf(
            stderr, "guzheng check-config: %s: %s\n", path,
            e == GZ_MISMATCH
                ? "无法识别为银行、受理平台、共签进程、节点或机器人的配置：请核对文件，或用 --as 指明"
            : e == GZ_OK ? "检查未完成，请重新执行"
                         : error_text_of_file(e, CONFIG_FILE_MAX, error_buffer));
        return STATUS_USAGE;
    }
    json_object_set_new(report, "process", role == NULL ? json_null() : json_string(role->name));
    if (!as_json) print_config_check_report(&c, role);
    else if (json_dumpf(report, stdout, JSON_INDENT(1)) == 0) putchar('\n');
    if (json_array_size(c.problems[CHECK_ERROR]) > 0) return STATUS_DEFECTS;
    return json_array_size(c.problems[CHECK_UNREACHABLE]) > 0 ? STATUS_DOWN : STATUS_OK;
}

static const struct process_type *process_type_named(const char *name)
{
    for (size_t i = 0; i < COUNT_OF(roles); i++)
        if (strcmp(roles[i].name, name) == 0) return &roles[i];
    return NULL;
}

static bool parse_process_type_option(const struct command_option *option, const char *name)
{
    const struct process_type **role = option->parse_target;
    *role = process_type_named(name);
    return *role != NULL;
}

int command_check_config(int argc, char **argv)
{
    const struct process_type  *role = NULL;
    const char                 *path = NULL;
    bool                        is_offline = false, as_json = false, is_help = false;
    const struct command_option options[] = {
        {"offline", .flag = &is_offline},
        {"json", .flag = &as_json},
        {"as", .parse_value = parse_process_type_option, .parse_target = &role},
        {"config", .text = &path},
        {"help", .flag = &is_help, .stops_parsing = true},
        {0}};
    const bool is_good = options_parse_despite_errors(argc, argv, options);
    if (is_help) return fputs(usage, stdout) < 0;
    if (path == NULL && optind < argc) path = argv[optind++];
    if (!is_good || path == NULL || path[0] == 0 || optind != argc)
        return print_usage_and_fail(usage);
    log_set_level(LOG_ALARM); /* Silence log lines; the report has the same errors. */
    return run_config_check(path, role, is_offline, as_json);
}
