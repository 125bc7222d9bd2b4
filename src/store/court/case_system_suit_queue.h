/* The queue of approved suits for the courts' case system. */
#pragma once
#include "store/db/db.h"

struct case_system_queued_suit {
    int64_t  filed_id;
    bool     is_received; /* The case system has received the suit. */
    uint64_t tries;
    int64_t  next_ms; /* When to send the suit, or to ask for its case number. */
    /* The approving clerk was warned that this suit may duplicate a case lost in a database
     * restore. This is the queue key of the last case system event included in that warning. */
    uint64_t last_warned_event_seq;
    bool     is_declared_new; /* The clerk has said that the suit has no case yet. */
};
/* Adds a suit to the queue for the case system, or replaces its entry. Requires a transaction. */
enum gz_err case_system_queue_put_suit(struct db *db, const struct case_system_queued_suit *l);
/* Removes a suit from the queue for the case system, so that the suit needs approval again.
 * Requires a transaction. */
enum gz_err case_system_queue_remove_suit(struct db *db, int64_t filed_id);
/* Reads a suit's entry in the queue for the case system. Returns GZ_MISSING if the suit has not
 * been approved. */
enum gz_err case_system_queue_get_suit(struct db *db, int64_t filed_id,
                                       struct case_system_queued_suit *out);
/* Returns the next suit to send to the case system. With is_received, returns the next suit already
 * sent whose case number must be polled for. GZ_MISSING: there is none. */
enum gz_err case_system_queue_next_due_suit(struct db *db, bool is_received,
                                            struct case_system_queued_suit *out);
/* Reports whether any suit that was approved between approved_from_ms and approved_until_ms still
 * waits for its case number. */
enum gz_err any_suit_awaits_case_number(struct db *db, int64_t approved_from_ms,
                                        int64_t approved_until_ms, bool *out);
/* Makes the suits due that were never posted, and ends their clerks' tasks. Requires a
 * transaction. */
enum gz_err case_system_queue_wake_unsent(struct db *db, int64_t now_ms);
/* Finds an unapproved suit with a waiting withdrawal, of which neither a post, an event nor a lost
 * docket entry says that the case system may have it. GZ_MISSING: there is none. */
enum gz_err case_system_queue_find_unapproved_withdrawal(struct db *db, int64_t *suit_id);
