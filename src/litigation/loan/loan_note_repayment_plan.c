/* Merges a note's repayment plans into one. A new plan governs what falls due after its own day,
 * and earlier instalments stay as they were. */
#include <stdlib.h>

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/repayment_method_wording.h"

/* --- grouping recorded instalments into repayment plans --------------------------------------- */

/* Orders instalment records so that those of one repayment plan are adjacent: by plan_version, or
 * by the record's day if there is no version. */
static int compare_records_by_plan_version(const struct loan_entry *x, const struct loan_entry *y)
{
    const struct bytes version = loan_entry_text(x, LOAN_PLAN_VERSION);
    const int          order = bytes_cmp(version, loan_entry_text(y, LOAN_PLAN_VERSION));
    return order != 0 || version.n > 0 ? order : (x->day > y->day) - (x->day < y->day);
}

/* An imported instalment may have no number, and is then known by its due day. */
static struct bytes instalment_key(const struct loan_entry *e)
{
    return loan_entry_text(e, loan_entry_has_field(e, LOAN_INSTALMENT) ? LOAN_INSTALMENT
                                                                       : LOAN_DUE_DATE);
}

static int compare_records_by_instalment_no(const struct loan_entry *x, const struct loan_entry *y)
{
    return bytes_cmp(instalment_key(x), instalment_key(y));
}

static int compare_instalment_records(const void *a, const void *b)
{
    const struct loan_entry *x = *(const struct loan_entry *const *)a;
    const struct loan_entry *y = *(const struct loan_entry *const *)b;
    int                      order = compare_records_by_plan_version(x, y);
    if (order == 0) order = compare_records_by_instalment_no(x, y);
    return order != 0 ? order : (x > y) - (x < y);
}

static int compare_instalments_by_due_day(const void *a, const void *b)
{
    const struct loan_instalment *x = a, *y = b;
    return (x->due > y->due) - (x->due < y->due);
}

static int compare_plans_by_day(const void *a, const void *b)
{
    const struct loan_repayment_plan *x = a, *y = b;
    if (x->day != y->day) return x->day < y->day ? -1 : 1;
    return (x->last_record_index > y->last_record_index) -
           (x->last_record_index < y->last_record_index);
}

/* Appends a row, or adds it to the last row if both are due on the same day. Call it in date
 * order. */
static void append_or_merge_instalment(struct loan_instalment *rows, size_t *n,
                                       struct loan_instalment row)
{
    if (*n == 0 || rows[*n - 1].due != row.due) {
        rows[(*n)++] = row;
        return;
    }
    rows[*n - 1].principal += row.principal;
    rows[*n - 1].interest += row.interest;
}

/* Builds one plan from its records. If an instalment was recorded twice, the later record
 * counts. */
static struct loan_repayment_plan build_plan_from_records(struct loan_entry *const *records,
                                                          size_t n, struct loan_instalment *rows)
{
    struct loan_repayment_plan plan = {.day = LOAN_NEVER, .rows = rows};
    size_t                     found = 0;
    for (size_t i = 0; i < n; i++) {
        const struct loan_entry *e = records[i];
        if (e->day < plan.day) plan.day = e->day;
        if (e->record_index > plan.last_record_index) plan.last_record_index = e->record_index;
        if (i + 1 < n && compare_records_by_instalment_no(e, records[i + 1]) == 0) continue;
        rows[found++] =
            (struct loan_instalment){.due = loan_entry_day(e, LOAN_DUE_DATE),
                                     .principal = loan_entry_numeric_value(e, LOAN_PRINCIPAL),
                                     .interest = loan_entry_numeric_value(e, LOAN_INTEREST)};
    }
    qsort(rows, found, sizeof *rows, compare_instalments_by_due_day);
    for (size_t i = 0; i < found; i++) append_or_merge_instalment(rows, &plan.n, rows[i]);
    return plan;
}

static enum gz_err group_records_into_plans(struct loan_calculation              *c,
                                            const struct parsed_loan_record_list *own,
                                            struct loan_note                     *n)
{
    struct loan_instalment *rows = arena_array(c->arena, own->n, sizeof *rows);
    n->plans = arena_array(c->arena, own->n, sizeof *n->plans);
    if (rows == NULL || n->plans == NULL) return GZ_MEMORY;
    qsort(own->list, own->n, sizeof(void *), compare_instalment_records);
    for (size_t first = 0, end = 0; first < own->n; first = end) {
        while (end < own->n &&
               compare_records_by_plan_version(own->list[first], own->list[end]) == 0)
            end++;
        n->plans[n->plans_n++] =
            build_plan_from_records(own->list + first, end - first, rows + first);
    }
    qsort(n->plans, n->plans_n, sizeof *n->plans, compare_plans_by_day);
    return GZ_OK;
}

