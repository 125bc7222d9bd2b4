/* The state machine of one alarm. An alarm begins, or becomes more severe, as soon as its cause is
 * reported. When it is lowered or ended depends on the type of alarm. No I/O: each event carries
 * the time. */
#pragma once
#include "base/time.h"
#include "compliance/alarm_codes_and_levels.h"

enum {
    ALARM_QUIET_MS = 60 * 1000, /* how long its cause must stay reduced or absent before an alarm is
                                   lowered or ended */
    ALARM_SUBJECT_SIZE = 128,
    ALARM_NAME_SIZE = 64,
};

/* One alarm, identified by its code and subject. An alarm is inactive while its level is
 * ALARM_NONE. */
struct alarm {
    enum alarm_code  code;
    /* What the alarm is about, such as a court, a file or a key, but never a person. */
    char             subject[ALARM_SUBJECT_SIZE];
    enum alarm_level level;
    /* The severity last reported for the condition that caused the alarm. ALARM_NONE means that the
     * condition is gone and the alarm will end soon. */
    enum alarm_level cause;
    struct time      since;
    /* Since when (monotonic clock) the problem has been less severe than the alarm's `level`. */
    int64_t          calm_since_ms;
    struct time      noted_at; /* When the alarm was acknowledged at its present level, or 0. */
    char             noted_by[ALARM_NAME_SIZE];
    /* True if another process (a chain node or witness) raised this alarm. It then ends when it
     * ends there. */
    bool             is_relayed;
    /* Whether files that prove a chain member's misbehaviour were found while this alarm was
     * active. */
    bool             has_evidence;
};

struct alarm_event {
    enum {
        /* Reports how severe the alarm's cause is now, or ALARM_NONE if the cause is gone. */
        ALARM_CAUSE,
        ALARM_TICK,
        ALARM_ACKNOWLEDGE, /* a person acknowledges the alarm with a note of what was done */
    } kind;
    enum alarm_level level;
    const char      *by;
    struct time      now;
    /* now_ms is the monotonic time. quiet_ms is how long a problem must stay less severe before its
     * alarm is lowered; only tests change it. */
    int64_t          now_ms, quiet_ms;
};

enum alarm_transition {
    ALARM_STAYS,
    ALARM_BEGINS,
    ALARM_RISES,
    ALARM_FALLS,
    ALARM_IS_ACKNOWLEDGED,
    ALARM_ENDS
};

enum alarm_transition alarm_handle_event(struct alarm *a, const struct alarm_event *e);
/* Returns true if an operator's acknowledgement ends this alarm. Other alarms stay active after an
 * acknowledgement, until their cause is gone. */
bool                  alarm_ends_when_acknowledged(const struct alarm *a);
bool                  alarm_survives_restart(const struct alarm *a);
