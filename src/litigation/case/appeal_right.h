/* Determines which decision a defendant may appeal against now, and until when. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"

enum appeal_target { APPEAL_OF_JUDGMENT, APPEAL_OF_DISMISSAL, APPEAL_OF_JURISDICTION };
/* Returns the API name, such as "judgment". */
const char *appeal_target_name(enum appeal_target target);

struct appeal_right {
    /* A message that says why the party cannot appeal, or NULL if it can. The message reveals
     * nothing about an unserved decision. The other fields are set only if this is NULL. */
    const char                *obstacle;
    enum appeal_target         target;
    /* The decision that may be appealed; points into the docket. */
    const struct docket_entry *decision;
    struct date                served_on, last_day;
};
/* Returns the party's right to appeal. It ignores whether the party has already appealed. It also
 * ignores an expired appeal period, because the judge decides whether to admit a late appeal. */
struct appeal_right appeal_right_of(const struct court_case_progress *c, int party_number);
