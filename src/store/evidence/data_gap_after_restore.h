/* Tracks the periods that are missing from the bank's database because it was restored from an
 * earlier copy. The shared evidence log and the courts still hold data of those periods. */
#pragma once
#include "store/db/db.h"

struct period_lost_in_db_restore {
    int64_t  id;
    /* The start of the period whose data was lost in a restore from backup. It is the last contact
     * with the log server that the restored database records, or 0. */
    int64_t  start_ms;
    int64_t  detected_ms; /* When the bank noticed that a restore had lost this period's data. */
    /* When an operator imported the lost period's submissions from the log. 0: not yet. */
    int64_t  imported_ms;
    /* How many submissions of the lost period were imported from the log, and how many of their
     * records could not be recovered. */
    uint64_t submissions, lost_records;
    /* When the court's whole list of filings was read again after the restore. 0: not yet. */
    int64_t  filings_reread_ms;
};

/* Stores a period whose data was lost in a restore from backup, and sets t->id. Requires a
 * transaction. */
enum gz_err period_lost_in_db_restore_add(struct db *db, struct period_lost_in_db_restore *t);
/* Updates every field except id, start_ms and detected_ms. Requires a transaction. */
enum gz_err period_lost_in_db_restore_update(struct db                              *db,
                                             const struct period_lost_in_db_restore *t);
/* Returns the newest period whose data was lost in a restore. GZ_MISSING: the database was never
 * restored. */
enum gz_err period_lost_in_db_restore_get_newest(struct db                        *db,
                                                 struct period_lost_in_db_restore *out);
/* Records that the bank has reread the court's whole list of filings after a restore, in a read
 * begun at reread_begun_ms. Requires a transaction. */
enum gz_err mark_court_filings_reread_after_db_restore(struct db *db, int64_t reread_begun_ms);
/* Reports whether at_ms falls in a period whose data was lost in a restore, or at most grace_ms
 * after its end. */
enum gz_err is_time_in_period_lost_in_db_restore(struct db *db, int64_t at_ms, int64_t grace_ms,
                                                 bool *covers);
/* Returns the total number of permanently lost records and the start of the first period with a
 * loss. Both are 0 if nothing was lost. */
enum gz_err lost_time_sum(struct db *db, uint64_t *lost, int64_t *since_ms);
