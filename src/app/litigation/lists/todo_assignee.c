#include "app/litigation/lists/todo_assignee.h"

#include <string.h>

#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "host/host.h"
#include "store/litigation/suit_table.h"
#include "store/litigation/suit_handover.h"

/* Returns the permission needed to handle a to-do item. Items such as attending a hearing need a
 * permission that reviewers also have; all others need the permission to draft suits. */
static enum act permission_for_todo(const char *code)
{
    static const char *const of_all_staff[] = {"hearing", "accept",   "service",
                                               "trial",   "judgment", "appeal_trial",
                                               "refund",  "slow",     "memo"};
    for (size_t i = 0; i < COUNT_OF(of_all_staff); i++)
        if (strcmp(code, of_all_staff[i]) == 0) return ACT_SUIT_ENTER;
    return ACT_SUIT_DRAFT;
}

bool account_may_take_todo(const char *code, const struct loan_branch *lent_by,
                           const struct account *a, struct bytes bank_name)
{
    struct permission_request permit =
        account_build_permission_request(a, permission_for_todo(code));
    permit.head_branch = bank_name;
    return !a->is_disabled && account_role_allows(a, permit.act) &&
           loan_branch_is_in_user_scope(&permit, lent_by);
}

enum todo_urgency todo_urgency_of(const struct deadline *row)
{
    if (row->level == DEADLINE_RED) return TODO_RED;
    if (row->level == DEADLINE_ORANGE) return TODO_ORANGE;
    if (row->level == DEADLINE_QUIET) return TODO_NOT_URGENT;
    return row->state == DEADLINE_EXPIRED ? TODO_OVERDUE : TODO_YELLOW;
}

/* Finds the officer of the named suit, or else of the loan's newest suit. *out is 0 if there is no
 * suit. */
static enum gz_err find_suit_officer(struct db *db, int64_t loan_id, const char *suit, int64_t *out)
{
    DEFER(suit_fini) struct suit s = {0};
    const struct bytes           reference = bytes_str(suit);
    enum gz_err                  e = reference.n == 0 ? GZ_MISSING : suit_get(db, reference, &s);
    if (e == GZ_MISSING) e = suit_get_shown_for_loan(db, loan_id, &s);
    *out = 0;
    if (e == GZ_OK) e = suit_officer_get(db, s.id, out);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err todo_staff_absences_read(struct db *db, struct staff_absences *out)
{
    return staff_absences_read_current_and_future(db, date_to_days(date_in_beijing(clock_now())),
                                                  out);
}

enum gz_err todo_assignee_get(const struct assignee_lookup_context *context,
                              struct todo_item_seen_by_account item, const char *suit,
                              struct todo_assignee *out)
{
    struct db         *db = context->db;
    const int64_t      loan_id = item.loan_id;
    struct loan_branch lent_by;
    struct account     a;
    TRY(loan_branch_of(context->bank, db, loan_id, &lent_by));
    const enum gz_err e = todo_assignment_get(db, loan_id, item.code, &item.account);
    TRY(e == GZ_MISSING ? find_suit_officer(db, loan_id, suit, &item.account) : e);
    if (item.account != 0) {
        TRY(account_get_by_id(db, item.account, &a));
        if (!account_may_take_todo(item.code, &lent_by, &a, context->bank_name)) item.account = 0;
    }
    if (item.account != 0) {
        DEFER(staff_absences_fini) struct staff_absences absences = {0};
        TRY(todo_staff_absences_read(db, &absences));
        TRY(account_get_by_id(db, staff_absences_resolve_deputy(&absences, item.account), &a));
        if (account_may_take_todo(item.code, &lent_by, &a, context->bank_name)) item.account = a.id;
    }
    out->account = item.account;
    return todo_item_was_seen(db, &item, &out->has_seen);
}