/* --- merging a loan note's repayment plans into one schedule ---------------------------------- */

static int64_t sum_principal(const struct loan_instalment *rows, size_t n)
{
    int64_t sum = 0;
    for (size_t i = 0; i < n; i++) sum += rows[i].principal;
    return sum;
}

/* Drops the instalments that a new repayment plan replaces: those due after the plan's date. Also
 * collects the days on which the new plan's first interest period could start. */
static enum gz_err drop_superseded_instalments(struct loan_calculation *c, struct loan_note *n,
                                               struct loan_repayment_plan *plan)
{
    const size_t before = n->rows_n;
    int32_t      last = n->drawn_on;
    while (n->rows_n > 0 && n->rows[n->rows_n - 1].due > plan->day) n->rows_n--;
    plan->interest_start_days =
        arena_array(c->arena, before - n->rows_n + 2, sizeof *plan->interest_start_days);
    if (plan->interest_start_days == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < before; i++) {
        if (n->rows[i].interest == 0) continue;
        if (i < n->rows_n) last = n->rows[i].due;
        else plan->interest_start_days[plan->interest_start_days_n++] = n->rows[i].due;
    }
    plan->interest_start_days[plan->interest_start_days_n++] = last;
    plan->interest_start_days[plan->interest_start_days_n++] = plan->day;
    return GZ_OK;
}

/* Checks that the kept instalments and a new repayment plan together add up to the principal drawn.
 * A shortfall is treated as an early repayment, and an excess as arrears rolled into the new
 * plan. */
static void reconcile_plan_with_drawn_amount(struct loan_calculation *c, struct loan_note *n,
                                             const struct loan_repayment_plan *plan)
{
    const int64_t left = sum_principal(n->rows, n->rows_n);
    const int64_t gap = n->drawn - sum_principal(plan->rows, plan->n) - left;
    const int64_t ahead = value_timeline_value_on_day(&n->repaid, plan->day) - left;
    const int64_t early = gap < ahead ? gap : ahead;
    int64_t       rolled = -gap;
    if (early > 0)
        append_or_merge_instalment(n->rows, &n->rows_n,
                                   (struct loan_instalment){.due = plan->day,
                                                            .principal = early,
                                                            .is_early_repayment = true});
    if (rolled > LOAN_LITTLE_FEN)
        LOAN_REPORT(c, ROLLED, .note = n, .message_args = {loan_format_yuan(c, rolled)});
    for (size_t i = n->rows_n; rolled > 0 && i-- > 0;) {
        const int64_t part = rolled < n->rows[i].principal ? rolled : n->rows[i].principal;
        n->rows[i].principal -= part;
        rolled -= part;
    }
}

/* Merges the loan note's repayment plans into one schedule. A later plan is left out if it has no
 * instalment after its own date. */
static enum gz_err merge_repayment_plans(struct loan_calculation *c, struct loan_note *n)
{
    size_t kept = 0;
    for (size_t i = 0; i < n->plans_n; i++) {
        struct loan_repayment_plan plan = n->plans[i];
        for (; i > 0 && plan.n > 0 && plan.rows->due <= plan.day; plan.n--) plan.rows++;
        if (plan.n == 0) continue;
        if (i == 0) {
            if (plan.day == 0) plan.day = n->drawn_on; /* an imported plan may be undated */
            plan.interest_start_days = &n->drawn_on;
            plan.interest_start_days_n = 1;
        } else {
            TRY(drop_superseded_instalments(c, n, &plan));
            reconcile_plan_with_drawn_amount(c, n, &plan);
        }
        for (size_t k = 0; k < plan.n; k++)
            append_or_merge_instalment(n->rows, &n->rows_n, plan.rows[k]);
        n->plans[kept++] = plan;
    }
    n->plans_n = kept;
    return GZ_OK;
}

/* --- interest days in place of a plan --------------------------------------------------------- */

/* Returns the months from one interest day to the next, if the note repays its principal at the end
 * and states that day. Otherwise it returns 0. */
static int months_between_interest_days(const struct loan_calculation *c, const struct loan_note *n)
{
    const int64_t      day = loan_entry_numeric_value(n->drawdown, LOAN_INTEREST_DAY);
    const struct bytes method =
        repayment_method_from_bank_text(note_recorded_repayment_method(c, n)).court_form_label;
    if (day < 1 || day > 31) return 0;
    if (bytes_eq(method, BYTES_LIT("按月" INTEREST_THEN_PRINCIPAL))) return 1;
    return bytes_eq(method, BYTES_LIT("按季" INTEREST_THEN_PRINCIPAL)) ? 3 : 0;
}

