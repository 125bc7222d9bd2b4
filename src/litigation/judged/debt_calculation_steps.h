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
    DEBT_STEP_ORDINARY_INTEREST, /* by a part's own periods */
    /* The next three are a note's interest under the contract, each rounded by itself. */
    DEBT_STEP_NOTE_INTEREST,
    DEBT_STEP_NOTE_PENALTY,
    DEBT_STEP_NOTE_COMPOUND,
    DEBT_STEP_ROUNDING, /* what the contract's own rounding differs by from those steps */
    /* The sums count the running period by days, and the contract counts a whole one as a month. */
    DEBT_STEP_WHOLE_MONTH,
    DEBT_STEP_DELAY_INTEREST,
    DEBT_STEP_ACCRUED_LATE_PENALTY,
    DEBT_STEP_PAYMENT,
    DEBT_STEP_FEE_CHANGE, /* if its amount is negative, it has a split like a payment */
    DEBT_STEP_OUTLAY_CHANGE,
    DEBT_STEP_RESTART /* its amount and split are what a confirmed balance adds, or if negative,
                         removes */
};
struct debt_calculation_step {
    enum debt_step_kind          kind;
    /* The amount that the step adds to the debt, or that a payment deducts from it. */
    int64_t                      amount;
    /* If this step adds interest, the periods that it covers. Their total is rounded only once. */
    struct debt_interest_periods interest_periods;
    const char                  *note;      /* the number of the note that bears the interest */
    int                          year_days; /* in a note's formula */
    int32_t                      day;       /* of a payment, a change of the fee or a restart */
    const struct dated_sum      *payment;   /* the caller's */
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
    size_t open_from;       /* the first step that can take more of a note's periods */
    /* What is left of each stage's base at the end. Those on the principal come first. */
    struct {
        int64_t *all;
        size_t   n;
    } unpaid_bases;
    struct memory_pool pool;
};
void debt_steps_fini(struct debt_calculation_steps *s); /* Frees the steps. Use with DEFER. */

/* Deducts a payment without adding any interest, in the order for a part's own periods. Returns a
 * step with what it took off each balance. */
struct debt_calculation_step debt_step_deduct_payment(struct judgment_debt              *debt,
                                                      enum claim_payment_allocation_rule allocation,
                                                      const struct dated_sum            *payment);

/* Takes a refund off the enforcement's outlays alone, as far as they go. The step's amount is
 * negative or 0. */
struct debt_calculation_step debt_step_return_outlays(struct judgment_debt *debt,
                                                      struct dated_sum      refund);

/* Adds the interest period `term` to the current calculation step, split wherever the floating rate
 * changes. Does nothing if s is NULL. */
void debt_steps_add_interest_periods(struct debt_calculation_steps *s,
                                     struct debt_interest_period    term,
                                     const struct judgment_rate    *floating);
/* Appends a step, with the interest periods added since the previous step. Does nothing if s is
 * NULL, and leaves out a step whose amount is 0, except a restart. */
void debt_steps_append(struct debt_calculation_steps *s, struct debt_calculation_step step);
/* Adds a period to the step with the kind, note and year of `like`. It is a new one unless there is
 * such a step from s->open_from on. */
void debt_steps_add_interest_of_note(struct debt_calculation_steps *s,
                                     struct debt_calculation_step   like,
                                     struct debt_interest_period    period);
/* Ends those steps, and makes them add up to the `accrued` interest. Does nothing if s is NULL. */
void debt_steps_end_interest_of_notes(struct debt_calculation_steps *s, int64_t accrued);
