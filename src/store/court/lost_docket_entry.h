/* Docket entries that the court's filing platform reported to a filer, and then lost when its
 * database was restored from a backup. Each waits until a clerk or judge re-enters or rejects it,
 * which happens only once. */
#pragma once
#include "store/court/filing_row.h"

/* These numbers are stored in the database, so never change them. */
enum lost_docket_entry_state {
    LOST_ENTRY_PENDING = 1,
    LOST_ENTRY_REENTERED = 2,
    LOST_ENTRY_REJECTED = 3
};

struct lost_docket_entry {
    int64_t     id, filed_id;
    struct hash sm3; /* The hash of the docket entry. */
    /* The lost docket entry as the filer reported it back, in JSON
     * (app/court/filing/docket_recovery_after_restore.h). */
    struct buf  reported_json;
};
/* Destructor, for scope-exit cleanup with DEFER. */
void lost_docket_entry_fini(struct lost_docket_entry *t);

/* Adds a lost docket entry, which then waits to be re-entered. An entry that was added before keeps
 * its state. Requires a transaction. */
enum gz_err lost_docket_entry_add(struct db *db, const struct lost_docket_entry *t);
/* Returns the filing's first lost docket entry that still waits to be re-entered and has an ID
 * above `after_id`. GZ_MISSING: there is none. */
enum gz_err lost_docket_entry_next_pending(struct db *db, int64_t filed_id, int64_t after_id,
                                           struct lost_docket_entry *out);
/* Marks a lost docket entry as re-entered or rejected. Requires a transaction. */
enum gz_err lost_docket_entry_set_state(struct db *db, int64_t id,
                                        enum lost_docket_entry_state state);
/* Visits a court's filings that have lost docket entries still to be re-entered, oldest first. */
enum gz_err list_filings_with_lost_docket_entry(struct db *db, struct bytes court,
                                                filing_row_visitor visit, void *ctx);
