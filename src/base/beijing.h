/* Days and times that people read are Beijing's, eight hours ahead of UTC all year. Pure. */
#pragma once
#include "base/date.h"
#include "base/time.h"

enum { BEIJING_MINUTES = 8 * 60 }; /* the offset, as time_encode takes it */

/* The day that it is in Beijing at t. */
static inline struct date date_in_beijing(struct time t)
{
    const int64_t day_s = 24 * 3600, s = t.s + BEIJING_MINUTES * 60;
    return date_of_days(s / day_s - (s % day_s < 0));
}

/* The instant at which this day begins there. */
static inline struct time beijing_midnight(struct date day)
{
    return (struct time){(int64_t)date_to_days(day) * 24 * 3600 - BEIJING_MINUTES * 60, 0};
}
