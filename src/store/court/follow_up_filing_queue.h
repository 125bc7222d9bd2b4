/* The queue of follow-up filings in existing suits. Each waits to be sent to the courts' case
 * system, or for that system's answer. */
#pragma once
#include "store/db/db.h"

struct queued_follow_up_filing {
    int64_t  filed_id;
    uint64_t poll_count; /* How often the case system was polled since it received the filing. */
    int64_t  next_ms;    /* When to send the filing, or to poll for its outcome. */
    /* When the first failed attempt to send the filing was made; 0 if none failed or a later one
     * succeeded. */
    int64_t  failing_since_ms;
};
/* Queues a follow-up filing for the case system, or replaces its entry. Requires a transaction. */
enum gz_err follow_up_queue_put(struct db *db, const struct queued_follow_up_filing *r);
enum gz_err follow_up_queue_remove(struct db *db, int64_t filed_id); /* Requires a transaction. */
/* Returns the queued follow-up filing (a request in an existing suit) that is most overdue for
 * sending. Filings whose suit has no case number yet are skipped. GZ_MISSING: there is none. */
enum gz_err follow_up_queue_next_due(struct db *db, int64_t now_ms,
                                     struct queued_follow_up_filing *out);
/* Reports whether a follow-up filing that was ready to send before before_ms has still not reached
 * the case system. */
enum gz_err follow_up_queue_has_unsent_before(struct db *db, int64_t before_ms, bool *out);
