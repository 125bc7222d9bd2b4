#include "app/litigation/report/debt_recovery_report.h"

#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int months_since_year_zero(struct date d)
{
    return d.year * 12 + d.month - 1;
}

static struct iso_date_text month_key(struct date d)
{
    struct iso_date_text key = iso_date_text_of(d);
    key.text[strlen("2026-01")] = 0;
    return key;
}

static struct report_group_key_and_name report_group_for_suit_stage(enum suit_stage    stage,
                                                                    enum suit_substage detail)
{
    const struct suit_stage_wording w =
        detail == DETAIL_NONE ? suit_stage_wording(stage) : suit_substage_wording(detail);
    return (struct report_group_key_and_name){w.code, w.label};
}

/* Returns the days of a month that lie within the period. */
static struct report_period month_within(int month, struct report_period period)
{
    const struct date next = {(month + 1) / 12, (month + 1) % 12 + 1, 1};
    if (month > months_since_year_zero(period.from))
        period.from = (struct date){month / 12, month % 12 + 1, 1};
    if (month < months_since_year_zero(period.to)) period.to = date_of_days(date_to_days(next) - 1);
    return period;
}

static bool spans_several_days(const struct debt_recovery_event *e)
{
    return e->kind == RECOVERY_OF_YEAR_REST || e->kind == RECOVERY_OF_UNKNOWN_CASH;
}

/* The report has columns for the reporting period, for all time up to the period's end, and for
 * today. Returns a bit mask of the columns in which an event counts. An undated event counts only
 * for today. */
static unsigned spans_of_event(const struct debt_recovery_event *e, struct report_period period)
{
    if (e->on.year == 0) return 1u << SPAN_TODAY;
    const unsigned in_period = recovery_event_is_in_period(e, period) ? 1u << SPAN_PERIOD : 0;
    if (spans_several_days(e)) return in_period;
    if (days_since_1970_or_zero(e->on) > days_since_1970_or_zero(period.to)) return 0;
    return 1u << SPAN_UNTIL | in_period;
}

static void accumulate_recovery_figures(const struct debt_recovery_report_figures *f,
                                        unsigned span_mask, struct debt_recovery_report_figures *to)
{
    for (size_t i = 0; i < RECOVERY_FIGURES_N; i++)
        if (f->values[i] != 0 && (span_mask >> recovery_figure_definitions[i].span & 1) != 0 &&
            ckd_add(&to->values[i], to->values[i], f->values[i]))
            to->values[i] = INT64_MAX;
}

/* --- adding up the recovery report ------------------------------------------------------------ */

struct report_accumulator {
    struct report_period                 period;
    struct memory_pool                  *pool;
    struct recovery_report              *out;
    /* Totals for the time before the reporting period, and then for each month of the period. */
    struct debt_recovery_report_figures *months;
    struct debt_recovery_report_figures  stages[SUIT_STAGES_N][STAGE_DETAILS_N];
};

/* Finds the report row for a group, such as one month or officer, or inserts it in key order.
 * Returns NULL if out of memory. */
static struct recovery_report_line *find_or_add_report_line(struct recovery_report_lines    *lines,
                                                            struct report_group_key_and_name group,
                                                            struct memory_pool              *pool)
{
    const struct recovery_report_line fresh = {.group = group};
    size_t                            at = 0;
    for (size_t end = lines->n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        const int    order = strcmp(lines->all[middle].group.key, group.key);
        if (order == 0) return &lines->all[middle];
        if (order < 0) at = middle + 1;
        else end = middle;
    }
    POOL_APPEND(pool, *lines, &fresh);
    if (pool->has_failed) return NULL;
    memmove(&lines->all[at + 1], &lines->all[at], (lines->n - 1 - at) * sizeof fresh);
    lines->all[at] = fresh;
    return &lines->all[at];
}

static enum gz_err add_figures_to_report_line(struct report_accumulator                 *x,
                                              enum recovery_report_grouping              grouping,
                                              struct report_group_key_and_name           group,
                                              const struct debt_recovery_report_figures *f,
                                              unsigned                                   span_mask)
{
    if (span_mask == 0) return GZ_OK;
    struct recovery_report_line *line =
        find_or_add_report_line(&x->out->lines[grouping], group, x->pool);
    if (line == NULL) return GZ_MEMORY;
    accumulate_recovery_figures(f, span_mask, &line->figures);
    return GZ_OK;
}

