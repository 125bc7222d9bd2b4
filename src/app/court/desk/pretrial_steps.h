/* The steps that court staff enter between a case's registration and its hearing. They are
 * calculated from the docket, so a step that the case system reports is never asked for. */
#pragma once
#include "app/court/filing/decoded_suit.h"

/* In the order in which staff take them. */
enum pretrial_step {
    PRETRIAL_NOTICE,
    PRETRIAL_SERVICE,
    PRETRIAL_ASSIGNMENT,
    PRETRIAL_FEE,
    PRETRIAL_HEARING,
    PRETRIAL_STEPS
};
struct pretrial_steps {
    /* The case is registered, undecided and at this court, and its hearing day has not come. */
    bool is_open;
    bool is_due[PRETRIAL_STEPS];
};
enum gz_err pretrial_steps_find(const struct decoded_suit *c, struct pretrial_steps *out);
/* Returns the latest deadline of the defendants who have yet to answer, including those whose
 * complaint is being published. The year is 0 if none of them has a deadline yet. */
struct date pretrial_last_day_to_answer(const struct court_case_progress *c);
/* Returns a new array of the due steps' names, or NULL if none is due. */
json_t     *pretrial_steps_json(const struct pretrial_steps *s);
