/* Calculates what is owed on a given day (the query day) under a judgment or a court settlement.
 * Amounts are fen, and days are counted since 1970. Pure.
 *
 * - Ordinary interest runs from the day after counted_until to the day before the query day or a
 *   payment, as in a claim. It accrues only on the principal and on OWED_INTEREST.
 * - Statutory delay interest (加倍部分债务利息) runs from the day after the payment deadline
 *   through the query day. It accrues on overdue principal and costs, never on interest or the
 *   court fee.
 * - A settlement's own penalty is owed once a payment deadline has been missed.
 * - No interest runs from the day on which the debtor's bankruptcy is accepted.
 * - A payment is applied to the balances in the order of enum judgment_debt_component.
 * - Each kind of interest is rounded half up at each payment and on the query day. */
#pragma once
#include "litigation/judged/judgment_interest_rate.h"
#include "litigation/judged/instalment_plan_status.h"

enum { OWED_BASES_MAX = 60 };

/* The balances of a debt, in the order in which payments reduce them. OWED_PENALTY holds all
 * interest on which no compound interest accrues. */
enum judgment_debt_component {
    OWED_COURT_FEE,
    OWED_COSTS,
    OWED_INTEREST,
    OWED_PENALTY,
    OWED_DAMAGES, /* liquidated damages (违约金) that the decision awards as a fixed amount */
    OWED_PRINCIPAL,
    OWED_LATE_PENALTY, /* a settlement's penalty for late payment */
    OWED_DELAY_INTEREST,
    OWED_BALANCES
};

/* A settlement's penalty for late payment. All fields are 0 if it has no such clause. */
struct late_payment_penalty {
    int64_t              fixed_amount;
    struct judgment_rate rate;
    /* The penalty rate applies to all unpaid principal from this day. If the day is 0, the rate
     * applies only to overdue principal. */
    int32_t              from;
    bool                 lacks_figures; /* the clause exists, but nobody has entered its figures */
};

struct debt_restarts {
    struct debt_restart *all; /* sorted by day (debt_restart.h) */
    size_t               n;
};

/* Ordinary interest from one day until the next stage begins. */
struct interest_stage {
    int32_t              from; /* 0: from the start */
    /* The principal that bears interest before later payments; negative: the awarded one. */
    int64_t              base;
    struct judgment_rate rate;
};
struct interest_stages {
    struct interest_stage *all; /* sorted by day */
    size_t                 n;
};
/* Returns the rate on this day, which is 0 before the first stage. */
struct judgment_rate interest_stages_rate_on(struct interest_stages stages, int32_t day);

struct judgment_debt_terms {
    int64_t                awarded[OWED_BALANCES];
    int32_t                counted_until;
    /* Payments up to this day are already deducted from the awarded sums. */
    int32_t                deducted_until;
    /* The day the debtor's bankruptcy was accepted; 0: none */
    int32_t                bankrupt_on;
    /* The annual rates are at most 200%. The base of on_interest is always OWED_INTEREST. */
    struct interest_stages on_principal, on_interest;
    int32_t interest_until; /* the last day of ordinary interest; 0: it runs until payment */
    struct late_payment_penalty late;
    int                         day_base;
    /* The payment deadline, or OWED_NEVER if the decision is not in force. If there are
     * instalments, their due days apply instead of this deadline. */
    int32_t                     pay_by;
    /* Statutory interest for delayed payment applies. A settlement's own penalty may replace it. */
    bool                        has_delay;
    bool                        is_accelerated; /* everything is due once an instalment is missed */
    /* The number of instalments, which are sorted by day. The whole debt is due with the last. */
    size_t                      instalments_n;
    const struct dated_sum     *instalments;
    struct debt_restarts        restarts;
    /* Interest is counted as if this were the query day, but later payments count. 0: none. */
    int32_t                     stopped_on;
};

struct judgment_debt {
    int64_t balances[OWED_BALANCES], total;
    int64_t overdue;        /* the overdue part of the total */
    int64_t daily_increase; /* the interest and penalty that one more day adds to the debt */
    int64_t overpaid;
    int32_t pay_by;  /* the deadline for the whole debt, or for the first unpaid instalment */
    int32_t paid_on; /* the day on which the debt was paid off; OWED_NEVER: not yet */
    /* A late penalty is owed but its figures were not entered, so the debt cannot count as paid. */
    bool    lacks_late_penalty_figures;
};
/* Deducts a payment from the debt without adding any interest. */
void judgment_debt_deduct_payment(struct judgment_debt *debt, struct dated_sum payment);
/* Returns the debt on this day. `payments` must be sorted by day, and later ones are ignored. */
struct judgment_debt judgment_debt_on_day(const struct judgment_debt_terms *t,
                                          const struct dated_sum *payments, size_t n, int32_t day);
