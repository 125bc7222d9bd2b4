/* Working days and the ends of periods, in Beijing days that end at 24:00 (date_in_beijing). Rest
 * days and the weekend days worked for them are data/legal/rest-days.tbl. Pure. */
#pragma once
#include "base/beijing.h"
#include "base/date.h"
#include "base/time.h"

enum { PERIOD_DAYS_MAX = 3660 };

struct working_day {
    struct date date;
    /* The rest days of a year that was looked at are not in the data: there only weekends rest, and
     * the date may have to be moved on. Say so beside it, and compute it again once they are. */
    bool        is_provisional;
};
/* Are the rest days of this year in the data? */
bool               working_year_is_known(int year);
bool               working_day_is_worked(struct date d);
bool               working_day_is_weekend(struct date d); /* Saturday or Sunday, worked or not */
/* d itself, or the first working day after it. */
struct working_day working_day_from(struct date d);
/* LAW 民事诉讼法#85
 * Last day of a period of so many days, 1 to PERIOD_DAYS_MAX: the day on which it begins is not
 * counted, and where the last is no working day, the next working day is the last. With days = 1:
 * the next working day. d is before the year 9990. */
struct working_day working_day_after(struct date d, int days);
/* LAW 民法典#202
 * The same day so many months later, or the last of a shorter month. It is not moved. */
struct date        period_months_later(struct date d, uint64_t months);
