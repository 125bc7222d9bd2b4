/* Compares the interest that a claim has for one period with the recorded repayment plan, which the
 * court gets as evidence, and finds why they differ. It changes no amount. Pure. */
#pragma once
#include "litigation/claim_interest_table_rows.h"
#include "litigation/loan/loan_note.h"

struct plan_difference {
    int64_t                       planned; /* the plan's interest for the period, in fen */
    /* An instalment whose principal bore the contract's rate in this period only because grace days
     * or rest days moved its due day; NULL if there is none. */
    const struct loan_instalment *moved;
    bool is_rate_changed; /* the period has a rate that began after the plan was made */
    bool is_repaid_early; /* less principal bore interest than the plan has left */
};

/* Whether a difference of `gap` fen in a period's interest is only rounding: one fen, plus half a
 * fen per day, since some banking systems round daily. */
bool plan_difference_is_rounding(int64_t gap, int64_t days);
/* Returns true, and fills *out, if `row` of the note's claim is a period's interest that differs
 * from the plan. A period that is cut short, as by an acceleration, has no figure in the plan. */
bool plan_difference_find(const struct loan_note *n, const struct claim_table_row *row,
                          struct plan_difference *out);
