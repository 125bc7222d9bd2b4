/* A claim recalculated with the facts that a judge has found. Pure. */
#pragma once
#include "litigation/findings_of_fact.h"

#define BOOKS_UNCHECKED_WORDS "以原告账面余额为基础，此前的利息未经复算"

/* The amounts that the complaint asks for, with interest up to its last calculated day. */
struct claimed_sums {
    struct claim_payment_split parts;
    fen                        total;
    bool    interest_includes_penalties; /* it includes penalty and compound interest */
    bool    claims_interest_until_paid;  /* interest is claimed until payment */
    int64_t penalty_rate;                /* the highest penalty rate claimed; 0: unknown */
};

enum claim_recalculation_obstacle {
    OBSTACLE_NONE,
    /* The judge found a repayment before the first day of unpaid interest. It may change the
     * default date, so no amount is calculated. */
    OBSTACLE_EARLIER_REPAYMENT,
    /* No interest is awarded after the complaint's calculation date, because it would exceed the
     * claim (this value) or because the complaint asks for none (the next value). */
    OBSTACLE_EXCEEDS_CLAIM,
    OBSTACLE_NO_LATER_INTEREST,
    /* No amount is calculated, because the found balance is not of the books' day (this value) or
     * has a part above theirs (the next value). */
    OBSTACLE_BALANCE_OF_OTHER_DAY,
    OBSTACLE_BALANCE_ABOVE_BOOKS,
};

struct recalculated_claim {
    struct judge_findings_of_fact     facts;
    struct claimed_sums               claimed;
    enum claim_recalculation_obstacle obstacle;
    struct date                       first_unpaid_day; /* the first day of unpaid interest */
    struct date                       claimed_until; /* the last day of interest in the complaint */
    /* The last day for which the recalculation counts interest. It is later than in the complaint
     * if the judge found a later repayment or due date. */
    struct date                       counted_until;

    /* The whole recalculated debt, before any cap or deduction */
    struct claim_result        calculated;
    /* `awarded` is the recalculated debt, less the amounts that are not yet due (`not_due`) and
     * those that exceed the claim (`excess`). */
    struct claim_payment_split not_due, excess, awarded;
    fen                        total;
    /* The awarded total, with interest only up to the complaint's calculation date. */
    fen                        total_as_of_claim;
    /* The amount claimed as penalty interest but awarded as ordinary or compound interest. */
    fen                        converted_penalty;
    /* The total repaid after the complaint's last day; deducted only if there is no obstacle. */
    fen                        repaid_later;

    struct date accelerated_on;     /* the latest acceleration date applied; year 0: none */
    struct date all_due_on;         /* the first day on which any loan note is due in full */
    bool        has_open_term;      /* a ruling on the loan's acceleration could change the award */
    bool        is_penalty_assumed; /* neither the contract nor the judge gives the penalty rate */
    struct date books_on; /* the newest balance from which a note starts; year 0: there is none */
    bool        is_lump;  /* such a balance gives its interest as one sum */
    /* The books' balance, if all notes start from that of one day, and the one found instead. */
    struct opening_balance books, found_balance;
    struct buf             memory;
};
void recalculated_claim_fini(struct recalculated_claim *f); /* Frees the result's memory. */

/* Recalculates a claim with the judge's findings. claim_json describes the loan, with its whole
 * repayment plan and at most one cost item. If it has no cost item, the claimed costs count as
 * arising after the complaint's calculation date. GZ_MALFORMED: claim_json is invalid.
 * No item of the award exceeds the amount claimed for it, except that penalty interest may be
 * awarded as ordinary or compound interest if the judge postpones or rejects the loan's
 * acceleration. */
enum gz_err claim_recalculate_with_findings(struct bytes                         claim_json,
                                            const struct claimed_sums           *claimed,
                                            const struct judge_findings_of_fact *facts,
                                            struct recalculated_claim           *out);
/* Whether anything was calculated. Some obstacles leave only the facts, the days and `books`. */
bool        recalculated_claim_has_amounts(const struct recalculated_claim *f);
/* Whether the plaintiff gets less than the claimed sum and the interest on it. */
bool        recalculated_claim_is_reduced(const struct recalculated_claim *f);

fen                        claim_payment_split_total(struct claim_payment_split s);
struct claim_payment_split claim_result_amounts_by_component(const struct claim_result *r);
/* Returns the amounts as papers print them: with all interest in one sum, if the books give one. */
struct claim_payment_split recalculated_claim_printed_parts(const struct recalculated_claim *f,
                                                            struct claim_payment_split       parts);
