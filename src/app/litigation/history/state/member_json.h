/* Converts an event, or any struct that has a table of its members, to and from JSON. */
#pragma once
#include <jansson.h>

#include "litigation/loan_event.h"

/* The C type of a struct member that is cached as JSON:
 * - AS_TEXT: const char *; AS_NAME: struct bytes; AS_NAMES: struct identifier_list.
 * - AS_DATE: struct date; AS_FLAG: bool; AS_SUM: struct optional_amount.
 * - AS_NUMBER: int64_t; AS_SMALL: int32_t.
 * - AS_CHOICE: enum loan_event_multiple_choice_value, whose JSON field name depends on the value.
 */
enum c_type_of_json_mapped_member {
    AS_TEXT,
    AS_NAME,
    AS_NAMES,
    AS_DATE,
    AS_FLAG,
    AS_NUMBER,
    AS_SMALL,
    AS_SUM,
    AS_CHOICE
};

/* Maps a field of the cached JSON to the struct member at the byte position `offset`. A table of
 * such mappings ends with an item whose name is NULL. */
struct json_field_to_member_mapping {
    const char                       *name;
    enum c_type_of_json_mapped_member type;
    size_t                            offset;
};

/* Adds to the JSON object `to` each member of the struct `from` that the table lists. Takes
 * ownership of `to` and returns it, or NULL if out of memory. */
json_t *encode_mapped_members_as_json(const struct json_field_to_member_mapping *table,
                                      const void *from, json_t *to);

void decode_json_into_mapped_members(const struct json_field_to_member_mapping *table,
                                     const json_t *from, struct memory_pool *pool, void *to);

/* Returns a new reference, or NULL if out of memory. */
json_t *loan_event_encode(const struct loan_event *e);

/* Decodes one event of a loan's history from JSON. The event's strings are copied into the pool. */
struct loan_event loan_event_decode(const json_t *json, struct memory_pool *pool);

/* Takes the stored placeholder out of the event's day. */
void unknown_days_mark_event(struct loan_event *event);
