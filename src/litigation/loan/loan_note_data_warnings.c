/* Warns staff about a loan note on which the bank will sue: signs that records are missing, and
 * other points to check. */
#include <stdlib.h>

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/note_basis.h"

enum { REPRICED_WITHIN_DAYS = 366, SINCE_DIFFERS_DAYS = 10 };

static bool is_within_rounding_tolerance(int64_t difference)
{
    return llabs(difference) <= LOAN_LITTLE_FEN;
}

static void report_problem_with_default_date(struct loan_calculation    *c,
                                             enum screening_finding_code code,
                                             const struct loan_note     *n)
{
    loan_report_screening_problem(
        c, code,
        &(struct reported_screening_problem){
            .note = n, .message_args = {n->no, loan_format_day(c, n->overdue_since)}});
}

/* After a complaint's service the default lasts, although the books show a borrower who has caught
 * up and pays each period's interest again. */
static bool has_caught_up_in_books(const struct loan_note *n, int32_t day)
{
    return note_is_due_by_served_complaint(n) &&
           note_arrears_on_day(n, LOAN_NEVER, day).since == LOAN_NEVER;
}

/* Whether a repayment record seems to be missing. A borrower who keeps paying exactly each period's
 * interest after the default date was probably not in arrears. */
static bool repayment_record_seems_missing(const struct loan_note *n)
{
    int32_t last = n->overdue_since;
    int64_t due = 0; /* the interest due on the latest due day after the default */
    for (size_t i = 0, row = 0; i < n->payments_n; i++) {
        const struct loan_sums paid = loan_sums_of_repayment(n->payments[i]);
        for (; row < n->rows_n && n->rows[row].adjusted_due <= n->payments[i]->day; row++) {
            if (n->rows[row].adjusted_due <= n->overdue_since || n->rows[row].interest == 0)
                continue;
            due = (n->rows[row].adjusted_due == last ? due : 0) + n->rows[row].interest_due;
            last = n->rows[row].adjusted_due;
        }
        if (paid.penalty + paid.compound == 0 && !is_within_rounding_tolerance(due) &&
            is_within_rounding_tolerance(paid.interest - due) &&
            !has_caught_up_in_books(n, n->payments[i]->day))
            return true;
    }
    return false;
}

/* Whether the default began with a small shortfall of interest alone, which suggests an unrecorded
 * rate cut. */
static bool default_began_with_small_unpaid_interest(const struct loan_note *n)
{
    const struct note_arrears first = note_arrears_on_day(n, n->accelerated_on, n->overdue_since);
    int64_t                   due = 0;
    for (size_t i = 0; i < n->rows_n; i++)
        if (n->rows[i].adjusted_due == n->overdue_since) due += n->rows[i].interest_due;
    return first.principal <= LOAN_LITTLE_FEN && 4 * first.interest < due;
}

/* Warns if a loan that follows the loan prime rate (LPR) goes a year without a rate change or a new
 * repayment plan. Such a rate is reset yearly, so a record may be missing. */
static void report_missing_prime_rate_reset(struct loan_calculation *c, const struct loan_note *n)
{
    const int32_t end = n->maturity < c->day ? n->maturity : c->day;
    int32_t       last = n->drawn_on;
    if (!loan_entry_text_is(&c->contract, LOAN_RATE_TYPE, "LPR 加点")) return;
    for (size_t plan = 0, change = 0; end - last > REPRICED_WITHIN_DAYS;) {
        const int32_t until = last + REPRICED_WITHIN_DAYS, before = last;
        for (; plan < n->plans_n && n->plans[plan].day <= until; plan++)
            if (n->plans[plan].day > last) last = n->plans[plan].day;
        for (; change < c->changes_n && c->changes[change].from <= until; change++)
            if (c->changes[change].from > last &&
                loan_entry_applies_to_note(c->changes[change].entry, n))
                last = c->changes[change].from;
        if (last > before) continue;
        LOAN_REPORT(c, LPR, .note = n, .message_args = {loan_format_day(c, last)});
        return;
    }
}

