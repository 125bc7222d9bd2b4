/* When a bank's first loan came in. */
#pragma once
#include "store/db/db.h"

/* Sets *out to 0 if the index of loans (store/people/loan_index.h) has none yet. */
enum gz_err first_loan_received_ms(struct db *db, int64_t *out);
