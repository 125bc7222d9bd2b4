/* A feed of the loans that have changed in a way that affects the staff's lists of suits. A reader
 * remembers its position in the feed, and processes only later changes. */
#pragma once
#include "store/db/db.h"

typedef enum gz_err (*matter_visitor)(void *ctx, int64_t matter_id);

/* Visits once each loan that has changed after *position, and advances *position with each
 * successful visit. A change is a write to the loan's suit, filings or tasks, the invalidation of
 * its pre-suit screening, or the destruction of its data. */
enum gz_err loan_change_feed_visit_after(struct db *db, int64_t *position, matter_visitor visit,
                                         void *ctx);
enum gz_err loan_change_feed_last_position(struct db *db, int64_t *position);
/* Adds a loan to the feed of changed loans. Call it for a change that no database trigger reports.
 * Requires a transaction. */
enum gz_err loan_mark_changed(struct db *db, int64_t matter_id);

/* Returns the ID of the newest evidence record, or 0 if there are no records. */
enum gz_err newest_record_id_get(struct db *db, int64_t *id);
