/* Compares the balances that the bank's system reports for a loan note with the balances that this
 * program calculates for the same day. Books differ from a claim in two ways that show no missing
 * record: they lack the interest that is not posted yet, and they do not know that a complaint has
 * declared the note due. The comparison allows for both (docs/dev/balances.md). */
#include <stdlib.h>

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/note_basis.h"
#include "litigation/working_day_calendar.h"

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

static int64_t tolerance_on_principal(const struct loan_calculation *c, const struct loan_note *n,
                                      int64_t principal)
{
    return LOAN_LITTLE_FEN + penalty_tolerance_for_non_working_days(c, n, principal);
}

int64_t note_interest_tolerance(const struct loan_calculation *c, const struct loan_note *n,
                                int32_t day, int64_t principal)
{
    return tolerance_on_principal(c, n, principal) + interest_accrued_not_yet_due(n, day);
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

static void deduct_repayment(const struct loan_entry *e, struct loan_sums *ours)
{
    const struct loan_sums paid = loan_sums_of_repayment(e);
    *ours = loan_sums_add(
        *ours, (struct loan_sums){-paid.principal, -paid.interest, -paid.penalty, -paid.compound});
}

/* A balance of the calculation's own day includes that day's repayments, which the claim lacks. */
static void deduct_uncounted_repayments(const struct loan_calculation *c, const struct loan_note *n,
                                        int32_t until, struct loan_sums *ours)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_REPAYMENT];
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        if (e->note == n && e->use == LOAN_USE_AFTER_CALCULATION_DATE && e->day <= until)
            deduct_repayment(e, ours);
    }
}

static int32_t compared_day(const struct loan_calculation *c, const struct loan_entry *e)
{
    const int32_t stated = loan_entry_day(e, LOAN_BALANCE_AS_OF);
    return stated < c->day ? stated : c->day - 1;
}

static enum gz_err calculate_for_statement(struct loan_calculation *c, const struct loan_note *n,
                                           const struct loan_entry *e, struct loan_sums *out)
{
    TRY(note_balance_on_day(c, n, compared_day(c, e), out));
    if (e->kind == LOAN_KIND_BALANCE) deduct_uncounted_repayments(c, n, e->day, out);
    return GZ_OK;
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

static bool states_complete_interest(const struct loan_entry *e)
{
    const struct book_balance b = book_balance_decode(e);
    return e->kind == LOAN_KIND_BALANCE && b.is_whole && b.is_complete;
}

/* Adds up the parts that the record states. They are compared as one sum, because banking systems
 * split them differently. A sheet's one column 欠息 often holds all three, so a balance record is
 * read in the way that fits better, unless it says that its interest is complete. */
static int64_t interest_as_stated(const struct loan_entry *e, struct loan_sums ours)
{
    const int64_t all = ours.interest + ours.penalty + ours.compound;
    const int64_t named = (loan_entry_has_field(e, LOAN_BALANCE_INTEREST) ? ours.interest : 0) +
                          (loan_entry_has_field(e, LOAN_BALANCE_PENALTY) ? ours.penalty : 0) +
                          (loan_entry_has_field(e, LOAN_BALANCE_COMPOUND) ? ours.compound : 0);
    const bool    fits_all = may_state_all_interest(e) &&
                             llabs(stated_interest(e) - all) < llabs(stated_interest(e) - named);
    return fits_all || states_complete_interest(e) ? all : named;
}

/* Returns the last interest day up to `day`, or 0 if the note has none before its maturity. After
 * the maturity, books go on posting at the same intervals. */
static int32_t last_posting_day(const struct loan_note *n, int32_t day)
{
    enum { MONTH_DAYS = 30 };
    int32_t last = 0, before = 0;
    for (const struct loan_instalment *row = n->rows; row->due < n->maturity; row++) {
        if (row->interest == 0 || row->due > day) continue;
        before = last;
        last = row->due;
    }
    if (last == 0 || day < n->maturity) return last;
    const int32_t  apart = before == 0 ? 0 : (last - before + MONTH_DAYS / 2) / MONTH_DAYS;
    const uint64_t step = apart > 1 ? (uint64_t)apart : 1;
    int32_t        posted = n->maturity;
    for (uint64_t months = step;; months += step) {
        const int32_t next = (int32_t)date_to_days(date_plus_months(date_of_days(last), months));
        if (next > day) return posted;
        if (next > posted) posted = next;
    }
}

/* Penalty and compound interest accrue daily, but many books post them only on an interest day, or
 * with a repayment. Finds how far the balance is from the nearer of those two readings. */
static enum gz_err find_gap_to_posted_interest(struct loan_calculation *c,
                                               const struct loan_note *n, int64_t *out)
{
    const struct bank_balance_comparison *b = &n->bank_balances;
    const int32_t                         posted = last_posting_day(n, b->as_of);
    int32_t days[] = {posted > n->overdue_since ? posted : n->overdue_since, 0};
    *out = INT64_MAX;
    if (posted == 0 || !is_covered_by_claim(n, b->as_of)) return GZ_OK;
    if (b->statement->kind != LOAN_KIND_BALANCE || states_complete_interest(b->statement))
        return GZ_OK;
    for (size_t i = 0; i < n->payments_n && n->payments[i]->day <= b->as_of; i++)
        days[1] = n->payments[i]->day;
    for (size_t i = 0; i < COUNT_OF(days) && days[i] >= days[0]; i++) {
        struct loan_sums then;
        TRY(note_balance_on_day(c, n, days[i], &then));
        then.interest -= interest_accrued_not_yet_due(n, days[i]);
        for (size_t k = 0; k < n->payments_n && n->payments[k]->day <= b->as_of; k++)
            if (n->payments[k]->day > days[i]) deduct_repayment(n->payments[k], &then);
        deduct_uncounted_repayments(c, n, b->statement->day, &then);
        const int64_t gap = llabs(b->interest - interest_as_stated(b->statement, then));
        if (gap < *out) *out = gap;
    }
    return GZ_OK;
}

static enum gz_err find_least_interest_gap(struct loan_calculation *c, struct loan_note *n,
                                           int64_t gap_to_posted)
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
    b->least_interest_gap = gap_to_posted;
    for (size_t i = 0; i < COUNT_OF(readings); i++)
        if (llabs(b->interest - readings[i]) < b->least_interest_gap)
            b->least_interest_gap = llabs(b->interest - readings[i]);
    return GZ_OK;
}

