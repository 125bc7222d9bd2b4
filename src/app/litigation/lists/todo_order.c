#include "app/litigation/lists/todo_order.h"

#include <stdlib.h>
#include <string.h>

enum { RANKS = 6 };

/* Orders to-do items by group, then tasks before deadlines, then by urgency and date. Today's items
 * come before overdue items, so that a long backlog cannot hide them. */
int todos_compare_rows(const struct todo_item *a, const struct todo_item *b, struct date today)
{
    const struct todo_item *const both[] = {a, b};
    int64_t                       rank[2][RANKS];
    for (size_t i = 0; i < 2; i++) {
        const struct todo_item *d = both[i];
        const int64_t day = d->due_on.year * 10000 + d->due_on.month * 100 + d->due_on.day;
        const bool    is_today = memcmp(&d->due_on, &today, sizeof today) == 0;
        const int64_t own[RANKS] = {
            d->group, !d->is_pending_task, d->urgency != TODO_RED, !is_today, day, d->task};
        memcpy(rank[i], own, sizeof own);
    }
    for (size_t i = 0; i < RANKS; i++)
        if (rank[0][i] != rank[1][i]) return rank[0][i] < rank[1][i] ? -1 : 1;
    const int order = strcmp(a->code, b->code);
    return order != 0 ? order : strcmp(a->next_step->key, b->next_step->key);
}

bool todos_share_display_row(const struct todo_item *a, const struct todo_item *b)
{
    return todos_compare_rows(a, b, a->due_on) == 0;
}

static int compare_todos(const void *x, const void *y, void *list)
{
    const struct todo_list *l = list;
    const struct todo_item *a = x, *b = y;
    int                     order = todos_compare_rows(a, b, l->today);
    if (order == 0)
        order = strcmp(todo_list_text_at(l, a->text.time_of_day),
                       todo_list_text_at(l, b->text.time_of_day));
    return order != 0 ? order : (a->loan_id > b->loan_id) - (a->loan_id < b->loan_id);
}

void todo_order_sort(struct todo_list *l)
{
    if (l->items.n > 0)
        qsort_r(l->items.p, todo_list_size(l), sizeof(struct todo_item), compare_todos, l);
}
