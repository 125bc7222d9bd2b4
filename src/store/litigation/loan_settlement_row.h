/* One row for each loan on which a settlement was ever offered. Offers, amounts and names are
 * encrypted with the loan's key. */
#pragma once
#include "base/buf.h"
#include "compliance/settlement_state_machine.h"
#include "store/db/db.h"

/* The `ended_day` of a settlement that is still monitored or needs attention. */
enum { SETTLEMENT_NOT_ENDED = INT32_MAX };

/* The stored state of one loan's settlement. Days are counted since 1970. */
struct settlement_row {
    int64_t               loan_id;
    enum settlement_state state; /* The settlement's state when it was last checked. */
    int64_t               ended_day;
    /* The day on which the settlement was last checked, and the value of the loan's change counter
     * at that time. */
    int64_t               checked_day, checked_change_counter;
    struct bytes          encrypted_settlement;
};
/* Adds or replaces a loan's settlement. Every function here that writes requires a transaction. */
enum gz_err settlement_row_put(struct db *db, const struct settlement_row *r);
enum gz_err settlement_row_set_last_checked(struct db *db, int64_t loan_id, int64_t day,
                                            int64_t change_counter);
enum gz_err settlement_row_remove(struct db *db, int64_t loan_id);

/* Appends the loan's encrypted settlement to *out. GZ_MISSING: the loan has none. */
enum gz_err settlement_row_read_encrypted(struct db *db, int64_t loan_id, struct buf *out);
/* Reads the state of a loan's settlement, which is SETTLEMENT_NONE if none was ever offered. */
enum gz_err settlement_row_get_state(struct db *db, int64_t loan_id, enum settlement_state *out);
/* Returns a counter that grows with each record of the loan and each change of its suits. */
enum gz_err settlement_get_loan_change_counter(struct db *db, int64_t loan_id, int64_t *out);

/* Receives one settlement that had not ended before the requested day. Only loan_id, ended_day and
 * encrypted_settlement are filled, and only for the duration of the call. */
typedef enum gz_err (*settlement_row_visitor)(void *ctx, const struct settlement_row *row);
enum gz_err settlement_rows_visit_not_ended_before(struct db *db, int64_t day,
                                                   settlement_row_visitor visit, void *ctx);
/* Appends the int64_t IDs of up to 50 loans whose settlement offer is waiting or has just ended,
 * and was last checked before `day` or before the loan changed. */
enum gz_err settlement_list_offers_to_recheck(struct db *db, int64_t day, struct buf *loan_ids);
