#include "app/record/corrected_field.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/record/collected_data_correction.h"
#include "app/record/correction_target.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/json.h"
#include "host/json_ref.h"
#include "intake/field_value.h"
#include "intake/kind_file.h"
#include "intake/masked_text.h"
#include "intake/typed_cell.h"

/* Parsing a value with field_value_make needs a buffer of twice the text's size plus this many
 * bytes. */
enum { VALUE_ROOM = 1024 };

static enum gz_err append_item_field_text(const struct intake_item *item, const char *name,
                                          struct buf *out)
{
    for (size_t i = 0; i < item->values_n; i++)
        if (bytes_eq(item->values[i].field->name, bytes_str(name)))
            return plain_text_add(item->values[i].json, out);
    return GZ_OK;
}

/* Reads which record and field a correction changes into *t, and the new value into *value. t->kind
 * stays NULL if the correction names no field. */
static enum gz_err read_correction_target_and_value(const struct correcting  *c,
                                                    struct correction_target *t, struct buf *value)
{
    DEFER(wiped_buf_fini) struct buf called = {0};
    TRY(append_item_field_text(c->item, "field", &called));
    TRY(append_item_field_text(c->item, "value", value));
    if (called.n == 0) return GZ_OK;
    return correction_target_find(c->bank, c->db, c->record_id, buf_bytes(&called), t);
}

/* Returns why this field cannot be corrected, or NULL if it can. */
static const char *why_not_correctable(const struct kind *kind, const struct kind_field *f)
{
    if (f->type == FIELD_FILE) return "原件不能以此方式更正：请用新的事件编号登记正确的原件";
    if (f->derived) return "该字段由系统在受理时填写，不能更正";
    if (bytes_eq(kind->name, BYTES_LIT(CORRECTION_KIND)) &&
        (bytes_eq(f->name, BYTES_LIT("field")) || bytes_eq(f->name, BYTES_LIT("corrects"))))
        return "更正的记录或字段有误的，请先将其更正回原内容，再另行登记更正";
    if (bytes_eq(f->name, BYTES_LIT("contract_no")) &&
        !bytes_eq(kind->name, BYTES_LIT("loan.contract")))
        return "更正不能将记录移至另一笔贷款：请在正确的合同编号下重新登记，并更正该记录的金额";
    return NULL;
}

bool record_field_is_correctable(const struct kind *kind, const struct kind_field *f)
{
    return why_not_correctable(kind, f) == NULL;
}

/* --- validating a correction, with hints for the user ----------------------------------------- */

static void append_hint(char hint[INTAKE_HINT_SIZE], struct bytes text)
{
    const size_t n = strlen(hint);
    (void)snprintf(hint + n, INTAKE_HINT_SIZE - n, "%.*s", (int)text.n, (const char *)text.p);
}

/* Writes a hint that lists the correctable fields, as many as fit. */
static void write_hint_listing_correctable_fields(const struct kind *kind,
                                                  char               hint[INTAKE_HINT_SIZE])
{
    static const char more[] = " 等";
    (void)snprintf(hint, INTAKE_HINT_SIZE, "所更正的记录无此字段，现有字段：");
    bool is_first = true;
    for (size_t i = 0; i < kind->fields_n; i++) {
        const struct bytes label = kind->fields[i].label;
        if (why_not_correctable(kind, &kind->fields[i]) != NULL) continue;
        if (strlen(hint) + label.n + 2 * sizeof more >= INTAKE_HINT_SIZE) {
            append_hint(hint, bytes_str(more));
            return;
        }
        if (!is_first) append_hint(hint, BYTES_LIT("、"));
        append_hint(hint, label);
        is_first = false;
    }
}

static enum gz_err validate_corrected_value(const struct kind_field *f, struct bytes text,
                                            struct time now, enum corrected_field *out,
                                            char hint[INTAKE_HINT_SIZE])
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct field_value               made;
    TRY(buf_reserve(&memory, 2 * text.n + VALUE_ROOM));
    struct arena arena = {.p = memory.p, .cap = 2 * text.n + VALUE_ROOM};
    TRY(field_value_make(f, text, now, &arena, &made));
    if (made.defect == CELL_NONE) return GZ_OK;
    *out = CORRECTED_FIELD_VALUE;
    (void)snprintf(hint, INTAKE_HINT_SIZE, "更正后的%.*s：%s", (int)f->label.n,
                   (const char *)f->label.p, made.hint);
    hint[text_utf8_front(bytes_str(hint))] = 0; /* Truncation may have split a character. */
    return GZ_OK;
}

/* Data that robots collected has no field definitions, so corrections to it are validated against
 * this generic text field. */
static const struct kind_field collected_field = {
    .label = {(const uint8_t *)"内容", sizeof "内容" - 1}, .type = FIELD_TEXT, .max = 500};

