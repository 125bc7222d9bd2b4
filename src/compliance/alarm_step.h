/* The life of one alarm: it begins with its cause, rises with it at once, and falls or ends as its
 * row says. Pure: the time comes with the event. */
#pragma once
#include "base/time.h"
#include "compliance/alarm_code.h"

enum {
    ALARM_QUIET_MS =
        60 * 1000, /* so long a cause must be gone, or lower, until its alarm follows */
    ALARM_SUBJECT_SIZE = 128,
    ALARM_NAME_SIZE = 64,
};

/* Code and subject name it. While its level is ALARM_NONE it does not stand. */
struct alarm {
    enum alarm_code  code;
    char             subject[ALARM_SUBJECT_SIZE]; /* a court, a file, a key; never a person */
    enum alarm_level level;
    enum alarm_level cause; /* as last told; ALARM_NONE: it is gone, and the alarm ends soon */
    struct time      since;
    int64_t          calm_since_ms; /* monotonic: since when the cause is below the level */
    struct time      noted_at;      /* 0: nobody has noted it at this level */
    char             noted_by[ALARM_NAME_SIZE];
    bool             is_relayed; /* it stands at the node or witness, and ends when it ends there */
    bool             has_evidence; /* the folder `evidence` had files while it stood */
};

struct alarm_event {
    enum {
        ALARM_CAUSE, /* its cause is there at this level, or with ALARM_NONE gone */
        ALARM_TICK,
        ALARM_NOTE, /* somebody has written what he did */
    } kind;
    enum alarm_level level;
    const char      *by;
    struct time      now;
    int64_t          now_ms, quiet_ms; /* monotonic; ALARM_QUIET_MS but in tests */
};

enum alarm_move { ALARM_STAYS, ALARM_BEGINS, ALARM_RISES, ALARM_FALLS, ALARM_IS_NOTED, ALARM_ENDS };

enum alarm_move alarm_step(struct alarm *a, const struct alarm_event *e);
/* Does a note end it? Any other is only marked as noted, and stands while its cause does. */
bool            alarm_ends_by_note(const struct alarm *a);
/* Does it outlive a restart? */
bool            alarm_is_lasting(const struct alarm *a);
