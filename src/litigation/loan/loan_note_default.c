/* Finds the day on which a loan note fell into default, from its due days, any acceleration, and
 * its arrears. */
#include "litigation/loan/loan_note_default.h"

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/loan_remainder.h"
#include "litigation/loan/note_basis.h"
#include "litigation/working_day_calendar.h"

/* Moves each due day by the grace days, and off rest days unless the contract excludes that.
 * LAW 民法典#203, 204 */
static void add_grace_days_and_skip_holidays(const struct loan_calculation *c, struct loan_note *n)
{
    const int64_t grace = loan_entry_numeric_value(&c->contract, LOAN_GRACE_DAYS);
    const bool    moves_maturity = !loan_entry_text_is(&c->contract, LOAN_REST_DAYS, "不顺延");
    const bool    moves_all =
        moves_maturity && !loan_entry_text_is(&c->contract, LOAN_REST_DAYS, "仅到期日顺延");
    for (struct loan_instalment *row = n->rows; row < n->rows + n->rows_n; row++) {
        const struct date day = date_of_days(row->due + grace);
        const bool        moves = row->due == n->maturity ? moves_maturity : moves_all;
        row->adjusted_due =
            (int32_t)date_to_days(moves ? first_working_day_on_or_after(day).date : day);
        n->moved_maturity = row->adjusted_due;
    }
}

/* --- finding delivered acceleration notices and payment reminders ----------------------------- */

/* Returns the day on which the notice reached the borrower, or LOAN_NEVER if it did not or concerns
 * another note. */
static int32_t notice_delivery_day(struct loan_calculation *c, const struct loan_entry *notice,
                                   const struct loan_note *n)
{
    const bool has_arrived = loan_entry_applies_to_note(notice, n) &&
                             (loan_entry_text_is(notice, LOAN_DELIVERY, "已送达") ||
                              loan_entry_text_is(notice, LOAN_DELIVERY, "已签收")) &&
                             loan_record_is_about_borrower(c, notice);
    return has_arrived ? loan_entry_day(notice, LOAN_DELIVERED_AT) : LOAN_NEVER;
}

bool note_is_declared_due_by(struct loan_calculation *c, const struct loan_note *n,
                             const struct served_complaint *complaint)
{
    return complaint->note[0] == 0 ||
           bytes_eq(loan_normalise_document_number(c, bytes_str(complaint->note)),
                    n->normalised_no);
}

/* Lets a declaration that reached the borrower on `day` accelerate the note, unless an earlier one
 * has done so. A later repayment plan cancels it. `notice` is NULL for a complaint. */
static void apply_declaration(struct loan_calculation *c, struct loan_note *n, int32_t day,
                              const struct loan_entry *notice)
{
    const int32_t planned_on = n->plans_n > 0 ? n->plans[n->plans_n - 1].day : n->drawn_on;
    if (day < n->drawn_on || (n->remainder != NULL && day <= n->remainder->decided_on)) return;
    if (day < planned_on) LOAN_REPORT(c, CALLED_OFF, .note = n);
    if (day < planned_on || day >= n->moved_maturity || day >= c->day || day >= n->accelerated_on)
        return;
    n->acceleration = notice;
    n->is_due_by_complaint = notice == NULL;
    n->accelerated_on = day;
}

static void find_acceleration(struct loan_calculation *c, struct loan_note *n)
{
    const struct parsed_loan_record_list *notices = &c->entries_by_kind[LOAN_KIND_NOTICE];
    const struct served_complaints        complaints = c->input->served_complaints;
    for (size_t i = 0; i < notices->n; i++)
        if (loan_entry_is_acceleration(notices->list[i]))
            apply_declaration(c, n, notice_delivery_day(c, notices->list[i], n), notices->list[i]);
    for (size_t i = 0; i < complaints.n; i++)
        if (note_is_declared_due_by(c, n, &complaints.all[i]))
            apply_declaration(c, n, complaints.all[i].day, NULL);
}

/* Finds the latest delivered payment reminder since the default date. Earlier reminders concerned
 * arrears that were paid. */
void note_find_reminder_since_default(struct loan_calculation *c, struct loan_note *n)
{
    const struct parsed_loan_record_list *notices = &c->entries_by_kind[LOAN_KIND_NOTICE];
    int32_t                               last = n->overdue_since;
    n->reminder = NULL;
    for (size_t i = 0; i < notices->n; i++) {
        const struct loan_entry *e = notices->list[i];
        const int32_t            day =
            loan_entry_is_acceleration(e) ? LOAN_NEVER : notice_delivery_day(c, e, n);
        if (day == LOAN_NEVER || day < last) continue;
        n->reminder = e;
        last = day;
    }
}

/* --- calculating a loan note's arrears day by day --------------------------------------------- */

struct arrears_calculation_state {
    const struct loan_note *note;
    /* The acceleration date, until the day-by-day calculation reaches it; then LOAN_NEVER. */
    int32_t                 accelerated_on;
    size_t                  instalment_index, payment_index;
    int64_t                 principal_due, interest_due;
    bool                    is_accelerated;
    int64_t                 penalty_repaid; /* penalty interest repaid since the acceleration */
    struct note_arrears     now;
};

