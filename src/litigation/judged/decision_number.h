/* Tells from the number in its heading whether a court's decision belongs to a case. Pure. */
#pragma once
#include "litigation/judged/expected_paper.h"

/* A paper passes if it has no readable number, or bears the case's number at either court, with or
 * without a suffix such as 之一. The case cannot know every number yet. An appeal's then passes if
 * the paper reviews this case, or cites none and names a defendant. That of a refused, remanded or
 * transferred suit, of a freeze or of an enforcement passes if the paper mentions this case or one
 * of its defendants. Errors come with *why. GZ_MISMATCH: the number is another case's. GZ_MISSING:
 * the case cannot know the number, and nothing ties the paper to it. */
enum gz_err decision_number_check(const struct judgment_heading *head,
                                  const struct expected_paper *expected, struct buf *why);
