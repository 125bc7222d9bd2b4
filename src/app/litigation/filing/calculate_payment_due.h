/* Calculates how much a borrower or guarantor must pay, and by when. Does no I/O. Amounts are in
 * fen, and a date with the year 0 is unknown. payment_instructions.h gathers the inputs. */
#pragma once
#include "app/litigation/history/debt/loan_debt.h"
#include "app/loan/customer_loan_summary.h"

enum payment_due_kind {
    PAY_NOTHING,
    PAY_SCHEDULED,  /* the contract's next instalment */
    PAY_INSTALMENT, /* the next instalment of a settlement plan or a mediated settlement (调解书) */
    PAY_OVERDUE,    /* arrears; later instalments keep their due dates */
    PAY_WHOLE,
    PAY_JUDGED,
    PAY_UNKNOWN,
};
/* The legal basis of the amount that a person is asked to pay, or the reason why nothing is due. A
 * basis that reveals a suit is given only to a person who has been served. */
enum payment_due_basis {
    GROUND_CONTRACT,
    GROUND_PLAN,
    GROUND_PLAN_KEPT,
    GROUND_PLAN_BROKEN,
    GROUND_CLAIM, /* the claim of a pending suit */
    GROUND_JUDGMENT,
    GROUND_MEDIATION,
    GROUND_MEDIATION_BROKEN,
    /* The court has collected the debt, even if the bank still awaits the money */
    GROUND_ENFORCED,
    GROUND_APPEALED,         /* nothing is due under a judgment while an appeal is pending */
    GROUND_SETTLED,          /* the debt, or this person's maximum liability, is paid */
    GROUND_FREED,            /* the decision asks nothing of this person */
    GROUND_SECONDARY,        /* a general guarantor need not pay until enforcement fails */
    GROUND_COLLATERAL_FIRST, /* a guarantor owes only what the borrower's collateral leaves */
    GROUND_ASSET, /* this person is liable only up to the asset that he mortgaged or pledged */
    GROUND_SOLD,  /* the debt is sold, and the bank does not see payments to the buyer */
};

struct payment_due {
    enum payment_due_kind  kind;
    enum payment_due_basis ground;
    int64_t                amount; /* the fen to pay; not set for PAY_NOTHING and PAY_UNKNOWN */
    struct date            by;     /* the due date; for arrears, which grow daily, this is today */
    /* While a repayment plan is running: the debt that would be due today if the plan were broken.
     * 0: unknown. */
    int64_t                debt_if_plan_broken;
    bool                   is_estimate;
    bool                   is_stopped; /* the amount is unknown because the sum is stopped */
    bool is_capped;           /* the debt exceeds the guarantor's cap, so `amount` is that cap */
    bool has_other_notes_due; /* money is also due on other notes of the loan */
};

struct payer_liability {
    enum liability liability;     /* how the person is liable under the contract */
    int64_t        max_liability; /* a guarantor's maximum liability; 0: no limit */
    struct date    today;
};
/* Returns what a person must pay, and by when, under the contract alone. `arrears` is the overdue
 * amount in fen, or 0 if it cannot be calculated. */
struct payment_due payment_due_under_contract(const struct payer_liability       *payer,
                                              const struct customer_loan_summary *loan,
                                              int64_t                             arrears);

struct facts_for_payment_due {
    struct instalment_plan_status plan;
    struct loan_debt debt; /* the debt on the suit's loan notes, or on all if there is no suit */
    bool             are_records_complete; /* true if the loan's records are complete up to today */
    /* The person was served with the complaint and is still a defendant. */
    bool             is_served;
    bool             is_decided, is_decision_served, is_appealed;
    struct date      decided_on;
    /* The remaining fields are read only if the person has been served with the decision
     * (is_decision_served). */
    struct loan_debt party_share; /* this person's share of the debt */
    struct instalment_plan_status
         mediation_terms; /* the state of a mediated settlement's instalments */
    bool has_no_assets;   /* an enforcement has ended without finding assets */
};
/* Returns what a person must pay, and by when, under a settlement plan, a pending suit or a court's
 * decision. If none of these exists, the result is PAY_NOTHING with GROUND_CONTRACT. */
struct payment_due payment_due_under_plan_or_suit(const struct payer_liability       *payer,
                                                  const struct facts_for_payment_due *c);
/* Returns the deadline for paying under the decision. There is none (year 0) if the decision does
 * not bind this person, or the payment is deferred or done. */
struct date        payment_deadline_under_decision(const struct payment_due           *due,
                                                   const struct facts_for_payment_due *c);
