/* The days that a suit lacks. Any suit can lack the time to pay, and an entered or imported one
 * others too. day_range.h has their bounds. A record always has a day, so an imported entry whose
 * day is unknown is stored with a placeholder and the code below. Its entry and its event have no
 * day: the placeholder only keeps the event in order (`place` in struct loan_event). */
#pragma once
#include "app/litigation/history/manual_loan_events.h"

#define UNKNOWN_DAY_CODE "day_unknown"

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

/* Takes the stored placeholder out of the event's day. */
void unknown_days_mark_event(struct loan_event *event);
/* Whether the event must be a remark, because a period would otherwise run from its place. */
bool unknown_days_is_remark(const struct loan_event *event);
/* Keeps the undated events in order with the days that staff have supplied since the import. */
void unknown_days_place_events(struct loan_history *h);
/* Stops the sum of a suit with an operative part or a balance, if it needs an unknown day. */
void unknown_days_stop_sum(struct loan_history *h, struct suit_in_history *suit);

/* Whether an imported suit is decided, but no entry says when. */
bool        unknown_days_hide_decision(const struct loan_history *h, const char *suit);
/* Whether the import has named a 调解书 without its day. */
bool        unknown_days_hide_settlement(const struct loan_history *h, const char *suit);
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
