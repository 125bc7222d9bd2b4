#include "app/court/answer/filed_suit.h"

#include "app/court/filed_value.h"

const json_t *filed_suit_defendant(const struct filed_suit *s)
{
    if (s->place < 1) return NULL;
    return json_array_get(json_object_get(s->line, "participants"), (size_t)s->place - 1);
}

/* The names are separated by 、. A shop that is named after a person is not that person. */
static bool lists_name(const char *names, const char *name)
{
    for (;;) {
        const char  *end = strstr(names, "、");
        const size_t n = end == NULL ? strlen(names) : (size_t)(end - names);
        if (n == strlen(name) && memcmp(names, name, n) == 0) return true;
        if (end == NULL) return false;
        names = end + strlen("、");
    }
}

static bool element_names(const struct filed_suit *s, const char *element)
{
    const char *key, *name = filed_text(filed_suit_defendant(s), "name");
    json_t     *value;
    json_object_foreach(json_object_get(s->line, "elements"), key, value)
        if (filed_is_element(key, element) && json_is_string(value) &&
            lists_name(json_string_value(value), name))
            return true;
    return false;
}

const char *filed_suit_role(const struct filed_suit *s)
{
    if (element_names(s, "borrower")) return "borrower";
    if (element_names(s, "guarantor")) return "guarantor";
    return element_names(s, "collateral_provider") ? "owner" : "other";
}
