/* Finds what a draft from an earlier release states although no record does. Such a draft is
 * outdated without any new record, because a statement in a complaint is an admission. */
#pragma once
#include "app/litigation/correction/loan_snapshot_diff.h"

/* Whether the draft is older than the wording that avoids such statements. */
bool        unfounded_statements_are_possible(const json_t *draft);
/* Appends a row of differences for each. `now` is the loan as it is composed today. */
enum gz_err unfounded_statements_find(const json_t *settings, const json_t *draft,
                                      const struct loan_snapshot *now, json_t *rows);
