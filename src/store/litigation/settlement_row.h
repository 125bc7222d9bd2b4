/* One row for each loan on which a settlement was ever offered. Offers, sums and names are sealed
 * under the loan's key. */
#pragma once
#include "base/buf.h"
#include "compliance/settlement_step.h"
#include "store/db/db.h"

/* The `ended_day` of a settlement that still needs watching or somebody's attention. */
enum { SETTLEMENT_NOT_ENDED = INT32_MAX };

/* Days are counted since 1970. */
struct settlement_row {
    int64_t               loan_id;
    enum settlement_state state; /* as the last check has calculated it */
    int64_t               ended_day;
    int64_t               checked_day, checked_version; /* of the last comparison with the loan */
    struct bytes          sealed;
};
/* All three run in a transaction. The second only notes a check, and the third ends a settlement
 * whose loan was destroyed. */
enum gz_err settlement_row_put(struct db *db, const struct settlement_row *r);
enum gz_err settlement_row_set_checked(struct db *db, int64_t loan_id, int64_t day,
                                       int64_t version);
enum gz_err settlement_row_remove(struct db *db, int64_t loan_id);

/* Appends the sealed text. GZ_MISSING: the loan has no row. */
enum gz_err settlement_row_sealed(struct db *db, int64_t loan_id, struct buf *out);
/* A loan without a row has SETTLEMENT_NONE. */
enum gz_err settlement_row_state(struct db *db, int64_t loan_id, enum settlement_state *out);
/* A number that grows with each record of the loan and each change of its suits. */
enum gz_err settlement_loan_version(struct db *db, int64_t loan_id, int64_t *out);

/* Visits the settlements that had not ended before the day. A row has its loan_id, its ended_day
 * and its sealed text, which is borrowed. */
typedef enum gz_err (*settlement_row_visitor)(void *ctx, const struct settlement_row *row);
enum gz_err settlement_rows_since(struct db *db, int64_t day, settlement_row_visitor visit,
                                  void *ctx);
/* Appends loan IDs as int64_t: of waiting or just ended offers that were last checked before the
 * day, or whose loan has changed. */
enum gz_err settlement_offers_unchecked(struct db *db, int64_t day, struct buf *out);
