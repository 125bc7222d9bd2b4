/* 案件动态: a case's events, money, balances and memos as one list, newest first. It is calculated
 * from the loan's history, and nothing is stored for it. */
#pragma once
#include "api/litigation/progress/suit_progress_steps.h"
#include "app/loan/loan_memo.h"

struct case_timeline_inputs {
    const struct suit_progress_inputs *progress;
    const struct loan_memos           *memos;
    struct db                         *db;             /* for the names of staff */
    struct date                        payments_since; /* the setting, or absent */
};
/* Returns a new array of TimelineRow (data/api/pages/bank/timeline.json), or NULL if out of memory.
 */
json_t *case_timeline_json(const struct case_timeline_inputs *in);
