/* Beijing time (UTC+8 all year), in which all dates and times are shown to people. No I/O. */
#pragma once
#include "base/date.h"
#include "base/time.h"

enum { BEIJING_MINUTES = 8 * 60 }; /* the UTC offset, for time_encode */

/* Returns the date in Beijing at the instant t. */
static inline struct date date_in_beijing(struct time t)
{
    const int64_t day_s = 24 * 3600, s = t.s + BEIJING_MINUTES * 60;
    return date_of_days(s / day_s - (s % day_s < 0));
}

/* Returns the instant at which this day begins in Beijing. */
static inline struct time beijing_midnight(struct date day)
{
    return (struct time){(int64_t)date_to_days(day) * 24 * 3600 - BEIJING_MINUTES * 60, 0};
}
