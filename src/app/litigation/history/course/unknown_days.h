/* The days that a suit lacks. Any suit can lack the time to pay, and an entered or imported one
 * others too. A record always has a day, so an imported entry
 * whose day is unknown is stored with a placeholder and the code below. Its entry and its event
 * have no day: the placeholder only keeps the event in order (`place` in struct loan_event). */
#pragma once
#include "app/litigation/history/state/history.h"

/* The entered days are the first judgment's, and the appeal's paper does not uphold it. */
bool unknown_days_are_overtaken(const struct loan_history *h, const struct suit_in_history *suit);

enum unknown_day {
    UNKNOWN_FILING = 1 << 0,
    UNKNOWN_ACCEPTANCE = 1 << 1,
    UNKNOWN_DECISION = 1 << 2,
    UNKNOWN_EFFECT = 1 << 3,
    UNKNOWN_PAY_BY = 1 << 4,
    UNKNOWN_APPLICATION = 1 << 5,
    UNKNOWN_END = 1 << 6,
    UNKNOWN_FREEZE_END = 1 << 7
};

/* Returns the day of the decision to show, which is absent if only its effect is dated. */
struct date unknown_days_decision_date(const struct loan_history *h, const char *suit);
/* Returns the last day for payment that was entered with an unknown day of effect, if any. */
struct date unknown_days_stated_pay_by(const struct loan_history *h, const char *suit);
/* Whether this remark is a freeze without days, and nothing was entered for its asset since. */
bool unknown_days_is_open_freeze(const struct loan_history *h, const struct loan_event *remark);
/* Whether this event is an imported suit's freeze that has only its start, and is its asset's last
 * event. */
bool unknown_days_lack_end_of_freeze(const struct loan_history *h, const struct loan_event *freeze);

/* Whether nobody has said how long a decision gives for payment. It then has no last day. An
 * entered suit with only a balance, and an imported one without orders, are never meant. */
bool        unknown_days_lack_time_to_pay(const struct loan_history *h, const char *suit);
/* Whether the last day for payment is unknown, for that or any other reason. */
bool        unknown_days_lack_pay_by(const struct loan_history *h, const char *suit);
/* Returns a sentence that tells staff how to supply that day. */
const char *unknown_days_pay_by_advice(const struct loan_history *h, const char *suit);
/* Whether delay interest may have begun after the suit's balance, and before it is counted. */
bool        unknown_days_defer_delay_interest(const struct loan_history    *h,
                                              const struct suit_in_history *suit);

/* These return sets of enum unknown_day: all, or those that a sum, deadline or paper needs. */
unsigned    unknown_days_of(const struct loan_history *h, const char *suit);
unsigned    unknown_days_needed(const struct loan_history *h, const char *suit);
/* Returns the name of the first day of a set that is not empty. */
const char *unknown_days_label(unsigned days);

/* An unknown day lies between its known neighbours. The bank's own last days run
 * from the earliest possible day, and what burdens the debtor runs from the latest. These bounds
 * are for calculation: no page or paper may give one as the day itself. */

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
