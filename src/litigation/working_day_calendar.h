/* Working days and the ends of periods, in Beijing days that end at 24:00 (date_in_beijing).
 * data/legal/rest-days.tbl lists the holidays and the make-up working days on weekends. Pure. */
#pragma once
#include "base/beijing.h"
#include "base/date.h"
#include "base/time.h"

enum { PERIOD_DAYS_MAX = 3660 };

struct working_day_date {
    struct date date;
    /* The holidays of a year involved are not known yet, so only weekends were skipped and the date
     * may still move later. Show this to the user, and recompute the date once the holidays are
     * known. */
    bool        is_provisional;
};
/* Whether rest-days.tbl has this year's holidays. */
bool                    holidays_are_known_for_year(int year);
bool                    date_is_working_day(struct date d);
/* Whether the day is a Saturday or Sunday, even if it is a make-up working day. */
bool                    date_is_weekend(struct date d);
/* Returns d if it is a working day, or else the next working day. */
struct working_day_date first_working_day_on_or_after(struct date d);
/* Returns the last day of a period of 1 to PERIOD_DAYS_MAX days that starts on d. The day d is not
 * counted, and an end on a rest day moves to the next working day (LAW 民事诉讼法#85). With days =
 * 1 this gives the next working day. d must be before the year 9990. */
struct working_day_date period_end_moved_to_working_day(struct date d, int days);
/* Returns the same day of the month `months` later, or the last day of a shorter month. The result
 * is not moved to a working day. LAW 民法典#202 */
struct date             date_plus_months(struct date d, uint64_t months);
