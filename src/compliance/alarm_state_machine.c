#include "compliance/alarm_state_machine.h"

#include <stdio.h>

bool alarm_ends_when_acknowledged(const struct alarm *a)
{
    return !a->is_relayed && alarm_row_of(a->code)->ending == ALARM_ENDS_NOTED;
}

bool alarm_survives_restart(const struct alarm *a)
{
    return !a->is_relayed && a->cause != ALARM_NONE &&
           alarm_row_of(a->code)->ending != ALARM_ENDS_SELF;
}

static enum alarm_transition update_alarm_from_reported_severity(struct alarm             *a,
                                                                 const struct alarm_event *e)
{
    const enum alarm_level before = a->level;
    if (e->level < before && alarm_ends_when_acknowledged(a)) return ALARM_STAYS;
    if (a->cause == before) a->calm_since_ms = e->now_ms;
    a->cause = e->level;
    if (e->level <= before) return ALARM_STAYS;
    /* The alarm becomes more severe, so an earlier acknowledgement no longer counts and is
     * cleared. */
    a->level = e->level;
    a->noted_at = (struct time){0};
    a->noted_by[0] = 0;
    if (before != ALARM_NONE) return ALARM_RISES;
    a->since = e->now;
    return ALARM_BEGINS;
}

static enum alarm_transition lower_alarm_after_quiet_time(struct alarm             *a,
                                                          const struct alarm_event *e)
{
    if (a->cause == a->level || e->now_ms - a->calm_since_ms < e->quiet_ms) return ALARM_STAYS;
    a->level = a->cause;
    return a->level == ALARM_NONE ? ALARM_ENDS : ALARM_FALLS;
}

static enum alarm_transition acknowledge_active_alarm(struct alarm *a, const struct alarm_event *e)
{
    if (a->level == ALARM_NONE) return ALARM_STAYS;
    a->noted_at = e->now;
    (void)snprintf(a->noted_by, sizeof a->noted_by, "%s", e->by);
    if (!alarm_ends_when_acknowledged(a)) return ALARM_IS_ACKNOWLEDGED;
    a->level = a->cause = ALARM_NONE;
    return ALARM_ENDS;
}

enum alarm_transition alarm_handle_event(struct alarm *a, const struct alarm_event *e)
{
    assert(a->cause <= a->level);
    if (e->kind == ALARM_CAUSE) return update_alarm_from_reported_severity(a, e);
    return e->kind == ALARM_TICK ? lower_alarm_after_quiet_time(a, e)
                                 : acknowledge_active_alarm(a, e);
}
