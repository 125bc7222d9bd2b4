/* The claim of an overdue loan to the fen (逾期贷款债权). How each figure came about is in
 * claim_steps.h; question and answer in JSON, in claim_json.h. Pure.
 *
 * Of a note, S is interest_from, K the cutoff, B the bankruptcy day; D, the earliest of maturity,
 * accelerated_on and B: all is due; E, the earlier of K and B: the end of all interest.
 * - Pay days are the note's pay_days, else the day after each posting day (the last of a shorter
 *   month), between S and the earlier of D and E; and that earlier one, if after S.
 * - Each day from S to before K, first a pay day posts the interest of the period that ends; then
 *   payments act; then, before E, principal bears interest: what is not due at the contract rate,
 *   what is overdue at the penalty rate in its place. So does the unpaid rest of each posted
 *   interest once it is due (compound interest): at the contract rate before D, at the penalty rate
 *   from then on. Nothing else does. A day is a day_base-th of the year; but by months, the
 * contract interest of a period of 28 to 31 days is that of a twelfth of a year.
 * - Rounded half up are a period's interest when it is posted; penalty interest since the last time
 *   when a payment comes to the note, and at K; compound interest on one period's interest, as one
 *   sum since its pay day.
 * - A payment of a note stays there. One for all comes to each note drawn by then: the highest
 *   penalty rate first, then the earliest D, then as given. First it takes what is due: costs that
 *   have arisen, posted interest (oldest first), penalty and compound interest in the note's order,
 *   overdue principal. What is left takes, in the same order of notes, interest accrued since the
 *   last pay day, which is then less when it is posted, and principal not due.
 *   ALLOCATION_PRINCIPAL_FIRST: principal before all else, in both. ALLOCATION_PRINCIPAL_FIRST_90:
 *   costs, principal, interest, then principal, interest, in a note where interest or principal has
 *   been due for more than 90 days. A cost without date arises on the earliest D. */
#pragma once
#include "litigation/claim_input.h"
#include "litigation/fen.h"
#include "litigation/refusal.h"

/* Bits of claim_result.warnings, in the order in which they are told. */
enum claim_warning {
    WARNING_OVER_24 = 1 << 0,          /* limit_24.cut is above zero */
    WARNING_NOT_DUE = 1 << 1,          /* principal is claimed that was not due before the cutoff */
    WARNING_OVERPAID = 1 << 2,         /* overpaid is above zero */
    WARNING_AFTER_BANKRUPTCY = 1 << 3, /* a payment, from the earliest bankruptcy day on */
    WARNING_SURCHARGE_HIGH = 1 << 4,   /* above 50 % of the contract rate */
    WARNING_UNDATED_COST_PAID = 1 << 5, /* a payment went to a cost without date */
};

/* What a note comes to at the cutoff, unpaid; and for the words 自…起至实际清偿之日止 what bears
 * penalty interest from that day on, and the rates (in 10⁻¹², rate_encode). */
struct claim_note_result {
    fen     principal, interest, penalty, compound;
    fen     overdue;
    int64_t penalty_rate, compound_rate;
};

struct claim_split {
    fen costs, interest, penalty, compound, principal;
};
/* What one payment paid on one note. */
struct claim_paid {
    const struct claim_paid *next;
    size_t                   note; /* from 0 */
    struct date              date;
    struct claim_split       split;
};

struct claim_account;
struct claim_result {
    fen principal, interest, penalty, compound, costs;
    fen total;          /* 标的额 */
    fen effective_rate; /* all interest ÷ (principal × years), in 1/100 of a per cent */
    /* What a borrower can object to above 24 % a year. Each day is tested for itself: cut is what
     * goes beyond, supportable the interest that remains; by_average, what remains where the whole
     * time is one. */
    struct {
        fen cut, supportable, by_average;
    } limit_24;
    fen                             overpaid;
    unsigned                        warnings;
    size_t                          notes_n;
    const struct claim_note_result *notes;
    const struct claim_paid        *paid; /* as it was taken */

    const struct claim_input   *input; /* this and the accounts are for claim_steps.h */
    const struct claim_account *accounts;
};

/* Calculate. The result stands in the refusals' arena and points into *in. GZ_MALFORMED: refused;
 * GZ_MEMORY: the arena is full; *out is then unchanged. */
enum gz_err claim_calculate(const struct claim_input *in, struct refusals *refusals,
                            struct claim_result *out);