static const struct loan_entry *pick_newer_record_with_default_date(
    const struct loan_note *n, const struct loan_entry *newest, const struct loan_entry *candidate)
{
    if (candidate->day < n->overdue_since || !loan_entry_has_field(candidate, LOAN_OVERDUE_SINCE))
        return newest;
    if (newest == NULL || candidate->day > newest->day) return candidate;
    return candidate->day == newest->day && candidate->record_index > newest->record_index
               ? candidate
               : newest;
}

static void report_conflicting_default_day(struct loan_calculation *c, const struct loan_note *n)
{
    const struct parsed_loan_record_list *notices = &c->entries_by_kind[LOAN_KIND_NOTICE];
    const struct loan_entry              *newest = NULL;
    for (size_t i = 0; i < n->payments_n; i++)
        newest = pick_newer_record_with_default_date(n, newest, n->payments[i]);
    for (size_t i = 0; i < notices->n; i++) {
        const struct loan_entry *e = notices->list[i];
        if (loan_entry_applies_to_note(e, n) && (e->note == n || c->notes_n == 1))
            newest = pick_newer_record_with_default_date(n, newest, e);
    }
    const int32_t stated_day =
        newest == NULL ? n->overdue_since : loan_entry_day(newest, LOAN_OVERDUE_SINCE);
    if (abs(stated_day - n->overdue_since) > SINCE_DIFFERS_DAYS)
        LOAN_REPORT(c, SINCE_DIFFERS, .note = n,
                    .message_args = {n->no, loan_format_day(c, stated_day),
                                     loan_format_day(c, n->overdue_since)});
}

static bool is_maturity_postponed(const struct loan_calculation *c, const struct loan_note *n)
{
    for (size_t i = 0; i < c->postponed_ends_n; i++)
        if (c->postponed_ends[i] == n->maturity) return true;
    return loan_note_first_maturity(n) != LOAN_NEVER &&
           n->maturity < loan_entry_day(n->drawdown, LOAN_TERM_END);
}

static void report_payments_by_guarantor(struct loan_calculation *c, const struct loan_note *n)
{
    int64_t paid = 0;
    for (size_t i = 0; i < n->payments_n; i++)
        if (loan_entry_text_is(n->payments[i], LOAN_CHANNEL, "代偿"))
            paid += loan_sums_total(loan_sums_of_repayment(n->payments[i]));
    if (paid > 0)
        LOAN_REPORT(c, GUARANTOR_PAID, .note = n, .message_args = {loan_format_yuan(c, paid)});
}

static bool are_default_or_maturity_dates_shifted(const struct loan_note *n)
{
    bool is_as_planned = n->overdue_since == n->accelerated_on;
    for (size_t i = 0; i < n->rows_n; i++) is_as_planned |= n->rows[i].due == n->overdue_since;
    return !is_as_planned || n->moved_maturity != n->maturity;
}

void note_report_data_warnings(struct loan_calculation *c, const struct loan_note *n)
{
    if (is_maturity_postponed(c, n))
        LOAN_REPORT(c, EXTENDED_WITHOUT_PLAN, .note = n, .message_args = {n->no});
    report_payments_by_guarantor(c, n);
    if (n->books != NULL) return; /* The others concern a plan and a history. */
    if (repayment_record_seems_missing(n))
        report_problem_with_default_date(c, SCREENING_LOAN_GAP, n);
    if (default_began_with_small_unpaid_interest(n))
        report_problem_with_default_date(c, SCREENING_LOAN_INTEREST_SHORT, n);

    if (!loan_entry_has_field(&c->contract, LOAN_REST_DAYS) &&
        are_default_or_maturity_dates_shifted(n))
        LOAN_REPORT(c, REST_DAY, .note = n);
    report_missing_prime_rate_reset(c, n);
    if (n->remainder == NULL) report_conflicting_default_day(c, n);
}
