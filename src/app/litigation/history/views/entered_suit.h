/* A suit that staff have entered or imported instead of drafting it. Its row gives it an officer, a
 * page and motions. It has no complaint, so its parties are always the loan's present ones. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "store/db/statement.h"

struct entered_suit {
    int64_t     loan_id, officer_id, at_ms;
    const char *reference, *contract_no, *borrower, *court;
};
/* Requires a transaction and the key lock (key_gate.h). GZ_CONFLICT: the reference is taken. */
enum gz_err entered_suit_add(const struct bank *bank, struct db *db, const struct entered_suit *e);
/* Drops the suit, if it has a row, because its filing is taken back. Requires a transaction. */
enum gz_err entered_suit_drop(struct db *db, const char *reference);
/* Adds the rows that a release or a restored backup lacks. Whoever entered a filing becomes the
 * officer. Call this outside a transaction. */
enum gz_err entered_suit_add_missing(const struct litigation_context *l, int64_t loan_id,
                                     const struct loan_history *h);

/* Puts today's court, plaintiff, defendants and collateral into the JSON of `s`, unless it was
 * drafted here. `h` may be NULL. Call this without the key lock. */
enum gz_err entered_suit_complete(const struct litigation_context *l, struct loaded_suit *s,
                                  const struct loan_history *h);
/* Returns a new array of a completed suit's parties, as the courts' API writes participants. */
json_t     *entered_suit_participants(const json_t *suit);
