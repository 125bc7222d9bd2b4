/* The collateral that the records of its providers describe, or an imported ledger. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"

/* Sets the suit's "collateral" if there is any. Records that name the same thing give one item with
 * several owners, who are named as in `defendants`. */
enum gz_err recorded_collateral_add(const struct loan_facts *f, const json_t *defendants,
                                    json_t *suit);
/* Whether a record says that this thing is not registered. Silence does not say so. */
bool        recorded_collateral_is_unregistered(const struct loan_facts *f, struct bytes object);
