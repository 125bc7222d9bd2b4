/* Values of a filing, a status or the rules of receiving, as JSON has them. */
#pragma once
#include "host/json_value.h"

/* Is it this element, or a further one of its kind, such as "principal.2"? */
static inline bool filed_is_element(const char *name, const char *element)
{
    const size_t n = strlen(element);
    return strncmp(name, element, n) == 0 && (name[n] == 0 || name[n] == '.');
}

/* The first row of a list with this text in a member. NULL: none. */
static inline const json_t *filed_row(const json_t *list, const char *name, const char *text)
{
    JSON_EACH(row, list)
        if (json_member_is(row, name, text)) return row;
    return NULL;
}

/* The item of evidence, or the result of one, that has the number of `item`. NULL: none. */
static inline const json_t *filed_numbered(const json_t *list, const json_t *item)
{
    const json_t *number = json_object_get(item, "number");
    JSON_EACH(row, list)
        if (json_equal(json_object_get(row, "number"), number) != 0) return row;
    return NULL;
}
