/* The sums with which a judged debt opens, and the day up to which they count interest (the sums'
 * day). Sums are fen, and days count from 1970. Pure. */
#pragma once
#include "litigation/judged/awarded_sums.h"

struct operative_part;

struct judged_sums {
    struct awarded_sums sums;
    int32_t             day; /* 0: neither the paper nor a claim gives one */
    /* The paper names no sum of interest, so these are the figures of the bank's claim. */
    bool                has_interest_of_claim;
    bool                is_day_assumed; /* The paper has no day, and repeats no claim's sums. */
};
/* What the bank has claimed. {0}: no complaint is known. */
struct pleaded_sums {
    struct judged_sums newest, first; /* `first` has no day unless an amendment has replaced it */
    int32_t            unpaid_from;   /* the first day of the claimed interest; 0: unknown */
    int64_t            highest_rate;  /* of the notes' yearly penalty rates, in 10⁻¹² */
};

struct judged_sums    judged_sums_find(const struct operative_part *p,
                                       const struct pleaded_sums   *claimed);
static inline int64_t awarded_sums_interest(struct awarded_sums s)
{
    return s.interest + s.penalty + s.compound;
}
