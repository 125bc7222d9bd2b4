#include "app/evidence/result_file.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "host/file.h"
#include "host/json_type_conversions.h"

static const char head[] = "\xef\xbb\xbf行号,列名,字段,代码,说明,事件编号\r\n";

enum gz_err result_file_add_cell(struct buf *out, struct bytes cell, const char *end)
{
    const bool formula = cell.n > 0 && strchr("=+-@\t\r", cell.p[0]) != NULL;
    TRY(buf_add_str(out, formula ? "\"'" : "\""));
    for (size_t i = 0; i < cell.n; i++) {
        if (cell.p[i] == '"') TRY(buf_add_byte(out, '"'));
        TRY(buf_add_byte(out, cell.p[i]));
    }
    TRY(buf_add_byte(out, '"'));
    return buf_add_str(out, end);
}

static enum gz_err add_defect(struct result_file *r, const struct intake_defect *d)
{
    if (r->text.n == 0) TRY(buf_add_str(&r->text, head));
    if (r->defects_n++ >= RESULT_DEFECTS_MAX) return GZ_OK;
    if (d->line > 0) TRY(buf_addf(&r->text, "%u", d->line));
    TRY(buf_add_byte(&r->text, ','));
    TRY(result_file_add_cell(&r->text, d->column, ","));
    TRY(result_file_add_cell(&r->text, d->field, ","));
    TRY(result_file_add_cell(&r->text, bytes_str(d->code), ","));
    TRY(result_file_add_cell(&r->text, bytes_str(d->hint), ","));
    return result_file_add_cell(&r->text, d->event_number, "\r\n");
}

/* Its row was recorded, which the sentence says. */
static enum gz_err add_notice(struct result_file *r, const struct intake_defect *n)
{
    char hint[INTAKE_HINT_SIZE];
    (void)snprintf(hint, sizeof hint, "已登记，请核对：%s", n->hint);
    struct intake_defect told = *n;
    told.hint = hint;
    return add_defect(r, &told);
}

static enum gz_err add_count(struct buf *out, const char *code, const char *label, uint64_t n)
{
    return buf_addf(out, "合计,,,%s,%s %llu\r\n", code, label, (unsigned long long)n);
}

static enum gz_err add_counts(struct result_file *r, const struct batch *b,
                              enum submit_outcome outcome)
{
    static const char *const outcomes[] = {"已读，每行都有结果",
                                           "已读，每行都有结果；此文件以前收过", "整个文件未读"};
    struct buf              *out = &r->text;
    if (out->n == 0) TRY(buf_add_str(out, head));
    if (r->defects_n > RESULT_DEFECTS_MAX)
        TRY(add_count(out, "not_listed", "另有未列出的错误", r->defects_n - RESULT_DEFECTS_MAX));
    TRY(buf_addf(out, "合计,,,outcome,%s\r\n",
                 r->has_skipped ? "已读，但部分数据未读取" : outcomes[outcome]));
    TRY(add_count(out, "rows", "行数", b->rows));
    TRY(add_count(out, "accepted", "接收", b->accepted));
    TRY(add_count(out, "repeated", "已有", b->repeated));
    TRY(add_count(out, "conflicts", "冲突", b->conflicts));
    return add_count(out, "refused", "拒绝", b->refused);
}

static void fail(struct result_file *r, enum gz_err e)
{
    if (r->error == GZ_OK) r->error = e;
}

static void take_defect(void *ctx, const struct intake_defect *d)
{
    struct result_file *r = ctx;
    fail(r, add_defect(r, d));
    if (r->next != NULL) r->next->defect(r->next->ctx, d);
}

static void take_notice(void *ctx, const struct intake_defect *n)
{
    struct result_file *r = ctx;
    fail(r, add_notice(r, n));
    if (r->next != NULL && r->next->notice != NULL) r->next->notice(r->next->ctx, n);
}

static void take_passed_over(void *ctx, const char *name, enum batch_name why)
{
    const struct result_file *r = ctx;
    if (r->next != NULL && r->next->passed_over != NULL)
        r->next->passed_over(r->next->ctx, name, why);
}

/* Amounts that the file has in another unit: whoever reads the result compares their sum. */
static enum gz_err add_units(struct result_file *r, const json_t *reading)
{
    size_t        i;
    const json_t *one;
    json_array_foreach(json_object_get(reading, "sums"), i, one) {
        const char *unit = json_string_value(json_object_get(one, "unit"));
        const char *column = json_string_value(json_object_get(one, "column"));
        if (unit == NULL) continue;
        if (r->text.n == 0) TRY(buf_add_str(&r->text, head));
        TRY(buf_add_str(&r->text, "合计,"));
        TRY(result_file_add_cell(&r->text, bytes_str(column), ",,unit,"));
        TRY(buf_addf(&r->text, "文件以%s计，在册各行合计 %s 元\r\n", unit,
                     json_string_value(json_object_get(one, "sum"))));
    }
    return GZ_OK;
}

static enum gz_err add_skipped(struct result_file *r, const json_t *reading)
{
    JSON_EACH(part, json_object_get(reading, "skipped")) {
        r->has_skipped = true;
        if (r->text.n == 0) TRY(buf_add_str(&r->text, head));
        TRY(buf_add_str(&r->text, ",,,skipped,"));
        TRY(result_file_add_cell(&r->text, json_member_bytes(part, "says"), ",\r\n"));
    }
    return GZ_OK;
}

static void take_reading(void *ctx, json_t *reading)
{
    struct result_file *r = ctx;
    fail(r, add_skipped(r, reading));
    fail(r, add_units(r, reading));
    if (r->next != NULL && r->next->read_as != NULL) r->next->read_as(r->next->ctx, reading);
}

static enum gz_err write_result(struct result_file *r, const struct batch *b,
                                enum submit_outcome outcome)
{
    char name[NAME_MAX + 1], path[PATH_MAX];
    TRY(add_counts(r, b, outcome));
    if (snprintf(name, sizeof name, "%s.result.csv", r->name != NULL ? r->name : b->name) >=
        (int)sizeof name)
        return GZ_LIMIT;
    TRY(path_join(r->folder, name, path, sizeof path));
    return file_replace(path, buf_bytes(&r->text), RESULT_MODE);
}

static void take_file(void *ctx, const struct batch *b, enum submit_outcome outcome)
{
    struct result_file *r = ctx;
    fail(r, write_result(r, b, outcome));
    r->finished = true;
    r->text.n = 0;
    r->defects_n = 0;
    r->has_skipped = false;
    if (r->next != NULL) r->next->file(r->next->ctx, b, outcome);
}

struct submit_listener result_file_listener(struct result_file *r)
{
    return (struct submit_listener){r,           take_defect,      take_file,
                                    take_notice, take_passed_over, take_reading};
}

void result_file_fini(struct result_file *r)
{
    buf_fini(&r->text);
}
