/* Helpers to read the JSON of a filing, a status or the acceptance rules. */
#pragma once
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"

/* Whether the complaint's field `name` is `base_name` or a numbered variant of it, such as
 * "principal.2" for "principal". */
static inline bool is_field_or_numbered_variant(const char *name, const char *base_name)
{
    const size_t n = strlen(base_name);
    return strncmp(name, base_name, n) == 0 && (name[n] == 0 || name[n] == '.');
}

/* Adds up the complaint's field `element` and its numbered variants, in fen (0.01 yuan). Returns -1
 * if there is none, or if one is not an amount. */
static inline int64_t sum_numbered_fields_in_fen(json_t *elements, const char *element)
{
    struct money sum = {0}, one;
    bool         is_there = false;
    const char  *name;
    json_t      *value;
    json_object_foreach(elements, name, value) {
        if (!is_field_or_numbered_variant(name, element)) continue;
        if (!input_money_decode(json_string_bytes(value), &one) ||
            money_add(sum, one, &sum) != GZ_OK)
            return -1;
        is_there = true;
    }
    return is_there ? money_fen(sum) : -1;
}

/* Returns the first row of the list whose field `name` equals `text`, or NULL. */
static inline const json_t *find_json_row_by_field(const json_t *list, const char *name,
                                                   const char *text)
{
    JSON_EACH(row, list)
        if (json_member_is(row, name, text)) return row;
    return NULL;
}

/* Returns the row of the list that has the same "number" as `item`, or NULL. Each row is an item of
 * evidence or the result of verifying one. */
static inline const json_t *find_evidence_with_same_number(const json_t *list, const json_t *item)
{
    const json_t *number = json_object_get(item, "number");
    JSON_EACH(row, list)
        if (json_equal(json_object_get(row, "number"), number) != 0) return row;
    return NULL;
}
