/* Whether one person can attend two hearings. Courts tell when a hearing begins and never when it
 * ends, and the program knows no roads, so both are taken as fixed times. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/date.h"

enum {
    HEARING_MINUTES = 60,         /* that one is taken to last */
    HEARING_TRAVEL_MINUTES = 120, /* from one court to another, with its security check */
    HEARING_NO_HOUR = -1,
};

struct hearing_slot {
    struct date  on;
    int          minute;      /* of the day, or HEARING_NO_HOUR */
    struct bytes court, room; /* empty: not known */
};

enum hearing_clash {
    CLASH_NONE,
    CLASH_UNSURE, /* on one day, and the hour of one is not known */
    CLASH_TOO_FAR,
    CLASH_SAME_TIME,
};
/* The same in either order. Cases of one room are called one after the other, and never clash. */
enum hearing_clash hearing_clash_of(const struct hearing_slot *a, const struct hearing_slot *b);
