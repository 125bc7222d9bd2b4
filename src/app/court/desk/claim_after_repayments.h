/* Calculates what remains of a claim after deducting the recorded repayments that the complaint has
 * left out. A mediation starts from this amount. A repayment that the judge has rejected is not
 * deducted; his other findings are ignored. */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "litigation/recorded_repayment_merge.h"

struct remaining_claim {
    /* Totals of the repayments, indexed by kind: omitted, later, or uncounted and adopted. */
    struct repayment_total totals[REPAYMENT_UNCOUNTED + 1];
    size_t undecided_n; /* uncounted repayments without a ruling, which are not deducted */
    /* False if there is nothing to count, or if the remainder cannot be calculated. */
    bool   is_deducted;
    struct claim_payment_split remaining_amounts;
    struct date                counted_until;
};
/* Counts the recorded repayments and the interest up to `last_day` (in days since 1970). If it is
 * 0, deducts all repayments, which costs only one query if the plaintiff has not submitted the
 * loan's full records. */
enum gz_err remaining_claim_calculate(const struct decoded_suit *c, int32_t last_day,
                                      struct remaining_claim *out);
