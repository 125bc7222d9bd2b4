#include "compliance/alarm_escalation.h"

#include "base/beijing.h"

enum { MINUTE_S = 60, HOUR_S = 60 * MINUTE_S, DAY_S = 24 * HOUR_S };

enum role alarm_first_notified_bank_role(enum alarm_code code)
{
    switch (alarm_row_of(code)->actor) {
    case ALARM_FOR_OPERATOR: return ROLE_OPERATOR;
    case ALARM_FOR_OFFICER: return ROLE_OFFICER;
    default: return ROLE_CHIEF;
    }
}

static enum role first_role_to_notify_of_alarm(const struct alarm_escalation_state *w)
{
    const enum role at_bank = alarm_first_notified_bank_role(w->code);
    return w->is_at_court && at_bank != ROLE_OPERATOR ? ROLE_SECURITY : at_bank;
}

static enum role next_escalation_role(const struct alarm_escalation_state *w, enum role r)
{
    if (w->is_at_court && r == ROLE_OPERATOR) return ROLE_SECURITY;
    if (w->is_at_court) return r == ROLE_SECURITY ? ROLE_SUPERVISOR : ROLE_NOBODY;
    if (r == ROLE_OFFICER) return ROLE_REVIEWER;
    return r == ROLE_CHIEF ? ROLE_NOBODY : ROLE_CHIEF;
}

int64_t alarm_escalation_delay_s(enum alarm_level level)
{
    static const int64_t waits[ALARM_LEVELS] = {
        [ALARM_YELLOW] = 3 * DAY_S, [ALARM_ORANGE] = 4 * HOUR_S, [ALARM_RED] = 15 * MINUTE_S};
    assert(level > ALARM_NONE && level < ALARM_LEVELS);
    return waits[level];
}

unsigned alarm_roles_to_notify(const struct alarm_escalation_state *w, unsigned reachable_roles,
                               int64_t now_s)
{
    const int64_t waited_s = w->is_acknowledged || now_s < w->since_s ? 0 : now_s - w->since_s;
    int64_t       more = waited_s / alarm_escalation_delay_s(w->level);
    unsigned      roles = 0;
    for (enum role r = first_role_to_notify_of_alarm(w); r != ROLE_NOBODY && more >= 0;
         r = next_escalation_role(w, r)) {
        if ((reachable_roles & 1U << r) == 0) continue;
        roles |= 1U << r;
        more--;
    }
    return roles != 0 ? roles : reachable_roles;
}

bool alarm_is_message_due(const struct alarm_recipient *r, unsigned roles_to_notify, int64_t now_s,
                          int daily_reminder_minute)
{
    const int64_t midnight_s = beijing_midnight(date_in_beijing((struct time){now_s, 0})).s;
    const bool    is_of_today = r->notified_s >= midnight_s && r->notified_s < midnight_s + DAY_S;
    if ((r->roles & roles_to_notify) == 0) return false;
    if ((r->roles & roles_to_notify & ~r->notified_roles) != 0) return true;
    return !is_of_today && now_s >= midnight_s + (int64_t)daily_reminder_minute * MINUTE_S;
}
