/* Accessors for the string fields of a jansson object. Results are borrowed from the object, which
 * may be NULL. */
#pragma once
#include <jansson.h>
#include <string.h>

#include "base/bytes.h"

/* Returns the string in the field `name`, or "" if the field is missing or not a string. */
static inline const char *json_member_str(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text == NULL ? "" : text;
}

/* Returns the string in the field `name`; its pointer is NULL if the field is missing or no
 * string. */
static inline struct bytes json_member_bytes(const json_t *object, const char *name)
{
    const json_t *value = json_object_get(object, name);
    return (struct bytes){(const uint8_t *)json_string_value(value), json_string_length(value)};
}

/* Returns whether the field equals text. A missing field counts as "". */
static inline bool json_member_is(const json_t *object, const char *name, const char *text)
{
    return strcmp(json_member_str(object, name), text) == 0;
}

/* Sets the field to a copy of text. Does nothing if text is empty. */
static inline void json_member_set(json_t *object, const char *name, struct bytes text)
{
    if (text.n > 0) json_object_set_new(object, name, json_stringn((const char *)text.p, text.n));
}
