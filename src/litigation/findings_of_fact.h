/* The facts with which a judge changes a claim (recalculated_claim.h). Pure. */
#pragma once
#include "litigation/opening_balance.h"

enum { TYPED_REPAYMENTS_MAX = 20, FOUND_REPAYMENTS_MAX = 420 };

enum loan_acceleration_ruling {
    ACCELERATION_AS_CLAIMED,
    ACCELERATION_MOVED,
    ACCELERATION_REJECTED
};

/* A recorded repayment on a note that starts from the bank's books. It goes to that note and keeps
 * the parts that it states. Only the rest follows the contract's order. */
struct booked_repayment {
    struct claim_payment       paid;
    size_t                     note; /* its index in the claim */
    struct claim_split_payment stated;
};
struct booked_repayments {
    struct booked_repayment *all;
    size_t                   n;
};

/* The judge's findings of fact that change a claim; {0} changes nothing. A rate that the judge has
 * found applies to every loan note from its first day of unpaid interest. */
struct judge_findings_of_fact {
    /* The repayments that the complaint has not deducted: first those that the judge typed in, then
     * `adopted_n` that the judge accepted from the loan's records. */
    struct claim_payment          repayments[FOUND_REPAYMENTS_MAX];
    size_t                        repayments_n, adopted_n;
    struct booked_repayments      booked; /* Borrowed. Only those among `repayments` count. */
    /* It replaces the books' balance, and allows for the repayments up to its day. */
    struct opening_balance        balance;
    bool                          has_rate, has_penalty_rate, has_costs, refuses_compound;
    int64_t                       rate, penalty_rate; /* in 10⁻¹² */
    struct money                  costs;
    enum loan_acceleration_ruling acceleration;
    /* If the judge moved the loan's acceleration: the new date, used only if later than the
     * complaint's. If the judge rejected it: the last due date of the instalments to award (year 0:
     * none). */
    struct date                   due_on;
    /* The day on which a complaint that declares the loan due reached the borrower, if it has. The
     * loan falls due then, unless the judge has moved or rejected the acceleration. */
    struct date                   served_on;
    /* The first day without interest, for a settlement that counts further than the complaint. */
    struct date                   cutoff;
};
