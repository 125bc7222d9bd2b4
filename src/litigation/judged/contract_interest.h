/* Supplies what an operative part leaves to the loan's contract, from the bank's claim. The bank
 * stores the result, so that a later draft of the suit cannot change the debt. Sums are fen, and
 * days count from 1970. Pure. */
#pragma once
#include "litigation/judged/operative_part.h"

/* An unknown day is 0, and an unknown rate is -1. Rates are annual, in 10⁻¹². */
struct contract_interest {
    struct awarded_sums claimed;
    int32_t             claimed_until; /* the claim counts interest and payments up to this day */
    int32_t             unpaid_from;   /* the first day for which the claim asks for interest */
    int32_t             overdue_from;  /* the first day on which all principal bears the penalty */
    /* The loan's rate, if it applied to all principal from unpaid_from until overdue_from. */
    int64_t             rate;
    int64_t             penalty_rate, compound_rate;
    struct dated_sums   repaid; /* the repayments of principal, sorted by day */
    bool has_paid_interest;     /* the claim counts a payment of interest from after unpaid_from */
};

/* Gives a lump of interest the claim's split if it equals the claim's parts. */
void        contract_interest_split_lump(struct awarded_sums claimed, struct operative_part *p);
/* Sets the first days, bases and rates that are the contract's, and the payments that the claim has
 * counted. Returns NULL, or a Chinese sentence that says what a person must type instead. */
const char *contract_interest_fill(const struct contract_interest *c, struct memory_pool *pool,
                                   struct operative_part *p);
