/* The tasks of entering a day without which one of an imported suit's deadlines is unknown. They
 * have no day of their own, so those of one kind share a line of the home page. */
#pragma once
#include "app/litigation/lists/todo_list.h"

/* `row` is one of the loan's calendar rows: a freeze without an end day, whose longest term is not
 * near, or one that is to be lifted. The freezes of one suit share their task. */
enum gz_err missing_day_todos_add_freeze(struct todo_list                 *l,
                                         const struct loan_deadlines_view *loan,
                                         const struct deadline            *row);
/* Adds nothing unless the suit has a recent judgment, and nobody knows when the bank received it.
 */
enum gz_err missing_day_todos_add_receipt(struct todo_list                 *l,
                                          const struct loan_deadlines_view *loan, const char *suit);
