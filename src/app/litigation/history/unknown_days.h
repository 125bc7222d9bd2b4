/* The days that a suit lacks. Any suit can lack the time to pay, and an entered or imported one
 * others too. An entry always has a day, so an imported one whose day is unknown has a placeholder,
 * and it and its event have the code below. A placeholder only keeps the steps in order: nothing
 * may show it, or count from it. */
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

/* Gives the entry's event the code if its day is unknown. Returns true if it must then be a remark,
 * because a period would run from its placeholder. */
bool unknown_days_mark_event(const struct manual_entry *entry, struct loan_event *event);
/* Keeps the placeholders in order with the days that staff have supplied since the import. */
void unknown_days_place_events(struct loan_history *h);
/* Stops the sum of a suit with an operative part or a balance, if an unknown day may change it. */
void unknown_days_stop_sum(struct loan_history *h, struct suit_in_history *suit);

/* These return the day to show, which is absent if it is unknown or the event is NULL. */
struct date unknown_days_event_date(const struct loan_event *e);
struct date unknown_days_entry_date(const struct manual_entry *e);
struct date unknown_days_decision_date(const struct loan_history *h, const char *suit);
/* Whether `day` is the placeholder of a step of this suit, of one of these kinds. */
bool        unknown_days_is_placeholder(const struct loan_history *h, const char *suit,
                                        loan_event_set kinds, struct date day);

/* Whether nobody has said how long a decision gives for payment. It then has no last day. An
 * imported suit without an operative part has rules of its own, and is never meant. */
bool unknown_days_lack_time_to_pay(const struct loan_history *h, const char *suit);
#define UNKNOWN_DAYS_TO_PAY_ADVICE                                                                 \
    "请对照文书在判项中填写“履行天数”，或在“期限”中登记“判决或调解书生效”的付款期限。"

/* These return sets of enum unknown_day: all, or those that a sum, deadline or paper needs. */
unsigned    unknown_days_of(const struct loan_history *h, const char *suit);
unsigned    unknown_days_needed(const struct loan_history *h, const char *suit);
/* Returns the name of the first day of a set that is not empty. */
const char *unknown_days_label(unsigned days);
