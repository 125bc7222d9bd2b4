/* Keeps the index from persons to their loans (person_loan.h) in step with the loans' parties. */
#pragma once
#include "app/bank.h"

/* Takes the next loan that has a new party record, correction or edit, and replaces its rows. Sets
 * *did_work if it did so. While that loan has records that are not yet on the chain, it waits, and
 * so do all loans after it. */
enum gz_err person_index_update_next_loan(const struct bank *bank, struct db *db, bool *did_work);
