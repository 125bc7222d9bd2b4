/* Writes a struct as JSON: the inverse of json_schema_read_struct. */
#include "base/text.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_value_parsers.h"
#include "litigation/json_to_struct_reader.h"

static size_t list_field_item_count(const struct json_field_schema *field, const uint8_t *object)
{
    return *(const size_t *)(const void *)(object + field->count_at);
}

static bool field_needs_writing(const struct json_struct_schema *schema,
                                const struct json_field_schema *field, const uint8_t *object)
{
    static const size_t sizes[] = {[FORM_RATE] = sizeof(int64_t),
                                   [FORM_NUMBER] = sizeof(int),
                                   [FORM_TRUTH] = sizeof(bool),
                                   [FORM_CHOICE] = sizeof(int)};
    const uint8_t      *value = object + field->at;
    size_t              size = field->type < COUNT_OF(sizes) ? sizes[field->type] : 0;
    if (field->type == FORM_LIST) return list_field_item_count(field, object) > 0;
    if (field->type == FORM_DATE) return ((const struct date *)(const void *)value)->year != 0;
    if (field->type == FORM_MONEY && !field->required)
        return money_fen(*(const struct money *)(const void *)value) != 0;
    if (field->required || field->is_always_written || schema->defaults == NULL) return true;
    for (size_t i = 0; field->type == FORM_ORDER && field->choices[i] != NULL; i++)
        size += sizeof(int);
    return memcmp(value, (const uint8_t *)schema->defaults + field->at, size) != 0;
}

static enum gz_err write_list_field_json(const struct json_field_schema *field,
                                         const uint8_t *object, struct buf *out)
{
    const uint8_t *entries = *(const uint8_t *const *)(const void *)(object + field->at);
    for (size_t i = 0; i < list_field_item_count(field, object); i++) {
        TRY(buf_add_byte(out, i == 0 ? '[' : ','));
        TRY(json_schema_write_struct(field->of, entries + i * field->of->size, out));
    }
    return buf_add_byte(out, ']');
}

static enum gz_err write_priority_order_field_json(const struct json_field_schema *field,
                                                   const int *order, struct buf *out)
{
    for (size_t i = 0; field->choices[i] != NULL; i++)
        TRY(buf_add_all(out, i == 0 ? "[\"" : ",\"", field->choices[order[i]], "\""));
    return buf_add_byte(out, ']');
}

static enum gz_err write_field_value_json(const struct json_field_schema *field,
                                          const uint8_t *object, struct buf *out)
{
    const void *value = object + field->at;
    char        room[FEN_TEXT_SIZE];
    const char *text = NULL;
    switch (field->type) {
    case FORM_NODE: return GZ_MALFORMED;
    case FORM_LIST: return write_list_field_json(field, object, out);
    case FORM_ORDER: return write_priority_order_field_json(field, value, out);
    case FORM_TEXT: return json_add_string(*(const struct bytes *)value, out);
    case FORM_TRUTH: return buf_add_str(out, *(const bool *)value ? "true" : "false");
    case FORM_NUMBER: return buf_add_str(out, text_of_u64(*(const unsigned *)value, room));
    case FORM_CHOICE: text = field->choices[*(const int *)value]; break;
    case FORM_MONEY:
        text = fen_format_as_yuan(money_fen(*(const struct money *)value), room);
        break;
    case FORM_RATE: text = rate_format_as_percent(*(const int64_t *)value, room); break;
    case FORM_DATE: text = date_encode(*(const struct date *)value, room); break;
    }
    return buf_add_all(out, "\"", text, "\"");
}

enum gz_err json_schema_write_struct(const struct json_struct_schema *schema, const void *object,
                                     struct buf *out)
{
    const char *join = "";
    TRY(buf_add_byte(out, '{'));
    for (const struct json_field_schema *m = schema->members;
         m < schema->members + schema->members_n; m++) {
        if (!field_needs_writing(schema, m, object)) continue;
        TRY(buf_add_all(out, join, "\"", m->name, "\":"));
        TRY(write_field_value_json(m, object, out));
        join = ",";
    }
    return buf_add_byte(out, '}');
}
