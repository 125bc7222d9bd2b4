/* An entry is checked against a loan's records, and then stored. Its request holds the loan's turn
 * from before it reads them, so that of two simultaneous entries the second sees the first. The
 * checks stay outside the transaction, where they would hold up every other writer. */
#pragma once
#include "base/bytes.h"
#include "store/db/db.h"

struct loan_turn {
    int64_t           loan_id; /* 0 unless the turn is held */
    struct loan_turn *next;
};
void loan_turn_end(struct loan_turn *turn); /* Use with DEFER. */

/* Waits for the turn of the loan with this handle, or of the suit with this reference. An unknown
 * name takes no turn, and the caller's own lookup refuses it. A thread holds one turn at a time. */
enum gz_err loan_turn_take(struct db *db, struct bytes name, struct loan_turn *out);