/* Such an event can count in many months, or in a year and in none of its months. */
static void add_long_event_to_months(struct report_accumulator                 *x,
                                     const struct debt_recovery_event          *e,
                                     const struct debt_recovery_report_figures *f)
{
    const struct date          to = x->period.to;
    const struct report_period charted = {{to.year - 1, 1, 1}, to};
    const int first = months_since_year_zero(x->period.from), last = months_since_year_zero(to);
    const unsigned span = 1u << SPAN_PERIOD;
    for (int month = first; month <= last; month++)
        if (recovery_event_is_in_period(e, month_within(month, x->period)))
            accumulate_recovery_figures(f, span, &x->months[month - first + 1]);
    for (int i = 0, month = months_since_year_zero(charted.from); month <= last; i++, month++) {
        if (!recovery_event_is_in_period(e, month_within(month, charted))) continue;
        x->out->monthly_cash[i] += f->values[RECOVERY_ALL_CASH];
        x->out->is_month_unknown[i] |= e->kind == RECOVERY_OF_UNKNOWN_CASH;
        if (month == last) accumulate_recovery_figures(f, span, &x->out->month_so_far);
    }
    if (recovery_event_is_in_period(e, (struct report_period){{to.year, 1, 1}, to}))
        accumulate_recovery_figures(f, span, &x->out->year_so_far);
}

/* A detail that several stages can have gets one line. */
static enum suit_stage stage_of_line(const struct suit_figures *suit)
{
    if (suit->detail == DETAIL_LACKS_PAY_BY) return STAGE_PAYING;
    return suit->detail == DETAIL_FEE_SENT ? STAGE_FEE : suit->stage;
}

static enum gz_err add_event_to_report(void *ctx, const struct debt_recovery_event *e)
{
    struct report_accumulator                *x = ctx;
    const struct suit_figures                *suit = &e->suit->figures;
    const unsigned                            spans = spans_of_event(e, x->period);
    const struct debt_recovery_report_figures f = report_figures_of_recovery_event(e);
    accumulate_recovery_figures(&f, spans, &x->out->total);
    if (e->kind == RECOVERY_OF_OPEN_SUIT)
        accumulate_recovery_figures(&f, spans, &x->stages[stage_of_line(suit)][suit->detail]);
    if (spans_several_days(e)) add_long_event_to_months(x, e, &f);
    if ((spans & 1u << SPAN_UNTIL) != 0) {
        const int month =
            (spans & 1u << SPAN_PERIOD) == 0
                ? 0
                : months_since_year_zero(e->on) - months_since_year_zero(x->period.from) + 1;
        accumulate_recovery_figures(&f, spans, &x->months[month]);
        const int charted = months_since_year_zero(e->on) - (x->period.to.year - 1) * 12;
        if (charted >= 0) x->out->monthly_cash[charted] += f.values[RECOVERY_ALL_CASH];
        if (e->on.year == x->period.to.year)
            accumulate_recovery_figures(&f, 1u << SPAN_PERIOD, &x->out->year_so_far);
        if (months_since_year_zero(e->on) == months_since_year_zero(x->period.to))
            accumulate_recovery_figures(&f, 1u << SPAN_PERIOD, &x->out->month_so_far);
    }
    TRY(add_figures_to_report_line(x, RECOVERY_BY_BRANCH, e->suit->groups[REPORT_BRANCH], &f,
                                   spans));
    if (e->kind == RECOVERY_OF_NEW_SUIT || e->kind == RECOVERY_OF_TOTALS) return GZ_OK;
    return add_figures_to_report_line(x, RECOVERY_BY_OFFICER, e->officer, &f,
                                      spans & ~(1u << SPAN_UNTIL));
}

/* Adds a report line for each of the period's `months_n` months, except for those before the first
 * event. */
static void add_report_lines_per_month(const struct report_accumulator *x, int months_n)
{
    static const struct debt_recovery_report_figures nothing;
    struct recovery_report_lines                    *lines = &x->out->lines[RECOVERY_BY_MONTH];
    for (int i = 1; i <= months_n; i++) {
        const int month = months_since_year_zero(x->period.from) + i - 1;
        accumulate_recovery_figures(&x->months[i - 1], 1u << SPAN_UNTIL, &x->months[i]);
        if (lines->n == 0 && memcmp(&x->months[i], &nothing, sizeof nothing) == 0) continue;
        const char *key = pool_copy_string(
            x->pool, bytes_str(month_key((struct date){month / 12, month % 12 + 1, 1}).text));
        const struct recovery_report_line line = {{key, key}, x->months[i]};
        POOL_APPEND(x->pool, *lines, &line);
    }
}

static void add_report_lines_per_suit_stage(const struct report_accumulator *x)
{
    static const struct debt_recovery_report_figures nothing;
    for (enum suit_stage stage = 0; stage < SUIT_STAGES_N; stage++)
        for (enum suit_substage detail = 0; (int)detail < STAGE_DETAILS_N; detail++) {
            const struct recovery_report_line line = {report_group_for_suit_stage(stage, detail),
                                                      x->stages[stage][detail]};
            /* A loan's case may be counted in another stage. */
            if (memcmp(&line.figures, &nothing, sizeof nothing) != 0)
                POOL_APPEND(x->pool, x->out->lines[RECOVERY_BY_STAGE], &line);
        }
}

