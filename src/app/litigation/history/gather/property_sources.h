/* Gathers the things from which a loan may be recovered (case_property.h): its securities, what
 * the bank has asked a court to freeze, and staff's entries. A failed allocation shows in the
 * history's pool. */
#pragma once
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

struct loan_security;

/* Adds those of one suit to the history's property. A text that cannot be read adds none, so that
 * it costs the loan no deadline. Call it without the key lock. */
enum gz_err requested_assets_add(struct loaded_suit *suit, struct loan_history *h);

/* Returns NULL if the key is empty, or if out of memory. */
struct property *case_property_find_or_add_row(struct loan_history *h, const char *key,
                                               struct bytes name);

void case_property_add_security(struct loan_history *h, const struct loan_security *s);
/* Adds a thing that the bank has asked a court to freeze. `court_key` is the key that the court's
 * freeze of it gets, or "". */
void case_property_add_request(struct loan_history *h, struct bytes name, const char *court_key);
/* Adds an entry in force whose form is in manual_event_forms.h. */
void case_property_add_entry(struct loan_history *h, const struct manual_entry *entry);
