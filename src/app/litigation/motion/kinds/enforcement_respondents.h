/* Against whom an application for enforcement is made: those who still owe something
 * (outstanding_orders.h). */
#pragma once
#include "app/litigation/judged/outstanding_orders.h"
#include "app/litigation/motion/kinds/enforcement_claim.h"

/* GZ_CONFLICT: the debt that `d` has read cannot be enforced against its debtors as they stand. */
enum gz_err enforcement_respondents_check(struct motion_builder *d);
/* Sets the claim's respondents, names and numbers, and tells the reviewer of special cases, and
 * of who is left out and why. */
enum gz_err enforcement_respondents_list(struct motion_builder *d, struct enforcement_claim *out);
/* Returns why somebody does not answer with all his property, as the predicate of a sentence. */
const char *enforcement_respondents_reason(const struct motion_builder *d,
                                           enum debtor_standing         standing);
