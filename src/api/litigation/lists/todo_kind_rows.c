#include "api/litigation/lists/todo_kind_rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/lists/memo_todos.h"
#include "app/litigation/lists/todo_stake.h"
#include "base/heap_cleanup.h"

/* Continues an FNV-1a hash. */
static uint32_t hash_wording(uint32_t hash, const char *text)
{
    for (; *text != 0; text++) hash = (uint32_t)((hash ^ (uint8_t)*text) * UINT64_C(16777619));
    return hash;
}

void todo_kind_key(const struct todo_list *l, const struct todo_item *d, char out[TODO_KEY_SIZE])
{
    const char *when = d->due_on.year == 0                                ? "undated"
                       : date_to_days(d->due_on) < date_to_days(l->today) ? "passed"
                                                                          : "coming";
    uint32_t    wording = hash_wording(2166136261U, d->is_doubtful ? "doubtful" : "");
    wording = hash_wording(wording, todo_list_text_at(l, d->text.kind));
    wording = hash_wording(wording, todo_list_text_at(l, d->text.consequence));
    (void)snprintf(out, TODO_KEY_SIZE, "kind%d.%s.%s.%s.%08x", (int)todo_stake_of(d, l->today),
                   d->code, when, d->next_step->key, (unsigned)wording);
}

/* A few items about money get a row each, which says what happened in that case. Judgments stay
 * together, because their row leads to the page that enters them at once. */
/* Returns whether n alike items, of which this is one, get a row each even on a single day. */
static bool todo_kind_stays_apart(const struct todo_item *d, size_t n, struct date today)
{
    return todo_stake_of(d, today) == STAKE_MONEY && n <= TODO_ITEMS_APART &&
           d->task != DAY_PART_DUE;
}

struct placed_todo {
    char    kind[TODO_KEY_SIZE];
    int32_t day;
    /* The item's index in the list by stake, and the index at which its row stands. */
    size_t  index, row_index;
};

static int compare_by_day(const struct placed_todo *a, const struct placed_todo *b)
{
    if (a->day != b->day) return a->day < b->day ? -1 : 1;
    return (a->index > b->index) - (a->index < b->index);
}

static int compare_by_kind(const void *x, const void *y)
{
    const struct placed_todo *a = x, *b = y;
    const int                 order = strcmp(a->kind, b->kind);
    return order != 0 ? order : compare_by_day(a, b);
}

static int compare_by_row(const void *x, const void *y)
{
    const struct placed_todo *a = x, *b = y;
    if (a->row_index != b->row_index) return a->row_index < b->row_index ? -1 : 1;
    return compare_by_day(a, b);
}

static void join_into_row(struct todo_list *l, struct placed_todo *row, size_t n)
{
    size_t row_index = row->index;
    for (size_t i = 0; i < n; i++)
        if (row[i].index < row_index) row_index = row[i].index;
    for (size_t i = 0; i < n; i++) row[i].row_index = row_index;
    todo_list_at(l, row->index)->joined_n = n;
}

/* The n items are of one kind and sorted by day. */
static void make_rows_of_kind(struct todo_list *l, struct placed_todo *kind, size_t n)
{
    const struct todo_item *first = todo_list_at(l, kind->index);
    if (memo_todos_include(first)) { /* Each has its own words, and so its own row. */
        for (size_t i = 0; i < n; i++) join_into_row(l, kind + i, 1);
        return;
    }
    if (n > TODO_ITEMS_APART || todo_stake_of(first, l->today) == STAKE_REMINDER) {
        join_into_row(l, kind, n);
        return;
    }
    const bool stays_apart = todo_kind_stays_apart(first, n, l->today);
    for (size_t begin = 0, end = 0; begin < n; begin = end) {
        end++;
        while (!stays_apart && end < n && kind[end].day == kind[begin].day) end++;
        join_into_row(l, kind + begin, end - begin);
    }
}

enum gz_err todo_kind_rows_join(struct todo_list *l)
{
    const size_t n = todo_list_size(l);
    if (n == 0) return GZ_OK;
    DEFER(free_pointer_at) struct placed_todo *all = calloc(n, sizeof *all);
    DEFER(free_pointer_at) struct todo_item   *moved = calloc(n, sizeof *moved);
    if (all == NULL || moved == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        const struct todo_item *d = todo_list_at(l, i);
        all[i] = (struct placed_todo){
            .day = days_since_1970_or_zero(d->due_on), .index = i, .row_index = i};
        todo_kind_key(l, d, all[i].kind);
    }
    qsort(all, n, sizeof *all, compare_by_kind);
    for (size_t begin = 0, end = 0; begin < n; begin = end) {
        while (end < n && strcmp(all[begin].kind, all[end].kind) == 0) end++;
        make_rows_of_kind(l, all + begin, end - begin);
    }
    qsort(all, n, sizeof *all, compare_by_row);
    for (size_t i = 0; i < n; i++) moved[i] = *todo_list_at(l, all[i].index);
    memcpy(l->items.p, moved, n * sizeof *moved);
    return GZ_OK;
}