static enum gz_err check_robot_data_correction(const struct correcting        *c,
                                               const struct correction_target *t,
                                               struct bytes value, enum corrected_field *out,
                                               char hint[INTAKE_HINT_SIZE])
{
    DEFER(json_unref) json_t                                              *collected = NULL;
    DEFER(collected_data_correction_fini) struct collected_data_correction read = {0};
    TRY(collected_data_load(c->bank, c->db, t->record.matter_id, &collected));
    const enum gz_err e = collected_data_parse_correction(
        json_object_get(collected, "cards"), buf_bytes(&t->called), value, &read, hint);
    *out = e == GZ_MALFORMED       ? CORRECTED_FIELD_VALUE
           : read.has_unique_party ? CORRECTED_FIELD_FITS
                                   : CORRECTED_FIELD_UNKNOWN;
    return GZ_OK;
}

enum gz_err corrected_field_check(const struct correcting *c, struct time now,
                                  enum corrected_field *out, char hint[INTAKE_HINT_SIZE])
{
    DEFER(correction_target_fini) struct correction_target t = {0};
    DEFER(wiped_buf_fini) struct buf                       value = {0};
    *out = CORRECTED_FIELD_FITS;
    TRY(read_correction_target_and_value(c, &t, &value));
    if (t.kind == NULL) return GZ_OK;
    if (t.field == NULL && strcmp(t.record.kind, COLLECTION_KIND) == 0) {
        TRY(check_robot_data_correction(c, &t, buf_bytes(&value), out, hint));
        if (*out != CORRECTED_FIELD_FITS || value.n == 0) return GZ_OK;
        return validate_corrected_value(&collected_field, buf_bytes(&value), now, out, hint);
    }
    if (t.field == NULL) {
        *out = CORRECTED_FIELD_UNKNOWN;
        if (!collected_field_is_correctable(buf_bytes(&t.called)))
            write_hint_listing_correctable_fields(t.kind, hint);
        else
            (void)snprintf(hint, INTAKE_HINT_SIZE,
                           "所更正的记录无此字段：该字段由机器人采集，"
                           "原事件编号请填写“起诉信息采集”记录的编号，见案件的“机器人采集”");
        return GZ_OK;
    }
    const char *why = why_not_correctable(t.kind, t.field);
    if (why == NULL)
        return value.n == 0 ? GZ_OK
                            : validate_corrected_value(t.field, buf_bytes(&value), now, out, hint);
    *out = CORRECTED_FIELD_FIXED;
    (void)snprintf(hint, INTAKE_HINT_SIZE, "%s", why);
    return GZ_OK;
}

/* --- normalising the new value that a correction gives ---------------------------------------- */

void corrected_item_free(struct corrected_item **c)
{
    if (*c == NULL) return;
    wiped_buf_fini(&(*c)->json);
    free((*c)->values);
    free(*c);
    *c = NULL;
}

static enum gz_err copy_correction_replacing_its_value(const struct intake_item *item,
                                                       struct bytes              value,
                                                       struct corrected_item   **out)
{
    DEFER(corrected_item_free) struct corrected_item *c = calloc(1, sizeof *c);
    if (c == NULL) return GZ_MEMORY;
    c->item = *item;
    c->item.values = c->values = calloc(item->values_n, sizeof c->values[0]);
    if (c->values == NULL) return GZ_MEMORY;
    TRY(json_add_string(value, &c->json));
    for (size_t i = 0; i < item->values_n; i++) {
        c->values[i] = item->values[i];
        if (bytes_eq(item->values[i].field->name, BYTES_LIT("value")))
            c->values[i].json = buf_bytes(&c->json);
    }
    *out = c;
    c = NULL;
    return GZ_OK;
}

enum gz_err corrected_item_read(const struct correcting *c, struct corrected_item **out)
{
    DEFER(correction_target_fini) struct correction_target t = {0};
    DEFER(wiped_buf_fini) struct buf                       value = {0}, room = {0};
    struct conversion                                      conversion = {0};
    struct bytes                                           text = {0};
    enum cell_defect                                       defect;
    if (!c->item->is_typed) return GZ_OK;
    TRY(read_correction_target_and_value(c, &t, &value));
    if (t.field == NULL || why_not_correctable(t.kind, t.field) != NULL || value.n == 0)
        return GZ_OK;
    TRY(buf_reserve(&room, 4 * value.n + CONVERSION_ROOM));
    struct arena arena = {.p = room.p, .cap = room.cap};
    typed_cell_enable_lenient_parsing(t.field, &conversion);
    TRY(conversion_apply(&conversion, buf_bytes(&value), &arena, &text, &defect));
    /* An unparsable value is left unchanged, and corrected_field_check reports it. */
    if (defect != CELL_NONE || text.n == 0 || bytes_eq(text, buf_bytes(&value))) return GZ_OK;
    return copy_correction_replacing_its_value(c->item, text, out);
}

const char *corrected_field_code(enum corrected_field c)
{
    return c == CORRECTED_FIELD_VALUE ? "corrected_value" : "corrected_field";
}
