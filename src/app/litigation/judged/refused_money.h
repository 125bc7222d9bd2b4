/* The money that a judgment refuses: the claim, calculated to the sums' day with the payments that
 * the judgment has deducted, less the award. Suppose that 32,280 yuan are claimed, 420 of interest
 * accrue until the sums' day, and the court deducts a payment of 10,000. An award of 22,700 then
 * refuses nothing. If the bank's records lack that payment, it refuses 10,000. */
#pragma once
#include "app/litigation/judged/judgment_debt_summary.h"

struct refused_money {
    int64_t            amount;         /* in fen; 0 if it is at most a yuan */
    bool               has_deductions; /* The judgment deducts booked money that the claim lacks. */
    /* The claim after those payments, with which the awarded later interest is compared. */
    struct filed_claim claim;
};

/* `p` is the suit's entered part or the court's. The result borrows from d and the pool, which the
 * caller checks. */
struct refused_money refused_money_find(const struct judgment_debt_summary *d,
                                        const struct operative_part *p, struct memory_pool *pool);
