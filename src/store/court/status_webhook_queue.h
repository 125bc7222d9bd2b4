/* The queue of webhooks that tell filers about status changes. Each filing has at most one row, for
 * its newest status. */
#pragma once
#include "store/court/filing_row.h"

struct status_webhook {
    int64_t  filed_id, filer_id;
    uint64_t version, tries;
    int64_t  next_ms;
};
/* Returns the filer's callback that is due first. GZ_MISSING: there is none. */
enum gz_err status_webhook_next_due(struct db *db, int64_t filer_id, struct status_webhook *out);
/* Removes a status webhook that was delivered or abandoned, unless the filing's status has changed
 * again meanwhile. Requires a transaction. */
enum gz_err status_webhook_remove(struct db *db, const struct status_webhook *c);
/* Stores a webhook's attempt count and retry time, unless the filing's status has changed again
 * meanwhile. Requires a transaction. */
enum gz_err status_webhook_postpone(struct db *db, const struct status_webhook *c);
/* Queues an immediate webhook that reports the filing's current status. Requires a transaction. */
enum gz_err status_webhook_enqueue_for_filing(struct db *db, const struct filing_row *f,
                                              struct time now);
