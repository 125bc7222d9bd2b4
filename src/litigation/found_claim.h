/* A claim recalculated with the facts that a judge has found. Pure. */
#pragma once
#include "litigation/claim.h"

enum { FOUND_REPAYMENTS_MAX = 20 };

/* {0} changes nothing. The rates apply to every note from its first day of unpaid interest. */
struct found_facts {
    struct claim_payment repayments[FOUND_REPAYMENTS_MAX]; /* that the plaintiff has not counted */
    size_t               repayments_n;
    bool                 has_rate, has_penalty_rate, has_costs;
    int32_t              rate_ppm, penalty_rate_ppm;
    struct money         costs;
};

struct found_claim {
    struct date        first, last; /* the days for which interest is counted */
    struct claim_split parts;
    fen                total, overpaid;
    fen                repaid_later; /* after the last day, and so not deducted from the total */
    bool               is_penalty_assumed; /* neither the contract nor the judge gives its rate */
    /* A repayment precedes the first day. It may move the default date, so there is no sum. */
    bool               has_earlier_repayment;
};

/* question is the input of `calc claim`. If it has no costs, the claimed costs arose after all
 * repayments and are added to the total. GZ_MALFORMED: the calculation refuses the question. */
enum gz_err found_claim_calculate(struct bytes question, struct money claimed_costs,
                                  const struct found_facts *facts, struct found_claim *out);
