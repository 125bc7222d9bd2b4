#include "litigation/loan/unsplit_repayment.h"

/* Money that comes this many days before an instalment is meant for it. The longest holiday can
 * move a due day as far. */
enum { PAID_EARLY_DAYS = 10 };

struct owed_on_day {
    struct note_arrears due, soon; /* on the day, and PAID_EARLY_DAYS later */
    struct loan_sums    claimed;   /* zero unless the note was overdue before the day */
};

/* Runs the note's remaining steps as of the day, and then takes them back. */
static enum gz_err calculate_owed_on_day(struct loan_calculation *c, struct loan_note *n,
                                         int32_t day, struct owed_on_day *out)
{
    const struct loan_note  untouched = *n;
    struct arena            arena = *c->arena;
    struct loan_calculation trial = *c;
    trial.arena = &arena;
    trial.day = day + 1;
    enum gz_err e = note_load_repayment_plans(&trial, n);
    if (e == GZ_OK) e = note_compute_interest(&trial, n);
    if (e == GZ_OK) {
        note_find_default(&trial, n);
        out->due = note_arrears_on_day(n, n->accelerated_on, day);
        out->soon = note_arrears_on_day(n, n->accelerated_on, day + PAID_EARLY_DAYS);
        if (n->overdue_since < day) e = note_calculate_claim(&trial, n);
        out->claimed = n->claimed;
    }
    c->is_full |= trial.is_full;
    c->too_large = trial.too_large;
    *n = untouched;
    return e;
}

struct division {
    struct loan_entry *repayment;
    int64_t            rest;
};

/* Raises one part up to `owed`, unless the record states that part. */
static void pay_part(struct division *d, enum loan_field part, int64_t owed)
{
    const int64_t has = loan_entry_numeric_value(d->repayment, part);
    const int64_t share = owed - has < d->rest ? owed - has : d->rest;
    if (share <= 0 || loan_entry_has_field(d->repayment, part)) return;
    loan_entry_set_number(d->repayment, part, has + share);
    d->rest -= share;
}

/* A payment that covers the instalments in arrears is taken to be meant for them. A smaller one
 * follows the contract's order. LAW 民法典#561 */
static bool pays_principal_before_penalty(const struct loan_calculation *c, int64_t total,
                                          struct note_arrears due)
{
    return total + LOAN_LITTLE_FEN >= due.principal + due.interest ||
           loan_entry_text_is(&c->contract, LOAN_ALLOCATION, "先本后息");
}

enum gz_err unsplit_repayment_divide(struct loan_calculation *c, struct loan_note *n,
                                     struct loan_entry *repayment)
{
    struct division    d = {repayment, loan_entry_numeric_value(repayment, LOAN_UNSPLIT)};
    struct owed_on_day owed = {0};
    if (d.rest == 0) return GZ_OK;
    TRY(calculate_owed_on_day(c, n, repayment->day, &owed));
    const int64_t total = loan_sums_total(loan_sums_of_repayment(repayment));
    loan_entry_set_number(repayment, LOAN_UNSPLIT, 0);
    loan_entry_set_number(repayment, LOAN_INTEREST,
                          loan_entry_numeric_value(repayment, LOAN_INTEREST) - d.rest);
    pay_part(&d, LOAN_INTEREST, owed.due.interest);
    if (pays_principal_before_penalty(c, total, owed.due))
        pay_part(&d, LOAN_PRINCIPAL, owed.due.principal);
    pay_part(&d, LOAN_PENALTY, owed.claimed.penalty);
    pay_part(&d, LOAN_COMPOUND, owed.claimed.compound);
    pay_part(&d, LOAN_PRINCIPAL, owed.due.principal);
    pay_part(&d, LOAN_INTEREST, owed.soon.interest);
    pay_part(&d, LOAN_PRINCIPAL,
             n->drawn - value_timeline_value_on_day(&n->repaid, repayment->day));
    const enum loan_field last =
        loan_entry_has_field(repayment, LOAN_INTEREST) ? LOAN_PENALTY : LOAN_INTEREST;
    loan_entry_set_number(repayment, last, loan_entry_numeric_value(repayment, last) + d.rest);
    return GZ_OK;
}
