#pragma once

/* No court sits before seven in the morning, so people write 2:30 for half past two. */
static inline int court_hour_of_clock(int hour)
{
    enum { FIRST_HOUR = 7, NOON = 12 };
    return hour > 0 && hour < FIRST_HOUR ? hour + NOON : hour;
}
