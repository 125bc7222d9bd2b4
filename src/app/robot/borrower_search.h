/* Lets a flow search by the borrower's name or number. Names are shared, so what such a flow finds
 * counts only if it bears the number of one of the loan's parties. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "robot/flow_definition.h"

bool        borrower_search_is_used_by(const struct flow *flow);
/* Adds to a task's JSON the borrower's parameters that the flow declares, and the numbers by which
 * its result is checked. */
enum gz_err borrower_search_prepare_task(const struct loan_facts *f, const struct flow *flow,
                                         json_t *task_json);
/* Removes from the task's result what is about anybody else, or about another of the borrower's
 * loans. Returns whether it has removed anything. */
bool        borrower_search_drop_strangers(json_t *task_json);
