/* The one rule by which an import compares a cell with the value in force. An import may correct
 * what an import has said, and may fill a gap. It overwrites nobody else. */
#pragma once
#include "app/litigation/import/import_kind.h"
#include "app/loan/loan_facts_from_records.h"

enum import_setter {
    SET_BY_NOBODY,
    SET_BY_IMPORT,
    SET_BY_STAFF,
    SET_BY_FEED /* the core system, another source system, or a court */
};
/* A value as records write it (2023-05-06, 100.00), and who set it last. NULL and "" are no value.
 * An empty value has a setter if somebody has taken it away. */
struct import_value {
    const char        *text;
    enum import_setter setter;
};
enum import_difference { VALUE_EQUAL, VALUE_ADDED, VALUE_CHANGED, VALUE_IN_CONFLICT };

/* An empty cell is equal to anything, so it erases nothing. Decimals compare by their worth. */
enum import_difference import_comparison_of(const char *given, struct import_value in_force);
/* Whether both texts are sums, and the given one is the higher. */
bool                   import_comparison_is_higher(const char *given, const char *in_force);
/* Compares, and appends any difference to the item's changes. It copies the texts. */
enum import_difference import_comparison_note(struct import_item *item, const char *label,
                                              const char *given, struct import_value in_force);
/* Returns the sentence for a conflict with this setter. */
const char            *import_comparison_conflict(enum import_setter setter);
/* Returns what the changes make of an item that is already there: equal, changed or conflict. */
enum import_verdict    import_comparison_verdict(const struct import_item *item);
/* Whether the item brings balances that need no look, and besides only memos and totals. */
bool                   import_comparison_is_routine(const struct import_item *item);

/* Who made a record, which may be a correction or NULL. */
enum import_setter  import_comparison_setter(const struct voucher_record *r);
/* Returns a field of a record with its corrections applied. `r` may be NULL. */
struct import_value import_comparison_field(const struct loan_facts     *f,
                                            const struct voucher_record *r, const char *field,
                                            struct memory_pool *pool);
