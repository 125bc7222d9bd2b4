#include "litigation/working_day_calendar.h"

#include "litigation/reference_data.h"

enum { WEEK = 7, THURSDAY = 4 /* the weekday of 1970-01-01; Sunday is 0 */, SATURDAY = 6 };

bool holidays_are_known_for_year(int year)
{
    return reference_data_has_year(reference_data_now(), year);
}

bool date_is_weekend(struct date d)
{
    const int64_t weekday = ((date_to_days(d) + THURSDAY) % WEEK + WEEK) % WEEK;
    return weekday == 0 || weekday == SATURDAY;
}

bool date_is_working_day(struct date d)
{
    return reference_data_is_working_day(reference_data_now(), d);
}

struct working_day_date first_working_day_on_or_after(struct date d)
{
    bool is_provisional = !holidays_are_known_for_year(d.year);
    while (!date_is_working_day(d)) {
        d = date_of_days(date_to_days(d) + 1);
        is_provisional = is_provisional || !holidays_are_known_for_year(d.year);
    }
    return (struct working_day_date){d, is_provisional};
}

struct working_day_date period_end_moved_to_working_day(struct date d, int days)
{
    assert(days >= 1 && days <= PERIOD_DAYS_MAX);
    return first_working_day_on_or_after(date_of_days(date_to_days(d) + days));
}

struct date date_plus_months(struct date d, uint64_t months)
{
    const uint64_t month = (uint64_t)d.month - 1 + months;
    d.year += (int)(month / 12);
    d.month = (int)(month % 12) + 1;
    while (!date_is_real(d) && d.day > 28) d.day--;
    return d;
}
