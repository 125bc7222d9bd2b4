/* One record as the rows of an imported loan state it. Several rows may state the same record, as
 * two drawdowns do their contract. Everything lives in the item's pool. */
#pragma once
#include "app/litigation/import/import_kind.h"

enum imported_value_use {
    VALUE_STATED,
    VALUE_FROM_NOTE, /* the rows lack this term of the contract, so it is their first note's */
    VALUE_AT_FIRST   /* it is written into a new record, and never compared */
};
struct imported_value {
    const char             *field, *text; /* as records have them; never empty */
    struct import_place     place;
    size_t                  column;
    enum imported_value_use use;
};
struct imported_entry {
    const char         *kind;
    const char         *title; /* for people, such as 保证人李四 */
    struct import_item *item;
    struct import_place place; /* its first row */
    struct {
        struct imported_value *all;
        size_t                 n;
    } values;
};
struct imported_entries {
    struct imported_entry **all;
    size_t                  n;
};

/* Appends a copy to the list. Returns NULL without memory, which the pool remembers. */
struct imported_entry *imported_entry_add(struct imported_entries *list, struct imported_entry e);
/* Returns NULL, or "", if the entry lacks the field. */
struct imported_value *imported_entry_find(const struct imported_entry *e, const char *field);
const char            *imported_entry_text(const struct imported_entry *e, const char *field);
/* Ignores an empty text. A text that contradicts an earlier row's is a fault of its cell. */
void                   imported_entry_set(struct imported_entry *e, struct imported_value value);

struct imported_column {
    size_t      column;
    const char *field; /* NULL ends a table */
};
/* Sets each field to its cell's value for the i-th person. */
void imported_entry_copy_cells(struct imported_entry *e, struct import_place from,
                               const struct imported_column *table, size_t i);

/* Both write into the item's pool. */
__attribute__((format(printf, 2, 3))) const char *imported_entry_format(struct import_item *item,
                                                                        const char *format, ...);
/* Tells the person something about the item, once. The text must live as long as the item. */
void imported_entry_notice(struct import_item *item, const char *text);
