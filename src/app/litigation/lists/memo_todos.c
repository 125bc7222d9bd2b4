#include "app/litigation/lists/memo_todos.h"

#include "app/loan/loan_access_scope.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_memo_table.h"

#define MEMO_STEP(place)                                                                           \
    {MEMO_TODO_CODE, "备注的提醒日已到，办结后不再提醒。", "查看案件", place, .title = "备注提醒"}
static const struct todo_next_step step_of_suit = MEMO_STEP(PLACE_PROGRESS),
                                   step_of_loan = MEMO_STEP(PLACE_DRAFT);

struct memo_todo {
    struct todo_list  *list;
    struct todo_item   item;
    struct loan_branch lent_by;
};

static enum gz_err describe_cached_loan(void *todo, const struct loan_deadlines_view *loan)
{
    struct memo_todo          *x = todo;
    const struct loan_history *h = loan->history;
    x->lent_by = *loan->lent_by;
    todo_set_debt(&x->item, loan->owed);
    TRY(todo_list_store_text(x->list, h->id, &x->item.text.loan));
    TRY(todo_list_store_text(x->list, h->contract_no, &x->item.text.contract_no));
    return todo_list_store_text(x->list, h->borrower[0] != 0 ? h->borrower : h->contract_no,
                                &x->item.text.party);
}

/* The cache lacks a loan that is neither in default nor sued. GZ_MISSING: it was destroyed. */
static enum gz_err describe_uncached_loan(struct memo_todo *x)
{
    const struct assignee_lookup_context *at = &x->list->assignees.context;
    struct matter                         loan;
    TRY(matter_get_id(at->db, x->item.loan_id, &loan));
    TRY(loan_branch_of(at->bank, at->db, x->item.loan_id, &x->lent_by));
    TRY(todo_list_store_text(x->list, loan.handle, &x->item.text.loan));
    return todo_list_store_text(x->list, "未起诉的贷款", &x->item.text.party);
}

/* The item is the officer's, so it follows a reassigned case. Without a suit it is the author's. */
static enum gz_err assign_and_add(struct memo_todo *x, int64_t author)
{
    struct todo_list             *l = x->list;
    struct todo_item             *d = &x->item;
    const struct suit_todo_state *suit = todo_list_find_suit(l, d->loan_id, "");
    const struct assignee_query   claim = {d->loan_id, d->code, &x->lent_by,
                                           suit != NULL ? suit->officer : author};
    TRY(todo_assignee_cache_find(&l->assignees, &claim, &d->assignee));
    d->is_mine = d->assignee == 0 || todo_list_is_viewer_account(l, d->assignee);
    d->next_step = suit != NULL ? &step_of_suit : &step_of_loan;
    if (suit != NULL) TRY(todo_list_store_bytes(l, suit->task_facts.reference, &d->text.suit));
    TRY(todo_list_store_text(l, d->next_step->title, &d->text.kind));
    return todo_list_add(l, d);
}

enum gz_err memo_todos_add(struct todo_list *l, struct deadline_cache *deadlines,
                           const struct permission_request *who)
{
    DEFER(buf_fini) struct buf due = {0};
    TRY(loan_memo_row_list_due(l->assignees.context.db, date_to_days(l->today), &due));
    const struct due_memo *all = (const void *)due.p;
    for (size_t i = 0; i < due.n / sizeof *all; i++) {
        if (i > 0 && all[i].loan_id == all[i - 1].loan_id) continue;
        struct memo_todo x = {l, .item = {.loan_id = all[i].loan_id,
                                          .code = MEMO_TODO_CODE,
                                          .group = TODOS_DUE,
                                          .urgency = TODO_YELLOW,
                                          .task = DAY_TASK_KINDS,
                                          .due_on = date_of_days(all[i].due_day)}};
        enum gz_err      e = deadline_cache_visit_loan(deadlines, l->today, all[i].loan_id,
                                                       describe_cached_loan, &x);
        if (e == GZ_MISSING) e = describe_uncached_loan(&x);
        if (e == GZ_MISSING || e == GZ_ERASED) continue;
        TRY(e);
        if (loan_branch_is_in_user_scope(who, &x.lent_by))
            TRY(assign_and_add(&x, all[i].author_id));
    }
    return GZ_OK;
}
