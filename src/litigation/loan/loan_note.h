/* A loan note (借据) as derived from its records (docs/dev/claims.md). Days are counted since
 * 1970-01-01, money is in fen, and rates are in 10⁻¹². Pure. */
#pragma once
#include "litigation/loan/book_balance.h"
#include "litigation/loan/loan_sums.h"
#include "litigation/loan_claim_calculation_input.h"
#include "litigation/value_timeline.h"
#include "litigation/loan/parsed_loan_record.h"

enum {
    LOAN_NEVER = INT32_MAX, /* stands for a date that never occurs */
    /* The difference, in fen, that is tolerated as another system's rounding */
    LOAN_LITTLE_FEN = 100,
};

/* The amounts due on one day of a repayment plan. Interest falls due that day only if `interest` is
 * above zero. */
struct loan_instalment {
    int32_t due;
    int64_t principal, interest; /* the amounts that the repayment plan states */
    /* The entry is an early repayment of principal, not a planned instalment */
    bool    is_early_repayment;
    int32_t adjusted_due; /* the due day after adding grace days and skipping rest days */
    int64_t interest_due; /* the calculated interest for the period */
};
struct loan_repayment_plan {
    int32_t                 day;
    /* The highest input index among the plan's records. It orders plans that have the same day. */
    size_t                  last_record_index;
    size_t                  n;
    /* The instalments, sorted by day. A replacement plan keeps only those due after its own
     * date. */
    struct loan_instalment *rows;
    size_t                  interest_start_days_n;
    /* the possible start days of the plan's first interest period */
    int32_t                *interest_start_days;
};

/* A loan note's balances on one day, as the bank states them and as this program calculates
 * them. */
struct bank_balance_comparison {
    const struct loan_entry *statement; /* a balance record or a repayment; NULL: there is none */
    int32_t                  as_of;
    int64_t                  principal, our_principal;
    bool                     has_interest, is_unexplained; /* the latter stops the suit */
    /* The unpaid interest as the bank states it and as calculated. Penalty and compound interest
     * are included if the bank states them. */
    int64_t                  interest, our_interest;
    /* What remains of their difference if the bank leaves out that day, or what is not yet due. */
    int64_t                  least_interest_gap;
};

struct loan_note {
    const struct loan_entry *drawdown;
    /* The loan note's number in three forms: as recorded; normalised for case, width and
     * punctuation; and normalised with leading zeros removed too. */
    struct bytes             no, normalised_no, loose_no;
    int64_t                  drawn;
    int32_t                  drawn_on;

    size_t                       payments_n;
    const struct loan_entry    **payments; /* the repayments that count, sorted by day */
    struct value_timeline        repaid;   /* the principal repaid up to each day */
    /* If set, the note is only what a judgment has left open (loan_remainder.h). `repaid` then
     * includes the judged principal, and `payments` lacks what was `paid_before` the judgment. */
    const struct loan_remainder *remainder;
    struct loan_sums             paid_before;

    size_t                      plans_n, rows_n;
    struct loan_repayment_plan *plans;
    /* The merged repayment plan, sorted by day; the last row is due at maturity */
    struct loan_instalment     *rows;
    /* The maturity as planned, and after adding grace days and skipping rest days. */
    int32_t                     maturity, moved_maturity;
    /* For each day: the principal that is neither due nor repaid, and the interest rate. */
    struct value_timeline       bearing_principal, rates;
    int                         day_base;
    bool                        by_months;
    bool                        is_flat_rate; /* a plan is 等本等息, which is not supported */

    /* The delivered acceleration notice and the latest delivered reminder; NULL: none. */
    const struct loan_entry *acceleration, *reminder;
    int32_t                  accelerated_on; /* the day on which the note was accelerated */
    /* The note falls due early by a complaint: by one that was served on `accelerated_on`, or else
     * by the one that would claim it now. */
    bool                     is_due_by_complaint;
    int32_t                  overdue_since; /* the day on which the loan note fell into default */
    int32_t                  written_off_on, sold_on;
    bool                     is_sold; /* assigned to another creditor, and not assigned back */

    bool                   is_sued;
    /* The input for calculating this loan note's claim. This field and the next three are set only
     * if the bank will sue on the note. */
    struct claim_loan_note claim_input;
    struct loan_sums       claimed;
    /* The number of instalments in the claim's schedule, including those not yet due. */
    size_t                 instalments_n;
    struct bytes repayment_method; /* the repayment method, in the wording of the court's form */
    struct balance_series          balances;      /* each with its record as its source */
    const struct loan_entry       *balance;       /* the balance record that counts, or NULL */
    struct bank_balance_comparison bank_balances; /* on the books, only beside a history */
    struct note_books             *books;         /* NULL unless the claim starts from `balance` */
};
int32_t loan_note_all_due_day(const struct loan_note *n); /* by maturity or acceleration */
/* Returns the maturity before an extension that the drawdown states, or LOAN_NEVER. */
int32_t loan_note_first_maturity(const struct loan_note *n);
/* Returns the principal of a note on the books that is not in default, and otherwise 0. */
int64_t loan_note_principal_not_due(const struct loan_note *n);
/* Whether the contract compounds, but the books give the interest as one sum. Compound interest
 * is owed only on interest within the term, so the sum bears none. */
bool    loan_note_lacks_base_of_compounding(const struct loan_note *n);
/* Whether a balance of the bank's that includes the newest repayment was compared with ours. */
bool    loan_note_has_current_balance(const struct loan_note *n);
