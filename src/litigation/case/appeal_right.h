/* Determines which decision a defendant may appeal against now, and until when. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"

enum appeal_target { APPEAL_OF_JUDGMENT, APPEAL_OF_DISMISSAL, APPEAL_OF_JURISDICTION };
/* Returns the API name, such as "judgment". */
const char *appeal_target_name(enum appeal_target target);

struct appeal_right {
    /* A message that says why the party has nothing to appeal against, or NULL. It reveals nothing
     * about a decision that was not served on the party. If it is set, the other members are
     * not. */
    const char                *obstacle;
    enum appeal_target         target;
    /* The decision that may be appealed; points into the docket. */
    const struct docket_entry *decision;
    struct date                served_on, last_day;
};
/* Returns the right of participant number `party_number` to appeal. An expired period does not
 * remove the right, because the judge decides on a late appeal. Nor does the party's own earlier
 * appeal, which appeal_status_of_party finds. */
struct appeal_right appeal_right_of(const struct court_case_progress *c, int party_number);
