/* Compares the balances that the bank's system reports for a loan note with the balances that this
 * program calculates for the same day. */
#include "litigation/loan/loan_calculation_state.h"

/* The extra days of penalty interest that a banking system typically charges if it fails to move a
 * due date from a weekend or holiday to the next working day. */
enum { REST_DAYS_USUAL = 3 };

static const struct loan_entry *find_last_record_with_balance(const struct loan_note *n)
{
    for (size_t i = n->payments_n; i-- > 0;)
        if (loan_entry_has_field(n->payments[i], LOAN_BALANCE))
            return n->payments[i]->day < n->written_off_on ? n->payments[i] : NULL;
    return NULL;
}

/* Returns the interest accrued since interest last fell due, up to and including `day`. Many
 * banking systems show this interest only once it is due. */
static int64_t interest_accrued_not_yet_due(const struct loan_note *n, int32_t day)
{
    int32_t from = n->drawn_on;
    if (day >= n->moved_maturity || day >= n->accelerated_on) return 0;
    for (size_t i = 0; i < n->rows_n && n->rows[i].due <= day; i++)
        if (n->rows[i].interest > 0) from = n->rows[i].due;
    return note_interest_between_days(&n->bearing_principal, &n->rates, from, day + 1, n->day_base);
}

static int64_t penalty_tolerance_for_non_working_days(const struct loan_calculation *c,
                                                      const struct loan_note *n, int64_t principal)
{
    const bool    has_own = loan_entry_has_field(&c->contract, LOAN_PENALTY_RATE);
    const int64_t rate =
        loan_entry_numeric_value(&c->contract, has_own ? LOAN_PENALTY_RATE : LOAN_RATE);
    if (principal <= 0) return 0;
    return (int64_t)divide_round_half_up((exact)principal * rate * REST_DAYS_USUAL,
                                         (exact)RATE_WHOLE * n->day_base);
}

/* Compares the calculated interest with the bank's stated balances. Interest, penalty interest and
 * compound interest are compared as one sum, because banking systems split them differently. The
 * tolerance is in fen. */
static void compare_interest_with_bank(struct loan_calculation *c, struct loan_note *n,
                                       struct loan_sums our_sums, int64_t tolerance)
{
    const struct {
        enum loan_field field;
        int64_t         calculated;
    } parts[] = {{LOAN_BALANCE_INTEREST, our_sums.interest},
                 {LOAN_BALANCE_PENALTY, our_sums.penalty},
                 {LOAN_BALANCE_COMPOUND, our_sums.compound}};
    struct bank_balance_comparison *b = &n->bank_balances;
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        if (!loan_entry_has_field(b->repayment, parts[i].field)) continue;
        b->has_interest = true;
        b->interest += loan_entry_numeric_value(b->repayment, parts[i].field);
        b->our_interest += parts[i].calculated;
    }
    if (loan_entry_has_field(b->repayment, LOAN_BALANCE_INTEREST))
        tolerance += interest_accrued_not_yet_due(n, b->as_of);
    const int64_t more = b->interest - b->our_interest;
    if (more >= -tolerance && more <= tolerance) return;
    loan_report_screening_problem(c,
                                  more < 0 ? SCREENING_LOAN_BOOKS_LESS : SCREENING_LOAN_BOOKS_MORE,
                                  &(struct reported_screening_problem){
                                      .note = n,
                                      .record = b->repayment,
                                      .message_args = {loan_format_yuan(c, b->interest),
                                                       loan_format_yuan(c, b->our_interest)}});
}

enum gz_err note_compare_with_bank_balances(struct loan_calculation *c, struct loan_note *n)
{
    const struct loan_entry *e = find_last_record_with_balance(n);
    if (e == NULL) return GZ_OK;
    const int32_t    stated_day = loan_entry_day(e, LOAN_BALANCE_AS_OF);
    const int32_t    day = stated_day < c->day ? stated_day : c->day - 1;
    struct loan_sums calculated = {.principal =
                                       n->drawn - value_timeline_value_on_day(&n->repaid, day),
                                   .interest = interest_accrued_not_yet_due(n, day)};
    if (n->is_sued && day >= n->overdue_since && day >= n->drawn_on)
        TRY(note_recalculate_claim_to_cutoff(c, n, day + 1, &calculated));
    n->bank_balances =
        (struct bank_balance_comparison){.repayment = e,
                                         .as_of = day,
                                         .principal = loan_entry_numeric_value(e, LOAN_BALANCE),
                                         .our_principal = calculated.principal};
    const int64_t tolerance =
        LOAN_LITTLE_FEN + penalty_tolerance_for_non_working_days(c, n, calculated.principal);
    const int64_t more = n->bank_balances.principal - calculated.principal;
    if (more < -LOAN_LITTLE_FEN || more > tolerance)
        LOAN_REPORT(c, BALANCE, .note = n, .record = e,
                    .message_args = {loan_format_yuan(c, n->bank_balances.principal),
                                     loan_format_yuan(c, calculated.principal)});
    if (n->is_sued) compare_interest_with_bank(c, n, calculated, tolerance);
    return GZ_OK;
}
