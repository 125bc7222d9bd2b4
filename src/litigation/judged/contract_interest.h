/* Supplies the contract's values to a part's own periods (continued_claim.h has the other parts).
 * The bank stores the result. Sums are fen, and days count from 1970. Pure. */
#pragma once
#include "litigation/judged/operative_part.h"

/* An unknown day is 0, and an unknown rate is -1. Rates are annual, in 10⁻¹². */
struct contract_interest {
    struct pleaded_sums claimed;
    int32_t             overdue_from; /* the first day on which all principal bears the penalty */
    /* The loan's rate, if it applied to all principal until overdue_from. */
    int64_t             rate;
    int64_t             penalty_rate, compound_rate; /* each only if all notes have the same */
    struct dated_sums   repaid;            /* the deducted repayments of principal, sorted by day */
    bool                has_paid_interest; /* the claim counts a payment of interest */
};

/* Gives a lump of interest the claim's split if it equals the claim's parts. */
void        contract_interest_split_lump(struct awarded_sums claimed, struct operative_part *p);
/* These return NULL, or a Chinese sentence that says what a person must type instead. The first
 * sets the first day if only the contract gives one. The second sets the bases and rates. */
const char *contract_interest_fill_days(const struct contract_interest *c,
                                        struct operative_part          *p);
const char *contract_interest_fill_rates(const struct contract_interest *c,
                                         struct memory_pool *pool, struct operative_part *p);
