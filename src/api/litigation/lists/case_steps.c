#include "api/litigation/lists/case_steps.h"

#include <stdlib.h>

#include "app/litigation/lists/memo_todos.h"
#include "app/litigation/lists/todo_row_text.h"
#include "app/litigation/lists/todo_stake.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

/* A day that the court has missed would hide the bank's own next deadline, and so would that of a
 * right which a pending suit keeps. */
static bool has_day_for_bank(const struct todo_item *d)
{
    return d->due_on.year != 0 && d->group != TODOS_COURT &&
           d->next_step != todo_next_step_by_id(NEXT_HELD);
}

/* Makes the item the step of the case `key`, in place of any other. */
static enum gz_err set_case_step(const struct todo_display_row *r, size_t rank, const char *key,
                                 json_t *steps)
{
    DEFER(buf_fini) struct buf link = {0};
    if (key[0] == 0) return GZ_OK;
    TRY(todo_row_append_action_url(r, &link));
    json_t *step =
        JSON_OBJECT_OF(PUT("kind", todo_row_kind(r)), PUT("act", todo_row_button_label(r)),
                       PUT("to", buf_bytes(&link)), PUT("rank", rank),
                       PUT_IF(todo_row_may_have_expired(r), "is_doubtful", json_true()),
                       PUT_IF(has_day_for_bank(r->first_item), "on", r->first_item->due_on));
    return json_put(steps, key, step);
}

static int compare_suits_by_loan(const void *a, const void *b)
{
    const struct suit_todo_state *x = a, *y = b;
    return (x->loan_id > y->loan_id) - (x->loan_id < y->loan_id);
}

/* An item that names no suit concerns the loan and each of its suits. */
static enum gz_err set_step_of_loan(const struct todo_display_row *r, size_t rank, json_t *steps)
{
    struct suit_todo_state       *all;
    const size_t                  n = todo_list_get_suit_states(r->list, &all);
    const struct suit_todo_state  key = {.loan_id = r->first_item->loan_id};
    const struct suit_todo_state *s =
        n == 0 ? NULL : bsearch(&key, all, n, sizeof key, compare_suits_by_loan);
    while (s != NULL && s > all && s[-1].loan_id == key.loan_id) s--;
    for (; s != NULL && s < all + n && s->loan_id == key.loan_id; s++)
        TRY(set_case_step(r, rank, (const char *)s->task_facts.reference.p, steps));
    return set_case_step(r, rank, todo_list_text_at(r->list, r->first_item->text.loan), steps);
}

enum gz_err case_steps_write_json(struct todo_list *l, struct buf *out)
{
    DEFER(json_unref) json_t *steps = json_object();
    struct suit_todo_state   *suits;
    const size_t              suits_n = todo_list_get_suit_states(l, &suits);
    if (suits_n > 0) qsort(suits, suits_n, sizeof *suits, compare_suits_by_loan);
    todo_stake_sort(l);
    for (size_t i = todo_list_size(l), rank = i - 1; i-- > 0;) { /* The weightiest is set last. */
        const struct todo_display_row r = {l, todo_list_at(l, i), 1};
        if (r.first_item->group == TODOS_PROCEDURE || memo_todos_include(r.first_item)) continue;
        if (todo_stake_compare(r.first_item, todo_list_at(l, rank), l->today) != 0) rank = i;
        const char *suit = todo_list_text_at(l, r.first_item->text.suit);
        TRY(suit[0] != 0 ? set_case_step(&r, rank, suit, steps)
                         : set_step_of_loan(&r, rank, steps));
    }
    TRY(buf_add_str(out, "{\"steps\":"));
    TRY(json_add_text(steps, out));
    return buf_add_str(out, "}");
}
