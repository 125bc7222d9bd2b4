/* What a judgment or a settlement in court has awarded the bank, what was received since, and what
 * is still owed on one day (loan_debt.h). Amounts are in fen. A date in the year 0 is absent. */
#pragma once
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

struct judgment_debtor {
    struct liable_party judged;
    const char         *name;
    /* True if the court held the party liable for less than the bank claimed. */
    bool                is_less_than_claimed;
    /* True if the party's liability is capped, and his payments have used up part of the cap. */
    bool                has_used_part_of_cap;
    bool        is_behind_collateral; /* He owes only what the borrower's collateral leaves. */
    bool        is_mode_unknown; /* Neither orders nor a ledger say what kind of guarantor he is. */
    int64_t     limit_left;
    struct date ceased_on, bankrupt_on; /* ceased_on: the day of death or deregistration */
    struct judgment_debt sums;          /* his own debt, which is provisional if the whole one is */
};
static inline bool party_has_paid_liability_cap(const struct judgment_debtor *p)
{
    return p->has_used_part_of_cap && p->limit_left == 0;
}

/* The debt, split into the items that pages and motions show. */
struct judgment_debt_amounts {
    int64_t principal, interest, damages /* liquidated damages */,
        costs /* including the court fee */;
    int64_t delay_interest; /* interest for late performance (Civil Procedure Law, 民诉法264) */
    int64_t total, daily_increase, overdue /* the overdue part of `total` */, overpaid;
};

struct judgment_debt_summary {
    const struct suit_in_history *suit; /* NULL if the debt has not been read */
    struct date                   day, decided_on;
    unsigned                      unknown_days; /* not to be shown (unknown_days.h) */
    /* The kind of decision: a judgment, unless it is known to be a court settlement. */
    enum decision_document_kind   decision_kind;
    const char                   *paper_name; /* suit_decision.h */
    bool                          is_decided_on_appeal;
    bool                          lacks_decision; /* The suit has only a confirmed balance. */
    struct filed_claim            claim;
    /* If calculated.stop is set, this and `owed` are provisional (stopped_debt.h). */
    struct loan_debt              calculated;
    /* The first day on which the decision can be enforced, assuming that nobody appeals. */
    struct date                   enforce_from;
    /* True if the judgment debt is cleared. An amount that enforcement left unpaid counts as
     * cleared once a reviewer has confirmed it. */
    bool                          is_paid;
    struct received_payment_list  received;  /* the money received from the filing up to `day` */
    int64_t                       recovered; /* the total of the money received, in fen */
    int64_t in_kind; /* the value of property taken in payment, which `recovered` lacks */

    /* The agreed repayment plan, as default terms for a court settlement (调解书) that staff have
     * yet to enter; NULL if there is no such plan. */
    const struct operative_part *plan_terms;

    /* What the judgment orders (判项). Until staff have entered the orders, this is NULL, the
     * fields below are empty, and no amount may be shown as awarded. */
    const struct operative_part *operative_part;
    /* The court awarded less than claimed, or released a defendant. */
    bool                         is_less_than_claimed;
    int64_t                      refused; /* refused_money.h */
    /* True if the debt is an estimate, because a loan prime rate (LPR) or the penalty in a court
     * settlement is not known. */
    bool                         is_estimate;
    /* The day on which the borrower's bankruptcy stopped all interest. */
    struct date                  interest_stopped_on;
    struct judgment_debt_amounts owed;
    struct {
        struct judgment_debtor *all;
        size_t                  n;
    } liable;
    /* What the debtors must still do (outstanding_orders.h), and the same as an array of sentences
     * for an application for enforcement. */
    const struct outstanding_orders *left;
    json_t                          *orders;
    struct memory_pool               pool;
};
/* Frees its contents. Use with DEFER. */
void judgment_debt_summary_fini(struct judgment_debt_summary *d);

/* Reads what a decided suit has awarded, and what is still owed on `day`. Call this outside a
 * transaction, with *out zeroed. The result borrows from the history. GZ_MISSING: the suit has not
 * been decided on its merits. */
enum gz_err judgment_debt_summary_read(const struct litigation_context *l, struct loaded_suit *s,
                                       const struct loan_history *history, struct date day,
                                       struct judgment_debt_summary *out);
/* Returns the court's operative part of a first judgment that grants the whole claim and whose text
 * the court found equal to the paper's. NULL: there is none, or staff have entered something else.
 */
const struct operative_part *judgment_debt_summary_full_win(const struct judgment_debt_summary *d);

/* Whether two different parties use up one limit: the paper says so, or the limit is that of the
 * collateral which they own together. */
bool judgment_debt_summary_shares_limit(const struct judgment_debt_summary *d,
                                        const struct judgment_debtor       *a,
                                        const struct judgment_debtor       *b);

/* Returns whether the court held the party liable for less than the bank claimed. */
bool court_reduced_party_liability(const struct filed_claim  *claim,
                                   const struct liable_party *awarded);
/* Returns whether the court awarded less future interest than the bank claimed. */
bool court_awarded_less_future_interest(const struct filed_claim    *claim,
                                        const struct operative_part *p);
/* Whether enforcement waits, because nothing shows that the time to pay has ended. */
bool judgment_debt_summary_awaits_pay_by(const struct judgment_debt_summary *d);
