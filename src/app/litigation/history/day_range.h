/* An unknown day (unknown_days.h) lies between its known neighbours. The bank's own last days run
 * from the earliest possible day, and what burdens the debtor runs from the latest. These bounds
 * are for calculation: no page or paper may give one as the day itself. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* A bound is absent if no known day gives one. */
struct day_range {
    struct date earliest, latest;
};

/* The day on which the suit's decision took effect. Without a latest day it may not have yet. */
struct day_range day_range_of_effect(const struct loan_history    *h,
                                     const struct suit_in_history *suit);
/* The earliest possible last day for payment under a decision whose day of effect is unknown. */
struct date      day_range_earliest_pay_by(const struct loan_history    *h,
                                           const struct suit_in_history *suit);
/* The latest possible last day for payment. It is present only if the debt is known to be overdue.
 */
struct date      day_range_latest_pay_by(const struct loan_history    *h,
                                         const struct suit_in_history *suit);
/* The earliest day on which the court can have frozen an asset for the suit. */
struct date      day_range_earliest_freeze(const struct loan_history    *h,
                                           const struct suit_in_history *suit);
