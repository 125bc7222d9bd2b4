/* The sums that a judgment or court settlement awards, in fen. Pure. */
#pragma once
#include <stdint.h>

struct awarded_sums {
    int64_t principal, interest, penalty, compound, damages, costs;
    int64_t fee; /* the defendants' share of the court fee; awarded_sums_total leaves it out */
};
int64_t             awarded_sums_total(struct awarded_sums s);
/* Splits a settlement's total into principal, interest and the other items claimed. If the total is
 * less than the claim, interest is reduced first. If it is more, the excess counts as penalty
 * interest. */
struct awarded_sums split_total_into_awarded_sums(int64_t total, struct awarded_sums claimed);
