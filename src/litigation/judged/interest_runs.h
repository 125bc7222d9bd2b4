/* Groups the phrases on interest into runs: what the orders say about one stretch of interest. A
 * run ends where a clause gives a second first day, base or rate. Pure. */
#pragma once
#include "litigation/judged/orders_reader.h"

enum run_slot { RUN_FROM, RUN_UNTIL, RUN_BASE, RUN_RATE, RUN_SURCHARGE, RUN_SLOTS };
struct interest_run {
    struct orders_phrase *slots[RUN_SLOTS]; /* NULL: the run does not say */
    unsigned              names;            /* the kinds of interest that have no amount here */
};
struct interest_runs {
    struct interest_run *all;
    size_t               n;
};
/* Also reads the day up to which the sums run, since it has the same words as a run's last day. */
struct interest_runs interest_runs_collect(struct orders_reader *r);
