#include "app/record/read_record_field.h"

#include "app/record/record_parts.h"
#include "base/wiped_buf.h"
#include "intake/masked_text.h"

enum { MEMORY_PER_BYTE = 4, MEMORY_LEAST = 1024 };

/* Appends one field's value. `disclosures` holds a record's fields with their salts, one per line.
 * GZ_MISSING: the field is not among them. */
static enum gz_err append_field_value_from_disclosures(struct bytes disclosures, const char *field,
                                                       struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct bytes                     line;
    TRY(buf_reserve(&memory, MEMORY_PER_BYTE * disclosures.n + MEMORY_LEAST));
    struct arena arena = {.p = memory.p, .cap = memory.cap};
    while (bytes_take_line(&disclosures, &line)) {
        struct disclosure d;
        const char       *why;
        if (disclosure_decode(line, &arena, &d, &why) != GZ_OK) return GZ_CORRUPT;
        if (bytes_eq(d.name, bytes_str(field))) return plain_text_add(d.value, out);
    }
    return GZ_MISSING;
}

enum gz_err record_read_field_value(const struct bank *bank, struct db *db, int64_t record_id,
                                    const char *field, struct buf *out)
{
    DEFER(record_fini) struct record             r = {0};
    DEFER(record_parts_fini) struct record_parts parts = {0};
    TRY(record_get_id(db, record_id, &r));
    TRY(record_parts_open(bank, db, &r, &parts));
    for (size_t i = 0; i < SIDES; i++) {
        if (parts.state[i] != GZ_OK) return parts.state[i] == GZ_ERASED ? GZ_ERASED : GZ_CORRUPT;
        const enum gz_err e =
            append_field_value_from_disclosures(buf_bytes(&parts.plain[i]), field, out);
        if (e != GZ_MISSING) return e;
    }
    return GZ_OK;
}
