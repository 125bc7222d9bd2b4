/* guzheng robot check: validates robot scripts (flows). */
#include <stdio.h>
#include <string.h>

#include "cli/robot/robot_script_files.h"
#include "cli/robot/robot_commands.h"
#include "cli/print_usage_error.h"
#include "host/command_line_options.h"
#include "host/stream.h"
#include "robot/flow_lint.h"

static const char usage[] = "usage: guzheng robot check FLOW…\n"
                            "  核对流程文件、词典和对照表，每处缺陷一行：文件:行号: 说明。\n"
                            "  “请注意”不是缺陷：表示流程缺少一项校验，或无法提供银行所需的结果。\n"
                            "  --steps  列出流程中可用的步骤\n"
                            "退出码：0 均无缺陷，1 有缺陷，2 参数错误\n";

static int print_supported_script_steps(void)
{
    for (size_t i = 0; i < FLOW_VERBS_N; i++) {
        const struct flow_verb_definition *row = flow_verb_definition((enum flow_verb)i);
        printf("%s\t%s\t%s%s%s\n", row->keyword, row->help_text, row->allowed_options,
               *row->allowed_options != 0 && *row->nested_list_keys != 0 ? " " : "",
               row->nested_list_keys);
    }
    return STATUS_OK;
}

static enum gz_err print_robot_script_summary(const char *path, const struct flow *f)
{
    DEFER(buf_fini) struct buf advice = {0};
    TRY(flow_append_lint_warnings(f, &advice));
    stream_write(stderr, &advice);
    printf("%s：%.*s（%s，%.*s），%zu 步，无缺陷\n", path, (int)f->name.n, (const char *)f->name.p,
           flow_purpose_name(f->purpose), (int)f->system.n, (const char *)f->system.p,
           f->steps->count);
    return GZ_OK;
}

/* Returns true if the path's file name is `name`. Used to recognise words.yaml and suit-terms.yaml,
 * the two files in a folder of robot scripts that are not scripts. */
static bool has_file_name(const char *path, const char *name)
{
    const char *slash = strrchr(path, '/');
    return strcmp(slash == NULL ? path : slash + 1, name) == 0;
}

static enum gz_err check_script_or_dictionary_file(const char *path)
{
    DEFER(flow_free) struct flow                                     *f = NULL;
    DEFER(label_dictionary_free) struct label_dictionary             *dictionary = NULL;
    DEFER(suit_term_translations_free) struct suit_term_translations *terms = NULL;
    if (has_file_name(path, "words.yaml")) {
        TRY(robot_script_read_label_dictionary(path, "", &dictionary));
        TRY(robot_script_check_yaml_punctuation(path));
        printf("%s：词典，%zu 个名称，无缺陷\n", path, label_dictionary_entry_count(dictionary));
    } else if (has_file_name(path, "suit-terms.yaml")) {
        TRY(robot_script_read_lawsuit_field_mapping(path, &terms));
        TRY(robot_script_check_yaml_punctuation(path));
        printf("%s：银行数据到诉讼数据的对照表，无缺陷\n", path);
    } else {
        TRY(robot_script_read_file(path, &f));
        TRY(robot_script_check_yaml_punctuation(path));
        TRY(print_robot_script_summary(path, f));
    }
    return GZ_OK;
}

int robot_check_command(int argc, char **argv)
{
    int                         status = STATUS_OK;
    bool                        is_help = false, lists_steps = false;
    const struct command_option options[] = {{"help", .flag = &is_help, .stops_parsing = true},
                                             {"steps", .flag = &lists_steps, .stops_parsing = true},
                                             {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (is_help) return fputs(usage, stdout) < 0;
    if (lists_steps) return print_supported_script_steps();
    if (optind == argc) return print_usage_and_fail(usage);
    for (int i = optind; i < argc; i++)
        if (check_script_or_dictionary_file(argv[i]) != GZ_OK) status = 1;
    return status;
}
