/* Adds to-do items for settlements: an offer to approve, a court confirmation (调解书) to request,
 * the next instalment, and an outcome that the officer has not acknowledged. */
#pragma once
#include "app/litigation/lists/todo_list.h"

/* Adds the to-do items of all unfinished settlements that `who` may access. Call this before
 * todo_list_sort_and_finish. */
enum gz_err todo_list_add_settlements(struct todo_list *l, struct deadline_cache *deadlines,
                                      const struct permission_request *who);
