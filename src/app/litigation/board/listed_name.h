/* The borrower of a loan in default, from its overview (suit_overview.h), for other lists. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/db/db.h"

/* Sets "borrower", where the list of loans in default has this one. Outside of the key gate. */
void overview_name_borrower(const struct bank *bank, struct db *db, int64_t loan_id, json_t *to);
