/* A decision that leaves later interest to the contract does not change the contract's calculation,
 * so the complaint's calculation runs on (docs/dev/judged-debt.md). This module decides whether an
 * operative part follows the contract, and contract_accounts.h calculates. Sums are fen, days count
 * from 1970, and rates are yearly, in 10⁻¹². Pure. */
#pragma once
#include "litigation/judged/judged_sums.h"
#include "litigation/judged/sued_notes.h"

struct continued_claim {
    struct sued_notes   notes; /* with the payments that the sums allow for, up to their day */
    int32_t             sums_day;
    struct awarded_sums sums;
    /* Principal that the sums lack, but that bears interest until a later day. Earliest first. */
    struct dated_sums   still_bearing;
    int64_t             ceiling;         /* of each rate; 0: none */
    int64_t             compounding_max; /* the base that the paper names; -1: it names none */
    bool                has_compound;    /* Compound interest accrues after the sums' day. */
    bool                is_rate_fixed;   /* The paper gives the penalty rates in figures. */
    bool                is_overdue_only; /* The paper leaves principal open that is not yet due. */
};

struct continuation {
    const struct operative_part *part;
    struct judged_sums           judged;
    struct sued_notes            complaint; /* with the loan's later terms */
    struct targeted_payments     deducted;  /* those that the complaint lacks */
};
/* Returns the claim in the pool, or NULL if the part has its own periods or the pool has failed. */
const struct continued_claim *continued_claim_make(const struct continuation *c,
                                                   struct memory_pool        *pool);
/* Whether the calculation up to the sums' day misses their principal or their interest by over
 * 1.00. It is false if that calculation has not begun by the next day. */
bool continued_claim_misses_award(const struct continuation *c, struct memory_pool *pool);
/* Calculates the notes up to and including `day`. The result has the principal, the interest that
 * can compound, and all other interest as its penalty. */
struct awarded_sums continued_claim_sums_on(struct sued_notes notes, int32_t day,
                                            struct memory_pool *pool);
/* Returns the lowest and the highest of the notes' penalty rates on a day, under the ceiling. */
struct rate_range {
    int64_t lowest, highest;
};
struct rate_range continued_claim_penalty_rates(const struct continued_claim *claim, int32_t day);

/* A note on the morning after the sums' day, once the award is booked. */
struct note_opening {
    int64_t principal, not_due, compounding; /* the last is the interest that can compound */
    int64_t contract_rate, penalty_rate, compound_rate;
    int32_t compounds_from; /* 0, unless the books' interest is not yet known to be due */
};
/* Returns one for each note, in the pool; or NULL if the pool has failed. */
const struct note_opening *continued_claim_list_openings(const struct continued_claim *claim,
                                                         struct memory_pool           *pool);
