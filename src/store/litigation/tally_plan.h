/* Schedules the tallies (app/loan/loan_tally.h) of loans in default. Screening decides which loans
 * get them, so recording one needs no calculation. Days are counted since 1970, and 0 means none.
 * The functions that write require a transaction. */
#pragma once
#include "store/db/db.h"

struct tally_plan {
    int64_t loan_id;
    int64_t overdue_since_day; /* The day on which the loan's current default began. */
    int64_t last_tally_day;
};
/* Starts the schedule of a loan in default; the day 0 stops it. Passing the same day again changes
 * nothing. */
enum gz_err tally_plan_set_default(struct db *db, int64_t loan_id, int64_t in_default_since_day);
/* Sets the next day on which a tally may be due. */
enum gz_err tally_plan_postpone(struct db *db, int64_t loan_id, int64_t next_due_day);
/* Call it for every tally, because the program subtracts their count from the loan's records when
 * it checks whether the loan has changed. */
enum gz_err tally_plan_count(struct db *db, int64_t loan_id, int64_t tally_day);
/* Returns up to max loans that may need a tally on `day`. Loans whose default is due for a recheck
 * at now_ms are skipped, because the default may have ended. */
enum gz_err tally_plan_list_due(struct db *db, int64_t day, int64_t now_ms, struct tally_plan *list,
                                size_t max, size_t *n);

/* When the first and the newest record of a loan's head matter were received. */
struct tally_plan_arrivals {
    int64_t first_ms, newest_ms;
    bool    has_joined; /* The loan has a joined matter. */
};
enum gz_err tally_plan_get_arrivals(struct db *db, int64_t matter_id,
                                    struct tally_plan_arrivals *out);
