/* Lets other lists show the borrower of a loan in default, taken from the loan's overview
 * (loan_and_suit_overviews.h). */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/db/db.h"

/* Sets the field "borrower" in `to` if the loan is on the list of loans in default. The caller must
 * not hold the lock on the encryption keys (key_gate.h). */
void overview_copy_borrower_name(const struct bank *bank, struct db *db, int64_t loan_id,
                                 json_t *to);
