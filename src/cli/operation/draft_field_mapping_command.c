/* guzheng init-mapping: drafts a field mapping from a sample of a system's export file, and tries
 * it on that sample. */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/wiped_buf.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/command_line_options.h"
#include "intake/item_builder.h"
#include "intake/column_mapping_draft.h"
#include "intake/mapping_file.h"
#include "intake/column_mapping_dry_run.h"
#include "litigation/loan_chain.h"

enum { STATUS_UNFINISHED = 1, MAPPING_MODE = 0644 };

static const char usage[] =
    "usage: guzheng init-mapping SAMPLE [--kind K] [--source S] [--out F] [--kinds FOLDER]\n"
    "       guzheng init-mapping SAMPLE --try MAPPING [--kinds FOLDER]\n"
    "  从系统导出的一份样本推测映射，再据此试读样本；不登记任何内容，无需银行进程。\n"
    "  无法确定或未找到的项，在映射中以“请核对”注明。\n"
    "  --kind    存证类别，如 loan.repayment；未指定则从列名推测\n"
    "  --source  来源系统的代号，默认 core\n"
    "  --out     写入该新文件；未指定则输出到屏幕\n"
    "  --try     不推测，用修改后的映射试读\n"
    "  --kinds   本行的类别目录；未指定则使用内置类别\n"
    "退出码：0 各行均可受理且无需核对，1 仍需核对或修改，2 参数错误，或样本无法读取\n";

struct field_mapping_command_options {
    const char *sample, *kind, *source, *out, *mapping_to_test, *kinds_folder;
};

/* A field mapping's YAML text, and the result of trying the mapping on the sample file. */
struct field_mapping_test_run {
    /* `text` is the field mapping's YAML. `errors` lists its errors, which prevent testing it on
     * the sample file. */
    struct buf                    text, errors;
    size_t                        uncertain_n;
    struct mapping_dry_run_result trial;
};

static void field_mapping_test_run_fini(struct field_mapping_test_run *a)
{
    buf_fini(&a->text);
    buf_fini(&a->errors);
}

struct mapping_draft_context {
    const struct field_mapping_command_options *options;
    struct catalog                             *catalog;
    struct buf                                  sample_content, why;
    struct sample                               sample;
    char                                        folder[PATH_MAX];
};

static void mapping_draft_context_fini(struct mapping_draft_context *d)
{
    sample_fini(&d->sample);
    wiped_buf_fini(&d->sample_content);
    buf_fini(&d->why);
    catalog_close(&d->catalog);
}

/* --- Drafting a field mapping and testing it on a sample file --------------------------------- */

static enum gz_err read_file_or_explain_error(const char *path, size_t max, struct buf *out,
                                              struct buf *why)
{
    char              error_buffer[ERROR_TEXT_SIZE];
    const enum gz_err e = file_read(path, max, out);
    if (e != GZ_OK) TRY(buf_addf(why, "%s: %s", path, error_text_of_file(e, max, error_buffer)));
    return e;
}

static enum gz_err test_mapping_on_sample(const struct mapping_draft_context *d, const char *name,
                                          struct field_mapping_test_run *a)
{
    DEFER(mapping_file_fini) struct mapping_file m = {0};
    const struct mapping_dry_run_input           file = {buf_bytes(&d->sample_content), d->folder,
                                                         clock_now()};
    TRY(catalog_decode_mapping(d->catalog, buf_bytes(&a->text), name, &m, &a->errors));
    return m.usable ? mapping_dry_run_file(&m.mapping, &file, &a->trial) : GZ_OK;
}

static enum gz_err fail_and_list_valid_record_kinds(struct mapping_draft_context *d,
                                                    const char                   *reason)
{
    TRY(buf_add_all(&d->why, reason, "：请用 --kind 指明其中之一"));
    for (size_t i = 0; i < catalog_count_kinds(d->catalog); i++) {
        const struct kind *k = catalog_kind_at(d->catalog, i);
        /* Do not offer the record type loan.tally (a count of a loan's records), because it cannot
         * be imported from files. */
        if (bytes_eq(k->name, BYTES_LIT(LOAN_TALLY_KIND))) continue;
        TRY(buf_addf(&d->why, "\n  %-26.*s %.*s", (int)k->name.n, (const char *)k->name.p,
                     (int)k->label.n, (const char *)k->label.p));
    }
    return GZ_MISSING;
}

