#include "app/record/correction_target.h"

#include <string.h>

#include "app/record/record_parts.h"
#include "base/wiped_buf.h"
#include "intake/masked_text.h"
#include "store/evidence/correction.h"

enum { MEMORY_PER_BYTE = 4, MEMORY_LEAST = 4096 };

void correction_target_fini(struct correction_target *t)
{
    wiped_buf_fini(&t->called);
}

static const struct kind_field *field_by_name_or_label(const struct kind *kind,
                                                       struct bytes       name_or_label)
{
    for (size_t i = 0; kind != NULL && i < kind->fields_n; i++)
        if (bytes_eq(kind->fields[i].name, name_or_label) ||
            bytes_eq(kind->fields[i].label, name_or_label))
            return &kind->fields[i];
    return NULL;
}

static enum gz_err append_decrypted_name_of_corrected_field(struct bytes plain, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct bytes                     line;
    struct disclosure                d;
    const char                      *why;
    TRY(buf_reserve(&memory, MEMORY_LEAST + MEMORY_PER_BYTE * plain.n));
    struct arena arena = {.p = memory.p, .cap = memory.cap};
    while (bytes_take_line(&plain, &line)) {
        if (disclosure_decode(line, &arena, &d, &why) != GZ_OK) return GZ_CORRUPT;
        if (bytes_eq(d.name, BYTES_LIT("field"))) return plain_text_add(d.value, out);
    }
    return GZ_OK;
}

/* Appends the name or label of the field that a recorded correction corrects. */
static enum gz_err append_corrected_field_name(const struct bank *bank, struct db *db,
                                               int64_t correction_id, struct buf *out)
{
    DEFER(record_fini) struct record             whole = {0};
    DEFER(record_parts_fini) struct record_parts parts = {0};
    TRY(record_get_id(db, correction_id, &whole));
    TRY(record_parts_open(bank, db, &whole, &parts));
    for (size_t i = 0; i < SIDES; i++)
        TRY(append_decrypted_name_of_corrected_field(buf_bytes(&parts.plain[i]), out));
    return GZ_OK;
}

/* Decides what is meant when a new correction targets an earlier correction (t->record). If it
 * changes the original data again, *earlier_record_id receives the original record's ID. If it
 * changes only the earlier correction's own fields, such as its reason, *earlier_record_id is 0. */
static enum gz_err resolve_correction_of_correction(const struct bank *bank, struct db *db,
                                                    struct correction_target *t,
                                                    int64_t                  *earlier_record_id)
{
    DEFER(wiped_buf_fini) struct buf earlier = {0};
    *earlier_record_id = 0;
    if (strcmp(t->record.kind, CORRECTION_KIND) != 0) return GZ_OK;
    TRY(append_corrected_field_name(bank, db, t->record.id, &earlier));
    if (t->field != NULL && bytes_eq(t->field->name, BYTES_LIT("value"))) {
        t->called.n = 0;
        TRY(buf_add(&t->called, buf_bytes(&earlier)));
    } else if (t->field != NULL && !bytes_eq(buf_bytes(&t->called), buf_bytes(&earlier)))
        return GZ_OK;
    const enum gz_err e = correction_get(db, t->record.id, earlier_record_id);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err correction_target_find(const struct bank *bank, struct db *db, int64_t record_id,
                                   struct bytes field_name, struct correction_target *out)
{
    DEFER(correction_target_fini) struct correction_target t = {0};
    TRY(buf_add(&t.called, field_name));
    while (record_id != 0) { /* Terminates, because each correction targets an earlier record. */
        TRY(record_get_head(db, record_id, &t.record));
        t.kind = catalog_kind(bank->catalog, bytes_str(t.record.kind));
        t.field = field_by_name_or_label(t.kind, buf_bytes(&t.called));
        TRY(resolve_correction_of_correction(bank, db, &t, &record_id));
    }
    *out = t;
    t.called = (struct buf){0};
    return GZ_OK;
}

enum gz_err correction_target_of(const struct bank *bank, struct db *db, int64_t correction_id,
                                 struct correction_target *out)
{
    DEFER(wiped_buf_fini) struct buf called = {0};
    int64_t                          record_id;
    TRY(correction_get(db, correction_id, &record_id));
    TRY(append_corrected_field_name(bank, db, correction_id, &called));
    return correction_target_find(bank, db, record_id, buf_bytes(&called), out);
}
