#include "app/litigation/lists/missing_day_todos.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/history/course/presumed_effect.h"
#include "app/litigation/history/debt/suit_fees.h"
#include "app/litigation/lists/choose_todo_next_step.h"

static enum gz_err name_open_refund(struct todo_list *l, struct deadline_todo_context *r)
{
    DEFER(buf_fini) struct buf says = {0};
    TRY(suit_fees_describe_open_refund(
        loan_history_suit_by_reference(r->loan->history, r->row->suit), &says));
    return says.n == 0 ? GZ_OK : todo_list_store_bytes(l, buf_bytes(&says), &r->todo.text.details);
}

static enum gz_err add_task(struct todo_list *l, const struct loan_deadlines_view *loan,
                            const char *suit, enum todo_next_step_id step, struct date since)
{
    const struct todo_next_step  *next = todo_next_step_by_id(step);
    const struct deadline_wording wording = {next->key, .label = next->title};
    struct deadline               row = deadline_blank;
    struct deadline_todo_context  r = {.loan = loan, .row = &row};
    row.wording = &wording;
    row.suit = suit;
    r.todo = (struct todo_item){.loan_id = loan->loan_id,
                                .next_step = next,
                                .group = TODOS_OPEN,
                                .task = DAY_TASK_KINDS,
                                .is_pending_task = true,
                                .since = since};
    (void)snprintf(r.todo.code, sizeof r.todo.code, "%s", next->key);
    todo_set_debt(&r.todo, loan->owed);
    if (step == NEXT_LIFT_FREEZE) TRY(name_open_refund(l, &r));
    return todo_list_add_of_row(l, &r);
}

enum gz_err missing_day_todos_add_freeze(struct todo_list                 *l,
                                         const struct loan_deadlines_view *loan,
                                         const struct deadline            *row)
{
    for (const struct deadline *earlier = loan->calendar_rows.all; earlier < row; earlier++)
        if (earlier->code == LAST_DAY_RENEW && strcmp(earlier->asset_suit, row->asset_suit) == 0)
            return GZ_OK;
    return add_task(l, loan, row->asset_suit,
                    needless_freezes_include(row) ? NEXT_LIFT_FREEZE : NEXT_FREEZE_END,
                    (struct date){0});
}

enum gz_err missing_day_todos_add_receipt(struct todo_list                 *l,
                                          const struct loan_deadlines_view *loan, const char *suit)
{
    const struct date since = presumed_effect_lacks_receipt_since(loan->history, suit);
    return since.year == 0 ? GZ_OK : add_task(l, loan, suit, NEXT_JUDGMENT_RECEIPT, since);
}
