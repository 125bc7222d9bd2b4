/* Tracks the customers' encrypted evidence that must still be sent to the court of each suit. */
#pragma once
#include "core/entry.h"
#include "store/db/db.h"

struct customer_evidence_to_send {
    char    evidence_number[ENTRY_ID_SIZE + 1];
    int64_t suit_id;
};

/* Queues a customer's evidence record for sending to the court of each of the loan's suits.
 * customer_evidence_mark_sent marks it as done for one suit. Both require a transaction. */
enum gz_err customer_evidence_queue_for_court(struct db *db, const char *evidence_number,
                                              int64_t matter_id);
enum gz_err customer_evidence_mark_sent(struct db *db, const struct customer_evidence_to_send *d);
/* Advances *d, which is {0} at first, to the next evidence record that must still be sent to a
 * suit's court. GZ_MISSING: there is none. */
enum gz_err customer_evidence_next_to_send(struct db *db, struct customer_evidence_to_send *d);
