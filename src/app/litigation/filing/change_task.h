/* The task FILING_TASK_CHANGED as it is stored. Tasks rest unsealed, so it holds no value of the
 * loan, only between which of its records the changes lie. */
#pragma once
#include "app/litigation/suit_findings.h"
#include "litigation/change_reason.h"
#include "store/litigation/filing_todo.h"
#include "store/people/account.h"

struct change_task {
    int64_t     filing_id, told_ms;
    uint64_t    from, until; /* places of records in the loan; from 0: there is no task */
    unsigned    reasons;     /* enum change_reason */
    struct date due;
    int64_t     amendment; /* a filing that is on its way, or 0; and up to which record it goes */
    uint64_t    amended;
    int64_t     reason_by; /* an account that says why the suit goes on as it is, or 0 */
    char        reason[DECISION_MAX + 1];
};
struct change_task change_task_of(const struct filing_todo *t);
enum gz_err        change_task_get(struct db *db, int64_t filing_id, struct change_task *out);
/* In a transaction, both. It is no error to end one that is not there. */
enum gz_err        change_task_put(struct db *db, const struct change_task *t);
enum gz_err        change_task_end(struct db *db, int64_t filing_id);

/* Does a reason wait that somebody else has given, and is he a reviewer? */
bool        change_task_may_confirm(const struct change_task *t, const struct account *who);
/* For whoever shows it: "words" (what to do), "due_on", "since", and "reason" where one waits. */
enum gz_err change_task_set(const struct change_task *t, json_t *to);
