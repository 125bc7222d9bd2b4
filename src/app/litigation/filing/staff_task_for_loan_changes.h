/* The task that staff get when a loan's records change after its suit was filed. Tasks are stored
 * unencrypted, so it holds only the sequence numbers of the changed records and no loan data. */
#pragma once
#include "app/litigation/screening_results.h"
#include "litigation/suit_outdated_reasons.h"
#include "store/litigation/filing_todo.h"
#include "store/people/user_account.h"

struct changed_loan_task {
    int64_t  filing_id, raised_ms;
    /* The first and last sequence number of the loan's changed records. `from_seq` is 0 if there is
     * no task. */
    uint64_t from_seq, until_seq;
    unsigned change_reason_bits; /* why the court must be told: bits of enum suit_outdated_reason */
    struct date due;
    /* The id of an amendment that is on its way to the court, or 0. `amended_seq` is the sequence
     * number of the last record that the amendment covers. */
    int64_t     amendment_id;
    uint64_t    amended_seq;
    int64_t     reason_by; /* the account that gave a reason for not amending the suit, or 0 */
    char        reason_to_proceed_unchanged[DECISION_MAX + 1];
};
struct changed_loan_task changed_loan_task_decode(const struct filing_todo *t);
enum gz_err changed_loan_task_get(struct db *db, int64_t filing_id, struct changed_loan_task *out);
/* changed_loan_task_store stores the task, and changed_loan_task_close ends it if it exists. Call
 * both in a transaction. */
enum gz_err changed_loan_task_store(struct db *db, const struct changed_loan_task *t);
enum gz_err changed_loan_task_close(struct db *db, int64_t filing_id);

/* Returns true if `who` may approve the reason that staff gave for leaving the suit unchanged. The
 * approver must be a reviewer, and not the reason's author. */
bool        changed_loan_task_user_may_approve_reason(const struct changed_loan_task *t,
                                                      const struct account           *who);
/* Sets the task's display fields in the JSON object `to`: "words" (what to do), "due_on", "since"
 * (the kinds of change), and "reason" if one awaits confirmation. */
enum gz_err changed_loan_task_add_to_json(const struct changed_loan_task *t, json_t *to);
