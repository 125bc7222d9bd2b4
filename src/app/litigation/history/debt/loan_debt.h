/* The room `debt` answers questions about money, and words the answers. It may ask `acts`, `state`
 * and `course`. It takes a const history, which may be a cached one, so a rule belongs here if it
 * calculates from what the history has. One that decides which orders or payments count belongs to
 * `settle`.
 *
 * This header calculates what is owed on a given day. Each loan note follows its contract until a
 * suit about the note is decided. From then on the debt is what the court ordered (判项), less the
 * money recovered since. Suppose that a judgment orders 100,000 yuan of principal and 3,000 of
 * interest, and further interest at 7.2 % in a year of 360 days. That is 20 yuan a day. Ten days of
 * interest later, and before the time to pay has ended, the debt is 103,200 yuan.
 *
 * Amounts are in fen. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/judged/debt_calculation_steps.h"

enum debt_basis {
    /* The debt cannot be stated. Either the loan's records do not allow a calculation, or a suit is
     * decided or concluded but its operative part is not entered or does not name the party. */
    DEBT_UNKNOWN,
    /* The debt follows the contract: what is overdue on the loan notes, plus the costs of a pending
     * suit. It is 0 if nothing is overdue. */
    DEBT_CONTRACT,
    DEBT_JUDGMENT,
    DEBT_SETTLEMENT,
    DEBT_MIXED,   /* one loan note follows the contract, say, and another a judgment */
    DEBT_BALANCE, /* the confirmed balance of a suit that has no decision */
};

/* Selects a part of the debt. {0} means the whole loan. */
struct debt_suit_and_party_filter {
    const char *suit;  /* If not NULL, only the loan notes that this suit claims count. */
    const char *party; /* If not NULL, only the debt of the party with this identifier counts. */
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
     * the party's liability cap applies only to principal. Or delay interest is deferred, because
     * nobody knows when it began (unknown_days.h). */
    bool                    is_estimate, is_delay_deferred;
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
    struct date effective_on, pay_by;
    struct date overdue_by; /* if `pay_by` is unknown, its latest possible day (unknown_days.h) */
    bool        is_in_force;
    /* True if payment was due yesterday, but the core banking system's nightly files may still
     * report it. */
    bool        awaits_nightly_files;
    /* The last day on which ordinary interest accrues, in days since 1970; 0 if there is none. */
    int32_t     interest_until;
    /* is_enforced_with_shortfall is true if the court has completed enforcement (执行完毕), but the
     * money received does not cover the debt. No debtor is then asked to pay. `shortfall` is the
     * missing amount, and stays set after a reviewer has confirmed it. */
    bool        is_enforced_with_shortfall;
    int64_t     shortfall;
    /* The day on which the selected party, or else the borrower, went bankrupt. The year is 0 if
     * that has not happened by the day of the calculation. */
    struct date bankrupt_on;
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

static inline struct date loan_debt_latest_pay_by(const struct loan_debt *d)
{
    return d->pay_by.year != 0 ? d->pay_by : d->overdue_by;
}
/* Returns the first day on which the decision can be enforced. Requires the day above. */
static inline struct date loan_debt_first_enforceable_day(const struct loan_debt *d)
{
    return date_of_days(date_to_days(loan_debt_latest_pay_by(d)) + 1 + d->awaits_nightly_files);
}

/* Returns whether the loan note is claimed in a suit that the court has decided or concluded. */
bool        loan_note_has_court_decision(const struct loan_history *h, const char *note);
bool        loan_debt_suits_share_note(const struct loan_history *h, const char *suit,
                                       const char *other_suit);
/* Returns the reference of the newest decided or concluded suit, or else of the newest pending one.
 * Returns NULL if there is neither. */
const char *loan_newest_suit_reference(const struct loan_history *h);

enum gz_err loan_debt_list_calculation_steps(const struct loan_history *h, const char *suit,
                                             struct date day, struct debt_calculation_steps *out);

/* Calculates the debt on `day`. GZ_CORRUPT: a suit's orders or events cannot be evaluated. */
enum gz_err loan_debt_on_day(const struct loan_history *h, struct debt_suit_and_party_filter scope,
                             struct date day, struct loan_debt *out);
/* Calculates the debt that may be demanded from a debtor. Unlike loan_debt_on_day, this omits money
 * that a court has already collected but not yet passed on to the bank. */
enum gz_err loan_debt_demandable_from_debtor(const struct loan_history        *h,
                                             struct debt_suit_and_party_filter scope,
                                             struct date day, struct loan_debt *out);

/* Clears `debt`, which today's rules give for `day`, if the suit was paid by then. */
void upgrade_mark_keep_paid(const struct suit_in_history *suit, struct date day,
                            struct loan_debt *debt);