/* Higher interest beside a repayment only means that less is claimed. A balance record is all that
 * vouches for an imported loan's records, so they must explain it. */
static void report_other_interest(struct loan_calculation *c, struct loan_note *n,
                                  struct loan_sums ours)
{
    struct bank_balance_comparison *b = &n->bank_balances;
    const struct loan_entry        *e = b->statement;
    const bool                      is_own_record = e->kind == LOAN_KIND_BALANCE;
    /* If neither reading fits, what matters is that the claim asks for more than the books show. */
    const int64_t                   all = ours.interest + ours.penalty + ours.compound;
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

static enum gz_err compare_interest_with_bank(struct loan_calculation *c, struct loan_note *n,
                                              struct loan_sums ours)
{
    struct bank_balance_comparison *b = &n->bank_balances;
    const struct loan_entry        *e = b->statement;
    const bool                      is_own_record = e->kind == LOAN_KIND_BALANCE;
    const int64_t                   least = tolerance_on_principal(c, n, ours.principal);
    int64_t                         tolerance = least, gap_to_posted;
    b->has_interest = loan_entry_has_field(e, LOAN_BALANCE_INTEREST) ||
                      loan_entry_has_field(e, LOAN_BALANCE_PENALTY) ||
                      loan_entry_has_field(e, LOAN_BALANCE_COMPOUND);
    if (!b->has_interest) return GZ_OK;
    b->interest = stated_interest(e);
    b->our_interest = interest_as_stated(e, ours);
    if (loan_entry_has_field(e, LOAN_BALANCE_INTEREST))
        tolerance += interest_accrued_not_yet_due(n, b->as_of);
    if (is_own_record) tolerance += interest_awaiting_moved_day(n, b->as_of);
    TRY(find_gap_to_posted_interest(c, n, &gap_to_posted));
    if (llabs(b->interest - b->our_interest) > tolerance && gap_to_posted > least)
        report_other_interest(c, n, ours);
    return is_own_record ? find_least_interest_gap(c, n, gap_to_posted) : GZ_OK;
}

/* Nothing calculates the interest of arrears that were cleared, or of a note that owes no more. */
static bool can_compare_interest(const struct loan_note *n, const struct loan_entry *e, int32_t day)
{
    if (e->kind != LOAN_KIND_BALANCE) return n->is_sued;
    return is_covered_by_claim(n, day) ||
           note_arrears_on_day(n, n->accelerated_on, day).since == LOAN_NEVER;
}

static enum gz_err compare_with_claim(struct loan_calculation *c, struct loan_note *n,
                                      const struct loan_entry *e)
{
    struct bank_balance_comparison *b = &n->bank_balances;
    struct loan_sums                ours;
    TRY(calculate_for_statement(c, n, e, &ours));
    *b = (struct bank_balance_comparison){.statement = e,
                                          .as_of = compared_day(c, e),
                                          .principal = loan_entry_numeric_value(e, LOAN_BALANCE),
                                          .our_principal = ours.principal};
    const int64_t more = b->principal - ours.principal;
    b->is_unexplained =
        more < -LOAN_LITTLE_FEN || more > tolerance_on_principal(c, n, ours.principal);
    if (b->is_unexplained)
        LOAN_REPORT(c, BALANCE, .note = n, .record = e,
                    .message_args = {loan_format_yuan(c, b->principal),
                                     loan_format_yuan(c, ours.principal)});
    return can_compare_interest(n, e, b->as_of) ? compare_interest_with_bank(c, n, ours) : GZ_OK;
}

/* --- calculating as the books do -------------------------------------------------------------- */

/* Runs the note's last steps again as of the record's day, and then takes them back. */
enum gz_err note_compare_as_booked(struct loan_calculation *c, struct loan_note *n,
                                   const struct loan_entry *e, struct bank_balance_comparison *out)
{
    const struct loan_note  untouched = *n;
    struct arena            arena = *c->arena;
    struct loan_calc_input  input = *c->input;
    struct loan_calculation trial = *c;
    input.served_complaints = (struct served_complaints){0};
    trial.input = &input;
    trial.arena = &arena;
    trial.day = compared_day(c, e) + 1;
    trial.reports = NULL;
    trial.reports_n = 0;
    trial.is_undecided = false;
    n->accelerated_on = LOAN_NEVER;
    n->acceleration = NULL;
    n->is_sued = false;
    n->bank_balances = (struct bank_balance_comparison){0};
    note_find_default(&trial, n);
    enum gz_err result = note_calculate_claim(&trial, n);
    if (result == GZ_OK) result = compare_with_claim(&trial, n, e);
    *out = n->bank_balances;
    out->is_unexplained |= trial.is_undecided || result == GZ_LIMIT;
    c->is_full |= trial.is_full;
    *n = untouched;
    return result == GZ_LIMIT ? GZ_OK : result;
}

/* Books that have been told of the acceleration agree with the claim itself. So must books that
 * have less principal than the claim, since nobody may claim that principal. */
static enum gz_err compare_with_statement(struct loan_calculation *c, struct loan_note *n,
                                          const struct loan_entry *e)
{
    struct bank_balance_comparison booked;
    struct loan_sums               claimed;
    if (!note_is_due_by_served_complaint(n) || n->remainder != NULL)
        return compare_with_claim(c, n, e);
    TRY(note_compare_as_booked(c, n, e, &booked));
    TRY(calculate_for_statement(c, n, e, &claimed));
    if (booked.is_unexplained || claimed.principal - booked.principal > LOAN_LITTLE_FEN)
        return compare_with_claim(c, n, e);
    n->bank_balances = booked;
    return GZ_OK;
}

/* The books of a note that is written off, or partly judged, no longer show what can be claimed. */
static bool is_comparable(const struct loan_note *n, const struct loan_entry *balance)
{
    return balance != NULL && balance->day < n->written_off_on && n->remainder == NULL;
}

/* An imported note may lack earlier repayments of interest, which its principal cannot show. */
enum gz_err note_records_equal_balance(struct loan_calculation *c, struct loan_note *n,
                                       const struct loan_entry *e, bool *out)
{
    struct bank_balance_comparison b;
    *out = false;
    if (!is_comparable(n, e)) return GZ_OK;
    TRY(note_compare_as_booked(c, n, e, &b));
    if (b.is_unexplained || llabs(b.principal - b.our_principal) > LOAN_LITTLE_FEN) return GZ_OK;
    *out = b.has_interest ? b.least_interest_gap <= tolerance_on_principal(c, n, b.principal)
                          : !loan_entry_is_imported(n->drawdown);
    return GZ_OK;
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
