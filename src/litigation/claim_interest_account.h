/* Calculates the interest of one loan note (借据) over time. It skips from one event, such as a
 * rate change or an instalment, to the next, with the same result as a day-by-day calculation. All
 * amounts stay below 2 × 10¹⁸ fen, so they fit into 64 bits. Pure. */
#pragma once
#include "base/err.h"
#include "litigation/loan_claim_calculation_input.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/value_timeline.h"

/* The interest of one period, which is charged on the period's interest payment day. */
struct claim_interest_period {
    /* The period's first day, and the day after its last; equal for a balance's interest. */
    int32_t from, pay_day;
    int32_t due;               /* compound interest accrues from this day on */
    bool    is_due, is_simple; /* the interest has fallen due; it bears no compound interest */
    int     year_days;         /* the days per year in the interest formula */
    int64_t interest;          /* the period's interest, rounded */
    /* `posted` is the period's interest minus any prepayment. `unpaid` is the part still owed. */
    int64_t posted, unpaid;
    /* The sum of all daily compound interest rates up to this period's last update. */
    int64_t rate_sum_at_update;
    exact   unrounded_compound; /* unrounded compound interest on this period's interest */
    /* The start index and count of this period's payments in the account's array period_payments */
    size_t  payments, payments_n;
};
/* The penalty interest for a span of days, rounded once for the whole span. */
struct penalty_interest_for_date_range {
    int32_t from, to;
    int64_t amount;
};

enum claim_account_event {
    EVENT_INTEREST_POSTING,
    EVENT_INTEREST_DUE,
    EVENT_RATE_CHANGE,
    EVENT_INSTALMENT,
    EVENT_ALL_DUE,
    EVENT_BANKRUPTCY,
    CLAIM_EVENTS
};

struct claim_interest_account {
    const struct claim_loan_note *note;
    /* The last day of the calculation, and the day when the whole loan note falls due. */
    int32_t                       cutoff, all_due_day;
    int32_t                       day; /* the current day; all earlier days have been counted */
    /* the next day on which each kind of event occurs; INT32_MAX: never */
    int32_t                       next[CLAIM_EVENTS];
    /* the numbers of rate changes and of instalments applied so far */
    size_t                        rate_changes_n, instalments_n;
    size_t next_pay_day_index; /* index of the next listed interest payment day */
    int    posting_month;      /* the next posting month, as year × 12 + month - 1 */
    exact  fen_divisor;        /* amount × rate × days divided by this gives the interest in fen */

    int64_t principal, due, paid; /* the principal, and how much of it is due and paid so far */
    int64_t overdue, not_due;     /* unpaid principal that is overdue, and that is not yet due */
    int64_t not_due_previous_day; /* the principal that was not yet due on the previous day */
    int64_t contract_rate, penalty_rate; /* the current annual rates, in 10⁻¹² */
    int64_t compound_rate;
    bool    is_bankrupt; /* the debtor is bankrupt, so nothing bears interest any more */

    int32_t period_from, penalty_from;
    int32_t period_due; /* the day on which the current period's interest is due */
    int     period_year_days;
    exact   interest_sum, penalty_sum; /* unrounded interest not yet posted */
    int64_t interest_prepaid;          /* prepaid interest of the current period */
    int64_t interest_unpaid;           /* interest of ended periods that is still unpaid */
    int64_t compounding_interest;      /* the unpaid interest that is due, and so compounds */
    int64_t penalty_unpaid;
    int64_t compound_rate_sum; /* the compound interest rate, summed over all days so far */
    int64_t compound_closed;   /* rounded compound interest on periods with fully paid interest */
    int64_t compound_paid;
    exact   interest_above_cap; /* the sum of each day's interest above the cap of 24% a year */
    exact   principal_days;     /* the unpaid principal summed over all days so far (fen × days) */

    size_t periods_n, first_unpaid_period;
    size_t first_undue_period; /* index of the first interest period that is not due yet */
    struct claim_interest_period           *periods;
    struct value_timeline_period           *period_payments;
    size_t                                  period_payments_n;
    size_t                                  penalty_spans_n;
    struct penalty_interest_for_date_range *penalty_spans;
    struct value_timeline                   not_due_over_time, overdue_over_time;
    struct value_timeline contract_over_time, penalty_over_time, compound_over_time;
};

/* Opens the note's account with room for `payments_max` payments. GZ_MEMORY: arena full. */
enum gz_err claim_account_open(struct claim_interest_account *a, const struct claim_input *in,
                               const struct claim_loan_note *note, size_t payments_max,
                               struct arena *arena);
/* Accrues interest for the days before `day`, then applies that day's postings and due dates. */
void        claim_account_accrue_until(struct claim_interest_account *a, int32_t day);
/* Rounds the penalty interest accrued since the last rounding, and adds it to penalty_unpaid. */
void        claim_account_post_penalty_interest(struct claim_interest_account *a);

/* The balances to which a payment can be applied. */
enum claim_balance_kind {
    CLAIM_BALANCE_INTEREST, /* contract interest of ended periods; the oldest is paid first */
    CLAIM_BALANCE_PENALTY,
    CLAIM_BALANCE_COMPOUND,
    CLAIM_BALANCE_OVERDUE, /* overdue principal */
    CLAIM_BALANCE_ACCRUED, /* interest of the current period that is not yet payable */
    CLAIM_BALANCE_NOT_DUE, /* principal that is not due yet */
};
/* Returns the interest accrued so far in the current period, rounded. */
int64_t claim_account_accrued_interest(const struct claim_interest_account *a);
/* Returns the unpaid interest not yet payable. The account must be at its cutoff day. */
int64_t claim_account_interest_not_due(const struct claim_interest_account *a);
/* Splits the unpaid principal into overdue and not due. Call after a payment or a due date. */
void    claim_account_update_overdue_principal(struct claim_interest_account *a);
/* Pays up to `amount` fen on one balance, and returns the amount used. */
int64_t claim_account_pay(struct claim_interest_account *a, enum claim_balance_kind balance,
                          int64_t amount);
/* The compound interest accrued so far, paid or not: on one period, and on the whole account. */
int64_t claim_period_compound_interest(const struct claim_interest_account *a,
                                       const struct claim_interest_period  *period);
int64_t claim_account_compound_interest(const struct claim_interest_account *a);
/* Whether interest or principal has been due and unpaid for more than `days` days. */
bool    claim_account_is_overdue_more_than_days(const struct claim_interest_account *a, int days);
