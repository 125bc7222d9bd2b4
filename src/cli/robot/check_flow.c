/* guzheng robot check: are flows fit to run? */
#include <getopt.h>
#include <stdio.h>
#include <string.h>

#include "cli/commands.h"
#include "cli/robot/flow_files.h"
#include "cli/robot/robot_commands.h"

static const char usage[] = "usage: guzheng robot check FLOW…\n"
                            "  核对流程文件、词典和对照表，每处缺陷一行：文件:行号: 说明。\n"
                            "  --steps  列出流程里可以写的步骤\n"
                            "退出码：0 都没有缺陷，1 有缺陷，2 用法不对\n";

static int list_steps(void)
{
    for (size_t i = 0; i < FLOW_VERBS_N; i++) {
        const struct flow_verb_row *row = flow_verb_row((enum flow_verb)i);
        printf("%s\t%s\t%s%s%s\n", row->word, row->about, row->options,
               *row->options != 0 && *row->lists != 0 ? " " : "", row->lists);
    }
    return STATUS_OK;
}

/* The first of its parameters that the step types into a field of the same name; NULL: none. */
static const struct yaml_node *find_searched(const struct flow *f, const struct yaml_node *step)
{
    const struct yaml_node *typed = yaml_get(step, "填写");
    if (typed == NULL || f->parameters == NULL) return NULL;
    for (const struct yaml_node *m = f->parameters->first; m != NULL; m = m->next)
        if (yaml_get(typed, (const char *)m->text.p) != NULL) return m;
    return NULL;
}

/* No defect: some pages do not repeat the number, and the robot then goes by what has changed. */
static void tell_uncompared(const char *path, const struct flow *f)
{
    const struct yaml_node *searched = NULL;
    for (const struct yaml_node *step = f->steps->first; step != NULL; step = step->next) {
        if (searched == NULL) searched = find_searched(f, step);
        if (searched == NULL || yaml_get(step, "读取") == NULL) continue;
        const char *name = (const char *)searched->text.p;
        if (yaml_get(step, "核对") == NULL)
            fprintf(stderr,
                    "%s:%u: 请看一看：查询以后的这一步没有“核对”。页面上写着%s的，请一并读取，"
                    "并加上 核对: {%s: '${%s}'}\n",
                    path, step->line, name, name, name);
        searched = NULL;
    }
}

static void tell_flow(const char *path, const struct flow *f)
{
    tell_uncompared(path, f);
    printf("%s：%.*s（%s，%.*s），%zu 步，没有缺陷\n", path, (int)f->name.n,
           (const char *)f->name.p, flow_purpose_name(f->purpose), (int)f->system.n,
           (const char *)f->system.p, f->steps->count);
}

/* A folder of flows has two files of another sort. */
static bool has_name(const char *path, const char *name)
{
    const char *slash = strrchr(path, '/');
    return strcmp(slash == NULL ? path : slash + 1, name) == 0;
}

static enum gz_err check_file(const char *path)
{
    DEFER(flow_free) struct flow             *f = NULL;
    DEFER(words_free) struct words           *words = NULL;
    DEFER(suit_terms_free) struct suit_terms *terms = NULL;
    if (has_name(path, "words.yaml")) {
        TRY(flow_file_words(path, "", &words));
        TRY(flow_file_typing(path));
        printf("%s：词典，%zu 个名称，没有缺陷\n", path, words_count(words));
    } else if (has_name(path, "suit-terms.yaml")) {
        TRY(flow_file_terms(path, &terms));
        TRY(flow_file_typing(path));
        printf("%s：银行数据到诉讼数据的对照表，没有缺陷\n", path);
    } else {
        TRY(flow_file_read(path, &f));
        TRY(flow_file_typing(path));
        tell_flow(path, f);
    }
    return GZ_OK;
}

int robot_check(int argc, char **argv)
{
    static const struct option longs[] = {
        {"help", no_argument, NULL, 'h'}, {"steps", no_argument, NULL, 's'}, {NULL, 0, NULL, 0}};
    int status = STATUS_OK;
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 'h') return fputs(usage, stdout) < 0;
        if (c == 's') return list_steps();
        fputs(usage, stderr);
        return STATUS_USAGE;
    }
    if (optind == argc) {
        fputs(usage, stderr);
        return STATUS_USAGE;
    }
    for (int i = optind; i < argc; i++)
        if (check_file(argv[i]) != GZ_OK) status = 1;
    return status;
}
