/* 最近进展: a suit's newest event or payment. A memo or a routine balance is none. */
#pragma once
#include "app/litigation/history/state/history.h"

struct last_progress {
    const char *what;         /* static; NULL if no court has the suit */
    struct date on;           /* absent if the day is unknown */
    struct date newest_known; /* the newest day that is known, if any */
};
struct last_progress last_progress_of_suit(const struct loan_history    *h,
                                           const struct suit_in_history *suit, struct date today);
