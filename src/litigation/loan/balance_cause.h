/* Finds the likely reason why a loan's calculated debt differs from the bank's own balance, by
 * calculating again under other terms. It only advises, and changes no amount. Pure. */
#pragma once
#include "litigation/loan/loan_claim.h"

enum balance_cause {
    BALANCE_AGREES,      /* to within rounding, or there is none to compare with */
    BALANCE_NOT_YET_DUE, /* the books leave out the current period's interest, or the last day's */
    BALANCE_REST_DAYS,   /* the books move no due day */
    BALANCE_REST_DAYS_END,    /* they move only the maturity */
    BALANCE_DAY_BASE,         /* their year has 365 days */
    BALANCE_SIMPLE_INTEREST,  /* they charge no compound interest */
    BALANCE_PENALTY_COMPOUND, /* they charge it at the penalty rate within the term too */
    BALANCE_PRINCIPAL_FIRST,
    BALANCE_SIMPLE_AND_REST_DAYS, /* no compound interest, and no moved due day either */
    BALANCE_NO_REPAYMENTS,        /* the books are lower, and the note has no repayment at all */
    BALANCE_MISSING_REPAYMENTS,
    BALANCE_UNEXPLAINED,
    BALANCE_CAUSES
};
/* Returns a Chinese sentence without figures, with cause and remedy; "" for BALANCE_AGREES. */
const char *balance_cause_advice(enum balance_cause cause);
/* `a` is the result for `q`. GZ_MEMORY is the only error. */
enum gz_err balance_cause_find(const struct loan_calc_input *q, const struct loan_calc_result *a,
                               enum balance_cause *out);
