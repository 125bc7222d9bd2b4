/* Lists the rules that a screened loan has passed and those that could not run. The absence of a
 * screening result is no pass, because a rule finds nothing if its input records are missing. */
#pragma once
#include "app/litigation/draft/screen_loan_for_suit.h"

/* How far a loan's screening got. SCREENED_WHOLE: the validation rules have run on a complete suit.
 * SCREENED_IN_PART: they have not, so the inputs of every rule count as missing. */
enum screening_completeness { SCREENED_IN_PART, SCREENED_WHOLE };

/* Lists the screening rules in the fields "passed" and "unchecked" of `to`, each as
 * [{"name","says"}]. A rule that has reported a problem is in neither list. Fails only with
 * GZ_MEMORY. */
enum gz_err list_passed_and_unchecked_rules(const struct screened_loan *s,
                                            enum screening_completeness extent, json_t *to);
