/* Calculates the bank's claim on an overdue loan (逾期贷款债权) to the fen.
 * claim_interest_table_rows.h lists the calculation's rows, and claim_result_json.h writes the
 * result as JSON. Pure.
 *
 * Each loan note is calculated from interest_from up to its cutoff day. It falls fully due on the
 * earliest of its maturity, its acceleration and the debtor's bankruptcy. Interest stops at the
 * cutoff or at bankruptcy, whichever is earlier.
 *
 * Interest is posted on the note's pay_days, or else on the day after each posting_day (a shorter
 * month uses its last day). It is posted for the last time when the note falls fully due or
 * interest stops, whichever is earlier, unless that is the note's first day.
 *
 * Each day before the cutoff has three steps. First, the interest of a period that has ended is
 * posted. Second, payments are applied. Third, interest accrues. Principal that is not due bears
 * the contract rate, and overdue principal the penalty rate. Posted interest that is due and unpaid
 * bears compound interest: at the contract rate until the note is fully due, and then at the
 * penalty rate. Nothing else bears interest.
 *
 * A note that starts from the books opens with their unpaid interest. Only their contract interest
 * bears compound interest, from compound_from or from the day on which the note is fully due. A
 * split payment pays the parts that it states, before the other payments of its day.
 *
 * A day is 1/day_base of a year. If the note sets `months`, a period of 28 to 31 days bears the
 * contract interest of a twelfth of a year.
 *
 * Amounts are rounded half up. A period's interest is rounded when it is posted. Penalty interest
 * is rounded at each payment on the note and at the cutoff. Compound interest is rounded as one sum
 * per period.
 *
 * A payment for one note stays on that note. A payment for the whole loan goes to the notes that
 * have been paid out by then: first by highest penalty rate, then by the earliest day of falling
 * fully due, then in input order.
 *
 * A payment first covers what is due: the costs incurred; then posted interest (oldest first),
 * penalty interest and compound interest, in the note's interest_order; then overdue principal. A
 * cost without a date counts as incurred when the first note falls fully due. The rest of the
 * payment goes to the same notes in the same order: first to interest accrued since the last
 * posting, which reduces the next posting, and then to principal that is not due.
 *
 * ALLOCATION_PRINCIPAL_FIRST pays principal first, among both the due and the not yet due amounts.
 * ALLOCATION_PRINCIPAL_FIRST_90 pays principal after costs and before interest, if the note's
 * interest or principal has been due for more than 90 days. */
#pragma once
#include "litigation/loan_claim_calculation_input.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_input_error.h"

/* The bits of claim_result.warnings, in the order in which they are reported. */
enum claim_warning {
    WARNING_OVER_24_PERCENT = 1 << 0,  /* some interest exceeds the cap of 24% a year */
    WARNING_NOT_DUE = 1 << 1,          /* principal is claimed that was not due before the cutoff */
    WARNING_OVERPAID = 1 << 2,         /* the payments exceed everything that was owed */
    WARNING_AFTER_BANKRUPTCY = 1 << 3, /* a payment was made on or after a bankruptcy day */
    WARNING_SURCHARGE_HIGH = 1 << 4,   /* the penalty surcharge exceeds 50% of the contract rate */
    WARNING_UNDATED_COST_PAID = 1 << 5, /* a payment went to a cost that has no date */
};

/* What is still owed on one loan note at the calculation date. The complaint uses
 * `overdue_principal` and the annual rates (in units of 10⁻¹²) to claim further interest until
 * payment. */
struct loan_note_outstanding {
    fen     principal, interest, penalty, compound;
    fen     overdue_principal;
    int64_t penalty_rate, compound_rate;
};

struct claim_payment_split {
    fen costs, interest, penalty, compound, principal;
};
/* The part of one payment that went to one loan note. */
struct payment_share_of_note {
    const struct payment_share_of_note *next;
    size_t                              note_index; /* the loan note's index, from 0 */
    struct date                         date;
    struct claim_payment_split          split;
};

struct claim_interest_account;
struct claim_result {
    fen principal, interest, penalty, compound, costs;
    fen total;          /* the amount in dispute (标的额) */
    fen effective_rate; /* all interest ÷ (principal × years), in 1/100 of a per cent */
    /* The effect of the legal cap of 24% interest a year, which a borrower can invoke. `cut` is the
     * interest above the cap, summed day by day. `supportable` is the claimed interest minus `cut`.
     * `by_average` is the interest that remains if the cap is applied to the average rate of the
     * whole period instead. */
    struct {
        fen cut, supportable, by_average;
    } cap_24_percent;
    fen                                 overpaid;
    unsigned                            warnings;
    size_t                              notes_n;
    const struct loan_note_outstanding *notes;
    /* The payments' shares for each loan note, as a linked list in the order in which they were
     * applied. */
    const struct payment_share_of_note *payment_shares;

    /* The input and each loan note's running interest figures, kept so that the interest table can
     * be printed later. */
    const struct claim_input            *input;
    const struct claim_interest_account *accounts;
};

/* Calculates the bank's claim on a loan. The result is allocated in refusals->arena and points into
 * *in. GZ_MALFORMED: the input is invalid. GZ_MEMORY: the arena is full. *out is unchanged on
 * error. */
enum gz_err claim_calculate(const struct claim_input *in, struct json_input_errors *refusals,
                            struct claim_result *out);
/* Returns the note's fixed penalty rate, or the contract rate plus the surcharge, in 10⁻¹². */
int64_t     claim_penalty_rate(const struct claim_loan_note *note, int64_t contract_rate);
