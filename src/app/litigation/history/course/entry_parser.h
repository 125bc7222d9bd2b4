/* Parses what staff enter in a form (manual_event_forms.h) against a loan's history, which knows
 * its parties, notes and assets, and converts an entry to an event or to display text. */
#pragma once
#include <jansson.h>

#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/state/history.h"
#include "base/buf.h"

/* Parses user input into a new entry. It accepts display names for parties and assets, and also
 * codes for choices. GZ_MALFORMED: *why says what is wrong. */
enum gz_err manual_entry_parse(const struct loan_history *history, const json_t *input,
                               json_t **out, struct buf *why);
/* Parses a stored manual entry, whose texts are not validated again. GZ_MALFORMED: the entry no
 * longer fits the loan, for example because a correction has removed its party. */
enum gz_err parse_stored_manual_entry(const struct loan_history *history, const json_t *stored,
                                      json_t **out, struct buf *why);
/* Parses user input that has only the fields `party` and `reason` into a new entry. The party's
 * name is converted to the party's identifier. */
enum gz_err manual_entry_parse_party_and_reason(const struct loan_history *history,
                                                const json_t *input, json_t **out, struct buf *why);
/* Copies the optional field "reason" from the user's input to the manual entry. */
enum gz_err manual_entry_parse_reason(const json_t *input, json_t *entry, struct buf *why);
/* Converts a parsed manual entry to an event of the loan's history. The event's strings are copied
 * into the pool. */
struct loan_event manual_entry_to_event(const json_t *entry, struct memory_pool *pool);
/* Returns a field's value as display text: a new reference, or NULL if the entry lacks it. */
json_t           *manual_entry_value_text(const struct loan_history *history, const json_t *entry,
                                          const struct manual_entry_field *m);
/* Returns a new array with the display names of all the loan's parties, notes or assets. */
json_t           *list_party_note_or_asset_names(const struct loan_history   *history,
                                                 enum manual_entry_field_type type);
/* Returns the display names of all the loan's parties, loan notes or assets, joined into one text
 * as a user would type the list. */
json_t           *join_party_note_or_asset_names(const struct loan_history   *history,
                                                 enum manual_entry_field_type type);
/* Returns a party's name, plus the end of its identity number if two parties share the name. */
json_t           *manual_entry_party_label(const struct loan_history *history, const char *key);
/* Returns a new object with the fields of the record that stores a checked entry. */
json_t *manual_entry_record_fields(const struct loan_history *history, const json_t *entry,
                                   const char *title);
