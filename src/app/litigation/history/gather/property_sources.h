/* Gathers the things from which a loan may be recovered (case_property.h): its securities, what
 * the bank has asked a court to freeze, and staff's entries. A failed allocation shows in the
 * history's pool. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/state/case_property.h"

/* Adds the things that the bank has asked the court to freeze in one suit. */
void requested_assets_add(const struct suit_sources *suit, struct loan_history *h);

/* Returns NULL if the key is empty, or if out of memory. */
struct property *case_property_find_or_add_row(struct loan_history *h, const char *key,
                                               struct bytes name);

void case_property_add_security(struct loan_history *h, const struct loan_security *s);
/* Adds a thing that the bank has asked a court to freeze. `court_key` is the key that the court's
 * freeze of it gets, or "". */
void case_property_add_request(struct loan_history *h, struct bytes name, const char *court_key);
/* Adds an entry in force whose form is in manual_event_forms.h. */
void case_property_add_entry(struct loan_history *h, const struct manual_entry *entry);
