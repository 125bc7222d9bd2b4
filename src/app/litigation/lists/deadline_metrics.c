#include "app/litigation/lists/deadline_metrics.h"

#include "base/beijing.h"
#include "host/alarm.h"
#include "host/metric_registry.h"

struct nearest_deadlines_by_kind {
    struct nearest_deadline {
        struct date due_on; /* The earliest date among the deadlines of one kind. */
        enum deadline_warning_level
            level; /* The highest urgency among the deadlines of one kind. */
        /* Indexed by deadline code; the last item is for loans whose deadlines cannot be calculated
         */
    } of_code[LAST_DAY_CODES + 1];
    int64_t unanswered;
};
static_assert(LAST_DAY_CODES < 64, "each code has a bit");

static enum gz_err update_nearest_deadlines_from_loan(void                             *ctx,
                                                      const struct loan_deadlines_view *loan)
{
    struct nearest_deadlines_by_kind *n = ctx;
    POOL_EACH(row, loan->todo_rows) {
        struct nearest_deadline *kind = &n->of_code[row->code];
        n->unanswered += row->code == LAST_DAY_ACCEPT && row->state == DEADLINE_EXPIRED;
        if (row->level == DEADLINE_QUIET || row->last.year == 0) continue;
        if (kind->due_on.year == 0 ||
            days_since_1970_or_zero(row->last) < days_since_1970_or_zero(kind->due_on))
            kind->due_on = row->last;
        if (row->level > kind->level) kind->level = row->level;
    }
    return GZ_OK;
}

static enum gz_err find_suit_that_lacks_lpr(void                                          *is_found,
                                            const struct suit_report_figures_with_history *s)
{
    *(bool *)is_found |= s->figures->is_open && s->figures->lacks_lpr;
    return GZ_OK;
}

enum gz_err deadline_metrics_update(struct deadline_cache *b, struct time now,
                                    uint64_t *reported_codes)
{
    static const enum alarm_level levels[] = {[DEADLINE_YELLOW] = ALARM_YELLOW,
                                              [DEADLINE_ORANGE] = ALARM_ORANGE,
                                              [DEADLINE_RED] = ALARM_RED};
    const struct date             today = date_in_beijing(now);
    const char    *uncounted = placeholder_for_incalculable_deadlines(today).wording->api_name;
    const uint64_t before = *reported_codes;
    struct nearest_deadlines_by_kind n = {0};
    TRY(deadline_cache_each_loan(b, NULL, today, update_nearest_deadlines_from_loan, &n));
    bool lacks_lpr = false;
    TRY(deadline_cache_each_suit(b, NULL, today, find_suit_that_lacks_lpr, &lacks_lpr));
    alarm_set_if(ALARM_REFERENCE_DATA, "lpr", lacks_lpr);
    metric_set(METRIC_FILINGS_UNANSWERED, "", n.unanswered);
    *reported_codes = 0;
    for (enum deadline_code code = 0; code <= LAST_DAY_CODES; code++) {
        const struct nearest_deadline *kind = &n.of_code[code];
        const char *name = code < LAST_DAY_CODES ? deadline_wording(code)->api_name : uncounted;
        if (kind->level != DEADLINE_QUIET) {
            const struct time end = beijing_midnight(date_of_days(date_to_days(kind->due_on) + 1));
            metric_set(METRIC_DEADLINE, name, end.s - now.s);
            alarm_set_level(ALARM_RIGHT_NEAR, name, levels[kind->level]);
            *reported_codes |= UINT64_C(1) << code;
        } else if ((before >> code & 1) != 0) {
            metric_unset(METRIC_DEADLINE, name);
            alarm_clear(ALARM_RIGHT_NEAR, name);
        }
    }
    return GZ_OK;
}
