/* Saves the last status that a court reported for a filing before the court lost the filing or part
 * of its docket. That status holds the court's signed receipt and the lost docket entries, so the
 * bank sends it back when it resubmits the filing. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

struct kept_status {
    int64_t    filing_id;
    int64_t    kept_ms;
    struct buf status; /* The court's status of the filing, as the JSON received. */
};
void kept_status_fini(struct kept_status *k); /* Use with DEFER. */

/* Saves the last status that a court reported for a filing before losing its data, and replaces any
 * status saved earlier. Requires a transaction. */
enum gz_err kept_status_put(struct db *db, const struct kept_status *k);
/* Reads the saved copy of a filing's status from before the court lost data about the filing.
 * GZ_MISSING: no such loss is known. */
enum gz_err kept_status_get(struct db *db, int64_t filing_id, struct kept_status *out);