static int32_t next_due_or_payment_day(const struct arrears_calculation_state *w)
{
    const struct loan_note *n = w->note;
    int32_t                 day = w->accelerated_on;
    if (w->instalment_index < n->rows_n && n->rows[w->instalment_index].adjusted_due < day)
        day = n->rows[w->instalment_index].adjusted_due;
    if (w->payment_index < n->payments_n && n->payments[w->payment_index]->day < day)
        day = n->payments[w->payment_index]->day;
    return day;
}

static void update_arrears_for_day(struct arrears_calculation_state *w, int32_t day)
{
    const struct loan_note *n = w->note;
    struct note_arrears    *a = &w->now;
    for (; w->instalment_index < n->rows_n && n->rows[w->instalment_index].adjusted_due == day;
         w->instalment_index++) {
        w->principal_due += n->rows[w->instalment_index].principal;
        if (n->remainder == NULL || day > n->remainder->due_until)
            w->interest_due += n->rows[w->instalment_index].interest_due;
    }
    for (; w->payment_index < n->payments_n && n->payments[w->payment_index]->day == day;
         w->payment_index++) {
        a->interest_repaid +=
            loan_entry_numeric_value(n->payments[w->payment_index], LOAN_INTEREST);
        if (w->is_accelerated)
            w->penalty_repaid +=
                loan_entry_numeric_value(n->payments[w->payment_index], LOAN_PENALTY);
    }
    if (day == w->accelerated_on || w->principal_due > n->drawn) w->principal_due = n->drawn;
    w->is_accelerated |= day == w->accelerated_on;
    if (day == w->accelerated_on) w->accelerated_on = LOAN_NEVER;
    a->principal = w->principal_due - value_timeline_value_on_day(&n->repaid, day);
    a->interest = w->interest_due - a->interest_repaid;
    if (a->principal > LOAN_LITTLE_FEN || a->interest > LOAN_LITTLE_FEN) {
        if (a->since == LOAN_NEVER) a->since = day;
        return;
    }
    a->since = LOAN_NEVER;
    /* The arrears are cleared. Credit the penalty interest paid during an acceleration to the next
     * interest instalment, because both cover the same days. */
    a->interest_repaid = (a->interest < 0 ? -a->interest : 0) + w->penalty_repaid;
    w->interest_due = w->penalty_repaid = 0;
}

struct note_arrears note_arrears_on_day(const struct loan_note *n, int32_t accelerated_on,
                                        int32_t day)
{
    if (n->books != NULL) return note_books_arrears_on_day(n, day);
    struct arrears_calculation_state w = {
        .note = n, .accelerated_on = accelerated_on, .now = {.since = LOAN_NEVER}};
    for (int32_t next = next_due_or_payment_day(&w); next <= day;
         next = next_due_or_payment_day(&w))
        update_arrears_for_day(&w, next);
    return w.now;
}

int32_t loan_note_all_due_day(const struct loan_note *n)
{
    return n->accelerated_on < n->moved_maturity ? n->accelerated_on : n->moved_maturity;
}

bool loan_note_was_overdue(const struct loan_note *n, int32_t day)
{
    return note_arrears_on_day(n, n->accelerated_on, day - 1).since != LOAN_NEVER;
}

/* Arrears that are paid after a complaint's service do not undo what its own suit rests on. They
 * matter to a notice, or to a new suit, which the bank may still hold back. */
static bool was_called_without_arrears(const struct loan_calculation *c, const struct loan_note *n)
{
    if (note_arrears_on_day(n, LOAN_NEVER, n->accelerated_on).since == LOAN_NEVER) return true;
    if (note_is_due_by_served_complaint(n) && c->input->basis.rule == LOAN_BASIS_OF_SUIT)
        return false;
    return note_arrears_on_day(n, LOAN_NEVER, c->day - 1).since == LOAN_NEVER;
}

void note_find_default(struct loan_calculation *c, struct loan_note *n)
{
    add_grace_days_and_skip_holidays(c, n);
    find_acceleration(c, n);
    n->overdue_since = note_arrears_on_day(n, n->accelerated_on, c->day - 1).since;
    note_find_reminder_since_default(c, n);
    if (n->accelerated_on != LOAN_NEVER && was_called_without_arrears(c, n))
        LOAN_REPORT(c, CALLED_WITHOUT_ARREARS, .note = n);
}

/* Returns the next day on which the loan note may be in default. If its arrears are still too small
 * to sue on, that is tomorrow, because arrears grow daily. */
int32_t note_next_possible_default_day(struct loan_calculation *c, const struct loan_note *n)
{
    const struct parsed_loan_record_list *notices = &c->entries_by_kind[LOAN_KIND_NOTICE];
    int32_t first = note_arrears_on_day(n, n->accelerated_on, LOAN_NEVER - 1).since;
    for (size_t i = 0; i < notices->n; i++) {
        const struct loan_entry *e = notices->list[i];
        const int32_t            day =
            loan_entry_is_acceleration(e) ? notice_delivery_day(c, e, n) : LOAN_NEVER;
        if (day >= c->day && day < first) first = day;
    }
    for (size_t i = 0; i < c->input->served_complaints.n; i++) {
        const struct served_complaint *served = &c->input->served_complaints.all[i];
        if (served->day >= c->day && served->day < first) first = served->day;
    }
    return first == LOAN_NEVER ? first : (first > c->day ? first : c->day) + 1;
}
