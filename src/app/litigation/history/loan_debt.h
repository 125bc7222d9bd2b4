/* Calculates what is owed on a loan on a given day. Each loan note follows its contract until a
 * suit about the note is decided. From then on the debt is what the court ordered (判项), less the
 * money recovered since. The only input is a loan history, which may be a cached one. Amounts are
 * in fen. */
#pragma once
#include "app/litigation/history/suit_judgment_state.h"

enum debt_basis {
    /* The debt cannot be stated. Either the loan's records do not allow a calculation, or a suit is
     * decided or concluded but its operative part is not entered or does not name the party. */
    DEBT_UNKNOWN,
    /* The debt follows the contract: what is overdue on the loan notes, plus the costs of a pending
     * suit. It is 0 if nothing is overdue. */
    DEBT_CONTRACT,
    DEBT_JUDGMENT,
    DEBT_SETTLEMENT,
    /* The loan notes' debts have different sources: one follows the contract, say, and another a
     * judgment. */
    DEBT_MIXED,
};

/* Selects a part of the debt. {0} means the whole loan. */
struct debt_suit_and_party_filter {
    /* If not NULL, only the loan notes claimed in the suit with this reference count. */
    const char *suit;
    /* If not NULL, only the debt of the party with this identifier counts. */
    const char *party;
};

struct loan_debt {
    enum debt_basis         basis;
    /* The amounts owed; all 0 if the debt is unknown. Their daily interest, payment deadline and
     * payoff date are set only after a court's decision. */
    struct judgment_debt    sums;
    /* True if the amounts are only an estimate.
     * - Before a court's decision: the history was built for another day than the one asked for, or
     * the party is a guarantor, whose guarantee may cover less.
     * - After a decision: a loan prime rate (LPR) is unknown, staff have not entered a penalty, or
     * the party's liability cap applies only to principal. */
    bool                    is_estimate;
    /* Whether any selected loan note is sold, or written off. The amounts still include such
     * notes. */
    bool                    is_sold, is_written_off;
    bool                    is_all_sold; /* all notes are sold, so nothing is owed to the bank */
    /* The part of the debt that is calculated from the contract, not from a court's decision. */
    struct loan_sums        contract_debt;
    /* True if the amounts calculated from the contract depend on unreliable records. */
    bool                    has_unreliable_records;
    /* True if a fulfilled repayment plan has ended the debt on some of the selected loan notes. */
    bool                    is_plan_fulfilled;
    /* What stops the sum, or NULL. The debt is then DEBT_UNKNOWN, except in stopped_debt.h. */
    const struct debt_stop *stop;

    /* The day on which the latest court decision takes effect, and its deadline for payment. Future
     * dates assume that nobody appeals. An unknown date has the year 0. The fields below describe
     * the same decision. */
    struct date    effective_on, pay_by;
    bool           is_in_force;
    /* True if payment was due yesterday, but the core banking system's nightly files may still
     * report it. */
    bool           awaits_nightly_files;
    /* The last day on which ordinary interest accrues, in days since 1970; 0 if there is none. */
    int32_t        interest_until;
    /* is_enforced_with_shortfall is true if the court has completed enforcement (执行完毕), but the
     * money received does not cover the debt. No debtor is then asked to pay. `shortfall` is the
     * missing amount, and stays set after a reviewer has confirmed it. */
    bool           is_enforced_with_shortfall;
    int64_t        shortfall;
    /* The day on which the selected party, or else the borrower, went bankrupt. The year is 0 if
     * that has not happened by the day of the calculation. */
    struct date    bankrupt_on;
    /* How the selected party is liable under the decision, for example as a joint guarantor. */
    enum liability liability;
    bool           is_behind_collateral; /* He owes only what the borrower's collateral leaves. */
    /* The cap on the selected party's liability (0 if none), and the part of the cap that remains
     * after that party's payments. */
    int64_t        liability_cap, liability_cap_left;
};

/* Whether enforcement is complete but money has yet to arrive (执行完毕，款项待到账). */
static inline bool loan_debt_awaits_enforcement_proceeds(const struct loan_debt *d)
{
    return d->is_enforced_with_shortfall && d->sums.paid_on == OWED_NEVER;
}

/* Returns the first day on which the decision can be enforced. Requires a known payment deadline
 * (d->pay_by). */
static inline struct date loan_debt_first_enforceable_day(const struct loan_debt *d)
{
    return date_of_days(days_since_1970_or_zero(d->pay_by) + 1 + d->awaits_nightly_files);
}

/* Returns whether the loan note is claimed in a suit that the court has decided or concluded. */
bool        loan_note_has_court_decision(const struct loan_history *h, const char *note);
bool        loan_debt_suits_share_note(const struct loan_history *h, const char *suit,
                                       const char *other_suit);
/* Returns the reference of the newest decided or concluded suit, or else of the newest pending one.
 * Returns NULL if there is neither. */
const char *loan_newest_suit_reference(const struct loan_history *h);

/* Returns whether the payment `paid` reduces the debt under a judgment as of `day`. Payments that
 * the judgment has already deducted do not. */
bool loan_debt_is_reduced_by_payment(const struct judged_debt_inputs *judged, struct dated_sum paid,
                                     struct date day);
/* Fills *out with the calculation steps (debt_calculation_steps.h) that lead from what the court
 * ordered to the suit's debt on `day`. The steps ignore stops and a fulfilled plan. GZ_CORRUPT: the
 * operative part or the suit's events cannot be evaluated. */
struct debt_calculation_steps;
enum gz_err loan_debt_list_calculation_steps(const struct loan_history *h, const char *suit,
                                             struct date day, struct debt_calculation_steps *out);

/* Calculates the debt on `day`. GZ_CORRUPT: an operative part or its suit's events cannot be
 * evaluated. */
enum gz_err loan_debt_on_day(const struct loan_history *h, struct debt_suit_and_party_filter scope,
                             struct date day, struct loan_debt *out);
/* Calculates the debt that may be demanded from a debtor. Unlike loan_debt_on_day, this omits money
 * that a court has already collected but not yet passed on to the bank. */
enum gz_err loan_debt_demandable_from_debtor(const struct loan_history        *h,
                                             struct debt_suit_and_party_filter scope,
                                             struct date day, struct loan_debt *out);
