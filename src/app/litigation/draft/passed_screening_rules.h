/* Lists the rules that a screened loan has passed and those that could not run. The absence of a
 * screening result is no pass, because a rule finds nothing if its input records are missing. */
#pragma once
#include "app/litigation/draft/screen_loan_for_suit.h"

/* Whether the checks before suing ran on a complete suit (SCREENED_WHOLE) or stopped early
 * (SCREENED_IN_PART). In the second case no rule is reported as passed. */
enum screening_completeness { SCREENED_IN_PART, SCREENED_WHOLE };

/* Lists the screening rules in the fields "passed" and "unchecked" of `to`, each as
 * [{"name","says"}]. A rule that has reported a problem is in neither list. Fails only with
 * GZ_MEMORY. */
enum gz_err list_passed_and_unchecked_rules(const struct screened_loan *s,
                                            enum screening_completeness extent, json_t *to);
