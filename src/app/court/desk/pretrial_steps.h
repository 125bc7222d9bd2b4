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
/* Returns a new array of the due steps' names, or NULL if none is due. */
json_t     *pretrial_steps_json(const struct pretrial_steps *s);

/* Whether the complaint has been neither served on the party nor published. */
bool pretrial_awaits_service(const struct docket *d, int party);

/* The time to answer of the defendants who have not answered yet. */
struct answer_periods {
    struct date last_day; /* of those who are served or published; year 0 if there are none */
    size_t unserved_n;    /* Their time has not begun, so no day of hearing is known to be safe. */
    /* A service that was entered after the booking lets a period run into the coming hearing. */
    bool   overtakes_hearing;
};
struct answer_periods pretrial_answer_periods(const struct decoded_suit *c);
