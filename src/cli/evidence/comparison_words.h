/* What a reconciliation has found, in one sentence that says no more than was compared. */
#pragma once
#include <jansson.h>
#include <stdbool.h>

/* Of a result as reconcile_result_json makes it; without the end of the line. */
void comparison_print_verdict(const json_t *result);
/* Whether no court has answered, so that nothing was compared with them. */
bool comparison_was_alone(const json_t *result);
