/* Lets other lists show the borrower of a loan in default. The name comes from the loan's stored
 * list summary. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/db/db.h"

/* Sets the field "borrower" in `to` if the loan is on the list of loans in default. The caller must
 * not hold the lock on the encryption keys (key_gate.h). */
void copy_borrower_name_from_list_summary(const struct bank *bank, struct db *db, int64_t loan_id,
                                          json_t *to);
