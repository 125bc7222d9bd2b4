/* Against whom an application for enforcement is made: those whom the decision makes liable. */
#pragma once
#include "app/litigation/motion/kinds/enforcement_claim.h"

/* Whether the party still owes something under the decision, and still exists. */
bool        enforcement_respondents_include(const struct judgment_debtor *party);
/* GZ_CONFLICT: the debt that `d` has read cannot be enforced against its debtors as they stand. */
enum gz_err enforcement_respondents_check(struct motion_builder *d);
/* Sets the claim's respondents, names and numbers, and warns the reviewer of special cases. */
void        enforcement_respondents_list(struct motion_builder *d, struct enforcement_claim *out);
