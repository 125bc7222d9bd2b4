/* The text of a member of a jansson object, borrowed from it. object may be NULL. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

/* "" where there is no such member, or it is no text. */
static inline const char *json_member_str(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text == NULL ? "" : text;
}

/* Then p is NULL. */
static inline struct bytes json_member_bytes(const json_t *object, const char *name)
{
    const json_t *value = json_object_get(object, name);
    return (struct bytes){(const uint8_t *)json_string_value(value), json_string_length(value)};
}
