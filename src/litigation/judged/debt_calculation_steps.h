/* The calculation steps that lead from a judgment's awarded sums to the debt on a given day, for a
 * sheet that a court can recalculate. Amounts are fen, and days are counted since 1970. Pure. */
#pragma once
#include "litigation/judged/judgment_debt.h"
#include "litigation/memory_pool.h"

/* One period in an interest formula: base amount × rate × days. */
struct debt_interest_period {
    int64_t base;
    int64_t rate; /* annual, in 10⁻¹²; but statutory delay interest has a daily rate, in ppm */
    int32_t first, last;
};
struct debt_interest_periods {
    struct debt_interest_period *all;
    size_t                       n;
};

enum debt_step_kind {
    DEBT_STEP_FIXED_LATE_PENALTY,
    DEBT_STEP_ORDINARY_INTEREST,
    DEBT_STEP_DELAY_INTEREST,
    DEBT_STEP_ACCRUED_LATE_PENALTY,
    DEBT_STEP_PAYMENT,
    DEBT_STEP_RESTART /* its amount and split are what a confirmed balance adds, or if negative,
                         removes */
};
struct debt_calculation_step {
    enum debt_step_kind          kind;
    /* The amount that the step adds to the debt, or that a payment deducts from it. */
    int64_t                      amount;
    /* If this step adds interest, the periods that it covers. Their total is rounded only once. */
    struct debt_interest_periods interest_periods;
    int32_t                      day; /* the date, if the step is a payment or restart */
    int64_t                      split[OWED_BALANCES]; /* what a payment takes off each balance */
    int64_t kept_delay_interest; /* what a restart leaves beside its own sums */
};
/* The steps of a debt's calculation. The awarded sums and the steps add up to the debt's total. {0}
 * is an empty list. */
struct debt_calculation_steps {
    struct debt_calculation_step *all;
    size_t                        n;
    struct debt_interest_periods
                       pending_periods; /* the interest periods of the step being calculated */
    struct memory_pool pool;
};
void debt_steps_fini(struct debt_calculation_steps *s); /* Frees the steps. Use with DEFER. */

/* Deducts a payment from the debt, and returns a step with what it took off each balance. */
struct debt_calculation_step debt_step_deduct_payment(struct judgment_debt *debt,
                                                      struct dated_sum      payment);
/* Returns the debt on `day`, and appends the calculation's steps to `steps` unless that is NULL.
 * The caller must call pool_check_for_failed_allocation on steps->pool to detect a failed
 * allocation. */
struct judgment_debt judgment_debt_with_calculation_steps(const struct judgment_debt_terms *t,
                                                          struct dated_sums payments, int32_t day,
                                                          struct debt_calculation_steps *steps);

/* Adds the interest period `term` to the current calculation step, split wherever the floating rate
 * changes. Does nothing if s is NULL. */
void debt_steps_add_interest_periods(struct debt_calculation_steps *s,
                                     struct debt_interest_period    term,
                                     const struct judgment_rate    *floating);
/* Appends a step, with the interest periods added since the previous step. Does nothing if s is
 * NULL, and leaves out a step whose amount is 0, except a restart. */
void debt_steps_append(struct debt_calculation_steps *s, struct debt_calculation_step step);