/* Quarterly interest is due in a quarter's last month. A month that is too short has its last day.
 * The rows' interest only marks the day, until note_compute_interest replaces it. */
static enum gz_err list_interest_days(struct loan_calculation *c, struct loan_note *n, int months)
{
    enum { SHORTEST_MONTH_DAYS = 28, MONTHS = 12 };
    const int32_t     end = loan_entry_day(n->drawdown, LOAN_TERM_END);
    const int         day = (int)loan_entry_numeric_value(n->drawdown, LOAN_INTEREST_DAY);
    const struct date first = date_of_days(n->drawn_on);
    const size_t      most = end > n->drawn_on ? (size_t)(end - n->drawn_on) : 0;
    n->rows = arena_array(c->arena, most / SHORTEST_MONTH_DAYS + 2, sizeof *n->rows);
    if (n->rows == NULL) return GZ_MEMORY;
    for (int month = first.year * MONTHS + first.month - 1;; month++) {
        struct date due = {month / MONTHS, month % MONTHS + 1, day};
        while (!date_is_real(due)) due.day--;
        const int32_t on = (int32_t)date_to_days(due);
        if (on >= end) break;
        if (on > n->drawn_on && due.month % months == 0)
            n->rows[n->rows_n++] = (struct loan_instalment){.due = on, .interest = 1};
    }
    n->rows[n->rows_n++] =
        (struct loan_instalment){.due = end, .principal = n->drawn, .interest = 1};
    return GZ_OK;
}

/* --- a note's schedule ------------------------------------------------------------------------ */

int32_t loan_note_first_maturity(const struct loan_note *n)
{
    if (n->drawdown == NULL || !loan_entry_has_field(n->drawdown, LOAN_TERM_FIRST_END))
        return LOAN_NEVER;
    const int32_t first = loan_entry_day(n->drawdown, LOAN_TERM_FIRST_END);
    return first < loan_entry_day(n->drawdown, LOAN_TERM_END) ? first : LOAN_NEVER;
}

/* Sets the note's maturity. Principal that no plan covers is due on that day. */
static void set_note_maturity(struct loan_calculation *c, struct loan_note *n)
{
    const int32_t end = loan_entry_day(n->drawdown, LOAN_TERM_END);
    const int64_t rest = n->drawn - sum_principal(n->rows, n->rows_n);
    const bool    is_short = n->rows_n > 0 && rest > LOAN_LITTLE_FEN;
    n->maturity = n->rows_n == 0 ? end : n->rows[n->rows_n - 1].due;
    if (is_short && end > n->maturity) n->maturity = end;
    if (is_short) LOAN_REPORT(c, PLAN_SHORT, .note = n);
    if (rest < -LOAN_LITTLE_FEN) LOAN_REPORT(c, PLAN_SUM, .note = n, .message_args = {n->no});
    if (n->rows_n == 0 &&
        !bytes_eq(
            repayment_method_from_bank_text(note_recorded_repayment_method(c, n)).court_form_label,
            BYTES_LIT(REPAID_AT_ONCE)))
        LOAN_REPORT(c, NO_PLAN, .note = n, .message_args = {n->no});
    if (n->maturity > end || n->maturity > loan_note_first_maturity(n))
        LOAN_REPORT(c, EXTENDED, .note = n,
                    .message_args = {n->no, loan_format_day(c, n->maturity)});
    append_or_merge_instalment(
        n->rows, &n->rows_n,
        (struct loan_instalment){.due = n->maturity, .principal = rest > 0 ? rest : 0});
}

enum gz_err note_load_repayment_plans(struct loan_calculation *c, struct loan_note *n)
{
    struct parsed_loan_record_list own;
    TRY(loan_select_entries_for_note(c, LOAN_KIND_PLAN, n, &own));
    TRY(group_records_into_plans(c, &own, n));
    n->rows = arena_array(c->arena, own.n + n->plans_n + 1, sizeof *n->rows);
    if (n->rows == NULL) return GZ_MEMORY;
    TRY(merge_repayment_plans(c, n));
    const int months = n->plans_n == 0 ? months_between_interest_days(c, n) : 0;
    if (months > 0) TRY(list_interest_days(c, n, months));
    set_note_maturity(c, n);
    return GZ_OK;
}
