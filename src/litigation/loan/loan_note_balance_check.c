/* Compares the balances that the bank's system reports for a loan note with the balances that this
 * program calculates for the same day. */
#include <stdlib.h>

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/note_basis.h"

/* The extra days of penalty interest that a banking system typically charges if it fails to move a
 * due date from a weekend or holiday to the next working day. */
enum { REST_DAYS_USUAL = 3 };

const struct loan_entry *note_last_repayment_with_balance(const struct loan_note *n)
{
    for (size_t i = n->payments_n; i-- > 0;)
        if (loan_entry_has_field(n->payments[i], LOAN_BALANCE))
            return n->payments[i]->day < n->written_off_on ? n->payments[i] : NULL;
    return NULL;
}

bool loan_note_has_current_balance(const struct loan_note *n)
{
    const struct loan_entry *e = n->bank_balances.statement;
    const struct loan_entry *last = n->payments_n == 0 ? NULL : n->payments[n->payments_n - 1];
    if (n->books != NULL) return true;
    if (e == NULL || e->kind != LOAN_KIND_BALANCE) return e != NULL && e == last;
    return last == NULL || last->day <= e->day;
}

/* Returns the interest accrued since interest last fell due, up to and including `day`. Many
 * banking systems show this interest only once it is due. */
static int64_t interest_accrued_not_yet_due(const struct loan_note *n, int32_t day)
{
    int32_t from = n->drawn_on;
    if (n->books != NULL || day >= loan_note_all_due_day(n)) return 0;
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

int64_t note_interest_tolerance(const struct loan_calculation *c, const struct loan_note *n,
                                int32_t day, int64_t principal)
{
    return LOAN_LITTLE_FEN + penalty_tolerance_for_non_working_days(c, n, principal) +
           interest_accrued_not_yet_due(n, day);
}

/* --- what the records give for a day ---------------------------------------------------------- */

/* The claim reaches back only to the beginning of the present default. */
static bool is_covered_by_claim(const struct loan_note *n, int32_t day)
{
    return n->is_sued && day >= n->overdue_since && day >= n->drawn_on;
}

enum gz_err note_balance_on_day(struct loan_calculation *c, const struct loan_note *n, int32_t day,
                                struct loan_sums *out)
{
    if (is_covered_by_claim(n, day)) return note_recalculate_claim_to_cutoff(c, n, day + 1, out);
    *out = (struct loan_sums){.principal = n->drawn - value_timeline_value_on_day(&n->repaid, day),
                              .interest = interest_accrued_not_yet_due(n, day)};
    return GZ_OK;
}

/* Outside a default, interest may be unpaid because its due day was moved. */
static int64_t interest_awaiting_moved_day(const struct loan_note *n, int32_t day)
{
    int64_t sum = 0;
    for (const struct loan_instalment *row = n->rows; row < n->rows + n->rows_n; row++)
        if (row->due <= day && day < row->adjusted_due) sum += row->interest_due;
    return is_covered_by_claim(n, day) ? 0 : sum;
}

/* A balance of the calculation's own day includes that day's repayments, which the claim lacks. */
static void deduct_uncounted_repayments(const struct loan_calculation *c, const struct loan_note *n,
                                        struct loan_sums *ours)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_REPAYMENT];
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        if (e->note != n || e->use != LOAN_USE_AFTER_CALCULATION_DATE || e->day > n->balance->day)
            continue;
        const struct loan_sums paid = loan_sums_of_repayment(e);
        *ours = loan_sums_add(*ours, (struct loan_sums){-paid.principal, -paid.interest,
                                                        -paid.penalty, -paid.compound});
    }
}

/* --- comparing -------------------------------------------------------------------------------- */

static int64_t stated_interest(const struct loan_entry *e)
{
    return loan_entry_numeric_value(e, LOAN_BALANCE_INTEREST) +
           loan_entry_numeric_value(e, LOAN_BALANCE_PENALTY) +
           loan_entry_numeric_value(e, LOAN_BALANCE_COMPOUND);
}

static bool may_state_all_interest(const struct loan_entry *e)
{
    return e->kind == LOAN_KIND_BALANCE && loan_entry_has_field(e, LOAN_BALANCE_INTEREST);
}

/* Adds up the parts that the record states. They are compared as one sum, because banking systems
 * split them differently. A sheet's one column 欠息 often holds all three, so a balance record is
 * read in the way that fits better. */
static int64_t interest_as_stated(const struct loan_entry *e, struct loan_sums ours)
{
    const int64_t all = ours.interest + ours.penalty + ours.compound;
    const int64_t named = (loan_entry_has_field(e, LOAN_BALANCE_INTEREST) ? ours.interest : 0) +
                          (loan_entry_has_field(e, LOAN_BALANCE_PENALTY) ? ours.penalty : 0) +
                          (loan_entry_has_field(e, LOAN_BALANCE_COMPOUND) ? ours.compound : 0);
    return may_state_all_interest(e) &&
                   llabs(stated_interest(e) - all) < llabs(stated_interest(e) - named)
               ? all
               : named;
}

