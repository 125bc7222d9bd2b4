/* Name lookup for templates. A name is sought in the current list item or nested object, and then
 * in the enclosing scopes. suit_field_schema.h describes the named fields. Pure. */
#pragma once
#include "litigation/suit_field_schema.h"

struct template_scope {
    const struct template_scope     *outer; /* NULL in the outermost scope */
    const struct suit_object_schema *schema;
    /* The struct that holds the scope's values; NULL if the suit lacks that object. */
    const uint8_t                   *values;
    size_t item_number; /* the position of the current list item, from 1 */
};

/* The result of looking up a name in a template: the field's description, and the struct that holds
 * its value (NULL if that struct is absent). */
struct template_field_lookup_result {
    const struct suit_field_schema *field_schema; /* NULL: the name is unknown in this scope */
    const uint8_t                  *parent_struct;
};

/* Looks up a template variable by its name, or by a dotted path such as "contract.title". */
struct template_field_lookup_result template_scope_look_up(const struct template_scope *s,
                                                           struct bytes                 path);
static inline const void           *template_lookup_value_address(
    const struct template_field_lookup_result *f)
{
    return f->parent_struct + f->field_schema->offset;
}

/* A template's condition: the value at `path` is set, is one of `accepted_values`, or exceeds
 * `threshold`. */
struct template_condition {
    struct bytes path;
    /* space-separated values that satisfy the condition; empty if unused */
    struct bytes accepted_values;
    uint64_t     threshold;
};
/* Evaluates a condition. A path through a list, such as "defendants.kind", holds if it does for any
 * item. For an unknown path, returns false and sets *is_known to false. */
bool template_condition_is_true(const struct template_scope *s, const struct template_condition *q,
                                bool *is_known);

/* Appends JSON pointers to the suit's fields that the looked-up value comes from, one per line.
 * Pointers that `out` already has are skipped. */
enum gz_err template_value_append_source_json_pointers(const struct template_field_lookup_result *f,
                                                       struct buf *out);
