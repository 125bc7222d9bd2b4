/* Reports the progress of a judgment's enforcement: its case number, and the measures that the
 * court has taken. These functions read only the loan's history, so callers may pass a cached
 * one. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* Returns the case number (执行案号) of the suit's newest enforcement, or "" if none is entered. */
const char *enforcement_case_number(const struct loan_history *h, const char *suit);

/* Whether the event `lifting` ends this enforcement measure. An event without a party concerns the
 * borrower, and a lifting that names no asset applies to all assets. */
bool enforcement_measure_is_lifted_by(const struct loan_history *h,
                                      const struct loan_event   *measure,
                                      const struct loan_event   *lifting);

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
