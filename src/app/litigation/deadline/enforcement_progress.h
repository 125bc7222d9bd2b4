/* Reports the progress of a judgment's enforcement: its case number, and the measures that the
 * court has taken. These functions read only the loan's history, so callers may pass a cached
 * one. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* Returns the case number (执行案号) of the suit's newest enforcement, or "" if none is entered. */
const char *enforcement_case_number(const struct loan_history *h, const char *suit);

/* Adds the coming day of each measure in an unpaid suit. `rows` must have room for every
 * enforcement step. Texts are borrowed or allocated in the pool. */
enum gz_err enforcement_deadlines_add(const struct loan_history *h, struct date day,
                                      struct memory_pool *pool, struct deadline_rows *rows);

/* One enforcement measure that the court has taken. An absent text is "", and an absent date has
 * the year 0. */
struct enforcement_measure_row {
    const char *name, *party, *asset; /* display texts: the measure, its party and its asset */
    struct date on, until;
    /* Display text for what happens on the date `until`, such as "expires". It is "" for an asset
     * freeze, whose end appears in the loan's list of deadlines instead. */
    const char *until_text;
    bool        has_ended; /* the measure was lifted, or its term is over */
};
struct enforcement_measure_rows {
    struct enforcement_measure_row *all; /* The enforcement measures, newest first. */
    size_t                          n;
};
/* Whether this is the deadline for renewing an asset freeze that secures the given suit. A freeze
 * from before any suit secures all suits. */
bool freeze_deadline_concerns_suit(const struct deadline *row, const char *suit);
/* Lists a suit's enforcement measures as of `day`: freezes, measures that staff have entered,
 * seized money, and each closing of enforcement for lack of assets (终本). The list is allocated in
 * the pool, and its texts are borrowed. */
struct enforcement_measure_rows enforcement_measures_list(const struct loan_history *h,
                                                          const char *suit, struct date day,
                                                          struct memory_pool *pool);
