/* Looks up the borrower's name of a loan in default, for display on list pages. The name comes from
 * the cached row that the list of loans in default has for that loan. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/db/db.h"

/* Copies the borrower's name into the JSON field "borrower" of `to`, if the loan is on the list of
 * loans in default. The caller must not hold the lock on the encryption keys (key_gate.h). */
void copy_borrower_name_from_list_summary(const struct bank *bank, struct db *db, int64_t loan_id,
                                          json_t *to);
