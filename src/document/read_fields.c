#include "document/read_fields.h"

#include <string.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/json.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* The space reserved at the end of the encoded OCR fields. It holds the closing brace and an entry
 * that says how many fields did not fit. */
enum { LAST_ROW_CHARACTERS = 40, LAST_ROW_BYTES = 3 * LAST_ROW_CHARACTERS };

/* --- Encoding OCR values for storage ---------------------------------------------------------- */

static size_t count_characters(struct bytes text)
{
    size_t n = 0;
    for (size_t at = 0; at < text.n; n++) (void)text_next_rune(text, &at);
    return n;
}

static enum gz_err encode_ocr_field(const json_t *field, struct buf *out)
{
    TRY(buf_add_byte(out, out->n == 0 ? '{' : ','));
    TRY(json_add_string(json_member_bytes(field, "name"), out));
    TRY(buf_add_byte(out, ':'));
    return json_add_string(json_member_bytes(field, "text"), out);
}

enum gz_err ocr_fields_encode(const json_t *fields, size_t characters_max, size_t bytes_max,
                              struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    size_t                           left_out = 0;
    if (characters_max < LAST_ROW_CHARACTERS || bytes_max < LAST_ROW_BYTES) return GZ_OK;
    JSON_EACH(field, fields) {
        const size_t before = text.n;
        if (json_member_bytes(field, "text").n == 0) continue;
        TRY(encode_ocr_field(field, &text));
        if (text.n + LAST_ROW_BYTES <= bytes_max &&
            count_characters(buf_bytes(&text)) + LAST_ROW_CHARACTERS <= characters_max)
            continue;
        explicit_bzero(text.p + before, text.n - before);
        text.n = before;
        left_out++;
    }
    if (left_out > 0)
        TRY(buf_addf(&text, "%c\"没有记入\":\"另有 %zu 项写不下，请看影像\"",
                     text.n == 0 ? '{' : ',', left_out));
    if (text.n > 0) TRY(buf_add_byte(&text, '}'));
    return buf_add(out, buf_bytes(&text));
}

/* --- Parsing stored OCR values ---------------------------------------------------------------- */

json_t *read_fields_rows(struct bytes text)
{
    const char   *name;
    const json_t *value;
    if (!bytes_starts(text, BYTES_LIT("{"))) return NULL;
    /* Duplicate names are rejected, because the second value would hide the first. */
    DEFER(json_unref) json_t *rows =
        json_loadb((const char *)text.p, text.n, JSON_REJECT_DUPLICATES, NULL);
    json_object_foreach(rows, name, value)
        if (!json_is_string(value)) return NULL;
    return json_object_size(rows) == 0 ? NULL : json_incref(rows);
}

json_t *read_fields_disclosed(struct bytes kind, struct bytes name, struct bytes json)
{
    const bool is_corrected =
        bytes_eq(kind, BYTES_LIT("evidence.correction")) && bytes_eq(name, BYTES_LIT("value"));
    if (!is_corrected && !bytes_eq(name, BYTES_LIT(READ_FIELDS))) return NULL;
    DEFER(json_unref) json_t *text =
        json_loadb((const char *)json.p, json.n, JSON_DECODE_ANY, NULL);
    return json_is_string(text) ? read_fields_rows(bytes_str(json_string_value(text))) : NULL;
}

/* Returns the offset of `sign` in `text`, or text.n if it is absent. */
static size_t find_separator_offset(struct bytes text, struct bytes sign)
{
    const uint8_t *at = text.n == 0 ? NULL : memmem(text.p, text.n, sign.p, sign.n);
    return at == NULL ? text.n : (size_t)(at - text.p);
}

/* Parses the older format, "name：value；name：value". Separators inside values are not escaped. So
 * a piece with no name, or with a repeated name, is treated as part of the previous value. */
static json_t *parse_legacy_ocr_fields(struct bytes text)
{
    const struct bytes behind = BYTES_LIT("；"), between = BYTES_LIT("：");
    json_t            *values = json_object(), *last = NULL;
    size_t             last_from = 0;
    for (size_t from = 0, to; values != NULL && from < text.n; from = to + behind.n) {
        to = from + find_separator_offset(bytes_slice(text, from, text.n), behind);
        const char  *name = (const char *)text.p + from;
        const size_t name_n = find_separator_offset(bytes_slice(text, from, to), between);
        if (from + name_n < to && json_object_getn(values, name, name_n) == NULL) {
            (void)json_object_setn_new(values, name, name_n, json_string(""));
            last = json_object_getn(values, name, name_n);
            last_from = from + name_n + between.n;
        }
        (void)json_string_setn(last, (const char *)text.p + last_from, to - last_from);
    }
    return values;
}

json_t *ocr_fields_decode(struct bytes text)
{
    if (!bytes_starts(text, BYTES_LIT("{"))) return parse_legacy_ocr_fields(text);
    json_t *rows = read_fields_rows(text);
    return rows == NULL ? json_object() : rows;
}
