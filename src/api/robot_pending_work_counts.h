/* Counts the RPA robots' work that waits for a person, such as unanswered questions. The counts
 * cover the loans that the user may see, and appear on the Today page and in the menu. */
#pragma once
#include "api/response_cache.h"
#include "api/page_site.h"
#include "app/loan/loan_access_checker.h"

struct robot_pending_work_counts {
    /* The numbers of unanswered robot questions, stopped robot tasks and unconfirmed OCR scans. */
    size_t  questions, stopped_tasks, scans;
    /* How long work has been pending: the times of the oldest unanswered robot question, stopped
     * robot task and unconfirmed OCR scan. */
    int64_t oldest_question_ms, oldest_stopped_ms, oldest_scan_ms;
};
/* Returns the counts of pending robot work from the cache. They are recounted only if the robots'
 * work or a loan's sub-branch has changed. */
enum gz_err robot_pending_work_counts_get(struct response_cache            *cache,
                                          struct loan_access_checker       *v,
                                          struct robot_pending_work_counts *out);
