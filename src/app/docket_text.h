/* Builds the Chinese display text of docket entries. The parameter `labels` holds the court's own
 * labels, for entry codes that this program has no label for. It may be NULL. */
#pragma once
#include "app/docket_decoding.h"

/* Returns the entry's short label, or "" if none is known. */
const char *docket_entry_label(const json_t *labels, const struct docket_entry *e);
/* Returns the suffix that marks a cancelled entry in a list of the whole docket, or "" for any
 * other entry. */
const char *docket_entry_suffix_if_cancelled(const struct docket_entry *e);
/* Returns the entry's details in one line: party, result, text, periods, judge, and the fields that
 * the platform could not read. `participants` may be NULL. The result is a new string, or NULL if
 * out of memory. */
json_t     *docket_entry_details(const json_t *status, const struct docket_entry *e,
                                 const json_t *participants);
