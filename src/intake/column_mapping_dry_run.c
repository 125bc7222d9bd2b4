#include "intake/column_mapping_dry_run.h"

#include <stdio.h>
#include <string.h>

#include "intake/batch_file.h"
#include "intake/control_total.h"

static void count_validation_error(struct mapping_dry_run_errors *t, const struct intake_defect *d)
{
    struct mapping_dry_run_error *same = t->all;
    while (same < t->all + t->n &&
           (strcmp(same->code, d->code) != 0 || !bytes_eq(bytes_str(same->column), d->column)))
        same++;
    if (same == t->all + TRIAL_DEFECTS_MAX) return;
    if (same->rows++ > 0) return;
    t->n++;
    same->code = d->code;
    same->first_line = d->line;
    (void)snprintf(same->column, sizeof same->column, "%.*s", (int)d->column.n,
                   d->column.n == 0 ? "" : (const char *)d->column.p);
    (void)snprintf(same->hint, sizeof same->hint, "%s", d->hint);
}

static enum gz_err count_valid_and_invalid_rows(struct batch_file             *file,
                                                struct mapping_dry_run_result *t)
{
    struct intake_item item;
    enum gz_err        e;
    while ((e = batch_file_next(file, &item)) == GZ_OK) {
        t->rows++;
        t->valid_rows += item.defects_n == 0;
        for (size_t i = 0; i < item.defects_n; i++)
            count_validation_error(&t->defects, &item.defects[i]);
        for (size_t i = 0; i < item.notices_n; i++)
            count_validation_error(&t->notices, &item.notices[i]);
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err mapping_dry_run_file(const struct mapping *m, const struct mapping_dry_run_input *file,
                                 struct mapping_dry_run_result *out)
{
    DEFER(batch_text_fini) struct batch_text   text = {0};
    DEFER(batch_file_close) struct batch_file *rows = NULL;
    struct batch_refusal                       why = {0};
    struct control_defect                      totals = {0};
    *out = (struct mapping_dry_run_result){0};
    enum gz_err e = batch_text_open(m, file->content, &text, &why);
    if (e == GZ_OK && m->control.from == CONTROL_TRAILER)
        TRY(control_total_check(&text.mapping, (struct bytes){0}, &text.rows, &totals));
    if (totals.code != NULL) {
        (void)snprintf(out->refusal, sizeof out->refusal, "%s", totals.hint);
        return GZ_OK;
    }
    if (e == GZ_OK)
        e = batch_file_open(&text.mapping, text.rows, file->originals_folder, file->now, &rows,
                            &why);
    if (e == GZ_OK) return count_valid_and_invalid_rows(rows, out);
    if (e != GZ_MALFORMED && e != GZ_LIMIT) return e;
    (void)snprintf(out->refusal, sizeof out->refusal, "%.*s%s%s", (int)why.column.n,
                   why.column.n == 0 ? "" : (const char *)why.column.p,
                   why.column.n == 0 ? "" : "：", why.hint);
    return GZ_OK;
}