/* Finds a kind of record by its name (loan.repayment), its short name (repayment) or its label. */
static const struct kind *find_record_kind_by_name(const struct catalog *c, struct bytes name)
{
    for (size_t i = 0; i < catalog_count_kinds(c); i++) {
        const struct kind *k = catalog_kind_at(c, i);
        const bool         is_loan = bytes_starts(k->name, BYTES_LIT("loan."));
        if (bytes_eq(k->name, name) || bytes_eq(k->label, name) ||
            (is_loan && bytes_eq(bytes_slice(k->name, strlen("loan."), k->name.n), name)))
            return k;
    }
    return NULL;
}

static enum gz_err guess_record_kind_and_columns(struct mapping_draft_context  *d,
                                                 struct guessed_column_mapping *g,
                                                 const struct kind            **other_kind)
{
    if (d->options->kind == NULL) {
        const enum gz_err e = guess_record_kind(&d->sample, d->catalog, clock_now(), g, other_kind);
        return e == GZ_MISSING ? fail_and_list_valid_record_kinds(d, "无法根据列名判断记录类别")
                               : e;
    }
    const struct kind *k = find_record_kind_by_name(d->catalog, bytes_str(d->options->kind));
    return k == NULL ? fail_and_list_valid_record_kinds(d, "该存证类别不存在")
                     : guess_fields_of_columns(&d->sample, k, clock_now(), g);
}

/* Derives the prefix of a system's export file names from the sample's name, such as HKMX from
 * HKMX_20260305_1.txt. If there is none, uses the last part of the record kind's name. */
static void derive_file_name_prefix(const char *sample, const struct kind *k,
                                    char out[MAPPING_FILE_MAX + 1])
{
    const char *slash = strrchr(sample, '/'), *name = slash == NULL ? sample : slash + 1;
    size_t      n = strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_");
    while (n > 0 && name[n] != '_') n--;
    const size_t       dot = bytes_find(k->name, '.');
    const struct bytes begin = n > 0
                                   ? (struct bytes){(const uint8_t *)name, n}
                                   : bytes_slice(k->name, dot < k->name.n ? dot + 1 : 0, k->name.n);
    (void)snprintf(out, MAPPING_FILE_MAX + 1, "%.*s", (int)begin.n, (const char *)begin.p);
}

static enum gz_err draft_field_mapping(struct mapping_draft_context  *d,
                                       struct field_mapping_test_run *a)
{
    struct guessed_column_mapping g = {0};
    char                          file[MAPPING_FILE_MAX + 1];
    struct mapping_draft_options  o = {
        .file_name_prefix = file, .source_system_code = d->options->source, .now = clock_now()};
    TRY(sample_parse_file(buf_bytes(&d->sample_content), &d->sample, &d->why));
    TRY(guess_record_kind_and_columns(d, &g, &o.runner_up_kind));
    assert(g.kind != NULL);
    derive_file_name_prefix(d->options->sample, g.kind, file);
    TRY(mapping_draft_write(&d->sample, &g, &o, &a->text, &a->uncertain_n));
    return test_mapping_on_sample(d, d->options->out == NULL ? "映射" : d->options->out, a);
}

static enum gz_err output_field_mapping(struct mapping_draft_context        *d,
                                        const struct field_mapping_test_run *a)
{
    const char *path = d->options->out;
    if (path == NULL)
        return fwrite(a->text.p, 1, a->text.n, stdout) == a->text.n && fflush(stdout) == 0 ? GZ_OK
                                                                                           : GZ_IO;
    const enum gz_err e = file_create(path, buf_bytes(&a->text), MAPPING_MODE);
    if (e == GZ_OK) printf("已写出 %s\n", path);
    else
        TRY(buf_addf(&d->why, "%s: %s", path,
                     e == GZ_CONFLICT ? "已存在，未作改动：请更换名称"
                                      : "无法写入：请核对目录和权限"));
    return e;
}