static enum gz_err find_least_interest_gap(struct loan_calculation *c, struct loan_note *n)
{
    struct bank_balance_comparison *b = &n->bank_balances;
    const bool                      is_of_today = b->statement->day > b->as_of;
    const int32_t                   other_day = is_of_today ? b->as_of + 1 : b->as_of - 1;
    struct loan_sums                then;
    TRY(note_balance_on_day(c, n, other_day, &then));
    const int64_t other = interest_as_stated(b->statement, then);
    const int64_t readings[] = {b->our_interest, other,
                                b->our_interest - interest_accrued_not_yet_due(n, b->as_of),
                                other - interest_accrued_not_yet_due(n, other_day)};
    b->least_interest_gap = INT64_MAX;
    for (size_t i = 0; i < COUNT_OF(readings); i++)
        if (llabs(b->interest - readings[i]) < b->least_interest_gap)
            b->least_interest_gap = llabs(b->interest - readings[i]);
    return GZ_OK;
}

/* Higher interest beside a repayment only means that less is claimed. A balance record is all that
 * vouches for an imported loan's records, so they must explain it. The tolerance is in fen. */
static void compare_interest_with_bank(struct loan_calculation *c, struct loan_note *n,
                                       struct loan_sums ours, int64_t tolerance)
{
    struct bank_balance_comparison *b = &n->bank_balances;
    const struct loan_entry        *e = b->statement;
    const bool                      is_own_record = e->kind == LOAN_KIND_BALANCE;
    b->has_interest = loan_entry_has_field(e, LOAN_BALANCE_INTEREST) ||
                      loan_entry_has_field(e, LOAN_BALANCE_PENALTY) ||
                      loan_entry_has_field(e, LOAN_BALANCE_COMPOUND);
    b->interest = stated_interest(e);
    b->our_interest = interest_as_stated(e, ours);
    if (loan_entry_has_field(e, LOAN_BALANCE_INTEREST))
        tolerance += interest_accrued_not_yet_due(n, b->as_of);
    if (is_own_record) tolerance += interest_awaiting_moved_day(n, b->as_of);
    if (llabs(b->interest - b->our_interest) <= tolerance) return;
    /* If neither reading fits, what matters is that the claim asks for more than the books show. */
    const int64_t all = ours.interest + ours.penalty + ours.compound;
    if (may_state_all_interest(e) && b->our_interest < b->interest && b->interest < all)
        b->our_interest = all;
    const int64_t more = b->interest - b->our_interest;
    b->is_unexplained |= more < 0 || is_own_record;
    loan_report_screening_problem(c,
                                  more < 0        ? SCREENING_LOAN_BOOKS_LESS
                                  : is_own_record ? SCREENING_LOAN_BOOKS_GAP
                                                  : SCREENING_LOAN_BOOKS_MORE,
                                  &(struct reported_screening_problem){
                                      .note = n,
                                      .record = e,
                                      .message_args = {loan_format_yuan(c, b->interest),
                                                       loan_format_yuan(c, b->our_interest)}});
}

/* Nothing calculates the interest of arrears that were cleared, or of a note that owes no more. */
static bool can_compare_interest(const struct loan_note *n, const struct loan_entry *e, int32_t day)
{
    if (e->kind != LOAN_KIND_BALANCE) return n->is_sued;
    return is_covered_by_claim(n, day) ||
           note_arrears_on_day(n, n->accelerated_on, day).since == LOAN_NEVER;
}

static enum gz_err compare_with_statement(struct loan_calculation *c, struct loan_note *n,
                                          const struct loan_entry *e)
{
    struct bank_balance_comparison *b = &n->bank_balances;
    const int32_t                   stated_day = loan_entry_day(e, LOAN_BALANCE_AS_OF);
    const int32_t                   day = stated_day < c->day ? stated_day : c->day - 1;
    struct loan_sums                ours;
    TRY(note_balance_on_day(c, n, day, &ours));
    if (e == n->balance) deduct_uncounted_repayments(c, n, &ours);
    *b = (struct bank_balance_comparison){.statement = e,
                                          .as_of = day,
                                          .principal = loan_entry_numeric_value(e, LOAN_BALANCE),
                                          .our_principal = ours.principal};
    const int64_t tolerance =
        LOAN_LITTLE_FEN + penalty_tolerance_for_non_working_days(c, n, ours.principal);
    const int64_t more = b->principal - ours.principal;
    b->is_unexplained = more < -LOAN_LITTLE_FEN || more > tolerance;
    if (b->is_unexplained)
        LOAN_REPORT(c, BALANCE, .note = n, .record = e,
                    .message_args = {loan_format_yuan(c, b->principal),
                                     loan_format_yuan(c, ours.principal)});
    if (can_compare_interest(n, e, day)) compare_interest_with_bank(c, n, ours, tolerance);
    return e == n->balance && b->has_interest ? find_least_interest_gap(c, n) : GZ_OK;
}

/* The books of a note that is written off, or partly judged, no longer show what can be claimed. */
static bool is_comparable(const struct loan_note *n, const struct loan_entry *balance)
{
    return balance != NULL && balance->day < n->written_off_on && n->remainder == NULL;
}

/* A later repayment that states only the principal cannot show that interest was paid. */
enum gz_err note_compare_with_bank_balances(struct loan_calculation *c, struct loan_note *n)
{
    const struct loan_entry *repayment = note_last_repayment_with_balance(n);
    if (!is_comparable(n, n->balance))
        return repayment == NULL ? GZ_OK : compare_with_statement(c, n, repayment);
    const bool is_outdated =
        repayment != NULL && loan_entry_day(repayment, LOAN_BALANCE_AS_OF) > n->balance->day;
    if (!is_outdated || !loan_entry_has_field(repayment, LOAN_BALANCE_INTEREST))
        TRY(compare_with_statement(c, n, n->balance));
    return is_outdated && !n->bank_balances.is_unexplained ? compare_with_statement(c, n, repayment)
                                                           : GZ_OK;
}
