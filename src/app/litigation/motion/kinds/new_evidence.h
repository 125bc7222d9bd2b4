/* The evidence of a suit that its court does not have: what staff have added since, and the papers
 * of what was recorded since. */
#pragma once
#include "app/litigation/motion/kinds/recounted_suit.h"

/* What there is, without a calculation: [{"name", "rests_on"}], the latter its record or those that
 * it cites. Draws nothing. A new array. */
enum gz_err new_evidence_find(struct motion_writing *d, const struct recounted_suit *r,
                              json_t **out);

enum new_calculation { WITHOUT_CALCULATION, WITH_CALCULATION };
/* Records the exhibits among it and waits for the courts' signatures. The items, numbered on, go
 * into the text's line, and their list into its papers; nothing where there is none. remarks: lines
 * above the list, or NULL. GZ_BUSY: not signed yet; GZ_CONFLICT: an item does not verify. */
enum gz_err new_evidence_add(struct motion_writing *d, const struct recounted_suit *r,
                             enum new_calculation calculation, const json_t *remarks);
