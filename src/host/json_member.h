/* The text of a member of a jansson object, borrowed from it. object may be NULL. */
#pragma once
#include <jansson.h>
#include <stdbool.h>
#include <string.h>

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

/* A member that is missing counts as the empty text. */
static inline bool json_member_is(const json_t *object, const char *name, const char *text)
{
    return strcmp(json_member_str(object, name), text) == 0;
}

/* The text is copied. An empty one sets nothing. */
static inline void json_member_set(json_t *object, const char *name, struct bytes text)
{
    if (text.n > 0) json_object_set_new(object, name, json_stringn((const char *)text.p, text.n));
}
