/* Determines the assignee of a to-do item: the person to whom it was handed over, or else the
 * officer of the loan's suit. The item is unassigned if that person is disabled, lacks the
 * permission, or no longer has access to the loan. While the person is absent, an eligible deputy
 * has the item. */
#pragma once
#include "app/bank.h"
#include "store/litigation/todo_assignment.h"
#include "store/people/user_account.h"
#include "store/people/loan_branch.h"
#include "store/people/staff_absence.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* The context for finding assignees. `bank_name` is the bank's display name, used for loans whose
 * contract names no lender. */
struct assignee_lookup_context {
    const struct bank *bank;
    struct db         *db;
    struct bytes       bank_name;
};
struct todo_assignee {
    int64_t account; /* 0: unassigned */
    /* True if the assignee has seen the item on the to-do page at its current urgency. For an
     * unassigned item, true if anybody has seen it. */
    bool    has_seen;
};
/* Finds the assignee of a to-do item. `suit` is the reference of the item's suit, or "".
 * item.account is ignored. GZ_MISSING: the loan was destroyed.
 * Do not call this from a cache's callback, or while holding the lock against encryption key
 * changes. */
enum gz_err todo_assignee_get(const struct assignee_lookup_context *context,
                              struct todo_item_seen_by_account item, const char *suit,
                              struct todo_assignee *out);

/* Reads which staff are absent today, and who their deputies are. */
enum gz_err todo_staff_absences_read(struct db *db, struct staff_absences *out);

/* Returns true if the account is eligible for a to-do item with this code on a loan of this
 * branch. */
bool              account_may_take_todo(const char *code, const struct loan_branch *lent_by,
                                        const struct account *a, struct bytes bank_name);
/* Maps a deadline's warning level to a to-do urgency. Expiry has a separate urgency, TODO_OVERDUE,
 * so that staff who already saw the deadline are alerted again. */
enum todo_urgency todo_urgency_of(const struct deadline *row);
