/* The ends of periods, in days of date_to_days. NO_DAY stays NO_DAY. For this folder alone. Pure.
 */
#pragma once
#include "base/arena.h"
#include "litigation/deadline/past_event.h"
#include "litigation/input_value.h"

/* The years whose rest days are used, from INPUT_YEAR_FIRST on. */
struct used_years {
    bool is_used[INPUT_YEAR_LAST - INPUT_YEAR_FIRST + 1];
};

struct period_calendar {
    struct used_years    years;
    struct known_period *known; /* every note and guarantor asks for the same ends again */
    size_t               known_n;
};
/* GZ_MEMORY: the arena is full. */
enum gz_err period_calendar_init(struct period_calendar *c, const struct used_years *years,
                                 size_t events_n, struct arena *arena);

bool    period_is_provisional(const struct period_calendar *c, int32_t day);
/* day itself, or the first working day after it, or the last one before it. */
int32_t period_move_on(const struct period_calendar *c, int32_t day);
int32_t period_move_back(const struct period_calendar *c, int32_t day);
int32_t period_add_months(int32_t day, int months);
/* So many months later, moved on. */
int32_t period_end(const struct period_calendar *c, int32_t from, int months);

static inline int32_t earlier_day(int32_t a, int32_t b)
{
    return a < b ? a : b;
}
static inline int32_t later_day(int32_t a, int32_t b)
{
    return a > b ? a : b;
}
