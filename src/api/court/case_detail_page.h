/* The clerk's and judge's page of a case that has its case number. It shows the motions, who has
 * been served the decision, the appeal deadlines, the date of finality and the docket forms. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/court/desk/case_next_steps.h"

/* Returns the heading of the case's page as a new string. `first_step` may be NULL. */
json_t *case_page_heading_json(const struct decoded_suit *c, const struct next_step *first_step);
/* The same for the appeal court, which has no part in the steps of a retrial. */
json_t *case_page_appeal_heading_json(const struct decoded_suit *c,
                                      const struct next_step    *first_step);

/* Builds the JSON of one case's page (schema Case in data/api/pages/court/).
 * GZ_MISSING: this court has no filing with the reference.
 * GZ_CONFLICT: several filers use the reference, or it names a follow-up filing and not a suit.
 * GZ_DENIED: the user may not see this case. */
enum gz_err case_page_build_json(const struct court_staff_context *d, struct bytes reference,
                                 json_t **out, struct buf *why);
