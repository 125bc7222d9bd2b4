/* Tells from the number in its heading whether a court's decision belongs to a case. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/case_docket.h"
#include "litigation/judged/judgment_heading.h"

struct decision_number_case {
    const char          *case_number; /* "": the suit has none yet */
    const struct docket *docket;
    bool                 is_defendant_named; /* the paper mentions one of the case's defendants */
};

/* Checks the paper of a step with this code. It passes if it is no decision, has no readable
 * number, or bears the case's number at either court, with or without a suffix such as 之一.
 * Some numbers are not in the docket. An appeal's then passes if the paper reviews this case, or
 * cites none and names a defendant. That of a refused, remanded or transferred suit, of a freeze or
 * of an enforcement passes if the paper mentions this case or one of its defendants. GZ_MALFORMED,
 * with *why: the paper is another case's. */
enum gz_err decision_number_check(const struct judgment_heading *head, enum docket_entry_code code,
                                  const struct decision_number_case *c, struct buf *why);
