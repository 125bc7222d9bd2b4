/* The next step of every case, for the list of cases. */
#pragma once
#include "app/litigation/lists/todo_list.h"

/* Appends {"steps": {…}} with each case's weightiest to-do item, keyed by the suit's reference or
 * the loan's identifier. A case without an item is left out. Reorders the list. */
enum gz_err case_steps_write_json(struct todo_list *l, struct buf *out);
