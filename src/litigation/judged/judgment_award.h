/* The amounts and liabilities of a judgment, as they follow from the recalculated claim and the
 * judge's findings. Pure. */
#pragma once
#include "litigation/docket_entry_codes.h"
#include "litigation/recalculated_claim.h"
#include "litigation/judged/operative_part.h"

/* A defendant who has not been dropped from the case, with the liability claimed and found. */
struct award_defendant {
    int            party_number;
    enum liability claimed_liability; /* LIABLE_UNNAMED: the complaint states no liability */
    enum liability found_liability;   /* LIABLE_UNNAMED: the judge has not decided yet */
    fen            limit; /* the cap of a maximum-amount guarantee or security; 0: none */
    /* The limit covers principal only, and interest comes on top */
    bool           is_principal_limit;
    bool           has_unread_limit; /* the complaint's cap on the liability could not be parsed */
    /* Whether the defendant gave collateral. If not, a liability of LIABLE_COLLATERAL means that
     * the defendant is an heir, liable only up to the inheritance. */
    bool           has_collateral;
    bool           is_heir; /* the party is sued as an heir, with or without collateral */
};
/* Whether the defendant was found liable only up to the value of an inheritance. */
bool award_party_is_liable_as_heir(const struct award_defendant *p);

struct award_decision_input {
    const struct recalculated_claim *claim; /* NULL if the court cannot recalculate the claim */
    /* The judge's finding (or a proposed one) on each of the plaintiff's assertions. An assertion
     * without a finding (RESULT_ABSENT) is assumed true, and the award is then provisional. */
    struct {
        enum docket_entry_outcome contract, drawdown, term, rate, repayment, sum, security, costs;
    } results;
    /* The case's procedure type; RESULT_ABSENT means ordinary */
    enum docket_entry_outcome     procedure;
    const struct award_defendant *parties;
    size_t                        parties_n;
    fen                           claimed_total; /* of the complaint, if there is no `claim` */
    bool has_omitted_repayments; /* the recalculation has repayments that the complaint lacks */
    bool has_doubled_repayment;  /* see recorded_repayments_are_doubled */
    bool lacks_penalty_rate;     /* the records have none, and the law lets none be assumed */
};

/* Interest that continues until payment. Notes with the same rate share one row. */
struct awarded_continuing_interest {
    enum interest_base_kind base_kind;
    fen                     base;
    int64_t                 rate; /* the annual rate, in units of 10⁻¹² */
};

enum { AWARD_NO_SUM_SIZE = 256 };
struct judgment_award {
    /* A Chinese explanation of why no amount can be awarded, or "" if one can. If there is an
     * explanation, only the procedure, the whole fee, the parties and the last field are set. */
    char why_no_amount[AWARD_NO_SUM_SIZE];

    struct claim_payment_split         amounts_by_component;
    fen                                total, principal_not_due;
    struct date                        counted_until, accrues_from;
    int                                day_base;
    /* The amounts that keep bearing interest. Principal comes before interest; within each, the
     * lowest rate comes first. */
    struct awarded_continuing_interest accruals[2 * CLAIM_NOTES_MAX];
    size_t                             accruals_n;
    /* True if the contract's rate has changed in the past, but the judgment fixes future interest
     * at the latest rate because the complaint claims that rate. */
    bool                               is_rate_frozen;

    enum docket_entry_outcome     procedure; /* ordinary, simplified or small-claims procedure */
    fen                           fee, defendants_fee;
    /* The defendants, borrowed from the input of award_compute_amounts_and_fee */
    const struct award_defendant *parties;
    size_t                        parties_n;
    /* Less is awarded than was claimed, so the judgment dismisses the rest of the claim. */
    bool                          is_less_than_claimed;
};

void award_compute_amounts_and_fee(const struct award_decision_input *c,
                                   struct judgment_award             *out);
/* Whether somebody is to pay, even if the amounts are still unknown. */
bool award_orders_payment(const struct judgment_award *a);

/* The judge's choices for the judgment's payment period and court fee. {0}: nothing is chosen. */
struct judge_payment_and_fee_choices {
    bool are_chosen;
    int  days_to_pay; /* the number of days allowed for payment */
    /* The defendants pay defendants_fee_share out of court_fee. If the fee changes, they pay the
     * same fraction of the new fee. If court_fee is 0, the calculated share applies. */
    fen  defendants_fee_share, court_fee;
    bool is_fee_paid_to_plaintiff; /* the defendants pay their share of the court fee to the
                                      plaintiff */
};
enum { JUDGMENT_USUAL_DAYS = 10 };
/* Converts a calculated award into a judgment's orders (operative part). Defendants whose liability
 * or limit is undecided are left out. The caller must check `pool` for a failed allocation. */
struct operative_part award_to_operative_part(const struct judgment_award         *a,
                                              struct judge_payment_and_fee_choices choices,
                                              struct memory_pool                  *pool);
