/* Summarises in one sentence a reconciliation of the bank's log with the courts' copies, without
 * claiming more than was compared. */
#pragma once
#include <jansson.h>

/* Prints a one-sentence summary of a reconciliation, without a newline. `result` comes from
 * reconcile_result_json. */
void comparison_print_verdict(const json_t *result);
/* Returns true if no court answered, so that nothing was compared with the courts' copies. */
bool comparison_was_alone(const json_t *result);
