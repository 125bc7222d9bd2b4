/* 案件动态: a case's events, money, balances and memos as one list, newest first. It is calculated
 * from the loan's history, and nothing is stored for it. */
#pragma once
#include "api/litigation/progress/suit_progress_steps.h"
#include "app/loan/loan_memo.h"

struct case_timeline_inputs {
    const struct suit_progress_inputs *progress;
    const struct loan_memos           *memos;
    struct db                         *db; /* for the names of staff */
};
/* Returns a new array of TimelineRow (data/api/pages/bank/timeline.json), or NULL if out of memory.
 */
json_t *case_timeline_json(const struct case_timeline_inputs *in);

/* Whether an imported cell is shown as a field of the case: it is short, and its column's newest.
 */
bool case_timeline_is_field(const struct loan_memos *memos, const struct loan_memo *memo);
