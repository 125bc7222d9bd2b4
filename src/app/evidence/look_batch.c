#include "app/evidence/look_batch.h"

#include "app/evidence/batch_reading.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/batch_file.h"
#include "intake/control_total.h"

static enum gz_err unreadable_file_preview(const char *reason, json_t **out)
{
    return json_assign_or_fail_if_null(
        out, json_pack("{s:i, s:s, s:n}", "refused", 0, "reason", reason, "read_as"));
}

/* Checks the control totals at the end of the file and removes them from its rows. Totals in a
 * separate control file are only compared at import. */
static enum gz_err check_and_strip_control_totals(struct batch_text     *text,
                                                  struct control_defect *differs)
{
    *differs = (struct control_defect){.code = NULL};
    if (text->mapping.control.from != CONTROL_TRAILER) return GZ_OK;
    return control_total_check(&text->mapping, (struct bytes){0}, &text->rows, differs);
}

static enum gz_err build_batch_preview_json(struct batch_file           *file,
                                            const struct skipped_search *search, json_t **out)
{
    DEFER(skipped_data_fini) struct skipped_data skipped = {0};
    DEFER(json_unref) json_t                    *read_as = NULL;
    struct batch_reading                         reading = {0};
    struct intake_item                           item;
    uint64_t                                     refused = 0;
    enum gz_err                                  e;
    while ((e = batch_file_next(file, &item)) == GZ_OK) {
        refused += item.defects_n > 0;
        if (item.defects_n == 0) TRY(batch_reading_add(&reading, &item));
    }
    if (e != GZ_MISSING) return e;
    TRY(skipped_data_find(search, &skipped));
    refused += skipped_data_count_rows(&skipped);
    TRY(batch_reading_json(&reading, search->text, &read_as));
    TRY(batch_reading_add_skipped(&skipped, read_as));
    *out = json_pack("{s:I, s:s, s:O}", "refused", (json_int_t)refused, "reason", "", "read_as",
                     read_as);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err look_at_batch(const struct mapping *m, const char *path, const char *folder,
                          json_t **out)
{
    DEFER(buf_fini) struct buf                 content = {0};
    DEFER(batch_text_fini) struct batch_text   text = {0};
    DEFER(batch_file_close) struct batch_file *file = NULL;
    struct batch_refusal                       why = {0};
    struct control_defect                      differs;
    enum gz_err e = m->spreadsheet ? file_read(path, PREVIEW_SIZE_MAX, &content) : GZ_LIMIT;
    *out = json_null();
    if (e == GZ_LIMIT) return GZ_OK;
    TRY(e);
    e = batch_text_open(m, buf_bytes(&content), &text, &why);
    if (e == GZ_MALFORMED || e == GZ_LIMIT) return unreadable_file_preview(why.hint, out);
    TRY(e);
    TRY(check_and_strip_control_totals(&text, &differs));
    if (differs.code != NULL) return unreadable_file_preview(differs.hint, out);
    e = batch_file_open(&text.mapping, text.rows, folder, clock_now(), &file, &why);
    if (e == GZ_MALFORMED || e == GZ_LIMIT) return unreadable_file_preview(why.hint, out);
    TRY(e);
    const struct skipped_search search = {&text, buf_bytes(&content), folder, .now = clock_now()};
    return build_batch_preview_json(file, &search, out);
}
