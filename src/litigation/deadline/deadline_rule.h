/* The types that describe how each legal deadline in data/legal/deadlines.tbl is calculated.
 * Private to this folder. Pure. */
#pragma once
#include "litigation/deadline/deadline_types.h"
#include "litigation/loan_event_kinds.h"

enum procedural_duty_holder { DUTY_OF_BANK, DUTY_OF_COURT, DUTY_OF_PARTY, DUTY_OF_SERVED };
enum procedural_duty_scope {
    DUTY_BY_SUIT = 1,
    DUTY_BY_PARTY = 2,
    DUTY_BY_SUIT_PARTY = DUTY_BY_SUIT | DUTY_BY_PARTY,
    DUTY_BY_THING = 4,
};
enum procedural_duty_start_condition {
    DUTY_IF_ALWAYS,
    DUTY_IF_APPEALABLE,
    DUTY_IF_FEE_PAID,
    DUTY_IF_NO_SUIT
};
enum procedural_duty_period_kind {
    DUTY_FIXED,
    DUTY_AT_LEAST,
    DUTY_GIVEN,
    DUTY_ON_THE_DAY,
    DUTY_FROZEN
};
enum expired_deadline_visibility { DUTY_STAYS, DUTY_GOES };

/* The rule for calculating one kind of deadline. If the deadline is the expiry of a right, only
 * `words` and months[0] are used. */
struct deadline_rule {
    struct deadline_wording              words;
    enum procedural_duty_holder          holder;
    enum procedural_duty_scope           key;
    /* Bit masks of the kinds of event that start and that end the procedural duty. */
    loan_event_set                       begins, ends;
    enum procedural_duty_start_condition condition;
    enum procedural_duty_period_kind     period;
    int                                  days;
    /* The period in days for a party abroad; 0: the usual period. */
    int                                  days_abroad;
    /* The period in months. If it varies, it is indexed by the suit's procedure or by the kind of
     * frozen asset. */
    int                                  months[3];
    enum expired_deadline_visibility     once_over;
};
extern const struct deadline_rule deadline_rules[LAST_DAY_CODES];
