/* Selects a suit's defendants and collateral from the loan's obligations, and writes down what the
 * suit leaves out. The members are described in docs/dev/documents.md. */
#pragma once
#include "app/litigation/suit/loan_obligations.h"

/* Sets the suit's "defendants" and "collateral". Adds "signers" if the defendants are not exactly
 * those who signed, and "reserved" for the securities that are not claimed. */
enum gz_err suit_selection_write(const struct loan_obligations *o, json_t *suit);
/* Returns the person as a suit's defendant, as a new reference. */
json_t     *suit_selection_defendant(const struct loan_obligations *o, const struct loan_person *p);
