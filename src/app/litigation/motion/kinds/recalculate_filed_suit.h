/* Recalculates a filed suit as it would be drafted now, with all later records and edits, but for
 * the same loan notes, plaintiff and court. */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"
#include "app/litigation/screening_results.h"
#include "app/loan/loan_claim_calculation.h"

struct recalculated_suit {
    struct loan_facts facts; /* includes records that are not yet cosigned */
    struct loan_claim claim;
    /* The suit's JSON. At this point its evidence list holds only the items that staff chose by
     * hand. */
    json_t           *suit;
    bool              only_costs_remain; /* principal and interest are paid; only costs remain */
};
void recalculated_suit_fini(struct recalculated_suit *r); /* Frees its contents. Use with DEFER. */

/* Recalculates the suit's claim up to the day before the motion was drafted. The day of drafting is
 * included if it has a repayment. GZ_CONFLICT: the records do not allow a suit; d->why has the
 * reason. */
enum gz_err suit_recalculate(struct motion_builder *d, struct recalculated_suit *out);
/* Recalculates the suit's claim, with interest and repayments up to the day before `cutoff`. */
enum gz_err suit_recalculate_until(struct motion_builder *d, struct date cutoff,
                                   struct recalculated_suit *out);
/* Recalculates the suit's claim as of the motion's draft, and waits until the courts have cosigned
 * all of the loan's records. GZ_BUSY: the wait timed out. */
enum gz_err suit_recalculate_and_await_cosigning(struct motion_builder    *d,
                                                 struct recalculated_suit *out);
/* Validates the recalculated suit as if it were a new draft. GZ_CONFLICT: a check fails that nobody
 * may override. Any other problems are returned in *warnings, a new array of texts. */
enum gz_err recalculated_suit_run_pre_filing_checks(struct motion_builder          *d,
                                                    const struct recalculated_suit *r,
                                                    json_t                        **warnings);
