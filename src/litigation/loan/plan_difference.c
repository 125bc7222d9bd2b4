#include "litigation/loan/plan_difference.h"

bool plan_difference_is_rounding(int64_t gap, int64_t days)
{
    return 2 * (gap < 0 ? -gap : gap) <= 2 + days;
}

static const struct loan_instalment *find_instalment_moved_within(const struct loan_note *n,
                                                                  int64_t from, int64_t to)
{
    for (const struct loan_instalment *row = n->rows; row < n->rows + n->rows_n; row++) {
        const bool is_moved = row->principal > 0 && row->adjusted_due > row->due;
        const bool is_claimed = row->adjusted_due >= n->overdue_since;
        if (is_moved && is_claimed && row->due < to && row->adjusted_due > from) return row;
    }
    return NULL;
}

/* Returns the day of the plan that governs the instalment due on `due`. */
static int32_t day_of_governing_plan(const struct loan_note *n, int32_t due)
{
    size_t i = n->plans_n - 1;
    while (i > 0 && n->plans[i].day >= due) i--;
    return n->plans[i].day;
}

static int64_t planned_principal_on_day(const struct loan_note *n, int64_t day)
{
    int64_t left = n->drawn;
    for (size_t i = 0; i < n->rows_n && n->rows[i].due <= day; i++) left -= n->rows[i].principal;
    return left;
}

static void find_changes_of_rate_and_principal(const struct loan_note       *n,
                                               const struct claim_table_row *row, int32_t due,
                                               struct plan_difference *out)
{
    const int64_t planned_rate =
        value_timeline_value_on_day(&n->rates, day_of_governing_plan(n, due));
    struct interest_span_iterator                spans = row->interest_spans;
    struct interest_base_and_rate_for_date_range span;
    while (interest_span_iterator_next(&spans, &span)) {
        const int32_t day = (int32_t)date_to_days(span.from);
        out->is_rate_changed |= value_timeline_value_on_day(&n->rates, day) != planned_rate;
        out->is_repaid_early |= span.base < planned_principal_on_day(n, day);
    }
}

bool plan_difference_find(const struct loan_note *n, const struct claim_table_row *row,
                          struct plan_difference *out)
{
    if (row->kind != STEP_INTEREST || n->plans_n == 0 || n->books != NULL) return false;
    const int64_t          from = date_to_days(row->from), to = date_to_days(row->to);
    struct plan_difference d = {0};
    int32_t                due = 0;
    for (size_t i = 0; i < n->rows_n && n->rows[i].due <= to; i++) {
        if (n->rows[i].due <= from) continue;
        d.planned += n->rows[i].interest;
        due = n->rows[i].due;
    }
    if (d.planned == 0 || plan_difference_is_rounding((int64_t)row->amount - d.planned, to - from))
        return false;
    d.moved = find_instalment_moved_within(n, from, to);
    find_changes_of_rate_and_principal(n, row, due, &d);
    *out = d;
    return true;
}
