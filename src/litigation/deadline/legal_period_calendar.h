/* Calculates the last day of legal periods. Days count from 1970; an absent day (NO_DAY) as input
 * gives NO_DAY. Private to this folder. Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/deadline/past_loan_event.h"
#include "litigation/json_value_parsers.h"

/* For each year from INPUT_YEAR_FIRST, whether its public holidays are taken into account. */
struct holiday_calendar_years {
    bool is_used[INPUT_YEAR_LAST - INPUT_YEAR_FIRST + 1];
};

struct period_calendar {
    struct holiday_calendar_years years;
    /* A cache of computed period ends, since many deadlines need the same ones. */
    struct cached_period_end     *cache;
    size_t                        cache_n;
};
/* Sets up a working-day calendar for these years, with a cache sized for events_n events.
 * GZ_MEMORY: the arena is full. */
enum gz_err period_calendar_init(struct period_calendar              *c,
                                 const struct holiday_calendar_years *years, size_t events_n,
                                 struct arena *arena);

bool    calendar_lacks_holidays_for_day(const struct period_calendar *c, int32_t day);
/* These return `day` if it is a working day, or else the next or the previous working day. */
int32_t working_day_on_or_after(const struct period_calendar *c, int32_t day);
int32_t working_day_on_or_before(const struct period_calendar *c, int32_t day);
int32_t period_add_months(int32_t day, int months);
/* Returns the day `months` months after `from`, moved forward to a working day. */
int32_t period_end_after_months(const struct period_calendar *c, int32_t from, int months);

static inline int32_t earlier_day(int32_t a, int32_t b)
{
    return a < b ? a : b;
}
static inline int32_t later_day(int32_t a, int32_t b)
{
    return a > b ? a : b;
}
