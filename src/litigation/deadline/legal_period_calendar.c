#include "litigation/deadline/legal_period_calendar.h"

#include "litigation/working_day_calendar.h"

enum {
    KNOWN_FOR_AN_EVENT = 8,
    KNOWN_SPREAD = 7919 /* a prime multiplier for the cache's hash function */
};

struct cached_period_end {
    int32_t from, end;
    int     months; /* 0: the cache slot is empty */
};

enum gz_err period_calendar_init(struct period_calendar              *c,
                                 const struct holiday_calendar_years *years, size_t events_n,
                                 struct arena *arena)
{
    *c = (struct period_calendar){.years = *years, .cache_n = 1};
    while (c->cache_n < KNOWN_FOR_AN_EVENT * events_n) c->cache_n *= 2;
    c->cache = arena_array(arena, c->cache_n, sizeof *c->cache);
    return c->cache == NULL ? GZ_MEMORY : GZ_OK;
}

static bool has_holiday_calendar(const struct period_calendar *c, int year)
{
    return holidays_are_known_for_year(year) && c->years.is_used[year - INPUT_YEAR_FIRST];
}

bool calendar_lacks_holidays_for_day(const struct period_calendar *c, int32_t day)
{
    return day != NO_DAY && !has_holiday_calendar(c, date_of_days(day).year);
}

static bool is_rest_day(const struct period_calendar *c, int32_t day)
{
    const struct date d = date_of_days(day);
    return has_holiday_calendar(c, d.year) ? !date_is_working_day(d) : date_is_weekend(d);
}

int32_t working_day_on_or_after(const struct period_calendar *c, int32_t day)
{
    while (day != NO_DAY && is_rest_day(c, day)) day++;
    return day;
}

int32_t working_day_on_or_before(const struct period_calendar *c, int32_t day)
{
    while (day != NO_DAY && is_rest_day(c, day)) day--;
    return day;
}

int32_t period_add_months(int32_t day, int months)
{
    if (day == NO_DAY) return NO_DAY;
    return (int32_t)date_to_days(date_plus_months(date_of_days(day), (uint64_t)months));
}

int32_t period_end_after_months(const struct period_calendar *c, int32_t from, int months)
{
    assert(months > 0);
    const size_t              place = (size_t)from + (size_t)months * KNOWN_SPREAD;
    struct cached_period_end *known = &c->cache[place & (c->cache_n - 1)];
    if (known->from != from || known->months != months)
        *known = (struct cached_period_end){
            from, working_day_on_or_after(c, period_add_months(from, months)), months};
    return known->end;
}
