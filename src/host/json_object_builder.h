/* Builds a JSON object from pairs of name and value:
 *
 * JSON_OBJECT_OF(PUT("number", s->number), PUT_IF(s->is_sent, "sent_at", s->sent_at))
 *
 * Each value is converted according to its C type, as in json_type_conversions.h. The object takes
 * ownership of a `json_t *`, so wrap a borrowed one in json_incref. For a `const json_t *` it adds
 * its own reference. A plain `int` does not compile, because it could be a number or a comparison:
 * write `(bool)(a == b)` or `json_integer(n)`.
 *
 * The result is a new reference. It is NULL if memory ran out or a required value is NULL, and all
 * values are then released. */
#pragma once
#include "host/json_type_conversions.h"

#define JSON_OBJECT_OF(...)                                                                        \
    json_object_from_members((const struct json_object_member_spec[]){__VA_ARGS__, {0}})

/* Returns a field of an existing object, for sharing with a new object that JSON_OBJECT_OF builds.
 * Returns NULL if there is no such field. */
static inline const json_t *json_member_as_const(const json_t *object, const char *name)
{
    return json_object_get(object, name);
}

/* clang-format off */
#define PUT(name, value) {(name), JSON_OF(value), ABSENT_FAILS}
/* Adds a field to the object that JSON_OBJECT_OF builds, unless the value is a NULL pointer. */
#define PUT_IF_ANY(name, value) {(name), JSON_OF(value), ABSENT_IS_LEFT_OUT}
/* Adds a field to the object that JSON_OBJECT_OF builds. A NULL value becomes JSON `null`. */
#define PUT_OR_NULL(name, value) {(name), JSON_OF(value), ABSENT_IS_NULL}
/* The value is evaluated, and the field added, only if the condition holds. */
#define PUT_IF(condition, name, value)                                                             \
    {(name), (condition) ? JSON_OF(value) : NULL, ABSENT_IS_LEFT_OUT}

/* --- internal macros that convert C values to JSON for JSON_OBJECT_OF ------------------------- */

#define JSON_OF(value) _Generic((value),                                                           \
    json_t *: json_pass_through, const json_t *: json_incref_const,                              \
    char *: json_string, const char *: json_string, struct bytes: json_of_bytes,                   \
    bool: json_of_bool, unsigned: json_integer, long: json_integer, unsigned long: json_integer,   \
    long long: json_integer, struct date: json_of_date, struct time: json_of_time,                 \
    struct money: json_of_money, struct hash: json_of_hash)(value)
/* clang-format on */

struct json_object_member_spec {
    const char *name; /* A NULL name ends the list of fields. */
    json_t     *value;
    enum { ABSENT_FAILS, ABSENT_IS_LEFT_OUT, ABSENT_IS_NULL } if_absent;
};
json_t *json_object_from_members(const struct json_object_member_spec *entries);

static inline json_t *json_pass_through(json_t *value)
{
    return value;
}
static inline json_t *json_incref_const(const json_t *value)
{
    return json_incref((json_t *)(uintptr_t)value);
}
static inline json_t *json_of_bool(bool value)
{
    return json_boolean(value);
}
