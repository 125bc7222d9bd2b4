/* Orders to-do items by what is at stake. A case's first item in this order is its next step. */
#pragma once
#include "app/litigation/lists/todo_list.h"

enum todo_stake { STAKE_TODAY, STAKE_RIGHT, STAKE_MONEY, STAKE_WORK, STAKE_REMINDER, STAKES_N };

/* STAKE_TODAY has exactly the items that the page's title counts as due. */
enum todo_stake todo_stake_of(const struct todo_item *d, struct date today);
/* Negative if `a` comes first, and 0 for items that share a row. */
int    todo_stake_compare(const struct todo_item *a, const struct todo_item *b, struct date today);
/* Sorts the list. Compliance cases come last. */
void   todo_stake_sort(struct todo_list *l);
/* Whether the item belongs to this suit, or to its loan and no other suit. */
bool   todo_stake_is_of_case(const struct todo_list *l, const struct todo_item *d, int64_t loan_id,
                             const char *reference);
/* Counts the items that are due today or overdue: the viewer's, or everybody's. */
size_t todo_stake_count_due(const struct todo_list *l, bool of_everybody);
