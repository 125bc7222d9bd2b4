/* Checks whether one person can attend two hearings. Courts announce only the start time, and the
 * program knows no distances, so it assumes fixed lengths for a hearing and for travel. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/date.h"

enum {
    HEARING_MINUTES = 60, /* the assumed length of a hearing */
    /* The assumed travel time from one court to another, including the security check. */
    HEARING_TRAVEL_MINUTES = 120,
    HEARING_NO_HOUR = -1,
};

struct hearing_slot {
    struct date  on;
    int          start_minute; /* the start, in minutes after midnight, or HEARING_NO_HOUR */
    struct bytes court, room;  /* the court and the courtroom; empty if unknown */
};

enum hearing_conflict_kind {
    CLASH_NONE,
    CLASH_UNSURE, /* both hearings are on the same day, and a start time is unknown */
    CLASH_NO_TIME_TO_TRAVEL,
    CLASH_SAME_TIME,
};
/* Compares two hearings, in either order. Hearings in the same physical courtroom are called one
 * after the other, so they never clash. */
enum hearing_conflict_kind hearing_find_conflict(const struct hearing_slot *a,
                                                 const struct hearing_slot *b);
