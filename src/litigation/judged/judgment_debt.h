/* Calculates what is owed on a given day (the query day) under a judgment or a court settlement.
 * Amounts are fen, and days are counted since 1970. Pure.
 *
 * - Ordinary interest runs from the day after counted_until to the day before the query day or a
 *   payment. The claim's calculator counts it if the part follows the contract (continued_claim.h).
 *   A part's own periods bear it only on the principal and on OWED_INTEREST.
 * - Statutory delay interest (加倍部分债务利息) runs from the day after the payment deadline
 *   through the query day. It accrues on overdue principal, costs and liquidated damages, never on
 *   interest or the court fee.
 * - A settlement's own penalty is owed once a payment deadline has been missed.
 * - No interest runs from the day on which the debtor's bankruptcy is accepted.
 * - The enforcement's outlays stand beside all that, and bear no interest. They get what is paid
 *   expressly for costs, and otherwise only what the judged sums leave.
 * - A payment follows the paper's order, or else the contract's. Of rows side by side it pays the
 *   dearest first (row_accounts.h), and it pays a fixed late penalty and delay interest last.
 * - The interest that this module counts is rounded half up at each payment and on the query day.
 */
#pragma once
#include "litigation/judged/judgment_interest_rate.h"
#include "litigation/judged/instalment_plan_status.h"
#include "litigation/judged/payment_target.h"
#include "litigation/loan_claim_calculation_input.h"

enum { OWED_BASES_MAX = 60 };

/* The balances of a debt, in the statutory order of payment. OWED_PENALTY holds all interest but
 * that within the term. */
enum judgment_debt_component {
    OWED_COURT_FEE,
    OWED_COSTS,
    OWED_INTEREST,
    OWED_PENALTY,
    OWED_DAMAGES, /* liquidated damages (违约金) that the decision awards as a fixed amount */
    OWED_PRINCIPAL,
    OWED_LATE_PENALTY, /* a settlement's fixed penalty and interest for late payment */
    OWED_DELAY_INTEREST,
    OWED_OUTLAYS, /* what the bank has advanced in the enforcement */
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

/* Ordinary interest from one day until a stage with a later day begins. Stages with the same day
 * run side by side. */
struct interest_stage {
    int32_t              from; /* 0: from the start */
    /* The sum that bears interest before later payments; negative: all that is awarded. */
    int64_t              base;
    struct judgment_rate rate;
};
struct interest_stages {
    struct interest_stage *all; /* sorted by day */
    size_t                 n;
};
/* Returns the stages that run on this day. There are none before the first. */
struct interest_stages interest_stages_of_day(struct interest_stages stages, int32_t day);
/* Returns the highest rate of this day, which is 0 before the first stage. */
struct judgment_rate   interest_stages_rate_on(struct interest_stages stages, int32_t day);
/* Returns the lowest rate on any part of `whole`, which is 0 if the stages leave a part out. */
struct judgment_rate   interest_stages_lowest_rate_on(struct interest_stages stages, int64_t whole,
                                                      int32_t day);
/* Whether a rate of this day rests on a loan prime rate that is not announced yet. */
bool                   interest_stages_are_estimate(struct interest_stages stages, int32_t day);

struct judgment_debt_terms {
    int64_t                            awarded[OWED_BALANCES];
    int32_t                            counted_until;
    /* Payments reduce the debt from the next day on. It is counted_until, unless a settlement
     * counts interest beyond its own day or an instalment. The caller leaves out what the sums
     * have. */
    int32_t                            deducted_until;
    /* The day the debtor's bankruptcy was accepted; 0: none */
    int32_t                            bankrupt_on;
    const struct continued_claim      *contract; /* NULL: the stages below apply */
    enum claim_payment_allocation_rule allocation;
    bool is_allocation_stated; /* The paper states it, so it also replaces that of the notes. */
    /* The annual rates are at most 200%. The bases of on_interest are parts of OWED_INTEREST. */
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
    /* Sorted by day. A positive sum joins the court fee. A negative one lowers the debt, the fee
     * first. Each acts before its day's payments. */
    struct dated_sums           fee_changes;
    struct dated_sums           outlay_changes; /* the same for OWED_OUTLAYS */
    /* Interest is counted as if this were the query day, but later payments count. 0: none. */
    int32_t                     stopped_on;
};

struct judgment_debt {
    int64_t balances[OWED_BALANCES], total;
    int64_t overdue;        /* the overdue part of the total */
    int64_t daily_increase; /* the interest and penalty that one more day adds to the debt */
    int64_t overpaid;
    /* The part of OWED_LATE_PENALTY that is interest, and so is paid with the general interest. */
    int64_t agreed_interest;
    int32_t pay_by;  /* the deadline for the whole debt, or for the first unpaid instalment */
    int32_t paid_on; /* the day on which the debt was paid off; OWED_NEVER: not yet */
    /* A late penalty is owed but its figures were not entered, so the debt cannot count as paid. */
    bool    lacks_late_penalty_figures;
};
/* Calculates the debt on `day`. The payments are sorted by day, and later ones are ignored. `steps`
 * may be NULL; if not, check its pool afterwards. GZ_MEMORY: *out is unchanged. */
struct debt_calculation_steps;
enum gz_err judgment_debt_calculate(const struct judgment_debt_terms *t,
                                    struct targeted_payments payments, int32_t day,
                                    struct debt_calculation_steps *steps,
                                    struct judgment_debt          *out);
