#include "app/litigation/lists/reassign_todos.h"

#include <stdio.h>
#include <string.h>

#include "app/loan/loan_access_scope.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"

/* Appends to `out` the branch (struct loan_branch) of each to-do item's loan. Call this before the
 * transaction, since it may have to decrypt records. */
static enum gz_err read_branches_of_todos(const struct todo_list *l, struct buf *out)
{
    const struct assignee_lookup_context *at = &l->assignees.context;
    for (size_t i = 0; i < todo_list_size(l); i++) {
        struct loan_branch b;
        TRY(loan_branch_of(at->bank, at->db, todo_list_at(l, i)->loan_id, &b));
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&b, sizeof b}));
    }
    return GZ_OK;
}

static bool is_eligible_assignee(const struct todo_list *l, const struct buf *branches, size_t i,
                                 const struct account *a)
{
    const struct loan_branch *all = (const void *)branches->p;
    return account_may_take_todo(todo_list_at(l, i)->code, &all[i], a,
                                 l->assignees.context.bank_name);
}

struct eligible_assignee_search {
    const struct todo_list *list;
    const struct buf       *branches;
    assignee_visitor        visit;
    void                   *ctx;
};

static enum gz_err visit_account_if_eligible(void *search, const struct account *a)
{
    const struct eligible_assignee_search *s = search;
    size_t                                 n = 0;
    if (!account_role_allows(a, ACT_SUIT_LIST)) return GZ_OK;
    for (size_t i = 0; i < todo_list_size(s->list); i++)
        n += is_eligible_assignee(s->list, s->branches, i, a);
    return n == 0 ? GZ_OK : s->visit(s->ctx, a, n);
}

enum gz_err todos_each_eligible_assignee(const struct todo_list *l, assignee_visitor visit,
                                         void *ctx)
{
    DEFER(buf_fini) struct buf branches = {0};
    TRY(read_branches_of_todos(l, &branches));
    return account_list_staff(l->assignees.context.db, visit_account_if_eligible,
                              &(struct eligible_assignee_search){l, &branches, visit, ctx});
}

static enum gz_err reassign_todo(const struct todo_list *l, const struct todo_item *d,
                                 const struct account *to, struct time now)
{
    struct db             *db = l->assignees.context.db;
    struct todo_assignment h = {.loan_id = d->loan_id, .assignee_id = to == NULL ? 0 : to->id};
    struct matter          m;
    char                   detail[TODO_CODE_MAX + ACCOUNT_NAME_MAX + 2];
    memcpy(h.code, d->code, sizeof h.code);
    (void)snprintf(detail, sizeof detail, "%s %s", d->code, to == NULL ? "-" : to->name);
    TRY(matter_get_id(db, d->loan_id, &m));
    TRY(todo_assignment_put(db, &h));
    return audit_add(db, &(struct audit){.at_ms = time_to_ms(now),
                                         .action = BYTES_LIT("duty_handed"),
                                         .matter = bytes_str(m.handle),
                                         .who = bytes_str(l->viewer->name),
                                         .detail = bytes_str(detail)});
}

enum gz_err todos_reassign(const struct todo_list *l, const struct account *to, struct time now,
                           size_t *reassigned_n)
{
    DEFER(buf_fini) struct buf branches = {0};
    size_t                     n = 0;
    TRY(read_branches_of_todos(l, &branches));
    DB_BEGIN(l->assignees.context.db);
    for (size_t i = 0; i < todo_list_size(l); i++) {
        const struct todo_item *d = todo_list_at(l, i);
        if (to != NULL && !is_eligible_assignee(l, &branches, i, to)) continue;
        if (d->assignee != (to == NULL ? 0 : to->id)) TRY(reassign_todo(l, d, to, now));
        n++;
    }
    TRY(db_commit(l->assignees.context.db));
    *reassigned_n = n;
    return GZ_OK;
}

/* The commit does not wait for the disk, because losing a "seen" flag in a crash only causes one
 * extra reminder. */
enum gz_err todos_mark_seen(const struct todo_list *l)
{
    struct db *db = l->assignees.context.db;
    TRY(db_begin_early(db));
    DEFER(db_rollback) struct db *open = db;
    for (size_t i = 0; i < todo_list_size(l); i++) {
        const struct todo_item                *d = todo_list_at(l, i);
        const struct todo_item_seen_by_account item = {d->loan_id, d->code, d->due_on, d->urgency,
                                                       l->viewer->id};
        if (!d->is_pending_task && (d->assignee == 0 || d->assignee == l->viewer->id))
            TRY(todo_item_mark_seen(db, &item));
    }
    return db_commit(db);
}
