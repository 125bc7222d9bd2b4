/* What the program does by itself: it raises the alarms of deadlines, the fund and a stop, closes
 * complaints that nobody has appealed, and opens an incident after a long failure. */
#pragma once
#include "app/bank.h"

/* Only reads. */
enum gz_err procedures_measure(struct db *db, int64_t fund_least_fen, struct time now);

struct procedure_timer {
    const struct bank *bank;
    int64_t            checked_day;
    int64_t            down_since_s, down_minutes; /* a long failure that has no incident yet */
    bool               has_recorded; /* The caller has the records published and clears it. */
};
enum gz_err procedure_timer_run(struct procedure_timer *t, struct time now);