static enum gz_err draft_or_test_field_mapping(struct mapping_draft_context  *d,
                                               struct field_mapping_test_run *a)
{
    const struct field_mapping_command_options *o = d->options;
    const char                                 *slash = strrchr(o->sample, '/');
    (void)snprintf(d->folder, sizeof d->folder, "%.*s",
                   slash == NULL ? 1 : (int)(slash + 1 - o->sample),
                   slash == NULL ? "." : o->sample);
    TRY(o->kinds_folder == NULL ? catalog_open_built_in(&d->catalog, &d->why)
                                : catalog_open(o->kinds_folder, NULL, &d->catalog, &d->why));
    TRY(read_file_or_explain_error(o->sample, SAMPLE_SIZE_MAX, &d->sample_content, &d->why));
    if (o->mapping_to_test != NULL) {
        TRY(read_file_or_explain_error(o->mapping_to_test, YAML_SIZE_MAX, &a->text, &d->why));
        return test_mapping_on_sample(d, o->mapping_to_test, a);
    }
    TRY(draft_field_mapping(d, a));
    return output_field_mapping(d, a);
}

/* --- The entry point of guzheng init-mapping -------------------------------------------------- */

static void print_rows_with_errors(FILE *to, const char *prefix,
                                   const struct mapping_dry_run_errors *errors)
{
    for (const struct mapping_dry_run_error *d = errors->all; d < errors->all + errors->n; d++)
        fprintf(to, "%s第 %u 行起共 %zu 行  %s%s%s\n", prefix, d->first_line, d->rows, d->column,
                d->column[0] == 0 ? "" : "：", d->hint);
}

static void print_mapping_test_result(FILE *to, const struct field_mapping_test_run *a)
{
    const struct mapping_dry_run_result *t = &a->trial;
    if (a->uncertain_n > 0)
        fprintf(to, "映射中有 %zu 处“请核对”。登记的内容不能撤回，请先逐处确认。\n",
                a->uncertain_n);
    if (a->errors.n > 0) {
        fprintf(to, "%.*s映射尚不可用，未试读。修改后请用 --try 重试。\n", (int)a->errors.n,
                (const char *)a->errors.p);
        return;
    }
    if (t->refusal[0] != 0) fprintf(to, "整个文件不会受理：%s\n", t->refusal);
    print_rows_with_errors(to, "", &t->defects);
    print_rows_with_errors(to, "提醒：", &t->notices);
    fprintf(to,
            "试读 %zu 行：%zu 行可以受理，%zu 行将被拒绝。未登记任何内容；"
            "重复的事件和所需的授权未检查。\n",
            t->rows, t->valid_rows, t->rows - t->valid_rows);
}

static int run_mapping_command(const struct field_mapping_command_options *o)
{
    DEFER(mapping_draft_context_fini) struct mapping_draft_context   d = {.options = o};
    DEFER(field_mapping_test_run_fini) struct field_mapping_test_run a = {0};
    log_set_level(LOG_ALARM);
    const enum gz_err e = draft_or_test_field_mapping(&d, &a);
    if (e != GZ_OK) {
        const struct bytes why = d.why.n > 0 ? buf_bytes(&d.why) : bytes_str(error_text(e));
        fprintf(stderr, "guzheng init-mapping: %.*s\n", (int)why.n, (const char *)why.p);
        return STATUS_USAGE;
    }
    print_mapping_test_result(o->out == NULL && o->mapping_to_test == NULL ? stderr : stdout, &a);
    return a.uncertain_n == 0 && a.trial.valid_rows > 0 && a.trial.valid_rows == a.trial.rows
               ? STATUS_OK
               : STATUS_UNFINISHED;
}

int command_init_mapping(int argc, char **argv)
{
    struct field_mapping_command_options o = {.source = "core"};
    bool                                 is_help = false;

    const struct command_option options[] = {{"kind", .text = &o.kind},
                                             {"source", .text = &o.source},
                                             {"out", .text = &o.out},
                                             {"try", .text = &o.mapping_to_test},
                                             {"kinds", .text = &o.kinds_folder},
                                             {"help", .flag = &is_help, .stops_parsing = true},
                                             {0}};
    bool                        is_good = options_parse_despite_errors(argc, argv, options);
    if (is_help) return fputs(usage, stdout) < 0;
    is_good &= o.mapping_to_test == NULL || (o.kind == NULL && o.out == NULL);
    o.sample = argv[optind];
    if (is_good && optind + 1 == argc && item_is_source(bytes_str(o.source)))
        return run_mapping_command(&o);
    if (!item_is_source(bytes_str(o.source)))
        fputs("guzheng init-mapping: --source 只用英文字母、数字和 . - _\n", stderr);
    return print_usage_and_fail(usage);
}
