/* One loan with its last days and all that people have entered about them, for whoever shows or
 * adds to them. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/loan/loan_facts.h"
#include "compliance/permission.h"

struct loan_days {
    struct loan_facts facts;
    struct date       today;
    json_t           *life;    /* loan_life.h */
    json_t           *entries; /* entered_events.h */
    json_t           *rows;    /* last_days.h */
};
void        loan_days_fini(struct loan_days *d); /* for DEFER */
/* Outside of a transaction and of the key gate. GZ_MISSING: there is none, or he does not reach it.
 */
enum gz_err loan_days_read(const struct litigation *l, const struct permit *who, int64_t matter_id,
                           struct date today, struct loan_days *out);
/* Borrowed. NULL: no entry has this evidence number. */
const json_t *loan_days_entry(const struct loan_days *d, const char *record);
