/* Conversions between jansson values and the program's own types. */
#pragma once
#include "base/date.h"
#include "base/money.h"
#include "base/time.h"
#include "core/crypto/hash.h"
#include "host/json_member.h"

/* The json_member_* functions read a field of an object, which may be NULL. A missing or mistyped
 * field gives a zero value: 0, false, an unset date or the amount 0.00. To detect that case, use
 * the type's own decoder. */
json_int_t   json_member_int(const json_t *object, const char *name);
bool         json_member_bool(const json_t *object, const char *name);
struct date  json_member_date(const json_t *object, const char *name);
struct money json_member_money(const json_t *object, const char *name);

/* Returns the text of a JSON string without copying it. For any other value, the result's pointer
 * is NULL. */
struct bytes json_string_bytes(const json_t *value);
bool         json_array_contains(const json_t *array, const json_t *value);
/* Parses `text` into a new reference. Returns NULL if the text is not a JSON object or array, or if
 * memory ran out. */
json_t      *json_parse(struct bytes text);

/* Loops over an array, which may be NULL. It declares `item`, which borrows each element in turn.
 * `break` and `continue` work as usual. */
#define JSON_EACH(item, array)                                                                     \
    for (struct json_array_cursor item##_cursor = {(array), 0, true}; item##_cursor.is_open;       \
         item##_cursor.is_open = false)                                                            \
        for (json_t * (item);                                                                      \
             ((item) = json_array_get(item##_cursor.list, item##_cursor.next++)) != NULL;)
struct json_array_cursor {
    const json_t *list;
    size_t        next;
    bool          is_open;
};

/* Each json_of_* function converts a value to a new JSON reference. It returns NULL if memory ran
 * out or a text is not UTF-8. */
json_t *json_of_bytes(struct bytes text);
json_t *json_of_date(struct date day);      /* A string such as "2026-03-05". */
json_t *json_of_time(struct time moment);   /* RFC 3339, Beijing time, with milliseconds. */
json_t *json_of_money(struct money amount); /* A string such as "120000.00". */
json_t *json_of_hash(struct hash digest);   /* A hexadecimal string. */

/* The *_or_null functions return JSON `null` for an absent value: an empty text, the year 0 or 0
 * milliseconds. */
json_t *json_of_bytes_or_null(struct bytes text);
json_t *json_of_date_or_null(struct date day);
json_t *json_of_epoch_ms_or_null(int64_t ms); /* An RFC 3339 string in Beijing time. */
/* These two functions return NULL for an empty text or an unset date (year 0), so that an optional
 * JSON field is omitted. */
json_t *json_of_bytes_unless_empty(struct bytes text);
json_t *json_of_date_unless_unset(struct date day);

/* json_append and json_put take ownership of `value`, even if they fail. They return GZ_MEMORY if
 * `value` is NULL. */
enum gz_err               json_append(json_t *array, json_t *value);
enum gz_err               json_put(json_t *object, const char *name, json_t *value);
static inline enum gz_err json_assign_or_fail_if_null(json_t **target, json_t *value)
{
    *target = value;
    return value == NULL ? GZ_MEMORY : GZ_OK;
}
