/* Brings a stored settlement up to date with its loan and the calendar: an offer lapses, and the
 * plan's standing is taken from the loan's history. Call these functions outside of a transaction
 * and of the key gate, except where noted. */
#pragma once
#include "app/litigation/history/loan_debt.h"
#include "app/litigation/settlement/claimed_payments.h"

/* Whoever stores a settlement holds this from before reading it, so that no event is lost. */
extern pthread_mutex_t settlement_turn;

struct checked_settlement {
    const struct litigation *l;
    struct time              now;
    struct date              today;
    struct loan_settlement   s;
    struct loan_debt         debt;
    struct offer_basis       basis; /* of an offer that is made now */
    struct claimed_payments  claims;
    enum settled_suit        suit;
    int64_t                  version;      /* of the loan before it was read */
    size_t                   stored_moves; /* Later moves are not in the audit log yet. */
    bool must_record, must_drop_suit; /* settlement_act does both when it stores an agreement. */
};
void checked_settlement_fini(struct checked_settlement *c); /* for DEFER */

/* Whether a kept plan leaves nothing to agree on. Other notes that fall overdue may get a new plan
 * once the remainder of the kept one is waived. */
bool settlement_is_closed(const struct checked_settlement *c);

/* Reads the settlement as it stands now, and stores nothing. */
enum gz_err       settlement_check(const struct litigation *l, int64_t loan_id,
                                   struct checked_settlement *out);
/* Runs an event through the rules and, if they accept it, appends the move. The caller sets the
 * move's is_by_customer, by and says. */
enum step_refusal settlement_apply(struct checked_settlement *c, const struct settlement_event *e,
                                   struct settlement_move move);
/* Both store it, and audit a person's new move under this account name. The first runs inside the
 * caller's key gate and transaction. */
enum gz_err       settlement_put(const struct checked_settlement *c, const char *account);
enum gz_err       settlement_store(const struct checked_settlement *c, const char *account);

/* Checks and stores one settlement. The caller holds settlement_turn. */
enum gz_err settlement_refresh(const struct litigation *l, int64_t loan_id);
/* Refreshes the loan's settlement if this history, which was just counted, gives other results than
 * the stored ones. The history is NULL if it cannot be counted. */
enum gz_err settlement_follow(const struct litigation *l, int64_t loan_id,
                              const struct loan_history *history);
/* Refreshes some of the offers whose loans have changed, or that were not checked today. */
enum gz_err settlements_watch(const struct litigation *l);
