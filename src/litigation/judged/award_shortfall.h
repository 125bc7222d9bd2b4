/* Tells by how much a judgment's sums stay below those of the claim. Such sums may already allow
 * for a repayment from after their day. Sums are fen, and days count from 1970. Pure. */
#pragma once
#include "litigation/judged/operative_part.h"

struct dated_claim {
    struct awarded_sums sums;
    int32_t             until; /* the day to which the sums run */
    /* The yearly rates in 10⁻¹² between which interest runs around that day; 0: unknown. */
    int64_t             lowest_rate, highest_rate;
};

/* Adds up what principal, interest and costs each lack, with the claim's interest counted to the
 * day of the judgment's. Returns 0 if that is at most 1.00. */
int64_t award_shortfall(const struct operative_part *p, struct dated_claim claim);
