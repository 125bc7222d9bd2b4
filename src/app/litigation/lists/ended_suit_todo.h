/* After a suit has ended without a judgment, staff must check its limitation and guarantee periods.
 * A loan on which nothing is owed has none to check. */
#pragma once
#include "app/litigation/lists/todo_list.h"

void ended_suit_todo_drop_if_paid(struct todo_list *l, const struct loan_deadlines_view *loan,
                                  const char *reference);