enum gz_err recovery_report_build(struct recovery_report_input from, struct report_period period,
                                  struct recovery_report *out)
{
    const int span = months_since_year_zero(period.to) - months_since_year_zero(period.from) + 1;
    const int months_n = span > 0 ? span : 0;
    struct report_accumulator x = {.period = period, .pool = &from.suits->pool, .out = out};
    *out = (struct recovery_report){0};
    x.months = pool_alloc(x.pool, (size_t)(months_n + 1) * sizeof *x.months);
    if (x.months == NULL) return GZ_MEMORY;
    TRY(visit_all_debt_recovery_events(from, add_event_to_report, &x));
    add_report_lines_per_month(&x, months_n);
    add_report_lines_per_suit_stage(&x);
    return pool_check_for_failed_allocation(x.pool);
}

/* --- listing the payments and other events behind one cell of the report ---------------------- */

struct events_behind_report_cell_collector {
    struct recovery_report_cell cell;
    struct memory_pool         *pool;
    struct recovery_event_list *out;
};

static bool is_event_in_month(const struct debt_recovery_event *e, struct report_period period,
                              const char *key)
{
    if (!spans_several_days(e)) return e->on.year != 0 && strcmp(month_key(e->on).text, key) == 0;
    char        text[DATE_TEXT_SIZE];
    struct date first;
    (void)snprintf(text, sizeof text, "%.7s-01", key);
    if (date_decode(bytes_str(text), &first) != GZ_OK) return false;
    return recovery_event_is_in_period(e, month_within(months_since_year_zero(first), period));
}

static bool is_event_in_report_line(const struct debt_recovery_event  *e,
                                    const struct recovery_report_cell *cell)
{
    const struct suit_figures *suit = &e->suit->figures;
    const char                *group_key = cell->group_key;
    switch (cell->grouping) {
    case RECOVERY_BY_MONTH: return is_event_in_month(e, cell->period, group_key);
    case RECOVERY_BY_BRANCH: return strcmp(e->suit->groups[REPORT_BRANCH].key, group_key) == 0;
    case RECOVERY_BY_OFFICER: return strcmp(e->officer.key, group_key) == 0;
    case RECOVERY_BY_STAGE:
        return e->kind == RECOVERY_OF_OPEN_SUIT &&
               strcmp(report_group_for_suit_stage(suit->stage, suit->detail).key, group_key) == 0;
    default: return true;
    }
}

static enum gz_err collect_event_if_in_report_cell(void *ctx, const struct debt_recovery_event *e)
{
    const struct events_behind_report_cell_collector *x = ctx;
    const unsigned span = 1u << recovery_figure_definitions[x->cell.figure].span;
    const struct debt_recovery_report_figures f = report_figures_of_recovery_event(e);
    /* A month can be unknown although its year is known. */
    const bool needs_only_month = spans_several_days(e) && x->cell.grouping == RECOVERY_BY_MONTH;
    if (f.values[x->cell.figure] == 0 || !is_event_in_report_line(e, &x->cell)) return GZ_OK;
    if (!needs_only_month && (spans_of_event(e, x->cell.period) & span) == 0) return GZ_OK;
    accumulate_recovery_figures(&f, span, &x->out->total);
    POOL_APPEND(x->pool, *x->out, e);
    return pool_check_for_failed_allocation(x->pool);
}

static int compare_events_for_listing(const void *a, const void *b)
{
    const struct debt_recovery_event *x = a, *y = b;
    const int     later = (months_since_year_zero(y->on) - months_since_year_zero(x->on)) * 31 +
                          y->on.day - x->on.day;
    const int64_t own = x->suit->figures.open_debt, other = y->suit->figures.open_debt;
    if (later != 0) return later;
    return own != other ? (own > other ? -1 : 1) : strcmp(y->suit->reference, x->suit->reference);
}

enum gz_err recovery_list_events_in_cell(struct recovery_report_input from,
                                         struct recovery_report_cell  cell,
                                         struct recovery_event_list  *out)
{
    *out = (struct recovery_event_list){0};
    TRY(visit_all_debt_recovery_events(
        from, collect_event_if_in_report_cell,
        &(struct events_behind_report_cell_collector){cell, &from.suits->pool, out}));
    if (out->n > 0) qsort(out->all, out->n, sizeof *out->all, compare_events_for_listing);
    return GZ_OK;
}
