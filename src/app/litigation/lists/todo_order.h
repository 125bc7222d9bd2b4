/* The order in which the to-do list shows its items. */
#pragma once
#include "app/litigation/lists/todo_list.h"

/* Orders items by their groups and days. */
int  todos_compare_rows(const struct todo_item *a, const struct todo_item *b, struct date today);
/* Returns true if two items are displayed in one row. The sorted list has them side by side. */
bool todos_share_display_row(const struct todo_item *a, const struct todo_item *b);
void todo_order_sort(struct todo_list *l);
