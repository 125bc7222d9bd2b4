/* Caches each loan's history (app/litigation/history/state/history.h), from which its deadlines are
 * calculated. The history is encrypted with the loan's keys, and is refreshed with each check of
 * whether the bank can sue (pre_suit_screening_queue.h). */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

/* The associated data (AAD) with which a loan's cached history is encrypted. */
#define CACHED_HISTORY_ABOUT BYTES_LIT("life")

struct cached_loan_history {
    int64_t      loan_id;
    int64_t      change_number; /* Rises with each change to any cached history, from 1. */
    /* The last attempt to refresh the loan's history failed, so the cached history is older. */
    bool         has_refresh_failed;
    struct bytes encrypted_history; /* The encrypted history. Empty if the loan has none. */
};

/* Stores a loan's history under a new change number. If history->has_refresh_failed, the previous
 * encrypted history is kept. Requires a transaction. */
enum gz_err cached_history_put(struct db *db, const struct cached_loan_history *history);
/* cached_history_list_changed visits up to max histories whose change number is above
 * after_change_number, in that order. */
typedef enum gz_err (*cached_history_visitor)(void *ctx, const struct cached_loan_history *life);
enum gz_err cached_history_list_changed(struct db *db, int64_t after_change_number, size_t max,
                                        cached_history_visitor visit, void *ctx);
/* Visits one loan's history. GZ_MISSING: it has no row. */
enum gz_err cached_history_visit(struct db *db, int64_t loan_id, cached_history_visitor visit,
                                 void *ctx);
/* Reports whether the last attempt to refresh any loan's history failed. It scans the whole
 * table. */
enum gz_err cached_history_any_refresh_failed(struct db *db, bool *out);
/* Appends the loan's encrypted history as the previous release left it. That release had seen at
 * least the records up to the sequence number *seen_seq. GZ_MISSING: it left none. */
enum gz_err cached_history_get_before_upgrade(struct db *db, int64_t loan_id, uint64_t *seen_seq,
                                              struct buf *encrypted);
